import ClusterSim

/// The reasons for which a run that rejects requests during a partition may still not be called CP.
struct TradeoffDoubts {
  /// Whether the partition began so recently that a failover may still happen.
  fileprivate var isEarly = false
  /// Whether requests will be served without overlapping quorums once the nodes have detected the partition.
  fileprivate var waivesQuorum = false
  /// The action of the only active partition.
  fileprivate var lonePartition: Action?
}

extension TradeoffDoubts {
  init(_ simulation: Simulation, _ diagnosis: Diagnosis) {
    let partitions = simulation.activeFaultTimelines.filter(\.action.isPartition)
    guard let partition = partitions.last else { return }
    let (storage, promises) = (simulation.settings.storage, simulation.promises)
    isEarly = simulation.now - partition.at < .seconds(8)
    waivesQuorum =
      storage.engine == .leaderless
      && (storage.quorum == .sloppy || storage.partialQuorum
        || promises.r == 1 && promises.w == 1 && diagnosis.tradeoff == .cp)
    lonePartition = partitions.count == 1 ? partition.action : nil
  }
}

extension WhatIfs {
  /// The label CP, AP or Neither of the real run or of the opposite trade-off, if it has earned one.
  public func tradeoff(of run: Run) -> Diagnosis.Tradeoff? {
    guard !isUndecided else { return nil }
    switch run.variant {
    case .real: return run.apparentTradeoff
    case .oppositeTradeoff:
      return run.isNeverCP && run.apparentTradeoff == .cp ? nil : run.apparentTradeoff
    case .without, .only, .noFault: return nil
    }
  }

  /// Just after a partition begins, every configuration rejects requests and so appears to be CP. The
  /// labels are left out until the nodes have had time to react.
  private var isUndecided: Bool {
    if doubts.isEarly, doubts.waivesQuorum { return real.apparentTradeoff != .ap }
    let failsAnyway = runs.contains { run in
      guard case .without(let subject) = run.variant else { return false }
      return subject.actions.last == doubts.lonePartition && run.outcomes.share(\.unserved) > 0.99
    }
    return real.apparentTradeoff == .cp
      && (real.isNeverCP || failsAnyway
        || doubts.isEarly && oppositeTradeoff?.apparentTradeoff == .cp)
  }
}

extension Simulation {
  /// Whether acknowledged writes were destroyed, a second primary or a skewed clock can discard some, or
  /// reads are fresh only by luck.
  var isNeverCP: Bool {
    let promises = promises
    let hazards = promises.database.freshReads.hazards
    let inconsistent: Set<Hazard> = [
      .disjointQuorums, .partialQuorum, .sloppyQuorum, .multiPrimary, .replicaReads, .localReads,
      .skewedClock,
    ]
    return !inconsistent.isDisjoint(with: hazards) || lostWrites.destroyed > 0
      || settings.replication.failsOverByItself
        && (hazards.contains(.splitBrain) || hasDoomedPrimary(promises))
  }

  /// Whether a primary that can't reach a majority still acknowledges writes on its own.
  private func hasDoomedPrimary(_ promises: Promises) -> Bool {
    replicaGroups.enumerated().contains { group, servers in
      let rules = promises.rules(ofGroup: group)
      return rules.write == .nobody
        && servers.contains { server in
          server.role == .primary && server.isServing
            && rules.votingMembers.count { reachable(server.host, $0) } < rules.votesNeeded
        }
    }
  }
}

import ClusterSim
import Studies

extension Scene {
  /// The faults behind a cause. The row "Why" names these, and `w` adds those of earlier requests.
  ///
  /// A request records only one fault. If it runs into the dead primary n1, it knows nothing of the dead
  /// voter n2 that prevents the failover. So the faults that the what-if runs need count too.
  func faults(behind finding: Diagnosis.Finding) -> [FaultTimeline] {
    let isTooRareToTest = finding.kind == .overloaded && finding.count < WhatIfRuns.fewestRequests
    guard !isInherent(finding), !isTooRareToTest else { return [] }
    let crashes = disruptions.filter { $0.action.isCrash && $0.at < diagnosis.end }
    // Once most voters are dead, no other fault matters to a quorum.
    if finding.kind == .noQuorum, !leaders.groupsWithKeys.isEmpty {
      let dead = leaders.groupsWithKeys.map {
        crashesOfMajority(of: promises.rules(ofGroup: $0), among: crashes)
      }
      if !dead.contains(where: \.isEmpty) { return Array(dead.joined()).uniqued(by: \.number) }
    }
    let recorded = diagnosis.recordedFaults(of: finding)
    // The fault of a node that has been removed since is over. A remark quotes that run instead.
    let runs = diagnosis.actions(behind: finding).filter {
      !$0.actions.contains(where: \.movesKeys)
        && (finding.kind != .overloaded || WhatIfRuns(self)?.isChance($0.run) != true)
    }
    let needed = diagnosis.faults(of: runs, besides: recorded)
    let blocking = needed.filter { $0.isActive && isBlocking($0) }
    let essential = needed.filter {
      $0.isActive && (isBlocking($0) || $0.action.degradation != nil)
        && diagnosis.isDecisive($0, for: finding)
    }
    let accomplices: [FaultTimeline] =
      switch finding.kind {
      case .noQuorum where settings.storage.engine == .leaderless:
        // On a ring, every dead or gray node is a replica of some keys.
        blocking
          + blockingFaults.filter {
            !$0.action.isPartition && $0.at < diagnosis.end
              && (diagnosis.addsFailures($0) || diagnosis.isDecisive($0, for: finding))
          }
      case .noQuorum, .noReplica, .noServer: blocking
      case .packetLoss where !finding.fillsQueues: essential
      case .noLeader:
        blocking + decisive(crashes, for: finding) + needed.filter(hasMovedLeader) + essential
      case .overloaded where isDatabaseDown: blockingFaults.filter { $0.at < diagnosis.end }
      case .overloaded where !finding.isHotKey, .replica: needed
      case .lostWrite: needed.filter { $0.action.isPartition || $0.action.stopsHost }
      default: []
      }
    let all = (recorded + accomplices).map(successor).uniqued(by: \.number)
      .filter { !isOutOfReach($0, of: finding) }
    // A partition can take a dead replica away a second time. The crash then makes no difference, but
    // one of the two must be named.
    let mayOverlap = finding.kind.isLackOfReplicas && all.contains(where: \.action.isPartition)
    return mayOverlap
      ? diagnosis.faults(all, addingTo: finding) : diagnosis.main(all, behind: finding)
  }

  /// The active faults without which clearly fewer requests fail or wait for this cause.
  func faults(worsening finding: Diagnosis.Finding) -> [FaultTimeline] {
    let active = omissions(worsening: finding).filter { WhatIfRuns(self)!.isActive($0) }
    // One run can omit two partitions, of which the second may separate nothing.
    return diagnosis.faults(of: active, besides: []).filter {
      !$0.action.isPartition || isBlocking($0)
    }
  }

  func removals(worsening finding: Diagnosis.Finding) -> [Action] {
    omissions(worsening: finding).map(\.actions[0]).filter { $0.removedNode != nil }
  }

  func isCuredWithoutRemoval(_ finding: Diagnosis.Finding) -> Bool {
    omissions(worsening: finding).contains {
      $0.actions[0].removedNode != nil && $0.run.outcomes.unserved == 0
    }
  }

  private func omissions(worsening finding: Diagnosis.Finding) -> [Blame.Omission] {
    guard let runs = WhatIfRuns(self), !finding.kind.isStale else { return [] }
    return diagnosis.actions(behind: finding).filter {
      $0 != runs.blame.joint && runs.matters($0, for: finding.measure)
    }
  }

  /// Whether most of a cause's stale reads or overload remains without any fault.
  func isInherent(_ finding: Diagnosis.Finding) -> Bool {
    guard finding.kind.isStale || finding.kind == .overloaded,
      let run = diagnosis.blame.withoutFaults
    else { return false }
    return (finding.kind.isStale ? run.staleness : run.failure)?.measure == finding.measure
      && diagnosis.blame.remainder(of: finding.measure, in: run) > 0.8
  }

  /// Whether clients without a server couldn't reach this dead one anyway. Isolating it after its crash
  /// doesn't count. The same goes for a slow one, if its speed makes no difference.
  func isOutOfReach(_ fault: FaultTimeline, of finding: Diagnosis.Finding) -> Bool {
    if finding.kind == .noServer, fault.action.degradation == .slow {
      return diagnosis.isCleared(fault)
    }
    guard finding.kind == .noServer, fault.action.isCrash,
      let host = fault.host.flatMap(simulation.hostID),
      !disruptions.contains(where: {
        $0.action.isPartition && $0.host == fault.host && $0.at > fault.at
      })
    else { return false }
    return !simulation.clientHosts.enumerated().contains { location, client in
      diagnosis.count(of: finding, in: location) > 0 && simulation.reachable(client, host)
    }
  }

  /// A change of leader on purpose that the diagnosed requests can have run into.
  var recentHandover: PastAction? {
    simulation.pastActions.last {
      let isUnderWay =
        $0.action.removedNode.flatMap(simulation.hostID).map(simulation.host)?.ringRole == .leaving
      return $0.action.handsOverLeadership && $0.at < diagnosis.end
        && (isUnderWay || diagnosis.end - $0.at < .seconds(3))
    }
  }

  /// Whether a crash has ended a leadership. The leader stays elsewhere after the restart.
  private func hasMovedLeader(_ fault: FaultTimeline) -> Bool {
    fault.action.isCrash && situation.isPartitioned
      && simulation.leaderships.contains { name($0.host) == fault.host && $0.until == fault.at }
  }

  /// The fault that has taken this one's place, such as the crash of the node that it had isolated.
  private func successor(of fault: FaultTimeline) -> FaultTimeline {
    let crash = disruptions.first {
      fault.action.isPartition && !isBlocking(fault) && $0.action.isCrash && $0.host == fault.host
        && $0.at < diagnosis.start
    }
    return crash ?? simulation.continuation(of: fault)
  }

  /// The crashes of the leaders that the requests tried to reach, perhaps across a partition, and the
  /// faults that leave no majority to replace them.
  private func decisive(_ crashes: [FaultTimeline], for finding: Diagnosis.Finding)
    -> [FaultTimeline]
  {
    let blocked = groups(ledBy: finding.hosts).filter {
      Succession(ofGroup: $0, self) == .blocked(.noMajority)
    }
    return crashes.filter { finding.hosts.map(name).contains($0.host!) }
      + blocked.flatMap { group in
        let dead = crashesOfMajority(of: promises.rules(ofGroup: group), among: crashes)
        return dead.isEmpty ? blockingFaults.filter(\.action.isPartition) : dead
      }
  }

  /// The groups with keys that one of these hosts leads or has led, or all if there are no hosts.
  func groups(ledBy hosts: [NodeID]) -> [Int] {
    let led = simulation.leaderships.filter { hosts.contains($0.host) }.map { $0.group - 1 }
    return leaders.groupsWithKeys.filter { hosts.isEmpty || led.contains($0) }
  }

  /// Whether the cluster has changed since the diagnosed requests, so that its present settings,
  /// members and reachable replicas don't explain them.
  var hasChangedSinceDiagnosis: Bool {
    let haveReplicasReturned = simulation.faults.contains {
      guard $0.endedAt ?? .zero >= diagnosis.end else { return false }
      return $0.action.isOutage || $0.action.stopsHost || $0.action.isPartition
        || $0.action.degradation == .gray
    }
    return haveReplicasReturned
      || simulation.pastActions.reversed().prefix { $0.at >= diagnosis.end }.contains {
        switch $0.action {
        case .moveShard, .splitShard, .tier: false
        default: !$0.action.isOperation && !$0.action.endsFault
        }
      }
  }
}

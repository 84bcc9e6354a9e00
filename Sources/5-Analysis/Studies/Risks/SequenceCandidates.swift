import ClusterSim

/// Proposes the sequences of faults that a `SequenceSearch` tries.
///
/// They all aim at the replicas of the busiest key. Crashes and partitions come first, then sequences
/// with one wiped disk, then those with one power failure. Each kind begins with the orders that are
/// known to be dangerous, and continues with random ones.
struct SequenceCandidates {
  /// Too short for any timeout to expire.
  static let moment = SimDuration.seconds(1)
  /// Long enough for a failover, and for clients to use its result.
  let failover: SimDuration
  /// Also long enough for a primary to stop waiting for a lagging replica.
  private let longest: SimDuration

  /// The running replicas of the busiest key, with its first primary in front.
  private let replicas: [String]
  /// One running server of each other kind, such as a cache.
  private let servers: [String]
  private let dataCenters: [String]
  /// The locations and zones that can lose power, if that loses more than a crash would.
  private let sites: [String]
  /// Whether only an operator replaces a primary.
  private let needsOperator: Bool
  private let randomCount: Int
  private var stream: RandomStream

  init(_ simulation: Simulation) {
    let settings = simulation.settings
    func rounded(_ time: SimDuration) -> SimDuration {
      .seconds(5 * (time.seconds / 5).rounded(.up))
    }
    failover = rounded(settings.reactionTime + .seconds(3))
    let lag = settings.replication.tracksInSyncSet ? settings.replication.inSyncTimeout : .zero
    longest = max(failover, rounded(lag + .seconds(3)))
    replicas = simulation.replicas(ofKey: simulation.keyName(0)).map(simulation.host)
      .filter { $0.state == .up }.map(\.name)
    let others = simulation.everyServer.map(simulation.host).filter {
      $0.state == .up && $0.kind != .storage && $0.kind != .voter
    }
    servers = others.filter { host in others.first { $0.kind == host.kind }?.id == host.id }
      .map(\.name)
    let locations = simulation.locationNames
    dataCenters = locations.count > 1 ? Array(locations.prefix(locations.count == 2 ? 1 : 3)) : []
    let hasPageCache = !settings.storage.fsync && settings.storage.pageCache
    sites = hasPageCache ? Array(locations.prefix(3) + simulation.zoneNames.prefix(3)) : []
    needsOperator =
      settings.storage.engine == .primaryReplica && !settings.replication.failsOverByItself
    randomCount = simulation.storageNodes.count > RiskStudy.maxNodesTried ? 0 : 20
    stream = RandomStream(seed: simulation.configuration.seed, purpose: 0)
  }

  /// Every candidate, in order. The first has no faults, since some clusters need none.
  mutating func all() -> [FaultSequence] {
    guard let first = replicas.first else { return [FaultSequence()] }
    var all = [FaultSequence()] + singleFaults + promotions + handoffs(.kill(host: first))
    all += (0..<randomCount).map { _ in random(wipes: false) }
    all += [Self.moment, failover].map {
      FaultSequence().then([.wipe(host: first)]).then(after: $0, [.restart(host: first)])
    }
    all += handoffs(.wipe(host: first))
    all += (0..<randomCount / 2).map { _ in random(wipes: true) }
    for site in sites {
      for before in [[], kill(replicas.dropFirst())] {
        all.append(
          FaultSequence().then(before).then(after: failover, [.outage(location: site)])
            .then(after: Self.moment, [.heal(fault: nil)]))
      }
    }
    return all.indices.filter { !all[..<$0].contains(all[$0]) }.map { all[$0] }
  }

  private func kill(_ hosts: some Sequence<String>) -> [Action] { hosts.map { .kill(host: $0) } }

  private func restart(_ hosts: some Sequence<String>) -> [Action] {
    hosts.map { .restart(host: $0) }
  }

  private var partitions: [Action] {
    (replicas.count > 1 ? replicas : []).map { .partition(.peers(node: $0)) }
      + dataCenters.map { .partition(.dataCenter(location: $0)) }
  }

  private var singleFaults: [FaultSequence] {
    let crashes = (replicas.prefix(1) + servers).map {
      FaultSequence().then(kill([$0])).then(after: failover, restart([$0]))
    }
    return crashes
      + (partitions.prefix(2) + partitions.suffix(dataCenters.count)).map {
        FaultSequence().then([$0]).then(after: longest, [.heal(fault: nil)])
      }
  }

  /// The primary crashes or is cut off, an operator promotes a replica, and the primary returns.
  private var promotions: [FaultSequence] {
    guard needsOperator, replicas.count > 1 else { return [] }
    let (primary, successor) = (replicas[0], replicas[replicas.count - 1])
    let faults: [(Action, Action)] = [
      (.kill(host: primary), .restart(host: primary)),
      (.partition(.peers(node: primary)), .heal(fault: nil)),
    ]
    return faults.map { fault, repair in
      FaultSequence().then([fault]).then(after: longest, [.promote(node: successor, group: nil)])
        .then(after: failover, [repair])
    }
  }

  /// Some replicas miss writes. Then the others fail, and those that are behind return first.
  /// `blow` is what happens to the first replica.
  private func handoffs(_ blow: Action) -> [FaultSequence] {
    let followers = replicas.dropFirst()
    let minority = followers.suffix(followers.count / 2)
    return [followers.suffix(1), followers, minority, followers.prefix(1), []].flatMap { behind in
      let others = followers.filter { !behind.contains($0) }
      let failed = FaultSequence().then(kill(behind)).then(after: failover, [blow] + kill(others))
      return [
        failed.then(after: Self.moment, restart(behind))
          .then(after: failover, restart(replicas.prefix(1) + others)),
        failed.then(after: Self.moment, restart(behind + replicas.prefix(1)))
          .then(after: failover, restart(others)),
      ]
    }
  }

  /// Six random steps, followed by the repair of everything. With `wipes`, one step wipes a disk.
  private mutating func random(wipes: Bool) -> FaultSequence {
    var (sequence, state) = (FaultSequence(), FaultSequence.State())
    let wipeStep = wipes ? stream.below(6) : nil
    for step in 0..<6 {
      let choices: [Action] =
        step == wipeStep
        ? replicas.map { .wipe(host: $0) }
        : kill(replicas.filter { !state.down.contains($0) }) + restart(state.down)
          + (state.needsHealing ? [.heal(fault: nil)] : partitions)
      let action = stream.pick(choices)
      _ = state.apply(action)
      sequence = sequence.then(after: stream.pick([Self.moment, failover, longest]), [action])
    }
    return sequence.then(
      after: failover, (state.needsHealing ? [.heal(fault: nil)] : []) + restart(state.down))
  }
}

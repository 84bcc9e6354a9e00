/// Describes whether and when the cluster recovers from a fault that is never healed.
public struct Settlement: Equatable, Sendable {
  /// How long each location's clients were disrupted. The value is zero if they were unaffected,
  /// and nil if they are still disrupted.
  public var recoveryTimes: [SimDuration?] = []
  /// The share of all requests that still fail or stall at the end of the simulated period.
  public var lastingShare = 0.0
  /// Whether some clients still get no service at all at the end of the simulated period. If false,
  /// any remaining disruption is only a slowdown or a partial failure.
  public var staysDown = false
  /// Whether the run stopped at the limit on waiting requests, so that its end is unknown.
  public var isCutShort = false
  /// Whether the disruption shows only in the length of the waits, because requests stall anyway.
  public var hasLongerWaits = false

  public init() {}

  /// How long it takes until all clients have recovered; nil if some never do.
  public var recoveryTime: SimDuration? {
    recoveryTimes.contains(nil) ? nil : recoveryTimes.compactMap { $0 }.max()
  }
}

// These methods find out whether a disruption is temporary or lasting. They run the fork until it
// is clear whether the clients recover.
extension Fork {
  /// The cluster counts as recovered once clients have been served normally for this long.
  static let quietTime = SimDuration.seconds(10)
  private static let slicesPerSecond = Int(1 / OutcomeRecord.slice.seconds)

  public var recoveryTime: SimDuration? { settlement.recoveryTime }

  /// What each location's clients have met so far. It is the norm for the forks that add a failure.
  public struct Norm: Sendable {
    fileprivate var locations: [DisruptionRecord.Slice] = []

    public init() {}
  }

  public var norm: Norm {
    var norm = Norm()
    norm.locations = disruptions.map(\.total)
    return norm
  }

  /// The request outcomes so far, with currently stalled requests counted as failures.
  public var clientsCountingStalls: Outcomes {
    var clients = outcome.clients
    (clients.stalled, clients.stalledWrites) = (0, 0)
    // Requests that were stalled at the start belong to the time before it, however they end.
    let (now, before) = (Self.stalledOperations(in: simulation), Self.stalledOperations(in: start))
    clients.failed = max(0, clients.failed + now.count - before.count)
    let writes = now.count { $0.kind == .write } - before.count { $0.kind == .write }
    clients.failedWrites = min(clients.failed, max(0, clients.failedWrites + writes))
    return clients
  }

  /// Runs until the cluster has settled or is known to stay down, and sets `settlement`.
  ///
  /// - Parameters:
  ///   - norm: That of a fork without this one's actions.
  ///   - between: Is called after each slice of events, and at least once in a simulated second.
  public mutating func settle(
    norm: Norm = Norm(), between: (Simulation) throws -> Void = { _ in }
  ) rethrows {
    // Recovery is checked only at whole seconds, because the check is expensive.
    var elapsed = SimDuration.seconds((simulation.now - start.now).seconds.rounded(.up))
    while true {
      while !run(until: start.now + elapsed) { try between(simulation) }
      try between(simulation)
      let slices = disruptions
      let found = slices.indices.map {
        Self.disruption(in: slices[$0], beyond: norm.locations.dropFirst($0).first ?? .init())
      }
      if isSettled(after: elapsed, disruptedUntil: found.map(\.end).max()!) {
        conclude(slices, found.map(\.end), after: elapsed)
        settlement.hasLongerWaits = found.contains(where: \.hasLongerWaits)
        return
      }
      elapsed += .seconds(1)
    }
  }

  private func isSettled(after elapsed: SimDuration, disruptedUntil end: SimDuration) -> Bool {
    let settings = start.settings
    // A fault may not affect clients until a failure detector notices it. So if this fork added a
    // detectable fault, keep simulating until all timeouts have had time to expire.
    let startsTimers = simulation.injected.activeFaults.contains {
      $0.timeline.number >= start.injected.nextFault
        && ($0.isDetectable
          || !settings.actsOnGossip && $0.timeline.action.record.group == .network)
    }
    let lastAction = max(start.now, simulation.pastActions.last?.at ?? .zero) - start.now
    return end > lastAction + settings.settleLimit || simulation.state.isOverloaded
      || elapsed >= end + Self.quietTime && (!startsTimers || elapsed >= settings.reactionTime)
  }

  private static func disruption(
    in slices: [DisruptionRecord.Slice], beyond normal: DisruptionRecord.Slice
  ) -> (end: SimDuration, hasLongerWaits: Bool) {
    func end(beyond count: Int, _ disrupted: (DisruptionRecord.Slice) -> Int) -> SimDuration? {
      let share = Double(count) / Double(max(1, normal.sent))
      let end = endOfDisruption(slices, beyond: share, disrupted)
      return end > .zero ? end : nil
    }
    // Retries that succeed in time are a disruption only if there is no other.
    let plain =
      end(beyond: normal.disrupted) { $0.disrupted - $0.retried }
      ?? end(beyond: normal.disrupted, \.disrupted)
    guard plain == nil, normal.stalled > 0 else { return (plain ?? .zero, false) }
    // Where requests stall anyway, one counts if it takes a second more than the slowest normal one.
    // Packet loss makes a few take that long by chance, so a tenth of the normal stalls is tolerated.
    let patience = normal.longestStall + Outcomes.stallAfter.nanoseconds
    let longer = end(beyond: normal.disrupted - normal.stalled * 9 / 10) {
      $0.disrupted - ($0.longestStall > patience ? 0 : $0.stalled)
    }
    return (longer ?? .zero, longer != nil)
  }

  private mutating func conclude(
    _ slices: [[DisruptionRecord.Slice]], _ ends: [SimDuration], after elapsed: SimDuration
  ) {
    settlement.recoveryTimes = ends.map {
      elapsed >= $0 + Self.quietTime && !simulation.state.isOverloaded ? $0 : nil
    }
    settlement.isCutShort = simulation.state.isOverloaded
    guard recoveryTime == nil else { return }
    // Leave out the latest requests, because it is too early to know whether they will stall.
    let end = max(0, Int((elapsed - Outcomes.stallAfter).seconds) * Self.slicesPerSecond)
    let late = slices.map { $0.prefix(end).dropFirst(end / 2).total }
    settlement.lastingShare = min(1, Double(late.total.disrupted) / Double(max(1, late.total.sent)))
    settlement.staysDown =
      simulation.state.isOverloaded
      || 2 * (late.total.sent - late.total.succeeded) > late.total.disrupted
  }

  private static func stalledOperations(in simulation: Simulation) -> [Operation] {
    var stalled: [Operation] = []
    let limit = (simulation.now - Outcomes.stallAfter).nanoseconds
    simulation.world.operations.visit { if $1.invoked <= limit { stalled.append($1) } }
    return stalled
  }

  /// The disruptions recorded so far. Requests that are stalled right now are included.
  private var disruptions: [[DisruptionRecord.Slice]] {
    var record = simulation.world.metrics.disruptions!
    for operation in Self.stalledOperations(in: simulation) {
      record.stalled(operation, at: simulation.now.nanoseconds)
    }
    return record.slices
  }

  /// Returns the time at which the disruption to clients ended, or zero if there was no disruption.
  /// A second counts as disrupted if its share of disrupted requests is clearly above
  /// `normalShare`. The disruption ends when the requests are served that were sent just after the
  /// last disrupted one of the last such second.
  private static func endOfDisruption(
    _ slices: [DisruptionRecord.Slice], beyond normalShare: Double,
    _ disrupted: (DisruptionRecord.Slice) -> Int
  ) -> SimDuration {
    var end = SimDuration.zero
    for first in stride(from: 0, to: slices.count, by: slicesPerSecond) {
      let second = slices[first...].prefix(slicesPerSecond)
      let expected = normalShare * Double(second.total.sent)
      // Tolerate random variation of up to four standard deviations, and stray failures of up to 1
      // request in 500.
      let tolerance = max(4 * expected.squareRoot(), Double(second.total.sent) / 500)
      let count = second.reduce(0) { $0 + disrupted($1) }
      guard Double(count) > expected + tolerance else { continue }
      // Once the cluster has been calm for `quietTime`, ignore a second in which at most 2% of
      // requests are disrupted. That is random noise, not a continuation of the earlier disruption.
      let followsQuiet = OutcomeRecord.slice * first >= end + quietTime
      if followsQuiet, 50 * count <= second.total.sent { continue }
      let last = second.lastIndex { disrupted($0) > 0 }!
      let served = slices.indices.dropFirst(last).prefix(slicesPerSecond + 1).map { index in
        let wait = Int(slices[index].longestWait / OutcomeRecord.slice.nanoseconds)
        return (wait > 0 ? index + wait : last) + 1
      }
      end = OutcomeRecord.slice * served.max()!
    }
    return end
  }
}

extension Settings {
  /// The sum of the timeouts that may have to expire between a failure and the end of the failover.
  public var reactionTime: SimDuration {
    // Phi reaches its threshold after ln(10) × threshold mean gaps between heartbeats. Gossip
    // brings a peer's heartbeats a little less often than once a round.
    let detection =
      membership.detector == .phi
      ? SimDuration.seconds(3 * membership.phiThreshold * membership.gossipInterval.seconds)
      : membership.suspectAfter + membership.deadAfter
    // Clients that have not noticed a silent node are disrupted meanwhile, which the run sees by itself.
    var time = detection + min(client.downAfter, Outcomes.stallAfter)
    time = time + min(client.timeout, Outcomes.stallAfter)
    if storage.engine == .raft { time = time + raft.electionMax + raft.stepDown }
    if storage.engine == .primaryReplica {
      time = time + replication.lease + replication.redirect
      if replication.decider.hasVoters {
        let longest = max(replication.stepDown, replication.fetchTimeout)
        time = time + replication.electionTimeout + max(.zero, longest - replication.lease)
      }
      if replication.mode == .async, replication.minReplicas > 0 {
        time = max(time, replication.inSyncTimeout + .seconds(1))
      }
      if replication.failover == .cold { time = time + replication.startUp }
      if replication.mode == .semiSync, replication.semiSyncFallback {
        time = time + replication.semiSyncTimeout
      }
    }
    return time
  }

  /// How long after a failure to wait for recovery. A cluster that is still failing requests after
  /// this time is considered permanently down. The limit leaves time for a second failover, for a
  /// DNS record to expire and for queues to drain.
  public var settleLimit: SimDuration {
    let inSyncTimeout = replication.tracksInSyncSet ? replication.inSyncTimeout : .zero
    let longest = max(reactionTime, inSyncTimeout, client.patience ?? .zero, client.ackTimeout)
    return min(.seconds(600), .seconds(30) + reactionTime + longest + tiers.dns.ttl)
  }
}

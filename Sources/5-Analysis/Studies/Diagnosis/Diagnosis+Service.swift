import ClusterSim

// What clients got during the diagnosed period.
extension Diagnosis {
  public var byLocation: [Outcomes] {
    record.totals.indices.map { record.outcomes(in: window, of: $0) }
  }
  /// The finished requests, of which availability is a share. If the diagnosed requests don't show
  /// what is failing now, these are the ones that finished lately, however long ago they began.
  public var finished: Outcomes { finished(in: nil) }

  public func finished(in location: Int?) -> Outcomes {
    let hasNewFault = faults.contains { $0.isActive && $0.at >= end }
    if hasNewFault, !isDisrupted, later.failed > ActionCost.noiseThreshold {
      return record.finished(in: window.upperBound..<record.current + 1, of: location)
    }
    let diagnosed = record.outcomes(in: window, of: location)
    guard isStalling || !isFailing && (outcomes.stalled > 0 || hasLateFailures) else {
      return diagnosed
    }
    // Availability must leave room for the failures in the headline.
    let lately = record.finished(in: latest, of: location)
    return isFailing && lately.availability ?? 0 > diagnosed.availability ?? 1 ? diagnosed : lately
  }

  /// The outcomes so far of the requests that began after the diagnosed ones.
  public var later: Outcomes {
    record.outcomes(in: window.upperBound..<max(window.upperBound, record.current + 1))
  }

  /// The number of requests per second.
  public var rate: Double {
    Double(outcomes.total) / Double(max(1, window.count)) / OutcomeRecord.slice.seconds
  }

  public var failedShare: Double { outcomes.share(\.failed) }
  public var stalledShare: Double { outcomes.share(\.stalled) }
  public var unservedShare: Double { outcomes.share(\.unserved) }
  /// The share of requests that are stalled, or that succeeded only after they had stalled.
  public var lateShare: Double { stalledShare + outcomes.share(\.late) }
  /// The share of successful reads that were stale.
  public var staleShare: Double { 1 - (outcomes.freshShare ?? 1) }
  /// The share of successful requests that took longer than `Outcomes.slowAfter`.
  public var slowShare: Double { Double(outcomes.slow) / Double(max(1, outcomes.succeeded)) }

  public var isFailing: Bool { isFrequent(\.failed) }
  public var isStalling: Bool { isFrequent(\.stalled) }
  /// Whether enough requests fail or stall to be worth explaining.
  public var isDisrupted: Bool { isFrequent(\.unserved) }
  public var affectsClients: Bool { isDisrupted || isStale }

  /// Writes may be so rare that all of them are less than the threshold's share of the requests.
  private func isFrequent(_ count: KeyPath<Outcomes, Int>) -> Bool {
    outcomes.share(count) >= Self.failingThreshold
      || outcomes[keyPath: count] > 0 && outcomes.worst.share(count) >= 10 * Self.failingThreshold
  }

  /// The share of the finished requests that succeeded. While requests pile up unanswered, it is at
  /// most the share of the diagnosed ones that were served.
  public func availability(of kind: RequestKind? = nil, in location: Int? = nil) -> Double? {
    func part(_ outcomes: Outcomes) -> Outcomes { kind.map { outcomes[$0] } ?? outcomes }
    let availability = part(finished(in: location)).availability
    let diagnosed = part(record.outcomes(in: window, of: location))
    guard diagnosed.share(\.stalled) >= Self.failingThreshold, !keepsUp else { return availability }
    return min(availability ?? 1, diagnosed.share(\.succeeded))
  }

  // MARK: Stalls and throughput

  /// The number of requests that are stalled now, including those from before the period.
  public var stalledCount: Int { record.total.stalled }

  /// Whether about as many stalled requests succeed as requests stall, and fast enough to serve all
  /// that are waiting before they time out. The cluster is then slow, but its clients are served.
  public var keepsUp: Bool {
    // Requests that lack a leader or a quorum are not merely slow, although others that stalled
    // earlier may be finishing just as fast.
    let blocked: [Cause.Kind] = [.noLeader, .noQuorum, .noReplica]
    if outcomes.stalled > outcomes.late, failures.first.map({ blocked.contains($0.kind) }) == true {
      return false
    }
    let stalls = Double(outcomes.stalled + outcomes.late)
    let late = Double(record.finished(in: latest).late)
    let rate = late / (Double(max(1, latest.count)) * OutcomeRecord.slice.seconds)
    return late >= max(stalls / 2, 0.95 * stalls - 3 * stalls.squareRoot())
      && timeout.map { Double(stalledCount) <= rate * $0.seconds } ?? true
  }

  /// Whether a significant number of requests that began before the period are still waiting.
  public var hasBacklog: Bool {
    let earlier = Double(stalledCount - outcomes.stalled - later.stalled)
    return earlier
      > max(Double(ActionCost.noiseThreshold), Self.failingThreshold * Double(outcomes.total))
  }

  /// How far successful responses fell short of the requests that began.
  public struct Shortfall: Sendable {
    public static let span = SimDuration.seconds(3)
    /// Requests in flight make a smaller share meaningless.
    fileprivate static let threshold = 0.07

    /// The time slices of the last `span`.
    public let slices: Range<Int>
    public let share: Double
    /// Whether most of the missing responses are failures, rather than requests in flight.
    public let isMostlyFailures: Bool
  }

  /// The loss of throughput at the end of the period, or nil if it is insignificant. It needs no
  /// request to have failed or stalled yet.
  public var shortfall: Shortfall? {
    let slices = (latest.upperBound - Self.slice(at: .zero + Shortfall.span))..<latest.upperBound
    // At the start of a run, responses lag behind requests by their latency.
    guard slices.lowerBound > 0 || !faults.isEmpty else { return nil }
    let (begun, finished) = (record.begun(in: slices), record.finished(in: slices))
    let missing = begun - finished.succeeded
    let share = Double(missing) / Double(max(1, begun))
    guard missing > ActionCost.noiseThreshold, share >= Shortfall.threshold else { return nil }
    let isMostlyFailures = finished.failed * 2 > missing
    return Shortfall(
      slices: slices, share: isMostlyFailures ? finished.share(\.failed) : share,
      isMostlyFailures: isMostlyFailures)
  }

  /// Whether requests that began before the period are failing now in significant numbers, after a
  /// long wait.
  public var hasLateFailures: Bool {
    let finished = record.finished(in: latest)
    return Double(finished.expired - outcomes.expired) >= Self.failingThreshold
      * Double(max(1, finished.total))
  }

  /// Whether waits are already ending, and mostly in failure.
  public var isTimingOut: Bool {
    let finished = record.finished(in: latest)
    return finished.expired > max(ActionCost.noiseThreshold, finished.late)
  }

  /// Whether the period's failures are over: every request has succeeded since half a second before
  /// its end, and that is too many to be chance.
  public var hasRecovered: Bool {
    let start = window.upperBound - Self.slice(at: .zero + .milliseconds(500))
    let since = record.outcomes(in: start..<window.upperBound) + later
    return outcomes.stalled == 0 && since.unserved == 0 && record.settled == latest.upperBound
      && Double(since.succeeded) * failedShare >= 10
  }

  /// Whether clients got responses about as fast as they sent requests. A statement that nothing is
  /// wrong needs this, because an absence of failures proves nothing.
  public var throughputHeld: Bool {
    !isDisrupted && !hasBacklog && !hasLateFailures && shortfall == nil
  }

  // MARK: Reads and writes

  /// The kind of request that fails or waits clearly more often than the other, if requests are
  /// disrupted at all. Requests that are merely slow are not told apart.
  public var worseKind: RequestKind? {
    isDisrupted && !(isStalling && keepsUp) ? outcomes.worseKind : nil
  }

  /// The one kind of request that is disrupted while the other still works, or nil.
  public var onlyAffected: RequestKind? {
    guard let kind = outcomes.worseKind, isDisrupted else { return nil }
    return outcomes[kind.other].share(\.unserved) < Self.failingThreshold ? kind : nil
  }

  /// Which requests a location's clients get almost no response to from the replicas of a key, and
  /// the main cause. Nil if both reads and writes work, or if the fault behind the outage has ended.
  public func outage(ofKey key: String, in location: Int, _ simulation: Simulation) -> (
    kinds: [RequestKind], cause: Cause.Kind
  )? {
    let causes = record.causes(in: window, of: location)
    guard let main = causes.first(where: { !$0.cause.kind.isStale })?.cause,
      faults.first(where: { $0.number == main.fault })?.isActive != false
    else { return nil }
    // At a high rate the traces are gone too soon, and only the location as a whole can be judged.
    let shard = simulation.service(ofKey: key, location: location, in: start..<end)
    let served = shard?.outcomes ?? record.outcomes(in: window, of: location)
    let isOut = RequestKind.allCases.contains {
      served[$0].unserved > max(ActionCost.noiseThreshold, 3 * served[$0].succeeded)
    }
    guard isOut else { return nil }
    // The other kind counts as working only if most of it is served.
    let kinds = RequestKind.allCases.filter { served[$0].unserved >= served[$0].succeeded }
    return (kinds, shard?.cause ?? main.kind)
  }
}

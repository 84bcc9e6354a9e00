import ClusterSim

// Chooses the period that a diagnosis covers, and compares it with the requests since.
extension Diagnosis {
  static let slicesPerSecond = Int(1 / OutcomeRecord.slice.seconds)
  /// The requests that a window shorter than half a second must have.
  private static let fewestRequests = 100

  /// Returns the time slices to diagnose. Normally these are the last two seconds whose requests have
  /// all finished or stalled, so that the numbers change once a second and slow outcomes are not
  /// undercounted. The window covers only one state of the cluster: it starts after the last change,
  /// or ends before it until enough requests since then can be judged.
  public static func window(_ simulation: Simulation) -> Range<Int> {
    let record = simulation.metrics.outcomes
    guard record.settled > 0 else { return 0..<max(1, record.current) }
    // Count the end of the last fault as a change too, because some faults, such as a traffic
    // burst, end without a user action. But a cache refills gradually.
    let ends = simulation.faults.filter { !$0.action.isColdCache }.compactMap(\.endedAt)
    let times =
      simulation.pastActions.suffix(16).map(\.at)
      + [ends.max()].compactMap { $0 }
    let shortest = slicesPerSecond / 2
    func lastChange(before end: Int) -> Instant? { times.filter { slice(at: $0) < end }.max() }
    // These begin with the same slice as the change's cost in panel 6.
    func slices(after change: Instant, until end: Int) -> Range<Int>? {
      let slices = OutcomeRecord.slices(from: change, to: Self.start(of: end))
      // Packet loss has lulls of half a second, which a change must not get the credit for.
      let isLossy = simulation.activeFaultTimelines.contains {
        $0.action.degradation == .lossy && $0.at < change
      }
      if isLossy, slices.count <= shortest { return nil }
      return slices.count >= shortest || record.begun(in: slices) >= fewestRequests ? slices : nil
    }
    var end = record.settled
    if let change = lastChange(before: end), slice(at: change) > 0,
      slices(after: change, until: end) == nil
    {
      end = slice(at: change)
    }
    let start = lastChange(before: end).map {
      slices(after: $0, until: end)?.lowerBound ?? end - shortest
    }
    let window = max(0, end - 2 * slicesPerSecond, start ?? 0)..<end
    return beginsOutageHalfway(window, simulation) ? window.suffix(slicesPerSecond) : window
  }

  /// Whether an outage began long after its fault, such as when a hot key left the cache. If 1% fail in
  /// one second and 97% in the next, their average describes neither.
  private static func beginsOutageHalfway(_ window: Range<Int>, _ simulation: Simulation) -> Bool {
    guard window.count == 2 * slicesPerSecond,
      !simulation.activeFaultTimelines.contains(where: { $0.action.degradation == .lossy })
    else { return false }
    let halves = [window.prefix(slicesPerSecond), window.suffix(slicesPerSecond)].map {
      simulation.metrics.outcomes.outcomes(in: $0)
    }
    return halves.allSatisfy { $0.total >= fewestRequests }
      && halves[1].share(\.unserved) > halves[0].share(\.unserved) + 0.5
  }

  public static func slice(at instant: Instant) -> Int {
    Int(instant.nanoseconds / OutcomeRecord.slice.nanoseconds)
  }

  /// The end of the period that this diagnosis covers.
  public var end: Instant { Self.start(of: window.upperBound) }

  public var start: Instant { Self.start(of: window.lowerBound) }

  /// The slices since the period, some of whose requests are still in flight.
  public var newerSlices: Range<Int> {
    window.upperBound..<max(window.upperBound, record.current + 1)
  }

  /// The time since which no request has failed or stalled, if that is well within the period, and
  /// many would have at the period's share.
  public var endOfFailures: Instant? {
    let slices = window.lowerBound..<record.current + 1
    guard !comesAndGoes,
      let last = slices.last(where: { record.outcomes(in: $0..<$0 + 1).unserved > 0 }),
      window.upperBound - last > Self.slicesPerSecond / 2
    else { return nil }
    let since = record.outcomes(in: last + 1..<window.upperBound).total
    // Five failures among the first third of the requests are no chance either.
    let isEarly = outcomes.failed >= 5 && 3 * since > 2 * outcomes.total
    return Double(since) * outcomes.share(\.failed) >= 10 || isEarly
      ? Self.start(of: last + 1) : nil
  }

  /// Whether far more of the requests since the period have failed already, even if all those that
  /// are still in flight succeed.
  public var isWorsening: Bool {
    func isWorse(_ slices: Range<Int>) -> Bool {
      let (failed, begun) = (record.outcomes(in: slices).failed, record.begun(in: slices))
      return failed >= 10 && Double(failed) > Double(begun) * (outcomes.share(\.unserved) + 0.25)
    }
    // The newest requests have had no time to fail yet.
    let older = newerSlices.prefix(Self.slicesPerSecond / 2)
    let newer = newerSlices.dropFirst(older.count)
    return isWorse(newerSlices)
      || !comesAndGoes && isWorse(older) && record.outcomes(in: newer).failed >= 10
  }

  /// The share of the requests since the period that have failed already. Others are still in flight.
  public var leastNewerFailures: Double {
    Double(record.outcomes(in: newerSlices).failed) / Double(max(1, record.begun(in: newerSlices)))
  }

  /// The share of the requests since the period that fail or stall if all those in flight do.
  public var mostNewerFailures: Double {
    let (newer, begun) = (record.outcomes(in: newerSlices), record.begun(in: newerSlices))
    return Double(begun - (newer.succeeded - newer.late)) / Double(max(1, begun))
  }

  /// Whether far fewer of the requests since the period can fail or stall, even if all those that are
  /// still in flight do, or hardly any has since its middle.
  public var isImproving: Bool {
    guard !comesAndGoes else { return false }
    let (newer, begun) = (record.outcomes(in: newerSlices), record.begun(in: newerSlices))
    let recent = record.outcomes(in: window.suffix(window.count / 2)) + newer
    let hasFaded = outcomes.waited == 0 && 50 * max(1, recent.unserved) < outcomes.failed
    let share = outcomes.share(\.unserved)
    return hasFaded
      || begun >= Self.fewestRequests
        && mostNewerFailures < min(share - 0.2, share * 2 / 3)
  }

  /// Whether a lull in the failures is no recovery, because their packet loss, gray failure or hot key goes on.
  private var comesAndGoes: Bool {
    guard let main = failures.first, main.faults.contains(where: \.isActive) else { return false }
    return main.kind == .packetLoss
      || main.isHotKey && main.faults.contains { $0.isActive && $0.action.isHotKey }
      || main.kind == .unresponsive && main.faults.allSatisfy { $0.action.degradation == .gray }
  }

  /// Whether newer requests have already fared clearly otherwise than the diagnosed ones.
  public var isOutdated: Bool {
    let newer = record.outcomes(in: newerSlices)
    let hasTurnedStale = !isStale && newer.stale >= 10 && newer.staleShare ?? 0 > 0.1
    return hasTurnedStale || endOfFailures != nil || isWorsening || isImproving
  }

  static func start(of slice: Int) -> Instant {
    Instant(nanoseconds: Int64(slice) * OutcomeRecord.slice.nanoseconds)
  }
}

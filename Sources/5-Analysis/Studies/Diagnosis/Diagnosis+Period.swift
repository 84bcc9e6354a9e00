import ClusterSim

// Chooses the period that a diagnosis covers.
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
      simulation.metrics.outcomes.outcomes(in: $0).afterOneSecond
    }
    return halves.allSatisfy { $0.total >= fewestRequests }
      && halves[1].share(\.unserved) > halves[0].share(\.unserved) + 0.5
  }

  public static func slice(at instant: Instant) -> Int {
    Int(instant.nanoseconds / OutcomeRecord.slice.nanoseconds)
  }

  public var end: Instant { Self.start(of: window.upperBound) }

  public var start: Instant { Self.start(of: window.lowerBound) }

  public static func start(of slice: Int) -> Instant {
    Instant(nanoseconds: Int64(slice) * OutcomeRecord.slice.nanoseconds)
  }
}

/// Each location's recent request outcomes, counted in time slices with fixed boundaries.
///
/// A request counts once, in the slice in which it began, from when it finishes or stalls. When a
/// stalled request finishes, its outcome changes in that same slice. The latest slices lack the
/// requests that have done neither, so shares are taken only from slices before `settled`.
public struct OutcomeRecord: Equatable, Sendable {
  public static let slice = SimDuration.milliseconds(125)
  /// The number of time slices of history to keep, which together cover 64s.
  public static let capacity = 512

  /// A compact form of `Outcomes`, whose counters stop at their maximum.
  private struct Counts: Equatable, Sendable {
    var fresh: UInt16 = 0
    var stale: UInt16 = 0
    var failed: UInt16 = 0
    var stalled: UInt16 = 0
    var failedWrites: UInt16 = 0
    var stalledWrites: UInt16 = 0
    var reads: UInt16 = 0
    var slow: UInt16 = 0
    var late: UInt16 = 0
    var lateWrites: UInt16 = 0
    var lateStale: UInt16 = 0
    var failedLate: UInt16 = 0
    var failedLateWrites: UInt16 = 0
    var staleBeyondGrace: UInt16 = 0
    var retries: UInt16 = 0

    func add(to sum: inout Outcomes) {
      sum.fresh += Int(fresh)
      sum.stale += Int(stale)
      sum.failed += Int(failed)
      sum.stalled += Int(stalled)
      sum.failedWrites += Int(failedWrites)
      sum.stalledWrites += Int(stalledWrites)
      sum.reads += Int(reads)
      sum.slow += Int(slow)
      sum.late += Int(late)
      sum.lateWrites += Int(lateWrites)
      sum.lateStale += Int(lateStale)
      sum.failedLate += Int(failedLate)
      sum.failedLateWrites += Int(failedLateWrites)
      sum.staleBeyondGrace += Int(staleBeyondGrace)
      sum.retries += Int(retries)
    }
  }

  private struct Slot: Equatable, Sendable {
    /// The requests that began in this slice, and have finished or stalled.
    var outcomes = Counts()
    /// The requests that finished in this slice, however long they took.
    var finished = Counts()
    var begun: UInt16 = 0

    var isComplete: Bool {
      Int(outcomes.fresh) + Int(outcomes.stale) + Int(outcomes.failed) + Int(outcomes.stalled)
        >= Int(begun)
    }
  }

  /// The number of latency bands. Their upper bounds are 0.5ms, 1ms, 2ms and so on up to 256ms,
  /// and the last band holds everything slower.
  public static let bands = 11

  private var locations: Int
  /// The recorded request outcomes, indexed by time slice and then by location.
  private var slots: ContiguousArray<Slot>
  /// For each time slice, the `LatencyHistogram` bucket of each successful request that began in it.
  /// A histogram for each slice would take 50 times the memory at the usual rates.
  private var latencies = ContiguousArray(repeating: ContiguousArray<UInt16>(), count: capacity)
  /// The number of the current time slice, counted from the start of the run.
  public private(set) var current = 0
  /// `firstIncomplete` as it was at the last whole second. It lags that second by at most
  /// `Outcomes.stallAfter`, and not at all while responses are prompt.
  public private(set) var settled = 0
  private var sliceEnd = Self.slice.nanoseconds
  /// Each location's outcomes since the start of the run.
  public private(set) var totals: [Outcomes]
  private var causes = CauseRecord()
  private var causesAfterOneSecond = CauseRecord()

  init(locations: Int) {
    self.locations = locations
    slots = ContiguousArray(repeating: Slot(), count: locations * Self.capacity)
    totals = Array(repeating: Outcomes(), count: locations)
  }

  mutating func addLocation() {
    for row in (1...Self.capacity).reversed() { slots.insert(Slot(), at: row * locations) }
    locations += 1
    totals.append(Outcomes())
  }

  public var total: Outcomes { totals.reduce(Outcomes(), +) }

  /// The first slice with a request that has neither finished nor stalled, or else `current`. The
  /// last slice that has ended always has a few such requests, so it is not examined.
  public var firstIncomplete: Int {
    let first = max(0, current - Self.slice(of: Outcomes.stallAfter.nanoseconds))
    return (first..<max(0, current - 1)).first { slice in
      let start = slice % Self.capacity * locations
      return !slots[start..<start + locations].allSatisfy(\.isComplete)
    } ?? current
  }

  /// The time slices that are still kept. Others count as empty.
  private var kept: Range<Int> { max(0, current + 1 - Self.capacity)..<(current + 1) }

  /// Returns the outcomes of the requests that began in the given time slices, for one location, or
  /// for all locations if `location` is nil.
  public func outcomes(in slices: Range<Int>, of location: Int? = nil) -> Outcomes {
    var sum = Outcomes()
    visit(slices, location) { $0.outcomes.add(to: &sum) }
    return sum
  }

  /// Like `outcomes(in:of:)`, but counts each request in the slice in which it finished. This is
  /// the throughput, and the basis of availability.
  public func finished(in slices: Range<Int>, of location: Int? = nil) -> Outcomes {
    var sum = Outcomes()
    visit(slices, location) { $0.finished.add(to: &sum) }
    return sum
  }

  /// Returns the number of requests that began in the given time slices.
  public func begun(in slices: Range<Int>) -> Int {
    var sum = 0
    visit(slices, nil) { sum += Int($0.begun) }
    return sum
  }

  private func visit(_ slices: Range<Int>, _ location: Int?, _ body: (Slot) -> Void) {
    if let location, location >= locations { return }
    for slice in slices.clamped(to: kept) {
      let first = slice % Self.capacity * locations
      for index in location.map({ $0..<($0 + 1) }) ?? 0..<locations { body(slots[first + index]) }
    }
  }

  /// Returns the causes of the failed requests, stalled requests and stale reads in the given time
  /// slices, most frequent first.
  public func causes(in slices: Range<Int>, of location: Int? = nil) -> [CauseCount] {
    causes.causes(in: slices.clamped(to: kept), of: location)
  }

  /// Like `causes(in:of:)`, for `Outcomes.afterOneSecond`. A request without an answer keeps the cause of its
  /// wait, however it ends.
  public func causesAfterOneSecond(in slices: Range<Int>, of location: Int? = nil) -> [CauseCount] {
    causesAfterOneSecond.causes(in: slices.clamped(to: kept), of: location)
  }

  /// The causes since the start of the run, most frequent first.
  public var totalCauses: [CauseCount] { causes.total }

  /// Returns the latencies of the successful requests that began in the given time slices.
  public func latencies(in slices: Range<Int>) -> LatencyHistogram {
    var histogram = LatencyHistogram()
    visitLatencies(slices) { histogram.record($0) }
    return histogram
  }

  /// Counts the same requests by latency band.
  public func latencyBands(in slices: Range<Int>) -> [Int] {
    var counts = Array(repeating: 0, count: Self.bands)
    visitLatencies(slices) { latency in
      // Each band is twice as wide as the previous one.
      let halves = latency / 500_000
      counts[min(Self.bands - 1, halves.bitWidth - halves.leadingZeroBitCount)] += 1
    }
    return counts
  }

  private func visitLatencies(_ slices: Range<Int>, _ body: (Int64) -> Void) {
    for slice in slices.clamped(to: kept) {
      for bucket in latencies[slice % Self.capacity] { body(LatencyHistogram.middle(Int(bucket))) }
    }
  }

  /// The time slices that lie wholly between two moments.
  public static func slices(from start: Instant, to end: Instant) -> Range<Int> {
    let first = slice(of: start.nanoseconds + slice.nanoseconds - 1)
    return first..<max(first, slice(of: end.nanoseconds))
  }

  /// The end of the time slices that will be forgotten within two seconds. Whoever needs them for
  /// longer must copy them now.
  public var expiring: Int { current - Self.capacity + 16 }

  /// The outcomes of the operations that began in the last `span` before `settled`.
  public func recent(_ span: SimDuration, of location: Int? = nil) -> Outcomes {
    outcomes(in: recentSlices(span), of: location)
  }

  /// Like `recent(_:)`, but a read counts as stale only if the database is the reason. Reads that a
  /// cache or the message queue made stale count as fresh.
  public func recentInDatabase(_ span: SimDuration) -> Outcomes {
    let outcomes = recent(span)
    let elsewhere = causes(in: recentSlices(span)).reduce(0) {
      $0 + ($1.cause.kind.isStale && !$1.cause.kind.isStaleInDatabase ? $1.count : 0)
    }
    return outcomes.keepingStaleReads(outcomes.stale - elsewhere)
  }

  private func recentSlices(_ span: SimDuration) -> Range<Int> {
    (settled - Int(span.nanoseconds / Self.slice.nanoseconds))..<settled
  }

  // MARK: Recording
  //
  // `invoked` is the time at which the request began, in nanoseconds.

  @inline(__always)
  mutating func began(_ location: Int, at now: Int64) {
    let slot = slot(location, at: now)
    Self.count(&slots[slot].begun)
  }

  @inline(__always)
  mutating func succeeded(
    _ location: Int, isRead: Bool, latency: Int64, isLate: Bool = false, at now: Int64
  ) {
    let isSlow = latency > Outcomes.slowAfter.nanoseconds
    totals[location].fresh += 1
    if isRead { totals[location].reads += 1 }
    if isSlow { totals[location].slow += 1 }
    if isLate { totals[location].late += 1 }
    if isLate, !isRead { totals[location].lateWrites += 1 }
    advance(to: now)
    finish(location, invoked: now - latency) { counts in
      Self.count(&counts.fresh)
      if isRead { Self.count(&counts.reads) }
      if isSlow { Self.count(&counts.slow) }
      if isLate { Self.count(&counts.late) }
      if isLate, !isRead { Self.count(&counts.lateWrites) }
    }
    let slice = Self.slice(of: now - latency)
    guard slice >= kept.lowerBound else { return }
    latencies[slice % Self.capacity].append(UInt16(LatencyHistogram.bucket(latency)))
  }

  /// Reclassifies a read that has just succeeded as stale.
  mutating func markStale(_ location: Int, invoked: Int64, isBeyondGrace: Bool, isLate: Bool) {
    if isLate { totals[location].lateStale += 1 }
    totals[location].fresh -= 1
    totals[location].stale += 1
    if isBeyondGrace { totals[location].staleBeyondGrace += 1 }
    finish(location, invoked: invoked) { counts in
      if counts.fresh > 0 { counts.fresh -= 1 }
      Self.count(&counts.stale)
      if isLate { Self.count(&counts.lateStale) }
      if isBeyondGrace { Self.count(&counts.staleBeyondGrace) }
    }
  }

  mutating func failed(_ location: Int, isRead: Bool, invoked: Int64, isLate: Bool, at now: Int64) {
    totals[location].failed += 1
    if !isRead { totals[location].failedWrites += 1 }
    if isLate { totals[location].failedLate += 1 }
    if isLate, !isRead { totals[location].failedLateWrites += 1 }
    advance(to: now)
    finish(location, invoked: invoked) { counts in
      Self.count(&counts.failed)
      if !isRead { Self.count(&counts.failedWrites) }
      if isLate { Self.count(&counts.failedLate) }
      if isLate, !isRead { Self.count(&counts.failedLateWrites) }
    }
  }

  /// Adds a request to the stalled ones if `change` is 1, and removes it if `change` is -1.
  mutating func countStall(_ change: Int, _ location: Int, isRead: Bool, invoked: Int64) {
    totals[location].stalled += change
    if !isRead { totals[location].stalledWrites += change }
    guard let slot = outcomeSlot(location, invoked: invoked) else { return }
    slots[slot].outcomes.stalled = UInt16(clamping: Int(slots[slot].outcomes.stalled) + change)
    guard !isRead else { return }
    slots[slot].outcomes.stalledWrites = UInt16(
      clamping: Int(slots[slot].outcomes.stalledWrites) + change)
  }

  /// Attributes a request's outcome to `cause` if `change` is 1, and withdraws that if it is -1.
  /// For a failure or a stale read, call this in the simulation event that recorded it.
  mutating func count(_ cause: Cause, _ change: Int, location: UInt8, invoked: Int64) {
    causes.count(cause, change, location: location, slice: Self.slice(of: invoked), kept: kept)
  }

  mutating func countAfterOneSecond(_ cause: Cause, _ change: Int, location: UInt8, invoked: Int64)
  {
    causesAfterOneSecond.count(
      cause, change, location: location, slice: Self.slice(of: invoked), kept: kept)
  }

  mutating func retried(_ location: Int, at now: Int64) {
    totals[location].retries += 1
    let slot = slot(location, at: now)
    Self.count(&slots[slot].outcomes.retries)
  }

  /// Applies `change` to both counts of a request that finishes in the current slice.
  @inline(__always)
  private mutating func finish(_ location: Int, invoked: Int64, _ change: (inout Counts) -> Void) {
    change(&slots[current % Self.capacity * locations + location].finished)
    if let slot = outcomeSlot(location, invoked: invoked) { change(&slots[slot].outcomes) }
  }

  @inline(__always)
  private static func slice(of time: Int64) -> Int { Int(time / slice.nanoseconds) }

  @inline(__always)
  private func outcomeSlot(_ location: Int, invoked: Int64) -> Int? {
    let slice = Self.slice(of: invoked)
    return slice >= kept.lowerBound ? slice % Self.capacity * locations + location : nil
  }

  mutating func settle() { settled = firstIncomplete }

  /// Advances to the time slice that contains `now`. The slices form a ring buffer, so each slice
  /// is cleared as it is reused.
  @inline(__always)
  mutating func advance(to now: Int64) {
    if now >= sliceEnd { beginSlice(at: now) }
  }

  private mutating func beginSlice(at now: Int64) {
    let next = Self.slice(of: now)
    for slice in max(current + 1, next + 1 - Self.capacity)...next {
      let first = slice % Self.capacity * locations
      for index in first..<(first + locations) { slots[index] = Slot() }
      latencies[slice % Self.capacity].removeAll(keepingCapacity: true)
    }
    current = next
    sliceEnd = Int64(next + 1) * Self.slice.nanoseconds
  }

  @inline(__always)
  private mutating func slot(_ location: Int, at now: Int64) -> Int {
    advance(to: now)
    return current % Self.capacity * locations + location
  }

  @inline(__always)
  private static func count(_ counter: inout UInt16) { if counter < .max { counter += 1 } }
}

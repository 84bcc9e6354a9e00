/// Counts finished operations by their outcome for the client.
public struct Outcomes: Equatable, Sendable {
  /// The number of reads that returned the latest value, plus the number of acknowledged writes.
  public internal(set) var fresh = 0
  /// The number of stale reads. A read is stale if a completed write had already replaced the
  /// returned value when the read began.
  public internal(set) var stale = 0
  /// The number of reads that returned a value that had been overwritten more than `grace` before
  /// the read began.
  public internal(set) var staleBeyondGrace = 0
  public internal(set) var failed = 0
  /// Successful reads, whether fresh or stale.
  public internal(set) var reads = 0
  /// Successful operations that took longer than `slowAfter`.
  public internal(set) var slow = 0
  /// The number of retries. Every attempt after an operation's first attempt is a retry.
  public internal(set) var retries = 0

  /// The grace period for stale reads. The `old_reads` and `old_share` metrics count a stale read
  /// only if its value had been out of date for longer than this.
  public static let grace = SimDuration.milliseconds(100)
  public static let slowAfter = SimDuration.milliseconds(100)

  public init() {}

  public var total: Int { fresh + stale + failed }
  /// The share of operations that succeeded; nil if none finished.
  public var availability: Double? { total == 0 ? nil : Double(fresh + stale) / Double(total) }
  /// The share of successful reads that were fresh; nil if no read succeeded.
  public var freshShare: Double? { reads == 0 ? nil : 1 - Double(stale) / Double(reads) }

  public static func + (one: Outcomes, two: Outcomes) -> Outcomes {
    var sum = one
    sum.fresh += two.fresh
    sum.stale += two.stale
    sum.failed += two.failed
    sum.reads += two.reads
    sum.slow += two.slow
    sum.staleBeyondGrace += two.staleBeyondGrace
    sum.retries += two.retries
    return sum
  }

  public static func - (one: Outcomes, two: Outcomes) -> Outcomes {
    var rest = one
    rest.fresh -= two.fresh
    rest.stale -= two.stale
    rest.failed -= two.failed
    rest.reads -= two.reads
    rest.slow -= two.slow
    rest.staleBeyondGrace -= two.staleBeyondGrace
    rest.retries -= two.retries
    return rest
  }
}

/// Each location's recent request outcomes, counted in time slices with fixed boundaries. A
/// finished slice never changes, so a chart of the slices scrolls without flickering.
public struct OutcomeRecord: Equatable, Sendable {
  public static let slice = SimDuration.milliseconds(125)
  /// The number of time slices of history to keep, which together cover 64s.
  public static let capacity = 512

  private struct Slot: Equatable, Sendable {
    var fresh: UInt16 = 0
    var stale: UInt16 = 0
    var failed: UInt16 = 0
    var reads: UInt16 = 0
    var slow: UInt16 = 0
    var staleBeyondGrace: UInt16 = 0
    var retries: UInt16 = 0
  }

  /// The number of latency buckets. Their upper bounds are 0.5ms, 1ms, 2ms and so on up to 256ms,
  /// and the last bucket holds everything slower.
  public static let bands = 11

  private var locations: Int
  /// The recorded request outcomes, indexed by time slice and then by location.
  private var slots: ContiguousArray<Slot>
  /// The number of successful operations, indexed by time slice and then by latency bucket.
  private var latencies = ContiguousArray(repeating: UInt16(0), count: bands * capacity)
  /// The number of the current time slice, counted from the start of the run.
  public private(set) var current = 0
  private var sliceEnd = Self.slice.nanoseconds
  /// Each location's outcomes since the start of the run.
  public private(set) var totals: [Outcomes]
  private var causes = CauseRecord()

  init(locations: Int) {
    self.locations = locations
    slots = ContiguousArray(repeating: Slot(), count: locations * Self.capacity)
    totals = Array(repeating: Outcomes(), count: locations)
  }

  mutating func addLocation() {
    slots = ContiguousArray(
      (0..<Self.capacity).flatMap { slots[$0 * locations..<($0 + 1) * locations] + [Slot()] })
    locations += 1
    totals.append(Outcomes())
  }

  public var total: Outcomes { totals.reduce(Outcomes(), +) }

  /// Returns the request outcomes in the given time slices for one location, or for all locations
  /// if `location` is nil. Time slices that are no longer kept count as empty.
  public func outcomes(in slices: Range<Int>, of location: Int? = nil) -> Outcomes {
    var sum = Outcomes()
    if let location, location >= locations { return sum }
    let kept = max(0, current + 1 - Self.capacity)..<(current + 1)
    for slice in slices.clamped(to: kept) {
      let first = slice % Self.capacity * locations
      for index in location.map({ $0..<($0 + 1) }) ?? 0..<locations {
        let slot = slots[first + index]
        sum.fresh += Int(slot.fresh)
        sum.stale += Int(slot.stale)
        sum.failed += Int(slot.failed)
        sum.reads += Int(slot.reads)
        sum.slow += Int(slot.slow)
        sum.staleBeyondGrace += Int(slot.staleBeyondGrace)
        sum.retries += Int(slot.retries)
      }
    }
    return sum
  }

  /// Returns the causes of the failures and stale reads in the given time slices, most frequent
  /// first.
  public func causes(in slices: Range<Int>, of location: Int? = nil) -> [CauseCount] {
    causes.causes(
      in: slices.clamped(to: max(0, current + 1 - Self.capacity)..<(current + 1)), of: location)
  }

  /// The causes of failed requests and stale reads since the start of the run, most frequent first.
  public var totalCauses: [CauseCount] { causes.total }

  /// Returns the number of successful operations in the given time slices, by latency bucket.
  public func latencies(in slices: Range<Int>) -> [Int] {
    var sums = Array(repeating: 0, count: Self.bands)
    for slice in slices.clamped(to: max(0, current + 1 - Self.capacity)..<(current + 1)) {
      for band in sums.indices {
        sums[band] += Int(latencies[slice % Self.capacity * Self.bands + band])
      }
    }
    return sums
  }

  /// The outcomes of the operations that ended within the last `span`.
  public func recent(_ span: SimDuration, of location: Int? = nil) -> Outcomes {
    let count = Int(span.nanoseconds / Self.slice.nanoseconds)
    return outcomes(in: (current - count)..<(current + 1), of: location)
  }

  // MARK: Recording

  @inline(__always)
  mutating func succeeded(_ location: Int, isRead: Bool, latency: Int64, at now: Int64) {
    let isSlow = latency > Outcomes.slowAfter.nanoseconds
    totals[location].fresh += 1
    if isRead { totals[location].reads += 1 }
    if isSlow { totals[location].slow += 1 }
    let slot = slot(location, at: now)
    Self.count(&slots[slot].fresh)
    if isRead { Self.count(&slots[slot].reads) }
    if isSlow { Self.count(&slots[slot].slow) }
    // Each latency bucket is twice as wide as the previous one.
    let halves = UInt64(max(0, latency - 1)) / 500_000
    let band = min(Self.bands - 1, UInt64.bitWidth - halves.leadingZeroBitCount)
    Self.count(&latencies[current % Self.capacity * Self.bands + band])
  }

  /// Reclassifies the last successful read as stale.
  mutating func markStale(_ location: Int, isBeyondGrace: Bool) {
    totals[location].fresh -= 1
    totals[location].stale += 1
    let slot = current % Self.capacity * locations + location
    if slots[slot].fresh > 0 { slots[slot].fresh -= 1 }
    Self.count(&slots[slot].stale)
    guard isBeyondGrace else { return }
    totals[location].staleBeyondGrace += 1
    Self.count(&slots[slot].staleBeyondGrace)
  }

  /// Attributes a failure or stale read to `cause`. Call this in the same simulation event that
  /// recorded the failure or stale read.
  mutating func count(_ cause: Cause, location: UInt8) {
    causes.count(cause, location: location, slice: current)
  }

  mutating func retried(_ location: Int, at now: Int64) {
    totals[location].retries += 1
    let slot = slot(location, at: now)
    Self.count(&slots[slot].retries)
  }

  mutating func failed(_ location: Int, at now: Int64) {
    totals[location].failed += 1
    let slot = slot(location, at: now)
    Self.count(&slots[slot].failed)
  }

  /// Advances to the time slice that contains `now`. The slices form a ring buffer, so each slice
  /// is cleared as it is reused.
  mutating func advance(to now: Int64) {
    guard now >= sliceEnd else { return }
    let next = Int(now / Self.slice.nanoseconds)
    for slice in max(current + 1, next + 1 - Self.capacity)...next {
      let first = slice % Self.capacity * locations
      for index in first..<(first + locations) { slots[index] = Slot() }
      let band = slice % Self.capacity * Self.bands
      for index in band..<(band + Self.bands) { latencies[index] = 0 }
    }
    current = next
    sliceEnd = Int64(next + 1) * Self.slice.nanoseconds
  }

  @inline(__always)
  private mutating func slot(_ location: Int, at now: Int64) -> Int {
    if now >= sliceEnd { advance(to: now) }
    return current % Self.capacity * locations + location
  }

  @inline(__always)
  private static func count(_ counter: inout UInt16) { if counter < .max { counter += 1 } }
}

/// What became of reads at the caches, in the time slices of `OutcomeRecord`. The slices are short
/// enough to show a stampede.
public struct CacheRecord: Sendable {
  public struct Counts: Equatable, Sendable {
    public internal(set) var hits = 0
    /// The reads that a cache made stale. Nearly all of them are also counted in `hits`.
    public internal(set) var stale = 0
    /// The misses that shared another miss's database read.
    public internal(set) var coalesced = 0
    /// The reads that arrived at the database, after a miss or without asking a cache.
    public internal(set) var databaseReads = 0
    private var missesByReason = SIMD8<Int>.zero

    public init() {}

    public var misses: Int { missesByReason.wrappedSum() }
    public func misses(_ reason: MissReason) -> Int { missesByReason[reason.rawValue] }

    mutating func missed(_ reason: MissReason) { missesByReason[reason.rawValue] += 1 }

    mutating func add(_ other: Counts) {
      hits += other.hits
      stale += other.stale
      coalesced += other.coalesced
      databaseReads += other.databaseReads
      missesByReason &+= other.missesByReason
    }
  }

  private struct Lookups {
    var all: Int32 = 0
    var hits: Int32 = 0
    var stale: Int32 = 0
  }

  /// The number of slices that are kept, which together cover 32s.
  public static let capacity = 256

  /// A ring buffer of the slices up to `last`.
  private var slices = ContiguousArray(repeating: Counts(), count: capacity)
  /// For each location that has made a lookup, a ring buffer of its part in those slices.
  private var locations: ContiguousArray<ContiguousArray<Lookups>> = []
  private var last = 0
  /// The reads that have arrived at the database since the run began.
  public private(set) var databaseReads = 0
  /// The reads since the run began that skipped the cache, because none of its servers was up.
  public private(set) var bypassed = 0

  /// The sum over the given slices. Those that are not kept count as empty.
  public func counts(in range: Range<Int>) -> Counts {
    var sum = Counts()
    for slice in range.clamped(to: kept) { sum.add(slices[slice % Self.capacity]) }
    return sum
  }

  /// The shares of a location's lookups in these slices that were hits, and that were stale hits. Nil
  /// if it made none.
  public func hitRatio(in range: Range<Int>, of location: Int) -> (all: Double, stale: Double)? {
    guard location < locations.count else { return nil }
    let own = range.clamped(to: kept).map { locations[location][$0 % Self.capacity] }
    func sum(_ count: (Lookups) -> Int32) -> Double { own.reduce(0) { $0 + Double(count($1)) } }
    let (lookups, hits) = (sum(\.all), sum(\.hits))
    return lookups > 0 ? (hits / lookups, min(hits, sum(\.stale)) / lookups) : nil
  }

  private var kept: Range<Int> { max(0, last + 1 - Self.capacity)..<last + 1 }

  @inline(__always)
  mutating func countLookup(in location: Int, miss: MissReason?, at now: Instant) {
    count(at: now) { if let miss { $0.missed(miss) } else { $0.hits += 1 } }
    while locations.count <= location {
      locations.append(ContiguousArray(repeating: Lookups(), count: Self.capacity))
    }
    locations[location][last % Self.capacity].all += 1
    if miss == nil { locations[location][last % Self.capacity].hits += 1 }
  }

  @inline(__always)
  mutating func count(at now: Instant, _ change: (inout Counts) -> Void) {
    let slice = Int(now.nanoseconds / OutcomeRecord.slice.nanoseconds)
    if slice > last { advance(to: slice) }
    change(&slices[last % Self.capacity])
  }

  @inline(__always)
  mutating func countDatabaseRead(at now: Instant) {
    databaseReads += 1
    count(at: now) { $0.databaseReads += 1 }
  }

  @inline(never)
  mutating func countBypass(in location: Int, at now: Instant) {
    bypassed += 1
    countLookup(in: location, miss: .serverDown, at: now)
  }

  /// Counts a stale read in the slice of the latest lookup, since its own has only just happened.
  mutating func countStaleRead(in location: Int) {
    slices[last % Self.capacity].stale += 1
    if location < locations.count { locations[location][last % Self.capacity].stale += 1 }
  }

  private mutating func advance(to next: Int) {
    for slice in max(last + 1, next + 1 - Self.capacity)...next {
      slices[slice % Self.capacity] = Counts()
      for location in locations.indices { locations[location][slice % Self.capacity] = Lookups() }
    }
    last = next
  }
}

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

  /// The number of slices that are kept, which together cover 32s.
  public static let capacity = 256

  /// A ring buffer of the slices up to `last`.
  private var slices = ContiguousArray(repeating: Counts(), count: capacity)
  private var last = 0
  /// The reads that have arrived at the database since the run began.
  public private(set) var databaseReads = 0
  /// The reads since the run began that skipped the cache, because none of its servers was up.
  public private(set) var bypassed = 0

  /// The sum over the given slices. Those that are not kept count as empty.
  public func counts(in range: Range<Int>) -> Counts {
    var sum = Counts()
    for slice in range.clamped(to: max(0, last + 1 - Self.capacity)..<last + 1) {
      sum.add(slices[slice % Self.capacity])
    }
    return sum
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
  mutating func countBypass(at now: Instant) {
    bypassed += 1
    count(at: now) { $0.missed(.serverDown) }
  }

  /// Counts a stale read in the slice of the latest lookup, since its own has only just happened.
  mutating func countStaleRead() { slices[last % Self.capacity].stale += 1 }

  private mutating func advance(to next: Int) {
    for slice in max(last + 1, next + 1 - Self.capacity)...next {
      slices[slice % Self.capacity] = Counts()
    }
    last = next
  }
}

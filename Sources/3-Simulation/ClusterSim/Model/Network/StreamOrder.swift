/// Tracks when the latest message on each connection arrives, so that a connection delivers its
/// messages in the order in which they were sent.
struct StreamOrder {
  /// The largest number of hosts for which a table of all pairs is kept. Larger clusters track only
  /// the pairs that exchange messages.
  private static let tableLimit = 512
  private var hosts = 0
  /// The width and height of the square `table`. It includes spare rows and columns for hosts that
  /// are added later.
  private var dimension = 0
  private var table: ContiguousArray<Int64> = []
  private var recent = Arrivals()
  /// The previous generation of the `recent` table. Both tables hold the last arrival time on each
  /// connection. This one is dropped once all of those times have passed, because they can then no
  /// longer delay a message.
  private var older = Arrivals()

  private struct Arrivals {
    /// Never iterate this dictionary: its order is not deterministic.
    var pairs: [UInt32: Int64] = [:]
    var latest: Int64 = 0

    mutating func record(_ pair: UInt32, _ time: Int64) {
      pairs[pair] = time
      latest = max(latest, time)
    }
  }
  /// The maximum number of host pairs in the `recent` table. When that table is full, it becomes
  /// the `older` table. The limit is small so that both tables fit in the CPU cache.
  private static let generation = 512

  mutating func grow(to count: Int) {
    guard count > hosts else { return }
    if count <= Self.tableLimit {
      if count > dimension { widen(to: max(8, 2 * dimension, count)) }
    } else if hosts <= Self.tableLimit {
      for from in 0..<hosts {
        for to in 0..<hosts where table[from * dimension + to] > 0 {
          recent.record(UInt32(from) << 16 | UInt32(to), table[from * dimension + to])
        }
      }
      table = []
    }
    hosts = count
  }

  /// Grows the table of host pairs to hold `larger` hosts. Pass more than are needed now: with a
  /// few hundred hosts, growing the table for each new host would take most of the startup time.
  private mutating func widen(to larger: Int) {
    var wide = ContiguousArray<Int64>(repeating: 0, count: larger * larger)
    for from in 0..<hosts {
      for to in 0..<hosts { wide[from * larger + to] = table[from * dimension + to] }
    }
    table = wide
    dimension = larger
  }

  /// Computes and records a message's arrival time. The message is delayed if it would otherwise
  /// overtake an earlier one on its connection. `time` is the undelayed arrival time, and must not
  /// be before `now`.
  @inline(__always)
  mutating func arrival(_ from: NodeID, _ to: NodeID, at time: Int64, now: Int64) -> Int64 {
    if hosts <= Self.tableLimit {
      let index = from.index * dimension + to.index
      let arrival = max(time, table[index])
      table[index] = arrival
      return arrival
    }
    return arrival(UInt32(from.rawValue) << 16 | UInt32(to.rawValue), at: time, now: now)
  }

  @inline(never)
  private mutating func arrival(_ pair: UInt32, at time: Int64, now: Int64) -> Int64 {
    if recent.pairs.count >= Self.generation, older.latest <= now {
      swap(&recent, &older)
      recent.pairs.removeAll(keepingCapacity: true)
      recent.latest = 0
    }
    let arrival = max(time, recent.pairs[pair] ?? older.pairs[pair] ?? 0)
    recent.record(pair, arrival)
    return arrival
  }

  /// The number of host pairs stored in the dictionaries. Dictionaries replace `table` when there
  /// are too many hosts for a table of all pairs.
  var pairsKept: Int { recent.pairs.count + older.pairs.count }
}

/// A leveled LSM tree, as in LevelDB and RocksDB. New rows are collected in a memtable and flushed
/// together. A full level is compacted into the next one, which is ten times as large.
///
/// The model stores only each row's key, and assumes that all rows have the same size.
public struct LSMTree: Sendable {
  /// The number of keys in one flush or compaction.
  private static let batchSize = 100
  private static let fanout = 10

  private struct Level: Sendable {
    var keys: [Int] = []
    /// The last key that was moved to the next level. The next compaction resumes after it.
    var compactionCursor = -1
  }

  private let rows: Int
  private var memtable: Set<Int> = []
  private var levels: [Level] = []
  private var changes = 0
  /// The number of rows written so far, including every rewrite by a compaction.
  private var written = 0

  /// Inserts `rows` rows, and then applies `3 * rows` updates to random rows.
  public init(rows: Int) {
    self.rows = rows
    for key in 0..<rows { write(key) }
    written = 0
    var random = Random()
    for _ in 0..<3 * rows { write(random.next(rows)) }
    changes = 3 * rows
  }

  /// The write amplification, which is how many times each updated row is written to disk in total,
  /// including by compactions.
  public var writeAmplification: Double { Double(written) / Double(changes) }

  /// The number of row versions on disk, including obsolete ones, divided by the number of live
  /// rows.
  public var spaceAmplification: Double {
    Double(levels.reduce(0) { $0 + $1.keys.count }) / Double(rows)
  }

  private mutating func write(_ key: Int) {
    memtable.insert(key)
    guard memtable.count == Self.batchSize else { return }
    merge(memtable.sorted(), into: 0)
    memtable = []
    var limit = Self.batchSize * Self.fanout
    for level in levels.indices {
      while levels[level].keys.count > limit { compact(from: level) }
      limit *= Self.fanout
    }
  }

  private mutating func compact(from level: Int) {
    let keys = levels[level].keys
    let next = keys.lowerBound(from: levels[level].compactionCursor + 1)
    let first = next < keys.count ? next : 0
    let last = min(keys.count, first + Self.batchSize)
    levels[level].keys.removeSubrange(first..<last)
    levels[level].compactionCursor = keys[last - 1]
    merge(Array(keys[first..<last]), into: level + 1)
  }

  /// Merges new keys into a level of the LSM tree. This rewrites the part of the level that lies
  /// between the first and the last new key.
  private mutating func merge(_ new: [Int], into level: Int) {
    if level == levels.count { levels.append(Level()) }
    let existing = levels[level].keys
    let first = existing.lowerBound(from: new[0])
    let last = existing.lowerBound(from: new[new.count - 1] + 1)
    let merged = Set(existing[first..<last]).union(new).sorted()
    levels[level].keys.replaceSubrange(first..<last, with: merged)
    written += merged.count
  }
}

extension [Int] {
  /// The index of the first element that is at least `bound`. The array must be sorted.
  fileprivate func lowerBound(from bound: Int) -> Int {
    var (low, high) = (0, count)
    while low < high {
      let middle = (low + high) / 2
      if self[middle] < bound { low = middle + 1 } else { high = middle }
    }
    return low
  }
}

/// A set membership test with false positives but no false negatives. An LSM tree uses it to skip
/// the levels that don't contain a key.
public struct BloomFilter: Sendable {
  private var bits: [Bool]
  /// The optimal number of hash functions, which is ln 2 (0.69) times the bits per key.
  private let hashes: Int

  public init(_ keys: Range<Int>, bitsPerKey: Int) {
    bits = Array(repeating: false, count: keys.count * bitsPerKey)
    hashes = max(1, Int((0.693 * Double(bitsPerKey)).rounded()))
    for key in keys { for position in positions(key) { bits[position] = true } }
  }

  public func mayContain(_ key: Int) -> Bool { positions(key).allSatisfy { bits[$0] } }

  private func positions(_ key: Int) -> [Int] {
    (0..<hashes).map { number in
      // This is the SplitMix64 mixing function.
      var hash = UInt64(key * hashes + number) &* 0x9e37_79b9_7f4a_7c15
      hash = (hash ^ hash >> 30) &* 0xbf58_476d_1ce4_e5b9
      hash = (hash ^ hash >> 27) &* 0x94d0_49bb_1331_11eb
      return Int((hash ^ hash >> 31) % UInt64(bits.count))
    }
  }
}

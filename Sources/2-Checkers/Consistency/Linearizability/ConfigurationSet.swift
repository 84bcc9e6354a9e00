/// A set of distinct configurations in a linearizability search. A configuration consists of the
/// register's state and two bit sets, each with one bit per operation in progress. The done set
/// holds the operations that have taken effect. The silent set holds the writes that may have taken
/// effect without being observed.
///
/// All configurations are stored in one flat array. Each takes `stride` words: first the state,
/// then the done set, then the silent set.
struct ConfigurationSet: Sendable {
  /// The size of each of a configuration's two bit sets, in 64-bit words.
  private(set) var width: Int
  private(set) var count = 0
  private var words: ContiguousArray<UInt64> = []
  /// An open-addressing hash table that maps each search configuration to its index in the set. It
  /// is unused while the set is small enough for a linear scan.
  private var table: ContiguousArray<Int32> = []

  private static let scanned = 12

  init(width: Int) { self.width = width }

  private var stride: Int { 1 + 2 * width }

  @inline(__always)
  func state(_ number: Int) -> ValueTable.ID {
    ValueTable.ID(truncatingIfNeeded: words[number * stride])
  }

  @inline(__always)
  func done(_ number: Int, _ word: Int) -> UInt64 { words[number * stride + 1 + word] }

  @inline(__always)
  func silent(_ number: Int, _ word: Int) -> UInt64 { words[number * stride + 1 + width + word] }

  @inline(__always)
  func isDone(_ number: Int, _ slot: Int) -> Bool {
    done(number, slot >> 6) >> (slot & 63) & 1 == 1
  }

  @inline(__always)
  func isSilent(_ number: Int, _ slot: Int) -> Bool {
    silent(number, slot >> 6) >> (slot & 63) & 1 == 1
  }

  /// Marks the operation in `slot` as done in configuration `number`, in place. The caller must
  /// ensure that no two configurations become equal.
  mutating func setDone(_ number: Int, _ slot: Int) {
    words[number * stride + 1 + slot >> 6] |= 1 << (slot & 63)
  }

  func copy(_ number: Int, into scratch: inout ContiguousArray<UInt64>) {
    let start = number * stride
    for word in 0..<stride { scratch[word] = words[start + word] }
  }

  /// Adds the search state in `scratch` to the set, unless it is already there.
  mutating func insert(_ scratch: ContiguousArray<UInt64>) {
    if count < Self.scanned {
      for number in 0..<count where equals(number, scratch) { return }
    } else {
      if table.isEmpty || count * 2 > table.count { rebuildTable() }
      var index = Self.hash(scratch) & (table.count - 1)
      while table[index] >= 0 {
        if equals(Int(table[index]), scratch) { return }
        index = (index + 1) & (table.count - 1)
      }
      table[index] = Int32(count)
    }
    words.append(contentsOf: scratch)
    count += 1
  }

  mutating func removeAll() {
    words.removeAll(keepingCapacity: true)
    // Keep the hash table's memory only if the table is small, because a large table costs more to
    // clear than to rebuild.
    table.removeAll(keepingCapacity: table.count <= 1024)
    count = 0
  }

  private func equals(_ number: Int, _ scratch: ContiguousArray<UInt64>) -> Bool {
    let start = number * stride
    for word in 0..<stride where words[start + word] != scratch[word] { return false }
    return true
  }

  private mutating func rebuildTable() {
    let size = max(64, (count * 4).nextPowerOfTwo)
    table = ContiguousArray(repeating: -1, count: size)
    var scratch = ContiguousArray<UInt64>(repeating: 0, count: stride)
    for number in 0..<count {
      copy(number, into: &scratch)
      var index = Self.hash(scratch) & (size - 1)
      while table[index] >= 0 { index = (index + 1) & (size - 1) }
      table[index] = Int32(number)
    }
  }

  private static func hash(_ scratch: ContiguousArray<UInt64>) -> Int {
    var hash: UInt64 = 0x9e37_79b9_7f4a_7c15
    for word in scratch {
      hash = (hash ^ word) &* 0xff51_afd7_ed55_8ccd
      hash ^= hash >> 32
    }
    return Int(truncatingIfNeeded: hash >> 1)
  }

  /// Returns a copy of this set with wider bit sets, so that each configuration can track more
  /// concurrent operations.
  func widened(to newWidth: Int) -> ConfigurationSet {
    var wider = ConfigurationSet(width: newWidth)
    var scratch = ContiguousArray<UInt64>(repeating: 0, count: 1 + 2 * newWidth)
    for number in 0..<count {
      scratch[0] = words[number * stride]
      for word in 0..<width {
        scratch[1 + word] = done(number, word)
        scratch[1 + newWidth + word] = silent(number, word)
      }
      wider.insert(scratch)
    }
    return wider
  }

  /// A copy that has only the configurations whose entry in `keep` is true.
  func filtered(_ keep: [Bool]) -> ConfigurationSet {
    var kept = ConfigurationSet(width: width)
    var scratch = ContiguousArray<UInt64>(repeating: 0, count: stride)
    for number in 0..<count where keep[number] {
      copy(number, into: &scratch)
      kept.insert(scratch)
    }
    return kept
  }
}

extension Int {
  /// Rounds up to a power of two.
  fileprivate var nextPowerOfTwo: Int {
    self <= 1 ? 1 : 1 << (Int.bitWidth - (self - 1).leadingZeroBitCount)
  }
}

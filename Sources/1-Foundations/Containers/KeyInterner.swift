/// Assigns consecutive numbers to distinct strings, starting at 0, in order of first appearance. A
/// file can have millions of keys, so all strings are stored in one block of bytes and looked up by
/// open addressing.
///
/// The lookup uses the standard library's randomly seeded hash, so that no input can force
/// collisions. The assigned numbers do not depend on the hash.
public struct KeyInterner {
  private var bytes: ContiguousArray<UInt8> = []
  /// The offset in `bytes` at which each string ends.
  private var ends: ContiguousArray<Int> = []
  private var hashes: ContiguousArray<UInt32> = []
  /// The hash table. Each entry holds a string's number plus 1, or 0 if the entry is free. The
  /// table's size is a power of two, and the table is at most half full.
  private var slots: ContiguousArray<UInt32> = ContiguousArray(repeating: 0, count: 1024)

  public init() {}

  /// The number of distinct strings.
  public var count: Int { ends.count }

  /// The total length of the distinct strings, in bytes.
  public var byteCount: Int { bytes.count }

  /// Returns the number assigned to a string. A new string gets the next unused number.
  public mutating func number(of text: UnsafeRawBufferPointer) -> UInt32 {
    var hasher = Hasher()
    hasher.combine(bytes: text)
    let hash = UInt32(truncatingIfNeeded: hasher.finalize())
    var slot = Int(hash) & (slots.count - 1)
    while slots[slot] != 0 {
      let number = slots[slot] - 1
      if hashes[Int(number)] == hash, isEqual(Int(number), text) { return number }
      slot = (slot + 1) & (slots.count - 1)
    }
    let number = UInt32(ends.count)
    bytes.append(contentsOf: text)
    ends.append(bytes.count)
    hashes.append(hash)
    slots[slot] = number + 1
    if ends.count * 2 > slots.count { grow() }
    return number
  }

  /// Calls a closure with a string's bytes, which are valid only during the call.
  public func withBytes<Result>(
    of number: UInt32, _ body: (UnsafeRawBufferPointer) -> Result
  ) -> Result {
    let range = range(Int(number))
    return bytes.withUnsafeBytes { body(UnsafeRawBufferPointer(rebasing: $0[range])) }
  }

  private func range(_ number: Int) -> Range<Int> {
    (number == 0 ? 0 : ends[number - 1])..<ends[number]
  }

  private func isEqual(_ number: Int, _ text: UnsafeRawBufferPointer) -> Bool {
    let range = range(number)
    guard range.count == text.count else { return false }
    return bytes.withUnsafeBytes { UnsafeRawBufferPointer(rebasing: $0[range]).elementsEqual(text) }
  }

  private mutating func grow() {
    slots = ContiguousArray(repeating: 0, count: slots.count * 2)
    for number in ends.indices {
      var slot = Int(hashes[number]) & (slots.count - 1)
      while slots[slot] != 0 { slot = (slot + 1) & (slots.count - 1) }
      slots[slot] = UInt32(number) + 1
    }
  }
}

/// The possible states of a register that supports appending text.
///
/// A string gets its own state only if it is a prefix of a string that some operation observed. All
/// other strings share the state `lost`, because no read can match them until the register is
/// overwritten.
struct JoinedTexts: Sendable {
  static let lost: ValueTable.ID = -1

  private let values: ValueTable
  /// The strings that operations observed in the register, sorted.
  private var found: [[UInt8]] = []
  private var numbers: [[UInt8]: ValueTable.ID] = [[]: ValueTable.none]
  /// Intermediate strings that appends produce during the check. Each is a prefix of an observed
  /// string, but is not itself a value in the history. Their IDs start after the last ID in
  /// `values`.
  private var more: [[UInt8]] = []
  /// Caches the result of each append. It maps a register state and the ID of the appended text to
  /// the register's next state.
  private var joined: [UInt64: ValueTable.ID] = [:]

  init(_ values: ValueTable, found ids: some Sequence<ValueTable.ID>) {
    self.values = values
    for id in ids {
      let text = text(id)
      if numbers.updateValue(id, forKey: text) == nil { found.append(text) }
    }
    numbers[[]] = ValueTable.none
    found.sort { $0.lexicographicallyPrecedes($1) }
  }

  private func text(_ id: ValueTable.ID) -> [UInt8] {
    if Int(id) >= values.values.count { return more[Int(id) - values.values.count] }
    switch values[id] {
    case nil: return []
    case .integer(let number): return Array("\(number)".utf8)
    case .text(let text): return Array(text.utf8)
    }
  }

  mutating func join(_ before: ValueTable.ID, _ added: ValueTable.ID) -> ValueTable.ID {
    if before == Self.lost || added == ValueTable.none { return before }
    let name = UInt64(before) << 32 | UInt64(added)
    if let known = joined[name] { return known }
    let whole = text(before) + text(added)
    var (low, high) = (0, found.count)
    while low < high {
      let middle = (low + high) / 2
      if found[middle].lexicographicallyPrecedes(whole) { low = middle + 1 } else { high = middle }
    }
    var number = Self.lost
    if low < found.count, found[low].starts(with: whole) {
      number = numbers[whole] ?? ValueTable.ID(values.values.count + more.count)
      if numbers.updateValue(number, forKey: whole) == nil { more.append(whole) }
    }
    joined[name] = number
    return number
  }
}

/// An acknowledged item that no copy of its key holds any more.
public struct LostItem: Sendable, Equatable {
  public enum Cause: Sendable {
    /// Another append read the key before this item was acknowledged, and its write won.
    case overlap
    /// Another append read the key later but didn't see this item, and its write won.
    case staleRead
    /// A plain write replaced the key's value.
    case plainWrite
    /// The database went back to a value from before the item, or to none.
    case destroyed
  }
  public let name: String
  public let key: String
  /// The number of the write that added the item.
  public let value: UInt64
  public let cause: Cause
  /// The item of the append that won, if there is one.
  public let rival: String?

  public var explanation: String {
    let other = rival.map { "The append of \($0)" } ?? "Another append"
    return switch cause {
    case .overlap:
      "\(other) read \(key) before \(name) was in it, and then replaced it. A read and "
        + "a write are two steps, and nothing keeps other clients out in between."
    case .staleRead:
      "\(other) was built on a \(key) without \(name), and its write replaced the one with \(name)."
    case .plainWrite: "A plain write replaced \(key), with \(name) in it."
    case .destroyed: "Every write that held \(name) was lost."
    }
  }
}

/// The items of the values that appends have written, as an outside observer sees them.
///
/// The simulated protocols store only the numbers of writes. This record says which values each write
/// was built from, so a value holds the item of its own write and those of all its ancestors. An item
/// is held for as long as its write has references: copies in the cluster, and children that are held.
public struct Items: Sendable {
  struct Write {
    let key: UInt32
    let parents: [UInt64]
    /// `Items.unnamed`, an index into `appends`, or nil if the write adds no item.
    let item: UInt32?
    /// When the client began to read what it builds on, in nanoseconds.
    let readAt: Int64
    var acknowledgedAt = Int64.max
    var references: Int32 = 0

    var isAcknowledgedItem: Bool { item != nil && acknowledgedAt < .max }
  }

  /// The item of a write of the traffic, which is known by the number of that write.
  static let unnamed = UInt32.max
  private static let chunkSize: UInt64 = 256

  /// An append that the user sent.
  struct Append {
    let name: String
    let via: NodeID?
    /// The trace numbers of its two operations.
    let read: UInt64
    var write: UInt64?
  }

  var appends: [Append] = []
  /// The writes by their number. Checkpoints share the chunks that haven't changed.
  private var chunks: [[Write?]] = []
  /// The chunks before this one are forgotten.
  private var oldestChunk = 0
  private var count = 0
  /// For each key with items, the values of which the cluster had a copy when last examined. Hints are
  /// left out, because there can be very many: each holds a reference for as long as it is stored.
  private var copies: [UInt32: [UInt64]] = [:]
  /// The keys whose copies may change, in the order in which they were written.
  var unsettled: [UInt32] = []
  /// The ledger's count of destroyed writes when the copies were last examined.
  var destroyedWrites = 0
  private(set) var keys: [UInt32] = []

  public private(set) var acknowledged = 0
  private var unreferenced = 0
  /// The acknowledged items that are held only by a deposed primary.
  var stranded = 0
  /// The number of the ledger's stranded writes that `stranded` accounts for, and the last of them.
  var strandedSeen: (count: Int, last: UInt64?) = (0, nil)
  /// False once the record has forgotten items that could still be lost. `lost` is then a lower bound.
  public internal(set) var isExact = true
  /// The items that were added again under the same name, and are held in that way.
  private var addedAgain: Set<UInt64> = []
  /// The most recently lost items, oldest first.
  public private(set) var latest: [LostItem] = []
  /// How many items `latest` has ever had.
  public private(set) var recorded = 0

  public var lost: Int { unreferenced - addedAgain.count + stranded }
  public var isEmpty: Bool { count == 0 }

  public static let nameRule = "an item: one word of at most 32 letters and digits, such as milk"

  public static func isName(_ text: String) -> Bool {
    (1...32).contains(text.unicodeScalars.count) && text != "via"
      && text.allSatisfy { $0.isLetter || $0.isNumber || $0 == "-" || $0 == "_" }
  }

  func hasItems(_ key: UInt32) -> Bool { copies[key] != nil }

  subscript(value: UInt64) -> Write? {
    get {
      let chunk = value / Self.chunkSize
      guard chunk < chunks.count, !chunks[Int(chunk)].isEmpty else { return nil }
      return chunks[Int(chunk)][Int(value % Self.chunkSize)]
    }
    set {
      let chunk = Int(value / Self.chunkSize)
      while chunks.count <= chunk { chunks.append([]) }
      if chunks[chunk].isEmpty { chunks[chunk] = Array(repeating: nil, count: Int(Self.chunkSize)) }
      chunks[chunk][Int(value % Self.chunkSize)] = newValue
    }
  }

  /// A name for the user's next item.
  public var nextName: String {
    let used = appends.map(\.name)
    return ["tea", "milk", "eggs", "jam", "rice", "salt", "figs", "oil"].first {
      !used.contains($0)
    }
      ?? "item\(appends.count + 1)"
  }

  /// Forgets the oldest writes beyond the limit. Returns whether one of them had an item to lose.
  mutating func forgetOldest() -> Bool {
    var hadItem = false
    while count > BoundedRecord.items.limit {
      for case let write? in chunks[oldestChunk] {
        count -= 1
        if write.isAcknowledgedItem, write.references > 0 { hadItem = true }
      }
      chunks[oldestChunk] = []
      oldestChunk += 1
    }
    return hadItem
  }

  /// Records a write that a client is about to send.
  mutating func add(_ value: UInt64, _ write: Write) {
    count += 1
    self[value] = write
    if copies[write.key] == nil { keys.append(write.key) }
    copies[write.key, default: []].append(value)
    unsettled.append(write.key)
    retain(value)
  }

  mutating func acknowledge(_ value: UInt64, at now: Int64) {
    guard self[value] != nil else { return }
    self[value]!.acknowledgedAt = now
    if self[value]!.item != nil { acknowledged += 1 }
  }

  /// Records the values of which the cluster has a copy now. Returns the writes whose acknowledged
  /// items are thereby lost, oldest first.
  ///
  /// - Parameter unhinted: The values of the hints that have been delivered or dropped meanwhile.
  mutating func setCopies(_ values: [UInt64], of key: UInt32, unhinted: [UInt64]) -> [UInt64] {
    let previous = copies.updateValue(values, forKey: key) ?? []
    for value in values { retain(value) }
    let released = (previous + unhinted).flatMap { release($0) }.sorted()
    let held = released.contains { self[$0]!.item != Self.unnamed } ? list(values, limit: .max) : []
    addedAgain.formUnion(released.filter { held.contains(name(of: $0)!) })
    return released.filter { !addedAgain.contains($0) }
  }

  mutating func retain(_ value: UInt64) {
    var stack = [value]
    while let value = stack.popLast() {
      guard let write = self[value] else { continue }
      self[value]!.references += 1
      guard write.references == 0 else { continue }
      stack += write.parents
      // A copy that was on its way as part of a snapshot can bring an item back.
      if write.isAcknowledgedItem {
        unreferenced -= 1
        addedAgain.remove(value)
      }
    }
  }

  private mutating func release(_ value: UInt64) -> [UInt64] {
    var (stack, released) = ([value], [UInt64]())
    while let value = stack.popLast() {
      guard let write = self[value] else { continue }
      self[value]!.references -= 1
      guard write.references == 1 else { continue }
      stack += write.parents
      if write.isAcknowledgedItem { released.append(value) }
    }
    unreferenced += released.count
    return released
  }

  /// Lists the loss of the item that `value` added. `winner` is the key's value on the disks now.
  mutating func record(lossOf value: UInt64, key: String, to winner: UInt64) {
    let lost = self[value]!
    // The rival is the first write of the winning line that was sent after the lost one.
    var rival = winner
    while let parent = self[rival]?.parents.max(), parent > value { rival = parent }
    var cause = LostItem.Cause.destroyed
    if let write = self[rival], rival > value || write.acknowledgedAt > lost.readAt {
      cause =
        write.item == nil ? .plainWrite : write.readAt < lost.acknowledgedAt ? .overlap : .staleRead
    } else if let write = self[rival], write.item != nil, !isAncestor(rival, of: value) {
      cause = .staleRead
    }
    if latest.count == LostWrites.kept { latest.removeFirst() }
    recorded += 1
    latest.append(
      LostItem(
        name: name(of: value)!, key: key, value: value, cause: cause,
        rival: cause == .destroyed ? nil : name(of: rival)))
  }

  private func isAncestor(_ ancestor: UInt64, of value: UInt64) -> Bool {
    var isFound = false
    visitLine(of: [value]) {
      isFound = $0 == ancestor
      return $0 > ancestor
    }
    return isFound
  }

  /// The item that a write adds, or nil if it adds none.
  package func name(of value: UInt64) -> String? {
    self[value]?.item.map { $0 == Self.unnamed ? "#\(value)" : appends[Int($0)].name }
  }

  /// The newest `limit` items that these values hold together, oldest first.
  package func list(_ values: [UInt64], limit: Int) -> [String] {
    var (found, seen) = ([String](), Set<String>())
    visitLine(of: values) { value in
      if let name = name(of: value), seen.insert(name).inserted { found.append(name) }
      return found.count < limit
    }
    return found.reversed()
  }

  /// Visits these writes and their ancestors, newest first, until `body` returns false.
  private func visitLine(of values: [UInt64], _ body: (UInt64) -> Bool) {
    var open = Set(values)
    while let value = open.max(), body(value) {
      open.remove(value)
      open.formUnion(self[value]?.parents ?? [])
    }
  }
}

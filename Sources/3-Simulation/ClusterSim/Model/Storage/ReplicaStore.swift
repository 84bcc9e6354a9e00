/// The keys on one node's disk, indexed by key number. The store keeps the newest version of each
/// key.
///
/// A store with many keys uses an array with a slot for every key number. A store with few keys
/// uses a sorted list to save memory. In a 1,000-node cluster, for example, each node stores so few
/// of the keys that nearly all array slots would be empty.
package struct ReplicaStore {
  private struct Item {
    var key: UInt32
    var entry: Versioned
  }
  /// The stored entries as an array indexed by key number. It is empty while the store uses the
  /// sparse list `items` instead.
  private var cells: ContiguousArray<Versioned> = []
  /// The stored entries as a list sorted by key number. It is used instead of `cells` while the
  /// store holds few keys.
  private var items: ContiguousArray<Item> = []
  /// The number of stored keys.
  private(set) var count = 0

  /// The store switches from a dense array to a sorted list if the array would need more than this
  /// many slots per stored key. It switches back once an array would need fewer than half that
  /// number.
  private static var maxSlotsPerKey: Int { 16 }

  @inline(__always)
  package func get(_ key: UInt32) -> Versioned {
    if Int(key) < cells.count { return cells[Int(key)] }
    return items.isEmpty ? .none : search(key)
  }

  /// Stores `entry` if it is newer than the stored version. Returns true if `entry` was stored.
  @inline(__always)
  @discardableResult
  mutating func apply(_ entry: Versioned, to key: UInt32) -> Bool {
    let index = Int(key)
    if index < cells.count {
      let held = cells[index].version
      guard held < entry.version else { return false }
      if held == .none { count += 1 }
      cells[index] = entry
      return true
    }
    guard get(key).version < entry.version else { return false }
    replace(entry, at: key)
    return true
  }

  /// Stores `entry` unconditionally; `.none` removes the key.
  mutating func replace(_ entry: Versioned, at key: UInt32) {
    let slot = Int(key)
    if slot < cells.count {
      if cells[slot].version != .none { count -= 1 }
      if entry.version != .none { count += 1 }
      cells[slot] = entry
    } else if entry.version == .none {
      removeItem(key)
    } else if items.isEmpty, (count + 1) * Self.maxSlotsPerKey > slot {
      cells.grow(toInclude: slot, with: .none)
      cells[slot] = entry
      count += 1
    } else {
      if items.isEmpty { makeList() }
      insertItem(entry, at: key)
    }
  }

  mutating func remove(_ key: UInt32) {
    guard get(key).version != .none else { return }
    replace(.none, at: key)
  }

  /// Visits every stored key in ascending order.
  @inline(__always)
  func visit(_ body: (UInt32, Versioned) -> Void) {
    for index in cells.indices where cells[index].version != .none {
      body(UInt32(index), cells[index])
    }
    for item in items { body(item.key, item.entry) }
  }

  mutating func removeAll() {
    cells.removeAll()
    items.removeAll()
    count = 0
  }

  func mix(into hash: inout StateHash) {
    visit { key, entry in
      hash.mix(UInt64(key))
      hash.mix(UInt64(bitPattern: entry.version.ordinal))
      hash.mix(entry.value)
    }
  }
}

// MARK: The list
extension ReplicaStore {
  /// Returns the key's index in the sorted list, or the index at which the key would be inserted.
  private func itemIndex(_ key: UInt32) -> Int { items.partitioningIndex { $0.key >= key } }

  @inline(never)
  private func search(_ key: UInt32) -> Versioned {
    let slot = itemIndex(key)
    return slot < items.count && items[slot].key == key ? items[slot].entry : .none
  }

  private mutating func removeItem(_ key: UInt32) {
    let slot = itemIndex(key)
    guard slot < items.count, items[slot].key == key else { return }
    items.remove(at: slot)
    count -= 1
  }

  private mutating func insertItem(_ entry: Versioned, at key: UInt32) {
    let slot = itemIndex(key)
    if slot < items.count, items[slot].key == key {
      items[slot].entry = entry
      return
    }
    items.insert(Item(key: key, entry: entry), at: slot)
    count += 1
    if count * Self.maxSlotsPerKey / 2 > Int(items.last!.key) { makeArray() }
  }

  private mutating func makeList() {
    var list: ContiguousArray<Item> = []
    list.reserveCapacity(count + 1)
    visit { list.append(Item(key: $0, entry: $1)) }
    items = list
    cells = []
  }

  private mutating func makeArray() {
    cells = ContiguousArray(repeating: .none, count: Int(items.last!.key) + 1)
    for item in items { cells[Int(item.key)] = item.entry }
    items = []
  }
}

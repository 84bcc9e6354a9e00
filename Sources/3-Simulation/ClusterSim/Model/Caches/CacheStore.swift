/// The objects in one cache server's memory, by key number. The policy decides which to evict.
package struct CacheStore {
  private struct Slot {
    var key: UInt32
    var entry: Versioned
    var since: Int64
  }
  /// The index of no slot. In `slotByKey`, it also stands for `MissReason.neverCached`.
  private static let none: Int32 = -1

  private var slots: ContiguousArray<Slot> = []
  private var free: ContiguousArray<Int32> = []
  /// For each key, the index of its object in `slots`, or its `MissReason` as a negative
  /// number if the key is not cached.
  private var slotByKey: ContiguousArray<Int32> = []
  private var eviction: Eviction
  private var victims: ContiguousArray<Int32> = []
  /// The evicted keys that `popEvicted` has not returned yet. Keys are added only while
  /// `recordsEvictions` is set.
  private var evicted: ContiguousArray<UInt32> = []
  var recordsEvictions = false
  private(set) var count = 0

  private(set) var hits = 0
  private(set) var misses = 0
  private(set) var evictions = 0
  private(set) var lastEvicted: UInt32?
  private(set) var expired = 0
  private(set) var invalidated = 0

  init(policy: Settings.Policy = .lru) { eviction = Eviction(policy) }

  /// Looks up a key. An object that has reached the age `ttl` is dropped and counts as a miss. If
  /// `policy` differs from the current eviction policy, the cache switches to it first.
  @inline(__always)
  mutating func get(
    _ key: UInt32, now: Int64, ttl: Int64, policy: Settings.Policy
  ) -> Versioned? {
    if policy != eviction.policy { change(to: policy) }
    let slotIndex = slotIndex(of: key)
    guard slotIndex != Self.none else {
      misses += 1
      return nil
    }
    if now - slots[Int(slotIndex)].since >= ttl {
      remove(slotIndex, .expired)
      expired += 1
      misses += 1
      return nil
    }
    hits += 1
    eviction.hit(slotIndex)
    return slots[Int(slotIndex)].entry
  }

  /// Stores an object that was fetched after a miss. Its TTL starts at `now`.
  ///
  /// - Parameter keepsNewer: Whether a late reply leaves a newer version in place. A plain `set` doesn't.
  @inline(__always)
  mutating func fill(
    _ key: UInt32, _ entry: Versioned, now: Int64, capacity: Int, keepsNewer: Bool = true
  ) {
    let present = slotIndex(of: key)
    if present != Self.none {
      if keepsNewer, entry.version < slots[Int(present)].entry.version { return }
      slots[Int(present)].entry = entry
      slots[Int(present)].since = now
      return
    }
    eviction.prepare(key, capacity: capacity)
    evict(to: capacity - 1, capacity: capacity)
    let slot = Slot(key: key, entry: entry, since: now)
    let slotIndex: Int32
    if let reused = free.popLast() {
      slotIndex = reused
      slots[Int(slotIndex)] = slot
    } else {
      slotIndex = Int32(slots.count)
      slots.append(slot)
    }
    while slotByKey.count <= Int(key) { slotByKey.append(Self.none) }
    slotByKey[Int(key)] = slotIndex
    eviction.insert(slotIndex, key, capacity: capacity)
    count += 1
  }

  /// Why the key is not cached, or nil if it is.
  func missReason(_ key: UInt32) -> MissReason? {
    guard Int(key) < slotByKey.count else { return .neverCached }
    return MissReason(rawValue: Int(Self.none - slotByKey[Int(key)]))
  }

  /// When the key's object was stored, in nanoseconds, or nil if it isn't cached.
  func storedAt(_ key: UInt32) -> Int64? {
    let slotIndex = slotIndex(of: key)
    return slotIndex == Self.none ? nil : slots[Int(slotIndex)].since
  }

  /// The key's entry and when it was stored, even if it has expired. This is not a lookup, so it
  /// changes neither the counters nor the order of eviction.
  package func peek(_ key: UInt32) -> (entry: Versioned, since: Int64)? {
    let slotIndex = slotIndex(of: key)
    guard slotIndex != Self.none else { return nil }
    return (slots[Int(slotIndex)].entry, slots[Int(slotIndex)].since)
  }

  var keys: [UInt32] {
    slots.indices.filter { slotByKey[Int(slots[$0].key)] == Int32($0) }.map { slots[$0].key }
  }

  /// The keys in the order in which the policy would evict them if no more requests came.
  var evictionOrder: [UInt32] {
    var (eviction, victims) = (eviction, ContiguousArray<Int32>())
    while victims.count < count { eviction.evict(capacity: count - victims.count, into: &victims) }
    return victims.map { slots[Int($0)].key }
  }

  /// Drops a key because it was written.
  mutating func invalidate(_ key: UInt32) {
    let slotIndex = slotIndex(of: key)
    guard slotIndex != Self.none else { return }
    remove(slotIndex, .invalidated)
    invalidated += 1
  }

  /// Removes a key from the list of evicted keys and returns it. Returns nil if the list is empty.
  mutating func popEvicted() -> UInt32? { evicted.popLast() }

  /// Counts a hit for a read that was served from a write-back cache's buffer of dirty keys. If the
  /// key is also in the cache, the eviction policy is told of the hit.
  mutating func recordBufferHit(_ key: UInt32) {
    hits += 1
    touch(key)
  }

  /// Tells the eviction policy that the key was used, if it is cached.
  mutating func touch(_ key: UInt32) {
    let slotIndex = slotIndex(of: key)
    if slotIndex != Self.none { eviction.hit(slotIndex) }
  }

  /// Evicts objects immediately until they fit in `capacity`.
  mutating func shrink(to capacity: Int) { evict(to: capacity, capacity: capacity) }

  /// Drops every object but keeps the counters.
  mutating func clear() {
    slots.removeAll()
    free.removeAll()
    for key in slotByKey.indices where slotByKey[key] >= 0 { slotByKey[key] = Self.code(.flushed) }
    eviction = Eviction(eviction.policy)
    evicted.removeAll()
    count = 0
  }

  /// Switches the eviction policy and keeps the cached objects. The objects are added to the new
  /// policy in the order in which they were stored.
  private mutating func change(to policy: Settings.Policy) {
    eviction = Eviction(policy)
    let present = slots.indices.filter { slotByKey[Int(slots[$0].key)] == Int32($0) }
    for slotIndex in present.sorted(by: { (slots[$0].since, $0) < (slots[$1].since, $1) }) {
      eviction.prepare(slots[slotIndex].key, capacity: .max / 16)
      eviction.insert(Int32(slotIndex), slots[slotIndex].key, capacity: .max / 16)
    }
  }

  @inline(__always)
  private mutating func evict(to limit: Int, capacity: Int) {
    while count > limit {
      eviction.evict(capacity: capacity, into: &victims)
      evictions += victims.count
      while let slotIndex = victims.popLast() {
        lastEvicted = slots[Int(slotIndex)].key
        if recordsEvictions { evicted.append(slots[Int(slotIndex)].key) }
        free(slotIndex, .evicted)
      }
    }
  }

  private mutating func remove(_ slotIndex: Int32, _ reason: MissReason) {
    eviction.remove(slotIndex)
    free(slotIndex, reason)
  }

  @inline(__always)
  private func slotIndex(of key: UInt32) -> Int32 {
    Int(key) < slotByKey.count ? max(slotByKey[Int(key)], Self.none) : Self.none
  }

  private static func code(_ reason: MissReason) -> Int32 { none - Int32(reason.rawValue) }

  private mutating func free(_ slotIndex: Int32, _ reason: MissReason) {
    slotByKey[Int(slots[Int(slotIndex)].key)] = Self.code(reason)
    free.append(slotIndex)
    count -= 1
  }
}

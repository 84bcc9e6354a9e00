/// Decides which object a full cache evicts. Objects have size 1 and are identified by their slot,
/// which is an index into the cache's storage. Keys are small whole numbers.
///
/// To add a policy, implement this protocol in a new file and add a case to `Settings.Policy` and
/// to the switches in `Eviction`.
protocol EvictionPolicy {
  init()

  /// Called after a cache miss, before the key is stored and before anything is evicted to make
  /// room for it.
  mutating func prepare(_ key: UInt32, capacity: Int)

  /// Called after an object is stored in a free slot.
  mutating func insert(_ slot: Int32, _ key: UInt32, capacity: Int)

  /// Called on a cache hit.
  mutating func hit(_ slot: Int32)

  /// Evicts objects, usually one. The cache calls this repeatedly until it has room, and never
  /// while it is empty.
  mutating func evict(capacity: Int, into victims: inout ContiguousArray<Int32>)

  /// Called when a cached object expires or is invalidated by a write.
  mutating func remove(_ slot: Int32)
}

extension EvictionPolicy {
  mutating func prepare(_ key: UInt32, capacity: Int) {}
}

/// Holds the cache's eviction policy and forwards calls to it. Each kind of policy has its own
/// stored property, so that the policy's state can be mutated in place.
struct Eviction {
  let policy: Settings.Policy
  private var lru = LeastRecentlyUsed()
  private var fifo = FirstInFirstOut()
  private var lfu = LeastFrequentlyUsed()
  private var clock = ClockPolicy()
  private var sieve = Sieve()
  private var s3fifo = S3FIFO()
  private var s3fifoLib = LibraryS3FIFO()
  private var arc = AdaptiveReplacement()

  init(_ policy: Settings.Policy) { self.policy = policy }

  @inline(__always)
  mutating func prepare(_ key: UInt32, capacity: Int) {
    switch policy {
    case .lru, .fifo, .lfu, .clock, .sieve, .s3fifo: break
    case .s3fifoLib: s3fifoLib.prepare(key, capacity: capacity)
    case .arc: arc.prepare(key, capacity: capacity)
    }
  }

  @inline(__always)
  mutating func insert(_ slot: Int32, _ key: UInt32, capacity: Int) {
    switch policy {
    case .lru: lru.insert(slot, key, capacity: capacity)
    case .fifo: fifo.insert(slot, key, capacity: capacity)
    case .lfu: lfu.insert(slot, key, capacity: capacity)
    case .clock: clock.insert(slot, key, capacity: capacity)
    case .sieve: sieve.insert(slot, key, capacity: capacity)
    case .s3fifo: s3fifo.insert(slot, key, capacity: capacity)
    case .s3fifoLib: s3fifoLib.insert(slot, key, capacity: capacity)
    case .arc: arc.insert(slot, key, capacity: capacity)
    }
  }

  @inline(__always)
  mutating func hit(_ slot: Int32) {
    switch policy {
    case .lru: lru.hit(slot)
    case .fifo: fifo.hit(slot)
    case .lfu: lfu.hit(slot)
    case .clock: clock.hit(slot)
    case .sieve: sieve.hit(slot)
    case .s3fifo: s3fifo.hit(slot)
    case .s3fifoLib: s3fifoLib.hit(slot)
    case .arc: arc.hit(slot)
    }
  }

  @inline(__always)
  mutating func evict(capacity: Int, into victims: inout ContiguousArray<Int32>) {
    switch policy {
    case .lru: lru.evict(capacity: capacity, into: &victims)
    case .fifo: fifo.evict(capacity: capacity, into: &victims)
    case .lfu: lfu.evict(capacity: capacity, into: &victims)
    case .clock: clock.evict(capacity: capacity, into: &victims)
    case .sieve: sieve.evict(capacity: capacity, into: &victims)
    case .s3fifo: s3fifo.evict(capacity: capacity, into: &victims)
    case .s3fifoLib: s3fifoLib.evict(capacity: capacity, into: &victims)
    case .arc: arc.evict(capacity: capacity, into: &victims)
    }
  }

  @inline(__always)
  mutating func remove(_ slot: Int32) {
    switch policy {
    case .lru: lru.remove(slot)
    case .fifo: fifo.remove(slot)
    case .lfu: lfu.remove(slot)
    case .clock: clock.remove(slot)
    case .sieve: sieve.remove(slot)
    case .s3fifo: s3fifo.remove(slot)
    case .s3fifoLib: s3fifoLib.remove(slot)
    case .arc: arc.remove(slot)
    }
  }
}

extension Settings.Policy {
  /// A one-line description for the screen.
  public var meaning: String {
    switch self {
    case .lru: "evicts the least recently used object"
    case .fifo: "evicts the oldest object"
    case .lfu: "evicts the least requested object; counts don't decay, unlike in Redis's LFU"
    case .clock: "like fifo, but an object that had a hit gets a second chance"
    case .sieve:
      "scans from oldest to newest, and evicts objects that had no hit since the last scan"
    case .s3fifo: "new objects enter a small queue; only reused objects reach the main queue"
    case .s3fifoLib:
      "libCacheSim's S3-FIFO: until the first eviction, new objects also fill the main queue"
    case .arc: "adaptively divides the cache between recently and frequently used objects"
    }
  }
}

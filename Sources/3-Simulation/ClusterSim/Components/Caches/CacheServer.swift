/// The contents and counters of one cache server. The contents are lost when the server dies.
package struct CacheServer {
  let host: NodeID
  package var store = CacheStore()
  package var dirty = WriteBuffer()
  var window = RequestWindow()
  var journal = CacheJournal()
  /// For each key, the handle of its in-flight database fetch, or `.max` if there is none. Later
  /// cache misses on the key may share that fetch.
  private var leaders: ContiguousArray<UInt64> = []

  /// The number of cache misses that shared a database fetch already in flight.
  var coalesced = 0
  /// The number of objects that were already stale when they were cached, because a newer write had
  /// been acknowledged.
  var staleFills = 0
  /// The number of dirty keys that this server has sent to the database.
  var flushes = 0
  /// Whether a flush timer is in the event queue.
  var flushArmed = false

  init(host: NodeID) { self.host = host }

  func leader(of key: UInt32) -> UInt64? {
    Int(key) < leaders.count && leaders[Int(key)] != .max ? leaders[Int(key)] : nil
  }

  mutating func lead(_ key: UInt32, by fetch: UInt64?) {
    while leaders.count <= Int(key) { leaders.append(.max) }
    leaders[Int(key)] = fetch ?? .max
  }

  /// Discards the cache server's contents. Called when the server's process dies.
  mutating func clear() {
    store.clear()
    dirty.removeAll()
    leaders.removeAll()
    flushArmed = false
  }
}

extension Settings.CacheMode {
  /// Whether clients send their writes to the cache server.
  public var acceptsWrites: Bool {
    switch self {
    case .readThrough, .cacheAside: false
    case .writeThrough, .writeBack: true
    }
  }

  /// A one-line description for the screen.
  public var summary: String {
    switch self {
    case .readThrough: "on a miss, the cache reads the database; a write invalidates the key"
    case .cacheAside:
      "on a miss, the client reads the database and fills the cache, possibly with a stale value"
    case .writeThrough: "a write is acknowledged once the database and the cache have it"
    case .writeBack: "writes are acknowledged at once; unflushed writes are lost if the cache dies"
    }
  }
}

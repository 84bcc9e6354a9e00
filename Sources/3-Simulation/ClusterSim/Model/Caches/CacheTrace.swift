/// A sequence of requests to replay against a cache, in order of arrival. Every object has size 1.
public struct CacheTrace {
  public enum Operation: UInt8, Sendable {
    /// A read that caches its object on a miss.
    case read
    /// A read of an object that exists nowhere, so it misses in any cache and stores nothing.
    case readAbsent
    /// Stores the object. It is neither a hit nor a miss.
    case write
    case delete

    var isRead: Bool { self == .read || self == .readAbsent }
  }

  /// The key number of each request.
  public private(set) var requests: ContiguousArray<UInt32> = []
  /// The operation of each request.
  public private(set) var operations: ContiguousArray<Operation> = []
  public private(set) var keys = KeyInterner()
  /// The number of reads, which are the only requests that hit or miss.
  public private(set) var readCount = 0

  /// The maximum number of requests in a trace. The limit ensures that a request's index fits in 32
  /// bits.
  public static let limit = 1 << 28

  public init() {}

  /// The number of distinct keys.
  public var keyCount: Int { keys.count }

  /// The estimated peak memory for reading and replaying the trace, in bytes. It accounts for
  /// arrays briefly needing three times their size when they grow.
  public var peakBytes: Int { 19 * requests.count + 96 * keys.count + 3 * keys.byteCount }

  /// Returns the number by which requests refer to `key`.
  public mutating func number(of key: UnsafeRawBufferPointer) -> UInt32 { keys.number(of: key) }

  /// Appends a request. The caller must ensure that the trace doesn't grow beyond `limit`.
  public mutating func append(_ operation: Operation, of key: UInt32) {
    requests.append(key)
    operations.append(operation)
    if operation.isRead { readCount += 1 }
  }

  /// Appends a read of the key.
  public mutating func append(_ key: UnsafeRawBufferPointer) { append(.read, of: number(of: key)) }

  public mutating func append(_ key: String) {
    var key = key
    key.withUTF8 { append(UnsafeRawBufferPointer($0)) }
  }

  /// Treats every object that is read as existing, so that every miss fills the cache.
  public mutating func fillOnEveryMiss() {
    for index in operations.indices where operations[index] == .readAbsent {
      operations[index] = .read
    }
  }

  /// Replays the trace against a cache of `capacity` objects (at least 1). `each` is called for
  /// every read with whether it was a hit, and returns false to stop.
  ///
  /// - Returns: the number of hits.
  @discardableResult
  public func replay(
    _ policy: Settings.Policy, capacity: Int, each: (Bool) -> Bool = { _ in true }
  ) -> Int {
    precondition(capacity > 0)
    var store = CacheStore(policy: policy)
    var hasJustMissed = ContiguousArray(repeating: false, count: keyCount)
    for (key, operation) in zip(requests, operations) {
      switch operation {
      case .read, .readAbsent:
        let isHit = store.get(key, now: 0, ttl: .max, policy: policy) != nil
        if !isHit, operation == .read { store.fill(key, .initial, now: 0, capacity: capacity) }
        hasJustMissed[Int(key)] = !isHit
        guard each(isHit) else { return store.hits }
      case .write:
        // The write that follows a miss is the application filling the cache. Counting it as a use
        // would make every object look popular to a policy that counts uses.
        if !hasJustMissed[Int(key)] { store.touch(key) }
        hasJustMissed[Int(key)] = false
        store.fill(key, .initial, now: 0, capacity: capacity)
      case .delete: store.invalidate(key)
      }
    }
    return store.hits
  }
}

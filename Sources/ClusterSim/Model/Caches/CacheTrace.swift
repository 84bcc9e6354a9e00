/// A sequence of requests to replay against a cache, in order of arrival. Every object has size 1
/// and never expires. Every request is a read that caches its object on a miss.
public struct CacheTrace {
  /// The key number of each request.
  public private(set) var requests: ContiguousArray<UInt32> = []
  public private(set) var keys = KeyInterner()

  /// The maximum number of requests in a trace. The limit ensures that a request's index fits in 32
  /// bits.
  public static let limit = 1 << 28

  public init() {}

  /// The number of distinct keys.
  public var keyCount: Int { keys.count }

  /// The estimated peak memory for reading and replaying the trace, in bytes. It accounts for
  /// arrays briefly needing three times their size when they grow.
  public var peakBytes: Int { 16 * requests.count + 96 * keys.count + 3 * keys.byteCount }

  /// Appends a request for the key. The caller must ensure that the trace doesn't grow beyond
  /// `limit`.
  public mutating func append(_ key: UnsafeRawBufferPointer) {
    requests.append(keys.number(of: key))
  }

  public mutating func append(_ key: String) {
    var key = key
    key.withUTF8 { append(UnsafeRawBufferPointer($0)) }
  }

  /// Replays the trace against a cache of `capacity` objects (at least 1). `each` is called for
  /// every request with whether it was a hit, and returns false to stop.
  ///
  /// - Returns: the number of hits.
  @discardableResult
  public func replay(
    _ policy: Settings.Policy, capacity: Int, each: (Bool) -> Bool = { _ in true }
  ) -> Int {
    precondition(capacity > 0)
    var store = CacheStore(policy: policy)
    for key in requests {
      let isHit = store.get(key, now: 0, ttl: .max, policy: policy) != nil
      if !isHit { store.fill(key, .initial, now: 0, capacity: capacity) }
      if !each(isHit) { break }
    }
    return store.hits
  }
}

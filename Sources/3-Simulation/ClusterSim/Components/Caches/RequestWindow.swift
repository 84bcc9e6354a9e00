/// A cache server's most recent requests, and which of them were hits.
struct RequestWindow {
  static let capacity = 20_000
  /// A ring buffer of the recent requests. Each element is a request's key shifted left by one bit,
  /// with bit 0 set if the request was a hit.
  private var ring: ContiguousArray<UInt32> = []
  private var next = 0
  private(set) var hits = 0

  var count: Int { ring.count }

  @inline(__always)
  mutating func append(_ key: UInt32, hit: Bool) {
    let request = key << 1 | (hit ? 1 : 0)
    if ring.count < Self.capacity {
      ring.append(request)
    } else {
      hits -= Int(ring[next] & 1)
      ring[next] = request
      next = next + 1 == Self.capacity ? 0 : next + 1
    }
    if hit { hits += 1 }
  }

  /// Returns an upper bound on the hits that any eviction policy could get on the recent requests,
  /// with a cache that holds `capacity` objects.
  ///
  /// The function runs Belady's optimal eviction algorithm (MIN). It first warms up the cache by
  /// requesting each key once. The warm-up adds no hits, but it leaves the cache with the best
  /// possible initial contents.
  func optimum(capacity: Int) -> Int {
    var trace = CacheTrace()
    func append(_ key: UInt32) { withUnsafeBytes(of: key) { trace.append($0) } }
    var seen: ContiguousArray<Bool> = []
    var keys: ContiguousArray<UInt32> = []
    for offset in ring.indices {
      let key = ring[(next + offset) % ring.count] >> 1
      while seen.count <= Int(key) { seen.append(false) }
      if !seen[Int(key)] { keys.append(key) }
      seen[Int(key)] = true
    }
    // Add the warm-up requests in reverse order, so that they end with the key that is needed
    // first. That key is then certain to be cached when the real requests begin.
    for key in keys.reversed() { append(key) }
    for offset in ring.indices { append(ring[(next + offset) % ring.count] >> 1) }
    return BeladyOptimum(trace).replay(capacity: capacity)
  }
}

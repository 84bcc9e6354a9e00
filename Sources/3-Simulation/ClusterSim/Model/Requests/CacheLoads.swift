/// The number of requests that one location's clients have in flight to each cache server. Servers
/// are identified by their index within the location.
struct CacheLoads {
  private var inFlight: ContiguousArray<Int>
  private(set) var total = 0
  /// The number of requests that went to another cache server because the key's usual server had
  /// reached its load limit.
  private(set) var overflowed = 0

  init(servers: Int) { inFlight = ContiguousArray(repeating: 0, count: servers) }

  subscript(index: Int) -> Int { inFlight[index] }

  mutating func addServer() { inFlight.append(0) }

  mutating func begin(_ index: Int, isOverflow: Bool) {
    inFlight[index] += 1
    total += 1
    if isOverflow { overflowed += 1 }
  }

  mutating func end(_ index: Int) {
    inFlight[index] -= 1
    total -= 1
  }

  /// Returns the maximum number of requests that one cache server may have in flight, including the
  /// request about to be sent. The limit is `ceil(bound * m / n)` for m requests and n servers
  /// (Mirrokni, Thorup, Zadimoghaddam, arXiv 1608.01350). A `bound` below 1 is treated as 1, so
  /// that at least one server always has room.
  func maxLoad(bound: Double, servers: Int) -> Int {
    Int((max(1, bound) * Double(total + 1) / Double(servers)).rounded(.up))
  }
}

/// How a load balancer chooses among the web servers that it considers healthy.
///
/// To add a policy, implement `BalancerRule` in a new file and add a case here and to `rule`. The
/// setting's values, its help text and the tests are derived from the list of cases.
public enum BalancerPolicy: String, CaseIterable, Sendable {
  case roundRobin = "round-robin"
  case random
  case leastConnections = "least-connections"
  case twoChoices = "two-choices"
  case hash

  var rule: any BalancerRule.Type {
    switch self {
    case .roundRobin: RoundRobin.self
    case .random: RandomChoice.self
    case .leastConnections: LeastConnections.self
    case .twoChoices: TwoChoices.self
    case .hash: ClientHash.self
    }
  }

  /// A one-line description for the screen.
  public var meaning: String { rule.meaning }
}

protocol BalancerRule {
  /// A one-line description for the screen.
  static var meaning: String { get }

  /// Returns the index of the server that gets the next request.
  ///
  /// - Parameters:
  ///   - pool: must have at least one healthy server.
  ///   - client: the client that sent the request.
  static func choose(
    _ pool: inout BalancerPool, client: UInt32, _ stream: inout RandomStream
  ) -> Int
}

/// A load balancer's view of its servers. Servers are identified by index.
struct BalancerPool {
  /// Indices of the servers considered healthy, ascending.
  private(set) var healthy: ContiguousArray<Int>
  /// The number of requests in flight to each server.
  private(set) var inFlight: ContiguousArray<Int>
  /// The index of the most recently chosen server, for policies that rotate through the servers.
  var last = -1

  init(servers: Int) {
    healthy = ContiguousArray(0..<servers)
    inFlight = ContiguousArray(repeating: 0, count: servers)
  }

  /// Adds a server that is not yet considered healthy.
  mutating func addServer() { inFlight.append(0) }

  mutating func begin(_ index: Int) { inFlight[index] += 1 }
  mutating func end(_ index: Int) { inFlight[index] -= 1 }

  mutating func markHealthy(_ index: Int) {
    healthy.insert(index, at: healthy.firstIndex { $0 > index } ?? healthy.count)
  }

  mutating func markUnhealthy(_ index: Int) { healthy.removeAll { $0 == index } }

  /// Returns the next healthy server after the one that was chosen last, wrapping around at the
  /// end.
  mutating func nextRoundRobin() -> Int {
    last = healthy.first { $0 > last } ?? healthy[0]
    return last
  }
}

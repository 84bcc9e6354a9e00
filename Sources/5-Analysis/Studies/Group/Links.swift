import ClusterSim

/// The state of the network between two data centers.
public enum Link: Equatable, Sendable {
  case open
  /// A fault delays every message by this many nanoseconds. If that is 0, it loses or reorders them.
  case degraded(delay: Int64)
  /// A partition separates some hosts of the two data centers, and others still reach each other.
  case partial
  /// Messages pass only toward the later data center, or only toward the earlier one.
  case oneWay(isForward: Bool)
  case cut

  /// Whether no request gets across and back.
  public var isWall: Bool {
    switch self {
    case .oneWay, .cut: true
    case .open, .degraded, .partial: false
    }
  }

  public var isPartitioned: Bool { isWall || self == .partial }
}

/// What the active faults do to the network, for a picture that has the data centers side by side. Every
/// partition is a line between two of them, a mark at some nodes, or both.
public struct Links: Sendable {
  /// From each data center to the next.
  private var links: [Link] = []
  /// The one-way delay of each of those without faults, in nanoseconds, if it has one.
  public private(set) var latencies: [Double?] = []
  /// The nodes that a partition separates from the rest, other than by a cut between data centers.
  public private(set) var beyond = NodeSet()

  /// - Parameter hidesLoss: Whether a link that only loses messages is to pass for an open one.
  public init(_ simulation: Simulation, hidesLoss: Bool = false) {
    let locations = simulation.locationNames.indices
    let sites = locations.map { Site($0, simulation) }
    var walled = locations.map { _ in NodeSet() }
    for distance in locations.dropFirst() {
      for first in locations.dropLast(distance) {
        let last = first + distance
        let (there, back) = (
          simulation.links(from: first, to: last), simulation.links(from: last, to: first)
        )
        let link = Self.link(sites[first], sites[last], there, back)
        if link == .cut {
          walled[first].formUnion(sites[last].hosts)
          walled[last].formUnion(sites[first].hosts)
        }
        if distance == 1 {
          links.append(hidesLoss && link == .degraded(delay: 0) ? .open : link)
          latencies.append(there.pairs > 0 ? there.latency : nil)
        } else if link.isPartitioned, !links[first..<last].contains(where: \.isPartitioned) {
          // The data centers in between reach both.
          links[last - 1] = .partial
        }
      }
    }
    findNodesBeyond(sites, walled: walled)
  }

  /// A data center's nodes and clients, and whom a partition keeps from each.
  private struct Site {
    let nodes: [(id: NodeID, unreachable: NodeSet)]
    let nodeSet: NodeSet
    let clients: (id: NodeID, unreachable: NodeSet)?
    var hosts: NodeSet { nodeSet.union(clients.map { [$0.id] } ?? []) }

    init(_ location: Int, _ simulation: Simulation) {
      let ids = simulation.nodes(in: location)
      (nodes, nodeSet) = (ids.map { ($0, simulation.unreachable(from: $0)) }, NodeSet(ids))
      clients = simulation.clientHosts.dropFirst(location).first.map {
        ($0, simulation.unreachable(from: $0))
      }
    }

    /// How many pairs its clients form with another site's nodes, and how many of them are apart.
    func clientPairs(with other: Site) -> (all: Int, apart: Int) {
      clients.map { (other.nodes.count, $0.unreachable.intersection(other.nodeSet).count) } ?? (
        0, 0
      )
    }
  }

  private static func link(_ one: Site, _ other: Site, _ there: LinksView, _ back: LinksView)
    -> Link
  {
    let clients = [one.clientPairs(with: other), other.clientPairs(with: one)]
    let pairs = there.pairs + clients[0].all + clients[1].all
    let apart = one.nodes.reduce(clients[0].apart + clients[1].apart) {
      $0 + $1.unreachable.intersection(other.nodeSet).count
    }
    guard apart == 0 else {
      guard apart == pairs else { return .partial }
      return (there.blocked == 0) == (back.blocked == 0)
        ? .cut : .oneWay(isForward: there.blocked == 0)
    }
    // A fault on only some of the links is marked at its node.
    let isDegraded = there.pairs > 0 && max(there.degraded, back.degraded) == there.pairs
    return isDegraded ? .degraded(delay: max(there.added, back.added)) : .open
  }

  /// Takes the nodes in the order of how many hosts they reach. One is beyond the partition if it can't reach
  /// an earlier one that isn't.
  private mutating func findNodesBeyond(_ sites: [Site], walled: [NodeSet]) {
    let nodes = zip(sites, walled).flatMap { site, walled in
      site.nodes.map {
        (id: $0.id, count: $0.unreachable.count, apart: $0.unreachable.subtracting(walled))
      }
    }.filter { !$0.apart.isEmpty }
    var rest = NodeSet()
    for node in nodes.sorted(by: { ($0.count, $0.id) < ($1.count, $1.id) }) {
      if node.apart.intersection(rest).isEmpty {
        rest.insert(node.id)
      } else {
        beyond.insert(node.id)
      }
    }
  }

  public subscript(after location: Int) -> Link { links[location] }

  /// The data center after which a partition first lies, on the way from one to another.
  public func firstPartition(from start: Int, to end: Int) -> Int? {
    let between = (min(start, end)..<max(start, end)).filter { links[$0].isPartitioned }
    // What is stopped at all is stopped by a wall, if there is one.
    let walls = between.filter { links[$0].isWall }
    let lines = walls.isEmpty ? between : walls
    return start < end ? lines.first : lines.last
  }

  public func hasWall(between one: Int, and other: Int) -> Bool {
    links[min(one, other)..<max(one, other)].contains(where: \.isWall)
  }
}

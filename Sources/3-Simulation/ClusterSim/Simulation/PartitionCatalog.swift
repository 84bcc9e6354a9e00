import Formatting

/// The shape of a network partition, which determines the links that it blocks. The shapes are
/// named after Jepsen's fault injectors (nemeses), and are defined only in this file. A location's
/// clients and cache servers stay on the side of the partition that has most of that location's
/// nodes.
public enum PartitionShape: Hashable, Sendable {
  case halves
  case majorityMinority
  case isolate(node: String)
  /// Separates a node from the other nodes and the failover voters. Clients still reach it.
  case peers(node: String)
  case bridge(node: String)
  /// The nodes are arranged in a ring, and each can reach only its nearest neighbors. A node and
  /// those neighbors form a majority, but no two nodes reach the same majority. Clients can reach
  /// every node.
  case majoritiesRing
  case oneWay
  case dataCenter(location: String)
  /// Separates these nodes from the rest of the cluster. Each client or other server ends up on the
  /// side of the partition that has most of the nodes in its location. So do the voters, unless
  /// some of them are listed.
  case nodes([String])

  /// The command syntax of one kind of network partition.
  public struct Form: Sendable {
    public let shape: PartitionShape
    public let word: String
    /// The kind of argument that follows the partition's keyword (`word`) in a command.
    public var target = FaultTarget.noTarget
    public var takesSeveral = false
    public let summary: String
    public var text: String {
      target == .noTarget ? word : "\(word) \(target.syntax)" + (takesSeveral ? "..." : "")
    }
  }

  /// Returns every kind of network partition, in the order in which the help lists them. `node` and
  /// `location` are the targets for the kinds that need one. `node` may name several nodes,
  /// separated by spaces.
  public static func forms(node: String = "", location: String = "") -> [Form] {
    [
      Form(
        shape: .halves, word: "halves", summary: "partitions half of the nodes from the rest"),
      Form(
        shape: .majorityMinority, word: "majority-minority",
        summary: "partitions a bare majority from the rest"),
      Form(
        shape: .isolate(node: node), word: "isolate", target: .node,
        summary: "isolates one node"),
      Form(
        shape: .peers(node: node), word: "peers", target: .node,
        summary: "isolates one node from the other nodes and the voters, but not from clients"),
      Form(
        shape: .bridge(node: node), word: "bridge", target: .node,
        summary: "splits the nodes into two halves; one bridge node still reaches both"),
      Form(
        shape: .majoritiesRing, word: "majorities-ring",
        summary: "each node reaches a different majority of the nodes"),
      Form(
        shape: .oneWay, word: "one-way",
        summary: "half of the nodes can send to the rest, but can't receive from them"),
      Form(
        shape: .nodes(node.split(separator: " ").map(String.init)), word: "nodes", target: .node,
        takesSeveral: true, summary: "partitions the listed nodes from the rest"),
      Form(
        shape: .dataCenter(location: location), word: "data-center", target: .location,
        summary: "isolates one data center"),
    ]
  }

  /// Returns the kind of network partition that `word` names.
  public static func form(named word: String) -> Form? {
    forms().first { $0.word == word }
  }

  public var text: String {
    let name: String? =
      switch self {
      case .isolate(let name), .peers(let name), .bridge(let name), .dataCenter(let name): name
      case .nodes(let names): names.joined(separator: " ")
      case .halves, .majorityMinority, .majoritiesRing, .oneWay: nil
      }
    let form = Self.forms(node: name ?? "", location: name ?? "").first { $0.shape == self }!
    return form.word + (name.map { " \($0)" } ?? "")
  }

  /// Returns the dashboard's text for this kind of network partition, in a cluster with this many
  /// nodes and these locations.
  public func labels(
    _ nodes: Int, _ locations: [String]
  ) -> (title: String, effect: String, sides: [String]) {
    let (half, majority) = ((nodes + 1) / 2, nodes / 2 + 1)
    let halves = [half, nodes - half].map { counted($0, "node") }
    switch self {
    case .majorityMinority where nodes == 2, .halves:
      return ("halves", "\(halves[0]) on one side, \(nodes - half) on the other.", halves)
    case .majorityMinority:
      return (
        "majority ╱ minority", "\(majority) nodes on one side, \(nodes - majority) on the other.",
        ["majority", "minority"]
      )
    case .isolate(let node):
      return ("\(node) alone", "\(node) can't reach any other host.", [node, "the rest"])
    case .peers(let node):
      return (
        "\(node) and clients", "\(node) reaches its clients, but no other node.",
        [node, "its peers"]
      )
    case .bridge(let node):
      return (
        "bridge", "Only \(node) still reaches both sides.", ["half", "half, except \(node)"]
      )
    case .majoritiesRing:
      return (
        "overlapping majorities", "Each node reaches a different majority.",
        ["each", "some others"]
      )
    case .oneWay:
      return (
        "one way", "Messages pass in one direction only.", [halves[0], halves[1] + ", one way"]
      )
    case .dataCenter(let location):
      let other = locations.count == 2 ? locations.first { $0 != location } : nil
      return (
        (other == nil ? ["the rest", location] : locations).joined(separator: " ╱ "),
        "\(location.capitalizedFirst) and \(other ?? "the rest") can't reach each other.",
        other == nil ? [location, "the rest"] : locations
      )
    case .nodes(let names):
      let side = names.joined(separator: " ")
      return ("custom", "\(side) can't reach the rest.", [side, "the rest"])
    }
  }
}

extension Simulation.State {
  /// Returns the links that a network partition of this shape blocks. Each element blocks messages
  /// from the nodes in `from` to the nodes in `to`, in that direction only.
  func blockedLinks(of shape: PartitionShape) throws(ActionError) -> [(
    from: NodeSet, to: NodeSet
  )] {
    let present = world.storageNodes.filter(world.isMember)
    // A single node can still lose its failover voters.
    var parts = present.count
    if case .peers = shape { parts += world.voterHosts.count }
    guard parts > 1 else { throw ActionError("a partition needs at least two nodes") }
    let half = present.prefix((present.count + 1) / 2)
    switch shape {
    case .halves: return world.bothWays(sides(first: half))
    case .majorityMinority:
      // Two nodes have no minority, so each gets a side of its own.
      return world.bothWays(sides(first: present.dropLast().prefix(present.count / 2 + 1)))
    case .oneWay: return [sides(first: half)]
    case .isolate(let name):
      let one: NodeSet = [try nodeOrVoter(name)]
      return world.bothWays((one, world.everyServerAndClient.subtracting(one)))
    case .peers(let name):
      let one: NodeSet = [try nodeOrVoter(name)]
      return world.bothWays((one, NodeSet(world.storageNodes + world.voterHosts).subtracting(one)))
    case .bridge(let name):
      let bridge = try nodeOrVoter(name)
      let rest = present.filter { $0 != bridge }
      guard rest.count > 1 else {
        throw ActionError("a bridge partition needs at least two nodes besides the bridge node")
      }
      var (first, second) = sides(first: rest.prefix((rest.count + 1) / 2))
      first.remove(bridge)
      second.remove(bridge)
      return world.bothWays((first, second))
    case .majoritiesRing: return try majoritiesRing(present)
    case .nodes(let names):
      var side: [NodeID] = []
      for name in names { side.append(try nodeOrVoter(name)) }
      guard present.contains(where: { !side.contains($0) }) else {
        throw ActionError(
          "a partition can't list every node; leave at least one for the other side")
      }
      var (first, second) = sides(first: side[...])
      // If any voter is listed, the others are on the other side, wherever they are.
      if side.contains(where: world.voterHosts.contains) {
        for voter in world.voterHosts where !side.contains(voter) {
          first.remove(voter)
          second.insert(voter)
        }
      }
      return world.bothWays((first, second))
    case .dataCenter(let name):
      let inside = NodeSet(
        world.hosts.indices.map { NodeID(UInt16($0)) }.filter {
          world.locationNames[Int(world.hosts[$0.index].location)] == name
        })
      guard !inside.isEmpty else {
        throw ActionError(Nearest.message("location", name, among: world.locationNames))
      }
      return world.bothWays((world.everyServerAndClient.subtracting(inside), inside))
    }
  }

  private func nodeOrVoter(_ name: String) throws(ActionError) -> NodeID {
    if let voter = world.voterHosts.first(where: { world.name($0) == name }) { return voter }
    return try world.storageNode(name)
  }

  /// Returns the two sides of a partition that separates `nodes` from the other storage nodes. A
  /// host that is not a storage node joins the same side as most of the storage nodes in its
  /// location.
  private func sides(first nodes: ArraySlice<NodeID>) -> (NodeSet, NodeSet) {
    var first = NodeSet(nodes)
    for location in world.clients.indices {
      let here = world.storageNodes.filter {
        world.isMember($0) && Int(world.hosts[$0.index].location) == location
      }
      if here.filter({ first.contains($0) }).count * 2 >= here.count {
        for (id, host) in world.hosts.enumerated()
        where host.kind != .storage && Int(host.location) == location {
          first.insert(NodeID(UInt16(id)))
        }
      }
    }
    return (first, world.everyServerAndClient.subtracting(first))
  }

  /// Builds a partition in which each node can reach only its nearest neighbors by ID. A node
  /// reaches just enough neighbors in each direction to form a majority.
  private func majoritiesRing(
    _ present: [NodeID]
  ) throws(ActionError) -> [(NodeSet, NodeSet)] {
    let count = present.count
    let reach = (count / 2 + 1) / 2
    guard reach * 2 + 1 < count else {
      throw ActionError("a majorities-ring partition needs at least four nodes")
    }
    return present.indices.map { index in
      let seen = NodeSet((-reach...reach).map { present[(index + $0 + count) % count] })
      return ([present[index]], NodeSet(present).subtracting(seen))
    }
  }
}

import ClusterSim
import Formatting

/// A description of the cluster's individual nodes and shards. It is used when the number of nodes
/// in each data center doesn't describe the cluster well enough.
struct ClusterLayout: Equatable, Sendable {
  struct Node: Equatable, Sendable {
    /// The node's name in the scenario.
    var name: String
    /// Other names by which the user knows the node, such as its address.
    var aliases: [String] = []
    /// The name of the node's zone, which stands for a rack or a machine that several nodes may
    /// share. Nil if the node is not assigned to a zone.
    var zone: String?
    var weight = 1
    /// The node's positions on the real ring, if they were pasted.
    var tokens: [Int64] = []
    var isDown = false
    var properties = MemberProperties()
  }

  /// A member that votes but stores no data.
  struct Arbiter: Equatable, Sendable {
    /// The arbiter's index among all pasted members.
    let position: Int
    let isDown: Bool
  }

  /// The nodes, ordered by data center. Empty if all nodes are configured alike, in which case they
  /// needn't be listed.
  var nodes: [Node] = []
  /// The indices of each shard's nodes, its leader first. Empty if shards are placed automatically.
  var shards: [[Int]] = []
  var arbiters: [Arbiter] = []
  /// Whether the zones stand for machines that run several nodes, rather than for racks.
  var zonesAreMachines = false

  /// Properties that hold only in some shards end with those shards.
  mutating func replaceShards(with shards: [[Int]]) {
    self.shards = shards
    for index in nodes.indices where !nodes[index].properties.shards.isEmpty {
      nodes[index].properties = MemberProperties()
    }
  }

  /// Appends nodes with unused names until there are `count`.
  mutating func addNodes(upTo count: Int) {
    let taken = Set(nodes.flatMap { [$0.name] + $0.aliases })
    let names = ((nodes.count + 1)...).lazy.map { "n\($0)" }.filter { !taken.contains($0) }
    nodes += names.prefix(max(0, count - nodes.count)).map { Node(name: $0) }
  }

  /// Puts the nodes in a new order. `order` lists their present indices.
  mutating func reorder(_ order: [Int]) {
    nodes = order.map { nodes[$0] }
    shards = shards.map { $0.map { order.firstIndex(of: $0)! } }
  }
}

extension UserCluster {
  /// The most shards that a simulation can have.
  static let maxShards = 64

  /// The number of racks per data center to show in the cluster form, or nil to hide that question.
  /// The form asks about racks only if the product places replicas by rack and the user hasn't
  /// pasted a node list.
  public var askedRacks: Int? {
    product.reads[0].id == "local_one" && layout.nodes.isEmpty ? racks ?? 1 : nil
  }

  /// Every node with its data center, and with its rack if racks are known.
  var nodes: [(location: String, node: ClusterLayout.Node)] {
    var nodes: [(location: String, node: ClusterLayout.Node)] = []
    var zoneLocations: [String: String] = [:]
    for (number, location) in locations.enumerated() {
      for index in 0..<location.nodes {
        var node =
          layout.nodes.isEmpty ? .init(name: "n\(nodes.count + 1)") : layout.nodes[nodes.count]
        if let racks {
          let prefix = locations.count > 1 ? "\(location.name.prefix(16))-" : ""
          node.zone = "\(prefix)rack\(index % racks + 1)"
        }
        if let zone = node.zone {
          // A zone belongs to one location, so it is split if its nodes were put into several.
          if zoneLocations[zone] == nil { zoneLocations[zone] = location.name }
          if zoneLocations[zone] != location.name { node.zone = "\(zone.prefix(22))-\(number + 1)" }
        }
        nodes.append((location.name, node))
      }
    }
    return nodes
  }

  /// Whether the ring is the real one. It is not once a node without tokens has been added.
  var hasTokens: Bool {
    product.engine == .leaderless && !layout.nodes.isEmpty
      && layout.nodes.allSatisfy { !$0.tokens.isEmpty }
  }

  /// The nodes' names, ordered by data center.
  public var nodeNames: [String] { nodes.map(\.node.name) }

  var votingNodeCount: Int { nodeCount - layout.nodes.count { !$0.properties.votes } }

  /// The names of the nodes and arbiters that are down when the run starts.
  var downHosts: [String] {
    let arbiters = layout.arbiters.count == voterCount ? layout.arbiters : []
    return layout.nodes.filter(\.isDown).map(\.name)
      + arbiters.indices.filter { arbiters[$0].isDown }.map { "v\($0 + 1)" }
  }

  /// Adapts the individual nodes to a new number of nodes. Added nodes come last. If there are
  /// fewer nodes than were pasted, nothing says which ones are left, so the layout is dropped.
  mutating func fitLayout(toChangeFrom count: Int) {
    guard nodeCount != count else { return }
    if layout.nodes.isEmpty || nodeCount < pastedNodeCount ?? count {
      layout = ClusterLayout(arbiters: layout.arbiters)
      if isPasted { pasteNotes = [] }
    } else {
      layout.nodes = Array(layout.nodes.prefix(nodeCount))
      layout.addNodes(upTo: nodeCount)
      layout.shards = layout.shards.map { shard in
        shard.filter { $0 < nodeCount }
          + (product.isFullyReplicated ? min(count, nodeCount)..<nodeCount : 0..<0)
      }
    }
  }

  /// Says what became of the pasted nodes if the cluster has other ones.
  var nodeCountRemark: String? {
    guard let count = pastedNodeCount, layout.nodes.count != count else { return nil }
    return "the pasted output lists \(counted(count, "node")), but the cluster was given "
      + (count == nodeCount ? "others" : "\(nodeCount)")
      + (layout.nodes.isEmpty
        ? ", so the pasted names, shards and state are not used"
        : ", so the rest are added at the end")
  }

  /// The number of shards. The default is one shard per node, so that each node leads one. For
  /// Redis Cluster, the default is the node count divided by the replication factor, because each
  /// node holds only one shard.
  var shardCount: Int {
    if product.isFullyReplicated { return 1 }
    if !layout.shards.isEmpty { return layout.shards.count }
    let usual = product.decider == .masters ? nodeCount / replicationFactor : nodeCount
    return chosenShardCount ?? min(Self.maxShards, max(1, usual))
  }

  /// The node indices of each shard. Empty if the simulation assigns the shards to nodes itself.
  var shards: [[Int]] {
    layout.shards.isEmpty && product.decider == .masters ? disjointShards : layout.shards
  }

  /// Assigns each node to exactly one shard, as its master or as a replica. Masters are spread over
  /// the failure domains. Where possible, each replica is in a different domain from its master.
  private var disjointShards: [[Int]] {
    let places = nodes.map { locations.count > 1 ? $0.location : $0.node.zone ?? $0.location }
    let names = places.uniqued
    let domains = places.map { names.firstIndex(of: $0)! }
    let ranks = domains.indices.map { index in domains[..<index].count { $0 == domains[index] } }
    var free = domains.indices.sorted { (ranks[$0], $0) < (ranks[$1], $1) }
    var shards = free.prefix(shardCount).map { [$0] }
    free.removeFirst(shards.count)
    for turn in free.indices {
      let shard = shards[turn % shards.count]
      func cost(_ node: Int) -> (Int, Int) {
        let distance = (domains[node] - domains[shard[0]] + names.count) % names.count
        return (shard.count { domains[$0] == domains[node] }, distance)
      }
      let best = free.indices.min { cost(free[$0]) < cost(free[$1]) }!
      shards[turn % shards.count].append(free.remove(at: best))
    }
    return shards
  }
}

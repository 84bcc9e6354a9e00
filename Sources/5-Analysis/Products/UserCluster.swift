import ClusterSim
import FileFormats
import Formatting
import ScenarioFiles

/// A cluster that the user describes by answering five questions. It is saved as an ordinary
/// scenario file.
public struct UserCluster: Equatable, Sendable {
  public struct Location: Equatable, Sendable {
    public var name: String
    public var nodes: Int

    public init(_ name: String, _ nodes: Int) { (self.name, self.nodes) = (name, nodes) }
  }

  public enum Replicas: Equatable, Sendable {
    /// The total number of replicas of each key, across all locations. The ring may place them in
    /// any location.
    case total(Int)
    case each([LocationValue<Int>])

    /// The replication factor in the syntax of the option `--replicas`.
    public var description: String {
      switch self {
      case .total(let count): "\(count)"
      case .each(let perLocation):
        perLocation.map { "\($0.location)=\($0.value)" }.joined(separator: ",")
      }
    }
  }

  public enum Question: Sendable {
    case product, nodes, racks, replicas, voters, read, write, minInSync, timeout, ping
  }

  public var name = "my-cluster"
  public var product = Product.all[0] {
    didSet {
      guard product != oldValue else { return }
      (chosenRead, chosenWrite, chosenVoters, chosenShardCount) = (nil, nil, nil, nil)
      (overrides, pasteNotes, pasteOmission, racks, chosenTimeout) = ([], [], nil, nil, nil)
      // The order of a single group's nodes says which one leads, in any product.
      let keepsOrder =
        product.isFullyReplicated && oldValue.isFullyReplicated
        && layout.shards.first?.count == nodeCount
      layout.replaceShards(with: keepsOrder ? layout.shards : [])
      (layout.arbiters, pastedVoterCount) = ([], nil)
      (pastedSettings, patroniTimers) = ([], PatroniTimers())
      for index in layout.nodes.indices { layout.nodes[index].properties = MemberProperties() }
    }
  }
  public var locations = [Location("frankfurt", 3), Location("london", 3)] {
    didSet { fitLayout(toChangeFrom: oldValue.reduce(0) { $0 + $1.nodes }) }
  }
  /// The round-trip time between any two locations that `pings` does not list.
  public var ping = SimDuration.milliseconds(14)
  public var pings: [LocationValue<SimDuration>] = []
  /// The questions that the user has answered, besides those whose choice is stored.
  public var answeredQuestions: [Question] = []

  var layout = ClusterLayout()
  /// The number of racks in each data center.
  var racks: Int?
  /// Settings that replace the product's defaults.
  var overrides: [Product.Setting] = []
  /// What the pasted output didn't show or the simulation can't use, and which of its values the
  /// user has replaced.
  var pasteNotes: [Assumption] = []
  /// The values that the paste gives to settings, and that no reader has applied.
  var pastedSettings: [SettingMention] = []
  var patroniTimers = PatroniTimers()
  /// What the pasted command never shows.
  var pasteOmission: Assumption?
  /// The number of nodes in the pasted output, or nil if nothing was pasted.
  var pastedNodeCount: Int?
  /// The number of dedicated voters, if the pasted output shows it.
  var pastedVoterCount: Int?
  /// Whether the user or the pasted output said which pasted node is in which data center.
  var hasKnownPlacement = false

  // The user's explicit choices. Each is nil if the user kept the product's default.
  var chosenReplicas: Replicas?
  var chosenRead: ConsistencyChoice?
  var chosenWrite: ConsistencyChoice?
  var chosenVoters: [Location]?
  var chosenShardCount: Int?
  var chosenTimeout: SimDuration?

  public static let maxLocations = 8
  public static let maxNodes = 999
  static let maxReplicas = 16

  public init() {}

  public var isPasted: Bool { pastedNodeCount != nil }

  /// Whether the user or the pasted output gave the answer. All other answers are assumed.
  public func isAnswered(_ question: Question) -> Bool {
    switch question {
    case .replicas: chosenReplicas != nil
    case .voters: chosenVoters != nil
    case .read: chosenRead != nil
    case .write: chosenWrite != nil
    case .timeout: chosenTimeout != nil
    case .minInSync: overrides.contains { $0.path == "replication.min_in_sync" }
    case .product, .nodes, .racks, .ping: answeredQuestions.contains(question)
    }
  }

  /// The replication factor. It is ignored if every node stores all keys.
  public var replicas: Replicas {
    get {
      if let chosenReplicas { return chosenReplicas }
      // Redis Cluster needs at least three masters, so give each master a replica only if there are
      // six or more nodes.
      if product.decider == .masters { return .total(nodeCount >= 6 ? 2 : 1) }
      let used = locations.filter { $0.nodes > 0 }
      let each = min(3, Self.maxReplicas / max(1, used.count))
      return used.count > 1 && product.reads[0].id == "local_one"
        ? .each(used.map { .init($0.name, min(each, $0.nodes)) })
        : .total(max(1, min(3, nodeCount)))
    }
    set {
      if newValue != replicas, !layout.shards.isEmpty, !product.isFullyReplicated {
        layout.replaceShards(with: [])
        add(note: "the replication factor was changed, so the shards are reassigned")
      }
      chosenReplicas = newValue
    }
  }

  public var read: ConsistencyChoice {
    get { chosenRead ?? usual(among: product.reads) }
    set { chosenRead = newValue }
  }

  public var write: ConsistencyChoice {
    get {
      // MongoDB's default write concern is normally majority. The default is w:1 if the replica set
      // has arbiters and losing one data node would block majority writes.
      let reliesOnArbiters =
        product.decider == .members && voterCount > 0
        && votingNodeCount <= (votingNodeCount + voterCount) / 2 + 1
      return chosenWrite ?? (reliesOnArbiters ? product.writes[1] : usual(among: product.writes))
    }
    set { chosenWrite = newValue }
  }

  /// Returns the product's default consistency level. If that is LOCAL_ONE but a data center might
  /// hold no replica of some key, returns ONE instead.
  private func usual(among choices: [ConsistencyChoice]) -> ConsistencyChoice {
    guard choices[0].id == "local_one", locations.count > 1, case .total = replicas else {
      return choices[0]
    }
    return ConsistencyChoice.find("one", among: choices) ?? choices[0]
  }

  /// The number of dedicated failover voters, such as Redis Sentinels, in each location. A location
  /// may have voters but no storage nodes.
  public var voters: [Location] {
    get {
      chosenVoters ?? spreadVoters(pastedVoterCount ?? product.voters?.defaultCount ?? 0)
    }
    set { chosenVoters = newValue }
  }

  public var voterCount: Int { voters.reduce(0) { $0 + $1.nodes } }

  /// Distributes `count` failover voters like the nodes: each goes to the data center that has the
  /// fewest for its nodes, or else to the largest.
  public func spreadVoters(_ count: Int) -> [Location] {
    let sites = locations.filter { $0.nodes > 0 }
    var voters = sites.map { Location($0.name, 0) }
    func rank(_ site: Int) -> (Double, Int) {
      (Double(voters[site].nodes) / Double(sites[site].nodes), -sites[site].nodes)
    }
    for _ in 0..<count {
      if let site = sites.indices.min(by: { rank($0) < rank($1) }) { voters[site].nodes += 1 }
    }
    return voters.filter { $0.nodes > 0 }
  }

  /// The names of the locations that have only voters, and therefore no clients.
  var voterOnlyLocations: [String] {
    voters.map(\.name).filter { name in !locations.contains { $0.name == name } }
  }

  public var nodeCount: Int { locations.reduce(0) { $0 + $1.nodes } }

  public var replicationFactor: Int {
    if product.isFullyReplicated { return product.engine == .raft ? votingNodeCount : nodeCount }
    switch replicas {
    case .total(let count): return count
    case .each(let perLocation): return perLocation.reduce(0) { $0 + $1.value }
    }
  }

  /// Cassandra accepts a replication factor above the number of nodes, and its quorums then fail.
  private var mayLackNodes: Bool {
    if case .total = replicas { product.reads[0].id == "local_one" } else { false }
  }

  /// Why the cluster is invalid; nil if it is valid.
  public var problem: String? {
    if nodeCount <= 0 { return "a cluster needs at least one node" }
    if locations.count + voterOnlyLocations.count > Self.maxLocations {
      return "at most \(Self.maxLocations) data centers are supported"
    }
    if nodeCount > Self.maxNodes { return "at most \(Self.maxNodes) nodes are supported" }
    let locations = locations + voterOnlyLocations.map { Location($0, 0) }
    for (index, location) in locations.enumerated() {
      guard Name.isName(location.name) else {
        return
          "'\(Sanitized.line(location.name))' is not a valid name for a data center; \(Name.rule)"
      }
      guard MetricWindow(rawValue: location.name) == nil else {
        return "'\(location.name)' is a reserved word; rename the data center"
      }
      if locations[..<index].contains(where: { $0.name == location.name }) {
        return "there are two data centers named \(location.name)"
      }
    }
    if product.isFullyReplicated, nodeCount > Self.maxReplicas {
      return
        "\(product.name) keeps all keys on every node, and at most \(Self.maxReplicas) replicas "
        + "are supported, not \(nodeCount)"
    }
    if replicationFactor > Self.maxReplicas {
      return "at most \(Self.maxReplicas) replicas are supported, not \(replicationFactor)"
    }
    if replicationFactor > nodeCount, !mayLackNodes {
      return
        "\(replicationFactor) replicas need \(replicationFactor) nodes, but the cluster has "
        + "\(nodeCount)"
    }
    if replicationFactor == 0 { return "at least one data center must have a replica" }
    if product.decider == .masters, layout.shards.isEmpty {
      if shardCount * replicationFactor > nodeCount {
        return "\(counted(shardCount, "shard")) with \(counted(replicationFactor, "node")) each "
          + "need more than \(counted(nodeCount, "node"))"
      }
      if shardCount * Self.maxReplicas < nodeCount {
        return "a shard can have at most \(Self.maxReplicas) nodes"
      }
    }
    return nil
  }
}

import ClusterSim

/// The names of the hosts, locations and zones that an action can target.
public struct ActionNames: Equatable, Sendable {
  /// The names of the storage nodes, in order.
  public var nodes: [String]
  /// The names of all hosts, including storage nodes, cache servers and web servers.
  public var hosts: [String]
  public var locations: [String]
  public var zones: [String]
  /// The hosts that only vote on failovers.
  var voters: [String] = []
  /// The reason why `leader` can't be used as a target, or nil if the cluster has exactly one
  /// leader.
  var whyNoSingleLeader: String?
  var ringScale = RingScale()
  /// Maps each alias of a node to the node's name.
  private var aliases: [String: String] = [:]
  /// The name prefixes of the hosts that scheduled `add` actions will create.
  private var plannedPrefixes: Set<String> = []

  public init(nodes: [String], hosts: [String], locations: [String], zones: [String] = []) {
    self.zones = zones
    self.nodes = nodes
    self.hosts = hosts
    self.locations = locations
  }
}

extension ActionNames {
  /// Lets later actions refer to the hosts that an `add` action will create. The hosts' exact names
  /// are unknown until the action runs, so any name with a matching prefix is accepted.
  mutating func expect(_ kind: MachineKind, in location: String?) {
    switch kind {
    case .web: plannedPrefixes.formUnion([kind.hostPrefix, "lb"])
    case .consumer: plannedPrefixes.formUnion([kind.hostPrefix, "queue"])
    case .dataCenter:
      let name = location ?? Simulation.newLocationName(after: locations)
      if !locations.contains(name) { locations.append(name) }
      plannedPrefixes.formUnion(["dns", "resolver"])
      for part in [MachineKind.web, .service, .cache, .sessionStore, .replica] {
        expect(part, in: name)
      }
    case .cache: plannedPrefixes.formUnion(locations.flatMap { ["c-\($0)", "c-\($0)-"] })
    default: plannedPrefixes.insert(kind.hostPrefix)
    }
  }

  /// Whether a scheduled `add` action may later create a host with this name.
  func isPlanned(_ name: String) -> Bool {
    plannedPrefixes.contains {
      name.hasPrefix($0) && name.dropFirst($0.count).allSatisfy(\.isNumber)
    }
  }

  /// Collects the host, location and zone names of a running cluster. Decommissioned nodes are left
  /// out.
  public init(of simulation: Simulation) {
    let nodes = simulation.storageViews.filter { $0.state != .left }.map(\.name)
    let others = simulation.otherServers.map { simulation.host($0).name }
    self.init(
      nodes: nodes, hosts: nodes + others, locations: simulation.locationNames,
      zones: simulation.zoneNames)
    whyNoSingleLeader = simulation.settings.whyNoSingleLeader
    ringScale = simulation.settings.ringScale
    voters = simulation.configuration.voters.map(\.name)
    addAliases(of: simulation.configuration)
  }

  /// Collects the host, location and zone names that a cluster has at the start of a run.
  public init(of configuration: ClusterConfiguration) {
    let nodes = configuration.nodes.map(\.name)
    let locations = configuration.locations.map(\.name)
    let caches = locations.flatMap {
      Simulation.cacheNames(of: $0, servers: configuration.settings.cache.servers)
    }
    let path = Simulation.pathNames(
      locations: locations.count, servers: configuration.settings.path.servers)
    self.init(
      nodes: nodes,
      hosts: nodes + caches + path.balancers + path.servers
        + TierCatalog.hostNames(configuration) + configuration.voters.map(\.name),
      locations: locations,
      zones: configuration.zones.map(\.name))
    whyNoSingleLeader = configuration.settings.whyNoSingleLeader
    ringScale = configuration.settings.ringScale
    voters = configuration.voters.map(\.name)
    addAliases(of: configuration)
  }

  private mutating func addAliases(of configuration: ClusterConfiguration) {
    for node in configuration.nodes {
      for alias in node.aliases { aliases[alias] = node.name }
    }
  }

  /// Returns the name of the node that has this alias. A real name takes precedence over an alias.
  func node(calledBy alias: String) -> String? {
    aliases[alias].flatMap { (hosts + locations + zones).contains(alias) ? nil : $0 }
  }
}

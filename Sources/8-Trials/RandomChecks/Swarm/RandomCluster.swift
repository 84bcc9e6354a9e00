import ClusterSim
import Products
import ScenarioFiles

/// Draws a small cluster: a product of `products.yaml` or a plain storage engine, with a few random
/// settings on top.
package struct RandomCluster {
  package private(set) var configuration: ClusterConfiguration
  /// The guarantee that the settings were chosen to give, if any. Few random clusters would
  /// otherwise promise anything.
  package let guarantee: Guarantee?

  package init(seed: UInt64, engine: Settings.Engine? = nil) {
    var stream = RandomStream(seed: seed, purpose: 99)
    guarantee = stream.pick([
      nil, nil, .durability, .freshReads, .linearizability, .linearizability,
    ])
    repeat {
      configuration = Self.base(engine, &stream)
      configuration.seed = seed
      chooseWorkload(&stream)
      if guarantee != nil { strengthen(&stream) }
    } while !isAcceptable(configuration)
    for _ in 0..<stream.pick([0, 2, 6, 12, 24]) {
      let change = RandomSettings.change(of: configuration.settings, isLive: false, &stream)
      attempt(change.path, change.value)
    }
    if configuration.settings.path.isEnabled || stream.chance(1, 4) { addTiers(&stream) }
  }

  /// Gives some clusters thousands of keys or distant data centers, where a copy of the data
  /// overflows queues and a round trip outlasts the default timeouts. Others get short logs, because
  /// a run has too few writes for a replica to need a snapshot otherwise.
  mutating func enlarge() {
    var stream = RandomStream(seed: configuration.seed, purpose: 95)
    if stream.chance(1, 8), configuration.settings.ring.moveRate >= Settings().ring.moveRate {
      attempt("workload.keys", stream.pick(["2000", "4000"]))
    }
    if stream.chance(1, 3) {
      let isRaft = configuration.settings.storage.engine == .raft
      attempt(isRaft ? "raft.snapshot_after" : "replication.log_limit", stream.pick(["10", "50"]))
    }
    guard stream.chance(1, 8) else { return }
    attempt("network.between", stream.pick(["110ms", "150ms"]))
    // With the default timeout, most of these clusters could not serve even without a fault.
    if stream.chance(3, 4), configuration.settings.storage.timeout < .seconds(1) {
      attempt("storage.timeout", "1s")
    }
  }

  /// Gives some members of half the clusters with a primary other properties.
  mutating func drawMembers() {
    var stream = RandomStream(seed: configuration.seed, purpose: 94)
    guard configuration.settings.storage.engine == .primaryReplica, stream.chance(1, 2) else {
      return
    }
    var changed = configuration
    changed.drawMembers(&stream)
    if isAcceptable(changed) { configuration = changed }
  }

  private static func base(
    _ engine: Settings.Engine?, _ stream: inout RandomStream
  ) -> ClusterConfiguration {
    let sites = ["east", "west", "north"].prefix(stream.pick([1, 2, 2, 3]))
    let locations = sites.map {
      UserCluster.Location($0, 1 + stream.below(sites.count == 1 ? 6 : 3))
    }
    if stream.chance(1, 2) {
      var cluster = UserCluster()
      cluster.product = stream.pick(Product.all.filter { engine == nil || $0.engine == engine })
      cluster.locations = locations
      cluster.read = stream.pick(cluster.product.reads)
      cluster.write = stream.pick(cluster.product.writes)
      if cluster.problem == nil, let scenario = try? cluster.scenario() {
        return scenario.configuration
      }
    }
    let hasZones = stream.chance(1, 4)
    let nodes = locations.flatMap { repeatElement($0.name, count: $0.nodes) }.enumerated().map {
      ClusterConfiguration.Node(
        name: "n\($0 + 1)", location: $1, zone: hasZones ? "\($1)-\($0 % 2 + 1)" : nil)
    }
    var settings = Settings()
    settings.storage.engine = engine ?? stream.pick(Settings.Engine.allCases)
    settings.storage.n = min(nodes.count, stream.pick([1, 2, 3, 3, 3, 5]))
    settings.storage.r = 1 + stream.below(settings.storage.n)
    settings.storage.w = 1 + stream.below(settings.storage.n)
    settings.storage.shards = 1 + stream.below(3)
    settings.cache.enabled = stream.chance(1, 2)
    return ClusterConfiguration(
      name: "swarm", locations: sites.map { .init(name: $0) }, nodes: nodes, settings: settings)
  }

  private mutating func chooseWorkload(_ stream: inout RandomStream) {
    configuration.settings.workload.rate = stream.pick([10, 30, 60, 120])
    configuration.settings.workload.keys = stream.pick([10, 30, 100])
    configuration.settings.workload.readShare = stream.pick([0.5, 0.5, 0.9])
    configuration.settings.workload.distribution = stream.pick([.uniform, .zipf])
    // With so few keys, the usual rates would finish every move before the next action.
    guard stream.chance(1, 2) else { return }
    configuration.settings.ring.moveRate = 20
    configuration.settings.storage.cloneRate = 20
    configuration.settings.storage.shardCopyRate = 20
  }

  /// Makes the choices that every guarantee needs. Later changes may undo those that the wanted
  /// guarantee doesn't.
  private mutating func strengthen(_ stream: inout RandomStream) {
    var settings = configuration.settings
    settings.cache.enabled = false
    settings.storage.quorum = .strict
    (settings.storage.readLevel, settings.storage.writeLevel) =
      stream.chance(1, 5) ? (.localQuorum, .eachQuorum) : (.count, .count)
    settings.storage.w = 1 + stream.below(settings.storage.n)
    settings.storage.r = settings.storage.n + 1 - settings.storage.w
    settings.storage.readWriteBack = guarantee == .linearizability
    settings.replication.mode = stream.pick([.sync, .majority])
    settings.replication.reads = .primary
    if settings.raft.reads == .any { settings.raft.reads = .index }
    if settings.storage.engine == .multiPrimary { settings.storage.versions = .vector }
    if settings.storage.engine != .raft, guarantee != .durability { settings.client.retries = 0 }
    configuration.settings = settings
  }

  /// Most settings of the request path have no effect until their tier is switched on.
  private mutating func addTiers(_ stream: inout RandomStream) {
    attempt("path.web.servers", "\(1 + stream.below(2))")
    var remaining = stream.below(10)
    while remaining > 0 {
      let change = RandomSettings.change(of: configuration.settings, isLive: false, &stream)
      guard change.path.hasPrefix("path.") else { continue }
      attempt(change.path, change.value)
      remaining -= 1
    }
  }

  private mutating func attempt(_ path: String, _ value: String) {
    var changed = configuration
    guard (try? changed.settings.set(path, to: value)) != nil, isAcceptable(changed) else { return }
    configuration = changed
  }

  private func isAcceptable(_ configuration: ClusterConfiguration) -> Bool {
    let (workload, shards) = (
      configuration.settings.workload, configuration.settings.storage.shards
    )
    // Far more than this, retried, would reach the limit on waiting requests.
    let fanOut = Double(workload.queryAllGroups ? shards : workload.fanOut)
    return configuration.isValid && workload.rate * workload.queryShare * fanOut <= 1500
      && guarantee.map(Promises(beforeAnyFault: configuration).clients.kept.contains) != false
  }
}

extension ClusterConfiguration {
  /// Bars one or two nodes from voting, from being promoted or from acknowledging, or makes them lag.
  mutating func drawMembers(_ stream: inout RandomStream) {
    for _ in 0..<stream.pick([1, 1, 2]) {
      var member = MemberProperties()
      member.votes = !stream.chance(1, 4)
      member.isPromotable = stream.chance(1, 3)
      member.lag = stream.pick([.zero, .zero, .zero, .seconds(2), .seconds(20)])
      member.acknowledges = member.lag == .zero ? !stream.chance(1, 4) : stream.chance(1, 8)
      nodes[stream.below(nodes.count)].properties = member
    }
  }
}

import Products
import ScenarioFiles
import TestSupport
import Testing

@testable import ClusterSim

/// Each setting changes the run, unless it is reported as ignored. Then it doesn't.
@Suite struct SettingEffectTests {
  /// The values of the settings for which a quarter of the present one wouldn't matter.
  private static let values = [
    "cache.policy": "fifo", "cache.capacity": "5", "cache.ttl": "100ms", "cache.invalidate": "none",
    "cache.service": "constant 3ms", "cache.workers": "1", "cache.servers": "3",
    "cache.bound": "1.01", "cache.ttl_jitter": "90%", "cache.coalesce": "true",
    "cache.flush_interval": "100ms", "cache.dirty_limit": "1",
    "membership.gossip_interval": "100ms",
    "membership.fanout": "1", "membership.suspect_after": "700ms", "membership.confirmers": "0",
    "membership.dead_after": "200ms", "membership.watch_connections": "true",
    "membership.packet": "8", "membership.swim_period": "700ms", "membership.ping_timeout": "100ms",
    "membership.indirect": "0", "membership.swim_order": "random", "membership.rumor_mult": "1",
    "membership.suspicion_mult": "1", "membership.suspicion_max_mult": "1",
    "membership.piggyback": "1", "membership.phi_suspect": "2", "membership.phi_threshold": "5.5",
    "membership.phi_window": "2", "membership.phi_first": "500ms",
    "membership.phi_min_deviation": "600ms", "membership.phi_pause": "0s",
    "membership.phi_local_pause": "2900ms",
    "storage.hint_window": "1ms", "storage.hint_limit": "1", "storage.n": "2",
    "storage.vector_limit": "1", "storage.timeout": "5ms", "ring.size": "64",
    "host.coordinators": "1", "host.workers": "1", "host.queue": "0", "raft.snapshot_after": "2",
    "raft.election_max": "900ms",
    "replication.semi_sync_timeout": "5ms", "replication.in_sync_timeout": "100ms",
    "replication.min_in_sync": "3", "replication.max_in_sync": "1",
    "network.stream_timeout": "100ms", "client.retry_budget": "0", "client.timeout": "10ms",
    "path.web.workers": "1", "path.web.timeout": "5ms", "path.queue.limit": "1",
    "path.queue.visibility": "10ms", "path.data_centers": "1", "path.proxy.keep_alive": "0s",
  ]

  /// The settings that wait for something that these short runs don't have, such as a wiped disk, a
  /// skewed clock, a zone or a full queue. They need not change a run.
  private static let dormant = """
    storage.partial_quorum storage.shared_fallbacks storage.client_timestamps storage.fsync
    storage.sync_interval storage.page_cache storage.hint_window_keeps storage.anti_entropy_rate
    storage.tree_depth storage.shard_copy_rate storage.shard_move_timeout storage.clone_rate
    raft.step_down raft.sync_blocks raft.max_offset raft.rejoin_after_wipe raft.strict_reconfig
    raft.transfer_before_removal replication.min_replicas replication.rewind replication.log_limit
    replication.connection_timeout replication.unclean_election replication.election_timeout
    replication.fetch_timeout replication.report_timeout ring.move_rate ring.range_limit network.zone
    client.max_backoff
    client.down_after client.ack_timeout client.max_unanswered client.remote_failover
    client.retry_burst workload.remote_share workload.value_size path.web.queue path.health.probe
    path.health.unhealthy path.health.healthy path.proxy.cache path.services.retries
    path.services.retry_budget path.services.breaker path.autoscaler.target path.autoscaler.start_up
    path.queue.attempts path.queue.durable path.queue.idempotent path.bank.reorders path.bank.disk
    """.split(whereSeparator: \.isWhitespace).map(String.init)

  /// The values to try for a setting, of which one should matter.
  private static func values(of setting: SettingDefinition, in settings: Settings) -> [String] {
    if let value = values[setting.path], value != setting.text(in: settings) { return [value] }
    return switch (setting.kind.single, setting.get(settings)) {
    case (.choice(let names), .word(let own)): names.filter { $0 != own }
    case (.flag, .flag(let own)): ["\(!own)"]
    case (.share, .number(let own)): [own < 0.5 ? "0.9" : "0.1"]
    case (.integer(let range), .integer(let own)), (.bytes(let range), .integer(let own)):
      ["\(own > range.lowerBound ? max(range.lowerBound, own / 4) : own + 2)"]
    case (.number(let range), .number(let own)):
      ["\(own > range.lowerBound ? max(range.lowerBound, own / 4) : own + 2)"]
    case (.span, .span(let own)):
      [own > .zero ? "\(SimDuration(nanoseconds: own.nanoseconds / 4))" : "300ms"]
    default: ["constant 7ms"]
    }
  }

  /// Runs six nodes in two data centers through a crash, a partition and some growth.
  private static func eventfulRun(_ settings: Settings) throws -> Simulation {
    let growth: [Action] = [
      .moveShard(shard: nil, group: nil), .join(node: "n7", location: nil, weight: 1),
      .set(path: "storage.n", value: "4"),
    ]
    let plan: [(Double, Action)] =
      [
        (0.5, .slow(host: "n2", factor: 100)), (1, .kill(host: "n1")), (1.5, .partition(.halves)),
        (2, .recover(host: "n2")), (3, .heal(fault: nil)), (5, .restart(host: "n1")),
      ] + growth.map { (6, $0) }
    var simulation = try Simulation(
      ClusterConfiguration(
        name: "test", locations: [.init(name: "east"), .init(name: "west")],
        nodes: (1...6).map { .init(name: "n\($0)", location: $0 <= 3 ? "east" : "west") },
        settings: settings,
        actions: plan.map { TimedAction(at: .zero + .seconds($0), action: $1) }))
    simulation.run(until: .second(8))
    return simulation
  }

  /// Runs ten nodes in two data centers, of which two die and one pauses. The keys don't all fit in the cache.
  private static func simulation(_ settings: Settings) throws -> Simulation {
    var configuration = ClusterConfiguration(
      name: "test", locations: [.init(name: "east"), .init(name: "west")],
      nodes: (1...10).map { .init(name: "n\($0)", location: $0 <= 5 ? "east" : "west") },
      settings: settings)
    configuration.actions = ["n3", "n8"].map {
      TimedAction(at: .second(3), action: .kill(host: $0))
    }
    configuration.actions += [
      TimedAction(at: .second(4), action: .freeze(host: "n1")),
      TimedAction(at: .second(7), action: .thaw(host: "n1")),
    ]
    var simulation = try Simulation(configuration)
    simulation.run(until: .second(14))
    return simulation
  }

  private static func settings(_ changes: String) throws -> Settings {
    var settings = Settings()
    try settings.set("cache.service", to: "constant 5ms")
    for change in "workload.rate=150 cache.capacity=15 cache.ttl=1s \(changes)".split(
      separator: " ")
    {
      let parts = change.split(separator: "=").map(String.init)
      try settings.set(parts[0], to: parts[1])
    }
    return settings
  }

  @Test(arguments: [
    ("membership.", "membership.detector=heartbeat storage.engine=raft"),
    ("membership.", "membership.detector=swim"),
    ("membership.", "membership.detector=swim membership.lifeguard=true"),
    ("membership.", "membership.detector=phi"),
    ("membership.", "membership.detector=phi membership.phi_model=normal"),
    ("cache.", "cache.enabled=false"), ("cache.", "cache.mode=read-through cache.servers=2"),
    ("cache.", "cache.mode=cache-aside"),
    ("cache.", "cache.mode=write-through storage.engine=primary-replica"),
    ("cache.", "cache.mode=write-back"), ("cache.", "cache.mode=write-back cache.dirty_limit=0"),
  ])
  func setting_changesTheRun_orIsReportedAsIgnored(_ section: String, _ changes: String) throws {
    let settings = try Self.settings(changes)
    let baseline = try Self.simulation(settings).stateHash
    for setting in SettingCatalog.all where setting.path.hasPrefix(section) {
      let choices: [String] =
        switch setting.kind {
        case .choice(let names): names
        case .flag: ["true", "false"]
        default: []
        }
      let value = Self.values[setting.path] ?? choices.first { $0 != setting.text(in: settings) }
      var changed = settings
      try changed.set(setting.path, to: try #require(value, "\(setting.path) needs a value"))
      let isSame = try Self.simulation(changed).stateHash == baseline
      #expect(isSame == (setting.ignored(in: changed) != nil), "\(setting.path)")
    }
  }

  /// The sections to try, and the settings under which.
  private static let otherSections = [
    ("storage. ring. network. host. client. workload. path.", ""),
    ("storage.", "storage.read_level=local_quorum storage.write_level=local_quorum"),
    ("storage.", "storage.read_level=each_quorum storage.write_level=one"),
    (
      "storage.",
      "storage.read_level=all storage.write_level=all storage.quorum=sloppy "
        + "storage.anti_entropy=true storage.versions=vector"
    ),
    ("storage. raft. ring.", "storage.engine=raft"),
    ("replication. ring.", "storage.engine=primary-replica"),
    ("replication.", "storage.engine=multi-primary"),
    (
      "replication.",
      "storage.engine=primary-replica replication.mode=sync replication.decider=controllers "
        + "replication.voters=3 replication.reads=any"
    ),
    ("ring.", "ring.scheme=ketama"), ("ring.", "ring.scheme=range"),
    (
      "client. workload.",
      "storage.engine=raft client.routing=direct client.retries=2 workload.query_share=0.2 "
        + "workload.families=true"
    ),
    (
      "path.",
      "path.web.servers=2 path.dns.ttl=1s path.cdn.edges=1 path.proxy.servers=1 "
        + "path.services.count=2 path.queue.consumers=2 path.realtime.mode=polling"
    ),
    (
      "path.bank. path.feed. path.tickets. path.posts.",
      "path.bank.rate=5 path.feed.rate=5 path.tickets.rate=5 path.posts.rate=2"
    ),
  ]

  @Test(arguments: otherSections)
  func otherSetting_changesTheRun_orIsReportedAsIgnored(_ sections: String, _ changes: String)
    throws
  {
    let settings = try Self.settings(
      "workload.rate=100 workload.keys=200 workload.read_share=0.6 cache.enabled=false \(changes)")
    let baseline = try Self.eventfulRun(settings).stateHash
    let prefixes = sections.split(separator: " ").map(String.init)
    for setting in SettingCatalog.all where prefixes.contains(where: setting.path.hasPrefix) {
      let isIgnored = setting.ignored(in: settings) != nil
      guard isIgnored || !Self.dormant.contains(setting.path) else { continue }
      let changesRun = try Self.values(of: setting, in: settings).contains { value in
        var changed = settings
        try changed.set(setting.path, to: value)
        guard changed.engineContradiction == nil else { return false }
        return try Self.eventfulRun(changed).stateHash != baseline
      }
      #expect(changesRun != isIgnored, "\(setting.path)")
    }
  }

  /// Like `dormant`, for the one short plan that all databases get.
  private static let dormantOnDatabases = """
    storage.fill_new_replicas storage.read_write_back storage.quorum membership.phi_window membership.phi_first
    membership.phi_local_pause membership.confirmers membership.dead_after membership.watch_connections ring.bootstrap
    storage.hint_rate cache.policy host.workers host.queue client.pool client.idempotent client.retries client.retry_backoff client.retry_jitter client.retry_budget
    replication.voters replication.step_down replication.max_lag replication.fencing replication.rejoin_diverged
    replication.retry_after replication.fail_back replication.trust_empty_primary
    """.split(whereSeparator: \.isWhitespace).map(String.init)

  @Test(arguments: Depth.sample(NamedCluster.names + ["default", "multi-primary"], quick: 1))
  func everySetting_changesADatabasesRun_orHasItsNote(_ name: String) throws {
    var cluster = try NamedCluster.find(name, folder: nil).configuration
    let (first, second) = (cluster.nodes[0].name, cluster.nodes[1].name)
    let plan: [(Double, Action)] = [
      (0.5, .slow(host: second, factor: 100)), (1, .kill(host: first)), (2, .recover(host: second)),
      (45, .restart(host: first)), (47, .partition(.halves)), (51, .heal(fault: nil)),
    ]
    cluster.actions = plan.map { TimedAction(at: .zero + .seconds($0), action: $1) }
    (cluster.settings.workload.rate, cluster.settings.workload.readShare) = (15, 0.6)
    func hash(_ cluster: ClusterConfiguration) -> String? {
      var run = try? Simulation(cluster)
      run?.run(until: .second(55))
      return run?.stateHash
    }
    let usual = try #require(hash(cluster))
    var wrong: [String] = []
    for setting in SettingCatalog.all where !setting.path.hasPrefix("observe.") {
      let isIgnored = setting.ignored(in: cluster.settings) != nil
      guard isIgnored || !(Self.dormant + Self.dormantOnDatabases).contains(setting.path) else {
        continue
      }
      let variants = Self.values(of: setting, in: cluster.settings).compactMap { value in
        var changed = cluster
        return (try? changed.settings.set(setting.path, to: value)).flatMap { hash(changed) }.map {
          (changed, $0)
        }
      }
      let hasNote = variants.contains {
        Scenario($0.0, product: nil, assumptions: []).ignoredSettings.contains {
          $0.setting.path == setting.path
        }
      }
      let differs = variants.contains { $0.1 != usual }
      if differs ? isIgnored : !isIgnored && !hasNote && !variants.isEmpty {
        wrong.append((differs ? "+" : "") + setting.path)
      }
    }
    #expect(wrong == [], "\(name)")
  }

  @Test(arguments: [
    ("redis-cluster", "storage.n=1", "cluster.shards"),
    ("default", "ring.spread=location", "per data center"),
  ])
  func placement_thatIsGiven_makesItsSettingsIdle(_ name: String, _ change: String, _ why: String)
    throws
  {
    var scenario = try NamedCluster.find(name, folder: nil)
    #expect(scenario.ignoredSettings.isEmpty)
    let parts = change.split(separator: "=").map(String.init)
    try scenario.configuration.settings.set(parts[0], to: parts[1])
    #expect(scenario.ignoredSettings.map { $0.reason.contains(why) } == [true])
  }

  @Test func everySection_isTried_exceptTheOneThatOnlyObserves() {
    let tried = Self.otherSections.flatMap { $0.0.split(separator: " ").map(String.init) }
    let left = SettingCatalog.all.map(\.path).filter { path in
      !(tried + ["cache.", "membership."]).contains(where: path.hasPrefix)
    }
    #expect(!left.isEmpty && left.allSatisfy { $0.hasPrefix("observe.") }, "\(left)")
    #expect(Self.dormant.allSatisfy { SettingCatalog.find($0) != nil })
  }

  @Test func swim_suspectsForWantOfAnAck() throws {
    let log = try Self.simulation(Self.settings("membership.detector=swim")).log
    let lines = (0..<log.count).map { log.latest($0).text }
    #expect(lines.contains { $0.contains(" suspects ") && $0.hasSuffix(": no ack to a ping") })
    #expect(!lines.contains { $0.contains("heartbeat") })
  }
}

import Testing

@testable import ClusterSim

/// Each setting of the failure detector and the cache changes the run, unless it is reported as
/// ignored. Then it doesn't.
@Suite struct SettingEffectTests {
  /// A value for each setting that should matter in the run of `simulation`.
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
    "membership.phi_local_pause": "1ms",
  ]

  /// Runs ten nodes in two data centers, of which two die. The keys don't all fit in the cache.
  private static func simulation(_ settings: Settings) throws -> Simulation {
    var configuration = ClusterConfiguration(
      name: "test", locations: [.init(name: "east"), .init(name: "west")],
      nodes: (1...10).map { .init(name: "n\($0)", location: $0 <= 5 ? "east" : "west") },
      settings: settings)
    configuration.actions = ["n3", "n8"].map {
      TimedAction(at: .second(3), action: .kill(host: $0))
    }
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

  @Test func swim_suspectsForWantOfAnAck() throws {
    let log = try Self.simulation(Self.settings("membership.detector=swim")).log
    let lines = (0..<log.count).map { log.latest($0).text }
    #expect(lines.contains { $0.contains(" suspects ") && $0.hasSuffix(": no ack to a ping") })
    #expect(!lines.contains { $0.contains("heartbeat") })
  }
}

import Testing

@testable import ClusterSim

/// A setting reported as ignored really has no effect: another value gives the same run, to the
/// last bit of the state.
@Suite struct IgnoredSettingTests {
  private static func settings(_ changes: [String]) throws -> Settings {
    var settings = Settings()
    for change in changes {
      let parts = change.split(separator: "=").map(String.init)
      try settings.set(parts[0], to: parts[1])
    }
    return settings
  }

  /// Returns the state hash after four simulated seconds with a kill, a partition, a heal and a
  /// restart.
  private static func hash(_ settings: Settings) throws -> String {
    var configuration = ClusterConfiguration(
      name: "test", locations: [.init(name: "east"), .init(name: "west")],
      nodes: (1...6).map { .init(name: "n\($0)", location: $0 <= 4 ? "east" : "west") },
      settings: settings)
    configuration.settings.workload.rate = 120
    configuration.actions = [
      TimedAction(at: Instant(nanoseconds: 500_000_000), action: .kill(host: "n3")),
      TimedAction(at: Instant(nanoseconds: 900_000_000), action: .partition(.halves)),
      TimedAction(at: Instant(nanoseconds: 1_500_000_000), action: .heal(fault: nil)),
      TimedAction(at: Instant(nanoseconds: 2_000_000_000), action: .restart(host: "n3")),
    ]
    var simulation = try Simulation(configuration)
    simulation.run(until: Instant(nanoseconds: 4_000_000_000))
    return simulation.stateHash
  }

  /// Returns a different valid value for `setting`.
  private static func other(_ setting: SettingDefinition, than settings: Settings) -> String {
    switch (setting.kind.single, setting.get(settings)) {
    case (.integer(let range), .integer(let value)), (.bytes(let range), .integer(let value)):
      value + 1 <= range.upperBound ? "\(value + 1)" : "\(value - 1)"
    case (.number(let range), .number(let value)):
      value * 1.5 <= range.upperBound ? "\(value * 1.5)" : "\(value / 2)"
    case (.share, .number(let value)): value < 0.5 ? "\(value + 0.3)" : "\(value - 0.3)"
    case (.span(let range), .span(let value)):
      value + value <= range.upperBound ? (value + value).description : "1ms"
    case (.flag, .flag(let value)): value ? "false" : "true"
    case (.choice(let names), .word(let value)): names.first { $0 != value } ?? value
    case (.distribution, _): "constant 7ms"
    default: ""
    }
  }

  @Test(
    arguments: Settings.Engine.allCases.map { ["storage.engine=\($0.rawValue)"] } + [
      ["membership.detector=swim", "cache.enabled=false"],
      ["membership.detector=phi", "network.transport=udp", "workload.distribution=uniform"],
      ["storage.read_level=one", "storage.write_level=all", "storage.hints=false"],
    ])
  func setting_saidToBeIgnored_changesNothing(_ changes: [String]) throws {
    let settings = try Self.settings(changes)
    let baseline = try Self.hash(settings)
    var all = settings
    var single: [(path: String, settings: Settings)] = []
    for setting in SettingCatalog.all where setting.ignored(in: settings) != nil {
      var changed = settings
      let other = Self.other(setting, than: settings)
      try changed.set(setting.path, to: other)
      guard changed != settings, changed.engineContradiction == nil else { continue }
      single.append((setting.path, changed))
      try all.set(setting.path, to: other)
    }
    #expect(single.count > 30)
    // Try all at once, and one by one only to find the culprits.
    guard try Self.hash(all) != baseline else { return }
    let wrong = try single.filter { try Self.hash($0.settings) != baseline }.map(\.path)
    #expect(wrong.isEmpty, "\(changes): these do have an effect")
  }

  /// The reverse, for settings that beginners change first: unless reported as ignored, they have
  /// an effect.
  @Test func setting_notIgnored_changesTheRun() throws {
    for (change, paths) in [
      ("storage.engine=leaderless", ["storage.r", "storage.w", "storage.n", "cache.ttl"]),
      ("storage.engine=primary-replica", ["storage.n", "storage.shards", "replication.mode"]),
      ("storage.engine=multi-primary", ["storage.n", "storage.shards", "replication.ship_delay"]),
      ("storage.engine=raft", ["storage.n", "storage.shards", "raft.heartbeat", "raft.reads"]),
      (
        "path.web.servers=2",
        [
          "path.web.service", "path.balancer.policy", "path.health.checks", "path.health.interval",
          "path.health.timeout",
        ]
      ),
    ] {
      let settings = try Self.settings([change])
      let baseline = try Self.hash(settings)
      for path in paths {
        let setting = try #require(SettingCatalog.find(path))
        var changed = settings
        try changed.set(path, to: Self.other(setting, than: settings))
        #expect(setting.ignored(in: settings) == nil)
        let differs = try Self.hash(changed) != baseline
        #expect(differs, "\(change): \(path) does nothing")
      }
    }
  }

  @Test func meaning_ofAnIgnoredSetting_saysSo() throws {
    let raft = try Self.settings(["storage.engine=raft"])
    let w = try #require(SettingCatalog.find("storage.w"))
    #expect(w.meaning(in: raft).hasPrefix("only with leaderless: acknowledgments"))
    #expect(w.meaning(in: Settings()) == w.meaning)
    let start = try #require(SettingCatalog.find("replication.start_up"))
    let replica = try Self.settings(["storage.engine=primary-replica"])
    #expect(start.ignored(in: replica) == "only with replication.failover cold")
    // Every setting of the log-shipping engines names the engine that uses it.
    for setting in SettingCatalog.replication {
      #expect(setting.ignored(in: raft)?.contains("primary") == true)
    }
  }

  /// What an engine says about itself is complete, and names settings that exist.
  @Test func engineRecords_areComplete() throws {
    let engines = Settings.Engine.allCases
    #expect(engines.count > 3 && Set(engines.map(\.rawValue)).count == engines.count)
    for engine in engines where engine != .leaderless {
      let record = try #require(engine.record)
      #expect(Settings.Engine(rawValue: record.name) == engine)
      let texts = [record.title, record.about, record.does]
      #expect(texts.allSatisfy { !$0.isEmpty }, "\(record.name)")
      for path in record.settings {
        let exists = SettingCatalog.all.contains {
          path.hasSuffix(".") ? $0.path.hasPrefix(path) : $0.path == path
        }
        #expect(exists, "\(record.name): \(path)")
      }
    }
  }
}

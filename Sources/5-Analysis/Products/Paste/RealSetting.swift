import ClusterSim
import PastedText
import ScenarioFiles

/// A setting of a real product whose value a scenario assumes, or which a fix may recommend.
struct RealSetting: Sendable {
  /// The failures that a setting bears on, as in `Doubt.verbs`.
  enum Bearing: String {
    case failures = "kill|wipe|freeze|outage|partition|lossy"
    case isolation = "outage|partition|lossy"
    case returns = "restart|recover|thaw|heal"
    case durability = "outage|restart|recover"
    case membership = "add|join|remove|decommission"
  }

  typealias Value = SettingMention.Value

  enum Use: Sendable {
    /// Gives a cluster the value. Returns false if the model can't take it.
    case applied(@Sendable (Value, inout UserCluster) -> Bool)
    /// The value in a cluster, and after each `|` another that means the same. Nil if any value will do.
    case compared(@Sendable (UserCluster) -> String?)
  }

  let names: [String]
  /// The simulator's setting that stands for it, if there is one.
  let path: String?
  let bearing: Bearing
  let use: Use

  private init(_ names: String, _ path: String?, _ bearing: Bearing = .failures, use: Use) {
    self.names = names[...].words.map(String.init)
    (self.path, self.bearing, self.use) = (path, bearing, use)
  }

  private init(
    _ names: String, _ path: String?, _ bearing: Bearing = .failures,
    assumed: @escaping @Sendable (UserCluster) -> String?
  ) {
    self.init(names, path, bearing, use: .compared(assumed))
  }

  /// - Parameter value: nil if it is the value of `path`.
  private init(_ names: String, is value: String?, _ path: String?, _ bearing: Bearing = .failures)
  {
    self.init(names, path, bearing) { value ?? path.flatMap($0.value(of:)) }
  }

  /// A setting that gives one value to each of the simulator's `paths`.
  ///
  /// - Parameter convert: returns that value, or an empty one if nothing changes, or nil if there is none.
  private static func setting(
    _ names: String, _ paths: String, _ bearing: Bearing = .failures,
    _ convert: @escaping @Sendable (Value, UserCluster) -> String?
  ) -> RealSetting {
    let (paths, name) = (paths[...].words.map(String.init), names[...].words[0])
    let use = Use.applied { value, cluster in
      guard let text = convert(value, cluster) else { return false }
      var settings = Settings()
      for path in paths where !text.isEmpty {
        guard (try? settings.set(path, to: text)) != nil else { return false }
        cluster.overrides.append(.init(path: path, value: text, meaning: name + PastedCluster.mark))
      }
      return true
    }
    return RealSetting(names, paths[0], bearing, use: use)
  }

  private static func flag(_ names: String, _ path: String, _ bearing: Bearing = .failures)
    -> RealSetting
  {
    setting(names, path, bearing) { value, _ in value.isOn?.description }
  }

  /// A time in milliseconds, unless it has a unit.
  private static func time(
    _ names: String, _ paths: String, _ bearing: Bearing = .failures,
    _ convert: @escaping @Sendable (SimDuration) -> SimDuration = { $0 }
  ) -> RealSetting {
    setting(names, paths, bearing) { value, _ in value.duration().map(convert)?.description }
  }

  /// A timeout that 0 turns off. The simulated one then stands for the patience of the application.
  private static func timeout(_ names: String, _ paths: String) -> RealSetting {
    setting(names, paths) { value, _ in value.duration().map { $0 == .zero ? "" : $0.description } }
  }

  /// A level that a client chooses, unless the user has named one.
  private static func level(
    _ names: String, _ path: String, _ accesses: ConsistencyChoice.Access...
  ) -> RealSetting {
    let use = Use.applied { value, cluster in
      let name = value == .number(-1) ? "all" : value.description
      if accesses.contains(.read), !cluster.isAnswered(.read) {
        guard let level = ConsistencyChoice.find(name, among: cluster.product.reads) else {
          return false
        }
        cluster.read = level
      }
      if accesses.contains(.write), !cluster.isAnswered(.write) {
        guard let level = ConsistencyChoice.find(name, among: cluster.product.writes) else {
          return false
        }
        cluster.write = level
      }
      return true
    }
    return RealSetting(names, path, use: use)
  }

  private static func patroniTimer(
    _ name: String, _ path: String, _ set: @escaping @Sendable (inout PatroniTimers, Int) -> Void
  ) -> RealSetting {
    let use = Use.applied { value, cluster in
      guard let seconds = value.count(in: 0...300) else { return false }
      set(&cluster.patroniTimers, seconds)
      return true
    }
    return RealSetting(name, path, use: use)
  }

  /// A setting of one member, which is no news if the status output shows such a member.
  private static func member(
    _ names: String, is value: String, _ isUsual: @escaping @Sendable (MemberProperties) -> Bool
  ) -> RealSetting {
    RealSetting(names, nil) { $0.layout.nodes.map(\.properties).allSatisfy(isUsual) ? value : nil }
  }

  static func all(of product: Product) -> [RealSetting] {
    let others: [RealSetting] =
      switch product.id {
      case "cassandra", "scylladb": cassandra
      case "postgresql": patroni + postgres
      case "postgresql-plain": postgres
      case "mongodb": mongodb
      case "kafka": kafka
      case "redis": redis + sentinel
      case "redis-cluster": redis + redisCluster
      case "etcd": etcd
      case "consul": consul
      default: []
      }
    guard let timer = product.timeout, let (name, unit) = timer.setting else { return others }
    let own = RealSetting(name, timer.path) { cluster in
      cluster.failoverTimer.map { "\(Int($0.value.milliseconds / unit.milliseconds))|\($0.value)" }
    }
    return [own] + others
  }

  private static let cassandra: [RealSetting] = [
    .init("replication_factor", "storage.n") { cluster in
      guard case .each(let counts) = cluster.replicas else { return cluster.replicas.description }
      return counts.map { "\($0.value)" }.joined(separator: "|")
    },
    level("consistency consistency_level", "storage.write_level", .read, .write),
    setting("num_tokens", "ring.vnodes") { value, cluster in
      let isShown = cluster.hasTokens || cluster.overrides.contains { $0.path == "ring.vnodes" }
      return isShown ? "" : value.count(in: 1...4096)?.description
    },
    setting("phi_convict_threshold", "membership.phi_threshold") { value, cluster in
      cluster.value(of: "membership.detector") != "phi"
        ? "" : value.isWord ? nil : value.description
    },
    time("failure_detector_timeout_in_ms", "membership.suspect_after") { $0 - .seconds(1) },
    time("write_request_timeout write_request_timeout_in_ms", "storage.timeout"),
    setting("commitlog_sync", "storage.fsync", .durability) { value, _ in
      ["periodic": "false", "batch": "true", "group": "true"][value.description]
    },
    time("commitlog_sync_period commitlog_sync_period_in_ms", "storage.sync_interval", .durability),
    flag("hinted_handoff_enabled", "storage.hints", .returns),
    time("max_hint_window max_hint_window_in_ms", "storage.hint_window", .returns),
  ]

  private static let postgres: [RealSetting] = [
    .init("synchronous_standby_names", "replication.mode") {
      $0.write.isAsynchronous ? "empty|" : nil
    },
    .init("synchronous_commit", "replication.mode") {
      $0.write.isAsynchronous ? nil : "on|remote_write|remote_apply"
    },
    timeout("statement_timeout", "storage.timeout"),
    .init("recovery_min_apply_delay", nil, use: .applied(delayStandby)),
  ]

  /// A configuration doesn't say whose it is. It must be that of the only standby, or of the only one that lags.
  @Sendable private static func delayStandby(by value: Value, in cluster: inout UserCluster) -> Bool
  {
    guard let delay = value.duration(), MemberProperties.lags.contains(delay) else { return false }
    guard delay > .zero else { return true }
    let nodes = cluster.layout.nodes
    let standbys = nodes.indices.filter { $0 != cluster.layout.shards.first?.first ?? 0 }
    let lagging = standbys.filter {
      max(nodes[$0].properties.lag, nodes[$0].properties.replayLag) > .zero
    }
    guard let only = [standbys, lagging].first(where: { $0.count == 1 }) else { return false }
    cluster.layout.nodes[only[0]].properties.replayLag = delay
    return true
  }

  private static let patroni: [RealSetting] = [
    patroniTimer("loop_wait", "replication.in_sync_timeout") { $0.loopWait = $1 },
    patroniTimer("retry_timeout", "replication.step_down") { $0.retryTimeout = $1 },
    .init("maximum_lag_on_failover", is: nil, "replication.max_lag"),
    .init("synchronous_mode", "replication.mode") { $0.write.isAsynchronous ? "off" : "on|quorum" },
    .init("synchronous_mode_strict", "replication.min_in_sync") {
      $0.write.id == "strict" ? "on" : "off"
    },
    .init("synchronous_node_count", "replication.max_in_sync") { cluster in
      cluster.setting("replication.max_in_sync").flatMap { Int($0.value) }.map { "\($0 - 1)" }
    },
    .init("pause", "replication.failover") {
      $0.value(of: "replication.failover") == "manual" ? "on" : "off"
    },
    flag("use_pg_rewind", "replication.rejoin_diverged", .returns),
    .init("failsafe_mode", is: "off", nil, .isolation),
    member("nofailover", is: "false", \.isPromotable),
    member("nosync", is: "false", \.acknowledges),
    member("noloadbalance", is: "false", \.isReadable),
  ]

  private static let mongodb: [RealSetting] = [
    level("w", "replication.mode", .write), timeout("wtimeout wtimeoutMS", "storage.timeout"),
    level("readPreference", "replication.reads", .read),
    .init("retryWrites", is: "true", "client.retries"),
    time("serverSelectionTimeoutMS", "client.timeout client.attempt_timeout"),
  ]

  private static let kafka: [RealSetting] = [
    level("acks request-required-acks", "replication.mode", .write),
    .init("min.insync.replicas", is: nil, "replication.min_in_sync"),
    .init("unclean.leader.election.enable", is: nil, "replication.unclean_election"),
    .init("broker.heartbeat.interval.ms", is: "2000", "replication.lease"),
    // The leader checks twice in that time.
    time("replica.lag.time.max.ms", "replication.in_sync_timeout") { $0 + $0 / 4 },
    time("request.timeout.ms", "client.attempt_timeout storage.timeout"),
    time("delivery.timeout.ms", "client.timeout"),
    setting("flush.messages log.flush.interval.messages", "storage.fsync", .durability) {
      value, _ in
      value == .number(1) ? "true" : value == .number(Double(Int64.max)) ? "false" : nil
    },
  ]

  private static let redis: [RealSetting] = [
    .init("appendonly", "storage.page_cache", .durability) {
      $0.value(of: "storage.page_cache") == "true" ? "yes" : "no"
    },
    setting("appendfsync", "storage.fsync", .durability) { value, cluster in
      cluster.value(of: "storage.page_cache") != "true"
        ? "" : ["always": "true", "everysec": "false"][value.description]
    },
    flag("replica-serve-stale-data slave-serve-stale-data", "replication.serve_stale"),
    .init("min-replicas-to-write min-slaves-to-write", "replication.min_replicas") {
      $0.value(of: "replication.min_replicas") ?? "0"
    },
    setting("min-replicas-max-lag min-slaves-max-lag", "replication.in_sync_timeout") {
      value, cluster in
      cluster.value(of: "replication.min_replicas") == nil
        ? "" : value.count(in: 1...3600).map { "\($0)s" }
    },
  ]

  private static let sentinel: [RealSetting] = [
    .init("sentinels", "replication.voters") { "\($0.sentinelCount)" },
    .init("num-other-sentinels", "replication.voters") { "\($0.sentinelCount - 1)" },
    .init("quorum", "replication.voters") { "\($0.sentinelCount / 2 + 1)" },
    time("failover-timeout", "replication.retry_after", .returns) { $0 * 2 },
    .init("slaves num-slaves", "storage.n") { "\($0.nodeCount - 1)" },
    member("replica-priority slave-priority", is: "100", \.isPromotable),
  ]

  private static let redisCluster: [RealSetting] = [
    flag("cluster-allow-reads-when-down", "replication.reads_when_down"),
    flag("cluster-require-full-coverage", "replication.full_coverage"),
    setting(
      "cluster-replica-validity-factor cluster-slave-validity-factor",
      "replication.replica_validity", .returns
    ) { value, cluster in
      // With 0, a replica is never too stale.
      value.count(in: 0...100).map {
        $0 == 10
          ? "" : $0 == 0 ? "86400s" : "\(cluster.failoverTimer!.value * ($0 + 1) + .seconds(10))"
      }
    },
    member("cluster-replica-no-failover cluster-slave-no-failover", is: "no", \.isPromotable),
  ]

  private static let etcd: [RealSetting] = [
    time("heartbeat-interval", "raft.heartbeat"), flag("pre-vote", "raft.pre_vote"),
    flag("strict-reconfig-check", "raft.strict_reconfig", .membership),
  ]

  private static let consul: [RealSetting] = [
    setting("raft_prevote_disabled", "raft.pre_vote") { value, _ in value.isOn.map { "\(!$0)" } },
    time("rpc_hold_timeout", "client.timeout client.attempt_timeout storage.timeout"),
  ]
}

extension UserCluster {
  fileprivate var sentinelCount: Int { voterCount > 0 ? voterCount : nodeCount }

  /// The settings as far as the simulator reads them.
  private var settings: Settings {
    lines.reduce(into: Settings()) { try? $0.set($1.path, to: $1.value) }
  }

  /// Applies each pasted value that the model has, unless the paste has another one too.
  mutating func applyPastedSettings() {
    for real in RealSetting.all(of: product) {
      guard case .applied(let apply) = real.use,
        let mention = pastedSettings.agreed(on: real.names[0])
      else { continue }
      var changed = self
      changed.pastedSettings.removeAll { $0.name == mention.name }
      guard apply(mention.value, &changed) else { continue }
      if changed.overrides != overrides, changed.settings == settings {
        pastedSettings = changed.pastedSettings
      } else if problem != nil || (try? changed.scenario()) != nil {
        let isUsed = changed.lines != lines || changed.layout != layout
        self = changed
        if isUsed { add(note: mention.note) }
      }
    }
  }

  /// One assumption for each setting to which the paste gives another value than this cluster has.
  var contradictions: [Assumption] {
    RealSetting.all(of: product).compactMap { real in
      let own = pastedSettings.filter { $0.name == real.names[0] }
      guard !own.isEmpty, let (mention, simulated) = contradiction(of: real, among: own) else {
        return nil
      }
      let (name, line) = (mention.name, mention.lineNumber)
      return Assumption(
        "\(name) is simulated as \(simulated), but line \(line) of the paste has another value.",
        setting: real.path,
        value: real.path.map {
          setting($0)?.value ?? SettingCatalog.find($0)!.text(in: Settings())
        },
        doubt: Doubt(
          assuming: "\(name) is \(simulated)", otherwise: "line \(line) of the paste differs",
          verbs: [real.bearing.rawValue]), isContradicted: true)
    }
  }

  private func contradiction(of real: RealSetting, among own: [SettingMention]) -> (
    SettingMention, simulated: String
  )? {
    switch real.use {
    case .applied(let apply):
      let settings = settings
      return own.uniqued(by: \.value.description).last { mention in
        var changed = self
        return !apply(mention.value, &changed) || changed.settings != settings
          || changed.layout != layout
      }.map { ($0, "the default") }
    case .compared(let assumed):
      guard let texts = assumed(self)?.split(separator: "|", omittingEmptySubsequences: false)
      else { return nil }
      let values = texts.map(SettingMention.Value.init)
      // The sentence "Quorum can be reached" gives no value to a setting that takes a number.
      return own.last { mention in
        (mention.isAssignment || !mention.value.isWord || values[0].isWord)
          && !values.contains(where: mention.value.matches)
      }.map { ($0, String(texts[0])) }
    }
  }
}

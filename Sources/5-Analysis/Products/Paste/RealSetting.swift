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

  let names: [String]
  /// The simulator's setting that stands for it, if there is one.
  let path: String?
  let bearing: Bearing
  /// The value in a cluster, and after each `|` another that means the same. Nil if any value will do.
  let assumed: @Sendable (UserCluster) -> String?

  private init(
    _ names: String, _ path: String?, _ bearing: Bearing = .failures,
    assumed: @escaping @Sendable (UserCluster) -> String?
  ) {
    self.names = names[...].words.map(String.init)
    (self.path, self.bearing, self.assumed) = (path, bearing, assumed)
  }

  /// - Parameter value: nil if it is the value of `path`.
  private init(_ names: String, is value: String?, _ path: String?, _ bearing: Bearing = .failures)
  {
    self.init(names, path, bearing) { value ?? path.flatMap($0.value(of:)) }
  }

  /// A setting that a client chooses, unless the user has named the level.
  private static func level(_ names: String, _ path: String) -> RealSetting {
    RealSetting(names, path) { cluster in
      let synonym = ["all": "|-1", "local_one": "|one"][cluster.write.id] ?? ""
      return cluster.isAnswered(.write) ? nil : cluster.write.id + synonym
    }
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
    @Sendable func spelled(_ value: SimDuration) -> String {
      "\(Int(value.milliseconds / unit.milliseconds))|\(value)"
    }
    let companion = timer.companion.map { name, path, offset in
      RealSetting(name, path) { cluster in
        (try? SimDuration.parse(cluster.setting(path)?.value ?? "").get()).map {
          spelled($0 - offset)
        }
      }
    }
    let own = RealSetting(name, timer.path) { $0.failoverTimer.map { spelled($0.value) } }
    return [own, companion].compactMap { $0 } + others
  }

  private static let cassandra: [RealSetting] = [
    .init("replication_factor", "storage.n") { cluster in
      guard case .each(let counts) = cluster.replicas else { return cluster.replicas.description }
      return counts.map { "\($0.value)" }.joined(separator: "|")
    },
    level("consistency consistency_level", "storage.write_level"),
    .init("num_tokens", "ring.vnodes") { cluster in
      let isShown = cluster.hasTokens || cluster.overrides.contains { $0.path == "ring.vnodes" }
      return isShown ? nil : cluster.value(of: "ring.vnodes")
    },
    .init("phi_convict_threshold", is: "8", "membership.phi_threshold"),
    .init("failure_detector_timeout_in_ms", is: "20000", "membership.suspect_after"),
    .init("write_request_timeout write_request_timeout_in_ms", is: "2s|2000", "storage.timeout"),
    .init("commitlog_sync", is: "periodic", "storage.fsync", .durability),
    .init(
      "commitlog_sync_period commitlog_sync_period_in_ms", is: "10s|10000", "storage.sync_interval",
      .durability),
    .init("hinted_handoff_enabled", is: "true", "storage.hints", .returns),
    .init(
      "max_hint_window max_hint_window_in_ms", is: "3h|10800000", "storage.hint_window", .returns),
  ]

  private static let postgres: [RealSetting] = [
    .init("synchronous_standby_names", "replication.mode") {
      $0.write.isAsynchronous ? "empty|" : nil
    },
    .init("synchronous_commit", "replication.mode") {
      $0.write.isAsynchronous ? nil : "on|remote_write|remote_apply"
    },
    .init("statement_timeout", is: "0", "client.timeout"),
  ]

  private static let patroni: [RealSetting] = [
    .init("loop_wait", is: "10", "replication.in_sync_timeout"),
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
    .init("use_pg_rewind", is: "off", "replication.rejoin_diverged", .returns),
    .init("failsafe_mode", is: "off", nil, .isolation),
    member("nofailover", is: "false", \.isPromotable),
    member("nosync", is: "false", \.acknowledges),
  ]

  private static let mongodb: [RealSetting] = [
    level("w", "replication.mode"), .init("wtimeout wtimeoutMS", is: "0", "storage.timeout"),
    .init("readPreference", "replication.reads") { $0.isAnswered(.read) ? nil : $0.read.id },
    .init("retryWrites", is: "true", "client.retries"),
    .init("serverSelectionTimeoutMS", is: "30000", "client.timeout"),
  ]

  private static let kafka: [RealSetting] = [
    level("acks request-required-acks", "replication.mode"),
    .init("min.insync.replicas", is: nil, "replication.min_in_sync"),
    .init("unclean.leader.election.enable", is: nil, "replication.unclean_election"),
    .init("broker.heartbeat.interval.ms", is: "2000", "replication.lease"),
    .init("replica.lag.time.max.ms", is: "30000", "replication.in_sync_timeout"),
    .init("request.timeout.ms", is: "30000", "client.timeout"),
    .init(
      "flush.messages log.flush.interval.messages", is: "unlimited|\(Int64.max)", "storage.fsync",
      .durability),
  ]

  private static let redis: [RealSetting] = [
    .init("appendonly", "storage.page_cache", .durability) {
      $0.value(of: "storage.page_cache") == "true" ? "yes" : "no"
    },
    .init("appendfsync", is: "everysec", "storage.fsync", .durability),
    .init("min-replicas-to-write min-slaves-to-write", "replication.min_replicas") {
      $0.value(of: "replication.min_replicas") ?? "0"
    },
    .init("min-replicas-max-lag min-slaves-max-lag", "replication.in_sync_timeout") {
      $0.value(of: "replication.min_replicas") == nil ? nil : "10"
    },
  ]

  private static let sentinel: [RealSetting] = [
    .init("sentinels", "replication.voters") { "\($0.sentinelCount)" },
    .init("num-other-sentinels", "replication.voters") { "\($0.sentinelCount - 1)" },
    .init("quorum", "replication.voters") { "\($0.sentinelCount / 2 + 1)" },
    .init("slaves num-slaves", "storage.n") { "\($0.nodeCount - 1)" },
    member("replica-priority slave-priority", is: "100", \.isPromotable),
  ]

  private static let redisCluster: [RealSetting] = [
    .init("cluster-require-full-coverage", is: "yes", "replication.full_coverage"),
    .init(
      "cluster-replica-validity-factor cluster-slave-validity-factor", is: "10",
      "replication.replica_validity", .returns),
    member("cluster-replica-no-failover cluster-slave-no-failover", is: "no", \.isPromotable),
  ]

  private static let etcd: [RealSetting] = [
    .init("pre-vote", is: "true", "raft.pre_vote"),
    .init("strict-reconfig-check", is: "true", "raft.strict_reconfig", .membership),
  ]

  private static let consul: [RealSetting] = [
    .init("raft_prevote_disabled", is: "false", "raft.pre_vote"),
    .init("rpc_hold_timeout", is: "7s", "client.timeout"),
  ]
}

extension UserCluster {
  fileprivate var sentinelCount: Int { voterCount > 0 ? voterCount : nodeCount }

  /// One assumption for each setting to which the paste gives another value than this cluster has.
  var contradictions: [Assumption] {
    RealSetting.all(of: product).compactMap { real in
      let own = pastedSettings.filter { $0.name == real.names[0] }
      guard !own.isEmpty, let assumed = real.assumed(self) else { return nil }
      let texts = assumed.split(separator: "|", omittingEmptySubsequences: false)
      let values = texts.map(SettingMention.Value.init)
      // The sentence "Quorum can be reached" gives no value to a setting that takes a number.
      let other = own.last { mention in
        (mention.isAssignment || !mention.value.isWord || values[0].isWord)
          && !values.contains(where: mention.value.matches)
      }
      guard let (name, line) = other.map({ ($0.name, $0.lineNumber) }) else { return nil }
      return Assumption(
        "\(name) is simulated as \(texts[0]), but line \(line) of the paste has another value.",
        setting: real.path,
        value: real.path.map {
          setting($0)?.value ?? SettingCatalog.find($0)!.text(in: Settings())
        },
        doubt: Doubt(
          assuming: "\(name) is \(texts[0])", otherwise: "line \(line) of the paste differs",
          verbs: [real.bearing.rawValue]), isContradicted: true)
    }
  }
}

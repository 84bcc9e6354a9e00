/// A condition that must hold for a setting to have any effect.
private enum SettingRequirement {
  /// Requires the setting at this path to have one of the listed values. The values are compared as
  /// text.
  case setting(String, [String])
  /// Requires the setting at this path to differ from the given value.
  case not(String, String)
  /// Requires a condition on several settings, which the text puts into words.
  case condition(String, @Sendable (Settings) -> Bool)

  func holds(in settings: Settings) -> Bool {
    switch self {
    case .setting(let path, let values):
      values.contains(SettingCatalog.find(path)!.text(in: settings))
    case .not(let path, let value): SettingCatalog.find(path)!.text(in: settings) != value
    case .condition(_, let holds): holds(settings)
    }
  }

  /// The requirement in words, such as `only with replication.failover cold`.
  var text: String {
    switch self {
    case .setting(let path, let values):
      return "only with \(path) \(values.joined(separator: " or "))"
    case .not(let path, let value): return "not with \(path) \(value)"
    case .condition(let text, _): return text
    }
  }
}

// Detects settings that have no effect. Some settings apply only to certain engines or modes, and
// are accepted but ignored with the others.
extension SettingDefinition {
  /// Returns why this setting has no effect in the given configuration, such as `only with raft`.
  /// Returns nil if the setting does have an effect.
  public func ignored(in settings: Settings) -> String? {
    if let reason = settings.storage.engine.ignores(path) { return reason }
    for (paths, requirement) in Self.requirements
    where paths.contains(path) && !requirement.holds(in: settings) {
      return requirement.text
    }
    return nil
  }

  /// Returns the setting's description. If the setting is ignored, the reason comes first.
  public func meaning(in settings: Settings) -> String {
    ignored(in: settings).map { "\($0): \(meaning)" } ?? meaning
  }

  /// Each entry lists setting paths and a condition. Those settings have an effect only if the
  /// condition holds. Order matters, because the user is shown only the first condition that fails.
  private static let requirements: [([String], SettingRequirement)] =
    clusterRequirements
    + TierCatalog.switches.map { first, others in
      (others, .not(first.path, first.text(in: Settings())))
    } + tierRequirements

  private static let tierRequirements: [([String], SettingRequirement)] = [
    (["path.services.serial", "path.services.coherence"], .not("path.services.cpus", "1")),
    (["path.services.retry_budget"], .not("path.services.retries", "0")),
  ]

  private static let clusterRequirements: [([String], SettingRequirement)] = [
    (["storage.merge", "storage.vector_limit"], .setting("storage.versions", ["vector"])),
    (["ring.size"], .setting("ring.scheme", ["ring"])),
    (["ring.ranges", "ring.range_limit"], .setting("ring.scheme", ["range"])),
    (
      ["ring.vnodes", "ring.hash"],
      .condition("only with leaderless and ring.scheme ring, or with several cache.servers") {
        $0.storage.engine == .leaderless && $0.ring.scheme == .ring
          || $0.cache.enabled && $0.cache.servers > 1
      }
    ),
    (
      ["storage.quorum"],
      .condition("not if reads and writes have per-location levels, such as local_quorum") {
        !$0.storage.readLevel.isLocationAware || !$0.storage.writeLevel.isLocationAware
          || $0.storage.sharesFallbacks
      }
    ),
    (["storage.shared_fallbacks"], .setting("storage.quorum", ["sloppy"])),
    (
      ["storage.read_write_back"],
      .condition("not with a per-location level, such as local_quorum") {
        !$0.storage.readLevel.isLocationAware && !$0.storage.writeLevel.isLocationAware
      }
    ),
    (
      ["storage.write_targets"],
      .condition("not with a per-location storage.write_level, such as local_quorum") {
        !$0.storage.writeLevel.isLocationAware
      }
    ),
    (["storage.write_targets"], .not("storage.write_level", "all")),
    (["storage.read_targets"], .not("storage.read_level", "each_quorum")),
    (["storage.read_targets"], .not("storage.read_level", "all")),
    (
      ["replication.ship_delay"],
      .condition("not with replication.mode sync or majority") {
        $0.storage.engine != .primaryReplica || ![.sync, .majority].contains($0.replication.mode)
      }
    ),
    (
      ["workload.fan_out", "workload.query_range", "workload.query_all_groups"],
      .condition("only with a workload.query_share") { $0.workload.queryShare > 0 }
    ),
    (["storage.sync_interval", "storage.page_cache"], .setting("storage.fsync", ["false"])),
    (
      [
        "storage.hint_window", "storage.hint_window_keeps", "storage.hint_limit",
        "storage.hint_rate",
      ],
      .setting("storage.hints", ["true"])
    ),
    (
      ["storage.anti_entropy_interval", "storage.anti_entropy_rate", "storage.tree_depth"],
      .setting("storage.anti_entropy", ["true"])
    ),
    (["storage.r"], .setting("storage.read_level", ["count"])),
    (["storage.w"], .setting("storage.write_level", ["count"])),
    (
      ["replication.semi_sync_timeout", "replication.semi_sync_fallback"],
      .setting("replication.mode", ["semi-sync"])
    ),
    (["replication.semi_sync_timeout"], .setting("replication.semi_sync_fallback", ["true"])),
    (["replication.high_watermark"], .setting("replication.decider", ["controllers"])),
    (["replication.high_watermark"], .setting("replication.mode", ["async"])),
    (
      [
        "replication.voters", "replication.step_down", "replication.full_coverage",
        "replication.min_in_sync", "replication.max_in_sync", "replication.in_sync_timeout",
        "replication.unclean_election", "replication.fetch_timeout", "replication.report_timeout",
      ], .not("replication.decider", "replicas")
    ),
    (
      [
        "replication.voters", "replication.step_down", "replication.full_coverage",
        "replication.fencing",
        "replication.lease",
      ], .not("replication.decider", "nobody")
    ),
    (
      ["replication.min_in_sync", "replication.max_in_sync"],
      .condition("only with replication.mode sync or replication.decider controllers") {
        $0.replication.tracksInSyncSet
      }
    ),
    (
      ["replication.in_sync_timeout"],
      .condition("only with a set of in-sync replicas, or with replication.min_replicas") {
        $0.replication.tracksInSyncSet || $0.replication.minReplicas > 0
      }
    ),
    (["host.sync_service"], .setting("storage.fsync", ["true"])),
    (["replication.min_replicas"], .setting("replication.mode", ["async", "semi-sync"])),
    (
      ["replication.max_lag", "replication.rejoin_diverged"],
      .setting("replication.decider", ["lease-store"])
    ),
    (
      [
        "replication.replica_validity", "replication.trust_empty_primary",
        "replication.reads_when_down",
      ],
      .setting("replication.decider", ["masters"])
    ),
    (["replication.retry_after"], .setting("replication.decider", ["sentinels"])),
    (
      ["replication.serve_stale", "replication.reads_when_down", "replication.nearby_reads"],
      .setting("replication.reads", ["any"])
    ),
    (
      ["raft.forwarding", "client.discovery", "client.pool", "client.max_unanswered"],
      .setting("client.routing", ["direct"])
    ),
    (["replication.start_up"], .setting("replication.failover", ["cold"])),
    (
      [
        "membership.swim_period", "membership.ping_timeout", "membership.indirect",
        "membership.swim_order", "membership.rumor_mult", "membership.suspicion_mult",
        "membership.suspicion_max_mult", "membership.piggyback", "membership.lifeguard",
      ], .setting("membership.detector", ["swim"])
    ),
    (["membership.suspicion_max_mult"], .setting("membership.lifeguard", ["true"])),
    (
      [
        "membership.phi_model", "membership.phi_suspect", "membership.phi_threshold",
        "membership.phi_window", "membership.phi_first", "membership.phi_min_deviation",
        "membership.phi_pause", "membership.phi_local_pause",
      ], .setting("membership.detector", ["phi"])
    ),
    (
      ["membership.phi_min_deviation", "membership.phi_pause"],
      .setting("membership.phi_model", ["normal"])
    ),
    (
      ["membership.suspect_after", "membership.dead_after", "membership.watch_connections"],
      .setting("membership.detector", ["heartbeat"])
    ),
    (
      [
        "membership.gossip_interval", "membership.fanout", "membership.packet",
        "membership.confirmers",
      ], .not("membership.detector", "swim")
    ),
    (
      [
        "cache.policy", "cache.capacity", "cache.ttl", "cache.invalidate", "cache.service",
        "cache.workers", "cache.mode", "cache.ttl_jitter", "cache.coalesce",
        "cache.flush_interval", "cache.dirty_limit", "cache.bound",
      ], .setting("cache.enabled", ["true"])
    ),
    (["cache.bound"], .not("cache.servers", "1")),
    (["cache.coalesce"], .not("cache.mode", "cache-aside")),
    (
      [
        "path.web.workers", "path.web.queue", "path.web.service", "path.web.timeout",
        "path.balancer.policy", "path.health.checks", "path.health.probe", "path.health.interval",
        "path.health.timeout", "path.health.unhealthy", "path.health.healthy",
      ], .not("path.web.servers", "0")
    ),
    (["path.balancer.policy"], .not("path.web.servers", "1")),
    (
      [
        "path.dns.ttl", "path.cdn.edges", "path.proxy.servers", "path.web.sessions",
        "path.services.count", "path.data_centers", "path.queue.writes",
      ], .not("path.web.servers", "0")
    ),
    (
      ["path.queue.rate", "path.queue.service", "path.queue.attempts"],
      .setting("path.queue.writes", ["false"])
    ),
    (["path.queue.write_service"], .setting("path.queue.writes", ["true"])),
    (
      [
        "path.health.probe", "path.health.interval", "path.health.timeout",
        "path.health.unhealthy", "path.health.healthy",
      ], .setting("path.health.checks", ["true"])
    ),
    (["cache.bound"], .not("cache.mode", "write-back")),
    (
      [
        "client.attempt_timeout", "client.retry_backoff", "client.max_backoff",
        "client.retry_jitter",
        "client.retry_budget", "client.retry_burst", "client.idempotent",
      ], .not("client.retries", "0")
    ),
    (["cache.flush_interval", "cache.dirty_limit"], .setting("cache.mode", ["write-back"])),
    (["cache.flush_interval"], .not("cache.dirty_limit", "0")),
    (["workload.zipf_theta"], .setting("workload.distribution", ["zipf"])),
    (
      ["workload.users_share", "workload.orders_share"],
      .setting("workload.families", ["true"])
    ),
    (["workload.hot_share"], .setting("workload.distribution", ["hot"])),
    (
      ["network.retransmit", "network.stream_timeout"], .setting("network.transport", ["tcp"])
    ),
  ]
}

extension Settings.Engine {
  /// Returns a note that this engine ignores the setting, or nil if it uses the setting. The note
  /// is `not with ENGINE` if no other engine ignores the setting. Otherwise it is `only with`
  /// followed by the engines that use the setting.
  fileprivate func ignores(_ path: String) -> String? {
    guard !uses(path) else { return nil }
    let (users, others) = (
      Self.allCases.filter { $0.uses(path) }, Self.allCases.filter { !$0.uses(path) }
    )
    if users.isEmpty { return nil }
    return others.count == 1
      ? "not with \(others[0].rawValue)"
      : "only with \(users.map(\.rawValue).joined(separator: " and "))"
  }

  /// Whether `path` is one of the engine-specific settings that this engine uses.
  func uses(_ path: String) -> Bool {
    func names(_ list: [String]) -> Bool {
      list.contains { $0.hasSuffix(".") ? path.hasPrefix($0) : $0 == path }
    }
    guard let record else { return names(Self.usedWithoutGroups) }
    return names(Self.usedWithGroups) || names(record.settings)
  }

  private static let usedWithGroups = [
    "storage.shards", "storage.sharding", "storage.shard_copy_rate", "storage.shard_move_timeout",
    "storage.clone_rate", "workload.query_all_groups",
  ]
  private static let usedWithoutGroups = [
    "storage.r", "storage.w", "storage.quorum", "storage.read_targets", "storage.write_targets",
    "storage.read_write_back", "storage.read_level", "storage.write_level", "storage.read_repair",
    "storage.hints", "storage.hint_window", "storage.hint_limit", "storage.hint_rate",
    "storage.anti_entropy", "storage.anti_entropy_interval", "storage.anti_entropy_rate",
    "storage.tree_depth", "storage.versions", "storage.merge", "storage.vector_limit",
    "storage.fsync", "storage.sync_interval", "storage.page_cache", "ring.move_rate",
    "storage.blocking_read_repair", "storage.partial_quorum", "storage.client_timestamps",
    "ring.size", "ring.hash", "ring.bootstrap", "ring.scheme", "ring.ranges", "ring.range_limit",
    "storage.fill_new_replicas", "storage.hint_window_keeps", "storage.shared_fallbacks",
    "storage.relay_writes", "network.replica_delays",
  ]
}

extension Settings {
  /// An explanation of why these settings are incompatible with the storage engine, or nil if they
  /// are compatible.
  var engineContradiction: String? {
    if let problem = shardContradiction { return problem }
    if storage.versions == .vector, !storage.engine.uses("storage.versions") {
      let users = Engine.allCases.filter { $0.uses("storage.versions") }.map(\.rawValue)
      return "vector clocks (storage.versions) need storage.engine to be "
        + "\(users.joined(separator: " or "))"
    }
    if storage.versions == .vector, tiers.queue.writes {
      return "path.queue.writes needs storage.versions to be last-write-wins"
    }
    return storage.engine != .leaderless && cache.mode == .writeBack
      ? "a write-back cache (cache.mode) needs storage.engine to be leaderless" : nil
  }
}

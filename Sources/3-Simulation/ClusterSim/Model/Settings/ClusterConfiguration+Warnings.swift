/// Warnings about combinations of settings that are valid but probably unintended. Such
/// combinations are still accepted, because the user may want to demonstrate what goes wrong.
extension ClusterConfiguration {
  /// The warnings for this configuration. Each comes with the paths of the settings involved.
  public var warnings: [(paths: [String], text: String)] {
    var warnings: [(paths: [String], text: String)] = []
    func warn(_ paths: [String], _ text: String) { warnings.append((paths, text)) }
    let (storage, workload, membership) = (settings.storage, settings.workload, settings.membership)
    if storage.n > nodes.count {
      warn(
        ["storage.n"],
        "storage.n is \(storage.n), but there are only \(nodes.count) nodes: every key has only "
          + "\(nodes.count) replicas, although quorum sizes still assume N=\(storage.n)")
    }
    let replicas = min(storage.n, nodes.count)
    warnings += settings.obstacles(
      replicas: replicas...replicas, nodes: nodes.map(\.location),
      dataCenters: locations.map(\.name))
    let minInSync = settings.replication.minInSync
    if storage.engine == .primaryReplica, settings.replication.decider == .controllers,
      minInSync > storage.n
    {
      warn(
        ["replication.min_in_sync", "storage.n"],
        "replication.min_in_sync is \(minInSync), but the replication factor is \(storage.n): it "
          + "counts as \(storage.n), as in current Kafka; older versions reject every write with "
          + "acks=all")
    }
    if storage.engine == .primaryReplica, settings.replication.mode == .sync,
      let node = nodes.first(where: { $0.properties.acknowledges && $0.properties.lag > .zero })
    {
      warn(
        ["replication.mode"],
        "replication.mode is sync, so a write may wait for \(node.name), which lags by "
          + "\(node.properties.lag.roughly); give it `acknowledges: false`")
    }
    if let size = settings.ringScale.size, size < nodes.count {
      warn(
        ["ring.size"],
        "ring.size is \(size), but there are \(nodes.count) nodes: some own no position; set it to "
          + "at least \(nodes.count)")
    }
    if hasTokens, !hasGivenRing {
      warn(
        ["storage.engine"], "storage.engine \(storage.engine.rawValue) ignores the nodes' tokens")
    }
    if let name = nodesWithIgnoredProperties.first {
      warn(
        ["storage.engine"],
        "storage.engine \(storage.engine.rawValue) ignores what cluster.members says about \(name)")
    }
    let addsCache = actions.contains {
      if case .add(.cache, _, _) = $0.action { true } else { false }
    }
    if settings.cache.enabled, settings.cache.servers > 1 || addsCache,
      settings.ring.scheme != .ring
    {
      warn(
        ["ring.scheme", "cache.servers"],
        "ring.scheme doesn't place keys on cache servers, which always use consistent hashing; "
          + "`clustertop ring --scheme` shows how many keys another scheme moves")
    }
    var usual = Settings()
    usual.membership.suspectAfter = defaultSuspectAfter
    if !settings.actsOnGossip, membership != usual.membership {
      warn(
        SettingCatalog.all.map(\.path).filter { $0.hasPrefix("membership.") },
        "the membership settings have no effect on this cluster's failover, which has timers of its own; "
          + "gossip only helps a node to forward a request")
    }
    if workload.valueSize != Settings().workload.valueSize, settings.tiers.proxy.servers == 0 {
      warn(
        ["workload.value_size"],
        "workload.value_size changes no request's latency; it counts only where data is copied in bulk"
      )
    }
    if workload.families, workload.usersShare + workload.ordersShare > 1 {
      warn(
        ["workload.users_share", "workload.orders_share"],
        "workload.users_share and workload.orders_share add up to more than 100%: they are "
          + "scaled down to 100%, and product keys get no requests")
    }
    if membership.detector == .heartbeat, nodes.count > 1,
      membership.suspectAfter < neededSuspectAfter
    {
      warn(
        [
          "membership.suspect_after", "membership.detector", "membership.fanout",
          "membership.gossip_interval", "membership.packet",
        ],
        "membership.suspect_after is \(membership.suspectAfter): with \(nodes.count) nodes, "
          + "healthy nodes will sometimes be suspected; set it to at least "
          + "\(neededSuspectAfter)")
    }
    // At a phi of 1, the exponential model waits for 2.3 mean gaps between heartbeats.
    let phis = [
      ("membership.phi_suspect", membership.phiSuspect),
      ("membership.phi_threshold", membership.phiThreshold),
    ]
    if membership.detector == .phi, membership.phiModel == .exponential, nodes.count > 1,
      let (path, _) = phis.first(where: { $0.1 < 1 })
    {
      warn(
        [path, "membership.detector", "membership.phi_model"],
        "\(path) is below 1, which allows a silence of at most about two heartbeats: "
          + "healthy nodes may be suspected")
    }
    return warnings
  }
}

import ClusterSim

/// A setting in which a cluster may differ from a trial on real servers, and still be measured.
struct HarmlessSetting: Sendable {
  /// One that ends in a dot stands for a whole section.
  let paths: [String]
  var isWithinBounds: @Sendable (ClusterConfiguration, Product) -> Bool = { _, _ in true }

  static let all: [HarmlessSetting] = [
    // These decide what is recorded, not what happens.
    .init(paths: ["observe."]),
    // A failover doesn't depend on which keys the clients ask for.
    .init(paths: [
      "workload.keys", "workload.distribution", "workload.zipf_theta", "workload.read_share",
    ]),
    // Nor does it depend on their rate, while that is far below the capacity of one node.
    .init(paths: ["workload.rate"]) { cluster, _ in cluster.settings.workload.rate <= 5000 },
    // The trials had too few nodes for a choice of where replicas go.
    .init(paths: ["ring.spread"]),
    // A short lag changes only the number of writes that a failover loses.
    .init(paths: ["replication.ship_delay"]) { cluster, _ in
      cluster.settings.replication.shipDelay <= .seconds(1)
    },
    // It matters only after a heal, and the entries about those need it.
    .init(paths: ["replication.connection_timeout"]),
    // A distance on Earth that is short beside the failover timer hardly changes how long that takes.
    .init(paths: ["network.between"]) { cluster, product in
      let limit = product.timeout.map { $0.defaultValue / 10 } ?? .seconds(1)
      return cluster.longestRoundTrip <= min(limit, .milliseconds(300))
    },
    .init(paths: ["network.between_jitter"]) { cluster, _ in
      cluster.settings.network.betweenJitter.mean <= Settings().network.betweenJitter.mean
    },
  ]
}

// Finds the settings of a cluster that a trial or a document doesn't cover.
extension Product {
  /// The settings of a new file for each product, by its ID.
  private static let newSettings: [String: Settings] = all.reduce(into: [:]) { all, product in
    var (cluster, settings) = (UserCluster(), Settings())
    cluster.product = product
    cluster.locations = [.init("here", 3)]
    for line in cluster.lines { try! settings.set(line.path, to: line.value) }
    all[product.id] = settings
  }

  /// A `ClusterScope` judges these, whichever way a file spells them.
  private static let scopePaths = [
    "storage.n", "storage.shards", "replication.voters", "storage.r", "storage.w",
    "storage.read_level", "storage.write_level",
  ]

  /// The sections that describe the database, rather than its clients, machines and distances.
  private static let databasePaths = [
    "storage.", "raft.", "replication.", "membership.", "ring.", "client.routing",
    "client.discovery", "network.loss",
  ]

  /// No product's documentation depends on these.
  private static let openPaths = [
    "ring.vnodes", "ring.hash", "ring.spread", "storage.timeout", "replication.ship_delay",
    "raft.start_with_leader",
  ]

  /// The settings that have an effect on the cluster, and other values than in `reference`.
  private func differences(of cluster: ClusterConfiguration, from reference: Settings)
    -> [SettingDefinition]
  {
    let settings = cluster.settings
    return SettingCatalog.all.filter {
      $0.get(settings) != $0.get(reference) && !$0.isAmong(Self.scopePaths)
        && $0.ignored(in: settings) == nil
        && (settings.actsOnGossip || !$0.isAmong(["membership."]))
    }
  }

  /// The first setting in which the cluster differs from a trial, apart from the harmless ones.
  func untriedSetting(of cluster: ClusterConfiguration, trial: ClusterScope) -> SettingDefinition? {
    var tried = Self.newSettings[id]!
    let chosen = trial.levels.flatMap { access, ids in levels(access).filter { $0.id == ids[0] } }
    for (path, value) in chosen.flatMap(\.settings) + trial.settings {
      try! tried.set(path, to: value)
    }
    return differences(of: cluster, from: tried).first { setting in
      !HarmlessSetting.all.contains {
        setting.isAmong($0.paths) && $0.isWithinBounds(cluster, self)
      }
    }
  }

  /// The first setting in which the cluster's database is not the product as it can be configured.
  func undocumentedSetting(of cluster: ClusterConfiguration) -> SettingDefinition? {
    let (settings, replication) = (cluster.settings, cluster.settings.replication)
    // No timer of a product lets a primary serve beyond its lease.
    let isTimerSound = !replication.fencing || replication.stepDown <= replication.lease
    let ownLevels = [ConsistencyChoice.Access.read, .write].filter { access in
      levels(access).contains { $0.isUsed(access, in: settings) }
    }
    // A setting that some entry needs matters only for the events of that entry.
    var choices = Self.openPaths + tunable + knowledge.flatMap(\.needs)
    choices += terms.keys.map { String($0.prefix { $0 != "=" }) }
    choices += ownLevels.flatMap(levels).flatMap(\.settings).map(\.path)
    // A paused Patroni neither fails over nor steps down.
    if decider == .leaseStore, !replication.failsOverByItself { choices += ["replication.fencing"] }
    if isTimerSound { choices += timeout?.paths ?? [] }
    return differences(of: cluster, from: Self.newSettings[id]!).first {
      $0.isAmong(Self.databasePaths) && !$0.isAmong(choices)
    }
  }
}

extension SettingDefinition {
  /// Whether one of `paths` is the setting's, or that of its section with a final dot.
  func isAmong(_ paths: [String]) -> Bool {
    paths.contains { $0.last == "." ? path.hasPrefix($0) : $0 == path }
  }
}

extension ClusterConfiguration {
  /// The round trip between the two data centers that are furthest apart, or zero if there is only one.
  var longestRoundTrip: SimDuration {
    let (network, count) = (settings.network, locations.count)
    let usesDefault = network.pairs.count < count * (count - 1) / 2
    return ((network.pairs.map(\.value) + (usesDefault ? [network.between] : [])).max() ?? .zero)
      * 2
  }
}

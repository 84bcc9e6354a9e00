import ClusterSim

/// The clusters that an entry of `known` is about, such as `nodes=2 voters=1+ write=sync`.
struct ClusterScope: Sendable {
  /// The numbers that make up the shape of a cluster.
  private enum Count: String {
    case nodes, shards, sites
    /// The replication factor, or 0 if the shards differ in it.
    case replicas
    /// The voters on hosts of their own.
    case voters
    /// The members that lag, have no vote or must not be promoted.
    case exceptions
    /// 1 if no failover happens by itself, as while Patroni is paused, and otherwise 0.
    case paused

    func value(in cluster: ClusterConfiguration) -> Int {
      switch self {
      case .nodes: cluster.nodes.count
      case .replicas:
        cluster.shards.allSatisfy { $0.count == cluster.settings.storage.n }
          ? cluster.settings.storage.n : 0
      case .shards:
        cluster.settings.storage.engine == .leaderless ? 1 : cluster.settings.storage.shards
      case .sites: Set(cluster.nodes.map(\.location)).count
      case .voters: cluster.voters.count
      case .exceptions: cluster.nodes.count { !$0.properties.isOrdinary }
      case .paused: cluster.settings.replication.failsOverByItself ? 0 : 1
      }
    }
  }

  private var counts: [Count: ClosedRange<Int>] = [:]
  /// The IDs of the levels. Where none is given, any of the product's own is meant.
  private(set) var levels: [ConsistencyChoice.Access: [String]] = [:]
  /// The settings in which a trial differed from a new file.
  private(set) var settings: [(path: String, value: String)] = []
  /// The settings that a cluster must have, in an entry that is no trial.
  private var required: [(setting: SettingDefinition, value: String)] = []

  /// Returns nil if a word is invalid.
  ///
  /// - Parameter isTrial: Whether a count that is left out has its plainest value, instead of any.
  init?(_ text: String, isTrial: Bool) {
    for word in text[...].words where word != "any" {
      let sides = word.split(separator: "=").map(String.init)
      guard sides.count == 2 else { return nil }
      let (name, value) = (sides[0], sides[1])
      if let count = Count(rawValue: name), let least = Int(value.prefix { $0 != "+" }) {
        counts[count] = least...(value.last == "+" ? .max : least)
      } else if let access = ConsistencyChoice.Access(rawValue: name) {
        levels[access] = value.split(separator: "|").map(String.init)
      } else if isTrial, SettingCatalog.find(name) != nil {
        settings.append((name, value))
      } else if let setting = SettingCatalog.find(name) {
        required.append((setting, value))
      } else {
        return nil
      }
    }
    guard isTrial else { return }
    guard let nodes = counts[.nodes] else { return nil }
    counts.merge([.replicas: nodes, .shards: 1...1, .voters: 0...0, .exceptions: 0...0]) { own, _ in
      own
    }
  }

  /// Whether a cluster of the product has this shape, these levels and these settings.
  func contains(_ cluster: ClusterConfiguration, of product: Product) -> Bool {
    counts.allSatisfy { $1.contains($0.value(in: cluster)) }
      && required.allSatisfy { $0.text(in: cluster.settings) == $1 }
      && levels.allSatisfy { access, ids in
        product.levels(access).contains {
          ids.contains($0.id) && $0.isUsed(access, in: cluster.settings)
        }
      }
  }
}

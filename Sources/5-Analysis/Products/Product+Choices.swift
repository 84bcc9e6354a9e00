import ClusterSim
import Formatting
import ScenarioFiles

// Says which of the simulator's settings and values a real product has.
extension Product {
  /// The product with this ID if it fits the settings, or else the only one whose failovers are decided
  /// as in them.
  public init?(named id: String?, _ settings: Settings) {
    let alike = Self.all.filter {
      $0.engine == settings.storage.engine
        && ($0.engine != .primaryReplica || $0.decider == settings.replication.decider)
    }
    let isDistinctive = settings.storage.engine == .primaryReplica && alike.count == 1
    guard let found = alike.first(where: { $0 == id.flatMap(Self.find) || isDistinctive }) else {
      return nil
    }
    self = found
  }

  /// What the product's operator writes to give a setting this value, such as `min.insync.replicas 1`.
  func term(for path: String, _ value: String) -> String? {
    terms["\(path)=\(value)"] ?? terms[path].map { "\($0) \(value)" }
  }

  func term(ofWrite level: ConsistencyChoice) -> String { terms["write.\(level.id)"] ?? level.id }

  /// The other usual mode of replication: a level that waits for replicas if `level` doesn't, or the
  /// other way around.
  func doubt(ofWrite level: ConsistencyChoice) -> Doubt? {
    guard engine == .primaryReplica,
      let other = writes.first(where: { $0.isAsynchronous != level.isAsynchronous })
    else { return nil }
    let lag =
      other.isAsynchronous ? [(UserCluster.assumedLag.path, UserCluster.assumedLag.value)] : []
    return Doubt(
      assuming: term(ofWrite: level), otherwise: "with \(term(ofWrite: other))",
      changes: other.settings.map { "\($0.path)=\($0.value)" } + lag.map { "\($0.0)=\($0.1)" })
  }

  /// The settings that turn a cluster of this product into one of `other`, on the same ring.
  func changes(into other: Product) -> [String] {
    let voters = other.voters.map { ["replication.voters=\($0.defaultCount)"] } ?? []
    return (settings + other.settings).map(\.path).uniqued.compactMap { path -> String? in
      let value = other.setting(path)?.value ?? SettingCatalog.find(path)!.text(in: Settings())
      return value == setting(path)?.value || path.hasPrefix("ring.") ? nil : "\(path)=\(value)"
    } + voters
  }

  /// Whether the product's operator has a choice like this setting's.
  public func offersChoice(of path: String) -> Bool {
    // An entry without sources stands for a kind of database, not for a product.
    guard !sources.isEmpty else { return true }
    return switch path {
    case "membership.detector", "membership.fanout", "ring.scheme": false
    case "ring.vnodes": setting(path) != nil
    case "storage.versions": term(for: path, "vector") != nil
    default: true
    }
  }

  /// What the product calls these reads, or nil if it has none like them.
  public func name(ofReads kind: Settings.RaftReads) -> String? {
    let setting = (path: "raft.reads", value: kind.rawValue)
    return choices().usual.option(madeBy: [.set(path: setting.path, value: setting.value)])?.name
      ?? reads.first { $0.settings.contains { $0 == setting } }.map { $0.id + " reads" }
  }

  /// The product's distinct levels for writes, with all the settings that switch to each from another.
  public var writeLevels: [(name: String, settings: [(path: String, value: String)])] {
    var levels: [(name: String, settings: [(path: String, value: String)])] = []
    for level in writes {
      let own = settings(switchingTo: level)
      guard !levels.contains(where: { $0.settings.elementsEqual(own, by: ==) }) else { continue }
      // A term such as `acks=all` is the level's usual name. A longer one is a setting.
      let term = terms["write." + level.id].flatMap {
        $0.hasSuffix(level.id) && $0.count <= 12 ? $0 : nil
      }
      levels.append((term ?? level.id, own))
    }
    return levels
  }

  /// The settings of a write level, with the usual values of those that a level of its mode changes.
  func settings(switchingTo level: ConsistencyChoice) -> [(path: String, value: String)] {
    func mode(_ level: ConsistencyChoice) -> String? { level.settings.first?.value }
    var own = level.settings
    for (path, _) in writes.filter({ mode($0) == mode(level) }).flatMap(\.settings)
    where !own.contains(where: { $0.path == path }) {
      own.append((path, setting(path)?.value ?? SettingCatalog.find(path)!.text(in: Settings())))
    }
    return own
  }
}

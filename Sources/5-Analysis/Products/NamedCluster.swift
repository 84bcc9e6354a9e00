import ClusterSim
import FileFormats
import ScenarioFiles

/// Finds the cluster that a name stands for: a scenario, or else a product or an engine.
public enum NamedCluster {
  /// The engines whose names open the opening cluster with that engine.
  public static let engines: [Settings.Engine] = [.raft, .primaryReplica]

  /// The names that open a cluster for which there is no file, without their aliases.
  public static var names: [String] { Product.all.map(\.id) + engines.map(\.rawValue) }

  /// Looks for a scenario as `Catalog.find` does, and then among `names` and their aliases.
  public static func find(_ name: String, folder: String? = Catalog.configurationFolder())
    throws(ScenarioError) -> Scenario
  {
    if let scenario = try Catalog.lookUp(name, folder: folder) { return scenario }
    if let scenario = try generated(name) { return scenario }
    let known = Catalog.allNames + names + Product.all.flatMap(\.aliases)
    throw ScenarioError(
      unknown: name,
      message: Nearest.message(
        "scenario", Sanitized.line(name), among: known, otherwise: advice(for: name, known)))
  }

  /// The typical cluster of a product, or the opening cluster with another engine.
  public static func generated(_ name: String) throws(ScenarioError) -> Scenario? {
    guard let engine = engines.first(where: { $0.rawValue == name.lowercased() }) else {
      return try Product.find(name)?.typicalCluster.scenario()
    }
    var scenario = try Catalog.find("default", folder: nil)
    scenario.configuration = scenario.configuration.using(engine)
    scenario.name = engine.rawValue
    scenario.configuration.name = engine.rawValue
    scenario.about = "The eight nodes of the opening cluster. \(engine.record?.about ?? "")"
    return scenario
  }

  /// For a word that is no typo of one name: the names that contain it or begin it, or else a few.
  private static func advice(for name: String, _ known: [String]) -> String {
    let word = name.lowercased()
    let related = known.filter { word.count > 2 && ($0.contains(word) || word.hasPrefix($0)) }
    guard related.isEmpty else { return "closest: " + related.prefix(5).joined(separator: ", ") }
    return "try a database, such as postgres, redis or etcd, or see `clustertop scenarios`"
  }
}

extension ClusterConfiguration {
  /// This cluster with another engine, as the list of clusters offers it. Primary and replicas gets
  /// one shard, and so one primary, with replicas in every data center, unless the cluster has chosen
  /// its shards. That primary does the work of all nodes, so the machines get up to four times as many
  /// workers.
  public func using(_ engine: Settings.Engine) -> ClusterConfiguration {
    var changed = self
    changed.settings.storage.engine = engine
    if changed.shardProblem != nil { changed.shards = [] }
    if engine == .primaryReplica, settings.storage.engine != engine, shards.isEmpty,
      settings.storage.shards == Settings().storage.shards
    {
      changed.settings.storage.shards = 1
      if locations.count > 1 { changed.settings.ring.spread = .location }
      let workers = settings.host.workers
      changed.settings.host.workers = max(workers, min(256, workers * min(4, nodes.count)))
    }
    return changed
  }
}

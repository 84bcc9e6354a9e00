import ClusterSim
import ScenarioFiles

extension Product {
  /// The fields `layout`, `choice` and `write_choice` of a product.
  struct TypicalCluster: Sendable {
    /// The answers to the questions of `new`, in the syntax of its options.
    fileprivate let nodes: String
    fileprivate let replicas: String?
    fileprivate let shards: String?
    fileprivate let ping: String?
    fileprivate var choice: CAPChoice?
    /// The choice without replicas in each of several data centers, if it is another.
    fileprivate var oneSiteChoice: CAPChoice?
    fileprivate var writeChoice: CAPChoice?

    init(_ product: YAMLFields) throws(ScenarioError) {
      func line(_ node: YAMLNode) throws(ScenarioError) -> String { try node.line(limit: 200) }
      let answers = try product.require("layout").fields(
        "a layout", known: ["nodes", "replicas", "shards", "between"])
      nodes = try line(answers.require("nodes"))
      replicas = try answers["replicas"].map(line)
      shards = try answers["shards"].map(line)
      ping = try answers["between"].map(line)
      func option(_ node: YAMLNode, note: String? = nil, isCP: Bool = false) throws(ScenarioError)
        -> CAPChoice.Option
      {
        let parts = try line(node).split(separator: "; ").map(String.init)
        guard parts.count == 2 else { throw node.fail("expected a name, '; ' and settings") }
        return .init(
          parts[0], ConsistencyChoice(parts[0], parts[1]).settings, note: note, isCP: isCP)
      }
      if let sets = try product["write_choice"]?.fields("a choice", known: ["strict", "available"])
      {
        writeChoice = try .between(
          strict: option(sets.require("strict")), available: option(sets.require("available")))
        if product["choice"] == nil { return }
      }
      let choice = try product.require("choice")
      guard case .mapping = choice.content else {
        self.choice = .lacking(reason: try line(choice))
        return
      }
      let sets = try choice.fields(
        "a choice", known: ["strict", "available", "one_site", "note", "cp"])
      let strict = try option(sets.require("strict"), isCP: sets["cp"].map(line) == "strict")
      let available = try option(sets.require("available"), note: sets["note"].map(line))
      self.choice = .between(strict: strict, available: available)
      if let node = sets["one_site"] {
        oneSiteChoice = .between(strict: strict, available: try option(node))
      }
    }
  }

  /// What the product lets its users choose under a partition.
  public func choices(hasLocalReplicas: Bool = true) -> ProductChoices {
    let usual = (hasLocalReplicas ? nil : typical.oneSiteChoice) ?? typical.choice
    return ProductChoices(usual: usual ?? typical.writeChoice!, aboutWrites: typical.writeChoice)
  }

  /// A small cluster with clients on both sides of a partition, which starts with the strict `choice`.
  public var typicalCluster: UserCluster {
    cluster(nodes: typical.nodes, replicas: typical.replicas, ping: typical.ping)
  }

  /// Whether `DatabaseComparison` can give it one leader and two replicas.
  public var fitsComparison: Bool { decider != .masters }

  private static let comparedSites = "east=1,west=2"

  /// Whether its name opens the cluster that `DatabaseComparison` runs.
  public var opensAsCompared: Bool { typical.nodes == Self.comparedSites && typical.ping == nil }

  var comparedCluster: UserCluster? {
    let sites = Self.comparedSites
    return fitsComparison
      ? cluster(nodes: sites, replicas: typical.replicas == nil ? nil : sites, ping: nil) : nil
  }

  /// The options of the choice that applies when the leader is on the small side of a partition. `own` is
  /// the one with which its name opens it.
  public var comparedOptions: (own: CAPChoice.Option, other: CAPChoice.Option)? {
    guard case .between(let strict, let available) = typical.writeChoice ?? choices().usual else {
      return nil
    }
    let lines = typicalCluster.lines
    let isStrict = lines.contains { ($0.path, $0.value) == strict.settings[0] }
    return isStrict ? (strict, available) : (available, strict)
  }

  private func cluster(nodes: String, replicas: String?, ping: String?) -> UserCluster {
    var cluster = UserCluster()
    cluster.name = id
    // A test opens the cluster of every product.
    try! cluster.apply(product: id)
    try! cluster.apply(nodes: nodes)
    if let replicas { try! cluster.apply(replicas: replicas) }
    if let shards = typical.shards { try! cluster.apply(shards: shards) }
    if let ping { try! cluster.apply(ping: ping) }
    if let strict = typical.choice?.options.first {
      cluster.overrides += strict.settings.map { .init(path: $0, value: $1, meaning: strict.name) }
    }
    return cluster
  }

  /// All products, in the order of the menus.
  public static let listed = Kind.allCases.flatMap(\.products)

  /// What a menu calls the product. An entry without sources stands for a kind of database.
  public var title: String { sources.isEmpty ? kind.title : name }
}

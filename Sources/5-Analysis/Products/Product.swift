import ClusterSim
import Formatting
import ScenarioFiles

/// A database product, with its default settings and the storage engine that models it.
public struct Product: Equatable, Sendable {
  /// The product's name, as given to the option `--kind`.
  public let id: String
  public let name: String
  public let kind: Kind
  public let aliases: [String]
  /// The command that lists the product's nodes and their locations.
  public let nodesFrom: String
  /// The driver that its settings for clients stand for.
  let client: String?
  /// The name of what `client.timeout` stands for, if that is not the driver's timeout.
  let clientTimeout: String?
  /// Where the user can look up the replication factor in this product. Nil if every node stores
  /// all keys.
  private let replicasSource: String?
  /// How a ring with racks places a key's replicas.
  let rackSpread: Spread
  /// The product's name for its voters, and how many it has by default. Voters take part in
  /// failovers but store no data. Nil if the product has none.
  public let voters: Voters?
  /// The timer after which a primary is declared dead. Nil if the product never fails over.
  @Indirect private(set) var timeout: FailoverTimer?
  /// The product's consistency levels for reads and for writes. The first level in each list is the
  /// default.
  public private(set) var reads: [ConsistencyChoice] = []
  public private(set) var writes: [ConsistencyChoice] = []
  /// The cluster that the product's name opens, and its choice under a partition.
  @Indirect private(set) var typical: TypicalCluster
  /// Where the product's defaults are documented.
  let sources: [String]
  /// What we know of the real product. The first entry that vouches for a series of events counts,
  /// and a series for which none does is generic.
  let knowledge: [Knowledge]
  /// A description of how the real product differs from the simulator's model of it.
  public let differences: String
  let settings: [Setting]
  /// The notes on those of `settings` that are not the product's defaults, or only stand in for them.
  let assumptions: [Assumption]
  /// The product's names for the settings that a fix may change, by `PATH` or `PATH=VALUE`, and for its
  /// write levels, as `write.ID`.
  let terms: [String: String]
  /// The paths of further settings that the product lets its operator choose.
  let tunable: [String]

  public struct Voters: Equatable, Sendable {
    public let name: String
    let defaultCount: Int
  }

  struct Setting: Equatable, Sendable {
    let path: String
    let value: String
    /// A note for the user. It gives the product's own name for the setting, or the reason for the
    /// value.
    let meaning: String
  }

  /// The kinds of database. The user picks one when describing their own cluster.
  public enum Kind: String, CaseIterable, Sendable {
    case leaderless, primary, raft
    case multiPrimary = "multi-primary"

    public var title: String {
      switch self {
      case .leaderless: "Leaderless"
      case .primary: "Primary and replicas"
      case .raft: "Raft"
      case .multiPrimary: "Multi-primary"
      }
    }

    /// The products of this kind. A variant, such as `redis-cluster`, follows the one that it varies.
    public var products: [Product] {
      let all = Product.all.filter { $0.kind == self }
      func family(_ product: Product) -> Substring { product.id.prefix { $0 != "-" } }
      return all.map(family).uniqued.flatMap { name in all.filter { family($0) == name } }
    }
  }

  public static func == (one: Product, two: Product) -> Bool { one.id == two.id }

  /// The program that manages failovers, if it is not the database itself.
  public var failoverManager: String? {
    let meaning = setting("storage.engine")?.meaning ?? ""
    return meaning.hasPrefix("with ") ? String(meaning.dropFirst(5)) : nil
  }

  /// The name with that of the failover manager: `PostgreSQL (Patroni)`.
  public var fullName: String { failoverManager.map { "\(name) (\($0))" } ?? name }

  public var isFullyReplicated: Bool { replicasSource == nil }
  public var replicasFrom: String { replicasSource ?? "each node stores all keys" }

  /// The value that follows from the product's defaults, if they give the setting one.
  public func value(of path: String) -> String? { setting(path)?.value }

  func setting(_ path: String) -> Setting? { settings.first { $0.path == path } }

  func levels(_ access: ConsistencyChoice.Access) -> [ConsistencyChoice] {
    access == .read ? reads : writes
  }

  public var engine: Settings.Engine {
    setting("storage.engine").flatMap { .init(rawValue: $0.value) } ?? .leaderless
  }

  public var decider: Settings.FailoverDecider {
    setting("replication.decider").flatMap { .init(rawValue: $0.value) } ?? .replicas
  }

  /// The version of the real product that the model was compared with. Nil if the model is based
  /// only on the documentation.
  var testedVersion: String? {
    for case .trial(let version) in knowledge.compactMap(\.source) { return version }
    return nil
  }

  /// A sentence that says how the simulation of this product was validated, if at all.
  public var evidence: String {
    if let testedVersion {
      return "Some failures were checked against a real cluster (\(testedVersion))."
    }
    return sources.isEmpty
      ? "This model was not checked against a real database."
      : "Checked only against the documentation, not a real \(name) cluster."
  }

  /// The product that `text` names. If `text` names an engine, returns that engine's first product.
  public static func find(_ text: String) -> Product? {
    let word = text.lowercased()
    return all.first { $0.id == word || $0.name.lowercased() == word || $0.aliases.contains(word) }
      ?? all.first { $0.engine.rawValue == word }
  }

  /// The product that a scenario names, or else the only one whose failovers are decided as in it.
  public init?(_ scenario: Scenario) {
    self.init(named: scenario.product, scenario.configuration.settings)
  }

  // MARK: The file

  /// All products, grouped by kind and parsed on first use. The first of each kind is the default.
  public static let all: [Product] = {
    let bytes = EmbeddedFile.products.bytes
    do throws(ScenarioError) { return try read(bytes, file: "built-in:products") } catch {
      preconditionFailure(error.description)
    }
  }()

  public static func read(_ bytes: [UInt8], file: String) throws(ScenarioError) -> [Product] {
    try YAMLParser.parse(bytes, file: file).mapping("the file", example: "cassandra")
      .map(Product.init)
  }

  private init(_ entry: YAMLNode.Entry) throws(ScenarioError) {
    let fields = try entry.value.fields(
      "a product",
      known: [
        "name", "kind", "aliases", "nodes", "client", "client_timeout", "replicas", "racks",
        "voters", "timeout",
        "reads",
        "writes", "layout", "choice", "write_choice", "sources", "known", "differs", "settings",
        "assumes", "terms",
        "tunable",
      ])
    func line(_ node: YAMLNode) throws(ScenarioError) -> String {
      try node.line("a field", limit: 200)
    }
    func halves(_ node: YAMLNode, at separator: String) throws(ScenarioError) -> (String, String) {
      let parts = try line(node).split(separator: separator, maxSplits: 1)
      guard parts.count == 2 else {
        throw node.fail("expected two values separated by '\(separator)'")
      }
      return (String(parts[0]), String(parts[1]))
    }
    func levels(
      _ name: String, _ access: ConsistencyChoice.Access, _ engine: Settings.Engine
    ) throws(ScenarioError) -> [ConsistencyChoice] {
      guard let node = fields[name] else {
        return ConsistencyChoice.all(access, of: engine)
      }
      guard case .mapping(let entries) = node.content else {
        return try line(node)[...].words.compactMap {
          ConsistencyChoice.find(String($0), among: ConsistencyChoice.all(access, of: .leaderless))
        }
      }
      return try entries.map { entry throws(ScenarioError) in
        let (meaning, settings) = try halves(entry.value, at: "; ")
        return ConsistencyChoice(entry.key, settings, meaning)
      }
    }
    id = entry.key
    name = try line(fields.require("name"))
    guard let kind = Kind(rawValue: try line(fields.require("kind"))) else {
      throw entry.value.fail("`kind` must be one of \(Kind.allCases.map(\.rawValue))")
    }
    self.kind = kind
    aliases = try fields["aliases"].map(line)?[...].words.map(String.init) ?? []
    nodesFrom = try line(fields.require("nodes"))
    client = try fields["client"].map(line)
    clientTimeout = try fields["client_timeout"].map(line)
    replicasSource = try fields["replicas"].map(line)
    rackSpread = try fields["racks"].map(line).flatMap(Spread.init(rawValue:)) ?? .zone
    voters = try fields["voters"].map { node throws(ScenarioError) in
      let (count, name) = try halves(node, at: ", ")
      return Voters(name: name, defaultCount: Int(count) ?? 0)
    }
    timeout = try fields["timeout"].map(FailoverTimer.init)
    sources = try fields.require("sources").list(limit: 8).map(line)
    differences = try fields.require("differs").line(limit: 400)
    let listed = try fields.require("settings").mapping(example: "ring.vnodes")
    settings = try listed.map { entry throws(ScenarioError) in
      let (value, meaning) = try halves(entry.value, at: ", ")
      return Setting(path: entry.key, value: value, meaning: meaning)
    }
    let own = settings
    knowledge = try (fields["known"]?.list(limit: 32) ?? []).map { node throws(ScenarioError) in
      try Knowledge(node, settings: own)
    }
    let assumed = try fields["assumes"]?.mapping(example: "storage.fsync") ?? []
    assumptions = try assumed.map { entry throws(ScenarioError) in
      var (note, doubt) = (entry.value, Doubt?.none)
      if case .mapping = note.content {
        let fields = try note.fields(
          "an assumption", known: ["note", "assuming", "otherwise", "try", "after"])
        (note, doubt) = try (fields.require("note"), Doubt.read(fields))
      }
      if entry.key == "cluster" { return Assumption(try line(note), doubt: doubt) }
      guard let setting = own.first(where: { $0.path == entry.key }) else {
        throw entry.value.fail("`settings` has no \(entry.key)")
      }
      return Assumption(try line(note), setting: setting.path, value: setting.value, doubt: doubt)
    }
    var terms: [String: String] = [:]
    for entry in try fields["terms"]?.mapping(example: "replication.min_replicas") ?? [] {
      terms[entry.key] = try line(entry.value)
    }
    self.terms = terms
    tunable = try fields["tunable"].map(line)?[...].words.map(String.init) ?? []
    typical = try TypicalCluster(fields)
    reads = try levels("reads", .read, engine)
    writes = try levels("writes", .write, engine)
  }
}

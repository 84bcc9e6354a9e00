import ClusterSim
import FileFormats

/// Something that was assumed about a user's cluster, or that the user gave and the scenario can't
/// express. Every report on the scenario repeats it.
public struct Assumption: Equatable, Sendable {
  /// The path of the setting whose value was assumed, and that value. Nil if the assumption is not
  /// about one setting, and therefore always applies.
  public let setting: String?
  public let value: String?
  /// One sentence for the user.
  public internal(set) var note: String
  public let doubt: Doubt?
  /// Whether the scenario only stands in for the real cluster, so that no source covers its verdicts.
  public let isGeneric: Bool
  /// Whether the user's own text gives another value than the scenario has. The verdicts that `doubt`
  /// concerns are then generic, and no fix changes `setting`.
  public let isContradicted: Bool

  /// The `setting` and `value` of the assumption that each location's nodes take turns among its
  /// racks.
  public static let racks = (setting: "cluster.zones", value: "round-robin")
  /// The `setting` of the assumption that the node named by `value` starts as the leader.
  public static let leader = "cluster.leader"
  /// The `setting` of the assumption that the listed shards are made up. `value` is the first of them.
  public static let shards = "cluster.shards"
  public static let maxCount = 64
  public static let maxNoteLength = 1000

  public init(
    _ note: String, setting: String? = nil, value: String? = nil, doubt: Doubt? = nil,
    isGeneric: Bool = false, isContradicted: Bool = false
  ) {
    (self.setting, self.value, self.note, self.doubt) = (setting, value, note, doubt)
    self.isGeneric = isGeneric
    self.isContradicted = isContradicted
  }

  func applies(to configuration: ClusterConfiguration) -> Bool {
    guard let setting, let value else { return true }
    if setting == Self.racks.setting {
      let dealt = configuration.withZones { index, _, zones in index % zones }
      return !configuration.zones.isEmpty && dealt.nodes == configuration.nodes
    }
    if setting == Self.leader { return configuration.firstGroup.first == value }
    if setting == Self.shards { return configuration.shards.first?.joined(separator: "+") == value }
    var assumed = configuration.settings
    return (try? assumed.set(setting, to: value)) != nil && assumed == configuration.settings
  }

  /// The note, followed by the setting that the user would change.
  public var text: String {
    guard let setting, setting != Self.leader else { return note }
    return "\(note.dropLast(note.hasSuffix(".") ? 1 : 0)) (\(setting))."
  }

  /// That all data centers use the same keys, if several have clients and keys have no home.
  public static func sharedKeys(in simulation: Simulation) -> [Assumption] {
    let workload = simulation.settings.workload
    let count = simulation.configuration.locations.count {
      $0.weight > 0 || workload.remoteShare > 0
    }
    guard count > 1, workload.homeShare == 0, workload.hasTraffic else { return [] }
    let note =
      "The clients of all data centers are assumed to use the same keys, so no key has a home."
    return [Assumption(note, setting: "workload.home_share", value: "0%")]
  }

  /// The lines that list `assumptions` in a text report.
  public static func lines(_ assumptions: [Assumption]) -> [String] {
    assumptions.isEmpty ? [] : ["", "Assumptions"] + assumptions.map { "  \($0.text)" }
  }

  // MARK: In a file

  static let fields = FieldTable(
    "an assumption",
    [
      Field("note", .text, "a sentence that says what was assumed", isRequired: true),
      Field("setting", .text, "the path of the setting whose value was assumed"),
      Field("value", .text, "the assumed value; with another one, the note is no longer shown"),
      Field("generic", .flag, "whether it simplifies the product, so that verdicts are generic"),
      Field(
        "contradicted", .flag,
        "whether the real value differs, so that verdicts under `after` are generic, and no fix changes `setting`"
      ),
    ] + Doubt.fields)

  /// The assumption as an item of the YAML list `assumptions`.
  public var yaml: [String] {
    let note = "note: \(YAMLText.quoted(note))"
    let flags =
      (isGeneric ? ["generic: true"] : []) + (isContradicted ? ["contradicted: true"] : [])
    let rest = (flags + (doubt?.yaml ?? [])).map { "  \($0)" }
    guard let setting, let value else { return ["- \(note)"] + rest }
    return ["- setting: \(setting)", "  value: \(YAMLText.value(value))", "  \(note)"] + rest
  }

  static func list(_ node: YAMLNode?) throws(ScenarioError) -> [Assumption] {
    guard let node, !node.isEmpty else { return [] }
    return try node.list(limit: maxCount).map { item throws(ScenarioError) in
      let fields = try item.fields(fields)
      let note = try fields.require("note").line(limit: maxNoteLength)
      let doubt = try Doubt.read(fields)
      let isGeneric = try fields["generic"]?.flag() ?? false
      let isContradicted = try fields["contradicted"]?.flag() ?? false
      if fields["setting"] == nil, fields["value"] == nil {
        return Assumption(note, doubt: doubt, isGeneric: isGeneric, isContradicted: isContradicted)
      }
      let (path, value) = try (fields.require("setting"), fields.require("value"))
      let setting = try path.withCurrentNames().line(limit: 100)
      let text = try SettingFields.text(of: value, setting)
      var settings = Settings()
      do throws(SettingError) {
        if ![racks.setting, leader, shards].contains(setting) {
          try settings.set(setting, to: text)
        }
      } catch {
        throw (SettingCatalog.find(setting) == nil ? path : value).fail(error.message)
      }
      return Assumption(
        note, setting: setting, value: text, doubt: doubt, isGeneric: isGeneric,
        isContradicted: isContradicted)
    }
  }
}

extension ClusterConfiguration {
  /// The replicas of a cluster that has one shard, with the one that starts as the leader first.
  public var firstGroup: [String] {
    let isRaft = settings.storage.engine == .raft
    return shards.first ?? nodes.filter { $0.properties.votes || !isRaft }.map(\.name)
  }

  /// Returns this cluster with each location's nodes distributed anew among its zones. `zone` gets a
  /// node's index in its location and the location's numbers of nodes and zones, and returns the
  /// index of a zone.
  public func withZones(_ zone: (Int, Int, Int) -> Int) -> ClusterConfiguration {
    var changed = self
    let zones = zones
    for location in locations.map(\.name) {
      let names = zones.filter { $0.location == location }.map(\.name)
      let members = nodes.indices.filter { nodes[$0].location == location }
      for (index, node) in members.enumerated() where !names.isEmpty {
        changed.nodes[node].zone = names[zone(index, members.count, names.count)]
      }
    }
    return changed
  }
}

import ClusterSim
import FileFormats

/// How an assumption could reverse the verdict on a failure. Reports put it beside each verdict that
/// it concerns.
public struct Doubt: Equatable, Sendable {
  /// The words that follow "assuming", such as `db3 stays behind`.
  public let assuming: String
  /// Names the other case if `changes` can simulate it, such as `once caught up`. If they can't, it
  /// also says what happens in that case.
  public let otherwise: String
  /// What turns the scenario into the other case. Each is `SETTING=VALUE`, `NODE.PROPERTY=VALUE`, or
  /// an action that happens at the start.
  public let changes: [String]
  /// The verbs of the failures that the doubt concerns. Empty means all.
  public let verbs: [String]

  public init(assuming: String, otherwise: String, changes: [String] = [], verbs: [String] = []) {
    (self.assuming, self.otherwise, self.changes, self.verbs) = (
      assuming, otherwise, changes, verbs
    )
  }

  /// Whether the real cluster may be failing already, for a reason that the scenario can't express.
  public var concernsEverything: Bool { changes.isEmpty && verbs.isEmpty }

  /// The words that follow a verdict. `outcome` is what was measured in the other case.
  public func text(outcome: String? = nil) -> String {
    "assuming \(assuming) (\(otherwise)\(outcome.map { ": \($0)" } ?? ""))"
  }

  /// The cluster in the other case. Nil if the changes make no difference, or no longer fit it.
  public func alternative(to configuration: ClusterConfiguration) -> ClusterConfiguration? {
    var changed = configuration
    for change in changes {
      let sides = change.split(separator: "=", maxSplits: 1).map(String.init)
      guard sides.count == 2 else {
        guard let action = try? ActionGrammar.parse(change, names: ActionNames(of: configuration))
        else { return nil }
        let time = Instant.zero + .milliseconds(1)
        let index = changed.actions.count { $0.at <= time }
        changed.actions.insert(TimedAction(at: time, action: action), at: index)
        continue
      }
      if (try? changed.settings.set(sides[0], to: sides[1])) != nil { continue }
      guard let dot = sides[0].lastIndex(of: "."),
        let node = changed.nodes.firstIndex(where: { $0.name == sides[0][..<dot] }),
        changed.nodes[node].properties.set(String(sides[0][dot...].dropFirst()), to: sides[1])
      else { return nil }
    }
    return changed == configuration ? nil : changed
  }

  // MARK: In a file

  public static let maxChanges = 64

  static let fields = [
    Field("assuming", .text, "the words that follow a verdict which the assumption could reverse"),
    Field("otherwise", .text, "the other case; without `try`, also what happens in it"),
    Field("try", .list(.text), "the other case, as SETTING=VALUE, NODE.PROPERTY=VALUE or actions"),
    Field("after", .list(.text), "the kinds of failure that it concerns, such as `wipe`"),
  ]

  var yaml: [String] {
    let lists = [("try", changes), ("after", verbs)].filter { !$0.1.isEmpty }.map { name, items in
      "\(name): [\(items.map { YAMLText.quoted($0) }.joined(separator: ", "))]"
    }
    return ["assuming: \(YAMLText.quoted(assuming))", "otherwise: \(YAMLText.quoted(otherwise))"]
      + lists
  }

  /// Reads the doubt among the fields of an assumption. Returns nil if there is none.
  public static func read(_ fields: YAMLFields) throws(ScenarioError) -> Doubt? {
    guard Self.fields.contains(where: { fields[$0.name] != nil }) else { return nil }
    func line(_ name: String) throws(ScenarioError) -> String {
      try fields.require(name).line(limit: Assumption.maxNoteLength)
    }
    func list(_ name: String) throws(ScenarioError) -> [String] {
      try (fields[name]?.list(limit: maxChanges) ?? []).map { item throws(ScenarioError) in
        try item.withCurrentNames().line(name, limit: 200)
      }
    }
    return Doubt(
      assuming: try line("assuming"), otherwise: try line("otherwise"), changes: try list("try"),
      verbs: try list("after"))
  }
}

import ScenarioFiles

extension Product {
  /// What we know of how a product handles some kinds of event.
  struct Knowledge: Sendable {
    enum Source: Equatable, Sendable {
      /// A trial in `Tests/RealSystems/failover`, with this version of the product.
      case trial(version: String)
      case document(address: String)
    }

    let events: [ClusterEvent.Kind]
    /// The role to which the entry is limited, if any.
    let role: ClusterEvent.Role?
    /// Nil if the entry only names a difference.
    let source: Source?
    /// The paths of the product's settings without which the entry doesn't hold.
    let needs: [String]
    let difference: String?

    func covers(_ event: ClusterEvent) -> Bool {
      events.contains(event.kind) && (role == nil || role == event.role)
    }

    init(_ node: YAMLNode, settings: [Setting], _ reader: FieldReader) throws(ScenarioError) {
      let fields = try reader.fields(
        node, "an entry of `known`",
        known: ["events", "role", "measured", "documented", "needs", "differs"])
      func text(_ name: String) throws(ScenarioError) -> String? {
        try fields.node(name).map { node throws(ScenarioError) in
          try reader.line(node, name, limit: 200)
        }
      }
      func unknown(_ noun: String, _ word: some StringProtocol) -> ScenarioError {
        reader.fail(fields.position, "unknown \(noun) '\(word)'")
      }
      events = try (text("events") ?? "")[...].words.map { word throws(ScenarioError) in
        guard let kind = ClusterEvent.Kind(rawValue: String(word)) else {
          throw unknown("event", word)
        }
        return kind
      }
      role = try text("role").map { word throws(ScenarioError) in
        guard let role = ClusterEvent.Role(rawValue: word) else { throw unknown("role", word) }
        return role
      }
      needs = try (text("needs") ?? "")[...].words.map { path throws(ScenarioError) in
        guard settings.contains(where: { $0.path == path }) else { throw unknown("setting", path) }
        return String(path)
      }
      let (version, address) = (try text("measured"), try text("documented"))
      source = version.map { .trial(version: $0) } ?? address.map { .document(address: $0) }
      difference = try text("differs")
    }
  }
}

import ClusterSim
import ScenarioFiles

extension Product {
  /// What we know of how a product handles some series of events.
  struct Knowledge: Sendable {
    enum Source: Equatable, Sendable {
      /// Trials in `Tests/RealSystems/failover`, with this version of the product.
      case trial(version: String)
      case document(address: String)
    }

    /// Each series begins on a healthy cluster. Most have one event.
    let series: [[ClusterEvent]]
    let scope: ClusterScope
    /// Nil if the entry only names a difference, or a setting that is needed.
    let source: Source?
    /// The paths of the product's settings without which the entry doesn't hold.
    let needs: [String]
    let difference: String?

    /// Whether the source covers everything that has happened. A trial covers only what it tried,
    /// whereas a document may leave the role and the form open.
    func covers(_ events: [ClusterEvent]) -> Bool {
      let events = events.map(\.outline)
      return switch source {
      case .trial: series.contains(events)
      case .document: series.contains { events.elementsEqual($0) { $0.matches($1) } }
      case nil: false
      }
    }

    /// Whether one of the entry's series is among `events`, with any others in between. It must end
    /// with a lasting event, or with one from the index `recent` on.
    func concerns(_ events: [ClusterEvent], from recent: Int) -> Bool {
      series.contains { patterns in
        var awaited = patterns.dropLast()
        for (index, event) in events.enumerated() {
          if let next = awaited.first {
            if event.matches(next) { awaited.removeFirst() }
          } else if event.matches(patterns.last!), index >= recent || event.kind.isLasting {
            return true
          }
        }
        return false
      }
    }
  }
}

extension Product.Knowledge {
  init(_ node: YAMLNode, settings: [Product.Setting]) throws(ScenarioError) {
    let fields = try node.fields(
      "an entry of `known`",
      known: [
        "events", "cluster", "measured", "documented", "needs", "differs",
      ])
    func text(_ name: String) throws(ScenarioError) -> String? {
      try fields[name]?.line(limit: 300)
    }
    func invalid(_ name: String) -> ScenarioError {
      (fields[name] ?? node).fail("`\(name)` is missing or invalid")
    }
    guard let series = try text("events").flatMap(Self.series(in:)) else { throw invalid("events") }
    self.series = series
    needs = try (text("needs") ?? "")[...].words.map(String.init)
    guard needs.allSatisfy(settings.map(\.path).contains) else { throw invalid("needs") }
    difference = try text("differs")
    let (version, address) = (try text("measured"), try text("documented"))
    source = version.map { .trial(version: $0) } ?? address.map { .document(address: $0) }
    let clusters = try text("cluster") ?? (source == nil ? "any" : nil)
    guard let scope = clusters.flatMap({ ClusterScope($0, isTrial: version != nil) }) else {
      throw invalid("cluster")
    }
    self.scope = scope
  }

  /// Reads a list such as `pause leader, crash|outage > restart`, which has three series. Returns nil
  /// if a word is unknown.
  private static func series(in text: String) -> [[ClusterEvent]]? {
    var all: [[ClusterEvent]] = []
    for item in text.split(separator: ",") {
      var variants: [[ClusterEvent]] = [[]]
      for step in item.split(separator: ">") {
        let words = step.words.map(String.init)
        let names = words.first?.split(separator: "|").map(String.init) ?? []
        let kinds = names.compactMap(ClusterEvent.Kind.init(rawValue:))
        let roles = words.compactMap(ClusterEvent.Role.init(rawValue:))
        let forms = words.compactMap(ClusterEvent.Form.init(rawValue:))
        guard kinds.count == names.count, 1 + roles.count + forms.count == words.count else {
          return nil
        }
        variants = variants.flatMap { start in
          kinds.map { start + [ClusterEvent($0, roles: roles, forms: Set(forms))] }
        }
      }
      all += variants
    }
    return all
  }
}

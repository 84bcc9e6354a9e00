import ClusterSim
import ScenarioFiles

/// A cluster and the actions that the swarm applies to it.
package struct SwarmCase: Sendable {
  /// The cluster, without planned actions.
  var configuration: ClusterConfiguration
  var actions: [TimedAction] = []
  /// When the faults are healed.
  var end = Instant.zero

  /// The case as a scenario file.
  package var file: String {
    var lines = [
      "seed: \(configuration.seed)", "for: \(max(end - .zero, .seconds(1)))", "cluster:",
    ]
    let locations = configuration.locations.map { "{name: \($0.name), weight: \($0.weight)}" }
    lines += ["  locations: [\(locations.joined(separator: ", "))]", "  nodes:"]
    lines += configuration.nodes.map { node in
      "    - {name: \(node.name), location: \(node.location)"
        + (node.zone.map { ", zone: \($0)" } ?? "")
        + (node.weight == 1 ? "" : ", weight: \(node.weight)") + "}"
    }
    let members = configuration.nodes.filter { !$0.properties.isOrdinary }
      .map { "\($0.name): \($0.properties.yaml)" }
    if !members.isEmpty { lines.append("  members: {\(members.joined(separator: ", "))}") }
    if !configuration.shards.isEmpty {
      let shards = configuration.shards.map { "[\($0.joined(separator: ", "))]" }
      lines.append("  shards: [\(shards.joined(separator: ", "))]")
    }
    // A file's default for this setting depends on its cluster.
    let written = changedSettings + [SettingCatalog.find("membership.suspect_after")!]
    var sections: [(name: Substring, entries: [String])] = []
    for setting in SettingCatalog.all where written.contains(where: { $0.path == setting.path }) {
      let parts = setting.path.split(separator: ".", maxSplits: 1)
      if !sections.contains(where: { $0.name == parts[0] }) { sections.append((parts[0], [])) }
      sections[sections.firstIndex { $0.name == parts[0] }!].entries
        .append("\(parts[1]): \(setting.text(in: configuration.settings))")
    }
    lines += sections.map { "\($0.name): {\($0.entries.joined(separator: ", "))}" }
    if !actions.isEmpty { lines.append("actions:") }
    lines += actions.map { "  - {at: \($0.at - Instant.zero), do: \"\($0.action.text)\"}" }
    return lines.map { $0 + "\n" }.joined()
  }

  private var changedSettings: [SettingDefinition] {
    SettingCatalog.all.filter { $0.get(configuration.settings) != $0.get(Settings()) }
  }

  /// Returns the case without the actions and settings that `fails` doesn't need.
  package func shrunk(while fails: (SwarmCase) -> Bool) -> SwarmCase {
    var best = self
    func attempt(_ change: (inout SwarmCase) -> Void) {
      var smaller = best
      change(&smaller)
      if smaller.configuration.isValid, fails(smaller) { best = smaller }
    }
    func dropActions() {
      let all = best
      best.actions = shortest(Array(all.actions.indices)) { kept in
        var smaller = all
        smaller.actions = kept.map { all.actions[$0] }
        return fails(smaller)
      }.map { all.actions[$0] }
    }
    dropActions()
    attempt { $0.end = min($0.end, ($0.actions.last?.at ?? .zero) + .seconds(1)) }
    for setting in changedSettings where !setting.path.hasPrefix("workload.") {
      attempt { try? $0.configuration.settings.set(setting.path, to: setting.text(in: Settings())) }
    }
    for (index, node) in configuration.nodes.enumerated() where !node.properties.isOrdinary {
      attempt { $0.configuration.nodes[index].properties = MemberProperties() }
    }
    dropActions()
    return best
  }
}

extension Swarm {
  /// The smallest case that was found to fail like this run, as the lines of a scenario file. It is
  /// empty if the run passed.
  package var shrunkCase: [String] {
    guard let first = outcome.violations.first else { return [] }
    return Swarm(played.shrunk { Swarm($0).outcome.violations.contains(first) }).failureLines
  }

  /// A scenario file with which `clustertop run` repeats this run up to its first violation.
  package var failureLines: [String] {
    (failure ?? played).file.split(separator: "\n").map(String.init)
  }
}

extension SwarmCase {
  package init(_ scenario: Scenario) {
    self.init(
      configuration: scenario.configuration, actions: scenario.configuration.actions,
      end: .zero + scenario.duration)
    configuration.actions = []
  }
}

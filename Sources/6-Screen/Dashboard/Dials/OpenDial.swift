import ClusterSim
import Dials
import Lessons

/// Which dial of a zoomed panel is open, and which of its values is previewed.
public struct DialSelection: Equatable, Sendable {
  var panel: PanelID?
  /// The title of the dial. Nil selects the panel's first.
  var title: String?
  /// The index of the previewed value. Nil leaves the cursor on the present one.
  var preview: Int?

  /// Finds the dial that changes a setting.
  ///
  /// - Throws: An error whose message says why this cluster has no such dial.
  init(changing path: String, in simulation: Simulation) throws(SettingError) {
    let dials = PanelCatalog.all.flatMap { panel in
      panel.dials(simulation).map { (panel: panel.id, dial: $0) }
    }
    let offered = Self.settings(in: simulation)
    let advice = "this cluster has dials for " + offered.map(\.path).joined(separator: ", ")
    guard !path.isEmpty else { throw SettingError("'dial' needs a setting; \(advice)") }
    guard let setting = SettingCatalog.find(path) else {
      throw SettingError(Nearest.message("setting", path, among: offered.map(\.path)))
    }
    // A cluster without a cache has one dial in place of the cache's, which adds it.
    let isMissing = setting.path.hasPrefix("cache.") && !simulation.settings.cache.enabled
    guard
      let found = dials.first(where: { isMissing ? $0.panel == .cache : $0.dial.changes(setting) })
    else {
      let reason = setting.ignored(in: simulation.settings).map { " here (\($0))" } ?? ""
      throw SettingError("\(path) has no dial\(reason); \(advice)")
    }
    (panel, title) = (found.panel, found.dial.title)
  }

  init(panel: PanelID? = nil, title: String? = nil) { (self.panel, self.title) = (panel, title) }

  static func settings(in simulation: Simulation) -> [SettingDefinition] {
    let values = PanelCatalog.all.flatMap { $0.dials(simulation) }.flatMap(\.values)
    let paths = Set(values.flatMap(\.changes).compactMap { SettingCatalog.find($0.path)?.path })
    return SettingCatalog.all.filter { paths.contains($0.path) }
  }
}

/// The dial that is on the screen, among the other dials of its panel.
struct OpenDial {
  let dial: Dial
  /// The dials that Tab goes through, including the open one.
  let tabs: [Dial]
  /// The index of the value that the cluster has.
  let present: Int?
  /// The index of the value that is previewed, or else of the present one.
  let cursor: Int
  /// The indices of the values that need a new cluster.
  private let reopening: [Int]

  /// Returns nil unless a panel that has dials is zoomed.
  init?(_ state: AppState, _ simulation: Simulation, product: String? = nil) {
    guard state.isZoomed else { return nil }
    let selection = state.dial
    tabs = PanelCatalog.panel(state.focus).dials(simulation)
      .map { $0.offered(by: product, in: simulation) }
      .filter { $0.noEffect == nil || $0.title == selection.title }
    guard let dial = tabs.first(where: { $0.title == selection.title }) ?? tabs.first else {
      return nil
    }
    self.dial = dial
    present = dial.present(in: simulation.settings)
    cursor = min(selection.preview ?? present ?? 0, dial.values.count - 1)
    reopening = dial.values.indices.filter {
      dial.values[$0].needsNewCluster(from: simulation.settings)
    }
  }

  var opensNewCluster: Bool { reopening.contains(cursor) }

  /// Where the figures come from.
  var source: String {
    if dial.experiments.allSatisfy(\.isLongRun) { return "the cache alone" }
    if reopening.count == dial.values.count { return "measured in new clusters" }
    return !dial.needsForks
      ? "computed"
      : reopening.isEmpty ? "measured in what-if runs" : "measured in new clusters and what-if runs"
  }

  /// The value that Enter would choose. Nil while the cursor is on the present value.
  var previewed: Dial.Value? { cursor == present ? nil : dial.values[cursor] }
}

extension Scene {
  /// The cluster's settings with the value that the dial previews.
  var previewedSettings: Settings { dial?.previewed?.applied(to: settings) ?? settings }

  /// This moment with the previewed value, for what follows from the settings alone. Nil without a preview.
  var previewed: Scene? {
    guard let value = dial?.previewed, !hidesFigures, !value.needsNewCluster(from: settings) else {
      return nil
    }
    var changed = simulation
    for action in value.actions(from: settings) { try? changed.inject(action) }
    return Scene(changed, state, status: status)
  }

  /// Whether the dial's figures would give away the answer to a lesson's question.
  var hidesFigures: Bool { lesson?.stage == .asking }
}

extension LessonRunner {
  /// Of the settings that the lesson has the learner change, the last one that has a dial.
  func dialedSetting(in simulation: Simulation) -> String? {
    let paths = lesson.steps.flatMap { step in
      step.act.compactMap { if case .set(let path, _) = $0.action { path } else { nil } }
        + [step.control?.path].compactMap { $0 }
    }
    let dialed = paths.isEmpty ? [] : DialSelection.settings(in: simulation).map(\.path)
    return paths.compactMap { SettingCatalog.find($0) }.last { dialed.contains($0.path) }?
      .path
  }
}

import CellUI
import ClusterSim
import Formatting
import Products
import ScenarioFiles
import Studies

/// The state of the fault menu. The main loop updates it while the menu is open.
public struct FaultCosts: Equatable, Sendable {
  /// The impact that each fault would have on clients in the next 20s, for each of the fault's
  /// possible targets.
  public internal(set) var risks: [Risk] = []
  /// The order of the menu's rows, as a list of fault command names. It is nil until the user first
  /// presses an arrow key, which freezes the order. The end of the measurements sorts it again.
  var order: [String]?
  /// The names of the storage nodes. They are preferred over other servers as the default target of
  /// a fault.
  var nodes: [String] = []

  public init() {}

  /// Returns the measured impact of a fault on `host`, or its worst impact if `host` is nil. Returns
  /// nil if that has not been measured.
  func risk(_ verb: String, on host: String?) -> Risk? {
    let known = risks.filter { $0.record.verb == verb && $0.cost != nil }
    if let host { return known.first { $0.target == host } }
    let onNodes = known.filter { nodes.contains($0.target) }
    return (onNodes.isEmpty ? known : onNodes).max { $0.cost!.severity < $1.cost!.severity }
  }
}

/// The menu of every fault and change that can be applied, with the most harmful first. The user
/// can adjust the magnitude of some faults.
enum FaultMenu {
  /// The faults that the menu lists, in catalog order.
  static func records(_ state: AppState, _ simulation: Simulation) -> [FaultDefinition] {
    let target = state.target(in: simulation)
    return FaultCatalog.all.filter {
      $0.group != nil && $0.group != .path && $0.isApplicable(simulation.settings)
        && ($0.target != .node || target?.kind == .storage)
    } + TierCatalog.faults(simulation)
  }

  /// The host that the user chose for a fault, either in the menu or before opening it. If nil, the
  /// fault targets the host where it would do the most harm. A dead host can only be restarted or
  /// wiped.
  private static func chosenHost(
    for fault: FaultDefinition, _ state: AppState, _ simulation: Simulation
  ) -> String? {
    guard fault.target == .host || fault.target == .node,
      state.selectedHost != nil || state.focus == .cache || state.focus == .path,
      let host = state.target(in: simulation),
      host.state != .killed || ["kill", "wipe"].contains(fault.verb)
    else { return nil }
    return host.name
  }

  /// Returns the keyboard shortcut that applies the fault without opening the menu. Returns an
  /// empty string if there is none, or if the focused panel uses that key for something else.
  private static func shortcut(_ fault: FaultDefinition, focus: PanelID) -> String {
    guard let key = fault.key?.unicodeScalars.first,
      Keymap.record(for: .character(key), focus: focus)?.intent == .fault(fault.verb)
    else { return "" }
    return String(key)
  }

  /// Returns the faults in the order of the menu's rows. The most harmful faults come first, and
  /// unmeasured faults come last.
  static func entries(_ state: AppState, _ simulation: Simulation) -> [FaultDefinition] {
    let records = records(state, simulation)
    let costs = state.faultCosts
    if let order = costs.order {
      return records.enumerated().sorted {
        let ranks = [$0, $1].map { order.firstIndex(of: $0.element.verb) ?? order.count }
        return (ranks[0], $0.offset) < (ranks[1], $1.offset)
      }.map(\.element)
    }
    return records.worstFirst { costs.risk($0.verb, on: chosenHost(for: $0, state, simulation)) }
  }

  /// Stores new measurements, and keeps the chosen fault selected while the rows are reordered.
  /// Until the user chooses one, the selection stays on the first row, which is the worst.
  static func update(_ risks: [Risk], _ state: inout AppState, _ simulation: Simulation) {
    guard let menu = state.overlays.lastIndex(where: { $0.kind == .faults }) else { return }
    let row = state.overlays[menu].row
    let before = entries(state, simulation)
    // The list has one row for each verb, and so none for a special partition or a pair of actions.
    state.faultCosts.risks = risks.filter {
      if case .partition(.peers) = $0.action { false } else { $0.simultaneous.isEmpty }
    }
    state.faultCosts.nodes = simulation.storageNodes.map { simulation.host($0).name }
    guard row > 0, state.overlays[menu].filter.text.isEmpty, before.indices.contains(row) else {
      return
    }
    state.overlays[menu].row =
      entries(state, simulation).firstIndex { $0.verb == before[row].verb } ?? row
  }

  static func dialog(_ overlay: Overlay, _ scene: Scene) -> ListDialog {
    let simulation = scene.simulation
    let state = scene.state
    let selected = state.target(in: simulation)
    let puzzle = scene.lesson?.step?.puzzle
    let entries = entries(state, simulation).filter { puzzle?.allowed.contains($0.verb) ?? true }
    let isMeasured = !state.faultCosts.risks.isEmpty
    /// Returns the magnitude or location that is selected for a fault. `moved` is the selection's
    /// offset from the default option, which the user changes with the arrow keys.
    func choice(_ entry: FaultDefinition, _ moved: Int) -> String? {
      let isLocation = entry.target == .location
      let choices = isLocation ? simulation.locationNames : entry.choices
      var first = isLocation ? choices.count - 1 : entry.defaultChoice
      if isLocation, let worst = state.faultCosts.risk(entry.verb, on: nil)?.target {
        first = choices.firstIndex(of: worst) ?? first
      }
      return choices.isEmpty ? nil : choices[min(max(0, first + moved), choices.count - 1)]
    }
    /// The host that the fault would hit, or nil if the fault does not target a host.
    func host(_ entry: FaultDefinition) -> String? {
      guard entry.target == .host || entry.target == .node else { return nil }
      let running = simulation.storageViews.first { $0.state == .up }
      return chosenHost(for: entry, state, simulation)
        ?? state.faultCosts.risk(entry.verb, on: nil)?.target
        ?? (selected?.state == .killed ? running?.name : nil) ?? selected?.name
    }
    func isDead(_ host: String?) -> Bool {
      host.flatMap { simulation.hostID(named: $0) }.map { simulation.host($0).state == .killed }
        ?? false
    }
    var rows = entries.map { entry in
      let isRestart = entry.verb == "kill" && isDead(host(entry))
      return ListRow(
        group: isMeasured ? "" : entry.group?.rawValue ?? "",
        key: shortcut(entry, focus: state.focus), name: isRestart ? "restart" : entry.name,
        keywords: isRestart ? "from its disk" : entry.summary)
    }
    // The arrow keys adjust a fault's magnitude, but only for the selected row.
    let chosen = ListDialog("", width: 0, overlay, rows: rows, enterLabel: "") { _, _ in }
      .chosenIndex
    var outlook: FaultForecast?
    for (index, entry) in entries.enumerated() {
      let moved = index == chosen ? overlay.amount : 0
      let amount = choice(entry, moved) ?? ""
      let target = entry.target == .location ? amount : host(entry)
      let risk = state.faultCosts.risk(entry.verb, on: target)
      rows[index].text = [target ?? risk?.target ?? "", entry.target == .location ? "" : amount]
        .filter { !$0.isEmpty }.joined(separator: " ")
      // A fault's impact is measured only for its default magnitude, so the impact is unknown once
      // the user changes the magnitude.
      let isKnown = moved == 0 || entry.target == .location
      if index == chosen, puzzle == nil, !scene.hidesCause {
        outlook = FaultForecast(scene: scene, record: entry, risk: isKnown ? risk : nil)
      }
      guard isMeasured else { continue }
      let all = state.faultCosts.risks.filter {
        $0.record.verb == entry.verb && (target == nil || $0.target == target)
      }
      if isKnown, let risk, let cost = risk.cost {
        rows[index].values = [
          "", Phrase(cost.effect), "",
        ]
      } else {
        let isRefused = all.allSatisfy(\.isRefused)
        let isPlanned = isKnown && !all.isEmpty
        let words = !isPlanned ? "not measured" : isRefused ? "not possible now" : "measuring"
        rows[index].values = ["", .soft(words), ""]
      }
    }
    var dialog = ListDialog(
      puzzle == nil ? "Break something: what would hurt most?" : "What this puzzle allows",
      width: 110,
      columns: isMeasured ? ["at first", "then", "lost"] : [], overlay,
      rows: rows, enterLabel: "apply"
    ) { index, reducer in
      let entry = entries[index]
      let amount = choice(entry, overlay.amount)
      guard let host = host(entry) else { return reducer.act(entry, with: amount) }
      let verb = entry.verb == "kill" && isDead(host) ? "restart" : entry.verb
      let takesNoAmount = verb == "restart" || amount == nil
      reducer.run(takesNoAmount ? "\(verb) \(host)" : "\(verb) \(host) \(amount!)")
    }
    if let outlook { dialog.detail = (FaultForecast.rows, outlook.draw) }
    let measured = entries.count { entry in
      !state.faultCosts.risks.contains {
        $0.record.verb == entry.verb && $0.cost == nil && !$0.isRefused
      } || state.faultCosts.risk(entry.verb, on: nil) != nil
    }
    if isMeasured, measured < entries.count {
      dialog.notePrefix = .soft("\(measured) of \(entries.count) measured    ")
    } else if !simulation.canFork {
      dialog.notePrefix = .soft("forecast needs too much memory    ")
    } else if simulation.plannedDone < simulation.configuration.actions.count, !scene.hidesCause {
      dialog.notePrefix = .soft("forecast omits scheduled actions    ")
    } else if simulation.storageNodes.count > RiskStudy.maxNodesTried {
      dialog.notePrefix = .soft("measured on a sample of nodes    ")
    }
    // The rows keep their order once the user has moved among them.
    func freezing(_ action: @escaping (Key, inout AppReducer) -> Void) -> (Key, inout AppReducer) ->
      Void
    {
      { key, reducer in
        reducer.state.faultCosts.order = entries.map(\.verb)
        action(key, &reducer)
      }
    }
    let entry = chosen.map { entries[$0] }
    let hasAmounts = entry.map { choice($0, -1) != choice($0, 1) }
    let current = entry.flatMap(host)
    let servers = simulation.everyServer
    dialog.willMove = { $0.state.faultCosts.order = entries.map(\.verb) }
    dialog.extraKeys = [
      ScreenKey(
        "← →", "amount", refusal: hasAmounts == true ? nil : "",
        action: freezing { $1.overlay.amount += $0 == .left ? -1 : 1 }),
      ScreenKey(
        "Tab", "another node", also: [.backTab],
        refusal: current != nil && servers.count > 1 ? nil : "",
        action: freezing { key, reducer in
          let now = servers.firstIndex { simulation.host($0).name == current } ?? 0
          let next = (now + (key == .tab ? 1 : servers.count - 1)) % servers.count
          reducer.state.select(servers[next], in: simulation)
        }),
    ]
    if overlay.isList, state.lessonID == nil, simulation.canFork {
      dialog.extraKeys.append(
        ScreenKey("Esc", "back", .essential) { _, reducer in
          reducer.overlay.showsAll = false
          reducer.overlay.filter = Overlay(.faults).filter
          reducer.overlay.row = 0
        })
    }
    return dialog
  }
}

extension AppState {
  /// Starts measuring every failure of the open cluster, and every change in the list.
  public func studyFaults(_ simulation: Simulation, as scenario: Scenario) -> FailureStudy {
    let changes = FaultMenu.records(self, simulation).filter { $0.group == .cluster }
    return FailureStudy(simulation, of: scenario, changes: changes, hasHistory: true)
  }

  /// Sorts the rows once more if an arrow key froze them before all faults were measured. The chosen
  /// fault stays selected.
  mutating func rankFaults(_ simulation: Simulation) {
    guard faultCosts.order != nil, let menu = overlays.lastIndex(where: { $0.kind == .faults }),
      overlays[menu].filter.text.isEmpty
    else { return }
    let chosen = FaultMenu.entries(self, simulation).dropFirst(overlays[menu].row).first?.verb
    faultCosts.order = nil
    let order = FaultMenu.entries(self, simulation).map(\.verb)
    faultCosts.order = order
    (overlays[menu].row, overlays[menu].first) = (chosen.flatMap(order.firstIndex) ?? 0, 0)
  }
}

extension Overlay.Kind {
  /// The page of failures, or the list of all faults and changes. A lesson gets only the list, since
  /// the page's verdict could give its answer away.
  public static let faults = Self("failures") { overlay, scene, _ in
    overlay.isList || scene.state.lessonID != nil || !scene.simulation.canFork
      ? FaultMenu.dialog(overlay, scene) as any Dialog
      : FailurePage(overlay, scene)
  }
}

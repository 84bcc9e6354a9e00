import CellUI
import ClusterSim
import Formatting

/// The chooser of every fault and change that can be applied, with its target and amount. What each
/// would cost is on the page of failures.
enum FaultMenu {
  /// The faults that the menu lists, in catalog order.
  private static func records(_ state: AppState, _ simulation: Simulation) -> [FaultDefinition] {
    let target = state.target(in: simulation)
    return FaultCatalog.all.filter {
      $0.group != nil && $0.group != .path && $0.isApplicable(simulation.settings)
        && ($0.target != .node || target?.kind == .storage)
    } + TierCatalog.faults(simulation)
  }

  /// Returns the keyboard shortcut that applies the fault without opening the menu. Returns an
  /// empty string if there is none, or if the open panel uses that key for something else.
  private static func shortcut(_ fault: FaultDefinition, focus: PanelID) -> String {
    guard let key = fault.key?.unicodeScalars.first,
      Keymap.record(for: .character(key), focus: focus)?.intent == .fault(fault.verb)
    else { return "" }
    return String(key)
  }

  /// The list, opened on the fault that a lesson's step asks for.
  static func overlay(_ scene: Scene) -> Overlay {
    var overlay = Overlay(.faultList)
    guard let step = scene.lesson?.step, step.isGuided, step.puzzle == nil else { return overlay }
    let verbs = records(scene.state, scene.simulation).map(\.verb)
    overlay.row = step.act.lazy.compactMap { verbs.firstIndex(of: $0.action.verb) }.first ?? 0
    return overlay
  }

  static func dialog(_ overlay: Overlay, _ scene: Scene) -> ListDialog {
    let (simulation, state) = (scene.simulation, scene.state)
    let selected = state.target(in: simulation)
    let puzzle = scene.lesson?.step?.puzzle
    let entries = records(state, simulation).filter { puzzle?.allowed.contains($0.verb) ?? true }
    /// The amount or location of a fault, `moved` steps from the default one.
    func choice(_ entry: FaultDefinition, _ moved: Int) -> String? {
      let isLocation = entry.target == .location
      let choices = isLocation ? simulation.locationNames : entry.choices
      let first = isLocation ? choices.count - 1 : entry.defaultChoice
      return choices.isEmpty ? nil : choices[min(max(0, first + moved), choices.count - 1)]
    }
    /// The host that a fault would hit, if it has one. A dead host can only be restarted or wiped.
    func host(_ entry: FaultDefinition) -> String? {
      guard entry.target == .host || entry.target == .node else { return nil }
      let isMoot = selected?.state == .killed && ![.kill, .wipe].contains(entry.verb)
      return ((isMoot ? simulation.storageViews.first { $0.state == .up } : nil) ?? selected)?.name
    }
    func restarts(_ entry: FaultDefinition) -> Bool {
      entry.verb == .kill && selected?.state == .killed
    }
    func target(_ entry: FaultDefinition, _ moved: Int) -> String {
      [host(entry), choice(entry, moved)].compactMap { $0 }.joined(separator: " ")
    }
    func summary(_ entry: FaultDefinition) -> String {
      restarts(entry) ? "from its disk" : entry.summary
    }
    // A search that begins on the page of failures finds the words of that page.
    let failures = state.shownFailures?.rows ?? []
    var rows = entries.map { entry in
      let own = failures.filter { $0.worst.action.verb == entry.verb }
      let effects = own.compactMap { $0.worst.cost?.effect }
      return ListRow(
        group: entry.group?.rawValue ?? "", key: shortcut(entry, focus: state.focus),
        name: restarts(entry) ? "restart" : entry.name, text: target(entry, 0),
        keywords: ([summary(entry), target(entry, 0)] + effects).joined(separator: " "),
        id: entry.verb.rawValue, otherTitles: own.map(\.title))
    }
    // The arrow keys adjust a fault's amount, but only for the selected row.
    let chosen = rows.matching(overlay.filter.text).prefix(overlay.row + 1).last
    if let chosen { rows[chosen].text = target(entries[chosen], overlay.amount) }
    var dialog = ListDialog(
      puzzle == nil ? "Break something" : "What this puzzle allows", width: 78, overlay,
      rows: rows, enterLabel: "apply"
    ) { index, reducer in
      if reducer.state.top?.kind == .faults { reducer.state.pop() }
      let entry = entries[index]
      let amount = choice(entry, overlay.amount)
      guard let host = host(entry) else { return reducer.act(entry, with: amount) }
      let words = restarts(entry) ? ["restart", host] : [entry.verb.rawValue, host, amount]
      reducer.run(words.compactMap { $0 }.joined(separator: " "))
    }
    dialog.detail = chosen.map { (rows: 2, text: summary(entries[$0]).capitalizedFirst + ".") }
    let entry = chosen.map { entries[$0] }
    let hasAmounts = entry.map { choice($0, -1) != choice($0, 1) }
    let current = entry.flatMap(host).flatMap(simulation.hostID)
    let servers = simulation.everyServer
    dialog.extraKeys = [
      ScreenKey("← →", "amount", refusal: hasAmounts == true ? nil : "") {
        $1.overlay.amount += $0.step
      },
      ScreenKey(
        "Tab", "another node", also: [.backTab],
        refusal: current != nil && servers.count > 1 ? nil : ""
      ) { $1.state.select(servers.cycled(from: current, by: $0.step), in: simulation) },
    ]
    return dialog
  }
}

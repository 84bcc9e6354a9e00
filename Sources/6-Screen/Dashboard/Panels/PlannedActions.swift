import CellUI
import ClusterSim
import Formatting

/// The actions that a scenario has scheduled for later. Lessons keep theirs secret.
struct PlannedActions {
  private let scene: Scene
  private let actions: [TimedAction]

  static let legend = Phrase.soft("\(ActionRows.plannedMark) planned by the scenario")

  init(_ scene: Scene) {
    self.scene = scene
    let all = scene.lesson == nil ? scene.simulation.configuration.actions : []
    // A node that has been removed can't be restarted, healed or degraded, one that stays up needs no
    // restart, and one that stays dead can't be killed.
    func isVoid(_ planned: TimedAction) -> Bool {
      func state(_ name: String) -> HostState? { scene.simulation.host(named: name)?.state }
      switch planned.action {
      case .restart(let name) where state(name) == .up:
        return !all.contains { !$0.action.endsFault && $0.at > scene.now && $0.at <= planned.at }
      case .restart(let name), .recover(let name), .fault(_, let name, _):
        return state(name) == .left
      case .kill(let name):
        return state(name) == .killed
          && !all.contains { $0.action.endsFault && $0.at > scene.now && $0.at < planned.at }
      default: return false
      }
    }
    actions = all.filter { $0.at > scene.now && !$0.action.isOperation && !isVoid($0) }
      .sorted { $0.at < $1.at }
  }

  var isEmpty: Bool { actions.isEmpty }

  /// A note such as `at 00:40: restart n3`, or an empty phrase if nothing is planned.
  var next: Phrase {
    guard let first = actions.first else { return "" }
    let others = actions.count { $0.at == first.at } - 1
    return .soft("at \(NumberFormat.clock(wholeSeconds: first.at)): ") + label(first)
      + .soft(others > 0 ? " +\(others) more" : "")
  }

  /// Draws one row for each action, and counts those that don't fit. Rows that are left over get the
  /// first sentences of the scenario's description.
  func draw(_ canvas: inout Canvas) {
    let shown = actions.prefix(max(0, canvas.height))
    for (y, action) in shown.enumerated() {
      let time = NumberFormat.clock(wholeSeconds: action.at)
      var row = .soft("\(time)  \(ActionRows.plannedMark) ") + label(action)
      if y == 0 { row += Phrase("  in \(Int((action.at - scene.now).seconds.rounded(.up)))s") }
      if y == shown.count - 1, shown.count < actions.count {
        row += .soft("  and \(actions.count - shown.count) more")
      }
      canvas.phrase(0, y, row)
    }
    let spare = canvas.height - shown.count
    let about = (0..<max(0, spare)).lazy.map { [about = scene.status.about, width = canvas.width] in
      TextWrap.lines(TextWrap.sentences(about, width: width * (spare - $0)), width: width)
    }.first { $0.count <= spare }
    for (y, line) in zip(shown.count..., about ?? []) { canvas.text(0, y, line, .soft) }
  }

  private func label(_ planned: TimedAction) -> Phrase {
    planned.action.styledLabel(scene.simulation)
  }
}

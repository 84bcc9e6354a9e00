import ClusterSim
import Formatting
import Lessons

// The status line names the way back, and Esc removes its last part. In
// `Raft › Quorum › Messages › Keys`, the first part is the `trail`, and the others are `steps`.
extension AppState {
  /// The parts of the status line, from the outermost to the one on screen.
  public func location(in simulation: Simulation, lesson: LessonRunner?) -> [String] {
    (trail.isEmpty ? [ClusterName(simulation).text] : trail) + steps(in: simulation, lesson: lesson)
  }

  /// What is open within this cluster or lesson, in the order in which it was opened.
  public func steps(in simulation: Simulation, lesson: LessonRunner?) -> [String] {
    let isPlayedInMessages = lesson?.isPlayedInMessages == true
    var steps: [String] = []
    if messageView == nil || !isPlayedInMessages {
      if isInPanel(lesson) { steps.append(focus.title(in: simulation)) }
      if !nodeFilter.isEmpty { steps.append("Filter \(nodeFilter)") }
    }
    func names(_ pages: [Overlay]) -> [String] { pages.flatMap { $0.steps(simulation, lesson) } }
    if let view = messageView, !isPlayedInMessages || !view.returnsTo.isEmpty {
      steps += names(view.returnsTo) + ["Messages"]
    }
    if let view = messageView, case .key = view.query.subject {
      if view.showsOrders { steps.append("Orders") }
      if view.showsExample { steps.append("Shortest") }
    }
    return steps + names(overlays)
  }

  /// Whether the user has gone into a panel, from the screen on which the cluster or lesson is played.
  func isInPanel(_ lesson: LessonRunner?) -> Bool {
    isZoomed || focus != .home(of: lesson) || lesson?.isPlayedInMessages == true
  }
}

extension LessonRunner {
  /// Whether the message view is the lesson's own screen, and the panels are a step away from it.
  var isPlayedInMessages: Bool { instrument == .messages && stage != .done && !isUnguided }
}

extension Overlay {
  /// The page's name, and that of the part of it that Esc leaves first.
  fileprivate func steps(_ simulation: Simulation, _ lesson: LessonRunner?) -> [String] {
    let name = String(kind.name.prefix { $0 != ":" }).capitalizedFirst
    if kind == .faults, isList, lesson == nil || lesson?.stage == .done, simulation.canFork {
      return [name, "All faults"]
    }
    guard kind == .lessons else { return [name] }
    if !filter.text.isEmpty { return [name, "Search"] }
    return self[LearnMenuState.self].isInTopic(row: row) ? [name, "Topics"] : [name]
  }
}

extension PanelID {
  fileprivate func title(in simulation: Simulation) -> String {
    let settings = simulation.settings
    return switch self {
    case .lesson: "Charts"
    case .ring: settings.storage.engine == .leaderless ? "Hash ring" : "Shards"
    case .nodes: settings.actsOnGossip ? "Gossip" : "Nodes"
    case .cache where !settings.cache.enabled: "Panel 5"
    default: name.capitalizedFirst
    }
  }
}

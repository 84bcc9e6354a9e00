import ClusterSim
import Formatting
import Studies

/// A screen that Esc leaves. Each has one part of the top row, its own keys and its own state.
indirect enum StackEntry: Equatable, Sendable {
  case panel(PanelScreen)
  case messages(MessageViewState)
  /// The search of every order, which takes the place of the message view's caption.
  case orders
  case dialog(Overlay)

  func name(in simulation: Simulation) -> String {
    switch self {
    case .panel(let screen): screen.panel.title(in: simulation)
    case .messages(let view): view.showsExample ? "Shortest" : "Messages"
    case .orders: "Orders"
    case .dialog(let overlay): overlay.name
    }
  }

  /// Whether the entry hides all that lies below it. The others add to what is below them.
  var isOpaque: Bool {
    switch self {
    case .panel, .messages: true
    case .orders, .dialog: false
    }
  }

  var dialog: Overlay? { if case .dialog(let overlay) = self { overlay } else { nil } }
  var messages: MessageViewState? { if case .messages(let view) = self { view } else { nil } }
}

/// The dashboard, a lesson's screen, the system diagram, or the zoom of one panel.
struct PanelScreen: Equatable, Sendable {
  let panel: PanelID
  let isZoomed: Bool
  var dial: DialSelection

  /// - Parameter isAlone: Whether the system diagram hides the panels above and below it. No other
  ///   panel has that choice.
  init(panel: PanelID, isAlone: Bool = false, dial: DialSelection = DialSelection()) {
    (self.panel, self.dial) = (panel, dial)
    isZoomed = panel == .path ? isAlone : panel != .clients && panel != .lesson
  }
}

/// The cluster, the lesson or the figure that the bottom entry of a stack shows. Esc on that entry
/// leaves it for the stack from which it was opened.
public struct Home: Equatable, Sendable {
  /// What a lesson or a figure belongs to, such as `CAP theorem`. The top row begins with it, and
  /// leaves out the way that led here.
  public var heading: String?
  /// The lessons under that heading.
  public var path: [PathStop] = []
  /// Nil names the cluster after its scenario.
  public var name: ClusterName?
  /// Whether the cluster was opened from a page, as an example.
  public var isExample = false
  /// The number of the cluster that a change of settings restarted as this one. `u` returns to it.
  public var restartedCluster: Int?
  /// Whether the message view has the keys of `SandboxKeys`.
  var isSandbox = false
  public var story: StagedStory?
  var lessonStep = LessonStepState()

  /// Whether Esc leads out of it.
  public var leadsBack: Bool { isExample || heading != nil }
}

extension PanelID {
  /// The name in the top row. The panel's title begins with it, on the dashboard and in the zoom.
  func title(in simulation: Simulation) -> String {
    let settings = simulation.settings
    var hasOneLeader: Bool { LeaderPicture.nodeRows(simulation) != nil }
    return switch self {
    case .lesson: "Charts"
    case .ring: RingPanel.title(simulation, simulation.placement.scheme)
    case .nodes where hasOneLeader: settings.storage.engine == .raft ? "Election" : "Failover"
    case .nodes: FailureDetection(settings).title
    case .cache where OtherServerPanel.tier(simulation) != nil:
      OtherServerPanel.tier(simulation)!.name.capitalizedFirst
    case .cache where LeadershipView.isShown(simulation):
      settings.leadersWord.capitalizedFirst
    case .reachability where settings.actsOnGossip: "Gossip matrix"
    default: rawValue.capitalizedFirst
    }
  }
}

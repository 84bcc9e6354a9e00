import CellUI
import ClusterSim

/// Everything the screen depends on besides the simulation and the lesson: focus, selections, input
/// and dialogs. Only `AppReducer` changes it, except for fields that the main loop sets.
public struct AppState: Equatable, Sendable {
  public var profile = Profile()

  /// The panel that has the keyboard focus.
  public var focus = PanelID.clients
  public var isZoomed = false

  /// The host that the user last selected, in any panel. Read it through `target(in:)`.
  public var selectedHost: NodeID? { didSet { marksKey = false } }
  /// The node whose membership table is shown; nil means the first running node.
  public var observer: NodeID?
  /// The database key whose replicas the dashboard shows.
  public var followedKey = "user:1" { didSet { marksKey = true } }
  /// Whether the ring marks the followed key or the selected node: whichever was chosen last.
  private(set) var marksKey = false
  /// The index of the location whose clients the details dialog describes.
  public var location = 0
  /// The selected box of the system diagram.
  var selectedBox = DiagramSelection().box
  public var quorumField = QuorumField.r
  public var dial = DialSelection()
  /// The ID of the database product that the cluster stands for, whose values the dials offer.
  public var product: String?
  /// The filter text for the gossip panel. A node is listed only if its name contains this text.
  public var nodeFilter = ""
  /// The text of the last search.
  public var searched = ""

  /// Whether virtual time is paused.
  public var isPaused = false
  /// The requested speed in virtual seconds per second, 0.1 to 100.
  public var speed = 1.0
  /// The achieved speed, if it is clearly below the requested one. Set by the main loop.
  public var speedReached: Double?
  /// The latest simulated time that the run has reached. The main loop sets this only while the
  /// user has rewound to an earlier time.
  public var liveEdge: Instant?
  /// The virtual time that the simulation is jumping to, or nil if no jump is in progress. The main
  /// loop sets this.
  public var destination: Instant?
  /// Whether the run has another timeline (fork) that the user can switch to. The main loop sets
  /// this.
  public var hasOtherFork = false
  /// Whether a fork with the opposite CAP trade-off is running. For example, if this run favors
  /// consistency, the fork favors availability. The main loop sets this.
  public var hasAlternativeFork = false
  /// The event that ran when the user last stepped through the simulation one event at a time. The
  /// main loop sets this, and the next key press clears it.
  public var step: StepView?

  /// The open dialogs, with the topmost dialog last.
  public var overlays: [Overlay] = []
  /// The message view, if it is open. It replaces the panels, and dialogs open above it.
  public var messageView: MessageViewState?
  var lessonPlace: LessonPlace?
  public var line: LineEntry?
  public var message: Message?
  /// The trace number of the read or write that the user started, while that request is in flight.
  /// The main loop sets this.
  public var pendingOperation: UInt64?

  /// The clusters that are open, this one among them, and the lessons that wait to be resumed. The
  /// main loop sets this.
  public var openClusters: [OpenCluster] = []
  /// The name of this cluster or lesson, after the way that Esc leads back through others. The main
  /// loop sets this.
  public var trail: [String] = []
  /// The description of the open scenario. The main loop sets this.
  public var about = ""
  /// The figure that the open scenario stages. The main loop sets this.
  public var story: StagedStory?
  /// Whether this cluster or lesson was opened from a page, as an example. Esc then leads back to
  /// that page. The main loop sets this.
  public var isExample = false

  /// The keyboard shortcuts that triggered the most recent actions. At most `undoLimit` are kept.
  /// Actions that were scheduled, typed at the prompt or chosen in a dialog have no entry.
  var pressed: [PressedKey] = []

  /// The actions that the `u` key can undo, oldest first. At most `undoLimit` are kept.
  public var undo: [UndoRecord] = []
  public static let undoLimit = 64

  /// The learner's current answer to a prediction question, as a slider position or a choice index.
  /// It is nil until the learner moves the selection. In a design exercise, this holds the index of
  /// the selected component instead.
  public var lessonPrediction: Int?
  /// The ID of the lesson that is being played. The main loop sets this.
  public var lessonID: String?
  /// The index of the lesson step whose hint is shown.
  public var hintStep: Int?
  /// Whether the learner has been idle for a while. Set by the main loop.
  public var isWaiting = false
  /// Whether `q` was pressed once during a lesson. A second press quits.
  public var isQuitting = false

  public init() {}

  /// The learner's choices in a design exercise. Each element is an index into the possible values
  /// of one component.
  public var design: [Int] = []
  /// The estimate that the learner is typing.
  var estimate = InputLine(limit: 30)
  public var lessonEnding = LessonEnding()

  /// Closes other dialogs and opens the lesson menu, with the next lesson to play selected.
  public mutating func openLessons(_ lessons: [LessonEntry]) {
    let course = Course(lessons, userTopics: learn.userTopics)
    var menu = Overlay(.lessons, state: LearnMenuState(course, userTopics: learn.userTopics))
    menu.row = course.nextRow(on: learn.path, resuming: learn.lastLeft)
    overlays = [menu]
  }

  /// Whether a dialog is open, possibly behind another one.
  public func shows(_ kind: Overlay.Kind) -> Bool { overlays.contains { $0.kind == kind } }

  /// The topmost overlay, which receives key presses.
  public var top: Overlay? { overlays.last }
}

/// The key press that triggered an action.
struct PressedKey: Equatable, Sendable {
  let action: Action
  let at: Instant
  let key: String
}

/// One of the three quorum settings: N, R or W.
public enum QuorumField: Int, CaseIterable, Sendable {
  case n, r, w

  /// The path of this field's setting, such as `storage.r`.
  public var path: String { "storage.\(self)" }

  func value(in storage: Settings.Storage) -> Int {
    switch self {
    case .n: storage.n
    case .r: storage.r
    case .w: storage.w
    }
  }
}

/// A new value for N, R or W.
struct QuorumChange: Equatable, Sendable {
  let field: QuorumField
  let value: Int

  init(_ field: QuorumField, _ value: Int) { (self.field, self.value) = (field, value) }
}

/// A status message for the user. The cost panel shows it until the next key press.
public struct Message: Equatable, Sendable {
  public enum Kind: Sendable { case note, done, error }
  public var kind: Kind
  public var text: String
  /// The trace number of the user's read or write that this message reports on. Pressing Enter
  /// shows that request hop by hop.
  public var operation: UInt64?

  public init(_ kind: Kind, _ text: String, operation: UInt64? = nil) {
    self.kind = kind
    self.text = text
    self.operation = operation
  }
}

import CellUI
import ClusterSim
import Dials

/// What the user has opened, selected and typed in one cluster, lesson or figure.
public struct AppState: Equatable, Sendable {
  @Indirect public var profile = Profile()

  /// The open screens. The first is that of `home`, and is always there. The top row lists them, the
  /// last gets the keys, and Esc closes it.
  var stack: [StackEntry]
  @Indirect public var home = Home()

  /// The host that the user last selected, in any panel. Read it through `target(in:)`.
  public var selectedHost: NodeID? { didSet { marksKey = false } }
  /// The nodes whose views of the membership the user chose, the latest last. Each data center has one at most.
  public var observers: [NodeID] = []
  /// The database key whose replicas the dashboard shows.
  public var followedKey = "user:1" { didSet { marksKey = true } }
  /// Whether the ring marks the followed key or the selected node: whichever was chosen last.
  private(set) var marksKey = false
  /// The index of the location whose clients the details dialog describes.
  public var location = 0
  var selectedBox = DiagramSelection().box
  /// The value that `-` and `+` change in a sandbox.
  public var quorumField = QuorumField.r

  public var isPaused = false
  /// The requested speed in virtual seconds per second, 0.1 to 100.
  public var speed = 1.0

  @Indirect public var line: LineEntry?
  @Indirect public var message: Message?

  /// The keyboard shortcuts that triggered the most recent actions. At most `undoLimit` are kept.
  /// Actions that were scheduled, or chosen in a menu of faults, have no entry.
  var pressed: [PressedKey] = []

  /// The actions that the `u` key can undo, oldest first. Only a long list exceeds `undoLimit`.
  public var undo: [UndoRecord] = []
  public static let undoLimit = 64

  /// Whether `q` was pressed once during a lesson. A second press quits.
  public var isQuitting = false
  /// What the last input selected, if that was a click.
  var clicked: ClickTarget?

  public init(home panel: PanelID = .clients) { stack = [.panel(PanelScreen(panel: panel))] }

  /// Follows the workload's most popular key, which has another name if there are several kinds.
  public init(home panel: PanelID, of simulation: Simulation) {
    self.init(home: panel)
    followedKey = simulation.mostPopularKey ?? followedKey
  }
}

/// The key press that triggered an action.
struct PressedKey: Equatable, Sendable {
  let action: Action
  let at: Instant
  let key: String
}

/// A status message for the user. It is shown until the next key press.
public struct Message: Equatable, Sendable {
  public enum Kind: Sendable { case note, done, error }
  public var kind: Kind
  public var text: String
  /// The trace number of the user's read or write that this message reports on. Pressing Enter
  /// shows that request hop by hop.
  public var operation: UInt64?
  /// The event that this message reports on, if the user has stepped through one.
  public var step: StepView?
  /// When a message about the cluster's state of the moment disappears, even if no key is pressed.
  public var until: Instant?

  public init(_ kind: Kind, _ text: String, operation: UInt64? = nil) {
    self.kind = kind
    self.text = text
    self.operation = operation
  }

  var phrase: Phrase { kind == .error ? .bold(text, .failed) : Phrase(text) }
}

extension AppState {
  /// Lets the message go when it has been read. It hides a row, and the cluster may change meanwhile.
  public mutating func limitMessage(from now: Instant) {
    let until = now + .seconds(6) * max(1, Int(speed))
    message?.until = until
  }

  /// Like `limitMessage`, for a refusal, which the next planned action can make false.
  public mutating func limitRefusal(in simulation: Simulation) {
    limitMessage(from: simulation.now)
    let planned = simulation.configuration.actions.map(\.at).filter { $0 > simulation.now }
    let until = (planned + [message?.until].compactMap { $0 }).min()
    message?.until = until
  }
}

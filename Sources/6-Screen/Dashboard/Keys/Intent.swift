import ClusterSim

/// A request from the user. It comes from a key press, a row chosen on the help screen, or a
/// command typed at the prompt.
public indirect enum Intent: Hashable, Sendable {
  // These intents control the program itself rather than the simulated cluster.
  case quit, redraw, suspend, nextTheme, mouse, copyScreen, saveRecording
  case show(Overlay.Kind)
  /// These intents open another cluster, or return to the previous one.
  case open, returnToCluster
  /// Restart this cluster from time zero.
  case reset
  case command, search, follow

  case messages
  // Pause, single-step, or return to the latest time.
  case pause, step, live
  /// `switchFork` switches to the run's other fork, and `compareForks` compares the two forks.
  case switchFork, compareForks
  /// Seek by whole seconds. A negative value goes back.
  case seek(Int)
  case faster, slower, normalSpeed

  /// Open the panel with this number.
  case panel(Int)
  case move(Move)
  case details, zoom, back
  case observer

  // Apply a fault or change to the cluster. The string is the action's verb in `FaultCatalog`.
  case fault(Verb)
  /// Inject an action whose target and amount are already known.
  case act(Action)
  case undo, healAll, recover
  /// Switch to the other option of the cluster's `CAPChoice`.
  case cap
  /// The same, with the choice that the cluster would have if it stood for no product.
  case toggleQuorum
  /// These intents act on the box that is selected in the system diagram.
  case addMachine, removeMachine
  case resize(up: Bool)
  /// Raise or lower the request rate by one step.
  case traffic(up: Bool)

  // Open the lesson menu, or control the current lesson.
  case lessons, lessonContinue, lessonHint, lessonRetry, lessonPrevious, lessonSkip, lessonLeave
}

public enum Move: Equatable, Sendable {
  case up, down, left, right, first, last, pageUp, pageDown
}

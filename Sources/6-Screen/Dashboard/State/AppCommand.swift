import ClusterSim
import Lessons
import ScenarioFiles
import Studies

/// Requests from the reducer to the main loop. Pausing and speed need no command, because the main
/// loop reads `AppState.isPaused` and `AppState.speed` every frame.
public indirect enum AppCommand: Equatable, Sendable {
  /// Inject the action at the current virtual time. If that throws, the main loop calls
  /// `AppReducer.refused`.
  case inject(Action)
  /// End the fault that was just injected, once it has lasted this long.
  case end(Verb, after: SimDuration)
  /// Run the simulation up to the next event that the dashboard can show.
  case step
  /// Run the simulation until the message view has a row after the one with this ID, if one comes.
  case runToMessage(after: Int?)
  /// Run the paused simulation until the request that was just sent has ended.
  case runToResponse
  /// Let the request that was just sent end before the next command, without drawing a frame.
  case finishRequest
  /// Jump forward by this much virtual time. A negative duration rewinds.
  case seek(SimDuration)
  /// Undo any rewinding, and jump to the latest time that the run has reached.
  case seekLive
  /// Rewind to just before this action.
  case revert(UndoRecord)
  /// Switch to the run's other fork. That fork was saved when the user rewound the run and then
  /// took an action.
  case switchFork
  /// Go to the run that had the other option of the choice about writes since just before the partition.
  case replayPartition
  /// Run the two forks to the same time, and then show their comparison.
  case compareForks
  /// Simulate the cluster for the given duration twice, with and without the action. Then show the
  /// two runs side by side.
  case preview([Action], for: SimDuration)
  case quit
  case redraw
  /// Restore the terminal and suspend the process (^Z).
  case suspend
  case nextTheme
  /// Switch to the theme with this name or path.
  case theme(String)
  /// Turn mouse reporting on or off, to match `Profile.isMouseOn`.
  case setMouse(Bool)
  /// Save the screen as text, and report the file path through `AppState.message`.
  case copyScreen
  /// Saves the screen, and beside it the whole page.
  case copyPage(markdown: String)
  /// Save the session as a recording, and report the file path through `AppState.message`.
  case saveRecording
  case lesson(LessonCommand)
  /// Load the user's scenarios, and show the list of clusters that can be opened.
  case listClusters
  /// Open a scenario by name or file path.
  case open(String)
  case openEngine(Settings.Engine)
  /// Reopen this cluster with other settings, each given as `PATH=VALUE`.
  case openWith([String])
  /// Reopen this cluster with another number of nodes, and without its faults.
  case openWithNodes(Int)
  /// Run the open figure again, with its variant or without.
  case switchVariant
  case openCluster(ClusterConfiguration, name: String)
  /// Open a new cluster and run it until `after` has elapsed. Then show the latest request that
  /// failed or returned stale data.
  case openIncident(ClusterConfiguration, name: String, after: SimDuration)
  case showMyClusterForm
  /// Show the page of failures of the user's own cluster.
  case startMyClusterTrial
  /// Save the user's cluster as a scenario file, and report the file path through
  /// `AppState.message`.
  case saveMyCluster
  case openMyCluster
  /// Store the user's cluster as the one that `O` offers, also in later sessions.
  case rememberMyCluster
  case forgetMyCluster
  /// Show the page of failures of a scenario with a fix.
  case tryFix(Fix, on: Scenario)
  case saveProposal
  /// Open the proposed cluster ten seconds before these faults, or at its start if there are none.
  case openProposal([Action])
  /// Opens the run in which a sequence of faults does harm.
  case playSequence(SequenceFinding.Example)
  /// Return to the previous cluster or lesson, in the state in which it was left.
  case returnToCluster
  /// Show the `OpenCluster` with this ID.
  case switchTo(Int)
  /// Close the `OpenCluster` with this ID without saving it.
  case discard(Int)

  /// Whether the command depends on the current simulated time. If so, a seek (a jump in simulated
  /// time) that is in progress must finish before the command runs.
  public var dependsOnCurrentTime: Bool {
    switch self {
    case .inject, .end, .revert, .switchFork, .replayPartition, .compareForks, .preview, .step,
      .runToMessage,
      .runToResponse, .finishRequest, .lesson:
      true
    default: false
    }
  }
}

public enum LessonCommand: Equatable, Sendable {
  /// Start or resume the lesson. Esc there returns to the dialogs that are open now. With `missedStep`,
  /// the lesson starts at that step, for a second try at its question.
  case start(id: String, missedStep: Int? = nil)
  case predict(PredictionAnswer)
  /// Build and run a cluster from the learner's choices in a design exercise, with one value per
  /// design decision.
  case build([String])
  /// Continue to the next step or, after the last step, to the next lesson.
  case next
  /// Restart the lesson step, and restore the cluster to its state at the start of the step.
  case retry
  /// Start the previous step again.
  case previous
  /// Perform the current lesson step on the learner's behalf, and show the result.
  case skip
  /// Return to the cluster that was open before the lesson, and close its dialogs. The lesson can be
  /// resumed.
  case leave
}

import CellUI
import ClusterSim
import Lessons

// Finds out whether a key would act, by pressing it on a copy of the state. So the rules exist only
// once, in the reducer and the simulation.
extension Scene {
  /// Why the intent would do nothing now, or nil if it would act. The text is empty if a press
  /// would give no reason.
  func refusal(of intent: Intent) -> String? {
    if let known = pictures.refusals[intent] { return known }
    let reason =
      intent.emptyNote(simulation) ?? lesson?.refusal(of: intent, in: simulation)?.text
      ?? tryOut(intent)
    pictures.refusals[intent] = .some(reason)
    return reason
  }

  private func tryOut(_ intent: Intent) -> String? {
    switch intent {
    // These always act, and opening some of them takes long.
    case .messages, .lessons, .show, .pause, .quit, .follow: return nil
    default: break
    }
    var reducer = trialReducer()
    let before = reducer.state
    reducer.perform(intent)
    guard reducer.commands.isEmpty else { return rejection(of: reducer.commands) }
    if let message = reducer.state.message, message.kind != .done { return message.text }
    return reducer.state == before ? "" : nil
  }

  /// A reducer on which to try something out.
  func trialReducer(lessons: [LessonEntry] = []) -> AppReducer {
    var context = ReducerContext(
      size: Size(width: 80, height: 24), lesson: lesson, lessons: lessons)
    context.status = status
    var reducer = AppReducer(state: state, simulation: simulation, context: context)
    reducer.state.message = nil
    reducer.knownScene = self
    return reducer
  }

  /// Whether a copy of the cluster can be changed between two frames.
  var isCheapToCopy: Bool { nodes.count <= 64 && settings.workload.keys <= 20_000 }

  /// The simulation's reason to reject the first action. It isn't asked if a copy of the cluster
  /// would take too long to change, or if its answer could give away an incident.
  func rejection(of commands: [AppCommand]) -> String? {
    guard case .inject(let action)? = commands.first, !hidesCause, isCheapToCopy else { return nil }
    switch action {
    // The reducer has chosen these by the state of their target.
    case .kill, .restart, .heal: return nil
    default:
      if let known = pictures.rejections[action] { return known }
      var fork = simulation
      var reason: String?
      do { try fork.inject(action) } catch { reason = error.message }
      pictures.rejections[action] = .some(reason)
      return reason
    }
  }
}

/// What decides whether a key acts. No metric does, and neither does a dialog, the prompt or a
/// status message.
struct KeyInputs: Equatable {
  private var state: AppState
  private let status: SessionStatus
  /// The numbers of logged events and of actions. Whatever happens to a host, a link or a setting is
  /// one of those.
  let progress: [Int]
  private let step: Int?
  private let stage: LessonRunner.Stage?

  init(_ scene: Scene) {
    state = scene.state
    state.overlays = []
    (state.message, state.line) = (nil, nil)
    state.profile = Profile()
    var status = scene.status
    status.speedReached = nil
    self.status = status
    progress = [scene.simulation.log.total, scene.simulation.actionLog.count]
    (step, stage) = (scene.lesson?.stepIndex, scene.lesson?.stage)
  }
}

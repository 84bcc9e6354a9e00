import ClusterSim
import Lessons

/// Why a lesson doesn't allow something at this point.
public enum LessonRefusal: Equatable, Sendable {
  case awaitsPrediction, loadIsRising, testsDesign, stepIsDone, isFirstStep
  case wouldLeave, wouldReset
  case revealsAnswer, revealsFault, detailsRevealFault, revealsRemedy, bypassesDiagnosis
  /// A puzzle or a growth stage rules out this particular action, for the given reason.
  case action(String)

  /// The reason, with the dashboard's keys.
  var text: String {
    switch self {
    case .awaitsPrediction: "Make your prediction first (Enter)."
    case .testsDesign: "Your design is being tested. Press R to restart the step."
    case .stepIsDone: "This step is done. Enter continues."
    case .isFirstStep: "This is the first step. R starts it again."
    case .wouldLeave: "Press X to leave the lesson first. You can resume it later with t."
    case .wouldReset: "You can't reset the cluster in a lesson. Press R to restart this step."
    default: plainText
    }
  }

  /// The reason, for `--plain`.
  public var plainText: String {
    switch self {
    case .awaitsPrediction: "Make your prediction first."
    case .loadIsRising: "First watch what the new load does to the system."
    case .testsDesign: "Your design is being tested. Type retry to restart the step."
    case .stepIsDone: "This step is done."
    case .isFirstStep: "This is the first step. Type retry to start it again."
    case .wouldLeave: "Leave the lesson first."
    case .wouldReset: "You can't reset the cluster in a lesson. Type retry to restart this step."
    case .revealsAnswer: "What-if runs are disabled in lessons: they would reveal the next answer."
    case .revealsFault: "The messages would give away the fault. Diagnose it first."
    case .detailsRevealFault: "The details would give away the fault. Diagnose it first."
    case .revealsRemedy: "The advice would give away the fault. Diagnose it first."
    case .bypassesDiagnosis: "Undo and heal are disabled in this step: diagnose the fault."
    case .action(let reason): reason
    }
  }
}

extension LessonRunner {
  /// Returns why the learner may not do this now, or nil if they may. This is the only place that
  /// decides, whether the intent comes from a key, the help, the prompt, a click or `--plain`.
  public func refusal(of intent: Intent, in simulation: Simulation) -> LessonRefusal? {
    guard stage != .done else { return nil }
    let noWayBack: LessonRefusal? = isUnguided ? .bypassesDiagnosis : nil
    switch intent {
    case .open, .returnToCluster: return .wouldLeave
    case .reset: return .wouldReset
    case .lessonPrevious: return stepIndex == 0 ? .isFirstStep : nil
    case .switchFork, .compareForks: return .revealsAnswer
    case .messages where stage == .asking && step?.isOnWhiteboard == true: return .awaitsPrediction
    case .messages: return isUnguided ? .revealsFault : nil
    case .details where isUnguided: return .detailsRevealFault
    case .show(.improve) where isUnguided: return .revealsRemedy
    case .show(.improve):
      return stage == .asking ? .awaitsPrediction : stage == .watching ? .loadIsRising : nil
    case .pause, .faster, .slower: return isPaused ? lock : nil
    case .undo, .healAll, .recover, .seek, .live, .step: return lock ?? noWayBack
    case .cap, .toggleQuorum:
      // A lesson's goals hold against other quorum sizes and fencing, but not against other reads.
      let storage = simulation.settings.storage
      let isKnown = storage.usesNumericQuorum || storage.engine == .primaryReplica
      return lock ?? (isKnown ? nil : .action("This lesson's cluster has no such switch."))
    case .show(.faults), .fault, .addMachine, .removeMachine, .resize, .traffic:
      return lock
    case .act(let action):
      if let lock { return lock }
      if let reason = objection(to: action, in: simulation) { return .action(reason) }
      switch action {
      case .heal, .recover, .thaw: return noWayBack
      default: return nil
      }
    case .quit, .redraw, .suspend, .nextTheme, .mouse, .copyScreen, .saveRecording, .show, .command,
      .search, .follow, .normalSpeed, .panel,
      .move, .details, .zoom, .back, .observer, .lessons, .lessonContinue,
      .lessonHint, .lessonRetry, .lessonSkip, .lessonLeave:
      return nil
    }
  }

  /// Why the cluster can't be changed at all now, if it can't.
  var lock: LessonRefusal? {
    switch stage {
    case .asking: .awaitsPrediction
    case .concluding: .stepIsDone
    case .acting where step?.design != nil: .testsDesign
    case .watching, .acting, .done: nil
    }
  }
}

extension AppReducer {
  /// Returns true, and shows the reason, if the lesson refuses the intent.
  mutating func isRefused(_ intent: Intent) -> Bool {
    guard let refusal = context.lesson?.refusal(of: intent, in: simulation) else { return false }
    say(.note, refusal.text)
    return true
  }
}

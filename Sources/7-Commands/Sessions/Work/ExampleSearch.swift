import CellUI
import ClusterSim
import Dashboard

/// Finds the request that stands below panel 6, and replays the run to record its messages.
struct ExampleSearch {
  /// It stays until its successor is recorded, so that the room doesn't flicker.
  private(set) var shown: RequestExample?
  private var occasion: RequestExample.Occasion?
  private var replay: MessageReplay?
  private var checked: Check?

  /// The cause is looked at once a second, and after an action or a new size.
  private struct Check: Equatable {
    let second: Int
    let actions: Int
    let screen: Size
  }

  /// Returns false if there is nothing to do.
  fileprivate mutating func advance(along timeline: Timeline, _ screen: Size, _ scene: () -> Scene)
    -> Bool
  {
    if let occasion, let isDone = replay?.advance(along: timeline) {
      if isDone { shown = RequestExample(replay.take()!.diagram, for: occasion) }
      return true
    }
    let check = Check(
      second: Int(timeline.simulation.now.seconds), actions: timeline.position, screen: screen)
    guard check != checked else { return false }
    checked = check
    let scene = scene()
    guard let wanted = RequestExample.Occasion(scene, screen: screen), wanted != occasion else {
      return false
    }
    guard let query = wanted.query(in: scene) else {
      occasion = nil
      return shown.take() != nil
    }
    (occasion, replay) = (wanted, MessageReplay(query, of: timeline))
    return true
  }
}

struct ExampleJob: BackgroundJob {
  static func owner(in state: AppState) -> PageID? {
    state.messageView == nil ? .dashboard : nil
  }

  init(_ session: Session) {}

  func advance(_ session: Session) -> JobProgress {
    let timeline = session.timeline
    guard let screen = (session as? DashboardSession)?.terminal.size, timeline.destination == nil
    else { return .idle }
    let (state, lesson) = (session.state, session.activeLesson?.runner)
    let writes = session.workspace.replay?.comparison
    let hasWorked = session.workspace.example.advance(along: timeline, screen) {
      Scene(
        timeline.simulation, state, lesson: lesson, counterfactuals: timeline.counterfactuals,
        whatIfs: timeline.whatIfStudy.whatIfs, writes: writes)
    }
    return hasWorked ? .worked : .idle
  }
}

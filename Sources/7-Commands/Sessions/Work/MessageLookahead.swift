import ClusterSim
import Dashboard

/// Looks for the message view's next message in a copy of the run. The run itself moves only if there
/// is one.
struct MessageLookahead: Job {
  /// How many events the copy may run ahead. A large cluster reaches this before the time is up.
  private static let maxEvents = 1_000_000

  /// The ID of the last row that the view has.
  private let last: Int?
  private var view: MessageViewState
  private var future: Timeline
  private var replay: MessageReplay
  /// Takes the run to the message, once that is known to come.
  private var search: MessageSearchJob?

  init(after last: Int?, in view: MessageViewState, of timeline: Timeline) {
    self.last = last
    self.view = view
    future = timeline
    replay = MessageReplay(view.query, of: timeline)
  }

  mutating func advance(_ session: Session) -> JobProgress {
    if let search { return search.advance(session) }
    guard replay.advance(along: future) else { return .worked }
    if let diagram = replay.takeDiagram() { view.show(diagram) }
    let present = session.timeline.simulation
    let job = MessageSearchJob(.message(after: last), from: present.now)
    if view.selectLine(after: last) {
      search = job
    } else if let stop = job.stop(after: future.simulation.now), future.simulation.overload == nil,
      future.simulation.eventsProcessed - present.eventsProcessed < Self.maxEvents
    {
      future.advance(to: stop)
    } else {
      session.state.messageView?.silentUntil = future.simulation.now
      session.state.message = session.state.messageView?.ending(at: present.now)
        .map { Message(.note, $0) }
      return .finished
    }
    return .worked
  }

  func status(_ session: Session) -> String? { "Looking for another message" }
}

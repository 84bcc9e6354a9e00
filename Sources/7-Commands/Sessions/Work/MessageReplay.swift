import ClusterSim
import Dashboard
import MessageDiagrams
import ScenarioFiles

/// Replays a timeline from a checkpoint to record one message diagram, and then keeps up with it.
struct MessageReplay {
  let recorder: MessageRecorder
  /// The number of the timeline's actions that the recorder has repeated.
  private var position: Int
  /// The recorder's revision when its diagram was last taken.
  private var shownRevision: Int?

  /// How much is replayed at once after a key or before a frame. The rest is background work.
  static let slicesPerKey = 8
  /// A diagram says so once it is `notableLag` behind the clock, and skips ahead at `maxLag`.
  static let (notableLag, maxLag) = (SimDuration.seconds(2), SimDuration.seconds(120))

  init(_ query: MessageQuery, of timeline: Timeline) {
    let checkpoint = timeline.checkpoint(before: query.from)
    recorder = MessageRecorder(checkpoint.simulation, query)
    position = checkpoint.position
  }

  /// Begins at the timeline's present, for a query that begins there too.
  init(skippingTo query: MessageQuery, of timeline: Timeline) {
    recorder = MessageRecorder(timeline.simulation, query)
    position = timeline.position
  }

  /// Replays one slice. Returns true once the recorder has reached the timeline's present, or the
  /// end of its query.
  mutating func advance(along timeline: Timeline) -> Bool {
    let present = Recording.Moment(
      timeline.simulation.now, after: timeline.simulation.eventsProcessed)
    if let end = recorder.query.until, recorder.simulation.now > end { return true }
    let next = timeline.appliedAction(at: position)
    let moment = next?.moment ?? present
    // An overloaded run stops handling events, and so must its replay.
    let budget = min(Fork.slice, present.eventsRemaining(in: recorder.simulation))
    guard recorder.run(until: moment.settled, maxEvents: budget) || budget < Fork.slice else {
      return false
    }
    _ = recorder.run(until: moment.time, maxEvents: moment.eventsRemaining(in: recorder.simulation))
    guard let next else { return true }
    try? recorder.inject(next.done.action)
    position += 1
    return false
  }

  /// The diagram, if it has changed since the last call.
  mutating func takeDiagram() -> MessageDiagram? {
    guard shownRevision != recorder.revision else { return nil }
    // Only the first diagram is made from all rows. Later ones add to what it has settled.
    if shownRevision != nil { recorder.settle() }
    shownRevision = recorder.revision
    return MessageDiagram(recorder)
  }
}

/// Brings the message view up to date between frames.
struct MessageJob: BackgroundJob {
  static func isWanted(_ state: AppState) -> Bool { state.messageView != nil }

  init?(_ session: Session) {}

  mutating func advance(_ session: Session) -> JobProgress {
    session.workspace.updateMessageView(slices: 1) == .current ? .idle : .worked
  }
}

extension Workspace {
  enum MessageProgress { case current, updated, behind }

  /// Replays what may be replayed between a key and its frame. A view that opens on a busy cluster
  /// appears at once, and its diagram follows.
  func updateMessageViewForFrame() {
    let isOpening = state.messageView?.content == nil && !timeline.simulation.isQuiet
    updateMessageView(slices: isOpening ? 1 : MessageReplay.slicesPerKey)
  }

  /// Replays at most `slices` slices for the message view. The first diagram appears only when the
  /// replay has caught up, so that the view never opens on half a story.
  @discardableResult
  func updateMessageView(slices: Int) -> MessageProgress {
    AppReducer.followLesson(lesson?.runner, &state, timeline.simulation)
    if timeline.destination == nil { state.closeMessagesOfUnknownHost(in: timeline.simulation) }
    guard var query = state.messageView?.query, timeline.destination == nil else {
      // While the run seeks, the old diagram may name hosts that don't exist yet.
      if let query = state.messageView?.query { state.messageView?.show(query) }
      messageReplay = nil
      return .current
    }
    if messageReplay?.recorder.query != query {
      // After a rewind, the diagram may have begun in what is now the future.
      if query.from > timeline.simulation.now {
        query = MessageQuery(query.subject, in: timeline.simulation)
      }
      state.messageView?.show(query)
      messageReplay = MessageReplay(query, of: timeline)
    }
    guard (0..<slices).contains(where: { _ in messageReplay!.advance(along: timeline) }) else {
      noteLag(of: query)
      return .behind
    }
    if state.messageView?.lag != nil { state.messageView?.lag = nil }
    guard let diagram = messageReplay!.takeDiagram() else {
      if state.messageView?.content != nil { return .current }
      state.messageView?.show(MessageDiagram(messageReplay!.recorder))
      return .updated
    }
    state.messageView?.show(diagram)
    return .updated
  }

  /// Lets a diagram that has fallen behind a fast run show how far it has come, or skip ahead.
  private func noteLag(of query: MessageQuery) {
    let now = timeline.simulation.now
    let lag = now - messageReplay!.recorder.simulation.now
    guard state.messageView?.content != nil, !query.isFocused, lag >= MessageReplay.notableLag
    else {
      return
    }
    guard lag < MessageReplay.maxLag else {
      let present = MessageQuery(query.subject, from: now)
      messageReplay = MessageReplay(skippingTo: present, of: timeline)
      state.messageView?.show(present)
      _ = messageReplay!.advance(along: timeline)
      state.messageView?.show(MessageDiagram(messageReplay!.recorder))
      return
    }
    let shown = SimDuration.seconds(lag.seconds.rounded())
    guard shown != state.messageView?.lag else { return }
    state.messageView?.lag = shown
    if let diagram = messageReplay!.takeDiagram() { state.messageView?.show(diagram) }
  }
}

/// Advances a paused run until the message view has something new.
struct MessageSearchJob: Job {
  enum Goal {
    /// A row after the one with this ID.
    case message(after: Int?)
    /// The response to the request that the user has just sent.
    case response
  }

  private let goal: Goal
  private let end: Instant

  /// How far the job runs before it gives up.
  private static let span = SimDuration.seconds(30)

  init(_ goal: Goal, from now: Instant) { (self.goal, end) = (goal, now + Self.span) }

  func advance(_ session: Session) -> JobProgress {
    guard session.state.messageView != nil else { return .finished }
    guard session.workspace.updateMessageView(slices: 1) != .behind else { return .worked }
    let isFound =
      switch goal {
      case .message(let last): session.state.messageView?.selectLine(after: last) ?? true
      case .response: session.state.pendingOperation == nil
      }
    if isFound { return .finished }
    let now = session.timeline.simulation.now
    guard now < end else {
      session.state.message = Message(.note, "Nothing more happened to it in \(Self.span).")
      return .finished
    }
    if session.activeLesson?.runner.isPaused == true { return .finished }
    // The steps grow, because each one ends with a new diagram.
    let elapsed = now - (end - Self.span)
    session.timeline.advance(
      to: min(end, now + max(.milliseconds(10), min(elapsed / 4, .seconds(1)))))
    session.refresh()
    return .worked
  }

  func status(_ session: Session) -> String? {
    guard case .message = goal else { return "Running until the response" }
    return "Running until the next message"
  }
}

import ClusterSim
import Dashboard
import MessageDiagrams
import ScenarioFiles

/// Replays a timeline from a checkpoint to record one message diagram, and then keeps up with it.
struct MessageReplay {
  let recorder: MessageRecorder
  /// The number of the timeline's actions that the recorder has repeated.
  private var position: Int
  /// The sum of the recorders' revisions when the diagram was last taken.
  private var shownRevision: Int?
  /// The replay of a second key that shares the diagram, if there is one.
  private var companions: [MessageReplay] = []

  /// How much is replayed at once after a key or before a frame. The rest is background work.
  static let slicesPerKey = 8
  /// A diagram says so once it is `notableLag` behind the clock, and skips ahead at `maxLag`.
  static let (notableLag, maxLag) = (SimDuration.seconds(2), SimDuration.seconds(120))

  /// - Parameter needsWarmUp: Whether the query is useless without its part in a lesson's warm-up.
  init(_ query: MessageQuery, of timeline: Timeline, needsWarmUp: Bool = false) {
    let checkpoint = timeline.checkpoint(before: query.from)
    var start = checkpoint.simulation
    // A lesson's timeline begins after the warm-up, whose requests may belong to a key's story.
    let isStory = if case .key = query.subject { query.from == .zero } else { false }
    if isStory || needsWarmUp, query.from < start.now, start.isQuiet, start.actionLog.isEmpty {
      start = (try? Simulation(start.configuration)) ?? start
    }
    recorder = MessageRecorder(start, query)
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
    if companions.isEmpty, let second = recorder.query.ofSecondKey(in: timeline.simulation) {
      companions = [MessageReplay(second, of: timeline)]
    }
    return advanceOwn(along: timeline)
      && companions.indices.allSatisfy { companions[$0].advanceOwn(along: timeline) }
  }

  private mutating func advanceOwn(along timeline: Timeline) -> Bool {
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
    let revision = companions.reduce(recorder.revision) { $0 + $1.recorder.revision }
    guard shownRevision != revision else { return nil }
    // Only the first diagram is made from all rows. Later ones add to what it has settled.
    if shownRevision != nil { recorder.settle() }
    shownRevision = revision
    return diagram
  }

  var diagram: MessageDiagram {
    companions.reduce(into: MessageDiagram(recorder)) { $0.merge($1.diagram) }
  }
}

/// Brings the message view up to date, with a replay that lasts as long as the view is open.
struct MessageJob: BackgroundJob {
  enum Progress { case current, updated, behind }

  private(set) var replay: MessageReplay?

  static func owner(in state: AppState) -> PageID? {
    state.messageView.flatMap { $0.followsRun ? $0.id : nil }
  }

  init() {}
  init(_ session: Session) {}

  mutating func advance(_ session: Session) -> JobProgress {
    update(session.workspace, slices: 1) == .current ? .idle : .worked
  }

  /// Replays at most `slices` slices. The first diagram appears only when the replay has caught up,
  /// so that the view never opens on half a story.
  fileprivate mutating func update(_ workspace: Workspace, slices: Int) -> Progress {
    let timeline = workspace.timeline
    if timeline.destination == nil {
      workspace.state.closeMessagesOfUnknownHost(in: timeline.simulation)
    }
    guard var view = workspace.state.messageView else { return .current }
    defer { workspace.state.messageView = view }
    var query = view.query
    guard timeline.destination == nil else {
      // While the run seeks, the old diagram may name hosts that don't exist yet.
      view.show(query)
      replay = nil
      return .current
    }
    if replay?.recorder.query != query {
      // After a rewind, the diagram may have begun in what is now the future.
      if query.from > timeline.simulation.now {
        query = MessageQuery(query.subject, in: timeline.simulation)
      }
      view.show(query)
      replay = MessageReplay(query, of: timeline)
    }
    guard (0..<slices).contains(where: { _ in replay!.advance(along: timeline) }) else {
      noteLag(in: &view, behind: timeline)
      return .behind
    }
    view.lag = nil
    let diagram = replay!.takeDiagram()
    guard diagram != nil || view.content == nil else { return .current }
    view.show(diagram ?? replay!.diagram)
    return .updated
  }

  /// Lets a diagram that has fallen behind a fast run show how far it has come, or skip ahead.
  private mutating func noteLag(in view: inout MessageViewState, behind timeline: Timeline) {
    let now = timeline.simulation.now
    let lag = now - replay!.recorder.simulation.now
    guard view.content != nil, !view.query.isFocused, lag >= MessageReplay.notableLag else {
      return
    }
    guard lag < MessageReplay.maxLag else {
      let present = MessageQuery(view.query.subject, from: now)
      replay = MessageReplay(skippingTo: present, of: timeline)
      view.show(present)
      _ = replay!.advance(along: timeline)
      view.show(replay!.diagram)
      return
    }
    let shown = SimDuration.seconds(lag.seconds.rounded())
    guard shown != view.lag else { return }
    view.lag = shown
    if let diagram = replay!.takeDiagram() { view.show(diagram) }
  }
}

extension Workspace {
  /// Replays what may be replayed between a key and its frame. A view that opens on a busy cluster
  /// appears at once, and its diagram follows.
  func updateMessageViewForFrame() {
    let isOpening = state.messageView?.content == nil && !timeline.simulation.isQuiet
    updateMessageView(slices: isOpening ? 1 : MessageReplay.slicesPerKey)
  }

  /// Runs at most `slices` slices of the message view's job, out of turn.
  @discardableResult
  func updateMessageView(slices: Int) -> MessageJob.Progress {
    AppReducer.followLesson(lesson?.runner, &state, timeline.simulation)
    guard let page = MessageJob.owner(in: state) else { return .current }
    var job = scheduler.take(MessageJob.self, for: page) as? MessageJob ?? MessageJob()
    defer { scheduler.keep(job, as: MessageJob.self, for: page) }
    return job.update(self, slices: slices)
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
  private let start: Instant

  init(_ goal: Goal, from now: Instant) { (self.goal, start) = (goal, now) }

  /// How far the job runs before it gives up.
  private var span: SimDuration {
    if case .response = goal { .seconds(5) } else { .seconds(30) }
  }

  /// When to look again, or nil if it is time to give up. The steps grow, because each one ends with a
  /// new diagram.
  func stop(after now: Instant) -> Instant? {
    guard now < start + span else { return nil }
    return min(start + span, now + max(.milliseconds(10), min((now - start) / 4, .seconds(1))))
  }

  func advance(_ session: Session) -> JobProgress {
    guard session.state.messageView != nil else { return .finished }
    guard session.workspace.updateMessageView(slices: 1) != .behind else { return .worked }
    let isFound =
      switch goal {
      case .message(let last): session.state.messageView?.selectLine(after: last) ?? true
      case .response: hasResponse(session)
      }
    if isFound { return .finished }
    guard let stop = stop(after: session.timeline.simulation.now) else {
      session.say(.note, "Nothing more happened to it in \(span).")
      return .finished
    }
    if session.activeLesson?.runner.isPaused == true { return .finished }
    session.timeline.advance(to: stop)
    session.refresh()
    return .worked
  }

  /// Whether the user's request has its result, or can get no further without a held message.
  private func hasResponse(_ session: Session) -> Bool {
    let (simulation, isOver) = (
      session.timeline.simulation, session.workspace.pendingOperation == nil
    )
    guard simulation.isHoldingMessages else { return isOver }
    // A log is shipped on a timer, a little after its write. Traffic never settles.
    return simulation.now >= start + .milliseconds(100)
      && (!simulation.isQuiet || simulation.isSettled)
      && (isOver || simulation.heldMessageCount > 0)
  }

  func status(_ session: Session) -> String? { "Running until the response" }
}

import ClusterSim
import Lessons
import MessageDiagrams
import ScenarioFiles

struct LessonPlace: Equatable, Sendable {
  let step: Int
  let isConcluding: Bool
  var isChoosingDesign = false
}

extension AppReducer {
  /// Opens or closes the message view when a lesson reaches a step or a conclusion. In between, the
  /// learner is free to close it, or to look at something else.
  public static func followLesson(
    _ lesson: LessonRunner?, _ state: inout AppState, _ simulation: Simulation
  ) {
    guard let lesson else { return }
    let place = LessonPlace(
      step: lesson.stepIndex, isConcluding: lesson.stage == .concluding,
      isChoosingDesign: lesson.isChoosingDesign)
    guard place != state.lessonStep.place else { return }
    state.lessonStep.place = place
    let (dialogs, query) = (state.overlays, lesson.messageQuery(in: simulation))
    // The learner's choice of a column carries over.
    let side = (state.messageView ?? state.stack[0].messages)?.side
    state.overlays = []
    state.closeMessages()
    // A step that is played in the message view has that as its own screen.
    let isHome = lesson.instrument == .messages && query != nil
    if isHome || state.stack[0].messages != nil {
      state.close(from: 0)
      if !isHome { state.stack = AppState(home: .home(of: lesson)).stack }
    }
    if let query {
      state.open(query)
      state.messageView?.side = side
      state.messageView?.isNetwork = lesson.heldRequest != nil && lesson.drawnReplays.isEmpty
      var reducer = AppReducer(
        state: state, simulation: simulation,
        context: ReducerContext(size: .init(width: 0, height: 0), lesson: lesson))
      reducer.openMessages(query)
      state = reducer.state
      if lesson.opensOnReplay { state.messageView?.show(replay: 0, of: simulation, lesson) }
    }
    state.overlays = dialogs
  }
}

extension LessonRunner {
  /// What the message view shows at this point of the lesson, if anything.
  public func messageQuery(in simulation: Simulation) -> MessageQuery? {
    if stage == .concluding, let ending = step?.diagram {
      return ending.query(in: simulation, since: start.now)
    }
    guard !isChoosingDesign,
      instrument == .messages || step?.kind == .replay && start.isQuiet
        || !drawnReplays.isEmpty || twinRuns != nil
    else { return nil }
    // A warm-up that only writes gives the keys their values. One that also reads tells a story.
    let begin = Instant.zero + Lesson.warmUp
    // A design runs from the start.
    let isStory =
      step?.design != nil
      || simulation.configuration.actions.contains { $0.at < begin && $0.action.isRead }
    return MessageQuery(
      .key(twinRuns?.key ?? keyByHand(in: simulation)), from: isStory ? .zero : begin)
  }

  /// A request of the step's solution that holds its messages. The learner is then the network.
  var heldRequest: Action? { step?.act.map(\.action).first(where: \.holdsMessages) }

  /// Whether the learner's writes are appends.
  var addsItems: Bool {
    lesson.steps.flatMap(\.act).contains { if case .append = $0.action { true } else { false } }
  }

  /// The key that the learner reads and writes: the first one that the lesson itself uses.
  func keyByHand(in simulation: Simulation) -> String {
    let actions = (step?.act ?? []) + simulation.configuration.actions + start.actionLog
    return actions.lazy.compactMap(\.action.requestedKey).first ?? simulation.keyName(0)
  }

  /// Whether the step's own solution names a node, so that the learner must be able to choose one.
  func actsOnNodes(in simulation: Simulation) -> Bool {
    (step?.act ?? []).contains { planned in
      switch planned.action {
      case .read(_, let via, _), .write(_, let via, _): via.flatMap(simulation.hostID) != nil
      case .partition(.isolate), .partition(.peers), .promote: true
      default: planned.action.host != nil
      }
    }
  }
}

extension DiagramEnding {
  /// The latest example of this kind in the learner's run, or nil if there is none.
  func query(in simulation: Simulation, since start: Instant) -> MessageQuery? {
    let timeout = simulation.settings.client.timeout.nanoseconds
    let traces = simulation.traces.notableTraces(limit: 2000).filter {
      $0.invoked >= start.nanoseconds
    }
    // The missed write of the shortest staleness makes the shortest picture, if it is not so short
    // that the two requests overlap.
    let staleReads = traces.filter { $0.staleBy > timeout / 10 }.prefix(200)
      .sorted { $0.staleBy < $1.staleBy }
    switch self {
    case .failure:
      // An older failure has its late replies.
      let failures = traces.filter { $0.failure != nil }
      let settled = failures.first {
        $0.ended + timeout / 2 < simulation.now.nanoseconds && $0.isRead
      }
      return (settled ?? failures.first).map { MessageQuery($0, in: simulation) }
    case .staleRead:
      return (staleReads.first ?? traces.first(where: \.isStale)).map {
        MessageQuery($0, in: simulation)
      }
    case .ownWrite:
      for read in staleReads {
        let earlier = (max(1, read.number - min(read.number, 500))..<read.number).reversed().lazy
          .compactMap(simulation.traces.trace)
        guard let write = earlier.first(where: { !$0.isRead && $0.value == read.value }),
          write.process == read.process
        else { continue }
        return MessageQuery(read, after: write, in: simulation)
      }
      return nil
    case .violation:
      let violations = simulation.checker.violations.filter(\.isSmallest)
      return violations.min { $0.operations.count < $1.operations.count }
        .flatMap { MessageQuery($0, in: simulation) }
    case .lostWrite:
      return Self.tellingLoss(in: simulation).map { MessageQuery($0, in: simulation) }
    case .gossip:
      let faulty = simulation.activeFaultTimelines.compactMap {
        $0.action.host.flatMap(simulation.hostID)
      }
      let nodes = simulation.storageNodes
      guard let last = faulty.last(where: nodes.contains) else {
        let suspect = nodes.first { node in
          nodes.contains { simulation.belief(of: $0, about: node)?.belief == .suspect }
        }
        // If nobody is suspected, the story is the probe that a fault has made go wrong.
        return suspect == nil && !simulation.activeFaultTimelines.isEmpty
          ? MessageQuery(.gossip(nodes[0]), in: simulation)
          : MessageQuery(
            .gossip(suspect ?? nodes[0]), from: max(start, simulation.now - .seconds(5)))
      }
      // Of several faulty nodes, the one of which there was news first shows the tables as they were.
      let news = faulty.filter(nodes.contains).flatMap { node in
        nodes.compactMap { simulation.belief(of: $0, about: node) }
          .map { (node: node, at: simulation.now - $0.age) }
      }
      let first = news.filter { $0.at > start }.min { $0.at < $1.at }
      return MessageQuery(.gossip(first?.node ?? last), in: simulation)
    case .election:
      return simulation.electingGroup(near: simulation.keyName(0)).map {
        MessageQuery(.election(group: $0), in: simulation)
      }
    }
  }

  /// A lost write that makes a clear picture. In a split brain, that is one which no later write
  /// followed, so that nobody takes the loss for last write wins. Otherwise it is one of the busiest
  /// key, which is the likeliest to have a write on the other side, too.
  private static func tellingLoss(in simulation: Simulation) -> LostWrite? {
    let (latest, traces) = (simulation.lostWrites.latest, simulation.traces)
    let writes = (traces.count - min(traces.count, 2000)..<traces.count)
      .compactMap { traces.trace($0 + 1) }.filter { !$0.isRead }
    let byKey = Dictionary(grouping: writes) { simulation.keyName($0.key) }
    // The old primary also loses the few that it acknowledges after the heal, but they aren't the point.
    let heal = simulation.faults.last(where: \.action.isPartition)?.endedAt ?? simulation.now
    let lost =
      latest.contains { $0.acknowledged < heal } ? latest.filter { $0.acknowledged < heal } : latest
    let last = lost.filter { write in
      write.cause == .splitBrain
        && byKey[write.key, default: []].allSatisfy {
          $0.value <= write.value || $0.invoked > write.at.nanoseconds
        }
    }
    return last.max { $0.acknowledged < $1.acknowledged }
      ?? lost.max { one, other in
        lost.count { $0.key == one.key } < lost.count { $0.key == other.key }
      }
  }
}

import ClusterSim
import Dashboard
import MessageDiagrams

/// Records how a heartbeat spreads, for the gossip zoom. A stopped node's last one is replayed. Any other
/// is the node's next, in a copy that runs ahead of the clock, so that the picture need not wait for it.
struct HeartbeatJob: BackgroundJob {
  /// How long a tree stands still at normal speed.
  private static let holdTime = SimDuration.seconds(5)

  private var choice: HeartbeatChoice?
  private var chosenAt = Instant.zero
  private var replay: MessageReplay?
  /// Whether the replay has repeated all the actions that concern it.
  private var isCaughtUp = false

  static func owner(in state: AppState) -> PageID? { .dashboard }

  init(_ session: Session) {}

  mutating func advance(_ session: Session) -> JobProgress {
    let (now, cache) = (session.timeline.simulation.now, session.workspace.drawCache)
    let wanted = HeartbeatChoice(
      session.state, session.timeline.simulation, lesson: session.activeLesson?.runner)
    let isOld = (now - chosenAt).seconds >= Self.holdTime.seconds * session.state.speed
    if wanted != choice || now < chosenAt || isOld && wanted?.stoppedAt == nil {
      (choice, chosenAt) = (wanted, now)
      replay = wanted.map { Self.replay($0, session.timeline) }
      isCaughtUp = wanted?.stoppedAt == nil
      if wanted == nil, cache.heartbeat != nil { cache.heartbeat = nil }
    }
    guard let recorder = replay?.recorder, let end = recorder.query.until else { return .idle }
    let step = recorder.simulation.settings.membership.gossipInterval / 4
    if isCaughtUp {
      _ = recorder.run(until: recorder.simulation.now + step, maxEvents: Fork.slice)
    } else {
      isCaughtUp = replay!.advance(along: session.timeline)
    }
    let stoppedAt = choice?.stoppedAt
    guard recorder.simulation.now > stoppedAt ?? .zero else { return .worked }
    let spread = HeartbeatSpread(recorder, isLast: stoppedAt != nil)
    if spread?.isComplete == true || recorder.simulation.now >= end {
      (cache.heartbeat, replay) = (spread, nil)
    }
    return .worked
  }

  private static func replay(_ choice: HeartbeatChoice, _ timeline: Timeline) -> MessageReplay {
    let (now, interval) = (
      timeline.simulation.now, timeline.simulation.settings.membership.gossipInterval
    )
    let query = MessageQuery(
      .gossip(choice.origin), from: choice.stoppedAt.map { $0 - interval * 2 } ?? now,
      until: (choice.stoppedAt ?? now) + interval * (HeartbeatSpread.maxIntervals + 2))
    return choice.stoppedAt == nil
      ? MessageReplay(skippingTo: query, of: timeline)
      : MessageReplay(query, of: timeline, needsWarmUp: true)
  }
}

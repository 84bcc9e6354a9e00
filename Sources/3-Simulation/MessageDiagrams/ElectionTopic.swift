import ClusterSim
import Formatting

/// Who leads one replica group: Raft's elections, or a primary's failover. A thread is one
/// campaign, which is a server's attempt to collect votes.
final class ElectionTopic: MessageTopic {
  let group: GroupID
  /// Each host's latest campaign, and when it began.
  private(set) var campaigns: [NodeID: (number: UInt64, began: Instant)] = [:]
  private var campaignCount: UInt64 = 0
  /// The campaigns that produced a leader.
  var winners: Set<UInt64> = []
  /// Why each voter answered each candidate as it did, in the order voter, candidate.
  var verdicts: [SIMD2<UInt16>: String] = [:]
  /// When a heartbeat was last recorded on each link. Under load, every write carries one.
  private var recordedBeats: [SIMD2<UInt16>: Instant] = [:]
  /// Whether the voters had declared the primary failed, as of the last event.
  var isDeclaredFailed = false
  /// Whether anything but heartbeats has happened.
  private var hasStory = false

  /// How many failed campaigns in a row are drawn, before the rest become one row.
  private static let maxFailedCampaigns = 2

  init(_ group: GroupID) { self.group = group }

  // MARK: States

  func hosts(in simulation: Simulation) -> [NodeID] {
    guard group.index < simulation.electingGroups else { return [] }
    let servers = simulation.groups.servers
    let members = servers.present(group).map { servers[$0].host }
    return members + voters(simulation).filter { !members.contains($0) }
  }

  /// The hosts that vote on a primary's failover.
  private func voters(_ simulation: Simulation) -> [NodeID] {
    guard group.index < simulation.electingGroups,
      let engine = simulation.groups.primaryReplica, engine.voterState != nil
    else { return [] }
    return engine.voters(of: group, simulation.groups.servers, simulation.world)
  }

  func raftNode(on host: NodeID, _ simulation: Simulation) -> RaftNode? {
    guard let server = simulation.groups.servers.server(of: group, on: host) else { return nil }
    return simulation.groups.raft?.nodes[server]
  }

  func replicaNode(on host: NodeID, _ simulation: Simulation) -> PrimaryReplicaNode? {
    guard let server = simulation.groups.servers.server(of: group, on: host) else { return nil }
    return simulation.groups.primaryReplica?.nodes[server]
  }

  func fingerprint(of host: NodeID, in simulation: Simulation) -> SIMD2<UInt64> {
    if let node = raftNode(on: host, simulation) {
      return SIMD2(UInt64(node.term), UInt64(node.role.rawValue) + 1)
    }
    guard let node = replicaNode(on: host, simulation) else { return .zero }
    let flags = [node.role == .primary, node.isReady, node.isFenced, node.election != nil]
    return SIMD2(UInt64(node.disk.timeline.bits), flags.reduce(1) { $0 << 1 | ($1 ? 1 : 0) })
  }

  func label(of host: NodeID, in simulation: Simulation) -> HostLabel? {
    if let node = raftNode(on: host, simulation) {
      let (role, tone): (String, MessageRow.Tone) =
        switch node.role {
        case .follower: ("follower", .plain)
        case .preCandidate: ("polling", .stale)
        case .candidate: ("candidate", .stale)
        case .leader: ("leader", .fresh)
        }
      return HostLabel(host, "\(role), term \(node.term)", short: "\(role) \(node.term)", tone)
    }
    guard let node = replicaNode(on: host, simulation) else {
      return voters(simulation).contains(host) ? HostLabel(host, "voter") : nil
    }
    let words = simulation.settings.replication.decider
    guard node.role == .primary else {
      return node.election == nil
        ? HostLabel(host, words.replicaWord) : HostLabel(host, "candidate", .stale)
    }
    let role = node.isFenced ? words.steppedDownWord : node.isReady ? words.leaderWord : "promoted"
    return HostLabel(host, role, node.isFenced ? .failed : node.isReady ? .fresh : .stale)
  }

  // MARK: Messages

  func concerns(_ message: Message) -> Bool {
    switch message.kind {
    case .log, .logAppend, .logShip: message.logGroup == group
    case .voterHeartbeat: true
    default: false
    }
  }

  func thread(of message: Message, cause: UInt64?, in simulation: Simulation) -> UInt64? {
    guard message.kind == .log else { return nil }
    if let cause { return cause }
    let sender = NodeID(message.from)
    let raftRole = raftNode(on: sender, simulation)?.role
    guard
      raftRole == .candidate || raftRole == .preCandidate
        || replicaNode(on: sender, simulation)?.election != nil
    else { return nil }
    if campaigns[sender]?.began != simulation.now {
      campaignCount += 1
      campaigns[sender] = (campaignCount, simulation.now)
    }
    return campaignCount
  }

  func describe(_ message: Message, thread: UInt64?, in simulation: Simulation) -> MessageDraft? {
    if message.kind == .voterHeartbeat { return describeVoterHeartbeat(message, simulation) }
    if let engine = simulation.groups.raft {
      return describe(engine.payloads[message.payload].content, message, thread, simulation)
    }
    guard let engine = simulation.groups.primaryReplica else { return nil }
    return describe(engine.payloads[message.payload].content, message, thread, simulation)
  }

  /// A leader's message that tells its receiver nothing new, except that the leader is alive.
  func heartbeat(_ message: Message, every period: SimDuration, because: String, at now: Instant)
    -> MessageDraft
  {
    let link = SIMD2(message.from, message.to)
    let isDue = recordedBeats[link].map { (now - $0).seconds > 0.9 * period.seconds } ?? true
    let purpose = MessageRow.Purpose.routine(round: UInt64(message.from) << 16 | UInt64(message.to))
    return MessageDraft(MessageRow("heartbeat", purpose: purpose, because: because)) { row, _ in
      if !row.states.isEmpty {
        row.purpose = .step
      } else if isDue {
        self.recordedBeats[link] = now
      } else {
        row.purpose = .idle
      }
    }
  }

  func rows(after event: TopicEvent, changes: [HostLabel], in simulation: Simulation)
    -> [MessageRow]
  {
    simulation.settings.storage.engine == .raft
      ? changes.flatMap { raftRows(for: $0, event, simulation) }
      : failoverRows(changes, event, simulation)
  }

  func amend(_ row: inout MessageRow, in simulation: Simulation) {
    guard let host = row.states.first(where: { $0.tone == .fresh })?.host else { return }
    let parts = [row.explanation, handover(to: host, isBare: row.explanation.isEmpty, simulation)]
    row.explanation = parts.filter { !$0.isEmpty }.joined(separator: " ")
  }

  /// Says where the old and the new leader's logs ended, and what the difference cost.
  private func handover(to host: NodeID, isBare: Bool, _ simulation: Simulation) -> String {
    let name = simulation.speaker(host)
    if let node = raftNode(on: host, simulation) {
      let former = simulation.leaderships.last { $0.group == group && $0.term < node.term }?
        .host
      guard let former, former != host, let log = raftNode(on: former, simulation)?.disk.log,
        simulation.promisesOfRun.database.durability.holdsInModel
      else { return "" }
      // The new leader has already added an entry of its own.
      let end = node.disk.log.lastIndex - 1
      return "\(name)'s log ended at entry \(end), \(simulation.speaker(former))'s at "
        + "\(log.lastIndex); no acknowledged write is missing."
    }
    let opening = isBare ? "Enough replicas have \(name)'s log, so it takes writes. " : ""
    guard let node = replicaNode(on: host, simulation),
      let failover = simulation.failovers.last(where: { $0.to == host }),
      failover.timeline == node.disk.timeline.number, failover.from != host,
      failover.readyAt == simulation.now, let old = replicaNode(on: failover.from, simulation)
    else { return isBare ? "\(name) takes writes." : "" }
    let former = simulation.speaker(failover.from)
    let cost =
      failover.missing == 0
      ? "no acknowledged write is missing"
      : "\(counted(failover.missing, "acknowledged write is", "acknowledged writes are")) lost"
    return opening + "\(name)'s log ended at entry \(node.promotedAt - 1), "
      + (old.disk.isBlank ? "\(former)'s is gone" : "\(former)'s at \(old.last)") + ": \(cost)."
  }

  func ongoingRows(in simulation: Simulation) -> [MessageRow] {
    AwaitedFailover(group: group, simulation).map {
      [MessageRow($0.label, .stale, because: $0.explanation)]
    } ?? []
  }

  // MARK: Choosing rows

  func prominences(of rows: [MessageRow]) -> [Prominence] {
    hasStory =
      hasStory
      || rows.contains { row in
        if case .routine = row.purpose { false } else { row.action?.isSetting != true }
      }
    var prominences = [Prominence](repeating: .counted, count: rows.count)
    // The last heartbeat on each link that has arrived since the last action.
    var lastBeats: [UInt64: Int] = [:]
    var failed: Set<UInt64> = []
    var fold = 0
    var hasShownBeats = false
    for (index, row) in rows.enumerated() {
      switch row.purpose {
      case .routine(let link) where hasStory && row.fate == .delivered: lastBeats[link] = index
      case .campaign(let number) where !winners.contains(number) && !failed.contains(number):
        guard failed.count < Self.maxFailedCampaigns else {
          prominences[index] = .folded(fold)
          continue
        }
        failed.insert(number)
        prominences[index] = .shown
      case .campaign(let number):
        prominences[index] = .shown
        if winners.contains(number) { (failed, fold) = ([], fold + 1) }
      default:
        prominences[index] = .shown
        guard row.action != nil else { continue }
        if !hasShownBeats { for beat in lastBeats.values { prominences[beat] = .shown } }
        (hasShownBeats, failed, fold) = (true, [], fold + 1)
      }
    }
    return prominences
  }

  func summary(of rows: [MessageRow], in simulation: Simulation) -> MessageRow {
    let numbers = Set(
      rows.compactMap { if case .campaign(let number) = $0.purpose { number } else { nil } })
    return MessageRow(
      "\(counted(numbers.count, "more attempt"))",
      because: "Candidates keep trying, and none of these attempts has got the votes that it needs."
    )
  }

  func landmark(in rows: [MessageRow]) -> Int? {
    if let last = rows.last, last.isOngoing { return last.id }
    func elects(_ row: MessageRow) -> Bool { row.states.contains { $0.tone == .fresh } }
    let latest = rows[(rows.lastIndex { $0.action?.isSetting == false } ?? 0)...]
    return
      (latest.last(where: elects) ?? latest.last { !$0.states.isEmpty } ?? rows.last(where: elects))?
      .id
  }
}

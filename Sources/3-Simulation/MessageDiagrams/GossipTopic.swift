import ClusterSim
import Formatting

/// What the other nodes hear and believe about one node, under any failure detector.
final class GossipTopic: MessageTopic {
  private let subject: NodeID
  /// Each observer's belief, as of the last row that changed it.
  private var beliefs: [NodeID: Belief] = [:]
  /// The subject's latest heartbeat or answered probe.
  private var lastRound: UInt64?
  /// The last round before each fault. Of all routine rounds, only these are drawn after a fault.
  private var roundsBeforeFaults: Set<UInt64> = []
  private var isSwim = false

  /// In a larger cluster, heartbeats sent after a fault are only counted, to bound the recording.
  private static let maxRecordedNodes = 32
  /// How many lines show one piece of news spreading, before the rest becomes one row.
  private static let maxSpreadLines = 4

  /// Whether a fault has hit the subject, or a belief about it has changed.
  private var hasStory = false

  init(_ subject: NodeID) { self.subject = subject }

  // MARK: States

  func hosts(in simulation: Simulation) -> [NodeID] {
    let others = simulation.storageNodes.filter {
      $0 != subject && simulation.world.hosts[$0.index].state != .left
    }
    isSwim = simulation.settings.membership.detector == .swim
    if beliefs.isEmpty {
      for node in others { beliefs[node] = entry(at: node, simulation)?.belief }
    }
    // A recording can begin before the subject has joined.
    return simulation.storageNodes.contains(subject) ? [subject] + others : others
  }

  private func entry(at host: NodeID, _ simulation: Simulation) -> MembershipTable.Entry? {
    subject.index < simulation.world.hosts.count
      ? simulation.world.members[host.index]?.table[subject] : nil
  }

  func fingerprint(of host: NodeID, in simulation: Simulation) -> SIMD2<UInt64> {
    guard let entry = entry(at: host, simulation) else { return .zero }
    return SIMD2(UInt64(entry.counter), UInt64(entry.belief.rawValue) + 1)
  }

  func label(of host: NodeID, in simulation: Simulation) -> HostLabel? {
    guard let entry = entry(at: host, simulation) else { return nil }
    switch entry.belief {
    case .alive: return HostLabel(host, isSwim ? "alive" : "\(entry.counter)", .fresh)
    case .suspect: return HostLabel(host, isSwim ? "suspect" : "\(entry.counter) ?", .stale)
    case .dead: return HostLabel(host, "dead", .failed)
    case .left: return HostLabel(host, "left")
    }
  }

  // MARK: Messages

  func concerns(_ message: Message) -> Bool {
    switch message.kind {
    case .gossip, .swimPing, .swimAck, .swimPingReq, .swimNack: true
    case .confirmRequest, .confirmReply: message.subject == subject.rawValue
    default: false
    }
  }

  func thread(of message: Message, cause: UInt64?, in simulation: Simulation) -> UInt64? { nil }

  func describe(_ message: Message, thread: UInt64?, in simulation: Simulation) -> MessageDraft? {
    switch message.kind {
    case .gossip: describeHeartbeats(message, simulation)
    case .confirmRequest, .confirmReply: describeConfirmation(message, simulation)
    default: describeSwim(message, simulation)
    }
  }

  private static func round(_ counter: UInt32, _ incarnation: UInt32) -> UInt64 {
    UInt64(incarnation) << 32 | UInt64(counter)
  }

  private func describeHeartbeats(_ message: Message, _ simulation: Simulation) -> MessageDraft? {
    let payload = simulation.members.gossips[message.payload]
    guard message.to != subject.rawValue,
      let carried = payload.whole?.entry(subject)
        ?? payload.entries.first(where: { $0.node == subject })
    else { return nil }
    let (from, to) = (NodeID(message.from), NodeID(message.to))
    let round = Self.round(carried.counter, carried.incarnation)
    let isFirstHand = from == subject
    let label = isFirstHand ? "heartbeat \(carried.counter)" : "\(carried.counter)"
    let row = MessageRow(label, purpose: isFirstHand ? .routine(round: round) : .idle)
    let merge = HeartbeatMerge(before: message, in: simulation)
    return MessageDraft(row) { row, simulation in
      row.purpose = .idle
      guard !row.states.isEmpty else { return }
      row.detail = merge.map { .merge($0.completed(in: simulation)) }
      let (name, sender) = (simulation.speaker(self.subject), simulation.speaker(from))
      if self.noteBelief(of: to, &row, simulation) {
        row.explanation =
          "\(sender) brings a newer heartbeat of \(name), so \(simulation.speaker(to)) takes back "
          + "its verdict."
      } else if self.roundsBeforeFaults.isEmpty || self.roundsBeforeFaults.contains(round)
        || self.beliefs.count < Self.maxRecordedNodes
      {
        row.purpose = .routine(round: round)
        row.explanation =
          isFirstHand
          ? "Every \(simulation.settings.membership.gossipInterval.rounded), \(name) raises its "
            + "heartbeat counter and gossips it to "
            + counted(simulation.settings.membership.fanout, "random node") + "."
          : "\(sender) passes on the highest counter that it has heard of \(name), which is news "
            + "to \(simulation.speaker(to))."
      } else {
        row.states = []
      }
    }
  }

  /// Marks the row as a change of belief, if it is one.
  private func noteBelief(of host: NodeID, _ row: inout MessageRow, _ simulation: Simulation)
    -> Bool
  {
    guard host != subject, let belief = entry(at: host, simulation)?.belief,
      belief != beliefs[host] ?? .alive
    else { return false }
    beliefs[host] = belief
    row.purpose = .belief(belief, observer: host)
    return true
  }

  private func describeConfirmation(_ message: Message, _ simulation: Simulation) -> MessageDraft {
    let (from, to) = (NodeID(message.from), NodeID(message.to))
    let (name, sender) = (simulation.speaker(subject), simulation.speaker(from))
    guard message.kind == .confirmReply else {
      return MessageDraft(
        MessageRow(
          "any news of \(name)?", purpose: .inquiry(by: from),
          because: "\(sender) may only have missed some gossip, so it asks other nodes for their "
            + "counter of \(name)."))
    }
    let row = MessageRow("has \(message.counter)", purpose: .inquiry(by: to))
    return MessageDraft(row) { row, simulation in
      if self.noteBelief(of: to, &row, simulation) || !row.states.isEmpty {
        row.explanation =
          "\(sender) has heard a newer heartbeat, so \(simulation.speaker(to)) drops its suspicion."
      } else {
        row.label = "\(message.counter), no news"
        row.explanation =
          "\(sender) has no newer heartbeat either. Nobody can tell whether \(name) is dead, slow "
          + "or unreachable."
      }
    }
  }

  private func describeSwim(_ message: Message, _ simulation: Simulation) -> MessageDraft? {
    let rumor = simulation.members.gossips[message.payload].rumors.last { $0.about == subject }
    let isProbe = message.probed == subject.rawValue && message.sequence != 0
    guard isProbe || rumor != nil else { return nil }
    let (from, to) = (NodeID(message.from), NodeID(message.to))
    let (name, sender) = (simulation.speaker(subject), simulation.speaker(from))
    // In a SWIM message, `subject` is the node that began the probe.
    let round = UInt64(message.subject) << 32 | message.sequence
    var row = MessageRow("", purpose: isProbe ? .routine(round: round) : .idle)
    switch message.kind {
    case .swimPing:
      row.label = "ping"
      row.explanation =
        message.subject == message.from
        ? "Every \(simulation.settings.membership.swimPeriod.rounded), \(sender) probes one node. "
          + "It is \(name)'s turn."
        : "\(sender) probes \(name) for \(simulation.speaker(NodeID(message.subject)))."
    case .swimAck: (row.label, row.explanation) = ("ack", "\(name) has answered, so it is alive.")
    case .swimPingReq:
      row.label = "ping \(name) for me"
      row.explanation =
        "\(sender) got no ack in time. Only its own link may be at fault, so it asks others."
    default: (row.label, row.explanation) = ("no ack", "\(sender) got no ack from \(name) either.")
    }
    let incarnation = simulation.world.members[subject.index]?.incarnation
    return MessageDraft(row) { row, simulation in
      if isProbe, message.kind == .swimAck { self.lastRound = round }
      guard let rumor else { return }
      if self.noteBelief(of: to, &row, simulation) {
        row.label = "\(name) is \(rumor.belief.name)"
        row.explanation =
          "\(sender) piggybacks this rumor on its probes, and \(simulation.speaker(to)) believes it"
          + (rumor.belief == .alive ? ": it has a newer incarnation number." : " without checking.")
      } else if to == self.subject, simulation.world.members[to.index]?.incarnation != incarnation {
        (row.label, row.purpose) = ("you are \(rumor.belief.name)", .step)
        row.explanation =
          "\(name) hears the rumor about itself, and refutes it with a new incarnation."
      }
    }
  }

  func amend(_ row: inout MessageRow, in simulation: Simulation) {
    row.heartbeat = row.states.first.flatMap { entry(at: $0.host, simulation) }
      .map { Self.round($0.counter, $0.incarnation) }
  }

  // MARK: Timeouts

  func rows(after event: TopicEvent, changes: [HostLabel], in simulation: Simulation)
    -> [MessageRow]
  {
    if let action = event.action, !action.isSetting, !action.endsFault,
      subject.index < simulation.world.hosts.count, action.concerns([subject], simulation)
    {
      switch action {
      case .join, .add: break
      default: roundsBeforeFaults.insert(lastRound ?? .max)
      }
    }
    if !isSwim, changes.contains(where: { $0.host == subject }) {
      lastRound = entry(at: subject, simulation).map { Self.round($0.counter, $0.incarnation) }
    }
    return changes.flatMap { change -> [MessageRow] in
      var row = MessageRow("", purpose: .idle).happening(at: change.host)
      row.states = [change]
      guard noteBelief(of: change.host, &row, simulation) else { return [row] }
      return verdict(row, by: change.host, simulation)
    }
  }

  /// Words the row in which an observer changes its belief without a message.
  private func verdict(_ row: MessageRow, by host: NodeID, _ simulation: Simulation) -> [MessageRow]
  {
    guard let member = simulation.world.members[host.index] else { return [row] }
    var row = row
    let (name, observer) = (simulation.speaker(subject), simulation.speaker(host))
    let (settings, entry) = (simulation.settings.membership, member.table[subject])
    let silence = simulation.now - Instant(nanoseconds: entry.rose)
    let phi = NumberFormat.fixed(
      member.phi.phi(of: subject, silence: silence.nanoseconds, settings: settings), 1)
    let stalled = "\(observer) has seen no new heartbeat of \(name) for \(silence.rounded)"
    switch entry.belief {
    case .suspect:
      (row.label, row.tone) = ("suspects \(name)", .stale)
      row.explanation =
        switch settings.detector {
        case .heartbeat: "\(stalled), and its limit is \(settings.suspectAfter.rounded)."
        case .phi: "\(stalled). Against the usual gaps, that is a phi of \(phi)."
        case .swim:
          "\(observer)'s probe of \(name) got no ack"
            + (settings.indirect > 0 ? ", neither directly nor through others." : ".")
        }
      guard settings.detector != .swim else { return [row] }
      let quiet = MessageRow(
        "\(name)'s counter stays at \(entry.counter) for \(silence.rounded)",
        purpose: .inquiry(by: host),
        because: "Gossip goes on, but none of it brings \(observer) a higher counter of \(name).")
      return [quiet, row]
    case .dead:
      (row.label, row.tone) = ("declares \(name) dead", .failed)
      row.explanation =
        switch settings.detector {
        case .heartbeat: "\(stalled), and has suspected it for \(settings.deadAfter.rounded)."
        case .phi: "\(stalled): a phi of \(phi), over the threshold."
        case .swim: "\(name) has not refuted the suspicion in time."
        }
      row.explanation += " It is a timeout, not a proof."
    case .alive: row.explanation = "\(observer) starts afresh, and assumes that \(name) is alive."
    case .left: row.explanation = "\(name) has left the cluster."
    }
    return [row]
  }

  // MARK: Choosing rows

  /// One piece of news on its way through the cluster.
  private enum Wave: Hashable {
    case round(UInt64)
    case belief(Belief, episode: Int)
  }

  func prominences(of rows: [MessageRow]) -> [Prominence] {
    hasStory = hasStory || !roundsBeforeFaults.isEmpty || rows.contains { $0.belief != nil }
    let rounds = roundsBeforeFaults.union(failedRounds(rows))
    var waves: [Wave: (fold: Int, lines: Int)] = [:]
    // An episode lasts from the first suspicion until nobody doubts the subject or the user acts.
    var episode = 0
    var doubters: Set<NodeID> = []
    var lead: NodeID?
    var lastShown: MessageRow?

    func spread(_ row: MessageRow, _ wave: Wave, maxLines: Int) -> Prominence {
      var (fold, lines) = waves[wave] ?? (waves.count, 0)
      if lines > maxLines || lastShown?.isBroadcast(with: row) != true { lines += 1 }
      waves[wave] = (fold, lines)
      return lines <= maxLines ? .shown : row.states.isEmpty ? .counted : .folded(fold)
    }

    return rows.map { row in
      var prominence = Prominence.counted
      switch row.purpose {
      case .routine(let round) where !hasStory || rounds.contains(round):
        prominence = spread(row, .round(round), maxLines: isSwim ? 8 : Self.maxSpreadLines)
      case .inquiry(let observer):
        if lead == nil, row.sender == nil { lead = observer }
        prominence =
          observer == lead && !waves.keys.contains(.belief(.dead, episode: episode))
          ? .shown : .counted
      case .belief(let belief, let observer):
        if belief == .alive { doubters.remove(observer) } else { doubters.insert(observer) }
        lead = lead ?? observer
        let isRumor = row.sender != nil && belief == .suspect
        prominence = spread(row, .belief(belief, episode: episode), maxLines: isRumor ? 3 : 1)
        if doubters.isEmpty, waves[.belief(.suspect, episode: episode)] != nil {
          (episode, lead) = (episode + 1, nil)
        }
      case .step:
        prominence = .shown
        if row.action?.isSetting == false { (episode, lead) = (episode + 1, nil) }
      default: break
      }
      if prominence == .shown { lastShown = row }
      return prominence
    }
  }

  /// The first round in which a message was lost after each action.
  private func failedRounds(_ rows: [MessageRow]) -> [UInt64] {
    var rounds: [UInt64] = []
    var isWanted = true
    for row in rows {
      if row.action != nil { isWanted = true }
      guard isWanted, row.fate != .delivered, case .routine(let round) = row.purpose else {
        continue
      }
      rounds.append(round)
      isWanted = false
    }
    return rounds
  }

  func summary(of rows: [MessageRow], in simulation: Simulation) -> MessageRow {
    let hosts = Set(rows.flatMap(\.states).map(\.host)).sorted()
    let name = simulation.speaker(subject)
    let (verb, tone): (String, MessageRow.Tone) =
      switch rows[0].belief {
      case nil: ("heard the same heartbeat", .plain)
      case .suspect?: ("come to suspect \(name)", .stale)
      case .dead?: ("declared \(name) dead", .failed)
      case .alive?: ("found \(name) alive", .fresh)
      case .left?: ("learned that \(name) has left", .plain)
      }
    let (who, have) = (simulation.speakers(hosts), hosts.count == 1 ? "has" : "have")
    return MessageRow("\(hosts.count) more", tone, because: "\(who) \(have) \(verb) too.")
  }

  func landmark(in rows: [MessageRow]) -> Int? { nil }
}

extension MessageRow {
  fileprivate var belief: Belief? {
    if case .belief(let belief, _) = purpose { belief } else { nil }
  }
}

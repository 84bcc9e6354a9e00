import ClusterSim

// Describes the failover of a primary, whether its replicas or separate voters decide on it.

extension ElectionTopic {
  func describe(
    _ content: PrimaryReplicaMessage, _ message: Message, _ campaign: UInt64?,
    _ simulation: Simulation
  ) -> MessageDraft? {
    let to = NodeID(message.to)
    let (sender, receiver) = simulation.speakers(of: message)
    guard let node = replicaNode(on: to, simulation) else { return nil }
    let purpose = campaign.map(MessageRow.Purpose.campaign) ?? .step
    let timeline = content.timeline.number
    func noteWinner(_ row: inout MessageRow, _ simulation: Simulation) {
      guard let campaign, replicaNode(on: to, simulation)?.role == .primary else { return }
      winners.insert(campaign)
      row.explanation += " \(receiver) becomes the primary."
    }
    switch content.kind {
    case .ship, .snapshot:
      guard content.timeline >= node.disk.timeline,
        node.disk.primary != content.from || node.role == .primary
      else {
        let period = simulation.settings.replication.heartbeat
        return heartbeat(
          message, every: period,
          because: "The primary ships its log, or else a heartbeat every \(period.rounded).",
          at: simulation.now)
      }
      return MessageDraft(
        MessageRow(
          "I am primary",
          because: "\(sender) ships the log of timeline \(timeline), the newest that \(receiver) "
            + "knows, so \(receiver) follows it."))
    case .shipped, .behind: return MessageDraft(MessageRow("ack", purpose: .idle))
    case .refused:
      return MessageDraft(
        MessageRow(
          "timeline \(timeline) has begun", purpose: .idle,
          because: "\(receiver) learns that it has been replaced, and stops being the primary.")
      ) { row, _ in if !row.states.isEmpty { row.purpose = .step } }
    case .vote:
      return MessageDraft(
        MessageRow(
          "fail over?", purpose: purpose,
          because: "\(sender) asks whether \(receiver) has lost the primary too, and how far its "
            + "log goes."))
    case .voteReply:
      let reason =
        content.isGranted
        ? "\(sender) agrees, and reports that its log ends at entry \(content.position)."
        : content.hearsPrimary
          ? "\(sender) still hears the primary, so it says no."
          : "\(sender) has promised its vote for a later timeline."
      let row = MessageRow(
        content.isGranted ? "yes, log at \(content.position)" : "no",
        content.isGranted ? .fresh : .plain,
        purpose: purpose, because: reason)
      return MessageDraft(row, complete: noteWinner)
    case .promote:
      let row = MessageRow(
        "take over", purpose: purpose,
        because: "\(sender) has chosen \(receiver), whose log ends at entry \(node.last).")
      return MessageDraft(row, complete: noteWinner)
    }
  }

  /// The primary's heartbeat to a host that votes on failovers.
  func describeVoterHeartbeat(_ message: Message, _ simulation: Simulation) -> MessageDraft? {
    guard message.from != message.to,
      replicaNode(on: NodeID(message.from), simulation)?.role == .primary
    else { return nil }
    return heartbeat(
      message, every: Metrics.samplePeriod,
      because: "The voters replace the primary if a majority of them hears nothing from it for "
        + "\(simulation.settings.replication.lease.rounded).", at: simulation.now)
  }

  /// The rows for the voters' verdict, and for changes of role that no message caused.
  func failoverRows(_ changes: [HostLabel], _ event: TopicEvent, _ simulation: Simulation)
    -> [MessageRow]
  {
    var rows: [MessageRow] = []
    let settings = simulation.settings.replication
    if event.kind == .sample, settings.decider.hasVoters, group.index < simulation.electingGroups,
      let engine = simulation.groups.primaryReplica,
      isDeclaredFailed != (engine.electionBegan[group] != nil)
    {
      isDeclaredFailed.toggle()
      if isDeclaredFailed, let primary = engine.voterState?.primaries[group] {
        let name = simulation.speaker(simulation.groups.servers[primary].host)
        rows.append(
          MessageRow(
            "the voters declare \(name) failed", .failed,
            because: "A majority of the voters has not heard from \(name) for "
              + "\(settings.lease.rounded). They can't tell whether it is dead or unreachable."))
      }
    }
    return rows + changes.compactMap { failoverRow(for: $0, event, simulation) }
  }

  private func failoverRow(for change: HostLabel, _ event: TopicEvent, _ simulation: Simulation)
    -> MessageRow?
  {
    guard let node = replicaNode(on: change.host, simulation) else { return nil }
    let name = simulation.speaker(change.host)
    let campaign = campaigns[change.host]?.number
    var row = MessageRow("").happening(at: change.host)
    row.states = [change]
    if node.election != nil {
      let silence = SimDuration(
        nanoseconds: simulation.world.clock(of: change.host) - node.lastContact)
      row.label = "no primary for \(silence.rounded)"
      row.explanation = "\(name) has stopped hearing from the primary, and asks the other replicas."
      if let campaign { row.purpose = .campaign(campaign) }
    } else if node.role == .replica {
      row.explanation = "\(name) is a replica, and waits to hear from a primary."
      if let campaign, event.action == nil { row.purpose = .campaign(campaign) }
    } else if node.isFenced {
      row.label = "stops serving"
      row.explanation =
        "\(name) can't be sure that it is still the primary, so it refuses: fencing."
    } else {
      if let campaign { winners.insert(campaign) }
      row.label = node.isReady ? "takes writes" : ""
      row.explanation =
        "\(name) is the primary."
        + (node.isReady ? "" : " It takes writes once it has caught up and started.")
    }
    return row
  }
}

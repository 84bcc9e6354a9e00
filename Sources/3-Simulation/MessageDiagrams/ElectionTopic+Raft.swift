import ClusterSim

// Describes Raft's elections (Ongaro and Ousterhout, 2014, section 5.2).

extension ElectionTopic {
  func describe(
    _ content: RaftMessage, _ message: Message, _ campaign: UInt64?, _ simulation: Simulation
  ) -> MessageDraft? {
    let to = NodeID(message.to)
    let (sender, receiver) = simulation.speakers(of: message)
    guard let node = raftNode(on: to, simulation) else { return nil }
    let purpose = campaign.map(MessageRow.Purpose.campaign) ?? .step
    switch content.kind {
    case .vote, .preVote:
      let label = content.kind == .vote ? "vote for me?" : "would you vote?"
      let verdict = verdict(on: content, by: node, receiver, sender, to, simulation)
      let row = MessageRow(
        label, purpose: purpose,
        because: "\(sender) asks for term \(content.term), with a log that ends at entry "
          + "\(content.index). \(verdict)")
      return MessageDraft(row) { _, _ in self.verdicts[SIMD2(message.to, message.from)] = verdict }
    case .voteReply, .preVoteReply:
      let verdict = verdicts[SIMD2(message.from, message.to)] ?? ""
      let isRunning = node.role == (content.kind == .voteReply ? .candidate : .preCandidate)
      var row = MessageRow(
        content.isGranted ? "yes" : "no", content.isGranted ? .fresh : .plain, purpose: purpose,
        because: verdict)
      guard isRunning else {
        row.purpose = .idle
        return MessageDraft(row) { row, _ in if !row.states.isEmpty { row.purpose = purpose } }
      }
      guard content.isGranted, content.term == node.term + (content.kind == .voteReply ? 0 : 1)
      else {
        return MessageDraft(row)
      }
      let votes = node.votes.adding(Int(content.from)).intersection(node.voters).count
      row.explanation +=
        " With \(receiver)'s own vote, that is \(votes) of \(node.voters.count)"
        + (votes >= node.majority ? ": a majority." : ", not yet a majority.")
      return MessageDraft(row) { _, simulation in
        guard let campaign, self.raftNode(on: to, simulation)?.role == .leader else { return }
        self.winners.insert(campaign)
      }
    case .append, .snapshot:
      guard content.term > node.term || content.term == node.term && node.leader != content.from
      else {
        let period = simulation.settings.raft.heartbeat
        let reason =
          content.term < node.term
          ? "\(sender) still believes that it leads, but \(receiver) is in term \(node.term)."
          : "The leader sends something at least every \(period.rounded). Each message restarts "
            + "\(receiver)'s election timer."
        return heartbeat(message, every: period, because: reason, at: simulation.now)
      }
      return MessageDraft(
        MessageRow(
          "I lead term \(content.term)",
          because:
            "\(receiver) has seen no higher term than \(content.term), so it follows \(sender)."))
    case .appendReply:
      let isFirstCommit =
        node.role == .leader && node.commit >= node.disk.log.base
        && node.disk.log.term(at: node.commit) != node.term
      return MessageDraft(MessageRow("ack", purpose: .idle)) { row, simulation in
        if !row.states.isEmpty {
          (row.label, row.purpose) = ("it is term \(content.term)", .step)
          row.explanation = "\(receiver) learns of a higher term than its own, and steps down."
        } else if isFirstCommit, let commit = self.raftNode(on: to, simulation)?.commit,
          commit > node.commit
        {
          (row.label, row.tone, row.purpose) = ("ack: \(commit) committed", .fresh, .step)
          row.explanation =
            "A majority has \(receiver)'s first entry. That commits all earlier ones, and "
            + "\(receiver) can serve requests."
        }
      }
    case .timeoutNow:
      return MessageDraft(
        MessageRow(
          "take over", because: "\(sender) hands over: \(receiver) starts an election at once."))
    }
  }

  /// How a server will answer a request for its vote, and why.
  private func verdict(
    on request: RaftMessage, by node: RaftNode, _ name: String, _ candidate: String, _ host: NodeID,
    _ simulation: Simulation
  ) -> String {
    let isPoll = request.kind == .preVote
    if node.hearsLeader(simulation.world.clock(of: host)),
      isPoll || !request.isTransfer
    {
      return "\(name) still hears a leader, so it gives no vote."
    }
    if request.term < node.term || isPoll && request.term == node.term {
      return "\(name) is already in term \(node.term), so it says no."
    }
    if !isPoll, request.term == node.term, let vote = node.disk.vote, vote != request.from {
      return "\(name) has already voted in term \(node.term), so it says no."
    }
    return node.isUpToDate(request)
      ? "\(name) has no other vote in term \(request.term), and \(candidate)'s log is up to date."
      : "\(name)'s log is ahead of \(candidate)'s, so it says no."
  }

  /// The rows for a change of role that no message caused.
  func raftRows(for change: HostLabel, _ event: TopicEvent, _ simulation: Simulation)
    -> [MessageRow]
  {
    guard let node = raftNode(on: change.host, simulation) else { return [] }
    let name = simulation.speaker(change.host)
    var row = MessageRow("").happening(at: change.host)
    row.states = [change]
    switch node.role {
    case _ where event.kind != .serverTimer:
      row.explanation = "\(name) starts as a follower, with the term and the log on its disk."
    case .follower:
      row.label = "steps down"
      row.explanation =
        "\(name) has not heard from a majority for "
        + "\(SimDuration(nanoseconds: node.options.stepDownTime).rounded), so it stops leading."
    case .leader: row.explanation = "\(name) is the only voter, so it elects itself."
    case .candidate, .preCandidate:
      if let campaign = campaigns[change.host] { row.purpose = .campaign(campaign.number) }
      var silence = SimDuration(
        nanoseconds: simulation.world.clock(of: change.host) - max(0, node.lastContact))
      // A server hears no leader while it leads.
      if let end = simulation.leaderships.last(where: { $0.host == change.host })?.until {
        silence = min(silence, simulation.now - end)
      }
      row.label = "no leader for \(silence.rounded)"
      row.explanation =
        "\(name)'s election timer, which is random, has run out. "
        + (node.role == .candidate
          ? "It starts term \(node.term) and votes for itself."
          : "Before it starts a term, it asks whether it could win: a pre-vote.")
    }
    return [row]
  }
}

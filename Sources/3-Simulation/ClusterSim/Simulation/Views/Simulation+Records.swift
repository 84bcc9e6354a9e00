import Consistency

// Records a run's operation history, its event log, and the keys that clients read.
extension Simulation {
  /// Starts recording the operation history. Once `limit` lines are buffered, further lines are
  /// dropped. With `includeTraces`, the line for a completed operation also lists the nodes
  /// contacted and their responses.
  public mutating func recordHistory(limit: Int, includeTraces: Bool = true) {
    guard clients.recorder == nil else { return }
    state.clients.recorder = RunRecorder(limit: limit)
    if includeTraces { world.traces.ledger = TraceLedger() }
  }

  /// Removes and returns the history records added since the last call, in time order.
  public mutating func drainHistory() -> [OperationRecord] {
    state.drainHistory(upTo: .max)
  }

  /// Removes and returns the history records that can no longer change. A record is final once its
  /// age exceeds the database timeout plus the client timeout. By then, late responses, hints and
  /// repairs have had time to arrive.
  public mutating func drainSettledHistory() -> [OperationRecord] {
    let settleTime =
      world.settings.client.timeout.nanoseconds + world.settings.storage.timeout.nanoseconds
    return state.drainHistory(upTo: now.nanoseconds - settleTime)
  }

  /// The number of history lines that were dropped because the buffer was full.
  public var historyRefused: Int { clients.recorder?.dropped ?? 0 }

  /// The number of hints and repairs that the exported history omits. A hint or repair is omitted
  /// if it belongs to no client operation, or if its operation had already been exported. Nil if
  /// traces are not recorded.
  public var unrecordedRepairs: (hints: Int, repairs: Int)? {
    world.traces.ledger.map { ($0.unreportedHints, $0.unreportedRepairs) }
  }

  /// Starts recording the event log, buffering at most `limit` lines.
  public mutating func recordLog(limit: Int) { world.log.recorder = RunRecorder(limit: limit) }

  /// Removes and returns the log lines since the last call, in time order.
  public mutating func drainLog() -> [LogEntry] { world.log.recorder?.drain() ?? [] }

  /// Starts recording the keys that clients read, buffering at most `limit`. Reads that the user
  /// sends directly to a node are omitted, because they bypass the caches.
  public mutating func recordReads(limit: Int) {
    state.clients.readRecorder = RunRecorder(limit: limit)
  }

  /// Removes and returns the keys read since the last call, in time order.
  public mutating func drainReads() -> [String] {
    (state.clients.readRecorder?.drain() ?? []).map { world.keys.names[Int($0)] }
  }

  /// The number of log lines and recorded keys that were dropped because their buffers were full.
  public var recordsRefused: Int {
    (world.log.recorder?.dropped ?? 0) + (clients.readRecorder?.dropped ?? 0)
  }

  // MARK: Past actions

  /// Returns the client outcomes between the action at index `pastAction` and the next action. For
  /// the latest action, the period ends now.
  public func outcomes(of pastAction: Int) -> Outcomes {
    let end =
      pastAction + 1 < injected.pastActions.count
      ? injected.pastActions[pastAction + 1].before : world.metrics.requests.total
    return end - injected.pastActions[pastAction].before
  }

  /// The result of the user's operation with this trace number, or nil while it is pending. That of
  /// an append is the result of its write, unless its read failed.
  public func resultText(to operation: UInt64) -> String? {
    let operation = world.items.appends.last { $0.read == operation }?.write ?? operation
    return (0..<world.log.count).lazy.map(world.log.latest)
      .first { $0.operation == operation && $0.kind == .client }?.text
  }

  /// The trace number of the user's latest read or write.
  public var latestUserOperation: UInt64? {
    (0..<world.log.count).lazy.map(world.log.latest)
      .first { $0.operation != nil && $0.kind == .you }?.operation
  }
}

extension Simulation.State {
  fileprivate mutating func drainHistory(upTo time: Int64) -> [OperationRecord] {
    clients.historyRecords(clients.recorder?.drain { $0.record.time! <= time } ?? [], &world)
  }

  /// Whether an event that is about to happen does anything. The timer of a host that isn't running
  /// does not.
  func hasEffect(_ event: Event) -> Bool {
    event.kind == .deliver || !event.kind.runsOnHost || world.hosts[Int(event.node)].state == .up
  }

  /// What a message between the servers of a replica group is, if it carries no log entries.
  private func logSummary(of message: Message) -> String? {
    guard message.kind == .log else { return message.kind == .logAnnounce ? "I am primary" : nil }
    if let raft = groups.raft {
      return switch raft.payloads[message.payload].content.kind {
      case .vote, .preVote: "vote request"
      case .voteReply, .preVoteReply: "vote reply"
      case .append: "heartbeat"
      case .appendReply: "log ack"
      case .snapshot: "snapshot"
      case .timeoutNow: "take over"
      }
    }
    return switch groups.primaryReplica?.payloads[message.payload].content.kind {
    case .vote?: "vote request"
    case .voteReply?: "vote reply"
    case .promote?: "take over"
    case .shipped?, .behind?, .refused?: "log ack"
    case .ship?, .snapshot?, nil: nil
    }
  }

  /// Describes an event that is about to happen.
  func describe(_ event: Event) -> StepView {
    switch event.kind {
    case .deliver:
      let message = world.messages[event.b]
      let (text, isAboutKey) = message.kind.summary
      let fate =
        switch world.hosts[Int(message.to)].state {
        case .frozen: ", which waits because the host is frozen"
        case .killed, .left: ", lost because the host is dead"
        case .up where world.isBlocked(from: NodeID(message.from), to: NodeID(message.to)):
          ", stopped by the partition"
        case .up: world.isUnsent(event.b) ? ", lost because its sender lost power" : ""
        }
      return StepView(
        (logSummary(of: message) ?? text) + (isAboutKey ? " \(world.keyName(message.key))" : "")
          + fate,
        from: message.from, to: message.to, key: isAboutKey ? message.key : nil)
    case .jobDone: return StepView("finishes a request", from: event.node)
    case .gossip, .swim:
      return StepView("gossips its view of the cluster", from: event.node)
    case .hintDrain: return StepView("delivers its hints", from: event.node)
    case .antiEntropy:
      return StepView("runs anti-entropy with another node", from: event.node)
    case .cacheFlush: return StepView("flushes dirty keys to the database", from: event.node)
    case .serverTimer, .replay:
      return StepView("runs a replication task", from: event.node)
    case .groupRetry: return StepView("looks for the leader again", from: event.node)
    case .logAnnounce: return StepView("announces that it is the leader", from: event.node)
    case .addressMoves: return StepView("now routes requests to the new leader", from: event.node)
    case .snapshotStep, .shardMove:
      return StepView("copies data to another node", from: event.node)
    case .movement: return StepView("Data moves to its new owner")
    case .healthRound:
      return StepView("checks web server health", from: event.node)
    case .tier: return StepView("runs a scheduled task", from: event.node)
    case .arrival: return StepView("A client sends a request")
    case .clientRetry: return StepView("A client retries or gives up")
    case .pingRound: return StepView("Clients ping the servers")
    case .actionDue: return StepView("A scheduled action runs")
    case .faultEnds: return StepView("A fault ends")
    case .deadline, .coordinationDue, .healthDue, .webDue, .sample, .recoveryCheck, .cleanup,
      .hold, .benchHeartbeat:
      return StepView("Internal housekeeping")
    }
  }
}

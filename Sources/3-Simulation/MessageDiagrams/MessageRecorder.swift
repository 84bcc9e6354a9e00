import ClusterSim

/// Runs its own copy of a simulation event by event, and records what happens to one subject.
///
/// The live run records nothing. To draw its past, give a recorder a checkpoint and repeat the
/// run's actions. The copy then passes through the same events, with the same state hash.
public final class MessageRecorder {
  public let query: MessageQuery
  public private(set) var simulation: Simulation
  /// A counter that increases whenever `diagram` may have changed.
  public private(set) var revision = 0

  let topic: any MessageTopic
  /// The rows whose place in the diagram is still open, and the diagram up to the first of them.
  private(set) var rows: [MessageRow] = []
  private(set) var settled = RowSelection()
  /// The messages about the subject that were not worth a row.
  private(set) var unrecorded = 0
  private(set) var faults = FaultSnapshot()
  private(set) var initialFaults = FaultSnapshot()

  private(set) var heldRows = HeldRows()

  /// Called for each message about the subject that reaches its receiver, even if it gets no row.
  var onDelivery: ((Message) -> Void)?

  private var isRecording = false
  private(set) var nextID = 0
  private var labels: [NodeID: HostLabel] = [:]
  private var fingerprints: [SIMD2<UInt64>?] = []
  private var inFlight: [UInt64: (sentAt: Instant, thread: UInt64?)] = [:]
  private var loggedLines = 0

  /// A sender repeats a lost message until it gets through, and only the first loss is recorded.
  private struct Loss: Hashable {
    let from: UInt16
    let to: UInt16
    let label: String
    let thread: UInt64?
  }

  private var losses: Set<Loss> = []
  /// The messages of requests that were drawn as lost, and that TCP may still deliver.
  private var lostHandles: Set<UInt64> = []

  /// Beyond this many open rows, the older half is settled.
  private static let maxRows = 16_000

  public init(_ checkpoint: Simulation, _ query: MessageQuery) {
    self.query = query
    simulation = checkpoint
    topic =
      switch query.subject {
      case .key(let name): KeyTopic(name, query)
      case .gossip(let node): GossipTopic(node)
      case .election(let group): ElectionTopic(group)
      }
  }

  /// Works like `Simulation.run(until:maxEvents:)`.
  public func run(until end: Instant, maxEvents: Int = .max) -> Bool {
    let first = simulation.eventsProcessed
    if !isRecording {
      guard simulation.run(until: min(end, query.from), maxEvents: maxEvents) else { return false }
      guard simulation.now >= query.from else { return true }
      begin()
    }
    simulation.beginTakingEvents()
    while simulation.eventsProcessed - first < maxEvents,
      let event = simulation.takeEvent(until: end)
    {
      record(event)
    }
    return simulation.run(until: end, maxEvents: 0)
  }

  /// Works like `Simulation.inject(_:)`.
  public func inject(_ action: Action) throws(ActionError) {
    if !isRecording, simulation.now >= query.from { begin() }
    try simulation.inject(action)
    guard isRecording else { return }
    finish(TopicEvent(kind: nil, host: nil, action: simulation.pastActions.last?.action))
  }

  /// Decides for good how the rows of more than two seconds ago are drawn, so that later diagrams
  /// only add to them. By then, every request has ended or is known to be waiting.
  public func settle() {
    guard !query.isFocused else { return }
    let count = rows.firstIndex { simulation.now - $0.at < .seconds(2) } ?? rows.count
    if count >= 128 { settle(count) }
  }

  private func settle(_ count: Int) {
    settled.add(rows[..<count], topic.prominences(of: rows), topic, simulation)
    settled.trim()
    rows.removeFirst(count)
    inFlight = inFlight.filter { simulation.world.messages.contains($0.key) }
    lostHandles.formIntersection(inFlight.keys)
    if losses.count > Self.maxRows { losses = [] }
  }

  private func begin() {
    isRecording = true
    simulation.clearSentMessages()
    faults = FaultSnapshot(simulation)
    _ = changes(of: topic.hosts(in: simulation) + simulation.storageNodes + simulation.cacheServers)
    (settled.initial, initialFaults) = (labels, faults)
    revision += 1
  }

  // MARK: One event

  private func record(_ event: Event) {
    let host = event.kind.runsOnHost ? NodeID(event.node) : nil
    // A frozen host postpones its events, so they come by again when it thaws.
    let isPostponed = host.map { simulation.world.hosts[$0.index].state == .frozen } ?? false
    var arrival: Arrival?
    if !isPostponed, event.kind == .deliver || event.kind == .jobDone {
      arrival = self.arrival(event)
    }
    if let arrival, arrival.isNew, arrival.fate == .delivered { onDelivery?(arrival.message) }
    let lastAction = event.kind == .actionDue ? simulation.pastActions.last : nil
    if event.kind == .sample, let key = (topic as? KeyTopic)?.key {
      simulation.watchTraces(of: key)
    }
    simulation.handle(event)
    if isPostponed { return }
    // The length of a wait changes without any new row.
    if event.kind == .sample, !topic.ongoingRows(in: simulation).isEmpty { revision += 1 }

    var summary = TopicEvent(kind: event.kind, host: host)
    if event.kind == .actionDue, let done = simulation.pastActions.last,
      done.at != lastAction?.at || done.action != lastAction?.action
    {
      summary.action = done.action
    } else if event.kind == .faultEnds {
      summary.action = .heal(fault: Int(event.a))
    }
    finish(summary, arrival)
  }

  /// A message as it reaches its receiver, or as a worker finishes it.
  private struct Arrival {
    let message: Message
    let handle: UInt64
    let isNew: Bool
    let fate: MessageRow.Fate
    let draft: MessageDraft?
  }

  private func arrival(_ event: Event) -> Arrival? {
    let message = simulation.world.messages[event.b]
    guard topic.concerns(message) else { return nil }
    let isNew = event.kind == .deliver
    guard isNew || message.kind.takesEffectInWorker else { return nil }
    let (from, to) = (NodeID(message.from), NodeID(message.to))
    var fate = MessageRow.Fate.delivered
    if isNew, simulation.isBlocked(from: from, to: to) || simulation.world.isUnsent(event.b) {
      fate = .blocked
    } else if simulation.world.hosts[to.index].state != .up
      || !isNew && simulation.world.hosts[to.index].epoch != event.a
      || isNew && simulation.world.hosts[to.index].gray && message.kind.needsWorker
    {
      fate = .unhandled
    }
    // Each retransmission across a partition is the same loss again.
    let isRepeated = fate == .blocked && message.attempt > 0
    let draft =
      isRepeated ? nil : topic.describe(message, thread: inFlight[event.b]?.thread, in: simulation)
    return Arrival(message: message, handle: event.b, isNew: isNew, fate: fate, draft: draft)
  }

  /// Records the effects of an event or an action that has just run.
  private func finish(_ event: TopicEvent, _ arrival: Arrival? = nil) {
    let origin = arrival.flatMap { inFlight[$0.handle] }
    // The work that the event deferred releases the payloads of lost messages, so the messages sent
    // so far are read first.
    var stopped = noteSent(cause: origin?.thread, hasPayloads: event.kind != nil)
    if !simulation.world.deferred.isEmpty {
      simulation.runDeferred()
      stopped += noteSent(cause: nil, hasPayloads: false)
    }
    if simulation.log.total != loggedLines || event.action != nil {
      loggedLines = simulation.log.total
      faults = FaultSnapshot(simulation)
    }
    if let action = event.action, action.requestedKey == nil { note(action) }

    var changes = changes(of: watchedHosts(event))
    if let arrival {
      let isWaiting = simulation.world.messages.contains(arrival.handle)
      let isQueued =
        isWaiting && arrival.fate == .delivered && arrival.message.kind.takesEffectInWorker
      if let draft = arrival.draft, !isQueued {
        append(draft, arrival.message, arrival.handle, arrival.fate, origin, states: changes)
        changes = []
      }
      if !isQueued, !isWaiting || arrival.fate == .delivered { inFlight[arrival.handle] = nil }
    }
    for row in topic.rows(after: event, changes: changes, in: simulation) { append(row) }
    for sent in stopped.sorted(by: { $0.heldNumber ?? 0 < $1.heldNumber ?? 0 }) {
      append(
        sent.draft, sent.message, sent.handle, sent.fate, (simulation.now, sent.thread), states: [])
    }
  }

  private func note(_ action: Action) {
    losses = []
    switch action {
    case .releaseMessage(let number): heldRows.release(number)
    case .dropMessage(let number):
      guard var row = heldRows.drop(number), let receiver = row.receiver else { break }
      row.explanation = explanation(of: .dropped, from: row.sender ?? receiver, to: receiver)
      append(row)
    default: append(row(for: action))
    }
    revision += 1
  }

  /// A message that was just sent, and is held, is stuck on its connection or was dropped by a lossy link.
  private struct StoppedMessage {
    let draft: MessageDraft
    let message: Message
    let handle: UInt64
    let thread: UInt64?
    let heldNumber: Int?
    let fate: MessageRow.Fate
  }

  /// Whether a request is sent into a partition on a driver's shared connection. It may wait there for
  /// TCP's backoff until the client has given up, and so never be seen to arrive.
  private func isStuck(_ message: Message) -> Bool {
    let client = simulation.settings.client
    return client.routing == .direct && !client.hasPool
      && [.clientRead, .clientWrite].contains(message.kind)
      && simulation.isBlocked(from: NodeID(message.from), to: NodeID(message.to))
  }

  private func heldMessage(_ handle: UInt64) -> HeldMessage? {
    simulation.world.scripts.heldMessages.first { $0.handle == handle }
  }

  /// Notes when the event's messages were sent, and returns those that are stopped.
  private func noteSent(cause: UInt64?, hasPayloads: Bool) -> [StoppedMessage] {
    guard simulation.world.sentMessages?.isEmpty == false else { return [] }
    var stopped: [StoppedMessage] = []
    for (handle, message) in simulation.world.sentMessages! where topic.concerns(message) {
      let thread = topic.thread(of: message, cause: cause, in: simulation)
      let isUnderWay = simulation.world.messages.contains(handle)
      if isUnderWay { inFlight[handle] = (simulation.now, thread) }
      let number = isUnderWay ? heldMessage(handle)?.number : nil
      let isReadable =
        hasPayloads || !message.kind.needsDeliveryTracking || message.kind.isWriteRequest
      guard isUnderWay ? number != nil || isStuck(message) : isReadable,
        let draft = topic.describe(message, thread: thread, in: simulation)
      else { continue }
      stopped.append(
        StoppedMessage(
          draft: draft, message: message, handle: handle, thread: thread, heldNumber: number,
          fate: number != nil ? .held : isUnderWay ? .blocked : .dropped))
    }
    simulation.clearSentMessages()
    return stopped
  }

  /// The hosts whose state the event can have changed.
  private func watchedHosts(_ event: TopicEvent) -> [NodeID] {
    if let host = event.host { return [host] }
    switch event.kind {
    case .arrival, .clientRetry, .pingRound: return []
    case .deadline where labels.count > 64: return []
    default: return Set(topic.hosts(in: simulation)).union(labels.keys).sorted()
    }
  }

  private func changes(of hosts: [NodeID]) -> [HostLabel] {
    var changes: [HostLabel] = []
    for host in hosts {
      while fingerprints.count <= host.index { fingerprints.append(nil) }
      let fingerprint = topic.fingerprint(of: host, in: simulation)
      guard fingerprint != fingerprints[host.index] else { continue }
      fingerprints[host.index] = fingerprint
      guard let label = topic.label(of: host, in: simulation), label.text != labels[host]?.text
      else { continue }
      // A host that is new to the subject, and has nothing yet, is no news.
      if labels.updateValue(label, forKey: host) == nil, label.tone == .plain {
        settled.initial[host] = label
      } else {
        changes.append(label)
      }
    }
    return changes
  }

  // MARK: Rows

  private func append(
    _ draft: MessageDraft, _ message: Message, _ handle: UInt64, _ fate: MessageRow.Fate,
    _ origin: (sentAt: Instant, thread: UInt64?)?, states: [HostLabel]
  ) {
    let (from, to) = (NodeID(message.from), NodeID(message.to))
    var row = draft.row
    row.event = from == to ? .local(to) : .message(from: from, to: to)
    (row.fate, row.sentAt) = (fate, origin?.sentAt)
    row.states = states
    if fate == .delivered {
      draft.complete?(&row, simulation)
      if message.attempt > 0, let sentAt = row.sentAt, !row.explanation.isEmpty {
        row.explanation +=
          " The message took \((simulation.now - sentAt).rounded), because it was retransmitted."
      }
      // A message that was drawn as held or lost is seen to arrive, even if it changes nothing.
      // Otherwise its reply would come from nowhere.
      row.wasReleased = heldRows.wasReleased(handle)
      let wasLost = lostHandles.remove(handle) != nil
      if row.purpose == .idle, row.wasReleased || wasLost { row.purpose = .step }
      if row.states.isEmpty, row.purpose == .idle || row.purpose == .unrelated {
        if row.purpose == .idle, from != to { unrecorded += 1 }
        return
      }
    } else if fate == .held, let held = heldMessage(handle) {
      guard row.purpose != .unrelated else { return }
      (row.heldNumber, row.purpose, row.tone) = (held.number, .step, .plain)
      row.explanation =
        from == to
        ? "\(simulation.speaker(from)) does this only when message \(held.number) is released."
        : "Message \(held.number) to \(simulation.speaker(to)) stays under way until it is released."
      heldRows.add(row, held)
    } else {
      guard row.purpose != .unrelated else { return }
      let loss = Loss(from: message.from, to: message.to, label: row.label, thread: origin?.thread)
      guard row.purpose != .idle, losses.insert(loss).inserted else {
        unrecorded += 1
        return
      }
      if !row.operations.isEmpty { lostHandles.insert(handle) }
      row.tone = .plain
      row.explanation = explanation(of: fate, from: from, to: to)
    }
    append(row)
  }

  private func append(_ row: MessageRow) {
    guard simulation.now <= query.until ?? simulation.now else { return }
    var row = row
    (row.id, row.at, row.faults) = (nextID, simulation.now, faults)
    topic.amend(&row, in: simulation)
    if row.explanation.isEmpty { row.explanation = plainExplanation(of: row) }
    nextID += 1
    rows.append(row)
    revision += 1
    if rows.count > Self.maxRows { settle(Self.maxRows / 2) }
  }

  /// Says only what the row shows, for a row whose topic gave no reason.
  private func plainExplanation(of row: MessageRow) -> String {
    let states = row.states.map { "\(simulation.speaker($0.host)) now shows \($0.text)." }
    let event: String? =
      switch row.event {
      case .message(let from, let to):
        "\(simulation.speaker(from))'s message reaches \(simulation.speaker(to))."
      case .local(let host):
        states.isEmpty ? "\(simulation.speaker(host)) handles this itself." : nil
      case .action, .note: row.label + "."
      }
    return ([event].compactMap { $0 } + states).joined(separator: " ")
  }

  private func explanation(of fate: MessageRow.Fate, from: NodeID, to: NodeID) -> String {
    let (sender, receiver) = (simulation.speaker(from), simulation.speaker(to))
    let reason =
      switch fate {
      case .blocked: "The partition keeps this message from \(receiver)."
      case .dropped: "The network loses this message to \(receiver)."
      case .unhandled, .unanswered, .delivered, .held:
        simulation.world.hosts[to.index].gray
          ? "\(receiver) is running, but drops this request: a gray failure."
          : "\(receiver) is dead, so nothing handles this message."
      }
    return reason + " \(sender) is not told, and can't tell a lost message from a slow one."
  }

  func row(for action: Action) -> MessageRow {
    var row = MessageRow(action.text, because: explanation(of: action))
    row.event = .action(action)
    return row
  }

  private func explanation(of action: Action) -> String {
    if case .set(let path, _) = action, let setting = SettingCatalog.find(path) {
      return "\(path): \(setting.meaning)."
    }
    if case .heal(let number) = action {
      let fault = simulation.faults.first { $0.number == number }
      return fault.map { "This ends \($0.action.text)." } ?? "All link faults and outages end."
    }
    return "\(action.text): \(action.record.summary)."
  }
}

extension MessageKind {
  /// Whether the message does nothing until one of the receiver's workers has finished it.
  fileprivate var takesEffectInWorker: Bool {
    switch self {
    case .cacheGet, .cachePut, .cacheSet, .replicaRead, .replicaWrite, .repairWrite, .hintReplay,
      .transfer, .raftRequest, .logAppend, .logRead, .logWrite, .logShip, .snapshotChunk,
      .shardCopy:
      true
    default: false
    }
  }

  /// Whether a host in a gray failure drops the message.
  fileprivate var needsWorker: Bool {
    takesEffectInWorker || [.clientRead, .clientWrite, .webRead, .webWrite].contains(self)
  }
}

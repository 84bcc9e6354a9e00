import ClusterSim
import Formatting

/// The reads and writes of one key, and the replication that follows them. A thread is the trace
/// number of a client operation.
final class KeyTopic: MessageTopic {
  /// What has been seen of one client operation on the key.
  struct Request {
    let client: MessageDiagram.Client
    /// The value that a write stores, or that a finished read returned.
    var value: UInt64
    let invoked: Instant
    let isByHand: Bool
    /// The read with the newest result among those that ended before this operation began.
    let earlierRead: ReadResult?
    /// Whether this read returned an older value than `earlierRead` did.
    var wentBack = false
    var isStatic = false
    /// Whether a coordinator has given up waiting for replicas.
    var hasTimedOut = false
    var ended: Instant?
    var result: Result?
    /// The replicas whose replies the coordinator had when it responded, with the values read.
    var replies: [(host: NodeID, value: String)] = []
    /// The server of a replica group that served the request.
    var server: NodeID?
    /// Why the server or coordinator responded as it did.
    var reason = ""
    /// Whether the cache had the key, so that only the cache itself can have refused the read.
    var isCached = false
    /// The answers with which servers of the group refused the request.
    var refusals: Set<String> = []
    /// The servers that the request was sent to after a refusal.
    var retries: Set<UInt16> = []
    /// The operations that explain this one, such as the write that a stale read missed.
    var related: [UInt64] = []
    var calls: [Call] = []
    /// Why the hosts that a server was waiting for when it last gave up did not respond.
    var silence = ""
    /// The first host that rejected the request because its queue was full.
    var fullQueue: NodeID?
  }

  /// What a client got. A read with the same result as the one before it is not drawn.
  struct Result: Equatable {
    let value: UInt64
    let failure: FailureReason?
    let isStale: Bool
    let isCacheHit: Bool
  }

  struct ReadResult {
    let operation: UInt64
    let value: UInt64
    let version: Version
  }

  let name: String
  let query: MessageQuery
  /// The key's number. A key gets one when it is first used.
  private(set) var key = UInt32.max
  private var group: GroupID?

  var requests: [UInt64: Request] = [:]
  /// The operation that wrote each value.
  private(set) var writes: [UInt64: UInt64] = [:]
  /// The acknowledged writes, in the order of their acknowledgments.
  var acknowledgedWrites: [UInt64] = []
  var newestRead: ReadResult?
  var pending: [UInt64] = []
  private(set) var byHand: [UInt64] = []
  private(set) var choice = RequestChoice()
  /// The rows for what a message has caused, which follow the message's own row.
  var consequences: [MessageRow] = []
  private(set) var hasTraffic = false

  /// The threads of requests that await a reply, by the requester and the tag that it chose.
  private var callers: [SIMD2<UInt64>: UInt64] = [:]
  private var coordinations: [UInt64: UInt64] = [:]
  private var tracesSeen: UInt64?
  private var hintsSeen = 0
  var lossesSeen = 0
  var strandedSeen = 0
  var lostItemsSeen = 0
  var stranded: Set<UInt64> = []
  private var failuresSeen = 0
  /// The nodes that have had a value, including stand-ins and former replicas.
  private var holders: Set<NodeID> = []

  /// Beyond this many operations, the older half is forgotten.
  private static let maxRequests = 4000

  init(_ name: String, _ query: MessageQuery) {
    self.name = name
    self.query = query
  }

  // MARK: States

  func hosts(in simulation: Simulation) -> [NodeID] {
    if tracesSeen == nil {
      tracesSeen = simulation.traces.count
      (hintsSeen, lossesSeen) = (simulation.hintsStored, simulation.lostWrites.permanent)
      strandedSeen = simulation.lostWrites.stranded.count
      lostItemsSeen = simulation.items.recorded
      stranded = Set(simulation.lostWrites.stranded.map(\.value))
    }
    locate(simulation)
    guard simulation.settings.cache.enabled else { return simulation.replicas(ofKey: name) }
    let caches = simulation.cacheServers.filter {
      simulation.settings.cache.servers == 1 || cached(at: $0, simulation) != nil
    }
    return simulation.replicas(ofKey: name) + caches
  }

  private func locate(_ simulation: Simulation) {
    if key == .max { key = simulation.world.keys.number(of: name) ?? .max }
    if key != .max, simulation.world.hasGroups {
      group = simulation.world.shardGroup(of: key)
    }
  }

  func fingerprint(of host: NodeID, in simulation: Simulation) -> SIMD2<UInt64> {
    guard let entry = held(by: host, simulation) else { return .zero }
    return SIMD2(
      entry.value &+ 1, UInt64(entry.set) << 1 | (isHint(entry, at: host, simulation) ? 1 : 0))
  }

  func label(of host: NodeID, in simulation: Simulation) -> HostLabel? {
    let entry = held(by: host, simulation)
    switch simulation.world.hosts[host.index].kind {
    case .cache:
      guard simulation.settings.cache.enabled else { return nil }
      return entry.map { HostLabel(host, text($0, simulation), .fresh) } ?? HostLabel(host, "empty")
    case .storage:
      if let entry, entry.version > .initial {
        holders.insert(host)
        var value = text(entry, simulation)
        let items = simulation.world.itemsText(entry, key: key)?.split(separator: " ") ?? []
        var short = items.count > 1 ? "…\(items.last!)" : value
        let siblings = simulation.world.values(in: entry).sorted()
        if !items.isEmpty, (2...3).contains(siblings.count) {
          value = siblings.map { text($0, simulation) }.joined(separator: " | ")
          short = siblings.map { "…" + (simulation.items.name(of: $0) ?? "\($0)") }.joined(
            separator: "|")
        }
        let prefix = isHint(entry, at: host, simulation) ? "hint " : ""
        return HostLabel(host, prefix + value, short: short, .fresh)
      }
      let hasHeld = holders.contains(host) || simulation.replicas(ofKey: name).contains(host)
      return hasHeld ? HostLabel(host, "none") : nil
    default: return nil
    }
  }

  private func held(by host: NodeID, _ simulation: Simulation) -> Versioned? {
    guard key != .max else { return nil }
    switch simulation.world.hosts[host.index].kind {
    case .storage:
      let stored = simulation.world.hosts[host.index].store.get(key)
      // A node that is asked to read also answers from the hints that it keeps for others.
      guard !simulation.world.hosts[host.index].hints.isEmpty,
        simulation.settings.storage.quorum == .sloppy || stored.version != .none
      else { return stored }
      let hinted = simulation.world.hosts[host.index].hints.latest(key)
      return simulation.world.isBehind(stored, hinted) ? hinted : stored
    case .cache: return cached(at: host, simulation)?.entry
    default: return nil
    }
  }

  private func isHint(_ entry: Versioned, at host: NodeID, _ simulation: Simulation) -> Bool {
    simulation.world.hosts[host.index].kind == .storage
      && entry != simulation.world.hosts[host.index].store.get(key)
  }

  /// What a cache server would return for the key, and how long it has had that entry.
  func cached(at host: NodeID, _ simulation: Simulation) -> (entry: Versioned, age: SimDuration)? {
    guard key != .max else { return nil }
    let index = simulation.world.hosts[host.index].cacheIndex
    if let dirty = simulation.caches.servers[index].dirty[key] { return (dirty.entry, .zero) }
    guard let (entry, since) = simulation.caches.servers[index].store.peek(key) else { return nil }
    let age = simulation.now - Instant(nanoseconds: since)
    return age < simulation.settings.cache.ttl ? (entry, age) : nil
  }

  /// What one write stores, as the diagram writes it: its items, or else its number.
  func text(_ value: UInt64, _ simulation: Simulation) -> String {
    simulation.world.itemsText(ofWrite: value, key: key) ?? "\(value)"
  }

  /// A request to read the key, or to write `value`. That of an append names only its new item.
  func request(toWrite value: UInt64?, _ simulation: Simulation) -> MessageRow {
    guard let value, let item = simulation.items.name(of: value) else {
      return MessageRow(requesting: name, write: value.map { ($0, text($0, simulation)) })
    }
    var row = MessageRow("+ \(item)")
    row.value = value
    return row
  }

  /// A value as the diagram writes it. The numbers of siblings are joined by `+`, and their items are
  /// merged.
  func text(_ entry: Versioned, _ simulation: Simulation) -> String {
    guard entry.version > .initial else { return "none" }
    if let items = simulation.world.itemsText(entry, key: key) { return items }
    guard simulation.settings.storage.versions == .vector, entry.set != 0,
      simulation.world.vector.table.size(entry.set) > 1
    else { return "\(entry.value)" }
    let values = Set(simulation.world.vector.table.members(entry.set).map(\.write.value)).sorted()
    return values.count > 3
      ? "\(values.count) siblings" : values.map(String.init).joined(separator: "+")
  }

  // MARK: Threads

  func concerns(_ message: Message) -> Bool {
    switch message.kind {
    case .clientRead, .clientWrite, .clientReply, .cacheGet, .cacheReply, .cacheInvalidate,
      .cacheMiss, .cacheSet, .cachePut, .replicaRead, .replicaReadReply, .replicaWrite,
      .replicaWriteAck, .replicaRefused, .repairWrite, .hintReplay, .hintAck, .transfer,
      .raftRequest, .logRead, .logWrite, .groupReply, .groupRefused, .pathRead, .pathWrite,
      .webRead, .webWrite, .webReply, .pathReply:
      // The first request for a new key is sent before the key's number has been looked up.
      message.key == key || key == .max
    case .log, .logAppend, .logShip: message.logGroup == group
    case .snapshotChunk, .shardCopy: !message.isProbe
    default: false
    }
  }

  func thread(of message: Message, cause: UInt64?, in simulation: Simulation) -> UInt64? {
    noteNewRequests(simulation)
    guard message.key == key, let thread = operation(of: message, cause: cause, simulation) else {
      return nil
    }
    noteSent(message, of: thread, simulation)
    return thread
  }

  private func operation(of message: Message, cause: UInt64?, _ simulation: Simulation) -> UInt64? {
    func operation(_ handle: UInt64) -> UInt64? {
      guard simulation.world.operations.contains(handle) else { return nil }
      return TraceRing.number(simulation.world.operations[handle].trace)
    }
    let isFromClient = simulation.world.hosts[Int(message.from)].kind == .clients
    switch message.kind {
    case .clientRead, .clientWrite, .cacheGet, .cachePut, .pathRead, .pathWrite, .webRead,
      .webWrite:
      let thread: UInt64? =
        switch message.kind {
        case _ where isFromClient: operation(message.operation)
        case .clientWrite, .cachePut, .pathWrite, .webWrite: writes[message.entry.value]
        case .webRead: operation(message.handle)
        case .pathRead: cause
        default: message.trace == 0 ? nil : TraceRing.number(message.trace)
        }
      if let thread, message.kind == .pathRead, isFromClient {
        requests[thread]?.isStatic = message.isStatic
      }
      callers[SIMD2(UInt64(message.from), message.tag)] = thread
      return thread
    case .clientReply, .cacheReply, .cacheMiss, .pathReply, .webReply:
      if message.failure == FailureReason.timeout.rawValue + 1,
        let thread = callers[SIMD2(UInt64(message.to), message.tag)]
      {
        requests[thread]?.hasTimedOut = true
      }
      let isToClient = simulation.world.hosts[Int(message.to)].kind == .clients
      return callers.removeValue(forKey: SIMD2(UInt64(message.to), message.tag))
        ?? (isToClient ? operation(message.operation) : nil) ?? cause
    case .replicaRead, .replicaWrite, .raftRequest, .logRead, .logWrite:
      guard simulation.world.coordinations.contains(message.coordination) else { return cause }
      let coordination = simulation.world.coordinations[message.coordination]
      let thread = callers[SIMD2(UInt64(coordination.requester), coordination.requesterTag)]
      coordinations[message.coordination] = thread ?? coordinations[message.coordination]
      return coordinations[message.coordination]
    case .replicaReadReply, .replicaWriteAck, .replicaRefused, .groupReply, .groupRefused:
      return coordinations[message.coordination]
    case .hintReplay, .transfer: return writes[message.entry.value]
    case .repairWrite: return cause ?? writes[message.entry.value]
    case .log, .logAppend, .logShip, .snapshotChunk, .shardCopy: return nil
    default: return cause
    }
  }

  /// Registers the operations on the key that have begun since the last call.
  private func noteNewRequests(_ simulation: Simulation) {
    guard let seen = tracesSeen, seen < simulation.traces.count else { return }
    tracesSeen = simulation.traces.count
    locate(simulation)
    for number in seen + 1...simulation.traces.count {
      guard let trace = simulation.traces.trace(number), trace.key == key else { continue }
      // A diagram about certain operations needs all writes, but none of the other reads.
      if query.isFocused, trace.isRead, !query.operations.contains(number) { continue }
      let host = simulation.clientHosts[Int(trace.location)]
      requests[number] = Request(
        client: .init(
          host: host, process: trace.process, isRead: trace.isRead,
          name: simulation.world.namedClients.name(ofProcess: trace.process)),
        value: trace.value, invoked: Instant(nanoseconds: trace.invoked),
        isByHand: simulation.clients.userOperations.contains(number)
          || simulation.log.count > 0 && simulation.log.latest(0).operation == number,
        earlierRead: newestRead)
      if !trace.isRead { writes[trace.value] = number }
      pending.append(number)
      if requests[number]!.isByHand { byHand.append(number) } else { hasTraffic = true }
      if !query.isFocused { choice.add(number) }
    }
    if !query.isFocused, requests.count > Self.maxRequests + pending.count + byHand.count {
      forgetOlderRequests()
    }
  }

  private func forgetOlderRequests() {
    let first = requests.keys.sorted()[requests.count - Self.maxRequests / 2]
    requests = requests.filter { $0.key >= first || $0.value.isByHand || $0.value.ended == nil }
    choice.forget(before: first)
    acknowledgedWrites.removeAll { requests[$0] == nil }
    writes = writes.filter { requests[$0.value] != nil }
    callers = callers.filter { requests[$0.value] != nil }
    coordinations = coordinations.filter { requests[$0.value] != nil }
  }

  // MARK: What hosts do by themselves

  func rows(after event: TopicEvent, changes: [HostLabel], in simulation: Simulation)
    -> [MessageRow]
  {
    noteNewRequests(simulation)
    var rows = consequences + changes.map { row(for: $0, event, simulation) }
    consequences = []
    if hintsSeen != simulation.hintsStored {
      hintsSeen = simulation.hintsStored
      // A stand-in's worker stores its hint, and the row of that write already shows it.
      for holder in event.host.map({ [$0] }) ?? simulation.storageNodes where event.kind != .jobDone
      {
        rows += hintRows(at: holder, simulation)
      }
    }
    let failures = simulation.world.metrics.outcomes.totals.reduce(0) { $0 + $1.failed }
    if failures != failuresSeen {
      failuresSeen = failures
      rows += unansweredRows(simulation)
    }
    choice.advance(to: simulation.now, requests)
    return rows + lossRows(simulation)
  }

  private func row(for change: HostLabel, _ event: TopicEvent, _ simulation: Simulation)
    -> MessageRow
  {
    let host = simulation.speaker(change.host)
    var row: MessageRow
    if simulation.world.hosts[change.host.index].kind == .cache {
      row =
        event.action != nil
        ? MessageRow("", because: "\(host) has lost its entries.")
        : MessageRow(
          "expired or evicted",
          because:
            "\(host) keeps an entry for \(simulation.settings.cache.ttl.rounded) (cache.ttl), "
            + "or until it needs the room.")
    } else if event.action != nil {
      row = MessageRow("on its disk", because: "This is what is left on \(host)'s disk.")
    } else if event.kind == .replay || event.kind == .jobDone {
      let servesReads = simulation.settings.readsAnyReplica
      row = MessageRow(
        "applied", purpose: .aside,
        because: "\(host) has applied the write from its log. "
          + (servesReads ? "Only now do its reads return it." : "Only the primary serves reads."))
      let write = held(by: change.host, simulation).flatMap { writes[$0.value] }
      if write.flatMap({ requests[$0]?.result?.failure }) != nil {
        row.label = "applied, though it failed"
        row.shortLabel = "applied"
        row.explanation =
          "The client got an error, but the write stayed in \(host)'s log, and \(host) has applied it."
      }
    } else {
      row = MessageRow("", because: "\(host) now has \(change.text).")
    }
    row.states = [change]
    if event.action == nil, let entry = held(by: change.host, simulation) {
      row.operations = writes[entry.value].map { [$0] } ?? []
    }
    return row.happening(at: change.host)
  }

  private func hintRows(at holder: NodeID, _ simulation: Simulation) -> [MessageRow] {
    let added = simulation.world.hosts[holder.index].hints.added(at: simulation.now.nanoseconds)
      .filter { $0.hint.key == key }
    guard let value = added.first?.hint.entry.value else { return [] }
    let replicas = simulation.speakers(added.map(\.target))
    var row = MessageRow(
      "hint for \(replicas)",
      because:
        "\(simulation.speaker(holder)) keeps \(text(value, simulation)) as a hint for \(replicas), which did "
        + "not acknowledge it, and will deliver it later: hinted handoff.")
    row.value = value
    row.operations = writes[value].map { [$0] } ?? []
    return [row.happening(at: holder)]
  }
}

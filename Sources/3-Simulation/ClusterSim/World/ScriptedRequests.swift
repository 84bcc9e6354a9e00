/// The requests by hand that choose their replicas or hold messages, and the messages that are held.
package struct ScriptedRequests {
  package struct Request {
    /// The operation's trace number.
    var number: UInt64
    let key: UInt32
    /// The value of a write.
    var value: UInt64?
    /// The only replicas that a read asks, or none if the coordinator chooses.
    let replicas: [NodeID]
    /// The hosts that the request's messages don't reach. It is empty after `release`.
    var held: NodeSet
    /// The replicas to which a leaderless request holds its messages, with its repairs and hints.
    var heldReplicas: RequestScript.HeldReplicas?
    /// The replicas whose log is held from this write on.
    var heldLogs: NodeSet
    /// Whether the request goes through the cache, although its coordinator is chosen.
    let usesCache: Bool
    /// The request's coordinations. There are several if the network has duplicated it.
    var coordinations: [UInt64] = []
    /// How many of its messages are held now.
    package var heldCount = 0
    /// When one of its messages was last released or dropped.
    var releasedAt: Int64?

    var isHolding: Bool {
      heldReplicas != nil || !held.isEmpty || !heldLogs.isEmpty || heldCount > 0
    }
  }

  /// The log that one primary ships to one replica.
  struct LogLink: Equatable {
    let from: NodeID
    let to: NodeID
    let group: GroupID
    var timeline = TimelineID.zero
  }

  private(set) var requests: [Request] = []
  /// The held messages, in the order in which they were sent.
  package private(set) var heldMessages: [HeldMessage] = []
  /// How many messages the run has held.
  private(set) var lastNumber = 0
  /// The logs that are held, each with its first held index.
  private var heldLogs: [(link: LogLink, index: UInt64)] = []
  /// Whether some request holds its messages until the next `release`.
  private(set) var isHolding = false
  /// When held messages were last released, in nanoseconds.
  private var releasedAt = Int64.min

  @inline(__always)
  var isEmpty: Bool { requests.isEmpty }

  package subscript(trace trace: UInt64) -> Request? { index(ofTrace: trace).map { requests[$0] } }

  subscript(coordination handle: UInt64) -> Request? {
    requests.last { $0.coordinations.contains(handle) }
  }

  private func index(ofTrace trace: UInt64) -> Int? {
    requests.lastIndex { $0.number == TraceRing.number(trace) }
  }

  mutating func add(_ request: Request) {
    requests.append(request)
    isHolding = isHolding || request.isHolding
  }

  /// Forgets the requests that hold nothing and are over.
  mutating func forget(unless isRunning: (Request) -> Bool) {
    requests.removeAll { !$0.isHolding && !isRunning($0) }
  }

  mutating func note(coordination handle: UInt64, of message: Message) {
    guard let index = index(ofTrace: message.trace), requests[index].key == message.key else {
      return
    }
    requests[index].coordinations.append(handle)
  }

  // MARK: Holding

  /// The trace number of the request that holds a message which was just sent, if any does.
  func holder(of message: Message) -> UInt64? {
    let request: Request? =
      switch message.kind {
      case .clientRead, .clientWrite, .cachePut, .cacheSet, .cacheInvalidate, .repairWrite:
        self[trace: message.trace]
      case .replicaRead, .replicaWrite, .logRead, .logWrite:
        self[coordination: message.coordination]
      case .hintReplay: requests.last { $0.value == message.entry.value }
      default: nil
      }
    guard let request, request.key == message.key else { return nil }
    let isNamed = request.held.contains(NodeID(message.to))
    let isToReplica =
      request.heldReplicas == .all || request.heldReplicas == .others && message.from != message.to
    let isHeld =
      switch message.kind {
      case .replicaRead, .replicaWrite: isNamed || isToReplica
      case .repairWrite, .hintReplay: isToReplica
      // Such a request starts at once, so that writes get their timestamps in the order of their starts.
      case .cachePut: isNamed && request.heldReplicas == nil
      default: isNamed
      }
    return isHeld ? request.number : nil
  }

  /// Adds a held message and numbers it. The messages of one step are numbered by their receivers: if
  /// a coordinator sends to n3 and then to n2, the message to n2 gets the lower number.
  mutating func hold(_ message: HeldMessage) {
    lastNumber += 1
    var message = message
    message.number = lastNumber
    for index in heldMessages.indices.reversed() {
      guard heldMessages[index].wasSent(with: message) else { break }
      if heldMessages[index].receiver > message.receiver {
        heldMessages[index].number += 1
        message.number -= 1
      }
    }
    heldMessages.append(message)
    for index in requests.indices where message.requests.contains(requests[index].number) {
      requests[index].heldCount += 1
    }
  }

  /// The trace numbers of those writes of these values that hold a replica's log.
  func writes(of values: [UInt64], holding replica: NodeID) -> [UInt64] {
    requests.filter { $0.value.map(values.contains) == true && $0.heldLogs.contains(replica) }
      .map(\.number)
  }

  /// The first index of a log that is held on this link, or nil if none is.
  ///
  /// - Parameter values: The values of the entries after `position` that are about to be shipped. A
  ///   write among them that holds the replica begins to hold the log.
  mutating func firstHeldIndex(on link: LogLink, shipping values: [UInt64], after position: UInt64)
    -> UInt64?
  {
    if let held = heldLogs.first(where: { $0.link == link }) { return held.index }
    guard let offset = values.firstIndex(where: { !writes(of: [$0], holding: link.to).isEmpty })
    else { return nil }
    heldLogs.append((link, position + UInt64(offset) + 1))
    return position + UInt64(offset) + 1
  }

  // MARK: Releasing

  /// The shipment that must arrive before this one, if that is still held.
  func predecessor(of message: HeldMessage) -> HeldMessage? {
    guard let link = message.shipment?.link else { return nil }
    return heldMessages.first { $0.shipment?.link == link && $0.number < message.number }
  }

  /// Ends the hold of one message. Its request goes on holding the others, and those that it sends
  /// later.
  mutating func remove(_ message: HeldMessage, at now: Int64) {
    heldMessages.removeAll { $0.number == message.number }
    releasedAt = now
    for index in requests.indices where message.requests.contains(requests[index].number) {
      requests[index].heldCount -= 1
      requests[index].releasedAt = now
      if message.shipment != nil { _ = requests[index].heldLogs.remove(message.receiver) }
    }
    guard let shipment = message.shipment,
      let index = heldLogs.firstIndex(where: { $0.link == shipment.link })
    else { return }
    if heldMessages.contains(where: { $0.shipment?.link == shipment.link }) {
      heldLogs[index].index = max(heldLogs[index].index, shipment.lastIndex + 1)
    } else {
      heldLogs.remove(at: index)
    }
  }

  /// Ends all holds, and returns the messages that were held.
  mutating func releaseAll(at now: Int64) -> [HeldMessage] {
    for index in requests.indices where requests[index].isHolding {
      if requests[index].heldCount > 0 { requests[index].releasedAt = now }
      (requests[index].held, requests[index].heldLogs) = (NodeSet(), NodeSet())
      (requests[index].heldReplicas, requests[index].heldCount) = (nil, 0)
    }
    if !heldMessages.isEmpty { releasedAt = now }
    defer { (heldMessages, heldLogs, isHolding) = ([], [], false) }
    return heldMessages
  }

  /// The latest time at which a message was held, in nanoseconds. Timeouts count from then.
  func heldUntil(now: Int64) -> Int64 { heldMessages.isEmpty ? releasedAt : now }
}

extension ScriptedRequests.Request {
  /// The latest time at which one of its messages was held, or nil if none ever was.
  func heldUntil(now: Int64) -> Int64? { heldCount > 0 ? now : releasedAt }

  /// The new deadline of a timeout that has expired, or nil if it stands. A request that has held a
  /// message gets its whole timeout after the last one is released or dropped.
  func postponedDeadline(_ timeout: SimDuration, now: Int64) -> Int64? {
    guard let start = heldUntil(now: now) else { return nil }
    return start + timeout.nanoseconds > now ? start + timeout.nanoseconds : nil
  }
}

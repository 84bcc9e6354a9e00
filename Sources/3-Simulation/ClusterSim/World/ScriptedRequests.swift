/// The requests by hand that choose their replicas or hold messages, and the messages that are held.
struct ScriptedRequests {
  struct Request {
    /// The operation's trace number.
    var number: UInt64
    let key: UInt32
    /// The value of a write.
    var value: UInt64?
    /// The only replicas that a read asks, or none if the coordinator chooses.
    let replicas: [NodeID]
    /// The hosts that the request's messages don't reach. It is empty after `release`.
    var held: NodeSet
    /// Whether the request goes through the cache, although its coordinator is chosen.
    let usesCache: Bool
    /// The request's coordinations. There are several if the network has duplicated it.
    var coordinations: [UInt64] = []
    var hasHeld = false
    var releasedAt: Int64?
  }

  /// The log that one primary ships to one replica.
  struct LogLink: Equatable {
    let from: NodeID
    let to: NodeID
    let group: Int
    var timeline = TimelineID.zero
  }

  private(set) var requests: [Request] = []
  /// The handles of the held messages, in the order in which they were sent.
  private(set) var heldMessages: [UInt64] = []
  /// The logs that are held, each with its first held index.
  private var heldLogs: [(link: LogLink, index: UInt64)] = []
  /// Whether some request holds its messages until the next `release`.
  private(set) var isHolding = false
  /// When held messages were last released, in nanoseconds.
  private var releasedAt = Int64.min

  @inline(__always)
  var isEmpty: Bool { requests.isEmpty }

  subscript(trace trace: UInt64) -> Request? { index(ofTrace: trace).map { requests[$0] } }

  subscript(coordination handle: UInt64) -> Request? {
    requests.last { $0.coordinations.contains(handle) }
  }

  private func index(ofTrace trace: UInt64) -> Int? {
    requests.lastIndex { $0.number == TraceRing.number(trace) }
  }

  mutating func add(_ request: Request) {
    requests.append(request)
    isHolding = isHolding || !request.held.isEmpty
  }

  /// Forgets the requests that hold nothing and are over.
  mutating func forget(unless isRunning: (Request) -> Bool) {
    requests.removeAll { $0.held.isEmpty && !isRunning($0) }
  }

  mutating func note(coordination handle: UInt64, of message: Message) {
    guard let index = index(ofTrace: message.trace), requests[index].key == message.key else {
      return
    }
    requests[index].coordinations.append(handle)
  }

  // MARK: Holding

  /// Holds a message that was just sent, if its request asks for that. Returns whether it did.
  mutating func holds(_ message: Message, handle: UInt64) -> Bool {
    let index: Int? =
      switch message.kind {
      case .clientRead, .clientWrite, .cachePut, .cacheSet, .cacheInvalidate:
        self.index(ofTrace: message.trace)
      case .replicaRead, .replicaWrite, .logRead, .logWrite:
        requests.lastIndex { $0.coordinations.contains(message.coordination) }
      default: nil
      }
    guard let index, requests[index].key == message.key,
      requests[index].held.contains(NodeID(message.to))
    else { return false }
    requests[index].hasHeld = true
    heldMessages.append(handle)
    return true
  }

  mutating func hold(shipment handle: UInt64) { heldMessages.append(handle) }

  /// The first index of a log that is held on this link, or nil if none is.
  ///
  /// - Parameter values: The values of the entries after `position` that are about to be shipped. A
  ///   write among them that holds the replica begins to hold the log.
  mutating func firstHeldIndex(on link: LogLink, shipping values: [UInt64], after position: UInt64)
    -> UInt64?
  {
    for (offset, value) in values.enumerated() {
      guard
        let index = requests.lastIndex(where: { $0.value == value && $0.held.contains(link.to) })
      else { continue }
      requests[index].hasHeld = true
      if !heldLogs.contains(where: { $0.link == link }) {
        heldLogs.append((link, position + UInt64(offset) + 1))
      }
    }
    return heldLogs.first { $0.link == link }?.index
  }

  /// Ends all holds, and returns the handles of the messages that were held.
  mutating func release(at now: Int64) -> [UInt64] {
    for index in requests.indices where !requests[index].held.isEmpty {
      (requests[index].held, requests[index].releasedAt) = (NodeSet(), now)
    }
    if !heldMessages.isEmpty { releasedAt = now }
    defer { (heldMessages, heldLogs, isHolding) = ([], [], false) }
    return heldMessages
  }

  /// The latest time at which a message was held, in nanoseconds. Timeouts count from then.
  func heldUntil(now: Int64) -> Int64 { heldMessages.isEmpty ? releasedAt : now }
}

extension ScriptedRequests.Request {
  /// The new deadline of a timeout that has expired, or nil if it stands. A request that has held a
  /// message gets its whole timeout after the release.
  func postponedDeadline(_ timeout: SimDuration, now: Int64) -> Int64? {
    let deadline = (releasedAt ?? now) + timeout.nanoseconds
    return hasHeld && deadline > now ? deadline : nil
  }
}

/// A message in flight. It is a trivial value, small enough to share one cache line with the
/// metadata of the table entry that stores it. The fields are ordered to leave no padding.
///
/// Each kind of message uses the fields `handle` to `slot` in its own way, through the
/// properties below. One message must never use two properties that share a field.
package struct Message: BitwiseCopyable {
  /// Why a reply was sent without the request reaching the database.
  enum Shortcut: UInt8 { case cacheHit, rejected }

  package var kind: MessageKind
  /// The failure code of a reply: 0 for success, and otherwise `FailureReason.rawValue + 1`.
  package var failure: UInt8
  package var from: UInt16
  package var to: UInt16
  var shortcut: Shortcut?
  private var flag = false
  /// The handle of the trace, coordinated request, hint or transfer that the message belongs to.
  package var handle: UInt64
  /// A number chosen by the sender, such as a handle, which comes back in the reply.
  package var tag: UInt64
  package var key: UInt32
  /// A third host, which the message names.
  var other: UInt16
  /// The replica's index among those that the coordinator contacted for this request.
  package var slot: UInt8
  /// How many times the message has been retransmitted over its connection.
  package var attempt: UInt8 = 0
  package var entry: Versioned

  /// - Parameter fill: sets the properties that only some kinds of message have.
  @inline(__always)
  init(
    kind: MessageKind, from: UInt16, to: UInt16, failure: UInt8 = 0, shortcut: Shortcut? = nil,
    handle: UInt64 = 0, tag: UInt64 = 0, key: UInt32 = 0, other: UInt16 = 0, slot: UInt8 = 0,
    entry: Versioned = .none, _ fill: (inout Message) -> Void = { _ in }
  ) {
    self.kind = kind
    self.failure = failure
    self.from = from
    self.to = to
    self.shortcut = shortcut
    self.handle = handle
    self.tag = tag
    self.key = key
    self.other = other
    self.slot = slot
    self.entry = entry
    fill(&self)
  }
}

// Messages between clients, caches and coordinators.
extension Message {
  package var isCacheHit: Bool { shortcut == .cacheHit }
  /// The client operation or query that this request or reply belongs to.
  package var operation: UInt64 { tag }
  /// The trace ID of the client operation that this request belongs to.
  package var trace: UInt64 { handle }
  /// The node to which a cache server should forward this request, or `.max` if there is none.
  var coordinator: UInt16 { other }
  /// In a reply from the database to a cache server, the fetch that the reply completes.
  var fetch: UInt64 { tag }
  /// In a cache server's reply, whether the value came from a fetch that another request had started.
  var isShared: Bool {
    get { flag }
    set { flag = newValue }
  }
  /// Whether a client sent the request to this node because it takes it for the key's leader.
  var isForLeader: Bool {
    get { flag }
    set { flag = newValue }
  }
  /// In a `hello` and its reply, the handle of the driver's search, unless it `isHeartbeat`.
  var search: UInt64 { tag }
  /// In a `helloReply`, the term of the leader that it names.
  var term: UInt32 {
    get { UInt32(truncatingIfNeeded: handle) }
    set { handle = UInt64(newValue) }
  }
  /// In a reply to a client, the time in nanoseconds that the request waited for more replicas
  /// after the first one replied. Nil if the request failed, or if the engine doesn't wait for
  /// several replicas.
  var waited: Int64? {
    get { handle > 0 ? Int64(truncatingIfNeeded: handle) - 1 : nil }
    set { handle = newValue.map { UInt64($0 + 1) } ?? 0 }
  }
  /// In a coordinator's reply, how many messages the request needed.
  var messageCount: UInt8 {
    get { slot }
    set { slot = newValue }
  }
  /// In a successful reply to a write, whether the write is still in the message queue.
  var isQueued: Bool { entry.version == .none }
}

// Messages on the request path.
extension Message {
  /// The handle of the request that the web server is processing.
  var call: UInt64 { handle }
  /// Whether a client's request is for a static file.
  package var isStatic: Bool {
    get { flag }
    set { flag = newValue }
  }
  /// The client process that sent a request. It is valid until the request reaches a load balancer.
  var process: UInt32 {
    get { UInt32(truncatingIfNeeded: handle) }
    set { handle = UInt64(truncatingIfNeeded: newValue) }
  }
  /// The user who sent a request.
  var user: UInt16 {
    get { other }
    set { other = newValue }
  }
  /// The data center to which DNS directed a client's request. It is valid until the request
  /// reaches a load balancer.
  var origin: Int? {
    get { slot == 0 ? nil : Int(slot) - 1 }
    set { slot = newValue.map { UInt8($0 + 1) } ?? 0 }
  }
  /// At a web server, the index in `TierCatalog` of the first tier that the request may still call.
  var nextTier: UInt8 {
    get { slot }
    set { slot = newValue }
  }
  /// For a message that is internal to a tier, the index of that tier.
  var tier: UInt16 {
    get { other }
    set { other = newValue }
  }
  /// For a message that is internal to a tier, the tier's own kind of message.
  var tierMessage: UInt8 {
    get { slot }
    set { slot = newValue }
  }
  /// In the delivery of a queued write, where the write's client is.
  var clientLocation: Int {
    get { Int(truncatingIfNeeded: handle) }
    set { handle = UInt64(truncatingIfNeeded: newValue) }
  }
}

// Messages between coordinators and replicas.
extension Message {
  package var coordination: UInt64 { handle }
  /// The replica that the write is meant for. If a fallback node receives the write in that
  /// replica's place, the node stores it as a hint.
  package var intendedReplica: UInt16 { other }
  /// Whether the receiver of a write is to pass it on to `intendedReplica`.
  package var isRelayed: Bool {
    get { flag }
    set { flag = newValue }
  }
  var writeTrace: UInt64 { tag }
  /// In a replica's reply, the time at which the reply was sent, in nanoseconds.
  var repliedAt: Int64 {
    get { Int64(truncatingIfNeeded: tag) }
    set { tag = UInt64(truncatingIfNeeded: newValue) }
  }
  var hint: UInt64 { handle }
  /// In an anti-entropy message, the handle of the Merkle tree exchange.
  var exchange: UInt64 { handle }
  var exchangeStep: UInt32 {
    get { key }
    set { key = newValue }
  }
}

// Messages to and within replica groups.
extension Message {
  /// The group that a request or its reply belongs to.
  var group: GroupID {
    get { GroupID(index: Int(truncatingIfNeeded: tag)) }
    set { tag = UInt64(truncatingIfNeeded: newValue.index) }
  }
  /// In a refusal or a `helloReply`, the host that the server believes to be the leader, or `.max` if
  /// it knows of none.
  package var leader: UInt16 { other }
  package var isReadRequest: Bool {
    get { !flag }
    set { flag = !newValue }
  }
  /// Whether a `logShip` message has no entries, and so nothing to sync to the disk. For a `hello`,
  /// whether it belongs to no search.
  var isHeartbeat: Bool {
    get { flag }
    set { flag = newValue }
  }
  /// The group whose servers exchange this message.
  package var logGroup: GroupID {
    get { GroupID(index: Int(truncatingIfNeeded: key)) }
    set { key = UInt32(truncatingIfNeeded: newValue.index) }
  }
  /// In a primary's announcement, its timeline.
  var timeline: TimelineID {
    get { TimelineID(bits: handle) }
    set { handle = UInt64(newValue.bits) }
  }
  var replayingServer: Int {
    get { Int(truncatingIfNeeded: tag) }
    set { tag = UInt64(truncatingIfNeeded: newValue) }
  }
}

// The chunks and probes of a `CopyStream`, and their acknowledgments.
extension Message {
  /// The handle of the snapshot that is being sent.
  var snapshot: UInt64 { handle }
  /// In a ring move, the index of the key's transfer.
  var transfer: Int { Int(truncatingIfNeeded: handle) }
  /// When the chunk or probe was sent, in nanoseconds. The acknowledgment repeats it.
  var chunkSentAt: Int64 {
    get { Int64(truncatingIfNeeded: tag) }
    set { tag = UInt64(truncatingIfNeeded: newValue) }
  }
  /// How many of a snapshot's keys the receiver has once it has stored this chunk.
  var chunkEnd: Int {
    get { Int(truncatingIfNeeded: key) }
    set { key = UInt32(truncatingIfNeeded: newValue) }
  }
  package var isProbe: Bool {
    get { flag }
    set { flag = newValue }
  }

  func acknowledgment(_ kind: MessageKind) -> Message {
    var reply = self
    (reply.kind, reply.from, reply.to, reply.attempt, reply.entry) = (kind, to, from, 0, .none)
    return reply
  }
}

// Messages that detect failures.
extension Message {
  /// The handle of data that doesn't fit in a message: gossip, log entries or keys.
  package var payload: UInt64 { tag }
  /// The node that the message is about. In a SWIM message, the node that began the probe.
  package var subject: UInt16 { other }
  /// In a SWIM message, the node that is being probed.
  package var probed: UInt16 {
    get { UInt16(truncatingIfNeeded: key) }
    set { key = UInt32(truncatingIfNeeded: newValue) }
  }
  /// In a SWIM message, the sequence number that matches an ack to its ping.
  package var sequence: UInt64 {
    get { handle }
    set { handle = newValue }
  }
  /// In a confirmation, the subject's incarnation number and heartbeat counter.
  var incarnation: UInt32 {
    get { UInt32(truncatingIfNeeded: handle) }
    set { handle = UInt64(truncatingIfNeeded: newValue) }
  }
  package var counter: UInt32 {
    get { key }
    set { key = newValue }
  }
  /// In a heartbeat to a voter and in its acknowledgment, when the heartbeat was sent.
  var heartbeatSentAt: Instant {
    get { Instant(nanoseconds: Int64(handle)) }
    set { handle = UInt64(newValue.nanoseconds) }
  }
}

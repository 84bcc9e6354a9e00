// This extension handles requests at their coordinators and records their traces.
extension World {
  /// Creates a version from the clock of `host`, by default the coordinator's own. It is later than
  /// every version that this coordinator issued before.
  mutating func nextVersion(at node: NodeID, clockOf host: NodeID? = nil) -> Version {
    let time = max(
      hosts[node.index].lastVersionTime + 1,
      hosts[(host ?? node).index].clock.read(at: now.nanoseconds))
    hosts[node.index].lastVersionTime = time
    return Version(time: time, node: node.rawValue)
  }

  @inline(__always)
  mutating func setDeadline(of handle: UInt64, at deadline: Int64) {
    coordinationDeadlines.insert(due: deadline, handle: handle)
    coordinationDeadlines.arm(.coordinations, of: coordinations, &queue, at: now)
  }

  /// Lets the client process of a finished operation continue its session.
  @inline(__always)
  mutating func releaseProcess(of operation: Operation) {
    if operation.client == 0 {
      clients[Int(operation.location)].release(process: operation.process)
    } else {
      namedClients.release(process: operation.process, of: operation.client)
    }
  }

  /// Responds to the requester, at most once, and lets the coordinator start its next request.
  mutating func respond(_ handle: UInt64, failure: FailureReason?) {
    guard !coordinations[handle].replied else { return }
    coordinations[handle].replied = true
    traces.replied(coordinations[handle].trace, at: now.nanoseconds)
    let node = NodeID(coordinations[handle].coordinator)
    hosts[node.index].coordinated += 1
    let firstAnswer = coordinations[handle].firstReplyAt
    let waited = failure == nil && firstAnswer > 0 ? now.nanoseconds - firstAnswer : nil
    let messages = coordinations[handle].messages
    var entry = coordinations[handle].entry
    if failure != nil {
      entry = entry.failed(at: node.rawValue, suspect: coordinations[handle].suspect)
    }
    send(
      Message(
        kind: .clientReply, from: node.rawValue, to: coordinations[handle].requester,
        failure: failure.map { $0.rawValue + 1 } ?? 0, tag: coordinations[handle].requesterTag,
        key: coordinations[handle].key, entry: entry
      ) { ($0.waited, $0.messageCount) = (waited, messages) })
    releaseCoordinator(at: node)
  }

  /// Sends a failure response to a client or a cache.
  mutating func reply(to request: Message, failure: FailureReason) {
    let kind: MessageKind =
      request.kind == .cacheGet || request.kind == .cachePut ? .cacheReply : .clientReply
    send(
      Message(
        kind: kind, from: request.to, to: request.from, failure: failure.rawValue + 1,
        tag: request.tag, key: request.key,
        entry: failure == .overloaded
          ? .rejected(by: request.to) : Versioned.none.failed(at: request.to, suspect: .max)))
  }

  // MARK: Traces and samples

  /// Records the coordinator in the request's trace, and returns the trace's ID. If the client has
  /// already given up, the request is traced only when the history is being exported. Returns 0 if
  /// the request isn't traced.
  @inline(__always)
  mutating func traceCoordination(_ request: Message, by node: NodeID, needed: Int) -> UInt64 {
    guard !traces.hasEnded(request.trace) || traces.ledger != nil else { return 0 }
    traces.coordinated(request.trace, by: node, needed: needed, at: now.nanoseconds)
    return request.trace
  }

  /// Records that another server in the group has replicated the log entry of a pending request.
  /// This information is used only when the history is exported.
  @inline(never)
  mutating func traceReplication(ofCoordination handle: UInt64, by node: NodeID) {
    guard coordinations.contains(handle) else { return }
    traces.replicated(coordinations[handle].trace, by: node, at: now.nanoseconds)
  }

  /// Returns the name of the key with this number.
  func keyName(_ key: UInt32) -> String { keys.names[Int(key)] }

  /// Adds a step to the trace of the operation with this handle, if the operation is still in
  /// progress.
  mutating func traceStep(
    _ operation: UInt64, _ what: TraceStep.Kind, by host: NodeID, to: NodeID? = nil
  ) {
    guard operations.contains(operation) else { return }
    if let to { operations[operation].route.extend(from: host, to: to) }
    traces.step(
      operations[operation].trace, what, by: host, to: to, at: now.nanoseconds)
  }

  /// Adds a hop to the route of the operation with this handle, if the operation is still in
  /// progress.
  mutating func extendRoute(of operation: UInt64, from sender: NodeID, to receiver: NodeID) {
    guard operations.contains(operation) else { return }
    operations[operation].route.extend(from: sender, to: receiver)
  }

  /// Whether to record this message's delay. One message in four is sampled. The decision is based
  /// on the state hash, so that it consumes no random numbers.
  @inline(__always)
  private var isSampled: Bool { hash.value & 3 == 0 }

  /// Records the time from the start of a request until a replica finished serving it. A read's
  /// write-back is not recorded, because the measurement would also include the read that came
  /// before it.
  @inline(__always)
  mutating func sampleWork(_ leg: DelaySamples.Leg, _ message: Message) {
    guard isSampled, coordinations.contains(message.coordination),
      !coordinations[message.coordination].writesBack
    else { return }
    sample(
      leg, coordinator: message.from, replica: message.to,
      now.nanoseconds - coordinations[message.coordination].began)
  }

  /// Records how long a replica's response took to reach the coordinator, if delays are being
  /// sampled.
  @inline(__always)
  mutating func sampleResponse(_ leg: DelaySamples.Leg, _ message: Message) {
    guard isSampled else { return }
    sample(
      leg, coordinator: message.to, replica: message.from,
      now.nanoseconds - message.repliedAt)
  }

  private mutating func sample(
    _ leg: DelaySamples.Leg, coordinator: UInt16, replica: UInt16, _ delay: Int64
  ) {
    delays.record(
      leg, coordinator: Int(hosts[Int(coordinator)].location),
      replica: Int(hosts[Int(replica)].location), isSame: coordinator == replica, delay)
  }
}

extension World {
  /// The latency in nanoseconds of a message from a host to itself, which skips the network.
  private static var loopback: Int64 { 5_000 }

  /// Sends a message. A datagram may be lost at random when it is sent, or dropped by a partition
  /// when it arrives. A message on a connection is retransmitted until it gets through or the
  /// connection breaks.
  ///
  /// This method is inlined so that the message is built directly in its final storage. A copy
  /// would write the message twice and cause a store-forwarding stall (wide loads waiting for
  /// narrow stores).
  @inline(__always)
  mutating func send(_ message: Message) {
    let handle = messages.insert(message)
    dispatch(handle, message.kind, from: NodeID(message.from), to: NodeID(message.to))
  }

  /// Sends the message with this handle over the simulated network. This function runs for every
  /// message. It is not inlined, so that all senders share one copy of the code and that copy stays
  /// in the instruction cache.
  @inline(never)
  private mutating func dispatch(
    _ handle: UInt64, _ kind: MessageKind, from: NodeID, to: NodeID
  ) {
    count(sent: handle, from: from)
    if isProbed, kind == .clientRead || kind == .clientWrite { probe(handle) }
    if scripts.isHolding, holds(handle) { return }
    transmit(handle, kind, from: from, to: to)
  }

  @inline(__always)
  mutating func count(sent handle: UInt64, from: NodeID) {
    messageCount.sent += 1
    messageCount.inFlight += 1
    hosts[from.index].messagesOut += 1
    if sentMessages != nil { noteSent(handle) }
  }

  @inline(__always)
  mutating func transmit(_ handle: UInt64, _ kind: MessageKind, from: NodeID, to: NodeID) {
    if from == to {
      // If delays come from published measurements, even a message that a host sends to itself gets
      // a network delay. Those measurements follow the WARS model (write, ack, read, response), in
      // which every replica is remote.
      if let measured = settings.network.replicaDelays.sample(kind, &replicaDelayStream) {
        depart(handle, to: to, latency: measured)
      } else {
        queue.pushInOrder(
          time: now.nanoseconds + Self.loopback, kind: .deliver, node: to.rawValue, b: handle)
      }
      return
    }
    var latency =
      hosts[from.index].location == hosts[to.index].location
      ? localBaseLatency(from, to) + settings.network.localJitter.sampleInPlace(&networkStream)
      : remoteBaseLatency(Int(hosts[from.index].location), Int(hosts[to.index].location))
        + settings.network.betweenJitter.sampleInPlace(&networkStream)
    let measured = settings.network.replicaDelays.sample(kind, &replicaDelayStream)
    if let measured { latency = measured }
    let datagram = isDatagram(kind)
    if settings.network.loss > 0 || !network.rules.isEmpty {
      guard let extraDelay = disturbance(of: handle, datagram: datagram) else {
        lose(handle)
        return
      }
      latency += extraDelay
    }
    if !datagram, measured == nil, !isPooled(from, to) { latency = inOrder(from, to, latency) }
    depart(handle, to: to, latency: latency)
  }

  @inline(never)
  private mutating func noteSent(_ handle: UInt64) {
    sentMessages!.append((handle, messages[handle]))
  }

  /// Shows `metrics.probe` a request to the database as it is sent, or the reply as it arrives.
  @inline(never)
  mutating func probe(_ handle: UInt64) {
    let (message, now) = (messages[handle], now)
    let isReply = message.kind == .clientReply
    guard hosts[Int(isReply ? message.from : message.to)].kind == .storage else { return }
    let group = hasGroups ? shardGroup(of: message.key) : .first
    if isReply {
      metrics.probe?.received(message, fromGroup: group, at: now)
    } else {
      metrics.probe?.sent(message, toGroup: group, at: now)
    }
  }

  @inline(__always)
  private func isDatagram(_ kind: MessageKind) -> Bool {
    kind.isDatagram || settings.network.transport == .udp && !kind.isStream
  }

  /// The base latency within a location, in nanoseconds.
  @inline(__always)
  private func localBaseLatency(_ from: NodeID, _ to: NodeID) -> Int64 {
    let zone = hosts[from.index].zone
    return zone != 0 && zone == hosts[to.index].zone
      ? settings.network.zone.nanoseconds : settings.network.local.nanoseconds
  }

  /// The base latency between two locations, in nanoseconds.
  @inline(__always)
  func remoteBaseLatency(_ from: Int, _ to: Int) -> Int64 {
    baseLatencies.isEmpty
      ? settings.network.between.nanoseconds
      : baseLatencies[from * locations.count + to]
  }

  @inline(__always)
  private mutating func depart(_ handle: UInt64, to host: NodeID, latency: Int64) {
    queue.push(
      time: now.nanoseconds + latency, kind: .deliver, node: host.rawValue, b: handle)
  }

  /// Applies packet loss and link faults to a message. Returns the added latency in nanoseconds, or
  /// nil if the message is lost.
  private mutating func disturbance(of handle: UInt64, datagram: Bool) -> Int64? {
    let message = messages[handle]
    let from = NodeID(message.from)
    let to = NodeID(message.to)
    var added = network.delay(from, to, datagram: datagram, &networkStream)
    var (wait, resentAt) = (settings.network.retransmit.nanoseconds, now.nanoseconds)
    while network.loses(from, to, general: settings.network.loss, &networkStream) {
      guard !datagram, added + wait <= settings.network.streamTimeout.nanoseconds else {
        return nil
      }
      resentAt += wait
      retransmissions.note(message, resentAt: resentAt, now: now.nanoseconds)
      added += wait
      wait *= 2
    }
    if datagram, network.duplicates(from, to, &networkStream) {
      messageCount.sent += 1
      messageCount.inFlight += 1
      duplicates += 1
      if message.kind.needsDeliveryTracking {
        deferred.fates.append(MessageFate(message: message, isDuplicated: true))
        deferred.isEmpty = false
      }
      depart(
        messages.insert(message), to: to, latency: settings.network.local.nanoseconds + added)
    }
    return added
  }

  /// Returns the message's latency, increased if needed so that the message can't overtake an
  /// earlier one on the same connection.
  @inline(__always)
  private mutating func inOrder(_ from: NodeID, _ to: NodeID, _ latency: Int64) -> Int64 {
    let arrival = streams.arrival(
      from, to, at: now.nanoseconds + latency, now: now.nanoseconds)
    return arrival - now.nanoseconds
  }

  /// Retransmits a message that a network partition blocked. Returns false if the message is a
  /// datagram or its connection has timed out.
  ///
  /// The delay between attempts doubles once and then stays constant, whereas TCP would keep
  /// doubling it. Keeping the delay short models a database that reconnects as soon as the peer is
  /// reachable again. Drivers and replicas that keep their connections back off by `Retransmissions`.
  mutating func retransmit(_ handle: UInt64) -> Bool {
    let message = messages[handle]
    if isDatagram(message.kind) { return false }
    let (from, to) = (NodeID(message.from), NodeID(message.to))
    if isDriverLink(from, to), driver.waitsForBackoff { return backOff(handle) }
    // A pool closes the connection of a request that it has given up on.
    if isPooled(from, to), message.kind == .clientWrite, !operations.contains(message.operation) {
      return false
    }
    let first = settings.network.retransmit.nanoseconds
    let wait = message.attempt == 0 ? first : 2 * first
    let waited = message.attempt == 0 ? 0 : (2 * Int64(message.attempt) - 1) * first
    guard waited + wait <= settings.network.streamTimeout.nanoseconds, message.attempt < .max
    else { return false }
    messages[handle].attempt += 1
    let time = now.nanoseconds + (isPooled(from, to) ? wait : inOrder(from, to, wait))
    retransmissions.note(message, resentAt: time, now: now.nanoseconds)
    queue.push(time: time, kind: .deliver, node: message.to, b: handle)
    return true
  }

  /// The handles of the messages that have been sent, and are neither delivered nor lost.
  var messagesUnderWay: [UInt64] {
    var handles = queue.events(of: .deliver).map(\.b) + scripts.heldMessages.map(\.handle)
    for host in hosts { host.inbox.visit { if $0.kind == .deliver { handles.append($0.b) } } }
    return handles
  }

  /// Ends the connections of hosts that have lost power, so that none of their messages is sent again.
  mutating func breakConnections(from senders: NodeSet) {
    let sent = messagesUnderWay.map { (handle: $0, message: messages[$0]) }.filter { _, message in
      senders.contains(NodeID(message.from)) && !isDatagram(message.kind)
    }
    retransmissions.orphan(sent, now: now.nanoseconds)
  }

  /// Whether a message will never arrive, because its sender lost power before it could send it again.
  package func isUnsent(_ handle: UInt64) -> Bool { retransmissions.orphans[handle] == .unsent }

  /// Removes a message that will never arrive, because of packet loss, a partition or a dead host.
  mutating func lose(_ handle: UInt64) {
    messageCount.inFlight -= 1
    messageCount.lost += 1
    let message = messages.remove(handle)
    if message.kind.needsDeliveryTracking {
      deferred.fates.append(MessageFate(message: message, isDuplicated: false))
      deferred.isEmpty = false
    }
  }
}

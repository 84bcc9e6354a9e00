// Dispatches each message to the component that handles it, and runs the work that components have
// queued for each other.
extension Simulation.State {
  /// Runs the work that components deferred during this event.
  @inline(never)
  mutating func runDeferred() {
    while !world.deferred.isEmpty {
      world.deferred.isEmpty = true
      if !world.deferred.symptoms.isEmpty { explainSymptoms() }
      for fate in world.deferred.fates {
        if fate.isDuplicated {
          retainPayload(of: fate.message)
        } else {
          releasePayload(of: fate.message)
        }
      }
      world.deferred.fates.removeAll(keepingCapacity: true)
      while !world.deferred.requests.isEmpty {
        let next = world.deferred.requests.removeFirst()
        startRequest(world.messages.remove(next.message), at: next.host)
      }
      while !world.deferred.jobs.isEmpty {
        let next = world.deferred.jobs.removeFirst()
        beginJob(next.message, at: next.host)
      }
      if world.deferred.hasDroppedWrites { settleDroppedWrites() }
      while let (operation, version) = world.deferred.storedWrites.popLast() {
        clients.finishWrite(operation, version, &groups, &world)
      }
      if !world.deferred.losses.isEmpty { settleLosses() }
      if !world.deferred.userResults.isEmpty { logUserResults() }
      while let (node, observer) = world.deferred.declaredFailed.popLast() {
        injected.noteDeclaredFailed(node, by: observer, &world)
      }
      if world.deferred.topologyChanged { updateReachability() }
      if world.deferred.trafficMoved { noteTrafficMoved() }
    }
  }

  /// Processes the membership changes that a node just saw, to measure how quickly faults are
  /// detected.
  mutating func observe(by node: NodeID) {
    if members.changes.isEmpty { return }
    let seen = members.changes
    members.changes.removeAll(keepingCapacity: true)
    injected.observe(seen, by: node, &world)
  }

  private mutating func retainPayload(of message: Message) {
    // When a write request is duplicated, the database receives it twice, so record it as if the
    // client had retried.
    if message.kind.isWriteRequest { world.ledger.repeated(message.entry.value) }
    if message.kind.carriesGossip {
      members.gossips.retain(message.payload)
    } else {
      groups.retain(message.payload, of: message.kind)
    }
  }

  private mutating func releasePayload(of message: Message) {
    if message.kind.carriesGossip {
      members.gossips.release(message.payload)
    } else {
      groups.release(message.payload, of: message.kind)
    }
  }

  /// Delivers a message. The message is lost if the receiving host is not running. If the link is
  /// blocked on arrival, the message is either retransmitted or lost.
  @inline(__always)
  mutating func deliver(_ event: Event) {
    let to = NodeID(event.node)
    let handle = event.b
    let from = NodeID(world.messages[handle].from)
    let orphan = world.retransmissions.takeOrphan(handle)
    let isClosed = world.hosts[to.index].state != .up || world.hosts[to.index].refusesClients
    let isRefused = isClosed && world.refuses(world.messages[handle])
    if world.hosts[to.index].state != .up && !isRefused || orphan == .unsent {
      world.lose(handle)
      return
    }
    if from != to, world.network.isBlocked(from, to) {
      if orphan != nil || !world.retransmit(handle) { world.lose(handle) }
      return
    }
    if isRefused {
      world.turnAway(world.messages[handle], .disconnected)
      world.lose(handle)
      return
    }
    world.messageCount.inFlight -= 1
    world.messageCount.delivered += 1
    world.hosts[to.index].messagesIn += 1
    receive(handle, at: to)
  }

  @inline(__always)
  private mutating func receive(_ handle: UInt64, at host: NodeID) {
    let kind = world.messages[handle].kind
    switch kind {
    case .clientWrite where world.hosts[host.index].kind == .tier:
      receiveBehindWebTier(world.messages.remove(handle))
    case .clientRead, .clientWrite:
      acceptRequest(handle, at: host)
    case .replicaWrite where world.messages[handle].isRelayed:
      quorum.relay(world.messages.remove(handle), &world)
    case .cacheGet, .cachePut, .cacheSet, .replicaRead, .replicaWrite, .repairWrite, .hintReplay,
      .transfer, .treeRequest, .treeKeys, .raftRequest, .logAppend, .logRead, .logWrite, .logShip,
      .transferProbe, .snapshotChunk, .shardCopy, .logReplay:
      acceptJob(handle, at: host)
    case .clientReply, .cacheReply:
      if world.isProbed, kind == .clientReply { world.probe(handle) }
      let message = world.messages.remove(handle)
      if world.hosts[host.index].kind == .cache {
        caches.finishFetch(message, &world)
      } else if world.hosts[host.index].kind == .clients {
        clients.finishOperation(message, &groups, &world)
      } else if world.hosts[host.index].kind == .tier {
        receiveBehindWebTier(message)
      } else {
        webTier.finishCall(message, &world)
      }
    case .cacheMiss:
      let message = world.messages.remove(handle)
      if world.hosts[host.index].kind == .clients {
        clients.readAside(message, &groups, &world)
      } else {
        webTier.readAside(forWeb: message, &world)
      }
    case .pathRead, .pathWrite, .webRead, .webWrite, .webReply, .pathReply, .probe, .probeReply:
      receiveOnPath(handle, at: host)
    case .tier: receiveInTier(world.messages.remove(handle))
    case .cacheInvalidate:
      caches.invalidateCached(world.messages.remove(handle).key, at: host, &world)
    case .clientQuery: receiveQuery(world.messages.remove(handle), at: host)
    case .ping:
      let message = world.messages.remove(handle)
      world.send(Message(kind: .pong, from: message.to, to: message.from))
    case .pong: world.receivePong(world.messages.remove(handle))
    case .hello: groups.answer(world.messages.remove(handle), &world)
    case .helloReply: clients.receiveHelloReply(world.messages.remove(handle), &world)
    case .peerClosed:
      members.receiveClose(world.messages.remove(handle), &world)
      observe(by: host)
    case .replicaReadReply: quorum.receiveReadReply(world.messages.remove(handle), &world)
    case .replicaWriteAck: quorum.receiveWriteAck(world.messages.remove(handle), &world)
    case .replicaRefused: quorum.receiveRefusal(world.messages.remove(handle), &world)
    case .hintAck: quorum.receiveHintAck(world.messages.remove(handle), &world)
    case .transferAck: ring.receiveTransferAck(world.messages.remove(handle), &world)
    case .treeReply: quorum.receiveHashReply(world.messages.remove(handle), &world)
    case .treeWanted: quorum.receiveTreeWanted(world.messages.remove(handle), &world)
    case .directoryRequest, .shard, .log, .logAnnounce, .snapshotAck, .groupReply, .groupRefused,
      .voterHeartbeat, .voterAck:
      groups.receive(world.messages.remove(handle), &world)
    case .gossip:
      members.receiveGossip(world.messages[handle], at: host, &world)
      releasePayload(of: world.messages.remove(handle))
      observe(by: host)
    case .swimPing, .swimAck, .swimPingReq, .swimNack:
      members.receiveSwim(world.messages[handle], at: host, &world)
      releasePayload(of: world.messages.remove(handle))
      observe(by: host)
    case .confirmRequest: members.handleConfirmRequest(world.messages.remove(handle), &world)
    case .confirmReply:
      members.receiveConfirm(world.messages.remove(handle), &world)
      observe(by: host)
    }
  }

  /// Handles a query at its coordinator. Each subquery is queued like an ordinary request.
  mutating func receiveQuery(_ message: Message, at node: NodeID) {
    guard clients.queries.inFlight.contains(message.operation) else { return }
    for handle in clients.queries.inFlight[message.operation].parts
    where world.operations.contains(handle) {
      acceptRequest(
        world.messages.insert(
          Message(
            kind: .clientRead, from: message.from, to: message.to,
            handle: world.operations[handle].trace, tag: handle, key: world.operations[handle].key)),
        at: node)
    }
  }
}

// Implements the request coordinator for leaderless replication. See Dynamo (SOSP 2007), sections
// 4.5 and 4.6.
extension QuorumStore {
  /// Starts a request by choosing replicas, or rejects it immediately if too few are available.
  mutating func coordinate(_ request: Message, at node: NodeID, _ world: inout World) {
    let isWrite = request.kind == .clientWrite
    let kind: Coordination.Kind = isWrite ? .write : .read
    let level = world.settings.storage.level(kind)
    let needed =
      world.settings.storage.requiredResponses(kind)
      ?? world.requiredResponses(
        kind, key: request.key, location: Int(world.hosts[node.index].location))
    var quorum = isWrite ? needed : max(needed, world.settings.storage.writeBackQuorum ?? 0)
    var coordination = Coordination(
      kind: kind, coordinator: node, requester: request.from,
      requesterTag: request.tag, key: request.key,
      needed: isWrite && world.has(.acknowledgesEarly) ? 1 : needed, began: world.now.nanoseconds,
      entry: isWrite ? newEntry(request, at: node, &world) : .none)
    // If the user has chosen the replicas, this is how many of the targets are asked.
    var chosenCount: Int?
    if !world.scripts.isEmpty, !isWrite, let script = world.scripts[trace: request.trace],
      !script.replicas.isEmpty
    {
      chosenCount = target(script.replicas, &coordination, at: node, &world)
    }
    switch (level, world.settings.storage.quorum) {
    case _ where chosenCount != nil: break
    case (.localOne, _), (.localQuorum, _): world.chooseLocalReplicas(&coordination, at: node)
    case (.eachQuorum, _):
      coordination.waitsForEach = true
      chooseReplicas(&coordination, at: node, &world)
    case (_, .strict):
      chooseReplicas(&coordination, at: node, &world)
    case (_, .sloppy):
      chooseHealthy(&coordination, at: node, &world)
    }
    if world.settings.storage.partialQuorum {
      coordination.lowerQuorumToTargets()
      quorum = min(quorum, Int(coordination.countedTargets))
    }
    coordination.trace = world.traceCoordination(
      request, by: node, needed: Int(coordination.needed))
    if coordination.countedTargets < max(1, quorum)
      || (coordination.waitsForEach
        ? !world.canHaveMajorities(coordination) : coordination.isQuorumImpossible)
    {
      world.reply(to: request, failure: .notEnoughReplicas)
      world.releaseCoordinator(at: node)
      return
    }
    // Find the replicas that were skipped because they are believed dead, since they need hints.
    // This must happen before the targets are reduced to a quorum, because the live replicas
    // dropped then would look skipped too.
    let replicaCount = min(world.settings.storage.n, world.ringMemberCount)
    let skipped =
      isWrite && world.settings.storage.hints && Int(coordination.targetCount) != replicaCount
      ? skippedReplicas(coordination, of: replicaCount, &world) : SlotSet()
    if world.settings.storage.targets(kind) == .quorum, chosenCount == nil {
      coordination.narrow(to: quorum, &targetStream)
    }
    if world.pendingPlacement != nil, isWrite || world.settings.storage.writeBackQuorum != nil {
      addPendingReplicas(&coordination, &world)
    }
    world.traces.asked(coordination)
    let handle = world.coordinations.insert(coordination)
    if !world.scripts.isEmpty { world.scripts.note(coordination: handle, of: request) }
    if isWrite {
      world.beginWrite(
        coordination.entry, key: request.key, coordination: handle,
        waitsForMajority: world.settings.storage.writesAreStrict && 2 * needed > replicaCount)
    }
    if !skipped.isEmpty { keepHints(world.coordinations[handle], skipped, at: node, &world) }
    sendToTargets(handle, count: chosenCount ?? Int(coordination.targetCount), &world)
    world.setDeadline(
      of: handle, at: world.now.nanoseconds + world.settings.storage.timeout.nanoseconds)
  }

  /// Creates the versioned value to store for a write. With vector clocks, it also records the
  /// client's causal context (the versions that the client had read).
  @inline(__always)
  private mutating func newEntry(_ request: Message, at node: NodeID, _ world: inout World)
    -> Versioned
  {
    // A write from a write-back cache keeps the version that the cache acknowledged to the client.
    guard request.entry.version == .none else { return request.entry }
    let clock = world.settings.storage.clientTimestamps ? NodeID(request.from) : node
    let entry = Versioned(
      version: world.nextVersion(at: node, clockOf: clock), value: request.entry.value)
    switch world.settings.storage.versions {
    case .lastWriteWins: return entry
    case .vector:
      return world.newSibling(entry, key: request.key, context: request.entry.set, at: node)
    }
  }

  /// Chooses targets for a strict quorum: the replicas that this node does not believe dead.
  @inline(__always)
  private mutating func chooseReplicas(
    _ coordination: inout Coordination, at node: NodeID, _ world: inout World
  ) {
    let position = world.position(of: coordination.key)
    for rank in 0..<min(world.settings.storage.n, world.ringMemberCount) {
      let replica = world.placement.replica(at: position, rank: rank)
      if world.members[node.index]!.table.isNotDead(replica) {
        coordination.add(target: replica, intendedReplica: replica, counts: true)
      }
    }
  }

  /// Chooses targets for a sloppy quorum: the first N nodes clockwise on the ring that this node
  /// believes to be alive. A chosen node that is not one of the key's replicas stands in for an
  /// unavailable replica, and stores writes as hints for that replica.
  private mutating func chooseHealthy(
    _ coordination: inout Coordination, at node: NodeID, _ world: inout World
  ) {
    let n = min(world.settings.storage.n, world.ringMemberCount)
    let table = world.members[node.index]!.table
    var missing: [NodeID] = []
    var rank = 0
    world.walk(key: coordination.key) { candidate in
      if table.isAlive(candidate) {
        if rank < n {
          coordination.add(target: candidate, intendedReplica: candidate, counts: true)
        } else if let replica = missing.first {
          coordination.add(target: candidate, intendedReplica: replica, counts: true)
          missing.removeFirst()
        }
      } else if rank < n {
        missing.append(candidate)
      }
      rank += 1
      return rank < n || !missing.isEmpty
    }
  }

  /// While keys are moving between nodes, also sends a write to the key's future replicas. Their
  /// acknowledgments never count toward the quorum, but a strict quorum may have to wait for them.
  private mutating func addPendingReplicas(_ coordination: inout Coordination, _ world: inout World)
  {
    let pending = world.pendingReplicas(of: coordination.key)
    for replica in pending where !coordination.asks(replica) {
      coordination.add(target: replica, intendedReplica: replica, counts: false)
    }
    if world.settings.storage.writesAreStrict {
      coordination.noteMove(from: world.ringReplicas(of: coordination.key), to: pending)
    }
  }

  /// Returns the replicas that the coordinator skipped: it contacted neither them nor fallback
  /// nodes for them. Their slots are their positions in the preference list.
  @inline(never)
  private mutating func skippedReplicas(
    _ coordination: Coordination, of replicaCount: Int, _ world: inout World
  ) -> SlotSet {
    let position = world.position(of: coordination.key)
    let pending = world.pendingPlacement == nil ? [] : world.pendingReplicas(of: coordination.key)
    var ranks = SlotSet()
    for rank in 0..<replicaCount {
      let replica = world.placement.replica(at: position, rank: rank)
      if !coordination.isAsked(for: replica), !pending.contains(replica) {
        ranks.insert(rank)
      }
    }
    return ranks
  }

  /// Stores a hint on the coordinator for each replica at one of the given positions in the
  /// preference list.
  private mutating func keepHints(
    _ coordination: Coordination, _ ranks: SlotSet, at node: NodeID, _ world: inout World
  ) {
    let position = world.position(of: coordination.key)
    for rank in ranks {
      let replica = world.placement.replica(at: position, rank: rank)
      world.storeHint(
        coordination.entry, key: coordination.key, for: replica, at: node, of: coordination.trace)
    }
  }

  @inline(__always)
  private mutating func sendToTargets(_ handle: UInt64, count: Int, _ world: inout World) {
    var message = world.coordinations[handle].request(handle)
    let isRelayed =
      world.settings.storage.relaysWrites && message.kind == .replicaWrite && world.scripts.isEmpty
    let relays = isRelayed ? chooseRelays(of: world.coordinations[handle], &world) : []
    for index in 0..<count {
      message.to = world.coordinations[handle].targets[index]
      message.other = world.coordinations[handle].intendedReplica[index]
      message.slot = UInt8(index)
      if message.to != message.from { world.coordinations[handle].markRemote(index) }
      if isRelayed {
        let relay = relays[Int(world.hosts[Int(message.to)].location)]
        message.isRelayed = relay != nil && relay != message.to && message.other == message.to
        if message.isRelayed { message.to = relay! }
      }
      world.send(message)
    }
  }

  /// For each location but the coordinator's, picks the target that passes a write on, at random as
  /// Cassandra's `StorageProxy` does.
  @inline(never)
  private mutating func chooseRelays(of write: Coordination, _ world: inout World) -> [UInt16?] {
    let targets = (0..<Int(write.targetCount)).map { write.targets[$0] }
    return world.locations.indices.map { location in
      let there = targets.filter { world.hosts[Int($0)].location == location }
      return there.isEmpty || world.hosts[Int(write.coordinator)].location == location
        ? nil : there[targetStream.below(there.count)]
    }
  }

  /// Passes a write on to its replica, which responds to the coordinator itself.
  @inline(never)
  func relay(_ write: Message, _ world: inout World) {
    let relay = NodeID(write.to)
    guard !world.hosts[relay.index].gray else { return }
    var write = write
    (write.to, write.isRelayed, write.attempt) = (write.intendedReplica, false, 0)
    let handle = world.messages.insert(write)
    world.count(sent: handle, from: relay)
    world.transmit(handle, write.kind, from: relay, to: NodeID(write.to))
  }

  // MARK: Responses

  @inline(__always)
  mutating func receiveWriteAck(_ message: Message, _ world: inout World) {
    guard world.coordinations.contains(message.coordination),
      world.coordinations[message.coordination].acknowledge(
        Int(message.slot), countsTwice: world.has(.countsReplicaTwice))
    else { return }
    world.sampleResponse(.acknowledgment, message)
    noteFirstResponse(message.coordination, &world)
    world.traces.replicaReplied(
      world.coordinations[message.coordination].trace, message.slot, .acknowledged,
      at: world.now.nanoseconds)
    afterResponse(message.coordination, &world)
  }

  @inline(__always)
  mutating func receiveReadReply(_ message: Message, _ world: inout World) {
    guard world.coordinations.contains(message.coordination) else { return }
    let isNew =
      switch world.settings.storage.versions {
      case .lastWriteWins:
        world.coordinations[message.coordination].receive(message.entry, from: Int(message.slot))
      case .vector: receiveSiblings(message, &world)
      }
    guard isNew else { return }
    world.sampleResponse(.response, message)
    noteFirstResponse(message.coordination, &world)
    if world.has(.returnsLastReply) {
      world.coordinations[message.coordination].entry = message.entry
    }
    world.traces.replicaReplied(
      world.coordinations[message.coordination].trace, message.slot,
      .found(message.entry.version.time),
      at: world.now.nanoseconds)
    afterResponse(message.coordination, &world)
  }

  @inline(__always)
  private mutating func noteFirstResponse(_ handle: UInt64, _ world: inout World) {
    if world.coordinations[handle].firstReplyAt == 0 {
      world.coordinations[handle].firstReplyAt = world.now.nanoseconds
    }
  }

  mutating func receiveRefusal(_ message: Message, _ world: inout World) {
    guard world.coordinations.contains(message.coordination) else { return }
    let replica = NodeID(
      world.coordinations[message.coordination].intendedReplica[Int(message.slot)])
    world.coordinations[message.coordination].refuse(Int(message.slot))
    world.traces.replicaReplied(
      world.coordinations[message.coordination].trace, message.slot, .refused,
      at: world.now.nanoseconds)
    if world.coordinations[message.coordination].kind == .write {
      world.storeHint(
        world.coordinations[message.coordination].entry, key: message.key, for: replica,
        at: NodeID(message.to), of: world.coordinations[message.coordination].trace)
    }
    if world.isUnsatisfiable(message.coordination) {
      world.coordinations[message.coordination].suspect = message.from
      world.respond(message.coordination, failure: .overloaded)
    }
    afterResponse(message.coordination, &world)
  }

  @inline(__always)
  private mutating func afterResponse(_ handle: UInt64, _ world: inout World) {
    if world.isSatisfied(handle), !writesBackFirst(handle, &world) {
      if world.ledger.followsWrites { noteQuorum(handle, &world) }
      world.respond(handle, failure: nil)
    }
    if world.coordinations[handle].allResponded {
      endCoordination(handle, timedOut: false, &world)
    }
  }

  @inline(never)
  private func noteQuorum(_ handle: UInt64, _ world: inout World) {
    guard world.coordinations[handle].kind == .write, !world.coordinations[handle].replied else {
      return
    }
    let write = world.coordinations[handle]
    let waited = write.lasting(write.accepted).map { NodeID(write.targets[$0]) }
    world.completeWrite(write.entry, key: write.key, waited: waited)
  }

  /// Ends a request once all replicas have responded or it has timed out. Repairs stale replicas,
  /// and stores hints for those that did not respond.
  mutating func endCoordination(_ handle: UInt64, timedOut: Bool, _ world: inout World) {
    guard world.coordinations.contains(handle) else { return }
    // Too few replicas may have been asked, if a write-back needs more than the read did.
    if !world.coordinations[handle].replied {
      world.respond(handle, failure: timedOut ? .timeout : .notEnoughReplicas)
    }
    if !timedOut, !world.coordinations[handle].needsReadRepair {
      world.coordinations.discard(handle)
      return
    }
    let coordination = world.coordinations.remove(handle)
    let node = NodeID(coordination.coordinator)
    switch coordination.kind {
    case .write:
      guard timedOut else { return }
      for index in 0..<Int(coordination.targetCount) where !coordination.hasResponded(index) {
        world.storeHint(
          coordination.entry, key: coordination.key,
          for: NodeID(coordination.intendedReplica[index]),
          at: node, of: coordination.trace)
      }
    case .read:
      if world.settings.storage.readRepair { repair(coordination, &world) }
    }
  }

  /// Read repair: sends the latest version seen to every replica that returned a stale one.
  private mutating func repair(_ coordination: Coordination, _ world: inout World) {
    guard coordination.entry.version != .none else { return }
    for index in 0..<Int(coordination.targetCount)
    where coordination.isStale(index)
      && coordination.targets[index] == coordination.intendedReplica[index]
    {
      readRepairs += 1
      world.traces.repaired(coordination.trace, UInt8(index))
      world.send(
        Message(
          kind: .repairWrite, from: coordination.coordinator, to: coordination.targets[index],
          handle: coordination.trace, key: coordination.key, entry: coordination.entry))
    }
  }
}

extension QuorumStore {
  /// Merges the versions in a replica's read response with those found so far. Returns whether the
  /// response counts toward the read quorum.
  mutating func receiveSiblings(_ message: Message, _ world: inout World) -> Bool {
    let known = world.coordinations[message.coordination].entry
    if world.coordinations[message.coordination].writesBack {
      return !world.isBehind(message.entry, known)
        && world.coordinations[message.coordination].acknowledge(Int(message.slot))
    }
    let all = world.merged(known, message.entry)
    return world.coordinations[message.coordination].receive(
      message.entry, joined: all, from: Int(message.slot))
  }
}

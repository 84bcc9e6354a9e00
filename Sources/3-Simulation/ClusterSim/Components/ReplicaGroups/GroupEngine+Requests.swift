/// Why a server rejected a request. The request was definitely not executed.
package enum GroupRefusal: UInt8 {
  case notLeader
  /// The shard belongs to another group: the sender's shard directory is out of date.
  case moved
  /// The shard is moving to another replica group, so the sender should retry a little later.
  case frozen
}

/// The shortest time that a coordinator waits before it retries a rejected request, in nanoseconds.
private let retryDelay: Int64 = 20_000_000

// Routes client requests. The node that coordinates a request forwards it to a server in the key's
// replica group.
extension GroupEngine {
  mutating func coordinate(
    _ request: Message, at node: NodeID, _ servers: inout GroupServers, _ world: inout World
  ) {
    let isWrite = request.kind == .clientWrite
    var coordination = Coordination(
      kind: isWrite ? .write : .read, coordinator: node, requester: request.from,
      requesterTag: request.tag, key: request.key, needed: 1, began: world.now.nanoseconds,
      // With vector clocks, `set` identifies the versions that the client had read before this
      // write.
      entry: isWrite
        ? Versioned(version: .none, set: request.entry.set, value: request.entry.value) : .none)
    coordination.trace = world.traceCoordination(request, by: node, needed: 1)
    let group = world.sharded!.group(of: request.key, at: node)
    var chosen =
      world.scripts.isEmpty || isWrite ? nil : world.scripts[trace: request.trace]?.replicas.first
    if request.isForLeader {
      guard let own = servers.server(of: world.shardGroup(of: request.key), on: node),
        servedTerm(of: own, &servers, &world) != nil
      else {
        world.turnAway(request, .notLeader)
        world.releaseCoordinator(at: node)
        return
      }
      if !world.followersForward, servers[own].group == group { chosen = chosen ?? node }
    }
    let target =
      chosen ?? target(in: group, isWrite: isWrite, at: node, attempt: 0, &servers, &world)
    guard target != nil || Self.awaitsLeader else {
      world.reply(to: request, failure: .notEnoughReplicas)
      world.releaseCoordinator(at: node)
      return
    }
    let handle = world.coordinations.insert(coordination)
    if !world.scripts.isEmpty { world.scripts.note(coordination: handle, of: request) }
    world.setDeadline(
      of: handle, at: world.now.nanoseconds + world.settings.storage.timeout.nanoseconds)
    forward(target, in: group, handle, isRetry: false, &servers, &world)
  }

  private mutating func forward(
    _ target: NodeID?, in group: GroupID, _ handle: UInt64, isRetry: Bool,
    _ servers: inout GroupServers,
    _ world: inout World
  ) {
    let coordination = world.coordinations[handle]
    let node = NodeID(coordination.coordinator)
    guard let target else {
      world.traces.step(coordination.trace, .noLeader, by: node, at: world.now.nanoseconds)
      // A member that forwards holds the request until it has a leader.
      if world.routesDirectly, world.followersForward { scheduleRetry(handle, at: node, &world) }
      return
    }
    if target != node {
      servers.forwarded += 1
      world.coordinations[handle].hops &+= 1
    }
    world.coordinations[handle].suspect = target.rawValue
    world.coordinations[handle].isRefused = false
    world.traces.asked(coordination.trace, only: target)
    if isRetry {
      world.traces.step(coordination.trace, .asked, by: node, to: target, at: world.now.nanoseconds)
    }
    let isRead = coordination.kind == .read
    // A write that was passed on to a dead leader is gone, but a member repeats a read to a new one.
    if isRead, !isRetry, target != node, world.routesDirectly, world.followersForward {
      world.setTimer(
        node, .groupRetry, value: handle, after: world.settings.raft.electionMin.nanoseconds)
    }
    world.send(
      Message(
        kind: Self.request(isRead: isRead), from: node.rawValue,
        to: target.rawValue, handle: handle, key: coordination.key, entry: coordination.entry
      ) { ($0.group, $0.isReadRequest) = (group, isRead) })
  }

  /// Resends a request to the replica group that this node believes now owns the key's shard. If
  /// the request would go back to `refuser`, it waits instead.
  private mutating func retry(
    _ handle: UInt64, attempt: UInt8, avoiding refuser: NodeID? = nil,
    _ servers: inout GroupServers, _ world: inout World
  ) {
    let node = NodeID(world.coordinations[handle].coordinator)
    let group = world.sharded!.group(of: world.coordinations[handle].key, at: node)
    let isWrite = world.coordinations[handle].kind == .write
    let target =
      world.scripts[coordination: handle]?.replicas.first
      ?? target(in: group, isWrite: isWrite, at: node, attempt: attempt, &servers, &world)
    guard target != nil || Self.awaitsLeader else {
      world.respond(handle, failure: .notEnoughReplicas)
      world.coordinations.remove(handle)
      return
    }
    let coordination = world.coordinations[handle]
    let isAwaited =
      world.followersForward && !coordination.isRefused && target?.rawValue == coordination.suspect
    if isAwaited || refuser != nil && target == refuser {
      scheduleRetry(handle, at: node, &world)
    } else {
      forward(target, in: group, handle, isRetry: true, &servers, &world)
    }
  }

  private func scheduleRetry(_ handle: UInt64, at node: NodeID, _ world: inout World) {
    // The delay grows with the request's age. Otherwise the requests that pile up under a long
    // timeout would overload the server that keeps refusing them.
    let age = world.now.nanoseconds - world.coordinations[handle].began
    let delay = max(retryDelay, min(age / 10, 1_000_000_000))
    world.setTimer(node, .groupRetry, value: handle, after: delay)
  }

  mutating func retryDue(_ event: Event, _ servers: inout GroupServers, _ world: inout World) {
    guard event.a == world.hosts[Int(event.node)].epoch, world.coordinations.contains(event.b)
    else { return }
    retry(event.b, attempt: nextAttempt(), &servers, &world)
  }

  mutating func receiveReply(_ message: Message, _ world: inout World) {
    guard world.coordinations.contains(message.coordination) else { return }
    if message.from != message.to { world.coordinations[message.coordination].hops &+= 1 }
    let isRead = world.coordinations[message.coordination].kind == .read
    if message.failure == 0, !isRead || world.settings.raft.reads != .any {
      remember(leader: message.from, of: message.group, at: NodeID(message.to))
    }
    var answer = OperationTrace.Reply.refused
    if message.failure == 0 {
      world.coordinations[message.coordination].entry = message.entry
      world.sharded!.countServed(message.key)
      answer = isRead ? .found(message.entry.version.time) : .acknowledged
    }
    world.traces.replicaReplied(
      world.coordinations[message.coordination].trace, 0, answer, at: world.now.nanoseconds)
    world.respond(
      message.coordination,
      failure: message.failure == 0 ? nil : FailureReason(rawValue: message.failure - 1)!)
    world.coordinations.remove(message.coordination)
  }

  /// Handles a server's refusal of a request. Retries immediately if the server named the leader
  /// and the request can go to another server, and after a delay otherwise.
  mutating func receiveRefusal(
    _ message: Message, _ servers: inout GroupServers, _ world: inout World
  ) {
    // If a duplicate of a refusal caused a second retry, the retries would double with each round.
    guard world.coordinations.contains(message.coordination),
      !world.coordinations[message.coordination].isRefused
    else { return }
    world.coordinations[message.coordination].isRefused = true
    let node = NodeID(message.to)
    if message.from != message.to { world.coordinations[message.coordination].hops &+= 1 }
    let reason = GroupRefusal(rawValue: message.failure)!
    switch reason {
    case .notLeader: remember(leader: message.leader, of: message.group, at: node)
    case .moved:
      servers.moves.routeIsStale(at: node, &world)
      // The group that gave the shard away knows its new owner too.
      if let owner = world.directoryOwner, !world.members[node.index]!.table.isNotDead(owner) {
        world.send(Message(kind: .directoryRequest, from: message.to, to: message.from))
      }
    case .frozen: break
    }
    world.traces.step(
      world.coordinations[message.coordination].trace,
      reason == .notLeader ? .notLeader : .shardMoves,
      by: node, to: NodeID(message.from), at: world.now.nanoseconds)
    // Two servers can name each other as the leader. If messages and service take no time,
    // immediate retries would then keep the clock from advancing.
    let tookTime = world.coordinations[message.coordination].refusedAt < world.now.nanoseconds
    world.coordinations[message.coordination].refusedAt = world.now.nanoseconds
    if reason == .notLeader, message.leader != .max, tookTime {
      retry(message.coordination, attempt: 1, avoiding: NodeID(message.from), &servers, &world)
    } else {
      scheduleRetry(message.coordination, at: node, &world)
    }
  }

  /// Fails a request that has timed out. The coordinator also forgets the group's leader, because
  /// that server did not respond.
  mutating func timeOut(_ handle: UInt64, _ world: inout World) {
    guard world.coordinations.contains(handle) else { return }
    world.respond(handle, failure: .timeout)
    let coordination = world.coordinations.remove(handle)
    let node = NodeID(coordination.coordinator)
    remember(leader: .max, of: world.sharded!.group(of: coordination.key, at: node), at: node)
  }

  /// Serves a request once a worker of the server's host has picked it up.
  mutating func serve(_ message: Message, _ servers: inout GroupServers, _ world: inout World) {
    guard let server = servers.server(of: message.group, on: NodeID(message.to)) else {
      // The server was removed while the request was on its way, so the coordinator must retry.
      world.send(
        Message(
          kind: .groupRefused, from: message.to, to: message.from,
          failure: GroupRefusal.notLeader.rawValue, handle: message.coordination,
          key: message.key, other: .max
        ) { $0.group = message.group })
      return
    }
    let request = GroupServers.Pending(
      server: server, coordinator: message.from, handle: message.coordination, key: message.key,
      isRead: message.isReadRequest)
    serve(request, message.entry, &servers, &world)
  }
}

extension GroupServers {
  /// Picks the server of a read that needs no leader. A node prefers its own replica. Otherwise it
  /// takes turns among the replicas that it has not declared dead, and returns nil if there is none.
  /// A new server serves no reads until it is a voter.
  func replicaForRead(
    in group: GroupID, at node: NodeID, prefersNearby: Bool, turn: inout Int, _ world: inout World
  ) -> NodeID? {
    let replicas = hosts(ofGroup: group).filter {
      world.configuration.properties(of: $0, inGroup: group).isReadable
    }
    if replicas.contains(node) { return node }
    let table = world.members[node.index]!.table
    var usable = replicas.filter {
      table.isNotDead($0) && world.hosts[$0.index].phase != .restarting
    }
    if prefersNearby {
      let location = world.hosts[node.index].location
      let near = usable.filter { world.hosts[$0.index].location == location }
      if !near.isEmpty { usable = near }
    }
    guard !usable.isEmpty else { return nil }
    // All groups share the counter, so wrapping it at one group's count would favor some replicas.
    turn += 1
    return usable[turn % usable.count]
  }
}

// Handles client requests. Only a group's leader serves them, except for reads with `raft.reads` any.
extension RaftEngine {
  func ledTerm(of server: Int) -> UInt32? {
    nodes[server].role == .leader ? nodes[server].term : nil
  }

  /// If a Raft group has no leader, requests wait instead of failing, because the group may elect
  /// one before they time out.
  static var awaitsLeader: Bool { true }
  static func request(isRead: Bool) -> MessageKind { .raftRequest }

  mutating func target(
    in group: GroupID, isWrite: Bool, at node: NodeID, attempt: UInt8,
    _ servers: inout GroupServers,
    _ world: inout World
  ) -> NodeID? {
    // A member that has refused a read may be behind a move of the shard, so the leader is next.
    if !isWrite, attempt == 0, world.settings.raft.reads == .any {
      let member = servers.replicaForRead(
        in: group, at: node, prefersNearby: true, turn: &readTurn, &world)
      if let member { return member }
    }
    return leader(of: group, knownTo: node, attempt: attempt, &servers, &world)
  }

  mutating func nextAttempt() -> UInt8 { UInt8(stream.below(UInt32(size))) }

  func canServe(
    _ kind: Operation.Kind, _ group: GroupID, side: NodeSet, _ servers: GroupServers,
    _ settings: Settings.Replication
  ) -> Bool {
    let voters = servers.groups[group].filter { servers[$0].counts }
    let reached = voters.count { side.contains(servers[$0].host) }
    let readsAnyMember = kind == .read && voters.contains { nodes[$0].options.reads == .any }
    return reached > (readsAnyMember ? 0 : voters.count / 2)
  }

  /// Returns the host that `node` believes to be the Raft group's leader, or nil if there is no
  /// host to try.
  ///
  /// If `node` hosts one of the group's servers, the first choice is the leader that this server
  /// follows. The second choice is the last leader that `node` was told about. Failing that, `node`
  /// goes round-robin through the voters that it has not declared dead.
  func leader(
    of group: GroupID, knownTo node: NodeID, attempt: UInt8, _ servers: inout GroupServers,
    _ world: inout World
  ) -> NodeID? {
    let table = world.members[node.index]!.table
    var target: NodeID?
    if let own = servers.server(of: group, on: node), let leader = nodes[own].leader {
      target = servers.host(at: leader, of: group)
    } else {
      let hint = hints[group][node.index]
      // A node that was down while the leader left the cluster never comes to believe it dead.
      if hint != .max, world.hosts[Int(hint)].state != .left { target = NodeID(hint) }
    }
    if let target, table.isNotDead(target) { return target }
    // No live leader is known, so try the group's servers in turn. Skip this node's own server on
    // retries, because it doesn't know the leader either.
    let usable = servers.hosts(ofGroup: group).filter {
      table.isNotDead($0) && ($0 != node || attempt == 0)
    }
    return usable.isEmpty ? nil : usable[Int(attempt) % usable.count]
  }

  /// With `raft.forwarding`, a follower that is in contact with its leader takes requests too.
  func servedTerm(of server: Int, _ servers: inout GroupServers, _ world: inout World) -> UInt32? {
    guard world.settings.raft.forwards, let slot = nodes[server].leader else {
      return ledTerm(of: server)
    }
    let leader = servers.groups[servers[server].group][Int(slot)]
    let host = servers[leader].host
    return world.hosts[host.index].state == .up && world.reachable(servers[server].host, host)
      ? ledTerm(of: leader) : nil
  }

  func announcedLeader(of group: GroupID, at host: NodeID, _ servers: GroupServers) -> NodeID? {
    servers.server(of: group, on: host).flatMap { nodes[$0].leader }
      .map { servers.host(at: $0, of: group) }
  }

  mutating func remember(leader: UInt16, of group: GroupID, at node: NodeID) {
    // A late reply may come from a group that has been removed.
    if group.index < groups { hints[group][node.index] = leader }
  }

  mutating func serve(
    _ request: GroupServers.Pending, _ write: Versioned, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    let tag = servers.pending.insert(request)
    if request.isRead, world.settings.raft.reads == .any {
      return serveRead(tag, request.server, &servers, &world)
    }
    var accepted = false
    let shard = world.sharded!.shardOfKey[Int(request.key)]
    let known = UInt16(world.sharded!.directory.shards.count)
    let throughLog = world.settings.raft.reads == .log
    act(request.server, &servers, &world) { node, now, _, effects in
      if request.isRead, !throughLog {
        accepted = node.read(tag: tag, now: now, &effects)
      } else {
        accepted =
          node.propose(
            request.isRead ? .read : .put, host: request.coordinator, key: request.key,
            shard: shard, known: known, value: write.value, tag: tag, now: now, &effects) != nil
      }
    }
    if accepted, !request.isRead, world.traces.ledger != nil {
      world.traceReplication(ofCoordination: request.handle, by: servers[request.server].host)
    }
    if !accepted, servers.removePending(tag, at: request.server) != nil {
      refuse(request, because: .notLeader, &servers, &world)
    }
  }

  /// Rejects a pending request because its server is no longer the leader or does not own the key.
  func refuse(
    _ request: GroupServers.Pending, because reason: GroupRefusal? = nil,
    _ servers: inout GroupServers, _ world: inout World
  ) {
    let leader = nodes[request.server].leader.map {
      servers.host(at: $0, of: servers[request.server].group)
    }
    servers.refuse(request, reason ?? refusal(of: request, &world), leader: leader, &world)
  }

  /// Records which pending writes a follower has replicated, according to its Raft match index.
  /// Only exported histories need this. Call it before the leader processes the follower's reply,
  /// because the reply may complete those writes, and they would then no longer be pending.
  @inline(never)
  mutating func noteReplicatedWrites(
    _ message: RaftMessage, _ server: Int, from host: NodeID, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    let node = nodes[server]
    guard message.kind == .appendReply, message.isGranted, node.role == .leader,
      message.term == node.term
    else { return }
    let log = node.disk.log
    var index = max(node.progress[Int(message.from)].match, log.base) + 1
    while index <= min(message.index, log.lastIndex) {
      if log[index].kind == .put {
        servers.noteReplicated(log[index].tag, of: server, at: host, &world)
      }
      index += 1
    }
  }
}

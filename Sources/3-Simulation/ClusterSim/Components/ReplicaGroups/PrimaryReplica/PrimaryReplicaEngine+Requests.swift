// Writes go to the primary. Depending on the settings, reads may go to any replica.
extension PrimaryReplicaEngine {
  func ledTerm(of server: Int) -> UInt32? {
    nodes[server].role == .primary ? nodes[server].disk.timeline.bits : nil
  }

  func servedTerm(of server: Int, _ servers: inout GroupServers, _ world: inout World) -> UInt32? {
    nodes[server].serves(now: world.clock(of: servers[server].host)) ? ledTerm(of: server) : nil
  }

  func announcedLeader(of group: GroupID, at host: NodeID, _ servers: GroupServers) -> NodeID? {
    group.index < addresses.count ? address(of: group, at: host) : nil
  }

  mutating func target(
    in group: GroupID, isWrite: Bool, at node: NodeID, attempt: UInt8,
    _ servers: inout GroupServers,
    _ world: inout World
  ) -> NodeID? {
    // A replica that has refused a read may be far behind, so the retry goes to the primary, unless
    // that is believed dead.
    var target = address(of: group, at: node)
    if !isWrite, attempt == 0 || !world.members[node.index]!.table.isNotDead(target) {
      target = readTarget(group, at: node, &servers, &world)
    }
    return world.members[node.index]!.table.isNotDead(target) ? target : nil
  }

  func canServe(
    _ kind: Operation.Kind, _ group: GroupID, side: NodeSet, _ servers: GroupServers,
    _ settings: Settings.Replication
  ) -> Bool {
    let here = servers.groups[group].filter {
      servers[$0].counts && side.contains(servers[$0].host)
    }
    if kind == .read, settings.reads == .any, settings.failover != .cold {
      return here.contains { hasDataToServe($0, settings) }
    }
    let slots = here.reduce(SlotSet()) { $0.adding(servers[$1].slot) }
    return here.contains { server in
      let node = nodes[server]
      guard node.role == .primary, node.isReady, !node.isFenced else { return false }
      if node.options.fencing, slots.intersection(node.electors).count < node.majority {
        return false
      }
      if kind == .read { return true }
      let replicas = slots.intersection(node.acknowledgers)
      return switch settings.mode {
      case .async: replicas.count >= settings.minReplicas
      case .semiSync: settings.semiSyncFallback || replicas.count >= node.semiSyncSize
      case .sync:
        node.syncSet.subtracting(node.exceptions.neverAcknowledging).isSubset(of: slots)
          && node.hasEnoughInSync
      case .majority:
        replicas.adding(Int(node.me)).intersection(node.electors).count >= node.majorityWriteSize
      }
    }
  }

  /// The host that this node believes to be the group's primary.
  func address(of group: GroupID, at node: NodeID) -> NodeID {
    NodeID(addresses[group][node.index].host)
  }

  private mutating func readTarget(
    _ group: GroupID, at node: NodeID, _ servers: inout GroupServers, _ world: inout World
  ) -> NodeID {
    let primary = address(of: group, at: node)
    switch (world.settings.replication.reads, world.settings.replication.failover) {
    case (.primary, _), (.any, .cold): return primary
    case (.any, .manual), (.any, .hot): break
    }
    return servers.replicaForRead(
      in: group, at: node, prefersNearby: world.settings.replication.nearbyReads, turn: &readTurn,
      &world) ?? primary
  }

  mutating func serve(
    _ request: GroupServers.Pending, _ write: Versioned, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    if request.isRead {
      serveRead(request, &servers, &world)
    } else {
      serveWrite(request, write, &servers, &world)
    }
  }

  private mutating func serveWrite(
    _ request: GroupServers.Pending, _ write: Versioned, _ servers: inout GroupServers,
    _ world: inout World
  ) {
    let (server, host) = (request.server, servers[request.server].host)
    var generation: UInt8 = 0
    let (group, deduplicates) = (servers[server].group, world.settings.replication.deduplicates)
    if deduplicates, nodes[server].serves(now: world.clock(of: host)),
      let first = loggedAttempts.attempt(
        of: write.value, in: nodes[server].disk.log, ofGroup: group)
    {
      // Until the first attempt is committed, the coordinator asks again.
      let isCommitted = LogPosition(time: first.version.time).position <= nodes[server].applied
      return isCommitted || nodes[server].options.highWatermark
        ? servers.reply(request, first, &world) : servers.refuse(request, .notLeader, &world)
    }
    if servers.moves.number > 0, nodes[server].serves(now: world.clock(of: host)) {
      if let refusal = shardRefusal(request.key, isRead: false, server, &world) {
        servers.refuse(request, refusal, &world)
        return
      }
      let shard = Int(world.sharded!.shardOfKey[Int(request.key)])
      generation = UInt8(nodes[server].disk.log.holding(of: shard).generation)
    }
    let tag = servers.pending.insert(request)
    let position = nodes[server].last + 1
    var accepted = false
    act(server, &servers, &world) { node, now, effects in
      accepted = node.write(
        coordinator: request.coordinator, key: request.key, value: write.value, tag: tag,
        generation: generation, now: now, &effects)
    }
    if accepted {
      if deduplicates {
        let timeline = nodes[server].disk.timeline
        let place = LogPosition(generation, timeline, position)
        loggedAttempts.note(
          Versioned(version: Version(time: place.time, node: host.rawValue), value: write.value),
          inGroup: group)
      }
      if world.traces.ledger != nil {
        world.traceReplication(ofCoordination: request.handle, by: host)
      }
      if nodes[server].options.highWatermark, servers.removePending(tag, at: server) != nil {
        let last = nodes[server].last
        let entry = logged(nodes[server].disk.log[last], at: last, server, servers)
        servers.reply(request, entry, &world)
      }
    } else {
      servers.pending.remove(tag)
      servers.reply(request, failure: .notEnoughReplicas, &world)
    }
  }

  private mutating func serveRead(
    _ request: GroupServers.Pending, _ servers: inout GroupServers, _ world: inout World
  ) {
    let host = servers[request.server].host
    let node = nodes[request.server]
    let isChosen =
      !world.scripts.isEmpty && world.scripts[coordination: request.handle]?.replicas == [host]
    let canRead: Bool =
      switch isChosen ? .any : world.settings.replication.reads {
      case .primary: node.serves(now: world.clock(of: host))
      case .any: servesAnyRead(request.server, servers, &world)
      }
    guard canRead else {
      servers.reply(request, failure: .notEnoughReplicas, &world)
      return
    }
    if servers.moves.number > 0,
      let refusal = shardRefusal(request.key, isRead: true, request.server, &world)
    {
      servers.refuse(request, refusal, &world)
      return
    }
    world.hosts[host.index].readsServed += 1
    servers.reply(request, world.hosts[host.index].store.get(request.key), &world)
  }

  /// An empty Redis replica answers that keys don't exist, where others wait for their data.
  private func hasDataToServe(_ server: Int, _ settings: Settings.Replication) -> Bool {
    let isRedis = settings.decider == .sentinels || settings.decider == .masters
    return (!nodes[server].disk.isBlank || isRedis && settings.servesStale)
      && (settings.decider != .masters || settings.readsWhenDown || !nodes[server].isFenced)
  }

  /// Whether a server serves a read that needs no primary.
  private func servesAnyRead(_ server: Int, _ servers: GroupServers, _ world: inout World) -> Bool {
    let settings = world.settings.replication
    guard hasDataToServe(server, settings) else { return false }
    guard nodes[server].role == .replica else { return nodes[server].isReady }
    guard !settings.servesStale else { return true }
    // A link ends when the primary's process does, or else after Redis's `repl-timeout` of 60s.
    let primary = servers.host(at: nodes[server].disk.primary, of: servers[server].group)
    let isClosed =
      world.hosts[primary.index].state == .killed && !world.hosts[primary.index].isPoweredOff
    return nodes[server].source != nil && !isClosed
      && world.clock(of: servers[server].host) - nodes[server].lastContact < 60_000_000_000
  }

  /// Records which pending writes have reached a replica, based on the log index that the replica
  /// acknowledged. This is needed only to export the history. Call it before the primary handles
  /// the acknowledgment and replies to clients.
  @inline(never)
  mutating func noteReplicatedWrites(
    _ message: PrimaryReplicaMessage, _ server: Int, from host: NodeID,
    _ servers: inout GroupServers, _ world: inout World
  ) {
    let node = nodes[server]
    guard message.kind == .shipped, node.role == .primary, message.timeline == node.disk.timeline
    else { return }
    let log = node.disk.log
    var position = max(node.progress[Int(message.from)].match, log.base) + 1
    while position <= min(message.position, log.last) {
      if log[position].kind == .put {
        servers.noteReplicated(log[position].tag, of: server, at: host, &world)
      }
      position += 1
    }
  }
}

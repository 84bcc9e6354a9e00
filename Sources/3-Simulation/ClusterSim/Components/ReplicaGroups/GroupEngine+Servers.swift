// Handles the servers' timers and messages, and the crashes and restarts of their hosts.
extension GroupEngine {
  // MARK: Time

  mutating func armAll(_ servers: inout GroupServers, _ world: inout World) {
    for server in servers.indices { arm(server, &servers, &world) }
  }

  /// Makes sure that an event is scheduled for the server's next timer.
  mutating func arm(_ server: Int, _ servers: inout GroupServers, _ world: inout World) {
    let host = servers[server].host
    guard !servers[server].isRetired,
      world.hosts[host.index].state == .up || world.hosts[host.index].state == .frozen
    else { return }
    let due = nextTime(of: server, &servers, &world)
    guard due < .max else { return }
    let time = world.hosts[host.index].clock.moment(
      after: due - world.clock(of: host), from: world.now.nanoseconds)
    guard time < servers[server].timerDeadline else { return }
    servers[server].timerDeadline = time
    world.setTimer(host, .serverTimer, value: UInt64(server), after: time - world.now.nanoseconds)
  }

  mutating func timerDue(_ event: Event, _ servers: inout GroupServers, _ world: inout World) {
    let server = Int(event.b)
    guard world.hosts[Int(event.node)].isRunning(in: event.a), !servers[server].isRetired,
      event.time >= servers[server].timerDeadline
    else { return }
    servers[server].timerDeadline = .max
    fire(server, &servers, &world)
  }

  /// Sends a message to another server of the same replica group. The receiver is identified by its
  /// slot (its index in the group).
  mutating func send(
    _ payload: GroupServers.Payload<Content>, _ kind: MessageKind, from server: Int, to slot: UInt8,
    isHeartbeat: Bool = false, _ servers: inout GroupServers, _ world: inout World
  ) {
    let group = servers[server].group
    world.send(
      Message(
        kind: kind, from: servers[server].host.rawValue,
        to: servers.host(at: slot, of: group).rawValue, tag: payloads.insert(payload)
      ) { ($0.logGroup, $0.isHeartbeat) = (group, isHeartbeat) })
  }

  // MARK: Host lifecycle

  /// Stops the host's servers when its process dies. The servers lose their pending requests, but
  /// the data on disk survives.
  mutating func stop(_ host: NodeID, _ servers: inout GroupServers, at now: Instant) {
    let own = servers.on(host)
    servers.endLeaderships(of: own, at: now)
    for server in own { servers[server].timerDeadline = .max }
    servers.dropPending(of: own)
    servers.moves.forget(own)
    endSnapshots(&servers) { own.contains($0.sender) || own.contains($0.receiver) }
    forget(host)
  }

  /// Restarts the host's servers from what is on the disk.
  mutating func boot(_ host: NodeID, _ servers: inout GroupServers, _ world: inout World) {
    let clock = world.clock(of: host)
    for server in servers.on(host) {
      boot(server, now: clock, &world)
      arm(server, &servers, &world)
    }
  }

  mutating func wipe(_ host: NodeID, _ servers: inout GroupServers, _ world: inout World) {
    let own = servers.on(host)
    endSnapshots(&servers) { own.contains($0.receiver) }
    for server in own {
      servers[server].partialSnapshot = 0
      wipe(server, &servers, &world)
    }
  }

  /// Discards the unsynced data of every replica group server on the host. Call this after undoing
  /// the writes that the host's `UnsyncedWrites` recorded.
  mutating func loseUnsynced(
    on host: NodeID, _ servers: inout GroupServers, _ world: inout World
  ) {
    let interval = world.syncInterval(of: host)
    for server in servers.on(host) where servers[server].interval == interval {
      loseUnsynced(server, &servers, &world)
    }
  }

  /// Removes the server from its group permanently.
  mutating func retire(_ server: Int, _ servers: inout GroupServers) {
    servers[server].isRetired = true
    servers[server].counts = false
    servers.dropPending(of: [server])
    servers.moves.forget([server])
    endSnapshots(&servers) { $0.sender == server || $0.receiver == server }
  }

  // MARK: Recovery

  /// Records each replica group's log positions at the moment a fault ends. A group has recovered
  /// once its servers reach these positions, regardless of later writes.
  mutating func markLogs(_ servers: inout GroupServers, _ world: inout World) {
    servers.marks = servers.groups.groupIDs.map { marks(of: $0, &servers, &world) }
  }

  /// Whether the cluster has recovered from a fault that has ended. Each replica group must have a
  /// leader, if the engine uses leaders. Every running server must also have all the log entries
  /// that its group had when the fault ended.
  func hasRecovered(_ servers: inout GroupServers, _ world: inout World) -> Bool {
    servers.marks.byGroup.allSatisfy { hasRecovered($0, since: $1, &servers, &world) }
  }
}

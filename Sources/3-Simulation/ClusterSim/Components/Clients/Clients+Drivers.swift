// Routes the requests of `client.routing: direct`. A driver stays with the leader that it knows until
// that fails it, or until a heartbeat finds another. `client.discovery` says how it looks.
extension Clients {
  /// Sends an operation's current attempt to a node, as soon as the driver has one for it.
  @inline(never)
  mutating func route(_ handle: UInt64, _ groups: inout ReplicaGroups, _ world: inout World) {
    let operation = world.operations[handle]
    let (location, client) = (Int(operation.location), world.settings.client)
    world.operations[handle].needsLeader = world.needsLeader(operation.kind)
    guard world.needsLeader(operation.kind) else {
      let node = drivers.nextNode(
        for: operation.key, location: location, besides: operation.coordinator, &world)
      guard let node else { return failAttempt(handle, .noCoordinator, &world) }
      return send(handle, to: NodeID(node), &world)
    }
    drivers.connect(location, &groups, &world)
    let (id, search) = (world.connection(of: operation), world.driver.search)
    let host = drivers[id].host
    if drivers[id].state == .open || search == .never { return send(handle, to: host, &world) }
    world.operations[handle].server = host.rawValue
    world.operations[handle].stage = .searching
    // Without retries, `client.timeout` limits each step of a search, and not the whole.
    if search == .heartbeats || client.retries > 0 { setDeadline(of: handle, &world) }
    if search == .heartbeats {
      drivers[id].waiting.append(handle)
    } else {
      beginSearch(id, for: handle, &groups, &world)
    }
  }

  /// The node that a cache is to ask on a miss. A request through a cache waits for no search.
  @inline(never)
  mutating func nodeBehindCache(
    for operation: Operation, _ groups: inout ReplicaGroups, _ world: inout World
  ) -> UInt16? {
    let location = Int(operation.location)
    guard world.needsLeader(operation.kind) else {
      return drivers.nextNode(
        for: operation.key, location: location, besides: operation.coordinator, &world)
    }
    drivers.connect(location, &groups, &world)
    let id = world.connection(of: operation)
    let host = drivers[id].host
    if drivers[id].state == .closed, [.members, .hearsay].contains(world.driver.search) {
      drivers[id].state = .searching
      beginSearch(id, for: nil, &groups, &world)
    }
    return host.rawValue
  }

  private mutating func send(_ handle: UInt64, to node: NodeID, _ world: inout World) {
    var operation = world.operations[handle]
    (operation.server, operation.coordinator) = (node.rawValue, node.rawValue)
    if operation.stage == .searching { operation.stage = .sentAfterSearch }
    world.operations[handle] = operation
    if !world.hasGroups { world.clients[Int(operation.location)].awaited[node.index] += 1 }
    world.traces.sent(operation.trace, to: node, isCache: false)
    if operation.attempt > 0 {
      world.traces.step(
        operation.trace, .retried, by: world.clients[Int(operation.location)].host, to: node,
        at: world.now.nanoseconds)
    }
    setDeadline(of: handle, &world)
    if world.settings.client.retries > 0 { scheduleAttemptTimeout(handle, &world) }
    sendRequest(operation, handle, toCache: false, node.rawValue, &world)
  }

  private mutating func failAttempt(_ handle: UInt64, _ reason: FailureReason, _ world: inout World)
  {
    let operation = world.operations.remove(handle)
    if !scheduleRetry(operation, reason, &world) { fail(operation, reason, &world) }
  }

  // MARK: Failures

  /// Closes the connection on which an attempt has failed, unless the leader itself said no.
  mutating func dropConnection(
    of operation: Operation, after reason: FailureReason, _ world: inout World
  ) {
    let location = Int(operation.location)
    guard world.settings.client.routing == .direct, operation.stage.isSent else { return }
    if reason == .noAnswer, Int(operation.server) < world.clients[location].unanswered.count {
      world.clients[location].unanswered[Int(operation.server)] += 1
    }
    guard [.noAnswer, .timeout, .disconnected, .notLeader].contains(reason),
      world.driver.seeksLeader
    else { return }
    let id = world.connection(of: operation)
    guard drivers.has(id), drivers[id].host.rawValue == operation.coordinator else { return }
    if drivers[id].state == .open, world.driver.closesOnTimeout, reason == .noAnswer {
      world.queue.push(
        time: world.now.nanoseconds, kind: .clientRetry, node: operation.coordinator,
        a: (id.isConsumers ? Timer.consumersClosed : .producerClosed).rawValue, b: UInt64(location))
    }
    drivers[id].close()
  }

  /// Ends the attempts that wait on a location's connection to a node, or those of one kind.
  mutating func closeConnection(
    to node: NodeID, location: Int, for kind: Operation.Kind? = nil, _ world: inout World
  ) {
    let stuck = world.operations.handles {
      $0.location == location && $0.stage.isSent && !$0.holds && $0.server == node.rawValue
        && (kind ?? $0.kind) == $0.kind
    }
    for handle in stuck { failAttempt(handle, .noAnswer, &world) }
  }

  /// Finds other nodes for the requests of a pool whose own connection was never accepted, because the host
  /// acknowledges no packet. That is no retry, since nothing was sent.
  private mutating func connectElsewhere(
    than node: NodeID, location: Int, _ groups: inout ReplicaGroups, _ world: inout World
  ) {
    let (client, lastHeard) = (world.settings.client, world.clients[location].lastPong[node.index])
    guard client.hasPool, client.ackTimeout > .zero, !world.driver.seeksLeader,
      world.acknowledgesNothing(node, location: location),
      !world.clients[location].coordinators.isEmpty
    else { return }
    let unsent = world.operations.handles {
      $0.location == location && $0.stage.isSent && !$0.holds && !$0.isPinned
        && $0.server == node.rawValue
        && $0.invoked > lastHeard
    }
    for handle in unsent { route(handle, &groups, &world) }
  }

  /// Finds another node for a request whose connection was refused. That is no retry, since nothing
  /// was sent. Returns false if the driver has nowhere else to look.
  @inline(never)
  mutating func reconnect(
    after refusal: Message, _ groups: inout ReplicaGroups, _ world: inout World
  ) -> Bool {
    let operation = world.operations[refusal.operation]
    let location = Int(operation.location)
    guard refusal.kind == .clientReply, refusal.shortcut == .rejected,
      refusal.failure == FailureReason.disconnected.rawValue + 1
    else { return false }
    // The network can duplicate a refusal.
    guard operation.stage.isSent, refusal.from == operation.server else { return true }
    world.noteRefusal(by: NodeID(refusal.from), location: location)
    dropConnection(of: operation, after: .disconnected, &world)
    let hasAlternative =
      operation.needsLeader
      ? operation.stage == .sent
      : !world.clients[location].isUp[Int(refusal.from)]
        && !world.clients[location].coordinators.isEmpty
    guard hasAlternative, !operation.isPinned, world.settings.client.discovery != .fixed else {
      return false
    }
    route(refusal.operation, &groups, &world)
    return true
  }

  // MARK: Searches

  private mutating func beginSearch(
    _ id: Drivers.ConnectionID, for operation: UInt64?, _ groups: inout ReplicaGroups,
    _ world: inout World
  ) {
    var hosts = groups.servers.hosts(ofGroup: id.group)
    if world.driver.search == .hearsay {
      if !world.sentinels.isEmpty {
        hosts = world.sentinels
      } else if world.settings.storage.engine == .primaryReplica {
        hosts = world.storageNodes.filter { world.isMember($0) }
      }
      let (informant, failed) = (drivers[id].informant, drivers[id].host)
      if world.settings.replication.decider == .sentinels {
        // redis-py goes through its list, and moves the Sentinel that answers to the top.
        hosts = hosts.filter { $0 == informant } + hosts.filter { $0 != informant }
      } else {
        retries.stream.shuffle(&hosts)
        hosts = hosts.filter { $0 != failed } + hosts.filter { $0 == failed }
      }
    }
    askNext(.init(connection: id, operation: operation, unasked: hosts[...]), &world)
  }

  private mutating func askNext(_ search: Drivers.Search, _ world: inout World) {
    var search = search
    if let operation = search.operation, !world.operations.contains(operation) { return }
    guard let host = search.unasked.popFirst() else {
      if let operation = search.operation { return failAttempt(operation, .noCoordinator, &world) }
      if drivers[search.connection].state == .searching {
        drivers[search.connection].state = .closed
      }
      return
    }
    let (handle, client) = (drivers.searches.insert(search), world.settings.client)
    sendHello(to: host, on: search.connection, search: handle, &world)
    let timeout = client.retries > 0 ? client.attemptTimeout : client.timeout
    set(.searchTimedOut, at: (world.now + timeout).nanoseconds, for: handle, &world)
  }

  private func sendHello(
    to host: NodeID, on id: Drivers.ConnectionID, search: UInt64?, _ world: inout World
  ) {
    let client = world.clients[id.location].host
    world.send(
      Message(kind: .hello, from: client.rawValue, to: host.rawValue, tag: search ?? 0) {
        ($0.logGroup, $0.isHeartbeat) = (id.group, search == nil)
      })
  }

  /// Goes on to the next host, because this one doesn't know a leader or hasn't answered in time.
  mutating func continueSearch(_ handle: UInt64, _ world: inout World) {
    if drivers.searches.contains(handle) { askNext(drivers.searches.remove(handle), &world) }
  }

  @inline(never)
  mutating func receiveHelloReply(_ reply: Message, _ world: inout World) {
    if reply.isHeartbeat { return receiveHeartbeat(reply, &world) }
    guard reply.leader != .max, drivers.searches.contains(reply.search) else {
      return continueSearch(reply.search, &world)
    }
    let search = drivers.searches.remove(reply.search)
    let id = search.connection
    if drivers[id].state != .open {
      drivers[id] = .init(
        host: NodeID(reply.leader), term: drivers[id].term, informant: NodeID(reply.from))
    }
    guard let operation = search.operation, world.operations.contains(operation) else { return }
    send(operation, to: drivers[id].host, &world)
  }

  // MARK: Heartbeats

  /// Runs a round of a location's health checks. A driver with heartbeats also asks each member whether
  /// it leads.
  @inline(never)
  mutating func checkServers(location: Int, _ groups: inout ReplicaGroups, _ world: inout World) {
    let silent = world.pingServers(location: location)
    guard world.settings.client.routing == .direct else { return }
    if world.hasLeaders { drivers.connect(location, &groups, &world) }
    for node in silent where world.hosts[node.index].kind == .storage {
      connectElsewhere(than: node, location: location, &groups, &world)
      if world.driver.closesOnSilence { closeConnection(to: node, location: location, &world) }
    }
    guard world.driver.search == .heartbeats, world.hasLeaders else { return }
    for group in groups.servers.groups.groupIDs {
      let id = Drivers.ConnectionID(location: location, group: group)
      if silent.contains(drivers[id].host) { drivers[id].close() }
      let ended = drivers[id].waiting.prefix { !world.operations.contains($0) }.count
      drivers[id].waiting.removeFirst(ended)
      for host in groups.servers.hosts(ofGroup: group) {
        sendHello(to: host, on: id, search: nil, &world)
      }
    }
  }

  private mutating func receiveHeartbeat(_ reply: Message, _ world: inout World) {
    let location = Int(world.hosts[Int(reply.to)].location)
    let id = Drivers.ConnectionID(location: location, group: reply.logGroup)
    let known = drivers[id]
    guard reply.leader != .max else {
      guard reply.from == known.host.rawValue else { return }
      drivers[id].close()
      drivers[id].term = 0
      return
    }
    guard reply.term > known.term || reply.term == known.term && known.state != .open else {
      return
    }
    let leader = NodeID(reply.leader)
    drivers[id] = .init(host: leader, term: reply.term)
    for handle in known.waiting where world.operations.contains(handle) {
      send(handle, to: leader, &world)
    }
  }
}

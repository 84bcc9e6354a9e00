import Formatting

// The actions `read`, `write`, `append`, `release` and `drop`.
extension Simulation.State {
  mutating func sendByHand(
    _ kind: Operation.Kind, _ key: String, adding item: String? = nil, via: String?,
    _ script: RequestScript, _ issued: IssuedAction
  ) throws(ActionError) {
    guard !key.isEmpty, key.utf8.count <= 256 else {
      throw ActionError("a key must be 1 to 256 bytes long")
    }
    guard world.keys.number(of: key) != nil || world.keys.count < KeyTable.limit else {
      throw ActionError("can't add a key: the limit is \(NumberFormat.count(KeyTable.limit)) keys")
    }
    var coordinator: NodeID?
    // If `via` names a location, route the request as if one of that location's clients had sent
    // it.
    let viaLocation = via.flatMap { name in
      world.hostID(named: name) == nil ? world.locationNames.firstIndex(of: name) : nil
    }
    if let via, viaLocation == nil { coordinator = try world.storageNode(via) }
    let location =
      viaLocation ?? coordinator.map { Int(world.hosts[$0.index].location) }
      ?? script.client.flatMap(world.namedClients.location) ?? 0

    let isPlainRead = kind == .read && item == nil
    guard isPlainRead || script.replicas.isEmpty else {
      throw ActionError("only a read has `from`")
    }
    let replicas = try chosenReplicas(script.replicas, of: key)
    let held = try heldHosts(script.held, of: key, via: coordinator)
    if script.holdsReplicas, world.settings.storage.engine == .raft {
      throw ActionError("Raft's messages serve every request, so one request can't hold them")
    }
    // With `holding replicas`, naming a cache is what sends a request through it.
    let isDirect =
      !replicas.isEmpty || held.contains { world.hosts[$0.index].kind == .storage }
      || (script.holdsReplicas ? held.isEmpty : coordinator != nil)
    if isPlainRead, isDirect, let cache = held.first(where: world.cacheServers.contains) {
      throw ActionError(
        "a read that names a node bypasses the cache, so there is no fill of \(world.name(cache)) "
          + "to hold; name only the cache")
    }
    var sender = RequestSender()
    if let name = script.client {
      sender.client = try world.namedClients.number(of: name, in: location)
    }

    let (number, trace) = (clients.internKey(key, &groups, &world), world.traces.count + 1)
    if !replicas.isEmpty || script.holdsMessages {
      coordinator = coordinator ?? self.coordinator(of: key, replicas, held, in: location)
      (sender.holds, sender.usesCache) = (script.holdsMessages, !isDirect)
      forgetFinishedScripts()
      let logs = script.holdsReplicas && world.hasGroups ? self.replicas(ofKey: key) : []
      world.scripts.add(
        ScriptedRequests.Request(
          number: trace, key: number, value: kind == .write ? clients.nextWrite + 1 : nil,
          replicas: replicas, held: NodeSet(held),
          heldReplicas: world.hasGroups ? nil : script.heldReplicas, heldLogs: NodeSet(held + logs),
          usesCache: !isDirect))
    }
    if !replicas.isEmpty, world.settings.storage.engine == .primaryReplica {
      injected.promiseRecord.incidents.insert(.replicaRead)
    }
    clients.userOperations.append(trace)
    clients.requestsByHand.append((issued.action, trace, world.now))
    world.log.append(
      LogEntry(at: world.now, kind: issued.source, text: issued.action.text, operation: trace))
    if sender.client == 0 { world.clients[location].offerReservedProcess() }
    if let item { world.items.appends.append(.init(name: item, via: coordinator, read: trace)) }
    clients.beginOperation(
      kind, key: number, location: location, via: coordinator,
      item: item == nil ? nil : UInt32(world.items.appends.count - 1), sender: sender, &groups,
      &world)
  }

  mutating func release(_ issued: IssuedAction) throws(ActionError) {
    guard world.scripts.isHolding else {
      throw ActionError("no message is held; hold one with `write KEY holding NODE`")
    }
    world.note(issued)
    world.releaseHeldMessages()
  }

  mutating func release(message number: Int, _ issued: IssuedAction) throws(ActionError) {
    let message = try heldMessage(number)
    if let earlier = world.scripts.predecessor(of: message) {
      throw ActionError("a log arrives in order; release message \(earlier.number) first")
    }
    world.note(issued)
    world.release(message)
  }

  mutating func drop(message number: Int, _ issued: IssuedAction) throws(ActionError) {
    let message = try heldMessage(number)
    guard message.shipment == nil else {
      throw ActionError(
        "message \(number) is part of a log, which can be late but is never dropped")
    }
    world.note(issued)
    world.drop(message)
  }

  private func heldMessage(_ number: Int) throws(ActionError) -> HeldMessage {
    let held = world.scripts.heldMessages
    if let message = held.first(where: { $0.number == number }) { return message }
    let numbers = held.map(\.number).sorted().map(String.init)
    let others =
      numbers.isEmpty
      ? "none is" : "\(numbers.listed(first: 8)) \(plural(numbers.count, "is", "are"))"
    let adverb = number <= world.scripts.lastNumber ? "no longer" : "not"
    throw ActionError("message \(number) is \(adverb) held; \(others)")
  }

  private mutating func forgetFinishedScripts() {
    guard !world.scripts.isEmpty else { return }
    var running: Set<UInt64> = []
    world.operations.visit { running.insert(TraceRing.number($1.trace)) }
    var scripts = world.scripts
    scripts.forget { request in
      running.contains(request.number)
        || request.coordinations.contains { world.coordinations.contains($0) }
    }
    world.scripts = scripts
  }

  // MARK: The hosts that a request names

  /// The replicas of a key, which need not exist yet.
  func replicas(ofKey key: String) -> [NodeID] {
    if let sharded = world.sharded {
      return groups.servers.hosts(ofGroup: sharded.group(of: key, token: world.token(ofKey: key)))
    }
    return world.placement.list(
      for: key, token: world.token(ofKey: key),
      count: min(world.settings.storage.n, world.ringMemberCount))
  }

  private func checkIsReplica(_ node: NodeID, of key: String) throws(ActionError) {
    let replicas = replicas(ofKey: key)
    guard !replicas.contains(node) else { return }
    throw ActionError(
      "\(world.name(node)) is not a replica of \(key); its "
        + "\(plural(replicas.count, "replica is", "replicas are")) \(replicas.map(world.name).listed)"
    )
  }

  private func chosenReplicas(_ names: [String], of key: String) throws(ActionError) -> [NodeID] {
    let engine = world.settings.storage.engine
    if engine == .raft, !names.isEmpty {
      throw ActionError(
        "under Raft, the leader serves every read, so `from` has no choice; use `via`")
    }
    if world.hasGroups, names.count > 1 {
      throw ActionError(
        "with storage.engine \(engine.rawValue), a read asks one replica; name one after `from`")
    }
    var nodes: [NodeID] = []
    for name in names {
      let node = try world.storageNode(name)
      try checkIsReplica(node, of: key)
      if !nodes.contains(node) { nodes.append(node) }
    }
    return nodes
  }

  private func heldHosts(_ names: [String], of key: String, via: NodeID?) throws(ActionError)
    -> [NodeID]
  {
    try names.map { name throws(ActionError) in
      let host = try world.server(name)
      switch world.hosts[host.index].kind {
      case .cache where world.settings.cache.enabled: break
      case .cache: throw ActionError("no message goes to \(name), because cache.enabled is false")
      case .storage where world.settings.storage.engine == .raft:
        throw ActionError(
          "Raft's messages to \(name) serve every request and the leader's term, so one request "
            + "can't hold them; use `delay \(name)` or `partition peers \(name)`")
      // Any node may stand in for a replica in a sloppy quorum.
      case .storage
      where host == via || !world.hasGroups && world.settings.storage.quorum == .sloppy:
        break
      case .storage: try checkIsReplica(host, of: key)
      default:
        throw ActionError(
          "`holding` takes nodes and caches; to slow \(name), write `delay \(name)`")
      }
      return host
    }
  }

  /// The coordinator of a request that names none: a replica that isn't held. It is the first of
  /// those that the request reads from, or else the leader or a near one. Those that the client
  /// can't reach come last. If every replica is held, another node has to do.
  private func coordinator(of key: String, _ chosen: [NodeID], _ held: [NodeID], in location: Int)
    -> NodeID
  {
    let (replicas, client) = (replicas(ofKey: key), world.clients[location].host)
    let leaders = groups.servers.leaderships.filter { $0.until == nil }.map(\.host)
    let preferred =
      chosen + replicas.filter(leaders.contains)
      + replicas.filter { Int(world.hosts[$0.index].location) == location } + replicas
    let free = (preferred + world.storageNodes.filter(world.serves)).filter { !held.contains($0) }
    return free.first { world.hosts[$0.index].state == .up && world.reachable(client, $0) }
      ?? free.first ?? preferred[0]
  }
}

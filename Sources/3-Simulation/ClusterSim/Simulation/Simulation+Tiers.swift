// Dispatches messages and events to the tiers generically, without referring to any particular
// tier.
extension Simulation.State {
  /// Creates the enabled tiers. Call this after creating all other hosts, so that enabling a tier
  /// doesn't change their IDs.
  mutating func addTiers() {
    tiers = TierCatalog.types.map { _ in nil }
    for index in tiers.indices where TierCatalog.isOn(TierCatalog.types[index], world.settings) {
      _ = startTier(index)
    }
  }

  /// Creates the tiers that were enabled by a change of settings during the run.
  mutating func startTiers() {
    for index in tiers.indices
    where tiers[index] == nil && TierCatalog.isOn(TierCatalog.types[index], world.settings) {
      for host in startTier(index) { admit(host) }
    }
  }

  /// Creates the tier with this index in the catalog, and returns the hosts that it added.
  mutating func startTier(_ index: Int) -> [NodeID] {
    let type = TierCatalog.types[index]
    if type.isCalledByWebServers {
      world.calledTiers = (world.calledTiers + [UInt16(index)]).sorted()
    }
    return collectHosts(ofTier: index) { $0.tiers[index] = type.init(&$0.world) }
  }

  /// Runs `body` with tier `index` as the current tier. Any hosts that `body` creates are assigned
  /// to that tier and returned.
  mutating func collectHosts(ofTier index: Int, _ body: (inout Self) -> Void) -> [NodeID] {
    let first = world.hosts.count
    world.currentTier = UInt16(index)
    body(&self)
    let hosts = (first..<world.hosts.count).map { NodeID(UInt16($0)) }
    for host in hosts { world.hosts[host.index].tier = UInt16(index) }
    world.tierHosts += hosts
    return hosts
  }

  @inline(never)
  mutating func receiveInTier(_ message: Message) {
    if world.hosts[Int(message.to)].gray { return }
    switchTier(to: message.tier)
    tiers[Int(message.tier)]!.dispatch(message, &world)
  }

  private mutating func switchTier(to tier: UInt16) {
    world.currentTier = tier
    tiers[Int(tier)]!.flow.count(to: world.now)
  }

  /// Sends a web server's request to the next backend tier, such as the session store or the
  /// services. The search for that tier starts at index `request.nextTier` in `TierCatalog`. Returns
  /// false if there are no more tiers to call.
  @inline(never)
  mutating func callNextTier(_ request: Message, of operation: UInt64) -> Bool {
    guard request.failure == 0,
      let tier = world.calledTiers.first(where: { $0 >= request.nextTier })
    else { return false }
    var request = request
    request.nextTier = UInt8(tier)
    switchTier(to: tier)
    let first = world.tierHosts.first {
      world.hosts[$0.index].tier == tier && world.hosts[$0.index].phase == .serving
    }
    if let first { world.traceStep(operation, .asked, by: NodeID(request.to), to: first) }
    tiers[Int(tier)]!.handleCall(request, at: NodeID(request.to), &world)
    return true
  }

  /// Reports a killed web server to every tier that web servers call.
  mutating func notifyCalledTiers(of web: NodeID) {
    for tier in world.calledTiers {
      switchTier(to: tier)
      tiers[Int(tier)]!.host(web, .killed, &world)
    }
  }

  /// Handles a message at a tier in front of the load balancer, such as the CDN. The message is a
  /// client's request or the response to one.
  @inline(never)
  mutating func receiveAtEntry(_ message: Message) {
    let host = NodeID(message.to)
    if world.hosts[host.index].gray { return }
    switchTier(to: world.hosts[host.index].tier)
    world.traceStep(message.operation, message.kind == .pathReply ? .returned : .passed, by: host)
    if message.kind == .pathReply {
      tiers[Int(world.currentTier)]!.reply(message, at: host, &world)
    } else {
      tiers[Int(world.currentTier)]!.request(message, at: host, &world)
    }
  }

  /// Handles a message at a tier that sits between the web servers and the database and accepts
  /// writes. The message is either a write from a web server, or the response to a write that the
  /// tier forwarded.
  @inline(never)
  mutating func receiveBehindWebTier(_ message: Message) {
    let host = NodeID(message.to)
    switchTier(to: world.hosts[host.index].tier)
    if message.kind == .clientWrite {
      tiers[Int(world.currentTier)]!.request(message, at: host, &world)
    } else {
      tiers[Int(world.currentTier)]!.reply(message, at: host, &world)
    }
  }

  @inline(never)
  mutating func tierDue(_ event: Event) {
    let host = world.hosts[Int(event.node)]
    guard host.state == .up, host.epoch & 0xFFFF == event.a & 0xFFFF else { return }
    switchTier(to: UInt16(event.a >> 24))
    tiers[Int(event.a >> 24)]!.dispatchTimer(
      UInt8(truncatingIfNeeded: event.a >> 16), event.b, at: NodeID(event.node), &world)
  }

  mutating func notifyTier(of host: NodeID, _ change: HostChange) {
    switchTier(to: world.hosts[host.index].tier)
    tiers[Int(world.currentTier)]!.host(host, change, &world)
  }

  /// Applies a tier-specific action, such as `purge-queue`.
  mutating func actOnTier(_ verb: Verb, _ issued: IssuedAction) throws(ActionError) {
    let record = TierCatalog.verbs.first { $0.fault.verb == verb }!
    guard record.act(&self) else {
      throw ActionError("this cluster has no \(record.tier) tier; enable it in the settings")
    }
    world.note(issued)
  }
}

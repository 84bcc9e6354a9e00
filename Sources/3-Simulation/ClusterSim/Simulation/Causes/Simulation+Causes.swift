/// A request whose failure or stale result is being diagnosed. The fields determine which replicas
/// the request needed and which faults could have affected it.
struct Inquiry {
  let key: UInt32
  let kind: Operation.Kind
  /// When the request began, in nanoseconds.
  var since: Int64
  /// When several causes are equally likely, `pick` uses this number to choose one. This spreads
  /// failed requests evenly over the causes.
  var turn: UInt64
  /// Faults that began after this time, in nanoseconds, are ignored.
  var until = Int64.max

  func pick<Option>(_ options: [Option]) -> Option? {
    options.isEmpty ? nil : options[Int(turn % UInt64(options.count))]
  }
}

extension Inquiry {
  init(_ operation: Operation) {
    self.init(
      key: operation.key, kind: operation.kind, since: operation.invoked,
      turn: TraceRing.number(operation.trace))
  }
}

extension Cause {
  /// Whether the cause blocks all requests to the host.
  var isBlocking: Bool { kind == .unresponsive || kind == .unreachable }
}

// These methods find the cause of each failed request, in the same simulation event as the failure.
// They start from the place of failure, as reported by the host that gave up on the request. They
// examine only the hosts and links that the request needed.
//
// The methods are `mutating` so that calling them doesn't copy the simulation.
extension Simulation.State {
  /// How long after a fault has ended it can still be blamed for a failed request or a stale read.
  static var aftermath: SimDuration { .seconds(10) }

  @inline(never)
  mutating func explainSymptoms() {
    expireRecentCauses()
    var explained: UInt64?
    while let (operation, symptom) = world.deferred.symptoms.popLast() {
      defer { explained = operation.trace }
      var cause: Cause
      switch symptom {
      case .late:
        let wait = explainWait(of: operation, or: operation.earlierCause)
        // A late, stale read has just been given the cause of its staleness, and keeps that.
        if operation.trace != explained { world.traces.explained(operation.trace, by: wait) }
        continue
      case .stale(let read): cause = staleCause(of: operation, read)
      case .missedQueuedWrite(let since): cause = queueLagCause(since: since)
      case .failed(let reason, let site, let retry):
        cause = failureCause(of: operation, reason, at: site)
        if cause.kind == .timeout || cause.kind == .noLeader,
          isTooFarToLead(for: operation.key)
        {
          cause = Cause(.distance, fault: cause.fault).adding(.leadership)
        } else if cause.kind == .timeout, isTooFar(operation, reason, at: site) {
          cause = Cause(.distance)
        } else if cause.kind == .timeout, let silent = silentReplica(of: operation) {
          cause = silent
        }
        noteFailure(of: operation, &cause)
        if let retry {
          if world.operations.contains(retry) { world.operations[retry].earlierCause = cause }
          continue
        }
      }
      world.metrics.explained(operation, by: cause)
      world.traces.explained(operation.trace, by: cause)
      let now = world.now.nanoseconds
      if !cause.kind.isStale, operation.failsLate(at: now) {
        explainWait(of: operation, or: cause)
      } else if !cause.kind.isStale || !operation.succeedsLate(at: now) {
        world.metrics.explainedFirstSecond(of: operation, by: cause)
      }
    }
  }

  /// Finds, records and returns the reason why a request is still unanswered.
  mutating func explainStall(of operation: Operation) -> Cause {
    expireRecentCauses()
    var cause = stallCause(of: operation)
    if cause.kind == .noLeader, isTooFarToLead(for: operation.key) {
      cause = Cause(.distance, fault: cause.fault).adding(.leadership)
    }
    noteFailure(of: operation, &cause)
    cause.traits.insert(.stalled)
    world.metrics.explained(operation, by: cause)
    world.metrics.explainedFirstSecond(of: operation, by: cause)
    world.traces.explained(operation.trace, by: cause)
    return cause
  }

  /// Records why a request that has just ended had no answer in time. It may have ended before a sample
  /// could explain its stall.
  @discardableResult
  private mutating func explainWait(of operation: Operation, or known: Cause?) -> Cause {
    var cause = operation.stallCause ?? known ?? stallCause(of: operation)
    cause.traits.subtract([.write, .hotKey])
    cause.traits.insert(operation.kind == .write ? [.stalled, .write] : .stalled)
    world.metrics.explainedFirstSecond(of: operation, by: cause)
    return cause
  }

  private mutating func stallCause(of operation: Operation) -> Cause {
    // A request that is backing off is at no server, so it waits because its last attempt failed.
    if operation.stage == .backingOff, let cause = operation.earlierCause {
      return cause
    }
    let cause = failureCause(of: operation, .noAnswer, at: nil)
    let server = operation.route.hosts.last ?? NodeID(operation.server)
    guard cause.kind == .timeout, world.hosts[server.index].kind == .storage else { return cause }
    // No fault is in the way, so ask why the coordinator would time out, as during an election.
    return databaseCause(Inquiry(operation), at: server, reason: .timeout) ?? cause
  }

  private mutating func expireRecentCauses() {
    let slice = world.metrics.outcomes.current
    guard slice != recentCauses.slice else { return }
    recentCauses.slice = slice
    recentCauses.backlogs.removeAll(keepingCapacity: true)
    if recentCauses.byKey.count > 256 { recentCauses.byKey.removeAll() }
  }

  /// Remembers the cause for later requests, and adds the traits that depend on this request.
  private mutating func noteFailure(of operation: Operation, _ cause: inout Cause) {
    cause.traits.subtract([.write, .hotKey, .stalled])
    if operation.kind == .write { cause.traits.insert(.write) }
    recentCauses.byKey[operation.key] = cause
    guard cause.kind == .overloaded || cause.kind == .distance && cause.host != nil else { return }
    recentCauses.overload = (overloadStart ?? world.now)...world.now
    guard cause.kind == .overloaded, let host = cause.host, servesSomeKeys(host) else { return }
    if recentCauses.noteOverload(key: operation.key) { cause.traits.insert(.hotKey) }
  }

  /// Whether the host serves only a part of the keys. A hot key concentrates load only on such a
  /// host.
  private mutating func servesSomeKeys(_ host: NodeID) -> Bool {
    switch world.hosts[host.index].kind {
    case .cache: world.clients[Int(world.hosts[host.index].location)].activeCaches.count > 1
    case .storage where world.hasGroups: groups.servers.groups.count > 1
    case .storage: world.ringMemberCount > world.settings.storage.n
    default: false
    }
  }

  private mutating func failureCause(
    of operation: Operation, _ reason: FailureReason, at site: FailureSite?
  ) -> Cause {
    let inquiry = Inquiry(operation)
    // Don't blame a fault that began after the request was already slow, because something else
    // must have delayed the request.
    var early = inquiry
    if operation.attempt == 0 { early.until = operation.invoked + Outcomes.slowAfter.nanoseconds }
    let location = Int(operation.location)
    if operation.needsLeader, let cause = driverCause(of: operation, reason) { return cause }
    switch (reason, site) {
    case (.overloaded, let site?):
      let host = site.suspect ?? site.reporter
      if host == world.writeQueue?.host, let cause = backlog(at: host) { return cause }
      if world.hosts[host.index].machineKind == .edge { return overload(of: host, inquiry) }
      if world.hosts[host.index].kind == .tier { return Cause(.rateLimited, host: host) }
      // Find out what the host's workers are waiting for. Do this for a web server or cache even if
      // nothing is queued there, because such a host may be rejecting requests instead of queuing
      // them.
      let isWaiting =
        world.hosts[host.index].kind != .storage || hasQueue(host) && !isSaturated(host)
      return (isWaiting ? backlog(at: host) : nil) ?? overload(of: host, inquiry)
    case (.notEnoughReplicas, let site?), (.timeout, let site?):
      let (host, target) = (site.reporter, site.suspect)
      return databaseCause(
        reason == .timeout ? early : inquiry, at: host, target: target, reason: reason)
        ?? databaseCause(inquiry, at: host, target: target, reason: reason)
        ?? retransmissionCause(of: operation, through: host) ?? Cause(.timeout, host: host)
    case (.noCoordinator, _):
      return noServer(
        among: world.nodesKnown(toClientsIn: location), from: world.clients[location].host, inquiry)
    case (.noWebServer, _):
      let last = operation.route.hosts.last { world.hosts[$0.index].kind == .balancer }
      let balancer = last ?? world.balancer(for: location)
      let servers = webTier.balancers[Int(world.hosts[balancer.index].location)].servers.map(\.host)
      return noServer(among: servers, from: balancer, inquiry)
    default:
      // A coordinator has long stopped using the dead replica that an old request still waits for.
      let stuck =
        operation.attempt == 0 && operation.stallCause?.isBlocking == true
        ? operation.stallCause : nil
      return timeoutCause(of: operation, early) ?? stuck ?? timeoutCause(of: operation, inquiry)
        ?? operation.earlierCause ?? retransmissionCause(of: operation) ?? operation.stallCause
        ?? Cause(.timeout)
    }
  }

  /// Finds a replica that was silent for a request that nothing else explains. While the members
  /// change, the request can have gone to a node that is no replica any more, or through one.
  private mutating func silentReplica(of operation: Operation) -> Cause? {
    let coordinator = operation.route.hosts.last ?? NodeID(operation.server)
    guard world.hosts[coordinator.index].kind == .storage else { return nil }
    let former = world.storageNodes.filter { world.hosts[$0.index].state == .left }
    let inquiry = Inquiry(operation)
    let replicas = groups.servers.replicaNodes(of: operation.key, world) + former
    return inquiry.pick(
      replicas.compactMap { obstacle(from: coordinator, to: $0, inquiry) }.filter(\.isBlocking))
  }

  /// Finds recent packet loss on a link that the request needed.
  private mutating func retransmissionCause(
    of operation: Operation, through reporter: NodeID? = nil
  ) -> Cause? {
    let client = world.clients[Int(operation.location)].host
    if let cause = backoffCause(of: operation) { return cause }
    // The route of a request ends at its cache, which asks a coordinator of its own.
    let coordinator = operation.coordinator == .max ? nil : NodeID(operation.coordinator)
    let needed =
      [NodeID(operation.server), reporter ?? coordinator].compactMap { $0 } + operation.route.hosts
      + groups.servers.replicaNodes(of: operation.key, world)
    let hosts = needed.filter { world.reachable(client, $0) && !wasDown($0, at: operation.invoked) }
    return stalledLink(from: client, to: hosts)
  }

  /// Finds recent packet loss between the sender and one of the hosts. TCP backs off after each lost
  /// message, so a connection can stay stalled for seconds after the loss has ended.
  mutating func stalledLink(from sender: NodeID, to hosts: [NodeID]) -> Cause? {
    guard world.settings.network.transport == .tcp else { return nil }
    for fault in faults(since: (world.now - Self.aftermath).nanoseconds) {
      if let host = hosts.first(where: { fault.obstacle(from: sender, to: $0) == .packetLoss }) {
        return Cause(.packetLoss, host: host, fault: fault.timeline.number)
      }
    }
    return nil
  }

  /// Finds the cause of a timeout by examining each hop of the request's route. A cause that is
  /// certain is preferred to one that is only likely.
  private mutating func timeoutCause(of operation: Operation, _ inquiry: Inquiry) -> Cause? {
    var route = [world.clients[Int(operation.location)].host] + operation.route.hosts
    if route.count == 1 { route.append(NodeID(operation.server)) }
    if world.hosts[route.last!.index].kind == .cache, operation.coordinator != .max {
      route.append(NodeID(operation.coordinator))
    }
    let last = route.last!
    var obstacles: [Cause] = []
    for (sender, host) in zip(route, route.dropFirst()) {
      if let obstacle = obstacle(from: sender, to: host, inquiry, isCoordinating: true) {
        obstacles.append(obstacle)
      }
    }
    if let blocking = obstacles.first(where: \.isBlocking) { return blocking }
    let behind: Cause? =
      switch world.hosts[last.index].kind {
      case .storage: databaseCause(inquiry, at: last)
      case .tier where last != world.writeQueue?.host:
        tierCause(inquiry, at: last, caller: route[route.count - 2])
      default: nil
      }
    if let behind, ![.packetLoss, .slow, .serviceError].contains(behind.kind),
      behind != Cause(.distance)
    {
      return behind
    }
    for host in route.dropFirst().reversed() where hasQueue(host) {
      guard let cause = backlog(at: host) else { continue }
      let isLater = injected.activeFaults.contains {
        $0.timeline.number == cause.fault && $0.timeline.at.nanoseconds > inquiry.until
      }
      if !isLater { return cause }
    }
    if let cause = likeliest(of: obstacles, inquiry) ?? behind { return cause }
    // A tier such as the CDN fetches from the web servers with a request of its own.
    if world.hosts[last.index].kind == .tier {
      return sharedCause(inquiry) ?? webCause(inquiry, at: last)
    }
    let isCoalescing = route.contains { world.hosts[$0.index].kind == .cache }
    return isCoalescing ? sharedCause(inquiry) : nil
  }

  /// Finds a web server that has a backlog, or that was silent or lossy while it still got requests.
  private mutating func webCause(_ inquiry: Inquiry, at tier: NodeID) -> Cause? {
    let servers = webTier.balancers.flatMap(\.servers).map(\.host)
    let backlogs = servers.compactMap { world.hosts[$0.index].isRunning ? backlog(at: $0) : nil }
    let start = inquiry.since - world.settings.client.timeout.nanoseconds
    let inUse = faults(since: start).map(\.timeline).filter {
      $0.trafficMoved?.nanoseconds ?? .max >= start
    }
    let silent = servers.compactMap { obstacle(from: tier, to: $0, inquiry) }.filter { cause in
      cause.kind == .packetLoss || cause.isBlocking && inUse.contains { $0.number == cause.fault }
    }
    return inquiry.pick(backlogs) ?? inquiry.pick(silent.filter(\.isBlocking))
      ?? inquiry.pick(silent)
  }

  /// Returns the cause of the key's last failure, for a request that may have waited for that one.
  /// Each such request passes the cause on, so it would otherwise outlive its fault forever.
  private mutating func sharedCause(_ inquiry: Inquiry) -> Cause? {
    guard let cause = recentCauses.byKey[inquiry.key] else { return nil }
    guard let number = cause.fault else { return cause }
    if cause.kind == .overloaded, cause.host.map({ hasQueue($0) }) == true { return cause }
    let reach = cause.isBlocking ? world.settings.client.timeout : Self.aftermath
    let recent = faults(since: inquiry.since - reach.nanoseconds)
    return recent.contains { $0.timeline.number == number } ? cause : nil
  }

  /// Finds why a request was delayed at a tier. It looks for a faulty or saturated host of that
  /// tier that the request depended on.
  mutating func tierCause(_ inquiry: Inquiry, at host: NodeID, caller: NodeID) -> Cause? {
    let tier = world.hosts[host.index].tier
    let isCalled = world.calledTiers.contains(tier)
    let services = isCalled ? tiers[Int(tier)] as? Services : nil
    let hops = services?.hops(from: caller, world)
    let locations = ([caller] + (hops ?? []).map(\.service)).map { world.hosts[$0.index].location }
    let entryPoints = world.entryPoints.joined()
    var causes: [Cause] = []
    for other in world.tierHosts where world.hosts[other.index].tier == tier {
      // Decide whether the request depends on the host `other`. If web servers call the tier, as
      // they do the services, the request depends on all of its hosts in the locations it calls. If
      // the tier's hosts are entry points, the request depends only on the host that it went
      // through.
      let isNeeded =
        isCalled
        ? locations.contains(world.hosts[other.index].location)
        : other == host || !entryPoints.contains { $0.hosts.contains(other) }
      if isNeeded, let cause = trouble(from: isCalled ? caller : host, to: other, inquiry) {
        causes.append(cause)
      }
    }
    if let cause = causes.first(where: \.isBlocking) ?? inquiry.pick(causes) { return cause }
    guard let services, let hops else { return nil }
    guard !areTooFar(hops) else { return Cause(.distance) }
    return Cause(.serviceError, host: host)
      .adding(.breaker, if: services.hasOpenBreaker(at: hops.map(\.caller)))
  }

  /// Finds why health checks have marked all of these servers as unhealthy.
  mutating func noServer(among servers: [NodeID], from checker: NodeID, _ inquiry: Inquiry)
    -> Cause
  {
    let present = servers.filter { world.hosts[$0.index].state != .left }
    guard !present.isEmpty else { return Cause(.noServer) }
    let server = present[Int(inquiry.turn % UInt64(present.count))]
    let obstacle = obstacle(from: checker, to: server, inquiry)
    // A long queue can cause a health check to fail, because the check waits in the same queue as
    // requests.
    if obstacle?.isBlocking != true, hasQueue(server), let cause = backlog(at: server) {
      return cause
    }
    let fault = obstacle?.fault ?? recentObstacle(from: checker, to: server)?.fault
    return Cause(.noServer, host: server, fault: fault)
  }

  // MARK: Faults on one hop

  /// Returns the worst fault that has affected a request on the hop from `sender` to `host`. If
  /// `isCoordinating` is true, slow-node faults are ignored, because a slow node still coordinates
  /// requests at full speed.
  mutating func obstacle(
    from sender: NodeID, to host: NodeID, _ inquiry: Inquiry, isCoordinating: Bool = false
  ) -> Cause? {
    let ignoresSlowness = isCoordinating && world.hosts[host.index].kind == .storage
    var found: [Cause] = []
    for fault in faults(since: inquiry.since) where fault.timeline.at.nanoseconds <= inquiry.until {
      guard let kind = fault.obstacle(from: sender, to: host), !kind.isStale else { continue }
      switch fault.effect {
      case .degraded where kind == .slow && ignoresSlowness: continue
      case .degraded where wasDown(host, at: inquiry.since): continue
      // Don't blame an ongoing data center outage if this host is up. A host can be restarted
      // before the outage ends.
      case .outage where fault.timeline.isActive && world.hosts[host.index].state == .up: continue
      default: found.append(Cause(kind, host: host, fault: fault.timeline.number))
      }
    }
    guard let partition = found.first(where: { $0.kind == .unreachable }) else {
      return found.first(where: \.isBlocking) ?? likeliest(of: found, inquiry)
    }
    // A partition adds nothing for a host that was already down.
    let crash = injected.activeFaults.first {
      $0.down?.contains(host) == true && $0.timeline.number < partition.fault!
    }
    return found.first { $0.fault == crash?.timeline.number } ?? partition
  }

  /// Whether the host has been down since before this time, so that its other faults no longer matter.
  private mutating func wasDown(_ host: NodeID, at time: Int64) -> Bool {
    injected.activeFaults.contains {
      $0.timeline.at.nanoseconds <= time && $0.down?.contains(host) == true
    } && world.hosts[host.index].state != .up
  }

  /// Picks one of several causes that could each have delayed a request, and a severe one if it can.
  mutating func likeliest(of causes: [Cause], _ inquiry: Inquiry) -> Cause? {
    guard causes.count > 1 else { return causes.first }
    return inquiry.pick(causes.filter { isSevere($0) }) ?? inquiry.pick(causes)
  }

  /// False for a slow host that has no queue, which adds little delay.
  mutating func isSevere(_ cause: Cause) -> Bool {
    guard cause.kind == .slow, let index = cause.host?.index else { return true }
    return world.hosts[index].slowFactor == 1 || !world.hosts[index].workers.waiting.isEmpty
  }

  /// Looks for an active or recently ended fault that affects requests from `sender` to `host`, and
  /// returns that fault as a cause.
  mutating func recentObstacle(from sender: NodeID, to host: NodeID) -> Cause? {
    let since = (world.now - Self.aftermath).nanoseconds
    let found = faults(since: since).compactMap { fault in
      fault.obstacle(from: sender, to: host).map {
        Cause($0, host: host, fault: fault.timeline.number)
      }
    }
    return found.first(where: \.isBlocking) ?? found.first { !$0.kind.isStale }
  }

  /// Finds what prevents `host` from serving `sender` promptly. The cause is either a fault or
  /// saturation of the host's workers.
  mutating func trouble(from sender: NodeID, to host: NodeID, _ inquiry: Inquiry) -> Cause? {
    let obstacle = obstacle(from: sender, to: host, inquiry)
    return obstacle?.isBlocking != true && isSaturated(host)
      ? overload(of: host, inquiry) : obstacle
  }

  /// Returns the faults and planned restarts that were active at any time after `since`, in
  /// nanoseconds. Those that are still active come first, then those that have ended. Both lists
  /// are ordered oldest first.
  mutating func faults(since: Int64) -> [ActiveFault] {
    func isRecent(_ fault: ActiveFault) -> Bool {
      fault.timeline.endedAt?.nanoseconds ?? .max >= since
    }
    var faults = injected.activeFaults
    if injected.endedFaults.last.map(isRecent) == true {
      faults += injected.endedFaults.reversed().prefix(while: isRecent)
        .sorted { $0.timeline.number < $1.timeline.number }
    }
    for restart in injected.restarts where isRecent(restart) { faults.append(restart) }
    return faults
  }
}

extension Simulation {
  /// The name of the key that has lately made up much of an overload.
  public var overloadingKey: String? { state.recentCauses.hotKey.map { world.keys.names[Int($0)] } }
}

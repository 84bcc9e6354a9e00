// Determines why the database failed to serve a request after the request had reached its
// coordinator.
extension Simulation.State {
  /// - Parameters:
  ///   - target: The server that the coordinator forwarded the request to, if known.
  ///   - reason: The failure that the coordinator reported. Without one, the result is nil unless
  ///     the request can't be served promptly.
  mutating func databaseCause(
    _ inquiry: Inquiry, at coordinator: NodeID, target: NodeID? = nil, reason: FailureReason? = nil
  ) -> Cause? {
    // Ignore faults that ended before the coordinator started waiting for replicas. The wait is at
    // most the coordinator's timeout, and is zero if the request was rejected because too few
    // replicas were available.
    let wait = reason == .notEnoughReplicas ? .zero : world.settings.storage.timeout
    var inquiry = inquiry
    inquiry.since = max(inquiry.since, (world.now - wait - Outcomes.slowAfter).nanoseconds)
    return world.hasGroups
      ? groupCause(inquiry, at: coordinator, target: target, reason: reason)
      : quorumCause(inquiry, at: coordinator, reason: reason)
  }

  /// Whether the request must wait for a node outside its coordinator's location.
  mutating func needsRemoteReplica(_ inquiry: Inquiry, at coordinator: NodeID) -> Bool {
    let location = world.hosts[coordinator.index].location
    if world.hasGroups, let leader = leader(for: inquiry, at: coordinator) {
      return world.hosts[leader.index].location != location
    }
    let replicas = groups.servers.replicaNodes(of: inquiry.key, world)
    let needed = world.hasGroups ? 1 : quorumSize(inquiry, at: coordinator)
    return replicas.count { world.hosts[$0.index].location == location } < needed
  }

  // MARK: Leaderless

  mutating func quorumSize(_ inquiry: Inquiry, at coordinator: NodeID) -> Int {
    let needed = world.requiredResponses(
      inquiry.kind == .read ? .read : .write, key: inquiry.key,
      location: Int(world.hosts[coordinator.index].location))
    return inquiry.kind == .read ? max(needed, world.settings.storage.writeBackQuorum ?? 0) : needed
  }

  private mutating func quorumCause(
    _ inquiry: Inquiry, at coordinator: NodeID, reason: FailureReason?
  )
    -> Cause?
  {
    var replicas = world.ringReplicas(of: inquiry.key)
    let level = world.settings.storage.level(inquiry.kind == .read ? .read : .write)
    let location = world.hosts[coordinator.index].location
    if level.isLocal { replicas.removeAll { world.hosts[$0.index].location != location } }
    let spare = replicas.count - quorumSize(inquiry, at: coordinator)
    let troubles = troubles(from: coordinator, to: replicas, inquiry)
    let missing = troubles.filter(\.isBlocking)
    let lacksLocation =
      level == .eachQuorum
      && !world.isAvailableOnRing(inquiry.kind, key: inquiry.key, location: Int(location))
    if missing.count > spare || lacksLocation {
      let unnoticed = missing.filter {
        world.members[coordinator.index]?.table.isAlive($0.host!) ?? false
      }
      // The coordinator may have noticed every absence by now, but the newest one last.
      let newestFault = missing.compactMap(\.fault).max()
      let newest = inquiry.pick(missing.filter { $0.fault == newestFault })
      // With a sloppy quorum, the coordinator uses a substitute for any replica that it knows is
      // unavailable, so such a replica can't have caused the failure. Blame a replica that the
      // coordinator still believes is alive.
      if world.settings.storage.quorum == .sloppy, reason != .notEnoughReplicas,
        !level.isLocationAware
      {
        return inquiry.pick(unnoticed) ?? hiddenTrouble(
          from: coordinator, to: world.storageNodes, inquiry) ?? (reason == nil ? nil : newest)
      }
      // A coordinator that settles for a partial quorum waits only for a replica whose absence it
      // hasn't noticed, and rejects a request only if it has no replica at all.
      let isPartial = world.settings.storage.partialQuorum && !lacksLocation
      if isPartial, missing.count < replicas.count {
        return inquiry.pick(unnoticed) ?? hiddenTrouble(from: coordinator, to: replicas, inquiry)
          ?? (reason == nil ? nil : newest)
      }
      let cause = noQuorum(missing, spare: spare, inquiry)
      return (isPartial || spare == replicas.count - 1) && !lacksLocation
        ? cause.with(.noReplica) : cause
    }
    if reason == .notEnoughReplicas {
      let working = replicas.filter { replica in !missing.contains { $0.host == replica } }
      return falseSuspicion(of: working, by: coordinator)
        ?? noQuorum(missing, spare: spare, inquiry)
    }
    // While a key moves, a write may also have to wait for the key's new replicas.
    let next = inquiry.kind == .write ? world.pendingReplicas(of: inquiry.key) : []
    let incoming = self.troubles(from: coordinator, to: next, inquiry)
    // A replica that is leaving no longer makes up for a missing one.
    let isMoving = inquiry.kind == .write && world.pendingPlacement != nil
    if let cause = inquiry.pick(incoming.filter(\.isBlocking))
      ?? (isMoving ? inquiry.pick(missing) : nil),
      !world.isAvailableOnRing(.write, key: inquiry.key, location: Int(location))
    {
      return cause.adding(.moving)
    }
    guard reason != nil || troubles.count > spare else { return nil }
    let delayed = likeliest(of: troubles.filter { !$0.isBlocking }, inquiry)
    if let delayed, troubles.count > spare { return delayed }
    // The other replicas were enough for a quorum, so their queues explain more than the faulty one.
    let queued = replicas.filter { replica in
      !troubles.contains { $0.host == replica }
        && world.hosts[replica.index].workers.waiting.count >= 3
    }
    if let host = inquiry.pick(queued) { return overload(of: host, inquiry) }
    if let delayed { return delayed }
    // The coordinator doesn't wait for a replica that it has declared dead.
    let table = world.members[coordinator.index]?.table
    if !missing.isEmpty, missing.allSatisfy({ table?.isNotDead($0.host!) == false }),
      let stall = stalledLink(
        from: coordinator, to: replicas.filter { table?.isNotDead($0) == true })
    {
      return stall
    }
    guard let absent = inquiry.pick(missing) else {
      return reason == nil ? nil : inquiry.pick(incoming)
    }
    let site = world.hosts[absent.host!.index].location
    let isForwarder =
      world.settings.storage.relaysWrites && inquiry.kind == .write && site != location
      && replicas.count { world.hosts[$0.index].location == site } > spare
    return absent.adding(.forwarder, if: isForwarder)
  }

  // MARK: Shared

  mutating func troubles(from sender: NodeID, to hosts: [NodeID], _ inquiry: Inquiry)
    -> [Cause]
  {
    hosts.compactMap { trouble(from: sender, to: $0, inquiry) }
  }

  /// Finds a host that a coordinator goes on using: a lossy or gray one, whose heartbeats arrive, or
  /// else one whose crash it has yet to detect.
  private mutating func hiddenTrouble(from sender: NodeID, to hosts: [NodeID], _ inquiry: Inquiry)
    -> Cause?
  {
    let troubles = troubles(from: sender, to: hosts, inquiry)
    let table = world.members[sender.index]?.table
    let undetected = troubles.filter {
      $0.kind == .unresponsive && table?.isNotDead($0.host!) == true
    }
    let hidden = troubles.filter {
      $0.kind == .packetLoss
        || $0.kind == .unresponsive && world.hosts[$0.host!.index].gray
          && world.hosts[$0.host!.index].isRunning
    }
    return inquiry.pick(hidden) ?? inquiry.pick(undetected)
  }

  /// Picks the fault to blame for a missing quorum. It prefers a fault whose removal would restore
  /// the quorum, and otherwise picks the fault that took out the most replicas. `spare` is the
  /// number of replicas that a quorum can afford to lose.
  func noQuorum(_ missing: [Cause], spare: Int, _ inquiry: Inquiry) -> Cause {
    let counts = missing.map { cause in missing.count { $0.fault == cause.fault } }
    let decisive = min(missing.count - spare, counts.max() ?? 0)
    let causes = zip(missing, counts).filter { $1 >= decisive }.map(\.0)
    return inquiry.pick(causes)?.with(.noQuorum) ?? Cause(.noQuorum)
  }

  /// Returns a `falseSuspicion` cause if `observer` has declared one of `nodes` dead, and nil
  /// otherwise. The caller passes only nodes that are in fact working.
  mutating func falseSuspicion(of nodes: [NodeID], by observer: NodeID) -> Cause? {
    guard let table = world.members[observer.index]?.table,
      let node = nodes.first(where: { !table.isNotDead($0) })
    else { return nil }
    return Cause(
      .falseSuspicion, host: node, fault: recentObstacle(from: observer, to: node)?.fault)
  }
}

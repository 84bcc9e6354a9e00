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

  // MARK: Replica groups

  /// Returns the leader to which the coordinator would send the request, or nil if the request
  /// doesn't need a leader.
  mutating func leader(for inquiry: Inquiry, at coordinator: NodeID) -> NodeID? {
    let group = world.shardGroup(of: inquiry.key)
    if let engine = groups.primaryReplica {
      let replication = world.settings.replication
      let readsAnywhere = replication.reads == .any && replication.failover != .cold
      if inquiry.kind == .read, readsAnywhere { return nil }
      if world.hosts[coordinator.index].kind == .storage {
        return engine.address(of: group, at: coordinator)
      }
    } else if inquiry.kind == .read, world.settings.readsAnyReplica {
      return nil
    }
    let leaderships = groups.servers.leaderships
    // A deposed leader can outlive its successor behind a partition, but no sender returns to it.
    let reached = leaderships.last {
      $0.group == group && $0.until == nil && !world.isBlocked(from: coordinator, to: $0.host)
    }
    return (reached ?? leaderships.last { $0.group == group })?.host
  }

  /// The group's new primary, if it has yet to replay the log that it had when it was promoted.
  private mutating func replayingPrimary(of group: GroupID) -> NodeID? {
    guard let engine = groups.primaryReplica else { return nil }
    let server = engine.leading(group, groups.servers)
    let node = engine.nodes[server]
    return node.role == .primary && !node.isReady && node.applied + 1 < node.promotedAt
      ? groups.servers[server].host : nil
  }

  /// Whether one of the servers that a sender reaches has a majority of its own. In a partial
  /// partition, a sender that reaches only n1 is served if n1 reaches n2.
  private mutating func hasMajority(
    among servers: [NodeID], besides missing: [Cause], _ inquiry: Inquiry
  ) -> Bool {
    servers.contains { server in
      !missing.contains { $0.host == server }
        && 2 * troubles(from: server, to: servers, inquiry).count(where: \.isBlocking)
          < servers.count
    }
  }

  private mutating func groupCause(
    _ inquiry: Inquiry, at coordinator: NodeID, target: NodeID?, reason: FailureReason?
  ) -> Cause? {
    let servers = groups.servers.hosts(ofGroup: world.shardGroup(of: inquiry.key))
    let needsMajority =
      world.settings.storage.engine == .raft
      && (inquiry.kind != .read || !world.settings.readsAnyReplica)
    let troubles = troubles(from: coordinator, to: servers, inquiry)
    let missing = troubles.filter(\.isBlocking)
    let leader = leader(for: inquiry, at: coordinator)
    let spare = needsMajority ? (servers.count - 1) / 2 : servers.count - 1
    if missing.count > spare,
      needsMajority ? !hasMajority(among: servers, besides: missing, inquiry) : leader == nil
    {
      return noQuorum(missing, spare: spare, inquiry).with(needsMajority ? .noQuorum : .noReplica)
    }
    if leader != nil, let successor = replayingPrimary(of: world.shardGroup(of: inquiry.key)),
      !missing.contains(where: { $0.host == successor })
    {
      return Cause(.noLeader, host: successor, fault: missing.first?.fault).adding(.replaying)
    }
    // Across a partition, a coordinator never learns who has replaced a dead leader. The crash then
    // adds nothing, because the request couldn't have reached the successor either.
    let current = groups.servers.leaderships.last {
      $0.group == world.shardGroup(of: inquiry.key)
    }
    if let leader, !world.hosts[leader.index].isRunning, let current, current.until == nil,
      let cause = missing.first(where: { $0.host == current.host && $0.kind == .unreachable })
    {
      return cause.with(.noLeader)
    }
    // First check the server that the request was actually sent to. That server may be a former
    // leader that has since been replaced.
    if let target, let cause = missing.first(where: { $0.host == target }) {
      let hasLed = leader != nil && groups.servers.leaderships.contains { $0.host == target }
      return needsMajority || hasLed || target == leader ? cause.with(.noLeader) : cause
    }
    // A coordinator that has missed the move of a shard forwards to a server outside the group.
    if let target, !servers.contains(target),
      let cause = obstacle(from: coordinator, to: target, inquiry), cause.isBlocking
    {
      return cause
    }
    guard let leader else {
      if needsMajority { return Cause(.noLeader) }
      if let target, let cause = troubles.first(where: { $0.host == target }) { return cause }
      guard reason == .notEnoughReplicas else {
        // A coordinator that has a replica serves the request itself.
        if servers.contains(coordinator) { return troubles.first { $0.host == coordinator } }
        // A coordinator that has no replica of its own forwards the request to a nearby one, even
        // if that replica has died and the coordinator has not detected it yet.
        let table = world.members[coordinator.index]?.table
        let usable = troubles.filter { !$0.isBlocking || table?.isNotDead($0.host!) ?? false }
        if troubles.count == servers.count {
          return inquiry.pick(usable.filter { isSevere($0) }) ?? inquiry.pick(missing)
            ?? inquiry.pick(usable)
        }
        let location = world.hosts[coordinator.index].location
        let unnoticed = usable.filter {
          $0.isBlocking && world.hosts[$0.host!.index].location == location
        }
        // A request that is overdue may have been forwarded before the detection.
        return inquiry.pick(unnoticed) ?? (reason == .timeout ? inquiry.pick(missing) : nil)
      }
      let working = servers.filter { server in !missing.contains { $0.host == server } }
      return falseSuspicion(of: working, by: coordinator)
        ?? Cause(
          .noReplica, host: target,
          fault: target.flatMap { recentObstacle(from: coordinator, to: $0) }?.fault)
    }
    let ownTrouble = trouble(from: coordinator, to: leader, inquiry)
    if let ownTrouble, ownTrouble.isBlocking { return ownTrouble.with(.noLeader) }
    if world.settings.replication.fullCoverage, reason == .notEnoughReplicas,
      let engine = groups.primaryReplica, let primaries = engine.voterState?.primaries
    {
      // Every shard refuses requests while another one has no primary.
      let hosts = primaries.map { groups.servers[$0].host }
      let absent = self.troubles(from: leader, to: hosts, inquiry).filter(\.isBlocking)
      let own = engine.nodes[primaries[world.shardGroup(of: inquiry.key)]]
      if let cause = inquiry.pick(absent) {
        return cause.with(.noLeader).adding(.coverage, if: own.isFenced)
      }
    }
    let followers = servers.filter { $0 != leader }
    let replication = replicationCause(inquiry, from: leader, to: followers)
    if let replication,
      [.noQuorum, .noLeader, .syncReplica, .tooFewInSync].contains(replication.kind)
    {
      return replication
    }
    let leadership = groups.servers.leaderships.last {
      $0.host == leader && $0.group == world.shardGroup(of: inquiry.key) && $0.until == nil
    }
    // Don't blame a slow host if the request was rejected immediately or was sent to a former
    // leader.
    let mayBeSlowness = leadership != nil && reason != .notEnoughReplicas
    let delays = [ownTrouble, replication].compactMap { $0 }.filter {
      $0.kind != .slow || mayBeSlowness
    }
    if let cause = delays.first(where: { isSevere($0) }) ?? delays.first { return cause }
    guard reason != nil else { return nil }
    if let move = groups.servers.moves.current,
      Int(world.sharded!.shardOfKey[Int(inquiry.key)]) == move.shard
    {
      return Cause(.shardMove, host: leader)
    }
    if target == nil, let cause = falseSuspicion(of: [leader], by: coordinator) { return cause }
    let isSteady = reason == .timeout && world.now - (leadership?.from ?? world.now) > .seconds(2)
    var fault = recentObstacle(from: coordinator, to: leader)?.fault
    // Also look for a fault on the link from the leader to each follower. Such a fault can make
    // requests fail in two ways. In Raft, a follower that misses heartbeats can depose the leader.
    // And with any engine, the affected follower may be a former leader to which some nodes still
    // send requests. A leader that has lasted has done without the followers that are down.
    // Of several such faults, the last to begin or end is the likeliest to have changed the leader.
    if fault == nil {
      let suspects = followers.filter {
        !isSteady || needsMajority && world.hosts[$0.index].isRunning
      }
      .compactMap { recentObstacle(from: leader, to: $0)?.fault }
      fault =
        faults(since: (world.now - Self.aftermath).nanoseconds).map(\.timeline)
        .filter { suspects.contains($0.number) }
        .max { $0.endedAt ?? $0.at < $1.endedAt ?? $1.at }?.number
    }
    // Lost heartbeats go on causing elections, long after another fault's have been decided.
    let lossy = self.troubles(from: leader, to: followers, inquiry).first { $0.kind == .packetLoss }
    let isBlocked = missing.contains { $0.fault == fault }
    if needsMajority, !isBlocked, let number = lossy?.fault { fault = number }
    // A coordinator that has just come back can have missed a failover or the move of a shard.
    if !isSteady, fault == nil { fault = recentObstacle(from: leader, to: coordinator)?.fault }
    let isPlanned = injected.pastActions.reversed().prefix { world.now - $0.at < .seconds(5) }
      .contains(where: \.action.handsOverLeadership)
    if isPlanned { return Cause(.noLeader) }
    return isSteady && fault == nil ? nil : Cause(.noLeader, fault: fault)
  }

  /// Returns the reason why a leader can't replicate the request to enough followers, or nil if
  /// none is found.
  private mutating func replicationCause(
    _ inquiry: Inquiry, from leader: NodeID, to followers: [NodeID]
  )
    -> Cause?
  {
    let troubles = troubles(from: leader, to: followers, inquiry)
    let missing = troubles.filter(\.isBlocking)
    let replication = world.settings.replication
    let isRaft = world.settings.storage.engine == .raft
    let voters = isRaft ? [] : outsideVoters()
    let group = world.shardGroup(of: inquiry.key)
    // A primary without its voters goes on serving until it is fenced.
    let term = groups.servers.leaderships.last { $0.host == leader && $0.group == group }
    let isServing = term.map { $0.fencedAt == nil && $0.until == nil } ?? false
    if !voters.isEmpty {
      let absent = self.troubles(from: leader, to: voters, inquiry).filter(\.isBlocking)
      if replication.fencing, replication.decider != .members, !isServing,
        absent.count * 2 >= voters.count
      {
        let cause = noQuorum(absent, spare: (voters.count - 1) / 2, inquiry)
        // If a replica has the votes, the group lacks only the failover that is due.
        let hasSuccessor =
          replication.failsOverByItself
          && groups.servers.leaderships.last { $0.group == group }?.host == leader
          && followers.contains { follower in
            world.hosts[follower.index].isRunning
              && 2 * self.troubles(from: follower, to: voters, inquiry).count(where: \.isBlocking)
                < voters.count
          }
        return hasSuccessor
          ? Cause(.noLeader, host: leader, fault: cause.fault).adding(cause.traits) : cause
      }
    } else if isRaft || replication.fencing && !(isServing && replication.mode == .async),
      missing.count * 2 > followers.count
    {
      return noQuorum(missing, spare: followers.count / 2, inquiry)
    }
    guard isRaft || inquiry.kind == .write else { return nil }
    let engine = groups.primaryReplica
    let needs = engine?.writeNeeds(of: group, groups.servers)
    let usable = followers.filter { needs?.excluded.contains($0) != true }
    let isRefused = engine?.lacksReplicas(group, groups.servers, world) == true
    if replication.mode == .sync,
      let delayed = engine?.delayedSyncReplica(of: group, groups.servers)
    {
      return Cause(.tooFewInSync, host: delayed)
    }
    let spare: Int
    switch replication.mode {
    case _ where isRaft: spare = followers.count / 2
    case .majority, .semiSync:
      guard let needs else { return nil }
      spare = usable.count - needs.count
      if spare < 0, !needs.excluded.isEmpty || missing.isEmpty {
        return Cause(.tooFewInSync, host: needs.excluded.first)
      }
    case .sync where !isRefused: spare = 0
    // Patroni lets a write wait for a standby, where others reject it.
    case .sync
    where world.settings.primaryReplicaOptions.waitsForInSync
      && missing.contains(where: { usable.contains($0.host!) }):
      spare = 0
    case .sync, .async:
      guard isRefused, !replication.hidesUnreplicatedWrites else { return nil }
      return inquiry.pick(missing)?.with(.tooFewInSync) ?? Cause(.tooFewInSync)
    }
    let awaited = engine?.awaitedPrimary(of: group, groups.servers, world)
    if let awaited, let cause = troubles.first(where: { $0.host == awaited }) {
      return cause.with(.syncReplica)
    }
    let ignored =
      replication.mode == .sync ? engine?.outOfSync(in: group, groups.servers) ?? [] : []
    let relevant = troubles.filter { usable.contains($0.host!) && !ignored.contains($0.host!) }
    let blocking = relevant.filter(\.isBlocking)
    guard relevant.count > spare else { return nil }
    return blocking.count > spare
      ? inquiry.pick(blocking)?.with(.syncReplica)
      : likeliest(of: relevant.filter { !$0.isBlocking }, inquiry)
  }

  /// The hosts that vote on a group's primary without being its replicas.
  private mutating func outsideVoters() -> [NodeID] {
    guard world.settings.replication.decider == .masters else { return world.voterHosts }
    return groups.primaryReplica?.voterState?.primaries.map { groups.servers[$0].host } ?? []
  }

  // MARK: Shared

  private mutating func troubles(from sender: NodeID, to hosts: [NodeID], _ inquiry: Inquiry)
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
  private func noQuorum(_ missing: [Cause], spare: Int, _ inquiry: Inquiry) -> Cause {
    let counts = missing.map { cause in missing.count { $0.fault == cause.fault } }
    let decisive = min(missing.count - spare, counts.max() ?? 0)
    let causes = zip(missing, counts).filter { $1 >= decisive }.map(\.0)
    return inquiry.pick(causes)?.with(.noQuorum) ?? Cause(.noQuorum)
  }

  /// Returns a `falseSuspicion` cause if `observer` has declared one of `nodes` dead, and nil
  /// otherwise. The caller passes only nodes that are in fact working.
  private mutating func falseSuspicion(of nodes: [NodeID], by observer: NodeID) -> Cause? {
    guard let table = world.members[observer.index]?.table,
      let node = nodes.first(where: { !table.isNotDead($0) })
    else { return nil }
    return Cause(
      .falseSuspicion, host: node, fault: recentObstacle(from: observer, to: node)?.fault)
  }
}

extension Action {
  /// Whether the action can make a leader or primary hand over to another on purpose.
  public var handsOverLeadership: Bool {
    switch self {
    case .promote, .transfer, .decommission, .remove, .resize: true
    default: false
    }
  }
}

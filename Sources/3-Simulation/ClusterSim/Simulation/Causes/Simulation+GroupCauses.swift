// Determines why a replica group, under Raft or a primary, failed to serve a request.
extension Simulation.State {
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

  /// A request to a replica group, and what keeps its coordinator from the group's servers.
  private struct GroupRequest {
    let inquiry: Inquiry
    let coordinator: NodeID
    let target: NodeID?
    let reason: FailureReason?
    let group: GroupID
    let servers: [NodeID]
    let needsMajority: Bool
    let troubles: [Cause]

    var missing: [Cause] { troubles.filter(\.isBlocking) }
  }

  mutating func groupCause(
    _ inquiry: Inquiry, at coordinator: NodeID, target: NodeID?, reason: FailureReason?
  ) -> Cause? {
    let group = world.shardGroup(of: inquiry.key)
    let servers = groups.servers.hosts(ofGroup: group)
    let request = GroupRequest(
      inquiry: inquiry, coordinator: coordinator, target: target, reason: reason, group: group,
      servers: servers,
      needsMajority: world.settings.storage.engine == .raft
        && (inquiry.kind != .read || !world.settings.readsAnyReplica),
      troubles: troubles(from: coordinator, to: servers, inquiry))
    let leader = leader(for: inquiry, at: coordinator)
    if let cause = lackOfServers(for: request, leader: leader) { return cause }
    if let leader, let cause = unfinishedFailover(for: request, leader: leader) { return cause }
    if let cause = absentTarget(of: request, leader: leader) { return cause }
    if let leader { return leaderCause(request, leader: leader) }
    return request.needsMajority ? Cause(.noLeader) : anyReplicaCause(request)
  }

  /// The coordinator reaches no majority, or no replica at all.
  private mutating func lackOfServers(for request: GroupRequest, leader: NodeID?) -> Cause? {
    let (servers, missing, needsMajority) = (
      request.servers, request.missing, request.needsMajority
    )
    let spare = needsMajority ? (servers.count - 1) / 2 : servers.count - 1
    guard missing.count > spare,
      needsMajority
        ? !hasMajority(among: servers, besides: missing, request.inquiry) : leader == nil
    else { return nil }
    return noQuorum(missing, spare: spare, request.inquiry)
      .with(needsMajority ? .noQuorum : .noReplica)
  }

  /// The group has a new leader, which isn't ready or which the coordinator can't reach.
  private mutating func unfinishedFailover(for request: GroupRequest, leader: NodeID) -> Cause? {
    let missing = request.missing
    if let successor = replayingPrimary(of: request.group),
      !missing.contains(where: { $0.host == successor })
    {
      return Cause(.noLeader, host: successor, fault: missing.first?.fault).adding(.replaying)
    }
    // Across a partition, a coordinator never learns who has replaced a dead leader. The crash then
    // adds nothing, because the request couldn't have reached the successor either.
    guard !world.hosts[leader.index].isRunning,
      let current = groups.servers.leaderships.last(where: { $0.group == request.group }),
      current.until == nil
    else { return nil }
    return missing.first { $0.host == current.host && $0.kind == .unreachable }?.with(.noLeader)
  }

  /// The server that the request was sent to can't answer. It may be a leader that has been replaced.
  private mutating func absentTarget(of request: GroupRequest, leader: NodeID?) -> Cause? {
    guard let target = request.target else { return nil }
    if let cause = request.missing.first(where: { $0.host == target }) {
      let hasLed = leader != nil && groups.servers.leaderships.contains { $0.host == target }
      return request.needsMajority || hasLed || target == leader ? cause.with(.noLeader) : cause
    }
    // A coordinator that has missed the move of a shard forwards to a server outside the group.
    guard !request.servers.contains(target),
      let cause = obstacle(from: request.coordinator, to: target, request.inquiry), cause.isBlocking
    else { return nil }
    return cause
  }

  /// Why a request failed that any replica could have served.
  private mutating func anyReplicaCause(_ request: GroupRequest) -> Cause? {
    let (inquiry, coordinator, target) = (request.inquiry, request.coordinator, request.target)
    let (servers, troubles, missing) = (request.servers, request.troubles, request.missing)
    if let target, let cause = troubles.first(where: { $0.host == target }) { return cause }
    if request.reason == .notEnoughReplicas {
      let working = servers.filter { server in !missing.contains { $0.host == server } }
      return falseSuspicion(of: working, by: coordinator)
        ?? Cause(
          .noReplica, host: target,
          fault: target.flatMap { recentObstacle(from: coordinator, to: $0) }?.fault)
    }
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
    return inquiry.pick(unnoticed) ?? (request.reason == .timeout ? inquiry.pick(missing) : nil)
  }

  /// Why a request failed that needs the leader.
  private mutating func leaderCause(_ request: GroupRequest, leader: NodeID) -> Cause? {
    let (inquiry, coordinator, reason) = (request.inquiry, request.coordinator, request.reason)
    let ownTrouble = trouble(from: coordinator, to: leader, inquiry)
    if let ownTrouble, ownTrouble.isBlocking { return ownTrouble.with(.noLeader) }
    if world.settings.replication.fullCoverage, reason == .notEnoughReplicas,
      let engine = groups.primaryReplica, let primaries = engine.voterState?.primaries
    {
      // Every shard refuses requests while another one has no primary.
      let hosts = primaries.map { groups.servers[$0].host }
      let absent = self.troubles(from: leader, to: hosts, inquiry).filter(\.isBlocking)
      let own = engine.nodes[primaries[request.group]]
      if let cause = inquiry.pick(absent) {
        return cause.with(.noLeader).adding(.coverage, if: own.isFenced)
      }
    }
    let followers = request.servers.filter { $0 != leader }
    let replication = replicationCause(inquiry, from: leader, to: followers)
    if let replication,
      [.noQuorum, .noLeader, .syncReplica, .tooFewInSync].contains(replication.kind)
    {
      return replication
    }
    let leadership = groups.servers.leaderships.last {
      $0.host == leader && $0.group == request.group && $0.until == nil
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
    if request.target == nil, let cause = falseSuspicion(of: [leader], by: coordinator) {
      return cause
    }
    let isSteady = reason == .timeout && world.now - (leadership?.from ?? world.now) > .seconds(2)
    return changeOfLeader(behind: request, leader: leader, isSteady: isSteady)
  }

  /// Nothing stands in the request's way now, so it has met an election or a handover.
  ///
  /// - Parameter isSteady: Whether it timed out under a leader that has lasted.
  private mutating func changeOfLeader(behind request: GroupRequest, leader: NodeID, isSteady: Bool)
    -> Cause?
  {
    let (coordinator, needsMajority) = (request.coordinator, request.needsMajority)
    let followers = request.servers.filter { $0 != leader }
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
    let lossy = troubles(from: leader, to: followers, request.inquiry).first {
      $0.kind == .packetLoss
    }
    let isBlocked = request.missing.contains { $0.fault == fault }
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

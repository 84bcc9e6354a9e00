/// A storage engine in which each replica group has a leader. The leader also controls the group's
/// membership.
protocol LeaderEngine: GroupEngine {
  /// If the server believes that it is the leader, returns its Raft term or, in primary-replica
  /// replication, its timeline number. Returns nil for a follower.
  func ledTerm(of server: Int) -> UInt32?
  /// Returns the running leader of a replica group, or nil if there is none. If several servers
  /// claim to lead, returns the one with the highest Raft term or timeline number.
  func leader(of group: GroupID, _ servers: inout GroupServers, _ world: inout World) -> Int?
  func members(knownTo leader: Int) -> KnownMembers
  /// Makes the leader start replicating its log to a new server. The new server is a learner, which
  /// cannot vote yet.
  mutating func addLearner(
    _ slot: Int, by leader: Int, _ servers: inout GroupServers, _ world: inout World)
  /// Whether a learner's log is close enough to the leader's that promoting it to voter won't stall
  /// the group.
  func hasCaughtUp(
    _ server: Int, with leader: Int, _ servers: inout GroupServers, _ world: inout World
  ) -> Bool
  /// Whether a non-voting server has loaded its snapshot and is now receiving log entries,
  /// regardless of its lag. With `promptly`, its replies must take less than a second.
  func isFollowing(
    _ server: Int, _ leader: Int, promptly: Bool, _ servers: inout GroupServers,
    _ world: inout World
  ) -> Bool
  mutating func change(
    to voters: SlotSet, by leader: Int, _ servers: inout GroupServers, _ world: inout World)
  mutating func handOver(
    from leader: Int, to successor: Int, _ servers: inout GroupServers, _ world: inout World)
  /// Whether the server may be given the leadership without an operator's order.
  func maySucceed(_ server: Int) -> Bool
  /// Whether the group has recorded another leader elsewhere than in its members' logs.
  func isDeposed(_ leader: Int, _ servers: GroupServers) -> Bool
  /// Called after a server has left its group.
  mutating func noteLeft(
    _ server: Int, leader: Int, _ servers: inout GroupServers, _ world: inout World)
  /// Returns how much of the leader's log a server has yet to apply, or nil if the server is still
  /// waiting for its snapshot.
  func lag(of server: Int, behind leader: Int, at now: Instant) -> (
    entries: Int, age: SimDuration?
  )?
}

/// A leader's view of its replica group's members.
struct KnownMembers {
  let voters: SlotSet
  let learners: SlotSet
  /// Whether the last membership change has been replicated to a majority.
  let areSettled: Bool
  /// Whether a majority has stored a log entry created by this leader. Until then, a membership
  /// change begun by an earlier leader may still take effect.
  let areFinal: Bool
  /// Whether the leader is transferring its leadership.
  let hasSuccessor: Bool
}

extension LeaderEngine {
  static var reusesSlots: Bool { true }

  func maySucceed(_ server: Int) -> Bool { true }
  func isDeposed(_ leader: Int, _ servers: GroupServers) -> Bool { false }

  /// Returns the leader that may change the replica group's membership, or nil if there is none.
  /// Only the leader with the newest term qualifies. Without fencing, a deposed primary may still
  /// act as leader, and its membership changes would be lost.
  private func latestLeader(
    of group: GroupID, _ servers: inout GroupServers, _ world: inout World
  ) -> Int? {
    guard let leader = leader(of: group, &servers, &world) else { return nil }
    let latest = servers.running(group, &world).compactMap { ledTerm(of: $0) }.max()
    return ledTerm(of: leader) == latest && !isDeposed(leader, servers) ? leader : nil
  }

  func refreshVoters(of group: GroupID, _ servers: inout GroupServers, _ world: inout World) {
    guard let leader = latestLeader(of: group, &servers, &world) else { return }
    let known = members(knownTo: leader)
    if known.areSettled, known.areFinal { servers.setVoters(known.voters, of: group) }
  }

  /// Starts the reconciliation again if the leader doesn't know a member. Without fencing, a server that
  /// was cut off while the member was added can win the next failover.
  func readmitForgottenMembers(
    of group: GroupID, _ servers: inout GroupServers, _ world: inout World
  ) {
    guard servers.reconciliation == nil, servers.memberChanges > 0,
      let leader = latestLeader(of: group, &servers, &world)
    else { return }
    let known = members(knownTo: leader)
    let isForgotten = servers.present(group).contains {
      servers[$0].counts && !known.voters.contains(servers[$0].slot)
    }
    if known.areSettled, isForgotten { servers.setLayout(servers.layout, clones: false, &world) }
  }

  /// The new server is first a learner. It is a full member once a majority has the log entry that
  /// makes it a voter.
  mutating func add(
    _ host: NodeID, to group: GroupID, _ servers: inout GroupServers, _ world: inout World
  ) -> Bool {
    guard let leader = latestLeader(of: group, &servers, &world),
      let newcomer = obtainServer(of: group, on: host, &servers, &world)
    else { return false }
    let backlog = lag(of: newcomer, behind: leader, at: world.now)
    servers.recordLag(of: newcomer, backlog: backlog, at: world.now)
    let known = members(knownTo: leader)
    guard known.areSettled else { return false }
    servers.setVoters(known.voters, of: group)
    if servers[newcomer].counts { return true }
    let slot = servers[newcomer].slot
    let isLearner = known.learners.contains(slot)
    var isReady = isLearner && hasCaughtUp(newcomer, with: leader, &servers, &world)
    if isLearner, !isReady {
      // Don't require the new server to catch up completely. A distant server always lags by at
      // least the entries that are in flight to it.
      let follows = isFollowing(newcomer, leader, promptly: false, &servers, &world)
      isReady =
        servers[newcomer].isOverdue(isFollowing: follows, at: world.now)
        || follows && backlog?.age.map { $0 < .milliseconds(500) } ?? false
    }
    // Promote the new server to voter once it has caught up. Also promote it if it has already
    // become the leader.
    if newcomer == leader || isReady && world.hosts[host.index].isRunning {
      change(to: known.voters.adding(slot), by: leader, &servers, &world)
    } else if !isLearner {
      addLearner(slot, by: leader, &servers, &world)
    }
    return false
  }

  mutating func remove(_ server: Int, _ servers: inout GroupServers, _ world: inout World) -> Bool {
    let group = servers[server].group
    guard let leader = latestLeader(of: group, &servers, &world) else { return false }
    let known = members(knownTo: leader)
    guard known.areSettled, known.areFinal, !known.hasSuccessor else { return false }
    servers.setVoters(known.voters, of: group)
    guard servers[server].counts || server == leader else {
      retire(server, &servers)
      noteLeft(server, leader: leader, &servers, &world)
      return true
    }
    let host = servers[leader].host
    let staying = servers.running(group, &world).filter {
      $0 != server && servers[$0].counts && world.reachable(host, servers[$0].host)
    }
    // Remove the server only if the leader can reach a majority of the voters that would remain.
    guard staying.count > (known.voters.count - 1) / 2 else { return false }
    let transfers =
      world.settings.storage.engine != .raft || world.settings.raft.transfersBeforeRemoval
    guard server == leader, transfers else {
      let voters = known.voters.removing(servers[server].slot)
      change(to: voters, by: leader, &servers, &world)
      return false
    }
    let candidates = staying.filter(servers.isWanted)
    if let successor = bestSuccessor(of: leader, among: candidates, &servers, &world) {
      handOver(from: leader, to: successor, &servers, &world)
    }
    return false
  }

  /// Starts transferring leadership away from a host, in every group that it leads, so that the
  /// host can restart. Returns false if no transfer could be started.
  mutating func stepDown(_ host: NodeID, _ servers: inout GroupServers, _ world: inout World)
    -> Bool
  {
    var isTransferring = false
    for server in servers.on(host) {
      let group = servers[server].group
      guard leader(of: group, &servers, &world) == server else { continue }
      let candidates = servers.running(group, &world).filter {
        $0 != server && servers[$0].counts && world.reachable(host, servers[$0].host)
      }
      guard let successor = bestSuccessor(of: server, among: candidates, &servers, &world)
      else { continue }
      isTransferring = true
      servers[server].hasSteppedDown = true
      if !members(knownTo: server).hasSuccessor {
        handOver(from: server, to: successor, &servers, &world)
      }
    }
    return isTransferring
  }

  /// Hands a resized host the leaderships from which it stepped down, so that its new size serves
  /// the requests that it was bought for. A successor of the same size keeps the role, which saves
  /// a failover. Returns false if there is nothing left to wait for.
  mutating func stepUp(_ host: NodeID, _ servers: inout GroupServers, _ world: inout World) -> Bool
  {
    guard world.hosts[host.index].state == .up, !world.settings.replication.failBack else {
      return false
    }
    var isWaiting = false
    for server in servers.on(host)
    where servers[server].hasSteppedDown && servers.isWanted(server) && maySucceed(server) {
      let group = servers[server].group
      guard let leader = latestLeader(of: group, &servers, &world) else {
        // Without a fault, the successor is still replaying its log or the role is on its way back.
        let isWhole = servers.present(group).map { servers[$0].host }.allSatisfy {
          world.hosts[$0.index].state == .up && world.reachable(host, $0)
        }
        isWaiting = isWaiting || isWhole
        continue
      }
      let other = world.hosts[servers[leader].host.index]
      let workers = other.lifecycle.plannedSize?.workers ?? other.workerCount
      guard leader != server, workers != world.hosts[host.index].workerCount,
        world.reachable(host, servers[leader].host)
      else { continue }
      isWaiting = true
      if !members(knownTo: leader).hasSuccessor,
        isFollowing(server, leader, promptly: true, &servers, &world)
      {
        handOver(from: leader, to: server, &servers, &world)
      }
    }
    return isWaiting
  }

  /// Hands leaderships over until the hosts of a location lead equally many groups, as they do in a
  /// new cluster. Called when a change of the members or a resize has ended. With
  /// `replication.fail_back`, the original primaries lead instead.
  mutating func balanceLeaders(_ servers: inout GroupServers, _ world: inout World) {
    guard !world.settings.replication.failBack else { return }
    let leaders = servers.groups.groupIDs.map { latestLeader(of: $0, &servers, &world) }
    let candidates = leaders.map { leader -> [NodeID] in
      guard let leader else { return [] }
      let host = servers[leader].host
      return servers.running(servers[leader].group, &world).filter {
        let other = servers[$0].host
        return servers[$0].counts && servers.isWanted($0) && world.reachable(host, other)
          && world.hosts[other.index].location == world.hosts[host.index].location
          && !world.hosts[other.index].lifecycle.isChanging
          && maySucceed($0) && canTakeOver($0, from: leader, &servers, &world)
      }.map { servers[$0].host }
    }
    let balance = LeaderBalance(
      leaders: leaders.map { $0.map { servers[$0].host } }, candidates: candidates)
    for (group, host) in balance.leaders.byGroup {
      guard let leader = leaders[group], let host, host != servers[leader].host else { continue }
      handOver(from: leader, to: servers.server(of: group, on: host)!, &servers, &world)
    }
  }

  /// Whether a server is so close behind the leader that it could serve soon after a handover.
  private func canTakeOver(
    _ server: Int, from leader: Int, _ servers: inout GroupServers, _ world: inout World
  ) -> Bool {
    isFollowing(server, leader, promptly: true, &servers, &world)
      && lag(of: server, behind: leader, at: world.now)?.age ?? .zero < .milliseconds(500)
  }

  /// Picks the server that should take over from the leader. The best one stays in the group, is in
  /// the leader's location, has caught up, and runs on a host that leads few other groups, in that
  /// order. The replication lag breaks ties.
  private func bestSuccessor(
    of leader: Int, among candidates: [Int], _ servers: inout GroupServers, _ world: inout World
  ) -> Int? {
    let location = world.hosts[servers[leader].host.index].location
    let candidates = candidates.filter(maySucceed)
    let ranks = candidates.map { other in
      let host = servers[other].host
      return (
        servers.isWanted(other) ? 0 : 1, world.hosts[host.index].location == location ? 0 : 1,
        canTakeOver(other, from: leader, &servers, &world) ? 0 : 1,
        servers.on(host).count { ledTerm(of: $0) != nil },
        lag(of: other, behind: leader, at: world.now)?.entries ?? .max
      )
    }
    return ranks.indices.min { ranks[$0] < ranks[$1] }.map { candidates[$0] }
  }
}

extension GroupServers {
  /// Marks the servers in `voters` as voters, and the group's other servers as non-voters.
  fileprivate mutating func setVoters(_ voters: SlotSet, of group: GroupID) {
    for server in present(group) {
      self[server].counts = voters.contains(self[server].slot)
    }
  }
}

// Adds and removes servers, and checks whether a replica group has recovered from a fault.
extension PrimaryReplicaEngine {
  /// Adds a non-voting server that has no data yet.
  mutating func initializeServer(_ server: Int, _ servers: inout GroupServers, _ world: inout World)
  {
    var log = ReplicationLog(
      timeline: .zero, voters: [], shards: servers.initialShards[servers[server].group])
    log.parents = nodes[0].disk.log.parents
    nodes.append(
      PrimaryReplicaNode(
        me: UInt8(servers[server].slot),
        disk: PrimaryReplicaNode.Disk(timeline: .zero, log: log, isBlank: true, primary: 0),
        options: world.settings.primaryReplicaOptions, now: world.clock(of: servers[server].host)))
    applyMemberProperties(in: servers[server].group, servers, world)
    arm(server, &servers, &world)
    servers.noteArrival(of: server, at: world.now)
  }

  /// Adds routing state for new hosts, which start out knowing the current primary of each replica
  /// group.
  mutating func addHosts(forHosts count: Int, _ servers: GroupServers) {
    for group in addresses.groupIDs {
      let leading = leading(group, servers)
      // Without a primary the address is a guess, which any announcement must be able to replace.
      let timeline = nodes[leading].role == .primary ? nodes[leading].disk.timeline : .zero
      let host = servers[leading].host.rawValue
      addresses[group] += repeatElement(
        Address(host: host, timeline: timeline, pendingTimeline: timeline),
        count: count - addresses[group].count)
    }
  }

  func leader(of group: GroupID, _ servers: inout GroupServers, _ world: inout World) -> Int? {
    servers.running(group, &world).filter {
      nodes[$0].serves(now: world.clock(of: servers[$0].host))
    }.max { nodes[$0].disk.timeline < nodes[$1].disk.timeline }
  }

  func members(knownTo leader: Int) -> KnownMembers {
    let node = nodes[leader]
    return KnownMembers(
      voters: node.voters, learners: node.learners, areSettled: node.membershipIsSettled,
      areFinal: node.membershipIsSettled, hasSuccessor: node.successor != nil)
  }

  /// Returns the slots that this server still refers to, and that therefore must not be reused. A
  /// slot is a server's index within its replica group. They include the server's peers, and any
  /// former primary whose log entries the server may still replay. It always includes slot 0, the
  /// original primary, which `replication.fail_back` may promote again.
  func slots(knownTo server: Int) -> SlotSet {
    let node = nodes[server]
    let current = node.disk.log.timeline(at: node.applied + 1)
    return node.disk.log.timelines.filter { $0.id >= current }
      .reduce(node.voters.union(node.learners).adding(0)) { $0.adding(Int($1.id.author)) }
  }

  mutating func addLearner(
    _ slot: Int, by leader: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    act(leader, &servers, &world) { node, now, effects in node.addLearner(slot, now: now, &effects)
    }
  }

  mutating func change(
    to voters: SlotSet, by leader: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    act(leader, &servers, &world) { node, now, effects in
      _ = node.change(voters: voters, now: now, &effects)
    }
  }

  /// Tells a new primary who has joined or left. A failover that can lose writes can lose such changes
  /// too, and the primary would then wait for a server that is gone, or never supply one that is new.
  mutating func correctVoters(
    of primary: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    let present = servers.present(servers[primary].group)
    let members = present.filter {
      nodes[primary].voters.contains(servers[$0].slot)
        || servers[$0].counts && !servers[$0].isJoining && servers.isWanted($0)
    }
    let voters = SlotSet(members.map { servers[$0].slot })
    guard voters != nodes[primary].voters, !voters.isEmpty else { return }
    act(primary, &servers, &world) { node, now, _ in node.correct(voters: voters, now: now) }
  }

  /// Hands the primary role to another server. The new primary's log has every acknowledged write
  /// before it takes over, so nothing is lost.
  mutating func handOver(
    from leader: Int, to successor: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    updateFailBack(servers, &world)
    let slot = servers[successor].slot
    act(leader, &servers, &world) { node, now, effects in node.handOver(to: slot, now, &effects) }
  }

  func maySucceed(_ server: Int) -> Bool {
    nodes[server].exceptions.allowsHandover(to: Int(nodes[server].me))
  }

  func isDeposed(_ leader: Int, _ servers: GroupServers) -> Bool {
    voterState.map { $0.primaries[servers[leader].group] != leader } == true
  }

  /// Suspends `replication.fail_back` in each group whose original primary is being resized or
  /// removed. Otherwise that server would get the role back as soon as it had handed it over.
  mutating func updateFailBack(_ servers: GroupServers, _ world: inout World) {
    guard world.settings.replication.failBack else { return }
    for members in servers.groups {
      let host = servers[members[0]].host
      let canLead =
        servers.isWanted(members[0]) && !world.hosts[host.index].lifecycle.isBeingResized
        && maySucceed(members[0])
      for server in members { nodes[server].options.failBack = canLead }
    }
  }

  mutating func noteLeft(
    _ server: Int, leader: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    reportLostEntries(of: servers[server].group, .failover, servers, &world)
    let slot = servers[server].slot
    act(leader, &servers, &world) { node, _, _ in node.removeLearner(slot) }
  }

  func lag(of server: Int, behind leader: Int, at now: Instant) -> (
    entries: Int, age: SimDuration?
  )? {
    let node = nodes[server]
    guard !node.disk.isBlank else { return nil }
    return node.lag(from: node.applied, behind: nodes[leader].disk.log, at: now)
  }

  func isFollowing(
    _ server: Int, _ leader: Int, promptly: Bool, _ servers: inout GroupServers,
    _ world: inout World
  ) -> Bool {
    !nodes[server].disk.isBlank
      && nodes[leader].isKeepingUp(
        servers[server].slot, promptly: promptly, now: world.clock(of: servers[leader].host))
  }

  /// Whether the server has received all the entries sent to it, and has at most one batch left to
  /// replay.
  func hasCaughtUp(
    _ server: Int, with leader: Int, _ servers: inout GroupServers, _ world: inout World
  ) -> Bool {
    let (node, leading) = (nodes[server], nodes[leader])
    return leading.hasReceived(
      servers[server].slot, now: world.clock(of: servers[leader].host))
      && node.applied + UInt64(node.options.batch) >= leading.released
  }

  func isSendingSnapshot(from server: Int, to slot: Int) -> Bool {
    nodes[server].role == .primary && nodes[server].progress[slot].isSendingSnapshot
  }

  mutating func snapshotEnded(from server: Int, to slot: Int) {
    nodes[server].progress[slot].isSendingSnapshot = false
  }

  // MARK: Recovery

  func marks(of group: GroupID, _ servers: inout GroupServers, _ world: inout World) -> [UInt64] {
    [nodes[leading(group, servers)].last]
  }

  func hasRecovered(
    _ group: GroupID, since marks: [UInt64], _ servers: inout GroupServers, _ world: inout World
  ) -> Bool {
    let leading = leading(group, servers)
    let (primary, node) = (servers[leading].host, nodes[leading])
    guard world.hosts[primary.index].state == .up else {
      return servers.running(group, &world).allSatisfy { !nodes[$0].disk.isBlank }
    }
    let mark = min(marks[0], node.last)
    guard node.role == .primary, node.isReady, node.applied >= mark else { return false }
    return servers.running(group, &world).allSatisfy { server in
      let other = nodes[server]
      return server == leading || node.exceptions.lag(of: servers[server].slot) > 0
        || world.network.isBlocked(primary, servers[server].host)
        || other.role == .replica && !other.disk.isBlank
          && other.disk.log.lastTimeline == node.disk.log.lastTimeline && other.applied >= mark
    }
  }
}

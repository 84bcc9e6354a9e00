/// The state of the voters, which are the hosts that vote on failovers. This state is used only if
/// `replication.decider` says that voters decide failovers, rather than a group's own replicas.
///
/// The nodes' heartbeats are real messages. The voters' agreement among themselves is not simulated:
/// twice a second, they act as one on the heartbeats that a majority of them has acknowledged.
package struct VoterState {
  /// For each replica group, the server that is the primary according to the failover voters.
  package var primaries: [Int] = []
  /// For each replica group, the servers that are known to have every synchronously acknowledged
  /// write.
  var inSync: [SlotSet] = []
  /// For each server, the last time at which it could reach a majority of the hosts that vote on
  /// failovers.
  package var lastContact: [Instant] = []
  /// For each server that has been a primary, the end of its log when the voters last heard from it.
  var reportedPositions: [Int: UInt64] = [:]
  var heartbeats = VoterHeartbeats()
  /// For each group whose master is silent, when the Sentinels noticed that.
  var noticedAt: [GroupID: Instant] = [:]
  /// For each such group in which a failover found no replica, when the Sentinels may try again.
  var retryAt: [GroupID: Instant] = [:]
  /// For each deposed primary that the others reach again, since when they have, and when last.
  var sightings: [Int: ClosedRange<Instant>] = [:]
  /// For each replica whose report to a silent primary is stuck: that primary, when the report times
  /// out, and when the replica's next heartbeat is due.
  var stuckReports: [Int: (primary: NodeID, until: Instant, next: Instant)] = [:]
}

// The methods below apply when dedicated voter hosts, such as Redis Sentinels, make decisions by
// majority vote. They handle failover, fencing and in-sync replica sets.
extension PrimaryReplicaEngine {
  /// Tells the failover voters, if there are any, about a new group. The group's first server is
  /// its primary.
  mutating func tellVoters(ofGroup members: [Int], _ settings: Settings.Replication) {
    guard voterState != nil else { return }
    let replicas = nodes[members[0]].acknowledgers.prefix(settings.maxInSync - 1)
    let inSync = SlotSet(replicas).adding(0)
    nodes[members[0]].syncSet = inSync
    voterState!.primaries.append(members[0])
    voterState!.inSync.append(inSync)
  }

  mutating func pollVoters(_ servers: inout GroupServers, _ world: inout World) {
    guard voterState != nil else { return }
    renewContacts(servers, &world)
    for group in servers.groups.groupIDs {
      followSuccessor(in: group, servers, world)
      let primary = voterState!.primaries[group]
      if isInContact(primary, servers, world), nodes[primary].role == .primary {
        voterState!.reportedPositions[primary] = nodes[primary].last
      }
      declareFailures(in: group, servers, &world)
      updateInSyncSet(of: group, &servers, &world)
      failOverIfDue(group, &servers, &world)
    }
    updateFencing(&servers, &world)
  }

  /// Tells the failover voters that a server was promoted to primary, whether by their own decision
  /// or by an operator.
  mutating func tellVoters(ofPromoted server: Int, in group: GroupID, at now: Instant) {
    guard let known = voterState?.lastContact.indices else { return }
    voterState!.primaries[group] = server
    voterState!.inSync[group] = nodes[server].syncSet.adding(slot(of: server))
    if known.contains(server) { voterState!.lastContact[server] = now }
  }

  /// A replica that an operator promoted while it was cut off may later yield to a primary with a
  /// newer timeline. The voters learn of that from it, and watch that primary instead.
  private mutating func followSuccessor(in group: GroupID, _ servers: GroupServers, _ world: World)
  {
    let recorded = voterState!.primaries[group]
    guard nodes[recorded].role == .replica, isInContact(recorded, servers, world),
      let source = nodes[recorded].source
    else { return }
    let successor = servers.groups[group][Int(source)]
    let newest = servers.present(group).map { nodes[$0].disk.timeline }.max()
    guard nodes[successor].disk.wasPrimary, nodes[successor].disk.timeline == newest else { return }
    tellVoters(ofPromoted: successor, in: group, at: world.now)
  }

  private func slot(of server: Int) -> Int { Int(nodes[server].me) }

  private func silence(of server: Int, at now: Instant) -> SimDuration {
    now - voterState!.lastContact[server]
  }

  /// Whether a replica ignores other servers, because its fetch from the primary in the slot `source`
  /// has neither failed nor timed out yet.
  func waitsForSilentPrimary(
    _ server: Int, _ source: UInt8, _ servers: GroupServers, _ world: World
  ) -> Bool {
    let settings = world.settings.replication
    let primary = servers.groups[servers[server].group][Int(source)]
    guard voterState?.lastContact.indices.contains(primary) == true,
      !hasClosedConnections(servers[primary].host, world),
      silence(of: primary, at: world.now) >= settings.lease
    else { return false }
    let waited = world.clock(of: servers[server].host) - nodes[server].lastContact
    return (0..<settings.fetchTimeout.nanoseconds).contains(waited)
  }

  /// The interval of the heartbeats that also carry a member's progress. It is MongoDB's default.
  private static let progressHeartbeat = SimDuration.seconds(2)

  mutating func noteStuckReport(
    of server: Int, to source: UInt8, _ servers: GroupServers, _ world: World
  ) {
    let waited = world.clock(of: servers[server].host) - nodes[server].lastContact
    let left = world.settings.replication.reportTimeout.nanoseconds - waited
    guard left > 0 else { return }
    let primary = servers.host(at: source, of: servers[server].group)
    voterState!.stuckReports[server] = (
      primary, Instant(nanoseconds: world.now.nanoseconds + left), world.now
    )
  }

  /// Whether a replica's acknowledgment is left to a later one, which covers the same entries.
  mutating func withholdsReport(of server: Int, _ host: NodeID, _ world: inout World) -> Bool {
    guard let stuck = voterState?.stuckReports[server] else { return false }
    let isSilent =
      world.hosts[stuck.primary.index].state != .up || !world.reachable(host, stuck.primary)
    guard world.now < stuck.until, isSilent, !hasClosedConnections(stuck.primary, world) else {
      voterState!.stuckReports[server] = nil
      return false
    }
    guard world.now >= stuck.next else { return true }
    voterState!.stuckReports[server]!.next = world.now + Self.progressHeartbeat
    return false
  }

  /// Whether the host has told its peers that its process is gone. One without power can't.
  private func hasClosedConnections(_ host: NodeID, _ world: World) -> Bool {
    ![.up, .frozen].contains(world.hosts[host.index].state) && !world.hosts[host.index].isPoweredOff
  }

  /// The silent former primary from which a replica of the group is still trying to fetch the log.
  func awaitedPrimary(of group: GroupID, _ servers: GroupServers, _ world: World) -> NodeID? {
    for server in servers.present(group) {
      guard let source = nodes[server].source,
        waitsForSilentPrimary(server, source, servers, world)
      else { continue }
      return servers.host(at: source, of: group)
    }
    return nil
  }

  /// The hosts for which a synchronous write doesn't wait, because they are not in the in-sync set.
  /// It is empty while the set is too small, since writes then need one of them to return.
  func outOfSync(in group: GroupID, _ servers: GroupServers) -> [NodeID] {
    let node = nodes[leading(group, servers)]
    guard node.hasEnoughInSync else { return [] }
    return servers.present(group).filter { !node.syncSet.contains(slot(of: $0)) }.map {
      servers[$0].host
    }
  }

  package func voters(of group: GroupID, _ servers: GroupServers, _ world: World) -> [NodeID] {
    switch world.settings.replication.decider {
    case .masters: return voterState!.primaries.map { servers[$0].host }
    case .members:
      let members = servers.hosts(ofGroup: group)
      let voting = members.filter { world.configuration.properties(of: $0, inGroup: group).votes }
      return (voting.isEmpty ? members : voting) + world.voterHosts
    case .replicas, .nobody, .leaseStore, .sentinels, .controllers:
      return world.voterHosts.isEmpty
        ? world.storageNodes.filter { world.isMember($0) && world.configuration.votes($0) }
        : world.voterHosts
    }
  }

  /// Takes note of the heartbeats that were acknowledged since the last poll, and sends the next.
  private mutating func renewContacts(_ servers: GroupServers, _ world: inout World) {
    while voterState!.lastContact.count < nodes.count { voterState!.lastContact.append(world.now) }
    var votersOfNode = Array(repeating: NodeSet(), count: world.hosts.count)
    for group in servers.groups.groupIDs {
      let voters = voters(of: group, servers, world)
      for server in servers.present(group) {
        let host = servers[server].host
        votersOfNode[host.index].formUnion(NodeSet(voters))
        // A primary that lost data must not keep its lease.
        guard server != voterState!.primaries[group] || !hasLostData(server, in: group, world)
        else { continue }
        voterState!.lastContact[server] = max(
          voterState!.lastContact[server],
          voterState!.heartbeats.lastContact(of: host, withMajorityOf: voters))
      }
    }
    voterState!.heartbeats.send(to: votersOfNode, &world)
  }

  /// Whether the voters can tell that a primary has lost its disk, or enough of its log to leave the
  /// in-sync set.
  func hasLostData(_ primary: Int, in group: GroupID, _ world: World) -> Bool {
    nodes[primary].disk.isBlank && !world.settings.replication.keepsEmptyPrimary
      || world.settings.replication.tracksInSyncSet
        && !voterState!.inSync[group].contains(slot(of: primary))
  }

  /// Removes a server whose log lost its end from the in-sync set, unless it is the last member.
  mutating func tellVoters(ofTruncated server: Int, in group: GroupID) {
    guard let inSync = voterState?.inSync[group], inSync != [slot(of: server)] else { return }
    voterState!.inSync[group].remove(slot(of: server))
  }

  /// Whether a server is running and the voters have heard from it since their last poll.
  private func isInContact(_ server: Int, _ servers: GroupServers, _ world: World) -> Bool {
    silence(of: server, at: world.now) == .zero
      && world.hosts[servers[server].host.index].state == .up
  }

  /// Records which servers have just been silent for a whole lease. Only a majority of the voters
  /// can tell, and there is one if it is in contact with some other server.
  private func declareFailures(in group: GroupID, _ servers: GroupServers, _ world: inout World) {
    let present = servers.present(group)
    let (lease, now) = (world.settings.replication.lease, world.now)
    let failed = present.filter {
      (lease..<lease + Metrics.samplePeriod).contains(silence(of: $0, at: now))
    }
    guard !failed.isEmpty else { return }
    let witnesses = world.settings.replication.decider == .members ? present : Array(nodes.indices)
    guard witnesses.contains(where: { isInContact($0, servers, world) }) else { return }
    for server in failed { world.declareFailed(servers[server].host) }
  }

  /// Updates the set of in-sync replicas by removing unresponsive replicas and adding those that
  /// have caught up. The hosts that vote on failovers store the set, so the primary can change the
  /// set only while those hosts are reachable.
  private mutating func updateInSyncSet(
    of group: GroupID, _ servers: inout GroupServers, _ world: inout World
  ) {
    let (settings, now) = (world.settings.replication, world.now)
    let primary = voterState!.primaries[group]
    let node = nodes[primary]
    guard settings.tracksInSyncSet, node.role == .primary, isInContact(primary, servers, world)
    else { return }
    let clock = world.clock(of: servers[primary].host)
    var (kept, joining, complete) = ([Int](), [Int](), SlotSet([slot(of: primary)]))
    for server in servers.present(group) where server != primary && servers[server].counts {
      guard silence(of: server, at: now) < settings.lease else { continue }
      let slot = servers[server].slot
      guard !node.exceptions.neverAcknowledging.contains(slot) else { continue }
      // With a lease store, a killed replica leaves the in-sync set after `inSyncTimeout`, but an
      // unresponsive one leaves after `lease`. This models Patroni (a PostgreSQL failover manager),
      // which notices a closed connection at its next check but an unresponsive one only after a
      // timeout.
      let isKilled = world.hosts[servers[server].host.index].state == .killed
      let limit =
        settings.decider == .leaseStore && !isKilled ? settings.lease : settings.inSyncTimeout
      if !node.syncSet.contains(slot) {
        // A replica may return with any lag that would let it stay.
        let isInTime = node.progress[slot].ackedAt > clock - limit.nanoseconds
        if isInTime, node.isKeepingUp(slot, promptly: false, now: clock) { joining.append(slot) }
      } else if clock - max(node.progress[slot].ackedAt, node.ledSince) < limit.nanoseconds {
        kept.append(slot)
      } else {
        world.declareFailed(servers[server].host)
      }
      if !node.options.commitsAtInSyncSet
        || min(node.progress[slot].match, nodes[server].last) >= node.commit
      {
        complete.insert(slot)
      }
    }
    let slots = SlotSet((kept + joining).prefix(settings.maxInSync - 1)).adding(slot(of: primary))
    // New writes wait for a replica as soon as it joins the in-sync set. But the voters may promote
    // that replica only once it also has all earlier writes.
    voterState!.inSync[group] = slots.intersection(voterState!.inSync[group].union(complete))
    guard slots != node.syncSet else { return }
    let names = servers.present(group).filter { slots.contains(slot(of: $0)) }
      .map { world.name(servers[$0].host) }
    world.note(inGroup: group, "the in-sync set is \(names.joined(separator: " "))")
    act(primary, &servers, &world) { node, now, effects in
      node.syncSet = slots
      node.advance(now, &effects)
    }
    world.topologyChanged()
  }

  private mutating func failOverIfDue(
    _ group: GroupID, _ servers: inout GroupServers, _ world: inout World
  ) {
    let (settings, now) = (world.settings.replication, world.now)
    let primary = voterState!.primaries[group]
    let (host, isBlank) = (servers[primary].host, nodes[primary].disk.isBlank)
    let present = servers.present(group)
    let hasData = present.contains { !nodes[$0].disk.isBlank }
    // If a primary restarts before a failover replaces it, it remains the primary.
    if world.hosts[host.index].state == .up, nodes[primary].role == .replica,
      !hasLostData(primary, in: group, world) || !hasData,
      let resumesAt = nodes[primary].resumesAt, resumesAt <= world.clock(of: host),
      isBlank || !settings.fencing || silence(of: primary, at: now) == .zero
    {
      if isBlank, hasData {
        world.note(
          inGroup: group, "\(world.name(host)) is back without data, and its replicas will copy it")
      }
      promoteByVote(primary, syncSet: voterState!.inSync[group], &servers, &world)
      return
    }
    let silence = silence(of: primary, at: now)
    if silence < settings.lease {
      (electionBegan[group], voterState!.noticedAt[group], voterState!.retryAt[group]) = (
        nil, nil, nil
      )
    }
    guard settings.failover != .manual, silence >= settings.lease,
      settings.decider != .sentinels || sentinelsMayTry(group, servers, &world)
    else { return }
    let reachable = present.filter {
      servers[$0].counts && !nodes[$0].disk.isBlank && isInContact($0, servers, world)
    }
    let inSync = reachable.filter { voterState!.inSync[group].contains(slot(of: $0)) }
    let isUnclean = inSync.isEmpty && settings.uncleanElection
    let candidates = (settings.tracksInSyncSet && !isUnclean ? inSync : reachable).filter {
      isEligible($0, servers, world)
    }
    // Kafka's controllers don't compare logs. They take the first candidate in assignment order.
    let best =
      settings.decider == .controllers
      ? candidates.min { servers[$0].slot < servers[$1].slot }
      : candidates.max { nodes[$0].logStatus.isBefore(nodes[$1].logStatus) }
    guard let best, seesEveryMajorityWrite(best, present, servers, world) else { return }
    if electionBegan[group] == nil {
      electionBegan[group] = now
      world.note(inGroup: group, "the voters declare \(world.name(host)) failed")
    }
    guard silence >= settings.lease + settings.electionTimeout else { return }
    promoteByVote(best, syncSet: SlotSet(inSync.map(slot(of:))), &servers, &world)
  }

  /// Whether the voters can compare enough logs that one of them has each write that a majority
  /// acknowledged. Only a fenced failover in majority mode waits for that.
  private func seesEveryMajorityWrite(
    _ candidate: Int, _ present: [Int], _ servers: GroupServers, _ world: World
  ) -> Bool {
    let (settings, node) = (world.settings.replication, nodes[candidate])
    guard settings.mode == .majority, settings.fencing else { return true }
    // The candidate may have missed a change of members, and with it a majority that excludes it.
    let primary = nodes[voterState!.primaries[servers[candidate].group]]
    return [node, primary].allSatisfy { view in
      let seen = present.filter {
        view.electors.contains(slot(of: $0)) && isInContact($0, servers, world)
      }
      return seen.count + view.majorityWriteSize > view.electors.count
        && !seen.contains {
          node.wouldDiscardWrites(promoting: node.logStatus, over: nodes[$0].logStatus)
        }
    }
  }

  private mutating func promoteByVote(
    _ server: Int, syncSet: SlotSet, _ servers: inout GroupServers, _ world: inout World
  ) {
    let newest = servers.groups[servers[server].group].map { nodes[$0].disk.timeline }.max()!
    let (timeline, slots) = (
      newest.next(by: nodes[server].me), syncSet.adding(slot(of: server))
    )
    act(server, &servers, &world) { node, now, effects in
      node.becomePrimary(timeline, with: slots, now, &effects)
    }
  }

  /// Fences each primary that can no longer reach a majority of the failover voters. With
  /// `replication.full_coverage`, every server stops serving while any replica group has no
  /// primary.
  private mutating func updateFencing(_ servers: inout GroupServers, _ world: inout World) {
    let (settings, now) = (world.settings.replication, world.now)
    let lacksCoverage =
      settings.fullCoverage
      && voterState!.primaries.contains { silence(of: $0, at: now) >= settings.lease }
    for server in servers.indices where world.hosts[servers[server].host.index].state == .up {
      guard !servers[server].isRetired else { continue }
      let isPrimary = nodes[server].role == .primary
      // Neither a longer timeout nor an answer of the voters brings back a primary that they replaced.
      let staysDown =
        isPrimary && nodes[server].isFenced && settings.failsOverByItself
        && voterState!.primaries[servers[server].group] != server
      let isFenced =
        lacksCoverage
        || (isPrimary || settings.decider == .masters) && settings.fencing
          && (staysDown || silence(of: server, at: now) >= settings.stepDown)
      if settings.decider == .leaseStore {
        world.hosts[servers[server].host.index].refusesClients =
          isFenced && isPrimary && hasSilentStandby(server, servers, &world)
      }
      guard isFenced != nodes[server].isFenced else { continue }
      nodes[server].isFenced = isFenced
      guard isPrimary else { continue }
      if isFenced { servers.interruptPending(of: server, &world) }
      let reason =
        lacksCoverage ? "a shard has no primary" : "it can't reach a majority of the voters"
      let name = world.name(servers[server].host)
      world.note(.storage, isFenced ? "\(name) stops serving: \(reason)" : "\(name) serves again")
      primaryChanges += 1
      world.topologyChanged()
    }
  }

  /// Patroni demotes a primary by restarting it. The shutdown waits until each connected standby has
  /// the whole log or has met `wal_sender_timeout` of 60s, and PostgreSQL
  /// accepts no connections meanwhile.
  private func hasSilentStandby(_ server: Int, _ servers: GroupServers, _ world: inout World)
    -> Bool
  {
    let now = world.clock(of: servers[server].host)
    return nodes[server].others.contains { slot in
      let standby = world.hosts[servers.host(at: UInt8(slot), of: servers[server].group).index]
      let heardAt = nodes[server].progress[slot].heardAt
      return (standby.state != .killed || standby.isPoweredOff) && heardAt != .min
        && (1_000_000_000..<60_000_000_000).contains(now - heardAt)
    }
  }
}

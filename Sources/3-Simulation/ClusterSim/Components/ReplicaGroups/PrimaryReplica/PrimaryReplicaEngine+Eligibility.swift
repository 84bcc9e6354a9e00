extension Settings.Replication {
  /// Whether a primary that restarts without data before a failover stays the primary, so that its
  /// replicas copy its empty data set. Sentinels check only that a master answers.
  public var keepsEmptyPrimary: Bool {
    decider == .sentinels || decider == .masters && trustsEmptyPrimary
  }
}

// Applies the members' properties, and the rules that bar a replica from promotion.
extension PrimaryReplicaEngine {
  /// Tells every server of a group which of its members are not ordinary.
  mutating func applyMemberProperties(in group: GroupID, _ servers: GroupServers, _ world: World) {
    var exceptions = MemberExceptions()
    for (slot, server) in servers.groups[group].enumerated() {
      let host = servers[server].host
      let properties = world.configuration.properties(of: host, inGroup: group)
      let member = ReplicationTerms.Member(host, properties, world.settings)
      if !member.votes { exceptions.nonVoting.insert(slot) }
      if !member.isPromotable { exceptions.neverPromoted.insert(slot) }
      if !member.acknowledges { exceptions.neverAcknowledging.insert(slot) }
      if properties.replayLag > .zero {
        exceptions.replayLags[slot] = properties.replayLag.nanoseconds
      }
      if member.lags {
        exceptions.lags += repeatElement(0, count: slot - exceptions.lags.count)
        exceptions.lags.append(properties.lag.nanoseconds)
      }
    }
    for server in servers.groups[group] where server < nodes.count {
      nodes[server].exceptions = exceptions
    }
  }

  /// Whether an automatic failover may choose this replica.
  func isEligible(_ server: Int, _ servers: GroupServers, _ world: World) -> Bool {
    let (node, settings) = (nodes[server], world.settings.replication)
    guard !node.exceptions.neverPromoted.contains(servers[server].slot) else { return false }
    guard let voterState, server != voterState.primaries[servers[server].group] else { return true }
    if settings.decider == .leaseStore, settings.maxLag > 0 {
      let reported = voterState.reportedPositions[voterState.primaries[servers[server].group]] ?? 0
      let missing = Int(reported) - Int(node.last)
      return missing * world.settings.workload.valueSize <= settings.maxLag
    }
    if settings.decider == .sentinels, node.source != nil,
      let noticed = voterState.noticedAt[servers[server].group]
    {
      // Sentinels refuse a replica that had been without its master for ten timeouts when they noticed.
      let silence = world.clock(of: servers[server].host) - node.lastContact
      return silence - (world.now - noticed).nanoseconds <= 10 * settings.lease.nanoseconds
    }
    guard settings.decider == .masters else { return true }
    // The lease is a node timeout plus the mean wait for a ping, which is a quarter of one.
    let usual = SimDuration.seconds(11 * settings.lease.seconds / 1.25 + 10)
    let validity = settings.replicaValidity > .zero ? settings.replicaValidity : usual
    // A replica that hasn't heard from its primary since it started can't tell how old its data is.
    let waited = world.clock(of: servers[server].host) - node.lastContact
    return node.source != nil && waited <= validity.nanoseconds
  }

  /// Whether a primary ignores the reply of a replica whose log has diverged from its own. That replica
  /// keeps running with its old data, never joins the in-sync set, and may still be promoted.
  mutating func refuses(
    _ reply: PrimaryReplicaMessage, at server: Int, _ servers: GroupServers, _ world: inout World
  ) -> Bool {
    let slot = Int(reply.from)
    guard !world.settings.replication.rejoinsDiverged,
      world.settings.replication.decider == .leaseStore, nodes[server].role == .primary,
      reply.timeline == nodes[server].disk.timeline, !reply.isBlank,
      reply.sentAt >= nodes[server].progress[slot].restoredAt,
      !nodes[server].disk.log.contains(reply.positionTimeline, reply.position)
    else { return false }
    if !nodes[server].progress[slot].wasRefused {
      nodes[server].progress[slot].wasRefused = true
      let name = world.name(servers.host(at: reply.from, of: servers[server].group))
      world.note(.storage, "\(name) has diverged, and won't follow the primary until it is wiped")
    }
    return true
  }

  /// How many replicas a majority or semi-synchronous write waits for, and the hosts that can't be
  /// among them because of their properties.
  func writeNeeds(of group: GroupID, _ servers: GroupServers) -> (count: Int, excluded: [NodeID]) {
    let node = nodes[leading(group, servers)]
    let isMajority = node.options.mode == .majority
    let excluded = servers.present(group).map { servers[$0] }.filter {
      $0.slot != Int(node.me)
        && (node.exceptions.neverAcknowledging.contains($0.slot)
          || node.exceptions.lag(of: $0.slot) > 0
          || isMajority && node.exceptions.nonVoting.contains($0.slot))
    }
    let semiSyncSize = node.waitsForReplicas ? node.semiSyncSize : 0
    return (isMajority ? node.majorityWriteSize - 1 : semiSyncSize, excluded.map(\.host))
  }

  /// A replica that synchronous writes wait for, although it lags on purpose.
  func delayedSyncReplica(of group: GroupID, _ servers: GroupServers) -> NodeID? {
    let node = nodes[leading(group, servers)]
    return node.syncSet.intersection(node.acknowledgers).first { node.exceptions.lag(of: $0) > 0 }
      .map { servers.host(at: UInt8($0), of: group) }
  }

  /// Whether a group's primary rejects writes, or hides them from readers, because too few replicas
  /// are in sync or responding.
  func lacksReplicas(_ group: GroupID, _ servers: GroupServers, _ world: World) -> Bool {
    let server = leading(group, servers)
    let node = nodes[server]
    return node.role == .primary
      && (node.options.commitsAtInSyncSet && !node.hasEnoughInSync
        || !node.hasEnoughResponding(now: world.clock(of: servers[server].host)))
  }
}

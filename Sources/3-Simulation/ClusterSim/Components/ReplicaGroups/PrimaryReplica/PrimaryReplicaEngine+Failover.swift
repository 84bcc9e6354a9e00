import Formatting

// Handles what follows a promotion: announcements, redirected requests and failover metrics.
extension PrimaryReplicaEngine {
  /// The interval in nanoseconds at which a new primary is announced to every node. The
  /// announcement repeats because a partition may drop it.
  private static var announcePeriod: Int64 { 1_000_000_000 }

  mutating func promoted(_ server: Int, _ servers: inout GroupServers, _ world: inout World) {
    let group = servers[server].group
    let host = servers[server].host
    let timeline = nodes[server].disk.timeline
    let from = lastPrimary(of: group, servers)
    promotions += 1
    if failovers.count == Self.maxFailovers {
      failovers.removeFirst()
    }
    let missing = world.ledger.countMissing(from: nodes[server].disk.log, inGroup: group)
    failovers.append(
      Failover(
        group: group, from: from, to: host, timeline: timeline.number,
        detectedAt: electionBegan[group], promotedAt: world.now, missing: missing)
    )
    reportContinuation(of: group, servers, &world)
    electionBegan[group] = nil
    tellVoters(ofPromoted: server, in: group, at: world.now)
    let event = from == host ? "resumes its role" : "is promoted"
    world.note(
      inGroup: group,
      "\(world.name(host)) \(event)"
        + (missing > 0 ? "; its log is missing \(counted(missing, "acknowledged write"))" : ""))
    correctVoters(of: server, &servers, &world)
    correctShards(of: server, &servers, &world)
    world.topologyChanged()
  }

  /// Returns the most recently promoted primary, or the group's first server if there has been no
  /// promotion.
  private func lastPrimary(of group: GroupID, _ servers: GroupServers) -> NodeID {
    failovers.last { $0.group == group }?.to
      ?? servers[servers.groups[group][0]].host
  }

  mutating func ready(_ server: Int, _ servers: inout GroupServers, _ world: inout World) {
    // With `replication.fail_back`, the server may have handed the role over in the same step. It must
    // not announce its successor's timeline as its own.
    guard nodes[server].role == .primary else { return }
    let group = servers[server].group
    let host = servers[server].host
    primaryChanges += 1
    servers.beginLeadership(
      of: server, term: nodes[server].disk.timeline.number, at: world.now)
    if let index = failover(of: server, servers) { failovers[index].readyAt = world.now }
    world.note(inGroup: group, "\(world.name(host)) accepts requests")
    announce(server, &servers, &world)
    world.topologyChanged()
  }

  private func failover(of server: Int, _ servers: GroupServers) -> Int? {
    let group = servers[server].group
    let timeline = nodes[server].disk.timeline.number
    let host = servers[server].host
    return failovers.lastIndex {
      $0.group == group && $0.timeline == timeline && $0.to == host
    }
  }

  private mutating func announce(_ server: Int, _ servers: inout GroupServers, _ world: inout World)
  {
    let host = servers[server].host
    let timeline = nodes[server].disk.timeline
    // Drivers ask the Sentinels for the master.
    let sentinels = world.routesDirectly ? world.sentinels : []
    for node in world.storageNodes + sentinels where world.hosts[node.index].state != .left {
      world.send(
        Message(
          kind: .logAnnounce, from: host.rawValue, to: node.rawValue
        ) { ($0.timeline, $0.logGroup) = (timeline, servers[server].group) })
    }
    let value = UInt64(server) << 32 | UInt64(timeline.bits)
    world.setTimer(host, .logAnnounce, value: value, after: Self.announcePeriod)
  }

  mutating func announceDue(_ event: Event, _ servers: inout GroupServers, _ world: inout World) {
    let server = Int(event.b >> 32)
    guard world.hosts[Int(event.node)].isRunning(in: event.a), nodes[server].role == .primary,
      !servers[server].isRetired,
      nodes[server].disk.timeline == TimelineID(bits: event.b),
      nodes[server].isReady
    else { return }
    announce(server, &servers, &world)
  }

  /// Tells a node of a new primary. The node keeps using the old primary until the
  /// `replication.redirect` delay has passed.
  mutating func learnPrimary(
    of primary: NodeID, group: GroupID, timeline: TimelineID, at node: NodeID,
    _ servers: inout GroupServers, _ world: inout World
  ) {
    // By now, the primary may have left its replica group, or the group may have been removed.
    guard group.index < addresses.count, timeline > addresses[group][node.index].pendingTimeline,
      let server = servers.server(of: group, on: primary)
    else { return }
    addresses[group][node.index].pendingTimeline = timeline
    world.setTimer(
      node, .addressMoves, value: UInt64(server) << 32 | UInt64(timeline.bits),
      after: world.settings.replication.redirect.nanoseconds)
  }

  mutating func addressMoves(_ event: Event, _ servers: inout GroupServers, _ world: inout World) {
    let node = NodeID(event.node)
    let server = Int(event.b >> 32)
    let timeline = TimelineID(bits: event.b)
    let group = servers[server].group
    guard event.a == world.hosts[node.index].epoch, group.index < addresses.count,
      servers.groups[group].contains(server), timeline > addresses[group][node.index].timeline
    else { return }
    addresses[group][node.index] = Address(
      host: servers[server].host.rawValue, timeline: timeline, pendingTimeline: timeline)
    noteRedirected(server, timeline, &servers, &world)
  }

  /// Records the time by which all nodes had started routing requests to the new primary. Nodes
  /// that are down or can't reach the new primary are ignored.
  private mutating func noteRedirected(
    _ server: Int, _ timeline: TimelineID, _ servers: inout GroupServers, _ world: inout World
  ) {
    let group = servers[server].group
    let host = servers[server].host
    guard nodes[server].disk.timeline == timeline,
      let index = failover(of: server, servers), failovers[index].redirectedAt == nil
    else { return }
    let all = world.storageNodes.allSatisfy { node in
      world.hosts[node.index].state != .up || !world.reachable(host, node)
        || addresses[group][node.index].timeline >= timeline
    }
    guard all else { return }
    failovers[index].redirectedAt = world.now
    world.note(inGroup: group, "all reachable nodes now route to \(world.name(host))")
  }

  // MARK: Manual promotion

  /// Promotes a node to primary of replica group `number`. If `number` is nil, promotes the node in
  /// each group whose primary it believes to be dead. If there is no such group, promotes the node
  /// in every group in which it is a replica.
  mutating func promote(
    _ nodeName: String, _ group: GroupID?, _ issued: IssuedAction,
    _ servers: inout GroupServers, _ world: inout World
  ) throws(ActionError) {
    let node = try world.storageNode(nodeName)
    guard world.hosts[node.index].state == .up else {
      throw ActionError("\(nodeName) is not running")
    }
    if let group, !servers.groups.groupIDs.contains(group) {
      throw ActionError("the group number must be from 1 to \(servers.groups.count)")
    }
    let clock = world.clock(of: node)
    var chosen = servers.on(node).filter {
      nodes[$0].role == .replica && nodes[$0].isVoter
        && (group == nil || servers[$0].group == group)
    }
    guard !chosen.isEmpty else {
      throw ActionError(
        "can't promote \(nodeName): it is not a voting replica of "
          + (group.map { "group \($0.number)" } ?? "any group"))
    }
    let orphans = chosen.filter {
      deadMembers(of: $0, &servers, &world).contains(Int(nodes[$0].disk.primary))
    }
    if group == nil, !orphans.isEmpty { chosen = orphans }
    let fenced = chosen.allSatisfy { server in
      let replica = nodes[server]
      return primaryInReach(of: server, &servers, &world) == nil && replica.options.fencing
        && clock - replica.lastContact < replica.options.lease
    }
    if fenced {
      throw ActionError(
        "can't promote until the old primary's lease (replication.lease) expires; try again later")
    }
    world.note(issued)
    for server in chosen {
      if let primary = primaryInReach(of: server, &servers, &world) {
        let slot = servers[server].slot
        act(primary, &servers, &world) { node, now, effects in
          node.handOver(to: slot, now, &effects)
        }
      } else {
        let disk = nodes[server].disk
        let isOutdated =
          disk.isBlank
          || servers.present(servers[server].group).contains {
            disk.log.lastTimeline < nodes[$0].disk.log.lastTimeline
          }
        forcedPromotions.insert(isOutdated ? .outdatedPromotion : .forcedPromotion)
        act(server, &servers, &world) { node, now, effects in
          node.startElection(now, isManual: true, &effects)
        }
      }
    }
  }

  /// Returns the primary that is serving the given server's replica group. Returns nil if there is
  /// none, or if that primary and the server cannot reach each other.
  private func primaryInReach(of server: Int, _ servers: inout GroupServers, _ world: inout World)
    -> Int?
  {
    let host = servers[server].host
    return servers.groups[servers[server].group].first {
      let other = servers[$0].host
      return nodes[$0].role == .primary && nodes[$0].isReady
        && world.hosts[other.index].state == .up && world.reachable(host, other)
    }
  }
}

// Handles servers that join and leave, and leadership transfers.
extension RaftEngine {
  mutating func initializeServer(_ server: Int, _ servers: inout GroupServers, _ world: inout World)
  {
    // The new server starts with an empty list of voters, and learns the real list from the leader.
    addNode(server, voters: [], servers, &world)
    nodes[server].disk.needsSnapshot = true
  }

  func isSendingSnapshot(from server: Int, to slot: Int) -> Bool {
    nodes[server].role == .leader && nodes[server].progress[slot].isSendingSnapshot
  }

  mutating func snapshotEnded(from server: Int, to slot: Int) {
    nodes[server].progress[slot].isSendingSnapshot = false
  }

  mutating func addHosts(forHosts count: Int, _ servers: GroupServers) {
    for group in hints.groupIDs {
      hints[group] += repeatElement(.max, count: count - hints[group].count)
    }
  }

  func leader(of group: GroupID, _ servers: inout GroupServers, _ world: inout World) -> Int? {
    servers.running(group, &world).filter { nodes[$0].role == .leader }
      .max { nodes[$0].term < nodes[$1].term }
  }

  func members(knownTo leader: Int) -> KnownMembers {
    let node = nodes[leader]
    return KnownMembers(
      voters: node.voters, learners: node.learners, areSettled: node.votersAreCommitted,
      areFinal: node.hasCommittedInTerm, hasSuccessor: node.successor != nil)
  }

  /// Returns the slots (server indexes within the Raft group) that must not be reused yet. A slot
  /// is taken if it belongs to one of the server's peers, or to a former voter whose removal is
  /// uncommitted and could still be undone.
  func slots(knownTo server: Int) -> SlotSet {
    let node = nodes[server]
    return node.peers.union(node.disk.log.voters(upTo: node.commit) ?? node.disk.baseVoters)
  }

  mutating func addLearner(
    _ slot: Int, by leader: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    act(leader, &servers, &world) { node, now, _, effects in
      _ = node.addLearner(slot, now: now, &effects)
    }
  }

  func hasCaughtUp(
    _ server: Int, with leader: Int, _ servers: inout GroupServers, _ world: inout World
  ) -> Bool { nodes[leader].isCaughtUp(servers[server].slot) }

  func isFollowing(
    _ server: Int, _ leader: Int, promptly: Bool, _ servers: inout GroupServers,
    _ world: inout World
  ) -> Bool {
    let progress = nodes[leader].progress[servers[server].slot]
    // Over a slow link, one message out of order has the leader probe for a whole round trip.
    let isAdvancing = !promptly && progress.match > 0 && !progress.isSendingSnapshot
    return (!progress.probing || isAdvancing)
      && (promptly ? progress.ackedAt : progress.heardAt) > world.clock(of: servers[leader].host)
        - 1_000_000_000
  }

  mutating func change(
    to voters: SlotSet, by leader: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    act(leader, &servers, &world) { node, now, _, effects in
      _ = node.change(voters: voters, now: now, &effects)
    }
  }

  mutating func noteLeft(
    _ server: Int, leader: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    nodes[leader].removeLearner(servers[server].slot)
  }

  func lag(of server: Int, behind leader: Int, at now: Instant) -> (
    entries: Int, age: SimDuration?
  )? {
    nil
  }

  // MARK: Leadership transfer

  /// Makes the node leader of one group, or of every group it belongs to (Ongaro's Raft
  /// dissertation, section 3.10).
  mutating func transfer(
    to name: String, group: GroupID?, _ issued: IssuedAction,
    _ servers: inout GroupServers, _ world: inout World
  ) throws(ActionError) {
    let node = try world.storageNode(name)
    if let group, !GroupID.all(groups).contains(group) {
      throw ActionError("the group number must be from 1 to \(groups)")
    }
    let asked = group.map { [$0] } ?? Array(servers.groups.groupIDs)
    let own = asked.filter { servers.hosts(ofGroup: $0).contains(node) }
    guard !own.isEmpty else { throw ActionError("\(name) is not a member of that group") }
    let led = own.filter { leader(of: $0, &servers, &world) != nil }
    guard !led.isEmpty else { throw ActionError("can't transfer leadership: there is no leader") }
    let others = led.filter { servers[leader(of: $0, &servers, &world)!].host != node }
    guard !others.isEmpty else { throw ActionError("\(name) is already the leader") }
    world.note(issued)
    for group in others {
      guard let leader = leader(of: group, &servers, &world),
        let successor = servers.server(of: group, on: node)
      else { continue }
      handOver(from: leader, to: successor, &servers, &world)
    }
  }

  mutating func handOver(
    from leader: Int, to successor: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    let slot = UInt8(servers[successor].slot)
    var begun = false
    act(leader, &servers, &world) { node, now, _, effects in
      begun = node.transfer(to: slot, now: now, &effects)
    }
    if begun { transfers += 1 }
  }

  /// Returns an empty list, because `raftGroups` describes Raft servers in more detail.
  func views(of group: GroupID, _ servers: GroupServers, _ world: World) -> [ReplicaServerView] {
    []
  }

  // MARK: Recovery

  func marks(of group: GroupID, _ servers: inout GroupServers, _ world: inout World) -> [UInt64] {
    [servers.running(group, &world).map { nodes[$0].commit }.max() ?? 0]
  }

  func hasRecovered(
    _ group: GroupID, since marks: [UInt64], _ servers: inout GroupServers, _ world: inout World
  ) -> Bool {
    let running = servers.running(group, &world)
    // Without a running majority, the group cannot elect a leader. That outage is due to another
    // fault, so treat recovery from this fault as complete.
    guard running.count > servers.hosts(ofGroup: group).count / 2 else { return true }
    guard let leader = leader(of: group, &servers, &world) else { return false }
    return running.allSatisfy { server in
      world.network.isBlocked(servers[leader].host, servers[server].host)
        || (server == leader || nodes[server].role != .leader) && nodes[server].commit >= marks[0]
    }
  }
}

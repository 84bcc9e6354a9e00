// The parts of adding and removing servers that all engines share.
extension GroupEngine {
  /// Returns the group's server on a host. If the host has none yet, creates an empty, non-voting
  /// one as soon as the group has a free slot, and returns nil.
  mutating func obtainServer(
    of group: GroupID, on host: NodeID, _ servers: inout GroupServers, _ world: inout World
  ) -> Int? {
    if let server = servers.server(of: group, on: host) { return server }
    guard let slot = freeSlot(in: group, servers) else { return nil }
    initializeServer(servers.add(to: group, slot: slot, on: host, counts: false), &servers, &world)
    return nil
  }

  /// Returns a free slot (server index within the replica group), or nil if there is none. Prefers
  /// a slot that was never used. Otherwise reuses the slot of the oldest removed server that no
  /// member still refers to.
  private func freeSlot(in group: GroupID, _ servers: GroupServers) -> Int? {
    let all = servers.groups[group]
    guard all.count == RaftNode.maxServers else { return all.count }
    let known = servers.present(group).reduce(SlotSet()) { $0.union(slots(knownTo: $1)) }
    return all.filter { servers[$0].isRetired && !known.contains(servers[$0].slot) }
      .min().map { servers[$0].slot }
  }

  /// Returns an error message if `layout` would give a replica group too many servers, and nil
  /// otherwise.
  func slotLimitError(_ layout: [[NodeID]], _ servers: GroupServers) -> String? {
    // Every engine stores sets of servers as fixed-size bit sets, which limits the number of
    // servers in a group.
    let limit = RaftNode.maxServers
    for (group, hosts) in layout.byGroup {
      if hosts.count > limit { return "a replica group can have at most \(limit) servers" }
      guard group.index < servers.groups.count else { continue }
      let added = hosts.count { servers.server(of: group, on: $0) == nil }
      guard added > 0, servers.groups[group].count + added > limit else { continue }
      guard Self.reusesSlots else {
        return "a \(Self.record.name) group can have at most \(limit) servers, "
          + "including servers that have been removed"
      }
      // Keep two of the group's server slots in reserve. Members may keep referring to up to two
      // former leaders indefinitely, so those leaders' slots can't be reused.
      if servers.present(group).count + added > limit - 2 {
        return "after servers have been replaced, a group can have at most \(limit - 2) servers"
      }
    }
    return nil
  }

  /// Makes running nodes drop the keys of groups that they no longer belong to. Nodes that are down
  /// do so later.
  mutating func dropUnownedKeys(_ servers: inout GroupServers, _ world: inout World) {
    for node in world.storageNodes where world.hosts[node.index].state == .up {
      for key in 0..<UInt32(world.keys.count) where !keeps(key, on: node, &servers, &world) {
        world.hosts[node.index].store.remove(key)
      }
    }
  }
}

extension GroupServers.Server {
  /// Whether a new server has been replicating the log for so long that it should become a full
  /// member despite its lag. Without this time limit, a server that replays writes more slowly than
  /// they arrive would never become a member.
  mutating func isOverdue(isFollowing: Bool, at now: Instant) -> Bool {
    followsSince = isFollowing ? followsSince ?? now : nil
    return followsSince.map { now - $0 >= .seconds(4) } ?? false
  }
}

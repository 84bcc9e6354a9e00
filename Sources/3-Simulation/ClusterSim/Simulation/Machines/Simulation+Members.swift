import Formatting

// The one way to change the database's members. `join`, `decommission`, `add` and `remove` all end
// in `setMembers`, which checks the change and records what is wanted. The ring or the replica
// groups then work toward that.
extension Simulation.State {
  /// The two families of actions that change the database's members.
  enum MemberAction {
    /// `join` and `decommission` keep the replication factor and copy at `ring.move_rate`. A risky
    /// change runs, with a warning.
    case rebalance
    /// `add` and `remove` change the number of replicas or shards, and copy at
    /// `storage.clone_rate`. A risky change is refused.
    case scale
  }

  /// Tells `nodes` to leave, and makes `layout` the wanted hosts of the replica groups. A node that
  /// loses its last replica leaves too. On a leaderless ring, `layout` is empty.
  ///
  /// This records only what is wanted. The engines compare that with their groups, and take each
  /// safe step toward it.
  mutating func setMembers(
    _ layout: [[NodeID]] = [], removing nodes: [NodeID] = [], by action: MemberAction
  ) throws(ActionError) {
    let (held, holds) = (NodeSet(groups.servers.layout.joined()), NodeSet(layout.joined()))
    let leavers = world.storageNodes.filter {
      nodes.contains($0) || held.contains($0) && !holds.contains($0)
    }
    let wereMembers = leavers.contains { world.hosts[$0.index].lifecycle.role == .member }
    for node in leavers {
      if world.hosts[node.index].lifecycle.isStaying { world.transition(node, .dismiss) }
      guard world.hosts[node.index].lifecycle.isDown else { continue }
      noteWriteOff(of: node)
      world.transition(node, .writeOff)
    }
    try checkLastReplicas(without: leavers)
    if world.hasGroups {
      if let problem = groups.engine!.slotLimitError(layout, groups.servers) {
        throw ActionError(problem)
      }
      try checkMembersAreHealthy(toGrowTo: layout)
      try report(groupRisk(of: layout, without: leavers), isRefused: action == .scale)
      groups.servers.setLayout(layout, clones: action == .scale, &world)
      if action == .scale { updateSettings(for: layout) }
    } else {
      // Removing a node that is down takes nothing away that clients still had.
      let isRefused = action == .scale && !leavers.allSatisfy(world.isWrittenOff)
      if wereMembers { try report(ringRisk(without: leavers), isRefused: isRefused) }
      ring.reconcile(&world)
    }
    world.topologyChanged()
  }

  // MARK: The check

  /// Throws if some key would lose its last replica.
  private func checkLastReplicas(without leavers: [NodeID]) throws(ActionError) {
    guard !world.stayingNodes.isEmpty else {
      throw ActionError("the only remaining node can't be removed; run `add replica` first")
    }
    guard let dead = leavers.first(where: world.isWrittenOff) else { return }
    let (world, lost) = (world, NodeSet(world.storageNodes.filter(world.isWrittenOff)))
    for key in 0..<UInt32(world.keys.count)
    where groups.servers.replicaNodes(of: key, world).allSatisfy(lost.contains) {
      throw ActionError(
        "\(world.name(dead)) is down and has the last replica of some keys; recover it first")
    }
  }

  /// What is wrong with the ring that remains, and what to do about it.
  private func ringRisk(without leavers: [NodeID]) -> String? {
    let (n, staying) = (world.settings.storage.n, world.stayingNodes)
    guard staying.count >= n else {
      return "replication factor \(n) needs \(counted(n, "node")); add a node or lower storage.n"
    }
    let locationOf = { (node: NodeID) in Int(world.hosts[node.index].location) }
    for (location, needed) in world.settings.replicaCounts(in: world.locationNames).enumerated()
    where leavers.map(locationOf).contains(location)
      && staying.count(where: { locationOf($0) == location }) < needed
    {
      let name = world.locationNames[location]
      return "the replication factor needs \(counted(needed, "node")) in \(name); lower storage.n"
    }
    return nil
  }

  /// Why removing servers would make a group unavailable, or can't finish until a server that is
  /// down comes back.
  private func groupRisk(of layout: [[NodeID]], without leavers: [NodeID]) -> String? {
    let settings = world.settings
    for (group, before) in groups.servers.layout.byGroup {
      let wanted = group.index < layout.count ? layout[group] : []
      // A group whose machines are still starting has no members yet.
      let members =
        group.index < groups.servers.groups.count ? groups.servers.hosts(ofGroup: group) : []
      guard !before.allSatisfy(wanted.contains) || members.contains(where: leavers.contains)
      else { continue }
      let down = members.filter { !world.hosts[$0.index].isRunning }
      let staying = members.filter(wanted.contains)
      let needsMajority = settings.storage.engine == .raft || settings.replication.options.fencing
      // With multi-primary replication, a member that is down must still send and receive writes
      // that only one server has, unless it is written off.
      let isBlocked =
        settings.storage.engine == .multiPrimary
        ? !down.allSatisfy(world.isWrittenOff)
        : down.count == members.count || needsMajority && down.count * 2 >= members.count
          || !staying.isEmpty && staying.count(where: down.contains) * 2 >= staying.count
      if let node = down.first(where: wanted.contains) ?? down.first, isBlocked {
        return
          "can't remove a member of replica group \(group.number) while \(world.name(node)) is "
          + "down; recover that node"
      }
      if let obstacle = obstacle(in: group, becoming: wanted) { return obstacle }
      let minimum = settings.replication.options.minInSync
      if settings.storage.engine == .primaryReplica, settings.replication.mode == .sync,
        !wanted.isEmpty, wanted.count < min(minimum, before.count)
      {
        return "writes need \(minimum) replicas; lower replication.min_in_sync"
      }
    }
    return nil
  }

  /// Why the members' properties would keep a group from ever consisting of the `wanted` hosts.
  func obstacle(in group: GroupID, becoming wanted: [NodeID]) -> String? {
    guard let engine = groups.primaryReplica, group.index < groups.servers.groups.count,
      !wanted.isEmpty
    else { return nil }
    let primary = groups.servers[engine.leading(group, groups.servers)].host
    func members(_ hosts: [NodeID]) -> [ReplicationTerms.Member] {
      hosts.map {
        .init($0, world.configuration.properties(of: $0, inGroup: group), world.settings)
      }
    }
    guard members(wanted).contains(where: { $0.host == primary || $0.isPromotable && !$0.lags })
    else {
      return "no other member of replica group \(group.number) may take over from "
        + "\(world.name(primary)); `promote` one or add a replica"
    }
    guard world.settings.replication.mode == .majority else { return nil }
    func canCommit(_ hosts: [NodeID]) -> Bool {
      let electors = members(hosts).filter(\.votes)
      let majority = (electors.count + world.settings.replication.options.arbiters) / 2 + 1
      let acknowledging = electors.count { $0.acknowledges || $0.host == primary }
      return max(1, acknowledging) >= min(electors.count, majority)
    }
    // The new members join before the old ones leave.
    let present = groups.servers.hosts(ofGroup: group)
    let steps = [present + wanted.filter { !present.contains($0) }, wanted]
    guard canCommit(present), !steps.allSatisfy(canCommit) else { return nil }
    return
      "too few members of replica group \(group.number) would acknowledge writes; add a replica"
  }

  private mutating func report(_ risk: String?, isRefused: Bool) throws(ActionError) {
    guard let risk else { return }
    if isRefused { throw ActionError(risk + " first") }
    warn(risk)
  }

  /// Updates the settings `storage.shards` and `storage.n` to match the number and size of the
  /// replica groups in `layout`.
  private mutating func updateSettings(for layout: [[NodeID]]) {
    let largest = layout.max { $0.count < $1.count }!
    world.settings.storage.shards = layout.count
    world.settings.storage.n = largest.count
    if !world.settings.storage.replicasPerLocation.isEmpty {
      world.settings.storage.replicasPerLocation = world.locationNames.enumerated().map {
        location, name in
        LocationValue(name, largest.count { Int(world.hosts[$0.index].location) == location })
      }.filter { $0.value > 0 }
    }
    world.deepenPlacement()
  }

  // MARK: Leaving

  /// Lets a drained node leave once it has no work in progress, no undelivered hints and no keys.
  /// Even a drained node can hold a key, if a late write arrived after its cleanup.
  mutating func retire(_ node: NodeID) {
    let host = world.hosts[node.index]
    if host.isRunning {
      guard host.hints.isEmpty, host.workers.busy == 0, host.coordinators.busy == 0,
        !coordinates(node)
      else { return }
      guard host.store.count == 0 else {
        if ring.cleanupsArmed == 0 { ring.scheduleCleanup(&world) }
        return
      }
      groups.servers.syncDisk(of: node, &world)
    } else {
      // A replica group lets a server go only when the others have its writes. On a ring, the disk
      // may still hold the only replica of a late write.
      let isEmpty = host.store.count == 0 && host.hints.isEmpty
      guard isEmpty || world.hasGroups || host.lifecycle.isWrittenOff else { return }
      if !isEmpty { wipeDisk(node) }
    }
    leave(node)
    forget(node)
  }

  /// Removes a departed node from every member list.
  private mutating func forget(_ node: NodeID) {
    quorum.abandonExchange(of: node)
    members.memberList = members.memberList.removing(node)
    for other in world.storageNodes where other != node {
      let change = world.members[other.index]?.forget(
        node, memberList: members.memberList, now: world.now.nanoseconds)
      if let change, world.hosts[other.index].state == .up { world.census.note(change) }
    }
    world.topologyChanged()
  }

  /// Whether the node is still coordinating any request. A request counts even after its response
  /// was sent, because the coordinator may still store a hint for it.
  private func coordinates(_ node: NodeID) -> Bool {
    world.coordinations.contains { $0.coordinator == node.rawValue }
  }
}

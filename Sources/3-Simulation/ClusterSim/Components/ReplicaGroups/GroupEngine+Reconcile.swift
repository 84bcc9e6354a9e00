/// What the replica groups remember while they work toward their wanted layout. It holds no steps:
/// those are derived from the layout each time.
struct Reconciliation {
  /// The interval between steps, in nanoseconds.
  static let period: Int64 = 50_000_000

  /// The hosts that get their snapshots at `storage.clone_rate` rather than `ring.move_rate`.
  var cloneTargets = NodeSet()
  /// Whether the keys still need rebalancing after a change in the number of groups.
  var needsBalancing = false
  /// The wanted hosts of the groups that are being removed, which follow those of the layout. Such a
  /// group must be able to commit until its last shard has moved, so its members are reconciled too.
  var departing: [[NodeID]] = []
  /// When the last shard move ended, or nil while the keys are still being rebalanced.
  var balancedAt: Instant?
  /// The value of `memberChanges` at the start.
  let earlierChanges: Int
}

extension GroupServers {
  /// Replaces the wanted layout, and starts working toward it. With `clones`, the new replicas are
  /// copied at `storage.clone_rate`.
  mutating func setLayout(_ wanted: [[NodeID]], clones: Bool, _ world: inout World) {
    if reconciliation == nil {
      reconciliation = Reconciliation(earlierChanges: memberChanges)
      world.queue.push(time: world.now.nanoseconds + Reconciliation.period, kind: .movement)
    }
    let gaining = NodeSet(
      zip(wanted, layout).flatMap { new, old in new.filter { !old.contains($0) } })
    let others = reconciliation!.cloneTargets.subtracting(gaining)
    reconciliation!.cloneTargets = clones ? others.union(gaining) : others
    if wanted.count != layout.count { reconciliation!.needsBalancing = true }
    let departing = wantedHosts.prefix(groups.count).dropFirst(wanted.count).map { hosts in
      let remaining = hosts.filter { !world.isWrittenOff($0) }
      return remaining.isEmpty ? hosts : remaining
    }
    reconciliation!.departing = departing
    layout = wanted
  }

  /// The wanted hosts of every group, including those that are being removed.
  var wantedHosts: [[NodeID]] { layout + (reconciliation?.departing ?? []) }

  /// Gives each group that is being removed a replica on this host.
  mutating func addToDepartingGroups(_ host: NodeID) {
    for index in (reconciliation?.departing ?? []).indices {
      reconciliation!.departing[index].append(host)
    }
    reconciliation?.cloneTargets.insert(host)
  }

  private func wantedHosts(of group: GroupID) -> [NodeID] {
    group.index < layout.count
      ? layout[group] : reconciliation!.departing[group.index - layout.count]
  }

  func isWanted(_ server: Int) -> Bool {
    !self[server].isRetired && wantedHosts(of: self[server].group).contains(self[server].host)
  }

  /// The steps toward the wanted layout, or nil if the groups match it.
  var progress: MovementView? {
    guard let reconciliation else { return nil }
    let done = memberChanges - reconciliation.earlierChanges
    return MovementView(total: done + max(1, remainingSteps), done: done)
  }

  /// Whether every group that lacks a member waits for a host that isn't running.
  func waitsForStoppedHosts(_ world: World) -> Bool {
    let stopped = world.storageNodes.filter { !world.hosts[$0.index].isRunning }
    let missing = layout.groupIDs.prefix(groups.count).map(missingHosts).filter { !$0.isEmpty }
    return !missing.isEmpty && missing.allSatisfy { $0.allSatisfy(stopped.contains) }
  }

  /// The wanted hosts of a group that are not full members yet.
  fileprivate func missingHosts(of group: GroupID) -> [NodeID] {
    wantedHosts(of: group).filter { host in
      server(of: group, on: host).map { !self[$0].counts || self[$0].isJoining } ?? true
    }
  }

  fileprivate var remainingSteps: Int {
    layout.groupIDs.reduce(reconciliation?.needsBalancing == true ? 1 : 0) { sum, group in
      guard group.index < groups.count else { return sum + 1 }
      return sum + missingHosts(of: group).count + present(group).count { !isWanted($0) }
    }
  }
}

// Reconciles the replica groups with their wanted layout. It runs 20 times a second, and takes
// every step that is currently safe. It models an operator with direct access to the servers, so
// its commands don't cross the simulated network.
extension GroupEngine {
  mutating func reconcile(_ servers: inout GroupServers, _ world: inout World) {
    addHosts(forHosts: world.hosts.count, servers)
    createGroups(&servers, &world)
    for group in servers.groups.groupIDs { reconcileMembers(of: group, &servers, &world) }
    if servers.reconciliation!.needsBalancing { balanceKeys(&servers, &world) }
    admitMachines(&servers, &world)
    releaseMachines(&servers, &world)
    if servers.remainingSteps == 0, world.nodes(.joining).isEmpty {
      servers.reconciliation = nil
    } else {
      world.queue.push(time: world.now.nanoseconds + Reconciliation.period, kind: .movement)
    }
  }

  // MARK: Servers

  /// Takes the next step in adding each server that a group lacks, and in removing each that it
  /// should not have. A full member leaves only when every wanted server is a full member, so the
  /// last replica of a key never leaves.
  private mutating func reconcileMembers(
    of group: GroupID, _ servers: inout GroupServers, _ world: inout World
  ) {
    refreshVoters(of: group, &servers, &world)
    for server in servers.present(group) where servers.isWanted(server) {
      servers[server].leavesSince = nil
      if !servers[server].counts { servers[server].isJoining = true }
    }
    for host in servers.missingHosts(of: group)
    where world.hasStarted(host) || servers.server(of: group, on: host) != nil {
      guard add(host, to: group, &servers, &world) else { continue }
      let server = servers.server(of: group, on: host)!
      (servers[server].isJoining, servers[server].followsSince) = (false, nil)
      servers.recordActivation(of: server, at: world.now)
      noteChange(world.label(ofGroup: group) + "\(world.name(host)) was added", &servers, &world)
    }
    let isComplete = servers.missingHosts(of: group).isEmpty
    for server in servers.present(group)
    where !servers.isWanted(server) && (isComplete || !servers[server].counts) {
      guard remove(server, &servers, &world) else { continue }
      let name = world.name(servers[server].host)
      noteChange(world.label(ofGroup: group) + "\(name) was removed", &servers, &world)
    }
  }

  private mutating func noteChange(
    _ text: String, _ servers: inout GroupServers, _ world: inout World
  ) {
    servers.memberChanges += 1
    world.note(.ring, text)
    dropUnownedKeys(&servers, &world)
    world.topologyChanged()
  }

  // MARK: Groups

  /// Creates each missing group of the wanted layout once all of the group's machines are running.
  /// A new group has no keys.
  private mutating func createGroups(_ servers: inout GroupServers, _ world: inout World) {
    for hosts in servers.layout.dropFirst(servers.groups.count) {
      guard hosts.allSatisfy({ world.hasStarted($0) }) else { return }
      let group = GroupID(index: servers.groups.count)
      let hosts = world.configuration.leaderFirst(hosts, inGroup: group)
      servers.addGroup(on: hosts, owning: GroupShards())
      world.sharded!.addGroup()
      addGroup(&servers, &world)
      for server in servers.groups[group] { arm(server, &servers, &world) }
      let names = hosts.map { world.name($0) }.joined(separator: " ")
      world.note(.ring, "group \(group.number) starts on \(names)")
      world.topologyChanged()
    }
  }

  /// Starts the next shard move. After the last one, removes the groups that are no longer wanted.
  private mutating func balanceKeys(_ servers: inout GroupServers, _ world: inout World) {
    let wanted = servers.layout.count
    guard servers.groups.count >= wanted, servers.moves.current == nil,
      let owner = world.directoryOwner, world.hosts[owner.index].state == .up
    else {
      servers.reconciliation!.balancedAt = nil
      return
    }
    if let transfer = world.sharded!.nextTransfer(toBalance: wanted) {
      servers.reconciliation!.balancedAt = nil
      var shard = transfer.shard
      if let count = transfer.keys,
        let upper = world.sharded!.split(shard, count: count, world.keys)
      {
        noteSplit(of: shard, upper: upper, &servers, &world)
        shard = upper
      }
      beginMove(
        of: shard, to: transfer.target, rate: world.settings.storage.cloneRate, &servers, &world)
      return
    }
    let balancedAt = servers.reconciliation!.balancedAt ?? world.now
    servers.reconciliation!.balancedAt = balancedAt
    // Before removing a group that has no keys left, wait for one client timeout, so that the
    // requests it handled can finish.
    guard servers.groups.count == wanted || world.now - balancedAt > world.settings.client.timeout
    else { return }
    while servers.groups.count > wanted { dropLastGroup(&servers, &world) }
    servers.reconciliation!.needsBalancing = false
  }

  private mutating func dropLastGroup(_ servers: inout GroupServers, _ world: inout World) {
    let group = servers.groups.groupIDs.last!
    removeLastGroup(&servers, &world)
    for server in servers.present(group) { retire(server, &servers) }
    servers.removeLastGroup()
    servers.reconciliation!.departing.removeLast()
    world.sharded!.removeLastGroup()
    world.note(.ring, "group \(group.number) was removed")
    dropUnownedKeys(&servers, &world)
    world.topologyChanged()
  }

  // MARK: Machines

  /// Lets clients use each new machine once all of its servers are full members of their groups.
  private func admitMachines(_ servers: inout GroupServers, _ world: inout World) {
    for node in world.nodes(.joining) where world.hasStarted(node) {
      let isAwaited = servers.layout.groupIDs.contains {
        servers.missingHosts(of: $0).contains(node)
      }
      guard !isAwaited else { continue }
      world.updatePlacement(after: .join(node))
      world.transition(node, .admit)
      world.sharded!.deliver(node, world.sharded!.directory)
      world.note(.ring, "\(world.name(node)) has joined the cluster")
      world.chooseCoordinators()
      world.topologyChanged()
    }
  }

  /// Marks each leaving machine as drained once it no longer hosts a server of any replica group.
  private func releaseMachines(_ servers: inout GroupServers, _ world: inout World) {
    let needed = servers.reconciliation!.departing.joined()
    for node in world.nodes(.leaving) where servers.on(node).isEmpty && !needed.contains(node) {
      world.updatePlacement(after: .leave(node))
      world.markDrained(node)
      world.chooseCoordinators()
      world.topologyChanged()
    }
  }
}

extension World {
  /// Updates the data placement after a node has joined or left the cluster.
  fileprivate mutating func updatePlacement(after change: Movement.Change) {
    guard let target = target(of: change) else { return }
    placement = target
    placementRevision += 1
  }
}

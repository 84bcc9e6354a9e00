/// The target state of the replica groups after all `add` and `remove` actions so far. An action
/// only edits the target `layout`, so a later action can extend or undo a change that is still in
/// progress.
struct GroupScaling {
  /// The target list of hosts for each replica group, oldest host first. In a new group, the first
  /// host becomes the primary.
  var layout: [[NodeID]]
  /// Whether the keys still need rebalancing after a change in the number of groups.
  var needsBalancing = false
  /// New machines that do not accept requests yet.
  var joining: [NodeID] = []
  /// The machines that will leave the cluster once they no longer host a server.
  var leaving: [NodeID] = []
  /// The servers that are being added to running groups.
  var additions: [GroupReshuffle.Step] = []
  /// The servers whose removal has begun.
  var removals: [Int] = []
  /// When the last shard move ended, or nil while the keys are still being rebalanced.
  var balancedAt: Instant?
}

extension GroupServers {
  /// The hosts of each group, as they will be when all pending `add` and `remove` actions have
  /// finished.
  var layout: [[NodeID]] {
    scaling?.layout
      ?? groups.indices.map { present($0).filter { self[$0].counts }.map { self[$0].host } }
  }
}

// Reconciles the replica groups with their target layout. It runs 20 times a second, and takes
// every step that is currently safe. It models an operator with direct access to the servers, so
// its commands don't cross the simulated network.
extension GroupEngine {
  mutating func continueScaling(_ servers: inout GroupServers, _ world: inout World) {
    addHosts(forHosts: world.hosts.count, servers)
    createGroups(&servers, &world)
    let layout = servers.scaling!.layout
    for (group, hosts) in zip(servers.groups.indices, layout) {
      planChanges(of: group, to: hosts, &servers, &world)
    }
    servers.scaling!.additions.removeAll { $0.group >= layout.count && $0.slot == nil }
    servers.scaling!.additions = servers.scaling!.additions.compactMap { step in
      advance(step, &servers, &world)
    }
    for server in servers.scaling!.removals where remove(server, &servers, &world) {
      finishRemoval(of: server, &servers, &world)
    }
    if servers.scaling!.needsBalancing { balanceKeys(&servers, &world) }
    admitMachines(&servers, &world)
    releaseMachines(&servers, &world)
    guard servers.hasReachedLayout else {
      world.queue.push(time: world.now.nanoseconds + reshufflePeriod, kind: .movement)
      return
    }
    servers.scaling = nil
    if !servers.waitingChanges.isEmpty {
      beginReshuffle(servers.waitingChanges.removeFirst(), &servers, &world)
    }
  }

  // MARK: Servers

  /// Begins to add the servers that a group lacks, and to remove those that it should not have.
  private func planChanges(
    of group: Int, to hosts: [NodeID], _ servers: inout GroupServers, _ world: inout World
  ) {
    refreshVoters(of: group, &servers, &world)
    var scaling = servers.scaling!
    scaling.additions.removeAll { $0.group == group && !hosts.contains($0.to) }
    let missing = hosts.filter { host in
      servers.server(of: group, on: host).map { !servers[$0].counts } ?? true
    }
    for host in missing where world.hasStarted(host) {
      var step = GroupReshuffle.Step(group: group, from: nil, to: host)
      // The host may already have a server in this group that stopped being a voter during a
      // failover. If so, add that server back under its existing index (slot).
      if let server = servers.server(of: group, on: host) {
        if scaling.removals.contains(server) { continue }
        step.slot = servers[server].slot
      }
      if !scaling.additions.contains(where: { $0.group == group && $0.to == host }) {
        scaling.additions.append(step)
      }
    }
    // Don't remove a full member while servers are still being added to the group. The new servers
    // may be replacing that member, and they must receive the data first.
    let isGrowing = !missing.isEmpty || scaling.additions.contains { $0.group == group }
    scaling.removals += servers.present(group).filter {
      !hosts.contains(servers[$0].host) && !scaling.removals.contains($0)
        && !(isGrowing && servers[$0].counts)
    }
    servers.scaling = scaling
  }

  private mutating func finishRemoval(
    of server: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    servers.scaling!.removals.removeAll { $0 == server }
    servers.memberChanges += 1
    let (group, host) = (servers[server].group, servers[server].host)
    world.note(.ring, "group \(group + 1): \(world.name(host)) was removed")
    dropUnownedKeys(&servers, &world)
    world.topologyChanged()
  }

  // MARK: Groups

  /// Creates each missing group of the target layout once all of the group's machines are running.
  /// A new group has no keys.
  private mutating func createGroups(_ servers: inout GroupServers, _ world: inout World) {
    for hosts in servers.scaling!.layout.dropFirst(servers.groups.count) {
      guard hosts.allSatisfy({ world.hasStarted($0) }) else { return }
      servers.addGroup(on: hosts)
      world.sharded!.addGroup()
      addGroup(&servers, &world)
      for server in servers.groups[servers.groups.count - 1] { arm(server, &servers, &world) }
      let names = hosts.map { world.name($0) }.joined(separator: " ")
      world.note(.ring, "group \(servers.groups.count) starts on \(names)")
      world.topologyChanged()
    }
  }

  /// Starts the next shard move. After the last one, removes the groups that are no longer wanted.
  private mutating func balanceKeys(_ servers: inout GroupServers, _ world: inout World) {
    let wanted = servers.scaling!.layout.count
    guard servers.groups.count >= wanted, servers.moves.current == nil,
      let owner = world.directoryOwner, world.hosts[owner.index].state == .up
    else {
      servers.scaling!.balancedAt = nil
      return
    }
    if let transfer = world.sharded!.nextTransfer(toBalance: wanted) {
      servers.scaling!.balancedAt = nil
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
    let balancedAt = servers.scaling!.balancedAt ?? world.now
    servers.scaling!.balancedAt = balancedAt
    // Before removing a group that has no keys left, wait for one client timeout, so that the
    // requests it handled can finish.
    guard servers.groups.count == wanted || world.now - balancedAt > world.settings.client.timeout
    else { return }
    while servers.groups.count > wanted { dropLastGroup(&servers, &world) }
    servers.scaling!.needsBalancing = false
  }

  private mutating func dropLastGroup(_ servers: inout GroupServers, _ world: inout World) {
    let group = servers.groups.count - 1
    let members = servers.present(group)
    for server in members { retire(server, &servers) }
    servers.scaling!.additions.removeAll { $0.group == group }
    servers.scaling!.removals.removeAll { members.contains($0) }
    removeLastGroup(&servers, &world)
    servers.removeLastGroup()
    world.sharded!.removeLastGroup()
    world.note(.ring, "group \(group + 1) was removed")
    dropUnownedKeys(&servers, &world)
    world.topologyChanged()
  }

  // MARK: Machines

  /// Lets clients use each new machine once all of its servers are full members of their groups.
  private func admitMachines(_ servers: inout GroupServers, _ world: inout World) {
    for node in servers.scaling!.joining {
      let own = servers.on(node)
      guard !own.isEmpty, own.allSatisfy({ servers[$0].counts }) else { continue }
      servers.scaling!.joining.removeAll { $0 == node }
      world.updatePlacement(after: .join(node))
      world.hosts[node.index].ringRole = .member
      world.sharded!.deliver(node, world.sharded!.directory)
      world.note(.ring, "\(world.name(node)) accepts requests")
      world.chooseCoordinators()
      world.topologyChanged()
    }
  }

  /// Marks each leaving machine as drained once it no longer hosts a server of any replica group.
  private func releaseMachines(_ servers: inout GroupServers, _ world: inout World) {
    for node in servers.scaling!.leaving where servers.on(node).isEmpty {
      servers.scaling!.leaving.removeAll { $0 == node }
      world.updatePlacement(after: .leave(node))
      world.markDrained(node)
      world.chooseCoordinators()
      world.topologyChanged()
    }
  }
}

extension GroupServers {
  fileprivate var hasReachedLayout: Bool {
    guard let scaling, !scaling.needsBalancing, scaling.joining.isEmpty, scaling.leaving.isEmpty,
      scaling.additions.isEmpty, scaling.removals.isEmpty
    else { return false }
    return groups.indices.map { NodeSet(hosts(ofGroup: $0)) } == scaling.layout.map { NodeSet($0) }
  }
}

import Formatting

// The actions `join`, `decommission` and `reshard`.
extension Simulation.State {
  var movement: MovementView? {
    if var progress = groups.servers.progress {
      progress.isBlocked = groups.servers.waitsForStoppedHosts(world)
      return progress
    }
    return ring.move.map { move in
      let isBlocked = move.blockedAt.map { world.now - $0 < .seconds(1) } ?? false
      return MovementView(
        total: move.total, done: move.done, isBlocked: isBlocked, awaitsRequests: move.isHeldUp)
    }
  }

  mutating func join(_ name: String, in location: String?, weight: Int, at position: Int64?)
    throws(ActionError)
  {
    if world.hostID(named: name) != nil { throw ActionError("a host named \(name) already exists") }
    guard !name.isEmpty, name.utf8.count <= 32 else {
      throw ActionError("a node's name must be 1 to 32 bytes long")
    }
    guard (1...64).contains(weight) else {
      throw ActionError("a node's weight must be from 1 to 64, not \(weight)")
    }
    let (locationIndex, zone) = try world.site(location)
    guard world.hosts.count < 20_000 else {
      throw ActionError("can't add a node: the limit is 20,000 hosts")
    }
    let node = try addNode(name, location: locationIndex, zone: zone, weight: weight, at: position)
    var planner = LayoutPlanner(groups.servers.layout, world)
    planner.join(node, among: world.stayingNodes, size: world.settings.storage.n)
    try setMembers(planner.layout, by: .rebalance)
  }

  /// Adds a node that is known to the other nodes, but has no keys and accepts no requests yet.
  mutating func addNode(
    _ name: String, location: Int, zone: UInt16, weight: Int, at position: Int64? = nil
  ) throws(ActionError) -> NodeID {
    let token = try world.tokenForNewNode(at: position)
    let node = world.addHost(name, .storage, location: location, weight: weight, role: .joining)
    world.hosts[node.index].zone = zone
    if let token { world.joinTokens.append((node, token)) }
    if !world.hasGroups, !world.settings.ring.bootstraps, mayHoldData { leaveReplicasEmpty() }
    admit(node)
    world.storageNodes.append(node)
    members.memberList = members.memberList.adding(node, now: world.now.nanoseconds)
    for other in world.storageNodes where other != node {
      world.members[other.index]?.learn(
        node, memberList: members.memberList, now: world.now.nanoseconds)
    }
    members.addMember(node, incarnation: 1, &world)
    members.startDetector(node, announce: false, &world)
    groups.engine?.addHosts(forHosts: world.hosts.count, groups.servers)
    return node
  }

  /// Removes a node, and gives each of its replicas to another node.
  mutating func decommission(_ name: String) throws(ActionError) {
    let node = try world.storageNode(name)
    try checkCanLeave(node)
    var planner = LayoutPlanner(groups.servers.layout, world)
    for group in planner.groups(of: node)
    where !replace(node, in: group, from: world.stayingNodes, &planner) {
      let needed = counted(groups.servers.layout[group].count, "different node")
      throw ActionError(
        "a replica group needs \(needed); add a node first, or shrink it with `remove \(name)`")
    }
    try setMembers(planner.layout, removing: [node], by: .rebalance)
  }

  /// Throws if the node has been told to leave already. If it has gone down since, it may be told
  /// again, so that the cluster stops waiting for it.
  func checkCanLeave(_ node: NodeID) throws(ActionError) {
    let (name, lifecycle) = (world.name(node), world.hosts[node.index].lifecycle)
    if lifecycle.state == .left { throw ActionError("\(name) has left the cluster") }
    guard lifecycle.isStaying || lifecycle.isDown && !lifecycle.isWrittenOff else {
      throw ActionError("\(name) is already leaving")
    }
  }

  /// Copies the data to the replicas that a change of `storage.n` has added, or warns that they stay
  /// empty. Call this before the ring is rearranged for the change.
  mutating func fillNewReplicas(since previous: Settings) {
    let storage = world.settings.storage
    let isRaised = previous.storage.n < storage.n
    guard !storage.fillsNewReplicas else {
      if isRaised { ring.beginMove(.replicate, &world) }
      return
    }
    let isRedistributed = previous.storage.replicasPerLocation != storage.replicasPerLocation
    guard isRaised || isRedistributed else { return }
    if isRedistributed { ring.skipsNextRearrangement = true }
    if mayHoldData { leaveReplicasEmpty() }
    if !storage.antiEntropy {
      warn("new replicas lack all older data until a repair; `set storage.anti_entropy true`")
    }
  }

  /// Whether a new replica can lack anything. A write in flight may not have reached a disk yet.
  private var mayHoldData: Bool {
    world.settings.workload.rate > 0 || world.operations.count > 0
      || world.hosts.contains { host in
        var isWritten = !host.hints.isEmpty
        host.store.visit { if $1.version > .initial { isWritten = true } }
        return isWritten
      }
  }

  private mutating func leaveReplicasEmpty() {
    ring.hasUnfilledReplicas = true
    injected.promiseRecord.incidents.insert(.emptyReplicas)
  }

  /// Splits the key range that has the most keys, and moves one half. Client requests continue
  /// during the move.
  mutating func reshard(_ issued: IssuedAction) throws(ActionError) {
    if world.hasGroups {
      throw ActionError(
        "`reshard` requires storage.engine to be leaderless, not "
          + "\(world.settings.storage.engine.rawValue)")
    }
    guard let ranges = world.placement.ranges else {
      throw ActionError("`reshard` requires ring.scheme to be 'range'")
    }
    let limit = world.settings.ring.rangeLimit
    guard ranges.splittingFullest(world.keys.names, limit: limit) != nil else {
      throw ActionError(
        "nothing to split: no key range has more than \(limit) keys (ring.range_limit)")
    }
    world.note(issued)
    ring.beginMove(.reshard, &world)
  }
}

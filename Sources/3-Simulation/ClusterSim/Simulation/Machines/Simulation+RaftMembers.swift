// etcd's rules for members: one that has lost its disk can't return under its old identity, and none
// is added that the group would need for its majority. CockroachDB's rule for clocks is here too.
extension Simulation.State {
  mutating func noteWipedMember(_ host: NodeID) {
    guard world.settings.storage.engine == .raft, world.hosts[host.index].kind == .storage else {
      return
    }
    injected.wipedMembers.insert(host)
    // Once no member remembers the cluster, they can start a new one.
    let members = groups.servers.layout.joined()
    if members.allSatisfy(injected.wipedMembers.contains) { injected.wipedMembers = NodeSet() }
  }

  func cannotRejoin(_ host: NodeID) -> Bool {
    !world.settings.raft.rejoinsAfterWipe && injected.wipedMembers.contains(host)
      && !groups.servers.on(host).isEmpty
  }

  /// The process exits as soon as it has started, so its fault begins again.
  mutating func keepDown(_ host: NodeID) {
    guard !injected.activeFaults.contains(where: { $0.down == [host] }) else { return }
    let name = world.name(host)
    warn("\(name) has lost its log and exits; replace it with `remove \(name)` and `add replica`")
    beginFault(.wipe(host: name), .down(host))
  }

  /// With `raft.max_offset`, stops each node whose clock is too far from those of most others.
  mutating func checkClocks() {
    let (limit, now) = (world.settings.raft.maxOffset.nanoseconds / 5 * 4, world.now.nanoseconds)
    guard limit > 0, world.settings.storage.engine == .raft else { return }
    let running = world.storageNodes.filter { world.hosts[$0.index].state == .up }
    let clocks = running.map { world.hosts[$0.index].clock.read(at: now) }
    for (node, clock) in zip(running, clocks)
    where 2 * clocks.count(where: { abs($0 - clock) > limit }) > clocks.count {
      warn("\(world.name(node)) exits, because its clock is too far off (raft.max_offset)")
      stop(node)
      beginFault(.kill(host: world.name(node)), .down(node))
    }
  }

  /// Throws if `layout` adds a member to a group in which no member reaches a majority of the enlarged
  /// group, as etcd does since 3.5.30. Four of five members are a majority of six, but three aren't.
  /// A single member may always add a second.
  func checkMembersAreHealthy(toGrowTo layout: [[NodeID]]) throws(ActionError) {
    guard world.settings.storage.engine == .raft, world.settings.raft.hasStrictReconfiguration
    else { return }
    for (before, wanted) in zip(groups.servers.layout, layout)
    where !wanted.allSatisfy(before.contains) {
      let staying = before.filter(wanted.contains)
      let running = staying.filter { !world.hosts[$0.index].lifecycle.isDown }
      let views = running.map { asked in
        running.filter { $0 == asked || world.reachable(asked, $0) }
      }
      let connected = views.max { $0.count < $1.count } ?? []
      guard 2 * connected.count <= staying.count + 1,
        let absent = staying.first(where: { !connected.contains($0) }).map({ world.name($0) })
      else { continue }
      let removal = 2 * connected.count > staying.count ? " or `remove \(absent)`" : ""
      throw ActionError(
        "unhealthy cluster: with the new member, \(connected.count) connected of \(staying.count + 1) "
          + "would be no majority; recover \(absent)\(removal) first")
    }
  }
}

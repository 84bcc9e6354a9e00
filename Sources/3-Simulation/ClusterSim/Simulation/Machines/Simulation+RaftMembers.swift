// etcd's rules for members: one that has lost its disk can't return under its old identity, and none
// is added while another is unhealthy.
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

  /// Throws if `layout` adds a member to a group in which one that stays is down or isolated.
  func checkMembersAreHealthy(toGrowTo layout: [[NodeID]]) throws(ActionError) {
    guard world.settings.storage.engine == .raft, world.settings.raft.hasStrictReconfiguration
    else { return }
    for (before, wanted) in zip(groups.servers.layout, layout)
    where !wanted.allSatisfy(before.contains) {
      let staying = before.filter(wanted.contains)
      for node in staying {
        let isIsolated =
          staying.count > 1 && !staying.contains { $0 != node && world.reachable($0, node) }
        guard isIsolated || world.hosts[node.index].lifecycle.isDown else { continue }
        throw ActionError(
          "unhealthy cluster: no member is added while \(world.name(node)) is "
            + "\(isIsolated ? "unreachable" : "down"); recover it or `remove \(world.name(node))` first"
        )
      }
    }
  }
}

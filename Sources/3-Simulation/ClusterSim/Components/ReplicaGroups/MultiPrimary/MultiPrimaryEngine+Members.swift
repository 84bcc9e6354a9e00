// Adds and removes primaries. All members learn of a change at the same moment, as if an operator
// had rolled out a new configuration.
extension MultiPrimaryEngine {
  /// Adds an empty primary, which will request a snapshot from the others.
  mutating func initializeServer(_ server: Int, _ servers: inout GroupServers, _ world: inout World)
  {
    let slot = servers[server].slot
    let others = servers.present(servers[server].group).filter { $0 != server }
    let peers = SlotSet(others.map { servers[$0].slot }).adding(slot)
    for other in others { nodes[other].peers = peers }
    nodes.append(
      MultiPrimaryNode(
        me: UInt8(slot), peers: peers, disk: MultiPrimaryNode.Disk(isBlank: true),
        options: world.settings.replication.options, now: world.clock(of: servers[server].host)))
    arm(server, &servers, &world)
    servers.noteArrival(of: server, at: world.now)
  }

  /// A primary that has the sender's whole log may still need the snapshot for its own lost writes.
  func isSendingSnapshot(from server: Int, to slot: Int) -> Bool { true }

  mutating func snapshotEnded(from server: Int, to slot: Int) {
    nodes[server].snapshotTargets.remove(slot)
  }

  /// The new primary accepts requests once it lags the others by at most one batch of log entries.
  mutating func add(
    _ host: NodeID, to group: GroupID, _ servers: inout GroupServers, _ world: inout World
  ) -> Bool {
    guard let newcomer = obtainServer(of: group, on: host, &servers, &world),
      world.hosts[host.index].isRunning, !nodes[newcomer].disk.isBlank
    else { return false }
    let (backlog, options) = (lag(of: newcomer, at: world.now, servers), nodes[newcomer].options)
    servers.recordLag(of: newcomer, backlog: backlog, at: world.now)
    let isFollowing = backlog.entries <= options.window
    let isOverdue = servers[newcomer].isOverdue(isFollowing: isFollowing, at: world.now)
    servers[newcomer].counts = backlog.entries <= options.batch || isOverdue
    return servers[newcomer].counts
  }

  /// The primary stops accepting requests, and leaves once all others have its writes. One that was
  /// written off leaves without that, and the writes that only it had are lost.
  mutating func remove(_ outgoing: Int, _ servers: inout GroupServers, _ world: inout World) -> Bool
  {
    guard let since = servers[outgoing].leavesSince else {
      servers[outgoing].leavesSince = world.now
      world.topologyChanged()
      return false
    }
    // Wait long enough for all in-flight requests to reach the primary that is leaving.
    guard (world.now - since).nanoseconds >= 2 * world.settings.storage.timeout.nanoseconds else {
      return false
    }
    if !hasShippedAll(outgoing, servers) {
      guard world.isWrittenOff(servers[outgoing].host), abandonLog(of: outgoing, &servers, &world)
      else { return false }
    }
    retire(outgoing, &servers)
    let leaver = servers[outgoing].slot
    for server in servers.groups[servers[outgoing].group] { nodes[server].peers.remove(leaver) }
    return true
  }

  /// Gives up the rest of a dead primary's log. The primaries that received less of it than another
  /// one ask that one for a snapshot. Returns false if no primary that stays has any data yet.
  private mutating func abandonLog(
    of dead: Int, _ servers: inout GroupServers, _ world: inout World
  ) -> Bool {
    let others = servers.present(servers[dead].group).filter { $0 != dead }
    let received = nodes.map { $0.disk.received[servers[dead].slot] }
    let holders = others.filter { !nodes[$0].disk.isBlank && !world.isWrittenOff(servers[$0].host) }
    guard let best = holders.max(by: { received[$0] < received[$1] }) else { return false }
    for server in others where received[server] < received[best] {
      noteDiskChange(server, &servers, &world)
      nodes[server].disk.snapshotSources.insert(servers[best].slot)
    }
    return true
  }

  /// Whether every other primary, up or down, has all of this primary's writes. This matters
  /// because a write is replicated only by the primary that accepted it.
  private func hasShippedAll(_ server: Int, _ servers: GroupServers) -> Bool {
    let leaver = nodes[server]
    return servers.present(servers[server].group).allSatisfy {
      let other = nodes[$0]
      return $0 == server
        || !other.disk.isBlank && other.disk.received[Int(leaver.me)] >= leaver.last
    }
  }

  /// Returns how far a primary lags behind the other primaries: the number of log entries that it
  /// is missing, and the age of the oldest of them. If that entry has been trimmed from its log,
  /// the age is that of the log's oldest remaining entry.
  func lag(of server: Int, at now: Instant, _ servers: GroupServers) -> (
    entries: Int, age: SimDuration?
  ) {
    let node = nodes[server]
    var entries = 0
    var oldest: Int64?
    for number in servers.present(servers[server].group) where number != server {
      let other = nodes[number]
      let received = node.disk.received[Int(other.me)]
      guard received < other.last else { continue }
      entries += Int(other.last - received)
      guard other.disk.base < other.last else { continue }
      let at = other.entry(max(received, other.disk.base) + 1).writtenAt
      oldest = min(oldest ?? at, at)
    }
    let age = oldest.map { SimDuration(nanoseconds: max(1000, now.nanoseconds - $0)) }
    return (entries, entries == 0 ? .zero : age)
  }

  // MARK: Recovery

  func marks(of group: GroupID, _ servers: inout GroupServers, _ world: inout World) -> [UInt64] {
    servers.groups[group].map { nodes[$0].last }
  }

  func hasRecovered(
    _ group: GroupID, since marks: [UInt64], _ servers: inout GroupServers, _ world: inout World
  ) -> Bool {
    for server in servers.running(group, &world) {
      let node = nodes[server]
      if node.disk.isBlank { return false }
      for (origin, mark) in marks.enumerated()
      where origin != Int(node.me) && node.peers.contains(origin) {
        let from = servers[servers.groups[group][origin]].host
        let isReachable =
          world.hosts[from.index].state == .up
          && !world.network.isBlocked(from, servers[server].host)
        if isReachable, node.disk.received[origin] < mark { return false }
      }
    }
    return true
  }
}

// Handles disks that lose data. A wiped server forgets its log and its vote, and one without fsync
// forgets the end of its log, so a leader can be elected without a committed entry. The group then
// continues from that leader's log, and the acknowledged writes that are missing from it are lost.
extension RaftEngine {
  /// Call this before a server without fsync writes to its disk. The first call after each sync
  /// saves the disk, so that a crash can roll back to it.
  mutating func noteDiskChange(_ server: Int, _ servers: inout GroupServers, _ world: inout World) {
    // The log must be synced whenever the keys are, so sync before the undo log forces that.
    let host = servers[server].host
    if world.hosts[host.index].unsynced.isNearlyFull { servers.syncDisk(of: host, &world) }
    guard servers.beginsInterval(server, &world) else { return }
    syncedDisks[server] = nodes[server].stoppedDisk
  }

  /// Rolls the log back to its last sync. The term and the vote are always synced.
  mutating func loseUnsynced(_ server: Int, _ servers: inout GroupServers, _ world: inout World) {
    guard var disk = syncedDisks.removeValue(forKey: server) else { return }
    let current = nodes[server].disk
    if disk.log.missingEntries(of: current.log) > 0 {
      diskLoss = .unsynced
      harmedGroups.insert(servers[server].group)
    }
    (disk.term, disk.vote) = (current.term, current.vote)
    servers[server].interval = -1
    restart(server, from: disk, servers, &world)
  }

  /// Booting from the disk discards what the server had in memory.
  private mutating func restart(
    _ server: Int, from disk: RaftDisk, _ servers: GroupServers, _ world: inout World
  ) {
    (nodes[server].disk, nodes[server].applied) = (disk, 0)
    boot(server, now: world.clock(of: servers[server].host), &world)
  }

  mutating func wipe(_ server: Int, _ servers: inout GroupServers, _ world: inout World) {
    diskLoss = .wiped
    harmedGroups.insert(servers[server].group)
    erase(server, &servers, &world)
  }

  private mutating func erase(_ server: Int, _ servers: inout GroupServers, _ world: inout World) {
    // The server's configuration still lists the group's voters, and the shard directory its shards.
    // A server that is not a voter yet learns the voters from the leader.
    let voters = servers.present(servers[server].group).filter { servers[$0].counts }
    let disk = RaftDisk(
      baseVoters: voters.contains(server) ? SlotSet(voters.map { servers[$0].slot }) : [],
      baseShards: nodes[server].shards, needsSnapshot: true)
    servers.syncDisk(of: servers[server].host, &world)
    restart(server, from: disk, servers, &world)
  }

  /// Erases a server whose applied entries contradict its leader's log. It keeps its term and its
  /// vote, and the leader then sends it a snapshot.
  mutating func discardState(_ server: Int, _ servers: inout GroupServers, _ world: inout World) {
    let (host, group) = (servers[server].host, servers[server].group)
    if !harmedGroups.contains(group) { isSafetyBroken = true }
    let (term, vote) = (nodes[server].disk.term, nodes[server].disk.vote)
    dropKeys(of: server, &servers, &world)
    erase(server, &servers, &world)
    (nodes[server].disk.term, nodes[server].disk.vote) = (term, vote)
    servers.dropPending(of: [server])
    servers.moves.forget([server])
    world.note(
      inGroup: group,
      "\(world.name(host)) discards its replica: "
        + "the leader lacks committed entries")
  }

  /// Removes the group's keys from the server's disk.
  func dropKeys(of server: Int, _ servers: inout GroupServers, _ world: inout World) {
    let keys = keys(of: servers[server].group, &world)
    for key in keys { world.hosts[servers[server].host.index].store.remove(key) }
    world.noteReplicasLost(keys, diskLoss ?? .wiped)
  }

  /// Makes sure that a new leader's writes get later versions than every acknowledged write, even
  /// if its log is shorter than the log that held them.
  mutating func rebaseVersions(
    _ leader: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    var latest: UInt64 = 0
    for key in keys(of: servers[leader].group, &world) {
      let time = UInt64(clamping: world.ledger.acknowledged.frontier(key).time)
      latest = max(latest, time & (1 << RaftEntry.indexBits - 1))
    }
    guard latest > nodes[leader].disk.log.lastIndex + nodes[leader].writes.indexOffset else {
      return
    }
    act(leader, &servers, &world) { node, now, _, effects in
      _ = node.propose(.rebase(after: latest), now: now, &effects)
    }
  }

  /// Gives a new leader the steps of shard moves that its group has lost. The group would otherwise
  /// refuse a shard that the directory gives it, for good.
  mutating func correctShards(of leader: Int, _ servers: inout GroupServers, _ world: inout World) {
    let (group, node) = (servers[leader].group, nodes[leader])
    let logged = stride(from: node.applied + 1, through: node.disk.log.lastIndex, by: 1)
      .map { node.disk.log[$0].kind }
    var entries = servers.shardSteps[group].filter {
      !node.shards.hasApplied($0.step, of: $0.move, Int($0.shard)) && !logged.contains(.shard($0))
    }.map { RaftEntry(term: 0, kind: .shard($0)) }
    guard !entries.isEmpty else { return }
    // The leader will serve what its host still has of such a shard, so the followers need it too.
    let store = world.hosts[servers[leader].host.index].store
    let leftovers = keys(of: group, &world).filter {
      !mayRead($0, leader, &world) && store.get($0).version != .none
    }
    let gain = entries.lastIndex {
      if case .shard(let step) = $0.kind { step.step == .own } else { false }
    }
    entries.insert(
      contentsOf: leftovers.map { .adopted($0, store.get($0)) }, at: gain ?? entries.count)
    act(leader, &servers, &world) { node, now, _, effects in
      _ = node.propose(all: entries, now: now, &effects)
    }
  }

  /// Counts the acknowledged writes that a leader lacks as lost. Call this when it applies the
  /// first entry of its term, or gains a shard, because its disk then has every earlier entry.
  func countLostWrites(_ leader: Int, _ servers: inout GroupServers, _ world: inout World) {
    let (host, group) = (servers[leader].host, servers[leader].group)
    // A server with a later term will depose this leader, and may have the writes.
    guard servers.present(group).allSatisfy({ nodes[$0].term <= nodes[leader].term }) else {
      return
    }
    for key in keys(of: group, &world) where mayRead(key, leader, &world) {
      let held = world.effectiveVersion(world.hosts[host.index].store.get(key), key)
      world.lose(newerThan: held, key: key, diskLoss ?? .wiped)
    }
  }

  private func keys(of group: GroupID, _ world: inout World) -> ContiguousArray<UInt32> {
    ContiguousArray((0..<UInt32(world.keys.count)).filter { world.shardGroup(of: $0) == group })
  }
}

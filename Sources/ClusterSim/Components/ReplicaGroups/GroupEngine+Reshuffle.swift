import Formatting

/// A server that was added to a running group, and the cost of bringing it up to date.
public struct ReplicaArrival: Sendable, Equatable {
  public let group: Int
  public let host: NodeID
  public let began: Instant
  /// When the server finished receiving the snapshot. From then on, it replicates the log.
  public internal(set) var copiedAt: Instant?
  /// The time at which the new server caught up. From then on, the server counts toward majorities
  /// and toward the acknowledgments that a write needs.
  public internal(set) var countsAt: Instant?
  /// The number of keys that the server received in snapshots. `bytes` is the total size of their
  /// values.
  public internal(set) var keys = 0
  public internal(set) var bytes = 0
  /// The server's maximum replication lag since it received the snapshot, measured in log entries
  /// and in time.
  public internal(set) var maxLagEntries = 0
  public internal(set) var maxLag = SimDuration.zero

  static let maxHistory = 64
}

/// The interval between steps of a change to the replica groups, in nanoseconds.
let reshufflePeriod: Int64 = 50_000_000

// Adds and removes nodes while clients keep writing. The code acts as an operator with direct
// access to the servers, so its commands don't cross the simulated network.
extension GroupEngine {
  /// Starts moving replicas between nodes when a node joins or leaves the cluster. Only one such
  /// change runs at a time, and later ones are queued. A change's steps are planned only when it
  /// starts.
  mutating func beginReshuffle(
    _ change: Movement.Change, _ servers: inout GroupServers, _ world: inout World
  ) {
    if case .join = change { addHosts(forHosts: world.hosts.count, servers) }
    guard servers.reshuffle == nil, servers.scaling == nil else {
      servers.waitingChanges.append(change)
      return
    }
    let nodes = world.storageNodes.filter { node in
      if case .join(node) = change { return true }
      return world.hosts[node.index].ringRole == .member
    }
    servers.reshuffle = GroupReshuffle(
      change, servers.groups.indices.map { servers.hosts(ofGroup: $0) },
      size: world.settings.storage.n, nodes: nodes,
      running: NodeSet(nodes.filter { world.hosts[$0.index].state == .up }),
      domains: world.spreadDomains)
    world.queue.push(time: world.now.nanoseconds + reshufflePeriod, kind: .movement)
  }

  /// Takes the next safe step in moving one of a replica group's servers to another node.
  mutating func continueReshuffle(_ servers: inout GroupServers, _ world: inout World) {
    guard let step = servers.reshuffle?.steps.popFirst() else {
      finishReshuffle(&servers, &world)
      return
    }
    // If this server's move can't proceed yet, put it at the back of the queue.
    if let next = advance(step, &servers, &world) { servers.reshuffle!.steps.append(next) }
    world.queue.push(time: world.now.nanoseconds + reshufflePeriod, kind: .movement)
  }

  /// Updates the ring and the clients' choice of coordinators after every server has moved.
  private mutating func finishReshuffle(_ servers: inout GroupServers, _ world: inout World) {
    guard let done = servers.reshuffle else { return }
    servers.reshuffle = nil
    world.updatePlacement(after: done.change)
    let moved = "\(counted(done.total, "replica")) moved"
    switch done.change {
    case .join(let node):
      world.hosts[node.index].ringRole = .member
      world.note(.ring, "\(world.name(node)) joined, \(moved)")
    case .leave(let node):
      world.markDrained(node)
      world.note(.ring, "\(world.name(node)) left, \(moved)")
    case .rearrange, .reshard: break
    }
    world.chooseCoordinators()
    world.topologyChanged()
    if !servers.waitingChanges.isEmpty {
      beginReshuffle(servers.waitingChanges.removeFirst(), &servers, &world)
    }
  }

  /// Adds an empty, non-voting server to the replica group that `step` changes, and returns the
  /// step with the server's slot filled in. If the group has no free slot yet, returns the step
  /// unchanged.
  mutating func addServer(
    _ step: GroupReshuffle.Step, _ servers: inout GroupServers, _ world: inout World
  ) -> GroupReshuffle.Step {
    guard let slot = freeSlot(in: step.group, servers) else { return step }
    let server = servers.add(to: step.group, slot: slot, on: step.to, counts: false)
    initializeServer(server, &servers, &world)
    var step = step
    step.slot = slot
    return step
  }

  /// Returns a free slot (server index within the replica group), or nil if there is none. Prefers
  /// a slot that was never used. Otherwise reuses the slot of the oldest removed server that no
  /// member still refers to.
  private func freeSlot(in group: Int, _ servers: GroupServers) -> Int? {
    let all = servers.groups[group]
    guard all.count == RaftNode.maxServers else { return all.count }
    let known = servers.present(group).reduce(0) { $0 | slots(knownTo: $1) }
    return all.filter { servers[$0].isRetired && known >> UInt32(servers[$0].slot) & 1 == 0 }
      .min().map { servers[$0].slot }
  }

  /// Returns an error message if `layout` would give a replica group too many servers, and nil
  /// otherwise. `extra` is the number of further servers that each group must have room for.
  func slotLimitError(_ layout: [[NodeID]], extra: Int, _ servers: GroupServers) -> String? {
    // Every engine stores sets of servers as fixed-size bit sets, which limits the number of
    // servers in a group.
    let limit = RaftNode.maxServers
    for (group, hosts) in layout.enumerated() {
      if hosts.count + extra > limit { return "a replica group can have at most \(limit) servers" }
      guard group < servers.groups.count else { continue }
      let added = hosts.count { servers.server(of: group, on: $0) == nil } + extra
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

  /// Finishes one step of moving replicas for a node that is joining or leaving. Called once a new
  /// server has joined a replica group, either as a replacement or as an extra member.
  mutating func finishStep(
    _ step: GroupReshuffle.Step, _ servers: inout GroupServers, _ world: inout World
  ) {
    servers.memberChanges += step.from == nil ? 1 : 2
    let outcome = step.from.map { "replaced \(world.name($0))" } ?? "was added"
    world.note(.ring, "group \(step.group + 1): \(world.name(step.to)) \(outcome)")
    dropUnownedKeys(&servers, &world)
    world.topologyChanged()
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

extension World {
  /// Each host's failure domain (its zone or location). Empty if the settings don't require
  /// replicas to be spread across failure domains.
  var spreadDomains: [Int] {
    switch settings.storage.replicasPerLocation.isEmpty ? settings.ring.spread : .location {
    case .none: []
    case .zone: hosts.map { FailureDomain(location: $0.location, zone: $0.zone).zoneKey }
    case .location: hosts.map { Int($0.location) }
    }
  }

  /// Updates the data placement after a node has joined or left the cluster.
  mutating func updatePlacement(after change: Movement.Change) {
    guard let target = target(of: change) else { return }
    placement = target
    placementRevision += 1
  }
}

extension GroupServers {
  /// The reason why a node cannot be removed, or nil if removal is allowed.
  func removalError(staying: Int) -> String? {
    let size = layout.map(\.count).max() ?? 0
    return staying < size
      ? "a replica group needs \(size) different nodes; add a node first" : nil
  }

  // MARK: Progress of new servers

  mutating func noteArrival(of server: Int, at now: Instant) {
    if arrivals.count == ReplicaArrival.maxHistory { arrivals.removeFirst() }
    arrivals.append(ReplicaArrival(group: self[server].group, host: self[server].host, began: now))
  }

  /// Records a new server's replication lag. `backlog` holds the number of log entries that the
  /// server lacks, and the age of the oldest missing entry. `backlog` is nil until the server has
  /// received its snapshot.
  mutating func recordLag(
    _ step: GroupReshuffle.Step, backlog: (entries: Int, age: SimDuration?)?, at now: Instant
  ) {
    guard
      let index = arrivals.lastIndex(where: { $0.group == step.group && $0.host == step.to }),
      let backlog
    else { return }
    if arrivals[index].copiedAt == nil { arrivals[index].copiedAt = now }
    arrivals[index].maxLagEntries = max(arrivals[index].maxLagEntries, backlog.entries)
    if let age = backlog.age { arrivals[index].maxLag = max(arrivals[index].maxLag, age) }
  }

  mutating func recordActivation(_ step: GroupReshuffle.Step, at now: Instant) {
    let index = arrivals.lastIndex { $0.group == step.group && $0.host == step.to }
    if let index, arrivals[index].countsAt == nil { arrivals[index].countsAt = now }
  }
}

// These methods describe the links between locations, and which keys clients can access over those
// links.
extension Simulation {
  /// Returns the state of the links from one location's nodes to another's. `from` and `to` are
  /// location indexes.
  public func links(from: Int, to: Int) -> LinksView {
    let senders = nodes(in: from)
    let receivers = nodes(in: to)
    let all = NodeSet(receivers)
    var blocked = 0
    var degraded = 0
    var added: Int64 = 0
    for sender in world.network.rules.isEmpty ? [] : senders {
      var severed = NodeSet()
      var affected = NodeSet()
      var delay: Int64 = 0
      for rule in world.network.rules where rule.from.contains(sender) {
        let hit = rule.to.intersection(all).subtracting([sender])
        guard !hit.isEmpty else { continue }
        switch rule.effect {
        case .blocked: severed.formUnion(hit)
        case .delay(let time):
          affected.formUnion(hit)
          delay += time
        case .lossy, .duplicate, .reorder: affected.formUnion(hit)
        }
      }
      blocked += severed.count
      degraded += affected.subtracting(severed).count
      added = max(added, delay)
    }
    let own = from == to ? senders.count : 0
    return LinksView(
      pairs: senders.count * receivers.count - own, blocked: blocked, degraded: degraded,
      latency: latency(from, to), added: added)
  }

  /// The hosts with which one can't exchange messages, because a partition blocks either direction.
  public func unreachable(from host: NodeID) -> NodeSet {
    var hosts = NodeSet()
    for rule in world.network.rules where rule.effect == .blocked {
      if rule.from.contains(host) { hosts.formUnion(rule.to) }
      if rule.to.contains(host) { hosts.formUnion(rule.from) }
    }
    return hosts.subtracting([host])
  }

  /// A location's nodes, without those that have left.
  public func nodes(in location: Int) -> [NodeID] {
    world.storageNodes.filter {
      Int(world.hosts[$0.index].location) == location && world.hosts[$0.index].state != .left
    }
  }

  private func latency(_ from: Int, _ to: Int) -> Double? {
    guard world.settings.network.replicaDelays == .links else { return nil }
    return meanDelay(from, to)
  }

  /// The configured mean one-way delay between two locations, or within one, in nanoseconds.
  public func meanDelay(_ from: Int, _ to: Int) -> Double {
    let network = world.settings.network
    return from == to
      ? Double(network.local.nanoseconds) + network.localJitter.mean
      : Double(world.remoteBaseLatency(from, to)) + network.betweenJitter.mean
  }

  // MARK: Keys

  /// The replica group that stores a key, or nil with the leaderless engine.
  public func group(ofKey key: String) -> GroupID? {
    world.sharded?.group(of: key, token: world.token(ofKey: key))
  }

  /// Returns whether each key is fresh, stale or unavailable for the location's clients, indexed by
  /// key number. This visits all keys, so call it only when links, nodes or settings have changed.
  public func keyAccess(location: Int) -> [KeyAccess] { access(to: keyNumbers, from: location) }

  /// The same for one key. Nil if no request has used it.
  public func access(toKey key: String, location: Int) -> KeyAccess? {
    world.keys.number(of: key).map { access(to: $0..<$0 + 1, from: location)[0] }
  }

  private func access(to keys: Range<UInt32>, from location: Int) -> [KeyAccess] {
    state.access(
      to: keys, from: location,
      diverges: promises.database.freshReads.hazards.contains(where: \.letsSidesDiverge))
  }

  /// Returns each key's position on the ring, and whether `node` holds a replica of that key.
  public func keyReplicas(on node: NodeID) -> [(turns: Double, isKept: Bool)] {
    keyNumbers.map {
      (turns(ofKey: $0), groups.servers.replicaNodes(of: $0, world).contains(node))
    }
  }

  /// For each of `storageNodes`, the share of all keys for which it is a replica. The shares add up
  /// to the replication factor.
  public var replicaShares: [Double] {
    var counts = Array(repeating: 0, count: world.hosts.count)
    for key in keyNumbers {
      for node in groups.servers.replicaNodes(of: key, world) { counts[node.index] += 1 }
    }
    return storageNodes.map { Double(counts[$0.index]) / Double(max(1, keyNumbers.count)) }
  }

  private var keyNumbers: Range<UInt32> {
    0..<UInt32(min(world.settings.workload.keys, world.keys.count))
  }

  private func turns(ofKey key: UInt32) -> Double {
    KeySpace.position(ofToken: world.keys.tokens[Int(key)])
  }
}

extension Simulation {
  /// The node that a location's driver takes for a group's leader. Nil if it connects to any node.
  public func leader(ofGroup group: GroupID, knownTo location: Int) -> NodeID? {
    let (drivers, id) = (
      state.clients.drivers, Drivers.ConnectionID(location: location, group: group)
    )
    guard world.routesDirectly, world.needsLeader(.write), !world.followersForward, drivers.has(id)
    else { return nil }
    return drivers[id].host
  }
}

extension Simulation.State {
  /// The loop is a method of the state, because each call from `Simulation` copies the whole state.
  fileprivate func access(to keys: Range<UInt32>, from location: Int, diverges: Bool) -> [KeyAccess]
  {
    let beyond = diverges ? unreachable(from: location) : NodeSet()
    var world = world
    var result: [KeyAccess] = []
    for key in keys { result.append(access(key, location, beyond: beyond, &world)) }
    return result
  }

  /// Returns the running nodes that this location's requests can't reach, or not from every node
  /// that they go to. Those requests can miss the writes that such a node accepts.
  private func unreachable(from location: Int) -> NodeSet {
    let side = world.reach[location]
    let entries = world.routesDirectly ? world.storageNodes.filter(side.contains) : []
    return NodeSet(
      world.storageNodes.filter { node in
        world.hosts[node.index].state == .up && world.isMember(node)
          && (!side.contains(node) || entries.contains { !world.reachable($0, node) })
      })
  }

  private func access(_ key: UInt32, _ location: Int, beyond: NodeSet, _ world: inout World)
    -> KeyAccess
  {
    guard groups.isAvailable(.read, key: key, location: location, &world) else {
      return .unavailable
    }
    if !beyond.isEmpty, isWritten(key, on: beyond, &world) { return .stale }
    return groups.isAvailable(.write, key: key, location: location, &world) ? .fresh : .unavailable
  }

  /// Whether the clients of some location can write the key through one of these nodes.
  private func isWritten(_ key: UInt32, on nodes: NodeSet, _ world: inout World) -> Bool {
    // If reads and writes go to the leader, they part only when there are two.
    if let engine = groups.engine as? any LeaderEngine, !world.settings.readsAnyReplica {
      let running = groups.servers.present(world.shardGroup(of: key)).filter {
        world.hosts[groups.servers[$0].host.index].state == .up
      }
      guard running.count(where: { engine.ledTerm(of: $0) != nil }) > 1 else { return false }
    }
    let hasStandIns = !world.hasGroups && world.settings.storage.quorum == .sloppy
    let holders =
      hasStandIns ? nodes : nodes.intersection(NodeSet(groups.servers.replicaNodes(of: key, world)))
    return world.reach.indices.contains { writer in
      !world.reach[writer].intersection(holders).isEmpty
        && groups.isAvailable(.write, key: key, location: writer, &world)
    }
  }
}

// This extension determines which nodes store a key, and whether enough of them can be reached.
extension World {
  /// Creates the shard directory if the storage engine uses replica groups.
  mutating func startSharding() {
    guard hasGroups else { return }
    let storage = settings.storage
    sharded = ShardedKeys(
      ShardDirectory(storage.sharding, groups: storage.shards, names: keys.names), keys)
  }

  /// The index of the group that holds a key, according to the current directory.
  @inline(__always)
  package func shardGroup(of key: UInt32) -> GroupID { sharded!.group(of: key) }

  /// The node that owns the shard directory. This is the first storage node that has not left the
  /// cluster.
  var directoryOwner: NodeID? {
    guard sharded != nil else { return nil }
    return storageNodes.first { hosts[$0.index].ringRole != .left }
  }

  /// Returns the next batch of keys to copy from a host during a shard move, and the key at which
  /// to resume. The batch is sorted by key number, and holds at most `order.limit` keys that
  /// satisfy `isWanted`.
  func nextKeysToCopy(
    _ order: ShardCopyRequest, from host: NodeID, where isWanted: (UInt32, Versioned) -> Bool
  ) -> (keys: [(key: UInt32, entry: Versioned)], next: UInt32?) {
    var found: [(key: UInt32, entry: Versioned)] = []
    for key in order.cursor..<UInt32(max(Int(order.cursor), keys.count))
    where Int(sharded!.shardOfKey[Int(key)]) == order.shard {
      let entry = hosts[host.index].store.get(key)
      guard entry.version != .none, isWanted(key, entry) else { continue }
      if found.count == order.limit { return (found, key) }
      found.append((key, entry))
    }
    return (found, nil)
  }

  // MARK: Changes

  /// Returns the location and zone for a new node. `name` is the name of a location or a zone, or
  /// nil for the first location. Zones are numbered from 1, and 0 means no zone.
  func site(_ name: String?) throws(ActionError) -> (location: Int, zone: UInt16) {
    guard let name else { return (0, 0) }
    if let locationIndex = locationNames.firstIndex(of: name) { return (locationIndex, 0) }
    let zones = configuration.zones
    guard let zone = zones.firstIndex(where: { $0.name == name }) else {
      throw ActionError(Nearest.message("location", name, among: locationNames + zones.map(\.name)))
    }
    return (locationNames.firstIndex(of: zones[zone].location)!, UInt16(zone + 1))
  }

  /// The mapping of keys to replicas that would result from `change` under the current settings, or
  /// nil if there is nothing to do.
  mutating func target(of change: Movement.Change) -> ClusterPlacement? {
    let rules = ClusterPlacement.Rules(settings, locations: locationNames)
    switch change {
    case .join(let node): return placement.adding(ringMember(node), rules, keys: keys)
    case .leave(let node):
      // All nodes that were written off leave together, because none of them can receive keys.
      let leavers = isWrittenOff(node) ? nodes(.leaving).filter(isWrittenOff) : [node]
      return leavers.reduce(placement) { $0.removing($1, rules, keys: keys) }
    case .rearrange: return placement.under(rules, keys: keys)
    case .replicate: return placement
    case .reshard:
      let split = placement.ranges?.splittingFullest(
        keys.names, limit: settings.ring.rangeLimit)
      guard let split else {
        note(.ring, "there is no key range to split")
        return nil
      }
      note(
        .ring,
        "the largest range is split: \(split.keys) keys move from \(name(NodeID(split.from))) to "
          + name(NodeID(split.to)))
      return placement.with(split.ranges, keys: keys)
    }
  }

  /// The replicas that a key will have once the current rebalancing has finished. Empty if no
  /// rebalancing is in progress.
  func pendingReplicas(of key: UInt32) -> [NodeID] {
    pendingPlacement.map { replicas(of: key, in: $0) } ?? []
  }

  /// Extends each key's precomputed preference list to N nodes. Call this after raising the
  /// replication factor N.
  mutating func deepenPlacement() {
    let depth = settings.storage.n
    placement = placement.deepened(to: depth, keys: keys)
    pendingPlacement = pendingPlacement?.deepened(to: depth, keys: keys)
    placementRevision += 1
  }

  // MARK: Availability

  /// Whether every key has the same availability for a location's clients. This is true if the
  /// clients can reach every node, no rebalance is in progress, and neither the read nor the write
  /// consistency level depends on location.
  func reachesAllNodes(for location: Int) -> Bool {
    pendingPlacement == nil && reach[location].count == ringMemberCount
      && settings.storage.requiredResponses(.read) != nil
      && settings.storage.requiredResponses(.write) != nil
  }

  /// Whether clients in `location` can reach enough of the key's replicas for a read or write. With
  /// a sloppy quorum, any reachable node counts.
  mutating func isAvailableOnRing(_ kind: Operation.Kind, key: UInt32, location: Int) -> Bool {
    let coordinationKind: Coordination.Kind = kind == .read ? .read : .write
    guard let responses = settings.storage.requiredResponses(coordinationKind) else {
      return meetsByLocation(
        coordinationKind, key: key, side: reach[location], from: coordinatorLocations[location])
    }
    var needed = kind == .read ? max(responses, settings.storage.writeBackQuorum ?? 0) : responses
    if settings.storage.partialQuorum { needed = 1 }
    let side = reach[location].count
    switch settings.storage.quorum {
    case .sloppy:
      // A node stands in for no replica until it is on the ring, nor after it has left the ring.
      let outside = storageNodes.count == ringMemberCount ? [] : nodes(.joining) + nodes(.drained)
      return min(side - outside.count(where: reach[location].contains), settings.storage.n)
        >= needed
    case .strict:
      if side == ringMemberCount, pendingPlacement == nil {
        return min(side, settings.storage.n) >= needed
      }
      if kind == .write, pendingPlacement != nil, settings.storage.writesAreStrict {
        return lastingReplicas(of: key, among: reach[location]) >= needed
      }
      let position = position(of: key)
      var found = 0
      for rank in 0..<min(settings.storage.n, ringMemberCount)
      where reach[location].contains(placement.replica(at: position, rank: rank)) {
        found += 1
      }
      return found >= needed
    }
  }

  /// How many of these nodes count toward a write's quorum while the key moves. A replica that gives
  /// the key up counts only if those that take it over get the write too.
  private func lastingReplicas(of key: UInt32, among nodes: NodeSet) -> Int {
    let (old, new) = (ringReplicas(of: key), pendingReplicas(of: key))
    let added = new.filter { !old.contains($0) }
    let isHandedOver = (added.isEmpty ? new : added).allSatisfy(nodes.contains)
    return old.count { nodes.contains($0) && (isHandedOver || new.contains($0)) }
  }
}

// Describes where the keys are stored, for the dashboard's diagram of the hash ring.
extension Simulation {
  /// The maximum number of keys to include in the diagram of the key space. This is more than a
  /// screen can show.
  private static let maxKeysDrawn = 20_000

  private var keysDrawn: Range<Int> {
    0..<min(world.settings.workload.keys, world.keys.count, Self.maxKeysDrawn)
  }

  /// The rebalance in progress, or else the last one. Nil if the storage engine uses replica
  /// groups.
  public var rebalance: Rebalance? {
    ring.move.map { Rebalance($0, before: world.placement, endedAt: nil) } ?? ring.lastRebalance
  }

  /// The data placement that will apply after the current rebalance, or the current placement if no
  /// rebalance is in progress.
  public var targetPlacement: ClusterPlacement { world.pendingPlacement ?? world.placement }

  /// Returns the key ranges and their replicas under `placement`. If the engine uses replica
  /// groups, the ranges come from the shard directory and `placement` is ignored. This takes time
  /// linear in the number of tokens or keys.
  public func keySpace(_ placement: ClusterPlacement) -> KeySpace {
    if let sharded = world.sharded { return shardSpace(sharded) }
    switch placement.scheme {
    case .ring: return ringSpace(placement.ring, .ring)
    case .ketama: return ringSpace(placement.ketamaRing, .ketama)
    case .modulo, .range, .jump, .rendezvous, .maglev: return tableSpace(placement)
    }
  }

  /// Returns the key ranges that a leaderless cluster would have under other settings of the ring,
  /// once any current rebalance has finished.
  public func keySpace(with settings: Settings) -> KeySpace { keySpace(placement(with: settings)) }

  /// The replicas that a key would have in `keySpace(with:)`.
  public func replicas(ofKey key: String, with settings: Settings) -> [NodeID] {
    let placement = placement(with: settings)
    return placement.list(
      for: key, token: world.token(ofKey: key),
      count: min(settings.storage.n, placement.ring.members.count))
  }

  /// Returns a key's position in `space`, which must be this cluster's key space. If the keys are
  /// sharded, the position is the middle of the key's shard. Returns nil if `space` gives each key
  /// its own range.
  public func position(ofKey key: String, in space: KeySpace) -> Double? {
    switch space.form {
    case .ring:
      let isKetama = world.placement.scheme == .ketama
      return KeySpace.position(
        ofToken: isKetama ? KetamaPlacement.token(of: key) : world.token(ofKey: key))
    case .shards:
      guard let directory = world.sharded?.directory else { return nil }
      let shard = directory.shard(at: directory.position(of: key, token: world.token(ofKey: key)))
      return space.ranges.first { $0.shard?.index == shard }.map { $0.end - $0.share / 2 }
    case .keys: return nil
    }
  }

  /// Whether the ring is made of tokens that the scenario lists, instead of `ring.vnodes`.
  public var hasGivenRing: Bool { configuration.hasGivenRing }

  /// A node's tokens on a given ring, even if it is still joining. Empty on any other ring.
  public func positions(of node: NodeID) -> [Int64] {
    guard hasGivenRing else { return [] }
    return node.index < configuration.nodes.count
      ? configuration.nodes[node.index].tokens
      : world.ringMember(node).givenTokens.map(settings.ringScale.position(of:))
  }

  /// Where a key lies on a ring with a `ring.size`. Nil on any other ring.
  public func ringPosition(ofKey key: String) -> Int64? {
    guard settings.ringScale.size != nil, world.placement.scheme == .ring else { return nil }
    return settings.ringScale.position(of: world.token(ofKey: key))
  }

  private func ringSpace(_ ring: HashRing, _ scheme: PlacementScheme) -> KeySpace {
    let ranks = 0..<min(world.settings.storage.n, ring.depth)
    var ranges = ring.tokens.indices.map { index in
      KeySpace.Range(
        end: KeySpace.position(ofToken: ring.tokens[index]),
        share: ring.tokens.count == 1 ? 1 : Double(ring.arc(at: index)) * 0x1p-64,
        replicas: ranks.map { ring.replica(at: index, rank: $0) })
    }
    let keys = world.keys
    for key in keysDrawn {
      let token = scheme == .ketama ? KetamaPlacement.token(of: keys.names[key]) : keys.tokens[key]
      ranges[ring.index(of: token)].key = key
    }
    return KeySpace(form: .ring, ranges: ranges)
  }

  private func tableSpace(_ placement: ClusterPlacement) -> KeySpace {
    let ranks = 0..<min(world.settings.storage.n, placement.depth)
    var keys = Array(keysDrawn)
    if placement.scheme == .range {
      let names = world.keys.names
      keys.sort { names[$0].utf8.lexicographicallyPrecedes(names[$1].utf8) }
    }
    let count = Double(keys.count)
    return KeySpace(
      form: .keys,
      ranges: keys.enumerated().map { index, key in
        KeySpace.Range(
          end: Double(index + 1) / count, share: 1 / count,
          replicas: ranks.map { placement.replica(at: key, rank: $0) }, key: key)
      })
  }

  private func shardSpace(_ sharded: ShardedKeys) -> KeySpace {
    let directory = sharded.directory
    var counts = [Int](repeating: 0, count: directory.shards.count)
    var samples = [Int?](repeating: nil, count: directory.shards.count)
    let keys = keysDrawn
    for key in keys {
      counts[Int(sharded.shardOfKey[key])] += 1
      samples[Int(sharded.shardOfKey[key])] = key
    }
    var sum = 0
    return KeySpace(
      form: .shards,
      ranges: directory.order.map { shard in
        sum += counts[shard]
        let group = directory.shards[shard].group
        return KeySpace.Range(
          end: Double(sum) / Double(keys.count), share: Double(counts[shard]) / Double(keys.count),
          replicas: groups.servers.hosts(ofGroup: group), key: samples[shard],
          shard: (shard, group))
      })
  }
}

// Plans the shard moves that give every group the same number of keys.
extension ShardedKeys {
  /// A shard, or a part of one, that should move to another group.
  struct Transfer: Equatable {
    let shard: Int
    /// The number of keys to split off the shard, or nil if the whole shard moves.
    let keys: Int?
    let target: GroupID
  }

  /// Returns the next shard move that helps balance the keys across groups `0..<groups`, or nil if
  /// they are within 2% of an even split. Any group numbered `groups` or higher is being removed,
  /// so it gives away all its shards.
  func nextTransfer(toBalance groups: Int) -> Transfer? {
    let sizes = sizes
    var held = [Int](repeating: 0, count: directory.groups)
    for (shard, size) in sizes.enumerated() { held[directory.shards[shard].group] += size }
    let share = shardOfKey.count / groups
    let tolerance = max(1, share / 50)
    let target = GroupID.all(groups).min { held[$0] < held[$1] }!
    let leaving = directory.shards.first { $0.group.index >= groups }?.group
    let source = leaving ?? GroupID.all(groups).max { held[$0] < held[$1] }!
    let own = sizes.indices.filter { directory.shards[$0].group == source }
      .sorted { (sizes[$0], $0) < (sizes[$1], $1) }
    let canSplit = sizes.count < Self.limit
    var wanted = share - held[target]
    if leaving == nil {
      guard wanted > tolerance else { return nil }
      wanted = min(wanted, held[source] - share)
    } else if wanted <= 0 || !canSplit {
      return Transfer(shard: own[0], keys: nil, target: target)
    }
    // Prefer moving a whole shard to splitting one, because a split enlarges the directory. Unless
    // the source group is being removed, it must keep at least its fair share of the keys, or the
    // next move would just bring keys back to it.
    let limit = min(wanted + tolerance, leaving == nil ? held[source] - share : .max)
    if let whole = own.last(where: { sizes[$0] <= limit && (sizes[$0] > 0 || leaving != nil) }) {
      return Transfer(shard: whole, keys: nil, target: target)
    }
    return canSplit ? Transfer(shard: own[own.count - 1], keys: wanted, target: target) : nil
  }
}

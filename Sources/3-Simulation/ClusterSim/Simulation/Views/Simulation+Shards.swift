/// A shard's directory entry and its traffic.
public struct ShardView: Sendable, Equatable {
  /// The shard's number. Shard and group numbers start at 1 here, as in all user-facing output.
  public let number: Int
  public let group: GroupID
  /// A description of the shard's keys, such as `from user:3` or `orders:`.
  public let content: String
  public let keys: Int
  public let bytes: Int
  /// The number of requests served since the start. `rate` is the requests per second in the last
  /// sample.
  public let served: Int
  public let rate: Double
}

// Provides the state of the shards to the dashboard and to reports.
extension Simulation {
  /// The version number (epoch) of the current shard directory, or nil with the leaderless engine.
  public var directoryEpoch: Int? { world.sharded?.directory.epoch }

  /// The shards in key order. Empty with the leaderless engine.
  public var shards: [ShardView] {
    guard let sharded = world.sharded else { return [] }
    let counts = sharded.sizes
    return sharded.directory.order.map { number in
      ShardView(
        number: number + 1, group: sharded.directory.shards[number].group,
        content: content(of: number), keys: counts[number],
        bytes: counts[number] * world.settings.workload.valueSize,
        served: sharded.served(by: number), rate: sharded.rates[number])
    }
  }

  /// How many shards each replica group holds. Empty groups are missing.
  public var shardCounts: [GroupID: Int] {
    guard let directory = world.sharded?.directory else { return [:] }
    return directory.order.reduce(into: [:]) { $0[directory.shards[$1].group, default: 0] += 1 }
  }

  /// The share of all served requests that went to the busiest shard, or nil if no request was
  /// served.
  public var hottestShard: Double? {
    let served = shards.map(\.served)
    let sum = served.reduce(0, +)
    return sum == 0 ? nil : Double(served.max()!) / Double(sum)
  }

  private func content(of shard: Int) -> String {
    let directory = world.sharded!.directory
    let start = directory.shards[shard].start
    switch directory.sharding {
    case .range: return start.name.isEmpty ? "from the first key" : "from \(start.name)"
    case .hash:
      return "hash mod \(directory.parts) = \(start.part)"
        + (start.token > 0 ? ", upper part" : "")
    case .function:
      let family = KeyFamily(rawValue: Int(start.part) % KeyFamily.allCases.count)!
      return family.prefix + (start.token > 0 ? " upper part" : "")
    }
  }

  /// The last 64 finished shard moves, followed by the one in progress.
  public var shardMoves: [ShardMoveView] {
    (groups.servers.moves.past + (groups.servers.moves.current.map { [$0] } ?? [])).map {
      ShardMoveView($0, valueSize: world.settings.workload.valueSize)
    }
  }

  /// Shard routing counters. `stale` counts requests routed with a stale shard directory. `asked`
  /// counts requests for a new directory, and `told` counts new directories received.
  public var routing: (stale: Int, asked: Int, told: Int) {
    (
      groups.servers.moves.staleRoutes, groups.servers.moves.directoryRequests,
      groups.servers.moves.directoryUpdates
    )
  }

  /// Returns the version number (epoch) of the shard directory that a node uses for routing, or nil
  /// with the leaderless engine.
  public func routeEpoch(of node: NodeID) -> Int? { world.sharded?.route(of: node).epoch }
}

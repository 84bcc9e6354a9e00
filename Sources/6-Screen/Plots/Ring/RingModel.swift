import ClusterSim

/// A model of which node owns which keys, and of which keys change owner in a rebalance.
public struct RingModel {
  /// A contiguous range of the key space with one owner. Each arc starts where the previous arc
  /// ends.
  public struct Arc: Equatable {
    public let end: Double
    public let share: Double
    /// The node that holds the first replica of this arc's keys. If the arc is a shard, this is the
    /// shard's leader, or nil if the shard has no leader or several.
    public let owner: NodeID?
    /// The arc's owner before the rebalance, or nil if its owner doesn't change.
    public var previousOwner: NodeID?
    /// The index in `target.ranges` of the key range that will contain this arc after the
    /// rebalance.
    public let range: Int
  }

  /// The key-to-node assignment that requests currently use.
  public let current: KeySpace
  /// The assignment of keys to nodes once the rebalance has finished. It equals `current` if no
  /// data is being transferred.
  public let target: KeySpace
  /// The arcs of the ring diagram. The ring is split at every key range boundary that exists before
  /// the rebalance or after it (in `target`).
  public let arcs: [Arc]
  /// Each node's share of the key space after the rebalance.
  public private(set) var shares: [NodeID: Double] = [:]
  /// `given` is the fraction of the key space that each node gives up in the rebalance, and `taken`
  /// is the fraction that each node takes over. A node may do both.
  public private(set) var given: [NodeID: Double] = [:]
  public private(set) var taken: [NodeID: Double] = [:]
  /// The share of the key space whose owner changes in the rebalance.
  public private(set) var movedShare = 0.0

  /// Whether one replica group holds all keys, so that there is no key space to draw.
  public var isOneShard: Bool { target.form == .shards && arcs.count == 1 }

  /// How long a finished rebalance stays on the screen.
  public static let lingerTime = SimDuration.seconds(20)

  /// Returns the rebalance that is in progress, or that has recently finished and is the latest news.
  public static func rebalance(_ simulation: Simulation) -> Rebalance? {
    guard let end = simulation.rebalance?.endedAt else { return simulation.rebalance }
    let isLatest = simulation.activeFaultTimelines.allSatisfy { $0.at <= end }
    return isLatest && simulation.now - end < lingerTime ? simulation.rebalance : nil
  }

  /// - Parameter leaders: The leader of each group. Empty for the leaderless engine.
  public init(_ simulation: Simulation, leaders: [NodeID?] = []) {
    let current = simulation.keySpace(simulation.placement)
    // Compare ring positions before and after a rebalance only if both use the same placement
    // scheme.
    guard let rebalance = Self.rebalance(simulation),
      rebalance.before.scheme == simulation.targetPlacement.scheme
    else {
      self.init(current, leaders: leaders)
      return
    }
    let isStreaming = rebalance.endedAt == nil
    let before = isStreaming ? current : simulation.keySpace(rebalance.before)
    let target = isStreaming ? simulation.keySpace(simulation.targetPlacement) : current
    self.init(current, target, Self.arcs(from: before, to: target))
  }

  /// Creates the model for a key space with no rebalance in progress.
  public init(_ space: KeySpace, leaders: [NodeID?] = []) {
    let arcs = space.ranges.enumerated().map { index, range in
      let owner = range.shard.map { $0.group.index < leaders.count ? leaders[$0.group] : nil }
      return Arc(
        end: range.end, share: range.share, owner: owner ?? range.replicas.first, range: index)
    }
    self.init(space, space, arcs)
  }

  private init(_ current: KeySpace, _ target: KeySpace, _ arcs: [Arc]) {
    (self.current, self.target, self.arcs) = (current, target, arcs)
    for arc in arcs {
      guard let owner = arc.owner else { continue }
      shares[owner, default: 0] += arc.share
      guard let previous = arc.previousOwner else { continue }
      given[previous, default: 0] += arc.share
      taken[owner, default: 0] += arc.share
      movedShare += arc.share
    }
  }

  private static func arcs(from before: KeySpace, to after: KeySpace) -> [Arc] {
    let ends = Set(before.ranges.map(\.end) + after.ranges.map(\.end)).sorted()
    return zip([ends[ends.count - 1] - 1] + ends, ends).map { start, end in
      let range = after.index(at: end)
      let owner = after.ranges[range].replicas.first
      let previous = before.ranges[before.index(at: end)].replicas.first
      return Arc(
        end: end, share: end - start, owner: owner,
        previousOwner: previous == owner ? nil : previous, range: range)
    }
  }

  public func index(at position: Double) -> Int {
    var (low, high) = (0, arcs.count)
    while low < high {
      let middle = (low + high) / 2
      if arcs[middle].end < position { low = middle + 1 } else { high = middle }
    }
    return low == arcs.count ? 0 : low
  }

  /// One ring token that is visited during the clockwise search for a key's replicas.
  public struct Stop: Equatable {
    public let position: Double
    public let node: NodeID
    /// How many of the key's replicas the walk has found, with this token's node. Nil if the walk
    /// skips the token.
    public let rank: Int?
  }

  /// Walks the ring clockwise from a key's position until all its replicas are found, and returns
  /// the tokens visited. The result includes tokens that were skipped, because their node was
  /// already chosen or their failure domain already had enough replicas.
  public func walk(from position: Double) -> [Stop] {
    guard current.form == .ring else { return [] }
    let first = current.index(at: position)
    let replicas = current.ranges[first].replicas
    var missing = Set(replicas)
    var stops: [Stop] = []
    for step in current.ranges.indices where !missing.isEmpty {
      let range = current.ranges[(first + step) % current.ranges.count]
      let node = range.replicas[0]
      let rank = missing.remove(node).map { _ in replicas.count - missing.count }
      stops.append(Stop(position: range.end, node: node, rank: rank))
    }
    return stops
  }

  /// Returns the share of the key space that has at least one replica on `nodes` (`some`), and the
  /// share that has every replica on `nodes` (`all`).
  public func shares(replicatedOn nodes: NodeSet) -> (some: Double, all: Double) {
    current.ranges.reduce(into: (0, 0)) { sum, range in
      let count = range.replicas.count(where: nodes.contains)
      if count > 0 { sum.some += range.share }
      if count == range.replicas.count { sum.all += range.share }
    }
  }

  /// The share of the keys that have fewer than `count` replicas on other nodes than these.
  public func share(withFewerThan count: Int, besides nodes: NodeSet) -> Double {
    current.ranges.filter { $0.replicas.count { !nodes.contains($0) } < count }
      .reduce(0) { $0 + $1.share }
  }
}

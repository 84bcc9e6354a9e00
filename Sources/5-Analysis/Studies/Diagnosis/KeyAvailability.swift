import ClusterSim

/// Whether one location's clients can read and write a key now, and the numbers that decide it.
public struct KeyAvailability: Hashable {
  /// How many of a key's replicas the clients reach, and how many their requests wait for.
  public struct Counts: Hashable {
    public let reached: Int
    public let replicas: Int
    public let reads: Int
    public let writes: Int
    /// Whether only the replicas in the clients' own location count.
    public let isLocal: Bool
  }

  public private(set) var canRead: Bool
  public private(set) var canWrite: Bool
  /// Whether reads can miss the writes that are made beyond a partition.
  public let mayBeStale: Bool
  /// Whether other nodes take the place of replicas that the clients don't reach.
  public private(set) var usesStandIns = false
  /// Nil unless these counts alone decide `canRead` and `canWrite`.
  public var counts: Counts?

  /// Returns nil if no request has used the key.
  public init?(ofKey key: String, in location: Int, _ simulation: Simulation) {
    guard let can = simulation.availability(key: key, location: location) else { return nil }
    (canRead, canWrite) = can
    mayBeStale = simulation.access(toKey: key, location: location) == .stale
    let (storage, side) = (simulation.settings.storage, simulation.side(ofLocation: location))
    if storage.engine == .raft, let group = simulation.group(ofKey: key) {
      requireLeader(of: simulation.raftGroups[group], on: side, simulation)
    }
    guard storage.engine == .leaderless else { return }
    let replicas = simulation.replicas(ofKey: key)
    let reached = replicas.count(where: side.contains)
    usesStandIns = storage.quorum == .sloppy && reached < min(replicas.count, side.count)
    guard !usesStandIns, !storage.partialQuorum,
      let counts = Self.counts(replicas, in: location, simulation),
      can == (counts.reached >= counts.reads, counts.reached >= counts.writes)
    else { return }
    self.counts = counts
  }

  /// Takes back what the requests refute. Replicas can be reachable, and yet too slow for every one.
  ///
  /// - Parameter outcomes: What the location's requests have got since the last change.
  public mutating func check(against outcomes: Outcomes) {
    func allFail(_ kind: RequestKind) -> Bool {
      [outcomes, outcomes[kind]].contains { $0.total >= Harm.fewestForShare && $0.succeeded == 0 }
    }
    guard canRead && allFail(.read) || canWrite && allFail(.write) else { return }
    canRead = canRead && !allFail(.read)
    canWrite = canWrite && !allFail(.write)
    counts = nil
  }

  /// A majority serves nothing until it has a leader that responds. A leader that reads without asking
  /// the others needs no majority for that.
  private mutating func requireLeader(
    of group: RaftGroupView, on side: NodeSet, _ simulation: Simulation
  ) {
    let claimants = group.servers.filter { server in
      let host = simulation.host(server.host)
      return [.leader, .staleLeader].contains(server.state) && host.state == .up && !host.gray
        && group.servers.contains {
          side.contains($0.host) && simulation.reachable($0.host, host.id)
        }
    }
    let hasLeader = claimants.contains { $0.state == .leader }
    switch simulation.settings.raft.reads {
    case .any: break
    case .local: canRead = !claimants.isEmpty
    case .log, .index, .lease: canRead = canRead && hasLeader
    }
    canWrite = canWrite && hasLeader
  }

  /// Returns nil if reads and writes count different sets of replicas, or those of each location.
  private static func counts(_ replicas: [NodeID], in location: Int, _ simulation: Simulation)
    -> Counts?
  {
    let (storage, side) = (simulation.settings.storage, simulation.side(ofLocation: location))
    let isLocal =
      simulation.locationNames.count > 1 && storage.readLevel.isLocal && storage.writeLevel.isLocal
    let counted = replicas.filter { !isLocal || simulation.host($0).location == location }
    func needed(_ level: Settings.Level, _ count: Int) -> Int? {
      if let size = level.requiredReplies(n: storage.n, count: count) { return size }
      guard isLocal || simulation.locationNames.count == 1 else { return nil }
      return level == .localOne ? 1 : counted.count / 2 + 1
    }
    guard let reads = needed(storage.readLevel, storage.r),
      let writes = needed(storage.writeLevel, storage.w)
    else { return nil }
    return Counts(
      reached: counted.count(where: side.contains), replicas: counted.count, reads: reads,
      writes: writes, isLocal: isLocal)
  }
}

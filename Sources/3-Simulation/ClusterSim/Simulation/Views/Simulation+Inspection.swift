import Consistency

/// Read-only access to the world's state for other modules.
extension Simulation {
  public var configuration: ClusterConfiguration { world.configuration }

  public var settings: Settings { _read { yield world.settings } }

  public var now: Instant { world.now }

  public var eventsProcessed: Int { world.eventsProcessed }

  public var storageNodes: [NodeID] { world.storageNodes }

  public var cacheServers: [NodeID] { world.cacheServers }

  public var clientHosts: [NodeID] { world.clientHosts }

  public var balancerHosts: [NodeID] { world.balancerHosts }

  public var webServers: [NodeID] { world.webServers }

  public var placement: ClusterPlacement { _read { yield world.placement } }

  public var metrics: Metrics { _read { yield world.metrics } }

  public var traces: TraceRing { _read { yield world.traces } }

  public var log: EventLog { _read { yield world.log } }

  public var retransmissions: Int { world.retransmissions.count }

  public var duplicates: Int { world.duplicates }
}

// Lookups and counters that the simulation exposes to other modules.
extension Simulation {
  /// The host with this name.
  public func hostID(named name: String) -> NodeID? { world.hostID(named: name) }

  public var locationNames: [String] { world.locationNames }

  /// The names of the zones in all locations. `HostView.zone` is an index into this list.
  public var zoneNames: [String] { world.zoneNames }

  /// Whether messages can currently pass in both directions.
  public func reachable(_ a: NodeID, _ b: NodeID) -> Bool { world.reachable(a, b) }

  /// Whether a partition currently blocks messages from `a` to `b`.
  public func isBlocked(from a: NodeID, to b: NodeID) -> Bool { world.isBlocked(from: a, to: b) }

  /// The key's position on the hash ring.
  public func token(ofKey key: String) -> UInt64 { world.token(ofKey: key) }

  /// Returns the name of the key with this number.
  public func keyName(_ key: UInt32) -> String { world.keyName(key) }

  /// Nil if the workload has no keys.
  public var mostPopularKey: String? { world.settings.workload.keys > 0 ? keyName(0) : nil }

  /// The node that owns the shard directory, which is the first node that has not left.
  public var directoryOwner: NodeID? { world.directoryOwner }

  /// The number of keys sent in snapshot transfers. `copiedBytes` is their total size.
  public var copiedKeys: Int { groups.servers.snapshotKeys }
  public var copiedBytes: Int { groups.servers.snapshotBytes }
  /// Servers added to running groups, oldest first; the last 64 are kept.
  public var arrivals: [ReplicaArrival] { groups.servers.arrivals }
  public var keysMoved: Int { world.keysMoved }
  public var bytesMoved: Int { world.bytesMoved }
  /// The last 64 actions, oldest first.
  public var pastActions: [PastAction] { injected.pastActions }
  /// The number of planned actions that have come due so far.
  public var plannedDone: Int { injected.plannedDone }
  public var actionLog: [TimedAction] { injected.actionLog }
  public var falseSuspicions: Int { injected.falseSuspicions }
  public var readRepairs: Int { quorum.readRepairs }
  /// The acknowledged writes that are permanently lost.
  public var lostWrites: LostWrites { world.ledger.lost }

  /// Whether the host is a DNS resolver. A request that passes one stands for the client's lookup.
  package func isResolver(_ id: NodeID) -> Bool {
    let host = world.hosts[id.index]
    return host.kind == .tier && TierCatalog.types[Int(host.tier)] == DNS.self
  }
  public var hintsStored: Int { world.hintsStored }
  public var hintsDelivered: Int { world.hintsDelivered }
  public var hintsDropped: Int { world.hintsDropped }
  /// How many of `hintsDropped` a node refused because it had `storage.hint_limit` already.
  public var hintsOverLimit: Int { world.hintsOverLimit }
  /// The number of hints lost because their holder's disk was wiped, or because the holder was
  /// killed before it synced them.
  public var hintsLost: Int { world.hintsLost }
  /// The number of reads that wrote their value back to the replicas before responding
  /// (`storage.read_write_back`).
  public var readsWrittenBack: Int { quorum.readsWrittenBack }
  /// Planned actions that could not be applied, oldest first.
  public var refusedActions: [RefusedAction] { injected.refusedActions }
  /// What was risky about the actions that ran anyway, oldest first.
  public var actionWarnings: [String] { injected.actionWarnings }
  public var checker: LiveChecker {
    // The checker puts off a verdict while a write is open, and a held write may stay open for good.
    heldMessageCount > 0 && world.settings.workload.rate == 0
      ? clients.checker.concluded() : clients.checker
  }

  /// A bug that a test switches on deliberately, to verify that the correctness checks detect it.
  package var plantedBug: PlantedBug? {
    get { world.plantedBug }
    set { world.plantedBug = newValue }
  }
}

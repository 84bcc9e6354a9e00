import ClusterSim

/// A run's counters at one moment. Two readings make a `LoadWindow`.
struct LoadReading {
  /// Work that was accepted but is not done yet: a replica's missing log entries, or queued jobs.
  fileprivate struct Backlog {
    let size: Int
    /// The total number of log entries or jobs ever added to the backlog.
    let added: Int
    var isLoadingSnapshot = false
  }

  fileprivate struct Replica: Hashable {
    let group: GroupID
    let host: NodeID
  }

  let at: Instant
  fileprivate let clients: [ClientMetrics]
  fileprivate let machines: [MachineView]
  fileprivate var replicas: [Replica: Backlog] = [:]
  fileprivate let queue: Backlog?
  private let hints: Int

  init(_ simulation: Simulation) {
    at = simulation.now
    clients = simulation.metrics.locations
    // Ignore a queue of background jobs, because its load doesn't depend on the request rate. A
    // `JobTest` judges it instead.
    let queuesWrites = simulation.writeBacklog != nil
    machines = simulation.machines.filter { $0.tier != .queue || queuesWrites }
    hints = simulation.hintsWaiting
    queue = (queuesWrites ? simulation.messageQueue : nil).map {
      Backlog(size: $0.flow.waiting, added: $0.flow.entered)
    }
    guard simulation.settings.storage.engine == .primaryReplica else { return }
    for (group, servers) in simulation.replicaGroups.byGroup {
      guard let primary = servers.first(where: { $0.role == .primary }) else { continue }
      // Ignore dead and unreachable replicas. They fall behind at any load, so their lag says
      // nothing about capacity.
      for server in servers
      where server.isRunning && server.counts && simulation.reachable(primary.host, server.host) {
        replicas[Replica(group: group, host: server.host)] = Backlog(
          size: server.lagEntries, added: Int(primary.last),
          isLoadingSnapshot: server.snapshotProgress != nil)
      }
    }
  }

  var isLoadingSnapshot: Bool { replicas.values.contains(where: \.isLoadingSnapshot) }

  /// The total number of log entries, hints and jobs that are waiting to be processed.
  var backlog: Int { replicas.values.reduce(hints + (queue?.size ?? 0)) { $0 + $1.size } }
}

/// Measurements of client requests and machine load over one time window of a run.
struct LoadWindow {
  /// How much a queue grew during the window.
  struct Growth {
    /// The queue's net growth as a share of all items that arrived during the window.
    var share = 0.0
    /// The queue's growth divided by the random variation expected in a stable queue. A value above
    /// 1 means that the growth is more than noise.
    var strain = 0.0

    var isGrowing: Bool { strain > 1 }

    init() {}

    init(by growth: Int, added: Int, noise: Double) {
      share = Double(growth) / Double(max(1, added))
      strain = Double(growth) / (5 + 0.015 * Double(added) + noise)
    }
  }

  public let length: SimDuration
  let byLocation: [ClientMetrics]
  let clients: ClientMetrics
  /// The tier and utilization of the busiest machine during the window.
  let busiest: (tier: SystemTier, utilization: Double)?
  /// The utilization of the busiest machine of each tier.
  let utilization: [SystemTier: Double]
  /// The few machines that are far busier than the rest of their tier; empty if the load is even.
  let outliers: [MachineView]
  /// How much the number of requests in flight grew during the window.
  let inFlight: Growth
  /// How much the replication lag grew during the window, on the replica where it grew most.
  let replicaLag: Growth
  let queueBacklog: Growth
  /// The writes per second that entered the queue.
  let queuedWriteRate: Double

  init(from start: LoadReading, to end: LoadReading) {
    let length = end.at - start.at
    self.length = length
    // `end` has more locations than `start` if a data center was added in between.
    byLocation = end.clients.enumerated().map {
      $0 < start.clients.count ? $1.since(start.clients[$0]) : $1
    }
    clients = .sum(byLocation)
    let earlierWork = Dictionary(uniqueKeysWithValues: start.machines.map { ($0.id, $0.work) })
    let loads = end.machines.map { machine in
      let work = machine.work - earlierWork[machine.id, default: .zero]
      return (
        machine: machine,
        utilization: work.seconds / length.seconds / Double(max(1, machine.concurrency))
      )
    }
    let busiest = loads.max { $0.utilization < $1.utilization }.map {
      (tier: $0.machine.tier, utilization: $0.utilization)
    }
    let peers = loads.filter { $0.machine.tier == busiest?.tier && $0.machine.phase == .serving }
    let near = peers.filter { $0.utilization > 0.7 * busiest!.utilization }
    self.busiest = busiest
    utilization = Dictionary(loads.map { ($0.machine.tier, $0.utilization) }, uniquingKeysWith: max)
    outliers = near.count * 2 <= peers.count && near.count <= 8 ? near.map(\.machine) : []
    let waiting = start.clients.reduce(0) { $0 + $1.begun - $1.operations }
    inFlight = Growth(
      by: clients.begun - clients.operations, added: clients.begun,
      noise: 3 * Double(max(0, waiting)).squareRoot())
    queueBacklog = Self.growth(from: start.queue, to: end.queue)
    queuedWriteRate = Double((end.queue?.added ?? 0) - (start.queue?.added ?? 0)) / length.seconds
    replicaLag =
      end.replicas.map { Self.growth(from: start.replicas[$0], to: $1) }
      .max { ($0.strain, $0.share) < ($1.strain, $1.share) } ?? Growth()
  }

  var peakUtilization: Double { busiest?.utilization ?? 0 }

  var failedShare: Double { 1 - (clients.availability ?? 1) }

  /// Whether most requests fail, as happens when queues are so long that clients time out first.
  /// The throughput then says nothing about the capacity.
  var hasCollapsed: Bool { failedShare > 0.7 }

  /// Successful requests per second.
  var throughput: Double { Double(clients.ok) / length.seconds }

  private static func growth(from start: LoadReading.Backlog?, to end: LoadReading.Backlog?)
    -> Growth
  {
    guard let start, let end else { return Growth() }
    let added = max(0, end.added - start.added)
    // Loading a snapshot resets a replica's lag, which hides the fact that the replica could not
    // keep up. For such a replica, assume that the backlog grew by at least a quarter of the new
    // entries.
    let growth =
      start.isLoadingSnapshot ? max(added / 4, end.size - start.size) : end.size - start.size
    return Growth(by: growth, added: added, noise: Double(added).squareRoot())
  }
}

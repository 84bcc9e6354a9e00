@testable import ClusterSim

/// Reproduces the WARS staleness model of Bailis et al. (VLDB 2012, sections 4.1 and 5.1) in the
/// full simulation. It uses the real coordinator, messages, replicas and metrics, with settings
/// that match the model's assumptions.
///
/// The coordinator is not a replica of the key, and contacts all N replicas. The delays between
/// coordinator and replicas follow published measurements, and everything else takes no time. There
/// is no read repair, hinted handoff or cache. Writes run one at a time. Each read begins `t` after
/// the client receives the write's acknowledgment.
public struct WARSRun {
  /// The number of reads made for each pause length, where the pause is the time between a write
  /// and the following read. `stale` counts how many of those reads were stale.
  public private(set) var reads: [Int]
  public private(set) var stale: [Int]
  /// The latency of each operation, in nanoseconds.
  private var readLatencies: [Int64] = []
  private var writeLatencies: [Int64] = []

  /// Runs the experiment. Each trial is a write, a pause and a read. There are `trials` trials for
  /// each pause length in `after`.
  public init(
    _ delays: ReplicaDelays, n: Int, r: Int, w: Int, after: [SimDuration], trials: Int, seed: UInt64
  ) {
    precondition(n >= 1 && n <= 8 && r >= 1 && r <= n && w >= 1 && w <= n)
    reads = Array(repeating: 0, count: after.count)
    stale = reads
    var simulation = Self.cluster(delays, n, r, w, seed)
    let key: UInt32 = 0
    let replicas = simulation.groups.servers.replicaNodes(of: key, simulation.world)
    guard let coordinator = simulation.world.storageNodes.first(where: { !replicas.contains($0) })
    else {
      preconditionFailure("n replicas leave one of n + 1 nodes free")
    }
    for _ in 0..<trials {
      for (index, span) in after.enumerated() {
        writeLatencies.append(Self.play(.write, key, coordinator, &simulation))
        simulation.run(until: simulation.world.now + span)
        let before = simulation.world.metrics.counted(\.stale)
        readLatencies.append(Self.play(.read, key, coordinator, &simulation))
        reads[index] += 1
        stale[index] += simulation.world.metrics.counted(\.stale) - before
      }
    }
    readLatencies.sort()
    writeLatencies.sort()
  }

  /// The share of reads that were fresh, for each tested delay between the write and the read.
  public var consistent: [Double] { zip(reads, stale).map { Double($0 - $1) / Double($0) } }

  /// Returns the read latency at quantile `share` (0 to 1), in milliseconds.
  public func readQuantile(_ share: Double) -> Double { Self.quantile(readLatencies, share) }
  public func writeQuantile(_ share: Double) -> Double { Self.quantile(writeLatencies, share) }

  private static func quantile(_ sorted: [Int64], _ share: Double) -> Double {
    let rank = Int((share * Double(sorted.count)).rounded(.up)) - 1
    return Double(sorted[min(max(0, rank), sorted.count - 1)]) / 1e6
  }

  private static func cluster(
    _ delays: ReplicaDelays, _ n: Int, _ r: Int, _ w: Int, _ seed: UInt64
  ) -> Simulation {
    var settings = Settings()
    settings.storage.n = n
    settings.storage.r = r
    settings.storage.w = w
    settings.storage.readRepair = false
    settings.storage.hints = false
    // Make the timeouts far longer than any sampled message delay, so that no request times out.
    settings.storage.timeout = .seconds(600)
    settings.client.timeout = .seconds(600)
    settings.cache.enabled = false
    settings.network.replicaDelays = delays
    settings.network.local = .zero
    settings.network.localJitter = .constant(.zero)
    settings.host.readService = .constant(.zero)
    settings.host.writeService = .constant(.zero)
    settings.workload.rate = 0
    settings.workload.keys = 1
    let configuration = ClusterConfiguration(
      name: "wars", seed: seed, locations: [.init(name: "here")],
      nodes: (1...n + 1).map { .init(name: "n\($0)", location: "here") }, settings: settings)
    guard let simulation = try? Simulation(configuration) else {
      preconditionFailure("the run's own configuration contradicts itself")
    }
    return simulation
  }

  /// Runs one operation to completion and returns its latency in nanoseconds.
  private static func play(
    _ kind: Operation.Kind, _ key: UInt32, _ coordinator: NodeID, _ simulation: inout Simulation
  ) -> Int64 {
    let ended = simulation.world.metrics.operations
    let begin = simulation.world.now
    simulation.state.beginOperation(kind, key: key, via: coordinator)
    while simulation.world.metrics.operations == ended { simulation.stepEvent() }
    return (simulation.world.now - begin).nanoseconds
  }
}

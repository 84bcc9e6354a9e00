import CellUI
import ClusterSim
import CommandSupport
import Dashboard
import Platform
import ScenarioFiles

extension Bench {
  static let all: [Bench] = [
    hold, gossip, quorum, defaultScenario, fork, frame, keys, memory,
  ]

  /// Measures the event queue with the classic hold model: the queue has `size` pending events, and
  /// each popped event schedules another.
  private static let hold = Bench(
    name: "hold", sizes: [100, 10_000, 1_000_000], range: 1...10_000_000, operations: 2_000_000
  ) { size, operations, seed in
    let outcome = KernelBench.hold(size: size, operations: operations!, seed: seed)
    return Outcome(operations: outcome.operations, stateHash: outcome.stateHash.hex)
  }

  /// Measures gossip of heartbeats among `size` nodes. Each gossip message that a node merges
  /// counts as one operation.
  private static let gossip = Bench(
    name: "gossip", sizes: [10, 100, 1000, 10_000], range: 2...65_536,
    operations: 2_000_000
  ) { size, operations, seed in
    let seconds = max(1, operations! / size)
    let outcome = KernelBench.gossip(nodes: size, seconds: seconds, seed: seed)
    return Outcome(operations: outcome.operations, stateHash: outcome.stateHash.hex)
  }

  /// Runs the default scenario for one simulated minute, unless a number of operations is given.
  /// Each event counts as one operation.
  private static let defaultScenario = Bench(
    name: "default", sizes: [8], range: 8...8, operations: nil
  ) { _, operations, seed throws(Failure) in
    var simulation = try defaultSimulation(seed)
    let start = Clock.cpuTime
    if let operations {
      _ = simulation.run(until: .zero + .seconds(86_400), maxEvents: operations)
    } else {
      simulation.run(until: .zero + .seconds(60))
    }
    return Outcome(
      operations: simulation.eventsProcessed, stateHash: simulation.stateHash,
      nanoseconds: Clock.cpuTime - start)
  }

  /// Measures the cost of a fork as `risks` uses it. Each operation forks the default scenario at
  /// 30 simulated seconds, kills a node, and runs the fork for 20 seconds.
  ///
  /// `start_ms` includes the fork's first 10ms of simulated time, because copy-on-write defers the
  /// copying until the fork runs.
  private static let fork = Bench(
    name: "fork", sizes: [8], range: 8...8, operations: 20
  ) { _, operations, seed throws(Failure) in
    var simulation = try defaultSimulation(seed)
    simulation.run(until: .zero + .seconds(30))
    var (starting, stateHash) = (Int64(0), "")
    let start = Clock.cpuTime
    for _ in 0..<operations! {
      let forkStart = Clock.cpuTime
      var fork = Fork(simulation)
      fork.schedule(TimedAction(at: simulation.now, action: .kill(host: "n3")))
      _ = fork.run(until: simulation.now + .milliseconds(10), events: .max)
      starting += Clock.cpuTime - forkStart
      _ = fork.run(until: simulation.now + .seconds(20), events: .max)
      stateHash = fork.simulation.stateHash
    }
    return Outcome(
      operations: operations!, stateHash: stateHash, nanoseconds: Clock.cpuTime - start,
      metrics: [("start_ms", Double(starting) / 1e6 / Double(operations!))])
  }

  /// Measures the time to draw a dashboard frame and diff it against the previous one. The
  /// benchmark's size is the number of cells on the screen, which is four times as wide as it is
  /// tall. The simulation advances 0.1s between frames, and that work is not timed.
  private static let frame = Bench(
    name: "frame", sizes: [10_000], range: 16...1_000_000, operations: 1000
  ) { size, operations, seed throws(Failure) in
    let height = Int((Double(size) / 4).squareRoot())
    var simulation = try defaultSimulation(seed)
    simulation.run(until: .zero + .seconds(30))
    let cache = DrawCache()
    var shown: CellGrid?
    var hash = StateHash()
    var spent: Int64 = 0
    for _ in 0..<operations! {
      simulation.run(until: simulation.now + .milliseconds(100))
      let start = Clock.cpuTime
      var canvas = Canvas(width: height * 4, height: height)
      Screen.draw(Scene(simulation, AppState(), cache: cache), &canvas)
      let runs = GridDiff.runs(from: shown, to: canvas.grid)
      shown = canvas.grid
      spent += Clock.cpuTime - start
      for run in runs { hash.mix(UInt64(run.y) << 32 | UInt64(run.x.count)) }
    }
    return Outcome(operations: operations!, stateHash: hash.hex, nanoseconds: spent)
  }

  private static func defaultSimulation(_ seed: UInt64) throws(Failure) -> Simulation {
    do throws(ScenarioError) {
      var configuration = try Catalog.find("default", folder: nil).configuration
      configuration.seed = seed
      guard let simulation = try? Simulation(configuration) else {
        preconditionFailure("the default scenario is invalid")
      }
      return simulation
    } catch {
      throw Failure(error.description)
    }
  }

  /// Measures client operations on the leaderless engine, with the network, queueing and all
  /// metrics enabled.
  ///
  /// The cluster has three nodes with N=3 R=2 W=2, no cache and no service times. Arrivals are
  /// Poisson at 1,000 req/s of simulated time, and half are reads. Each hop's delay is exponential
  /// with a mean of 1ms. The transport is UDP, because TCP's ordering would change the latency
  /// distribution. The live consistency checker is off, because `bench verdict` measures it
  /// separately.
  ///
  /// Only a handful of operations are in flight, as in the C++ reference implementation. That
  /// implementation uses a 4-ary heap and runs 3.8M ops/s at this rate, or 3.1M ops/s at 50,000
  /// req/s.
  static let quorum = Bench(
    name: "quorum", sizes: [3], range: 3...3, operations: 1_000_000
  ) { _, operations, seed in
    var settings = Settings()
    settings.cache.enabled = false
    settings.observe.verdict = false
    settings.network.transport = .udp
    settings.network.local = .zero
    settings.network.localJitter = .exponential(.milliseconds(1))
    settings.host.readService = .constant(.zero)
    settings.host.writeService = .constant(.zero)
    settings.host.coordinators = 100_000
    settings.workload.rate = 1000
    settings.workload.readShare = 0.5
    let configuration = ClusterConfiguration(
      name: "quorum", seed: seed, locations: [.init(name: "here")],
      nodes: (1...3).map { .init(name: "n\($0)", location: "here") }, settings: settings)
    guard var simulation = try? Simulation(configuration) else {
      preconditionFailure("the benchmark's configuration is invalid")
    }
    while simulation.metrics.operations < operations! {
      simulation.run(until: simulation.now + .milliseconds(100))
    }
    return Outcome(operations: simulation.metrics.operations, stateHash: simulation.stateHash)
  }

  /// Measures the memory of idle clusters of `size` nodes after ten simulated seconds, once for
  /// each failure detector. Reports final and peak resident bytes per node, after subtracting the
  /// memory of a ten-node cluster. All clusters stay in memory until the end, so that no cluster
  /// reuses memory that another one freed. Each simulation event counts as one operation.
  ///
  /// The default size is small because the heartbeat-based detectors keep n x n tables. With
  /// `--size 10000`, `heartbeat` takes 0.7 GB. `phi` takes 1.7 GB, because it also stores the mean
  /// and variance of the intervals.
  static let memory = Bench(
    name: "memory", sizes: [1000], range: 100...19_000, operations: nil
  ) { size, _, seed throws(Failure) in
    // Build a small cluster first, so that one-time memory allocations are not counted toward the
    // measured clusters. Those allocations don't depend on cluster size.
    var held = [try idle(10, .swim, seed)]
    held[0].run(until: idleEnd)
    var metrics: [(String, Double)] = []
    var hash = StateHash()
    var operations = 0
    for detector in [Settings.Detector.swim, .heartbeat, .phi] {
      PeakMemory.reset()
      let before = PeakMemory.resident
      var simulation = try idle(size, detector, seed)
      simulation.run(until: idleEnd)
      let bytes = { Double($0 - before) * 1024 / Double(size - 10) }
      metrics.append(("bytes_per_node_\(detector.rawValue)", bytes(PeakMemory.resident)))
      metrics.append(("peak_bytes_per_node_\(detector.rawValue)", bytes(PeakMemory.kilobytes)))
      operations += simulation.eventsProcessed
      hash.mix(UInt64(simulation.stateHash, radix: 16)!)
      held.append(simulation)
    }
    metrics.append(
      ("bytes_per_pending_event", KernelBench.bytesPerPendingEvent(maxEvents: 1 << 20)))
    return Outcome(operations: operations, stateHash: hash.hex, metrics: metrics)
  }

  private static let idleEnd = Instant.zero + .seconds(10)

  private static func idle(
    _ nodes: Int, _ detector: Settings.Detector, _ seed: UInt64
  ) throws(Failure) -> Simulation {
    var settings = Settings()
    settings.workload.rate = 0
    settings.cache.enabled = false
    settings.ring.vnodes = 16
    settings.membership.detector = detector
    // Use a long suspicion timeout to avoid false suspicions. Gossip spreads slowly in a large
    // cluster, because packet size is limited.
    settings.membership.suspectAfter = .seconds(60)
    settings.membership.phiSuspect = 100
    settings.membership.phiThreshold = 100
    let configuration = ClusterConfiguration(
      name: "memory", seed: seed, locations: [.init(name: "east"), .init(name: "west")],
      nodes: (0..<nodes).map { .init(name: "n\($0 + 1)", location: $0 % 2 == 0 ? "east" : "west") },
      settings: settings)
    do { return try Simulation(configuration) } catch { throw Failure(error.message) }
  }
}

import ClusterSim
import Consistency
import Testing

@testable import Predictions
@testable import Reports
@testable import ScenarioFiles

extension Prediction {
  /// Whether the prediction is wrong although all its assumptions hold: off by more than 15%, by
  /// more than four standard errors, and by a visible amount.
  var misleads: Bool {
    guard let measured, let predicted, violatedAssumptions.isEmpty else { return false }
    let visible =
      switch unit {
      case .share: 0.01
      case .milliseconds, .seconds, .rounds, .perMinute: 0.1
      case .ratio: 0.02
      }
    let allowed = max(visible, 2 * (error ?? 0), 0.15 * max(abs(measured), abs(predicted)))
    return abs(measured - predicted) > allowed
  }
}

/// Compares predictions with what the full simulation measures.
@Suite struct MeasuredPredictionTests {
  private func prediction(_ name: String, _ simulation: Simulation) throws -> Prediction {
    try #require(PredictionCatalog.all(simulation).first { $0.name == name })
  }

  private func built(
    _ name: String, seconds: Double, seed: UInt64 = 1, _ overrides: [String] = []
  ) throws -> Simulation {
    var configuration = try #require(try Catalog.builtIn(name)).applying(overrides: overrides)
      .configuration
    configuration.seed = seed
    var simulation = try Simulation(configuration)
    simulation.run(until: .zero + .seconds(seconds))
    return simulation
  }

  /// The table has P(wait) and Wq/S for M/M/c queues.
  @Test func erlangC_agreesWithTheTable() throws {
    for (servers, utilization, waits, wait) in [
      (2, 0.8, 0.7111, 1.7778), (4, 0.8, 0.5964, 0.7455), (10, 0.8, 0.4092, 0.2046),
      (10, 0.9, 0.6687, 0.6687), (10, 0.95, 0.8256, 1.6512),
    ] {
      let load = utilization * Double(servers)
      #expect(abs(MMcQueue.waits(load: load, servers: servers) - waits) < 1e-4)
      let mean = try #require(MMcQueue.meanWait(load: load, servers: servers))
      #expect(abs(mean - wait) < 1e-4)
    }
    #expect(MMcQueue.meanWait(load: 4, servers: 4) == nil)
    #expect(MMcQueue.longest(load: 4 - 1e-12, servers: 4) == .max)
  }

  /// By hand: 3 of 5 nodes up, two of three replicas needed: C(3,2) C(2,1) + C(3,3) of C(5,3) =
  /// 7/10; by the binomial with p = .6: 3 x .36 x .4 + .216 = .648.
  @Test func availability_binomialAndHypergeometric_matchHandCalculation() {
    #expect(
      abs(QuorumAvailability.hypergeometric(2, of: 3, up: 3, among: 5) - 0.7) < 1e-12)
    #expect(abs(QuorumAvailability.binomial(2, of: 3, up: 0.6) - 0.648) < 1e-12)
    #expect(QuorumAvailability.hypergeometric(2, of: 3, up: 7, among: 8) == 1)
    #expect(QuorumAvailability.hypergeometric(1, of: 1, up: 0, among: 4) == 0)
  }

  /// `clustertop run wars`: stale reads match what WARS predicts from the measured delays, and what
  /// `predict` gives for the fit, integrated over the age of the newest write.
  @Test func wars_measuredAndPredictedAgree() throws {
    let simulation = try built("wars", seconds: 8)
    let stale = try prediction("stale_reads", simulation)
    let (measured, predicted) = (try #require(stale.measured), try #require(stale.predicted))
    // Allow four standard errors for about 4,000 reads.
    let error = 4 * (predicted / Double(simulation.steadyPeriod.storeReads)).squareRoot()
    #expect(abs(measured - predicted) < error, "\(measured), predicted \(predicted)")
    #expect(stale.violatedAssumptions.isEmpty)
    var fit = QuorumPrediction(n: 3, r: 1, w: 1, model: PublishedFit.linkedInDisk.model, seed: 1)
    fit.run(trials: 5_000)
    // At l = 10 writes per second and key, the stale share is the integral of l e^(-l t) (1 -
    // P(t)).
    let step = 2.0
    let sum = stride(from: step / 2, to: 300, by: step).reduce(0.0) { sum, t in
      sum + 0.01 * (1 - 0.01 * t) * (1 - fit.consistent(at: t)) * step
    }
    #expect(abs(predicted - sum) < 0.1 * sum, "\(predicted), by the fit \(sum)")
  }

  /// The wait is within 10% of M/M/c if a node serves only reads and nothing else uses its workers.
  @Test func queueWait_matchesErlangC() throws {
    var settings = Settings()
    for (path, value) in [
      ("cache.enabled", "false"), ("storage.n", "1"), ("storage.r", "1"), ("storage.w", "1"),
      ("host.workers", "2"), ("host.read_service", "exponential 4ms"), ("workload.rate", "400"),
      ("workload.read_share", "100%"), ("host.queue", "1000"),
    ] { try settings.set(path, to: value) }
    var simulation = try Simulation(
      ClusterConfiguration(
        name: "line", seed: 3, locations: [.init(name: "here")],
        nodes: [.init(name: "n1", location: "here")], settings: settings))
    simulation.run(until: .zero + .seconds(40))
    let wait = try prediction("queue_wait", simulation)
    let (measured, predicted) = (try #require(wait.measured), try #require(wait.predicted))
    #expect(abs(measured / predicted - 1) < 0.1, "\(measured), predicted \(predicted)")
    #expect(wait.violatedAssumptions.isEmpty && predicted > 5)
  }

  /// A burst of waiting work breaks an assumption of the queueing formula. Latencies are predicted
  /// from measured delays, which include these waits.
  @Test func queue_afterABurst_reportsViolatedAssumptions() throws {
    let overrides = [
      "workload.rate=1200", "cache.enabled=false", "host.workers=1",
      "host.read_service=exponential 1ms", "host.write_service=exponential 1ms", "ring.vnodes=64",
    ]
    var simulation = try built("one-ring", seconds: 3, overrides)
    #expect(try prediction("queue_wait", simulation).violatedAssumptions.isEmpty)
    try simulation.inject(.burst(factor: 6, length: .seconds(1)))
    simulation.run(until: .zero + .seconds(6))
    #expect(try !prediction("queue_wait", simulation).violatedAssumptions.isEmpty)
    for row in PredictionCatalog.all(simulation) {
      #expect(!row.misleads, "\(row.name): \(row.measured ?? 0), \(row.predicted ?? 0)")
    }
  }

  /// Each invalidation of a popular key sends a bunch of cache misses to the database. After a burst,
  /// the nodes also replay hints into full queues.
  @Test(arguments: [["cache.coalesce=false"], ["cache.enabled=false", "workload.rate=220"]])
  func queue_onTheDefaultCluster_doesNotMisleadAfterABurst(overrides: [String]) throws {
    let services = ["host.read_service=exponential 6ms", "host.write_service=exponential 6ms"]
    var simulation = try built("default", seconds: 5, overrides + services)
    try simulation.inject(.burst(factor: 5, length: .seconds(10)))
    simulation.run(until: .zero + .seconds(45))
    #expect(try !prediction("queue_wait", simulation).misleads)
  }

  /// Requests that were sent during a partition don't count toward the availability after it heals.
  @Test func availability_afterAHeal_countsOnlyLaterRequests() throws {
    var simulation = try built("partition", seconds: 21.5)
    try simulation.inject(.heal(fault: nil))
    simulation.run(until: .zero + .seconds(23))
    let row = try prediction("available_reads", simulation)
    let (measured, predicted) = (try #require(row.measured), try #require(row.predicted))
    #expect(
      abs(measured - predicted) < 0.01 && row.violatedAssumptions.isEmpty,
      "\(measured), \(predicted)")
  }

  /// Averaged over 24 rings, the spread of the shares and the gossip lag are each within 15% of the
  /// prediction.
  @Test func ringAndGossip_onAverageAsPredicted() throws {
    var (spread, lag) = (0.0, 0.0)
    var (expectedSpread, expectedLag) = (0.0, 0.0)
    let seeds = 24
    for seed in 1...UInt64(seeds) {
      let overrides = ["workload.rate=0", "ring.vnodes=\(8 + seed)"]
      let simulation = try built(
        "default", seconds: 3.1 + 0.07 * Double(seed), seed: seed, overrides)
      let ring = try prediction("ring_spread", simulation)
      // Relative to what is predicted: the rings have different numbers of tokens.
      spread += try #require(ring.measured) / #require(ring.predicted)
      expectedSpread += 1
      let gossip = try prediction("gossip_lag", simulation)
      lag += try #require(gossip.measured)
      expectedLag += try #require(gossip.predicted)
    }
    #expect(abs(spread / expectedSpread - 1) < 0.15, "\(spread / expectedSpread)")
    #expect(abs(lag / expectedLag - 1) < 0.15, "\(lag / expectedLag)")
  }

  /// For each detector, the mean time to the first suspicion of a killed node is within 10% of the
  /// prediction.
  @Test func detectionTime_forEachDetector_matchesPrediction() throws {
    for detector in ["heartbeat", "swim", "phi"] {
      var (measured, predicted) = (0.0, 0.0)
      let seeds = 8
      for seed in 1...UInt64(seeds) {
        let settings = ["workload.rate=0", "membership.detector=\(detector)"]
        var simulation = try built(
          "default", seconds: 21 + 0.137 * Double(seed), seed: seed, settings)
        try simulation.inject(.kill(host: "n\(1 + seed % 8)"))
        simulation.run(until: simulation.now + .seconds(6))
        let row = try prediction("first_suspicion", simulation)
        measured += try #require(row.measured)
        predicted += try #require(row.predicted)
      }
      #expect(
        abs(measured / predicted - 1) < 0.1,
        "\(detector): \(measured / Double(seeds)) s, predicted \(predicted / Double(seeds)) s")
    }
  }

  /// A quorum costs nothing with R=W=1. With six of eight replicas, it costs the wait for responses
  /// from the other location.
  @Test func consistencyCost_isTheWaitAfterTheFirstReplica() throws {
    let one = try built("default", seconds: 2, ["storage.r=1", "storage.w=1"])
    #expect(
      one.metrics.phases[0].costs.allSatisfy { $0.reads.waited == 0 && $0.writes.waited == 0 })
    // Use faster disks than the default cluster, which eight replicas would overload.
    let fast = [
      "host.workers=8", "host.read_service=exponential 400us",
      "host.write_service=exponential 500us",
    ]
    let two = try built(
      "default", seconds: 3, ["storage.n=8", "storage.r=6", "storage.w=6"] + fast)
    for (location, cost) in two.metrics.phases[0].costs.enumerated() {
      let waited = try #require(cost.reads.waited) / 1e6
      // Six of eight responses are five local and one remote in the east, and three of each in the
      // west. The wait is therefore a round trip of at least 2 x 8ms, minus a local round trip.
      #expect(waited > 15 && waited < 22, "location \(location): \(waited) ms")
      let first = try #require(cost.reads.first.quantile(0.5))
      #expect(first < 5_000_000)
    }
    for engine in ["raft", "primary-replica"] {
      let other = try built("default", seconds: 1, ["storage.engine=\(engine)"])
      #expect(other.metrics.total.ok > 100)
      #expect(other.metrics.phases[0].costs.allSatisfy { $0.reads.waited == nil }, "\(engine)")
    }
    guard
      case .object(let report) = RunReport.value(
        try ScenarioRun(try #require(try Catalog.builtIn("default"))), build: "")
    else { return }
    #expect(report.contains { $0.key == "pacelc" } && report.contains { $0.key == "predictions" })
  }
}

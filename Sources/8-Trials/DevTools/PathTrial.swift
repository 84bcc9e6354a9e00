import ClusterSim

/// Compares a simulated tier, such as DNS or the services, with a theoretical result. A trial runs
/// about 100,000 requests, more than the unit tests do.
struct PathTrial: Sendable {
  let name: String
  private let expected: Double
  private let within: Double
  private let measure: @Sendable () throws -> Double

  /// Describes how the measured result differs from the expected one, or returns nil if they agree
  /// within the tolerance.
  func difference() -> String? {
    guard let measured = try? measure() else { return "\(name): the trial's settings are invalid" }
    return abs(measured - expected) <= within ? nil : "\(name): \(measured) instead of \(expected)"
  }

  static let all = [
    PathTrial(name: "fan-out to 100", expected: 0.634, within: 0.01) {
      try slowShare(services: 100, slow: "1%", seconds: 500)
    },
    PathTrial(name: "fan-out to 2000", expected: 0.181, within: 0.01) {
      try slowShare(services: 2000, slow: "0.01%", seconds: 50)
    },
    PathTrial(name: "calls that fail half of the time", expected: 1.875, within: 0.0375) {
      var simulation = try cluster([
        ("workload.rate", "2000"), ("path.services.count", "1"), ("path.services.errors", "50%"),
        ("path.services.retries", "3"), ("path.services.retry_budget", "10"),
      ])
      simulation.run(until: .zero + .seconds(50))
      let services = TierCatalog.all.first { $0.name == "services" }!
      let calls = services.definitions.first { $0.name == "calls" }!.value(simulation)!
      return calls / Double(services.flow(simulation)!.entered)
    },
    PathTrial(name: "old addresses after a change of DNS, largest error", expected: 0, within: 0.01)
    {
      try largestErrorOfOldShares()
    },
  ]

  private static func cluster(
    locations: [String] = ["here"], _ more: [(String, String)]
  ) throws -> Simulation {
    var settings = Settings()
    let all = [
      ("storage.n", "1"), ("storage.r", "1"), ("storage.w", "1"), ("cache.enabled", "false"),
      ("observe.verdict", "false"), ("path.web.servers", "1"), ("path.web.workers", "1000"),
      ("path.services.pods", "1000"), ("path.services.breaker", "false"), ("client.timeout", "10s"),
    ]
    for (path, value) in all + more { try settings.set(path, to: value) }
    return try Simulation(
      ClusterConfiguration(
        name: "path", locations: locations.map { .init(name: $0) },
        nodes: [.init(name: "n1", location: locations[0])], settings: settings))
  }

  /// The share of requests that waited for a slow service.
  private static func slowShare(services: Int, slow: String, seconds: Double) throws -> Double {
    let fast = slow == "1%" ? "99%" : "99.99%"
    var simulation = try cluster([
      ("workload.rate", "200"), ("path.services.count", "\(services)"),
      ("path.services.service", "mix \(fast) constant 1ms else constant 80ms"),
    ])
    simulation.run(until: .zero + .seconds(seconds))
    let latency = simulation.metrics.total.readLatency
    let first = (0..<10_000).first { latency.quantile(Double($0) / 10_000)! > 60_000_000 }!
    return 1 - Double(first) / 10_000
  }

  /// Returns the largest error in the share of requests that still go to the old address after a
  /// DNS change. The share is measured in each sixth of the TTL and compared with the formula h (1
  /// - t/T). Here T is the TTL, t is the time since the change, and h is the resolver's hit ratio.
  /// With a request rate r, h = rT / (1 + rT), and this test uses rT = 6.
  private static func largestErrorOfOldShares() throws -> Double {
    // Each location sends one request per second and has its own DNS resolver.
    var simulation = try cluster(
      locations: ["east", "west"],
      [
        ("workload.rate", "2"), ("path.dns.ttl", "6s"), ("network.local", "0ms"),
        ("path.health.checks", "false"),
      ])
    let dns = TierCatalog.all.first { $0.name == "dns" }!
    let oldAnswers = dns.definitions.first { $0.name == "stale_answers" }!
    var stream = RandomStream(seed: 4, purpose: 1)
    var old = [Double](repeating: 0, count: 6)
    var all = old
    for _ in 0..<10_000 {
      simulation.run(until: simulation.now + .seconds(6 + 6 * stream.unit()))
      try simulation.inject(.tier(.moveName))
      for part in 0..<6 {
        let before = (oldAnswers.value(simulation)!, dns.flow(simulation)!.entered)
        simulation.run(until: simulation.now + .seconds(1))
        old[part] += oldAnswers.value(simulation)! - before.0
        all[part] += Double(dns.flow(simulation)!.entered - before.1)
      }
    }
    let errors = (0..<6).map { part -> Double in
      // Divide the TTL into six intervals, and compare each interval's measured share of stale DNS
      // answers with the formula's value at its midpoint.
      let age = (Double(part) + 0.5) / 6
      return abs(old[part] / all[part] - 6.0 / 7 * (1 - age))
    }
    return errors.max()!
  }
}

import Testing

@testable import ClusterSim

/// Tests vertical and horizontal scaling.
@Suite struct ScalingTests {
  /// The calls per second that a pod with this many CPUs serves under constant load.
  private func throughput(
    _ cpus: Int, work: String, serial: String, coherence: String = "0%"
  ) throws -> Double {
    var sim = try Clusters.one([
      ("path.web.servers", "1"), ("path.web.queue", "0"), ("workload.rate", "2500"),
      ("path.services.count", "1"), ("path.services.pods", "1"), ("path.services.timeout", "60s"),
      ("path.services.service", "constant \(work)"), ("path.services.serial", serial),
      ("path.services.cpus", "\(cpus)"), ("path.services.coherence", coherence),
    ])
    func passed() -> Int { sim.tiers.lazy.compactMap { $0 as? Services }.first!.flow.passed }
    sim.run(seconds: 1)
    let before = passed()
    sim.run(seconds: 5)
    return Double(passed() - before) / 5
  }

  /// Amdahl's law with a 5% serial share gives a speedup of 1 / (.05 + .95/n), which never exceeds
  /// 20.
  @Test func cpus_followAmdahlsLaw() throws {
    let one = try throughput(1, work: "10ms", serial: "5%")
    for (cpus, times) in [(2, 1.90), (4, 3.48), (8, 5.93), (16, 9.14), (64, 15.4)] {
      let measured = try throughput(cpus, work: "10ms", serial: "5%") / one
      #expect(abs(measured / times - 1) < 0.01, "\(cpus) CPUs: \(measured)")
    }
  }

  /// Gunther's universal scalability law X(n) = gn / (1 + a(n-1) + bn(n-1)), with the parameters of
  /// a real machine (SPEC SDM91: 90, .0277 and .000104). The measurement reproduces them, and
  /// throughput falls beyond 96 CPUs.
  @Test func cpus_withCoherenceCost_followTheUniversalScalabilityLaw() throws {
    func measure(_ cpus: Int) throws -> Double {
      try throughput(cpus, work: "11.111ms", serial: "2.77%", coherence: "0.0104%")
    }
    let one = try measure(1)
    #expect(abs(one / 90 - 1) < 0.01)
    func loss(_ n: Double) throws -> Double { n * one / (try measure(Int(n))) - 1 }
    // Two equations a(n-1) + bn(n-1) = loss.
    let (few, many) = (32.0, 216.0)
    let (little, much) = (try loss(few) / (few - 1), try loss(many) / (many - 1))
    let coherence = (much - little) / (many - few)
    #expect(abs(coherence / 0.000104 - 1) < 0.02, "\(coherence)")
    #expect(abs((little - coherence * few) / 0.0277 - 1) < 0.02, "\(little - coherence * few)")
    let peak = try measure(96)
    #expect(try measure(72) < peak && measure(130) < peak)
  }

  /// Servers fail and recover independently, and each is up 90% of the time. If all three are
  /// needed, availability is .9^3 = .729. If one of two is enough, it is 1 - .1^2 = .99.
  @Test(arguments: [(3, 1, 0.729), (0, 2, 0.99)])
  func availability_isAProduct(_ services: Int, _ webServers: Int, _ share: Double) throws {
    let seconds = 12_000.0
    var sim = try Clusters.one([
      ("path.web.servers", "\(webServers)"), ("path.services.count", "\(services)"),
      ("path.services.breaker", "false"), ("path.services.retries", "0"), ("workload.rate", "2"),
      ("path.health.checks", "\(webServers > 1)"), ("path.health.interval", "100ms"),
      ("path.health.timeout", "50ms"), ("path.health.unhealthy", "1"),
      ("path.health.healthy", "1"), ("client.ping_interval", "10s"),
      ("membership.gossip_interval", "10s"), ("membership.suspect_after", "100s"),
    ])
    let hosts = services > 0 ? (1...services).map { "service\($0)" } : ["web1", "web2"]
    var stream = RandomStream(seed: 3, purpose: 1)
    var isUp = hosts.map { _ in true }
    var changes = hosts.map { _ in 27 * stream.exponential() }
    var now = 0.0
    while now < seconds {
      let next = changes.indices.min { changes[$0] < changes[$1] }!
      sim.run(seconds: changes[next] - now)
      now = changes[next]
      try sim.inject(isUp[next] ? .kill(host: hosts[next]) : .restart(host: hosts[next]))
      isUp[next].toggle()
      changes[next] += (isUp[next] ? 27 : 3) * stream.exponential()
    }
    let measured = try #require(sim.metrics.total.availability)
    #expect(sim.metrics.total.operations > 22_000)
    #expect(abs(measured - share) < 0.015, "\(measured)")
  }
}

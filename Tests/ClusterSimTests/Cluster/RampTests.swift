import Testing

@testable import ClusterSim

@Suite struct RampTests {
  /// A straight line from 100 to 500 req/s averages 200 req/s in its first half and 400 req/s in
  /// its second half.
  @Test func ramp_raisesTrafficSteadilyAndLeavesItThere() throws {
    var sim = try Clusters.two(east: 3, west: 0, [("workload.rate", "100")])
    try sim.inject(.ramp(rate: 500, length: .seconds(20)))
    #expect(sim.rampTarget == 500)
    for expected in [200.0, 400, 500] {
      let before = sim.metrics.total.begun
      sim.run(seconds: 10)
      let rate = Double(sim.metrics.total.begun - before) / 10
      #expect(abs(rate / expected - 1) < 0.08, "\(rate) instead of \(expected)")
    }
    #expect(sim.settings.workload.rate == 500 && sim.rampTarget == nil)
  }

  @Test func settingTheRate_endsTheRamp() throws {
    var sim = try Clusters.two(east: 3, west: 0, [("workload.rate", "100")])
    try sim.inject(.ramp(rate: 0, length: .seconds(4)))
    sim.run(seconds: 1)
    #expect(sim.settings.workload.rate == 75)
    try sim.inject(.set(path: "workload.rate", value: "80"))
    sim.run(seconds: 4)
    #expect(sim.settings.workload.rate == 80)
  }
}

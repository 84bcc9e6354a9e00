import ClusterSim
import Testing

@testable import ScenarioFiles
@testable import Studies

/// In each system, a web request takes 30ms of work, and a database node serves 400 req/s.
@Suite struct BottleneckTests {
  private func run(
    rate: Int, servers: Int, workers: Int = 8, nodes: String = "east: 1", replicas: Int = 1
  ) throws -> Simulation {
    let text = """
      name: test
      cluster: {nodes: {\(nodes)}}
      workload: {rate: \(rate), read_share: 95%, keys: 1000}
      network: {between: 100ms}
      storage: {engine: primary-replica, shards: 1, n: \(replicas)}
      replication: {reads: any}
      host: {workers: 2, read_service: exponential 5ms, write_service: exponential 5ms}
      cache: {enabled: false}
      path:
        web: {servers: \(servers), workers: \(workers), queue: 16, service: exponential 30ms}
      """
    var simulation = try Simulation(
      Scenario.read(Array(text.utf8), file: "test.yaml").configuration)
    simulation.run(until: .zero + .seconds(8))
    return simulation
  }

  @Test func spareCapacity_hasNoBottleneck() throws {
    #expect(try run(rate: 100, servers: 2).bottleneck == nil)
  }

  @Test func tooFewWebWorkers_nameTheWebTier() throws {
    #expect(try run(rate: 100, servers: 1, workers: 2).bottleneck == .tier(.web))
  }

  /// The web servers reject the requests, and each request spends most of its time there.
  @Test func webServersWaitingForTheDatabase_nameTheDatabase() throws {
    let simulation = try run(rate: 1400, servers: 6, nodes: "east: 3", replicas: 3)
    #expect(try #require(simulation.traffic(at: .web)).rejected > 100)
    #expect(simulation.bottleneck == .tier(.database))
  }

  @Test func saturatedTier_isNamedBeforeRequestsFail() throws {
    let simulation = try run(rate: 365, servers: 8)
    #expect(!Diagnosis(simulation).isDisrupted)
    #expect(simulation.bottleneck == .tier(.database))
  }

  /// A replica replays 200 writes a second with one of its eight workers, and 300 arrive.
  @Test func replicaThatCantKeepUp_namesTheDatabase() throws {
    var simulation = try run(rate: 300, servers: 8, nodes: "east: 2", replicas: 2)
    let settings = [
      ("host.workers", "8"), ("replication.replay_on_workers", "true"),
      ("workload.read_share", "0%"),
    ]
    for (path, value) in settings { try simulation.inject(.set(path: path, value: value)) }
    #expect(simulation.bottleneck == nil)
    simulation.run(until: simulation.now + .seconds(8))
    #expect(simulation.bottleneck == .tier(.database))
  }

  @Test func usersFarFromTheirData_nameTheDistance() throws {
    let nodes = "east: 3, west: 2"
    #expect(try run(rate: 200, servers: 8, nodes: nodes, replicas: 1).bottleneck == .distance)
    #expect(try run(rate: 200, servers: 8, nodes: nodes, replicas: 5).bottleneck == nil)
  }
}

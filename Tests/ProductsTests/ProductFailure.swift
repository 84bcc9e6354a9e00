import ClusterSim
import Studies
import Testing

@testable import Products
@testable import ScenarioFiles

/// Describes a cluster with the options of `clustertop new`, and measures one failure of it.
enum ProductFailure {
  static func cluster(_ options: String, pasting text: String? = nil) throws -> UserCluster {
    var cluster = UserCluster()
    if let text { try #require(try PastedCluster.read(text)).apply(to: &cluster) }
    let words = options.split(separator: " ").map(String.init)
    for index in stride(from: 0, to: words.count, by: 2) {
      let text = words[index + 1]
      switch words[index] {
      case "--kind": try cluster.apply(product: text)
      case "--nodes": try cluster.apply(nodes: text)
      case "--voters": try cluster.apply(voters: text)
      case "--racks": try cluster.apply(racks: text)
      case "--replicas": try cluster.apply(replicas: text)
      case "--shards": try cluster.apply(shards: text)
      case "--read": try cluster.apply(read: text)
      case "--write": try cluster.apply(write: text)
      case "--min-insync": try cluster.apply(minInSync: text)
      case "--min-replicas": try cluster.apply(minReplicas: text)
      case "--never-promote": try cluster.apply(neverPromote: text)
      case "--no-vote": try cluster.apply(noVote: text)
      case "--unclean-election": try cluster.apply(uncleanElection: text)
      case "--between": try cluster.apply(ping: text)
      case "--failover-timeout": try cluster.apply(timeout: text)
      default: Issue.record("unknown option \(words[index])")
      }
    }
    try #require(cluster.problem == nil)
    return cluster
  }

  /// The cluster after 5s of few requests.
  static func simulation(
    _ options: String, overrides: [String] = [], seed: UInt64 = 1
  ) throws -> Simulation {
    var configuration = try cluster(options).scenario()
      .applying(overrides: ["workload.rate=40", "workload.keys=100"] + overrides).configuration
    configuration.seed = seed
    var simulation = try Simulation(configuration)
    simulation.run(until: .second(5))
    return simulation
  }

  /// The cluster with few requests.
  static func scenario(_ options: String, overrides: [String] = []) throws -> Scenario {
    try cluster(options).scenario()
      .applying(overrides: ["workload.rate=40", "workload.keys=100"] + overrides)
  }

  /// Measures the comma-separated actions 5s into the scenario, or else every single failure.
  static func study(_ scenario: Scenario, of failure: String? = nil) throws -> FailureStudy {
    var simulation = try Simulation(scenario.configuration)
    simulation.run(until: .second(5))
    let risks =
      try failure.map { RiskStudy(simulation, simultaneous: try actions($0), for: RiskStudy.span) }
      ?? RiskStudy(simulation)
    var study = FailureStudy(risks, on: simulation, of: scenario)
    try study.measure(Work())
    return study
  }

  static func actions(_ text: String) throws -> [Action] {
    try text.split(separator: ",").map { try ActionGrammar.parse(String($0)) }
  }

  /// What `clustertop risks --fail` measures for the comma-separated actions.
  static func cost(_ simulation: Simulation, of text: String) throws -> Risk.Cost {
    var study = RiskStudy(simulation, simultaneous: try actions(text), for: .seconds(5))
    try study.measure(Work())
    return try #require(study.risks[0].cost)
  }

  /// A fork that has settled after the comma-separated actions.
  static func settled(_ simulation: Simulation, after actions: String) throws -> Fork {
    var fork = try Fork(simulation, applying: Self.actions(actions))
    try fork.settle()
    return fork
  }
}

import ClusterSim
import Consistency
import Testing

@testable import Reports
@testable import ScenarioFiles

/// Tests Raft across several data centers, using the built-in scenarios.
@Suite struct RaftScenarioTests {
  /// A server that can send but not receive deposes leaders when it returns, unless it uses
  /// pre-vote: `clustertop compare raft-one-way --vs raft.pre_vote=true`
  @Test func oneWayPartition_deposesLeaders_unlessPreVote() throws {
    var results: [(elections: Int, term: Int)] = []
    for preVote in ["false", "true"] {
      let scenario = try #require(try Catalog.builtIn("raft-one-way")).applying(overrides: [
        "raft.pre_vote=\(preVote)", "workload.rate=60", "storage.shards=2",
      ])
      var simulation = try Simulation(scenario.configuration)
      simulation.run(until: .zero + .seconds(24))
      let term = simulation.raftGroups.flatMap(\.servers).map(\.term).max()!
      results.append(
        (simulation.raftMetrics!.elections, term))
    }
    // Two groups elect once each, and never again.
    #expect(results[1].elections == 2 && results[1].term <= 2)
    #expect(results[0].elections >= 4 && results[0].term > 10)
  }

  /// The scenarios with several data centers meet their objectives. To see one, run `clustertop
  /// run` with raft-dc-outage, global-write or raft-one-way.
  @Test func dataCenterScenarios_meetTheirObjectives() throws {
    for name in ["raft-dc-outage", "global-write", "raft-one-way"] {
      let scenario = try #require(try Catalog.builtIn(name))
      var run = try ScenarioRun(scenario)
      run.finish()
      #expect(!run.objectives.isEmpty)
      for objective in run.objectives {
        #expect(objective.isMet == true, "\(name): \(objective.condition.text)")
      }
    }
  }

  /// A write that waits for another data center takes a round trip of 62ms instead of 2ms, and
  /// twice that if the leader is itself remote.
  @Test func globalWrite_costsTheRoundTrip() throws {
    var medians: [Double] = []
    for choice in [
      "storage.write_level=local_quorum", "storage.write_level=each_quorum",
      "storage.engine=raft",
    ] {
      let scenario = try #require(try Catalog.builtIn("global-write"))
        .applying(overrides: [choice])
      var simulation = try Simulation(scenario.configuration)
      simulation.run(until: .zero + .seconds(15))
      let median = simulation.metrics.total.writeLatency.quantile(0.5)
      medians.append(Double(try #require(median)) / 1e6)
    }
    let roundTrip = 2 * 31.0
    #expect(medians[0] < 4)
    #expect(medians[1] > roundTrip && medians[1] < roundTrip + 6)
    #expect(medians[2] > roundTrip && medians[2] < 2 * roundTrip + 10)
  }
}

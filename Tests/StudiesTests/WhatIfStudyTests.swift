import ClusterSim
import Testing

@testable import ScenarioFiles
@testable import Studies

/// Every key is on all five nodes, and a request needs three. A node serves 133 reads a second.
@Suite struct WhatIfStudyTests {
  /// A run with a study that follows it.
  private struct Run {
    private(set) var simulation: Simulation
    private var replay: Fork
    private(set) var study = WhatIfStudy()

    init(_ settings: [String] = []) throws {
      var configuration = try Catalog.find("stampede", folder: nil).applying(
        overrides: [
          "cache.enabled=false", "workload.rate=60", "workload.distribution=uniform",
          "workload.keys=100", "storage.n=5", "storage.r=3", "storage.w=3",
        ] + settings
      ).configuration
      configuration.actions = []
      simulation = try Simulation(configuration)
      replay = Fork(simulation)
    }

    mutating func act(_ action: Action, at second: Double) throws {
      simulation.run(until: .zero + .seconds(second))
      try simulation.inject(action)
      replay.schedule(TimedAction(at: simulation.now, action: action))
    }

    /// Runs until a time, brings the study up to date, and returns how many slices of work that took.
    @discardableResult
    mutating func settle(at second: Double, isWatched: Bool = false) -> Int {
      simulation.run(until: .zero + .seconds(second))
      var slices = 0
      while study.advance(
        simulation, .init(), isWatched: isWatched, earlier: { [replay] _ in replay })
      {
        slices += 1
      }
      return slices
    }

    /// The actions that the quoted runs omit.
    var quoted: Set<Action> {
      let runs = Explanation(simulation, Diagnosis(simulation), whatIfs: study.whatIfs).whatIfs?
        .quoted
      var actions: Set<Action> = []
      for case .without(let subject) in (runs ?? []).map(\.variant) {
        actions.formUnion(subject.actions)
      }
      return actions
    }
  }

  private static let burst = Action.burst(factor: 4, length: .seconds(600))
  private static let skew = Action.skew(host: "n2", offset: .milliseconds(1), drift: 0)

  /// A run in which every read fails from 1s on.
  private static func outage() throws -> Run {
    var run = try Run(["storage.r=5"])
    try run.act(.kill(host: "n1"), at: 1)
    return run
  }

  @Test func harmlessFault_isNotQuotedBesideAnOverload() throws {
    var run = try Run()
    try run.act(Self.skew, at: 1)
    try run.act(Self.burst, at: 2)
    run.settle(at: 8)
    #expect(run.quoted == [Self.burst])
  }

  @Test func faultOlderThanTheReplay_isStillOmitted() throws {
    var run = try Run(["cache.enabled=true", "cache.ttl=600s"])
    try run.act(.kill(host: "c-east"), at: 1)
    try run.act(Self.skew, at: 2)
    try run.act(Self.burst, at: 150)
    run.settle(at: 155)
    #expect(run.quoted == [Self.burst, .kill(host: "c-east")])
  }

  @Test func forksContinue_insteadOfReplayingEachSecond() throws {
    var run = try Run()
    try run.act(Self.skew, at: 1)
    try run.act(Self.burst, at: 2)
    let first = run.settle(at: 30)
    #expect((1..<first / 3).contains(run.settle(at: 31)))
  }

  @Test func afterHalfAMinute_forksRest_untilAnActionOrACloseLook() throws {
    var run = try Self.outage()
    #expect(run.settle(at: 29) > 0 && run.settle(at: 31) > 0)
    #expect(run.settle(at: 32) == 0 && run.settle(at: 50) == 0)
    #expect(run.quoted == [.kill(host: "n1")])
    #expect(run.settle(at: 50, isWatched: true) > 0 && run.settle(at: 51) == 0)
    try run.act(Self.skew, at: 52)
    #expect(run.quoted.isEmpty && run.settle(at: 55) > 0 && run.settle(at: 56) > 0)
  }

  /// The cache hides the missing quorum from the reads until its values expire.
  @Test func restingForks_startAgain_whenClientsFareOtherwise() throws {
    var run = try Run([
      "cache.enabled=true", "cache.ttl=60s", "workload.keys=10", "workload.read_share=70%",
    ])
    try run.act(.set(path: "workload.read_share", value: "100%"), at: 1)
    try run.act(.set(path: "workload.read_share", value: "80%"), at: 5)
    for host in ["n1", "n2", "n3"] { try run.act(.kill(host: host), at: 5) }
    run.settle(at: 35)
    let before = try #require(run.study.whatIfs).real.outcomes.share(\.unserved)
    #expect(run.settle(at: 80) > 0)
    #expect(try #require(run.study.whatIfs).real.outcomes.share(\.unserved) > before + 0.2)
  }

  @Test func burstOfActions_startsOneRound() throws {
    var run = try Self.outage()
    for step in 0..<10 {
      let second = 5 + 0.9 * Double(step)
      try run.act(.skew(host: "n2", offset: .milliseconds(Int64(1 + step)), drift: 0), at: second)
      #expect(run.settle(at: second + 0.8) == 0)
    }
    #expect(run.settle(at: 16) > 0)
  }
}

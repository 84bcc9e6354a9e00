import TestSupport
import Testing

@testable import ClusterSim
@testable import ScenarioFiles

/// The search of every order, against ordinary runs, against what quorum theory says, against a
/// separate model, and against a search that merges nothing.
@Suite struct OrderSearchTests {
  private static let figure = ["write x as w via n1", "read x as a via n2", "read x as b via n3"]

  private func cluster(_ overrides: [String], nodes: String = "3") throws -> ClusterConfiguration {
    let text = "nodes: \(nodes)\ncache: {enabled: false}\nworkload: {rate: 0, keys: 1}"
    return try Scenario.read(Array(text.utf8), file: "three").applying(overrides: overrides)
      .configuration
  }

  private func run(_ requests: [String], _ overrides: [String], nodes: String = "3") throws
    -> Simulation
  {
    var simulation = try Simulation(cluster(overrides, nodes: nodes))
    for request in requests {
      try simulation.inject(ActionGrammar.parse(request))
      simulation.run(until: simulation.now + .milliseconds(100))
    }
    return simulation
  }

  private func search(
    _ requests: [String], _ overrides: String..., nodes: String = "3",
    limit: Int = OrderSearch.maxEffort, merges: Bool = true
  ) throws -> OrderSearch {
    let settings = overrides.flatMap { $0.split(separator: " ").map(String.init) }
    let plan = try OrderPlan(run(requests, settings, nodes: nodes))
    var search = try OrderSearch(plan, effortLimit: limit, mergesStates: merges)
    search.finish()
    return search
  }

  /// Writes the shortest failing order as a file, and runs that.
  private func expectExampleFails(_ search: OrderSearch) throws {
    let example = try #require(search.example)
    let text = try RecordingText.text(example.configuration, Recording(), end: example.end)
    var replay = try Simulation(Scenario.read(Array(text.utf8), file: "order").configuration)
    replay.run(until: example.end)
    #expect(replay.refusedActions.isEmpty && replay.checker.concluded().linearizable == .no)
  }

  // MARK: Against ordinary runs

  /// Starts the requests at random times. A client's next request waits for its last result.
  private func race(
    _ requests: [Action], on cluster: ClusterConfiguration, _ random: inout RandomStream
  ) throws -> Simulation {
    var (cluster, left) = (cluster, requests)
    cluster.seed = random.next()
    var simulation = try Simulation(cluster)
    while !left.isEmpty {
      simulation.run(until: simulation.now + .milliseconds(Int64(1 + random.below(20))))
      let client = random.pick(left).script!.client!
      guard !simulation.isWaiting(client: client) else { continue }
      try simulation.inject(left.remove(at: left.firstIndex { $0.script!.client == client }!))
    }
    simulation.run(until: simulation.now + .milliseconds(500))
    return simulation
  }

  /// The search sees only a calm run of each set, in the drawn order, so it must find the failure by
  /// itself. Some of the sets must be ones that the narrow search passes.
  @Test func setWithAFailingRun_hasAFailingOrder() throws {
    var random = RandomStream(seed: 1, purpose: 0)
    var missedByNarrow = 0
    for _ in 0..<Depth.seeds(quick: 16, thorough: 150) {
      let nodes = random.pick(["3", "3", "4", "{a: 2, b: 1}"])
      let settings = [
        "storage.r=\(random.pick([1, 1, 2, 2, 3]))", "storage.w=\(1 + random.below(3))",
        "storage.read_repair=\(random.chance(1, 4))",
        "storage.blocking_read_repair=\(random.chance(1, 4))",
      ]
      var verbs = ["write", "read"] + random.pick([[], ["read"], ["read"], ["write"]])
      random.shuffle(&verbs)
      let requests = verbs.map {
        "\($0) x as \(random.pick(["a", "b", "c", "d"])) via n\(1 + random.below(3))"
      }
      let uneven = [
        "host.sync_service=exponential 30ms", "network.between=5ms",
        "host.read_service=exponential \(random.pick([1, 5]))ms",
        "network.local_jitter=exponential \(random.pick([200, 2000]))us",
      ]
      let (slow, actions) = (
        try cluster(settings + uneven, nodes: nodes),
        try requests.map { try ActionGrammar.parse($0) }
      )
      let fails = try (0..<150).contains { _ in
        try race(actions, on: slow, &random).checker.concluded().linearizable == .no
      }
      guard fails else { continue }
      let plan = try OrderPlan(run(requests, settings, nodes: nodes))
      var (wide, narrow) = (try OrderSearch(plan), try OrderSearch(plan.narrowed))
      wide.finish()
      narrow.finish()
      #expect(wide.violations > 0, "\(requests) \(settings) on \(nodes)")
      try expectExampleFails(wide)
      if narrow.violations == 0 { missedByNarrow += 1 }
    }
    #expect(missedByNarrow > 0)
  }

  /// The search lets a client wait for each result, but this run's client doesn't.
  @Test func failingRunThatNoOrderExplains_leavesTheSearchIncomplete() throws {
    let requests = [
      "write x as a via n1 holding n2 n3", "read x as a from n1", "read x as a from n2",
    ]
    let overlapping = try search(requests, "storage.r=1 storage.w=3")
    #expect(overlapping.gap == .ownRun && !overlapping.isComplete)
    #expect(overlapping.summary == "no failing order was found")
    #expect(
      try search(requests + ["release", "set storage.r 1"], "storage.r=1 storage.w=3").isComplete)
  }

  // MARK: Against theory and a model

  /// The reads come first, and one of them shares the write's coordinator.
  @Test(arguments: [
    (r: 1, w: 1, blocks: false, passes: false), (1, 3, false, false), (2, 2, false, false),
    (2, 3, false, false), (2, 2, true, true), (2, 3, true, true), (3, 3, false, true),
  ])
  func verdict_agreesWithTheory(design: (r: Int, w: Int, blocks: Bool, passes: Bool)) throws {
    for repairs in Depth.isThorough ? [false, true] : [false] {
      let search = try search(
        ["read x as a via n2", "read x as b via n1", "write x as w via n1"],
        "storage.r=\(design.r) storage.w=\(design.w) storage.read_repair=\(repairs)",
        "storage.blocking_read_repair=\(design.blocks)")
      #expect(search.isComplete && (search.violations == 0) == design.passes)
      #expect(
        search.heading
          == "Every order of these 3 requests, without faults, timeouts or lost messages")
      if design.passes { #expect(search.example == nil) } else { try expectExampleFails(search) }
    }
  }

  /// The counts are from a separate model of the protocol, of about 70 lines.
  @Test(arguments: [
    ("storage.read_repair=false", 907_200, 648),
    ("storage.read_repair=false storage.blocking_read_repair=true", 40_110_636, 0),
    ("storage.r=1 storage.w=1", 570_006, 56_652),
  ])
  func counts_areThoseOfAModel(settings: String, tried: Int, violations: Int) throws {
    let search = try search(Self.figure, settings)
    #expect(search.tried == tried && search.violations == violations)
  }

  /// With W=1, any of a write's three messages ends the order. With W=3, they can arrive in 3! orders.
  @Test func orders_endWithTheLastResult() throws {
    #expect(try search(["write x via n1"], "storage.w=1").tried == 3)
    #expect(try search(["write x via n1"], "storage.w=3").tried == 6)
    // A client's read waits for its own write, and any of its three messages ends it.
    let own = try search(["write x as a via n1", "read x as a via n2"], "storage.r=1 storage.w=3")
    #expect(own.tried == 18 && own.isComplete && own.violations == 0)
  }

  @Test(arguments: [
    (["write x via n1", "read x from n1", "read x from n2"], "storage.r=1"),
    (["write x via n1", "read x via n2"], "storage.blocking_read_repair=true"),
    (["write x via n1", "write x via n2", "read x from n2"], "storage.r=1 storage.w=1"),
    (["write x as a via n1", "read x as a via n2", "read y via n1"], "storage.r=1"),
    (["append x tea via n1", "read x via n2"], "storage.r=1 storage.versions=vector"),
    (["read x", "write x", "read x"], "storage.n=1 storage.r=1 storage.w=1 cache.enabled=true"),
  ])
  func mergingStates_changesNoCount(requests: [String], settings: String) throws {
    let (merged, full) = (
      try search(requests, "storage.n=2", settings, nodes: "2"),
      try search(requests, "storage.n=2", settings, nodes: "2", merges: false)
    )
    #expect(merged.isComplete && full.isComplete && merged.states < full.states)
    #expect(merged.tried == full.tried && merged.violations == full.violations)
    #expect(
      merged.example?.configuration.actions.count == full.example?.configuration.actions.count)
  }

  @Test(arguments: ["cache-aside", "read-through"]) func lateFill_isFound(mode: String) throws {
    let requests = ["read x", "write x", "read x"]
    try expectExampleFails(
      search(requests, "storage.n=1 storage.r=1 storage.w=1 cache.enabled=true cache.mode=\(mode)"))
  }

  // MARK: What the search says of itself

  @Test func searchThatMissesOrders_isIncomplete() throws {
    #expect(try search(Self.figure, limit: 20).gap == .limit)
    #expect(try search(Self.figure.suffix(1), "storage.read_targets=quorum").gap == .drawnReplicas)
    let siblings = ["write x via n1", "write x via n2", "read x from n1"]
    #expect(
      try search(siblings, "storage.w=1 storage.r=1 storage.versions=vector").gap == .siblings)
  }

  @Test(arguments: [false, true]) func tooManyOrders_fallBackToFewer(blocks: Bool) throws {
    let search = try search(
      Self.figure, "storage.read_repair=false storage.blocking_read_repair=\(blocks)", limit: 2000)
    #expect(search.isNarrow && search.gap == nil && !search.isComplete)
    #expect(search.heading.hasPrefix("Some orders") && search.caveats.count == 1)
    guard blocks else { return try expectExampleFails(search) }
    #expect(search.summary == "no failing order was found")
  }

  @Test func stepOnManyReplicas_countsAsMoreWork() throws {
    let search = try search(
      ["write x", "read x"], "storage.n=16 storage.r=8 storage.w=8", nodes: "16", limit: 2000)
    #expect(search.gap == .limit && search.states <= 2000 / 5 + 1)
  }

  @Test func coordinators_areNamedWithSeveralDataCenters() throws {
    let search = try search(Self.figure.prefix(2).map(\.self), nodes: "{a: 2, b: 1}")
    #expect(search.heading.hasPrefix("Every order of these 2 requests, through n1 and n2, without"))
  }

  /// Over a slow link, each delivered hint times out and is sent again. With one coordinator slot, a
  /// request queues behind a held one for as long as that is held.
  @Test(arguments: ["network.between=250ms", "network.between=60s", "host.coordinators=1"])
  func ordersWithoutAnEnd_areCutOff(setting: String) throws {
    let search = try search(
      ["write x via n1", "read x via n1"], "storage.r=1 storage.w=3", setting, nodes: "{a: 2, b: 1}"
    )
    #expect(search.gap == .timing && search.states < 1000)
  }

  /// With ranges, the replicas of a key depend on the workload's other keys.
  @Test(arguments: ["ring", "range"]) func unusedKeys_areLeftOut(scheme: String) throws {
    let settings = ["workload.keys=5000", "ring.scheme=\(scheme)", "storage.r=1", "storage.w=1"]
    var simulation = try run([], settings, nodes: "7")
    let replica = simulation.host(simulation.replicas(ofKey: "user:3")[2]).name
    for request in ["write user:3", "read user:3 from \(replica)"] {
      try simulation.inject(ActionGrammar.parse(request))
    }
    let plan = try OrderPlan(simulation)
    #expect(try OrderPrefix(plan, gossips: false).simulation.world.keys.count == 2)
    var search = try OrderSearch(plan)
    search.finish()
    try expectExampleFails(search)
  }

  @Test func addedCache_isSearched() throws {
    var simulation = try run(["add cache"], ["cache.enabled=true"])
    simulation.run(until: .zero + .seconds(20))
    for request in ["read x", "write x"] { try simulation.inject(ActionGrammar.parse(request)) }
    simulation.run(until: .zero + .seconds(21))
    #expect(simulation.finishedOrderSearch?.isComplete == true)
  }

  @Test(arguments: [
    (1, "workload.rate=5", "without traffic"), (1, "storage.engine=raft", "leaderless"),
    (0, "storage.r=2", "no request"), (9, "storage.r=2", "the limit is 8"),
  ])
  func runThatCannotBeSearched_isRefused(count: Int, setting: String, reason: String) throws {
    let simulation = try run(Array(repeating: "write x", count: count), [setting])
    let error = #expect(throws: ActionError.self) { try OrderPlan(simulation) }
    #expect(error?.message.contains(reason) == true)
  }
}

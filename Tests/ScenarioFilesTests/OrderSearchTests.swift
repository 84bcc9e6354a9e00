import ClusterSim
import Testing

@testable import ScenarioFiles

/// The search of every order, against what quorum theory says and against a search that merges nothing.
@Suite struct OrderSearchTests {
  private static let figure = ["write x as w via n1", "read x as a via n2", "read x as b via n3"]

  private func run(_ requests: [String], _ overrides: [String]) throws -> Simulation {
    let text = "nodes: 3\ncache: {enabled: false}\nworkload: {rate: 0, keys: 1}"
    let scenario = try Scenario.read(Array(text.utf8), file: "three").applying(overrides: overrides)
    var simulation = try Simulation(scenario.configuration)
    for request in requests {
      try simulation.inject(ActionGrammar.parse(request))
      simulation.run(until: simulation.now + .milliseconds(100))
    }
    return simulation
  }

  private func search(
    _ requests: [String], _ overrides: String..., limit: Int = OrderSearch.maxStates,
    merges: Bool = true
  ) throws -> OrderSearch {
    let plan = try OrderPlan(
      run(requests, overrides.flatMap { $0.split(separator: " ").map(String.init) }))
    let search = try OrderSearch(plan, stateLimit: limit, mergesStates: merges)
    search.advance()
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

  @Test(
    arguments: [
      (r: 1, w: 1, blocks: false, passes: false), (2, 2, false, false), (2, 3, false, false),
      (2, 2, true, true), (2, 3, true, true), (3, 3, false, true),
    ], [false, true])
  func verdict_agreesWithTheory(
    design: (r: Int, w: Int, blocks: Bool, passes: Bool), repairs: Bool
  ) throws {
    let search = try search(
      Self.figure, "storage.r=\(design.r) storage.w=\(design.w)", "storage.read_repair=\(repairs)",
      "storage.blocking_read_repair=\(design.blocks)")
    #expect(search.isComplete && (search.violations == 0) == design.passes)
    if design.passes { #expect(search.example == nil) } else { try expectExampleFails(search) }
  }

  @Test(arguments: [false, true]) func lastReadThroughTheWritersNode_passes(repairs: Bool) throws {
    let search = try search(
      Self.figure.dropLast() + ["read x as b via n1"], "storage.read_repair=\(repairs)")
    #expect(search.isComplete && search.violations == 0)
  }

  @Test(arguments: [
    (["write x via n1", "read x from n1 n2", "read x from n2 n3"], "storage.w=3"),
    (
      ["write x via n1", "read x from n1 n2", "read x from n2 n3"],
      "storage.blocking_read_repair=true"
    ),
    (["write x via n1", "write x via n2", "read x via n3"], "storage.r=1 storage.w=1"),
    (["write x as a via n1", "read x as a via n2", "read y via n3"], "storage.r=1"),
    (["append x tea via n1", "read x via n2"], "storage.r=1 storage.versions=vector"),
    (["read x", "write x", "read x"], "storage.n=1 storage.r=1 storage.w=1 cache.enabled=true"),
  ])
  func mergingStates_changesNoCount(requests: [String], settings: String) throws {
    let (merged, full) = (
      try search(requests, settings), try search(requests, settings, merges: false)
    )
    #expect(merged.isComplete && full.isComplete && merged.states <= full.states)
    #expect(merged.tried == full.tried && merged.violations == full.violations)
    #expect(
      merged.example?.configuration.actions.count == full.example?.configuration.actions.count)
  }

  /// The count is from a separate model of the protocol, of about 40 lines.
  @Test func blockingReadRepair_hasAsManyOrdersAsAModelOfIt() throws {
    let settings = "storage.blocking_read_repair=true storage.read_repair=false"
    #expect(try search(Self.figure, settings).tried == 5499)
  }

  /// A write's two messages can arrive in two orders. With W=2, the first one ends the order.
  @Test func orders_endWithTheLastResult() throws {
    #expect(try search(["write x via n1"], "storage.w=3").tried == 2)
    #expect(try search(["write x via n1"], "storage.w=1").tried == 1)
    // A client's read waits for its own write, so R=1 W=3 is safe for it, and not for another.
    let settings = "storage.r=1 storage.w=3"
    #expect(try search(["write x as a via n1", "read x as a via n2"], settings).tried == 2)
    #expect(
      try search(["write x via n1", "read x via n1", "read x via n2"], settings).violations > 0)
  }

  @Test(arguments: ["cache-aside", "read-through"]) func lateFill_isFound(mode: String) throws {
    let requests = ["read x", "write x", "read x"]
    try expectExampleFails(
      search(requests, "storage.n=1 storage.r=1 storage.w=1 cache.enabled=true cache.mode=\(mode)"))
  }

  @Test func searchThatMissesOrders_isIncomplete() throws {
    #expect(try search(Self.figure, limit: 20).gap == .limit)
    #expect(try search(Self.figure.suffix(1), "storage.read_targets=quorum").gap == .drawnReplicas)
    let siblings = ["write x via n1", "write x via n2", "read x via n1"]
    #expect(
      try search(siblings, "storage.w=1 storage.r=1 storage.versions=vector").gap == .siblings)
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

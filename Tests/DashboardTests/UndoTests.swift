import ClusterSim
import ScenarioFiles
import Testing

@testable import Dashboard

/// `u` undoes every change that can be undone.
struct UndoTests {
  private func cluster() throws -> Simulation {
    let scenario = try #require(try Catalog.builtIn("default"))
    var sim = try Simulation(scenario.configuration)
    sim.run(until: .zero + .seconds(5))
    return sim
  }

  /// Injects an action and undoes it a second later.
  private func injectAndUndo(_ action: Action, _ sim: inout Simulation) throws {
    let record = try #require(UndoRecord(action, before: sim))
    try sim.inject(action)
    sim.run(until: sim.now + .seconds(1))
    guard case .actions(let inverses)? = record.inverse(in: sim) else {
      Issue.record("\(action.text) has no inverse")
      return
    }
    for inverse in inverses { try sim.inject(inverse) }
  }

  @Test(arguments: [
    Action.kill(host: "n1"), .freeze(host: "n2"), .slow(host: "n1", factor: 10),
    .gray(host: "n1"), .partition(.halves), .outage(location: "west"), .coldCache(location: nil),
    .burst(factor: 5, length: .seconds(10)), .hotKey(share: 0.5, length: .seconds(10)),
  ])
  func fault_undone_ends(action: Action) throws {
    var sim = try cluster()
    try injectAndUndo(action, &sim)
    #expect(sim.activeFaultTimelines.isEmpty)
  }

  @Test func heal_undone_restoresThePartition() throws {
    var sim = try cluster()
    try sim.inject(.partition(.halves))
    try injectAndUndo(.heal(fault: nil), &sim)
    #expect(sim.activeFaultTimelines.map(\.action) == [.partition(.halves)])
  }

  /// No action can restore a wiped disk or merge a split shard, so undo rewinds the session
  /// instead.
  @Test(arguments: [
    Action.wipe(host: "n1"), .decommission(node: "n3"), .reshard, .splitShard(shard: nil),
    .moveShard(shard: nil, group: nil), .promote(node: "n2", group: nil),
    .transfer(node: "n2", group: nil), .tier(.moveName), .write(key: "user:1", via: nil),
  ])
  func actionWithoutInverse_rewinds(action: Action) throws {
    let sim = try cluster()
    let record = try #require(UndoRecord(action, before: sim))
    #expect(record.inverse(in: sim) == .rewind)
  }

  /// No time passes in these, as in a paused run.
  @Test(arguments: [
    ("4h⏎k⏎u", [3, 1, 2]), ("4h⏎k⏎uu", [3, 2, 2]), ("4hk⏎u", [3, 2, 2]), ("au", [3, 2, 2]),
    ("aau", [3, 1, 1]),
  ])
  func undo_takesBackOneKeyPress(keys: String, sizes: [Int]) {
    var bench = ReducerBench()
    for key in keys.unicodeScalars { bench.press(key == "⏎" ? .enter : .character(key)) }
    let storage = bench.simulation.settings.storage
    #expect([storage.n, storage.r, storage.w] == sizes)
  }

  @Test func secondRamp_undone_leavesTheFirst() {
    var bench = ReducerBench()
    bench.type(")")
    let target = bench.simulation.rampTarget
    bench.type(")u")
    #expect(target != nil && bench.simulation.rampTarget == target)
  }

  /// Every verb can be undone, except for those that change nothing.
  @Test func everyChange_hasARecord() throws {
    let sim = try cluster()
    let names = ActionNames(of: sim)
    for fault in FaultCatalog.all where ![.heal, .recover, .read].contains(fault.verb) {
      let operand =
        switch fault.target {
        case .node, .host: fault.verb == .resize ? " n1 large" : " n1"
        case .location: " east"
        case .partition: " halves"
        case .key: fault.verb == .append ? " cart milk" : " user:1"
        case .newNode: " n9"
        case .noTarget:
          [.set: " storage.r 1", .add: " web", .ramp: " 100", .drop: " 1"][fault.verb] ?? ""
        }
      let action = try ActionGrammar.parse(fault.verb.rawValue + operand, names: names)
      #expect(UndoRecord(action, before: sim) != nil, "\(fault.verb)")
    }
  }
}

import ClusterSim
import ScenarioFiles
import Testing

@testable import Dashboard
@testable import Sessions

/// The sandbox grows without moving a value behind the learner's back.
@Suite struct SandboxGrowthTests {
  private let grow = "A +0.1 A +0.1 Tab Tab + + +0.1"

  private func holders(_ run: Simulation) throws -> [String] {
    let key = try #require(run.world.keys.number(of: "x"))
    return run.storageNodes.filter { run.world.hosts[$0.index].store.get(key).version > .initial }
      .map { run.host($0).name }
  }

  @Test func write_justAfterGrowing_isHeldForEveryNewReplica() throws {
    var live = try LiveDashboard("sandbox")
    live.play(grow + " w +10")
    #expect(live.simulation.heldMessageCount == 4 && live.simulation.movement == nil)
    #expect(try holders(live.simulation) == ["n1"])
  }

  /// The write is waiting for its quorum, has its quorum, or has reached every replica.
  @Test(arguments: ["w +1", "w +1 Enter +1", "w +1 e +1", "- Tab - Tab Tab w +1"])
  func growing_copiesNoEarlierWrite(write: String) throws {
    var live = try LiveDashboard("sandbox")
    live.play(write)
    let before = try holders(live.simulation)
    live.play(grow + " +10")
    #expect(live.simulation.settings.storage.n == 5 && live.simulation.keysMoved == 0)
    #expect(try holders(live.simulation) == before)
    #expect(live.simulation.replicas(ofKey: "x").count == 5 && live.simulation.movement == nil)
  }

  @Test func typedJoin_takesEffectAtOnce_andCopiesNothing() throws {
    var live = try LiveDashboard("sandbox")
    live.play("w +1")
    for number in 4...9 { live.command("join n\(number)") }
    let replicas = live.simulation.replicas(ofKey: "x").map { live.simulation.host($0).name }
    #expect(replicas.contains { $0 > "n3" } && live.simulation.movement == nil)
    live.play("+10")
    #expect(try holders(live.simulation) == ["n1"] && live.simulation.heldMessageCount == 2)
  }

  @Test(arguments: [("+1", true), ("w +1", false)])
  func overlappingQuorums_promiseFreshReads_ifGrownBeforeAnyWrite(first: String, isFresh: Bool)
    throws
  {
    var live = try LiveDashboard("sandbox")
    live.play(first + " " + grow)
    for size in ["r", "w"] { live.command("set storage.\(size) 3") }
    #expect(live.simulation.promises.database.freshReads.hazards.isEmpty == isFresh)
  }

  @Test func recording_opensAsASandbox() throws {
    var live = try LiveDashboard("sandbox")
    live.play("w +1")
    let file = try SessionRecording(live.session.timeline).bytes
    var replay = try LiveDashboard(Scenario.read(file, file: "recording"))
    replay.play("+2")
    #expect(replay.state.messageView != nil && replay.simulation.heldMessageCount == 2)
  }
}

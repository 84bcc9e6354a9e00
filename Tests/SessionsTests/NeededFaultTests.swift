import ScenarioFiles
import Testing

/// An explanation names each fault that the harm needs, and the host that has it.
@Suite struct NeededFaultTests {
  /// A wipe stops a running node, so a run that kept it would still have a fault.
  @Test func wipeOfADeadNode_isOmittedWithItsKill_andDatesTheLoss() throws {
    var screen = try ScriptedScreen(product: "redis-cluster", nodes: "3")
    screen.expect("+5 K +5 ':wipe n1' Enter +8 H +8", says: ["with the wiped disk at 00:10"])
    #expect(screen.whatIfs(after: "")["without any fault"]?.percents == [0])
  }

  /// Each group has one leader from the start until the planned partition, and many afterward.
  @Test func leadersChart_keepsALongLeadership_throughManyElections() throws {
    var screen = try ScriptedScreen(builtIn: "raft-one-way")
    let rows = screen.text(after: "+25").split(separator: "\n").filter {
      $0.contains("│ group ") && $0.contains("··")
    }
    #expect(!rows.isEmpty && rows.allSatisfy { $0.contains("·━━") }, "\(rows)")
  }
}

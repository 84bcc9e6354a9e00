import ScenarioFiles
import Testing

/// An overload is blamed on what adds the load or takes the capacity.
@Suite struct OverloadCauseTests {
  @Test func overloadThatNeedsABurst_namesIt() throws {
    var screen = try ScriptedScreen(product: "redis", nodes: "6", "workload.rate=600")
    screen.expect("+10 B +9 S +5", says: ["on top of burst"])
    #expect(screen.whyText(after: "").contains("slow n1, on top of burst x5"))
    var alone = try ScriptedScreen(product: "redis", nodes: "6", "workload.rate=600")
    _ = alone.text(after: "+19 S +5")
    #expect(alone.simulation.metrics.outcomes.total.failed == 0)
  }
}

import ClusterSim
import ScenarioFiles
import Studies
import Testing

/// The screen says why a replica group has no leader or primary that can serve.
@Suite struct LeaderCauseTests {
  /// The leader's snapshot has replaced the entries at which the logs part.
  @Test func deposedRaftLeader_lacksEveryWriteSinceThePartition() throws {
    var screen = try ScriptedScreen(builtIn: "etcd-stale")
    _ = screen.text(after: "+10 C +9 A +8")
    let since = Diagnosis.slice(at: .second(11))..<Diagnosis.slice(at: .second(26))
    let writes = screen.simulation.metrics.outcomes.outcomes(in: since)[.write]
    let lag = try #require(screen.simulation.raftGroups[0].servers[0].lag)
    #expect(lag >= writes.total - writes.unserved && lag < writes.total)
  }
}

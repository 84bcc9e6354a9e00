import ClusterSim
import Formatting
import ScenarioFiles
import Testing

@testable import Dashboard
@testable import Sessions

@Suite struct TypedListTests {
  @Test(arguments: [
    ("kill n1, n2", ["kill n1", "kill n2"]), ("slow n1 x5 , n2 x2", ["slow n1 x5", "slow n2 x2"]),
    ("read a,b", ["read a,b"]), ("read a,b, c via n1", ["read a,b", "read c via n1"]),
    ("read a, via n1", ["read a, via n1"]), ("partition n1, n2", ["partition n1 n2"]),
    ("kill n1,n2", []), ("kill n1, n99", []), ("heal 1, 2", []),
  ])
  func list_doesWhatItsItemsDoOneByOne(list: String, items: [String]) throws {
    var live = try LiveDashboard("default", ["workload.rate=0"])
    live.command(list)
    #expect(
      try live.simulation.actionLog.map(\.action) == items.map { try ActionGrammar.parse($0) })
    #expect((live.state.line?.error != nil) == items.isEmpty)
  }

  @Test(arguments: [(400, 2), (401, 0), (2000, 0)])
  func textPastTheLimit_isRefusedWhole(_ length: Int, _ actions: Int) throws {
    var live = try LiveDashboard("default", ["workload.rate=0"])
    live.command("kill n1,".leftAligned(length - 2) + "n2")
    #expect(live.simulation.actionLog.count == actions)
    #expect((live.state.line?.error?.contains("400") == true) == (actions == 0))
  }

  @Test(arguments: ["kill n2, n3", "kill n2, n2", "wipe n2, n3"])
  func undo_takesTheWholeListBack_andNothingElse(_ list: String) throws {
    var live = try LiveDashboard("default", ["workload.rate=20"])
    live.play("K +1 ':\(list)' Enter +1 u")
    #expect(live.simulation.storageViews.filter { $0.state != .up }.map(\.name) == ["n1"])
  }

  @Test(arguments: [3, 70]) func undo_ofRequests_returnsToTheRunBeforeThem(_ count: Int) throws {
    var live = try LiveDashboard("default", ["workload.rate=0"])
    live.play("S +1")
    let hash = live.simulation.stateHash
    live.command("read " + (0..<count).map { "\($0 % 2)" }.joined(separator: ", "))
    #expect(live.simulation.actionLog.count == 1 + count)
    live.play("+1 u")
    #expect(live.simulation.stateHash == hash && live.simulation.actionLog.count == 1)
  }

  /// Belady's reference string misses 9 times in a FIFO cache of three entries, and 10 times under LRU.
  @Test(arguments: [("fifo", 9), ("lru", 10)])
  func reads_reachTheCacheInTheirOrder(policy: String, misses: Int) throws {
    var scenario = try Catalog.find("belady-anomaly", folder: nil)
      .applying(overrides: ["cache.policy=\(policy)"])
    scenario.configuration.actions.removeAll { $0.action.verb == .read }
    var live = try LiveDashboard(scenario)
    live.play("+1")
    live.command("read 1, 2, 3, 4, 1, 2, 5, 1, 2, 3, 4, 5")
    #expect(live.simulation.metrics.caches.databaseReads == misses)
  }

  @Test func tab_completesTheLastItem() throws {
    var live = try LiveDashboard("default", ["workload.rate=0"])
    live.play("':kill n1, c-w' Tab")
    #expect(live.state.line?.input.text == "kill n1, c-west ")
  }
}

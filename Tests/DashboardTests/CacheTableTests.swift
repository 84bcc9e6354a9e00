import ClusterSim
import Testing

@testable import Dashboard

/// Without traffic, the cache panel shows each step.
@Suite struct CacheTableTests {
  private func rows(_ policy: Settings.Policy, _ actions: [Action]) throws -> [String] {
    let timed = actions.enumerated().map { (Double($0 + 1), $1) }
    let cluster = try Fixture.cluster(seconds: Double(actions.count + 20), actions: timed) {
      ($0.workload.rate, $0.cache.policy, $0.cache.capacity) = (0, policy, 3)
      $0.cache.ttl = .seconds(100)
    }
    var state = AppState()
    state.focus = .cache
    return Fixture.draw(cluster, state, width: 80, height: 24).grid.text.split(separator: "\n")
      .map { $0.split(separator: " ").joined(separator: " ") }
  }

  /// The reads of the chapter on replacement policies in "Operating Systems: Three Easy Pieces".
  @Test(arguments: [
    (Settings.Policy.fifo, "miss miss miss hit hit miss miss hit miss miss hit", "4 hits and 7"),
    (.lru, "miss miss miss hit hit miss hit hit hit miss hit", "6 hits and 5"),
  ])
  func reads_hitAsInTheTextbook(_ policy: Settings.Policy, _ results: String, _ total: String)
    throws
  {
    let rows = try rows(policy, "01201303121".map { .read(key: String($0), via: nil) })
    #expect(rows.contains(results) && rows.contains { $0.contains(total) }, "\(rows)")
  }

  @Test func write_hasAColumn_andTheNextReadMisses() throws {
    let (read, write) = (Action.read(key: "a", via: nil), Action.write(key: "a", via: nil))
    let rows = try rows(.lru, [read, write, read])
    #expect(rows.contains("miss del miss") && rows.contains("cached a · a"), "\(rows)")
    #expect(rows.contains("a was a miss: invalidated."))
  }
}

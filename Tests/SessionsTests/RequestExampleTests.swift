import CellUI
import ClusterSim
import Sessions
import Studies
import TestSupport
import Testing

@testable import Dashboard

/// The request below panel 6 is compared with the history of its run.
@Suite struct RequestExampleTests {
  private static let tall = Size(width: 160, height: 48)

  @discardableResult
  private static func play(_ keys: String, _ dashboard: inout HeadlessDashboard) throws -> String {
    for step in try KeyScript(keys).steps {
      switch step {
      case .press(let key): dashboard.press(key)
      case .wait(let span): dashboard.advance(span)
      }
    }
    dashboard.settle()
    return dashboard.draw().text
  }

  @Test(
    arguments: ["default", "postgresql", "etcd", "cassandra"],
    0..<Depth.seeds(quick: 1, thorough: 8))
  func example_isARequestOfTheRun_withItsOutcomeAndCause(name: String, seed: Int) throws {
    var stream = RandomStream(seed: UInt64(seed), purpose: 0)
    var dashboard = try HeadlessDashboard(name, ["workload.rate=200"], size: Self.tall)
    var checked = 0
    for keys in ["+2 P Enter", "a", "U", "K"] {
      let screen = try Self.play("\(keys) +\(stream.pick([4, 7, 11]))", &dashboard)
      guard let example = dashboard.example else { continue }
      let run = dashboard.simulation
      let note: Comment = "\(screen)"
      #expect(screen.contains("─ \(example.title) ─"), note)
      checked += 1
      guard example.subject != .lostWrites else {
        #expect(run.lostWrites.newest.contains { $0.value == example.outcome?.value }, note)
        continue
      }
      let trace = try #require(run.traces.trace(example.query.operations[0]), note)
      let history = try ExportedHistory(
        run.configuration, run.actionLog, until: run.now, withPaths: true)
      let began = Double(trace.invoked) / 1e9
      let request = try #require(
        history.requests("requests", in: began..<began.nextUp).first {
          $0.key == run.keyName(trace.key)
        }, note)
      #expect(example.title.contains(request.isRead ? " read" : " write"), note)
      guard example.subject != .writesAtRisk else {
        let small = run.activeFaultTimelines[0].sides.min { $0.count < $1.count }!.map {
          run.host($0).name
        }
        #expect(!request.hasFailed && request.path?.coordinator.map(small.contains) == true, note)
        continue
      }
      let words: [RequestOutcome: String] = [
        .failed: "failed", .stale: "stale", .noAnswer: "no answer",
      ]
      #expect(words[request.outcome].map(example.title.contains) == true, note)
      #expect(!screen.contains(/starts in|expires in|times out after/), note)
      let first = try #require(
        dashboard.explanation.reasons.first { $0.finding.kind == trace.cause }, note)
      #expect(screen.contains("Why    " + first.finding.title(run)), note)
    }
    #expect(checked >= 2)
  }

  /// The majority's replicas lag by milliseconds, so it has some stale reads too.
  @Test func staleRead_isOneThatMissedTheOtherSide() throws {
    var dashboard = try HeadlessDashboard("consul", [], size: Size(width: 120, height: 40))
    let screen = try Self.play("+3 P Enter +18 a +4", &dashboard)
    let number = try #require(dashboard.example, "\(screen)").query.operations[0]
    #expect(screen.contains("reads miss the writes of the other side"), "\(screen)")
    #expect(dashboard.simulation.traces.trace(number)?.location == 0, "\(screen)")
  }

  /// n1 and n2 are in the east. Only the west's replica still waits for its connection.
  @Test func staleReadAfterAHeal_isOneFromTheReplicaThatCatchesUp() throws {
    var dashboard = try HeadlessDashboard(
      "postgresql-plain", ["replication.reads=any"], size: Size(width: 120, height: 40))
    let screen = try Self.play("+2 ':partition data-center west' Enter +28 U +5", &dashboard)
    let number = try #require(dashboard.example, "\(screen)").query.operations[0]
    #expect(screen.contains("still lack the writes that they missed"), "\(screen)")
    #expect(dashboard.simulation.traces.trace(number)?.location == 1, "\(screen)")
  }

  @Test func example_holdsStillUntilTheUserActs_andOpensWhole() throws {
    var dashboard = try HeadlessDashboard("default", [], size: Self.tall)
    #expect(try Self.play("+2", &dashboard).contains("Look closer"))
    try Self.play("P Enter +8", &dashboard)
    let first = try #require(dashboard.example)
    try Self.play("+3", &dashboard)
    #expect(dashboard.example == first)
    try Self.play("a +5", &dashboard)
    let second = try #require(dashboard.example)
    #expect(second.query.from > first.query.from)
    try Self.play(".", &dashboard)
    #expect(dashboard.state.messageView?.query == second.query)
  }

  @Test(arguments: [
    ("default", 24, false), ("default", 44, true), ("etcd", 39, false), ("etcd", 40, true),
  ])
  func example_needsItsRoom(name: String, rows: Int, isShown: Bool) throws {
    var dashboard = try HeadlessDashboard(name, [], size: Size(width: 120, height: rows))
    try Self.play("+2 P Enter +5", &dashboard)
    #expect((dashboard.example != nil) == isShown)
  }
}

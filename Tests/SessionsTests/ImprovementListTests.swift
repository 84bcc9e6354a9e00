import CellUI
import ClusterSim
import ScenarioFiles
import Studies
import Testing

@testable import Dashboard
@testable import Sessions

@Suite struct ImprovementListTests {
  /// A paused dashboard whose one small web server gets twice the traffic that it can serve.
  private static func session(_ overrides: [String] = [], keys: [Key?] = []) throws
    -> DashboardSession
  {
    let text = """
      name: shop
      cluster: {nodes: {east: 1}}
      workload: {rate: 100, keys: 100}
      storage: {engine: primary-replica, shards: 1, n: 1}
      cache: {enabled: false}
      path: {web: {servers: 1, workers: 2, queue: 16, service: exponential 30ms}}
      """
    let scenario = try Scenario.read(Array(text.utf8), file: "shop.yaml")
      .applying(overrides: overrides)
    let session = DashboardSession(
      try Simulation(scenario.configuration), scenario, theme: try ThemeStore.find("dark"), seed: 1,
      terminal: ScriptedTerminal(keys))
    session.keepsProgress = false
    session.advance(.seconds(5))
    session.state.isPaused = true
    return session
  }

  @Test func enter_makesTheFirstChange_whichWorksWhenTheListSaid() throws {
    let session = try Self.session()
    session.handleKeys(.character("I"))
    while session.doBackgroundWork() {}
    session.draw()
    let best = try #require(session.state.improvements?.rows.first)
    #expect(session.shown.text.contains(best.title))
    #expect(session.shown.text.contains("needed 100 req/s"))
    for width in [99, 100, 101] {
      (session.terminal as? ScriptedTerminal)?.size = Size(width: width, height: 30)
      session.draw()
      #expect(
        !session.shown.text.contains("req/sa") && !session.shown.text.contains("req/s a month"))
    }

    session.handleKeys(.character("V"))
    session.finishPendingWork { true }
    #expect(
      session.state.comparedForks[1].results.requests.failed
        < session.state.comparedForks[0].results.requests.failed)
    session.handleKeys(.escape)

    let price = session.timeline.simulation.monthlyPrice
    session.handleKeys(.enter)
    #expect(session.state.overlays.isEmpty)
    session.state.isPaused = false
    session.advance(try #require(best.readyAfter))
    let ready = session.timeline.simulation
    session.advance(.seconds(20))
    #expect(session.timeline.simulation.outcome(since: ready).clients.availability! >= 0.99)
    #expect(session.timeline.simulation.monthlyPrice == price + best.price)
  }

  @Test func enter_doesNotMakeTheFirstChange_whileABetterOneMayStillBeFound() throws {
    let session = try Self.session()
    session.handleKeys(.character("I"))
    while session.state.improvements?.rows.first?.change == nil, session.doBackgroundWork() {}
    let price = session.timeline.simulation.monthlyPrice
    session.handleKeys(.enter)
    session.draw()
    #expect(session.shown.text.contains("Still measuring"))
    #expect(session.timeline.simulation.monthlyPrice == price)
  }

  @Test func enter_onTheOthers_givesEachItsMeasuredReason() throws {
    let session = try Self.session()
    session.handleKeys(.character("I"))
    while session.doBackgroundWork() {}
    for key in [Key.end, .enter] { session.handleKeys(key) }
    session.draw()
    let other = try #require(session.state.improvements?.others.first { !$0.helps })
    #expect(session.shown.text.contains(other.title), "\(session.shown.text)")
    #expect(session.shown.text.contains("No help: capacity \(other.capacityText) req/s"))
    session.handleKeys(.escape)
    #expect(session.state.top?.kind == .improve)
  }

  @Test func key_isHandledBeforeTheStudyEnds() throws {
    let session = try Self.session(keys: [.character("I"), nil, nil, nil, .control("c")])
    #expect(session.run() == 0)
    #expect(try #require(session.state.improvements).progress < 1)
  }

  @Test func fiftyThousandKeys_areMeasured() throws {
    let session = try Self.session(["workload.keys=50000"])
    session.handleKeys(.character("I"))
    while session.state.improvements?.advice == nil, session.doBackgroundWork() {}
    #expect(session.state.improvements?.advice?.problem == "The bottleneck is the web tier.")
  }

  @Test func clusterTooLargeToFork_saysSo() throws {
    let session = try Self.session(["workload.keys=200000"])
    session.handleKeys(.character("I"))
    while session.doBackgroundWork() {}
    session.draw()
    #expect(session.shown.text.contains("too much memory"))
  }

  @Test(arguments: MachineKind.allCases) func lessonOfEachChange_exists(kind: MachineKind) throws {
    _ = try LessonStore.find(ImprovementList.lesson(about: kind))
  }
}

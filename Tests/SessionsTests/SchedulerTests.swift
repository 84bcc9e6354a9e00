import CellUI
import ClusterSim
import ScenarioFiles
import Studies
import Testing

@testable import Dashboard
@testable import Sessions

@Suite struct SchedulerTests {
  private static func session(_ overrides: [String], keys: [Key?] = []) throws -> DashboardSession {
    let scenario = try Catalog.find("default", folder: nil).applying(overrides: overrides)
    let session = DashboardSession(
      try Simulation(scenario.configuration), scenario, theme: try ThemeStore.find("dark"), seed: 1,
      terminal: ScriptedTerminal(keys))
    session.keepsProgress = false
    return session
  }

  @Test func faultMenu_ofAClusterTooLargeToFork_opensTheChooser() throws {
    let session = try Self.session(["workload.keys=60000"])
    session.handleKeys(.character("x"))
    while session.doBackgroundWork() {}
    session.draw()
    #expect(session.state.shownFailures == nil)
    #expect(session.shown.text.contains("Break something"))
  }

  /// The study takes seconds, and the main loop doesn't wait for it.
  @Test func key_isHandledWhileAStudyRuns() throws {
    let keys: [Key?] = [.character("x"), nil, nil, nil, nil, .control("c")]
    let session = try Self.session([], keys: keys)
    session.state.isPaused = true
    #expect(session.run() == 0)
    #expect(session.state.top?.kind == .faults && session.state.shownFailures?.isMeasured != true)
  }

  @Test func backgroundWork_includesTheTrialOfMyOwnCluster() throws {
    let session = try Self.session([])
    session.startMyClusterTrial()
    while session.state.shownFailures?.progress.done ?? 0 == 0, session.doBackgroundWork() {}
    #expect(session.state.shownFailures?.progress.done ?? 0 > 0)
    #expect(session.scheduler.pausesRun)
  }

  @Test func page_keepsItsJobBehindAnother_andLosesItOnClosing() throws {
    var live = try LiveDashboard("default", ["workload.rate=10", "workload.keys=20"])
    func measured() -> Int { live.state.shownFailures?.progress.done ?? 0 }
    live.play("x")
    while measured() < 2, live.session.doBackgroundWork() {}
    live.play("? Esc")
    _ = live.session.doBackgroundWork()
    #expect(measured() >= 2)
    live.play("Esc x")
    #expect(live.state.shownFailures == nil)
    live.settle()
    #expect(live.state.shownFailures?.isMeasured == true)
  }

  @Test func awaitedJob_saysSoUntilItFinishes_andEscStopsIt() throws {
    let session = try Self.session(["workload.rate=50"])
    var far = session.timeline
    far.startSeek(by: .seconds(30))
    session.workspace.awaitedJob = ForkComparisonJob(forks: [far, far])
    session.finishPendingWork { false }
    #expect(session.isBusy && session.state.message?.text.hasSuffix("Esc to stop.") == true)
    let stopped = DashboardSession(branching: session)
    stopped.handleKeys(.escape)
    #expect(!stopped.isBusy && stopped.state.top == nil)
    session.finishPendingWork { true }
    #expect(!session.isBusy && session.state.message == nil && session.state.top?.kind == .forks)
  }

  @Test func chooser_simulatesNothing_andFitsTheScreen() throws {
    var live = try LiveDashboard("default", ["workload.rate=30", "workload.keys=100"])
    live.play("+1 x Tab Down")
    live.settle()
    #expect(live.state.shownFailures?.progress.0 == 0 && live.state.top?.row == 1)
    for _ in FaultCatalog.all {
      #expect(live.session.regions.truncatedTexts.isEmpty, "\(live.text)")
      live.play("Down")
    }
  }

  /// No key follows the background work, so nothing else makes the panels draw again.
  @Test(arguments: ["Space", "+3 K +2 Space", "+3 P Enter +3 Space", "+3 K +2 U +1 Space"])
  func pausedScreen_showsWhatTheForksMeasured(keys: String) throws {
    var live = try LiveDashboard("default", ["workload.rate=100"], width: 120, height: 40)
    live.play(keys)
    let early = live.text
    live.settle()
    let settled = live.text
    #expect(settled != early && !settled.contains("measuring a what-if"), "\(settled)")
    live.session.workspace.drawCache = DrawCache()
    live.settle()
    #expect(live.text == settled)
  }

  @Test func picture_choosesAmongMeasuredFaults() throws {
    var dashboard = try HeadlessDashboard(
      "default", ["workload.rate=30", "workload.keys=100"], size: Size(width: 80, height: 24))
    dashboard.advance(.seconds(1))
    for key in [Key.character("x"), .down] { dashboard.pressAndWait(key) }
    let text = dashboard.draw().text
    #expect(text.contains(/▶.*\d%/) && !text.contains("simulating"), "\(text)")
  }
}

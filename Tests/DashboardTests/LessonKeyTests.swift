import CellUI
import ClusterSim
import Lessons
import ScenarioFiles
import Testing

@testable import Dashboard

/// What keys do in a lesson.
@Suite struct LessonKeyTests {
  private func runner(_ id: String) throws -> (LessonRunner, Simulation) {
    let scenario = try #require(try Catalog.builtIn(id))
    let simulation = try Simulation(scenario.configuration)
    return (LessonRunner(try #require(scenario.lesson), in: simulation), simulation)
  }

  private func commands(_ state: inout AppState, _ key: Key, _ lesson: LessonRunner) -> [AppCommand]
  {
    let context = ReducerContext(size: Size(width: 120, height: 40), lesson: lesson)
    state = state.fitting(lesson.start)
    return AppReducer.reduce(&state, key, lesson.start, context)
  }

  /// A lesson in each of its stages.
  private func stages() throws -> [LessonRunner] {
    var (runner, simulation) = try runner("the-right-shape")
    var stages = [runner]
    while runner.stage != .done {
      runner.predict(.skipped)
      runner.update(simulation)
      if stages.count == 1 { stages.append(runner) }
      runner.willAct(in: simulation)
      for act in try #require(runner.step).act { try simulation.inject(act.action) }
      while runner.stage == .acting {
        simulation.run(until: simulation.now + .milliseconds(100))
        runner.update(simulation)
      }
      if stages.count == 2 { stages.append(runner) }
      simulation = try runner.next(in: simulation) ?? simulation
    }
    return stages + [runner]
  }

  private static let keys: [Key] =
    (32..<127).map { .character(Unicode.Scalar(UInt8($0))) }
    + [
      .enter, .escape, .tab, .backTab, .up, .down, .left, .right, .home, .end, .pageUp, .pageDown,
      .backspace, .delete, .insert, .function(1), .function(2), .function(9), .control("l"),
      .control("p"), .control("w"), .paste("kill n1"),
    ]

  /// In every panel, only the lesson's own keys affect the lesson, and no key starts another one,
  /// so the learner never loses progress.
  @Test func anyKey_atAnyStage_keepsLessonProgress() throws {
    let keys = Self.keys
    let (alone, _) = try runner("all-lights-green")
    let stages = try stages() + [alone]
    #expect(stages.map(\.stage) == [.asking, .acting, .concluding, .done, .acting])
    for lesson in stages {
      for panel in PanelCatalog.ids {
        for key in keys {
          var state = AppState()
          state.focus = panel
          for command in commands(&state, key, lesson) {
            guard case .lesson(let command) = command else { continue }
            let expected: [Key: LessonCommand] = [
              .character("R"): .retry, .character("X"): .leave, .character("n"): .skip,
            ]
            if key == .enter {
              #expect(lesson.stage != .acting, "Enter does nothing before the goal")
            } else if key == .pageDown {
              #expect([.concluding, .done].contains(lesson.stage), "PgDn submits no answer")
            } else {
              #expect(expected[key] == command, "\(key) in \(lesson.stage)")
            }
          }
        }
      }
    }
  }

  /// After the prediction, K acts on the host that the step is about.
  @Test func prediction_selectsTheTarget() throws {
    let (lesson, simulation) = try runner("three-knocks")
    var state = AppState()
    _ = commands(&state, .enter, lesson)
    #expect(state.selectedHost.map { simulation.host($0).name } == lesson.step?.act[0].action.host)
  }

  /// Keys leave the lesson alone while a dialog or the prompt is open, whichever key opened it.
  @Test func anyKey_inAnyDialog_leavesTheLessonAlone() throws {
    var opened = 0
    let typed: [Key] = [.enter, .escape, .tab, .up, .down, .left, .right, .character("n")]
    for lesson in try stages().prefix(2) {
      for opener in Self.keys {
        var before = AppState()
        before.focus = .lesson
        _ = commands(&before, opener, lesson)
        guard !before.overlays.isEmpty || before.line != nil else { continue }
        opened += 1
        for key in typed {
          var state = before
          for command in commands(&state, key, lesson) {
            if case .lesson = command { Issue.record("\(opener), \(key) in \(lesson.stage)") }
          }
        }
      }
    }
    #expect(opened > 15)
  }

  /// The learner must find the fault, so nothing can undo it.
  @Test func drill_blocksHealing_andAllowsFaultsOnAnyServer() throws {
    let text = """
      path: {web: {servers: 2}}
      lesson:
        title: T
        topic: C
        steps: [{say: S, unguided: true, goal: {G: nodes.up = 0}, hint: H, conclude: C, act: [{kill: n1}]}]
      """
    let scenario = try Scenario.read(Array(text.utf8), file: "l.yaml")
    let lesson = LessonRunner(
      try #require(scenario.lesson), in: try Simulation(scenario.configuration))
    for key: Key in [.character("U"), .character("u"), .character("r"), .character("[")] {
      var state = AppState()
      #expect(commands(&state, key, lesson) == [], "\(key)")
      #expect(state.message != nil)
    }
    var state = AppState()
    let servers = lesson.start.everyServer.map { lesson.start.host($0).name }
    let web = try #require(servers.firstIndex(of: "web2"))
    for key in [.character("x")] + Array(repeating: Key.tab, count: web) {
      #expect(commands(&state, key, lesson) == [])
    }
    #expect(commands(&state, .enter, lesson) == [.inject(.kill(host: "web2"))])
    #expect(commands(&state, .character("S"), lesson) == [.inject(.slow(host: "web2", factor: 10))])
  }

  @Test func arrows_selectTheFaultTarget() throws {
    var (lesson, _) = try runner("nobody-noticed")
    lesson.predict(.skipped)
    var state = AppState()
    state.focus = .lesson
    #expect(commands(&state, .right, lesson) == [])
    #expect(commands(&state, .character("K"), lesson) == [.inject(.kill(host: "n2"))])
  }

  @Test func question_sliderMoves_andNothingBreaksMeanwhile() throws {
    let (lesson, _) = try runner("nobody-noticed")
    var state = AppState()
    #expect(
      commands(&state, .character("K"), lesson) == [], "nothing is killed before the prediction")
    #expect(state.message != nil)
    #expect(commands(&state, .right, lesson) == [])
    #expect(commands(&state, .right, lesson) == [])
    #expect(commands(&state, .enter, lesson) == [.lesson(.predict(.number(0.6)))])
  }

  @Test func refusedKey_saysWhy_onTheSmallScreen() throws {
    let (lesson, simulation) = try runner("nobody-noticed")
    var state = AppState()
    #expect(commands(&state, .character("K"), lesson) == [])
    let message = try #require(state.message).text
    let screen = Fixture.draw(simulation, state, width: 80, height: 24, lesson: lesson).grid.text
    #expect(screen.contains(message))
  }

  /// The request path layout has no action cost panel, which is where messages usually appear.
  @Test func refusedKey_saysWhy_besideThePath() throws {
    let (lesson, simulation) = try runner("three-knocks")
    var state = AppState()
    #expect(commands(&state, .character("q"), lesson) == [])
    let message = try #require(state.message).text
    let screen = Fixture.draw(simulation, state, width: 120, height: 40, lesson: lesson).grid.text
    #expect(screen.contains(message))
  }

  @Test func question_choices_areChosenByDigitOrArrow() throws {
    let (lesson, _) = try runner("two-coasts")
    var state = AppState()
    #expect(commands(&state, .character("3"), lesson) == [])
    #expect(commands(&state, .up, lesson) == [])
    #expect(commands(&state, .enter, lesson) == [.lesson(.predict(.choice(1)))])
  }

  @Test func control_isAdjustableFromEveryPanel() throws {
    var (lesson, _) = try runner("the-right-shape")
    lesson.predict(.skipped)
    for panel in PanelCatalog.ids {
      var state = AppState()
      state.focus = panel
      let turned = commands(&state, .character("+"), lesson)
      #expect(turned == [.inject(.set(path: "path.posts.query", value: "average"))], "\(panel)")
    }
  }

  /// A wrong key leaves no trace: `u` returns to the moment before it.
  @Test func wrongAction_isUndoneExactly() throws {
    var (lesson, simulation) = try runner("two-coasts")
    lesson.predict(.skipped)
    let kill = Action.kill(host: "n1")
    let record = try #require(UndoRecord(kill, before: simulation))
    try simulation.inject(kill)
    simulation.run(until: simulation.now + .seconds(1))
    lesson.update(simulation)
    var state = AppState()
    state.undo = [record]
    let context = ReducerContext(size: Size(width: 120, height: 40), lesson: lesson)
    #expect(AppReducer.reduce(&state, .character("u"), simulation, context) == [.revert(record)])
  }

  /// While the learner reads the conclusion, time is paused and faults are blocked.
  @Test func conclusion_pausesTimeAndBlocksFaults() throws {
    let concluding = try stages()[2]
    var state = AppState()
    #expect(concluding.isPaused)
    #expect(commands(&state, .character("K"), concluding) == [])
    #expect(state.message != nil)
  }

  @Test func design_isTestedWithoutHelp() throws {
    var (lesson, _) = try runner("village-bank")
    _ = try lesson.build(["3", "raft"])
    var state = AppState()
    #expect(commands(&state, .character("K"), lesson) == [])
    #expect(commands(&state, .character("+"), lesson) == [] && state.speed == 2)
  }

  /// A lesson about a queue shows the queue's workers instead of an idle database.
  @Test func subject_replacesTheDatabasePanels() throws {
    let (lesson, simulation) = try runner("paid-twice")
    let screen = Fixture.draw(simulation, AppState(), width: 120, height: 40, lesson: lesson).grid
      .text
    #expect(screen.contains("worker4"))
    #expect(!screen.contains("Quorum") && !screen.contains("Ring"))
  }
}

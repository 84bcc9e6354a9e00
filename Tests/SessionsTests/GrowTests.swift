import CellUI
import ClusterSim
import TestSupport
import Testing

@testable import Dashboard
@testable import Sessions

/// Plays `clustertop grow` by keys alone, on a screen of 80x24.
@Suite struct GrowTests {
  private struct Player {
    var dashboard: HeadlessDashboard

    init() throws {
      dashboard = try HeadlessDashboard("grow", [], size: Size(width: 80, height: 24))
      dashboard.startLesson("grow")
    }

    mutating func shows(_ text: String) -> Bool { dashboard.draw().text.contains(text) }

    mutating func press(_ keys: String) throws {
      for case .press(let key) in try KeyScript(keys).steps { dashboard.press(key) }
    }

    mutating func type(_ line: String) throws {
      for scalar in line.unicodeScalars { dashboard.press(.character(scalar)) }
      dashboard.press(.enter)
    }

    mutating func wait(for text: String) throws {
      for _ in 0..<60 where !shows(text) { dashboard.advance(.seconds(1)) }
      let screen = dashboard.draw().text
      try #require(screen.contains(text), "\(screen)")
    }

    /// Walks the diagram to the box in which `A` adds this kind of machine, and presses `A`.
    mutating func add(_ noun: String) throws {
      var stream = RandomStream(seed: 1, purpose: 1)
      for _ in 0..<500 {
        if shows("A add a \(noun)") { break }
        dashboard.press([.left, .right, .up, .down][stream.below(4)])
      }
      let isSelected = shows("A add a \(noun)")
      try #require(isSelected, "no arrow keys lead to \(noun)")
      try press("A")
    }

    /// Checks that the lesson's text fits, so that none of its lines is dropped or clipped.
    func expectTextFits() throws {
      let (simulation, runner) = (dashboard.simulation, try #require(dashboard.lesson))
      for showsHint in [false, true] {
        var state = AppState()
        state.lessonStep.showsHint = showsHint
        let text = LessonLines(Scene(simulation, state, lesson: runner), runner, width: 36, rows: 8)
        for column in [text.first, text.second] {
          let lines = column.map(\.text.text).filter { !$0.isEmpty }
          #expect(lines.count <= 8 && lines.allSatisfy { $0.count <= 36 }, "\(lines)")
        }
      }
    }
  }

  @Test func oneRun_goesThroughEveryStage_andEndsWithItsWeakestPoint() throws {
    func web(_ count: Int) -> [String] { Array(repeating: "web server", count: count) }
    let stages: [(answer: String, additions: [String])] = [
      ("2", web(1)), ("2", web(3)), ("3", ["replica"]), ("2", ["session store"] + web(5)),
      ("3", ["cache"]), ("2", ["CDN edge"] + web(10)),
      ("3", ["queue consumer"]), ("3", ["shard"]), ("3", ["data center"]), ("3", ["session store"]),
    ]
    var player = try Player()
    for (answer, additions) in stages {
      try player.expectTextFits()
      try player.press("\(answer) Enter")
      try player.wait(for: "Your goal")
      try player.expectTextFits()
      for noun in additions { try player.add(noun) }
      if player.shows("stage 10 of") { try player.type(":remove sessions1") }
      try player.wait(for: "Enter continue")
      try player.expectTextFits()
      if additions == ["data center"] {
        let screen = player.dashboard.draw().text
        #expect(screen.contains("1 → 2") && screen.contains("p50 in west"), "\(screen)")
      }
      try player.press("Enter")
    }
    player.dashboard.settle()
    let screen = player.dashboard.draw().text
    for text in ["serves 2,400 req/s", "10 of 10 right, 10 at par", "Weakest point", "% fail"] {
      #expect(screen.contains(text), "\(screen)")
    }
  }

  /// The run is the same as that of a learner who waits for the load to rise.
  @Test func machineAddedWhileTheLoadRises_comesAfterIt() throws {
    var (early, patient) = (try Player(), try Player())
    try early.press("2 Enter")
    early.dashboard.advance(.seconds(2))
    try early.press("A")
    try patient.press("2 Enter")
    let start = try #require(patient.dashboard.lesson?.actingStart)
    patient.dashboard.advance(start - patient.dashboard.simulation.now)
    try patient.press("A")
    #expect(early.dashboard.lesson?.earlyScore?.isCorrect == true)
    #expect(early.dashboard.simulation.stateHash == patient.dashboard.simulation.stateHash)
    try early.press("u")
    #expect(early.dashboard.simulation.machines.count == 3)
  }

  @Test func topRowOfTheImprovements_passesTheFirstThreeStages() throws {
    var player = try Player()
    for change in ["Add a web server", "Add 3 web servers", "Add a replica"] {
      try player.press("Enter")
      try player.wait(for: "Your goal")
      try player.expectTextFits()
      try player.press("I")
      player.dashboard.settle()
      try player.wait(for: "▶ " + change)
      try player.press("Enter")
      try player.wait(for: "Solved with I")
      try player.expectTextFits()
      try player.press("Enter")
    }
    try player.wait(for: "stage 4 of 10")
  }

  /// Whatever the learner presses, a stage that passes has both tiers at work.
  @Test(arguments: UInt64(1)...Depth.seeds(quick: 2, thorough: 8))
  func randomKeys_neverPassAStageWithoutAWebServerAndADatabase(seed: UInt64) throws {
    let keys = ["A", "D", "D", "D", ">", "<", "Left", "Right", "Up", "Down", "K", "u"]
    var stream = RandomStream(seed: seed, purpose: 1)
    var player = try Player()
    try player.press("Enter")
    try player.wait(for: "Your goal")
    for _ in 0..<25 where player.dashboard.lesson?.stage == .acting {
      try player.press(keys[stream.below(keys.count)])
      player.dashboard.advance(.seconds(3))
    }
    let passed = player.dashboard.lesson?.stage == .concluding
    let machines = player.dashboard.simulation.machines.filter { !passed || $0.phase == .serving }
    #expect(machines.contains { $0.tier == .web } && machines.contains { $0.tier == .database })
  }

  @Test func changeThatIsNotEnough_asksForAnother() throws {
    var player = try Player()
    try player.press("Enter")
    try player.wait(for: "Your goal")
    try player.add("cache")
    try player.wait(for: "not enough yet. i shows")
  }

  @Test func changes_areRefusedBeforeThePrediction_andTrafficCantBeLowered() throws {
    var player = try Player()
    let price = player.dashboard.simulation.monthlyPrice
    try player.press("A I Enter")
    #expect(player.dashboard.simulation.monthlyPrice == price && !player.dashboard.showsDialog)
    try player.wait(for: "Your goal")
    try player.press("(")
    player.dashboard.advance(.seconds(3))
    #expect(player.dashboard.simulation.settings.workload.rate == 100)
  }

  @Test func overspending_canBeUndone() throws {
    var player = try Player()
    try player.press("Enter")
    try player.wait(for: "Your goal")
    try player.add("replica")
    try player.wait(for: "over budget")
    try player.press("u")
    try player.add("web server")
    try player.wait(for: "1 small → 2 small")
  }

  /// Three more large web servers, as the second stage's solution adds them, exceed its budget.
  @Test func skipping_continuesWithTheLessonsSystem_ifTheSolutionDoesNotFit() throws {
    var player = try Player()
    try player.press("Enter")
    try player.wait(for: "Your goal")
    try player.press("> >")
    try player.wait(for: "1 small → 1 large")
    try player.press("Enter n")
    let screen = player.dashboard.draw().text
    #expect(screen.contains("stage 3 of 10") && screen.contains("reference arch"), "\(screen)")
  }
}

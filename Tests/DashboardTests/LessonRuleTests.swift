import CellUI
import ClusterSim
import Lessons
import ScenarioFiles
import Testing

@testable import Dashboard

/// A lesson refuses the same things, whether they come by key, from the help or from the prompt.
@Suite struct LessonRuleTests {
  private struct Situation {
    let lesson: LessonRunner

    init(_ id: String) throws {
      let scenario = try #require(try Catalog.builtIn(id))
      lesson = LessonRunner(
        try #require(scenario.lesson), in: try Lesson.begin(scenario.configuration))
    }

    /// The keys' effect, or nil if they changed nothing, and the message that they left.
    func press(_ keys: [Key], from start: AppState) -> (effect: String?, message: String?) {
      var state = start
      let context = ReducerContext(size: Size(width: 120, height: 40), lesson: lesson)
      let commands = keys.flatMap { AppReducer.reduce(&state, $0, lesson.start, context) }
      let isUnchanged =
        commands.isEmpty && state.top == nil && state.messageView == nil && !state.isPaused
        && state.speed == 1
      return (isUnchanged ? nil : "\(commands) \(state.top?.kind.name ?? "")", state.message?.text)
    }

    func type(_ line: String, from start: AppState = AppState()) -> (
      effect: String?, message: String?
    ) {
      press([.character(":"), .paste(line), .enter], from: start)
    }
  }

  private static let always: [Intent] = [
    .open, .returnToCluster, .reset, .switchFork, .compareForks,
  ]

  private static let cases: [(id: String, stage: LessonRunner.Stage, refused: [Intent])] = [
    (
      "two-coasts", .asking,
      always + [
        .fault(.kill), .fault(.partition), .cap, .show(.faults), .show(.improve),
        .undo,
        .healAll, .seek(-1), .seek(1), .pause, .faster, .addMachine, .traffic(up: true),
      ]
    ),
    (
      "the-slow-captain", .acting,
      always + [.undo, .healAll, .recover, .seek(-1), .live, .messages, .show(.improve)]
    ),
    ("lying-cache", .acting, always + [.traffic(up: true), .fault(.join)]),
  ]

  @Test(arguments: cases.indices)
  func everyIntent_thatOneWayRefuses_isRefusedByAll(_ index: Int) throws {
    let (id, stage, expected) = Self.cases[index]
    let situation = try Situation(id)
    #expect(situation.lesson.stage == stage)
    let reasons = [
      LessonRefusal.awaitsPrediction, .wouldLeave, .wouldReset, .revealsAnswer, .revealsFault,
      .revealsRemedy, .bypassesDiagnosis,
    ].map(\.text)
    let bindings = HelpRows.records(inLesson: true)
      .filter { $0.intent.isOffered(Scene(situation.lesson.start, AppState())) }
    var refused: [Intent] = []
    for binding in bindings {
      var state = AppState()
      if case .panel(let panel) = binding.context { state.focus = panel }
      let scene = Scene(situation.lesson.start, state, lesson: situation.lesson)
      let table = KeyTable(dashboard: scene)
      let row = HelpDialog.entries(table, scene).firstIndex { $0.intent == binding.intent }
      // The help omits the arrows while they choose a prediction.
      guard let row else { continue }
      var inHelp = state
      // A filter of one space shows the rows that are otherwise hidden.
      inHelp.overlays = [Overlay(.help, filter: " ", row: row)]
      var outcomes = [situation.press([.enter], from: inHelp)]
      outcomes += binding.keys.map { situation.press([$0], from: state) }
      if let word = binding.word { outcomes.append(situation.type(word, from: state)) }
      let isRefused = outcomes.contains { outcome in
        outcome.message.map { reasons.contains($0) || $0.hasPrefix("This puzzle allows") } == true
      }
      guard isRefused else { continue }
      refused.append(binding.intent)
      #expect(outcomes.allSatisfy { $0.effect == nil }, "\(id), \(binding.intent): \(outcomes)")
    }
    for intent in expected { #expect(refused.contains(intent), "\(id) allows \(intent)") }
    #expect(!refused.contains(.show(.why)) && !refused.contains(.lessonHint))
  }

  @Test(arguments: [
    ("two-coasts", "kill n1"), ("two-coasts", "set storage.r 1"), ("two-coasts", "speed 4"),
    ("two-coasts", "open default"), ("the-slow-captain", "heal"), ("the-slow-captain", "step"),
    ("the-slow-captain", "messages key user:1"), ("lying-cache", "wipe n1"),
    ("two-coasts", "R=1"), ("two-coasts", "back 10"), ("the-slow-captain", "forward 5s"),
  ])
  func commandWithArguments_isRefusedToo(id: String, line: String) throws {
    let situation = try Situation(id)
    let outcome = situation.type(line)
    #expect(outcome.effect == nil && outcome.message != nil, "\(outcome)")
    guard line.contains(where: { $0.isNumber }) else { return }
    let inHelp = situation.press([.character("?"), .paste(line), .enter], from: AppState())
    #expect(inHelp == outcome)
  }
}

import CellUI
import ClusterSim
import Lessons
import ScenarioFiles
import Testing

@testable import Dashboard
@testable import Sessions

/// A click does what its key does.
@Suite struct MouseTests {
  private static let sizes = [(80, 24), (120, 40), (160, 48)].map { Size(width: $0, height: $1) }

  /// What a key or a click can change.
  private struct Effect: Equatable {
    let actions: [Action]
    let location: [String]
    let selected: NodeID?
    let row: Int?
    let preview: Int?
    let answer: Int?
    let stage: LessonRunner.Stage?
    let side: NodeID?
    let isPaused: Bool

    init(_ live: LiveDashboard) {
      let state = live.state
      actions = live.simulation.pastActions.map(\.action)
      location = state.location(in: live.simulation, after: [])
      (selected, row, isPaused) = (
        state.target(in: live.simulation)?.id, state.top?.row, state.isPaused
      )
      (preview, side) = (state.dial.preview, state.messageView?.side)
      stage = live.session.activeLesson?.runner.stage
      answer = stage == .asking ? state.lessonStep.prediction ?? 0 : nil
    }
  }

  /// Each target that can be hit, with a cell at which it is the topmost.
  private static func targets(_ live: LiveDashboard) -> [(target: ClickTarget, click: Key)] {
    var found: [(target: ClickTarget, click: Key)] = []
    let regions = live.session.regions
    for region in regions {
      guard let target = region.meaning as? ClickTarget,
        !found.contains(where: { $0.target == target })
      else { continue }
      let frame = region.frame
      let points = [Point(frame.x, frame.y), Point(frame.middle, frame.y + frame.height / 2)]
      guard let point = points.first(where: { regions.targets(at: $0).first == target }) else {
        continue
      }
      found.append((target, .mouse(MouseEvent(.click, x: point.x, y: point.y))))
    }
    return found
  }

  /// The keys that have the same effect. Nil where only the mouse has it.
  private static func keys(for target: ClickTarget, _ live: LiveDashboard) -> String? {
    switch target {
    // A lesson that asks refuses both P and the click, and would take the Enter for an answer.
    case .gap: return live.session.activeLesson == nil ? "P Enter" : "P"
    case .toggle(let intent): return intent == .cap ? "a" : "U"
    case .title(let panel):
      let isOffered = live.session.activeLesson == nil && panel != live.state.focus
      return isOffered ? PanelCatalog.digit(panel).map(String.init) : nil
    case .host(let id): return "/ '\(live.simulation.host(id).name)' Enter"
    case .answer(let index): return "\(index + 1)"
    case .back(let steps): return String(repeating: "Esc ", count: steps)
    case .outsideDialog: return "Esc"
    case .row(let row):
      guard let top = live.state.top, top.kind == .settings, row != top.row else { return nil }
      return String(repeating: row > top.row ? "Down " : "Up ", count: abs(row - top.row))
    case .dialValue(let value):
      guard let open = OpenDial(live.state, live.simulation, product: nil), value != open.cursor
      else { return nil }
      let columns = open.dial.grid?.columns.count ?? .max
      let (down, right) = (
        value / columns - open.cursor / columns, value % columns - open.cursor % columns
      )
      return String(repeating: down > 0 ? "Down " : "Up ", count: abs(down))
        + String(repeating: right > 0 ? "Right " : "Left ", count: abs(right))
    default: return nil
    }
  }

  @Test(
    arguments: [
      "+1", "+1 P Enter +7", "+1 2", "+1 3", "+1 4", "+1 5", ",", "P", "':lesson two-coasts' Enter",
    ], sizes)
  func everyTarget_doesWhatItsKeyDoes(script: String, size: Size) throws {
    var start = try LiveDashboard(
      "default", ["workload.rate=60"], width: size.width, height: size.height)
    start.play(script)
    if script.contains("P Enter") { start.settle() }
    var compared = 0
    for (target, click) in Self.targets(start) {
      var (clicked, typed) = (start, start)
      if case .key(let key) = target {
        // These would leave the program, or start a study of every fault or database.
        guard !"qxOI".unicodeScalars.map(Key.character).contains(key) else { continue }
        typed.press(key)
      } else if let keys = Self.keys(for: target, start) {
        typed.play(keys)
      } else {
        continue
      }
      clicked.press(click)
      #expect(Effect(clicked) == Effect(typed), "\(target)\n\(start.text)")
      compared += 1
    }
    #expect(compared >= 3)
  }

  @Test func firstMinute_needsNoKey() throws {
    var live = try LiveDashboard("default", ["workload.rate=100"], width: 160, height: 48)
    live.play("+2")
    try live.click("━━━━━")
    live.play("+7")
    live.settle()
    #expect(live.text.contains("west is refused"), "\(live.text)")
    try live.click("R=1 W=1")
    #expect(live.simulation.settings.storage.r == 1)
    try live.click("✂")
    #expect(live.simulation.activeFaultTimelines.isEmpty, "\(live.text)")
    live.settle()
    try live.click("N=3 R=1 W=1")
    #expect(live.state.focus == .quorum && live.state.isZoomed)
  }

  @Test func doubleClick_onTheLink_partitionsOnce() throws {
    var live = try LiveDashboard("default", ["workload.rate=20"], width: 160, height: 48)
    try live.click("━━━━━")
    try live.click("✂", .doubleClick)
    #expect(live.simulation.activeFaultTimelines.count == 1)
  }

  @Test(arguments: sizes) func answer_takesTwoClicks_andPageDownOnlyContinues(size: Size) throws {
    var live = try LiveDashboard(width: size.width, height: size.height)
    live.command("lesson two-coasts")
    let first = try #require(Self.targets(live).first { $0.target == .answer(0) }).click
    live.play("PgDn")
    live.press(first)
    #expect(Effect(live).stage == .asking)
    live.press(first)
    #expect(Effect(live).stage == .acting)
    live.play("n")
    #expect(Effect(live).stage == .concluding)
    live.play("PgDn")
    #expect(live.session.activeLesson?.runner.stepIndex == 1)
  }

  @Test func lessonInTheMenu_startsAtTheSecondClick() throws {
    var live = try LiveDashboard(width: 120, height: 40)
    live.play("t")
    let click = try #require(Self.targets(live).first { $0.target == .row(1) }).click
    var typed = live
    typed.play("Down Enter")
    live.press(click)
    #expect(live.session.activeLesson == nil)
    live.press(click)
    #expect(live.session.activeLesson != nil && Effect(live) == Effect(typed))
  }

  @Test func previewInTheMenu_startsItsLesson_atADoubleClick() throws {
    var live = try LiveDashboard(width: 120, height: 40)
    live.play("t")
    let y = try #require(
      live.text.split(separator: "\n", omittingEmptySubsequences: false).firstIndex {
        $0.contains("Up next")
      })
    var typed = live
    typed.play("Enter")
    live.press(.mouse(MouseEvent(.doubleClick, x: 6, y: y + 1)))
    #expect(live.session.activeLesson != nil && Effect(live) == Effect(typed))
  }

  @Test func clientInTheMessageView_becomesTheSide() throws {
    var live = try LiveDashboard("default", ["workload.rate=0"], width: 160, height: 48)
    live.play(". w +1 Right r +1")
    let clients = live.simulation.clientHosts
    #expect(live.state.messageView?.side == clients[1])
    live.press(try #require(Self.targets(live).first { $0.target == .side(clients[0]) }).click)
    #expect(live.state.messageView?.side == clients[0])
  }
}

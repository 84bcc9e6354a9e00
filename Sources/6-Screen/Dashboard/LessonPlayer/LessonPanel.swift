import CellUI
import ClusterSim
import Formatting

/// Shows the current lesson step: its situation and question, its goals, or its result. The text is
/// set in two columns if the panel is wide enough.
enum LessonPanel: Panel {
  static let id = PanelID.lesson

  /// The width of the column beside a picture. It grows once the picture has 100 columns.
  static func width(on screen: Int) -> Int { max(42, min(55, screen - 100)) }

  static func heading(_ scene: Scene) -> Phrase {
    guard let lesson = scene.lesson else { return "" }
    var position =
      lesson.step == nil ? "done" : "\(lesson.stepIndex + 1) of \(lesson.lesson.steps.count)"
    let growth = lesson.step?.growth
    if let growth {
      position = "stage \(position), budget \(NumberFormat.dollars(growth.budget)) a month"
    }
    return .strong(growth?.name ?? lesson.lesson.title) + .soft("  " + position)
  }

  /// The heading, on two lines if the title alone is too wide.
  static func heading(_ scene: Scene, width: Int) -> [Phrase] {
    let parts = heading(scene).parts
    guard let title = parts.first?.text, title.columns > width else { return [heading(scene)] }
    let lines = TextWrap.lines(title, width: width).map(Phrase.strong)
    return lines.dropLast() + [lines[lines.count - 1] + .soft(parts[1].text)]
  }

  /// Selects another node. All four arrow keys work, because
  /// nodes may be laid out horizontally or vertically.
  static func move(_ move: Move, _ state: inout AppState, _ scene: Scene) {
    let move: Move = move == .left ? .up : move == .right ? .down : move
    if !SubjectHosts.move(move, &state, scene) { NodesPanel.selectNode(move, &state, scene) }
  }

  /// The rows from which a column has more than the step's own text.
  private static let storyRows = 24

  /// Adds the story above the step's text, as far as it fits, and then the path at the bottom.
  private static func surrounded(_ own: [LessonLines.Line], _ text: LessonLines, rows: Int)
    -> [LessonLines.Line]
  {
    var lines = own
    for part in text.background {
      guard part.count + 1 + lines.count <= rows else { break }
      lines = part + [text.blank] + lines
    }
    let path = text.path(rows: rows - lines.count - 3)
    guard !path.isEmpty else { return lines }
    return lines + Array(repeating: text.blank, count: rows - lines.count - path.count - 1) + path
  }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    guard let lesson = scene.lesson else { return }
    // A design's verdict is one paragraph, which one of two short columns couldn't hold.
    let isWide = canvas.width >= 70 && (lesson.step?.design == nil || lesson.stage != .concluding)
    let width = (isWide ? canvas.width / 2 : canvas.width) - 3
    let text = LessonLines(scene, lesson, width: width, rows: canvas.height)
    var (left, right) = (text.first, text.second)
    if !isWide {
      left += left.isEmpty ? right : [.init(text: "")] + right
      right = []
      if canvas.height >= Self.storyRows { left = surrounded(left, text, rows: canvas.height) }
    }
    for (x, column) in [(0, left), (canvas.width / 2, right)] {
      // If the panel is too short, drop blank lines first. Then drop lines from the top, because
      // the task is at the bottom.
      var lines = column
      while lines.count > canvas.height, let blank = lines.firstIndex(where: \.text.isEmpty) {
        lines.remove(at: blank)
      }
      let skip = max(0, lines.count - canvas.height)
      for (y, line) in lines.dropFirst(skip).enumerated() {
        if let answer = line.answer {
          canvas.clickable(Rect(x: x, y: y, width: width + 2, height: 1), .answer(answer))
        }
        canvas.phrase(x, y, line.markPhrase)
        canvas.phrase(x + 2, y, line.text, end: x + 2 + width)
      }
    }
  }
}

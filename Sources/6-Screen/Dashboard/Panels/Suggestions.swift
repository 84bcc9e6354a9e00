import CellUI
import ClusterSim
import Formatting

/// The lists of what to try, which fill the room that has no harm to explain.
enum Suggestions {
  struct Row {
    let intent: Intent
    let does: String
    let question: String

    init(_ intent: Intent, _ does: String, _ question: String) {
      (self.intent, self.does, self.question) = (intent, does, question)
    }
  }

  static func faults(_ scene: Scene) -> [Row] {
    let partition = Row(.fault(.partition), "partition the network", "Consistency or availability?")
    return (scene.present < 2 ? [] : [partition]) + [
      Row(.fault(.kill), "kill \(scene.selectedName)", "Will clients notice?"),
      Row(.lessons, "learn CAP", "Predict, break, measure"),
    ]
  }

  static var growth: [Row] {
    [
      Row(.traffic(up: true), "increase the traffic", "Which tier saturates first?"),
      Row(.addMachine, "add a machine", "Does it help, and what does it cost?"),
      Row(.show(.improve), "rank improvements", "What would help most?"),
      Row(.resize(up: true), "use larger machines", "Scale up, or scale out?"),
    ]
  }

  /// Draws the rows below a title, in two columns if they need and fit them.
  static func draw(_ rows: [Row], _ canvas: inout Canvas) {
    func line(_ row: Row) -> Phrase {
      let key = Keymap.record(doing: row.intent)!.shown.prefix { $0 != " " }
      return .key(String(key)) + .strong("  " + (row.does + "  ").leftAligned(25))
        + .soft(row.question)
    }
    let half = canvas.width / 2
    let room = max(0, canvas.height - 1)
    let columns = rows.count > room && rows.allSatisfy { line($0).columns + 3 <= half } ? 2 : 1
    let rows = rows.prefix(room * columns)
    let height = (rows.count + columns - 1) / columns
    let top = room - height >= 2 ? 2 : 1
    for (index, row) in rows.enumerated() {
      canvas.phrase(
        1 + index / height * half, top + index % height, line(row), end: canvas.width - 1)
    }
  }
}

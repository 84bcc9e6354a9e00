import CellUI

// Shows a screen's keys in one row.
extension KeyTable {
  /// The least space between two hints. With one space, a key would look like part of the word
  /// before it.
  private static let minGap = 2

  /// The rows that a footer of this width offers: as many as fit, by priority, of those that act.
  func footer(width: Int, in scene: Scene) -> [ScreenKey] {
    let rows = reachableRows.filter { $0.priority != .helpOnly }
    var free = width + Self.minGap
    var shown: [Int] = []
    for index in rows.indices.sorted(by: { (rows[$0].priority, $0) < (rows[$1].priority, $1) }) {
      let needed = rows[index].hint.columns + Self.minGap
      guard needed <= free,
        rows[index].priority == .permanent || refusal(of: rows[index], in: scene) == nil
      else { continue }
      free -= needed
      shown.append(index)
    }
    return shown.sorted().map { rows[$0] }
  }

  /// Draws the footer from the canvas's second column.
  func drawFooter(_ scene: Scene, on background: Role = .bar, _ canvas: inout Canvas) {
    canvas.fill(nil, " ", Style(.text, on: background))
    let rows = footer(width: canvas.width - 1, in: scene)
    let isRoomy = rows.reduce(-3) { $0 + $1.hint.columns + 3 } <= canvas.width - 2
    var x = 1
    for row in rows {
      let end = canvas.phrase(x, 0, row.hint, on: background)
      if let key = row.unnamedKey {
        canvas.clickable(Rect(x: x, y: 0, width: end - x, height: 1), .key(key))
      }
      x = end + (isRoomy ? 3 : Self.minGap)
    }
  }
}

extension ScreenKey {
  var hint: Phrase { .key(name) + .soft(" " + label) }
}

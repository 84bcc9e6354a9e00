import CellUI

/// Writes labels into a picture so that none covers another. The first label gets its place.
struct Labels {
  private var taken: [Rect] = []
  private let area: Rect

  init(in area: Rect) { self.area = area }

  /// Finds room for the longest wording that begins at `x` or, if `mayShift`, ends at the right edge.
  mutating func place(_ wordings: [Phrase], x: Int, y: Int, mayShift: Bool = false) -> (
    x: Int, text: Phrase
  )? {
    for text in wordings {
      let frame = Rect(
        x: mayShift ? min(x, area.maxX - text.columns) : x, y: y, width: text.columns, height: 1)
      let margin = frame.inset(x: -1, y: 0)
      guard area.intersection(frame) == frame, taken.allSatisfy({ $0.intersection(margin).isEmpty })
      else { continue }
      taken.append(frame)
      return (frame.x, text)
    }
    return nil
  }

  /// Writes the label in the first of these rows that has room, and returns that row.
  @discardableResult
  mutating func write(_ wordings: [Phrase], x: Int, rows: [Int], _ canvas: inout Canvas) -> Int? {
    for y in rows {
      guard let (start, text) = place(wordings, x: x, y: y) else { continue }
      canvas.phrase(start, y, text)
      return y
    }
    return nil
  }
}

import CellUI

// Finds the keyboard shortcut that the user clicked. Shortcuts are clickable wherever they appear:
// in the footer, titles, sentences and dialogs.
extension CellGrid {
  /// Returns the keyboard shortcut whose name or label is drawn at `point`, or nil if there is
  /// none.
  public func key(at point: Point) -> Key? {
    guard point.y >= 0, point.y < height, point.x >= 0, point.x < width else { return nil }
    var x = point.x
    // The click may be on a shortcut's label, such as "quit" in "q quit", so scan left to find the
    // shortcut's key. Up to two spaces may separate key and label, and a click on those spaces
    // counts too.
    let isGap = self[x, point.y].code == 32
    var blanks = 0
    while !isKey(x, point.y) {
      blanks = self[x, point.y].code == 32 ? blanks + 1 : 0
      guard x > 0, blanks <= 2, !isGap || blanks > 0, point.x - x < 30 else { return nil }
      x -= 1
    }
    guard self[x, point.y].code != 32 else { return nil }
    // A label may list several keyboard shortcuts. Pick the one under the mouse pointer.
    var (first, last) = (x, x)
    while first > 0, isKey(first - 1, point.y), self[first - 1, point.y].code != 32 { first -= 1 }
    while last + 1 < width, isKey(last + 1, point.y), self[last + 1, point.y].code != 32 {
      last += 1
    }
    let name = String(String.UnicodeScalarView((first...last).map { self[$0, point.y].scalar }))
    return Self.short[name] ?? (name.unicodeScalars.allSatisfy(\.isASCII) ? Key(name) : nil)
  }

  /// The text in one row of an area.
  func text(in area: Rect, row: Int) -> String {
    let columns = max(0, area.x)..<max(0, min(width, area.maxX))
    guard area.y + row >= 0, area.y + row < height else { return "" }
    return String(String.UnicodeScalarView(columns.map { self[$0, area.y + row].scalar }))
  }

  private func isKey(_ x: Int, _ y: Int) -> Bool { self[x, y].style == Phrase.keyStyle }

  private static let short: [String: Key] = [
    "Spc": .character(" "), "↑": .up, "↓": .down, "←": .left, "→": .right,
  ]
}

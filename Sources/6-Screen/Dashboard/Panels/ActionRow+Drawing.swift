import CellUI
import Formatting

extension ActionRows.Row {
  /// Draws one entry of the action list on a single line. If the details don't all fit, the
  /// rightmost ones are dropped.
  func draw(_ canvas: inout Canvas, _ y: Int, showsTime: Bool) {
    canvas.clickable(y: y, .time(at))
    let details = costs + [effect, remark].compactMap { $0 }
    let time = showsTime ? NumberFormat.clock(wholeSeconds: at) + "  " : ""
    let start = .soft(time) + mark + " "
    // The label gives way to the first detail, and to a second share if that then fits.
    let room = canvas.width - start.columns - 4
    let showsEnd = remark != nil && max(label.columns, 24) + details.joined("   ").columns <= room
    let ending: Phrase = hasEnded && !showsEnd ? .soft(", ended") : ""
    let label = label + ending
    let short = Phrase.strong(short) + ending
    let both = costs.prefix(2).joined("   ").columns
    let needed = max(details.first?.columns ?? 0, short.columns + both <= room ? both : 0)
    let fits = label.columns + needed <= room
    let end = canvas.phrase(1, y, start + (fits ? label : short), end: canvas.width - 1)
    // Start the details in the same column in every row, if there is room.
    let wanted = max(needed, costs.prefix(3).joined("   ").columns)
    let aligned = min(
      (canvas.width >= 100 ? 27 : 15) + time.columns,
      canvas.width - 2 - (end + 4 + wanted <= canvas.width ? wanted : needed))
    var x = max(end + 2, aligned)
    for (index, detail) in details.enumerated() {
      guard index == 0 || x + detail.columns < canvas.width else { break }
      x = canvas.phrase(x, y, detail, end: canvas.width - 1) + 3
    }
  }
}

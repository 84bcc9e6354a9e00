/// A selectable list. The selected row has a pointer and a highlight, and each row can have a note
/// on the right.
public struct ListBox {
  public struct Item: Equatable, Sendable {
    public var text: String
    public var note: String
    public var style: Style
    /// Whether the item is a heading. Headings are drawn in bold, and the caller must skip them
    /// when it moves the selection.
    public var isHeading: Bool

    public init(
      _ text: String, note: String = "", style: Style = .text, isHeading: Bool = false
    ) {
      self.text = text
      self.note = note
      self.style = style
      self.isHeading = isHeading
    }
  }

  public var items: [Item]
  public var selected: Int?
  public var offset: Int

  public init(items: [Item], selected: Int? = nil, offset: Int = 0) {
    self.items = items
    self.selected = selected
    self.offset = offset
  }

  /// Draws the list over the whole canvas, and returns the index of the first visible item. Row `r`
  /// of the canvas shows item `result + r`.
  @discardableResult
  public func draw(_ canvas: inout Canvas) -> Int {
    let rows = canvas.height
    let first = Scroll.offset(offset, selected: selected, rows: rows, count: items.count)
    let hasScrollBar = items.count > rows
    let width = canvas.width - (hasScrollBar ? 1 : 0)
    for row in 0..<max(0, min(rows, items.count - first)) {
      let item = items[first + row]
      let isSelected = selected == first + row
      canvas.inside(Rect(x: 0, y: row, width: width, height: 1)) {
        ListBox.draw(&$0, item, isSelected)
      }
    }
    if hasScrollBar {
      Scroll.drawBar(
        &canvas, x: canvas.width - 1, y: 0, rows: rows, offset: first, count: items.count)
    }
    return first
  }

  private static func draw(_ line: inout Canvas, _ item: Item, _ isSelected: Bool) {
    if item.isHeading {
      line.text(0, 0, item.text, Style(.strong, .bold), width: line.width)
      return
    }
    if isSelected {
      line.fill(nil, " ", Style.text.selected())
      line.put(0, 0, line.glyphs.pointer, Style(.strong, .bold).selected())
      line.placeCursor(0, 0)
    }
    let used = line.text(
      2, 0, item.text, item.style.selected(isSelected), width: max(0, line.width - 2))
    let available = line.width - used - 4
    if available >= 3 && !item.note.isEmpty {
      line.textRight(
        line.width, 0, item.note, Style(.soft).selected(isSelected), width: available)
    }
  }
}

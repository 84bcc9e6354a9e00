import Formatting

/// A table with a header, a selected row and a sort indicator. If the canvas is too narrow, columns
/// are dropped by priority. Any extra width is shared among the columns that are allowed to grow.
public struct Table {
  public enum Alignment: Sendable { case left, right }

  public struct Column: Sendable {
    public var title: String
    /// The minimum width.
    public var width: Int
    public var alignment: Alignment
    /// Columns with priority 0 are never dropped. Of the others, the highest number is dropped
    /// first.
    public var priority: Int
    public var grows: Bool
    /// The maximum width of the column, if it is allowed to grow.
    public var maxWidth: Int

    public init(
      _ title: String, width: Int, alignment: Alignment = .left, priority: Int = 0,
      grows: Bool = false, maxWidth: Int = .max
    ) {
      self.title = title
      self.width = max(1, width)
      self.alignment = alignment
      self.priority = priority
      self.grows = grows
      self.maxWidth = max(self.width, maxWidth)
    }
  }

  /// What a cell shows.
  public enum Content {
    case text(String, Style)
    /// A symbol and a word, separated by a space. Together they show a state without relying on
    /// color.
    case mark(Unicode.Scalar, String, Style)
    case bar(Bar)
    case empty
  }

  /// The positions at which the table's rows and columns were drawn, in the canvas's coordinates.
  public struct Layout: Equatable, Sendable {
    /// Index of the first row shown.
    public var offset: Int
    /// The rows below the header.
    public var body: Rect
    /// The x range of each column, or nil if the column was dropped.
    public var columns: [Range<Int>?]

    /// Returns the row at a point, or nil if there is no row there. `count` is the number of rows
    /// in the table.
    public func row(at point: Point, count: Int) -> Int? {
      guard body.contains(point), offset + point.y - body.y < count else { return nil }
      return offset + point.y - body.y
    }

    /// The column under a point.
    public func column(at point: Point) -> Int? {
      columns.firstIndex { $0?.contains(point.x) ?? false }
    }
  }

  public var columns: [Column]
  public var rowCount: Int
  public var selected: Int?
  public var offset: Int
  public var sortColumn: Int?
  public var sortDescending: Bool
  public var showsHeader: Bool

  public init(
    columns: [Column], rowCount: Int, selected: Int? = nil, offset: Int = 0, sortColumn: Int? = nil,
    sortDescending: Bool = true, showsHeader: Bool = true
  ) {
    self.columns = columns
    self.rowCount = max(0, rowCount)
    self.selected = selected
    self.offset = offset
    self.sortColumn = sortColumn
    self.sortDescending = sortDescending
    self.showsHeader = showsHeader
  }

  /// Fills the canvas. `content` is called only for visible rows and columns.
  @discardableResult
  public func draw(_ canvas: inout Canvas, content: (_ row: Int, _ column: Int) -> Content)
    -> Layout
  {
    let header = showsHeader && canvas.height > 1 ? 1 : 0
    let rows = canvas.height - header
    let first = Scroll.offset(offset, selected: selected, rows: rows, count: rowCount)
    let hasScrollBar = rowCount > rows && canvas.width > 8
    let width = canvas.width - (hasScrollBar ? 1 : 0)
    let ranges = Table.columnRanges(columns, width: width)
    if header == 1 { drawHeader(&canvas, ranges) }
    for row in 0..<max(0, min(rows, rowCount - first)) {
      drawRow(&canvas, y: header + row, index: first + row, width: width, ranges, content)
    }
    if hasScrollBar {
      Scroll.drawBar(
        &canvas, x: canvas.width - 1, y: header, rows: rows, offset: first, count: rowCount)
    }
    return Layout(
      offset: first, body: Rect(x: 0, y: header, width: width, height: rows), columns: ranges)
  }

  private func drawHeader(_ canvas: inout Canvas, _ ranges: [Range<Int>?]) {
    for (index, range) in ranges.enumerated() {
      guard let range else { continue }
      let sorted = sortColumn == index
      let style = Style(sorted ? .strong : .soft, sorted ? [.bold, .underline] : [.bold])
      let mark =
        sorted ? String(sortDescending ? canvas.glyphs.sortDown : canvas.glyphs.sortUp) : ""
      // In a narrow column, truncate the title rather than the sort mark.
      let available = range.count - mark.columns
      let title = columns[index].title
      let shown = title.columns > available ? String(title.prefix(max(0, available))) : title
      if columns[index].alignment == .right {
        canvas.textRight(range.upperBound, 0, shown + mark, style, width: range.count)
      } else {
        canvas.text(range.lowerBound, 0, shown + mark, style, width: range.count)
      }
    }
  }

  private func drawRow(
    _ canvas: inout Canvas, y: Int, index: Int, width: Int, _ ranges: [Range<Int>?],
    _ content: (Int, Int) -> Content
  ) {
    let isSelected = index == selected
    if isSelected {
      canvas.fill(Rect(x: 0, y: y, width: width, height: 1), " ", Style.text.selected())
      canvas.put(0, y, canvas.glyphs.pointer, Style(.strong, .bold).selected())
      canvas.placeCursor(0, y)
    }
    for (column, range) in ranges.enumerated() {
      guard let range else { continue }
      draw(content(index, column), &canvas, range, y, columns[column].alignment, isSelected)
    }
  }

  private func draw(
    _ content: Content, _ canvas: inout Canvas, _ range: Range<Int>, _ y: Int,
    _ alignment: Alignment, _ isSelected: Bool
  ) {
    switch content {
    case .text(let text, let style):
      if alignment == .right {
        canvas.textRight(range.upperBound, y, text, style.selected(isSelected), width: range.count)
      } else {
        canvas.text(range.lowerBound, y, text, style.selected(isSelected), width: range.count)
      }
    case .mark(let glyph, let word, let style):
      canvas.put(range.lowerBound, y, glyph, style.selected(isSelected))
      canvas.text(
        range.lowerBound + 2, y, word, style.selected(isSelected), width: max(0, range.count - 2))
    case .bar(var bar):
      bar.style = bar.style.selected(isSelected)
      bar.draw(&canvas, range.lowerBound, y, width: range.count)
    case .empty: break
    }
  }

  /// Returns the x range of each column. The first column starts after two cells reserved for the
  /// selection pointer, and columns are one cell apart.
  static func columnRanges(_ columns: [Column], width: Int) -> [Range<Int>?] {
    var kept = Array(columns.indices)
    func needed() -> Int { 2 + kept.reduce(-1) { $0 + columns[$1].width + 1 } }
    while needed() > width,
      let drop = kept.filter({ columns[$0].priority > 0 }).max(by: {
        (columns[$0].priority, $0) < (columns[$1].priority, $1)
      })
    {
      kept.removeAll { $0 == drop }
    }
    var spare = max(0, width - needed())
    var growing = kept.filter { columns[$0].grows }
    var result = [Range<Int>?](repeating: nil, count: columns.count)
    var x = 2
    for index in kept {
      var share = columns[index].width
      if columns[index].grows {
        let extra = min(spare / growing.count, columns[index].maxWidth - share)
        share += extra
        spare -= extra
        growing.removeFirst()
      }
      let end = min(x + share, width)
      if end > x { result[index] = x..<end }
      x += share + 1
    }
    return result
  }
}

import Formatting

/// A surface for drawing on a grid of cells. Coordinates are relative to the current drawing area,
/// and anything drawn outside that area is clipped.
public struct Canvas {
  public private(set) var grid: CellGrid
  public let glyphs: Glyphs
  /// The colors in which the canvas will be shown.
  public var palette = Palette.standard
  /// The position of the terminal's cursor in grid coordinates. The cursor rests on the selected
  /// item, so that screen readers find that item. Set it with ``placeCursor(_:_:visible:)``.
  public private(set) var cursor: Point?
  /// Whether the cursor should be visible, as in an input line.
  public private(set) var cursorVisible = false
  /// The regions that have been marked so far. A later region lies on top of an earlier one.
  public var regions: [Region] = []

  /// The current drawing area, in grid coordinates. Drawing is relative to its top left corner and
  /// is clipped to it. The area may extend beyond what is visible.
  private var frame: Rect
  private var visible: Rect

  /// The width of the current drawing area, including any columns that are clipped.
  public var width: Int { frame.width }
  /// The height of the current drawing area, including any rows that are clipped.
  public var height: Int { frame.height }
  /// The current drawing area in its own coordinates.
  public var bounds: Rect { Rect(x: 0, y: 0, width: width, height: height) }

  public init(width: Int, height: Int, glyphs: Glyphs = .braille) {
    self.init(grid: CellGrid(width: width, height: height), glyphs: glyphs)
  }

  /// Creates a canvas that draws on top of the existing contents of `grid`.
  public init(grid: CellGrid, glyphs: Glyphs = .braille) {
    self.grid = grid
    self.glyphs = glyphs
    frame = Rect(grid.size)
    visible = frame
  }

  /// Calls `draw` with `rect` as the drawing area: the origin moves to the top left of `rect`, and
  /// drawing is clipped to `rect`. `rect` is given in the current coordinates.
  @discardableResult
  public mutating func inside<T>(_ rect: Rect, _ draw: (inout Canvas) throws -> T) rethrows -> T {
    let saved = (frame, visible)
    frame = rect.offset(x: saved.0.x, y: saved.0.y)
    visible = saved.1.intersection(frame)
    defer { (frame, visible) = saved }
    return try draw(&self)
  }

  /// Attaches a meaning to the visible part of `rect`.
  public mutating func mark(_ rect: Rect, as meaning: some Sendable) {
    let area = rect.offset(x: frame.x, y: frame.y).intersection(visible)
    if !area.isEmpty { regions.append(Region(frame: area, meaning: meaning)) }
  }

  /// Draws one scalar and returns the number of columns used: 0, 1 or 2. A wide character takes two
  /// columns, and is drawn as a blank if half of it is clipped. A combining mark joins the
  /// character to its left.
  @discardableResult
  public mutating func put(_ x: Int, _ y: Int, _ scalar: Unicode.Scalar, _ style: Style) -> Int {
    var (style, textured) = (style, scalar)
    if glyphs.isASCII, let texture = style.texture(scalar, ascii: true) {
      (style, textured) = (style.ofTexture(scalar), texture)
    }
    let gx = frame.x + x
    let gy = frame.y + y
    guard let shown = glyphs.shown(textured) else {
      if !glyphs.isASCII, scalar.isCombining, visible.contains(Point(gx - 1, gy)) {
        let base = grid[gx - 1, gy].isFiller ? max(0, gx - 2) : gx - 1
        grid[base, gy].marks.append(scalar)
      }
      return 0
    }
    let columns = shown.value < 0x300 ? 1 : shown.columns
    guard gy >= visible.y, gy < visible.maxY else { return columns }
    if columns == 2, gx >= visible.x, gx + 1 < visible.maxX {
      store(gx, gy, Cell(shown, style))
      store(gx + 1, gy, .filler(style))
      return 2
    }
    // To keep the text aligned, the substitute for a wide character fills both of its columns, and
    // the visible half of a clipped one is a space.
    let used = shown != scalar && scalar.columns == 2 ? 2 : columns
    for column in gx..<gx + used where column >= visible.x && column < visible.maxX {
      store(column, gy, Cell(columns == 2 ? " " : shown, style))
    }
    return used
  }

  /// Writes text from column `x`. Control characters become visible symbols, and invisible scalars
  /// are omitted. Text longer than `width` is truncated with an ellipsis. Returns the columns used.
  @discardableResult
  public mutating func text(
    _ x: Int, _ y: Int, _ string: String, _ style: Style, width: Int? = nil
  ) -> Int {
    let limit = max(0, width ?? Int.max)
    // Measuring the display width is slow, so skip it if the byte count already shows that the text
    // fits.
    let isTruncated = string.utf8.count > limit && string.columns > limit
    let available = isTruncated ? max(0, limit - 1) : limit
    var used = 0
    if !glyphs.isASCII, string.utf8.allSatisfy({ $0 >= 0x20 && $0 < 0x7F }) {
      // Fast path for printable ASCII, where each byte takes one column.
      used = min(string.utf8.count, width == nil ? max(0, self.width - x) : available)
      for (column, byte) in zip((frame.x + x)..., string.utf8.prefix(used))
      where visible.contains(Point(column, frame.y + y)) {
        store(column, frame.y + y, Cell(Unicode.Scalar(byte), style))
      }
    } else {
      // A mark at the start would join a character that isn't part of this text.
      for scalar in string.unicodeScalars.drop(while: { $0.columns == 0 }) {
        if isTruncated && used + scalar.columns > available { break }
        if width == nil && x + used >= self.width && scalar.columns > 0 { break }
        used += put(x + used, y, scalar, style)
      }
    }
    if isTruncated && limit > 0 {
      put(x + used, y, "…", style)
      used += 1
    }
    if isTruncated || x + used >= self.width && string.columns > used {
      mark(Rect(x: x, y: y, width: used, height: 1), as: Truncation(text: string))
    }
    return used
  }

  /// Writes text that ends just before column `maxX`, truncated if longer than `width`. Returns the
  /// columns used.
  @discardableResult
  public mutating func textRight(
    _ maxX: Int, _ y: Int, _ string: String, _ style: Style, width: Int? = nil
  ) -> Int {
    let columns = string.columns
    let used = min(columns, max(0, width ?? columns))
    return text(maxX - used, y, string, style, width: used)
  }

  /// Fills `rect` with a Unicode scalar, which must be one column wide. If `rect` is nil, fills the
  /// whole drawing area.
  public mutating func fill(
    _ rect: Rect? = nil, _ scalar: Unicode.Scalar = " ", _ style: Style = .text
  ) {
    guard let shown = glyphs.shown(scalar), shown.columns == 1 else { return }
    let area = (rect?.offset(x: frame.x, y: frame.y) ?? frame).intersection(visible)
    guard !area.isEmpty else { return }
    let cell = Cell(shown, style)
    for y in area.y..<area.maxY {
      // The fill can cut a wide character in half only at its left and right edges. Write those two
      // cells with `store`, which handles that case, and fill the rest in bulk.
      store(area.x, y, cell)
      store(area.maxX - 1, y, cell)
      let row = y * grid.width
      grid.cells.withUnsafeMutableBufferPointer {
        $0[row + area.x..<row + area.maxX].update(repeating: cell)
      }
    }
  }

  /// Returns a copy of the cells in `area`, which is relative to the current drawing area and must
  /// be visible.
  public func picture(of area: Rect) -> CellGrid {
    var picture = CellGrid(width: area.width, height: area.height)
    for y in 0..<area.height {
      let from = (frame.y + area.y + y) * grid.width + frame.x + area.x
      picture.cells.replaceSubrange(
        y * area.width..<(y + 1) * area.width, with: grid.cells[from..<from + area.width])
    }
    return picture
  }

  /// Copies a grid of cells to the top left of the current drawing area. Cells outside the visible
  /// part are clipped.
  public mutating func paste(_ picture: CellGrid) {
    let area = Rect(x: frame.x, y: frame.y, width: picture.width, height: picture.height)
      .intersection(visible)
    guard !area.isEmpty else { return }
    let width = grid.width
    grid.cells.withUnsafeMutableBufferPointer { cells in
      picture.cells.withUnsafeBufferPointer { source in
        for y in area.y..<area.maxY {
          let from = (y - frame.y) * picture.width - frame.x
          _ = cells[y * width + area.x..<y * width + area.maxX].update(
            fromContentsOf: source[from + area.x..<from + area.maxX])
        }
      }
    }
  }

  public mutating func restyle(_ rect: Rect, _ change: (Style) -> Style) {
    let area = rect.offset(x: frame.x, y: frame.y).intersection(visible)
    for y in area.y..<max(area.y, area.maxY) {
      for x in area.x..<max(area.x, area.maxX) {
        let index = y * grid.width + x
        grid.cells[index].style = change(grid.cells[index].style)
      }
    }
  }

  public mutating func hline(
    _ x: Int, _ y: Int, _ length: Int, _ style: Style = Style(.rule), _ stroke: Unicode.Scalar = "─"
  ) {
    fill(Rect(x: x, y: y, width: length, height: 1), stroke, style)
  }

  public mutating func vline(
    _ x: Int, _ y: Int, _ length: Int, _ style: Style = Style(.rule), _ stroke: Unicode.Scalar = "│"
  ) {
    fill(Rect(x: x, y: y, width: 1, height: length), stroke, style)
  }

  /// Draws a border around the current drawing area.
  public mutating func frame(_ edge: Style, isDotted: Bool = false) {
    let (across, down) = isDotted ? (glyphs.dottedHorizontal, glyphs.dottedVertical) : ("─", "│")
    for y in [0, height - 1] { hline(1, y, width - 2, edge, across) }
    for x in [0, width - 1] { vline(x, 1, height - 2, edge, down) }
    put(0, 0, "╭", edge)
    put(width - 1, 0, "╮", edge)
    put(0, height - 1, "╰", edge)
    put(width - 1, height - 1, "╯", edge)
  }

  /// Positions the terminal's cursor. The last call in a frame wins. A position outside the visible
  /// area is ignored.
  public mutating func placeCursor(_ x: Int, _ y: Int, visible shown: Bool = false) {
    let point = Point(frame.x + x, frame.y + y)
    guard visible.contains(point) else { return }
    cursor = point
    cursorVisible = shown
  }

  /// Stores a cell at a position that must be in bounds. If this overwrites half of a wide
  /// character, the other half is blanked.
  private mutating func store(_ x: Int, _ y: Int, _ cell: Cell) {
    let index = y * grid.width + x
    if grid.cells[index].isFiller && !cell.isFiller && x > 0 {
      grid.cells[index - 1] = Cell(" ", grid.cells[index - 1].style)
    }
    if x + 1 < grid.width && grid.cells[index + 1].isFiller {
      grid.cells[index + 1] = Cell(" ", grid.cells[index + 1].style)
    }
    grid.cells[index] = cell
  }
}

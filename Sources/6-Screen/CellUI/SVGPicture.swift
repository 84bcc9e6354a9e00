import Formatting

/// Renders a grid as a full-color SVG. Blocks, lines and dots are drawn as shapes, so that the
/// picture looks the same with any font. Only letters are text.
public struct SVGPicture {
  /// The size of a cell in SVG units, chosen so that all glyph parts fall on whole units.
  private static let width = 8
  private static let height = 16

  private struct Box {
    var x: Int
    let y: Int
    var width: Int
    let height: Int
  }

  /// Shapes grouped by color, in the order in which the colors first appear.
  private struct Shapes {
    private var indexByColor: [RGB: Int] = [:]
    private(set) var all: [(color: RGB, boxes: [Box])] = []

    var paths: String {
      all.map { color, boxes in
        "<path fill=\"#\(color.description)\" d=\""
          + boxes.map { "M\($0.x) \($0.y)h\($0.width)v\($0.height)h-\($0.width)z" }.joined()
          + "\"/>\n"
      }.joined()
    }

    mutating func add(_ box: Box, _ color: RGB) {
      let index = indexByColor[color] ?? all.count
      if index == all.count {
        indexByColor[color] = index
        all.append((color, []))
      }
      // Merge a box into the previous box if it directly extends that box to the right.
      if let last = all[index].boxes.last, last.y == box.y, last.height == box.height,
        last.x + last.width == box.x
      {
        all[index].boxes[all[index].boxes.count - 1].width += box.width
      } else {
        all[index].boxes.append(box)
      }
    }
  }

  private struct Text {
    var column: Int
    let row: Int
    var scalars: String.UnicodeScalarView
    var columns: Int
    let color: RGB
    let attributes: Attributes
  }

  private let grid: CellGrid
  private let theme: Theme
  private var backgrounds = Shapes()
  private var foregrounds = Shapes()
  private var lines = Shapes()
  private var dots = Shapes()
  private var texts: [Text] = []

  /// - Parameter earlier: A picture of the same size, over which this one will be drawn. Only the
  ///   cells that differ from it are included.
  public init(_ grid: CellGrid, _ theme: Theme, over earlier: CellGrid? = nil) {
    self.grid = grid
    self.theme = theme
    for y in 0..<grid.height {
      for x in 0..<grid.width where grid[x, y] != earlier?[x, y] {
        add(grid[x, y], x, y, isCovering: earlier != nil)
      }
    }
  }

  private mutating func add(_ cell: Cell, _ x: Int, _ y: Int, isCovering: Bool) {
    var (foreground, background) = theme.colors(cell.style)
    if cell.style.attributes.contains(.reverse) { swap(&foreground, &background) }
    let (left, top) = (x * Self.width, y * Self.height)
    if isCovering || background != theme[.page] {
      backgrounds.add(Box(x: left, y: top, width: Self.width, height: Self.height), background)
    }
    let code = cell.code
    guard !cell.isFiller, code != 0x20, code != 0x2800 else { return }
    if (0x2801...0x28FF).contains(code) {
      for bit in 0..<8 where code >> UInt32(bit) & 1 == 1 {
        // In a braille character, bits 0 to 2 are the top three dots of the left column, bits 3 to
        // 5 are those of the right column, and bits 6 and 7 are the bottom row.
        let column = bit < 6 ? bit / 3 : bit - 6
        let row = bit < 6 ? bit % 3 : 3
        dots.add(
          Box(x: left + 2 + column * 4, y: top + 2 + row * 4, width: 0, height: 0), foreground)
      }
    } else if let parts = Self.parts(code) {
      for (x, y, width, height) in parts {
        let box = Box(x: left + x, y: top + y, width: width, height: height)
        if min(width, height) <= 3 {
          lines.add(box, foreground)
        } else {
          foregrounds.add(box, foreground)
        }
      }
    } else {
      addText(cell, x, y, foreground)
    }
  }

  private mutating func addText(_ cell: Cell, _ x: Int, _ y: Int, _ foreground: RGB) {
    let attributes = cell.style.attributes.intersection([.bold, .italic, .underline])
    let columns = cell.scalar.columns
    if var last = texts.last, last.row == y, last.color == foreground,
      last.attributes == attributes,
      x - last.column - last.columns <= 1, columns == 1
    {
      if x > last.column + last.columns { last.scalars.append(" ") }
      last.scalars.append(cell)
      last.columns = x + 1 - last.column
      texts[texts.count - 1] = last
      return
    }
    var scalars = String.UnicodeScalarView()
    scalars.append(cell)
    texts.append(
      Text(
        column: x, row: y, scalars: scalars, columns: columns, color: foreground,
        attributes: attributes))
  }

  /// Returns the rectangles that make up a block or line-drawing character, or nil for any other
  /// character.
  private static func parts(_ code: UInt32) -> [(x: Int, y: Int, width: Int, height: Int)]? {
    let eighths = Int(code & 15)
    // The strokes of a line, from the middle of the cell to each of its edges.
    let (left, right, up, down) = ((0, 8, 5, 1), (4, 8, 4, 1), (4, 0, 1, 9), (4, 8, 1, 8))
    return switch Unicode.Scalar(code)! {
    case "▀": [(0, 0, 8, 8)]
    case "▁"..."█": [(0, 16 - eighths * 2, 8, eighths * 2)]
    case "▉"..."▏": [(0, 0, 16 - eighths, 16)]
    case "▔": [(0, 0, 8, 1)]
    case "▕": [(7, 0, 1, 16)]
    case "■": [(1, 5, 6, 6)]
    case "▪": [(2, 6, 4, 4)]
    case "━": [(0, 7, 8, 3)]
    case "╌": [(0, 8, 3, 1), (4, 8, 3, 1)]
    case "─": [(0, 8, 8, 1)]
    case "│", "┊": [up, down]
    case "╭": [right, down]
    case "╮": [left, down]
    case "╯": [left, up]
    case "╰": [right, up]
    case "├": [right, up, down]
    case "┤": [left, up, down]
    case "┬": [left, right, down]
    case "┴": [left, right, up]
    case "┼": [left, right, up, down]
    default: nil
    }
  }

  /// Returns the contents of the SVG file. Screen readers read `title` aloud.
  public func text(title: String) -> String { opening(title: title) + shapes + "</svg>\n" }

  /// Returns the start of the SVG file, up to and including the shape that paints the background.
  func opening(title: String, style: String = "") -> String {
    let (width, height) = (grid.width * Self.width, grid.height * Self.height)
    return """
      <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 \(width) \(height)" \
      width="\(width * 5 / 4)" height="\(height * 5 / 4)" role="img" \
      font-family="ui-monospace,SFMono-Regular,Menlo,Consolas,'DejaVu Sans Mono',monospace" \
      font-size="13.3">
      <title>\(Self.escaped(title))</title>
      \(style)<path fill="#\(theme[.page].description)" d="M0 0h\(width)v\(height)H0z"/>

      """
  }

  /// The SVG elements drawn on top of the background.
  var shapes: String {
    // Crisp edges avoid seams between areas, but would drop a line that is thinner than a pixel.
    var svg =
      "<g shape-rendering=\"crispEdges\">\n" + backgrounds.paths + foregrounds.paths + "</g>\n"
    svg += lines.paths + "<g stroke-width=\"2.6\" stroke-linecap=\"round\">\n"
    for (color, boxes) in dots.all {
      svg += "<path stroke=\"#\(color.description)\" d=\""
      for box in boxes { svg += "M\(box.x) \(box.y)h0" }
      svg += "\"/>\n"
    }
    svg += "</g>\n"
    for text in texts { svg += Self.element(text) }
    return svg
  }

  private static func element(_ text: Text) -> String {
    var marks = ""
    if text.attributes.contains(.bold) { marks += " font-weight=\"700\"" }
    if text.attributes.contains(.italic) { marks += " font-style=\"italic\"" }
    if text.attributes.contains(.underline) { marks += " text-decoration=\"underline\"" }
    // Set `textLength` so that the columns line up no matter which font is used.
    if text.columns > 1 { marks += " textLength=\"\(text.columns * width)\"" }
    return "<text x=\"\(text.column * width)\" y=\"\(text.row * height + 12)\" "
      + "fill=\"#\(text.color.description)\"\(marks)>\(escaped(String(text.scalars)))</text>\n"
  }

  private static func escaped(_ text: String) -> String {
    // Iterate over scalars rather than characters. A `<` followed by a combining mark forms a
    // single `Character` that doesn't equal `<`, so it would not be escaped.
    text.unicodeScalars.reduce(into: "") { result, scalar in
      switch scalar {
      case "&": result += "&amp;"
      case "<": result += "&lt;"
      case ">": result += "&gt;"
      // XML forbids these characters, even when they are escaped as character references.
      case ..<" ", "\u{fffe}", "\u{ffff}": result += "\u{fffd}"
      default: result.unicodeScalars.append(scalar)
      }
    }
  }
}

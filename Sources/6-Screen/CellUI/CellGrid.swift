/// A screenful of cells: one flat array, row by row.
public struct CellGrid: Equatable, Sendable {
  public let width: Int
  public let height: Int
  public internal(set) var cells: ContiguousArray<Cell>

  /// A blank grid. Negative sizes count as 0.
  public init(width: Int, height: Int) {
    self.width = max(0, width)
    self.height = max(0, height)
    cells = ContiguousArray(repeating: .blank, count: self.width * self.height)
  }

  public init(_ size: Size) { self.init(width: size.width, height: size.height) }

  /// Clears the grid, reusing its memory if the size is unchanged.
  public mutating func clear(_ size: Size) {
    guard self.size == size else {
      self = CellGrid(size)
      return
    }
    cells.withUnsafeMutableBufferPointer { $0.update(repeating: .blank) }
  }

  public var size: Size { Size(width: width, height: height) }

  /// The cell at column `x` and row `y`. The position must be inside the grid.
  public subscript(x: Int, y: Int) -> Cell {
    get {
      precondition(x >= 0 && x < width && y >= 0 && y < height)
      return cells[y * width + x]
    }
    set {
      precondition(x >= 0 && x < width && y >= 0 && y < height)
      cells[y * width + x] = newValue
    }
  }

  /// Returns row `y` as text, without trailing blanks and without the placeholder cells that follow
  /// wide characters.
  public func line(_ y: Int) -> String {
    var scalars = String.UnicodeScalarView()
    for x in 0..<width where !self[x, y].isFiller { scalars.append(self[x, y]) }
    while scalars.last == " " { scalars.removeLast() }
    return String(scalars)
  }

  /// All rows as text, each ended by a newline.
  public var text: String { (0..<height).map { line($0) + "\n" }.joined() }
}

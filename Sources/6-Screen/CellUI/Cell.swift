/// One character cell of the screen, stored in 16 bytes. A cell holds a printable character,
/// unless it is the placeholder for the right half of a wide character.
public struct Cell: Equatable, Hashable, Sendable {
  /// The Unicode code point of the cell's character. 0 marks the right half of a wide character.
  public var code: UInt32
  public var style: Style
  public var marks = CombiningMarks()

  public init(_ scalar: Unicode.Scalar, _ style: Style) {
    code = scalar.value
    self.style = style
  }

  /// Compares two cells as pairs of integers. This must be fast, because every frame compares all
  /// cells.
  public static func == (lhs: Cell, rhs: Cell) -> Bool {
    unsafeBitCast(lhs, to: (UInt64, UInt64).self) == unsafeBitCast(rhs, to: (UInt64, UInt64).self)
  }

  public static let blank = Cell(" ", Style(.text))

  /// Returns the placeholder cell that stands for the right half of a wide character.
  public static func filler(_ style: Style) -> Cell { Cell("\0", style) }

  public var isFiller: Bool { code == 0 }
  public var scalar: Unicode.Scalar { Unicode.Scalar(code) ?? " " }
}

extension String.UnicodeScalarView {
  /// Appends the cell's character, and its marks.
  mutating func append(_ cell: Cell) {
    append(cell.scalar)
    for index in 0..<cell.marks.count { append(cell.marks[index]) }
  }
}

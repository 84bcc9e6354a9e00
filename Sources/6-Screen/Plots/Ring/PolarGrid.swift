import CellUI
import Platform

/// Polar coordinates on a canvas. Distances are in braille dots; a cell is 2 dots wide and 4 dots
/// high. Angles are in turns, clockwise from the top.
struct PolarGrid {
  let size: Size
  /// A braille dot on the screen is slightly taller than it is wide, by this factor.
  private static let stretch = 1.05

  /// The largest radius that leaves `columns` columns free on each side of the dial, and one row
  /// free above and below it.
  func radius(leaving columns: Int) -> Double {
    min(Double(size.height - 2) * 2, Double(size.width - 2 * columns) / Self.stretch)
  }

  /// Converts polar coordinates to a fractional column and row. `turns` is the angle as a fraction
  /// of a full circle.
  func location(_ turns: Double, _ radius: Double) -> (x: Double, y: Double) {
    let angle = turns * 2 * .pi
    return (
      (Double(size.width) + sin(angle) * radius * Self.stretch) / 2,
      (Double(size.height * 2) - cos(angle) * radius) / 4
    )
  }

  func cell(_ turns: Double, _ radius: Double) -> Point {
    let (x, y) = location(turns, radius)
    return Point(Int(x.rounded(.down)), Int(y.rounded(.down)))
  }

  /// The distance of the middle of a cell from the center.
  func radius(of cell: Point) -> Double {
    let (x, y) = offset(Double(cell.x * 2 + 1), Double(cell.y * 4 + 2))
    return (x * x + y * y).squareRoot()
  }

  private func offset(_ x: Double, _ y: Double) -> (x: Double, y: Double) {
    ((x - Double(size.width)) / Self.stretch, y - Double(size.height * 2))
  }

  /// The style in which a dot is drawn.
  struct Ink: Equatable {
    let style: Style
    /// The character to draw for the whole cell on a terminal without Unicode, where braille dots
    /// are unavailable.
    let ascii: Unicode.Scalar
    /// The weight of this dot in choosing its cell's color. A character cell can have only one
    /// color, so it takes the color whose dots have the largest total weight.
    var weight = 1
    /// The index of the ring's arc that the dot belongs to, if any.
    var arc: Int?
    /// Whether dots of other styles are left out of the cell, so that they don't take this color.
    var isAlone = false
  }

  /// The bit that represents each dot of a braille character. The dots are listed row by row.
  static let bits: [UInt32] = [1, 8, 2, 16, 4, 32, 64, 128]

  /// Draws the braille dots that lie between two radii, and returns the ink of each cell that was
  /// drawn.
  ///
  /// - Parameter ink: Returns the style of the dot at an angle and a radius, or nil for no dot.
  func draw(
    _ radii: ClosedRange<Double>, _ canvas: inout Canvas, ink: (Double, Double) -> Ink?
  ) -> [Point: Ink] {
    var used: [Point: Ink] = [:]
    var inks: [(ink: Ink, bit: UInt32)] = []
    for row in 0..<size.height {
      for column in 0..<size.width {
        let distance = radius(of: Point(column, row))
        guard distance > radii.lowerBound - 2, distance < radii.upperBound + 2 else { continue }
        inks.removeAll(keepingCapacity: true)
        for (dot, bit) in Self.bits.enumerated() {
          let (x, y) = offset(Double(column * 2 + dot % 2) + 0.5, Double(row * 4 + dot / 2) + 0.5)
          let radius = (x * x + y * y).squareRoot()
          guard radii.contains(radius), let ink = ink(Self.turns(x, y), radius) else { continue }
          inks.append((ink, bit))
        }
        func weight(_ ink: Ink) -> Int { ink.weight * inks.count { $0.ink == ink } }
        guard let ink = inks.max(by: { weight($0.ink) < weight($1.ink) })?.ink else { continue }
        let dots = inks.reduce(0) { !ink.isAlone || $1.ink == ink ? $0 | $1.bit : $0 }
        // Without braille, a few dots would not be enough for a character.
        let isCoarse = ink.isAlone && canvas.glyphs != .braille
        let shape = isCoarse ? inks.reduce(0) { $0 | $1.bit } : dots
        guard let glyph = Self.glyph(shape, ink, canvas.glyphs) else { continue }
        canvas.put(column, row, glyph, ink.style)
        used[Point(column, row)] = ink
      }
    }
    return used
  }

  private static func glyph(_ dots: UInt32, _ ink: Ink, _ glyphs: Glyphs) -> Unicode.Scalar? {
    switch glyphs {
    case .braille: return Unicode.Scalar(0x2800 + dots)
    case .ascii: return dots.nonzeroBitCount >= 3 ? ink.ascii : nil
    case .block:
      let (top, bottom) = ((dots & 0x1B).nonzeroBitCount >= 2, (dots & 0xE4).nonzeroBitCount >= 2)
      return top && bottom ? "█" : top ? "▀" : bottom ? "▄" : nil
    }
  }

  /// The direction of a point, as a fraction of a full turn clockwise from the top.
  static func turns(_ x: Double, _ y: Double) -> Double {
    let turns = atan2(x, -y) / (2 * .pi)
    return turns < 0 ? turns + 1 : turns
  }
}

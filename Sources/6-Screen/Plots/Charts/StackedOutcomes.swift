import CellUI

/// Draws request outcomes as stacked columns.
public struct StackedOutcomes {
  private static let kinds: [Role] = [.freshArea, .staleArea, .failedArea]
  /// Each outcome has one color, because the steps of a gradient would read as layers of their own.
  public static let shade: UInt8 = 11
  /// The smallest fraction of a cell's height that an outcome must fill in order to be drawn.
  private static let minFill = 0.06
  /// The smallest fraction that stalled requests must fill to get their hatching, which takes the
  /// whole cell. Less is drawn in the hatching's background.
  private static let minHatch = 0.7

  /// For each chart column, the heights of its fresh, stale and failed parts, measured in terminal
  /// rows.
  private let columns: [SIMD3<Double>]
  /// For each chart column, the height of the stalled requests, which lie on top of the others.
  private let stalled: [Double]
  private let height: Double

  /// A request without an answer is hatched, more quietly than one that failed. That also works without color.
  public static let hatch: (scalar: Unicode.Scalar, style: Style) = (
    "╱", Style(.failedArea, on: .track, shade: shade)
  )

  /// - Parameter columns: The heights of finished requests, as fractions of the chart's height.
  public init(_ columns: [SIMD3<Double>], height: Int) {
    self.init(columns.map { SIMD4($0, 0) }, height: height)
  }

  /// - Parameter columns: The heights of the fresh, stale, failed and stalled requests, as fractions
  ///   of the chart's height.
  public init(_ columns: [SIMD4<Double>], height: Int) {
    self.height = Double(height)
    self.columns = columns.map { SIMD3($0[0], $0[1], $0[2]) * Double(height) }
    stalled = columns.map { $0[3] * Double(height) }
  }

  public func draw(_ canvas: inout Canvas) {
    for x in columns.indices {
      let tops = SIMD3(columns[x][0], columns[x][0] + columns[x][1], columns[x].sum())
      let bottoms = SIMD3(0, tops[0], tops[1])
      for row in 0..<canvas.height {
        let low = height - 1 - Double(row)
        let waiting = min(low + 1, tops[2] + stalled[x]) - max(low, tops[2])
        let (cell, above) = (SIMD3(repeating: low), SIMD3(repeating: low + 1))
        let parts =
          tops.clamped(lowerBound: cell, upperBound: above)
          - bottoms.clamped(lowerBound: cell, upperBound: above)
        if waiting >= Self.minHatch || waiting > Self.minFill && parts.max() <= Self.minFill {
          canvas.put(x, row, Self.hatch.scalar, Self.hatch.style)
        } else if waiting > Self.minFill {
          drawBelowWaiting(x, row, parts, &canvas)
        } else {
          drawCell(x, row, parts, &canvas)
        }
      }
    }
  }

  /// Draws a cell in which stalled requests lie on answered ones. Those get the color of most of them.
  private func drawBelowWaiting(
    _ x: Int, _ y: Int, _ parts: SIMD3<Double>, _ canvas: inout Canvas
  ) {
    let kind = parts.indices.max { parts[$0] < parts[$1] }!
    let above = Self.hatch.style
    canvas.put(
      x, y, canvas.glyphs.column(max(1, min(7, Int((parts.sum() * 8).rounded())))),
      Style(
        Self.kinds[kind], on: above.background, shade: Self.shade,
        backgroundShade: above.backgroundShade))
  }

  /// Draws one character cell of the chart. A cell has room for two colors, so it shows at most two
  /// kinds of request outcome. The boundary between them is rounded to an eighth of the cell's
  /// height.
  private func drawCell(_ x: Int, _ y: Int, _ parts: SIMD3<Double>, _ canvas: inout Canvas) {
    var shown = parts.replacing(with: 0, where: parts .<= Self.minFill)
    guard shown.max() > 0 else { return }
    var empty = max(0, 1 - parts.sum())
    if empty >= 0.12, shown[2] > 0, shown.max() > shown[2] {
      // A cell can show only two colors, and empty space would use one of them, hiding the thin top
      // layer of failed requests. To keep that layer visible, extend it over the empty space.
      if shown[0] > 0 { shown[1] = 0 }
      empty = 0
    } else if empty >= 0.12 {
      shown.replace(with: 0, where: shown .< shown.max())
    } else if shown.min() > 0 {
      shown.replace(with: 0, where: shown .== shown.min())
    }
    let lower = shown[0] > 0 ? 0 : shown[1] > 0 ? 1 : 2
    let upper = (lower + 1..<3).first { shown[$0] > 0 }
    let isFull = upper == nil && empty < Self.minFill
    let filled = upper == nil ? 1 - empty : parts[lower]
    // A full cell has the color as its background too, for fonts that leave a gap between rows.
    let above = isFull ? lower : upper
    canvas.put(
      x, y, isFull ? "▀" : canvas.glyphs.column(max(1, min(7, Int((filled * 8).rounded())))),
      Style(
        Self.kinds[lower], on: above.map { Self.kinds[$0] } ?? .page, shade: Self.shade,
        backgroundShade: above == nil ? 0 : Self.shade))
  }
}

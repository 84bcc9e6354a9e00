/// A horizontal meter one row high.
public struct Bar {
  public enum Look: Sendable {
    /// The bar is drawn as a row of separate symbols, one per cell.
    case meter
    /// The bar is drawn in a single style, with a resolution of one eighth of a cell.
    case solid
  }

  /// How full the bar is, from 0 (empty) to 1 (full). Other values are clamped.
  private let share: Double
  private let look: Look
  private let style: Style

  public init(_ share: Double, look: Look = .meter, style: Style = .text) {
    self.share = share.isNaN ? 0 : min(max(share, 0), 1)
    self.look = look
    self.style = style
  }

  public func draw(_ canvas: inout Canvas, _ x: Int, _ y: Int, width: Int) {
    guard width > 0 else { return }
    let eighths = Int((share * Double(width) * 8).rounded())
    for column in 0..<width {
      let filled = min(max(eighths - column * 8, 0), 8)
      let isFilled = filled >= 4
      if look == .meter {
        canvas.put(
          x + column, y, isFilled ? "■" : "·",
          isFilled ? style : Style(.rule, on: style.background))
      } else {
        canvas.put(x + column, y, canvas.glyphs.row(filled), style)
      }
    }
  }
}

import Formatting

/// The set of characters that may be used for drawing. `braille` and `block` need UTF-8 and a font
/// that has those characters. With `ascii`, a canvas draws each character as its nearest one in ASCII.
public enum Glyphs: String, CaseIterable, Sendable {
  case braille, block, ascii

  /// Whether output to the terminal is limited to 7-bit ASCII.
  public var isASCII: Bool { self == .ascii }

  private func pick(_ unicode: Unicode.Scalar, _ ascii: Unicode.Scalar) -> Unicode.Scalar {
    isASCII ? ascii : unicode
  }

  // The glyphs that show a state, such as alive. They can be told apart without color, and are
  // always shown next to a word.
  public var alive: Unicode.Scalar { pick("●", "+") }
  public var suspect: Unicode.Scalar { pick("?", "?") }
  public var dead: Unicode.Scalar { pick("✗", "x") }
  public var slow: Unicode.Scalar { pick("≈", "~") }
  public var frozen: Unicode.Scalar { pick("❄", "*") }
  public var joining: Unicode.Scalar { pick("◌", "o") }
  public var left: Unicode.Scalar { pick("○", "-") }

  public var warning: Unicode.Scalar { pick("▲", "!") }
  public var partition: Unicode.Scalar { pick("╳", "X") }
  public var dottedHorizontal: Unicode.Scalar { pick("┄", ".") }
  public var dottedVertical: Unicode.Scalar { pick("┊", ":") }

  /// Returns the glyph of a cell that is filled from the bottom by `eighths` (0...8) of its height.
  public func column(_ eighths: Int) -> Unicode.Scalar {
    let n = min(max(eighths, 0), 8)
    if isASCII { return [" ", "_", ".", ".", "-", "-", "=", "=", "#"][n] }
    return n == 0 ? " " : Unicode.Scalar(0x2580 + UInt32(n))!
  }

  /// Returns the glyph of a cell that is filled from the left by `eighths` (0...8) of its width.
  public func row(_ eighths: Int) -> Unicode.Scalar {
    let n = min(max(eighths, 0), 8)
    if isASCII { return n >= 4 ? "|" : " " }
    return n == 0 ? " " : Unicode.Scalar(0x2590 - UInt32(n))!
  }

  /// Returns a shade character for a heat map without color. `quarters` is how much of the cell is
  /// filled, from 0 to 4.
  public func shade(_ quarters: Int) -> Unicode.Scalar {
    let n = min(max(quarters, 0), 4)
    return isASCII ? [" ", ".", ":", "+", "#"][n] : [" ", "░", "▒", "▓", "█"][n]
  }

  /// Returns `scalar` if the terminal can show it, and otherwise a substitute that is one column
  /// wide. Returns nil for a zero-width scalar, which has no cell of its own.
  func shown(_ scalar: Unicode.Scalar) -> Unicode.Scalar? {
    if scalar.value >= 0x20 && scalar.value < 0x7F { return scalar }
    if scalar.isControl { return isASCII ? "?" : scalar.safeSubstitute }
    if scalar.columns == 0 { return nil }
    return isASCII ? Glyphs.sevenBit(scalar) : scalar
  }

  /// Returns the ASCII character that looks most like `scalar`.
  private static func sevenBit(_ scalar: Unicode.Scalar) -> Unicode.Scalar {
    switch scalar {
    case "─", "–", "—", "−", "‐", "‑", "╌", "┄", "▀", "╸": "-"
    case "━", "⇄": "="
    case "│", "┃", "┊", "╎", "▏", "▎", "▌", "║", "▕", "▮": "|"
    case "┌", "┐", "└", "┘", "├", "┤", "┬", "┴", "┼", "╭", "╮", "╰", "╯", "▪": "+"
    case "…", "·", "•", "∙", "░", "▁": "."
    case "→", "▶", "▸", "›", "»": ">"
    case "←", "◀", "‹", "«": "<"
    case "↑", "▲": "^"
    case "↓", "▼", "▽": "v"
    case "×", "✗", "✘", "╳", "✂": "x"
    case "✓", "✔": "+"
    case "╱": "/"
    case "≈", "∼": "~"
    case "≤", "≥": "="
    case "≠": "!"
    case "‘", "’": "'"
    case "“", "”": "\""
    case "★": "L"
    case "❄", "◆", "●": "*"
    case "○", "□": "o"
    case "█", "▓", "■": "#"
    case "▚", "▒", "◐": "+"
    case "µ", "μ": "u"
    case "\u{A0}": " "
    default: "?"
    }
  }
}

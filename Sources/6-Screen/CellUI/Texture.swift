/// Patterns that replace color in the filled areas of charts. Fresh responses are drawn solid,
/// stale responses are hatched, and failed requests get a sparse pattern.
extension Style {
  /// The character to draw instead of `scalar` so that a filled cell is recognizable without color,
  /// or nil if `scalar` is clear enough.
  public func texture(_ scalar: Unicode.Scalar, ascii: Bool) -> Unicode.Scalar? {
    if isOnFreshArea { return nil }
    // Don't add texture to a label that is drawn on a bar. The texture would fill the spaces
    // between the words.
    if role == .strong, background.isArea, attributes.contains(.bold) { return nil }
    if let dots = dots(scalar) { return ascii ? Style.texture(role, true) : dots }
    let isEdge = scalar.value > 0x2580 && scalar.value < 0x2588
    let ink = Style.coverage(scalar)
    if isPainted {
      return ink >= 4 && role.isArea
        ? Style.texture(role, ascii)
        : ink > 0 && !role.isArea ? nil : Style.texture(background, ascii)
    }
    if background == .track { return ink == 0 ? Style.texture(.failedArea, ascii) : nil }
    // A heat map normally shows values as shades of color. In monochrome, use shaded characters
    // instead.
    if role == .text, shade > 0, scalar == "█" {
      return (ascii ? Glyphs.ascii : .block).shade(4 - Int(shade) / 4)
    }
    guard role.isArea, ink > 0 else { return nil }
    if role == .freshArea && isEdge && !ascii { return nil }
    return ink >= 3 ? Style.texture(role, ascii) : " "
  }

  /// Whether this style is for text on the segment of an outcome bar that shows fresh responses. A
  /// terminal without color draws such text in reverse video.
  var isOnFreshArea: Bool { role == .strong && background == .freshArea }

  /// Removes dots from a braille character so that request outcomes can be told apart without
  /// color. A fresh response keeps all dots, a stale response keeps half, and a failed request
  /// keeps one.
  private func dots(_ scalar: Unicode.Scalar) -> Unicode.Scalar? {
    guard role.isArea, !isPainted, (0x2801...0x28FF).contains(scalar.value) else { return nil }
    switch role {
    case .staleArea: return Unicode.Scalar(0x2800 | scalar.value & 0x6D)
    case .failedArea: return "⠐"
    default: return scalar
    }
  }

  /// Whether the cell has a colored background that represents data, such as a chart area.
  private var isPainted: Bool { background.isArea || background >= .text }

  /// Returns the style for a chart's fill pattern. The pattern stands in for a colored area, so it
  /// is drawn in that area's color on the page background.
  func ofTexture(_ scalar: Unicode.Scalar) -> Style {
    isPainted && !(role.isArea && Style.coverage(scalar) >= 4)
      ? Style(background, shade: backgroundShade) : Style(role, shade: shade)
  }

  private static func texture(_ role: Role, _ ascii: Bool) -> Unicode.Scalar {
    switch role {
    case .stale, .staleArea: ascii ? "+" : "▚"
    case .failed, .failedArea: ascii ? "." : "·"
    default: ascii ? "#" : "█"
    }
  }

  /// Returns how much of a terminal cell the character fills, in eighths.
  private static func coverage(_ scalar: Unicode.Scalar) -> Int {
    switch scalar.value {
    case 0x20, 0x2800: 0
    case 0x2580: 4
    case 0x2581...0x2588: Int(scalar.value - 0x2580)
    case 0x2589...0x258F: Int(0x2590 - scalar.value)
    case 0x2801...0x28FF: (scalar.value - 0x2800).nonzeroBitCount
    default: 8
    }
  }
}

extension CellGrid {
  /// The grid as it looks without color, for text files and monochrome terminals.
  public var withoutColor: CellGrid {
    var result = self
    for index in result.cells.indices where !result.cells[index].isFiller {
      let cell = result.cells[index]
      if let scalar = cell.style.texture(cell.scalar, ascii: false) {
        result.cells[index] = Cell(scalar, cell.style)
      }
    }
    return result
  }
}

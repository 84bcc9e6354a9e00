public struct Attributes: OptionSet, Hashable, Sendable {
  public let rawValue: UInt8

  public init(rawValue: UInt8) { self.rawValue = rawValue }

  public static let bold = Attributes(rawValue: 1)
  public static let dim = Attributes(rawValue: 2)
  public static let underline = Attributes(rawValue: 4)
  public static let reverse = Attributes(rawValue: 8)
  /// Marks a cell of the selected item. The cell is drawn on the `chip` background, or in reverse
  /// video if there is no color.
  public static let selected = Attributes(rawValue: 16)
  public static let italic = Attributes(rawValue: 32)
  /// Marks a cell that is behind a dialog. The cell's colors fade toward the background color of
  /// the screen.
  public static let veiled = Attributes(rawValue: 64)
  /// Marks a cell in a node's own color. Its shade then numbers a color in the family of its role.
  static let nodeColor = Attributes(rawValue: 128)
}

/// How a cell looks, in four bytes: a foreground and a background color role, each in one of 16
/// shades, and text attributes.
public struct Style: Equatable, Hashable, Sendable {
  public var role: Role
  public var background: Role
  public var attributes: Attributes
  private var shades: UInt8

  /// Creates a style. Shades run from 0 to 15. If the color role is one that fills chart areas, the
  /// shade is a position in the gradient, from bottom (0) to top (15). For any other role, shade n
  /// mixes in n/16 of the page's background color.
  public init(
    _ role: Role, _ attributes: Attributes = [], on background: Role = .page, shade: UInt8 = 0,
    backgroundShade: UInt8 = 0
  ) {
    self.role = role
    self.background = background
    self.attributes = attributes
    shades = min(15, shade) << 4 | min(15, backgroundShade)
  }

  public var shade: UInt8 { shades >> 4 }
  public var backgroundShade: UInt8 { shades & 15 }

  public static let text = Style(.text)
  public static let strong = Style(.strong, .bold)
  public static let soft = Style(.soft)

  public func with(_ more: Attributes) -> Style {
    var result = self
    result.attributes.formUnion(more)
    return result
  }

  public func selected(_ selected: Bool = true) -> Style {
    selected ? with(.selected) : self
  }

  public func on(_ background: Role) -> Style {
    Style(role, attributes, on: background, shade: shade)
  }
}

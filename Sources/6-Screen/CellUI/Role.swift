/// The meaning of a color. Drawing code names roles instead of colors, and a ``Theme`` maps each
/// role to a color.
///
/// Green, yellow and red show request outcomes. Each location (such as a data center) has a color
/// that is used for nothing else. White marks the user's controls: keyboard shortcuts and the
/// selection.
public enum Role: UInt8, CaseIterable, Sendable {
  /// The backgrounds: `page` for the page, `bar` for the status line and footer, `pop` for dialogs,
  /// and `chip` for key labels and the selected row.
  case page, bar, pop, chip
  /// `rule` is for lines, and `track` is for the empty part of a bar.
  case rule, track
  /// `text` is for sentences and numbers, `strong` for titles and keyboard shortcuts, and `soft`
  /// for labels and units.
  case text, strong, soft
  /// The colors for the three request outcomes.
  case fresh, stale, failed
  /// The colors that identify the first, second and third location, such as a data center.
  case location1, location2, location3
  /// The fill colors for chart areas that have no text on them. Each is a gradient from shade 0 at
  /// the bottom to shade 15 at the top.
  case freshArea, staleArea, failedArea

  /// The role's name in theme files.
  public var name: String { "\(self)" }

  public init?(name: String) {
    guard let role = Role.allCases.first(where: { $0.name == name }) else { return nil }
    self = role
  }

  public var isArea: Bool { self >= .freshArea }

  /// The color of a location. The colors repeat after three locations.
  public static func location(_ index: Int) -> Role {
    [.location1, .location2, .location3][abs(index % 3)]
  }
}

extension Role: Comparable {
  public static func < (lhs: Role, rhs: Role) -> Bool { lhs.rawValue < rhs.rawValue }
}

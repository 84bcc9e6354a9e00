import CellUI
import ClusterSim

/// How a fault affects some keys, as the ring itself shows it.
public enum KeyMark: CaseIterable, Sendable {
  case stale, unavailable, lostReplica

  /// Returns nil for keys that are not affected.
  public init?(_ access: KeyAccess) {
    guard access != .fresh else { return nil }
    self = access == .stale ? .stale : .unavailable
  }

  /// Without color, an area's role is drawn as a pattern, which tells the two marks of a partition apart.
  public var style: Style {
    switch self {
    case .stale: Style(.staleArea, shade: 15)
    case .unavailable: Style(.failed)
    case .lostReplica: .strong
    }
  }

  var ascii: Unicode.Scalar {
    switch self {
    case .stale: "█"
    case .unavailable: "x"
    case .lostReplica: "#"
    }
  }

  /// A piece of a marked arc, for a legend.
  public func swatch(_ glyphs: Glyphs) -> Unicode.Scalar {
    glyphs.isASCII ? ascii : glyphs == .braille ? "⣿" : "█"
  }
}

import CellUI
import ClusterSim

/// How a fault affects some keys, as the ring itself shows it.
public enum KeyMark: CaseIterable, Sendable {
  case tooFewReplicas, lostReplica

  public var style: Style { self == .tooFewReplicas ? Style(.failed) : .strong }
  var ascii: Unicode.Scalar { self == .tooFewReplicas ? "x" : "#" }

  /// A piece of a marked arc, for a legend.
  public func swatch(_ glyphs: Glyphs) -> Unicode.Scalar {
    glyphs.isASCII ? ascii : glyphs == .braille ? "⣿" : "█"
  }
}

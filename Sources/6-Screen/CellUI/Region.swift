/// A part of the screen, and the meaning that was attached to it while it was drawn. The drawing
/// code is then the only code that needs to know where things are.
public struct Region: Sendable {
  /// The visible part of the region, in grid coordinates.
  public let frame: Rect
  public let meaning: any Sendable
}

/// The meaning of a region that shows only the beginning of a text.
public struct Truncation: Sendable {
  /// The whole text.
  public let text: String
}

import ClusterSim

/// The time that the columns of a chart cover.
public struct TimeSpan {
  public let start: Instant
  public let end: Instant
  public let width: Int

  /// A run that is younger than `seconds` fills the width, once it is ten seconds old.
  public init(last seconds: Double, before now: Instant, width: Int) {
    (start, end) = (now - .seconds(max(10, min(seconds, now.seconds))), now)
    self.width = max(1, width)
  }

  /// In columns from the left edge, which an earlier time lies beyond.
  public func position(of time: Instant) -> Double {
    (time - start).seconds / (end - start).seconds * Double(width)
  }

  /// The nearest column.
  public func column(of time: Instant) -> Int { max(0, min(width - 1, Int(position(of: time)))) }

  /// When a column begins.
  public func time(of column: Int) -> Instant {
    start + .seconds((end - start).seconds * Double(column) / Double(width))
  }
}

import ClusterSim
import Formatting

/// One measurement on a dial.
public struct Figure: Equatable, Sendable {
  /// The two kinds of bad news.
  public enum Role: Sendable { case failed, stale }

  public var text: String
  /// The number behind the text, or the mean of its draws. A large screen draws it as a bar.
  public var value: Double?
  /// Orders a figure that has no number among the others of its row.
  public var rank: Double?
  /// A shorter text, for a grid's title, or for when it has to say in how many draws it happened.
  public let brief: String?
  public var role: Role?
  /// The figure in words that need no label, for the cell of a grid. A grid omits a figure that has
  /// no caption.
  public var caption: String?
  /// A line that explains the figure, which is shown while the cursor is on its value.
  public var remark: String?
  /// Why the caption is not what its cell's titles suggest. A grid marks the caption with a star.
  public var footnote: String?

  /// The rank of a figure that is worse than any number, such as a failover that doesn't happen.
  static let worstRank = 1e12

  init(
    _ text: String, value: Double? = nil, rank: Double? = nil, role: Role? = nil,
    caption: String? = nil, brief: String? = nil, remark: String? = nil
  ) {
    (self.text, self.value, self.rank) = (text, value, rank)
    (self.role, self.caption, self.brief, self.remark) = (role, caption, brief, remark)
  }

  /// What the figure is compared by. Nil if it can't be.
  public var score: Double? { rank ?? value }

  public static let unknown = Figure("-")

  public static func duration(seconds: Double?, role: Role? = nil) -> Figure {
    Figure(NumberFormat.duration(seconds: seconds), value: seconds, role: role)
  }

  public static func percent(_ share: Double?, role: Role? = nil) -> Figure {
    Figure(NumberFormat.percent(share), value: share, role: role)
  }

  public static func count(_ count: Int, role: Role? = nil) -> Figure {
    Figure(NumberFormat.count(count), value: Double(count), role: role)
  }

  /// A count of things that should never happen.
  static func alarms(_ count: Int) -> Figure { .count(count, role: count > 0 ? .failed : nil) }

  public static func rate(_ count: Int, seconds: Double) -> Figure {
    .count(Int((Double(count) / seconds).rounded()))
  }

  /// The same figure with a caption that is made from its text, unless nothing was measured.
  func captioned(_ caption: (String) -> String?) -> Figure {
    var figure = self
    figure.caption = text == Self.unknown.text ? nil : caption(text)
    return figure
  }
}

import CellUI
import ClusterSim
import Formatting

/// One measurement on a dial.
struct Figure: Equatable {
  let text: String
  /// The number behind the text. A large screen draws it as a bar.
  let value: Double?
  /// The least value that fills a whole bar, so that noise among tiny values doesn't look large.
  private(set) var fullScale = 0.0
  /// The color of a figure that is bad news.
  let role: Role?
  /// The figure in words that need no label, for the cell of a grid. A grid omits a figure that has
  /// no caption.
  var caption: String?
  /// A line that explains the figure, which is shown while the cursor is on its value.
  var remark: String?
  /// The outcomes that a grid draws as the cell's bar.
  var outcomes: Outcomes?

  init(_ text: String, value: Double? = nil, role: Role? = nil, caption: String? = nil) {
    (self.text, self.value, self.role, self.caption) = (text, value, role, caption)
  }

  static let unknown = Figure("-")

  static func duration(seconds: Double?, role: Role? = nil) -> Figure {
    Figure(NumberFormat.duration(seconds: seconds), value: seconds, role: role)
  }

  static func percent(_ share: Double?, role: Role? = nil) -> Figure {
    var figure = Figure(NumberFormat.percent(share), value: share, role: role)
    figure.fullScale = 0.1
    return figure
  }

  static func count(_ count: Int, role: Role? = nil) -> Figure {
    Figure(NumberFormat.count(count), value: Double(count), role: role)
  }

  static func rate(_ count: Int, seconds: Double) -> Figure {
    .count(Int((Double(count) / seconds).rounded()))
  }

  /// The same figure with a caption that is made from its text, unless nothing was measured.
  func captioned(_ caption: (String) -> String?) -> Figure {
    var figure = self
    figure.caption = text == Self.unknown.text ? nil : caption(text)
    return figure
  }
}

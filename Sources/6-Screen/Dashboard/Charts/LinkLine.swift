import CellUI
import Formatting
import Studies

/// Draws what lies between two data centers, in every picture that has them side by side. A cut is a solid red
/// line, and any other partition a dashed one.
enum LinkLine {
  /// - Parameters:
  ///   - gap: The columns between the two, in the rows that a partition's line takes.
  ///   - y: The row of the link, or of a partition's mark.
  static func draw(
    after location: Int, in gap: Rect, y: Int, _ scene: Scene, _ canvas: inout Canvas
  ) {
    let link = scene.links[after: location]
    guard !link.isPartitioned else {
      let x = gap.x + gap.width / 2
      canvas.vline(x, gap.y, gap.height, Style(.failed), link == .cut ? "│" : "┊")
      canvas.phrase(x, y, link.mark)
      canvas.clickable(gap, .toggle(.healAll))
      return
    }
    guard gap.width >= 3 else { return }
    canvas.clickable(gap, .gap(after: location))
    canvas.hline(gap.x, y, gap.width, .soft, "━")
    var label = scene.links.latencies[location].map { Phrase.soft(duration($0)) } ?? ""
    if case .degraded(let delay) = link {
      let latency = scene.links.latencies[location] ?? 0
      label = .strong(delay == 0 ? "lossy" : duration(latency + Double(delay)))
    }
    label = .longest([label], within: gap.width)
    canvas.phrase(gap.x + (gap.width - label.columns) / 2, y + 1, label)
  }

  private static func duration(_ nanoseconds: Double) -> String {
    NumberFormat.duration(seconds: nanoseconds / 1e9)
  }

  /// What stands before a data center's name where no line can be drawn between it and the one above.
  static func prefix(of location: Int, _ scene: Scene) -> Phrase {
    guard location > 0, case let link = scene.links[after: location - 1], link.isPartitioned else {
      return ""
    }
    return link.mark + " "
  }
}

extension Link {
  /// An arrow shows the direction in which messages still pass.
  fileprivate var mark: Phrase {
    switch self {
    case .cut: .bold("✂", .failed)
    case .oneWay(let isForward): .bold(isForward ? "→" : "←", .failed)
    case .partial: Phrase("┊", Style(.failed))
    case .open, .degraded: ""
    }
  }
}

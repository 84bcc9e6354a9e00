import CellUI
import ClusterSim

/// A line for each node, which rises for as long as an observer hears nothing new of it.
public struct SilencePlot {
  /// One rise of one line.
  public struct Gap: Equatable {
    public let node: NodeID
    public let from: Instant
    public let to: Instant
    /// Whether no heartbeat has ended it yet.
    public let isOpen: Bool

    public var length: SimDuration { to - from }
  }

  /// Those that reach into the span.
  public private(set) var gaps: [Gap] = []
  private let span: TimeSpan

  public init(seenBy observer: NodeID, in simulation: Simulation, over span: TimeSpan) {
    self.span = span
    let silences = simulation.silences(seenBy: observer)
    for node in simulation.storageNodes {
      guard let present = silences[node.index]?.duration else { continue }
      // The detector knows the latest arrival exactly.
      let latest = simulation.now - present
      let times =
        simulation.arrivals(of: node, at: observer).dropLast().filter { $0 < latest } + [latest]
      gaps += zip(times, times.dropFirst()).filter { $1 > span.start }.map {
        Gap(node: node, from: $0, to: $1, isOpen: false)
      }
      gaps.append(Gap(node: node, from: latest, to: simulation.now, isOpen: true))
    }
  }

  /// The row of a silence, on a scale that ends at `top`.
  public static func row(of silence: SimDuration, top: SimDuration, height: Int) -> Int {
    height - 1 - min(4 * height - 1, Int(silence.seconds / top.seconds * Double(4 * height))) / 4
  }

  /// A line that leaves the scale goes on along the top edge, dotted.
  ///
  /// - Parameter color: Nil for a line that is only part of the background.
  public func draw(top: SimDuration, _ canvas: inout Canvas, color: (Gap) -> Style?) {
    let (width, height) = (2 * canvas.width, 4 * canvas.height)
    guard width > 0, height > 0 else { return }
    var cells = [(dots: UInt32, style: Style?)](
      repeating: (0, nil), count: canvas.width * canvas.height)
    let perSecond = Double(width) / (span.end - span.start).seconds
    let rise = Double(height) / top.seconds
    for gap in gaps {
      let (style, left) = (color(gap), 2 * span.position(of: gap.from))
      // Two steps to a dot leave no hole in the line.
      let step = 0.5 / max(perSecond, rise)
      for silence in stride(from: max(0, -left / perSecond), through: gap.length.seconds, by: step)
      {
        let (x, level) = (min(width - 1, Int(left + silence * perSecond)), Int(silence * rise))
        guard level < height || x.isMultiple(of: 2) else { continue }
        let y = max(0, height - 1 - level)
        let cell = y / 4 * canvas.width + x / 2
        if style != nil, cells[cell].style == nil { cells[cell] = (0, style) }
        if style != nil || cells[cell].style == nil {
          cells[cell].dots |= PolarGrid.bits[y % 4 * 2 + x % 2]
        }
      }
    }
    for (index, cell) in cells.enumerated() where cell.dots != 0 {
      let plain: Unicode.Scalar = cell.style == nil || index < canvas.width ? "·" : "╱"
      canvas.put(
        index % canvas.width, index / canvas.width,
        canvas.glyphs == .braille ? Unicode.Scalar(0x2800 + cell.dots)! : plain,
        cell.style ?? Style(.soft, shade: 8))
    }
  }
}

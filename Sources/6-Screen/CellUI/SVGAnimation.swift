/// A looping animated SVG with frames of equal duration. Each frame draws only what has changed, on
/// top of the frames before it.
public struct SVGAnimation {
  private let theme: Theme
  private var frames: [CellGrid] = []

  public init(_ theme: Theme) { self.theme = theme }

  public mutating func add(_ frame: CellGrid) { frames.append(frame) }

  /// - Parameter length: How long each frame is shown, in seconds.
  public func text(title: String, length: Double) -> String {
    guard let first = frames.first else { return "" }
    // Hold the last frame for a moment so that it can be read.
    let whole = Double(frames.count + 4)
    var style = ".f{animation:\(whole * length)s step-end infinite}\n"
    // Viewers who prefer reduced motion see only the last frame.
    style += "@media(prefers-reduced-motion){.f{animation:none}}\n"
    var body = SVGPicture(first, theme).shapes
    for index in frames.indices.dropFirst() {
      let start = (Double(index) / whole * 10_000).rounded() / 100
      style += "@keyframes f\(index){0%{visibility:hidden}\(start)%{visibility:visible}}\n"
      body += "<g class=\"f\" style=\"animation-name:f\(index)\">\n"
      body += SVGPicture(frames[index], theme, over: frames[index - 1]).shapes + "</g>\n"
    }
    let opening = SVGPicture(first, theme).opening(
      title: title, style: "<style>\n\(style)</style>\n")
    return opening + body + "</svg>\n"
  }
}

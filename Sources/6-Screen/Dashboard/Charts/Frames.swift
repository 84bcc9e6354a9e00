import CellUI
import ClusterSim
import Formatting

/// The geography that all pictures share: a frame for each data center, side by side and always in
/// the same order, and between each two a link or a partition.
///
/// A panel takes a band, which is some rows across all frames.
struct Frames: Equatable {
  let boxes: [Rect]

  /// Returns nil if the frames would be too narrow.
  init?(count: Int, in area: Rect, leastWidth: Int = 32) {
    let gap = count == 2 || area.width >= count * 42 ? 5 : 3
    let width = (area.width - gap * (count - 1)) / max(1, count)
    guard width >= leastWidth else { return nil }
    boxes = (0..<count).map {
      Rect(x: area.x + $0 * (width + gap), y: area.y, width: width, height: area.height)
    }
  }

  /// The columns inside a frame's border and margin.
  var width: Int { boxes[0].width - 4 }

  /// A data center's part of a band, without the frame's border and margin.
  func part(_ location: Int, of band: Rect) -> Rect {
    Rect(x: boxes[location].x + 2, y: band.y, width: width, height: band.height)
  }

  func middle(_ location: Int) -> Int { boxes[location].x + (boxes[location].width - 1) / 2 }

  /// The column of the line that a partition draws after a frame.
  func line(after location: Int) -> Int { (boxes[location].maxX + boxes[location + 1].x) / 2 }

  /// Places boxes side by side in the middle of a frame. Returns nil if they would be narrower than `widths`.
  ///
  /// - Parameter extra: How many of them, at the end, come and go. They move the others only if they must.
  func row(
    _ count: Int, extra: Int = 0, in location: Int, widths: ClosedRange<Int>, y: Int, height: Int
  ) -> [Rect]? {
    let step = min(widths.upperBound + 2, (width + 1) / max(1, count))
    guard step > widths.lowerBound else { return nil }
    // A box of an odd width has a middle column for its wires.
    let own = step - (step.isMultiple(of: 2) || step - 2 < widths.lowerBound ? 1 : 2)
    let centered = middle(location) - (max(0, count - extra - 1) * step + own - 1) / 2
    let left = min(centered, boxes[location].maxX - 2 - (count - 1) * step - own)
    return (0..<count).map { Rect(x: left + $0 * step, y: y, width: own, height: height) }
  }

  /// Draws in each data center's part of a band.
  func each(in band: Rect, _ canvas: inout Canvas, _ draw: (Int, inout Canvas) -> Void) {
    for location in boxes.indices {
      canvas.inside(part(location, of: band)) { draw(location, &$0) }
    }
  }

  /// Draws one frame's border, with the data center's name.
  static func drawBorder(
    of location: Int, _ box: Rect, _ simulation: Simulation, _ scene: Scene, _ canvas: inout Canvas
  ) {
    canvas.inside(box) { $0.frame(Style(.location(location))) }
    let names = simulation.shortLocationNames
    let name = names == ["here"] ? "cluster" : scene.short(names[location], box.width - 6)
    canvas.phrase(box.x + 2, box.y, .bold(" \(name) ", .location(location)), end: box.maxX - 1)
  }

  /// Draws the borders with the names, and what lies between them.
  ///
  /// - Parameter linkY: The row of each link, or of a partition's scissors.
  func draw(_ scene: Scene, linkY: Int, _ canvas: inout Canvas) {
    for (location, box) in boxes.enumerated() {
      Self.drawBorder(of: location, box, scene.simulation, scene, &canvas)
    }
    drawLinks(scene, from: boxes[0].y, linkY: linkY, &canvas)
  }

  /// - Parameter top: The row in which a partition's line begins.
  func drawLinks(_ scene: Scene, from top: Int, linkY: Int, _ canvas: inout Canvas) {
    for (location, (box, next)) in zip(boxes, boxes.dropFirst()).enumerated() {
      let gap = Rect(x: box.maxX, y: top, width: next.x - box.maxX, height: box.maxY - top)
      LinkLine.draw(after: location, in: gap, y: linkY, scene, &canvas)
    }
  }

  /// Begins a panel's band with a rule through each frame. The title stands in the first frame, and the
  /// note in the last.
  ///
  /// - Parameter note: Gets the columns that the note may take.
  func drawTitle(
    of panel: any Panel.Type, _ title: String, in band: Rect, _ scene: Scene,
    _ canvas: inout Canvas, note: (Int) -> Phrase
  ) {
    claim(band, for: panel.id, &canvas)
    for box in boxes { canvas.hline(box.x + 1, band.y, box.width - 2) }
    canvas.inside(part(0, of: band).inset(x: -1, y: 0)) { panel.drawTitle(title, scene, &$0) }
    let note = note(width - 1 - (boxes.count == 1 ? title.columns + 5 : 0))
    guard !note.isEmpty else { return }
    let end = boxes.last!.maxX - 2
    canvas.clickable(
      Rect(x: end - 1 - note.columns, y: band.y, width: note.columns, height: 1), .title(panel.id))
    canvas.phraseRight(end, band.y, " " + note + " ")
  }

  /// Makes a band a panel's for the mouse. The gaps between the frames stay the links'.
  func claim(_ band: Rect, for panel: PanelID, _ canvas: inout Canvas) {
    for box in boxes {
      canvas.clickable(
        Rect(x: box.x, y: band.y, width: box.width, height: band.height), .panel(panel))
    }
  }
}

import CellUI
import ClusterSim
import Formatting

/// The frames of a small picture: each is a box of hosts, with its data center's clients above it. The first
/// screen of a cluster with one leader has them, and so have the lessons.
struct NodeBoxes {
  let frames: Frames
  /// Whether each host has two rows. If not, the last one of a wide box may still have them.
  let isTall: Bool
  /// For each data center, the place of each host that has room.
  let cells: [[Rect]]
  private let counts: [Int]
  private let top: Int
  private let clientRows: Int

  /// - Parameters:
  ///   - counts: The number of hosts in each data center.
  ///   - isWide: Whether the boxes take the whole width, and each host has room for its role and its lag.
  init(_ counts: [Int], clientRows: Int, in area: Rect, isWide: Bool = false) {
    let margin = max(1, isWide ? 0 : (area.width - 77 * counts.count) / 2)
    func frames(y: Int, height: Int) -> Frames {
      let row = Rect(x: area.x + margin, y: y, width: area.width - 2 * margin, height: height)
      return Frames(count: counts.count, in: row, leastWidth: .min)!
    }
    let width = frames(y: 0, height: 0).boxes[0].width - 2
    let most = max(1, counts.max() ?? 1)
    let room = max(1, area.height - clientRows - 2)
    // A lone box has so much width that its nodes stand side by side even if they need not.
    let roomy = isWide && counts.count == 1 ? min(most, width / 24) : 1
    let across = max(1, roomy, min((most + room - 1) / room, width / (isWide ? 24 : 11)))
    let rows = min(room, (most + across - 1) / across)
    let step = 2 * rows + (isWide ? 0 : 1) <= room ? 2 : 1
    // In a wide box, a node uses the row below it too.
    let height = isWide ? step : 1
    let inside = max(counts.count > 1 ? 2 : 1, (rows - 1) * step + height)
    let spare = max(0, room - inside)
    (self.counts, self.clientRows, isTall) = (counts, clientRows, height > 1)
    top = area.y + max(min(1, spare), (spare - 2) / 2)
    self.frames = frames(y: top + clientRows + min(2, spare / 2), height: inside + 2)
    cells = zip(counts, self.frames.boxes).map { count, box in
      (0..<min(count, rows * across)).map {
        Rect(
          x: box.x + 1 + $0 / rows * (width / across), y: box.y + 1 + $0 % rows * step,
          width: width / across,
          height: isWide && $0 == count - 1 ? min(2, inside - $0 % rows * step) : height)
      }
    }
  }

  /// The rows above a data center's box.
  func clients(_ location: Int) -> Rect {
    let box = frames.boxes[location]
    return Rect(x: box.x, y: top, width: box.width, height: clientRows)
  }

  static func clientsTitle(_ scene: Scene, _ location: Int, width: Int, noun: String = "clients")
    -> Phrase
  {
    let names = scene.simulation.shortLocationNames
    guard names.count > 1 else { return .strong(noun) }
    let name = Phrase.bold(scene.short(names[location], width), .location(location))
    return name.columns + 1 + noun.columns <= width ? name + .soft(" " + noun) : name
  }

  /// Draws the boxes, and what lies between them.
  func draw(_ scene: Scene, _ canvas: inout Canvas) {
    for (location, box) in frames.boxes.enumerated() {
      canvas.inside(box) { $0.frame(Style(.location(location))) }
      guard case let hidden = counts[location] - cells[location].count, hidden > 0 else { continue }
      let count = Phrase.longest(
        [" +\(hidden) more ", " +\(hidden) "].map(Phrase.soft), within: box.width - 3)
      canvas.phraseRight(box.maxX - 2, box.maxY - 1, count)
    }
    let box = frames.boxes[0]
    frames.drawLinks(scene, from: top, linkY: box.y + (box.height - 1) / 2, &canvas)
  }

  /// Draws a plain line from a data center's clients to its box.
  func drawStem(_ location: Int, _ canvas: inout Canvas) {
    let (style, box) = (Style(.location(location)), frames.boxes[location])
    let x = box.x + box.width / 2
    canvas.vline(x, top + clientRows, box.y - top - clientRows, style)
    canvas.put(x, box.y, "┴", style)
  }
}

extension [HostView] {
  /// The hosts of each data center.
  func byLocation(_ scene: Scene) -> [[HostView]] {
    scene.simulation.locationNames.indices.map { location in filter { $0.location == location } }
  }

  /// The hosts with the lowest ranks, in their own order.
  func lowest(_ count: Int, by rank: (HostView) -> Int) -> [HostView] {
    indices.sorted { (rank(self[$0]), $0) < (rank(self[$1]), $1) }.prefix(count).sorted().map {
      self[$0]
    }
  }
}

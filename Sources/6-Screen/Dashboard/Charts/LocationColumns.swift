import CellUI

/// Places the locations side by side, each with its clients above a box of its nodes.
struct LocationColumns {
  struct Column {
    let clients: Rect
    let box: Rect
    /// The row of each node that fits into the box.
    let nodes: [Rect]
    let hidden: Int

    func drawBox(_ location: Int, _ canvas: inout Canvas) {
      canvas.inside(box) { $0.frame(Style(.location(location))) }
      guard hidden > 0 else { return }
      let count = Phrase.longest(
        [" +\(hidden) more ", " +\(hidden) "].map(Phrase.soft), within: box.width - 3)
      canvas.phraseRight(box.maxX - 2, box.maxY - 1, count)
    }

    /// Draws a plain line from the clients to the box.
    func drawStem(_ location: Int, isCut: Bool = false, _ canvas: inout Canvas) {
      let (style, x) = (Style(.location(location)), box.x + box.width / 2)
      canvas.vline(x, clients.maxY, box.y - clients.maxY, style)
      canvas.put(x, box.y, isCut ? "✂" : "┴", isCut ? Style(.failed, .bold) : style)
    }
  }

  let columns: [Column]
  /// Whether each node has two rows. If not, the last one of a wide box may still have them.
  let isTall: Bool

  /// - Parameters:
  ///   - counts: The number of nodes in each location.
  ///   - isWide: Whether the boxes take the whole width, and each node has room for its role and its lag.
  init(_ counts: [Int], clientRows: Int, in area: Rect, isWide: Bool = false) {
    let pairGap = area.width < 70 ? 5 : isWide ? 7 : 11
    let gap = counts.count == 2 ? pairGap : area.width >= 110 ? 7 : 3
    let share = (area.width - 2 - gap * (counts.count - 1)) / max(1, counts.count)
    let width = isWide ? share : min(72, share)
    let most = max(1, counts.max() ?? 1)
    let room = max(1, area.height - clientRows - 2)
    // A lone box has so much width that its nodes stand side by side even if they need not.
    let roomy = isWide && counts.count == 1 ? min(most, (width - 2) / 24) : 1
    let across = max(1, roomy, min((most + room - 1) / room, (width - 2) / (isWide ? 24 : 11)))
    let rows = min(room, (most + across - 1) / across)
    let step = 2 * rows + (isWide ? 0 : 1) <= room ? 2 : 1
    // In a wide box, a node uses the row below it too.
    let height = isWide ? step : 1
    isTall = height > 1
    let inside = max(counts.count > 1 ? 2 : 1, (rows - 1) * step + height)
    let spare = max(0, room - inside)
    let (top, line) = (area.y + max(min(1, spare), (spare - 2) / 2), min(2, spare / 2))
    let left = area.x + (area.width - width * counts.count - gap * (counts.count - 1) + 1) / 2
    columns = counts.enumerated().map { location, count in
      let clients = Rect(
        x: left + location * (width + gap), y: top, width: width, height: clientRows)
      let box = Rect(x: clients.x, y: clients.maxY + line, width: width, height: inside + 2)
      let cell = (width - 2) / across
      let nodes = (0..<min(count, rows * across)).map {
        Rect(
          x: box.x + 1 + $0 / rows * cell, y: box.y + 1 + $0 % rows * step, width: cell,
          height: isWide && $0 == count - 1 ? min(2, inside - $0 % rows * step) : height)
      }
      return Column(clients: clients, box: box, nodes: nodes, hidden: count - nodes.count)
    }
  }

  /// The y coordinate of the first row below the boxes.
  var end: Int { columns.first?.box.maxY ?? 0 }

  /// The area between a location's box and the next one.
  func gap(after location: Int) -> Rect {
    let box = columns[location].box
    return Rect(
      x: box.maxX, y: box.y + 1, width: columns[location + 1].box.x - box.maxX,
      height: box.height - 2)
  }

  static func clientsTitle(_ scene: Scene, _ location: Int, width: Int) -> Phrase {
    let names = scene.simulation.shortLocationNames
    guard names.count > 1 else { return .strong("clients") }
    let name = Phrase.bold(scene.short(names[location], width), .location(location))
    return name.columns + 8 <= width ? name + .soft(" clients") : name
  }
}

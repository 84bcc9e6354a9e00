import CellUI
import ClusterSim
import Formatting

/// A matrix of which nodes receive each other's gossip, with a row per receiver and a column per
/// sender. For a database that doesn't gossip, it shows whose messages can reach whom.
enum ReachabilityPanel: Panel {
  static let id = PanelID.reachability
  /// The most nodes that the matrix can show, on the tallest screens.
  static let maxNodes = 64

  static func detail(_ scene: Scene) -> Overlay { .details(.topology) }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    let isGossip = scene.settings.actsOnGossip
    let title = id.title(in: scene.simulation)
    let row = Phrase.soft(isGossip ? "row = observer" : "row = receiver")
    let legend =
      Phrase("··", Style(.failed))
      + .soft(isGossip ? " no heartbeats   " : " down or partitioned   ")
    let note = Phrase.longest([legend + row, row], within: canvas.width - title.columns - 10)
    drawTitle(title, note: note, scene, &canvas)
    let nodes = scene.nodes.filter { $0.state != .left }
    let name = scene.nameWidth
    let availableWidth = canvas.width - 5 - name
    // Make each matrix cell at least twice as many columns wide as it is rows high, so that it
    // looks roughly square in a terminal.
    let size = [(13, 5), (11, 4), (8, 3), (5, 2), (4, 2), (3, 1), (2, 1)].first {
      $0.0 * nodes.count <= availableWidth && $0.1 * nodes.count + 2 < canvas.height
    }
    guard let (width, height) = size else {
      canvas.text(1, 1, "Too many nodes to show as a matrix.", .soft)
      return
    }
    let left = 4 + name
    let top = height > 1 && canvas.height > nodes.count * height + 3 ? 3 : 2
    for (column, sender) in nodes.enumerated() {
      let label = width > sender.name.columns ? sender.name : String(sender.name.suffix(1))
      canvas.text(
        left + column * width + (width > 3 ? 1 : 0), top - 1, label,
        scene.colors[sender].with(.bold))
    }
    for (row, receiver) in nodes.enumerated() {
      let y = top + row * height
      canvas.phrase(3, y, scene.label(receiver), end: 3 + name)
      for (column, sender) in nodes.enumerated() {
        drawPair(
          scene, from: sender, to: receiver, Size(width: width, height: height), &canvas,
          left + column * width, y)
      }
    }
  }

  /// Draws one cell of the matrix: a square if the receiver hears the sender, and dots
  /// if not. A large cell leaves its last column and half a row blank, to separate it from its
  /// neighbors.
  static func drawPair(
    _ scene: Scene, from sender: HostView, to receiver: HostView, _ size: Size,
    _ canvas: inout Canvas, _ x: Int, _ y: Int
  ) {
    let width = max(2, size.width - 1)
    if sender.id != receiver.id, scene.isSilent(sender, to: receiver) {
      let dots = size.height > 1 ? "··" : "·"
      canvas.text(x + (width - 2 + 1) / 2, y + (size.height - 1) / 2, dots, Style(.failed))
      return
    }
    let style =
      sender.id == receiver.id ? Style(.track) : Style(.location(sender.location), shade: 6)
    guard size.height > 1 else {
      canvas.put(x, y, "■", sender.id == receiver.id ? style : scene.colors[sender])
      return
    }
    canvas.fill(Rect(x: x, y: y, width: width, height: size.height - 1), "█", style)
    canvas.hline(x, y + size.height - 1, width, style, "▀")
  }
}

extension Scene {
  /// Whether the sender's gossip has stopped reaching the receiver or, if the database doesn't
  /// gossip, whether no message can.
  func isSilent(_ sender: HostView, to receiver: HostView) -> Bool {
    settings.actsOnGossip
      ? simulation.isSilent(sender.id, to: receiver.id)
      : sender.state != .up || receiver.state != .up
        || simulation.isBlocked(from: sender.id, to: receiver.id)
  }
}

import CellUI
import ClusterSim
import Formatting

/// Panel 3 on the map. Each frame has its own nodes as the failure detector sees them. With gossip, that is as one
/// of them does, and a row for each other data center follows.
struct GossipBand {
  private let scene: Scene
  private let frames: Frames
  private let groups: [[Int]]
  private var most: Int { groups.map(\.count).max() ?? 0 }

  init(_ scene: Scene, _ frames: Frames) {
    (self.scene, self.frames, groups) = (scene, frames, NodesPanel.groups(scene))
  }

  private var hasObservers: Bool { scene.settings.actsOnGossip && !NodeGridView.hasSquares(scene) }
  /// The title, and the other data centers or else a sentence.
  private var otherRows: Int { 1 + (hasObservers ? groups.count { !$0.isEmpty } - 1 : 1) }

  /// The rows in which every node has a square, or else a line.
  var leastRows: Int {
    let perRow = NodeGridView.hasSquares(scene) ? 2 * frames.width : maxColumns
    return otherRows + max(1, (most + perRow - 1) / perRow)
  }

  /// Up to eight nodes stand in one column, and a blank row follows them.
  var roomyRows: Int { max(leastRows, otherRows + min(8, most)) + 1 }

  private var maxColumns: Int { max(1, frames.width / (scene.nameWidth + 20)) }

  func draw(in band: Rect, _ canvas: inout Canvas) {
    let body = band.inset(top: 2)
    let grid = NodeGrid([most], in: Rect(x: 0, y: 0, width: frames.width, height: body.height))
    let hasGrid = NodeGridView.hasSquares(scene) && grid.isComplete
    let isGossip = scene.settings.actsOnGossip
    frames.drawTitle(
      of: NodesPanel.self, PanelID.nodes.title(in: scene.simulation), in: band, scene, &canvas
    ) {
      hasGrid
        ? .longest([NodeGridView.note(scene)], within: $0)
        : isGossip ? "" : NodesPanel.note(scene, within: $0)
    }
    for location in groups.indices {
      let area = frames.part(location, of: body)
      if hasGrid {
        canvas.phrase(area.x, area.y - 1, NodeGridView.count(in: location, scene), end: area.maxX)
        canvas.inside(area) { NodeGridView.drawSquares(of: location, as: 0, in: grid, scene, &$0) }
        continue
      }
      let view = scene.viewpoint(in: location)
      if let note = NodesPanel.observerNote(view) {
        canvas.phraseRight(area.maxX, band.y, " " + note + " ")
      }
      if !isGossip {
        canvas.phrase(area.x, area.y - 1, .longest(sentence(in: location), within: area.width))
      }
      // The pointer stands in the margin.
      drawNodes(of: location, view, in: area.inset(left: -1, top: isGossip ? -1 : 0), &canvas)
    }
  }

  private func drawNodes(
    of location: Int, _ view: Viewpoint, in whole: Rect, _ canvas: inout Canvas
  ) {
    // The frame's own nodes keep at least two rows.
    let hasOthers = hasObservers && whole.height > otherRows - (most < 2 ? 1 : 0)
    let area = whole.inset(bottom: hasOthers ? otherRows - 1 : 0)
    let names =
      hasOthers && groups.count > 1 ? scene.simulation.shortLocationNames.map(\.columns) : []
    let name = max(scene.nameWidth, min(8, names.max() ?? 0))
    let columns = max(1, (most + area.height - 1) / area.height)
    var end = area.maxY
    if columns > maxColumns {
      GossipSummary(
        [groups[location]], from: location, selected: scene.selected, name: scene.nameWidth,
        in: area
      )
      .draw(view, &canvas)
    } else {
      let (rows, width) = ((most + columns - 1) / columns, area.width / columns)
      let top = area.y + (area.height - rows >= 2 ? 1 : 0)
      let row = NodeRow(view: view, name: columns > 1 ? scene.nameWidth : name)
      for (number, index) in groups[location].enumerated() {
        let place = Rect(
          x: area.x + number / rows * width, y: top + number % rows, width: width, height: 1)
        canvas.inside(place) { row.draw(index, &$0) }
        canvas.clickable(place, .host(scene.nodes[index].id))
      }
      end = top + rows
    }
    guard hasOthers, view.observer != nil else { return }
    for (y, other) in zip(end..., groups.indices.filter { $0 != location && !groups[$0].isEmpty }) {
      canvas.inside(Rect(x: area.x, y: y, width: area.width, height: 1)) {
        NodeRow(view: view, name: name).draw(groups[other], of: other, &$0)
      }
    }
  }

  /// Names the leader that this side follows in a split brain, or else explains the bars. From long to short.
  private func sentence(in location: Int) -> [Phrase] {
    if scene.leaders.isSplit, scene.leaders.groups == 1 {
      return NodesPanel.term(in: location, scene).map { [$0] } ?? []
    }
    return location == 0 ? DetectorText(scene).legend : []
  }
}

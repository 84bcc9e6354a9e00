import CellUI
import ClusterSim

/// The map of a lesson under load. Each frame has its clients' chart, what their reads and writes get, and
/// its nodes: with the wires to their leader, with a quorum that spans the frames, or else with their load.
enum LessonMap {
  static let leastRows = 22

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    // Two rows are always kept for findings, so that the picture stays in place when one appears.
    let (area, below) = canvas.bounds.splitBottom(2)
    guard let frames = Frames(count: scene.simulation.locationNames.count, in: area) else { return }
    canvas.lines(1, below.y, ClusterPanel.findings(scene))
    let nodes = LessonNodes(scene)
    let groups = nodes.hosts.byLocation(scene)
    let most = groups.map(\.count).max() ?? 0
    var rows = RowShares(area.height - 1, least: [6, 3, 3, 0])
    let isPlain = !nodes.showsLoad && !scene.hidesCause && nodes.hosts.count == scene.present
    let hasWires =
      isPlain && LeaderPicture.nodeRows(scene.simulation) != nil && most * 14 <= frames.width + 1
      && rows.grow(2, to: 1 + LeaderMap.pictureRows)
    let storage = scene.settings.storage
    let quorum = QuorumBand(scene, frames)
    let hasQuorum =
      isPlain && storage.engine == .leaderless && storage.n > 1 && groups.count > 1
      && rows.grow(2, to: 2 + most) && rows.grow(3, to: quorum.rows[0])
    if hasQuorum {
      rows.grow(3, to: quorum.rows[1])
    } else if !hasWires, !rows.grow(2, to: 2 + most) {
      rows.spread(over: [2])
    }
    rows.grow(0, to: 8)
    rows.grow(1, to: 4)
    if hasQuorum { rows.grow(3, to: quorum.rows[2]) }
    if !hasWires, !hasQuorum { rows.grow(2, to: 2 + 2 * most) }
    rows.spread(over: [0, hasQuorum ? 3 : 2])
    let bands = rows.bands(width: canvas.width)
    frames.draw(scene, linkY: bands[2].y + (hasWires ? 0 : bands[2].height / 2), &canvas)
    ClientsBand.draw(scene, frames, in: bands[0], &canvas)
    frames.each(in: bands[1].splitBottom(3).bottom, &canvas) { location, part in
      ClusterPanel.drawLatencies(scene, location, &part)
      part.lines(0, 2, ClusterPanel.reach(scene, location, width: part.width))
    }
    if hasQuorum { quorum.draw(in: bands[3], &canvas) }
    frames.drawTitle(of: ClusterPanel.self, "Nodes", in: bands[2], scene, &canvas) {
      hasQuorum ? "" : .longest(ClusterPanel.notes(scene.settings, scene), within: $0)
    }
    let body = bands[2].inset(top: 1)
    guard !hasWires else {
      return LeaderMap(scene, frames, canvas.glyphs).drawPicture(in: body, &canvas)
    }
    for (location, hosts) in groups.enumerated() {
      // The pointer stands in the margin.
      let part = frames.part(location, of: body).inset(left: -1, right: -1)
      draw(hosts, of: nodes, most: most, in: part, &canvas)
    }
  }

  /// Lists one frame's nodes, in as many columns as the fullest needs.
  private static func draw(
    _ hosts: [HostView], of nodes: LessonNodes, most: Int, in area: Rect, _ canvas: inout Canvas
  ) {
    let across = max(1, min((most + area.height - 1) / area.height, area.width / 11))
    let rows = min(area.height, (most + across - 1) / across)
    let step = 2 * rows < area.height ? 2 : 1
    let top = area.y + (area.height - (rows - 1) * step - 1) / 2
    for (index, host) in hosts.prefix(rows * across).enumerated() {
      let width = area.width / across
      let row = Rect(
        x: area.x + index / rows * width, y: top + index % rows * step, width: width, height: 1)
      canvas.inside(row) { nodes.draw(host, &$0) }
      canvas.clickable(row, .host(host.id))
    }
    guard hosts.count > rows * across else { return }
    canvas.textRight(area.maxX, area.maxY, " +\(hosts.count - rows * across) more ", .soft)
  }
}

import CellUI
import ClusterSim
import Studies

/// A box of hosts for each data center, with the link or the cut between each two. The first screen of a
/// cluster with one leader and the lessons' Cluster panel each put their clients above them.
struct NodeBoxes {
  let layout: LocationColumns
  private let scene: Scene
  /// Each location's hosts, without those that have no room.
  private let shown: [[HostView]]
  /// For each box but the last, whether no message passes to the next one, or none back.
  private let cuts: [Bool]

  /// - Parameter rank: Of the hosts of a full box, those with the lowest ranks are shown.
  init(
    _ hosts: [HostView], _ scene: Scene, clientRows: Int, in area: Rect, isWide: Bool = false,
    rank: (HostView) -> Int = { _ in 0 }
  ) {
    self.scene = scene
    let groups = scene.simulation.locationNames.indices.map { location in
      hosts.filter { $0.location == location }
    }
    layout = LocationColumns(groups.map(\.count), clientRows: clientRows, in: area, isWide: isWide)
    shown = zip(groups, layout.columns).map { hosts, column in
      let ranked = hosts.indices.sorted { (rank(hosts[$0]), $0) < (rank(hosts[$1]), $1) }
      return ranked.prefix(column.nodes.count).sorted().map { hosts[$0] }
    }
    cuts = zip(groups, groups.dropFirst()).map { left, right in
      let pairs = left.flatMap { one in right.map { (one.id, $0.id) } }
      return !pairs.isEmpty && pairs.allSatisfy { !scene.simulation.areConnected($0, $1) }
    }
  }

  /// The column of the first cut on the way from one box to another.
  func firstCut(from start: Int, to end: Int) -> Int? {
    let between = (min(start, end)..<max(start, end)).filter { cuts[$0] }
    return (start < end ? between.first : between.last).map(middle)
  }

  /// Where a host is drawn, if it has room.
  func frame(of id: NodeID) -> Rect? {
    zip(shown.joined(), layout.columns.flatMap(\.nodes)).first { $0.0.id == id }?.1
  }

  func isCut(_ one: Int, _ other: Int) -> Bool { firstCut(from: one, to: other) != nil }

  private func middle(after location: Int) -> Int {
    let gap = layout.gap(after: location)
    return gap.x + (gap.width - 1) / 2
  }

  func draw(_ canvas: inout Canvas, row: (HostView, inout Canvas) -> Void) {
    for (location, column) in layout.columns.enumerated() {
      column.drawBox(location, &canvas)
      for (host, frame) in zip(shown[location], column.nodes) {
        canvas.inside(frame) { row(host, &$0) }
        canvas.clickable(frame, .host(host.id))
      }
      guard location < cuts.count else { continue }
      if cuts[location] {
        let height = column.box.maxY - column.clients.y
        canvas.vline(middle(after: location), column.clients.y, height, Style(.failed), "┊")
      }
      canvas.inside(layout.gap(after: location)) { NodesPanel.drawLink(scene, from: location, &$0) }
    }
  }
}

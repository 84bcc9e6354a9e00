import CellUI
import ClusterSim
import Formatting

/// Shows, for each primary of the followed key's shard, the writes that it has not yet received
/// from each of the others.
struct BacklogPicture: ReplicationPicture {
  private let scene: Scene
  private let servers: [ReplicaServerView]

  var rows: Int { 1 + servers.count }

  init(_ scene: Scene) {
    self.scene = scene
    servers = scene.simulation.replicaGroups.dropFirst(scene.followedGroup.index).first ?? []
  }

  var sentences: [Phrase] {
    let rule = Phrase.strong("Each primary acknowledges a write by itself.")
    guard let worst = servers.max(by: { $0.lagEntries < $1.lagEntries }), worst.lagEntries > 0
    else {
      return [rule, "None is behind just now."]
    }
    return [rule, Phrase("\(scene.name(worst.host)) lacks \(counted(worst.lagEntries, "write")).")]
  }

  func draw(_ canvas: inout Canvas, step: Int) -> Int {
    let left = min(18, canvas.width / 3)
    let width = max(4, (canvas.width - left) / max(1, servers.count))
    let squares = max(0, (width - 7) / 2)
    let most = max(squares, servers.flatMap(\.missingWrites).max() ?? 0, 1)
    canvas.phrase(0, 0, .longest([.soft("not yet received"), .soft("lacks")], within: left - 1))
    for (column, source) in servers.enumerated() {
      let name = scene.coloredName(source.host, width: width - 1)
      canvas.phrase(
        left + column * width, 0, .longest([.soft("from ") + name, name], within: width - 1))
    }
    for (row, server) in servers.enumerated() {
      let y = 1 + row * step
      let age = server.lagEntries > 0 ? server.lag.map(NumberFormat.duration(_:)) : nil
      let name = scene.coloredName(server.host, width: 8)
      canvas.phrase(
        0, y, .longest([name + .soft(age.map { "  \($0) late" } ?? ""), name], within: left - 1))
      for (column, count) in server.missingWrites.enumerated() where column != row {
        let filled = min(squares, (count * squares + most - 1) / most)
        let bar =
          Phrase(String(repeating: "■ ", count: filled), Style(.stale))
          + .soft(String(repeating: "· ", count: squares - filled))
        canvas.phrase(
          left + column * width, y,
          bar + Phrase(NumberFormat.compact(count), count > 0 ? .strong : .soft))
      }
    }
    return 2 + (servers.count - 1) * step
  }
}

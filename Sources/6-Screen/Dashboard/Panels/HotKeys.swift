import CellUI
import ClusterSim
import Formatting

/// Lists the most requested database keys, above the prompt that asks which key to follow. Each row
/// shows a key's replicas and the locations whose clients can read and write the key.
enum HotKeys {
  /// Returns the keys that were requested in the last 10s, hottest first, each with its share of
  /// the requests. Also returns the number of distinct keys.
  private static func hottest(_ scene: Scene) -> (
    keys: [(name: String, share: Double)], distinct: Int
  ) {
    let traces = scene.simulation.traces
    var counts: [UInt32: Int] = [:]
    var (number, all) = (traces.count, 0)
    while number > 0, let trace = traces.trace(number),
      scene.now.nanoseconds - trace.invoked < 10_000_000_000
    {
      counts[trace.key, default: 0] += 1
      all += 1
      number -= 1
    }
    let sorted = counts.sorted { ($1.value, $0.key) < ($0.value, $1.key) }
    return (
      sorted.prefix(100).map { (scene.simulation.keyName($0.key), Double($0.value) / Double(all)) },
      counts.count
    )
  }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    let (keys, distinct) = hottest(scene)
    let rows = keys.prefix(max(0, canvas.height - 2)).map { key in
      (name: key.name, share: key.share, replicas: replicas(key.name, scene))
    }
    let nameWidth = 2 + rows.reduce(10) { max($0, min(20, $1.name.columns)) }
    let replicasX = nameWidth + 16
    let servedX = replicasX + rows.reduce(8) { max($0, $1.replicas.columns) } + 2
    canvas.phrase(0, 0, .strong("Hottest keys") + .soft("   of requests"))
    canvas.text(replicasX, 0, "replicas", .soft)
    canvas.text(servedX, 0, "served in", .soft)
    for (row, key) in rows.enumerated() {
      let y = 1 + row
      let isFollowed = key.name == scene.state.followedKey
      canvas.text(
        0, y, (isFollowed ? "◆ " : "  ") + key.name, isFollowed ? .strong : .text, width: nameWidth)
      let cells = max(1, Int((8 * key.share / rows[0].share).rounded()))
      canvas.text(nameWidth + 1, y, String(repeating: "■", count: cells), .soft)
      canvas.textRight(replicasX - 2, y, NumberFormat.percent(key.share), .text)
      canvas.phrase(replicasX, y, key.replicas)
      canvas.phrase(servedX, y, servingLocations(key.name, scene))
    }
    canvas.text(0, canvas.height - 1, "\(counted(distinct, "key")) in the last 10s", .soft)
  }

  private static func replicas(_ key: String, _ scene: Scene) -> Phrase {
    scene.simulation.replicas(ofKey: key).compactMap(scene.index).reduce("") { phrase, index in
      let node = scene.nodes[index]
      return phrase
        + Phrase(node.name + " ", node.state == .up ? scene.colors[node] : Style(.failed))
    }
  }

  /// The locations whose clients can read and write a key.
  static func servingLocations(_ key: String, _ scene: Scene) -> Phrase {
    let names = scene.simulation.shortLocationNames
    let serving = names.indices.filter {
      scene.simulation.availability(key: key, location: $0).map { $0.reads && $0.writes } ?? false
    }
    if serving.isEmpty { return Phrase("✗ none", Style(.failed)) }
    if serving.count == names.count, names.count > 1 {
      return .soft(names.count == 2 ? "✓ both" : "✓ all")
    }
    return serving.reduce("✓") { $0 + Phrase(" " + names[$1], Style(.location($1))) }
  }
}

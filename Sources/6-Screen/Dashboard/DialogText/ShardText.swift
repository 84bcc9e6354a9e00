import CellUI
import ClusterSim
import Formatting

/// Builds the text of the shards dialog: the load on each shard, shard moves, nodes with a stale
/// shard directory, key families (such as users or orders), and the cost of multi-key queries.
enum ShardText {
  static func hasContent(_ simulation: Simulation) -> Bool {
    simulation.directoryEpoch != nil || simulation.queryMetrics.begun > 0
      || simulation.settings.workload.families
  }

  static func lines(_ scene: Scene, _ writer: inout LineWriter) {
    if let epoch = scene.simulation.directoryEpoch {
      shards(scene, epoch, &writer)
    } else {
      writer.add("The leaderless engine has no shards: the ring determines each key's replicas.")
    }
    families(scene, &writer)
    queries(scene, &writer)
  }

  private static func shards(_ scene: Scene, _ epoch: Int, _ writer: inout LineWriter) {
    let (simulation, storage) = (scene.simulation, scene.settings.storage)
    writer.pair("sharding", "by \(storage.sharding.rawValue), \(storage.shards) groups")
    if let owner = simulation.directoryOwner {
      let runs = simulation.host(owner).state == .up
      writer.pair(
        "directory",
        "epoch \(epoch), kept by \(scene.name(owner))\(runs ? "" : ", which is down")",
        runs ? .text : Style(.failed, .bold))
    }
    let behind = scene.nodes.filter {
      $0.state != .left && (scene.simulation.routeEpoch(of: $0.id) ?? epoch) < epoch
    }
    let routing = scene.simulation.routing
    writer.pair(
      "stale directories",
      behind.isEmpty ? "none" : behind.map(\.name).joined(separator: " "),
      behind.isEmpty ? .text : Style(.stale, .bold))
    writer.pair(
      "stale routes",
      "\(counted(routing.stale, "request")) rejected; directory requested \(routing.asked) times, received "
        + "\(routing.told)")
    load(scene, &writer)
    moves(scene, &writer)
  }

  private static func load(_ scene: Scene, _ writer: inout LineWriter) {
    writer.heading("Shards, in key order")
    let shards = scene.simulation.shards
    let maxRate = max(1, shards.map(\.rate).max() ?? 1)
    let head = 52
    let content = shards.map(\.content.columns).max() ?? 0
    let bar = max(0, min(30, writer.width - head - content - 4))
    writer.add("shard     group  leader        keys      kB    req/s", .soft)
    for shard in shards {
      let leaders = leaders(of: shard.group, scene)
      let leader = leaders.first
      let names = leaders.isEmpty ? "nobody" : leaders.map { scene.name($0) }.joined(separator: " ")
      let cells = [
        "s\(shard.number)".leftAligned(10), "g\(shard.group.number)".leftAligned(7),
        names.leftAligned(9),
        "\(shard.keys)".rightAligned(9), "\(shard.bytes / 1024)".rightAligned(8),
        "\(Int(shard.rate.rounded()))".rightAligned(9),
      ]
      let isBusiest = shard.rate > 0 && shard.rate == maxRate
      writer.add(
        cells.joined() + String(repeating: " ", count: bar + 4) + shard.content,
        isBusiest ? Style(.strong, .bold) : .text,
        strips: [
          .init(
            x: head + 2, width: bar, to: shard.rate / maxRate,
            style: leader.map { scene.colors[scene.simulation.host($0)] } ?? .text)
        ])
    }
  }

  /// The nodes that accept the group's writes.
  private static func leaders(of group: GroupID, _ scene: Scene) -> [NodeID] {
    let simulation = scene.simulation
    if simulation.raftGroups.groupIDs.contains(group) {
      return [simulation.raftGroups[group].leader].compactMap { $0 }
    }
    let groups = simulation.replicaGroups
    return groups.groupIDs.contains(group) ? groups[group].filter(\.isServing).map(\.host) : []
  }

  private static func moves(_ scene: Scene, _ writer: inout LineWriter) {
    let moves = scene.simulation.shardMoves.suffix(6)
    writer.heading("Moves")
    if moves.isEmpty {
      writer.add(
        "none yet; press E to move a busy shard, or type :split-shard to split the busiest", .soft)
    }
    for move in moves.reversed() {
      let style = move.isOver ? Style(move.state == .moved ? .fresh : .stale) : .strong
      var text = "\(move.state.text), \(counted(move.keys, "key")), \(move.bytes / 1024) kB"
      if let ended = move.endedAt { text += " in \((ended - move.beganAt).rough)" }
      writer.pair(
        "s\(move.shard) g\(move.from.number) > g\(move.to.number)", text, style, column: 16)
      if let waited = move.writesWaited {
        writer.pair(
          "", "writes waited \(waited.rough), \(counted(move.refused, "request")) rejected", .soft,
          column: 16)
      }
    }
  }

  private static func families(_ scene: Scene, _ writer: inout LineWriter) {
    guard scene.settings.workload.families else { return }
    writer.heading("Availability by key family: overall, and since the last fault began or ended")
    for family in KeyFamily.allCases {
      guard let metrics = scene.simulation.familyMetrics(of: family) else { continue }
      let now = metrics.phaseAvailability
      writer.pair(
        "\(family)",
        "\(NumberFormat.percentDigits(metrics.availability))%, now \(NumberFormat.percentDigits(now))%",
        (now ?? 1) < 0.9 ? Style(.failed, .bold) : .text)
    }
  }

  private static func queries(_ scene: Scene, _ writer: inout LineWriter) {
    let metrics = scene.simulation.queryMetrics
    writer.heading("Multi-key queries")
    guard metrics.begun > 0 else {
      return writer.add("No multi-key queries yet. Set workload.query_share to enable them.", .soft)
    }
    func time(_ histogram: LatencyHistogram, _ quantile: Double) -> String {
      NumberFormat.millisecondDigits(nanoseconds: histogram.quantile(quantile))
    }
    writer.pair(
      "availability",
      "\(NumberFormat.percentDigits(metrics.availability))%, single reads "
        + "\(NumberFormat.percentDigits(metrics.partAvailability))%")
    writer.pair(
      "p50 / p99 in ms",
      "\(time(metrics.latency, 0.5)) / \(time(metrics.latency, 0.99)), single reads "
        + "\(time(metrics.partLatency, 0.5)) / \(time(metrics.partLatency, 0.99))")
    if metrics.ok > 0 {
      let ok = Double(metrics.ok)
      writer.pair(
        "cost per query",
        "\(NumberFormat.compact(Double(metrics.hops) / ok)) messages between hosts, "
          + "\(NumberFormat.compact(Double(metrics.groups) / ok)) replica groups contacted")
    }
  }
}

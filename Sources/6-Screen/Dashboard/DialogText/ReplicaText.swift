import CellUI
import ClusterSim
import Formatting
import Studies

/// The details of a replica group: its servers, failovers and lost writes.
enum ReplicaText {
  static func lines(_ index: Int, _ scene: Scene, _ writer: inout LineWriter) {
    let groups = scene.simulation.replicaGroups
    guard groups.indices.contains(index) else {
      writer.add("This replica group does not exist.")
      return
    }
    let servers = groups[index]
    let isMulti = scene.simulation.multiPrimaryMetrics != nil
    let serving = servers.filter(\.isServing).map { scene.name($0.host) }
    writer.pair(
      "accepts writes", serving.isEmpty ? "none" : serving.joined(separator: " and "),
      isMulti || serving.count == 1 ? .text : Style(.failed, .bold))
    if isMulti || scene.simulation.replicationMetrics != nil {
      writer.pair(
        "a write waits for",
        isMulti
          ? "no other primary (writes are replicated asynchronously, "
            + "\(scene.settings.replication.shipDelay) later)"
          : waits(scene.settings.replication))
    }
    writer.heading("Nodes and their logs")
    writer.add("            role        timeline  log end  replayed  lag  lag ms", .soft)
    let logs = LogStrips(
      servers.map { (last: $0.last, safe: $0.applied) }, x: 67, width: writer.width - 67)
    for (row, server) in servers.enumerated() {
      let mark = Words.server(server, .ascii, leader: scene.leaders.word)
      let cells = [
        (scene.name(server.host), 12), (mark.word, 12), ("\(server.timeline)", 10),
        ("\(server.last)", 9), ("\(server.applied)", 10), ("\(server.lagEntries)", 5),
        (NumberFormat.millisecondDigits(nanoseconds: server.lag?.nanoseconds), 0),
      ]
      writer.add(
        cells.map { $0.0.leftAligned($0.1) }.joined(), mark.style, strips: logs.strips[row])
    }
    writer.add(logs.legend("replayed"), .soft)
    if !isMulti { failovers(index, scene, &writer) }
    arrivals(index, scene, &writer)
    losses(index, scene, &writer)
    writer.add("")
    if isMulti {
      let lag =
        "Lag: how many of the other primaries' log entries this replica is missing, "
        + "and the age of the oldest missing entry. "
      if scene.settings.storage.versions == .vector {
        writer.add(
          lag
            + "Concurrent writes are kept as siblings "
            + "until a client reads all of them and writes a new value.", .soft)
        return
      }
      writer.add(
        lag
          + "Of two concurrent writes, the one with the later timestamp wins. "
          + "The other write counts as lost once no primary has it, "
          + "unless a subsequent write overwrote it.", .soft)
      return
    }
    writer.add(
      "Lag: how many of the current primary's log entries this replica is missing, "
        + "and the age of the oldest missing entry. "
        + "A failover goes through three stages: detected (a replica requests promotion), "
        + "promoted (the new primary accepts requests) "
        + "and redirected (all reachable nodes route requests to the new primary).",
      .soft)
  }

  private static func waits(_ settings: Settings.Replication) -> String {
    switch settings.mode {
    case .async: "no replica (writes are replicated asynchronously, \(settings.shipDelay) later)"
    case .semiSync where settings.minReplicas > 1: "\(settings.minReplicas) replicas"
    case .semiSync where !settings.semiSyncFallback: "one replica"
    case .semiSync: "one replica, with a timeout of \(settings.semiSyncTimeout)"
    case .sync: settings.tracksInSyncSet ? "the in-sync replicas" : "all replicas"
    case .majority: "a majority"
    }
  }

  private static func failovers(_ index: Int, _ scene: Scene, _ writer: inout LineWriter) {
    writer.heading("Failovers")
    let groupFailovers = scene.simulation.failovers.filter { $0.group == index }.suffix(8)
    if groupFailovers.isEmpty { writer.add("none", .soft) }
    for failover in groupFailovers.reversed() {
      writer.pair(
        NumberFormat.clock(failover.promotedAt),
        text(of: failover, scene)
          + (failover.missing > 0 ? ", \(failover.missing) acknowledged writes missing" : ""),
        failover.missing > 0 ? Style(.failed) : .text, column: 12)
    }
  }

  /// Returns text like `n1 > n2, detected after 3.1s, promoted after 0.0s, redirected after 0.5s`.
  private static func text(of failover: Failover, _ scene: Scene) -> String {
    func after(_ what: String, _ duration: SimDuration?) -> String {
      duration.map { ", \(what) after \(NumberFormat.fixed($0.seconds, 1))s" } ?? ""
    }
    return "\(scene.name(failover.from)) > \(scene.name(failover.to))"
      + after("detected", failover.detection) + after("promoted", failover.promotion)
      + after("redirected", failover.redirect)
  }

  /// Lists the servers that joined the replica group during the run. For each server, shows how
  /// long it took to load its snapshot and how long it took to catch up.
  private static func arrivals(_ index: Int, _ scene: Scene, _ writer: inout LineWriter) {
    let groupArrivals = scene.simulation.arrivals.filter { $0.group == index }.suffix(4)
    if groupArrivals.isEmpty { return }
    writer.heading("Nodes that joined")
    for arrival in groupArrivals.reversed() {
      func after(_ moment: Instant?) -> String {
        moment.map { NumberFormat.fixed(($0 - arrival.began).seconds, 1) + "s" } ?? "-"
      }
      writer.pair(
        scene.name(arrival.host),
        "joined at \(NumberFormat.clock(arrival.began)), received \(arrival.keys) keys, "
          + "snapshot loaded after "
          + "\(after(arrival.copiedAt)), peak lag \(arrival.maxLagEntries) entries, "
          + "caught up after \(after(arrival.countsAt))", column: 12)
    }
  }

  private static func losses(_ index: Int, _ scene: Scene, _ writer: inout LineWriter) {
    let lost = scene.simulation.lostWrites
    let lostInGroup = lost.count(ofGroup: index)
    writer.heading("Acknowledged writes lost")
    writer.pair(
      "lost", lostInGroup == 0 ? "none" : "\(lostInGroup)",
      lostInGroup == 0 ? .text : Style(.failed))
    for write in lost.latest(ofGroup: index).suffix(6).reversed() {
      writer.pair(
        "  write \(write.value)",
        "of \(write.key), acknowledged at \(NumberFormat.clock(write.acknowledged)), "
          + "lost at \(NumberFormat.clock(write.at)): \(write.cause.name)", column: 16)
    }
    if let metrics = scene.simulation.replicationMetrics {
      if let text = scene.simulation.strandedWritesText.first { writer.pair("stranded", text) }
      unknown(metrics.auditDropped, &writer)
    } else if let metrics = scene.simulation.multiPrimaryMetrics {
      unknown(metrics.untracked, &writer)
    }
    writer.pair(
      "in all groups",
      lost.count == 0
        ? "none"
        : LostWrite.Cause.allCases.filter { lost.count($0) > 0 }
          .map { "\(lost.count($0)) \($0.name)" }.joined(separator: ", "))
  }

  private static func unknown(_ count: Int, _ writer: inout LineWriter) {
    guard count > 0 else { return }
    writer.pair(
      "not tracked",
      "\(counted(count, "older write")), so the count of lost writes is a lower bound",
      Style(.strong))
  }
}

import CellUI
import ClusterSim
import Formatting

/// The top row. It shows the time, speed, live nodes and partitions on the left, and the load, the
/// cluster's name and the key that opens another cluster on the right.
enum StatusLine {
  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    canvas.fill(nil, " ", Style(.text, on: .bar))
    let isNarrow = canvas.width < 56
    var clock = NumberFormat.clock(scene.now)
    if isNarrow { clock.removeLast(2) }
    var left: Phrase = scene.state.isPaused ? .key(" ▮▮ paused ") + " " : .bold(" ▶ ", .fresh)
    if let destination = scene.state.destination {
      left = .bold(" ▶▶ to \(NumberFormat.clock(destination)) ", .fresh) + "now "
    }
    left += .strong(clock) + speed(scene) + "   "
    if let live = scene.state.liveEdge, live > scene.now {
      left +=
        .strong("\(NumberFormat.fixed((live - scene.now).seconds, 1))s") + .soft(" behind live   ")
    }
    let fault = faults(scene)
    // With several clusters open, the name of this one is the last thing to go.
    let name = nameAmongOthers(scene, width: canvas.width)
    let reserved = name.isEmpty ? 0 : name.columns + 3
    if canvas.width - reserved >= (fault.isEmpty ? 76 : 110), !scene.simulation.hasWebTier,
      scene.lesson?.trace.subject == nil
    {
      left += Phrase(scene.settings.storage.engine.rawValue + ", ")
    }
    let fork: Phrase = scene.state.hasOtherFork ? .key("v") + .soft(" other fork   ") : ""
    let nodes = up(scene) + "   "
    left += .longest(
      [nodes + fork, nodes],
      within: canvas.width - reserved - left.columns - (fault.isEmpty ? -3 : fault.columns))
    let x = canvas.phrase(0, 0, left + fault, on: .bar)
    let open: Phrase = scene.lesson == nil ? .key("O") + .soft(" open") : ""
    guard name.isEmpty else {
      let load = Phrase.soft(load(scene).joined(separator: "   ") + "   ")
      let wordings = [load + name + "   " + open, name + "   " + open]
      let longest = Phrase.longest(wordings, within: canvas.width - x - 2)
      return canvas.phraseRight(
        canvas.width - 1, 0, longest.isEmpty ? Phrase("  ") + name : longest, on: .bar)
    }
    let right = right(scene, width: canvas.width - x - 2)
    let all = .soft(right + (open.isEmpty ? "" : "   ")) + open
    // A narrow footer has no room for this key.
    let scale: Phrase = .soft("   ") + .key("9") + .soft(" scale")
    let more =
      open.isEmpty || canvas.width >= 100 || scene.state.focus == .path ? [] : [all + scale]
    canvas.phraseRight(
      canvas.width - 1, 0, .longest(more + [all, .soft(right)], within: canvas.width - x - 2),
      on: .bar)
  }

  /// The speed, unless the run keeps up with real time. It stands beside the clock, where it is
  /// never dropped for lack of room.
  private static func speed(_ scene: Scene) -> Phrase {
    let wanted = AppReducer.short(scene.state.speed) + "x"
    guard let reached = scene.state.speedReached, !scene.state.isPaused else {
      return scene.state.speed == 1 ? "" : .soft(" speed ") + .strong(wanted)
    }
    return .soft(" speed ") + .strong(NumberFormat.compact(reached)) + .soft(" of \(wanted)")
  }

  static func up(_ scene: Scene) -> Phrase {
    if DesignPicture.hidesCluster(scene.lesson) { return "designing" }
    if scene.state.focus == .path {
      let machines = scene.diagramOutline.machines
      let up = machines.count { $0.phase == .serving || $0.phase == .draining }
      let text = "\(NumberFormat.count(up)) of \(counted(machines.count, "machine")) up"
      return machines.contains { $0.phase == .down } ? .bold(text, .failed) : Phrase(text)
    }
    let text = "\(NumberFormat.count(scene.up)) of \(counted(scene.present, "node")) up"
    let nodes = scene.up == scene.present ? Phrase(text) : Phrase.bold(text, .failed)
    guard !scene.hidesCause else { return nodes }
    // Check the other servers too. A dead server can keep requests from reaching the storage nodes,
    // even if all of those nodes are up.
    let dead = scene.simulation.otherServers.map { scene.simulation.host($0) }
      .filter {
        $0.state == .killed && $0.phase != .restarting
          && ($0.kind != .cache || scene.settings.cache.enabled)
      }
    guard let first = dead.first else { return nodes }
    let kind = dead.allSatisfy { $0.kind == .cache } ? "caches" : "other servers"
    let others = dead.count > 1 ? "\(dead.count) \(kind)" : first.name
    return nodes + "   " + .bold("\(others) dead", .failed)
  }

  /// Describes the active partition and its duration, or says that it has healed.
  private static func faults(_ scene: Scene) -> Phrase {
    switch scene.situation.status {
    case .partitioned(let shape, let since):
      let seconds = scene.wholeSeconds(since: since)
      // The label of a one-way partition already ends in its adverb.
      return .bold("✂ ", .failed) + ActionRows.partitionLabel(shape, scene.simulation)
        + "\(shape == .oneWay ? "," : " partitioned") for \(seconds)s"
    case .healing, .healed:
      let names = scene.simulation.shortLocationNames
      guard names.count == 2, case .partition? = scene.simulation.lastEndedFault?.action else {
        return ""
      }
      return .bold(names[0], .location(0)) + .bold(" ━ ", .fresh) + .bold(names[1], .location(1))
        + " healed"
    case .healthy, .faulty: return ""
    }
  }

  /// The cluster's name and its place among the open ones. Empty if it is the only one.
  private static func nameAmongOthers(_ scene: Scene, width: Int) -> Phrase {
    let clusters = scene.state.openClusters.filter { !$0.isLesson }
    guard scene.lesson == nil, clusters.count > 1, width >= 56,
      let index = clusters.firstIndex(where: { $0.role == .shown })
    else { return "" }
    let name = clusters[index].name
    return .strong(name.count > width / 3 ? name.prefix(width / 3 - 1) + "…" : name)
      + .soft(" \(index + 1)/\(clusters.count)")
  }

  private static func load(_ scene: Scene) -> [String] {
    let hasPrice = scene.state.focus == .path || scene.simulation.hasWebTier && scene.lesson == nil
    return [NumberFormat.rate(scene.diagnosis.rate)]
      + (hasPrice ? [NumberFormat.dollars(scene.simulation.monthlyPrice) + " a month"] : [])
  }

  private static func right(_ scene: Scene, width: Int) -> String {
    var parts = load(scene)
    let name = scene.simulation.configuration.name
    parts.append(name == "default" ? "clustertop" : name)
    while parts.count > 1,
      parts.joined(separator: "   ").columns > width
        || width < 50 && parts.count > (scene.state.focus == .path ? 2 : 1)
    {
      parts.removeLast()
    }
    let text = parts.joined(separator: "   ")
    return text.columns <= width ? text : ""
  }
}

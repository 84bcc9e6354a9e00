import CellUI
import ClusterSim
import Formatting

/// The top row. It shows the time, where the user is, the live nodes and partitions, and then as much
/// of the load and of the keys `O` and `9` as fits. A zoom hides the clients' panel, so there any harm to
/// clients takes the place of the load.
enum StatusLine {
  /// The fewest columns to which the location is shortened to make room for a fault.
  private static let minLocation = 12
  /// The least space before the right end.
  private static let gap = 3
  private static let separator = " › "

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    canvas.fill(nil, " ", Style(.text, on: .bar))
    let time = time(scene, isNarrow: canvas.width < 56)
    let parts = scene.location
    let (health, harms, extras) =
      scene.pictures.topRow
      ?? (health(scene), scene.state.isZoomed ? Headline(scene).harmWordings : [], extras(scene))
    scene.pictures.topRow = (health, harms, extras)
    var room = canvas.width - time.columns - 1
    let spare = room - location(parts).columns - health.last!.columns - gap
    let harm = harms.first { $0.columns <= spare } ?? harms.last
    room -= harm.map { $0.columns + gap } ?? 0
    // The faults give way before the name of the zoom does.
    let isCrowded =
      harm != nil && minLocation / 2 + parts.last!.columns + health.last!.columns > room
    let fitting =
      health.first { location(parts).columns + $0.columns <= room }
      ?? (isCrowded ? "" : health.last!)
    let place = location(parts, within: max(minLocation, room - fitting.columns))
    let x = canvas.phrase(0, 0, time + place + fitting, on: .bar)
    markWayBack(place, of: parts, x: time.columns, &canvas)
    let end = Phrase.longest(harm.map { [$0] } ?? extras, within: canvas.width - x - 1 - gap)
    canvas.phraseRight(canvas.width - 1, 0, end, on: .bar)
  }

  /// Lets a click on a part of the location go back to it, and one on the last part by one step.
  private static func markWayBack(
    _ place: Phrase, of parts: [String], x: Int, _ canvas: inout Canvas
  ) {
    guard parts.count > 1 else { return }
    let shown = place.text.split(separator: separator)
    var x = x
    for (index, part) in shown.enumerated() {
      // Some parts in the middle may be left out.
      let steps = index == 0 ? parts.count - 1 : max(1, shown.count - 1 - index)
      canvas.clickable(Rect(x: x, y: 0, width: part.columns, height: 1), .back(steps: steps))
      x += part.columns + separator.columns
    }
  }

  /// Draws the top row of a page that fills the screen.
  static func draw(for page: any Dialog, _ scene: Scene, _ canvas: inout Canvas) {
    canvas.fill(nil, " ", Style(.soft, on: .bar))
    let parts = scene.location
    let subtitle = Phrase.soft(page.subtitle.isEmpty ? "" : "   " + page.subtitle)
    let least = minLocation + parts[parts.count - 1].columns
    let place = location(parts, within: max(least, canvas.width - 2 - subtitle.columns))
    let end = canvas.phrase(
      1, 0, .longest([place + subtitle, place], within: canvas.width - 1), on: .bar)
    markWayBack(place, of: parts, x: 1, &canvas)
    if end + page.note.columns + 2 < canvas.width {
      canvas.phraseRight(canvas.width - 1, 0, page.note, on: .bar)
    }
  }

  private static func location(_ parts: [String]) -> Phrase {
    parts.dropLast().reduce(Phrase()) { $0 + Phrase($1) + .soft(separator) }
      + .strong(parts.last ?? "")
  }

  /// Shortens the longest name first: `Leaderless, 64 tokens › Quorum` becomes `Leaderless, 6… ›
  /// Quorum`. Once the names are very short, those in the middle are left out.
  static func location(_ parts: [String], within width: Int) -> Phrase {
    var parts = parts
    while location(parts).columns > width {
      let longest = parts.indices.max { parts[$0].columns < parts[$1].columns }!
      if parts[longest].columns <= 10, parts.count > 3 {
        parts[1...2] = ["…"]
      } else if parts[longest].count > 3 {
        parts[longest] = shortened(parts[longest])
      } else {
        break
      }
    }
    return location(parts)
  }

  /// Removes one character, but keeps a number such as `(2)`, which tells two clusters apart.
  private static func shortened(_ name: String) -> String {
    let number = name.last == ")" ? name.lastIndex(of: " ").map { name[$0...] } ?? "" : ""
    let stem = name.dropLast(number.count)
    return stem.count > 2 ? "\(stem.dropLast(2))…\(number)" : String(name.dropLast())
  }

  private static func time(_ scene: Scene, isNarrow: Bool) -> Phrase {
    var clock = NumberFormat.clock(scene.now)
    if isNarrow { clock.removeLast(2) }
    var time: Phrase = scene.state.isPaused ? .key(" ▮▮ paused ") + " " : .bold(" ▶ ", .fresh)
    if let destination = scene.status.destination {
      time = .bold(" ▶▶ to \(NumberFormat.clock(destination)) ", .fresh) + "now "
    }
    time += .strong(clock) + speed(scene) + "  "
    guard let live = scene.status.liveEdge, live > scene.now else { return time }
    return time + .strong("\(NumberFormat.fixed((live - scene.now).seconds, 1))s")
      + .soft(" behind live  ")
  }

  /// The wordings of the live nodes and the faults, the longest first. Each has all of the faults.
  private static func health(_ scene: Scene) -> [Phrase] {
    func joined(_ parts: Phrase...) -> Phrase {
      parts.filter { $0.columns > 0 }.reduce(Phrase()) { $0 + "   " + $1 }
    }
    let (nodes, fault) = (up(scene), faults(scene))
    let briefNodes = up(scene, isBrief: true)
    let otherRun: Phrase = scene.status.hasOtherFork ? .key("v") + .soft(" other run") : ""
    var timeless: Phrase { faults(scene, isBrief: true, hasDuration: false) }
    let isDamaged = nodes.parts.contains { $0.style.role == .failed }
    return [
      joined(nodes, otherRun, fault), joined(nodes, fault), joined(briefNodes, fault),
      joined(isDamaged ? briefNodes : "", fault),
      joined(isDamaged ? briefNodes : "", faults(scene, isBrief: true)),
    ] + (scene.state.isZoomed ? [joined(isDamaged ? briefNodes : "", timeless)] : [])
  }

  /// The wordings of the right end, the longest first.
  private static func extras(_ scene: Scene) -> [Phrase] {
    // Such a lesson is about a tier with traffic of its own, which the clients' rate leaves out.
    if SubjectHosts.isShown(scene.lesson, scene.simulation) { return [""] }
    let unit = scene.sendsOnlyQueries ? "queries" : "req"
    let rate = Phrase.soft(NumberFormat.rate(scene.diagnosis.rate, of: unit))
    let hasPrice = scene.state.focus == .path || scene.simulation.hasWebTier && scene.lesson == nil
    let load =
      hasPrice
      ? rate + .soft("   \(NumberFormat.dollars(scene.simulation.monthlyPrice)) a month") : rate
    guard scene.lesson == nil else { return [load, rate] }
    let open = load + "   " + .key("O") + .soft(" databases")
    let diagram = open + "   " + .key("9") + .soft(" diagram")
    return (scene.state.focus == .path ? [] : [diagram]) + [open, load, rate]
  }

  /// The speed, unless the run keeps up with real time. It stands beside the clock, where it is
  /// never dropped for lack of room.
  private static func speed(_ scene: Scene) -> Phrase {
    let wanted = AppReducer.short(scene.state.speed) + "x"
    guard let reached = scene.status.speedReached, !scene.state.isPaused else {
      return scene.state.speed == 1 ? "" : .soft(" speed ") + .strong(wanted)
    }
    return .soft(" speed ") + .strong(NumberFormat.compact(reached)) + .soft(" of \(wanted)")
  }

  private static func up(_ scene: Scene, isBrief: Bool = false) -> Phrase {
    func words(_ up: Int, of all: Int, _ noun: String) -> String {
      "\(NumberFormat.count(up)) of \(isBrief ? NumberFormat.count(all) : counted(all, noun)) up"
    }
    if DesignPicture.hidesCluster(scene.lesson) { return "designing" }
    if scene.state.focus == .path {
      let machines = scene.diagramOutline.machines
      let up = machines.count { $0.phase == .serving || $0.phase == .draining }
      let text = words(up, of: machines.count, "machine")
      return machines.contains { $0.phase == .down } ? .bold(text, .failed) : Phrase(text)
    }
    let text = words(scene.up, of: scene.present, "node")
    var nodes = scene.up == scene.present ? Phrase(text) : Phrase.bold(text, .failed)
    guard !scene.hidesCause else { return nodes }
    if case let diverged = scene.divergedNodes.count, diverged > 0, !isBrief {
      nodes += .bold(", \(diverged) diverged", .failed)
    }
    // Check the other servers too. A dead server can keep requests from reaching the storage nodes,
    // even if all of those nodes are up.
    let dead = scene.simulation.otherServers.map { scene.simulation.host($0) }
      .filter {
        $0.state == .killed && $0.phase != .restarting
          && ($0.kind != .cache || scene.settings.cache.enabled)
      }
    guard let first = dead.first else { return nodes }
    let kind = dead.allSatisfy { $0.kind == .cache } ? "caches" : "other servers"
    let one = (first.kind == .voter ? "voter " : "") + first.name
    let others = dead.count > 1 ? "\(dead.count) \(kind)" : one
    return nodes + "   " + .bold("\(others) dead", .failed)
  }

  /// Describes the active partition and its duration, or says that it has healed.
  private static func faults(_ scene: Scene, isBrief: Bool = false, hasDuration: Bool = true)
    -> Phrase
  {
    switch scene.situation.status {
    case .partitioned(let shape, let since):
      let count = scene.simulation.activeFaultTimelines.count {
        $0.action.isPartition && scene.simulation.fault(repeatedBy: $0)?.isActive != true
      }
      guard count == 1 else {
        let sides = isBrief ? nil : PartitionShape.sides(of: scene.simulation)
        let isOneWay = scene.disruptions.contains { $0.action == .partition(.oneWay) }
        return .bold("✂ ", .failed)
          + .strong("partitioned " + (count == 2 ? "twice" : "\(count) times"))
          + Phrase(isOneWay ? ", once one way" : "")
          + (sides.map { ": " + $0 } ?? "")
      }
      let seconds = scene.wholeSeconds(since: since)
      // A node that has joined since is on one of the sides too.
      let haveMembersChanged =
        shape == .majorityMinority
        && scene.simulation.pastActions.contains { $0.at >= since && $0.action.changesMembers }
      let label =
        (haveMembersChanged ? PartitionShape.sides(of: scene.simulation) : nil)
        ?? shape.label(scene.simulation)
      // A label such as `one way, blocking n1 → n2` is a remark, which no verb can follow.
      let verb = label.text.contains(",") ? "," : isBrief ? "" : " partitioned"
      return .bold("✂ ", .failed) + label + (hasDuration ? "\(verb) for \(seconds)s" : "")
    case .healing, .healed:
      let names = scene.simulation.shortLocationNames
      guard case .partition(let shape)? = scene.simulation.lastEndedFault?.action,
        shape.separatesLocations(of: scene.simulation)
      else { return "" }
      return .bold(names[0], .location(0)) + .bold(" ━ ", .fresh) + .bold(names[1], .location(1))
        + " healed"
    case .healthy, .faulty: return ""
    }
  }
}

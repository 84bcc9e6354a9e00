import CellUI
import ClusterSim
import Formatting
import ScenarioFiles
import Studies

/// A lesson's picture of the whole system where `LessonMap` has no room: each location's clients and what
/// they get, its nodes, and the link to the next location with its delay or its partition.
enum ClusterPanel: Panel {
  static let id = PanelID.cluster

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    if let board = Whiteboard(scene.lesson) { return board.draw(&canvas) }
    if let draft = DesignPicture(scene) { return draft.draw(scene, &canvas) }
    drawTitle(
      "Cluster", note: .longest(notes(scene.settings, scene), within: canvas.width - 15), scene,
      &canvas)
    if let page = PagePicture(scene), canvas.height > PagePicture.rows {
      return canvas.inside(canvas.bounds.inset(left: 1, top: 1, right: 1)) { page.draw(&$0) }
    }
    let nodes = LessonNodes(scene)
    let (groups, findings) = (nodes.hosts.byLocation(scene), findings(scene))
    // Two rows are always kept for findings, so that the picture stays in place when one appears.
    let boxes = NodeBoxes(
      groups.map(\.count), clientRows: scene.simulation.isQuiet ? 1 : 4,
      in: canvas.bounds.inset(top: 1, bottom: 2))
    boxes.draw(scene, &canvas)
    for (location, (box, cells)) in zip(boxes.frames.boxes, boxes.cells).enumerated() {
      for (host, cell) in zip(groups[location], cells) {
        canvas.inside(cell) { nodes.draw(host, &$0) }
        canvas.clickable(cell, .host(host.id))
      }
      canvas.inside(boxes.clients(location)) { drawClients(scene, location, &$0) }
      boxes.drawStem(location, &canvas)
      if nodes.showsLoad, cells.count == groups[location].count, cells.first?.width ?? 0 >= 17,
        box.width >= 24
      {
        canvas.textRight(box.maxX - 2, box.maxY - 1, " utilization, ops/s ", .soft)
      }
    }
    let first = boxes.frames.boxes[0]
    canvas.lines(first.x, min(first.maxY + 1, canvas.height - findings.count), findings)
  }

  /// Whether each shard is on a single node, which then has nobody to lead.
  static func hasLoneShards(_ scene: Scene) -> Bool {
    scene.leaders.groups > 1 && scene.settings.storage.n == 1
  }

  static func notes(_ settings: Settings, _ scene: Scene) -> [Phrase] {
    let (storage, replication) = (settings.storage, settings.replication)
    var parts = [storage.engine.rawValue]
    if storage.engine == .leaderless {
      let read = storage.readLevel.rawValue
      let write = storage.writeLevel.rawValue
      let levels = read == write ? [read] : ["reads: \(read)", "writes: \(write)"]
      parts = storage.usesNumericQuorum ? ["N=\(storage.n) R=\(storage.r) W=\(storage.w)"] : levels
      if storage.quorum == .sloppy { parts.append("sloppy") }
      if storage.versions == .vector { parts.append("version vectors") }
    } else if hasLoneShards(scene) {
      parts = ["sharded by \(storage.sharding.rawValue)"]
    } else if storage.engine == .primaryReplica {
      parts = [replication.mode.rawValue, "reads: \(replication.reads.rawValue)"]
    }
    if scene.lesson?.step?.control?.path == "storage.timeout" {
      parts.insert("timeout \(storage.timeout)", at: 0)
    }
    return parts.indices.reversed().map { Phrase(parts[...$0].joined(separator: ", ")) }
  }

  private static func drawClients(_ scene: Scene, _ location: Int, _ canvas: inout Canvas) {
    canvas.phrase(0, 0, NodeBoxes.clientsTitle(scene, location, width: canvas.width))
    if let own = scene.experience(in: location) {
      let words =
        own.isHarmed ? HarmText(own, scene).wordings(.brief, .terse) : [LocationHeadings.fresh(own)]
      let end = canvas.phrase(0, 1, .longest(words, within: canvas.width))
      // The bar keeps its place while the figures change.
      let x = max(end + 1, canvas.width / 2)
      if canvas.width - x >= 5 {
        OutcomeBar.fill(own.outcomes, &canvas, x, 1, width: canvas.width - x)
      }
    }
    let reach = reach(scene, location, width: canvas.width)
    guard reach.isEmpty else {
      canvas.lines(0, 2, reach)
      return
    }
    canvas.inside(canvas.bounds.inset(top: 2)) { drawLatencies(scene, location, &$0) }
  }

  /// Draws a row for the reads and one for the writes, with their median latency or else their failures.
  static func drawLatencies(_ scene: Scene, _ location: Int, _ canvas: inout Canvas) {
    guard let phase = scene.simulation.metrics.phases.last else { return }
    // The latencies are those since the last action. Not every action begins a phase.
    let start = scene.lesson?.start
    func median(_ name: String) -> Double? {
      let windows: [MetricWindow] = (start?.now ?? .zero) > phase.from ? [.step, .phase] : [.phase]
      return windows.lazy.compactMap {
        Metric.measured(
          name: name + ".p50", of: .part(scene.simulation.locationNames[location], $0)
        )
        .value(in: scene.simulation, since: start)
      }.first
    }
    func before(_ kind: RequestKind, in place: String) -> Double? {
      start.flatMap {
        Metric.measured(name: kind.plural + ".p50", of: .part(place, .phase)).value(in: $0)
      }
    }
    let names = scene.simulation.locationNames
    let slowest = names.flatMap { name in RequestKind.allCases.compactMap { before($0, in: name) } }
      .max()
    for (row, kind) in RequestKind.allCases.enumerated() {
      let room = canvas.width - canvas.text(0, row, kind.plural, .soft) - 1
      var failure: Phrase?
      if let own = scene.experience(in: location)?[kind], own.isHarmed, let worst = own.largest,
        worst.kind.isOutage
      {
        let wordings = [
          HarmText(own, scene).phrase([worst], .labeled), .bold("✗" + worst.figure, .failed),
        ]
        failure = .longest(wordings, within: room)
      }
      let latency = median(kind.plural).map { milliseconds -> Phrase in
        let text = Phrase(NumberFormat.duration(milliseconds: milliseconds))
        var wordings = [.soft("median ") + text, text]
        // A latency that the step has at least halved is drawn over the one that it began with.
        if let earlier = before(kind, in: names[location]), earlier > max(10, 2 * milliseconds) {
          let label = room > 30 ? "median " : ""
          let width = Double(room - label.count - 15)
          let cells = [milliseconds, earlier].map { max(1, Int($0 / slowest! * width)) }
          let bar =
            .strong(String(repeating: "━", count: cells[0]))
            + .soft(String(repeating: "╌", count: max(0, cells[1] - cells[0])))
          let change = .soft("\(label)\(NumberFormat.duration(milliseconds: earlier)) → ") + text
          wordings.insert(
            bar.leftAligned(max(0, room - kind.plural.count % 2 - change.columns)) + change, at: 0)
        }
        return .longest(wordings, within: room)
      }
      canvas.phraseRight(canvas.width, row, failure ?? latency ?? .soft("-"))
    }
  }

  /// Two rows such as `reaches 1 of 3,` and `needs 2`, if a partition is active and those counts decide.
  static func reach(_ scene: Scene, _ location: Int, width: Int) -> [Phrase] {
    guard scene.situation.isPartitioned,
      let counts = scene.availability(in: location)?.counts, counts.reads == counts.writes
    else { return [] }
    let reached = .soft("reaches ") + .strong("\(counts.reached)") + .soft(" of \(counts.replicas)")
    let mark =
      counts.reached < counts.reads ? Phrase.bold(" ✗", .failed) : Phrase(" ✓", Style(.fresh))
    let needed = .soft("needs ") + .strong("\(counts.reads)") + mark
    let line = reached + .soft(", ") + needed
    return line.columns <= width ? [line] : [reached, needed]
  }

  /// What can't be seen in the outcomes of requests. While a question is open, it could be the answer.
  static func findings(_ scene: Scene) -> [Phrase] {
    guard let lesson = scene.lesson, lesson.stage != .asking else { return [] }
    func value(_ name: String, _ window: MetricWindow) -> Double? {
      lesson.value(.measured(name: name, of: .part(nil, window)), in: scene.simulation)
    }
    var lines: [Phrase] = []
    let asked = (lesson.step ?? lesson.lesson.steps.last)?.metricNames ?? []
    if asked.contains("queries.availability"), let share = scene.unservedQueries {
      lines.append(
        .strong(NumberFormat.percent(share)) + .soft(" of multi-key queries are not served"))
    }
    if asked.contains("queries.groups"), let groups = value("queries.groups", .step) {
      lines.append(.soft("shards per query ") + .strong(NumberFormat.fixed(groups, 1)))
    }
    if let median = value("queries.p50", .step) {
      lines.append(
        .soft("median query latency ") + .strong(NumberFormat.duration(milliseconds: median)))
    }
    if let served = value("cdn.succeeded", .step), served > 0 {
      lines.append(.strong(counted(Int(served), "read")) + .soft(" served by edge servers"))
    }
    if asked.contains("lost_items"), let lost = value("lost_items", .run), lost > 0 {
      lines.append(.bold("✗ \(counted(Int(lost), "acknowledged item")) lost", .failed))
    }
    for (name, title) in [
      ("linearizable", "linearizable"), ("read_your_writes", "read your writes"),
    ]
    where asked.contains(name) {
      guard let holds = value(name, .run) else { continue }
      lines.append(
        .soft(title + ": ") + (holds > 0 ? .strong("✓ so far") : .bold("✗ violated", .stale)))
    }
    return Array(lines.prefix(2))
  }
}

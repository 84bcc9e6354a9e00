import CellUI
import ClusterSim
import Formatting

/// Draws one write of the followed key above its replicas, and a read below them. A band spans the
/// replicas that counted for each. The requests are those of a what-if run, with the settings that the
/// dial previews. Without traffic, or while messages are held, they are the user's own.
struct QuorumPicture: ReplicationPicture {
  private let scene: Scene
  private let study: QuorumStudy.Result?
  private let pair: WriteAndRead?
  /// In an order in which neither band is broken, with those last that the writer can't reach.
  private var nodes: [WriteAndRead.Node] = []

  /// Where the parts lie. A low picture has no stems, and then no arrows.
  private struct Places {
    let left: Int
    let step: Int
    let stem: Int
    let writeY: Int

    var boxWidth: Int { step - (step >= 13 ? 2 : step > 5 ? 1 : 0) }
    var boxY: Int { writeY + 1 + stem }
    var readY: Int { boxY + 3 + stem }
    func x(_ column: Int) -> Int { left + column * step }
  }

  let rows = 12
  private static let resultWidth = 12

  init(_ scene: Scene) {
    self.scene = scene
    let (simulation, key) = (scene.simulation, scene.state.followedKey)
    let isByHand =
      (simulation.isQuiet || simulation.isHoldingMessages) && scene.dial?.previewed == nil
    let own = isByHand ? simulation.lastWriteAndRead(ofKey: key) : nil
    study = scene.quorumStudy.result.flatMap { result in
      let isOfThisCluster = result.pair.nodes.allSatisfy { scene.index(of: $0.id) != nil }
      return own == nil && !scene.hidesFigures && result.key == key && isOfThisCluster
        ? result : nil
    }
    pair = own ?? study?.pair
    guard let pair else { return }
    let overlaps = pair.nodes.contains { $0.write.isInQuorum && $0.read.isInQuorum }
    func place(_ node: WriteAndRead.Node) -> Int {
      switch (node.write.isInQuorum, node.read.isInQuorum) {
      case (true, false): 1
      case (true, true): 2
      case (false, true): 3
      case _ where isCutOff(node.id): 5
      case _ where !overlaps: 2
      default: simulation.host(node.id).location == pair.write.location ? 0 : 4
      }
    }
    nodes = (0...5).flatMap { rank in pair.nodes.filter { place($0) == rank } }
  }

  var settings: Settings { study?.settings ?? scene.settings }

  var sentences: [Phrase] {
    let source: [Phrase] =
      scene.dial?.previewed != nil
      ? [.soft("Preview: ") + .key("Enter") + .soft(" applies it.")]
      : pair == nil ? [] : [.soft(study == nil ? "Your requests." : "In a what-if run.")]
    return QuorumText(scene, pair, settings: settings).sentences + source
  }

  private func isCutOff(_ node: NodeID, from request: OperationTrace? = nil) -> Bool {
    guard let request = request ?? pair?.write, !scene.hidesCause else { return false }
    let origin = request.coordinator ?? scene.simulation.clientHosts[Int(request.location)]
    return !scene.simulation.reachable(origin, node)
  }

  func draw(_ canvas: inout Canvas, step _: Int) -> Int {
    let count = max(1, pair == nil ? scene.replicas.count : nodes.count)
    let least = max(sender(of: pair?.write, "1. ", "writes").columns + 1, 11)
    let left = canvas.width - Self.resultWidth - 13 * count >= least + 6 ? least + 6 : least
    let step = min(canvas.width >= 100 ? 22 : 14, (canvas.width - left - Self.resultWidth) / count)
    let stem = canvas.height >= 10 ? 2 : canvas.height >= 7 ? 1 : 0
    let spare = canvas.width - left - Self.resultWidth - step * count
    let top = min(2, max(0, (canvas.height - 6 - 2 * stem) / 2))
    let places = Places(left: left, step: step, stem: stem, writeY: canvas.height > 16 ? 0 : top)
    let area = canvas.bounds.inset(left: canvas.width >= 100 ? spare / 2 : 0)
    canvas.inside(area) { draw(places, columns: count, &$0) }
    return canvas.height > 16 ? places.readY + 2 : canvas.height
  }

  private func draw(_ places: Places, columns: Int, _ canvas: inout Canvas) {
    let (end, room) = (places.x(columns), places.left - 1)
    let write = sender(of: pair?.write, "1. ", "writes")
    canvas.phrase(0, places.writeY, .longest([write + " new", write], within: room))
    canvas.phrase(0, places.readY, sender(of: pair?.read, "2. ", "reads"))
    let when = study != nil ? "right after" : pair != nil && pair?.read == nil ? "none since" : ""
    canvas.phrase(3, places.readY + 1, .soft(when))
    // A trace records only so many replicas.
    let hasBoxes = places.step >= 5 && scene.replicas.count <= OperationTrace.maxTargets
    let hold = ["the replicas hold", "replicas hold", "replicas"].map(Phrase.soft)
    if hasBoxes { canvas.phrase(0, places.boxY + 1, .longest(hold, within: room)) }
    guard let pair else {
      for (column, node) in scene.replicas.enumerated() where hasBoxes {
        drawBox(node, .soft(scene.hidesFigures ? "?" : ""), column, places, &canvas)
      }
      return
    }
    if hasBoxes { drawNodes(places, &canvas) }
    for request in [pair.write, pair.read].compactMap({ $0 }) {
      let y = request.isRead ? places.readY : places.writeY
      let members = nodes.indices.filter {
        (request.isRead ? nodes[$0].read : nodes[$0].write).isInQuorum
      }
      let first = members.first ?? (request.isRead ? columns - 1 : 0)
      let band = places.x(first)..<places.x(members.last ?? first) + places.boxWidth
      let labels = QuorumText.bandLabels(of: request, replies: hasBoxes ? members.count : .max)
      drawBand(labels, of: request, over: hasBoxes ? band : places.left..<end - 1, y: y, &canvas)
      canvas.phrase(end + 1, y, QuorumText.result(of: request))
    }
    let notes = Phrase.longest(notes, within: canvas.width - 16)
    canvas.phrase(min(end + 1, canvas.width - notes.columns), places.readY + 1, notes)
  }

  private func drawNodes(_ places: Places, _ canvas: inout Canvas) {
    for (column, node) in nodes.enumerated() { draw(node, column, places, &canvas) }
    // Narrow boxes share their label.
    let both = nodes.indices.filter { nodes[$0].isInBoth }
    let label = Phrase(
      places.boxWidth >= 11 || places.boxWidth < 7 ? " in both " : "in both", Style(.fresh))
    let spans = places.boxWidth >= 7 ? both.map { [$0] } : [both]
    for span in spans where !span.isEmpty {
      let middle = places.x(span[0]) + places.x(span[span.count - 1]) + places.boxWidth
      canvas.phrase((middle - label.columns) / 2, places.boxY + 2, label)
    }
    if let cut = nodes.firstIndex(where: { isCutOff($0.id) }),
      nodes[cut...].allSatisfy({ isCutOff($0.id) }), places.step > places.boxWidth
    {
      let x = places.x(cut) - 1
      canvas.vline(x, places.writeY, places.readY - places.writeY + 1, Style(.failed))
      canvas.put(x, places.boxY + 1, "✂", Style(.failed))
    }
  }

  /// Such as `1. west writes`. The only location of a cluster is not named.
  private func sender(of request: OperationTrace?, _ number: String, _ verb: String) -> Phrase {
    let names = scene.simulation.shortLocationNames
    guard let location = request.map({ Int($0.location) }), names.count > 1 else {
      return .soft(number) + .strong("a " + verb.dropLast())
    }
    return .soft(number) + .bold(scene.short(names[location], 8), .location(location))
      + .strong(" " + verb)
  }

  /// What follows the read's result: how rare a stale one is, and whom it repairs.
  private var notes: [Phrase] {
    var notes: [String] = []
    if let study, study.staleTries > 0 {
      let share = scene.dial.flatMap { open in
        zip(
          open.dial.rows, scene.dialStudy.figures(of: open.dial, in: scene.simulation)[open.cursor]
        )
        .first { $0.name == Dial.Row.databaseStaleReads.name && $1.value ?? 0 > 0 }?.1.text
      }
      notes.append(
        "\(study.staleTries) of \(counted(study.tries, "try", "tries"))"
          + (share.map { "; \($0) of all reads" } ?? ""))
    }
    let repaired = nodes.filter(\.isRepaired).map { scene.name($0.id) }
    let repair = repaired.isEmpty ? [] : ["repairs " + repaired.joined(separator: " ")]
    return [(repair + notes).joined(separator: "; "), notes.joined()].map(Phrase.soft)
  }

  private func drawBand(
    _ labels: [String], of request: OperationTrace, over band: Range<Int>, y: Int,
    _ canvas: inout Canvas
  ) {
    guard let label = labels.first(where: { $0.columns <= band.count }) ?? labels.last else {
      return
    }
    let style = Style(.strong, .bold, on: request.hasFailed ? .failedArea : .chip)
    let margin = max(0, band.count - label.columns)
    let text = String(repeating: " ", count: margin / 2) + label
    let x = request.isRead ? min(band.lowerBound, band.upperBound - label.columns) : band.lowerBound
    canvas.text(x, y, text.leftAligned(band.count), style)
  }

  private func draw(
    _ node: WriteAndRead.Node, _ column: Int, _ places: Places, _ canvas: inout Canvas
  ) {
    let host = scene.shown(node.id)
    let isAway = host.state != .up || isCutOff(node.id)
    let behind = isAway && !node.hasWrite ? scene.writesBehind(on: [host])?.first ?? 0 : 0
    let old = (behind > 1 ? ["\(NumberFormat.count(behind)) behind"] : []) + ["old"]
    let value = Phrase.longest(
      node.hasWrite ? [.strong("new")] : old.map { .bold($0, .stale) }, within: places.boxWidth - 2)
    drawBox(node.id, value, isInBoth: node.isInBoth, column, places, &canvas)
    let (x, middle) = (places.x(column), places.x(column) + (places.boxWidth - 1) / 2)
    func label(_ words: [String], y: Int) {
      let text = Phrase.longest(words.map(Phrase.soft), within: places.boxWidth)
      canvas.phrase(x + (places.boxWidth - text.columns) / 2, y, text)
    }
    if let name = node.standsInFor.map(scene.name) {
      label([" for \(name) ", "for " + name], y: places.boxY + 2)
    }
    guard places.stem > 0, let pair else { return }

    func arrow(_ head: String, _ words: String, _ style: Style, isDotted: Bool = false, y: Int) {
      canvas.vline(middle, y, places.stem - 1, style, isDotted ? "┊" : "│")
      // The words may reach over the next box, but not over a partition.
      let isAtCut = nodes.dropFirst(column + 1).first.map { isCutOff($0.id) != isAway } ?? false
      let fits =
        middle + 2 + words.columns < x + places.step + (isAtCut ? 0 : (places.step - 3) / 2)
      canvas.text(middle, y + places.stem - 1, head + (fits ? " " + words : ""), style)
    }
    func silence(_ request: OperationTrace) -> [String] {
      host.state != .up
        ? ["down"] : isCutOff(node.id, from: request) ? ["unreachable", "✗"] : ["no reply", "…"]
    }
    // A wide picture says how long each acknowledgment took.
    if places.step >= 18, places.stem > 1, [.counted, .late].contains(node.write),
      let reply = pair.write.targets.first(where: { $0.node == node.id })
    {
      let delay = SimDuration(nanoseconds: reply.repliedAt - pair.write.coordinatedAt)
      canvas.text(middle + 2, places.writeY + 1, NumberFormat.duration(delay), .soft)
    }
    switch node.write {
    case .counted: arrow("▼", "", .text, y: places.writeY + 1)
    case .late: arrow("▽", "later", .soft, isDotted: true, y: places.writeY + 1)
    case .silent: label(silence(pair.write), y: places.boxY - 1)
    case .usable, .notAsked: if isAway { label(silence(pair.write), y: places.boxY - 1) }
    }
    if node.read == .counted {
      let style = node.hasWrite ? Style.text : Style(.stale)
      arrow("▼", node.hasWrite ? "new" : "old", style, y: places.boxY + 3)
    } else if let read = pair.read, node.read == .silent, read.outcome != .ok {
      label(silence(read), y: places.boxY + 3)
    } else if node.read == .usable {
      label(["not asked"], y: places.boxY + 3)
    }
  }

  private func drawBox(
    _ node: NodeID, _ value: Phrase, isInBoth: Bool = false, _ column: Int,
    _ places: Places, _ canvas: inout Canvas
  ) {
    let frame = Rect(x: places.x(column), y: places.boxY, width: places.boxWidth, height: 3)
    let (host, names) = (scene.shown(node), scene.simulation.shortLocationNames)
    let mark: Phrase = node == scene.selectedHost?.id && scene.state.isZoomed ? .strong("▸") : ""
    let name = mark + scene.coloredName(node, width: frame.width - 2 - mark.columns)
    let location = Phrase(" " + names[host.location], Style(.location(host.location)))
    let edge: Role = isInBoth ? .fresh : host.state == .up ? .location(host.location) : .failed
    canvas.inside(frame) { box in
      box.frame(Style(edge))
      let titles = (names.count > 1 ? [name + location] : []) + [name]
      for (y, wordings) in [titles, [value]].enumerated() {
        let padded = wordings.flatMap { [" " + $0 + " ", $0] }
        let text = Phrase.longest(padded, within: box.width - 2)
        box.phrase((box.width - text.columns) / 2, y, text)
      }
    }
    canvas.clickable(frame, .host(node))
  }
}

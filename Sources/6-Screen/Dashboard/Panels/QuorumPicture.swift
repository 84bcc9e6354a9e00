import CellUI
import ClusterSim
import Dials
import Formatting

/// Draws one write of the followed key above its replicas, and a read below them. A band spans the
/// replicas that counted for each, and a thin line is any other message. The requests are those of a
/// what-if run, with the settings that the dial previews. Without traffic, or while messages are held,
/// they are the user's own.
struct QuorumPicture: ReplicationPicture {
  private let scene: Scene
  private let study: QuorumStudy.Result?
  let pair: WriteAndRead?
  /// From left to right.
  private let hosts: [HostView]
  /// Whatever happened after this time in the what-if run is not drawn yet.
  private var playedUntil = Int64.max

  let rows = 12

  /// - Parameter progress: How far the messages have played, or nil to draw their end.
  init(_ scene: Scene, progress: Double? = nil) {
    self.scene = scene
    let (simulation, key) = (scene.simulation, scene.state.followedKey)
    let isByHand =
      (simulation.isQuiet || simulation.isHoldingMessages) && scene.dial?.previewed == nil
    let own = isByHand ? simulation.lastWriteAndRead(ofKey: key) : nil
    study = scene.zooms.quorum.result.flatMap { result in
      let isOfThisCluster = [result.usual, result.telling].allSatisfy {
        $0.nodes.allSatisfy { scene.index(of: $0.id) != nil }
      }
      return own == nil && !scene.hidesFigures && result.key == key && isOfThisCluster
        ? result : nil
    }
    let pair = own ?? (scene.isInSpotlight(.quorum) ? study?.telling : study?.usual)
    self.pair = pair
    hosts =
      pair?.nodesByLocation(in: simulation).map { scene.shown($0.id) }
      ?? scene.replicas.map(scene.shown).sorted { ($0.location, $0.id) < ($1.location, $1.id) }
    if let progress, own == nil, let pair { playedUntil = pair.moment(at: progress) }
  }

  // MARK: Words

  private var settings: Settings { study?.settings ?? scene.settings }
  var text: QuorumText { QuorumText(scene, pair, settings: settings) }

  /// Whether the requests are not the user's own.
  var isTest: Bool { pair == nil || study != nil }

  /// The sizes of the quorums, in wordings from long to short.
  var titleNotes: [Phrase] {
    let sizes = Phrase.strong(
      PromiseText.sizes(scene.simulation.promises(with: settings), settings))
    let isZoomed = scene.isInSpotlight(.quorum)
    let ways =
      isZoomed && isTest && settings.cache.enabled ? ["bypasses the cache", "past the cache"] : []
    return ways.map { .soft($0 + "  ") + sizes } + [sizes]
  }

  var sentences: [Phrase] {
    let source: [Phrase] =
      scene.dial?.previewed != nil
      ? [.soft("Preview: ") + .key("Enter") + .soft(" applies it.")]
      : pair == nil ? [] : [.soft(study == nil ? "Your requests." : "In a what-if run.")]
    return text.sentences + source
  }

  /// Such as `6 of 8 tries`, if they didn't all end alike.
  var tries: String? {
    guard let study, let pair, case let alike = study.count(like: pair), alike < study.tries.count
    else { return nil }
    return "\(alike) of \(study.tries.count) tries"
  }

  private func node(_ host: HostView) -> WriteAndRead.Node? {
    pair?.nodes.first { $0.id == host.id }
  }

  private func isCutOff(_ node: NodeID, from request: OperationTrace) -> Bool {
    let origin = request.coordinator ?? scene.simulation.clientHosts[Int(request.location)]
    return !scene.simulation.reachable(origin, node)
  }

  private func hasEnded(_ request: OperationTrace) -> Bool { request.ended <= playedUntil }

  // MARK: In frames

  private func places(in frames: Frames, rows: Rect) -> QuorumPlaces? {
    // A trace records only so many replicas.
    guard scene.replicas.count <= OperationTrace.maxTargets else { return nil }
    let counts = frames.boxes.indices.map { location in
      let own = hosts.filter { $0.location == location }
      let standIns = own.count { node($0)?.standsInFor != nil }
      return (replicas: own.count - standIns, standIns: standIns)
    }
    return QuorumPlaces(counts, frames, rows: rows)
  }

  func fits(_ frames: Frames) -> Bool { places(in: frames, rows: .zero) != nil }

  func draw(in frames: Frames, rows: Rect, _ canvas: inout Canvas) {
    guard let places = places(in: frames, rows: rows) else { return }
    drawExchange(places, &canvas)
    for request in pair?.requests ?? [] where request.invoked <= playedUntil {
      let location = Int(request.location)
      let does: Phrase =
        request.isRead ? .soft("2. ") + .strong("reads") : .soft("1. ") + .strong("writes") + " new"
      let result = QuorumText.result(of: request)
      let delayed = QuorumText.delay(of: request).map { [result + .soft(" " + $0)] } ?? []
      let results = hasEnded(request) ? delayed + [result] : []
      let wordings = results.map { does + "  " + $0 } + [does]
      let y = request.isRead ? places.readY + 1 : places.writeY - 1
      let width = max(27, Phrase.longest(wordings, within: frames.width - 2).columns + 4) | 1
      let x = frames.middle(location) - width / 2
      guard places.clientRows > 1 else {
        canvas.inside(Rect(x: x, y: y, width: width, height: 1)) { $0.centered(0, wordings) }
        continue
      }
      let rows = places.clientRows
      canvas.inside(Rect(x: x, y: request.isRead ? y : y + 1 - rows, width: width, height: rows)) {
        box in
        let edge = Style(.location(location))
        box.frame(edge)
        box.phrase(1, 0, Phrase(" client ", edge.with(.bold)))
        box.put(width / 2, request.isRead ? 0 : rows - 1, request.isRead ? "┴" : "┬", edge)
        box.centered(1, rows > 3 ? [does] : wordings)
        if rows > 3 { box.centered(2, results) }
      }
    }
  }

  // MARK: In the zoom

  func draw(_ canvas: inout Canvas, step _: Int) -> Int {
    let (inside, count) = (canvas.bounds.inset(x: 0, y: 1), scene.simulation.locationNames.count)
    guard inside.height >= QuorumPlaces.rowsInFrames[1],
      let frames = Frames(count: count, in: canvas.bounds), fits(frames)
    else {
      drawWithoutFrames(&canvas)
      return canvas.height
    }
    frames.draw(scene, linkY: 1, &canvas)
    draw(in: frames, rows: inside, &canvas)
    guard let pair else { return canvas.height }
    let box = frames.boxes[Int((pair.read ?? pair.write).location)]
    let notes = pair.read == nil ? [.soft("no read since")] : notes(delay: nil)
    let note = Phrase.longest(notes.map { " " + $0 + " " }, within: frames.width)
    canvas.phraseRight(box.maxX - 2, box.maxY - 1, note)
    return canvas.height
  }

  private func drawWithoutFrames(_ canvas: inout Canvas) {
    let write = sender(of: pair?.write, "1. ", "writes")
    let places = QuorumPlaces(
      max(1, hosts.count), label: max(write.columns + 1, 11), in: canvas.bounds.size)
    let (room, end) = (places.boxes[0].x - 1, places.boxes.last!.maxX + 1)
    canvas.phrase(0, places.writeY, .longest([write + " new", write], within: room))
    canvas.phrase(0, places.readY, sender(of: pair?.read, "2. ", "reads"))
    let when = study != nil ? "right after" : pair != nil && pair?.read == nil ? "none since" : ""
    canvas.phrase(3, places.readY + 1, .soft(when))
    if places.boxes[0].width >= 5, scene.replicas.count <= OperationTrace.maxTargets {
      let hold = ["the replicas hold", "replicas hold", "replicas"].map(Phrase.soft)
      canvas.phrase(0, places.boxY + 1, .longest(hold, within: room))
      for x in hosts.indices.dropLast().compactMap({ cut(from: $0, to: $0 + 1, places) }) {
        canvas.vline(x, places.writeY, places.readY - places.writeY + 1, Style(.failed))
        canvas.put(x, places.boxY + 1, "✂", Style(.failed))
      }
      drawExchange(places, &canvas)
    } else {
      // A trace lacks some of so many replicas' replies, so no band can span those that counted.
      for (host, box) in zip(hosts, places.boxes) where box.width >= 4 {
        canvas.inside(box) { drawBox(host, namesLocation: true, &$0) }
      }
      for request in pair?.requests ?? [] {
        let label = text.bandLabels(of: request, replies: .max).first ?? ""
        canvas.text(room + 1, places.y(of: request), label, .strong)
      }
    }
    for request in pair?.requests ?? [] {
      canvas.phrase(end + 1, places.y(of: request), QuorumText.result(of: request))
    }
    let notes = Phrase.longest(
      notes(delay: pair?.read.flatMap(QuorumText.delay)), within: canvas.width - 16)
    canvas.phrase(min(end + 1, canvas.width - notes.columns), places.readY + 1, notes)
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

  /// What follows the read's result, from long to short: whom it repairs, and how rare it is.
  private func notes(delay: String?) -> [Phrase] {
    let repaired = hosts.filter { node($0)?.isRepaired == true }.map(\.name)
    let repair = repaired.isEmpty ? nil : "repairs " + repaired.joined(separator: " ")
    return [[delay, repair, tries], [delay, tries]].map { $0.compactMap { $0 } }
      .filter { !$0.isEmpty }.map { .soft($0.joined(separator: "; ")) }
  }

  /// The column of the partition between two boxes, in a picture without frames.
  private func cut(from start: Int, to end: Int, _ places: QuorumPlaces) -> Int? {
    let gaps = (min(start, end)..<max(start, end)).filter {
      scene.links.hasWall(between: hosts[$0].location, and: hosts[$0 + 1].location)
        && places.boxes[$0].maxX < places.boxes[$0 + 1].x
    }
    return (start < end ? gaps.first : gaps.last).map { places.boxes[$0 + 1].x - 1 }
  }

  // MARK: The replicas and the messages

  private func drawExchange(_ places: QuorumPlaces, _ canvas: inout Canvas) {
    for (host, box) in zip(hosts, places.boxes) {
      canvas.inside(box) { drawBox(host, namesLocation: places.frames == nil, &$0) }
      canvas.clickable(box, .host(host.id))
    }
    for request in pair?.requests ?? []
    where max(request.invoked, request.coordinatedAt) <= playedUntil {
      drawMessages(of: request, places, &canvas)
    }
    // Narrow boxes share their label.
    let both = zip(hosts, places.boxes).filter { isInBoth($0.0) && $0.1.width < 7 }.map(\.1)
    guard let first = both.first, let last = both.last else { return }
    canvas.text((first.x + last.maxX - 9) / 2, places.boxY + 2, " in both ", Style(.fresh))
  }

  private func isInBoth(_ host: HostView) -> Bool {
    node(host)?.isInBoth == true && pair?.read.map(hasEnded) == true
  }

  private func drawBox(_ host: HostView, namesLocation: Bool, _ canvas: inout Canvas) {
    let names = scene.simulation.shortLocationNames
    let isSelected = host.id == scene.selectedHost?.id && scene.state.isZoomed
    let name =
      .strong(isSelected ? "▸" : "")
      + scene.coloredName(host.id, width: canvas.width - (isSelected ? 3 : 2))
    let location = Phrase(" " + names[host.location], Style(.location(host.location)))
    let titles = (namesLocation && names.count > 1 ? [name + location] : []) + [name]
    let standIn = node(host)?.standsInFor.map { Phrase.soft("for " + scene.name($0)) }
    let both = isInBoth(host) ? Phrase("in both", Style(.fresh)) : nil
    canvas.frame(
      Style(both != nil ? .fresh : host.state == .up ? .location(host.location) : .failed))
    for (y, wordings) in [titles, value(of: host)].enumerated() {
      canvas.centered(y, wordings.flatMap { [" " + $0 + " ", $0] })
    }
    // A stand-in's green border already says that it is in both.
    guard let label = standIn ?? both else { return }
    canvas.inside(canvas.bounds.inset(x: canvas.width < 9 ? -1 : 0, y: 0)) {
      $0.centered(2, [" " + label + " ", label])
    }
  }

  /// What a replica answered with, or else held when the read began. From long to short.
  private func value(of host: HostView) -> [Phrase] {
    guard let pair, let node = node(host) else { return scene.hidesFigures ? [.soft("?")] : [] }
    let reply = pair.write.targets.first { $0.node == host.id }?.repliedAt ?? 0
    guard hasEnded(pair.write) || (1...max(1, playedUntil)).contains(reply) else {
      return [.soft("old")]
    }
    guard !node.hasWrite else { return [.strong("new")] }
    let isAway = host.state != .up || isCutOff(host.id, from: pair.write)
    let behind = isAway ? scene.writesBehind(on: [host])?.first ?? 0 : 0
    return ((behind > 1 ? ["\(NumberFormat.count(behind)) behind"] : []) + ["old"]).map {
      .bold($0, .stale)
    }
  }

  /// Draws a line to each node that the request was sent to, and over those lines the band.
  private func drawMessages(
    of request: OperationTrace, _ places: QuorumPlaces, _ canvas: inout Canvas
  ) {
    let parts = hosts.map { node($0)?.part(in: request) ?? .notAsked }
    let (y, toward, location) = (
      places.y(of: request), request.isRead ? -1 : 1, Int(request.location)
    )
    let members = parts.indices.filter { parts[$0].isInQuorum }
    // Without frames, a request begins at a replica on its own side.
    let home = members.first ?? hosts.firstIndex { $0.location >= location } ?? hosts.count - 1
    let origin = places.frames?.middle(location) ?? places.boxes[home].middle
    let start = [Point(origin, places.frames == nil ? y : y - toward), Point(origin, y)]
    let repliers = parts.indices.filter { [.counted, .late].contains(parts[$0]) }
      .map { places.boxes[$0].middle }
    var (lines, stopped) = (JoinedLines(), Set<Int>())
    for (index, box) in places.boxes.enumerated() {
      let cut =
        places.frames.map {
          scene.links.firstPartition(from: location, to: hosts[index].location).map($0.line)
        }
        ?? cut(from: home, to: index, places)
      let end = cut.flatMap { cut in
        isCutOff(hosts[index].id, from: request)
          && repliers.allSatisfy { ($0 < cut) == (origin < cut) } ? cut : nil
      }
      if parts[index] == .notAsked {
        // No message is sent to a replica that gossip has given up on. A local read has no use for it anyway.
        guard let end, !request.isRead || !settings.storage.readLevel.isLocationAware else {
          continue
        }
        canvas.hline(min(origin, end), y, abs(end - origin), .soft, "╌")
        canvas.put(end, y, "✂", Style(.failed, .bold))
      } else if parts[index] == .silent, let end {
        lines.add(start + [Point(end, y)], .soft)
        lines.end(at: Point(end, y), "✗", Style(.failed, .bold))
        stopped.insert(index)
      } else {
        let length = parts[index] == .usable ? 0 : places.stem
        lines.add(start + [Point(box.middle, y), Point(box.middle, y + toward * length)], .soft)
      }
    }
    lines.draw(&canvas)
    for index in hosts.indices where places.stem > 0 && !stopped.contains(index) {
      drawStem(index, parts[index], of: request, places, &canvas)
    }
    guard hasEnded(request) else {
      if request.coordinatedAt == playedUntil { canvas.put(origin, y, "●", .strong) }
      return
    }
    // The band is broken at each replica that didn't count, and its widest piece has the words.
    var pieces: [Range<Int>] = []
    for index in members {
      let from =
        members.contains(index - 1) ? pieces.removeLast().lowerBound : places.boxes[index].x
      pieces.append(from..<places.boxes[index].maxX)
    }
    let labels = text.bandLabels(of: request, replies: members.count)
    let widest = pieces.max { $0.count < $1.count } ?? origin - 4..<origin + 5
    for piece in pieces where piece != widest {
      drawBand(["counts too", "too"], of: request, over: piece, places, &canvas)
    }
    drawBand(labels, of: request, over: widest, places, &canvas)
  }

  /// Draws what a node did for a request, between its box and the request's row.
  private func drawStem(
    _ index: Int, _ part: WriteAndRead.Part, of request: OperationTrace, _ places: QuorumPlaces,
    _ canvas: inout Canvas
  ) {
    let (host, box) = (hosts[index], places.boxes[index])
    let top = request.isRead ? box.maxY : places.writeY + 1
    let reply = request.targets.first { $0.node == host.id }?.repliedAt ?? 0
    guard reply <= playedUntil, reply > 0 || hasEnded(request) else { return }
    func label(_ words: [String]) {
      let row = Rect(
        x: box.x - 1, y: request.isRead ? top : box.y - 1, width: box.width + 2, height: 1)
      canvas.inside(row) { $0.centered(0, words.map(Phrase.soft)) }
    }
    func arrow(_ head: String, _ words: String, _ style: Style, stroke: Unicode.Scalar = "│") {
      canvas.vline(box.middle, top, places.stem - 1, style, stroke)
      let fits = box.middle + 2 + words.columns <= box.maxX + 1
      let text = (reply == playedUntil ? "●" : head) + (fits && !words.isEmpty ? " " + words : "")
      canvas.text(box.middle, top + places.stem - 1, text, style)
      // A wide picture says how long each acknowledgment took.
      guard box.width >= 15, places.stem > 1, !request.isRead, scene.isInSpotlight(.quorum) else {
        return
      }
      let delay = SimDuration(nanoseconds: reply - request.coordinatedAt)
      canvas.text(box.middle + 2, top, NumberFormat.duration(delay), .soft)
    }
    let isAway = host.state != .up || isCutOff(host.id, from: request)
    let silence = host.state != .up ? ["down"] : isAway ? ["unreachable", "✂"] : ["no reply", "…"]
    switch part {
    case .counted where request.isRead:
      let isNew = node(host)?.hasWrite == true
      arrow("▼", isNew ? "new" : "old", isNew ? .text : Style(.stale))
    case .counted: arrow("▼", "", .text)
    case .late: arrow("▽", "later", .soft, stroke: "┊")
    case .silent: label(silence)
    case .usable: label(["reachable"])
    case .notAsked:
      // The line of a partition needs no word.
      let isBeyondLine =
        host.state == .up && scene.links.hasWall(between: Int(request.location), and: host.location)
      if isAway, !request.isRead, !isBeyondLine { label(silence) }
    }
  }

  private func drawBand(
    _ labels: [String], of request: OperationTrace, over band: Range<Int>, _ places: QuorumPlaces,
    _ canvas: inout Canvas
  ) {
    guard let label = labels.first(where: { $0.columns <= band.count }) ?? labels.last else {
      return
    }
    let style = Style(.strong, .bold, on: request.hasFailed ? .failedArea : .chip)
    let margin = (band.count - label.columns) / 2
    let text = String(repeating: " ", count: max(0, margin)) + label
    canvas.text(
      band.lowerBound + min(0, margin), places.y(of: request), text.leftAligned(band.count), style)
  }
}

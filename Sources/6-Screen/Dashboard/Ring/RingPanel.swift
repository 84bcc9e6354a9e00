import CellUI
import ClusterSim
import Dials
import Formatting
import Plots

/// Shows which node owns which keys. It draws a ring of tokens or shards, a grid of keys if the
/// placement scheme has no ring, and the primary with its replicas if there is only one shard.
enum RingPanel: Panel {
  static let id = PanelID.ring

  static func detail(_ scene: Scene) -> Overlay { .details(.key(scene.state.followedKey)) }

  static func dials(_ simulation: Simulation) -> [Dial] { RingDials.all(simulation) }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    let marks = RingMarks(scene)
    let size = canvas.bounds.size
    let previewed = scene.ringPreview == nil ? nil : scene.previewedSettings.ring.scheme
    let title = title(scene.simulation, previewed ?? scene.simulation.placement.scheme)
    let notes = notes(scene, marks)
    drawTitle(
      title, note: .longest(notes.map(Phrase.soft), within: size.width - title.columns - 10), scene,
      &canvas)
    guard scene.isInSpotlight(id), RingZoom.fits(size) else {
      return canvas.inside(canvas.bounds.inset(top: 1)) { drawSmall(scene, marks, &$0) }
    }
    let caption = RingCaption(scene, marks)
    ZoomFrame.draw(scene, sentences: caption.sentences, &canvas) { picture in
      let (area, side) = picture.bounds.splitRight(RingZoom.width(in: size))
      guard !marks.model.isOneShard else {
        picture.inside(area) { ReplicaTree(scene, marks, $0.glyphs).draw(&$0) }
        let keys = KeysInUse(scene, marks)
        let rows = min(side.height, 1 + (keys?.keys.count ?? 5 * scene.present))
        return picture.inside(side.centered(width: side.width, height: rows)) {
          if let keys { keys.drawSection(&$0) } else { ReplicaLoad.draw(scene, &$0) }
        }
      }
      var hasBands = false
      if marks.model.target.form == .keys {
        picture.inside(area.inset(left: 1, right: 1)) { KeyGrid(marks, $0.bounds.size).draw(&$0) }
      } else if let figure = RingFigure(
        scene, marks, area.size, bands: RingFigure.bands(scene, marks), hasKeyLegend: true,
        textWidth: caption.width)
      {
        hasBands = figure.showsSides
        picture.inside(area) { part in
          figure.draw(&part)
          drawMiddle(middle(caption, [], width: figure.freeColumns), in: figure, &part)
        }
      }
      picture.inside(side) { RingZoom(scene, marks).draw(hasBands: hasBands, &$0) }
    }
  }

  /// Draws the picture. As far as the ring can spare the rows, a sentence stands above it, and the
  /// followed key's walk or else its replicas below.
  private static func drawSmall(_ scene: Scene, _ marks: RingMarks, _ canvas: inout Canvas) {
    guard !marks.model.isOneShard else {
      return ReplicaTree(scene, marks, canvas.glyphs).draw(&canvas)
    }
    let (isGrid, width) = (marks.model.target.form == .keys, canvas.width - 1)
    let spare = canvas.height - RingFigure.rows(forWidth: canvas.width)
    let hasHeadline = !isGrid && (spare >= 3 || canvas.height >= 21)
    let keys = canvas.height >= 12 && !RingCaption.showsSides(scene) ? KeysInUse(scene, marks) : nil
    let hasWalk =
      keys == nil && (spare >= KeyWalk.rows || canvas.height >= 28)
      && KeyWalk.fits(scene, marks, width: width - 1)
    let hasKeyRow = isGrid || hasHeadline || canvas.height >= 16 || keys != nil
    let keyRows =
      keys.map { min($0.keys.count, canvas.height / 4) }
      ?? (hasWalk ? KeyWalk.rows : hasKeyRow ? 1 : 0)
    let (area, below) = canvas.bounds.inset(top: hasHeadline ? 1 : 0).splitBottom(keyRows)
    let isGray =
      !isGrid && RingFigure(scene, marks, area.size, hasKeyLegend: false)?.isGray == true
    let caption = RingCaption(
      scene, marks, markingWith: canvas.glyphs, isGray: isGray, hasHeadline: hasHeadline)
    var named = marks
    named.mayLightSelection = caption.subject == .selectedNode
    let namesKey = caption.subject == .followedKey
    let figure =
      isGrid
      ? nil
      : RingFigure(
        scene, named, area.size, marking: caption.marking, hasKeyLegend: hasKeyRow || namesKey,
        textWidth: caption.width)
    if hasHeadline {
      canvas.phrase(1, 0, .longest(caption.headlines(scene, marks), within: width))
    }
    if let figure {
      canvas.inside(area) { part in
        figure.draw(&part)
        let addsKey = !hasKeyRow && !namesKey && caption.marking == nil
        let key = addsKey ? [.strong(scene.followedLabel), replicas(scene, marks)] : []
        drawMiddle(middle(caption, key, width: figure.freeColumns), in: figure, &part)
      }
    } else {
      canvas.inside(area.inset(left: 1).splitTop(isGrid ? 2 : area.height).top) {
        drawWrapped(RingCaption(scene, marks), &$0)
      }
      if isGrid {
        canvas.inside(area.inset(left: 1, top: 2, right: 1)) {
          KeyGrid(marks, $0.bounds.size).draw(&$0)
        }
      }
    }
    if let keys {
      canvas.inside(below.inset(left: 1)) { keys.draw(&$0) }
    } else if hasWalk {
      canvas.inside(below.inset(left: 1, right: 1)) { KeyWalk.draw(scene, marks, &$0) }
    } else if hasKeyRow, figure == nil || !(hasHeadline && namesKey) {
      canvas.phrase(1, below.y, keyRow(scene, marks, width: width))
    }
  }

  /// Returns several wordings of the note beside the title, longest first.
  private static func notes(_ scene: Scene, _ marks: RingMarks) -> [String] {
    guard !marks.model.isOneShard else {
      let isPrimary = scene.settings.storage.engine == .primaryReplica
      if scene.simulation.replicaGroups.joined().contains(where: \.hasFallenBack) {
        return ["semi-sync, now async", "now async"]
      }
      let mode = isPrimary ? scene.settings.replication.mode.rawValue : "1 shard"
      return isPrimary ? ["1 shard, " + mode, mode] : [mode]
    }
    guard marks.model.target.form != .shards else {
      let shards = counted(marks.model.arcs.count, scene.settings.shardWord)
      let note = "\(shards) by \(scene.settings.storage.sharding.rawValue)"
      return [note + (marks.hasLeaders ? ", ★ \(scene.leaders.word)" : ""), note, shards]
    }
    let ring = scene.ringPreview == nil ? nil : scene.previewedSettings.ring
    switch ring?.scheme ?? scene.simulation.placement.scheme {
    case .ring where scene.simulation.hasGivenRing:
      let tokens = counted(marks.model.target.ranges.count, "token")
      let range = RingPositions(scene, marks).map { " on the positions 0 to \($0.size - 1)" }
      return ["consistent hashing, \(tokens)\(range ?? ", as given")", tokens]
    case .ring:
      let count = (ring ?? scene.settings.ring).vnodes
      let tokens = counted(count, "token")
      return [
        "consistent hashing, \(tokens) (\(plural(count, "virtual node"))) per node",
        "\(tokens) per node", counted(marks.model.target.ranges.count, "token"),
      ]
    case .ketama: return ["ketama, \(counted(marks.model.target.ranges.count, "point"))", "ketama"]
    case .range: return ["sorted keys, each labeled with its owner", "sorted keys"]
    case .modulo, .jump, .rendezvous, .maglev:
      return ["one tile per key, labeled with its owner", "key → owner"]
    }
  }

  static func title(_ simulation: Simulation, _ scheme: PlacementScheme) -> String {
    if case let shards = simulation.shardCounts.values.reduce(0, +), shards > 0 {
      return shards == 1 ? "Replication" : simulation.settings.shardWord.capitalizedFirst + "s"
    }
    return switch scheme {
    case .ring, .ketama: "Hash ring"
    case .modulo: "Hash mod N"
    case .range: "Key ranges"
    case .jump: "Jump hash"
    case .rendezvous: "Rendezvous hash"
    case .maglev: "Maglev hash"
    }
  }

  /// The lines for the middle of the ring: the caption and, if there is room, the followed key.
  private static func middle(_ caption: RingCaption, _ key: [Phrase], width: Int) -> [Phrase] {
    // The caption is drawn inside the circle. Limit its height, because the circle is too narrow
    // for text near the top and bottom.
    let rows = max(4, width / 3)
    let fitting = caption.traits.first { lines in
      lines.count <= rows && lines.allSatisfy { $0.columns <= width }
    }
    if let fitting { return fitting }
    let wrapped = caption.lines.flatMap { line -> [Phrase] in
      guard line.parts.count == 1, line.columns > width + 2 else { return [line] }
      return TextWrap.lines(line.text, width: width).map { Phrase($0, line.parts[0].style) }
    }
    var lines = wrapped.count <= rows ? wrapped : Array(caption.lines.prefix(rows))
    if let progress = caption.progress {
      lines.append(progressBar(progress, width: min(20, width - 5)))
    }
    if lines.count <= 2, lines.count + key.count <= rows, key.allSatisfy({ $0.columns < width }) {
      lines += key
    }
    return lines
  }

  private static func drawMiddle(_ lines: [Phrase], in figure: RingFigure, _ canvas: inout Canvas) {
    let top = (canvas.height - lines.count) / 2
    // On the smallest rings, it is better to cover some dots than to cut a word.
    let limit = max(16, figure.freeColumns + 2)
    let marks = figure.keyMarks.map(\.cell)
    for (row, line) in lines.enumerated() {
      let columns = min(limit, line.columns)
      let centered = (canvas.width - columns + 1) / 2
      // The key's diamond and arrowhead must not read as a part of the caption.
      let x =
        [centered, centered + 1, centered - 1].first { x in
          !marks.contains { $0.y == top + row && (x - 1...x + columns).contains($0.x) }
        } ?? centered
      canvas.phrase(x, top + row, line, end: x + limit)
    }
  }

  /// Draws the caption in as few rows as possible, by putting several of its lines on the same row
  /// where they fit.
  private static func drawWrapped(_ caption: RingCaption, _ canvas: inout Canvas) {
    var (x, y) = (0, 0)
    var lines = caption.lines
    let heading = lines.firstIndex { $0.text.hasSuffix(":") }
    if lines.count > 2, heading == nil { lines[0] += .soft(":") }
    lines += caption.progress.map { [progressBar($0, width: 12)] } ?? []
    for (index, line) in lines.enumerated() {
      if x > 0, index - 1 == heading || x + line.columns > canvas.width { (x, y) = (0, y + 1) }
      x = canvas.phrase(x, y, line) + 1
    }
  }

  /// A bar with its percentage, such as `━━━━─── 64%`.
  static func progressBar(_ share: Double, width: Int) -> Phrase {
    let cells = max(0, width - 5)
    let filled = Int(share * Double(cells))
    return .strong(String(repeating: "━", count: filled))
      + .soft(String(repeating: "─", count: cells - filled))
      + Phrase("\(Int(share * 100))%".rightAligned(5))
  }

  /// Lists the replicas of a key, by default the followed one, with a star before the leader.
  static func replicas(_ scene: Scene, _ marks: RingMarks, of key: String? = nil) -> Phrase {
    replicaLabels(scene, marks, of: key).joined(" ")
  }

  static func replicaLabels(_ scene: Scene, _ marks: RingMarks, of key: String? = nil) -> [Phrase] {
    let key = key ?? scene.state.followedKey
    let leader = scene.leaders.leader(ofKey: key, scene.simulation)
    let (simulation, space) = (scene.simulation, marks.model.current)
    let replicas =
      if let position = simulation.position(ofKey: key, in: space) {
        space.form == .ring
          ? marks.model.walk(from: position).filter { $0.rank != nil }.map(\.node)
          : space.ranges[space.index(at: position)].replicas
      } else if scene.ringPreview == nil {
        simulation.replicas(ofKey: key)
      } else {
        scene.pictures.ringModel.value(for: [
          key, scene.previewedSettings, simulation.targetPlacement,
        ]) {
          simulation.replicas(ofKey: key, with: scene.previewedSettings)
        }
      }
    return replicas.map { .strong($0 == leader ? "★" : "") + marks.label($0) }
  }

  /// Returns the line below the picture, which lists the replicas of the followed key. It explains
  /// the diamond inside the ring.
  private static func keyRow(_ scene: Scene, _ marks: RingMarks, width: Int) -> Phrase {
    let form = marks.model.current.form
    let key = Phrase.strong(scene.followedLabel)
    let verb = form == .ring ? " maps clockwise to " : " is stored on "
    let replicas = replicas(scene, marks)
    let full = key + .soft(verb) + replicas
    return full.columns <= width ? full : key + .soft(" → ") + replicas
  }
}

import CellUI
import ClusterSim
import Formatting
import Plots

/// Draws the key space as a circle. Each arc is labeled with the name of the node that owns it, and
/// has that node's color, unless the ring marks the keys that a fault affects. The labels of one key's
/// replicas are lit, and an arrow inside the circle is the clockwise search for them.
/// In the zoom, the inside also has a band along the keys that
/// have lost a replica or, during a partition, a band for each location, which shows the keys of
/// which it reaches enough replicas. A ring whose arcs are too short for their colors is gray, with ticks where
/// the marked arcs are.
struct RingFigure {
  private let scene: Scene
  private let marks: RingMarks
  private var model: RingModel { marks.model }
  private let circle: RingCircle
  /// Whether there is a band for each location.
  let showsSides: Bool
  /// Whether the followed key's walk is drawn inside the circle. If not, the key is marked on the
  /// circumference.
  private let hasWalk: Bool
  /// On a ring with positions, each label stands at its token instead of the middle of its arc.
  private let positions: RingPositions?

  /// Returns nil if the circle doesn't fit.
  ///
  /// - Parameters:
  ///   - marking: What the ring itself marks.
  ///   - hasKeyLegend: Whether words explain the followed key's walk, which is left out otherwise.
  ///   - textWidth: The columns of the text in the middle. A small ring has no walk if that needs the room.
  init?(
    _ scene: Scene, _ marks: RingMarks, _ size: Size, bands: [RingCircle.Band] = [],
    marking: RingCircle.Band? = nil, hasKeyLegend: Bool, textWidth: Int = .max
  ) {
    (self.scene, self.marks) = (scene, marks)
    positions = RingPositions(scene, marks)
    let digits = positions.map { " \($0.size - 1)".count } ?? 0
    let name = scene.nodes.reduce(2) { max($0, $1.name.columns) } + digits
    // If the panel is wide, leave a margin around the ring for labels such as `n2→n9`.
    let margin = size.width >= max(60, 2 * size.height + 8) ? 2 * name + 4 : name + 2
    guard
      let circle = RingCircle(
        marks, size, margin: min(margin, max(4, size.width / 6)), bands: bands, marking: marking)
    else { return nil }
    self.circle = circle
    showsSides = RingCaption.showsSides(scene) && !circle.bands.isEmpty
    let hasRoom = circle.innermost >= 22 || Double(textWidth) + 2 <= circle.walkRadius
    hasWalk = hasKeyLegend && !showsSides && hasRoom
  }

  /// The rows of the largest ring that has this width.
  static func rows(forWidth width: Int) -> Int { (width - 8) * 10 / 21 + 2 }

  /// The inner bands of the zoom.
  static func bands(_ scene: Scene, _ marks: RingMarks) -> [RingCircle.Band] {
    if RingCaption.showsSides(scene) { return scene.shortages.map { .shortages($0) } }
    return marks.down.isEmpty ? [] : [marks.lostReplicas]
  }

  /// Says which band is which location's, in several wordings, longest first.
  static func bandNames(_ scene: Scene) -> [Phrase] {
    let locations = scene.simulation.shortLocationNames.enumerated().map {
      Phrase.bold($1, .location($0))
    }
    var wordings = ["keys as seen from (outer band first) ", "keys seen from ", "bands: "]
      .map { Phrase.soft($0) + locations.joined(.soft(", ")) }
    if locations.count == 2 {
      wordings.insert(.soft("outer band ") + locations[0] + .soft(", inner ") + locations[1], at: 1)
    }
    return wordings
  }

  static func bandColors(_ glyphs: Glyphs) -> Phrase {
    .soft(" \(glyphs.isASCII ? "-" : KeyMark.lostReplica.swatch(glyphs)) enough  ")
      + KeyMark.tooFewReplicas.legend(glyphs) + .soft("too few")
  }

  var isGray: Bool { circle.isGray }

  /// The number of columns that are free for text in the middle of the ring.
  var freeColumns: Int { Int(hasWalk ? circle.walkRadius : circle.innermost) - 1 }

  private var keyPosition: Double? {
    guard !scene.hidesFollowedKey else { return nil }
    return scene.simulation.position(ofKey: scene.state.followedKey, in: model.current)
  }

  func draw(_ canvas: inout Canvas) {
    let walk = hasWalk ? keyPosition.map(model.walk) ?? [] : []
    let selected = marks.marksKey ? nil : marks.selected
    let inputs: [any Equatable] = [
      model.arcs, marks.all, selected, scene.nodes.map(\.name), walk,
      keyPosition, replicaArcs, circle.bands, circle.marking, circle.outer,
    ]
    scene.pictures.draw(.panel(.ring), inputs, &canvas) { drawCircle(walk, &$0) }
    func mark(_ key: String, _ glyph: Unicode.Scalar, _ radius: Double) {
      guard let position = scene.simulation.position(ofKey: key, in: model.current) else { return }
      let cell = circle.cell(position, radius)
      canvas.put(cell.x, cell.y, glyph, .strong)
    }
    if let key = scene.state.message?.step?.key {
      mark(scene.simulation.keyName(key), "●", (circle.inner + circle.outer) / 2)
    }
    for key in hasWalk && keyPosition != nil ? KeysInUse(scene, marks)?.keys ?? [] : [] {
      mark(key, "○", circle.walkRadius)
    }
    for (cell, glyph) in keyMarks { canvas.put(cell.x, cell.y, glyph, .strong) }
  }

  /// The followed key's diamond, and the head of its walk.
  var keyMarks: [(cell: Point, glyph: Unicode.Scalar)] {
    guard !showsSides, let position = keyPosition else { return [] }
    guard hasWalk else { return [(circle.cell(position, (circle.inner + circle.outer) / 2), "◆")] }
    let head = circle.head(of: model.walk(from: position), from: position)
    return [(circle.cell(position, circle.walkRadius), "◆")] + (head.map { [$0] } ?? [])
  }

  private func drawCircle(_ walk: [RingModel.Stop], _ canvas: inout Canvas) {
    let cells = circle.draw(walk: walk, from: keyPosition ?? 0, &canvas)
    for (cell, owner) in cells.owners {
      canvas.clickable(Rect(x: cell.x, y: cell.y, width: 1, height: 1), .host(owner))
    }
    for label in labels(beside: cells) {
      canvas.phrase(label.frame.x, label.frame.y, label.text)
      if let owner = model.arcs[label.arc].owner { canvas.clickable(label.frame, .host(owner)) }
    }
  }

  // MARK: Labels

  private struct Label {
    /// The index of the labeled arc.
    let arc: Int
    let text: Phrase
    let frame: Rect
  }

  /// The arcs that end at the tokens of the followed key's replicas, or that of its shard, if the ring
  /// shows that key.
  private var replicaArcs: [Int] {
    guard !showsSides, let position = keyPosition else { return [] }
    guard model.current.form == .ring else { return [model.index(at: position)] }
    return model.walk(from: position).filter { $0.rank != nil }.map { model.index(at: $0.position) }
  }

  /// Labels the followed key's replicas, and then as many arcs as there is room for: the highlighted
  /// ones first, then the longest. Their labels always touch a cell of their arc. An arc gets none if
  /// its neighbor already carries the same one.
  private func labels(beside cells: RingCircle.Cells) -> [Label] {
    let (arcs, replicas) = (model.arcs, replicaArcs)
    var labels: [Label] = []
    for index in (replicas + (circle.isDense ? [] : marks.arcsByImportance)).uniqued {
      let texts = texts(arcs[index], isLit: replicas.contains(index))
      let isRepeated = labels.contains {
        [1, arcs.count - 1].contains(abs($0.arc - index)) && $0.text.text == texts[0].text
      }
      guard !isRepeated || model.target.form == .shards else { continue }
      let taken = labels.map(\.frame)
      for text in texts {
        let frame = circle.labelFrame(
          arc: index, atToken: positions != nil, rank: replicas.firstIndex(of: index),
          width: text.columns, cells, avoiding: taken)
        guard let frame else { continue }
        labels.append(Label(arc: index, text: text, frame: frame))
        break
      }
    }
    return labels
  }

  /// Returns several wordings of an arc's label, longest first.
  private func texts(_ arc: RingModel.Arc, isLit: Bool) -> [Phrase] {
    let mark = marks.mark(arc)
    var style =
      switch mark {
      case .plain:
        marks.style(arc.owner).with(marks.isSelected(arc) && !marks.marksKey ? .bold : [])
      case .selected, .moved: Style.strong
      case .down: Style(.failed, .bold)
      }
    if isLit { style = style.with([.bold, .selected]) }
    let owner = arc.owner.map { (mark == .down ? "✗" : "") + scene.short(marks.name($0), 8) }
    if let shard = model.target.ranges[arc.range].shard {
      let number = "\(scene.settings.shardWord.prefix(1))\(shard.index + 1)"
      guard let owner else { return [Phrase((mark == .down ? "✗" : "") + number, style)] }
      let leader = Phrase(mark == .down ? owner : "★" + owner, style)
      return circle.outer < 26 ? [leader] : [.soft(number + " ") + leader, leader]
    }
    let name = Phrase(owner ?? "", style)
    let change = arc.previousOwner.map {
      Phrase(marks.name($0), marks.style($0)) + .soft("→") + name
    }
    let texts = [change, name].compactMap { $0 }
    guard let position = positions?.position(arc.end) else { return texts }
    return texts.map { $0 + .soft(" \(position)") } + [name]
  }
}

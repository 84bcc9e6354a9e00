import CellUI
import ClusterSim

/// The dots of the ring: its arcs, and inside them thin bands and a key's walk.
/// Radii are in braille dots.
public struct RingCircle {
  public struct Cells {
    fileprivate let inks: [Point: PolarGrid.Ink]
    /// The cells of the arcs that have an owner.
    public let owners: [(cell: Point, node: NodeID)]
  }

  /// What a band inside the ring shows, or the ring itself in place of its owners.
  public enum Band: Equatable {
    /// For each key, whether one location reaches too few of its replicas.
    case shortages([Bool])
    /// For each arc, whether a replica of its keys is down.
    case lostReplicas([Bool])
  }

  private let marks: RingMarks
  private var model: RingModel { marks.model }
  private let dial: PolarGrid
  /// The outer and inner radii of the ring's arcs.
  public let outer: Double
  public let inner: Double
  /// Whether the ring's arcs are too short to tell apart.
  public let isDense: Bool
  /// Whether they are also too short for their colors, of which there are fewer with several locations.
  public let isGray: Bool
  /// The bands, outermost first.
  public let bands: [Band]
  public let marking: Band?

  /// Returns nil if the circle doesn't fit. The bands are left out if they don't.
  ///
  /// - Parameter margin: The columns to leave free on each side.
  public init?(_ marks: RingMarks, _ size: Size, margin: Int, bands: [Band], marking: Band? = nil) {
    self.marks = marks
    self.marking = marking
    dial = PolarGrid(size: size)
    outer = dial.radius(leaving: margin)
    guard outer >= 14 else { return nil }
    self.bands = outer >= 12 + 6 * Double(bands.count) ? bands : []
    // A small ring gets thinner, so that the caption still fits inside a band.
    inner = outer - (outer < 24 && !self.bands.isEmpty ? 2.6 : max(3.6, outer * 0.11))
    isDense = Double(marks.model.arcs.count) * 3 > outer * 2 * .pi
    isGray = marks.colors.isOneLocation ? isDense : Double(marks.model.arcs.count) > outer * 2 * .pi
  }

  /// A character cell has only one color, so bands lie more than a cell's height apart.
  private func radius(ofBand band: Int) -> Double { inner - 4.4 * Double(band + 1) + 0.7 }
  /// The radius of the last band, or the inner one of the arcs if there are no bands.
  public var innermost: Double { bands.indices.last.map(radius(ofBand:)) ?? inner }
  public var walkRadius: Double { innermost - 4 }

  /// The cell at an angle, in turns from the top, and a radius.
  public func cell(_ turns: Double, _ radius: Double) -> Point { dial.cell(turns, radius) }

  /// The arrowhead at the end of a walk. Returns nil if the walk ends in the cell where it begins.
  public func head(of walk: [RingModel.Stop], from start: Double)
    -> (cell: Point, glyph: Unicode.Scalar)?
  {
    guard let end = walk.last?.position, cell(end, walkRadius) != cell(start, walkRadius) else {
      return nil
    }
    return (cell(end, walkRadius), ["▶", "▼", "◀", "▲"][Int(end * 4 + 0.5) % 4])
  }

  /// Draws the circle, with the walk that begins at `start`.
  public func draw(walk: [RingModel.Stop], from start: Double, _ canvas: inout Canvas) -> Cells {
    let inks = drawDots(walk, from: start, &canvas)
    let owners = inks.compactMap { cell, ink in
      ink.arc.flatMap { model.arcs[$0].owner }.map { (cell, $0) }
    }
    return Cells(inks: inks, owners: owners)
  }

  private func drawDots(_ walk: [RingModel.Stop], from start: Double, _ canvas: inout Canvas)
    -> [Point: PolarGrid.Ink]
  {
    let walked = walk.last.map { Self.distance(from: start, to: $0.position) } ?? -1
    let arcMarks = marks.all
    let thickness = canvas.glyphs == .braille ? 0.9 : 1.3
    let gaps = model.arcs.map(gap)
    // Without color, marked arcs stand out by being thicker and brighter than the others.
    let isMono = canvas.palette.depth == .mono
    let plainInner = isMono ? min(inner + 1.2, outer - 2) : inner
    let hasTicks = isGray || isDense && arcMarks.contains { $0 != .plain }
    let ticks = hasTicks ? RingTicks(model.arcs, arcMarks, slots: Int(1 / (1.4 * dot))) : nil
    let bandInks = bands.map(inks)
    let keyMarks = marking.map(keyMarks)
    // Unmarked keys are thinner too, so that the marks show without color. ASCII has no thin line.
    let unmarkedInner = canvas.glyphs.isASCII ? inner : outer - 2
    return dial.draw(walkRadius - 1...outer + 1, &canvas) { turns, radius in
      if radius >= inner {
        let index = model.index(at: turns)
        guard Self.distance(from: turns, to: model.arcs[index].end) >= gaps[index] else {
          return nil
        }
        if let keyMarks {
          let mark = keyMarks(turns)
          guard ((mark == nil ? unmarkedInner : inner)...outer).contains(radius) else { return nil }
          return PolarGrid.Ink(
            style: mark?.style ?? Style(.soft, shade: 7), ascii: mark?.ascii ?? ".", arc: index)
        }
        if let ticks { return denseInk(ticks.mark(at: turns), radius) }
        guard ((arcMarks[index] == .plain ? plainInner : inner)...outer).contains(radius) else {
          return nil
        }
        return arcInk(index, arcMarks[index], plain: isMono ? .dim : [])
      }
      if let band = bands.indices.first(where: { abs(radius - self.radius(ofBand: $0)) < thickness }
      ) {
        return bandInks[band](turns)
      }
      let isOnWalk =
        abs(radius - walkRadius) < 0.55 && Self.distance(from: start, to: turns) <= walked
      return isOnWalk ? PolarGrid.Ink(style: .text, ascii: ".") : nil
    }
  }

  /// The angle that one braille dot covers on the circle, as a fraction of a full turn.
  private var dot: Double { 1 / (outer * 2 * .pi) }

  /// The clockwise distance between two positions on the ring, as a fraction of a full turn.
  private static func distance(from start: Double, to end: Double) -> Double {
    end - start - (end - start).rounded(.down)
  }

  /// The gap at the end of an arc, in turns. An arc has none if too little of it would be left.
  private func gap(after arc: RingModel.Arc) -> Double {
    isDense ? 0 : dot * (arc.share > 7 * dot ? 1.8 : arc.share > 3 * dot ? 1.1 : 0)
  }

  private func arcInk(_ index: Int, _ mark: RingMarks.Mark, plain: Attributes) -> PolarGrid.Ink {
    let owner = model.arcs[index].owner
    let ascii: Unicode.Scalar = ["o", ":", "+", "="][(owner?.index ?? 0) % 4]
    var ink = ink(mark) ?? PolarGrid.Ink(style: marks.style(owner).with(plain), ascii: ascii)
    ink.arc = index
    return ink
  }

  private func denseInk(_ mark: RingMarks.Mark, _ radius: Double) -> PolarGrid.Ink? {
    if var tick = ink(mark) {
      (tick.weight, tick.isAlone) = (4, true)
      return tick
    }
    return radius <= outer ? PolarGrid.Ink(style: Style(.soft, shade: 9), ascii: ".") : nil
  }

  private func ink(_ mark: RingMarks.Mark) -> PolarGrid.Ink? {
    switch mark {
    case .plain: nil
    case .selected, .moved: PolarGrid.Ink(style: .strong, ascii: "#", weight: 2)
    case .down: PolarGrid.Ink(style: Style(.failed), ascii: "x", weight: 2)
    }
  }

  /// Returns a function that gives a band's ink at an angle.
  private func inks(of band: Band) -> (Double) -> PolarGrid.Ink? {
    guard case .shortages(let isShort) = band else {
      let marks = keyMarks(of: band)
      return { marks($0).map { _ in PolarGrid.Ink(style: Style(.failed), ascii: "-") } }
    }
    return { turns in
      self.value(isShort, at: turns).map {
        PolarGrid.Ink(style: $0 ? KeyMark.tooFewReplicas.style : .soft, ascii: $0 ? "x" : "-")
      }
    }
  }

  /// Returns a function that says how the keys at an angle are affected.
  private func keyMarks(of band: Band) -> (Double) -> KeyMark? {
    switch band {
    case .shortages(let isShort):
      return { self.value(isShort, at: $0) == true ? .tooFewReplicas : nil }
    case .lostReplicas(let isLost):
      guard isDense else { return { isLost[model.index(at: $0)] ? .lostReplica : nil } }
      let ticks = RingTicks(
        model.arcs, isLost.map { $0 ? .down : .plain }, slots: Int(1 / (3 * dot)))
      return { ticks.mark(at: $0) == .down ? .lostReplica : nil }
    }
  }

  private func value(_ byKey: [Bool], at turns: Double) -> Bool? {
    let ranges = model.current.ranges
    // On a dense ring, one key stands for a few dots. A vote among them would hide the minority.
    let first = model.current.index(
      at: isDense ? (turns / (4 * dot)).rounded(.down) * 4 * dot : turns)
    let keys = (first..<first + (isDense ? ranges.count : 1)).lazy.compactMap {
      ranges[$0 % ranges.count].key
    }
    return keys.first.flatMap { $0 < byKey.count ? byKey[$0] : nil }
  }

  /// Finds room outside the circle for a label that touches an arc, and keeps a column away from
  /// the frames that are `taken`.
  ///
  /// - Parameter rank: Counts the followed key's replicas from 0. If the arc of one has no room, its
  ///   label takes the nearest free place.
  public func labelFrame(
    arc: Int, atToken: Bool, rank: Int?, width: Int, _ cells: Cells, avoiding taken: [Rect]
  ) -> Rect? {
    let own = isDense ? [] : cells.inks.compactMap { $0.value.arc == arc ? $0.key : nil }
    let turns = model.arcs[arc].end - (atToken ? 0 : model.arcs[arc].share / 2)
    func isFree(_ frame: Rect) -> Bool {
      Rect(dial.size).intersection(frame) == frame
        && (frame.x..<frame.maxX).allSatisfy {
          dial.radius(of: Point($0, frame.y)) > outer - 1 && cells.inks[Point($0, frame.y)] == nil
        }
        && taken.allSatisfy { $0.inset(x: -1, y: 0).intersection(frame).isEmpty }
    }
    if let frame = frame(touching: own, near: turns, width: width, where: isFree) { return frame }
    guard let rank else { return nil }
    // On a dense ring, the replicas' arcs lie at one angle, and only their ranks keep them in order.
    let angle = turns + (isDense ? Double(rank) / (2 * outer) : 0)
    return frame(touching: Array(cells.inks.keys), near: angle, width: width, where: isFree)
  }

  /// The free position nearest to an angle at which a label touches one of an arc's cells.
  private func frame(
    touching cells: [Point], near turns: Double, width: Int, where isFree: (Rect) -> Bool
  ) -> Rect? {
    let middle = dial.location(turns, outer + 2 + Double(width) / 2)
    func distance(_ frame: Rect) -> Double {
      let x = Double(frame.x) + Double(width) / 2 - middle.x
      let y = 2 * (Double(frame.y) + 0.5 - middle.y)
      return x * x + y * y
    }
    let offsets = [(-width, 0), (1, 0)] + (min(0, 1 - width)...0).flatMap { [($0, -1), ($0, 1)] }
    return cells.flatMap { cell in
      offsets.map { Rect(x: cell.x + $0.0, y: cell.y + $0.1, width: width, height: 1) }
    }.filter(isFree).min { (distance($0), $0.y, $0.x) < (distance($1), $1.y, $1.x) }
  }
}

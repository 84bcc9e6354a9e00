import CellUI
import ClusterSim
import Studies

/// The way of a data center's reads, its writes or both. `RequestRoute` says where it ends, and the measured
/// requests give it its color and its words.
struct Wire {
  let location: Int
  /// Nil for reads and writes together.
  let kind: RequestKind?
  /// Nil if the requests have no one end, so that only the words are drawn.
  let route: RequestRoute?
  /// From long to short.
  let words: [Phrase]
  let role: Role

  /// One wire for all of a data center's requests, or two from left to right if reads and writes part. Empty
  /// without clients.
  static func all(from location: Int, _ scene: Scene) -> [Wire] {
    let places = scene.simulation.configuration.locations
    guard location >= places.count || places[location].weight > 0 else { return [] }
    let (reads, writes) = (
      RequestRoute(.read, from: location, scene.simulation),
      RequestRoute(.write, from: location, scene.simulation)
    )
    guard reads != writes else { return [Wire(nil, from: location, reads, scene)] }
    let both = [
      Wire(.write, from: location, writes, scene), Wire(.read, from: location, reads, scene),
    ]
    // The wire that leaves for a frame on the right must not cross the other.
    return writes?.end ?? location > location ? both.reversed() : both
  }

  private init(_ kind: RequestKind?, from location: Int, _ route: RequestRoute?, _ scene: Scene) {
    (self.location, self.kind, self.route) = (location, kind, route)
    let own = scene.experience(in: location).map { all in kind.map { all[$0] } ?? all }
    guard let own, own.isHarmed, let largest = own.largest else {
      let isMeasured = own?.outcomes.of(kind).total ?? 0 > 0
      role = isMeasured ? .fresh : .soft
      words = [.soft(kind == nil ? "reads and writes" : isMeasured ? "ok" : "")]
      return
    }
    let text = HarmText(own, scene)
    role = largest.kind.style.role
    words =
      (kind == nil ? text.wordings(.bare, .brief, .terse) : text.wordings(.bare, .labeled))
      + [Phrase(largest.figure, largest.kind.style)]
  }

  private var length: Int { abs((route?.end ?? 0) - location) }

  /// Whether it runs above another data center's frame.
  private func passes(_ other: Int) -> Bool {
    route.map { $0.obstacle != .partition && ($0.end - other) * (other - location) > 0 } ?? false
  }

  /// Draws wires from below their starts. Those that share a way join, and the one with the shortest way gives
  /// the joint its color.
  ///
  /// - Parameters:
  ///   - bends: The rows in which they may run sideways. A wire that stops keeps to the first.
  ///   - ends: Where a wire that gets to its data center ends.
  static func draw(
    _ wires: [(wire: Wire, start: Point)], bends: ClosedRange<Int>, _ frames: Frames,
    _ scene: Scene,
    _ canvas: inout Canvas, ends: (Wire, RequestRoute, _ start: Point) -> [Point]
  ) {
    var lines = JoinedLines()
    for (wire, start) in wires.sorted(by: { $0.wire.length > $1.wire.length }) {
      guard let route = wire.route else { continue }
      let style = Style(wire.role)
      func add(to end: Point, bend: Int, head: Unicode.Scalar) {
        lines.add([start, Point(start.x, bend), Point(end.x, bend), end], style)
        let isStopped = route.obstacle != nil
        lines.end(at: end, isStopped ? "✗" : head, isStopped ? Style(.failed, .bold) : style)
      }
      if route.obstacle == .partition,
        let partition = scene.links.firstPartition(from: wire.location, to: route.end)
      {
        // Where another wire takes the only row, this one ends above it.
        let isCrossed = bends.count == 1 && wires.contains { $0.wire.passes(wire.location) }
        let end =
          isCrossed
          ? Point(start.x, start.y + 1) : Point(frames.line(after: partition), bends.lowerBound)
        add(to: end, bend: end.y, head: "✗")
        continue
      }
      for end in ends(wire, route, start) {
        // A wire may run down a box's edge to the row of its node.
        let box = frames.boxes[route.end]
        if end.x == box.x { lines.add([Point(box.x + 1, box.y), Point(box.x, box.y)], style) }
        let bend = wire.kind == .write ? bends.lowerBound : bends.upperBound
        add(to: end, bend: bend, head: end.x == box.x ? "▶" : "▼")
      }
    }
    lines.draw(&canvas)
  }
}

import CellUI
import ClusterSim

/// The sampled requests, as dots that move from the middle of a ring to their keys.
///
/// A ring is drawn twice a second at most, and the dots more often. So the ring only marks its region
/// with this value, and the dots are drawn over its cached picture.
public struct RequestDots: Sendable {
  struct Dot {
    let result: RequestSample.Result
    /// The position of the request's key, in turns.
    let position: Double
    /// The part of its way that the dot has covered.
    let progress: Double
  }

  private let space: KeySpace
  private let grid: PolarGrid
  /// The radius at which a dot arrives.
  private let landing: Double

  private static let flight = SimDuration.seconds(1)
  private static let step = SimDuration.milliseconds(200)

  init(_ space: KeySpace, _ grid: PolarGrid, landing: Double) {
    (self.space, self.grid, self.landing) = (space, grid, landing)
  }

  private func dots(_ simulation: Simulation) -> [Dot] {
    let sinceStep = SimDuration(nanoseconds: simulation.now.nanoseconds % Self.step.nanoseconds)
    let time = simulation.now - sinceStep
    return simulation.requestSample.requests(notedIn: time - Self.flight..<time).compactMap {
      request in
      simulation.position(ofKey: simulation.keyName(request.key), in: space).map {
        Dot(
          result: request.result, position: $0,
          progress: (time - request.notedAt).seconds / Self.flight.seconds)
      }
    }
  }

  /// Draws the dots on the blank cells of the ring's picture, which must fill the canvas.
  public func draw(_ simulation: Simulation, _ canvas: inout Canvas) {
    guard canvas.bounds.size == grid.size else { return }
    let picture = canvas.picture(of: canvas.bounds)
    var cells: [Point: (result: RequestSample.Result, bits: UInt32)] = [:]
    for dot in dots(simulation) {
      let (cell, bit) = grid.dot(dot.position, dot.progress * landing)
      // A cell has one color. Giving it to the worst result would exaggerate the harm.
      guard Self.isFree(cell, in: picture), cells[cell]?.result ?? dot.result == dot.result else {
        continue
      }
      cells[cell, default: (dot.result, 0)].bits |= bit
    }
    for (cell, (result, bits)) in cells {
      let dots = canvas.glyphs == .braille ? Unicode.Scalar(0x2800 + bits)! : "·"
      let isMono = canvas.palette.depth == .mono
      canvas.put(cell.x, cell.y, isMono ? result.letter ?? dots : dots, Style(result.role))
    }
  }

  /// Whether a cell is blank, and has no text beside it of which a dot would seem to be a part.
  private static func isFree(_ cell: Point, in picture: CellGrid) -> Bool {
    guard Rect(picture.size).inset(x: 1, y: 0).contains(cell) else { return false }
    func isText(_ x: Int) -> Bool {
      picture[x, cell.y].scalar != " " && !(0x2800...0x28FF).contains(picture[x, cell.y].code)
    }
    return picture[cell.x, cell.y].scalar == " " && !isText(cell.x - 1) && !isText(cell.x + 1)
  }
}

extension RequestSample.Result {
  fileprivate var role: Role {
    switch self {
    case .fresh: .fresh
    case .stale: .stale
    case .failed: .failed
    case .waiting: .soft
    }
  }

  /// What stands for the dot where there is no color.
  fileprivate var letter: Unicode.Scalar? {
    switch self {
    case .fresh: nil
    case .stale: "~"
    case .failed: "x"
    case .waiting: StackedOutcomes.hatch.scalar
    }
  }
}

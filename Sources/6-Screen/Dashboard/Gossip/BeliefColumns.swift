import CellUI
import ClusterSim
import Formatting

/// Columns that show who believes what about each node.
struct BeliefColumns {
  private enum Form {
    /// A column for each node.
    case matrix(watchers: [HostView], step: Int)
    /// The same as counts, where the columns don't fit.
    case counts
    case none
  }

  private let scene: Scene
  private let form: Form
  let width: Int

  /// - Parameter room: The most columns to take.
  init(_ scene: Scene, _ order: [Int], width room: Int) {
    self.scene = scene
    let watchers = order.map { scene.nodes[$0] }
    let named = 1 + (watchers.map(\.name.columns).max() ?? 1)
    if room < 12 {
      (form, width) = (.none, 0)
    } else if let step = [named, 2].first(where: { $0 * watchers.count <= room + 1 }) {
      (form, width) = (.matrix(watchers: watchers, step: step), max(9, step * watchers.count - 1))
    } else {
      (form, width) = (.counts, min(room, 20))
    }
  }

  func drawHeader(_ canvas: inout Canvas, x: Int) {
    switch form {
    case .matrix: canvas.text(x, 0, "seen by", .soft)
    case .counts: canvas.text(x, 1, "seen by", .soft)
    case .none: break
    }
    drawNames(&canvas, x: x, y: 1)
  }

  func drawNames(_ canvas: inout Canvas, x: Int, y: Int) {
    switch form {
    case .matrix(let watchers, let step):
      for (column, host) in watchers.enumerated() {
        canvas.text(
          x + column * step, y, String(host.name.suffix(step - 1)), scene.colors[host].with(.bold))
      }
    case .counts, .none: break
    }
  }

  func drawRow(_ index: Int, _ canvas: inout Canvas, x: Int, y: Int) {
    let node = scene.nodes[index]
    switch form {
    case .matrix(let watchers, let step):
      for (column, watcher) in watchers.enumerated() {
        let belief = scene.simulation.belief(of: watcher.id, about: node.id)?.belief
        canvas.phrase(
          x + column * step + (step - 2) / 2, y, symbol(watcher.state == .up ? belief : nil, node))
      }
    case .counts: canvas.phrase(x, y, counts(node))
    case .none: break
    }
  }

  private func symbol(_ belief: Belief?, _ node: HostView) -> Phrase {
    switch belief {
    case .alive?: Phrase("■", scene.colors[node])
    case .suspect?: .bold("?", .stale)
    case .dead?: .bold("✗", .failed)
    case .left?, nil: .soft("·")
    }
  }

  private func counts(_ node: HostView) -> Phrase {
    let census = scene.simulation.census(of: node.id)
    let counts = [(Belief.alive, census.alive), (.suspect, census.suspect), (.dead, census.dead)]
    let parts = counts.filter { $0.1 > 0 }.map { (symbol($0, node), NumberFormat.count($1)) }
    let wordings = [(" ", "  "), ("", " ")].map { inner, outer in
      parts.map { $0.0 + (inner + $0.1) }.joined(Phrase(outer))
    }
    return .longest(wordings, within: width)
  }
}

import CellUI
import ClusterSim
import Formatting

/// The right part of `SilenceTable`, which shows who believes what about each node.
struct BeliefColumns {
  private enum Form {
    /// A column for each node that gossips, or for each failover voter.
    case matrix(watchers: [HostView], step: Int)
    /// The same as counts, where the columns don't fit.
    case counts
    /// The leader that each Raft server follows.
    case leaders
    case none
  }

  private let scene: Scene
  private let form: Form
  let width: Int

  /// - Parameter room: The most columns to take.
  init(_ scene: Scene, _ order: [Int], width room: Int) {
    self.scene = scene
    guard room >= 12, scene.detection.exists else {
      (form, width) = (.none, 0)
      return
    }
    guard scene.settings.storage.engine != .raft else {
      (form, width) = (.leaders, min(room, 26))
      return
    }
    var watchers = order.map { scene.nodes[$0] }
    if !scene.settings.actsOnGossip, order.count <= HeartbeatRecord.maxNodes {
      let voters = watchers.flatMap { scene.simulation.voters(watching: $0.id).map(\.voter) }
      watchers = NodeSet(voters).map(scene.simulation.host)
    }
    let named = 1 + (watchers.map(\.name.columns).max() ?? 1)
    if let step = [named, 2].first(where: { $0 * watchers.count <= room + 1 }) {
      (form, width) = (.matrix(watchers: watchers, step: step), max(9, step * watchers.count - 1))
    } else {
      (form, width) = (.counts, min(room, 20))
    }
  }

  func drawHeader(_ canvas: inout Canvas, x: Int) {
    let title = scene.settings.actsOnGossip ? "seen by" : "heard by"
    switch form {
    case .matrix(let watchers, let step):
      canvas.text(x, 0, title, .soft)
      for (column, host) in watchers.enumerated() {
        canvas.text(
          x + column * step, 1, String(host.name.suffix(step - 1)),
          scene.colors[host].with(.bold))
      }
    case .counts: canvas.text(x, 1, title, .soft)
    case .leaders: canvas.text(x, 1, "its leader", .soft)
    case .none: break
    }
  }

  func drawRow(_ index: Int, _ canvas: inout Canvas, x: Int, y: Int) {
    let node = scene.nodes[index]
    switch form {
    case .matrix(let watchers, let step):
      let voters = scene.simulation.voters(watching: node.id)
      for (column, watcher) in watchers.enumerated() {
        let belief =
          scene.settings.actsOnGossip
          ? scene.simulation.belief(of: watcher.id, about: node.id)?.belief
          : voters.first { $0.voter == watcher.id }.map { $0.isInContact ? .alive : .dead }
        canvas.phrase(
          x + column * step + (step - 2) / 2, y, symbol(watcher.state == .up ? belief : nil, node))
      }
    case .counts: canvas.phrase(x, y, counts(node))
    case .leaders: canvas.phrase(x, y, leader(index))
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
    var census = scene.simulation.census(of: node.id)
    if !scene.settings.actsOnGossip {
      let voters = scene.simulation.voters(watching: node.id)
      census = (voters.count(where: \.isInContact), 0, voters.count { !$0.isInContact })
    }
    let counts = [(Belief.alive, census.alive), (.suspect, census.suspect), (.dead, census.dead)]
    let parts = counts.filter { $0.1 > 0 }.map { (symbol($0, node), NumberFormat.count($1)) }
    let wordings = [(" ", "  "), ("", " ")].map { inner, outer in
      parts.map { $0.0 + (inner + $0.1) }.joined(Phrase(outer))
    }
    return .longest(wordings, within: width)
  }

  private func leader(_ index: Int) -> Phrase {
    guard let server = scene.raftServer(index), let group = scene.silence(index)?.group else {
      return ""
    }
    let leader = server.leader.map { scene.label($0) } ?? .soft("none")
    let term = Phrase.soft(", term \(server.term)")
    guard scene.leaders.groups > 1 else { return .longest([leader + term, leader], within: width) }
    let place = leader + .soft(" in " + scene.settings.name(ofGroup: group))
    return .longest([place + term, place, leader], within: width)
  }
}

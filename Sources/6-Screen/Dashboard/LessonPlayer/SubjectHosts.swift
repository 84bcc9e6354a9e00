import CellUI
import ClusterSim
import Formatting
import Lessons

/// A panel that shows the relevant servers and counters during a lesson that is not about the
/// database. It replaces the ring, quorum and nodes panels, because the database plays no part in
/// such a lesson.
enum SubjectHosts: Panel {
  static let id = PanelID.cache

  /// False if there is a web tier, because the system diagram then shows those servers.
  static func isShown(_ lesson: LessonRunner?, _ simulation: Simulation) -> Bool {
    lesson?.trace.subject != nil && OtherServerPanel.tier(simulation) != nil
  }

  /// Moves the selection up or down the list of servers other than storage nodes. Returns false if
  /// none of those servers is currently selected.
  static func move(_ move: Move, _ state: inout AppState, _ scene: Scene) -> Bool {
    let others = Array(scene.simulation.everyServer.dropFirst(scene.simulation.storageNodes.count))
    guard let row = state.selectedHost.flatMap(others.firstIndex) else { return false }
    state.selectedHost = others[moved(row, move, count: others.count)]
    return true
  }

  static func detail(_ scene: Scene) -> Overlay { CachePanel.detail(scene) }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    guard let tier = OtherServerPanel.tier(scene.simulation) else { return }
    let title = tier.name.capitalizedFirst
    drawTitle(title, note: .soft("since the start"), scene, &canvas)
    let hosts = scene.simulation.tierMembers.behind.filter { $0.tier == tier.name }
    for (y, member) in hosts.enumerated() where y + 1 < canvas.height {
      let host = scene.shown(member.host)
      let truth = Words.truth(host, canvas.glyphs)
      if scene.selectedHost?.id == member.host { canvas.put(1, y + 1, "▸", .strong) }
      canvas.text(2, y + 1, host.name, Style(.strong, .bold), width: 11)
      canvas.put(14, y + 1, truth.glyph, truth.style)
      canvas.text(16, y + 1, truth.word, truth.style, width: 9)
    }
    // A narrow panel shows the metrics below the servers instead of beside them. The last metric,
    // time per request, is always omitted, because it matters only for tiers on the clients'
    // request path.
    let texts = tier.definitions.dropLast().map {
      $0.value(scene.simulation).map($0.unit.words) ?? "-"
    }
    let widest = texts.reduce(7) { max($0, $1.columns) }
    let (x, top) = canvas.width >= 70 ? (35, 1) : (widest + 3, hosts.count + 1)
    var metrics = zip(tier.definitions, texts).map { metric, text in
      let meaning = String(metric.meaning.prefix { $0 != "," && $0 != ";" })
      return (
        text: text, isZero: metric.value(scene.simulation) ?? 0 == 0,
        lines: Phrase.wrapped(meaning, .soft, width: max(8, canvas.width - x))
      )
    }
    // Leave out whole metrics instead of cutting their meanings, first those that are still zero.
    while !metrics.isEmpty, metrics.reduce(top, { $0 + $1.lines.count }) > canvas.height {
      metrics.remove(at: metrics.lastIndex(where: \.isZero) ?? metrics.count - 1)
    }
    var y = top
    for (text, _, lines) in metrics {
      canvas.textRight(x - 2, y, text, .strong)
      y = canvas.lines(x, y, lines)
    }
  }
}

import CellUI
import ClusterSim
import Formatting
import Lessons

/// The cluster that the learner is designing. It stands in for the lesson's own cluster, whose size
/// could be the answer.
struct DesignPicture {
  private let cluster: ClusterConfiguration

  /// Whether the lesson waits for the learner to choose a number of servers.
  private static func isShown(_ lesson: LessonRunner?) -> Bool {
    lesson?.stage == .asking
      && lesson?.step?.design?.parts.contains { $0.targets.contains(.servers) } == true
  }

  /// Whether a design or the whiteboard takes the place of the lesson's cluster.
  static func hidesCluster(_ lesson: LessonRunner?) -> Bool {
    isShown(lesson) || Whiteboard(lesson) != nil
  }

  init?(_ scene: Scene) {
    guard Self.isShown(scene.lesson), let design = scene.lesson?.step?.design else { return nil }
    let base = scene.simulation.configuration
    cluster = (try? design.cluster(design.values(scene.designChoice), from: base)) ?? base
  }

  func draw(_ scene: Scene, _ canvas: inout Canvas) {
    canvas.title(nil, "Your design", .soft("not running yet"))
    let groups = cluster.locations.map { location in
      cluster.nodes.filter { $0.location == location.name }
    }
    let cache = cluster.settings.cache
    let webServers = cluster.settings.path.servers
    let clientRows = 2 + (cache.enabled ? 2 : 0) + (webServers > 0 ? 2 : 0)
    let layout = LocationColumns(
      groups.map(\.count), clientRows: clientRows, in: canvas.bounds.inset(top: 1))
    let weight = cluster.locations.reduce(0) { $0 + $1.weight }
    for (location, column) in layout.columns.enumerated() {
      let rate = cluster.settings.workload.rate * cluster.locations[location].weight / weight
      let link = Phrase("│", Style(.location(location)))
      var lines = [
        LocationColumns.clientsTitle(scene, location, width: column.clients.width),
        Phrase(NumberFormat.rate(rate)),
      ]
      if webServers > 0 { lines += [link, .strong(counted(webServers, "web server"))] }
      if cache.enabled {
        lines += [link, .strong("cache") + " for \(counted(cache.capacity, "key"))"]
      }
      canvas.inside(column.clients) { part in
        for (y, line) in lines.enumerated() {
          part.phrase(max(0, part.width / 2 - line.columns / 2), y, line)
        }
      }
      column.drawBox(location, &canvas)
      column.drawStem(location, &canvas)
      for (node, frame) in zip(groups[location], column.nodes) {
        let name = Phrase.bold("□ " + node.name, .location(location))
        let workers = name + .soft("  " + counted(cluster.settings.host.workers, "worker"))
        canvas.phrase(frame.x + 1, frame.y, .longest([workers, name], within: frame.width - 1))
      }
      guard location + 1 < groups.count else { continue }
      let gap = layout.gap(after: location)
      canvas.hline(gap.x, gap.y, gap.width, .soft, "━")
    }
  }
}

extension Scene {
  /// For each part of the lesson's design, the index of the value that is selected.
  var designChoice: [Int] {
    state.lessonStep.design.isEmpty ? lesson?.designChoice ?? [] : state.lessonStep.design
  }
}

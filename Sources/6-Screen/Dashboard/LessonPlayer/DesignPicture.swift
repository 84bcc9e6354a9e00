import CellUI
import ClusterSim
import Formatting
import Lessons

/// The cluster that the learner is designing. It stands in for the lesson's own cluster, whose size
/// could be the answer, and whose settings may be those of another design.
struct DesignPicture {
  private let cluster: ClusterConfiguration

  /// Whether a design or the whiteboard takes the place of the lesson's cluster.
  static func hidesCluster(_ lesson: LessonRunner?) -> Bool {
    lesson?.isChoosingDesign == true || Whiteboard(lesson) != nil
  }

  init?(_ scene: Scene) {
    guard scene.lesson?.isChoosingDesign == true, let design = scene.lesson?.step?.design else {
      return nil
    }
    let base = scene.simulation.configuration
    cluster = (try? design.cluster(design.values(scene.designChoice), from: base)) ?? base
  }

  func draw(_ scene: Scene, _ canvas: inout Canvas) {
    let hasTraffic = cluster.settings.workload.hasTraffic
    let notes = hasTraffic ? [] : ClusterPanel.notes(cluster.settings, scene)
    canvas.title(
      nil, "Your design", .longest(notes + [.soft("not running yet")], within: canvas.width - 18))
    let groups = cluster.locations.map { location in
      cluster.nodes.filter { $0.location == location.name }
    }
    let cache = cluster.settings.cache
    let webServers = cluster.settings.path.servers
    let clientRows = 2 + (cache.enabled ? 2 : 0) + (webServers > 0 ? 2 : 0)
    let boxes = NodeBoxes(
      groups.map(\.count), clientRows: clientRows, in: canvas.bounds.inset(top: 1))
    let weight = cluster.locations.reduce(0) { $0 + $1.weight }
    boxes.draw(scene, &canvas)
    for (location, cells) in boxes.cells.enumerated() {
      let clients = boxes.clients(location)
      let rate = cluster.settings.workload.rate * cluster.locations[location].weight / weight
      let link = Phrase("│", Style(.location(location)))
      var lines = [
        NodeBoxes.clientsTitle(scene, location, width: clients.width),
        hasTraffic ? Phrase(NumberFormat.rate(rate)) : link,
      ]
      if webServers > 0 { lines += [link, .strong(counted(webServers, "web server"))] }
      if cache.enabled {
        lines += [link, .strong("cache") + " for \(counted(cache.capacity, "key"))"]
      }
      canvas.inside(clients) { part in
        for (y, line) in lines.enumerated() {
          part.phrase(max(0, part.width / 2 - line.columns / 2), y, line)
        }
      }
      boxes.drawStem(location, &canvas)
      for (node, frame) in zip(groups[location], cells) {
        let name = Phrase.bold("□ " + node.name, .location(location))
        let workers = name + .soft("  " + counted(cluster.settings.host.workers, "worker"))
        canvas.phrase(
          frame.x + 1, frame.y,
          .longest(hasTraffic ? [workers, name] : [name], within: frame.width - 1))
      }
    }
  }
}

extension LessonRunner {
  /// Whether the lesson waits for the learner to choose a number of servers, or one of several setups.
  var isChoosingDesign: Bool {
    guard stage == .asking, let design = step?.design else { return false }
    return design.question != nil || design.parts.contains { $0.targets.contains(.servers) }
  }
}

extension Scene {
  /// For each part of the lesson's design, the index of the value that is selected.
  var designChoice: [Int] {
    state.lessonStep.design.isEmpty ? lesson?.designChoice ?? [] : state.lessonStep.design
  }
}

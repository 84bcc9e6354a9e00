import CellUI
import ClusterSim
import Formatting
import Studies

/// The zoom of panel 3 where leaders fail over: the logs of the followed key's group and, where there is room,
/// those of the replay that `a` switches to.
enum FailoverZoom {
  /// A cluster of many primaries that gossip has gossip's zoom.
  static func isShown(_ simulation: Simulation) -> Bool {
    !simulation.settings.actsOnGossip || LeaderPicture.nodeRows(simulation) != nil
  }

  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    let chart = LogChart(scene)
    let title = PanelID.nodes.title(in: scene.simulation)
    let group =
      scene.leaders.groups > 1 ? scene.settings.name(ofGroup: scene.followedGroup) + "  " : ""
    let legend = chart.legend(isPlain: !canvas.hasShades)
    let notes = [Phrase.soft(group) + legend, legend, .soft(group.trimmed)]
    NodesPanel.drawTitle(
      title, note: .longest(notes, within: canvas.width - title.columns - 9), scene, &canvas)
    ZoomFrame.draw(scene, sentences: chart.sentences, &canvas) { picture in
      picture.inside(picture.bounds.inset(left: 1, right: 1)) { part in
        part.phrase(0, 0, silence(scene, width: part.width))
        let top = part.height >= chart.rows(laneHeight: 2) + 2 ? 2 : 1
        part.inside(part.bounds.inset(top: top)) { drawRuns(chart, scene, &$0) }
      }
    }
  }

  /// The leader's present silence, and what it leads to with the timeout that the dial previews.
  private static func silence(_ scene: Scene, width: Int) -> Phrase {
    let shown = scene.previewed ?? scene
    let watch = FailoverWatch(ofGroup: scene.followedGroup, shown.simulation)
    let (states, outlooks) = (
      scene.hidesCause ? [""] : FailoverPanel.state(watch, shown),
      FailoverPanel.outlook(watch, shown)
    )
    let both = outlooks.flatMap { outlook in
      states.map { [$0, outlook].filter { !$0.isEmpty }.joined("  ") }
    }
    return .longest(both + outlooks, within: width)
  }

  private static func drawRuns(_ chart: LogChart, _ scene: Scene, _ canvas: inout Canvas) {
    let rows = canvas.height / 2 - 1
    guard !scene.isInLesson, let comparison = scene.writeComparison, comparison.other != nil,
      let replay = scene.replay,
      let option = scene.capChoice.opposite(of: scene.settings), rows >= chart.rows(laneHeight: 2)
    else { return chart.draw(since: chart.since, &canvas) }
    let price = comparison.price.map {
      let (own, other) =
        scene.capChoice.isStrict(in: scene.settings)
        ? ($0.strict, $0.available) : ($0.available, $0.strict)
      return [own, other].map {
        Phrase.soft("; a write normally takes ") + .strong(NumberFormat.duration($0))
      }
    }
    let replayed = LogChart(Scene(replay, scene.state, status: scene.status))
    let runs: [(Phrase, LogChart)] = [
      (.strong(scene.capChoice.name(in: scene.settings)) + .soft("  this run"), chart),
      (.strong(option.name) + .soft("  the same partition, replayed"), replayed),
    ]
    for (index, (heading, run)) in runs.enumerated() {
      let y = index * (rows + 1)
      canvas.phrase(0, y, heading + (price?[index] ?? ""))
      canvas.inside(Rect(x: 0, y: y + 1, width: canvas.width, height: rows)) {
        run.draw(since: chart.since, &$0)
      }
    }
  }
}

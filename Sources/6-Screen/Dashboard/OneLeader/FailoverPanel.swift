import CellUI
import ClusterSim
import Formatting
import Studies

/// Panel 3 of a cluster with one leader: how long that has been silent, when a failover starts, and who has led.
enum FailoverPanel {
  static func draw(_ scene: Scene, _ canvas: inout Canvas) {
    let watch = FailoverWatch(ofGroup: scene.followedGroup, scene.simulation)
    let isRaft = scene.settings.storage.engine == .raft
    let term = scene.simulation.latestLeadership(ofGroup: scene.followedGroup)?.term
    let (title, hasLine) = (PanelID.nodes.title(in: scene.simulation), canvas.height >= 4)
    let own = Phrase.soft(isRaft ? term.map { "term \($0)" } ?? "" : "")
    let gaps = hasLine ? LeadershipView.notes(scene) : []
    let notes = (own.isEmpty ? gaps : gaps.map { $0 + "   " + own }) + [own]
    NodesPanel.drawTitle(
      title, note: .longest(notes, within: canvas.width - title.columns - 9), scene, &canvas)
    let width = canvas.width - 1
    canvas.phrase(1, 1, .longest(state(watch, scene), within: width))
    var x = 1
    if case .due(let left) = watch.outlook, let silence = watch.silence {
      let bar = min(30, width - 26)
      ShareBar.draw(
        silence.seconds / (silence + left).seconds, .staleArea, &canvas, 1, 2, width: bar)
      x += max(0, bar) + 1
    }
    canvas.phrase(x, 2, .longest(outlook(watch, scene), within: canvas.width - x - 1))
    if hasLine {
      let left = width < 50 ? 1 : canvas.phrase(1, 3, .soft("who led  "))
      LeadershipView.drawLine(scene, &canvas, left: left, y: 3, width: width - left)
    }
    let below = canvas.bounds.inset(left: 1, top: canvas.height >= 8 ? 5 : 4, right: 1)
    guard below.height > 0 else { return }
    canvas.lines(1, below.y, RecentEvents.lines(scene, width: below.width, rows: below.height))
  }

  static func state(_ watch: FailoverWatch, _ scene: Scene) -> [Phrase] {
    let word = scene.leaders.word
    guard let leader = watch.leader else { return [Phrase("There is no \(word) yet.")] }
    let name = scene.label(scene.simulation.host(leader), width: 8)
    let leads = scene.leaders.leads[leader] != nil
    guard let silence = watch.silence else {
      return leads
        ? [Phrase("The \(word) ") + name + " is alive.", name + " is alive."]
        : [name + Phrase(" is not the \(word) now.")]
    }
    let time = Phrase.bold(seconds(silence), .stale)
    let isUp = scene.simulation.host(leader).state == .up
    guard watch.willStepDown || isUp && !leads else {
      return [name + " has been silent for " + time + ".", name + " is silent for " + time + "."]
    }
    let fate = watch.willStepDown ? "will step down." : "has stepped down."
    return [name + ", silent for " + time + Phrase(", " + fate), name + Phrase(" " + fate)]
  }

  static func outlook(_ watch: FailoverWatch, _ scene: Scene) -> [Phrase] {
    let noun = scene.settings.storage.engine == .raft ? "election" : "failover"
    switch watch.outlook {
    case .ifSilent(let range):
      let time = [range.lowerBound, range.upperBound].map {
        $0 < .seconds(10) ? DetectorText.time($0) : seconds($0)
      }.uniqued.joined(
        separator: " to ")
      return ["if it is silent for", "if silent for"].map {
        .soft("\(noun.capitalizedFirst) \($0) \(time).")
      }
    case .due(let left): return [.bold("\(noun) in about \(seconds(left))", .stale)]
    case .underWay: return [.bold("The \(noun) is under way.", .stale)]
    case .manual:
      let text = "No failover comes by itself"
      return [text + "; :promote makes one.", text + "."].map {
        watch.silence == nil ? .soft($0) : .bold($0, .failed)
      }
    case .blockedIfDead: return [.soft("No \(noun) if \(scene.name(watch.leader!)) dies.")]
    case .blocked(let obstacle):
      let brief =
        switch obstacle {
        case .noReplica: "no replica is left"
        case .noMajority: "nobody has a majority"
        case .noneInSync: "no replica is in sync"
        case .awaitsRetry: "the Sentinels wait to retry"
        case .noneEligible: "no replica is eligible"
        }
      return [obstacle.text, brief].map {
        Phrase("No \(noun): \($0).", watch.silence == nil ? .soft : Style(.failed, .bold))
      }
    }
  }

  /// Tenths matter only to a short time.
  private static func seconds(_ span: SimDuration) -> String {
    NumberFormat.fixed(span.seconds, span < .seconds(3) ? 1 : 0) + "s"
  }
}

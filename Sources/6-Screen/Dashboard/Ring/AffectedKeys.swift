import CellUI
import ClusterSim
import Formatting
import Plots

/// Words the keys of which the selected host's location reaches too few replicas, during a partition. It says
/// where the replicas are. What clients get is measured, and stands in panel 1.
struct AffectedKeys {
  private let scene: Scene
  private let marks: RingMarks
  private let swatch: Phrase
  private let location: Int
  /// For each key, by its number.
  let isShort: [Bool]

  /// Returns nil if no key is affected.
  init?(_ scene: Scene, _ marks: RingMarks, _ glyphs: Glyphs) {
    location = scene.selectedHost?.location ?? 0
    guard location < scene.shortages.count, scene.usable[location] < 1 else { return nil }
    (self.scene, self.marks, isShort) = (scene, marks, scene.shortages[location])
    swatch = KeyMark.tooFewReplicas.legend(glyphs)
  }

  private func name(_ location: Int) -> Phrase {
    .bold(scene.short(scene.simulation.shortLocationNames[location], 8), .location(location))
  }

  private var side: Phrase { scene.shortages.count > 1 ? name(location) : "this side" }
  private var onlyLeaders: Bool { scene.settings.storage.engine == .primaryReplica }
  private var lack: String { onlyLeaders ? "no " + scene.leaders.word : "too few replicas" }

  /// What the marked keys lack, as lines for the middle of the ring.
  var lines: [Phrase] { [swatch + side + .soft(" reaches"), Phrase(lack)] }

  /// A sentence such as `east reaches too few replicas of 41% of the keys.`, in wordings from long to short.
  var shares: [Phrase] {
    // The zoom has the share of the other keys, and the two must add up to 100%.
    let amount =
      scene.hasFewKeys
      ? "\(isShort.trueCount)/\(isShort.count)" : NumberFormat.percent(1 - scene.usable[location])
    let needs = onlyLeaders ? "the " + scene.leaders.word : "replicas"
    return [
      "reaches \(lack) of \(amount) of the keys.", "lacks \(needs) of \(amount) of the keys.",
      "lacks \(needs) of \(amount) of keys.", "lacks \(needs) of \(amount).",
    ].map { (scene.shortages.count > 1 ? side : .strong("This side")) + .strong(" " + $0) }
  }

  /// Where the replicas of these keys are, and those of no others. Empty if there is no such place.
  var traits: [[Phrase]] {
    // While keys move, those of one arc can have different replicas.
    guard scene.simulation.movement == nil, location < scene.simulation.clientHosts.count else {
      return []
    }
    let (clients, nodes) = (
      scene.simulation.clientHosts[location], scene.nodes.filter { $0.state != .left }
    )
    let beyond = nodes.filter { $0.state != .up || !scene.simulation.reachable(clients, $0.id) }
    guard let other = beyond.first?.location,
      let counts = marks.model.counts(
        on: NodeSet(beyond.map(\.id)), onlyLeaders: onlyLeaders, ofKeys: isShort)
    else { return [] }
    let isOneLocation = beyond.map(\.id) == nodes.filter { $0.location == other }.map(\.id)
    let place = isOneLocation ? .soft("in ") + name(other) : .soft("unreachable")
    let lines =
      onlyLeaders
      ? [swatch + "the \(scene.leaders.word)", .soft("is ") + place]
      : Self.replicas(counts, place, after: swatch)
    return [lines + (isOneLocation || scene.shortages.count < 2 ? [] : [.soft("from ") + side])]
  }

  /// Two lines such as `2 or 3 replicas` and `are in west`.
  static func replicas(_ counts: ClosedRange<Int>, _ place: Phrase, after swatch: Phrase = "")
    -> [Phrase]
  {
    let least = counts.count == 1 ? "" : "\(counts.lowerBound) \(counts.count == 2 ? "or" : "to") "
    return [
      swatch + (least + counted(counts.upperBound, "replica")),
      .soft(counts.upperBound == 1 ? "is " : "are ") + place,
    ]
  }
}

extension KeyMark {
  /// A piece of a marked arc, to put before the words that explain it.
  func legend(_ glyphs: Glyphs) -> Phrase { Phrase("\(swatch(glyphs))", style) + " " }
}

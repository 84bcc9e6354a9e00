import CellUI
import ClusterSim
import Formatting
import Studies

/// The headings above each location's nodes, which say what its own clients get.
struct LocationHeadings {
  private let scene: Scene

  init(_ scene: Scene) { self.scene = scene }

  /// The heading inside a frame, which has the name already: `clients: 50% fail`, or `clients: 99% fresh`.
  func clients(in location: Int, width: Int) -> Phrase {
    guard !scene.hasNoClients(in: location) else { return .soft("no clients") }
    guard let own = scene.experience(in: location) else { return .soft("clients") }
    let (label, text) = (Phrase.soft("clients: "), HarmText(own, scene))
    guard own.isHarmed else { return label + Self.fresh(own) }
    let wordings = own.shortenings.flatMap { harms in
      [.bare, .brief, .terse].map { label + text.phrase(harms, $0) } + [text.phrase(harms, .terse)]
    }
    return .longest(wordings, within: width)
  }

  static func fresh(_ experience: ClientExperience) -> Phrase {
    .bold("\(NumberFormat.wholePercent(experience.outcomes.share(\.fresh)))% fresh", .fresh)
  }

  /// Each location's name. While some clients are harmed, what its own get follows, as in `east clients 50%
  /// fail`. That is left out unless every heading has room for it, or else only the harmed location, whose
  /// words are the longest, would lack it.
  func names(width: Int) -> [Phrase] {
    let locations = scene.simulation.locationNames.indices
    let plain = locations.map { location in
      let name = name(location)
      return scene.hasNoClients(in: location)
        ? .longest([name + .soft(" no clients"), name], within: width) : name
    }
    // Panel 1 has the shares of a cluster's only location.
    guard locations.count > 1, scene.experience.isHarmed else { return plain }
    let withShares = locations.map { location -> Phrase in
      guard let own = scene.experience(in: location) else { return plain[location] }
      return .longest(wordings(own, after: name(location)), within: width)
    }
    return withShares.contains(where: \.isEmpty) ? plain : withShares
  }

  private func name(_ location: Int) -> Phrase {
    let names = scene.simulation.shortLocationNames
    return .bold(
      names == ["here"] ? "cluster" : scene.short(names[location], 12), .location(location))
  }

  private func wordings(_ own: ClientExperience, after name: Phrase) -> [Phrase] {
    let text = HarmText(own, scene)
    let levels =
      own.isHarmed
      ? own.shortenings.map { harms in [.bare, .brief, .terse].map { text.phrase(harms, $0) } }
      : [[.soft("ok")]]
    return levels.flatMap { words in
      words.map { name + .soft(" clients ") + $0 } + words.map { name + .soft(": ") + $0 }
    }
  }
}

import CellUI
import ClusterSim

extension Scene {
  /// Shortens a node or location name for a narrow column. Names with a common prefix lose their
  /// middle instead of their end: `europe-west-1` and `europe-west-2` become `eur…1` and `eur…2`.
  func short(_ name: String, _ width: Int) -> String {
    guard name.utf8.count > width else { return name }
    return Self.short(name, among: simulation.locationNames + nodes.map(\.name), width)
  }

  var nameWidth: Int { min(8, nodes.reduce(2) { max($0, $1.name.columns) }) }

  /// A host's name in its own color, shortened for a column of this width.
  func label(_ host: HostView, width: Int = .max) -> Phrase {
    Phrase(short(host.name, width), colors[host].with(.bold))
  }

  func label(_ id: NodeID) -> Phrase { label(simulation.host(id)) }

  static func short(_ name: String, among all: [String], _ width: Int) -> String {
    let letters = Array(name.utf8)
    let shared = all.reduce(0) { longest, other in
      other == name ? longest : max(longest, zip(letters, other.utf8).prefix { $0 == $1 }.count)
    }
    guard letters.count > width, width > 2, shared >= width - 1 else { return name }
    let end = String(name.dropFirst(shared).prefix(width / 2))
    return name.prefix(width - 1 - end.count) + "…" + end
  }
}

extension Simulation {
  func host(named name: String) -> HostView? { hostID(named: name).map(host) }

  /// The location names that panels show. Long names, such as `europe-west-paris`, are reduced to
  /// the fewest trailing words that tell them apart.
  var shortLocationNames: [String] {
    let names = locationNames
    guard names.contains(where: { $0.utf8.count > 12 }) else { return names }
    let words = names.map { $0.split(separator: "-") }
    for count in 1..<max(2, words.map(\.count).max() ?? 0) {
      let short = words.map { $0.suffix(count).joined(separator: "-") }
      if Set(short).count == names.count, short.allSatisfy({ $0.first?.isLetter == true }) {
        return short
      }
    }
    return names
  }

  /// Replaces each location name in `text` with its short form.
  func shorteningLocations(_ text: String) -> String {
    zip(locationNames, shortLocationNames).reduce(text) { text, names in
      names.0 == names.1
        ? text
        : text.replacing(names.0, with: names.1)
          .replacing(names.0.capitalizedFirst, with: names.1.capitalizedFirst)
    }
  }
}

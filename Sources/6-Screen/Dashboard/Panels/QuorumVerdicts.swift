import CellUI
import ClusterSim
import Formatting
import Studies

/// Words, for each location, whether its clients can read and write the followed key:
///
///     east reaches 1 of 3, needs 2  ✗ no quorum
///     west reaches 2 of 3, needs 2  ✓ quorum
struct QuorumVerdicts {
  private struct Row {
    var locations: [Int]
    var availability: KeyAvailability
  }

  private let scene: Scene
  private var rows: [Row]

  /// If there are more locations than `height`, those that fare alike share a row, and the worst come
  /// first.
  init(_ scene: Scene, height: Int = .max) {
    self.scene = scene
    rows = scene.simulation.locationNames.indices.compactMap { location in
      scene.availability(in: location).map {
        Row(locations: [location], availability: $0)
      }
    }
    if rows.count > height { mergeRows() }
    guard rows.count > height else { return }
    for index in rows.indices { rows[index].availability.counts = nil }
    mergeRows()
    rows = Array(rows.prefix(max(0, height)))
  }

  private mutating func mergeRows() {
    func rank(_ row: Row) -> (Int, Int) {
      let key = row.availability
      return (
        [key.canRead, key.canWrite, key.canRead && !key.mayBeStale].count { $0 }, row.locations[0]
      )
    }
    rows = Dictionary(grouping: rows, by: \.availability).map { availability, rows in
      Row(locations: rows.flatMap(\.locations).sorted(), availability: availability)
    }.sorted { rank($0) < rank($1) }
  }

  /// All rows have equally detailed counts, and their verdicts stand in one column.
  func lines(width: Int) -> [Phrase] {
    guard !rows.isEmpty else {
      return [
        .longest(["No request has used this key.", "unused key"].map(Phrase.soft), within: width)
      ]
    }
    let verdicts = rows.map { Self.wordings($0.availability) }
    let shortest = verdicts.map { $0.last!.columns }.max()!
    let names = rows.map { name($0.locations, width: max(3, width - shortest - 1)) }
    let nameWidth = rows.count > 1 ? names.map(\.columns).max()! : 0
    let beginnings = Detail.allCases.lazy.map { detail in
      zip(rows, names).map { row, name in name.leftAligned(nameWidth) + reach(row, detail) }
    }
    // Without room for both, the verdict matters more than whose it is.
    let fitting =
      beginnings.first { $0.allSatisfy { $0.columns + 1 + shortest <= width } }
      ?? (rows.count > 1 ? names : [""])
    let start = fitting.map { $0.isEmpty ? 0 : $0.columns + 1 }.max()!
    return zip(fitting, verdicts).map { beginning, wordings in
      let verdict = wordings.first { $0.columns <= width - start } ?? wordings.last!
      return beginning.leftAligned(start) + verdict
    }
  }

  private func name(_ locations: [Int], width: Int) -> Phrase {
    let all = scene.simulation.shortLocationNames
    guard all != ["here"] else { return .soft("clients") }
    let names = locations.map { Phrase.bold(all[$0], .location($0)) }
    guard names.count > 1 else {
      let name = scene.short(names[0].text, width)
      return .bold(
        name.columns > width ? name.prefix(width - 1) + "…" : name, .location(locations[0]))
    }
    let list = names.dropLast().joined(", ") + " and " + names.last!
    let count = Phrase.strong(locations.count == all.count ? "all" : "\(locations.count) DCs")
    return .longest([list, names.joined(" "), count], within: max(count.columns, width))
  }

  private enum Detail: CaseIterable { case needed, reached, fraction, none }

  /// Such as ` reaches 1 of 3, needs 2 `.
  private func reach(_ row: Row, _ detail: Detail) -> Phrase {
    guard let counts = row.availability.counts, detail != .none else { return "" }
    let isPlural = row.locations.count > 1 || scene.simulation.locationNames == ["here"]
    let owner = !counts.isLocal ? "" : isPlural ? "their " : "its "
    let fraction = Phrase.strong("\(counts.reached)") + .soft(" of \(owner)\(counts.replicas)")
    guard detail != .fraction else { return " " + fraction }
    let reached = .soft(isPlural ? " reach " : " reaches ") + fraction
    guard detail == .needed, counts.reads == counts.writes else { return reached + " " }
    return reached + .soft(isPlural ? ", need " : ", needs ") + .strong("\(counts.reads)") + " "
  }

  /// The verdict, in wordings from long to short. A `✓` says only that replicas can be reached.
  static func wordings(_ key: KeyAvailability) -> [Phrase] {
    func yes(_ texts: String...) -> [Phrase] {
      texts.map { Phrase("✓ " + $0, Style(key.mayBeStale ? .stale : .fresh)) }
    }
    func no(_ texts: String...) -> [Phrase] { texts.map { .bold("✗ " + $0, .failed) } }
    let isQuorum = key.counts.map { max($0.reads, $0.writes) > 1 } ?? false
    switch (key.canRead, key.canWrite) {
    case (true, true) where key.mayBeStale:
      return (key.usesStandIns ? yes("with stand-ins, may be stale") : []) + yes("may be stale")
    case (true, true) where key.usesStandIns: return yes("with stand-ins")
    case (true, true): return isQuorum ? yes("quorum") : yes("reachable")
    case (false, false): return isQuorum ? no("no quorum") : no("no reads or writes", "unavailable")
    case (true, false), (false, true):
      let (works, fails) = key.canRead ? ("reads", "writes") : ("writes", "reads")
      let need = key.counts.map { no("\(fails) need \(key.canRead ? $0.writes : $0.reads)") } ?? []
      let failing = need + no(fails)
      let full = (key.mayBeStale ? yes("reads may be stale") : []).map { $0 + "  " + failing[0] }
      let working = key.mayBeStale ? yes("stale reads", "stale") : yes(works)
      return full + failing.map { working[0] + "  " + $0 } + working.map { $0 + " " + no(fails)[0] }
        + no(fails)
    }
  }
}

extension Scene {
  /// Whether a location's clients can use the followed key.
  func availability(in location: Int) -> KeyAvailability? {
    var key = KeyAvailability(ofKey: state.followedKey, in: location, simulation)
    let change = max(simulation.steadyPeriod.since, simulation.leaderships.last?.from ?? .zero)
    // A request that succeeds late has still reached its quorum.
    let outcomes = simulation.metrics.outcomes.outcomes(in: diagnosis.window, of: location)
    if diagnosis.start >= change { key?.check(against: outcomes) }
    return key
  }

  /// The hazards that would give away a lesson's fault, or that don't apply to the followed key now.
  var unnamedHazards: [Hazard] {
    let hasQuorum = simulation.locationNames.indices.allSatisfy {
      replicas.count(where: simulation.side(ofLocation: $0).contains)
        >= max(promises.r ?? 0, promises.w ?? 0)
    }
    return (hidesCause ? [.skewedClock, .driftingClock] : []) + (hasQuorum ? [.partialQuorum] : [])
  }

  /// Whether clients that have no node in common can all write the followed key.
  private var bothSidesWrite: Bool {
    let sides = simulation.locationNames.indices
      .filter { availability(in: $0)?.canWrite == true }.map(simulation.side(ofLocation:))
    return sides.contains { side in sides.contains { $0.intersection(side).isEmpty } }
  }

  /// How far each of these replicas of the followed key is behind. Nil if that
  /// can't be counted, or would hide that two sides drift apart: the one that wrote last has a 0.
  func writesBehind(on replicas: [HostView]) -> [Int]? {
    if situation.isPartitioned, bothSidesWrite { return nil }
    let counts = replicas.compactMap {
      pictures.writesBehind.count(ofKey: state.followedKey, on: $0.id, in: simulation)
    }
    return counts.count == replicas.count ? counts : nil
  }
}

import CellUI
import ClusterSim
import Formatting
import Studies

/// The headings above each location's nodes. While some clients are harmed, each says what its own
/// clients get, as in `east clients 50% fail`.
struct LocationHeadings {
  private let scene: Scene
  /// Each location's harms, the largest first. Empty if no heading has a share.
  private var harms: [[Harm]] = []
  private let isMeasured: Bool

  init(_ scene: Scene) {
    self.scene = scene
    // A failover during a partition can swap the sides' shares.
    let hasFailedOver =
      scene.lesson == nil && scene.situation.isPartitioned && scene.leaders.groups == 1
      && scene.simulation.leaderships.last?.from ?? .zero > scene.diagnosis.end
    isMeasured = !scene.isMeasuring && !hasFailedOver
    guard isMeasured else { return }
    let kinds =
      scene.diagnosis.harms.isEmpty ? [] : scene.diagnosis.reportedHarms.map(\.kind).uniqued
    guard !kinds.isEmpty else { return }
    harms = scene.diagnosis.byLocation.map { outcomes in
      kinds.map { outcomes.harms($0)[0] }.sorted { $0.count > $1.count }
    }
  }

  /// A share is left out unless every heading has room for its own. Otherwise only the harmed
  /// location, whose words are the longest, would lack one.
  func phrase(_ location: Int, width: Int) -> Phrase {
    let haveRoom = harms.indices.allSatisfy { other in
      withShare(other, width: width).map { $0.columns <= width } ?? true
    }
    // Panel 1 has the shares of a cluster's only location.
    if haveRoom, harms.count > 1, let heading = withShare(location, width: width) { return heading }
    let name = name(location)
    return hasNoClients(location)
      ? .longest([name + .soft(" no clients"), name], within: width) : name
  }

  /// The heading inside a frame, which has the name already: `clients: 50% fail`, or `clients: 99% fresh`.
  func clients(in location: Int, width: Int) -> Phrase {
    guard !hasNoClients(location) else { return .soft("no clients") }
    let outcomes = scene.diagnosis.byLocation[location]
    guard isMeasured, outcomes.total > 0 else { return .soft("clients") }
    let fresh = NumberFormat.wholePercent(outcomes.share(\.fresh))
    let words = harms.isEmpty ? nil : wordings(harms[location], keepsFigure: true)
    return .longest(
      (words ?? [.bold("\(fresh)% fresh", .fresh)]).map { .soft("clients: ") + $0 }, within: width)
  }

  func hasNoClients(_ location: Int) -> Bool {
    scene.simulation.metrics.outcomes.totals[location].total == 0
      && scene.diagnosis.outcomes.total > 100 && scene.diagnosis.stalledCount == 0
  }

  private func name(_ location: Int) -> Phrase {
    let names = scene.simulation.shortLocationNames
    return .bold(
      names == ["here"] ? "cluster" : scene.short(names[location], 12), .location(location))
  }

  /// The longest heading that fits, or else the shortest. Nil if the location has no share.
  private func withShare(_ location: Int, width: Int) -> Phrase? {
    let outcomes = scene.diagnosis.byLocation[location]
    guard !harms.isEmpty, outcomes.total > 0 else { return nil }
    let name = name(location)
    let words = wordings(harms[location]) ?? [.soft("ok")]
    let shares = words.map { .soft(" clients ") + $0 }
    // The name gives way to the words, without which the share would seem to be the nodes'.
    let letters = max(2, width - shares.last!.columns - 1)
    let initials = Phrase.bold(name.text.prefix(letters) + "…", .location(location))
    let bare = words.map { name + .soft(": ") + $0 }
    // Only clients get no answer, or have reads and writes, so those words need no subject.
    let worst = harms[location].first
    let isClear = worst?.kind == .noAnswer || worst?.requests != nil && worst?.kind != .stale
    let all =
      shares.map { name + $0 } + (isClear ? bare : []) + [initials + shares.last!]
      + (isClear
        ? [name + .soft(": ") + Array(harms[location].prefix(2)).withoutNumbers]
        : harms[location].count > 1 ? [bare.last!] : [])
    return all.first { $0.columns <= width } ?? all.last
  }

  /// From long to short. Nil if no harm is worth a word.
  ///
  /// - Parameter keepsFigure: Whether the largest harm's figure counts for more than the other's name.
  private func wordings(_ harms: [Harm], keepsFigure: Bool = false)
    -> [Phrase]?
  {
    let present = harms.filter { $0.share >= Diagnosis.failingThreshold }
    guard !present.isEmpty else { return nil }
    func clause(_ harm: Harm, isBrief: Bool = false) -> Phrase {
      let (requests, share) = (
        harm.kind == .stale ? nil : harm.requests, NumberFormat.wholePercent(harm.share)
      )
      let subject =
        requests.map { isBrief ? "\(share)% \($0.plural)" : harm.countedSubject } ?? "\(share)%"
      let verb = isBrief ? harm.kind.briefestVerb : harm.kind.briefVerb
      return Phrase("\(subject) \(verb)", harm.kind.style)
    }
    let whole = present.map { clause($0) }.joined(", ")
    guard keepsFigure || present.count == 1 else {
      return [whole, Array(present.prefix(2)).withoutNumbers]
    }
    let brief = present.map { clause($0, isBrief: true) }
    return [whole, brief.joined(", "), brief[0]]
  }
}

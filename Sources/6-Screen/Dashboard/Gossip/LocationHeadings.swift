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

  init(_ scene: Scene) {
    self.scene = scene
    // A failover during a partition can swap the sides' shares.
    let hasFailedOver =
      scene.lesson == nil && scene.situation.isPartitioned && scene.leaders.groups == 1
      && scene.simulation.leaderships.last?.from ?? .zero > scene.diagnosis.end
    // Panel 1 has the shares of a cluster's only location.
    guard scene.diagnosis.byLocation.count > 1, !scene.isMeasuring, !hasFailedOver else { return }
    let kinds =
      scene.diagnosis.harms.isEmpty ? [] : scene.diagnosis.reportedHarms.map(\.kind).uniqued
    guard !kinds.isEmpty else { return }
    harms = scene.diagnosis.byLocation.map { outcomes in
      kinds.map { outcomes.harms($0)[0] }.sorted { $0.share > $1.share }
    }
  }

  func phrase(_ location: Int, width: Int) -> Phrase {
    let names = scene.simulation.shortLocationNames
    let text = names == ["here"] ? "cluster" : scene.short(names[location], 12)
    let name = Phrase.bold(text, .location(location))
    let outcomes = scene.diagnosis.byLocation[location]
    if scene.simulation.metrics.outcomes.totals[location].total == 0,
      scene.diagnosis.outcomes.total > 100, scene.diagnosis.stalledCount == 0
    {
      return .longest([name + .soft(" no clients"), name], within: width)
    }
    guard !harms.isEmpty, outcomes.total > 0 else { return name }
    let shares = wordings(harms[location], outcomes).map { .soft(" clients ") + $0 }
    // The name gives way to the words, without which the share would seem to be the nodes'.
    let letters = width - shares.last!.columns - 1
    let initials = letters < 2 ? [] : [Phrase.bold(text.prefix(letters) + "…", .location(location))]
    return .longest(
      shares.map { name + $0 } + initials.map { $0 + shares.last! } + [name], within: width)
  }

  /// From long to short. The shortest has the largest harm, as a share of all requests that it can hit.
  private func wordings(_ harms: [Harm], _ outcomes: Outcomes) -> [Phrase] {
    let present = harms.filter { $0.share >= Diagnosis.failingThreshold }
    guard let largest = present.first else { return [.soft("ok")] }
    func clause(_ harm: Harm, isBrief: Bool = false) -> Phrase {
      let isOfAll = harm.requests == nil || harm.kind == .stale
      let share = isOfAll || !isBrief ? harm.share : outcomes.share(harm.kind.count)
      let subject =
        isOfAll || isBrief ? "\(NumberFormat.wholePercent(share))%" : harm.countedSubject
      let verb = isBrief && harm.kind == .failedOrWaited ? "fail/wait" : harm.kind.briefVerb
      return Phrase("\(subject) \(verb)", harm.kind.style)
    }
    return [
      present.map { clause($0) }.joined(", "), clause(largest), clause(largest, isBrief: true),
    ]
  }
}

import CellUI
import ClusterSim
import Formatting
import Studies

/// The table in `WhyDialog` of the causes of a longer period's failures, waits and stale reads. Its counts
/// add up to that period's totals, and its shares to the headline's.
struct CauseTable {
  let diagnosis: Diagnosis
  /// The present causes come first, whatever each has cost.
  let rows: [Diagnosis.Finding]
  /// The causes that share the row "Other causes".
  private let rest: [Diagnosis.Finding]
  private let present: Diagnosis
  private let scene: Scene
  private var simulation: Simulation { scene.simulation }

  private static let maxRows = 5
  /// The causes that would give away the fault that a lesson asks for. They then share one row.
  private static let revealingKinds: [Cause.Kind] = [
    .unresponsive, .unreachable, .packetLoss, .slow, .timeout,
  ]

  init(_ slices: Range<Int>, _ scene: Scene) {
    self.scene = scene
    let hidden = scene.hidesCause ? Self.revealingKinds : []
    diagnosis = Diagnosis(scene.simulation, slices: slices).merging(hidden)
    let present = scene.diagnosis
    self.present = present
    let ranked = (diagnosis.failures + diagnosis.staleReads)
      .map { (finding: $0, now: present.count(of: $0)) }
      .sorted { ($0.now, $0.finding.count) > ($1.now, $1.finding.count) }.map(\.finding)
    rows = Array(ranked.prefix(Self.maxRows))
    rest = Array(ranked.dropFirst(Self.maxRows))
  }

  func isPast(_ finding: Diagnosis.Finding) -> Bool { present.count(of: finding) == 0 }

  /// The data centers of each column. Those that have no room share the last, and a single one would repeat
  /// the totals.
  private func columns(width: Int) -> [Range<Int>] {
    let all = simulation.locationNames.count
    let count = all == 1 ? 0 : min(all, max(3, (width - 53) / 7))
    return (0..<count).map { $0..<($0 == count - 1 ? all : $0 + 1) }
  }

  private func line(_ count: Phrase, _ title: Phrase, _ counts: [Phrase], _ share: Phrase) -> Phrase
  {
    count.rightAligned(8) + "  " + title.leftAligned(23) + " "
      + counts.map { " " + $0.rightAligned(6) }.joined("") + " " + share.rightAligned(6)
  }

  func heading(width: Int) -> Phrase {
    let names = columns(width: width).map { column in
      let name = simulation.shortLocationNames[column.lowerBound].prefix(6)
      return column.count > 1
        ? .soft("others") : Phrase.bold(String(name), .location(column.lowerBound))
    }
    // Each read of a query has its own cause.
    let count = simulation.queryMetrics.begun > 0 ? "keys" : "harmed"
    return line(.soft(count), .soft("cause"), names, .soft(scene.isMeasuring ? "then" : "now"))
  }

  func line(of finding: Diagnosis.Finding, width: Int) -> Phrase {
    let role: Role = finding.kind.isStale ? .stale : .failed
    let last = diagnosis.lastOccurrence(of: finding).map { NumberFormat.clock(wholeSeconds: $0) }
    let note =
      isPast(finding) ? last.map { "  last " + $0 } : finding.kind.isStale ? " of reads" : nil
    return line(
      .bold(NumberFormat.count(finding.count), role), .strong(title(of: finding)),
      counts([finding], width),
      Phrase(NumberFormat.percent(present.share(of: finding)))) + .soft(note ?? "")
  }

  /// The row "Other causes", if there are any.
  func others(width: Int) -> [Phrase] {
    guard !rest.isEmpty else { return [] }
    let count = NumberFormat.count(rest.reduce(0) { $0 + $1.count })
    let share = rest.filter { !$0.kind.isStale }.compactMap(present.share).reduce(0, +)
    return [
      line(
        .soft(count), .soft("Other causes"), counts(rest, width), .soft(NumberFormat.percent(share))
      )
    ]
  }

  private func counts(_ findings: [Diagnosis.Finding], _ width: Int) -> [Phrase] {
    columns(width: width).map { column in
      let counts = column.flatMap { location in
        findings.map { diagnosis.count(of: $0, in: location) }
      }
      return Phrase(NumberFormat.count(counts.reduce(0, +)))
    }
  }

  private func title(of finding: Diagnosis.Finding) -> String {
    if let symptom = symptom(finding) { return symptom.title }
    // A title depends on what most requests have in common, and must be that of the row "Why".
    let title = (reason(for: finding)?.finding ?? finding).title(simulation)
    return finding.kind.isStale ? "Stale: " + title : title
  }

  /// The mechanism of a present cause, or else what its kind means.
  func meaning(of finding: Diagnosis.Finding) -> String {
    if let symptom = symptom(finding) { return symptom.meaning }
    let mechanism = reason(for: finding).map { MechanismText(scene).clauses($0.mechanism)[0] }
    return (scene.hidesCause ? nil : mechanism) ?? finding.summary(scene.settings)
  }

  private func reason(for finding: Diagnosis.Finding) -> Explanation.Reason? {
    scene.explanation.reasons.first { $0.finding.key == finding.key }
  }

  /// Describes only the symptom of a cause that would give away the fault that a lesson asks for.
  private func symptom(_ finding: Diagnosis.Finding) -> (title: String, meaning: String)? {
    guard scene.hidesCause else { return nil }
    if finding.kind == .clockSkew { return ("Stale reads", "the database returned a stale value") }
    guard Self.revealingKinds.contains(finding.kind) else { return nil }
    let task = "; the exercise leaves it to you to find out why"
    return diagnosis.outcomes.failed == 0 || finding.isMostly(.stalled)
      ? ("No response", "the requests got no answer within \(Outcomes.stallAfter)" + task)
      : ("Timeouts", "the requests timed out" + task)
  }
}

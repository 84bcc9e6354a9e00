import CellUI
import ClusterSim
import Formatting
import Studies

/// The table in `WhyDialog` of what the latest requests got in the real run and in what-if runs.
///
///     What-if runs               writes    reads
///     sent 00:10-00:12           failed   failed   main cause
///       the real run                74%      24%   No quorum
///       without the partition        8%       2%   No response (n2)
struct WhatIfTable {
  private struct Row {
    let name: String
    let outcomes: Outcomes
    let longer: Outcomes
    let cause: String?
    var isFaultless = false
  }

  /// The real run comes first.
  private let rows: [Row]
  private let measures: [Blame.Measure]
  private let headings: [String]
  private let endsInFailures: Bool
  /// The start of a longer period that gets a column, because a run may be in a lull.
  private let longerStart: Instant?

  /// Nil if there is no run to compare with, or hardly any harm.
  init?(_ runs: WhatIfRuns) {
    let diagnosis = runs.diagnosis
    func cause(_ run: Blame.Run) -> String? {
      let failing = run.outcomes.worst.share(Harm.Kind.failedOrWaited.count)
      let isMostlyStale = run.outcomes.staleShare ?? 0 > failing + 0.01 || failing == 0
      let main = isMostlyStale ? run.staleness ?? run.failure : run.failure ?? run.staleness
      // Full queues are how a run with fewer faults can be the worse one.
      let isWorse = main?.fillsQueues == true && runs.failsMore(run)
      return main.map { runs.name(of: $0) + (isWorse ? ", full queues" : "") }
    }
    let others = runs.notable.map {
      Row(
        name: $0.name, outcomes: $0.run.outcomes, longer: $0.run.longer,
        cause: cause($0.run) ?? (runs.isChance($0.run) ? "perhaps by chance" : nil),
        isFaultless: $0.run == runs.blame.withoutFaults)
    }
    // The headline reports failures even if they are too few to be a measure.
    let own = (diagnosis.measures == [.slow] ? [.failedOrWaited(nil), .slow] : diagnosis.measures)
      .filter {
        $0.harm(in: diagnosis.outcomes).count >= WhatIfRuns.fewestRequests
      }
    guard let actual = runs.blame.actual, !others.isEmpty, !own.isEmpty else { return nil }
    // A run may have no stale reads only because its reads fail, or the other way around.
    func appears(_ measure: Blame.Measure) -> Bool {
      others.map { measure.harm(in: $0.outcomes) }.contains { $0.share >= $0.kind.threshold }
    }
    let hasFailures = own.contains { ![.stale, .slow].contains($0) }
    measures =
      own + (!hasFailures && appears(.failedOrWaited(nil)) ? [.failedOrWaited(nil)] : [])
      + (!own.contains(.stale) && appears(.stale) ? [.stale] : [])
    rows =
      [
        Row(
          name: "the real run", outcomes: diagnosis.outcomes, longer: actual.longer,
          cause: cause(actual))
      ] + others
    let isNoisy =
      own.contains(where: runs.isNoisy)
      || diagnosis.frequentFailures.contains { $0.kind == .packetLoss }
      || runs.blame.omissions.contains { $0.run.failure?.kind == .packetLoss }
      || runs.notable.contains { runs.isChance($0.run) }
    headings = ["What-if runs" + (isNoisy ? " (noisy)" : ""), "sent " + diagnosis.period]
    let hasLull = isNoisy && hasFailures && !runs.notable.map(\.run).allSatisfy(runs.blame.isSteady)
    longerStart = hasLull ? runs.blame.longerStart : nil
    endsInFailures = diagnosis.endOfWaits == .failed
  }

  /// The table's lines, and then those of a shorter one without the runs that say least.
  func versions(width: Int) -> [[Phrase]] {
    func shares(_ row: Row) -> [Double] { measures.map { $0.harm(in: row.outcomes).share } }
    let different = rows.dropFirst().filter { row in
      row.cause != rows[0].cause
        || zip(shares(row), shares(rows[0])).contains { abs($0 - $1) > 0.1 * $1 }
    }
    // The harm that no fault causes changes how every other row reads.
    let inherent = rows.filter { $0.isFaultless && $0.cause != nil }
    let best = measures.indices.compactMap { index in
      different.filter { !$0.isFaultless }.min { shares($0)[index] < shares($1)[index] }
    }
    let kept =
      (inherent + best + (different.isEmpty ? Array(rows.dropFirst()) : different))
      .map(\.name).uniqued.prefix(3)
    let short = [rows[0]] + rows.filter { kept.contains($0.name) }
    return [rows, short].map { lines($0, width: width) }
  }

  private func lines(_ rows: [Row], width: Int) -> [Phrase] {
    let hidden = self.rows.count - rows.count
    let headings = [headings[0] + (hidden > 0 ? ", \(hidden) hidden" : ""), headings[1]]
    var columns = measures.map { measure in
      Self.aligned(heading(of: measure).map(Phrase.soft) + rows.map { cell(measure, $0.outcomes) })
    }
    if let longerStart {
      let heading = ["the same", "since " + NumberFormat.clock(wholeSeconds: longerStart)].map(
        Phrase.soft)
      columns.insert(Self.aligned(heading + rows.map { cell(measures[0], $0.longer) }), at: 1)
    }
    let room = width - columns.reduce(0) { $0 + $1[0].columns }
    let names = headings + rows.map { "  " + $0.name }
    let widest = max(1, min(room, names.map(\.columns).max()!))
    columns.insert(
      names.enumerated().map { index, name in
        let text = name.columns > widest ? name.prefix(widest - 1) + "…" : name
        return Phrase(text.leftAligned(widest), index == 0 ? .strong : index == 1 ? .soft : .text)
      }, at: 0)
    let causes = ["", "main cause"] + rows.map { $0.cause ?? "" }
    if rows.contains(where: { $0.cause != nil }), causes.map(\.columns).max()! + 2 <= room - widest
    {
      columns.append(causes.map { .soft("  " + $0) })
    }
    return names.indices.map { line in columns.map { $0[line] }.joined("") }
  }

  /// Two words such as `writes` and `failed`.
  private func heading(of measure: Blame.Measure) -> [String] {
    let requests = measure.harm(in: rows[0].outcomes).requests
    let all = rows.map { $0.outcomes.of(requests) }.reduce(Outcomes(), +)
    let kind = endsInFailures ? .failedOrWaited : Harm.Kind.describing(all)
    let verb =
      switch measure {
      case .stale: "stale"
      case .slow: "over \(Outcomes.slowAfter)"
      default: kind.verb
      }
    return [requests?.plural ?? "requests", verb]
  }

  private func cell(_ measure: Blame.Measure, _ outcomes: Outcomes) -> Phrase {
    let harm = measure.harm(in: outcomes)
    let total = outcomes.of(harm.requests).total
    let isCounted = total < Harm.fewestForShare && (1..<max(1, total)).contains(harm.count)
    let text = isCounted ? "\(harm.count)/\(total)" : NumberFormat.percent(harm.share)
    let kind = harm.kind == .failedOrWaited ? .describing(outcomes.of(harm.requests)) : harm.kind
    return Phrase(text, harm.share >= kind.threshold ? kind.style : .text)
  }

  private static func aligned(_ cells: [Phrase]) -> [Phrase] {
    let width = 2 + cells.map(\.columns).max()!
    return cells.map { Phrase(String(repeating: " ", count: width - $0.columns)) + $0 }
  }
}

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
    let cause: String?
    /// The cause without its host.
    let briefCause: String?
    /// Whether the run has no fault, and harms clients anyway.
    let isInherent: Bool
    let isFaultless: Bool
  }

  /// The real run comes first.
  private let rows: [Row]
  private let measures: [Blame.Measure]
  private let headings: [String]
  private let endsInFailures: Bool

  /// Nil if there is no run to compare with, or hardly any harm.
  init?(_ runs: WhatIfRuns) {
    let diagnosis = runs.diagnosis
    let notable = runs.notable
    // The headline reports failures even if they are too few to be a measure.
    let own = (diagnosis.measures == [.slow] ? [.failedOrWaited(nil), .slow] : diagnosis.measures)
      .filter {
        $0.harm(in: diagnosis.outcomes).count >= WhatIfRuns.fewestRequests
      }
    guard let actual = runs.blame.actual, !notable.isEmpty, !own.isEmpty else { return nil }
    // A run may have no stale reads only because its reads fail, or the other way around.
    func appears(_ measure: Blame.Measure) -> Bool {
      notable.map { measure.harm(in: $0.run.outcomes) }.contains { $0.share >= $0.kind.threshold }
    }
    let hasFailures = own.contains { ![.stale, .slow].contains($0) }
    measures =
      own + (!hasFailures && appears(.failedOrWaited(nil)) ? [.failedOrWaited(nil)] : [])
      + (!own.contains(.stale) && appears(.stale) ? [.stale] : [])
    // The queues of an overloaded cluster fill and drain in waves, which any change shifts.
    func isSwing(_ run: Blame.Run) -> Bool {
      [actual, run].allSatisfy { $0.failure?.kind == .overloaded }
        && (1.05..<1.3).contains(runs.blame.remainder(of: .failedOrWaited(nil), in: run))
    }
    let isNoisy =
      own.contains(where: runs.isNoisy)
      || diagnosis.frequentFailures.contains { $0.kind == .packetLoss }
      || runs.blame.omissions.contains { $0.run.failure?.kind == .packetLoss }
      || notable.contains { runs.isChance($0.run) || isSwing($0.run) }
    // If any run is in a lull, all are compared over a longer period, whose causes aren't kept.
    let hasLull = isNoisy && hasFailures && !notable.map(\.run).allSatisfy(runs.blame.isSteady)
    func row(_ name: String, _ run: Blame.Run, latest: Outcomes) -> Row {
      Row(
        name: name, outcomes: hasLull ? run.longer : latest,
        cause: hasLull ? nil : runs.mainCause(of: run),
        briefCause: hasLull ? nil : runs.mainCause(of: run, withHost: false),
        isInherent: run == runs.blame.withoutFaults && runs.mainCause(of: run) != nil,
        isFaultless: run == runs.blame.withoutFaults)
    }
    rows =
      [row("the real run", actual, latest: diagnosis.outcomes)]
      + notable.map { row($0.name, $0.run, latest: $0.run.outcomes) }
    let compared = hasLull ? Diagnosis(runs.simulation, slices: runs.blame.longerWindow) : diagnosis
    headings = ["What-if runs" + (isNoisy ? " (noisy)" : ""), "sent " + compared.period]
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
    let inherent = rows.filter(\.isInherent)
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
    let room = width - columns.reduce(0) { $0 + $1[0].columns }
    let names = headings + rows.map { "  " + $0.name }
    func rest(beside column: [String]) -> Int { room - (column.map(\.columns).max() ?? 0) }
    let wordings = [\Row.cause, \.briefCause].map { cause in
      (["", "main cause"] + rows.map { $0[keyPath: cause] ?? "" }).map { "  " + $0 }
    }
    // To show that the causes differ, one name may have a line of its own.
    let spareLines = rows.compactMap(\.briefCause).uniqued.count > 1 ? 1 : 0
    let causes = wordings.first { column in
      rows.contains { $0.cause != nil }
        && headings.allSatisfy { $0.columns <= rest(beside: column) }
        && names.count { $0.columns > rest(beside: column) } <= spareLines
    }
    if let causes { columns.append(causes.map(Phrase.soft)) }
    let widest = names.map(\.columns).filter { $0 <= rest(beside: causes ?? []) }.max() ?? 0
    return names.enumerated().flatMap { line, name -> [Phrase] in
      let style: Style = line == 0 ? .strong : line == 1 ? .soft : .text
      let figures = columns.map { $0[line] }.joined("")
      return name.columns <= widest
        ? [Phrase(name.leftAligned(widest), style) + figures]
        : [Phrase(name, style), Phrase("".leftAligned(widest)) + figures]
    }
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

extension WhatIfRuns {
  fileprivate func mainCause(of run: Blame.Run, withHost: Bool = true) -> String? {
    let failing = run.outcomes.worst.share(Harm.Kind.failedOrWaited.count)
    let isMostlyStale = run.outcomes.staleShare ?? 0 > failing + 0.01 || failing == 0
    let main = isMostlyStale ? run.staleness ?? run.failure : run.failure ?? run.staleness
    // Full queues are how a run with fewer faults can be the worse one.
    let isWorse = main?.fillsQueues == true && failsMore(run)
    return main.map { name(of: $0, withHost: withHost) + (isWorse ? ", full queues" : "") }
  }
}

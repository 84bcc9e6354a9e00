import CellUI
import ClusterSim
import Formatting
import Plots
import Studies

/// The figures beside the chart of panel 1, which are also its legend:
///
///     ■ failed   51% of requests
///     ■ stale     0% of reads
///     0 writes lost   p99 14ms
struct ClientFigures {
  static let width = 31

  private let scene: Scene
  private var diagnosis: Diagnosis { scene.diagnosis }

  init(_ scene: Scene) { self.scene = scene }

  static func swatch(_ area: Role) -> Phrase { Phrase("■", Style(area, shade: 15)) }

  func draw(_ canvas: inout Canvas) {
    let labels = labels
    // The figures stand in one column, which the longer label moves.
    let shares = labels.map { row($0, $1, labels.count > 2 ? 16 : 14) }
    guard canvas.height > shares.count || labels.count < 3 else {
      canvas.lines(0, 0, shares.dropLast() + [sharedRow(labels.last!.label)])
      return
    }
    let totals = Phrase.longest(
      [(false, "   "), (false, "  "), (true, "   ")].map { self.totals(isBrief: $0).joined($1) },
      within: Self.width)
    canvas.lines(0, 0, shares + [totals] + median)
  }

  /// The harms and the totals side by side: `50% fail   0 writes lost   p99 15ms`.
  func row(width: Int) -> Phrase {
    let failed = figure(Harm(.failed, of: nil, in: diagnosis.outcomes)) + .soft(" fail")
    let shares =
      scene.isMeasuring
      ? [""]
      : scene.experience.isHarmed
        ? HarmText(scene.experience, scene).wordings(.brief, .terse) : [failed]
    let rests = [totals(isBrief: false) + median, totals(isBrief: true), lost(isBrief: true)]
    let rows = shares.flatMap { share in rests.map { [share] + $0 } } + [[shares.last!]]
    return .longest(rows.map { $0.filter { !$0.isEmpty }.joined("   ") }, within: width)
  }

  /// The median latency, beside a text that quotes it. Otherwise only the zoom of the latency has it.
  private var median: [Phrase] { quoted("p50") == nil ? [] : [latency("p50", 0.5)] }

  private var labels: [(label: Phrase, kind: Harm.Kind)] {
    [(Self.swatch(.failedArea) + .soft(" failed"), .failed)]
      + (noAnswerLabel.map { [($0, .noAnswer)] } ?? [])
      + [(Self.swatch(.staleArea) + .soft(" stale"), .stale)]
  }

  /// The lost writes, with the p99 latency or else the writes at risk.
  private func totals(isBrief: Bool) -> [Phrase] {
    atRisk(isBrief: isBrief).map { [$0] + lost(isBrief: true) }
      ?? lost(isBrief: isBrief) + [latency("p99", 0.99)]
  }

  private func atRisk(isBrief: Bool) -> Phrase? {
    guard case let count = scene.countAtRisk, count > 0 else { return nil }
    return .bold(NumberFormat.count(count), .stale)
      + .soft((isBrief ? "" : " " + plural(count, "write")) + " at risk")
  }

  /// Nil unless the chart has requests without an answer.
  var noAnswerLabel: Phrase? {
    let record = scene.simulation.metrics.requests
    let shown = max(0, record.current - OutcomeChart.spanSlices)..<record.current + 1
    guard diagnosis.outcomes.stalled + record.outcomes(in: shown).count(.noAnswer) > 0 else {
      return nil
    }
    let hatch = StackedOutcomes.hatch
    return Phrase("\(hatch.scalar)", hatch.style) + .soft(" no answer")
  }

  /// The row of a harm, whose first figure ends at a column.
  private func row(_ label: Phrase, _ kind: Harm.Kind, _ column: Int) -> Phrase {
    let wordings = wordings(kind).map { figure, words in
      label + String(repeating: " ", count: max(1, column - label.columns - figure.columns))
        + figure
        + words
    }
    return .longest(wordings, within: Self.width)
  }

  /// The share of stale reads, and the totals, in one row. The headline has the writes at risk too, so they give
  /// way to lost ones.
  private func sharedRow(_ label: Phrase) -> Phrase {
    let share = label + " " + figure(scene.experience.shares(of: .stale)[0])
    let risk = scene.simulation.lostWrites.harmful == 0 ? atRisk(isBrief: true) : nil
    let rests = [totals(isBrief: true), risk.map { [$0] } ?? lost(isBrief: true)]
    return .longest(rests.map { ([share] + $0).joined("  ") } + [share], within: Self.width)
  }

  /// A harm's share and what it is of, from long to short.
  private func wordings(_ kind: Harm.Kind) -> [(figure: Phrase, words: Phrase)] {
    if let change = scene.unmeasuredChange {
      let all = figure(Harm(kind, of: kind == .stale ? .read : nil, in: diagnosis.outcomes))
      return [" before " + NumberFormat.clock(wholeSeconds: change), ""].map { (all, .soft($0)) }
    }
    let harms = scene.experience.shares(of: kind)
    let plural = scene.sendsOnlyQueries ? nil : harms[0].requests?.plural
    let noun = plural ?? scene.requestNoun
    var words = [" of " + noun, " " + noun].map(Phrase.soft)
    if let reads = harms.dropFirst().first {
      words = [" writes, ", " writes "].map { .soft($0) + figure(reads) + .soft(" reads") }
      // Of two shares, only the one that the headline would keep is left.
      let kept = scene.experience.largest(of: harms)!
      return words.map { (figure(harms[0]), $0) }
        + [(figure(kept), .soft(" of " + kept.requests!.plural))]
    } else if kind == .stale, harms[0].count > 0, diagnosis.staleReads.map(\.kind) == [.cache] {
      words.insert(contentsOf: [" of reads (cache)", " reads (cache)"].map(Phrase.soft), at: 0)
    }
    return words.map { (figure(harms[0]), $0) }
  }

  private func figure(_ harm: Harm) -> Phrase {
    guard diagnosis.outcomes.of(harm.requests).total > 0 else { return .soft("-") }
    let isNotable = scene.experience.isHarmed && scene.experience.harms.contains(harm)
    return Phrase(harm.figure, isNotable && !scene.isMeasuring ? harm.kind.style : plain)
  }

  private var plain: Style { scene.isMeasuring ? .soft : Style(.text, .bold) }

  /// The lost writes of the whole run, or else the overwritten ones. There is no figure where a zero would contradict the lost items or
  /// transfers that panel 6 reports.
  private func lost(isBrief: Bool) -> [Phrase] {
    let simulation = scene.simulation
    let (writes, isOpen) = (simulation.lostWrites, simulation.mayHaveLostMoreWrites)
    let areOverwritten = writes.harmful == 0 && writes.concurrent > 0
    let lost = areOverwritten ? writes.concurrent : writes.harmful
    guard lost > 0 || simulation.items.lost == 0 && simulation.workLostInTiers.isEmpty else {
      return []
    }
    let count = lost < 10_000 ? NumberFormat.count(lost) : NumberFormat.compact(lost)
    let figure = Phrase(
      count + (isOpen && lost > 0 ? "+" : ""), writes.harmful == 0 ? plain : Style(.failed, .bold))
    let words =
      (areOverwritten ? " overwritten" : (isBrief ? "" : " " + plural(lost, "write")) + " lost")
      + (isOpen && lost == 0 ? " so far" : "")
    return [figure + .soft(words)]
  }

  private func quoted(_ name: String) -> String? {
    scene.lesson?.quotedValue(of: name, in: scene.simulation).map {
      NumberFormat.duration(milliseconds: $0)
    }
  }

  private func latency(_ name: String, _ quantile: Double) -> Phrase {
    .soft(name + " ") + Phrase(quoted(name) ?? diagnosis.latency(quantile), plain)
  }
}

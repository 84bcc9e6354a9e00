import CellUI
import ClusterSim
import Formatting
import Studies

/// The dashboard's one-line summary: which faults are active, and what clients get.
///
/// It states both, and neither compares nor explains.
struct Headline {
  private let scene: Scene
  private var diagnosis: Diagnosis { scene.diagnosis }
  private var simulation: Simulation { scene.simulation }

  /// From this share on, a second harm matters more than the name of a lone fault.
  private static let minSecondShare = 0.05

  init(_ scene: Scene) { self.scene = scene }

  /// The longest wording that fits, or else the shortest.
  func phrase(width: Int = .max) -> Phrase {
    let wordings = wordings
    return wordings.first { $0.columns <= width } ?? wordings.last!
  }

  /// The longest wording that fits two rows, without a break inside a clause if there is such a wording.
  func twoLines(width: Int) -> [Phrase] {
    let wordings = wordings
    return [[".", ",", ":"], [""]].lazy.compactMap { marks in
      wordings.lazy.compactMap { $0.broken(at: width, after: marks) }.first
    }.first ?? [wordings.last!]
  }

  /// From long to short.
  private var wordings: [Phrase] {
    let results = results
    let largest = mainHarm.map { [$0] } ?? []
    let brief = largest.map { sentence([$0], isShort: true) }
    // Beside a lesson, there may be no room to tell reads from writes: `29% fail.`
    let bare = largest.filter { $0.kind != .stale }.map {
      sentence([Harm($0.kind, of: nil, in: diagnosis.outcomes)], isShort: true, isBare: true)
    }
    func stating(_ states: [String], _ results: [Phrase]) -> [Phrase] {
      states.flatMap { state in results.map { .strong(state + ". ") + $0 } }
    }
    let isSecondSmall = harms.count { $0.share >= Self.minSecondShare } < 2
    let state = HeadlineState(scene, isDelayed: harms.isEmpty && delay != nil)
    let names = state.wordings
    let isFirstSmall = !scene.isMeasuring && harms.allSatisfy { $0.share < Self.minSecondShare }
    let withLoss = loss.map { loss in
      (results + (isSecondSmall ? brief : [])).map { loss + " " + $0 }
        + (isFirstSmall ? [loss] : [])
    }
    // What happens to acknowledged writes matters more than the fault's name or a second harm.
    let lossFirst = loss.map { loss in
      stating(names, brief.map { loss + " " + $0 }) + (results + brief).map { loss + " " + $0 }
        + [loss]
    }
    return stating(names, withLoss ?? []) + (lossFirst ?? []) + stating(names, results)
      + stating(names, isSecondSmall || !state.counts.isEmpty ? brief : [])
      + stating(state.counts, results) + results
      + (isSecondSmall || harms[0].kind != harms[1].kind ? brief + bare : bare)
  }

  /// Only the harm to clients, in short wordings from long to short. Empty while there is none.
  var harmWordings: [Phrase] {
    let largest = harms.sorted { $0.share > $1.share }.prefix(2)
    var wordings: [Phrase] = []
    if let first = mainHarm {
      let bare = first.kind == .stale ? first : Harm(first.kind, of: nil, in: diagnosis.outcomes)
      wordings =
        sentences(harms.filter(largest.contains)).dropFirst()
        + [sentence([first], isShort: true), sentence([bare], isShort: true, isBare: true)]
    }
    guard let loss else { return wordings }
    return wordings.map { loss + " " + $0 } + (wordings.isEmpty ? [loss] : wordings)
  }

  /// What the present incident does to acknowledged writes, such as `14 writes lost.` Nil if it does nothing.
  private var loss: Phrase? {
    let (atRisk, lost) = (scene.countAtRisk, scene.hidesCause ? 0 : scene.writesLostInIncident)
    let figure = NumberFormat.count(lost) + (simulation.mayHaveLostMoreWrites ? "+" : "")
    let more = scene.hasLostWritesBeforeIncident ? " more" : ""
    let conflicts = scene.conflictsAfterHeal
    let parts: [(count: Int, words: Phrase)] = [
      (atRisk, .bold(counted(atRisk, "write") + " at risk.", .stale)),
      (lost, .bold("\(figure)\(more) \(plural(lost, "write")) lost.", .failed)),
      (conflicts, .bold(counted(conflicts, "key") + " in conflict.", .stale)),
    ].filter { $0.0 > 0 }
    return parts.isEmpty ? nil : parts.map(\.words).joined(" ")
  }

  private var harms: [Harm] {
    scene.isMeasuring ? [] : diagnosis.harms
  }

  /// The harm to name where only one fits. If many requests fail and many get no answer, either alone would
  /// understate the outage.
  private var mainHarm: Harm? {
    let large = harms.filter { $0.share >= Self.minSecondShare }.map(\.kind)
    let unserved =
      Harm.Kind.unserved.allSatisfy(large.contains) ? diagnosis.outcomes.harms(.failedOrWaited) : []
    return (unserved + harms).max { $0.share < $1.share }
  }

  /// What clients get, in wordings from long to short.
  private var results: [Phrase] {
    let (outcomes, waiting) = (diagnosis.outcomes, diagnosis.stalledCount)
    if outcomes.total == 0, waiting == 0, simulation.isQuiet {
      guard scene.disruptions.isEmpty else { return ["No requests."] }
      return [Phrase("The key ") + .key(".") + " lets you send requests by hand.", "No requests."]
    }
    if scene.isMeasuring { return ["Measuring."] }
    let harms = harms
    let largest = harms.sorted { $0.share > $1.share }.prefix(2)
    if !harms.isEmpty { return sentences(harms.filter(largest.contains)) }
    if waiting > 0 {
      let noun = diagnosis.backlog == waiting ? "earlier request" : "request"
      return [.strong("\(counted(waiting, noun + " is", noun + "s are")) waiting.")]
    }
    if outcomes.total == 0 { return ["No requests have finished yet."] }
    if outcomes.unserved > 0 { return sentences(diagnosis.reportedHarms) }
    if hasKeptAllWrites { return delay ?? ["No acknowledged write was lost."] }
    if !scene.hidesCause, case .healing(let keys) = scene.situation.status, keys > 0 {
      let about = simulation.comparesAllKeys ? "" : "about "
      return [.bold("Replicas still differ on \(about)\(counted(keys, "key")).", .stale)]
    }
    if outcomes.total < Harm.fewestForShare, !scene.disruptions.isEmpty, scene.lesson == nil {
      return delay ?? [Phrase("0 of \(counted(outcomes.total, "request")) failed.")]
    }
    let scope = scene.disruptedTier.map { "Outside the \($0), no" } ?? "No"
    let noun = scene.countsSubqueries ? "subqueries" : "requests"
    return delay ?? pastHarm ?? [Phrase("\(scope) \(noun) are failing.")]
  }

  /// How many requests the latest fault has harmed, once it harms none. Nil if that is 0, or if the
  /// count would include another fault's harm or answer a lesson's question.
  private var pastHarm: [Phrase]? {
    guard scene.lesson == nil, !scene.hidesCause, let fault = scene.disruptions.last,
      !simulation.faultEnds.contains(where: { $0 > fault.at }),
      let before = simulation.pastActions.first(where: { $0.at == fault.at })?.before
    else { return nil }
    let since = (simulation.metrics.outcomes.total - before).afterOneSecond
    guard since.unserved > 0 else { return nil }
    let fate = since.stalled <= 0 ? "failed" : since.failed == 0 ? "got no answer" : "not served"
    let (long, short) = (counted(since.unserved, "request"), NumberFormat.count(since.unserved))
    return [
      .strong("\(long) \(fate).") + " No requests are failing now.",
      .strong("\(long) \(fate),") + " none now.", .strong("\(short) \(fate),") + " none now.",
    ]
  }

  /// Whether a partition that tested a choice about writes is over, and the run has lost none.
  private var hasKeptAllWrites: Bool {
    scene.writeComparison != nil && scene.disruptions.isEmpty && !scene.hidesCause
      && simulation.lostWrites.harmful == 0 && !simulation.mayHaveLostMoreWrites
  }

  /// What is slow or behind although every request succeeds. Nil if nothing is.
  private var delay: [Phrase]? {
    // The share must agree with the p99 below it, even where a lesson's figures are of a longer time.
    let slow = simulation.metrics.outcomes.outcomes(in: diagnosis.window).harms(.slow)
    let quoted = scene.lesson?.quotedValue(of: "p99", in: simulation)
    let isRefuted = quoted.map { $0 <= Outcomes.slowAfter.seconds * 1000 } ?? false
    if slow[0].share >= Harm.Kind.slow.threshold, !isRefuted { return sentences(slow) }
    if let missed = scene.missedObjective {
      return [
        .strong("The run so far misses \(missed.text): \(missed.measured)."),
        .strong("The run misses \(missed.text)."),
      ]
    }
    guard let backlog = simulation.backlog, !scene.hidesCause else { return nil }
    return [backlog.text, backlog.brief].map { .bold($0.capitalizedFirst + ".", .stale) }
  }

  /// Words one or two shares, from long to short. Only two different harms need the shortest wording,
  /// `16% fail, 35% of reads stale`, to leave room for the faults.
  private func sentences(_ harms: [Harm]) -> [Phrase] {
    [false, true].map { sentence(harms, isShort: $0) }
      + (harms.count > 1 ? [sentence(harms, isShort: true, isBare: true)] : [])
  }

  private func sentence(_ harms: [Harm], isShort: Bool, isBare: Bool = false) -> Phrase {
    func clause(_ harm: Harm) -> Phrase {
      let share = NumberFormat.percent(harm.share)
      let whole =
        isBare
        ? share
        : scene.countsSubqueries
          ? share + " of subqueries" : harm.kind == .noAnswer ? harm.figure : nil
      let subject = (harm.requests == nil ? whole : nil) ?? harm.countedSubject
      let predicate =
        isBare && harm.requests == nil
        ? harm.kind.briefestVerb : isShort ? nil : Self.predicates[harm.kind]
      return Phrase("\(subject) \(predicate ?? harm.kind.briefVerb)", harm.kind.style)
    }
    let last = harms.last!
    let end = clause(last) + "."
    guard harms.count > 1, let first = harms.first else { return end }
    return first.kind == last.kind
      ? Phrase(first.countedSubject + " and ", first.kind.style) + end
      : clause(first) + (isShort ? ", " : ", and ") + end
  }

  private static let predicates: [Harm.Kind: String] = [
    .failed: "are failing", .noAnswer: "get no answer within \(Outcomes.stallAfter)",
    .stale: "are stale",
  ]
}

extension Scene {
  /// Whether a lesson is about queries that fan out. The panels count their parts, and must not seem to
  /// contradict what the lesson says of whole queries.
  var countsSubqueries: Bool { lesson != nil && settings.workload.queryShare > 0 }
}

import CellUI
import ClusterSim
import Formatting
import Studies

/// The dashboard's one-line summary: which faults are active, and what clients get.
///
/// It states both, and neither compares nor explains. `causes.md` lists every template, and a test
/// holds the headlines of random runs against that list.
struct Headline {
  private let scene: Scene
  private var diagnosis: Diagnosis { scene.diagnosis }
  private var simulation: Simulation { scene.simulation }

  /// From this share on, a second harm matters more than the faults' names.
  private static let minSecondShare = 0.05

  init(_ scene: Scene) { self.scene = scene }

  /// The longest wording that fits, or else the shortest.
  func phrase(width: Int = .max) -> Phrase {
    let results = results
    let largest = scene.isMeasuring ? [] : harms.max { $0.share < $1.share }.map { [$0] } ?? []
    let brief = largest.map { sentences([$0], ending: diagnosis.endOfWaits).last! }
    // Beside a lesson, there may be no room to tell reads from writes: `29% fail or wait.`
    let bare = largest.filter { $0.kind != .stale }.map {
      let all = Harm($0.kind, of: nil, in: diagnosis.outcomes)
      return sentence([all], isShort: true, isBare: true, ending: diagnosis.endOfWaits)
    }
    func stating(_ states: [String], _ results: [Phrase]) -> [Phrase] {
      states.flatMap { state in results.map { .strong(state + ". ") + $0 } }
    }
    let isSecondSmall = harms.count { $0.share >= Self.minSecondShare } < 2
    let state = HeadlineState(scene, isDelayed: harms.isEmpty && delay != nil)
    let names = state.wordings
    // Figures from before a change must not look current, which matters more than the state's details.
    let dated =
      scene.isMeasuring
      ? stating(names + state.counts, [results[0]])
      : stating(names + state.counts, trend ?? []) + (trend ?? [])
    let wordings =
      dated + stating(names, results) + stating(names, isSecondSmall ? brief : [])
      + stating(state.counts, results) + results
      + (isSecondSmall || harms[0].kind != harms[1].kind ? brief + bare : bare)
    return wordings.first { $0.columns <= width } ?? wordings.last!
  }

  /// Whether a request that will time out counts as failed or as waiting depends only on its age, so
  /// the two are one share.
  private var harms: [Harm] {
    let all = diagnosis.harms
    let kinds = Set(all.map(\.kind))
    let (failed, waited) = (diagnosis.outcomes.failed, diagnosis.outcomes.waited)
    // A share that is too small to report alone can still be much of the sum.
    let areAlike = !kinds.isSubset(of: [.stale]) && 4 * min(failed, waited) > max(failed, waited)
    guard kinds.isSuperset(of: [.failed, .waited]) || areAlike else { return all }
    return diagnosis.outcomes.harms(.failedOrWaited).filter { $0.count > 0 }
      + all.filter { $0.kind == .stale }
  }

  /// What clients get, in wordings from long to short.
  private var results: [Phrase] {
    let (outcomes, waiting) = (diagnosis.outcomes, diagnosis.stalledCount)
    if outcomes.total == 0, waiting == 0, simulation.isQuiet {
      guard scene.disruptions.isEmpty else { return ["No requests."] }
      return [Phrase("The key ") + .key(".") + " lets you send requests by hand.", "No requests."]
    }
    let harms = harms
    if scene.isMeasuring, !scene.isFailingUnmeasured {
      guard let harm = harms.max(by: { $0.share < $1.share }),
        scene.wasHarmedBeforeTheChange, let change = scene.unmeasuredChange
      else { return ["Measuring."] }
      let verbs: [Harm.Kind: String] = [.failed: "failed", .stale: "were stale", .waited: "waited"]
      let isOneKind = harm.requests != nil && diagnosis.onlyAffected != nil
      let share =
        harm.kind != .failed || isOneKind
        ? harm.countedSubject : NumberFormat.percent(outcomes.share(\.failed))
      let time = NumberFormat.clock(wholeSeconds: change)
      let past = "Just before \(time), \(share) \(verbs[harm.kind] ?? "failed or waited")."
      return [Phrase("Measuring. " + past), "Measuring."]
    }
    if let trend { return trend }
    let largest = harms.sorted { $0.share > $1.share }.prefix(2)
    if !harms.isEmpty {
      return sentences(harms.filter(largest.contains), ending: diagnosis.endOfWaits)
    }
    if waiting > 0 {
      let noun = outcomes.stalled == 0 ? "earlier request" : "request"
      return [.strong("\(counted(waiting, noun + " is", noun + "s are")) waiting.")]
    }
    if outcomes.total == 0 { return ["No requests have finished yet."] }
    if outcomes.failed > 0 {
      let harm = outcomes.harms(.failed)[0]
      guard diagnosis.endOfFailures != nil else { return sentences([harm]) }
      return [Phrase(harm.countedSubject + " failed", harm.kind.style) + "."]
    }
    if !scene.hidesCause, case .healing(let keys) = scene.situation.status, keys > 0 {
      let about = simulation.comparesAllKeys ? "" : "about "
      return [.bold("Replicas still differ on \(about)\(counted(keys, "key")).", .stale)]
    }
    if outcomes.total < Harm.fewestForShare, !scene.disruptions.isEmpty, scene.lesson == nil {
      return delay ?? [Phrase("0 of \(counted(outcomes.total, "request")) failed.")]
    }
    let scope = scene.disruptedTier.map { "Outside the \($0), no" } ?? "No"
    let noun = scene.countsSubqueries ? "subqueries" : "requests"
    return delay ?? [Phrase("\(scope) \(noun) are failing.")]
  }

  /// Puts the diagnosed requests in the past, if newer ones have already fared clearly otherwise.
  private var trend: [Phrase]? {
    let harms = harms
    let kind = harms.first?.kind ?? .failed
    if scene.lesson == nil, harms.map(\.kind) == [.failed, .stale], diagnosis.endOfFailures != nil {
      func wording(_ subject: String, isShort: Bool) -> Phrase {
        Phrase(subject + " failed", kind.style) + (isShort ? ", " : ", and ")
          + sentence([harms[1]], isShort: isShort, ending: nil)
      }
      let subject = harms[0].countedSubject
      let bare = harms[0].requests == nil ? NumberFormat.percent(harms[0].share) : subject
      return [wording(subject, isShort: false), wording(bare, isShort: true)]
    }
    if scene.lesson == nil, harms.map(\.kind) == [.stale], scene.situation.isRepaired,
      diagnosis.mainStaleReads.first?.kind == .replica,
      simulation.lastEndedFault?.recovered ?? .zero > diagnosis.start,
      !scene.promises.database.freshReads.hazards.contains(.replicaReads)
    {
      return [Phrase(harms[0].countedSubject + " were stale", kind.style) + "."]
    }
    guard scene.lesson == nil, harms.allSatisfy({ $0.kind == kind }),
      let verb = [Harm.Kind.failed: "failed", .waited: "waited"][kind]
    else { return nil }
    let newer = NumberFormat.percent(diagnosis.leastNewerFailures)
    guard let first = harms.first else {
      return diagnosis.isWorsening ? [.bold("Failures are rising: \(newer) so far.", .failed)] : nil
    }
    func past(_ ending: String) -> [Phrase] {
      let bare = first.requests == nil ? [NumberFormat.percent(first.share)] : []
      return ([harms.map(\.countedSubject).listed] + bare).map {
        Phrase("\($0) \(verb)", kind.style) + Phrase(ending)
      }
    }
    if kind == .failed, let end = diagnosis.endOfFailures {
      // The clock rounds down to tenths, which would make it too early.
      return past(", but none since \(NumberFormat.clock(end + .milliseconds(99))).") + past(".")
    }
    let since = "since \(NumberFormat.clock(wholeSeconds: diagnosis.end))."
    if kind == .failed, diagnosis.isWorsening {
      // A lower bound near the older share would hide the rise.
      guard diagnosis.leastNewerFailures > first.share + 0.1 else {
        return past(", and far more \(since)") + past(", now far more.")
      }
      return past(", and at least \(newer) \(since)") + past(", now at least \(newer).")
    }
    guard diagnosis.isImproving else { return nil }
    // "Far fewer" would sound like a recovery.
    if harms.count == 1, first.requests == nil,
      (0.1..<first.share).contains(diagnosis.mostNewerFailures)
    {
      let most = NumberFormat.percent(diagnosis.mostNewerFailures)
      return past(", and up to \(most) \(since)") + past(", now up to \(most).")
    }
    return past(", but far fewer \(since)") + past(", now far fewer.")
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
  private func sentences(_ harms: [Harm], ending: OutcomeColumn? = nil) -> [Phrase] {
    [false, true].map { sentence(harms, isShort: $0, ending: ending) }
      + (harms.count > 1 ? [sentence(harms, isShort: true, isBare: true, ending: ending)] : [])
  }

  private func sentence(
    _ harms: [Harm], isShort: Bool, isBare: Bool = false, ending: OutcomeColumn?
  ) -> Phrase {
    func clause(_ harm: Harm) -> Phrase {
      let share = NumberFormat.percent(harm.share)
      let whole = isBare ? share : scene.countsSubqueries ? share + " of subqueries" : nil
      let subject = (harm.requests == nil ? whole : nil) ?? harm.countedSubject
      return switch (harm.kind, ending) {
      case (.waited, .failed):
        .bold("\(subject) \(Self.predicate(.failedOrWaited, isShort: isShort))", .failed)
      case (.waited, .late) where harms.count == 1:
        .strong(
          "\(subject) \(Self.predicate(.waited, isShort: isShort))\(isShort ? " or" : ", and") succeed late"
        )
      default: Phrase("\(subject) \(Self.predicate(harm.kind, isShort: isShort))", harm.kind.style)
      }
    }
    let last = harms.last!
    let end = clause(last) + "."
    guard harms.count > 1, let first = harms.first else { return end }
    return first.kind == last.kind
      ? Phrase(first.countedSubject + " and ", first.kind.style) + end
      : clause(first) + (isShort ? ", " : ", and ") + end
  }

  private static func predicate(_ kind: Harm.Kind, isShort: Bool) -> String {
    switch kind {
    case .failed: isShort ? "fail" : "are failing"
    case .waited: isShort ? "wait" : "have waited over \(Outcomes.stallAfter)"
    case .failedOrWaited: "fail or wait"
    case .stale: isShort ? "stale" : "are stale"
    case .slow: "take over \(Outcomes.slowAfter)"
    }
  }
}

extension Scene {
  /// Whether a lesson is about queries that fan out. The panels count their parts, and must not seem to
  /// contradict what the lesson says of whole queries.
  var countsSubqueries: Bool { lesson != nil && settings.workload.queryShare > 0 }
}

extension Harm.Kind {
  var style: Style {
    switch self {
    case .failed, .failedOrWaited: Style(.failed, .bold)
    case .stale: Style(.stale, .bold)
    case .waited, .slow: .strong
    }
  }
}

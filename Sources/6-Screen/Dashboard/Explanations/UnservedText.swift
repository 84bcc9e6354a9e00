import CellUI
import ClusterSim
import Formatting
import Studies

/// The part of the headline that describes the requests that fail or wait. If reads and writes fare
/// differently, its shares are those of the worse kind.
struct UnservedText {
  private let scene: Scene
  private var diagnosis: Diagnosis { scene.diagnosis }

  private let kind: RequestKind?

  init(_ scene: Scene) { (self.scene, kind) = (scene, scene.diagnosis.worseKind) }

  /// Alternative sentences for a disrupted cluster, from longest to shortest.
  var wordings: [Phrase] {
    if diagnosis.hasRecovered {
      return [
        past + " in the last \(span), but new ones succeed.", sentence, past + ".", briefPast + ".",
      ]
    }
    var options = [sentence]
    if !showsStalls {
      let isFresh = diagnosis.outcomes.reads > 0 && diagnosis.outcomes.stale == 0
      if kind == nil, isFresh { options.insert(sentence + " Reads that succeed are fresh.", at: 0) }
      options.append(.bold("\(failed) of \(noun) fail", .failed) + ending)
    } else if !diagnosis.keepsUp {
      let timeout = scene.settings.client.timeout
      let fate =
        diagnosis.isTimingOut
        ? " They fail after up to \(timeout)." : " They time out after \(timeout)."
      let detailed = clause + " (\(waiting))"
      options = [detailed + "." + fate + otherKind, detailed + "." + otherKind, sentence]
    }
    return options + [brief + "."]
  }

  /// A sentence such as "50% of requests are waiting."
  var sentence: Phrase {
    if diagnosis.hasRecovered { return past + "; new ones succeed." }
    return showsStalls
      ? clause + "." + otherKind : .bold("\(failed) of \(noun) are failing", .failed) + ending
  }

  /// A few words, such as "50% waiting" or "89% of writes fail".
  var brief: Phrase {
    let whose = kind.map { " of \($0.plural)" } ?? ""
    let fail = Phrase.bold("\(failed)\(whose) fail", .failed)
    guard showsStalls else { return fail }
    let stall = diagnosis.keepsUp ? "\(late) slow" : "\(stalled)\(hasFailures ? "" : whose) waiting"
    return hasFailures ? fail + ", " + .strong(stall) : .strong(stall)
  }

  var past: Phrase { .bold("\(failed) of \(noun) failed", .failed) }
  var briefPast: Phrase { kind == nil ? .bold("\(failed) failed", .failed) : past }

  /// Ends a sentence on failures with what the better kind of request gets.
  private var ending: Phrase {
    guard let kind, diagnosis.onlyAffected == nil, diagnosis.outcomes[kind.other].stalled == 0
    else { return Phrase(".") + otherKind }
    let share = NumberFormat.percent(diagnosis.outcomes[kind.other].share(\.failed))
    return Phrase(", \(share) of \(kind.other.plural).")
  }

  /// A space and a sentence on the better kind of request. Empty if both fare alike, or if the
  /// headline goes on to say that reads are stale.
  private var otherKind: Phrase {
    guard let other = kind?.other else { return "" }
    guard diagnosis.onlyAffected == nil else {
      // An append whose read is not served sends no write, so the writes only look fine.
      if other == .write, scene.settings.workload.readModifyWrite {
        return " Each write needs a read first."
      }
      return other == .read && diagnosis.isStale
        ? "" : Phrase(" \(other.plural.capitalizedFirst) are fine.")
    }
    let outcomes = diagnosis.outcomes[other]
    let verb = outcomes.stalled == 0 ? "fail" : outcomes.failed == 0 ? "wait" : "fail or wait"
    return Phrase(
      " \(NumberFormat.percent(outcomes.share(\.unserved))) of \(other.plural) \(verb).")
  }

  /// Alternative sentences about harm that the diagnosed seconds don't show: requests that stalled
  /// earlier, or throughput that has only just dropped or returned. Empty if there is none.
  var aftermath: [Phrase] {
    let count = NumberFormat.count(diagnosis.stalledCount)
    if diagnosis.hasBacklog {
      let recovered: Phrase =
        diagnosis.outcomes.succeeded > 0 && !scene.isMeasuring ? "New requests succeed. " : ""
      return [
        recovered + .strong("\(count) earlier requests are waiting") + " (up to \(longest)).",
        recovered + .strong("\(count) are still waiting."),
        .strong("\(count) requests are waiting."), .strong("\(count) waiting."),
      ]
    }
    if diagnosis.hasLateFailures {
      let finished = diagnosis.finished
      let share = NumberFormat.percent(finished.worst.share(\.failed))
      let fail = Phrase.bold(
        "\(share) of \(finished.worseKind?.plural ?? "requests") fail", .failed)
      return [
        fail + ", after waiting since earlier.", fail + ".", .bold("\(share) fail.", .failed),
      ]
    }
    guard let shortfall = diagnosis.shortfall else { return [] }
    let (share, span) = (NumberFormat.percent(shortfall.share), Diagnosis.Shortfall.span)
    return shortfall.isMostlyFailures
      ? [
        .bold("\(share) of requests failed in the last \(span).", .failed),
        .bold("\(share) failed.", .failed),
      ]
      : [
        .strong("Responses fell \(share) behind requests in the last \(span)."),
        .strong("\(share) unanswered."),
      ]
  }

  /// Adds longer wordings that count the earlier requests which still wait, unless the given ones
  /// are about waiting already.
  func withBacklog(_ wordings: [Phrase]) -> [Phrase] {
    guard diagnosis.hasBacklog, !showsStalls else { return wordings }
    let count = NumberFormat.count(diagnosis.stalledCount)
    let backlog = Phrase.strong("\(count) are still waiting.")
    return wordings.prefix(2).map { $0 + " " + backlog } + wordings
  }

  /// Alternative sentences about the requests since a fault, while it is too early for a share.
  /// Empty if hardly any have failed or stalled.
  var firstSigns: [Phrase] {
    let later = diagnosis.later
    guard later.unserved > ActionCost.noiseThreshold else { return [] }
    let (count, words, brief, style): (Int, String, String, Style) =
      later.failed > later.stalled
      ? (later.failed, "have failed", "failed", Style(.failed, .bold))
      : (diagnosis.stalledCount, "are waiting", "waiting", .strong)
    return ["requests \(words) so far.", "\(brief) so far."].map {
      Phrase("\(NumberFormat.count(count)) \($0)", style)
    }
  }

  /// Whether the text is about stalled requests. Rare stalls are named only if failures are rarer.
  private var showsStalls: Bool {
    diagnosis.isStalling || !diagnosis.isFailing && diagnosis.stalledShare > diagnosis.failedShare
  }

  private var clause: Phrase {
    let fail = Phrase.bold("\(failed) of \(noun) are failing", .failed)
    guard diagnosis.keepsUp else {
      return hasFailures
        ? fail + " and " + .strong("\(stalled) are waiting")
        : .strong("\(stalled) of \(noun) are waiting")
    }
    let limit = " (over \(Outcomes.stallAfter))"
    return hasFailures
      ? fail + " and " + .strong("\(late) are slow") + limit
      : .strong("\(late) of requests are slow") + limit
  }

  private var noun: String { kind?.plural ?? "requests" }
  /// The requests that the shares are of.
  private var outcomes: Outcomes { kind.map { diagnosis.outcomes[$0] } ?? diagnosis.outcomes }
  private var hasFailures: Bool { outcomes.share(\.failed) >= Diagnosis.failingThreshold }

  private var waiting: String {
    let all = scene.simulation.metrics.outcomes.total
    return "\(NumberFormat.count((kind.map { all[$0] } ?? all).stalled)), up to \(longest)"
  }

  private var longest: String {
    "\(max(1, Int((scene.simulation.longestStall ?? .zero).seconds.rounded())))s"
  }

  private var span: String {
    "\(Int((Double(diagnosis.window.count) * OutcomeRecord.slice.seconds).rounded(.up)))s"
  }

  private var failed: String { NumberFormat.percent(outcomes.share(\.failed)) }
  private var stalled: String { NumberFormat.percent(outcomes.share(\.stalled)) }
  private var late: String { NumberFormat.percent(diagnosis.lateShare) }
}

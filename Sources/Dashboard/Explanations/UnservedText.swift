import CellUI
import ClusterSim
import Formatting
import Studies

/// The part of the headline that describes the requests that fail or wait.
struct UnservedText {
  private let scene: Scene
  private var diagnosis: Diagnosis { scene.diagnosis }

  init(_ scene: Scene) { self.scene = scene }

  /// Alternative sentences for a disrupted cluster, from longest to shortest.
  var wordings: [Phrase] {
    var options = [sentence]
    if diagnosis.hasRecovered {
      let past = Phrase.bold("\(failed) of requests failed", .failed)
      return [
        past + " in the last \(span), but new ones succeed.", sentence,
        past + ".", .bold("\(failed) failed.", .failed),
      ]
    }
    if !showsStalls {
      let isFresh = diagnosis.outcomes.reads > 0 && diagnosis.outcomes.stale == 0
      if let operation {
        let fail = Phrase.bold("\(failed) of requests fail", .failed)
        options = [fail + ", \(operation.all).", brief + " (\(operation.noun))."] + options
      } else if isFresh {
        options.insert(sentence + " Reads that succeed are fresh.", at: 0)
      }
      options.append(.bold("\(failed) of requests fail.", .failed))
    } else if !diagnosis.keepsUp {
      let timeout = scene.settings.client.timeout
      let fate =
        diagnosis.isTimingOut
        ? " They fail after up to \(timeout)." : " They time out after \(timeout)."
      let who = operation.map { ", \($0.all)" } ?? ""
      let detailed = clause + " (\(waiting))"
      options = [detailed + who + "." + fate, detailed + who + "."]
      if let operation { options += [clause + who + ".", brief + " (\(operation.noun))."] }
      options += [detailed + ".", sentence]
    }
    return options + [brief + "."]
  }

  /// A sentence such as "50% of requests are waiting."
  var sentence: Phrase {
    if diagnosis.hasRecovered {
      return .bold("\(failed) of requests failed", .failed) + "; new ones succeed."
    }
    return showsStalls ? clause + "." : .bold("\(failed) of requests are failing.", .failed)
  }

  /// Like `sentence`, but says if only reads or only writes are affected.
  var qualifiedSentence: Phrase? {
    guard !diagnosis.hasRecovered else { return nil }
    return operation.map {
      (showsStalls ? clause : .bold("\(failed) of requests fail", .failed)) + " (\($0.noun))."
    }
  }

  /// A few words, such as "50% waiting".
  var brief: Phrase {
    let fail = Phrase.bold("\(failed) fail", .failed)
    guard showsStalls else { return fail }
    let stall = Phrase.strong(diagnosis.keepsUp ? "\(late) slow" : "\(stalled) waiting")
    return diagnosis.isFailing ? fail + ", " + stall : stall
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
      let share = NumberFormat.percent(diagnosis.finished.share(\.failed))
      let fail = Phrase.bold("\(share) of requests fail", .failed)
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
    let fail = Phrase.bold("\(failed) of requests are failing", .failed)
    guard diagnosis.keepsUp else {
      return diagnosis.isFailing
        ? fail + " and " + .strong("\(stalled) are waiting")
        : .strong("\(stalled) of requests are waiting")
    }
    let limit = " (over \(Outcomes.stallAfter))"
    return diagnosis.isFailing
      ? fail + " and " + .strong("\(late) are slow") + limit
      : .strong("\(late) of requests are slow") + limit
  }

  private var operation: (noun: String, all: String)? {
    diagnosis.onlyAffected.map { only in
      let noun = only.isWrites ? "writes" : "reads"
      return only.isExact
        ? ("only " + noun, "all of them " + noun) : ("mostly " + noun, "nearly all of them " + noun)
    }
  }

  private var waiting: String { "\(NumberFormat.count(diagnosis.stalledCount)), up to \(longest)" }

  private var longest: String {
    "\(max(1, Int((scene.simulation.longestStall ?? .zero).seconds.rounded())))s"
  }

  private var span: String {
    "\(Int((Double(diagnosis.window.count) * OutcomeRecord.slice.seconds).rounded(.up)))s"
  }

  private var failed: String { NumberFormat.percent(diagnosis.failedShare) }
  private var stalled: String { NumberFormat.percent(diagnosis.stalledShare) }
  private var late: String { NumberFormat.percent(diagnosis.lateShare) }
}

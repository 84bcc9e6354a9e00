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
  private var experience: ClientExperience { scene.experience }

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
    // A wording may lack a small harm for the sake of any other words.
    let shortenings = isHarmed ? experience.shortenings : []
    let whole = shortenings.prefix {
      $0.count >= experience.harms.count { $0.share >= Self.minSecondShare }
    }
    let results = isHarmed ? whoIsServed + whole.flatMap(sentences) : withoutHarm
    let parts = shortenings.dropFirst(whole.count).flatMap(sentences)
    func stating(_ states: [String], _ results: [Phrase]) -> [Phrase] {
      states.flatMap { state in results.map { .strong(state + ". ") + $0 } }
    }
    let state = HeadlineState(scene, isDelayed: !isHarmed && delay != nil)
    let (names, counts) = (state.wordings, state.counts)
    guard let loss else {
      return stating(names, results) + stating(names, counts.isEmpty ? [] : parts)
        + stating(counts, results) + results + parts
    }
    // What happens to acknowledged writes matters more than the fault's name or a second harm.
    let isSmall =
      !scene.isMeasuring && experience.harms.allSatisfy { $0.share < Self.minSecondShare }
    let withLoss = (results + parts).map { loss + " " + $0 }
    return stating(names, withLoss + (isSmall ? [loss] : [])) + withLoss + [loss]
  }

  /// Only the harm to clients, in short wordings from long to short. Empty while there is none.
  var harmWordings: [Phrase] {
    let wordings = isHarmed ? experience.shortenings.flatMap { sentences($0).dropFirst() } : []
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

  private var isHarmed: Bool { !scene.isMeasuring && experience.isHarmed }

  /// What clients get unless `isHarmed`, in wordings from long to short.
  private var withoutHarm: [Phrase] {
    let (outcomes, waiting) = (diagnosis.outcomes, diagnosis.stalledCount)
    if outcomes.total == 0, waiting == 0, simulation.isQuiet {
      guard scene.disruptions.isEmpty else { return ["No requests."] }
      return [Phrase("The key ") + .key(".") + " lets you send requests by hand.", "No requests."]
    }
    if scene.isMeasuring { return ["Measuring."] }
    if waiting > 0 {
      let noun = diagnosis.backlog == waiting ? "earlier request" : "request"
      return [.strong("\(counted(waiting, noun + " is", noun + "s are")) waiting.")]
    }
    if outcomes.total == 0 { return ["No requests have finished yet."] }
    if outcomes.unserved > 0 { return experience.shortenings.flatMap(sentences) }
    if hasKeptAllWrites { return delay ?? ["No acknowledged write was lost."] }
    if !scene.hidesCause, case .healing(let keys) = scene.situation.status, keys > 0 {
      let about = simulation.comparesAllKeys ? "" : "about "
      return [.bold("Replicas still differ on \(about)\(counted(keys, "key")).", .stale)]
    }
    if outcomes.total < Harm.fewestForShare, !scene.disruptions.isEmpty, scene.lesson == nil {
      return delay ?? [Phrase("0 of \(scene.requests(outcomes.total)) failed.")]
    }
    let scope = scene.disruptedTier.map { "Outside the \($0), no" } ?? "No"
    let plain = Phrase("\(scope) \(scene.requestNoun) are failing.")
    return delay ?? pastHarm ?? (scene.disruptedTier == nil ? whoIsServed : []) + [plain]
  }

  /// Such as `east is served, and west is refused.`, with any stale reads, from long to short. Empty unless each
  /// data center's clients get all or nothing.
  private var whoIsServed: [Phrase] {
    guard let services = scene.services else { return [] }
    let clauses = ClientExperience.Service.allCases.compactMap { service -> Phrase? in
      let names = services.filter { $0.service == service }.map {
        Phrase.bold(simulation.shortLocationNames[$0.location], .location($0.location))
      }
      guard let last = names.last else { return nil }
      let (subject, count) = (
        names.count > 1 ? names.dropLast().joined(", ") + " and " + last : last, names.count
      )
      return switch service {
      case .served: subject + Phrase(plural(count, " is ", " are ")) + .bold("served", .fresh)
      case .refused: subject + Phrase(plural(count, " is ", " are ")) + .bold("refused", .failed)
      case .unanswered:
        subject + Phrase(plural(count, " gets ", " get ")) + .bold("no answer", .failed)
      }
    }
    let stale = isHarmed ? experience.harms.filter { $0.kind == .stale } : []
    let ends = stale.isEmpty ? [""] : sentences(stale).map { " " + $0 }
    return ends.flatMap { end in [", and ", ", "].map { clauses.joined($0) + "." + end } }
  }

  /// How many requests a lone fault has harmed, once it harms none. Nil if that is 0, or if the count would
  /// include another fault's harm or answer a lesson's question.
  private var pastHarm: [Phrase]? {
    guard scene.lesson == nil, scene.disruptions.count == 1, let fault = scene.disruptions.first,
      !simulation.faultEnds.contains(where: { $0 > fault.at }),
      let before = simulation.pastActions.first(where: { $0.at == fault.at })?.before
    else { return nil }
    let since = (simulation.metrics.requests.total - before).afterOneSecond
    guard since.unserved > 0 else { return nil }
    let fate = since.stalled <= 0 ? "failed" : since.failed == 0 ? "got no answer" : "not served"
    let (long, short) = (scene.requests(since.unserved), NumberFormat.count(since.unserved))
    return [
      .strong("\(long) \(fate).") + " No \(scene.requestNoun) are failing now.",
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
    let slow = simulation.metrics.requests.outcomes(in: diagnosis.window).harms(.slow)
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

  /// From long to short.
  private func sentences(_ harms: [Harm]) -> [Phrase] {
    let text = HarmText(experience, scene)
    return [.sentence, .clause, .bare, .brief, .terse].map { text.phrase(harms, $0) + "." }
  }
}

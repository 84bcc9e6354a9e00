import CellUI
import ClusterSim
import Formatting
import Studies

/// The dashboard's one-line summary of what happened and how it affects clients.
///
/// While clients are affected, the summary names only the faults that actually hit their requests.
/// Harm that they would suffer without the latest action comes after that action's own effect, and
/// begins with "As before".
struct Headline {
  private let scene: Scene
  private var diagnosis: Diagnosis { scene.diagnosis }
  private var simulation: Simulation { scene.simulation }

  init(_ scene: Scene) { self.scene = scene }

  /// The longest wording that fits, or else the shortest.
  func phrase(width: Int = .max) -> Phrase {
    let impacts = impacts
    let wordings =
      subjects.flatMap { subject in impacts.map { .strong(subject + ". ") + $0 } } + impacts
    return wordings.first { $0.columns <= width } ?? (diagnosis.affectsClients ? harm : impacts)
      .last!
  }

  /// The part of the headline that describes the latest action's effect on clients.
  var impact: Phrase { isOnlyOlderHarm ? ownEffect[0] : impacts[0] }

  /// One of the requests or lost writes that `impact` is about.
  var example: Diagnosis.Example? {
    diagnosis.example(in: simulation, includesLosses: !losses.isEmpty)
  }

  /// The latest action, unless the learner has to find it.
  private var lastAction: LastAction? { scene.hidesCause ? nil : diagnosis.lastAction }

  /// Whether clients suffer, but none of that is due to the latest action, which is a fault.
  private var isOnlyOlderHarm: Bool { lastAction?.isFault == true && scene.isHarmAsBefore }

  // MARK: What happened

  /// The faults that hit the diagnosed requests, or else the active ones for which earlier requests
  /// still wait.
  private var blamed: [FaultTimeline] {
    let faults = diagnosis.blamedFaults.map(simulation.continuation)
    guard faults.isEmpty, diagnosis.isStale, !diagnosis.isDisrupted, diagnosis.hasBacklog else {
      return faults
    }
    return scene.earlierFinding?.faults.map(simulation.continuation).filter(\.isActive) ?? []
  }

  /// Alternative phrases that name the cause of the problem, from longest to shortest. Empty if
  /// there is no cause to name.
  private var subjects: [String] {
    if scene.hidesCause { return diagnosis.affectsClients ? ["Something is wrong"] : [] }
    if isOnlyOlderHarm { return wordings(of: lastAction!.faults) }
    if diagnosis.affectsClients {
      // A short wording keeps only the first faults, so the latest action's come first.
      let blamed = blamed
      let own = blamed.filter { $0.at == lastAction?.at }
      if !blamed.isEmpty { return wordings(of: own + blamed.filter { $0.at != lastAction?.at }) }
      guard let main = diagnosis.mainFailures.first, main.share > 0.5 else {
        return scene.situation.isRepaired ? ["Healed"] : []
      }
      return [main.title(simulation)]
    }
    let disruptions = scene.disruptions
    // The active faults must not take the blame for earlier harm that had another cause.
    if !disruptions.isEmpty, lostWork == nil, let earlier = scene.earlierFinding,
      !earlier.faults.map(simulation.continuation).contains(where: \.isActive)
    {
      return earlier.faults.isEmpty ? [earlier.title(simulation)] : wordings(of: earlier.faults)
    }
    guard disruptions.isEmpty else {
      // Lost writes often come to light only when a fault ends, for example when a dead host
      // returns or a partition heals. Name those ended faults too, so that the headline doesn't
      // blame the loss on the faults that are still active.
      let ended = simulation.faults.filter {
        lostWork != nil && $0.mayLoseWrites && $0.endedAt ?? .zero > scene.episodeStart!
      }
      return wordings(of: ended + disruptions.reversed())
    }
    switch scene.situation.status {
    case .healing, .healed: return ["Healed"]
    default:
      if diagnosis.outcomes.total == 0 {
        return [scene.simulation.isQuiet ? "No traffic" : "Starting"]
      }
      guard diagnosis.throughputHeld else { return [] }
      // Name the bottleneck only if requests are slow or the system diagram has the focus.
      let isLate = isSlow || scene.missedObjective != nil || simulation.backlog != nil
      if scene.state.focus == .path || isLate, lostWork == nil, scene.marksBottleneck,
        let bottleneck = scene.bottleneck
      {
        return [bottleneck.title.capitalizedFirst + " is the bottleneck"]
      }
      return [lostWork == nil && !isLate ? "Healthy" : "All nodes are up"]
    }
  }

  private func wordings(of faults: [FaultTimeline]) -> [String] {
    if faults.allSatisfy({ $0.isActive && $0.action.isPartition }) {
      let isSplitBrain = scene.leaders.isSplit && scene.settings.storage.engine == .primaryReplica
      return isSplitBrain
        ? ["Split brain: both sides have a primary", "Split brain"]
        : ["Network partitioned", "Partitioned"]
    }
    let states = FaultText.states(of: faults, simulation, capitalized: true)
    let active = faults.filter(\.isActive)
    guard active.count > 1 else { return states }
    let partition = "Partition, \(counted(active.count - 1, "other fault"))"
    return states + (active.contains(where: \.action.isPartition) ? [partition] : []) + [
      "\(active.count) faults"
    ]
  }

  // MARK: What clients get

  /// Alternative phrases that describe the impact on clients, from longest to shortest.
  private var impacts: [Phrase] {
    let (losses, older) = (losses, scene.hidesCause ? [] : scene.losses.olderWordings)
    guard diagnosis.affectsClients else {
      let calm = calmImpacts
      if scene.hasLostWork || scene.isMeasuring { return calm }
      return Self.join([calm[0]], losses) + Self.join(calm, older) + calm
    }
    if isOnlyOlderHarm {
      let (own, harm) = (ownEffect, olderHarm)
      return harm.flatMap { Self.join(own, [$0]) } + (scene.hasLostWork ? own : harm)
    }
    let harm = scene.isHarmAsBefore ? self.harm.map { Phrase("As before, ") + $0 } : grownHarm
    guard scene.hasLostWork else {
      return (diagnosis.isDisrupted ? [] : losses.suffix(2).map { harm[0] + " " + $0 }) + harm
    }
    return Self.join(harm, losses) + harm
  }

  /// Each of the first sentences, followed by each of the second.
  private static func join(_ firsts: [Phrase], _ seconds: [Phrase]) -> [Phrase] {
    firsts.flatMap { first in seconds.map { first + Phrase(" ") + $0 } }
  }

  /// What the latest fault does to clients whose present harm has other causes.
  private var ownEffect: [Phrase] {
    if scene.hasLostWork { return losses }
    if scene.isMeasuring { return ["Measuring."] }
    if diagnosis.isDisrupted { return ["No new errors now.", "No new errors."] }
    let aftermath = UnservedText(scene).aftermath
    guard aftermath.isEmpty else { return aftermath }
    return [Phrase(availability)] + (diagnosis.finished.failed == 0 ? ["No errors."] : [])
  }

  /// The harm that the latest fault has not changed, with its own cause.
  private var olderHarm: [Phrase] {
    let fault = blamed.first { $0.at != lastAction?.at }
    let cause =
      fault.map { $0.action.isPartition ? "partition" : ChoiceBars.name(of: $0.action, simulation) }
      ?? diagnosis.mainFailures.first?.title(simulation).lowercasedFirst
    let stale = staleWordings(namesSource: fault == nil)
    let unserved = UnservedText(scene)
    let harm: [Phrase] =
      switch (diagnosis.isDisrupted, diagnosis.isStale) {
      case (true, true): [unserved.sentence + " " + stale[0], unserved.brief + ", " + stale[1]]
      case (true, false): [unserved.sentence, unserved.brief + "."]
      case (false, _): stale + (fault == nil ? [staleWordings(namesSource: false)[1]] : [])
      }
    let prefixes = (cause.map { ["As before (\($0)), "] } ?? []) + ["As before, "]
    return prefixes.flatMap { prefix in harm.map { Phrase(prefix) + $0 } }
  }

  /// Like `harm`, but says how much of it clients would suffer without the latest fault.
  private var grownHarm: [Phrase] {
    let harm = harm
    guard let action = lastAction, action.isFault, action.isMeasured else { return harm }
    let kind = diagnosis.worseKind
    let (with, without) = (
      kind.map { diagnosis.outcomes[$0] } ?? diagnosis.outcomes,
      kind.map { action.without[$0] } ?? action.without
    )
    let (share, usual, verb) =
      diagnosis.isDisrupted
      ? (
        with.share(\.unserved), without.share(\.unserved),
        without.stalled > without.failed ? "wait" : "fail"
      ) : (diagnosis.staleShare, 1 - (without.freshShare ?? 1), "be stale")
    let threshold = diagnosis.isDisrupted ? Diagnosis.failingThreshold : Diagnosis.staleThreshold
    guard usual >= max(threshold, share / 5) else { return harm }
    return harm.map { $0 + " \(percent(usual)) would \(verb) anyway." }
  }

  /// The share of stale reads, in a long and a short wording.
  private func staleWordings(namesSource: Bool) -> [Phrase] {
    let source = diagnosis.staleSource.flatMap { namesSource ? " (\($0))" : nil } ?? ""
    return ["of reads are stale", "stale"].map {
      .bold("\(percent(diagnosis.staleShare)) \($0)\(source).", .stale)
    }
  }

  /// Alternative phrases for the failures and stale reads, from longest to shortest.
  private var harm: [Phrase] {
    let stale = percent(diagnosis.staleShare)
    let blamed = scene.hidesCause ? [] : blamed
    // If the faults that the headline blames didn't cause the stale reads, name the component that
    // served those reads.
    let isUnrelated = !blamed.isEmpty && diagnosis.staleReads.first?.faults.isEmpty == true
    let wordings = staleWordings(namesSource: isUnrelated)
    let (staleReads, staleBriefly) = (wordings[0], wordings[1])
    let unserved = UnservedText(scene)
    // Use the past tense if all the faults that caused the failures have been repaired. The numbers
    // cover the last few complete seconds, so they may still include failures from before the
    // repair. Requests that are waiting are never in the past, nor are failures that continue.
    if !blamed.isEmpty, !diagnosis.isStalling,
      blamed.allSatisfy({
        $0.endedAt.map { $0 >= diagnosis.end && !isUnserved(after: $0) } ?? false
      })
    {
      guard diagnosis.isDisrupted else {
        return [
          Phrase("Until then, ") + .bold("\(stale) of reads were stale.", .stale), staleBriefly,
        ]
      }
      let wereStale: Phrase =
        diagnosis.isStale ? Phrase(" ") + staleBriefly : ""
      return ["Until then, ", "Before, "].map {
        Phrase($0) + unserved.past + "." + wereStale
      }
        + [unserved.briefPast + "." + wereStale]
    }
    switch (diagnosis.isDisrupted, diagnosis.isStale) {
    case (true, true):
      let older: Phrase =
        lastAction?.areStaleReadsOlder == true && !scene.isHarmAsBefore ? "As before, " : ""
      let sentences = [unserved.sentence + " " + older + staleReads]
      let link: Phrase = older.isEmpty ? ", " : Phrase(". ") + older
      return unserved.withBacklog(sentences) + [unserved.brief + link + staleBriefly]
    case (true, false): return unserved.withBacklog(unserved.wordings)
    case (false, _):
      guard diagnosis.hasBacklog else { return [staleReads + " " + availability, staleReads] }
      return unserved.aftermath.map { staleReads + " " + $0 } + [
        staleBriefly + " " + unserved.aftermath.last!
      ]
    }
  }

  /// Whether requests that began after `time` have failed or stalled in numbers.
  private func isUnserved(after time: Instant) -> Bool {
    let record = simulation.metrics.outcomes
    let first = min(record.current, Diagnosis.slice(at: time)) + 1
    return record.outcomes(in: first..<record.current + 1).unserved > ActionCost.noiseThreshold
  }

  private var calmImpacts: [Phrase] {
    if scene.isMeasuring, !diagnosis.hasBacklog {
      let signs = UnservedText(scene).firstSigns
      return signs.isEmpty ? ["Measuring the effect on clients.", "Measuring."] : signs
    }
    let aftermath = UnservedText(scene).aftermath
    if diagnosis.outcomes.total == 0, aftermath.isEmpty {
      guard scene.simulation.isQuiet else { return ["No requests have finished yet."] }
      return [Phrase("The key ") + .key(".") + " lets you send requests by hand.", "No requests."]
    }
    if scene.situation.isRepaired, !scene.hidesCause, !diagnosis.hasBacklog,
      !diagnosis.hasLateFailures
    {
      return recovery
    }
    guard aftermath.isEmpty else {
      return (lostWork.map { lost in aftermath.map { $0 + " " + lost } } ?? []) + aftermath
    }
    if let lostWork { return [Phrase(availability + " ") + lostWork] + losses }
    if isSlow {
      let isLate = diagnosis.lateShare >= Diagnosis.failingThreshold
      let slow =
        isLate
        ? "\(percent(diagnosis.lateShare)) take over \(Outcomes.stallAfter)."
        : "\(percent(diagnosis.slowShare)) take over \(Outcomes.slowAfter)."
      return [Phrase(availability + " ") + .strong(slow), .strong(slow)]
    }
    if let missed = scene.missedObjective {
      return [
        .strong("The objective \(missed.text) is missed: \(missed.measured)."),
        .strong("Misses \(missed.text)."),
      ]
    }
    if let backlog = simulation.backlog, !scene.hidesCause {
      return [backlog.text, backlog.brief].map { .bold($0.capitalizedFirst + ".", .stale) }
    }
    return [Phrase(availability)] + (diagnosis.finished.failed == 0 ? ["No errors."] : [])
  }

  /// Describes failures and stalls that are too rare to be the headline's subject.
  private var availability: String {
    let (finished, noun) = (diagnosis.finished, diagnosis.finished.worseKind?.plural ?? "requests")
    let failed = finished.worst.share(\.failed)
    let waiting = diagnosis.stalledCount == 0 ? nil : NumberFormat.count(diagnosis.stalledCount)
    return failed == 0
      ? waiting.map { "No errors, \($0) waiting." } ?? "No requests are failing."
      : "\(percent(failed)) of \(noun) fail" + (waiting.map { ", \($0) waiting." } ?? ".")
  }

  /// Whether to report responses as slow. While a fault is active, this also requires clearly more
  /// slow responses than before the fault.
  private var isSlow: Bool {
    guard diagnosis.slowShare >= 0.01 else { return false }
    guard let fault = simulation.activeFaultTimelines.first else { return true }
    let end = Diagnosis.slice(at: fault.at)
    let before = Diagnosis(simulation, slices: max(0, end - diagnosis.window.count)..<end)
    return diagnosis.slowShare >= 1.5 * before.slowShare
  }

  private var recovery: [Phrase] {
    let state: Phrase
    var brief: [Phrase] = []
    switch scene.situation.status {
    case .healing(let keys) where keys > 0:
      let about = simulation.comparesAllKeys ? "" : "about "
      state = .bold("Replicas still differ on \(about)\(counted(keys, "key")).", .stale)
      brief = [.bold("\(counted(keys, "key differs", "keys differ")).", .stale)]
    default: state = "All replicas agree."
    }
    if lostWork != nil { return losses.map { state + " " + $0 } + losses }
    let aftermath = UnservedText(scene).aftermath
    return aftermath.first.map { [state + " " + $0] + aftermath } ?? [state] + brief
  }

  /// Describes the acknowledged work that was lost anywhere in the cluster. Nil if nothing has been
  /// lost since the faults in the headline began.
  private var lostWork: Phrase? { scene.hasLostWork ? losses.first : nil }

  private var losses: [Phrase] { scene.losses.wordings }

  private func percent(_ share: Double) -> String { NumberFormat.percent(share) }
}

extension Scene {
  /// The active faults and the planned restarts that are under way, oldest first.
  var disruptions: [FaultTimeline] {
    (simulation.activeFaultTimelines + simulation.restarts.filter(\.isActive)).sorted {
      $0.at < $1.at
    }
  }

  /// The main cause of harm that clients feel now, but that began before the diagnosed seconds.
  var earlierFinding: Diagnosis.Finding? {
    let slices: Range<Int>
    if diagnosis.hasBacklog || diagnosis.hasLateFailures {
      let start = diagnosis.window.lowerBound - Diagnosis.slice(at: .zero + settings.client.timeout)
      slices = start..<diagnosis.window.upperBound
    } else if let shortfall = diagnosis.shortfall, shortfall.isMostlyFailures, !isMeasuring,
      !situation.isRepaired
    {
      // The requests that failed in those slices may have begun a little earlier.
      let wait = Diagnosis.slice(at: .zero + Outcomes.stallAfter)
      slices = (shortfall.slices.lowerBound - wait)..<shortfall.slices.upperBound
    } else {
      return nil
    }
    let findings = Diagnosis(simulation, slices: slices).failures
    return diagnosis.hasBacklog
      ? findings.max { $0.count(with: .stalled) < $1.count(with: .stalled) } : findings.first
  }

  /// Whether the current incident has lost acknowledged work that is worth reporting.
  var hasLostWork: Bool { losses.areNotable }

  /// Whether clients suffer, and would suffer the same without the latest action.
  var isHarmAsBefore: Bool {
    guard !hidesCause, diagnosis.affectsClients, let action = diagnosis.lastAction else {
      return false
    }
    return (!diagnosis.isDisrupted || action.areFailuresOlder)
      && (!diagnosis.isStale || action.areStaleReadsOlder)
  }

  /// When the current incident began, or nil if the cluster is healthy. While faults are active,
  /// this is the start of the newest one. During recovery, it is the start of the earliest fault
  /// that the cluster is recovering from.
  var episodeStart: Instant? {
    guard situation.isRepaired, let last = simulation.lastEndedFault else {
      return disruptions.last?.at
    }
    return simulation.faults.first { $0.endedAt ?? now >= last.at }?.at
  }

  /// Whether the latest fault is so recent that requests sent after it have not had time to fail or
  /// to stall.
  var isMeasuring: Bool {
    guard !hidesCause, let fault = disruptions.last else { return false }
    return diagnosis.end <= fault.at
      || diagnosis.observedUntil <= fault.at + min(settings.client.timeout, Outcomes.stallAfter)
  }
}

import ClusterSim
import Formatting
import Studies

/// Words what the latest requests got in the what-if runs of a `BlameStudy`.
struct WhatIfText {
  private let scene: Scene
  private let blame: Blame
  private var diagnosis: Diagnosis { scene.diagnosis }
  private var simulation: Simulation { scene.simulation }

  /// From this part of the present harm on, what remains in another run is worth explaining.
  private static let largePart = 0.3
  /// With fewer harmed requests, the runs differ mostly by chance.
  private static let fewestRequests = 5

  /// Nil unless the what-if runs are about the requests that the dashboard describes.
  init?(_ scene: Scene) {
    let blame = scene.diagnosis.blame
    guard !scene.hidesCause, blame.window.overlaps(scene.diagnosis.window)
    else { return nil }
    self.scene = scene
    self.blame = blame
  }

  // MARK: For `w`

  /// One sentence for each harm, such as `67% of requests sent 00:13-00:15 failed. What-if runs:
  /// 18% without the partition, 51% without lossy n1, 0% without any fault.`
  var sentences: [String] { diagnosis.measures.compactMap(sentence) }

  private func sentence(on measure: Blame.Measure) -> String? {
    guard measure.harm(in: diagnosis.outcomes).count >= Self.fewestRequests else { return nil }
    let named = measure == .stale ? diagnosis.mainStaleReads : diagnosis.mainFailures
    // Several sentences leave no room for the faults that add nothing, and noise makes them seem to.
    let isBrief = diagnosis.measures.count > 1
    let shown = blame.omissions.filter { omission in
      isActive(omission)
        && !((isBrief || isNoisy(measure)) && blame.isCleared(omission, of: measure))
        || matters(omission, for: measure)
        || named.flatMap(\.faults).contains { omission.faults.contains($0.number) }
    }
    var runs = shown.map { (name: "without " + name(of: $0), run: $0.run) }
    func share(_ run: Blame.Run) -> Double { measure.harm(in: run.outcomes).share }
    func isNew(_ run: Blame.Run) -> Bool {
      runs.allSatisfy { abs(share($0.run) - share(run)) > 0.005 }
    }
    if let joint = blame.joint, blame.isNeeded(joint, for: measure), isNew(joint.run) {
      let names = blame.omissions.filter { $0.faults.contains(where: joint.faults.contains) }.map(
        name)
      if names.count == 2 { runs.append(("with neither \(names[0]) nor \(names[1])", joint.run)) }
    }
    if let run = blame.withoutFaults, isNew(run) || remains(measure, in: run) {
      // The run without a lone fault is that same run.
      runs.removeAll { $0.run == run && blame.omissions.count { !$0.faults.isEmpty } == 1 }
      runs.append(("without any fault", run))
    }
    let parts = runs.map { name, run in
      "\(NumberFormat.percent(share(run))) \(name)" + otherCause(of: measure, in: run)
    }
    guard !parts.isEmpty else { return nil }
    let separator = parts.contains { $0.contains(",") } ? "; " : ", "
    let noise = isNoisy(measure) && runs.count > 1 ? " (noisy)" : ""
    let all = runs.map(\.run.outcomes).reduce(diagnosis.outcomes, +)
    let period = measure == diagnosis.measures[0] ? " sent " + diagnosis.period : ""
    return "\(measure.harm(in: diagnosis.outcomes).countedSubject)\(period) "
      + "\(verb(measure, in: all).past). What-if runs\(noise): \(parts.joined(separator: separator))."
  }

  // MARK: For the row "Why"

  /// What keeps a main cause's own faults from taking all the blame, in wordings from long to short.
  /// Empty if they deserve it.
  func remark(on main: Diagnosis.Finding) -> [String] {
    let measure: Blame.Measure = main.kind.isStale ? .stale : .failedOrWaited(nil)
    if let run = blame.withoutFaults, remains(measure, in: run) {
      return remaining(measure, in: run, without: "any fault")
    }
    // Requests run into only one of two faults that are each enough to harm them.
    let own = main.faults.compactMap(blame.omission)
    let redundant = own.last {
      blame.remainder(of: measure, in: $0.run) > 0.9 && !otherCause(of: measure, in: $0.run).isEmpty
    }
    let harms = diagnosis.measures.filter { ($0 == .stale) == main.kind.isStale }
    let isNeeded = own.contains { omission in harms.contains { blame.isNeeded(omission, for: $0) } }
    if let redundant, !isNeeded {
      return remaining(measure, in: redundant.run, without: name(of: redundant))
    }
    if own.count == 1, let joint = blame.joint, blame.isNeeded(joint, for: measure),
      joint.faults.count == 2, joint.faults.contains(own[0].faults[0]),
      blame.remainder(of: measure, in: own[0].run) > 0.9,
      let other = blame.omissions.first(where: {
        $0 != own[0] && $0.faults.contains(where: joint.faults.contains)
      })
    {
      return ["Either \(name(of: own[0])) or \(name(of: other)) is enough for that."]
    }
    // The text of a lack of replicas has all of its faults. And in a fork, an election can end sooner
    // by chance.
    guard main.kind != .noLeader else { return [] }
    let named = (diagnosis.mainFailures + [main]).flatMap { CauseText($0, scene).faults }
    let others = diagnosis.actions(behind: main).filter {
      matters($0, for: measure) && (!main.kind.isLackOfReplicas || $0.actions[0].changesMembers)
    }
    let faults = diagnosis.faults(of: others, besides: named).map(simulation.continuation)
    // The text of stale reads has the setting that allows them.
    let changes = others.filter { $0.faults.isEmpty && !main.kind.isStale }.suffix(1).map(name)
    let names = (faults.isEmpty ? [] : [FaultText.brief(faults)]) + changes
    return names.isEmpty ? [] : ["Worse with \(names.listed)."]
  }

  /// What slows requests that all succeed, by the run in which the fewest are slow. Such requests
  /// record no cause. `fault` is the one that this run omits, if it is still active.
  var slowness: (fault: FaultTimeline?, sentence: String)? {
    guard diagnosis.measures == [.slow], !scene.isInLesson else { return nil }
    func rank(_ omission: Blame.Omission) -> Double {
      blame.remainder(of: .slow, in: omission.run) + (isActive(omission) ? 0 : 1)
    }
    func sentence(_ run: Blame.Run, without name: String) -> String {
      let share = NumberFormat.percent(run.outcomes.share(\.slow))
      return "Without \(name), \(share) take over \(Outcomes.slowAfter)."
    }
    let needed = blame.omissions.filter { matters($0, for: .slow) }
    guard let main = needed.min(by: { rank($0) < rank($1) }) else {
      guard let run = blame.withoutFaults, remains(.slow, in: run) else { return nil }
      return (nil, sentence(run, without: "any fault"))
    }
    let fault = scene.disruptions.last { main.faults.contains($0.number) }
    return (fault, sentence(main.run, without: name(of: main)))
  }

  /// Such as `Without kill n1, 9% of requests fail.`, in full and in short.
  private func remaining(_ measure: Blame.Measure, in run: Blame.Run, without name: String)
    -> [String]
  {
    let harm = measure.harm(in: run.outcomes)
    let cause = otherCause(of: measure, in: run)
    return [
      "Without \(name), \(harm.countedSubject) \(verb(measure, in: run.outcomes).present)\(cause).",
      "Without \(name): \(NumberFormat.percent(harm.share))\(cause).",
    ]
  }

  // MARK: Verdicts

  private func isActive(_ omission: Blame.Omission) -> Bool {
    scene.disruptions.contains { omission.faults.contains($0.number) }
  }

  private func isNoisy(_ measure: Blame.Measure) -> Bool {
    measure != .stale && simulation.isNoisy(in: diagnosis.window)
  }

  /// An ended fault must account for most of the harm, because omitting anything changes a run a little.
  /// Under packet loss, even that can be chance.
  private func matters(_ omission: Blame.Omission, for measure: Blame.Measure) -> Bool {
    blame.isNeeded(omission, for: measure)
      && (isActive(omission) || omission.faults.isEmpty
        || blame.remainder(of: measure, in: omission.run) < 0.4 && !isNoisy(measure))
  }

  private func remains(_ measure: Blame.Measure, in run: Blame.Run) -> Bool {
    blame.remainder(of: measure, in: run) > Self.largePart
  }

  // MARK: Words

  /// What the harmed ones among these requests do.
  private func verb(_ measure: Blame.Measure, in outcomes: Outcomes) -> (
    present: String, past: String
  ) {
    let limit = measure == .slow ? Outcomes.slowAfter : Outcomes.stallAfter
    if measure == .stale { return ("are stale", "were stale") }
    if measure != .slow, outcomes.waited == 0 { return ("fail", "failed") }
    return measure != .slow && (outcomes.failed > 0 || diagnosis.endOfWaits == .failed)
      ? ("fail or take over \(limit)", "failed or took over \(limit)")
      : ("take over \(limit)", "took over \(limit)")
  }

  /// A run's main cause of failures in parentheses, if the real run hides it. Otherwise empty.
  private func otherCause(of measure: Blame.Measure, in run: Blame.Run) -> String {
    let known = (diagnosis.mainFailures + diagnosis.mainLateRequests).map(\.kind)
    guard case .failedOrWaited = measure, let kind = run.mainKind, let title = run.mainTitle,
      !known.contains(kind), remains(measure, in: run)
    else { return "" }
    return " (\(title.lowercasedFirst))"
  }

  private func name(of omission: Blame.Omission) -> String {
    let actions = omission.actions.uniqued
    let partitions = blame.omissions.count { $0.actions[0].isPartition }
    let name =
      switch actions.last! {
      case .partition where partitions > 1: actions.last!.label(simulation)
      case .partition: "the partition"
      case .burst where actions.count > 1: "the bursts"
      case .hotKey: "the hot key"
      case .set: actions.map { $0.label(simulation) }.joined(separator: " ")
      default: ActionRows.combined(actions.uniqued(by: \.host)).noun(simulation)
      }
    return isActive(omission) || omission.faults.isEmpty ? name : name + " (ended)"
  }
}

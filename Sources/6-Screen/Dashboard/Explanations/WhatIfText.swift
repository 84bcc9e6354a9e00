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

  /// Nil unless the what-if runs are about the cluster as it is now.
  init?(_ scene: Scene) {
    let blame = scene.diagnosis.blame
    guard !scene.hidesCause, !scene.isMeasuring, blame.window.overlaps(scene.diagnosis.window)
    else { return nil }
    self.scene = scene
    self.blame = blame
  }

  // MARK: For `w`

  /// One sentence for each harm, such as `67% of requests fail now. What-if runs: 18% without the
  /// partition, 51% without lossy n1, 0% without any fault.`
  var sentences: [String] { diagnosis.measures.compactMap(sentence) }

  private func sentence(on measure: Blame.Measure) -> String? {
    // Several sentences leave no room for the faults that add nothing, and noise makes them seem to.
    let isBrief = diagnosis.measures.count > 1
    let shown = blame.omissions.filter { omission in
      isActive(omission)
        && !((isBrief || isNoisy(measure)) && blame.isCleared(omission, of: measure))
        || matters(omission, for: measure)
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
    return statement(measure, in: diagnosis.outcomes, comparedWith: runs.map(\.run))
      + " now. What-if runs\(noise): \(parts.joined(separator: separator))."
  }

  // MARK: For the row "Why"

  /// What keeps a main cause's own faults from taking all the blame, in wordings from long to short.
  /// Empty if they deserve it.
  func remark(on main: Diagnosis.Finding) -> [String] {
    let measure: Blame.Measure = main.kind.isStale ? .stale : .failedOrWaited(nil)
    func remaining(in run: Blame.Run, without name: String) -> [String] {
      let statement = statement(measure, in: run.outcomes, comparedWith: [run])
      let share = NumberFormat.percent(measure.harm(in: run.outcomes).share)
      return [
        "Without \(name), \(statement)\(otherCause(of: measure, in: run)).",
        "Without \(name): \(share)\(otherCause(of: measure, in: run)).",
      ]
    }
    if let run = blame.withoutFaults, remains(measure, in: run) {
      return remaining(in: run, without: "any fault")
    }
    // Requests run into only one of two faults that are each enough to harm them.
    let redundant = main.faults.compactMap(blame.omission).last {
      blame.remainder(of: measure, in: $0.run) > 0.9 && !otherCause(of: measure, in: $0.run).isEmpty
    }
    if let redundant { return remaining(in: redundant.run, without: name(of: redundant)) }
    // The text of a lack of replicas has all of its faults. And in a fork, an election can end sooner
    // by chance.
    guard !main.kind.isLackOfReplicas, main.kind != .noLeader else { return [] }
    let named = (diagnosis.mainFailures + [main]).flatMap { CauseText($0, scene).faults }
    let others = diagnosis.actions(behind: main).filter { matters($0, for: measure) }
    let faults = diagnosis.faults(of: others, besides: named).map(simulation.continuation)
    // The text of stale reads has the setting that allows them.
    let changes = others.filter { $0.faults.isEmpty && !main.kind.isStale }.suffix(1).map(name)
    let names = (faults.isEmpty ? [] : [FaultText.brief(faults)]) + changes
    return names.isEmpty ? [] : ["Worse with \(names.listed)."]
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

  /// Such as `25% of writes fail`, with a verb that fits the other runs too.
  private func statement(
    _ measure: Blame.Measure, in outcomes: Outcomes, comparedWith runs: [Blame.Run]
  ) -> String {
    let all = runs.map(\.outcomes).reduce(outcomes, +)
    let haveFailed = all.failed > 0 || diagnosis.endOfWaits == .failed
    let wait = "take over \(Outcomes.stallAfter)"
    let verb = all.waited == 0 ? "fail" : haveFailed ? "fail or " + wait : wait
    return measure.harm(in: outcomes).countedSubject + " "
      + (measure == .stale ? "are stale" : verb)
  }

  /// A run's main cause of failures in parentheses, if the real run hides it. Otherwise empty.
  private func otherCause(of measure: Blame.Measure, in run: Blame.Run) -> String {
    let known = (diagnosis.mainFailures + diagnosis.mainLateRequests).map(\.kind)
    guard measure != .stale, let kind = run.mainKind, let title = run.mainTitle,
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

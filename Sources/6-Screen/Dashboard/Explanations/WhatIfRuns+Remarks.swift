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
      isActive(omission) && !isOnDeadHost(omission)
        && !((isBrief || isNoisy(measure)) && blame.isCleared(omission, of: measure))
        || matters(omission, for: measure)
        || isActive(omission) && !isNoisy(measure) && helps(omission, against: measure, by: 0.1)
        || named.flatMap(\.faults).contains { omission.faults.contains($0.number) }
    }
    var runs = shown.map {
      (name: condition($0) + relief(by: $0, of: measure), run: $0.run)
    }
    func share(_ run: Blame.Run) -> Double { measure.harm(in: run.outcomes).share }
    func isNew(_ run: Blame.Run) -> Bool {
      runs.allSatisfy { abs(share($0.run) - share(run)) > 0.005 }
    }
    if let joint = blame.joint, blame.isNeeded(joint, for: measure), isNew(joint.run),
      blame.withoutFaults.map(share) != share(joint.run), case let pair = parts(of: joint),
      pair.count == 2
    {
      let both =
        pair.allSatisfy(\.actions[0].isPartition)
        ? "without either partition" : "with neither \(name(of: pair[0])) nor \(name(of: pair[1]))"
      runs.append((both, joint.run))
    }
    if let run = blame.withoutFaults, isNew(run) || remains(measure, in: run) {
      // The run without a lone fault is that same run.
      runs.removeAll { $0.run == run && blame.omissions.count { !$0.faults.isEmpty } == 1 }
      runs.append(("without any fault", run))
    }
    let results = runs.map { name, run in
      "\(NumberFormat.percent(share(run))) \(name)" + otherCause(of: measure, in: run)
    }
    guard !results.isEmpty else { return nil }
    let separator = results.contains { $0.contains(",") } ? "; " : ", "
    let noise = isNoisy(measure) && runs.count > 1 ? " (noisy)" : ""
    let all = runs.map(\.run.outcomes).reduce(diagnosis.outcomes, +)
    let period = measure == diagnosis.measures[0] ? " sent " + diagnosis.period : ""
    return "\(measure.harm(in: diagnosis.outcomes).countedSubject)\(period) "
      + "\(verb(measure, in: all).past). What-if runs\(noise): \(results.joined(separator: separator))."
  }

  // MARK: For the row "Why"

  /// What keeps a main cause's own faults from taking all the blame, in wordings from long to short.
  /// Empty if they deserve it.
  func remark(on main: Diagnosis.Finding) -> [String] {
    let measure: Blame.Measure = main.kind.isStale ? .stale : .failedOrWaited(nil)
    if let run = blame.withoutFaults, remains(measure, in: run) {
      return remaining(measure, in: run, without: "any fault")
    }
    return redundancy(of: main, measure) ?? aggravation(of: main, measure)
  }

  /// Requests run into only one of two faults that are each enough to harm them.
  private func redundancy(of main: Diagnosis.Finding, _ measure: Blame.Measure) -> [String]? {
    let own = main.faults.compactMap(blame.omission)
    let redundant = own.last {
      blame.remainder(of: measure, in: $0.run) > 0.9 && !otherCause(of: measure, in: $0.run).isEmpty
    }
    let harms = diagnosis.measures.filter { ($0 == .stale) == main.kind.isStale }
    let isNeeded = own.contains { omission in harms.contains { blame.isNeeded(omission, for: $0) } }
    if let redundant, !isNeeded {
      return remaining(measure, in: redundant.run, without: name(of: redundant))
    }
    guard own.count == 1, blame.remainder(of: measure, in: own[0].run) > 0.9,
      let joint = blame.joint, joint.faults.count == 2, blame.isNeeded(joint, for: measure),
      parts(of: joint).contains(own[0]), let other = parts(of: joint).first(where: { $0 != own[0] })
    else { return nil }
    return ["Either \(name(of: own[0])) or \(name(of: other)) alone does as much harm."]
  }

  /// Names the actions that add to a cause, although no request ran into them.
  private func aggravation(of main: Diagnosis.Finding, _ measure: Blame.Measure) -> [String] {
    func adds(_ omission: Blame.Omission) -> Bool {
      // The text of a lack of replicas has all of its faults.
      if main.kind.isLackOfReplicas { return omission.actions[0].changesMembers }
      // In a fork, an election can end sooner by chance.
      return main.kind != .noLeader
        || omission.actions[0].isCrash && isActive(omission) && !remains(measure, in: omission.run)
    }
    let named = (diagnosis.mainFailures + [main]).flatMap { finding in
      // The text of a hot key names no other load.
      CauseText(finding, scene).faults.filter { !(finding.isHotKey && $0.action.isBurst) }
    }
    let share = measure.harm(in: diagnosis.outcomes).share
    let others = diagnosis.actions(behind: main).filter {
      let without = measure.harm(in: $0.run.outcomes).share
      return matters($0, for: measure) && share - without > min(0.02, without)
        && adds($0)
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

  /// Whether the omitted fault degraded a host that has been killed since.
  private func isOnDeadHost(_ omission: Blame.Omission) -> Bool {
    omission.actions.allSatisfy { action in
      action.degradation != nil
        && scene.disruptions.contains {
          $0.action.isCrash && $0.host == action.host && $0.at < diagnosis.start
        }
    }
  }

  /// The single omissions that a joint one consists of.
  private func parts(of joint: Blame.Omission) -> [Blame.Omission] {
    blame.omissions.filter { $0.faults.contains(where: joint.faults.contains) }
  }

  /// Whether the harm's share is clearly larger without the actions.
  private func helps(_ omission: Blame.Omission, against measure: Blame.Measure, by margin: Double)
    -> Bool
  {
    measure.harm(in: omission.run.outcomes).share > 1.1 * measure.harm(in: diagnosis.outcomes).share
      + margin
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

  /// A run's main cause of a harm in parentheses, if the real run hides most of it. Otherwise empty.
  private func otherCause(of measure: Blame.Measure, in run: Blame.Run) -> String {
    if measure == .stale, let title = run.staleTitle,
      run.outcomes.staleShare ?? 0 > 1.5 * diagnosis.staleShare + 0.1
    {
      return " (\(title.lowercasedFirst))"
    }
    let main = (diagnosis.mainFailures + diagnosis.mainLateRequests).map(\.kind)
    // If a run fares worse, a lesser cause has grown in it.
    let known = blame.remainder(of: measure, in: run) > 1.1 ? main.prefix(1) : main[...]
    guard case .failedOrWaited = measure, let kind = run.mainKind, let title = run.mainTitle,
      !known.contains(kind), remains(measure, in: run)
    else { return "" }
    let leader = run.troubledLeader.flatMap {
      scene.leaders.leads[$0] == nil && simulation.host($0).state == .up ? scene.name($0) : nil
    }
    let change = leader.map { "\($0) would be \(scene.leaders.word): " } ?? ""
    return " (\(change)\(title.lowercasedFirst))"
  }

  /// Says in parentheses how a fault helps, if clearly more requests suffer without it.
  private func relief(by omission: Blame.Omission, of measure: Blame.Measure) -> String {
    guard helps(omission, against: measure, by: 0.02), measure != .stale,
      otherCause(of: measure, in: omission.run).isEmpty,
      let fault = scene.disruptions.last(where: { omission.faults.contains($0.number) }),
      !fault.action.isCrash, let reason = FaultEffect.relief(by: fault, simulation)
    else { return "" }
    return " (\(reason))"
  }

  /// Such as `without the partition`, or `if n2 stayed gray` for the kill of a gray node.
  private func condition(_ omission: Blame.Omission) -> String {
    let kill = scene.disruptions.first { omission.faults == [$0.number] }
    guard let kill, let earlier = simulation.fault(replacedBy: kill),
      simulation.plannedTime(of: kill) == nil
    else { return "without " + name(of: omission) }
    return "if \(kill.host!) stayed \(earlier)"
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
      case let action
      where omission.faults.isEmpty && action.noun(simulation) == action.label(simulation):
        "'\(action.label(simulation))'"
      default: ActionRows.combined(actions.uniqued(by: \.host)).noun(simulation)
      }
    // The run lacks the planned kill too, unlike that of panel 6.
    let faults = simulation.faults.filter { omission.faults.contains($0.number) }
    if faults.count == 1, simulation.plannedTime(of: faults[0]) != nil {
      return "either kill of \(faults[0].host!) (yours or the planned one)"
    }
    return isActive(omission) || omission.faults.isEmpty ? name : name + " (ended)"
  }
}

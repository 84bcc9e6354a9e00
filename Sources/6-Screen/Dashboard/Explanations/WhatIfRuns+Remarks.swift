import ClusterSim
import Formatting
import Studies

// Quotes a what-if run in the row "Why".
extension WhatIfRuns {
  /// What keeps a main cause's own faults from taking all the blame, in wordings from long to short.
  /// Empty if they deserve it.
  func remark(on main: Diagnosis.Finding) -> [String] {
    let measure: Blame.Measure = main.kind.isStale ? .stale : .failedOrWaited(nil)
    guard measure.harm(in: diagnosis.outcomes).count >= Self.fewestRequests else { return [] }
    let own = faultless.flatMap { remains(measure, in: $0.run) ? $0 : nil }
    let isMostlyOwn = own.map { blame.remainder(of: measure, in: $0.run) > 0.7 } == true
    let other = aggravation(of: main, measure).map(named)
    let cure = other.flatMap { remains(measure, in: $0.run) ? nil : $0 }
    let run = isMostlyOwn ? own : cure ?? own ?? redundancy(of: main, measure) ?? other
    // The table in `w` has such a run over a longer period, and so with another share.
    guard let run,
      main.kind.isStale || run.run.failure?.kind != .packetLoss || blame.isSteady(run.run)
        || run.run == blame.withoutFaults
    else { return [] }
    return quote(run, beside: main)
  }

  /// Whether much of the failures and waits remains without any fault.
  var failsWithoutFaults: Bool {
    faultless.map { $0.run.failure != nil && remains(.failedOrWaited(nil), in: $0.run) } == true
  }

  /// Quotes the run without any fault, if it has much of the harm and this is its main cause.
  func remark(onInherent cause: Diagnosis.Finding) -> [String] {
    guard failsWithoutFaults, let faultless, faultless.run.failure?.measure == cause.measure
    else { return [] }
    return quote(faultless, beside: cause)
  }

  /// Requests run into only one of two faults that are each enough to harm them.
  private func redundancy(of main: Diagnosis.Finding, _ measure: Blame.Measure) -> Named? {
    let own = main.faults.compactMap(blame.omission)
    let harms = diagnosis.measures.filter { ($0 == .stale) == main.kind.isStale }
    guard
      let idle = own.last(where: {
        blame.remainder(of: measure, in: $0.run) > 0.8 && !isChance($0.run)
      }),
      !own.contains(where: { omission in harms.contains { blame.isNeeded(omission, for: $0) } })
    else { return nil }
    if !main.kind.isStale, idle.run.failure?.kind != main.kind { return named(idle) }
    guard let joint = blame.joint, blame.isNeeded(joint, for: measure),
      blame.parts(of: joint).count == 2,
      blame.parts(of: joint).contains(idle)
    else { return nil }
    return named(joint)
  }

  /// The action that adds most to a cause, although the causes' texts don't name it.
  private func aggravation(of main: Diagnosis.Finding, _ measure: Blame.Measure) -> Blame.Omission?
  {
    func adds(_ omission: Blame.Omission) -> Bool {
      // The text of a lack of replicas has all of its faults, and that of stale reads has the setting.
      if main.kind.isLackOfReplicas { return omission.actions.contains(where: \.changesMembers) }
      if main.kind.isStale { return !omission.faults.isEmpty && !failsMore(omission.run) }
      // In a fork, an election can end sooner by chance.
      return main.kind != .noLeader
        || omission.actions[0].isCrash && isActive(omission) && !remains(measure, in: omission.run)
    }
    func share(_ omission: Blame.Omission) -> Double {
      measure.harm(in: omission.run.outcomes).share
    }
    let known = (diagnosis.mainFailures + [main]).flatMap(scene.faults(behind:)).map(\.number)
    let actual = measure.harm(in: diagnosis.outcomes).share
    return diagnosis.actions(behind: main).filter {
      matters($0, for: measure) && actual - share($0) > min(0.02, share($0)) && adds($0)
        && !$0.faults.contains(where: known.contains)
    }.min { share($0) < share($1) }
  }

  /// What slows requests that all succeed, by the run in which the fewest are slow. Such requests
  /// record no cause. `fault` is the one that this run omits, if it is still active.
  var slowness: (fault: FaultTimeline?, sentence: String)? {
    guard diagnosis.measures == [.slow], !scene.isInLesson else { return nil }
    func rank(_ omission: Blame.Omission) -> Double {
      blame.remainder(of: .slow, in: omission.run) + (isActive(omission) ? 0 : 1)
    }
    func sentence(_ other: Named) -> String {
      let share = NumberFormat.percent(other.run.outcomes.share(\.slow))
      return "\(other.name.capitalizedFirst), \(share) take over \(Outcomes.slowAfter)."
    }
    let needed = blame.omissions.filter { matters($0, for: .slow) }
    guard let main = needed.min(by: { rank($0) < rank($1) }) else {
      guard let faultless, remains(.slow, in: faultless.run) else { return nil }
      return (nil, sentence(faultless))
    }
    let second = needed.first { $0 != main && !$0.faults.isEmpty && !remains(.slow, in: $0.run) }
      .map {
        " \(named($0).name.capitalizedFirst): \(NumberFormat.percent($0.run.outcomes.share(\.slow)))."
      }
    return (
      scene.disruptions.last { main.faults.contains($0.number) },
      sentence(named(main)) + (second ?? "")
    )
  }

  /// Such as `Without kill n1, 9% of requests fail: no quorum.`, from long to short. The run's main
  /// cause is named if it is not `main`.
  private func quote(_ other: Named, beside main: Diagnosis.Finding) -> [String] {
    let outcomes = other.run.outcomes
    // If only reads or only writes are harmed, the headline and the table in `w` count only those.
    let measure: Blame.Measure =
      main.kind.isStale ? .stale : .failedOrWaited(diagnosis.onlyAffected)
    let harm = measure.harm(in: outcomes)
    let verb =
      main.kind.isStale
      ? "are stale" : Harm.Kind.describing(harm.count > 0 ? outcomes : diagnosis.outcomes).verb
    let isOther =
      !main.kind.isStale && other.run.failure?.kind != main.kind && remains(measure, in: other.run)
    let cause =
      other.run.failure.flatMap { isOther ? ": " + name(of: $0).lowercasedFirst : nil } ?? ""
    let condition = other.name.capitalizedFirst
    // A share of all requests would hide that nearly all writes still fail.
    let byKind = outcomes.harms(harm.kind).filter { $0.count > 0 }
    if !main.kind.isStale, byKind.first?.requests != nil, diagnosis.worseKind != nil {
      let both = "\(condition), \(byKind.map(\.countedSubject).listed) \(verb)"
      return [both + cause + "."]
    }
    let share = NumberFormat.percent(harm.share)
    let title = other.run.failure.flatMap { isOther ? " (\($0.title.lowercasedFirst))" : nil }
    let brief = "\(condition): \(share)\(title ?? "")."
    // Fewer failures are no cure if the reads turn stale instead.
    if !main.kind.isStale, let stale = outcomes.staleShare, stale > diagnosis.staleShare + 0.1 {
      let both = "\(verb), and \(NumberFormat.percent(stale)) of reads are stale."
      return [harm.countedSubject, share].map { "\(condition), \($0) \(both)" }
    }
    return [
      "\(condition), \(harm.countedSubject) \(verb)\(cause).",
      "\(condition), \(share) \(verb)\(cause).",
    ] + (other.run == blame.withoutFaults && scene.recentHandover == nil ? [brief] : [])
  }
}

extension Harm.Kind {
  /// Whether the harmed ones among these requests failed, waited, or both.
  static func describing(_ outcomes: Outcomes) -> Self {
    outcomes.waited == 0 ? .failed : outcomes.failed == 0 ? .waited : .failedOrWaited
  }
}

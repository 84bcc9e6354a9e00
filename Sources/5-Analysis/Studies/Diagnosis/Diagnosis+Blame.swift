import ClusterSim

// Combines the faults that the requests ran into with what a `BlameStudy` has found by experiment.
extension Diagnosis {
  /// The faults that caused the clients' failed requests and stale reads. Those that the requests'
  /// causes name come first, followed by those that only experiments have shown to matter.
  public var blamedFaults: [FaultTimeline] {
    guard affectsClients else { return [] }
    let met = (mainFailures + mainStaleReads).flatMap { finding in
      finding.faults.filter { !finding.infers($0) }.map(\.number)
    }
    let kept = countedFaults.filter { met.contains($0.number) || !isCleared($0) }
    let needed = (blame.omissions + [blame.joint].compactMap { $0 }).filter { omission in
      measures.contains { blame.isNeeded(omission, for: $0) }
    }
    return kept + faults(of: needed, besides: kept)
  }

  /// The actions without which there would clearly be less of this cause, and of its harm as a whole.
  /// A dead node is one if its clients have moved to a node with a gray failure.
  public func actions(behind finding: Finding) -> [Blame.Omission] {
    // Two faults stand in for each other only if neither removes the cause alone. Of more than two,
    // some may be harmless.
    let pair = [blame.joint].compactMap { $0 }.filter { joint in
      joint.actions.count == 2
        && !blame.parts(of: joint).contains { blame.isNeeded($0, for: finding.measure) }
    }
    return (blame.omissions + pair).filter {
      blame.isNeeded($0, for: finding.measure)
        && blame.isNeeded($0, for: finding.kind.isStale ? .stale : .failedOrWaited(nil))
    }
  }

  /// Whether experiments have shown that clients fare no better without the fault.
  public func isCleared(_ fault: FaultTimeline) -> Bool {
    guard let omission = blame.omission(of: fault) else { return false }
    return measures.allSatisfy { blame.isCleared(omission, of: $0) }
  }

  /// Whether a finding only infers this fault, and experiments have shown that its cause is as
  /// frequent without it.
  public func isCleared(_ fault: FaultTimeline, of finding: Finding) -> Bool {
    guard finding.infers(fault), let omission = blame.omission(of: fault) else { return false }
    return blame.isCleared(omission, of: finding.measure)
  }

  /// A finding's main faults, and any other that a twentieth of its requests ran into.
  public func recordedFaults(of finding: Finding) -> [FaultTimeline] {
    let met = faults.filter {
      !finding.infers($0) && 20 * finding.count(dueTo: $0) >= finding.count
    }
    return (finding.faults + met).uniqued(by: \.number)
  }

  /// The faults, without the one that experiments have shown to add nothing at all to a cause. Several
  /// such faults may stand in for each other, so they stay.
  public func faults(_ faults: [FaultTimeline], addingTo finding: Finding) -> [FaultTimeline] {
    let kept = faults.filter { fault in
      guard let omission = blame.omission(of: fault) else { return true }
      return addsFailures(fault) || blame.remainder(of: finding.measure, in: omission.run) < 0.97
        || !blame.isCleared(omission, of: finding.measure) || !isCleared(fault)
    }
    return kept.isEmpty || kept.count < faults.count - 1 ? faults : kept
  }

  /// Whether fewer requests fail or wait without the fault, whatever their cause.
  public func addsFailures(_ fault: FaultTimeline) -> Bool {
    guard let run = blame.omission(of: fault)?.run else { return false }
    return blame.remainder(of: .failedOrWaited(nil), in: run) < 0.95
  }

  /// Whether under a third of a cause remains without the fault.
  public func isDecisive(_ fault: FaultTimeline, for finding: Finding) -> Bool {
    blame.omission(of: fault).map { blame.remainder(of: finding.measure, in: $0.run) < 1.0 / 3 }
      == true
  }

  /// The faults of an overload or a lag. If an active one is decisive, an ended one stays only if it is
  /// decisive too, and not just as a part of the same action.
  public func main(_ faults: [FaultTimeline], behind finding: Finding) -> [FaultTimeline] {
    let decisive = faults.filter { $0.isActive && isDecisive($0, for: finding) }.map(blame.omission)
    guard finding.needsNoFault, !decisive.isEmpty else { return faults }
    return faults.filter {
      $0.isActive || isDecisive($0, for: finding) && !decisive.contains(blame.omission(of: $0))
    }
  }

  /// The harms that the headline reports.
  public var measures: [Blame.Measure] {
    if harms.isEmpty, !isDisrupted, isSlow { return [.slow] }
    let isHarmed = isDisrupted || !mainLateRequests.isEmpty
    let shares = outcomes.harms(.failedOrWaited).filter {
      isHarmed && $0.share >= $0.kind.threshold
    }
    return shares.map { .failedOrWaited($0.requests) } + (isStale ? [.stale] : [])
  }

  /// The faults that the requests' causes name, most harmful first. The list is empty if faults
  /// explain less than half of the failed requests and stale reads.
  private var countedFaults: [FaultTimeline] {
    let failed = isDisrupted ? counts.filter { !$0.cause.kind.isStale } : []
    let stale = isStale ? counts.filter(\.cause.kind.isStale) : []
    // Many unrelated stale reads could hide the fault that caused the failures, and the rarer
    // symptom's fault could be left out. So consider each symptom on its own too.
    let main = Self.mainFaults(failed + stale, faults) + Self.mainFaults(failed, faults)
    return main.isEmpty ? [] : (main + Self.mainFaults(stale, faults)).uniqued(by: \.number)
  }

  /// The faults of these omissions, except those that are `known` or repeat one that is. One restart
  /// stands for a whole resize.
  public func faults(of omissions: [Blame.Omission], besides known: [FaultTimeline])
    -> [FaultTimeline]
  {
    omissions.flatMap { omission -> [FaultTimeline] in
      let own = faults.filter { omission.faults.contains($0.number) }
      let named = known.filter { omission.faults.contains($0.number) }.map(\.action)
      if case .resize = omission.actions[0] { return named.isEmpty ? own.suffix(1) : [] }
      return own.filter { fault in
        !named.contains { $0.verb == fault.action.verb && $0.host == fault.action.host }
      }
    }
  }

  /// Removes the faults that the findings only infer, if the experiments have cleared them.
  mutating func apply(_ blame: Blame) {
    self.blame = blame
    func confirmed(_ finding: Finding) -> Finding {
      var confirmed = finding
      confirmed.faults.removeAll { isCleared($0, of: finding) }
      confirmed.isHotKeyCleared = isHotKeyCleared(of: confirmed)
      return confirmed
    }
    failures = failures.map(confirmed)
    lateRequests = lateRequests.map(confirmed)
    staleReads = staleReads.map(confirmed)
  }

  /// Whether the experiments show that something else than its hottest key overloads a server.
  private func isHotKeyCleared(of finding: Finding) -> Bool {
    let injected = faults.filter(\.action.isHotKey)
    guard !injected.isEmpty else {
      // The workload's own hot key is not to blame if the cluster copes with it until a fault comes.
      return finding.faults.isEmpty
        && blame.withoutFaults.map { blame.remainder(of: finding.measure, in: $0) } == 0
    }
    return injected.contains {
      $0.isActive && isCleared($0, of: finding)
        && (!finding.faults.isEmpty
          || blame.omission(of: $0).map { $0.run.failure?.isHotKey != true } == true)
    }
  }
}

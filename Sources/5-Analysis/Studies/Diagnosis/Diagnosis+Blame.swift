import ClusterSim

// Combines the faults that the requests ran into with what a `BlameStudy` has found by experiment.
extension Diagnosis {
  /// The faults that caused the clients' failed requests and stale reads. Those that the requests'
  /// causes name come first, followed by those that only experiments have shown to matter.
  public var blamedFaults: [FaultTimeline] {
    guard affectsClients else { return [] }
    let cleared = blame.cleared.subtracting(certainFaults.map(\.number))
    let kept = countedFaults.filter { !cleared.contains($0.number) }
    // An experiment omits a whole resize, so it says nothing about each of the restarts. One of them
    // stands for the others.
    return faults.filter { blame.needed.contains($0.number) }.reduce(kept) { named, fault in
      named.contains { $0.number == fault.number || $0.isSameResize(as: fault) }
        ? named : named + [fault]
    }
  }

  /// The active faults without which clearly fewer requests would fail, although the main causes don't
  /// name them. A dead node is one if its clients have moved to a node with a gray failure.
  public var aggravatingFaults: [FaultTimeline] {
    let named = mainFailures.flatMap(\.faults).map(\.number)
    // In a fork, an election can end sooner by chance.
    guard !named.isEmpty, mainFailures[0].kind != .noLeader else { return [] }
    return faults.filter {
      $0.isActive && blame.aggravating.contains($0.number) && !named.contains($0.number)
    }
  }

  /// Whether an experiment has shown that clients fare no better without the fault.
  public func isCleared(_ fault: FaultTimeline) -> Bool { blame.cleared.contains(fault.number) }

  /// The blamed faults that need no experiment, because many requests ran into them.
  var certainFaults: [FaultTimeline] {
    let met = (mainFailures + mainStaleReads).flatMap { finding in
      finding.faults.filter { !finding.infers($0) }.map(\.number)
    }
    return countedFaults.filter { met.contains($0.number) }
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

  /// Removes inferred faults that the experiments ruled out. If that leaves the main overload with no
  /// fault, attributes it to the faults that the experiments confirmed.
  mutating func apply(_ blame: Blame) {
    var blame = failures.first?.kind == .overloaded ? withTwins(blame) : blame
    // The experiments judge only the latest requests, so they can't clear a burst of earlier harm.
    for fault in faults where fault.action.isBurst {
      if let end = fault.endedAt, start < end, end <= blame.start {
        blame.cleared.remove(fault.number)
      }
    }
    self.blame = blame
    let tested = record.causes(in: Self.slice(at: blame.start)..<Self.slice(at: blame.end)).map(
      \.cause.kind)
    func confirmed(_ finding: Finding) -> Finding {
      // Nor do they say anything about a cause that those requests no longer have.
      guard finding.isLate || tested.contains(finding.kind) else { return finding }
      var confirmed = finding
      // An experiment counts all failures, so it can't tell that a burst adds a small overload.
      let isTooSmall = finding.kind == .overloaded && finding.share < 0.25
      confirmed.faults.removeAll { fault in
        // And without a burst that ended another, the other one would go on.
        let isSuccessor = faults.contains { $0.action.isBurst && $0.endedAt == fault.at }
        return finding.infers(fault) && blame.cleared.contains(fault.number)
          && !(fault.action.isBurst && (isTooSmall || isSuccessor))
      }
      confirmed.isHotKeyCleared =
        !confirmed.faults.isEmpty
        && faults.contains {
          $0.isActive && $0.action.isHotKey && blame.cleared.contains($0.number)
        }
      return confirmed
    }
    let bursts = failures.first?.faults.filter { $0.isActive && $0.action.isBurst } ?? []
    (failures, staleReads) = (failures.map(confirmed), staleReads.map(confirmed))
    lateRequests = lateRequests.map(confirmed)
    guard failures.first?.kind == .overloaded, failures[0].faults.isEmpty else { return }
    let named = failures.flatMap(\.faults).map(\.number)
    let needed = faults.filter {
      blame.neededForFailures.contains($0.number) && !named.contains($0.number)
    }
    // Without a burst, as many requests may fail for another reason, but it still is the load.
    failures[0].faults = needed.isEmpty ? [] : bursts + needed
  }

  /// Returns `blame` with the same verdict for all faults that hit several hosts alike at one moment.
  /// They share the load, so which of them an experiment can spare is a matter of chance.
  private func withTwins(_ blame: Blame) -> Blame {
    var result = blame
    for fault in faults where blame.cleared.contains(fault.number) {
      let hasBlamedTwin = faults.contains {
        $0.at == fault.at && $0.action.isSameFault(as: fault.action)
          && !blame.cleared.contains($0.number)
      }
      guard hasBlamedTwin else { continue }
      result.cleared.remove(fault.number)
      result.needed.insert(fault.number)
    }
    return result
  }
}

extension FaultTimeline {
  fileprivate func isSameResize(as other: FaultTimeline) -> Bool {
    guard case .resize(_, let size) = action, case .resize(_, size) = other.action else {
      return false
    }
    return true
  }
}

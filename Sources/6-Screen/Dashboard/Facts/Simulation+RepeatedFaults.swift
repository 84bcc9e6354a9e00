import ClusterSim

// Finds the faults that repeat or replace an earlier one.
extension Simulation {
  /// Returns an earlier, identical fault that was still active when `fault` began, or nil if there
  /// is none.
  func fault(repeatedBy fault: FaultTimeline) -> FaultTimeline? {
    // A host that is killed again has been restarted.
    guard !fault.action.isCrash else { return nil }
    // After a change of members, the same shape of partition cuts other links.
    let change = pastActions.last { $0.at <= fault.at && $0.action.changesMembers }
    let earliest = fault.action.isPartition ? change?.at ?? .zero : .zero
    return faults.last {
      $0.number < fault.number && $0.at >= earliest && $0.endedAt ?? now >= fault.at
        && ($0.action.isSameLoad(as: fault.action) || haveSameEffect($0.action, fault.action))
    }
  }

  /// The gravest fault that a host had when it was stopped. The run without the kill still has it, and
  /// can be the worse one.
  func fault(replacedBy kill: FaultTimeline) -> HostFault? {
    guard kill.action.stopsHost, let host = kill.host else { return nil }
    let earlier = faults.filter {
      $0.host == host && $0.at < kill.at && $0.endedAt ?? now >= kill.at
    }
    return HostFault.allCases.first(where: earlier.map(\.action.degradation).contains)
  }

  /// When the scenario would have caused this crash anyway, if that time has come while it lasted. The
  /// run without the user's kill then has the crash too.
  func plannedTime(of crash: FaultTimeline) -> Instant? {
    guard crash.action.isCrash else { return nil }
    return configuration.actions.first {
      $0.action == crash.action && $0.at > crash.at && $0.at <= crash.endedAt ?? now
    }?.at
  }

  /// The burst or hot key that this one ended. The run without the new one still has it.
  func load(replacedBy fault: FaultTimeline) -> FaultTimeline? {
    guard fault.action.record.group == .load else { return nil }
    return faults.last {
      $0.number < fault.number && $0.endedAt == fault.at && $0.action.verb == fault.action.verb
    }
  }

  /// The last fault that replaced or repeats this one, or else the fault itself. A burst that a new
  /// burst has replaced, or a node that is slow again, must not be described as over.
  func continuation(of fault: FaultTimeline) -> FaultTimeline {
    if let next = faults.first(where: { load(replacedBy: $0)?.number == fault.number }) {
      return continuation(of: next)
    }
    return activeFaultTimelines.first {
      ($0.at == fault.endedAt || !fault.isActive && fault.action.degradation != nil)
        && $0.action.verb == fault.action.verb && $0.host == fault.host
    } ?? fault
  }
}

import ClusterSim
import Studies

extension Scene {
  /// The faults behind a cause. The row "Why" and `w` name these, and no others.
  ///
  /// A request records only one fault. If it runs into the dead primary n1, it knows nothing of the dead
  /// voter n2 that prevents the failover. So the faults that the what-if runs need count too.
  func faults(behind finding: Diagnosis.Finding) -> [FaultTimeline] {
    let crashes = disruptions.filter { $0.action.isCrash && $0.at < diagnosis.end }
    // Once most voters are dead, no other fault matters to a quorum.
    if finding.kind == .noQuorum, !leaders.groupsWithKeys.isEmpty {
      let dead = leaders.groupsWithKeys.map {
        crashesOfMajority(of: promises.rules(ofGroup: $0), among: crashes)
      }
      if !dead.contains(where: \.isEmpty) { return Array(dead.joined()).uniqued(by: \.number) }
    }
    let recorded = diagnosis.recordedFaults(of: finding)
    // The fault of a node that has been removed since is over. A remark quotes that run instead.
    let runs = diagnosis.actions(behind: finding).filter {
      !$0.actions.contains(where: \.movesKeys)
    }
    let needed = diagnosis.faults(of: runs, besides: recorded)
    // Two faults that stand in for each other can each have a cause of their own.
    let blocking = diagnosis.faults(
      of: runs.filter { $0 != diagnosis.blame.joint }, besides: recorded
    )
    .filter { $0.isActive && isBlocking($0) }
    let accomplices: [FaultTimeline] =
      switch finding.kind {
      case .noQuorum, .noReplica, .noServer: blocking
      case .noLeader:
        blocking + decisive(crashes, for: finding)
      case .overloaded where !finding.isHotKey, .replica: needed
      default: []
      }
    let all = (recorded + accomplices).map(successor).uniqued(by: \.number)
    // A partition can take a dead replica away a second time. The crash then makes no difference, but
    // one of the two must be named.
    let mayOverlap = finding.kind.isLackOfReplicas && all.contains(where: \.action.isPartition)
    return mayOverlap ? diagnosis.faults(all, addingTo: finding) : all
  }

  /// The fault that has taken this one's place, such as the crash of the node that it had isolated.
  private func successor(of fault: FaultTimeline) -> FaultTimeline {
    let crash = disruptions.first {
      fault.action.isPartition && !isBlocking(fault) && $0.action.isCrash && $0.host == fault.host
        && $0.at < diagnosis.start
    }
    return crash ?? simulation.continuation(of: fault)
  }

  /// The crashes of the leaders that the requests tried to reach, perhaps across a partition, and those
  /// that leave no majority to replace them.
  private func decisive(_ crashes: [FaultTimeline], for finding: Diagnosis.Finding)
    -> [FaultTimeline]
  {
    let blocked = groups(ledBy: finding.hosts).filter {
      Succession(ofGroup: $0, self) == .blocked(.noMajority)
    }
    return crashes.filter { finding.hosts.map(name).contains($0.host!) }
      + blocked.flatMap { crashesOfMajority(of: promises.rules(ofGroup: $0), among: crashes) }
  }

  /// The groups with keys that one of these hosts leads or has led, or all if there are no hosts.
  func groups(ledBy hosts: [NodeID]) -> [Int] {
    let led = simulation.leaderships.filter { hosts.contains($0.host) }.map { $0.group - 1 }
    return leaders.groupsWithKeys.filter { hosts.isEmpty || led.contains($0) }
  }

  /// Whether an action has changed the cluster since the diagnosed requests, so that its present
  /// settings and members don't explain them.
  var hasChangedSinceDiagnosis: Bool {
    simulation.pastActions.reversed().prefix { $0.at >= diagnosis.end }.contains {
      switch $0.action {
      case .moveShard, .splitShard: false
      default: !$0.action.isOperation && !$0.action.endsFault
      }
    }
  }
}

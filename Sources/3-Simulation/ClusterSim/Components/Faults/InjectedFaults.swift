/// The faults injected so far, and when each was detected and repaired.
struct InjectedFaults {
  /// The last 64 actions, oldest first.
  var pastActions: [PastAction] = []
  var actionLog: [TimedAction] = []
  /// The settings and incidents so far that decide what the run still guarantees.
  var promiseRecord = PromiseRecord()
  var falseSuspicions = 0
  var wrongfulDeaths = 0
  var activeFaults: [ActiveFault] = []
  var endedFaults: [ActiveFault] = []
  /// The machine restarts caused by resizes. They are recorded only to explain failed requests.
  var restarts: [ActiveFault] = []
  var nextFault = 1
  /// The Raft members that were wiped and have not run since.
  var wipedMembers = NodeSet()
  /// Planned actions that could not be applied, oldest first.
  var refusedActions: [RefusedAction] = []
  /// What was risky about the actions that ran anyway, oldest first.
  var actionWarnings: [String] = []
  /// How many of the scenario's planned actions have come due so far.
  var plannedDone = 0
  /// True in a fork (a copy of the run). A fork replays only the actions passed to it, and skips
  /// the scenario's planned actions.
  var ignoresPlan = false
  /// True in a fork in which bursts and hot keys last beyond their time.
  var holdsLoad = false
  var recoveryCheckArmed = false
  /// The last key that was found to have inconsistent replicas. The next search for such a key
  /// starts here.
  var lastDiffering: UInt32 = 0
}

/// A planned action that could not be applied when it was due.
public struct RefusedAction: Sendable, Equatable {
  /// The maximum number of rejected actions that a run records.
  static let maxCount = 256
  public let at: Instant
  public let action: String
  public let reason: String

  public init(at: Instant, action: String, reason: String) {
    self.at = at
    self.action = action
    self.reason = reason
  }
}

// Watches the nodes' membership views, and updates each fault's timeline, the event log and the
// count of false suspicions.
extension InjectedFaults {
  /// Handles changes in a node's beliefs about other nodes (alive, suspect or dead). A new belief
  /// is logged only when the first node adopts it and when all nodes agree on it.
  mutating func observe(_ changes: [BeliefChange], by node: NodeID, _ world: inout World) {
    for change in changes {
      world.census.note(change)
      switch change.to {
      case .suspect: sawSuspicion(of: change.subject, by: node, &world)
      case .dead: sawDeath(of: change.subject, by: node, &world)
      case .alive:
        sawReturn(of: change.subject, by: node, &world)
        world.wakeHints(node)
      case .left: break
      }
    }
  }

  /// Marks a fault as detected, because `observer` or the failover voters gave up on a node. Only
  /// the most decisive explanation counts: a slow node that is also down or unreachable was not
  /// detected as slow, and neither was one whose observer has a fault of its own.
  mutating func noteDeclaredFailed(_ node: NodeID, by observer: NodeID?, _ world: inout World) {
    // A gray follower ignores every leader, so its elections say nothing about this one.
    if let observer, world.hosts[observer.index].gray { return }
    let name = world.name(node)
    let isObserverFaulty = observer.map { $0 != node && hasFault(on: world.name($0)) } ?? false
    let others =
      observer == nil || observer == node ? world.storageNodes + world.voterHosts : [observer!]
    let stopped = activeFaults.firstIndex { $0.down?.contains(node) == true }
    let hidden = activeFaults.firstIndex { fault in
      fault.down == nil
        && others.contains { fault.hides(node, from: $0) || fault.hides($0, from: node) }
    }
    // An observer that had already lost contact with the node can't notice that it stops.
    let wasHidden = observer != nil && hidden ?? .max < stopped ?? .max
    var detected = (wasHidden ? hidden : stopped ?? hidden).map { [$0] } ?? []
    if detected.isEmpty, !isObserverFaulty {
      detected = activeFaults.indices.filter { activeFaults[$0].timeline.action.host == name }
    }
    for index in detected where activeFaults[index].timeline.declaredFailed == nil {
      activeFaults[index].timeline.declaredFailed = world.now
    }
  }

  private func hasFault(on host: String) -> Bool {
    activeFaults.contains { $0.timeline.action.host == host }
  }

  private func isProbedAsHealthy(_ subject: NodeID, by observer: NodeID, _ world: inout World)
    -> Bool
  {
    world.isProbed && !hasStopped(subject, for: observer, &world)
      && !hasFault(on: world.name(subject))
      && !activeFaults.contains { $0.hides(subject, from: observer) }
  }

  /// Whether the process that `observer` knows as `subject` is not running. After a crash and a
  /// restart, that stays true until the observer hears of the new incarnation.
  private func hasStopped(_ subject: NodeID, for observer: NodeID, _ world: inout World) -> Bool {
    let known = world.members[observer.index]?.table.incarnation(of: subject) ?? .max
    return world.hosts[subject.index].state != .up
      || known < world.hosts[subject.index].restart?.incarnation ?? 0
  }

  private mutating func sawReturn(of subject: NodeID, by observer: NodeID, _ world: inout World) {
    let others = otherObservers(than: observer, of: subject, &world)
    let doubting = world.census.suspecting(subject) + world.census.believingDead(subject)
    if doubting == others, others > 0 {
      world.note(.membership, subject, .seenAlive(by: world.name(observer)))
    } else if doubting == 0 {
      world.note(.membership, subject, .seenAlive(by: nil))
    }
  }

  /// Returns the number of running cluster members, not counting the nodes `observer` and
  /// `subject`.
  private func otherObservers(than observer: NodeID, of subject: NodeID, _ world: inout World)
    -> Int
  {
    let subjectRuns = world.hosts[subject.index].state == .up && world.members[subject.index] != nil
    return world.census.observers - 1 - (subjectRuns ? 1 : 0)
  }

  private mutating func sawSuspicion(of subject: NodeID, by observer: NodeID, _ world: inout World)
  {
    // A probe that began while the node was down can fail after the restart has been announced.
    if let restart = world.hosts[subject.index].restart,
      world.now - restart.at < world.settings.membership.swimPeriod,
      let known = world.members[observer.index]?.table.incarnation(of: subject)
    {
      world.hosts[subject.index].restart?.incarnation = max(restart.incarnation, known + 1)
    }
    // The counts in `world.census` already include `observer`, so a total of 1 means that it is the
    // first node to suspect `subject`.
    if world.census.suspecting(subject) + world.census.believingDead(subject) == 1 {
      let detector = world.settings.membership.detector
      world.note(.membership, subject, .suspected(by: world.name(observer), detector: detector))
    }
    var expected = false
    for index in activeFaults.indices
    where activeFaults[index].hides(subject, from: observer) {
      expected = true
      if activeFaults[index].timeline.firstSuspicion == nil {
        activeFaults[index].timeline.firstSuspicion = world.now
      }
    }
    if expected || hasStopped(subject, for: observer, &world) { return }
    falseSuspicions += 1
    guard let late = endedFault(silencing: subject, for: observer, &world) else {
      for index in activeFaults.indices { activeFaults[index].timeline.falseSuspicions += 1 }
      return
    }
    endedFaults[late].timeline.falseSuspicions += 1
    let first = endedFaults[late].timeline.firstSuspicion
    endedFaults[late].timeline.firstSuspicion = first ?? world.now
  }

  /// The index of the fault that is over, but that separated the two nodes during the observer's present silence.
  private func endedFault(silencing subject: NodeID, for observer: NodeID, _ world: inout World)
    -> Int?
  {
    let membership = world.settings.membership
    let silentSince =
      membership.detector == .swim
      ? (world.now - membership.swimPeriod).nanoseconds
      : world.members[observer.index]?.table.rose(subject) ?? .max
    return endedFaults.lastIndex {
      $0.timeline.endedAt!.nanoseconds >= silentSince
        && ($0.hides(subject, from: observer) || $0.hides(observer, from: subject))
    }
  }

  private mutating func sawDeath(of subject: NodeID, by observer: NodeID, _ world: inout World) {
    if world.census.believingDead(subject) == 1 {
      world.note(.membership, subject, .declaredDead(by: world.name(observer)))
      if isProbedAsHealthy(subject, by: observer, &world) {
        world.metrics.probe?.healthyNodesDeclaredDead += 1
      }
      if world.hosts[subject.index].state == .frozen || !hasStopped(subject, for: observer, &world),
        !activeFaults.contains(where: { $0.down == nil && $0.hides(subject, from: observer) })
      {
        wrongfulDeaths += 1
      }
    }
    for index in activeFaults.indices
    where activeFaults[index].hides(subject, from: observer)
      && activeFaults[index].timeline.agreement == nil
      && conceals(activeFaults[index], subject, from: observer, &world)
      && mayAgree(index, on: subject, by: observer, &world) && agreed(index, &world)
    {
      activeFaults[index].timeline.agreement = world.now
      let fault = activeFaults[index].timeline
      let time = world.now - fault.at
      world.note(
        .membership, "all live nodes agree on \(fault.action.text) after \(time.inSeconds)",
        milestone: .detected(fault.action, after: time))
    }
  }

  /// Whether the fault is why `observer` gets no heartbeats from `subject`. A partition is not, if
  /// the subject is down anyway.
  private func conceals(
    _ fault: ActiveFault, _ subject: NodeID, from observer: NodeID, _ world: inout World
  ) -> Bool {
    max(subject.index, observer.index) < fault.hostCount && fault.hides(subject, from: observer)
      && (fault.down != nil || world.hosts[subject.index].state == .up)
  }

  /// Returns false if some node doesn't yet consider `subject` dead, in which case the fault is not
  /// fully detected. This test is cheap, and usually makes the expensive call to `agreed`
  /// unnecessary.
  private func mayAgree(
    _ fault: Int, on subject: NodeID, by observer: NodeID, _ world: inout World
  ) -> Bool {
    if case .links = activeFaults[fault].effect { return true }
    let newcomers = world.hosts.count - activeFaults[fault].hostCount
    return world.census.believingDead(subject) + newcomers
      > otherObservers(than: observer, of: subject, &world)
  }

  /// Whether the fault is fully detected, meaning that every running node has declared dead all the
  /// nodes that the fault made unreachable.
  ///
  /// A partition can separate O(n²) pairs of nodes. To save time, the check resumes at the pair
  /// where it failed last time.
  private mutating func agreed(_ fault: Int, _ world: inout World) -> Bool {
    let hiding = activeFaults[fault]
    let subjects = hiding.down ?? world.storageNodes
    let (rows, count) = (world.storageNodes.count, subjects.count)
    var pair = hiding.undecided % (rows * count)
    // Each iteration checks one observer's beliefs about all subjects. The first iteration may
    // start partway through the subjects, so an extra iteration returns to that observer for the
    // rest.
    for _ in 0...rows {
      let observer = world.storageNodes[pair / count]
      let end = (pair / count + 1) * count
      if world.hosts[observer.index].state == .up, world.members[observer.index] != nil {
        while pair < end {
          let subject = subjects[pair % count]
          if subject != observer, world.isMember(subject),
            world.members[observer.index]!.table.belief(subject) != .dead,
            conceals(hiding, subject, from: observer, &world)
          {
            activeFaults[fault].undecided = pair
            return false
          }
          pair += 1
        }
      }
      pair = end == rows * count ? 0 : end
    }
    return true
  }
}

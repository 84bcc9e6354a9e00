import ClusterSim

/// How long a replica group's leader has been silent, and what that leads to.
public struct FailoverWatch {
  public enum Outlook: Equatable {
    /// The leader is heard. A silence of a length in this range would start a failover.
    case ifSilent(ClosedRange<SimDuration>)
    /// A failover starts in about this time, unless the leader is heard again.
    case due(SimDuration)
    case underWay
    case manual
    case blocked(FailoverObstacle)
    /// The leader is heard, but its death would leave too few votes to replace it.
    case blockedIfDead
  }

  /// The latest leader, which may be down or have stepped down. Nil before the first election.
  public let leader: NodeID?
  /// Nil while those who would replace the leader hear it.
  public private(set) var silence: SimDuration?
  public private(set) var outlook = Outlook.underWay
  /// Whether the leader still serves, but will stop because it reaches no majority.
  public private(set) var willStepDown = false

  public init(ofGroup group: GroupID, _ simulation: Simulation) {
    let leadership = simulation.latestLeadership(ofGroup: group)
    leader = leadership?.host
    guard let leadership else { return }
    let (settings, votes) = (simulation.settings, GroupVotes(ofGroup: group, simulation))
    let isRaft = settings.storage.engine == .raft
    let host = simulation.host(leadership.host)
    let successors = simulation.members(ofGroup: group).filter {
      $0 != host.id && simulation.host($0).state == .up && votes.suffice(for: $0)
    }
    let lacksVotes = host.state == .up && !votes.suffice(for: host.id)
    willStepDown =
      lacksVotes && leadership.servedUntil == nil
      && (isRaft ? settings.raft.reads != .local : settings.replication.fencing)
    let isMissed = host.state != .up || lacksVotes
    if isRaft {
      watchElectionTimers(of: successors, isMissed: isMissed || leadership.until != nil, simulation)
      // Its voters have heard it, even if they have handled none of its heartbeats.
      silence = silence.map { min($0, simulation.now - leadership.from) }
      if !simulation.members(ofGroup: group).contains(where: { $0 != host.id }) {
        outlook = .blocked(.noReplica)
      } else if successors.isEmpty, !votes.suffice(for: host.id) || host.state != .up {
        outlook = .blocked(.noMajority)
      } else if silence == nil,
        !successors.contains(where: { votes.suffice(for: $0, without: host.id) })
      {
        outlook = .blockedIfDead
      }
      return
    }
    // In a split brain, the deposed primary and its replicas don't watch the new one.
    let watchers = successors.filter { successor in
      simulation.leaders.allSatisfy { $0 == host.id || !simulation.areConnected($0, successor) }
        || simulation.areConnected(host.id, successor)
    }
    watchPrimary(host.id, isMissed: isMissed, successors: watchers, simulation)
    if !settings.replication.failsOverByItself {
      outlook = .manual
    } else if let obstacle = simulation.failoverObstacle(of: leadership) {
      outlook = .blocked(obstacle)
    } else if silence == nil, simulation.failoverObstacle(of: leadership, ifItDies: true) != nil {
      outlook = .blockedIfDead
    }
  }

  /// The election begins when the first follower that can win it times out.
  private mutating func watchElectionTimers(
    of successors: [NodeID], isMissed: Bool, _ simulation: Simulation
  ) {
    let raft = simulation.settings.raft
    outlook = .ifSilent(raft.electionMin...max(raft.electionMin, raft.electionMax))
    guard let contact = simulation.contacts[leader!.index], isMissed || contact.isSilent else {
      return
    }
    silence = contact.silence
    let timers = simulation.silences(seenBy: nil)
    let left = successors.compactMap { timers[$0.index] }.map {
      $0.passed > 0 ? .zero : $0.thresholds[0] - $0.progress
    }
    count(down: left.min() ?? .zero)
  }

  /// Voters watch the primary together. Without them, each replica goes by its own gossip.
  private mutating func watchPrimary(
    _ primary: NodeID, isMissed: Bool, successors: [NodeID], _ simulation: Simulation
  ) {
    let replication = simulation.settings.replication
    if let contact = simulation.contacts[primary.index] {
      let limit = contact.timeout + replication.electionTimeout
      outlook = .ifSilent(limit...limit)
      guard isMissed || contact.isSilent else { return }
      silence = contact.silence
      return count(down: limit - contact.silence)
    }
    if successors.isEmpty { outlook = .blocked(.noReplica) }
    let observers: [NodeID?] = successors.isEmpty ? [nil] : successors
    let views = observers.compactMap { observer in
      simulation.silences(seenBy: observer)[primary.index].map { (observer: observer, silence: $0) }
    }
    func left(_ silence: Silence) -> SimDuration {
      (silence.thresholds.last ?? .zero) - silence.progress
    }
    if let limit = views.first?.silence.thresholds.last { outlook = .ifSilent(limit...limit) }
    let missing = views.filter { observer, silence in
      isMissed || silence.passed > 0 || observer.map { !simulation.reachable(primary, $0) } == true
    }
    guard let first = missing.map(\.silence).min(by: { left($0) < left($1) }) else { return }
    silence = first.duration ?? .zero
    count(down: left(first))
  }

  private mutating func count(down left: SimDuration) {
    outlook = left > .zero ? .due(left) : .underWay
  }
}

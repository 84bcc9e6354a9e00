import ClusterSim

/// What a replica group without a steady leader or primary is waiting for.
public enum Succession: Hashable, Sendable {
  /// The group has had three leaders or more in the last four seconds.
  case unstable
  case electing
  /// The primary is running, but refuses requests for lack of a majority.
  case fenced(NodeID)
  /// A replica has been promoted, but doesn't serve yet.
  case starting(NodeID)
  case unreplicated
  case tooFewVotes(Mechanism.Votes)
  case blocked(FailoverObstacle)
  case awaitingOperator
  case awaitingPromotion

  /// Returns nil if the group has a steady leader.
  init?(ofGroup group: GroupID, _ leaders: Leaders, _ simulation: Simulation) {
    let terms = simulation.leaderships.filter { $0.group == group }
    let storage = simulation.settings.storage
    // A deposed primary that outlives its successor doesn't count.
    let isLed = leaders.groupLeaders[group].map { $0 == terms.last?.host } ?? false
    if terms.count(where: { simulation.now - $0.from < .seconds(4) }) >= 3 {
      self = .unstable
    } else if isLed || storage.engine == .multiPrimary {
      return nil
    } else if storage.engine == .raft {
      self = storage.n == 1 ? .unreplicated : .electing
    } else {
      self.init(ofGroup: group, after: terms.last, simulation)
    }
  }

  /// The state of a group in which no primary serves.
  private init(ofGroup group: GroupID, after last: Leadership?, _ simulation: Simulation) {
    let servers = simulation.replicaGroups[group]
    let isAutomatic = simulation.settings.replication.failsOverByItself
    let obstacle = isAutomatic ? last.flatMap { simulation.failoverObstacle(of: $0) } : nil
    let running = servers.filter(\.isRunning)
    if let promoted = running.first(where: { $0.role == .primary && !$0.isReady }) {
      self = .starting(promoted.host)
    } else if let last, last.until == nil, last.fencedAt != nil {
      self = .fenced(last.host)
    } else if simulation.settings.storage.n == 1 {
      self = .unreplicated
    } else if let obstacle = running.isEmpty ? .noReplica : obstacle {
      self = obstacle == .noMajority ? .tooFewVotes(.init(simulation)) : .blocked(obstacle)
    } else {
      self = isAutomatic ? .awaitingPromotion : .awaitingOperator
    }
  }
}

extension Mechanism.Votes {
  init(_ simulation: Simulation) {
    let rules = simulation.promises.rules
    let areMembers =
      simulation.replicaGroups.count == 1 && rules.votingMembers.count == rules.voters
    self.init(
      needed: rules.votesNeeded, count: rules.voters, voters: areMembers ? rules.votingMembers : [])
  }
}

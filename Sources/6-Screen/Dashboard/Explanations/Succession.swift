import ClusterSim
import Products

/// Whether a replica group has a leader or primary now, and otherwise what it is waiting for.
enum Succession: Equatable {
  case led(by: NodeID)
  /// The group has had three leaders or more in the last four seconds, or a new one has stepped down.
  case unstable
  case electing
  /// The primary is running, but refuses requests for lack of a majority.
  case fenced(NodeID, at: Instant, FailoverObstacle?)
  /// A replica has been promoted, but doesn't serve yet. Its dead or gray followers are `silent`.
  case starting(NodeID, silent: [NodeID])
  case unreplicated
  case blocked(FailoverObstacle)
  case awaitingOperator
  case awaitingTimeout
  case awaitingPromotion

  /// - Parameter group: Counted from 0.
  init(ofGroup group: Int, _ scene: Scene) {
    let terms = scene.simulation.leaderships.filter { $0.group - 1 == group }
    if terms.count(where: { scene.now - $0.from < .seconds(4) }) >= 3 {
      self = .unstable
    } else if let leader = Self.leader(latest: terms.last, scene) {
      self = .led(by: leader)
    } else if scene.settings.storage.engine == .raft {
      // A later fault is a better reason for the loss of a new leader.
      let start = max(scene.now - .seconds(4), scene.disruptions.last?.at ?? scene.now)
      let hasSteppedDown = terms.contains { $0.from > start }
      self = scene.settings.storage.n == 1 ? .unreplicated : hasSteppedDown ? .unstable : .electing
    } else {
      self.init(after: terms.last, scene.simulation.replicaGroups[group], scene)
    }
  }

  /// A deposed primary that outlives its successor behind a partition doesn't count, and neither does a fencing that came
  /// after the diagnosed requests.
  private static func leader(latest: Leadership?, _ scene: Scene) -> NodeID? {
    guard let latest,
      scene.simulation.host(latest.host).state == .up || !scene.situation.isPartitioned
    else { return nil }
    let isJustFenced =
      latest.until == nil && latest.fencedAt.map { $0 >= scene.diagnosis.end } == true
    return isJustFenced ? latest.host : scene.leaders.groupLeaders[latest.group - 1]
  }

  /// The state of a group in which no primary serves.
  private init(after last: Leadership?, _ servers: [ReplicaServerView], _ scene: Scene) {
    let isAutomatic = scene.settings.replication.failsOverByItself
    let obstacle = isAutomatic ? last.flatMap(scene.simulation.failoverObstacle) : nil
    let running = servers.filter(\.isRunning)
    if let promoted = running.first(where: { $0.role == .primary && !$0.isReady }) {
      let silent = servers.filter { !$0.isRunning || scene.simulation.host($0.host).gray }.map(
        \.host)
      // A failover leaves out a dead predecessor, but a handover waits for a gray one.
      let predecessor = last.flatMap { scene.simulation.host($0.host).state == .up ? nil : $0.host }
      self = .starting(
        promoted.host, silent: silent.filter { ![promoted.host, predecessor].contains($0) })
    } else if let last, last.until == nil, let time = last.fencedAt {
      self = .fenced(last.host, at: time, obstacle)
    } else if scene.settings.storage.n == 1 {
      self = .unreplicated
    } else if let obstacle = running.isEmpty ? .noReplica : obstacle {
      self = .blocked(obstacle)
    } else if !isAutomatic {
      self = .awaitingOperator
    } else if let end = last?.until, let timer = ClusterTimer(scene.settings),
      scene.now - end < timer.value
    {
      self = .awaitingTimeout
    } else {
      self = .awaitingPromotion
    }
  }

  var leader: NodeID? { if case .led(let leader) = self { leader } else { nil } }
}

import ClusterSim
import Formatting

/// Accepted work that has fallen more than a second behind. Every request may succeed meanwhile, but
/// the system is not healthy.
public enum Backlog {
  case jobs(Int, age: SimDuration)
  case writes(Int, age: SimDuration)
  case replicaLag(SimDuration)

  public var text: String {
    switch self {
    case .jobs(_, let age), .writes(_, let age):
      "\(brief), the oldest for \(NumberFormat.duration(seconds: age.seconds))"
    case .replicaLag(let lag): "a replica is \(NumberFormat.duration(seconds: lag.seconds)) behind"
    }
  }

  public var brief: String {
    switch self {
    case .jobs(let count, _): counted(count, "job waits", "jobs wait")
    case .writes(let count, _): counted(count, "write waits", "writes wait")
    case .replicaLag(let lag): "lag \(NumberFormat.duration(seconds: lag.seconds))"
    }
  }
}

extension Simulation {
  public var backlog: Backlog? {
    if let queue = messageQueue, queue.age > .seconds(1), queue.backlog * 2 > queue.flow.waiting {
      return queue.jobRate == nil
        ? .writes(queue.flow.waiting, age: queue.age) : .jobs(queue.flow.waiting, age: queue.age)
    }
    return replayLag.map(Backlog.replicaLag)
  }

  /// The largest replica lag, if the write rate alone has made it exceed a second. A replica replays
  /// one write at a time, so it can fall behind while most of its workers are idle.
  var replayLag: SimDuration? {
    guard settings.storage.engine == .primaryReplica, settings.replication.replayOnWorkers,
      faults.isEmpty, !isChanging,
      case .span(let delay)? = SettingCatalog.find("replication.ship_delay")?.get(settings)
    else { return nil }
    return replicaGroups.joined().compactMap(\.lag).filter { $0 > delay + .seconds(1) }.max()
  }
}

/// A request to a leaderless database, with what each replica of its key did.
public struct KeyRequest: Sendable {
  public enum Reply: Equatable, Sendable {
    /// The reply came in time to count toward the quorum.
    case counted
    /// The reply came after the coordinator had responded, or from a replica that doesn't count.
    case late
    /// The replica refused, or was silent for a second or until the coordinator's timeout.
    case silent
    case awaited
    case notAsked
    /// Under a sloppy quorum, this node replied in the replica's place.
    case standIn(NodeID)
  }

  public let trace: OperationTrace
  /// In the order of the replicas that were asked about.
  public let replies: [Reply]
}

// Describes one key of a leaderless database: its latest requests.
extension Simulation {
  /// How far back a request still counts as recent.
  public static let recentRequestSpan = SimDuration.seconds(5)

  /// For each location, a recent read and a recent write of `key` that were meant for the database.
  ///
  /// Each is the last that began before `cutoff`, whatever became of it, because the last to end
  /// would favor quick ones. If the traces have none that early, it is the first after `cutoff`.
  public func latestRequests(ofKey key: String, on replicas: [NodeID], before cutoff: Instant)
    -> [KeyRequest]
  {
    guard let number = world.keys.number(of: key) else { return [] }
    var found = [OperationTrace?](repeating: nil, count: 2 * world.clients.count)
    let (now, cutoff) = (world.now.nanoseconds, cutoff.nanoseconds)
    world.traces.visit(since: cutoff - Self.recentRequestSpan.nanoseconds) { trace in
      guard trace.key == number, !trace.isStatic else { return }
      let slot = 2 * Int(trace.location) + (trace.isRead ? 0 : 1)
      guard found[slot]?.invoked ?? now >= cutoff else { return }
      // A cache or a queue has answered a request that succeeded without asking a replica, and may
      // yet answer one that has only just begun.
      let isOverdue = trace.outcome == .pending && trace.invoked < cutoff
      guard trace.targetCount > 0 || trace.failure != nil || isOverdue,
        trace.targets.allSatisfy({ !$0.counts || replicas.contains($0.intendedReplica) })
      else { return }
      found[slot] = trace
    }
    return found.compactMap { $0 }.map { trace in
      KeyRequest(trace: trace, replies: replicas.map { reply(of: $0, to: trace) })
    }
  }

  private func reply(of replica: NodeID, to trace: OperationTrace) -> KeyRequest.Reply {
    guard let target = trace.targets.first(where: { $0.intendedReplica == replica }) else {
      return .notAsked
    }
    switch target.reply {
    case .refused: return .silent
    case .none:
      let patience = min(world.settings.storage.timeout, Outcomes.stallAfter)
      return world.now.nanoseconds < trace.coordinatedAt + patience.nanoseconds ? .awaited : .silent
    case .acknowledged, .found:
      guard target.node == replica else { return .standIn(target.node) }
      let isInTime = trace.repliedAt == 0 || target.repliedAt <= trace.repliedAt
      return target.counts && isInTime ? .counted : .late
    }
  }
}

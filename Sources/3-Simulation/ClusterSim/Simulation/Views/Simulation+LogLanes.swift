/// One server's log over the last 256 seconds.
public struct LogLane: Sendable {
  /// What became of the writes of one slot of time. A later case hides an earlier one.
  public enum Fate: Comparable, Sendable {
    /// The log has grown by another server's entries.
    case replicated
    /// The log of a leader has grown, and no client was told that its write is saved.
    case logged
    case acknowledged
    /// No server that could be promoted has them.
    case atRisk
    case lost
  }

  /// The length of a slot.
  public static let resolution = Metrics.samplePeriod

  public let host: NodeID
  /// By the number of the slot since the start of the run.
  public internal(set) var fates: [Int: Fate] = [:]
  /// How many of the writes that this server acknowledged are at risk and lost, by slot.
  public internal(set) var atRisk: [Int: Int] = [:]
  public internal(set) var lost: [Int: Int] = [:]
}

extension Simulation {
  /// A lane for each present server of a group that has a leader's log.
  public func logLanes(ofGroup group: GroupID) -> [LogLane] {
    let lost = lostWrites.acknowledgments(inGroup: group)
    let atRisk = state.writesAtRisk(inGroup: group)
    let slot = LogLane.resolution.nanoseconds
    let (servers, leaders) = (
      groups.servers.present(group), leaderships.filter { $0.group == group }
    )
    func activity(_ server: Int) -> LogActivity {
      server < groups.activity.count ? groups.activity[server] : LogActivity()
    }
    func serving(inSlot number: Int) -> [Leadership] {
      leaders.filter {
        $0.from.nanoseconds / slot <= number && ($0.servedUntil ?? now).nanoseconds / slot >= number
      }
    }
    // Under Raft, any server may pass on the answer of the latest leader.
    let isRaft = settings.storage.engine == .raft
    let acknowledged = servers.flatMap { server in
      activity(server).acknowledged.slots.map { number in
        (
          slot: number,
          host: isRaft ? serving(inSlot: number).last?.host : groups.servers[server].host
        )
      }
    }
    /// The leader that took a write, which another node may have passed on. Of two, the earlier loses writes.
    func taker(of time: Int64, via coordinator: NodeID) -> NodeID {
      let begun = leaders.filter { $0.from.nanoseconds <= time }
      let hosts = begun.filter { ($0.servedUntil ?? now).nanoseconds >= time }.map(\.host)
      return hosts.contains(coordinator)
        ? coordinator : hosts.first ?? begun.last?.host ?? coordinator
    }
    return servers.map { server in
      var lane = LogLane(host: groups.servers[server].host)
      for number in activity(server).grew.slots {
        let host = lane.host
        lane.fates[number] =
          serving(inSlot: number).contains { $0.host == host } ? .logged : .replicated
      }
      for (number, host) in acknowledged where host == lane.host {
        lane.fates[number] = .acknowledged
      }
      for write in atRisk where taker(of: write.at, via: NodeID(write.coordinator)) == lane.host {
        lane.atRisk[Int(write.at / slot), default: 0] += 1
      }
      for write in lost where taker(of: write.at.nanoseconds, via: write.by) == lane.host {
        lane.lost[Int(write.at.nanoseconds / slot), default: 0] += 1
      }
      for slot in Array(lane.atRisk.keys) { lane.fates[slot] = .atRisk }
      for slot in Array(lane.lost.keys) { lane.fates[slot] = .lost }
      return lane
    }
  }
}

/// One server's log over the last 256 seconds.
public struct LogLane: Sendable {
  /// What became of the writes of one slot of time. A later case hides an earlier one.
  public enum Fate: Comparable, Sendable {
    /// The log has grown, and no client was told so by this server.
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
    return groups.servers.present(group).map { server in
      var lane = LogLane(host: groups.servers[server].host)
      let activity = server < groups.activity.count ? groups.activity[server] : LogActivity()
      for slot in activity.grew.slots { lane.fates[slot] = .logged }
      for slot in activity.acknowledged.slots { lane.fates[slot] = .acknowledged }
      for write in atRisk where write.coordinator == lane.host.rawValue {
        lane.atRisk[Int(write.at / slot), default: 0] += 1
      }
      for write in lost where write.by == lane.host {
        lane.lost[Int(write.at.nanoseconds / slot), default: 0] += 1
      }
      for slot in Array(lane.atRisk.keys) { lane.fates[slot] = .atRisk }
      for slot in Array(lane.lost.keys) { lane.fates[slot] = .lost }
      return lane
    }
  }
}

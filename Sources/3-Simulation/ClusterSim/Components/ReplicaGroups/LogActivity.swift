/// When one server's log grew, and when clients were told that it had saved their writes, in slots of
/// `Metrics.samplePeriod`.
struct LogActivity {
  fileprivate var length: UInt64 = 0
  fileprivate(set) var grew = Moments()
  fileprivate(set) var acknowledged = Moments()
}

extension ReplicaGroups {
  /// A client has heard that a write succeeded, which the server on `host` had taken.
  @inline(never)
  mutating func noteAcknowledgment(ofKey key: UInt32, by host: NodeID, _ world: inout World) {
    guard let group = world.sharded?.group(of: key),
      let server = servers.server(of: group, on: host)
    else { return }
    while activity.count <= server { activity.append(LogActivity()) }
    activity[server].acknowledged.mark(
      Int(world.now.nanoseconds / Metrics.samplePeriod.nanoseconds))
  }

  /// Notes which logs have grown in the slot that ends now.
  mutating func sampleLogs(at now: Instant) {
    guard let lengths = raft?.nodes.map(\.disk.log.lastIndex) ?? primaryReplica?.nodes.map(\.last)
    else { return }
    while activity.count < lengths.count { activity.append(LogActivity()) }
    for (server, length) in lengths.enumerated() {
      if length > activity[server].length {
        activity[server].grew.mark(Int(now.nanoseconds / Metrics.samplePeriod.nanoseconds) - 1)
      }
      activity[server].length = length
    }
  }
}

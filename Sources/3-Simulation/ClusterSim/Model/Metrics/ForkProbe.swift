/// Measurements that only a fork takes, from `Fork.beginPhase()` on, so that the live run doesn't pay
/// for them.
public struct ForkProbe: Sendable {
  /// The latencies of the database's successful requests, from whoever sent them: a client, a cache or
  /// a web server. They don't include the time spent in front of the database.
  public private(set) var databaseReads = LatencyHistogram()
  public private(set) var databaseWrites = LatencyHistogram()
  /// For each read that a cache made stale, how long its value had been out of date.
  public internal(set) var cacheStaleness = LatencyHistogram()
  /// How often a running node without a fault of its own was declared dead. Only the first node
  /// that thinks so counts.
  public internal(set) var healthyNodesDeclaredDead = 0

  private struct Request: Hashable {
    let sender: UInt16
    let tag: UInt64
  }

  /// A time in which a replica group was sent writes, and acknowledged none.
  private struct Stall {
    var since: Instant?
    var longest = SimDuration.zero
  }

  /// Never iterate these dictionaries: their order differs between processes.
  private var open: [Request: (sentAt: Instant, isWrite: Bool)] = [:]
  private var stalls: [GroupID: Stall] = [:]

  /// How long a replica group has at most gone without acknowledging a write while
  /// it had one. `current` is the part of that which still lasts. Nil if it was sent no write.
  public func writeStall(ofGroup group: GroupID, at now: Instant) -> (
    longest: SimDuration, current: SimDuration
  )? {
    stalls[group].map { stall in
      let current = stall.since.map { now - $0 } ?? .zero
      return (max(stall.longest, current), current)
    }
  }

  mutating func sent(_ request: Message, toGroup group: GroupID, at now: Instant) {
    let isWrite = request.kind == .clientWrite
    open[Request(sender: request.from, tag: request.tag)] = (now, isWrite)
    if isWrite, stalls[group]?.since == nil { stalls[group, default: Stall()].since = now }
  }

  mutating func received(_ reply: Message, fromGroup group: GroupID, at now: Instant) {
    guard let request = open.removeValue(forKey: Request(sender: reply.to, tag: reply.tag)),
      reply.failure == 0
    else { return }
    let latency = (now - request.sentAt).nanoseconds
    guard request.isWrite else { return databaseReads.record(latency) }
    databaseWrites.record(latency)
    stalls[group] = writeStall(ofGroup: group, at: now).map { Stall(longest: $0.longest) }
  }
}

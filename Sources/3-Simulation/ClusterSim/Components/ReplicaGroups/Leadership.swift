/// A period during which a server believed that it was the leader of its replica group.
public struct Leadership: Equatable, Sendable {
  public let group: GroupID
  public let host: NodeID
  /// The leader's Raft term or, in primary-replica replication, its timeline number. Each promotion
  /// starts a new timeline.
  public let term: Int
  public let from: Instant
  /// The time at which the server stopped believing that it was the leader, or nil if it still
  /// believes so.
  public internal(set) var until: Instant?
  /// Since when the primary has been refusing requests for lack of a majority, if it is.
  public private(set) var fencedAt: Instant?
  /// The latest periods of fencing after which the primary served again, oldest first.
  public private(set) var pastFencings: [Range<Instant>] = []

  /// The time at which the server stopped serving as the leader, or nil if it still does.
  public var servedUntil: Instant? { fencedAt ?? until }

  /// The maximum number of leadership periods to keep in the history. Beyond this, a finished one is
  /// dropped.
  static let maxHistory = 256

  private static let maxFencings = 8

  mutating func note(isServing: Bool, at now: Instant) {
    if isServing, let fencedAt {
      pastFencings = pastFencings.suffix(Self.maxFencings - 1) + [fencedAt..<now]
    }
    fencedAt = isServing ? nil : fencedAt ?? now
  }

  /// Whether it has ended, and was too brief or too long ago to matter to a chart of the last 30s.
  fileprivate func isMinor(at now: Instant) -> Bool {
    until.map { $0 - from < .seconds(1) || now - $0 > .seconds(30) } ?? false
  }
}

extension GroupServers {
  mutating func beginLeadership(of server: Int, term: Int, at now: Instant) {
    endLeaderships(of: [server], at: now)
    if leaderships.count >= Leadership.maxHistory,
      let oldest = leaderships.firstIndex(where: { $0.isMinor(at: now) })
        ?? leaderships.firstIndex(where: { $0.until != nil })
    {
      leaderships.remove(at: oldest)
    }
    let server = self[server]
    leaderships.append(
      Leadership(group: server.group, host: server.host, term: term, from: now))
  }

  mutating func endLeaderships(of servers: [Int], at now: Instant) {
    for server in servers {
      let (group, host) = (self[server].group, self[server].host)
      guard
        let index = leaderships.lastIndex(where: {
          $0.group == group && $0.host == host && $0.until == nil
        })
      else { continue }
      leaderships[index].until = now
    }
  }
}

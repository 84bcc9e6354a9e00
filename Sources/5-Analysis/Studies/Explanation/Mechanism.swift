import ClusterSim

/// What happens to the requests that one cause harms. It holds hosts and settings, but no fault and no
/// text.
public enum Mechanism: Hashable, Sendable {
  // Too few replicas.

  /// A kind of request is nil if it needs something else, and hardly any of these are of that kind.
  case tooFewReplicas(reads: Quorum?, writes: Quorum?)
  /// A quorum is larger than a key's replicas.
  case impossibleQuorum(needed: Int, replicas: Int)
  /// A primary needs these votes to keep its role.
  case tooFewVotes(Votes)
  case noReplica(isLocal: Bool, locations: [Int])
  /// Writes to moving keys need their new replicas too.
  case movingKeys([NodeID])
  case waitsForReplicas([NodeID])

  // No leader.

  case noLeader(Succession)
  case leaderOutOfReach([NodeID], locations: [Int])
  case tookOver(NodeID, at: Instant)
  /// Clients send their requests to these hosts, which others have replaced.
  case usesFormerLeader([NodeID])
  case replaysLog([NodeID])
  /// Every shard stops while one has no primary.
  case lostCoverage

  // Servers that don't respond in time.

  /// The hosts are running, and accept requests.
  case silent([NodeID], sendsHeartbeats: Bool)
  /// The hosts are not running, but still get requests.
  case stopped([NodeID])
  /// The hosts were to forward writes to the other replicas of their data center.
  case lostForwarder([NodeID])
  case markedDown([NodeID])
  case noServer(HostKind?, locations: [Int])
  case retransmissions
  case slowResponses([NodeID])
  /// A majority is too far away for the election timeout or the lease.
  case distantMajority
  case openBreaker

  // Overload.

  /// The requests only queued behind others, which were stuck.
  case fullQueues
  case hotKey(String, [NodeID])
  case retries(perSecond: Int)
  case waitingWorkers([NodeID])
  case overloaded([NodeID])

  // Stale reads.

  case staleCache(StaleCache)
  /// The CDN keeps a value until it expires.
  case edgeCopies
  /// The missed writes were made on the other side of a partition.
  case writesBeyondPartition
  /// The settings allow a replica to lack a write for this reason only.
  case staleReplica(Hazard)
  case deposedLeader
  /// Replicas still lack the writes that they missed during a fault.
  case catchingUp

  /// Nothing is known but the kind of cause.
  case general(Cause.Kind)

  public enum StaleCache: CaseIterable, Sendable {
    case unflushedWrites, blockedInvalidations, noInvalidation
  }

  /// The replies that a request waits for.
  public struct Quorum: Hashable, Sendable {
    public var level = Settings.Level.count
    /// Nil if the level counts the replies of each data center.
    public let needed: Int?
    public let replicas: Int
  }

  public struct Votes: Hashable, Sendable {
    public let needed: Int
    public let count: Int
    /// Empty unless there is one group, and its members are its voters.
    public let voters: [NodeID]
  }
}

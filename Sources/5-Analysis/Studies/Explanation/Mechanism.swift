import ClusterSim

/// What happens to the requests that one cause harms. It holds hosts and settings, but no fault and no
/// text.
public enum Mechanism: Hashable, Sendable {
  // Too few replicas.

  /// `requests` is nil for reads and writes alike, and `reached` if that differs between requests.
  case tooFewReplicas(requests: RequestKind?, reached: Int?, needed: Int, of: Int)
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
  case replaysLog([NodeID])
  /// Every shard stops while one has no primary.
  case lostCoverage

  // Servers that don't respond in time.

  /// The hosts are running, and accept requests.
  case silent([NodeID], sendsHeartbeats: Bool)
  /// The hosts are not running, but still get requests.
  case stopped([NodeID])
  case markedDown([NodeID])
  case noServer(HostKind?, locations: [Int])
  case retransmissions
  case slowResponses([NodeID])
  /// A majority is too far away for the election timeout or the lease.
  case distantMajority
  case openBreaker

  // Overload.

  /// The requests only queued behind others, which were stuck.
  case fullQueues(HostKind?)
  case hotKey(String, [NodeID])
  case retries(perSecond: Int)
  case heldBackWork
  case waitingWorkers([NodeID])
  case overloaded([NodeID])

  // Stale reads.

  case staleCache(StaleCache)
  /// The CDN keeps a value until it expires.
  case edgeCopies
  case disjointQuorums(r: Int, w: Int)
  case staleReplica(Hazard)
  case deposedLeader
  /// Replicas still lack the writes that they missed during a fault.
  case catchingUp
  case missingWrite

  /// Nothing is known but the kind of cause.
  case general(Cause.Kind)

  public enum StaleCache: CaseIterable, Sendable {
    case unflushedWrites, blockedInvalidations, noInvalidation, localInvalidation, race
  }

  public struct Votes: Hashable, Sendable {
    public let needed: Int
    public let count: Int
    /// Empty unless there is one group, and its members are its voters.
    public let voters: [NodeID]
  }
}

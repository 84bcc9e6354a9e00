/// Why one request failed or stalled, or one read was stale: the mechanism, the host, and the fault
/// behind it.
///
/// A `FailureReason` is the error that the client sees, whereas a `Cause` is what really happened,
/// which the cluster's hosts may not know. Causes never affect the simulation.
///
/// A cause names only the fault that a request ran into. What clients would get without that
/// fault is for `WhatIfStudy` to measure, not for a rule in `Simulation/Causes`.
public struct Cause: Hashable, Sendable, BitwiseCopyable {
  /// The kinds of cause. Their raw values are used as keys in reports.
  public enum Kind: String, CaseIterable, Sendable, BitwiseCopyable {
    /// Too few of the key's replicas were up and reachable. The cause's host is one of the
    /// unavailable replicas.
    case noQuorum = "no-quorum"
    /// The request needed only one replica, but no replica was up and reachable.
    case noReplica = "no-replica"
    /// The key's leader or primary was down, unreachable or not chosen yet.
    case noLeader = "no-leader"
    /// The client still used the cause's host, although another node in its reach had taken over.
    case formerLeader = "former-leader"
    /// The primary waited for a synchronous replica that was down or unreachable.
    case syncReplica = "sync-replica"
    /// The primary had fewer replicas in sync, or responding, than a write needs.
    case tooFewInSync = "too-few-in-sync"
    /// The coordinator skipped a working node because its failure detector had marked it down.
    case falseSuspicion = "false-suspicion"
    case shardMove = "shard-move"
    /// The request was sent to a host that was dead, frozen or in gray failure.
    case unresponsive
    /// The request was sent to a host on the other side of a partition.
    case unreachable
    /// Health checks had marked every server of a tier as unhealthy. The cause's host is one of
    /// those servers.
    case noServer = "no-server"
    case packetLoss = "packet-loss"
    /// A slow host or link made the request time out.
    case slow
    /// Work arrived at the host faster than its workers could process it.
    case overloaded
    /// Round trips to another data center outlasted a timeout or, if the cause has a host, kept its
    /// workers waiting until its queue was full.
    case distance
    case rateLimited = "rate-limited"
    /// A service that the web server called returned an error or timed out.
    case serviceError = "service-error"
    /// The request timed out although no host or link on its way was faulty or overloaded.
    case timeout

    case cache, cdn, proxy
    /// The latest acknowledged write was still waiting in the message queue.
    case queue
    /// The replicas that served the read did not have the latest write. A stale cache hit also has
    /// this cause if the database gave the cache a stale value, or if a partition keeps the cache
    /// from getting a newer value.
    case replica
    /// Last-write-wins discarded the latest write, because the clock of the node that coordinated
    /// the write was skewed.
    case clockSkew = "clock-skew"
    /// The read was stale because the latest acknowledged write was lost.
    case lostWrite = "lost-write"

    /// Whether this is a cause of stale reads rather than of failures.
    public var isStale: Bool {
      switch self {
      case .cache, .cdn, .proxy, .queue, .replica, .clockSkew, .lostWrite: true
      default: false
      }
    }

    /// Whether the database itself, rather than a cache in front of it, was stale.
    public var isStaleInDatabase: Bool { [.replica, .clockSkew, .lostWrite].contains(self) }

    /// The index of this kind of cause in `allCases`.
    var index: Int { Int(unsafeBitCast(self, to: UInt8.self)) }
  }

  /// What else is known about the request, or about how the cause came about.
  public struct Traits: OptionSet, Hashable, Sendable, BitwiseCopyable {
    public let rawValue: UInt16

    public init(rawValue: UInt16) { self.rawValue = rawValue }

    /// The request has not failed, but is still waiting for a response.
    public static let stalled = Traits(rawValue: 1)
    /// The request was a write.
    public static let write = Traits(rawValue: 2)
    /// The request suffered only indirectly: this cause delayed other requests, and those filled a
    /// queue.
    public static let queued = Traits(rawValue: 4)
    /// The request was for the one key that makes up much of the overload.
    public static let hotKey = Traits(rawValue: 8)
    /// The cause's host has been promoted to primary, but is still replaying its log.
    public static let replaying = Traits(rawValue: 16)
    /// The timeout that the round trips outlast is that of an election or of a lease.
    public static let leadership = Traits(rawValue: 32)
    /// The write needed the cause's host only because its key is moving.
    public static let moving = Traits(rawValue: 64)
    /// A circuit breaker kept a server on the request's path from calling a service.
    public static let breaker = Traits(rawValue: 128)
    /// A partition separated the request from the cause's host, or a stale read from the write that it
    /// missed.
    public static let partitioned = Traits(rawValue: 256)
    /// The key's own primary was working, but refused because the cause's host, another primary, wasn't.
    public static let coverage = Traits(rawValue: 512)
    /// The write that the read missed was still waiting in a write-back cache.
    public static let unflushed = Traits(rawValue: 1024)
    /// Enough replicas were working, but the cause's host was to forward the write to some of them.
    public static let forwarder = Traits(rawValue: 2048)
  }

  public private(set) var kind: Kind
  public internal(set) var traits: Traits = []
  private let hostNumber: UInt16
  private let faultNumber: Int16

  public init(_ kind: Kind, host: NodeID? = nil, fault: Int? = nil) {
    self.kind = kind
    hostNumber = host?.rawValue ?? .max
    faultNumber = Int16(exactly: fault ?? 0) ?? 0
  }

  public var host: NodeID? { hostNumber == .max ? nil : NodeID(hostNumber) }
  /// The `FaultTimeline.number` of the fault or planned restart responsible, or nil if there is none.
  public var fault: Int? { faultNumber == 0 ? nil : Int(faultNumber) }

  /// Returns a cause with the same host and fault but a different kind.
  func with(_ kind: Kind) -> Cause {
    var cause = self
    cause.kind = kind
    return cause.adding(.partitioned, if: self.kind == .unreachable)
  }

  func adding(_ trait: Traits, if condition: Bool = true) -> Cause {
    var cause = self
    if condition { cause.traits.insert(trait) }
    return cause
  }

  fileprivate var sortKey: (Int, UInt16, Int16, UInt16) {
    (kind.index, hostNumber, faultNumber, traits.rawValue)
  }
}

/// The number of requests that failed, stalled or were stale for one particular cause.
public struct CauseCount: Equatable, Sendable {
  public let cause: Cause
  public let count: Int

  /// Returns the causes with their counts, most frequent first. Ties are broken in a fixed order,
  /// so that the result is reproducible.
  static func ranked(_ counts: [Cause: Int]) -> [CauseCount] {
    counts.filter { $0.value > 0 }.map { CauseCount(cause: $0, count: $1) }.sorted {
      $0.count != $1.count ? $0.count > $1.count : $0.cause.sortKey < $1.cause.sortKey
    }
  }
}

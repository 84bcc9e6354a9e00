// Read-only views of the state for screens and reports. Nothing here feeds back into the
// simulation.

public enum HostKind: UInt8, Sendable { case storage, cache, clients, balancer, web, tier, voter }

/// The true state of a host. The other simulated hosts cannot see it, and must infer it from
/// messages.
public enum HostState: UInt8, Sendable {
  case up, killed, frozen
  /// The host has been drained and is no longer part of the system.
  case left
}

/// A storage node's role in the ring.
public enum RingRole: UInt8, Sendable { case member, joining, leaving, left, none }

/// What one node believes about another.
public enum Belief: UInt8, Sendable, CaseIterable {
  case alive, suspect, dead, left
  public var name: String {
    switch self {
    case .alive: "alive"
    case .suspect: "suspect"
    case .dead: "dead"
    case .left: "left"
    }
  }
}

/// One entry in a node's membership table: what the node believes about one other node.
public struct BeliefView: Sendable, Equatable {
  public let belief: Belief
  /// The time since the observing node last saw the other node's heartbeat counter increase.
  public let age: SimDuration
  public let counter: UInt32
  public let incarnation: UInt32
}

/// A host's actual state, as opposed to what other nodes believe about it.
public struct HostView: Sendable {
  public let id: NodeID
  public let name: String
  public let kind: HostKind
  /// Index into `Simulation.locationNames`.
  public let location: Int
  public let state: HostState
  public let phase: MachinePhase
  /// The multiplier for service times; 1 is full speed.
  public private(set) var slowFactor: Int
  public private(set) var gray: Bool
  /// How far the host's clock is currently ahead of true time.
  public private(set) var clockAhead: SimDuration
  public var isSkewed: Bool { clockAhead != .zero }
  public let ringRole: RingRole
  /// Index into `Simulation.zoneNames`; nil if the host is in no zone.
  public let zone: Int?
  public let weight: Int
  /// The share of the key space that the host owns under `ring.scheme`, from 0 to 1.
  public let ringShare: Double
  /// The number of keys on the host's disk or, for a cache server, the number of objects in memory.
  public let keys: Int
  /// The number of hints that this host holds for other hosts.
  public let hintsHeld: Int
  /// The number of hints that other hosts hold for this host.
  public let hintsAwaited: Int
  /// The number of requests waiting in the host's queue.
  public let queue: Int
  /// The number of requests that the host is processing.
  public let busy: Int
  /// The fraction of time that the host's workers spent working rather than waiting, over roughly
  /// the last second.
  public let utilization: Double
  public let messagesIn: Int
  public let messagesOut: Int
  /// The total numbers of reads and writes that the host has served as a replica.
  public let reads: Int
  public let writes: Int
  /// The requests per second that the host served as a replica, averaged over three seconds.
  public let servedPerSecond: Double
  /// The requests per second that this node completed as coordinator, over the last sampling
  /// interval.
  public let operationsPerSecond: Double

  /// Clears this view's slowness, gray failure and clock skew. Other hosts can't observe these
  /// faults directly.
  public mutating func hideHostFault() {
    (slowFactor, gray, clockAhead) = (1, false, .zero)
  }
}

/// A cache server's metrics.
public struct CacheView: Sendable {
  public let host: NodeID
  public let objects: Int
  public let capacity: Int
  public let hits: Int
  public let misses: Int
  public let evictions: Int
  public let expired: Int
  public let invalidated: Int
  /// The number of cache misses that waited for another request's database fetch instead of
  /// starting their own.
  public let coalesced: Int
  /// The most requests that have waited for one of the server's workers at once.
  public let longestQueue: Int
  /// The number of times that this cache server stored a stale value, meaning that a newer write of
  /// the key had already been acknowledged.
  public let staleFills: Int
  /// For a write-back cache, the number of keys whose latest write the database has not yet
  /// acknowledged.
  public let dirty: Int
  /// The number of dirty keys that a write-back cache has sent to the database.
  public let flushes: Int
  public var hitRatio: Double? {
    hits + misses == 0 ? nil : Double(hits) / Double(hits + misses)
  }
}

/// A fault, with the times at which the cluster detected it and recovered from it.
public struct FaultTimeline: Sendable {
  /// The fault's number, counted from 1. `heal NUMBER` ends the fault with that number.
  public let number: Int
  public let action: Action
  /// The members on the two sides of a partition when it began. Empty for any other fault.
  public internal(set) var sides: [[NodeID]] = []
  /// Whether this is a partition that took a primary's majority away when it began.
  var takesMajority = false
  public let at: Instant
  public internal(set) var endedAt: Instant?
  /// When a live node first suspected a host that this fault had made unreachable.
  public internal(set) var firstSuspicion: Instant?
  /// The time at which the last live node detected the fault. A node detects a fault by declaring
  /// dead every host that the fault made unreachable to it.
  public internal(set) var agreement: Instant?
  /// When the failover voters, or a Raft follower, first gave up on a node that this fault affects.
  var declaredFailed: Instant?
  /// The time by which all clients had stopped using the servers that the fault made unreachable.
  public internal(set) var trafficMoved: Instant?
  /// The time at which recovery was complete: the fault had ended, every live node considered all
  /// reachable nodes alive, and no hints remained.
  public internal(set) var recovered: Instant?
  /// The run's total number of lost acknowledged writes at the time when the cluster recovered from
  /// this fault.
  public internal(set) var lostWrites = 0
  /// The number of times during the fault that a host was suspected although it was up and
  /// reachable. That includes suspicions after the fault's end, if the silence began before it.
  public internal(set) var falseSuspicions = 0
  /// Whether this is a restart that leaves the machine smaller, so that its effect outlasts it.
  public internal(set) var isDownsize = false
  public var isActive: Bool { endedAt == nil }
}

/// Message totals. `sent == delivered + lost + inFlight` always holds.
public struct MessageCount: Sendable, Equatable {
  public internal(set) var sent = 0
  public internal(set) var delivered = 0
  public internal(set) var lost = 0
  public internal(set) var inFlight = 0
}

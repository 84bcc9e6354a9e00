/// Why an operation failed, as named on screen, in JSON and in the log.
public enum FailureReason: UInt8, CaseIterable, Sendable, BitwiseCopyable {
  /// The coordinator believed too few replicas were alive and did not try, so the operation had no
  /// effect.
  case notEnoughReplicas
  /// Too few replicas replied to the coordinator in time. If the request was a write, some replicas
  /// may still have applied it.
  case timeout
  /// The client timed out waiting for a response.
  case noAnswer
  /// The request was rejected because a queue was full.
  case overloaded
  /// The client had no server to send the request to, because none had responded to its pings, or
  /// because its driver found no leader.
  case noCoordinator
  /// The load balancer had no healthy web server.
  case noWebServer
  /// The node refused the connection, or the connection ended before the response.
  case disconnected
  /// The client took the node for the leader, which it was not, or had just ceased to be.
  case notLeader

  public var name: String {
    switch self {
    case .notEnoughReplicas: "not-enough-replicas"
    case .timeout: "timeout"
    case .noAnswer: "no-answer"
    case .overloaded: "overloaded"
    case .noCoordinator: "no-coordinator"
    case .noWebServer: "no-web-server"
    case .disconnected: "disconnected"
    case .notLeader: "not-leader"
    }
  }
}

/// The metrics of a group of clients.
///
/// Faults and setting changes divide a run into phases, and an operation counts toward the phase in
/// which it began. `ok + fail + info + unfinished` equals `begun`.
public struct ClientMetrics: Equatable, Sendable {
  /// Operations that have ended, successfully or not.
  public var operations: Int { ok + fail + info }
  public internal(set) var begun = 0
  /// The number of operations that could have been served. An operation counts if enough of its
  /// key's replicas were actually reachable from the client when it began. With a sloppy quorum,
  /// any node can stand in for a replica.
  public internal(set) var servable = 0
  public internal(set) var ok = 0
  /// The number of failed operations that definitely had no effect.
  public internal(set) var fail = 0
  /// Writes whose outcome is unknown.
  public internal(set) var info = 0
  /// The operations that have been unanswered for at least `Outcomes.stallAfter` right now.
  public internal(set) var stalled = 0
  /// Those of the failed (`fail` or `info`) and of the `stalled` operations that are writes.
  public internal(set) var failedWrites = 0
  public internal(set) var stalledWrites = 0
  /// The operations that had stalled before they ended, as in `Outcomes`.
  var late = 0
  var lateWrites = 0
  var lateStale = 0
  var failedLate = 0
  var failedLateWrites = 0
  public internal(set) var reads = 0
  public internal(set) var writes = 0
  public internal(set) var readLatency = LatencyHistogram()
  public internal(set) var writeLatency = LatencyHistogram()
  /// The number of stale reads, counted separately for each source of the stale value. A read is
  /// stale if it returns a value that a completed write had replaced before the read began.
  public internal(set) var staleFromCache = 0
  public internal(set) var staleFromQueue = 0
  public internal(set) var staleFromQuorum = 0
  /// The number of reads whose value had been overwritten more than 100ms before the read began.
  public internal(set) var staleBeyondGrace = 0
  /// The staleness of each stale read: the time from when the returned value was overwritten until
  /// the read began.
  public internal(set) var staleness = LatencyHistogram()
  /// The largest number of acknowledged writes that any one stale read missed.
  public internal(set) var versionsBehind = 0
  /// A histogram of stale reads by the number of acknowledged writes that they missed. The buckets
  /// are 1 through 7, and 8 or more.
  public internal(set) var staleByVersions = [Int](repeating: 0, count: versionBuckets)
  static var versionBuckets: Int { 8 }
  /// The number of writes that were acknowledged even though last-write-wins had already discarded
  /// them in favor of a concurrent write.
  public internal(set) var conflicts = 0
  /// Failure counts, indexed by `FailureReason.rawValue`.
  public internal(set) var failures = [Int](repeating: 0, count: FailureReason.allCases.count)
  /// The number of failures and stale reads for each kind of cause, indexed by `Cause.Kind.index`.
  var causes = [Int](repeating: 0, count: Cause.Kind.allCases.count)
  /// The number of retries sent. `retriesRefused` counts the retries that were not sent because the
  /// retry budget was used up.
  public internal(set) var retries = 0
  public internal(set) var retriesRefused = 0
  public internal(set) var cacheHits = 0
  public internal(set) var cacheMisses = 0

  public init() {}

  /// Requests that clients sent: first attempts and retries.
  public var attempts: Int { begun + retries }
  public var stale: Int { staleFromCache + staleFromQueue + staleFromQuorum }
  /// The share of finished operations that succeeded within the client's timeout; nil if none
  /// finished.
  public var availability: Double? {
    operations == 0 ? nil : Double(ok) / Double(operations)
  }
  /// These operations, counted by what their clients got. Slow ones are not told apart.
  public var outcomes: Outcomes {
    var outcomes = Outcomes()
    (outcomes.fresh, outcomes.stale, outcomes.reads) = (ok - stale, stale, readLatency.count)
    (outcomes.failed, outcomes.failedWrites) = (fail + info, failedWrites)
    (outcomes.stalled, outcomes.stalledWrites) = (stalled, stalledWrites)
    (outcomes.late, outcomes.lateWrites, outcomes.lateStale) = (late, lateWrites, lateStale)
    (outcomes.failedLate, outcomes.failedLateWrites) = (failedLate, failedLateWrites)
    (outcomes.staleBeyondGrace, outcomes.retries) = (staleBeyondGrace, retries)
    return outcomes
  }
  /// The latencies of all successful operations.
  public var latency: LatencyHistogram {
    var all = readLatency
    all.merge(writeLatency)
    return all
  }
  /// The share of successful reads that were stale; nil if no read succeeded.
  public var staleShare: Double? {
    readLatency.count == 0 ? nil : Double(stale) / Double(readLatency.count)
  }
  public var hitRatio: Double? {
    cacheHits + cacheMisses == 0 ? nil : Double(cacheHits) / Double(cacheHits + cacheMisses)
  }
  public func failures(_ reason: FailureReason) -> Int { failures[Int(reason.rawValue)] }
  public func count(of cause: Cause.Kind) -> Int { causes[cause.index] }
}

/// A period of the run with its own metrics. A new phase starts when a setting changes, or when a
/// period with active faults begins or ends.
public struct Phase: Sendable {
  public let from: Instant
  public internal(set) var to: Instant?
  /// The name of this phase of the run: `before`, `during` or `after` a fault. From the second
  /// fault on, the name includes a number, as in `during 2`. If a setting change started the phase,
  /// the phase is named after that change, as in `storage.r 1`.
  public internal(set) var label: String
  var isChange = false
  /// Whether the phase began because a fault hit a cluster that had none.
  public internal(set) var beginsIncident = false
  /// The client metrics of each location.
  public internal(set) var locations: [ClientMetrics]
  /// The extra latency caused by waiting for a quorum, for each location.
  public internal(set) var costs: [ConsistencyCost]

  init(from: Instant, label: String, locations count: Int) {
    self.from = from
    self.label = label
    locations = Array(repeating: ClientMetrics(), count: count)
    costs = Array(repeating: ConsistencyCost(), count: count)
  }

  mutating func addLocation() {
    locations.append(ClientMetrics())
    costs.append(ConsistencyCost())
  }
}

/// Time series of recent client metrics, sampled every `Metrics.samplePeriod`. A missing sample is
/// NaN.
public struct RecentSeries: Sendable {
  public internal(set) var operations = TimeSeries(capacity: Metrics.sampleCapacity)
  /// The share of operations that succeeded, 0 to 1.
  public internal(set) var availability = TimeSeries(capacity: Metrics.sampleCapacity)
  public internal(set) var readAvailability = TimeSeries(capacity: Metrics.sampleCapacity)
  public internal(set) var writeAvailability = TimeSeries(capacity: Metrics.sampleCapacity)
  public internal(set) var p50 = TimeSeries(capacity: Metrics.sampleCapacity)
  public internal(set) var p95 = TimeSeries(capacity: Metrics.sampleCapacity)
  public internal(set) var p99 = TimeSeries(capacity: Metrics.sampleCapacity)
  /// The share of successful reads that were stale, 0 to 1.
  public internal(set) var stale = TimeSeries(capacity: Metrics.sampleCapacity)
  public internal(set) var hitRatio = TimeSeries(capacity: Metrics.sampleCapacity)
  public init() {}
}

// These methods sum metrics across locations and compute their change since an earlier point in the
// run.

extension ClientMetrics {
  private static let counts: [WritableKeyPath<ClientMetrics, Int> & Sendable] = [
    \.begun, \.servable, \.ok, \.fail, \.info, \.stalled, \.reads, \.writes, \.staleFromCache,
    \.staleFromQueue, \.staleFromQuorum, \.staleBeyondGrace, \.conflicts, \.retries,
    \.retriesRefused, \.cacheHits, \.cacheMisses, \.failedWrites, \.stalledWrites, \.late,
    \.lateWrites, \.lateStale, \.failedLate, \.failedLateWrites,
  ]

  private mutating func combine(_ other: ClientMetrics, _ change: (inout Int, Int) -> Void) {
    for count in Self.counts { change(&self[keyPath: count], other[keyPath: count]) }
    for index in staleByVersions.indices {
      change(&staleByVersions[index], other.staleByVersions[index])
    }
    for reason in failures.indices { change(&failures[reason], other.failures[reason]) }
    for kind in causes.indices { change(&causes[kind], other.causes[kind]) }
  }

  mutating func add(_ other: ClientMetrics) {
    combine(other, +=)
    versionsBehind = max(versionsBehind, other.versionsBehind)
    readLatency.merge(other.readLatency)
    writeLatency.merge(other.writeLatency)
    staleness.merge(other.staleness)
  }

  public static func sum(_ groups: [ClientMetrics]) -> ClientMetrics {
    groups.reduce(into: ClientMetrics()) { $0.add($1) }
  }

  /// The change since an earlier state of these metrics. `versionsBehind` is a maximum and
  /// `stalled` is a current count, so they are left as they are.
  public func since(_ earlier: ClientMetrics) -> ClientMetrics {
    var rest = self
    rest.combine(earlier, -=)
    (rest.stalled, rest.stalledWrites) = (stalled, stalledWrites)
    rest.readLatency = readLatency.since(earlier.readLatency)
    rest.writeLatency = writeLatency.since(earlier.writeLatency)
    rest.staleness = staleness.since(earlier.staleness)
    return rest
  }
}

extension QueryMetrics {
  public func since(_ earlier: QueryMetrics) -> QueryMetrics {
    var rest = self
    rest.begun -= earlier.begun
    rest.ok -= earlier.ok
    rest.failed -= earlier.failed
    rest.parts -= earlier.parts
    rest.partsOk -= earlier.partsOk
    rest.hops -= earlier.hops
    rest.groups -= earlier.groups
    rest.latency = latency.since(earlier.latency)
    rest.partLatency = partLatency.since(earlier.partLatency)
    return rest
  }
}

extension FamilyMetrics {
  public func since(_ earlier: FamilyMetrics) -> FamilyMetrics {
    var rest = self
    rest.operations -= earlier.operations
    rest.ok -= earlier.ok
    return rest
  }
}

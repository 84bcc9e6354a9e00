/// The client metrics since the last change to the settings, the hash ring or the faults.
/// Conditions were constant during this period, so the metrics can be compared with predictions for
/// the current settings.
public struct SteadyPeriod: Sendable, Equatable {
  public internal(set) var since = Instant.zero
  /// The numbers of finished reads and writes. `readsOK` and `writesOK` count those that succeeded.
  public internal(set) var reads = 0
  public internal(set) var readsOK = 0
  public internal(set) var writes = 0
  public internal(set) var writesOK = 0
  /// The number of successful reads that the database served, as opposed to a cache. `staleReads`
  /// counts those that were stale.
  public internal(set) var storeReads = 0
  public internal(set) var staleReads = 0

  /// `reading` holds the client-side latencies of reads that the database served, which excludes
  /// cache hits. `writing` holds the latencies of writes.
  public internal(set) var reading = LatencyTotals()
  public internal(set) var writing = LatencyTotals()
  /// The number of reads that wrote their value back to the replicas before responding.
  public internal(set) var writtenBack = 0
  public internal(set) var falseSuspicions = 0
  /// The number of stale replicas to which read repair or anti-entropy sent a newer version.
  public internal(set) var readRepairs = 0
  public internal(set) var antiEntropyRepairs = 0

  static func - (later: SteadyPeriod, earlier: SteadyPeriod) -> SteadyPeriod {
    var difference = later
    difference.since = earlier.since
    difference.reads -= earlier.reads
    difference.readsOK -= earlier.readsOK
    difference.writes -= earlier.writes
    difference.writesOK -= earlier.writesOK
    difference.storeReads -= earlier.storeReads
    difference.staleReads -= earlier.staleReads
    difference.reading -= earlier.reading
    difference.writing -= earlier.writing
    difference.writtenBack -= earlier.writtenBack
    difference.falseSuspicions -= earlier.falseSuspicions
    difference.readRepairs -= earlier.readRepairs
    difference.antiEntropyRepairs -= earlier.antiEntropyRepairs
    return difference
  }
}

/// Counts the operations that were in flight when the settings, the hash ring or the faults last
/// changed. They are excluded from `SteadyPeriod`, because part of their latency dates from before
/// the change.
struct StartedEarlier: Sendable {
  private(set) var reads = 0
  private(set) var readsOK = 0
  private(set) var writes = 0
  private(set) var writesOK = 0

  mutating func record(_ kind: Operation.Kind, ok: Bool) {
    switch kind {
    case .read:
      reads += 1
      readsOK += ok ? 1 : 0
    case .write:
      writes += 1
      writesOK += ok ? 1 : 0
    }
  }
}

/// The number of successful requests, and the sum of their latencies.
public struct LatencyTotals: Sendable, Equatable {
  public internal(set) var count = 0
  public internal(set) var nanoseconds: Int64 = 0

  /// The mean latency in milliseconds; nil if no request succeeded.
  public var mean: Double? { count == 0 ? nil : Double(nanoseconds) / Double(count) / 1e6 }

  @inline(__always)
  mutating func add(_ latency: Int64) {
    count += 1
    nanoseconds += latency
  }

  static func -= (later: inout LatencyTotals, earlier: LatencyTotals) {
    later.count -= earlier.count
    later.nanoseconds -= earlier.nanoseconds
  }
}

/// Statistics of the queue in front of a node's workers. They cover the time since the last change
/// to the settings, the ring or the faults.
public struct QueueView: Sendable, Equatable {
  /// Jobs started per second.
  public let rate: Double
  /// `service` is the mean service time and `wait` is the mean time spent in the queue, both in
  /// milliseconds. `wait` is the mean queue length divided by `rate` (Little's law).
  public let service: Double
  public let wait: Double
  public let servers: Int
  /// The maximum queue length.
  public let maxLength: Int
  /// The mean share of the node's workers that are busy.
  public var utilization: Double { rate * service / 1000 / Double(servers) }
}

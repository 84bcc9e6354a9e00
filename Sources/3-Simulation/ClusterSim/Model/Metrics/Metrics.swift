import Formatting

/// Client-side metrics: in total, by location, by phase, and as recent time series. They never
/// affect the simulation.
public struct Metrics: Sendable {
  public static let samplePeriod = SimDuration.milliseconds(500)
  /// The number of samples kept in each time series: two minutes' worth.
  public static let sampleCapacity = 240
  /// The maximum number of phases (periods of the run between faults or setting changes) to keep.
  /// The oldest are dropped first.
  static let phaseCapacity = 24

  /// The metrics of the run's current phase. A new phase starts when a setting changes, when the
  /// first fault begins or when the last active fault ends. For speed, each response updates only
  /// these metrics. The totals for the run are computed on demand.
  private var current: Phase
  /// The metrics of the run's finished phases, oldest first. Only the most recent phases are kept.
  private var closed: [Phase] = []
  /// Each location's metrics, summed over all finished phases of the run, including phases that are
  /// no longer kept.
  private var past: [ClientMetrics]
  /// The number of early phases whose per-phase metrics were discarded to save memory.
  public private(set) var droppedPhases = 0
  public private(set) var recentTotal = RecentSeries()
  public private(set) var recent: [RecentSeries]
  /// The client-side latencies of the reads and writes that the database served. Requests served by
  /// a cache are excluded.
  private(set) var reading = LatencyTotals()
  private(set) var writing = LatencyTotals()
  private(set) var servedByCaches = 0
  /// The time in nanoseconds at which the settings, the ring or the faults last changed.
  var steadyStart: Int64 = 0
  /// The operations that were already in flight at the last change to the settings, the hash ring
  /// or the faults.
  private(set) var startedEarlier = StartedEarlier()
  /// Recent client outcomes, in fixed time slices. As in a history, each read of a multi-key query counts.
  public private(set) var outcomes: OutcomeRecord
  /// The outcomes of what the clients sent, in which a multi-key query is one read. The screen shows
  /// these. Only `outcomes` has the causes.
  public var requests: OutcomeRecord { withWholeQueries ?? outcomes }
  /// Nil until the first query begins.
  private var withWholeQueries: OutcomeRecord?
  public internal(set) var caches = CacheRecord()
  var partitionWrites = PartitionWrites()
  /// The number of samples taken so far.
  public private(set) var samples = 0

  /// Counts the operations in one location that have ended since the last sample.
  private struct Window: Sendable {
    var ended = 0
    var ok = 0
    var reads = 0
    var failedWrites = 0
    var stale = 0
    var hits = 0
    var gets = 0
    var latency = LatencyHistogram()

    mutating func succeeded(_ kind: Operation.Kind, _ time: Int64) {
      ended += 1
      ok += 1
      if kind == .read { reads += 1 }
      latency.record(time)
    }
  }
  private var windows: [Window]
  private var faultsSeen = 0
  /// No operation can stall before this time, in nanoseconds.
  var nextStall: Int64 = 0
  /// The times at which clients were disrupted. Only forks of the run record them, so this is nil
  /// in the main run.
  var disruptions: DisruptionRecord?
  public internal(set) var probe: ForkProbe?

  init(locations count: Int) {
    past = Array(repeating: ClientMetrics(), count: count)
    windows = Array(repeating: Window(), count: count)
    recent = Array(repeating: RecentSeries(), count: count)
    outcomes = OutcomeRecord(locations: count)
    current = Phase(from: .zero, label: "before", locations: count)
  }

  /// Starts collecting metrics for a new location. The time before the location existed is recorded
  /// as having no requests.
  mutating func addLocation() {
    past.append(ClientMetrics())
    windows.append(Window())
    recent.append(RecentSeries())
    outcomes.addLocation()
    withWholeQueries?.addLocation()
    disruptions?.addLocation()
    current.addLocation()
    for index in closed.indices { closed[index].addLocation() }
  }

  /// The retained phases, oldest first. The last one is the current phase.
  public var phases: [Phase] { closed + [current] }

  /// Each location's metrics since the start. They are recomputed on every access, so store the
  /// result if you need several values.
  public var locations: [ClientMetrics] { past.indices.map(clientMetrics(of:)) }

  /// One location's metrics since the start. They are empty if the location does not exist yet.
  public func clientMetrics(of location: Int) -> ClientMetrics {
    guard location < past.count else { return ClientMetrics() }
    var sum = past[location]
    sum.add(current.locations[location])
    return sum
  }

  /// The metrics of all locations since the start. They are recomputed on every access, so store
  /// the result if you need several values.
  public var total: ClientMetrics { .sum(past + current.locations) }

  /// Operations that have ended since the start.
  public var operations: Int { counted(\.operations) }

  /// Returns one counter's total since the start of the run, summed over all locations.
  package func counted(_ count: KeyPath<ClientMetrics, Int>) -> Int {
    past.indices.reduce(0) {
      $0 + past[$1][keyPath: count] + current.locations[$1][keyPath: count]
    }
  }

  /// The number of the current phase, counted from the start of the run.
  var currentPhase: UInt32 { UInt32(droppedPhases + closed.count) }

  /// Starts a new phase, which is a period whose metrics are reported separately. Call this when
  /// the cluster goes from no active faults to one, and again when the last fault ends.
  mutating func beginPhase(faultsActive: Bool, at now: Instant) {
    if faultsActive { faultsSeen += 1 }
    begin((faultsActive ? "during" : "after") + (faultsSeen > 1 ? " \(faultsSeen)" : ""), at: now)
    current.beginsIncident = faultsActive
  }

  /// Starts a new measurement period (phase) when a setting changes, so that the metrics before and
  /// after the change can be compared. Simultaneous changes start only one phase.
  mutating func beginPhase(changed setting: String, at now: Instant) {
    guard now > .zero else { return }
    if current.from == now {
      if current.isChange { current.label += ", " + setting }
      return
    }
    begin(setting, isChange: true, at: now)
  }

  private mutating func begin(_ label: String, isChange: Bool = false, at now: Instant) {
    current.to = now
    for location in past.indices { past[location].add(current.locations[location]) }
    closed.append(current)
    current = Phase(from: now, label: label, locations: past.count)
    current.isChange = isChange
    if closed.count == Self.phaseCapacity {
      closed.removeFirst()
      droppedPhases += 1
    }
  }

  /// Counts an operation in the metrics for its client's location and for the phase in which it
  /// began.
  @inline(__always)
  private mutating func count(
    _ operation: Operation, _ change: (inout ClientMetrics) -> Void
  ) {
    count(Int(operation.location), operation.phase, change)
  }

  @inline(__always)
  private mutating func count(
    _ location: Int, _ phase: UInt32, _ change: (inout ClientMetrics) -> Void
  ) {
    if phase == currentPhase {
      change(&current.locations[location])
    } else {
      change(&past[location])
      if let index = closedIndex(phase) { change(&closed[index].locations[location]) }
    }
  }

  /// The index of a finished phase in `closed`; nil if it was dropped.
  private func closedIndex(_ phase: UInt32) -> Int? {
    let index = Int(phase) - droppedPhases
    return index >= 0 ? index : nil
  }

  /// Counts an operation in `outcomes`, and in `requests` unless it is a part of a query.
  @inline(__always)
  private mutating func record(_ operation: Operation, _ change: (inout OutcomeRecord) -> Void) {
    change(&outcomes)
    if withWholeQueries != nil, operation.query == 0 { change(&withWholeQueries!) }
  }

  /// Counts a multi-key query in `requests`. Call this for its beginning before any of its reads begins.
  mutating func recordQuery(_ change: (inout OutcomeRecord) -> Void) {
    if withWholeQueries == nil { withWholeQueries = outcomes }
    change(&withWholeQueries!)
  }

  mutating func began(_ operation: Operation, servable: Bool) {
    disruptions?.began(operation)
    partitionWrites.count(operation) { $0.sent += 1 }
    record(operation) { $0.began(Int(operation.location), at: operation.invoked) }
    count(operation) { metrics in
      metrics.begun += 1
      if servable { metrics.servable += 1 }
      switch operation.kind {
      case .read: metrics.reads += 1
      case .write: metrics.writes += 1
      }
    }
  }

  mutating func succeeded(_ operation: Operation, fromCache: Bool, at now: Int64) {
    let latency = now - operation.invoked
    if fromCache { servedByCaches += 1 }
    let isLate = operation.succeedsLate(at: now)
    if operation.isStalled { countStall(-1, of: operation) }
    disruptions?.succeeded(operation, at: now)
    partitionWrites.acknowledged(operation, isLate: isLate)
    if operation.invoked < steadyStart { startedEarlier.record(operation.kind, ok: true) }
    count(operation) { metrics in
      metrics.ok += 1
      if isLate { metrics.late += 1 }
      if isLate, operation.kind == .write { metrics.lateWrites += 1 }
      switch operation.kind {
      case .read: metrics.readLatency.record(latency)
      case .write: metrics.writeLatency.record(latency)
      }
    }
    let location = Int(operation.location)
    windows[location].succeeded(operation.kind, latency)
    record(operation) {
      $0.succeeded(
        location, isRead: operation.kind == .read, latency: latency, isLate: isLate, at: now)
    }
  }

  /// Records a successful database request's latency, and how long it waited for more replicas
  /// after the first one replied. Both are in nanoseconds.
  mutating func waited(_ operation: Operation, latency: Int64, for waited: Int64) {
    if operation.invoked >= steadyStart {
      switch operation.kind {
      case .read: reading.add(latency)
      case .write: writing.add(latency)
      }
    }
    let location = Int(operation.location)
    if operation.phase == currentPhase {
      current.costs[location].record(operation.kind, latency: latency, waited: waited)
    } else if let index = closedIndex(operation.phase) {
      closed[index].costs[location].record(operation.kind, latency: latency, waited: waited)
    }
  }

  mutating func failed(
    _ operation: Operation, _ reason: FailureReason, unknown: Bool, at now: Int64
  ) {
    let (isRead, isLate) = (operation.kind == .read, operation.failsLate(at: now))
    if operation.invoked < steadyStart { startedEarlier.record(operation.kind, ok: false) }
    if operation.isStalled { countStall(-1, of: operation) }
    count(operation) { metrics in
      if unknown { metrics.info += 1 } else { metrics.fail += 1 }
      metrics.failures[Int(reason.rawValue)] += 1
      if !isRead { metrics.failedWrites += 1 }
      if isLate { metrics.failedLate += 1 }
      if isLate, !isRead { metrics.failedLateWrites += 1 }
    }
    partitionWrites.count(operation) { if isLate { $0.noAnswer += 1 } else { $0.failed += 1 } }
    if !isRead { windows[Int(operation.location)].failedWrites += 1 }
    windows[Int(operation.location)].ended += 1
    disruptions?.attemptFailed(operation)
    record(operation) {
      $0.failed(
        Int(operation.location), isRead: isRead, invoked: operation.invoked, isLate: isLate, at: now
      )
    }
  }

  /// Counts an operation as stalled if `change` is 1, and no longer if it is -1.
  @inline(never)
  mutating func countStall(_ change: Int, of operation: Operation) {
    let isRead = operation.kind == .read
    count(operation) { metrics in
      metrics.stalled += change
      if !isRead { metrics.stalledWrites += change }
    }
    record(operation) {
      $0.countStall(change, Int(operation.location), isRead: isRead, invoked: operation.invoked)
    }
    partitionWrites.count(operation) { $0.noAnswer += change }
    guard let cause = operation.stallCause else { return }
    outcomes.count(cause, change, location: operation.location, invoked: operation.invoked)
    explainedFirstSecond(of: operation, by: cause, change)
  }

  /// Attributes a failure, a stall or a stale read to `cause`. For a failure or a stale read, call
  /// this in the simulation event that recorded it.
  mutating func explained(_ operation: Operation, by cause: Cause) {
    if !cause.traits.contains(.stalled) { count(operation) { $0.causes[cause.kind.index] += 1 } }
    outcomes.count(cause, 1, location: operation.location, invoked: operation.invoked)
  }

  /// Attributes the operation's `RequestOutcome` to `cause` if `change` is 1, and withdraws that if it is -1.
  mutating func explainedFirstSecond(of operation: Operation, by cause: Cause, _ change: Int = 1) {
    outcomes.countAfterOneSecond(
      cause, change, location: operation.location, invoked: operation.invoked)
  }

  mutating func retried(_ operation: Operation, at now: Int64) {
    count(operation) { $0.retries += 1 }
    record(operation) { $0.retried(Int(operation.location), at: now) }
  }

  /// Counts a retry that was denied because the retry budget was exhausted.
  mutating func refusedRetry(_ operation: Operation) {
    count(operation) { $0.retriesRefused += 1 }
  }

  enum StaleSource { case cache, queue, database }

  mutating func wasStale(
    _ operation: Operation, source: StaleSource, by time: Int64, versions: Int, at now: Instant
  ) {
    let isBeyondGrace = time > Outcomes.grace.nanoseconds
    let isLate = operation.succeedsLate(at: now.nanoseconds)
    record(operation) {
      $0.markStale(
        Int(operation.location), invoked: operation.invoked, isBeyondGrace: isBeyondGrace,
        isLate: isLate)
    }
    count(operation) { metrics in
      if isLate { metrics.lateStale += 1 }
      if isBeyondGrace { metrics.staleBeyondGrace += 1 }
      switch source {
      case .cache: metrics.staleFromCache += 1
      case .queue: metrics.staleFromQueue += 1
      case .database: metrics.staleFromQuorum += 1
      }
      metrics.staleness.record(time)
      metrics.versionsBehind = max(metrics.versionsBehind, versions)
      metrics.staleByVersions[max(1, min(versions, ClientMetrics.versionBuckets)) - 1] += 1
    }
    windows[Int(operation.location)].stale += 1
    guard source == .cache else { return }
    caches.countStaleRead(in: Int(operation.location))
    probe?.cacheStaleness.record(time)
  }

  /// Counts a cache lookup for the clients in a location. `phase` is that of the operation, or
  /// nil if the client has already given up.
  mutating func lookedUp(phase: UInt32?, location: Int, miss: MissReason?, at now: Instant) {
    let hit = miss == nil
    caches.countLookup(in: location, miss: miss, at: now)
    count(location, phase ?? currentPhase) { metrics in
      if hit { metrics.cacheHits += 1 } else { metrics.cacheMisses += 1 }
    }
    windows[location].gets += 1
    if hit { windows[location].hits += 1 }
  }

  /// Counts an acknowledged write that was discarded in favor of a concurrent one.
  mutating func discarded(location: Int, phase: UInt32) {
    count(location, phase) { $0.conflicts += 1 }
  }

  /// Begins the time slice of `now`, even if no request has begun or ended in it.
  mutating func advance(to now: Instant) {
    outcomes.advance(to: now.nanoseconds)
    withWholeQueries?.advance(to: now.nanoseconds)
  }

  /// Ends a sampling interval, appending the counts since the previous sample to the time series.
  mutating func sample(at now: Instant) {
    samples += 1
    advance(to: now)
    if samples.isMultiple(of: 2) {
      outcomes.settle()
      withWholeQueries?.settle()
    }
    var all = Window()
    for index in windows.indices {
      Self.append(windows[index], to: &recent[index])
      all.ended += windows[index].ended
      all.ok += windows[index].ok
      all.reads += windows[index].reads
      all.failedWrites += windows[index].failedWrites
      all.stale += windows[index].stale
      all.hits += windows[index].hits
      all.gets += windows[index].gets
      all.latency.merge(windows[index].latency)
      windows[index].latency.reset()
      let latency = windows[index].latency
      windows[index] = Window(latency: latency)
    }
    Self.append(all, to: &recentTotal)
  }

  private static func append(_ window: Window, to series: inout RecentSeries) {
    func share(_ part: Int, of whole: Int) -> Double {
      whole == 0 ? .nan : Double(part) / Double(whole)
    }
    func milliseconds(_ quantile: Double) -> Double {
      window.latency.quantile(quantile).map { Double($0) / 1e6 } ?? .nan
    }
    series.operations.append(Double(window.ended) / samplePeriod.seconds)
    series.availability.append(share(window.ok, of: window.ended))
    let writes = window.ok - window.reads + window.failedWrites
    series.readAvailability.append(share(window.reads, of: window.ended - writes))
    series.writeAvailability.append(share(window.ok - window.reads, of: writes))
    series.p50.append(milliseconds(0.5))
    series.p95.append(milliseconds(0.95))
    series.p99.append(milliseconds(0.99))
    series.stale.append(share(window.stale, of: window.reads))
    series.hitRatio.append(share(window.hits, of: window.gets))
  }
}

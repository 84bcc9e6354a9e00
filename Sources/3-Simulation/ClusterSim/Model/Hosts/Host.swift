/// A simulated process on its own machine. Killing the process loses its memory but not its disk.
package struct Host {
  // The fields from `lifecycle` to `workerCount` are accessed for every message. They are declared
  // first so that they share a cache line.
  var lifecycle: Lifecycle
  package let kind: HostKind
  package let location: UInt16
  /// The number of the host's zone, or 0 if it has none. Zones are numbered from 1 across the whole
  /// cluster.
  var zone: UInt16 = 0
  /// Gray failure: heartbeats and pings work, but requests are never processed.
  package var gray = false
  /// Whether the running process accepts no connections from clients, because it is shutting down.
  var refusesClients = false
  /// Whether the machine is off, so that not even its operating system refuses a connection.
  var isPoweredOff = false
  /// Incremented each time the host starts, so that timers from an earlier epoch can be ignored.
  package var epoch: UInt32 = 0
  var messagesIn = 0
  var messagesOut = 0
  /// The machine's size, as a number of workers. A cache server with more workers also holds more
  /// objects.
  var workerCount = MachineSize.small.workers

  /// The kind of machine, as the `add` action names it. Nil if `add` can't create this kind of
  /// host.
  var machineKind: MachineKind?
  let name: String
  var weight: Int
  /// When a sync that outlasts a heartbeat interval ends, in nanoseconds.
  var stalledUntil: Int64 = 0
  /// A cache server's index among all cache servers.
  package var cacheIndex = 0
  /// A web server's index among all web servers.
  var webIndex = 0
  /// The index in `TierCatalog` of the host's tier. It is valid only if `kind` is `.tier`.
  var tier: UInt16 = 0
  /// The host's index in its tier's own tables. For a cache server, this is its index among its
  /// location's cache servers.
  var tierIndex = 0
  /// The multiplier for service times.
  package var slowFactor = 1
  var clock = HostClock()
  /// Random numbers for this host's service times.
  var stream: RandomStream

  /// `workers` serves replica requests on a storage node, and reads on a cache server.
  /// `coordinators` serves the requests that this host coordinates.
  package var workers = ServicePool()
  package var coordinators = ServicePool()
  /// Events that arrived or fell due while the host was frozen.
  var inbox = Fifo<Event>()

  // The keys and values on the host's disk.
  package var store = ReplicaStore()
  package var hints = HintStore()
  /// The writes that are not yet synced to disk, and are lost if the host is killed. Empty if
  /// `storage.fsync` is on.
  var unsynced = UnsyncedWrites()
  var writes = WriteCounters()
  /// The highest incarnation number that the host has used in the membership protocol. After a
  /// restart, the host uses a higher number.
  var incarnation: UInt32 = 1
  /// When the host last restarted, and the first incarnation number that its crash can't explain a
  /// suspicion of.
  var restart: (at: Instant, incarnation: UInt32)?
  /// The timestamp of the last version that this host issued as a coordinator. A coordinator never
  /// issues the same timestamp twice.
  var lastVersionTime: Int64 = 0

  /// The number of reads and writes that the host served as a replica.
  var readsServed = 0
  var writesServed = 0
  /// The total number of requests that the host had served when metrics were last sampled.
  var servedBefore = 0
  /// The number of requests served in each of the last six sampling intervals, latest first.
  var recentlyServed = SIMD8<UInt32>()
  /// Requests served per second: a three-second average, updated once a second.
  var lastServed = 0.0
  /// Whether an event is already scheduled that will send this host's stored hints.
  var hintDrainArmed = false
  /// The number of requests that this host has finished coordinating since metrics were last
  /// sampled.
  var coordinated = 0
  var lastRate = 0.0
  /// The fraction of time that the host's workers spent working rather than waiting, over roughly
  /// the last second.
  var utilization = 0.0
  /// Utilization over roughly the last three seconds. It can exceed 1, because all of a job's work
  /// is counted when the job begins.
  var sustainedUtilization = 0.0
  /// The host's cumulative service time as of the last metrics sample, in nanoseconds. A job counts
  /// in full as soon as it starts.
  var sampledWork: Int64 = 0
  /// When the host's CPU becomes idle again, in nanoseconds. `World.spend` moves this time forward
  /// as it adds work.
  var busyUntil: Int64 = 0
  /// When the latest log shipment that the host has begun to store will be on its disk.
  var logStoredAt: Int64 = -1

  init(
    name: String, kind: HostKind, location: Int, weight: Int, role: Lifecycle.Role,
    stream: RandomStream
  ) {
    self.name = name
    self.kind = kind
    self.location = UInt16(location)
    self.weight = weight
    lifecycle = Lifecycle(role: role)
    self.stream = stream
  }

  @inline(__always) package var state: HostState { lifecycle.state }
  var phase: MachinePhase { lifecycle.phase }
  var ringRole: RingRole { lifecycle.ringRole }
  var isDrained: Bool { lifecycle.role == .drained }
  var isRunning: Bool { state == .up }
  /// Whether the process that set a timer in this epoch is still running.
  func isRunning(in epoch: UInt32) -> Bool { self.epoch == epoch && state == .up }

  /// An error message that says why the host is unavailable, or nil if the host is up or frozen.
  /// Most faults cannot be injected into an unavailable host.
  var whyUnavailable: String? {
    switch state {
    case .up, .frozen: nil
    case .killed where phase == .restarting: "\(name) is restarting; wait until it is up"
    case .killed: "\(name) is already dead; restart it first"
    case .left: "\(name) has left the cluster"
    }
  }
}

/// A pool of workers (servers, in queueing theory) that share one queue of requests. Each request
/// is identified by its message handle.
package struct ServicePool {
  var busy = 0
  package var waiting = Fifo<UInt64>()
  /// Replication jobs, which get the next free worker ahead of the requests in `waiting`.
  var urgent = Fifo<UInt64>()
  /// The number of jobs started since `resetCounters` was last called. `worked` is their total
  /// service time in nanoseconds.
  private(set) var begun = 0
  private(set) var worked: Int64 = 0
  /// The total service time of the jobs started since metrics were last sampled, in nanoseconds.
  var recentWork: Int64 = 0
  /// The maximum queue length since `resetCounters`.
  private(set) var maxQueueLength = 0
  /// The queue length integrated over time up to `waitedTo`, in job-nanoseconds.
  private var waited: Int64 = 0
  private var waitedTo: Int64 = 0

  /// Marks one free worker as busy. Returns false if none is free. `servers` is the total number of
  /// workers.
  @inline(__always)
  mutating func occupy(of servers: Int) -> Bool {
    guard busy < servers else { return false }
    busy += 1
    return true
  }

  /// Frees a worker and returns the next waiting request.
  @inline(__always)
  mutating func release(at now: Int64) -> UInt64? {
    busy -= 1
    return popWaiting(at: now)
  }

  /// Removes and returns the first waiting request.
  @inline(__always)
  mutating func popWaiting(at now: Int64) -> UInt64? {
    if !urgent.isEmpty { return urgent.popFirst() }
    if waiting.isEmpty { return nil }
    countWait(until: now)
    return waiting.popFirst()
  }

  mutating func wait(_ handle: UInt64, at now: Int64) {
    countWait(until: now)
    waiting.append(handle)
    maxQueueLength = max(maxQueueLength, waiting.count)
  }

  private mutating func countWait(until now: Int64) {
    waited &+= Int64(waiting.count) &* (now - waitedTo)
    waitedTo = now
  }

  func waited(until now: Int64) -> Int64 { waited + Int64(waiting.count) * (now - waitedTo) }

  /// Records the start of a job whose service time is `service` nanoseconds.
  @inline(__always)
  mutating func begin(_ service: Int64) {
    begun &+= 1
    worked &+= service
    recentWork &+= service
  }

  mutating func resetCounters(at now: Int64) {
    begun = 0
    worked = 0
    waited = 0
    waitedTo = now
    maxQueueLength = waiting.count
  }

  mutating func clear() {
    busy = 0
    waiting.removeAll()
  }
}

/// A host's own clock: true time plus an offset and a drift.
struct HostClock {
  /// How far the clock is ahead of true time, in nanoseconds.
  var offset: Int64 = 0
  /// The clock's drift rate, in nanoseconds gained per nanosecond of true time.
  var drift = 0.0
  var since: Int64 = 0
  /// The drift that had accumulated before the current drift rate was set, in nanoseconds. It is
  /// added only to the monotonic clock.
  var gained: Int64 = 0

  /// Sets the clock's offset and drift rate, without making the monotonic clock jump. Pass 0 for
  /// both to remove the skew.
  mutating func set(offset: Int64, drift: Double, at now: Int64) {
    self = HostClock(
      offset: offset, drift: drift, since: now, gained: monotonic(at: now) - now)
  }

  /// Reads the host's monotonic clock. This clock is affected by drift but not by clock steps, and
  /// it never goes backward.
  func monotonic(at now: Int64) -> Int64 {
    now + gained + Int64(drift * Double(now - since))
  }

  /// Returns the true time, in nanoseconds, at which this host's clock will have advanced by
  /// `span`. The result is never earlier than `now`.
  func moment(after span: Int64, from now: Int64) -> Int64 {
    let span = min(max(0, span), 1 << 61)
    return now + (drift == 0 ? span : Int64((Double(span) / (1 + drift)).rounded(.up)))
  }

  @inline(__always)
  func read(at now: Int64) -> Int64 {
    drift == 0 ? now + offset : now + offset + Int64(Double(now - since) * drift)
  }
}

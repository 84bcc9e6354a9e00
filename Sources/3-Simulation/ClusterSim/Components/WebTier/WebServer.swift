/// The counters of one web server. Its workers and its queue are in the host's `ServicePool`.
struct WebServer {
  let host: NodeID
  let location: UInt16
  /// The server's index in its load balancer's pool.
  let poolIndex: Int

  // The number of requests that arrived. The counters after this one count the requests by outcome.
  private(set) var requests = 0
  private(set) var refused = 0
  private(set) var succeeded = 0
  private(set) var failed = 0
  /// Requests lost when the process was killed.
  private(set) var lost = 0

  /// `present` counts all requests at this server. `held` counts those that occupy a worker.
  /// `working` counts the held requests that are not waiting for the cache or the database.
  private(set) var present = 0
  private(set) var held = 0
  private(set) var working = 0
  /// The integrals over time of the request counts `present`, `held` and `working`, up to the time
  /// `countedTo`. For example, 2 requests that are present for 5ns add 10 to `presentTime`.
  private var presentTime: Int64 = 0
  private var heldTime: Int64 = 0
  private var workingTime: Int64 = 0
  private var countedTo: Int64 = 0

  /// How long admitted requests waited in the queue. The histogram `responses` holds the total time
  /// from arrival to response.
  private(set) var waits = LatencyHistogram()
  private(set) var responses = LatencyHistogram()
  /// Response times since the last sample.
  private var recent = LatencyHistogram()
  /// The mean number of requests that held a worker in the last few seconds.
  private(set) var sustainedHeld = 0.0
  private var sampledHeldTime: Int64 = 0
  private(set) var lastRate = 0.0
  private(set) var lastP99: Int64?

  /// The values of the queue counters when the settings, the hash ring or the faults last changed.
  /// Queue statistics cover only the time since that change (see `SteadyPeriod`).
  private var steadyPeriod = (from: Int64(0), heldTime: Int64(0), begun: 0, waited: UInt128(0))
  private var begun = 0
  private var waited = UInt128(0)

  init(host: NodeID, location: Int, poolIndex: Int) {
    self.host = host
    self.location = UInt16(location)
    self.poolIndex = poolIndex
  }

  private mutating func count(to now: Int64) {
    let span = now - countedTo
    presentTime &+= Int64(present) &* span
    heldTime &+= Int64(held) &* span
    workingTime &+= Int64(working) &* span
    countedTo = now
  }

  // MARK: Request lifecycle

  mutating func refuse() {
    requests += 1
    refused += 1
  }

  mutating func arrive(at now: Int64) {
    count(to: now)
    requests += 1
    present += 1
  }

  /// Records that a worker has started on a request.
  mutating func begin(waited wait: Int64, at now: Int64) {
    count(to: now)
    held += 1
    working += 1
    begun += 1
    waited += UInt128(wait)
    waits.record(wait)
  }

  /// Records that a worker has finished its own work and now waits for the cache or the database.
  mutating func beginWaiting(at now: Int64) {
    count(to: now)
    working -= 1
  }

  /// Records that a request has finished and freed its worker.
  mutating func end(responseTime: Int64, ok: Bool, at now: Int64) {
    count(to: now)
    present -= 1
    held -= 1
    if ok { succeeded += 1 } else { failed += 1 }
    responses.record(responseTime)
    recent.record(responseTime)
  }

  /// Counts every request at the server as lost. Called when the process is killed.
  mutating func crash(at now: Int64) {
    count(to: now)
    lost += present
    present = 0
    held = 0
    working = 0
  }

  mutating func sample(_ period: SimDuration, at now: Int64) {
    count(to: now)
    sustainedHeld +=
      (Double(heldTime - sampledHeldTime) / Double(period.nanoseconds) - sustainedHeld) / 4
    sampledHeldTime = heldTime
    lastRate = Double(recent.count) / period.seconds
    lastP99 = recent.quantile(0.99)
    recent.reset()
  }

  // MARK: Measurements

  /// Returns three averages over the whole run: how many requests were at the server, how many held
  /// a worker, and how many were being processed.
  func means(until now: Int64) -> (present: Double, held: Double, working: Double) {
    guard now > 0 else { return (0, 0, 0) }
    let rest = now - countedTo
    func mean(_ time: Int64, _ count: Int) -> Double {
      Double(time + Int64(count) * rest) / Double(now)
    }
    return (mean(presentTime, present), mean(heldTime, held), mean(workingTime, working))
  }

  mutating func beginSteadyPeriod(at now: Int64) {
    count(to: now)
    steadyPeriod = (now, heldTime, begun, waited)
  }

  /// Returns statistics of the worker queue since the last change to the settings, the ring or the
  /// faults. Returns nil if no request has started since then. A request's service time includes
  /// the time that its worker waits for the cache or database.
  func queueStats(until now: Int64, servers: Int, longest: Int) -> QueueView? {
    let (jobs, length) = (begun - steadyPeriod.begun, now - steadyPeriod.from)
    guard jobs > 0, length > 0 else { return nil }
    let held = heldTime + Int64(held) * (now - countedTo) - steadyPeriod.heldTime
    return QueueView(
      rate: Double(jobs) / Double(length) * 1e9, service: Double(held) / Double(jobs) / 1e6,
      wait: Double(waited - steadyPeriod.waited) / Double(jobs) / 1e6, servers: servers,
      maxLength: longest
    )
  }
}

/// A request at a web server, from arrival to response.
struct WebCall {
  let web: UInt16
  /// The load balancer to respond to. `forward` is the load balancer's handle for the request.
  let balancer: UInt16
  let forward: UInt64
  /// The client operation that this request belongs to. It is used only for traces and metrics.
  let operation: UInt64
  let isRead: Bool
  let key: UInt32
  let entry: Versioned
  let arrivedAt: Int64
  var began: Int64 = 0
  /// `sentTo` is the cache server or coordinator that the request was sent to. With cache-aside,
  /// `missedAt` is the cache server at which the lookup missed.
  var sentTo = UInt16.max
  var missedAt = UInt16.max
  /// The cache server whose response is pending, or `.max` if there is none. It is used only when
  /// there are several cache servers.
  var openAt = UInt16.max
}

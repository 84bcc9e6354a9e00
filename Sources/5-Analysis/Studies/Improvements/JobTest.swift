import ClusterSim

/// Measures how a queue's consumers cope with background jobs. Such jobs arrive at their own rate,
/// whatever the clients do, so the test runs without requests.
struct JobTest {
  struct Result: Equatable, Sendable {
    /// The jobs that arrive per second.
    let demand: Double
    /// The jobs per second that the consumers finish when they are always busy.
    let capacity: Double
    /// The jobs that were in the queue when the test began.
    let waiting: Int
    /// How long the backlog took to disappear, or nil if it outlasted the test.
    let drainTime: SimDuration?
    /// The number of consumers that took jobs.
    let consumers: Int

    var keepsUp: Bool { capacity > demand && drainTime != nil }

    /// How many more consumers would leave 15% to spare, and clear the backlog within two minutes.
    var missingConsumers: Int {
      guard capacity > 0 else { return 1 }
      let needed = max(demand * 1.15, demand + Double(waiting) / 120)
      return max(1, Int((needed / capacity * Double(consumers)).rounded(.up)) - consumers)
    }
  }

  private static let length = SimDuration.seconds(30)
  private static let maxWait = SimDuration.seconds(300)

  private var fork: Fork
  private let demand: Double
  private let start: (at: Instant, waiting: Int)
  private var now: Instant
  /// The queue at the moment when all of its consumers had started.
  private var steady: (at: Instant, queue: MessageQueueView)?
  private var drainTime: SimDuration?

  /// Returns nil if the system has no background jobs.
  init?(_ simulation: Simulation) {
    guard let queue = simulation.messageQueue, let rate = queue.jobRate, rate > 0,
      !queue.consumers.isEmpty
    else { return nil }
    fork = Fork(simulation)
    fork.setRate(0)
    (demand, now) = (rate, simulation.now)
    start = (simulation.now, queue.flow.waiting)
  }

  /// Simulates about `events` more events. Returns the result once it is known.
  mutating func advance(events: Int) -> Result? {
    guard fork.run(until: now + .seconds(1), events: events) else { return nil }
    now = fork.simulation.now
    let (queue, elapsed) = (fork.simulation.messageQueue!, now - start.at)
    if drainTime == nil, queue.backlog == 0 || queue.age < .milliseconds(500) {
      drainTime = elapsed
    }
    guard let steady else {
      let isStarting = queue.consumers.contains { $0.phase == .starting }
      if !isStarting || elapsed >= Self.length { steady = (now, queue) }
      return nil
    }
    guard now - steady.at >= Self.length else { return nil }
    // Each consumer's working time, in seconds per worker.
    let work = zip(queue.consumers, steady.queue.consumers).map {
      ($0.work - $1.work).seconds / Double(max(1, $0.concurrency))
    }.filter { $0 > 0 }
    let busyTime = min((now - steady.at).seconds, work.reduce(0, +) / Double(max(1, work.count)))
    let capacity = Double(queue.flow.served - steady.queue.flow.served) / max(1e-3, busyTime)
    guard drainTime != nil || capacity <= demand || elapsed >= Self.maxWait else { return nil }
    return Result(
      demand: demand, capacity: capacity, waiting: start.waiting, drainTime: drainTime,
      consumers: work.count)
  }
}

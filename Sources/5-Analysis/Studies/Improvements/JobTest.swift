import ClusterSim

/// Measures how a queue's consumers cope with background jobs. Such jobs arrive at their own rate,
/// whatever the clients do, so the test runs without requests.
enum JobTest {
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

  /// Returns nil if the system has no background jobs.
  static func result(on system: Simulation, _ work: Work) throws -> Result? {
    guard let first = system.messageQueue, let demand = first.jobRate, demand > 0,
      !first.consumers.isEmpty
    else { return nil }
    var fork = Fork(system)
    fork.setRate(0)
    var (queue, elapsed, drainTime) = (first, SimDuration.zero, SimDuration?.none)
    func runSecond() throws {
      elapsed += .seconds(1)
      try work.run(&fork, until: system.now + elapsed)
      queue = fork.simulation.messageQueue!
      if drainTime == nil, queue.backlog == 0 || queue.age < .milliseconds(500) {
        drainTime = elapsed
      }
    }
    repeat {
      try runSecond()
    } while queue.consumers.contains { $0.phase == .starting }
      && elapsed < length
    let (steady, startTime) = (queue, elapsed)
    while true {
      try runSecond()
      guard elapsed - startTime >= length else { continue }
      // Each consumer's working time, in seconds per worker.
      let times = zip(queue.consumers, steady.consumers).map {
        ($0.work - $1.work).seconds / Double(max(1, $0.concurrency))
      }.filter { $0 > 0 }
      let busyTime = min(
        (elapsed - startTime).seconds, times.reduce(0, +) / Double(max(1, times.count)))
      let capacity = Double(queue.flow.served - steady.flow.served) / max(1e-3, busyTime)
      guard drainTime != nil || capacity <= demand || elapsed >= maxWait else { continue }
      return Result(
        demand: demand, capacity: capacity, waiting: first.flow.waiting, drainTime: drainTime,
        consumers: times.count)
    }
  }
}

import ClusterSim

/// The highest request rate at which a system meets its goal.
struct Capacity {
  /// Requests per second.
  var rate: Double
  /// What keeps the system from meeting its goal at rates above `rate`. Nil if the system sustained
  /// the highest rate tested, in which case `rate` is extrapolated from the busiest machine's
  /// utilization.
  var limit: CapacityLimit?
  /// Whether replica lag kept growing at the highest rate that the system sustained.
  var isLagGrowing = false
  /// If `rate` is an extrapolation, this is the highest rate that was actually tested. Otherwise it
  /// is nil.
  var testedRate: Double?

  /// Two capacities are considered equal if the ratio of the larger to the smaller is below this
  /// value.
  static let minGain = 1.05
}

/// Finds a system's capacity by running load tests until a passing rate and a failing rate are
/// about 5% apart. Each test's utilization or throughput suggests the next rate, so three or four
/// tests usually suffice.
///
/// The capacity can't simply be calculated from utilization. Utilization ignores workers that are
/// waiting for a downstream tier, and it doesn't show how busy a machine can get before its latency
/// exceeds the goal.
struct CapacitySearch {
  /// The upper limit of the setting `workload.rate`.
  static let maxRate = 1_000_000.0
  private static let resolution = 1.05

  /// The starting state for every test: the system with no backlog. A test that began where another
  /// ended would find warmer caches, and so a capacity that the system can't reach from here.
  private let system: Simulation
  private let goal: LoadGoal
  /// The range of request rates to test. A system that misses its goal at the lowest rate has a
  /// capacity of zero.
  private let range: ClosedRange<Double>
  private var carried: LoadTest.Result?
  private var missed: LoadTest.Result?
  /// The minimum factor by which the request rate changes from one test to the next. The factor
  /// grows until the search has found one rate below the capacity and one above it.
  private var step = Self.resolution
  /// Whether a load test has overloaded the system and measured its throughput. Throughput under
  /// overload is a good estimate of capacity.
  private var hasSeenThroughput: Bool
  /// The number of requests needed to warm up the system's caches, or 0 if they are already warm.
  private let coldRequests: Int
  /// The rate that the system must sustain to be better than the baseline, if there is a baseline.
  private let rateToBeat: Double?
  /// The result of running the system at the demand.
  private let first: LoadTest.Result

  /// - Parameters:
  ///   - baseline: The capacity without the change.
  ///   - isCold: Whether the system's cached objects have expired.
  init(
    _ system: Simulation, goal: LoadGoal, first: LoadTest.Result, baseline: Double?, isCold: Bool
  ) {
    rateToBeat = baseline.map { $0 * Capacity.minGain }
    (self.system, self.goal, self.first) = (system, goal, first)
    // Far above a small demand, a test says nothing useful, and can be very slow: with version
    // vectors, a few keys then collect thousands of siblings.
    let highest = max(
      min(10_000, max(30, 10 * first.rate, first.rate * first.rate)), 3 * first.rate)
    range = max(1, min(first.rate / 20, 50))...min(Self.maxRate, highest)
    coldRequests = isCold ? 4 * system.settings.cache.capacity : 0
    hasSeenThroughput = !first.holds && !first.window.hasCollapsed
    // Don't use a heavily overloaded first run as an upper bound on the capacity. The overload may
    // be left over from an earlier problem.
    if first.holds { carried = first } else if !first.isClearMiss { missed = first }
  }

  /// - Parameter expected: The rate to test first, if there is a better guess than `first` suggests.
  mutating func find(expected: Double?, _ work: Work) throws -> Capacity {
    var next = nextRate(after: first, expected: expected)
    while let rate = next {
      // The baseline's tests are twice as long. Its capacity must be accurate, because every change is
      // compared with it.
      let length = rateToBeat == nil ? LoadTest.length(at: rate) * 2 : nil
      let result = try test(at: rate, for: length, work)
      if result.holds {
        carried = result
      } else {
        missed = result
        hasSeenThroughput = hasSeenThroughput || !result.window.hasCollapsed
      }
      next = nextRate(after: result)
      step *= step
    }
    // Short tests can show a small gain by chance, so a longer one confirms it.
    let found = capacity
    guard let rate = rateToBeat, found.limit != nil, (rate..<rate * 1.15).contains(found.rate),
      try !test(at: rate, for: LoadTest.length(at: rate) * 3, work).holds
    else { return found }
    return Capacity(rate: rate * 0.98, limit: found.limit)
  }

  private func test(at rate: Double, for length: SimDuration?, _ work: Work) throws
    -> LoadTest.Result
  {
    let fillTime = SimDuration.seconds(min(20, Double(coldRequests) / rate))
    return try LoadTest.run(
      system, rate: rate, goal: goal, leadIn: max(fillTime, LoadTest.leadIn(at: rate)),
      length: length, work
    ).result
  }

  private func nextRate(after last: LoadTest.Result, expected: Double? = nil) -> Double? {
    let (low, high) = (carried?.rate ?? 0, missed?.rate ?? .infinity)
    guard high > low * Self.resolution * 1.01, low < range.upperBound, high > range.lowerBound
    else { return nil }
    let guess = min(max(expected ?? suggestedRate(after: last), range.lowerBound), range.upperBound)
    guard low > 0 else { return guess < high ? guess : high / step }
    guard missed != nil else { return max(guess, min(low * step, range.upperBound)) }
    let middle = (low * high).squareRoot()
    if last.holds { return min(guess, middle) }
    return guess > low * 1.02 && high > low * 1.12 ? guess : middle
  }

  private func suggestedRate(after last: LoadTest.Result) -> Double {
    let utilization = last.window.peakUtilization
    if last.holds {
      let headroom = hasSeenThroughput ? 1 : 0.88 / max(0.001, utilization)
      return max(1, last.rate) * max(step, headroom)
    }
    // The goal was missed even though every machine is less than half busy and nearly every request
    // succeeds. A slightly lower rate is unlikely to help, so try a quarter of the rate.
    if utilization < 0.5, last.carriedShare > 0.98 { return last.rate / 4 }
    return last.rate * min(1 / step, max(0.3, 0.96 * last.carriedShare))
  }

  private var capacity: Capacity {
    guard let carried, carried.rate > 0 else { return Capacity(rate: 0, limit: missed?.limit) }
    guard let missed else {
      let utilization = max(0.001, carried.window.busiest?.utilization ?? 1)
      return Capacity(
        rate: min(Self.maxRate, carried.rate * max(1, 0.95 / utilization)),
        isLagGrowing: carried.isLagGrowing, testedRate: carried.rate)
    }
    // Interpolate between the passing and the failing rate, to find where the measured value
    // exactly reaches its limit (`strain` is 1).
    let (below, above) = (1 - carried.verdict.strain, min(3, missed.verdict.strain - 1))
    var limit = missed.limit
    // The load test that missed the goal may show no bottleneck, because open circuit breakers
    // leave machines idle. In that case, blame the busiest tier at the highest request rate that
    // met the goal.
    if case .goal? = limit, let busiest = carried.window.busiest, busiest.utilization > 0.5 {
      limit = .bottleneck(.tier(busiest.tier))
    }
    return Capacity(
      rate: carried.rate + (missed.rate - carried.rate) * below / (below + above),
      limit: limit, isLagGrowing: carried.isLagGrowing)
  }
}

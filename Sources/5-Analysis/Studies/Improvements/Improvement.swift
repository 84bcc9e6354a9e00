import ClusterSim
import Formatting

/// One change to a system, with its measured benefits and costs.
public struct Improvement: Equatable, Sendable {
  /// Nil for the unchanged system.
  public private(set) var change: Change?
  /// The highest number of requests per second at which the system meets its goal.
  public let capacity: Int
  /// The bottleneck that limits the capacity. It is nil if the system sustained the highest rate
  /// tested, in which case `capacity` is extrapolated from the busiest machine's utilization.
  public let limit: CapacityLimit?
  /// The highest request rate that was tested, or nil if the system could not sustain that rate.
  /// When this is not nil, `capacity` is an extrapolation.
  public let testedRate: Int?
  /// The number of requests per second that succeed when clients send the required request rate. It
  /// can be higher than `capacity`, which counts only rates at which the system also meets its goal
  /// for latency and backlog.
  public let throughput: Int
  /// The background jobs per second that the consumers can finish, if there are any such jobs.
  public let jobCapacity: Int?
  /// How long the backlog of background jobs takes to disappear, or nil if it doesn't.
  public let drainTime: SimDuration?
  /// Whether only the background jobs are a problem, so that the capacity is shown in jobs.
  let isJudgedByJobs: Bool
  /// The extra cost in dollars per month.
  public private(set) var price: Int
  /// Whether the changed system meets its goal at the required request rate, and still meets every
  /// objective that it met before.
  public private(set) var meetsDemand: Bool
  /// Whether the change is measurably better than no change. One that has the capacity but doesn't
  /// end the running overload is not.
  public private(set) var helps = false
  /// The time until the change takes effect. Nil if the change doesn't help or never takes effect.
  public private(set) var readyAfter: SimDuration?
  /// The measured drawbacks, most serious first.
  public private(set) var catches: [Catch] = []
  public let isOverBudget: Bool
  let missedObjectives: Int
  /// Whether the change was still under way when its trial stopped waiting for it.
  let isUnfinished: Bool
  /// The share of requests that keep failing after the first machine of a new tier is killed.
  let dependence: Double
  /// The highest ratio of a measurement, such as p99 latency, to the goal's limit for that
  /// measurement, at the required request rate. A ratio above 1 means that the goal is missed.
  let strain: Double
  /// The cache's hit ratio at the demand, if the change adds a cache server.
  let hitRatio: Double?

  /// The multiple of the demand that a system must still carry after a saving.
  static let reserve = 2.0

  init(
    _ change: Change?, _ outcome: ChangeTrial.Outcome, against baseline: ChangeTrial.Outcome,
    demand: Double, budget: Int?
  ) {
    self.change = change
    let holds = outcome.atDemand.holds
    let rounded = Self.rounded(outcome.capacity.rate)
    // Rounding must not change whether the capacity meets the demand.
    let needed = Int(demand.rounded(.up))
    capacity = outcome.capacity.rate >= demand ? max(rounded, needed) : min(rounded, needed - 1)
    throughput = Self.rounded(outcome.atDemand.window.throughput)
    limit = outcome.isLimitedByJobs ? .queueBacklog : outcome.capacity.limit
    jobCapacity = outcome.jobs.map { Self.rounded($0.capacity) }
    drainTime = outcome.keepsUpWithJobs ? outcome.jobs?.drainTime : nil
    isJudgedByJobs = baseline.isLimitedByJobs
    testedRate = outcome.capacity.testedRate.map(Self.rounded)
    price = outcome.monthlyPrice - baseline.monthlyPrice
    isOverBudget = price > 0 && outcome.monthlyPrice > budget ?? .max
    meetsDemand =
      holds && outcome.keepsUpWithJobs
      && outcome.missedObjectives.allSatisfy(baseline.missedObjectives.contains)
    missedObjectives = outcome.missedObjectives.count
    isUnfinished = outcome.isUnfinished
    dependence = outcome.dependence?.failedShare ?? 0
    strain = outcome.atDemand.verdict.strain
    hitRatio =
      change?.additions.contains(.cache) == true ? outcome.atDemand.window.clients.hitRatio : nil
    let curesOverload = holds && !baseline.atDemand.holds
    let curesBacklog = outcome.keepsUpWithJobs && !baseline.keepsUpWithJobs
    // If the system has the capacity already, any restart may happen to end its overload. A machine
    // that does no more than that is not worth its price.
    let isBetter =
      (curesOverload && (price <= 0 || !baseline.staysOverloaded)) || curesBacklog
      || (!isJudgedByJobs && outcome.hasMoreCapacity(than: baseline))
      || (holds && missedObjectives < baseline.missedObjectives.count)
    helps =
      change?.kind == .saving
      ? meetsDemand && price < 0 && outcome.capacity.rate >= Self.reserve * demand
      : isBetter && !outcome.staysOverloaded
    if helps { readyAfter = curesOverload ? outcome.timeToGoal : outcome.startTime }
    catches = Catch.all(of: change, outcome, against: baseline, helps: helps)
  }

  /// Returns the unchanged system's result as that of a CDN that has no static files to serve.
  func withIdleCDN(_ change: Change, price: Int) -> Improvement {
    var result = self
    (result.change, result.price, result.meetsDemand) = (change, price, false)
    result.catches = [.needsStaticFiles]
    return result
  }

  /// What the change gives up, worst first.
  public var sacrifices: [Catch] {
    catches.filter { $0.sacrifice > 0 }.sorted { $0.sacrifice > $1.sacrifice }
  }

  /// Whether the change solves the problem within the budget.
  var isFix: Bool { isUseful && meetsDemand }

  /// Whether the change helps and is within the budget.
  public var isUseful: Bool { helps && !isOverBudget }

  /// Whether this capacity is more than 8% higher than that of `other`. A smaller difference could
  /// be measurement error, because the load tests are short.
  func carriesMore(than other: Improvement) -> Bool {
    Double(capacity) > Double(other.capacity) * 1.08
  }

  /// Rounds to three significant digits.
  private static func rounded(_ rate: Double) -> Int {
    var unit = 1.0
    while rate / unit >= 1000 { unit *= 10 }
    return Int((rate / unit).rounded() * unit)
  }
}

extension ChangeTrial.Outcome {
  /// Whether this outcome has clearly more capacity than `other`. An extrapolated capacity is
  /// unreliable, so it counts only if peak utilization at the required request rate is also clearly
  /// lower than in `other`.
  fileprivate func hasMoreCapacity(than other: Self) -> Bool {
    guard capacity.rate > other.capacity.rate * Capacity.minGain else { return false }
    return capacity.testedRate == nil
      || atDemand.window.peakUtilization * Capacity.minGain < other.atDemand.window.peakUtilization
  }
}

// Text descriptions used by both the dashboard and `clustertop improve`.
extension Improvement {
  /// A short description of the change, such as `Add 2 replicas`.
  public var title: String { change?.title ?? "No change" }

  /// The capacity to show, in the study's `unit`.
  public var shownCapacity: Int { isJudgedByJobs ? jobCapacity! : testedRate ?? capacity }

  public var isLowerBound: Bool { !isJudgedByJobs && testedRate != nil }

  /// The capacity as text. An extrapolated capacity is only a rough guess, so in that case the text
  /// gives the highest tested rate as a lower bound, such as `10,000+`.
  public var capacityText: String {
    NumberFormat.count(shownCapacity) + (isLowerBound ? "+" : "")
  }

  public var priceText: String {
    change == nil
      ? "" : (price == 0 ? "" : price < 0 ? "-" : "+") + NumberFormat.dollars(abs(price))
  }

  public var readyText: String {
    guard change != nil else { return "" }
    guard helps else { return "no help" }
    return readyAfter.map { "\(Int($0.seconds))s" }
      ?? (isUnfinished ? "\(Int(ChangeTrial.maxWait.seconds))s+" : "never")
  }

  /// All of the change's drawbacks, joined into one line.
  public var catchText: String { catches.map(\.text).joined(separator: "; ") }
}

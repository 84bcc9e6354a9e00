import Consistency
import Formatting

/// Tries every way to interleave the starts and the messages of a plan's requests, in forks.
///
/// An order ends when every request has its result. The search is depth-first, and goes on from each
/// distinct state only once: if two deliveries commute, both orders count, but what follows them is
/// run for the first and looked up for the second.
public final class OrderSearch {
  /// Why a search has not covered every order.
  public enum Gap: Sendable {
    case limit, drawnReplicas, timing, siblings

    public var text: String {
      switch self {
      case .limit: "it stopped at \(NumberFormat.count(OrderSearch.maxStates)) states"
      case .drawnReplicas: "the seed chose the replicas to ask"
      case .timing: "some orders depend on a timeout or on what the cache keeps"
      case .siblings: "a history with siblings can't be judged"
      }
    }
  }

  /// A failing order as a run of its own, with each step as a planned action.
  public struct Example: Sendable {
    public let configuration: ClusterConfiguration
    public let end: Instant
  }

  /// The orders that follow a state.
  private struct Tally {
    var orders = 0
    var violations = 0
    /// The length of the shortest failing order, and the index of its first step.
    var shortest: (length: Int, step: Int)?

    mutating func add(_ rest: Tally, after step: Int) {
      orders = Int(clamping: UInt(orders) + UInt(rest.orders))
      violations = Int(clamping: UInt(violations) + UInt(rest.violations))
      guard let length = rest.shortest?.length, length + 1 < shortest?.length ?? .max else {
        return
      }
      shortest = (length + 1, step)
    }
  }

  private struct Frame {
    let order: OrderPrefix
    let digest: UInt64
    let steps: [Action]
    /// The index of the step that is being tried.
    var step = 0
    var tally = Tally()
  }

  public static let maxStates = 50_000
  private static let grid = SimDuration.milliseconds(1)

  public let plan: OrderPlan
  /// The number of distinct states reached.
  public private(set) var states = 0
  public private(set) var gap: Gap?
  /// The shortest failing order, once the search has finished.
  public private(set) var example: Example?

  private let stateLimit: Int
  private let mergesStates: Bool
  private var stack: [Frame] = []
  /// The tallies of the finished states, by digest. Never iterate this dictionary.
  private var tallies: [UInt64: Tally] = [:]
  private var total = Tally()

  /// - Parameter mergesStates: If false, every order runs to its end, which only small plans allow.
  public init(_ plan: OrderPlan, stateLimit: Int = maxStates, mergesStates: Bool = true)
    throws(ActionError)
  {
    self.plan = plan
    self.stateLimit = stateLimit
    self.mergesStates = mergesStates
    let start = try OrderPrefix(plan)
    // Whether a request is refused doesn't depend on the order.
    var trial = start
    for request in plan.requests { try trial.take(request, onGrid: Self.grid) }
    if plan.drawsReplicas { gap = .drawnReplicas }
    enter(start)
  }

  public var isFinished: Bool { stack.isEmpty }
  /// Whether the search has finished, and has judged every order.
  public var isComplete: Bool { isFinished && gap == nil }
  /// The number of orders covered, once the search has finished.
  public var tried: Int { total.orders }
  /// How many of those are not linearizable.
  public var violations: Int { total.violations }

  /// An estimate of the share of the work that is done.
  public var progress: Double {
    guard !isFinished else { return 1 }
    let explored = stack.reversed().reduce(0.0) { (Double($1.step) + $0) / Double($1.steps.count) }
    return max(explored, Double(states) / Double(stateLimit))
  }

  /// The result, as in `90 of 1,880 are not linearizable` or `all 136,107 are linearizable`.
  public var summary: String {
    let all = NumberFormat.count(tried)
    if violations > 0 {
      return
        "\(NumberFormat.count(violations)) of \(all) \(plural(violations, "is", "are")) not linearizable"
    }
    guard isComplete else { return "none of \(all) fails so far" }
    return tried == 1 ? "the only one is linearizable" : "all \(all) are linearizable"
  }

  /// Takes up to `steps` steps. Returns false once the search has finished.
  @discardableResult
  public func advance(steps: Int = .max) -> Bool {
    var budget = steps
    while let frame = stack.last, budget > 0 {
      if frame.step < frame.steps.count, states < stateLimit {
        var order = frame.order
        // `init` has tried each request, and `steps` lists only messages that are held.
        try! order.take(frame.steps[frame.step], onGrid: Self.grid)
        enter(order)
        budget -= 1
      } else {
        if frame.step < frame.steps.count { gap = .limit }
        stack.removeLast()
        tallies[frame.digest] = frame.tally
        leave(with: frame.tally)
      }
    }
    return !isFinished
  }

  private func enter(_ order: OrderPrefix) {
    let digest = order.digest
    if mergesStates, let known = tallies[digest] { return leave(with: known) }
    states += 1
    let steps = order.steps(of: plan)
    guard steps.isEmpty else {
      return stack.append(Frame(order: order, digest: digest, steps: steps))
    }
    let tally = judge(order)
    tallies[digest] = tally
    leave(with: tally)
  }

  private func judge(_ order: OrderPrefix) -> Tally {
    if order.dependsOnTime(plan) { gap = gap ?? .timing }
    let checker = order.simulation.checker.concluded()
    if checker.linearizable == .no { return Tally(orders: 1, violations: 1, shortest: (0, 0)) }
    if checker.linearizable == .unknown || checker.keysWithSiblings > 0 { gap = gap ?? .siblings }
    return Tally(orders: 1)
  }

  /// Passes the tally of a finished state to the state before it.
  private func leave(with tally: Tally) {
    guard let last = stack.indices.last else {
      total = tally
      // Steps that are 100ms apart are easier to read, but may outlast a cache's TTL.
      example = shortestOrder(onGrid: .milliseconds(100)) ?? shortestOrder(onGrid: Self.grid)
      tallies = [:]
      return
    }
    let step = stack[last].step
    stack[last].tally.add(tally, after: step)
    stack[last].step += 1
  }

  /// Runs the shortest failing order again. Returns nil if there is none, or if it passes this time.
  private func shortestOrder(onGrid grid: SimDuration) -> Example? {
    guard var order = try? OrderPrefix(plan) else { return nil }
    while let shortest = tallies[order.digest]?.shortest, shortest.length > 0 {
      try! order.take(order.steps(of: plan)[shortest.step], onGrid: grid)
    }
    guard order.simulation.checker.concluded().linearizable == .no else { return nil }
    var configuration = plan.configuration
    configuration.actions = order.simulation.actionLog
    let seconds = order.simulation.now.seconds.rounded(.up)
    return Example(configuration: configuration, end: .zero + .seconds(seconds))
  }
}

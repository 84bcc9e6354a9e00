import Consistency

/// One depth-first pass over the orders of a plan.
///
/// An order ends when every request has its result. The walk goes on from each distinct state only
/// once: if two deliveries commute, both orders count, but what follows them is run for the first
/// and looked up for the second.
struct OrderWalk {
  /// The orders that follow a state.
  struct Tally {
    var orders = 0
    var violations = 0
    /// The number of steps of the shortest failing order.
    var shortest: Int?

    mutating func add(afterStep rest: Tally) {
      orders = Int(clamping: UInt(orders) + UInt(rest.orders))
      violations = Int(clamping: UInt(violations) + UInt(rest.violations))
      if let length = rest.shortest { shortest = min(length + 1, shortest ?? .max) }
    }
  }

  private struct Frame {
    let order: OrderPrefix
    let digest: UInt64
    let steps: [OrderPrefix.Step]
    /// The index of the step that is being tried.
    var step = 0
    var tally = Tally()
  }

  private static let grid = SimDuration.milliseconds(1)

  let plan: OrderPlan
  /// The number of distinct states reached.
  private(set) var states = 0
  private(set) var gap: OrderSearch.Gap?
  private(set) var hasFoundViolation = false
  /// The tally of all orders, once the walk has finished.
  private(set) var total = Tally()
  /// The shortest failing order, once the walk has finished.
  private(set) var example: OrderSearch.Example?

  private let start: OrderPrefix
  private let effortLimit: Int
  private var effort = 0
  private let mergesStates: Bool
  private var stack: [Frame] = []
  /// The tallies of the finished states, by digest. Never iterate this dictionary.
  private var tallies: [UInt64: Tally] = [:]

  init(_ plan: OrderPlan, from start: OrderPrefix, effortLimit: Int, mergesStates: Bool) {
    self.plan = plan
    self.start = start
    self.effortLimit = effortLimit
    self.mergesStates = mergesStates
    if plan.drawsReplicas { gap = .drawnReplicas }
    enter(start)
  }

  /// Throws if one of a plan's requests is refused, which doesn't depend on the order.
  static func check(_ plan: OrderPlan, from start: OrderPrefix) throws(ActionError) {
    var trial = start
    for index in plan.requests.indices { try trial.take(.start(index), of: plan, onGrid: grid) }
  }

  var isFinished: Bool { stack.isEmpty }

  /// An estimate of the share of the work that is done.
  var progress: Double {
    guard !isFinished else { return 1 }
    let explored = stack.reversed().reduce(0.0) { (Double($1.step) + $0) / Double($1.steps.count) }
    return min(1, max(explored, Double(effort) / Double(effortLimit)))
  }

  /// Works until `amount` more effort is spent, or the walk has finished.
  mutating func advance(effort amount: Int) {
    let before = effort
    while let last = stack.indices.last, effort - before < amount {
      let hasStep = stack[last].step < stack[last].steps.count
      if hasStep, effort < effortLimit {
        let order = order(after: stack[last].steps[stack[last].step], from: stack[last].order)
        // Three more replicas, forty hosts or a hundred events count as one more step.
        let events = order.simulation.eventsProcessed - stack[last].order.simulation.eventsProcessed
        let (replicas, hosts) = (
          plan.configuration.settings.storage.n, order.simulation.world.hosts.count
        )
        effort += max(1, replicas / 3) + hosts / 40 + events / 100
        enter(order)
      } else {
        if hasStep { gap = .limit }
        let frame = stack.removeLast()
        tallies[frame.digest] = frame.tally
        leave(with: frame.tally)
      }
    }
  }

  private func order(after step: OrderPrefix.Step, from earlier: OrderPrefix) -> OrderPrefix {
    var order = earlier
    // `check` has tried each request, and `steps` lists only messages that are held.
    try! order.take(step, of: plan, onGrid: Self.grid)
    return order
  }

  private mutating func enter(_ order: OrderPrefix) {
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

  private mutating func judge(_ order: OrderPrefix) -> Tally {
    if order.dependsOnTime(plan) { gap = gap ?? .timing }
    let checker = order.simulation.checker.concluded()
    if checker.linearizable == .no {
      hasFoundViolation = true
      return Tally(orders: 1, violations: 1, shortest: 0)
    }
    if checker.linearizable == .unknown || checker.keysWithSiblings > 0 { gap = gap ?? .siblings }
    return Tally(orders: 1)
  }

  /// Passes the tally of a finished state to the state before it.
  private mutating func leave(with tally: Tally) {
    guard let last = stack.indices.last else {
      total = tally
      if let steps = shortestFailure {
        // Steps that are 100ms apart are easier to read, but may outlast a cache's TTL.
        example =
          example(of: steps, onGrid: .milliseconds(100))
          ?? example(of: steps, onGrid: Self.grid)
      }
      tallies = [:]
      return
    }
    stack[last].tally.add(afterStep: tally)
    stack[last].step += 1
  }

  /// The steps of the shortest failing order. Each leads to a state that is one step nearer to a
  /// violation.
  private var shortestFailure: [OrderPrefix.Step]? {
    guard let length = total.shortest else { return nil }
    var (current, steps) = (start, [OrderPrefix.Step]())
    for left in (0..<length).reversed() {
      let step = current.steps(of: plan).first {
        tallies[order(after: $0, from: current).digest]?.shortest == left
      }
      guard let step else { return nil }
      current = order(after: step, from: current)
      steps.append(step)
    }
    return steps
  }

  /// Runs an order as a file of it would run. Returns nil if it passes that way.
  private func example(of steps: [OrderPrefix.Step], onGrid grid: SimDuration)
    -> OrderSearch.Example?
  {
    guard var order = try? OrderPrefix(plan, gossips: true),
      let actions = try? steps.map({ try order.take($0, of: plan, onGrid: grid) }),
      order.simulation.checker.concluded().linearizable == .no
    else { return nil }
    var configuration = plan.configuration
    configuration.actions = actions
    let seconds = order.simulation.now.seconds.rounded(.up)
    return OrderSearch.Example(configuration: configuration, end: .zero + .seconds(seconds))
  }
}

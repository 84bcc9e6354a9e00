/// A run of an `OrderPlan` after some of its steps. A step starts the next request or delivers one
/// held message, and then everything that isn't held takes its course.
struct OrderPrefix {
  private(set) var simulation: Simulation
  /// How many of the plan's requests have started.
  private var started = 0

  init(_ plan: OrderPlan) throws(ActionError) {
    simulation = try Simulation(plan.configuration)
    simulation.run(until: .zero + .milliseconds(999))
  }

  /// The steps that can come next, which are none once every request has its result. Runs with the
  /// same digest list the same steps in the same order.
  ///
  /// The latest request's messages come first and the oldest come last, because a late write under a
  /// quick read is what usually fails. A search that reaches its limit has then tried those orders.
  func steps(of plan: OrderPlan) -> [Action] {
    let next = started < plan.requests.count ? plan.requests[started] : nil
    guard next != nil || !simulation.world.operations.isEmpty else { return [] }
    let held = simulation.world.scripts.heldMessages
      .map { (request: $0.requests[0], digest: simulation.state.digest($0), number: $0.number) }
      .sorted { ($0.request, $0.digest) > ($1.request, $1.digest) }
    var steps = held.map { Action.releaseMessage($0.number) }
    if let next, !simulation.isWaiting(client: next.script!.client!) {
      let latest = simulation.traces.count
      let isOpen = simulation.traces.trace(latest)?.outcome == .pending
      steps.insert(next, at: isOpen ? held.count { $0.request == latest } : 0)
    }
    return steps
  }

  /// Takes a step at the next multiple of `grid`.
  mutating func take(_ step: Action, onGrid grid: SimDuration) throws(ActionError) {
    let ticks = simulation.now.nanoseconds / grid.nanoseconds + 1
    simulation.run(until: Instant(nanoseconds: ticks * grid.nanoseconds))
    try simulation.state.injectUnmeasured(step)
    if step.requestedKey != nil { started += 1 }
    while !simulation.isSettled { simulation.stepEvent() }
  }

  var digest: UInt64 {
    var keys: [UInt32] = []
    for request in simulation.clients.requestsByHand {
      let key = simulation.world.keys.number(of: request.action.requestedKey!)!
      if !keys.contains(key) { keys.append(key) }
    }
    return simulation.state.digest(of: keys)
  }

  /// Whether something that the digest leaves out may have decided this run: a timeout, or a cache's
  /// expiry or eviction.
  func dependsOnTime(_ plan: OrderPlan) -> Bool {
    let hasFailed = (0..<simulation.traces.count).contains {
      simulation.traces.trace($0 + 1).map { $0.outcome != .ok && $0.failure != .notEnoughReplicas }
        ?? true
    }
    if hasFailed || simulation.hintsStored > 0 { return true }
    guard plan.usesCache, let first = simulation.traces.trace(1) else { return false }
    let cache = simulation.settings.cache
    let elapsed = simulation.now - Instant(nanoseconds: first.invoked)
    return elapsed.seconds >= cache.ttl.seconds * (1 - cache.ttlJitter)
      || Set(plan.requests.map(\.requestedKey)).count > cache.capacity
  }
}

/// A run of an `OrderPlan` after some of its steps. A step starts a request or delivers one held
/// message, and then everything that isn't held takes its course.
struct OrderPrefix {
  enum Step {
    /// Starts the plan's request at this index.
    case start(Int)
    /// Delivers the held message with this number.
    case deliver(Int)
  }

  private(set) var simulation: Simulation
  /// The number of the client of each of the plan's requests.
  private let clients: [UInt8]
  /// The indices of the requests that have started.
  private var started = SlotSet()
  /// Whether the last step has not come to rest, as when a request queues behind a held one.
  private var isStuck = false

  /// How long a step may take before it counts as stuck.
  private static let patience = SimDuration.seconds(10)

  /// The start of every order, on a cluster without the keys of the plan's workload.
  ///
  /// - Parameter gossips: Whether gossip, pings and metrics run. They change nothing without faults,
  ///   but draw random latencies, so only a run with them has the times that a file of it will have.
  init(_ plan: OrderPlan, gossips: Bool) throws(ActionError) {
    var cluster = plan.configuration
    cluster.trace = nil
    cluster.settings.workload = Settings.Workload()
    cluster.settings.workload.rate = 0
    cluster.settings.workload.keys = 1
    var state = try Simulation(cluster).state
    state.prepareForChange()
    // Ranges are the only placement in which a key's replicas depend on the other keys.
    if cluster.settings.ring.scheme == .range {
      let ranges = World(plan.configuration).placement.ranges!
      state.world.placement = state.world.placement.with(ranges, keys: state.world.keys)
      state.clients.preload(0, &state.groups, &state.world)
    }
    if !gossips {
      state.world.queue = EventQueue()
      state.world.messages = ExclusiveSlab()
    }
    // Keys and clients get their numbers now, so that these don't depend on the order of the starts.
    clients = try plan.requests.map { request throws(ActionError) in
      _ = state.clients.internKey(request.requestedKey!, &state.groups, &state.world)
      return try state.world.namedClients.number(of: request.script!.client!, in: 0)
    }
    simulation = Simulation(state)
    simulation.run(until: .zero + .milliseconds(999))
  }

  /// The steps that can come next, which are none once every request has its result.
  ///
  /// The latest request's messages come first and the oldest come last, because a late write under a
  /// quick read is what usually fails. A search that reaches its limit has then tried those orders.
  func steps(of plan: OrderPlan) -> [Step] {
    let hasEnded = started.count == clients.count && simulation.world.operations.isEmpty
    guard !hasEnded, !isStuck else { return [] }
    let held = simulation.world.scripts.heldMessages.filter { simulation.state.canMatter($0) }
      .sorted { $0.requests[0] > $1.requests[0] }
    let latest = simulation.traces.count
    let isOpen = simulation.traces.trace(latest)?.outcome == .pending
    var steps = held.map { Step.deliver($0.number) }
    steps.insert(
      contentsOf: starts(of: plan), at: isOpen ? held.count { $0.requests[0] == latest } : 0)
    return steps
  }

  /// The next request of each client that isn't waiting for a result.
  private func starts(of plan: OrderPlan) -> [Step] {
    var busy: [UInt8] = []
    simulation.world.operations.visit { busy.append($1.client) }
    var steps: [Step] = []
    for (index, client) in clients.enumerated() where !started.contains(index) {
      if !busy.contains(client) { steps.append(.start(index)) }
      busy.append(client)
      if plan.isNarrow { break }
    }
    return steps
  }

  /// Takes a step at the next multiple of `grid`, and returns it as an action of a scenario.
  @discardableResult
  mutating func take(_ step: Step, of plan: OrderPlan, onGrid grid: SimDuration)
    throws(ActionError) -> TimedAction
  {
    let ticks = simulation.now.nanoseconds / grid.nanoseconds + 1
    let time = Instant(nanoseconds: ticks * grid.nanoseconds)
    simulation.run(until: time)
    let action: Action
    switch step {
    case .start(let index):
      action = plan.requests[index]
      started.insert(index)
    case .deliver(let number): action = .releaseMessage(number)
    }
    try simulation.state.injectUnrecorded(action)
    isStuck = !simulation.state.settle(by: time + Self.patience)
    return TimedAction(at: time, action: action)
  }

  var digest: UInt64 {
    var hash = StateHash()
    hash.mix(simulation.state.orderDigest)
    hash.mix(UInt64(started.bits))
    hash.mix(isStuck ? 1 : 0)
    return hash.value
  }

  /// Whether something that the digest leaves out may have decided this run: a timeout, a queue, or
  /// a cache's expiry or eviction.
  func dependsOnTime(_ plan: OrderPlan) -> Bool {
    let hasFailed = (0..<simulation.traces.count).contains {
      simulation.traces.trace($0 + 1).map { $0.outcome != .ok && $0.failure != .notEnoughReplicas }
        ?? true
    }
    if isStuck || hasFailed || simulation.hintsStored > 0 { return true }
    guard plan.usesCache, let first = simulation.traces.trace(1) else { return false }
    let cache = simulation.settings.cache
    let elapsed = simulation.now - Instant(nanoseconds: first.invoked)
    return elapsed.seconds >= cache.ttl.seconds * (1 - cache.ttlJitter)
      || Set(plan.requests.map(\.requestedKey)).count > cache.capacity
  }
}

extension Simulation.State {
  /// Runs until every message of a request has been handled or is held. Returns false if that hasn't
  /// happened by `deadline`.
  fileprivate mutating func settle(by deadline: Instant) -> Bool {
    while !isSettled {
      guard let event = world.queue.pop(ifAtOrBefore: deadline.nanoseconds) else { return false }
      handleAlone(event)
      runDeferred()
    }
    return true
  }
}

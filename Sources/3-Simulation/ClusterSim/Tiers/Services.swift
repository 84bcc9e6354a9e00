/// The services that a web server calls before it can respond. Each service has its own pool of
/// pods. Without this tier, the web servers form a monolith and do all the work themselves.
///
/// Callers use a timeout, a retry budget and a circuit breaker.
struct Services: ScalableTier {
  static let name = "services"
  static let machineKind = MachineKind.service
  static let isCalledByWebServers = true

  enum TierMessage: UInt8 { case call, done, failed }
  enum Timer: UInt8 { case worked, timeout, scale, podsStarted }

  /// The state of a caller that is waiting for responses from services. The caller is a web server,
  /// or another service if services call each other in a chain.
  private struct Wait {
    let caller: NodeID
    let request: Message
    let job: UInt64?
    var open: Int
    var end = Flow.End.passed
  }
  private struct Call {
    let wait: UInt64
    let index: Int
    let attempt: Int
    let since: Int64
  }
  private struct Job {
    let caller: UInt16
    let call: UInt64
    let index: Int
  }
  /// One deployment of a service, called an instance. Each instance has its own host and its own
  /// pool of pods.
  private struct Service {
    let host: NodeID
    /// The service that this instance runs, identified by its position in the call chain.
    let role: Int
    var pool: PodPool
    /// Each calling host's circuit breaker and retry budget for this service, keyed by host ID.
    var breakers: [UInt16: CircuitBreaker] = [:]
    var budgets: [UInt16: Double] = [:]
    var received = 0
    var hasLeft = false
  }

  private var services: [Service] = []
  /// The services that every request must call, in ascending order. Each is identified by its index
  /// in the call chain.
  private var roles: [Int] = []
  /// The round-robin state for choosing a service instance, indexed by the caller's location and
  /// then by service.
  private var rotations: [[Int: Rotation]] = []
  private struct Rotation {
    let instances: [Int]
    var next = 0
  }
  private var waits = Slab<Wait>()
  private var calls = Slab<Call>()
  private var jobs = Slab<Job>()
  var flow = Flow()
  private(set) var callsMade = 0
  private(set) var retries = 0
  private(set) var shortCircuited = 0
  private(set) var opened = 0

  var pods: Int { services.reduce(0) { $0 + ($1.hasLeft ? 0 : $1.pool.pods) } }
  /// Returns the number of calls that reached the service instance with this index.
  func received(by index: Int) -> Int { services[index].received }

  static func hostNames(_ configuration: ClusterConfiguration) -> [String] {
    let count = configuration.settings.tiers.services.count * configuration.locations.count
    return (0..<count).map { "service\($0 + 1)" }
  }

  init(_ world: inout World) {
    let options = world.settings.tiers.services
    for index in 0..<options.count * world.clients.count {
      let host = world.addMachine("service\(index + 1)", .service, location: index / options.count)
      world.hosts[host.index].workerCount = options.pods
      add(host, role: index % options.count, &world)
    }
    if options.count > 0 { machinesChanged(&world) }
  }

  // MARK: Machines

  /// Makes the host a new instance of whichever service has the fewest pods in the host's location.
  mutating func add(_ host: NodeID, _ world: inout World) {
    if world.machines(.service) == [host] {
      world.hosts[host.index].workerCount = world.settings.tiers.services.pods
    }
    var pods: [Int: Int] = [:]
    for other in world.staying(.service, in: Int(world.hosts[host.index].location))
    where other != host {
      let service = services[world.hosts[other.index].tierIndex]
      pods[service.role, default: 0] += service.pool.pods
    }
    add(host, role: roles.min { pods[$0] ?? 0 < pods[$1] ?? 0 } ?? 0, &world)
  }

  private mutating func add(_ host: NodeID, role: Int, _ world: inout World) {
    world.hosts[host.index].tierIndex = services.count
    services.append(
      Service(host: host, role: role, pool: PodPool(pods: world.hosts[host.index].workerCount)))
    world.setTimer(host, Timer.scale, after: Autoscaler.period.nanoseconds)
  }

  mutating func machinesChanged(_ world: inout World) {
    var serving = world.clients.map { _ in [Int: [Int]]() }
    for (index, service) in services.enumerated() {
      let host = world.hosts[service.host.index]
      services[index].hasLeft = host.state == .left
      services[index].pool.pods = host.workerCount
      if host.phase == .serving {
        serving[Int(host.location)][service.role, default: []].append(index)
      }
    }
    roles = Set(world.installed(.service).map { services[world.hosts[$0.index].tierIndex].role })
      .sorted()
    world.settings.tiers.services.count = roles.count
    rotations = serving.indices.map { location in
      var rotations: [Int: Rotation] = [:]
      for role in roles {
        guard let nearest = world.nearest(to: location, where: { serving[$0][role] != nil })
        else { continue }
        rotations[role] = Rotation(instances: serving[nearest][role]!)
      }
      return rotations
    }
  }

  func isIdle(_ host: NodeID, _ world: World) -> Bool {
    services[world.hosts[host.index].tierIndex].pool.isIdle
  }

  // MARK: Callers

  mutating func handleCall(_ request: Message, at web: NodeID, _ world: inout World) {
    guard !roles.isEmpty else { return world.resume(request) }
    flow.enter()
    let called = roles.prefix(world.settings.tiers.services.calls == .chain ? 1 : roles.count)
    let wait = waits.insert(Wait(caller: web, request: request, job: nil, open: called.count))
    for role in called { call(role, for: wait, attempt: 0, &world) }
  }

  /// The instances that a request from this location calls, as one pair of caller and instance for each
  /// service. If a location has none of a service, the nearest one that has some serves it.
  func hops(from web: NodeID, _ world: World) -> [(caller: NodeID, service: NodeID)] {
    var caller = web
    return roles.compactMap { role in
      guard let index = rotations[Int(world.hosts[caller.index].location)][role]?.instances.first
      else { return nil }
      defer { if world.settings.tiers.services.calls == .chain { caller = services[index].host } }
      return (caller, services[index].host)
    }
  }

  /// Whether one of these callers has stopped calling some service.
  func hasOpenBreaker(at callers: [NodeID]) -> Bool {
    services.contains { service in
      callers.contains { service.breakers[$0.rawValue]?.state ?? .closed != .closed }
    }
  }

  /// Returns a service's next instance in round-robin order, skipping those whose circuit breaker
  /// is open.
  private mutating func chooseInstance(of role: Int, for caller: NodeID, _ world: inout World)
    -> Int?
  {
    let location = Int(world.hosts[caller.index].location)
    guard var rotation = rotations[location][role] else { return nil }
    defer { rotations[location][role] = rotation }
    for _ in rotation.instances {
      let index = rotation.instances[rotation.next]
      rotation.next = (rotation.next + 1) % rotation.instances.count
      if !world.settings.tiers.services.breaker
        || services[index].breakers[caller.rawValue, default: .init()].allows(
          at: world.now.nanoseconds)
      {
        return index
      }
    }
    shortCircuited += 1
    return nil
  }

  private mutating func call(
    _ role: Int, for wait: UInt64, attempt: Int, _ world: inout World
  ) {
    let caller = waits[wait].caller
    let options = world.settings.tiers.services
    guard let index = chooseInstance(of: role, for: caller, &world) else {
      return finish(wait, .refused, &world)
    }
    if attempt == 0 {
      let saved = services[index].budgets[caller.rawValue] ?? Self.maxSavedRetries
      services[index].budgets[caller.rawValue] = min(
        Self.maxSavedRetries, saved + options.retryBudget)
    }
    callsMade += 1
    let call = calls.insert(
      Call(wait: wait, index: index, attempt: attempt, since: world.now.nanoseconds))
    world.send(TierMessage.call, from: caller, to: services[index].host, call)
    world.setTimer(caller, Timer.timeout, call, after: options.timeout.nanoseconds)
  }

  private static let maxSavedRetries = 10.0

  /// Finishes a call that succeeded, failed or timed out.
  private mutating func end(_ id: UInt64, ok: Bool, _ world: inout World) {
    guard calls.contains(id) else { return }
    let call = calls.remove(id)
    let caller = waits[call.wait].caller
    let options = world.settings.tiers.services
    if options.breaker { record(ok, call, from: caller, &world) }
    if ok {
      finish(call.wait, .passed, &world)
    } else if call.attempt < options.retries, spendRetry(caller, call.index, options) {
      retries += 1
      self.call(services[call.index].role, for: call.wait, attempt: call.attempt + 1, &world)
    } else {
      finish(call.wait, .lost, &world)
    }
  }

  private mutating func record(
    _ ok: Bool, _ call: Call, from caller: NodeID, _ world: inout World
  ) {
    let index = call.index
    var breaker = services[index].breakers[caller.rawValue] ?? CircuitBreaker()
    let before = breaker.state
    breaker.record(ok: ok, since: call.since, at: world.now.nanoseconds)
    services[index].breakers[caller.rawValue] = breaker
    guard breaker.state != before else { return }
    if breaker.state == .open { opened += 1 }
    let names = (world.hosts[caller.index].name, world.hosts[services[index].host.index].name)
    world.note(
      .path,
      breaker.state == .open
        ? "\(names.0) stops calling \(names.1)" : "\(names.0) calls \(names.1) again")
  }

  private mutating func spendRetry(_ caller: NodeID, _ index: Int, _ options: Options) -> Bool {
    if options.retryBudget >= Double(options.retries) { return true }
    let saved = services[index].budgets[caller.rawValue] ?? Self.maxSavedRetries
    guard saved >= 1 else { return false }
    services[index].budgets[caller.rawValue] = saved - 1
    return true
  }

  /// Records the result of one of a caller's outstanding calls. After the last result, the caller
  /// resumes.
  private mutating func finish(_ id: UInt64, _ end: Flow.End, _ world: inout World) {
    waits[id].open -= 1
    if end != .passed { waits[id].end = end }
    guard waits[id].open == 0 else { return }
    let wait = waits.remove(id)
    if let job = wait.job {
      respond(job, ok: wait.end == .passed, &world)
    } else {
      flow.leave(wait.end)
      world.resume(wait.request, failure: wait.end == .passed ? nil : .timeout)
    }
  }

  // MARK: Services

  mutating func receive(
    _ kind: TierMessage, _ message: Message, at host: NodeID, _ world: inout World
  ) {
    switch kind {
    case .done: end(message.tag, ok: true, &world)
    case .failed: end(message.tag, ok: false, &world)
    case .call:
      let index = world.hosts[host.index].tierIndex
      services[index].received += 1
      let job = jobs.insert(Job(caller: message.from, call: message.tag, index: index))
      if services[index].pool.enqueue(job) {
        beginNext(at: index, &world)
      } else {
        jobs.remove(job)
        world.send(TierMessage.failed, from: host, to: NodeID(message.from), message.tag)
      }
    }
  }

  private mutating func beginNext(at index: Int, _ world: inout World) {
    let options = world.settings.tiers.services
    let host = services[index].host
    while let job = services[index].pool.begin() {
      let time = options.time(for: world.work(options.service, at: host))
      services[index].pool.count(work: time)
      world.hosts[host.index].workers.begin(time)
      world.setTimer(host, Timer.worked, job, after: time)
    }
  }

  /// Called when a pod finishes its own work on a request. If the services call each other in a
  /// chain, the pod now calls the next service and waits for it.
  private mutating func worked(_ job: UInt64, _ world: inout World) {
    let options = world.settings.tiers.services
    let index = jobs[job].index
    let host = services[index].host
    guard let next = roles.first(where: { $0 > services[index].role }) else {
      let fails = options.errors > 0 && world.hosts[host.index].stream.unit() < options.errors
      return respond(job, ok: !fails, &world)
    }
    if options.calls == .chain {
      let wait = waits.insert(
        Wait(caller: host, request: Message(kind: .tier, from: 0, to: 0), job: job, open: 1))
      call(next, for: wait, attempt: 0, &world)
    } else {
      respond(job, ok: true, &world)
    }
  }

  private mutating func respond(_ id: UInt64, ok: Bool, _ world: inout World) {
    let job = jobs.remove(id)
    world.send(
      ok ? TierMessage.done : .failed, from: services[job.index].host, to: NodeID(job.caller),
      job.call)
    services[job.index].pool.end()
    beginNext(at: job.index, &world)
  }

  func visitHeld(_ body: (Message) -> Void) {
    waits.visit { body($1.request) }
  }

  mutating func timerFired(_ timer: Timer, _ value: UInt64, at host: NodeID, _ world: inout World) {
    switch timer {
    case .worked: worked(value, &world)
    case .timeout: end(value, ok: false, &world)
    case .scale: scale(world.hosts[host.index].tierIndex, &world)
    case .podsStarted:
      let index = world.hosts[host.index].tierIndex
      services[index].pool.started(Int(value))
      world.hosts[host.index].workerCount = services[index].pool.pods
      beginNext(at: index, &world)
    }
  }

  private mutating func scale(_ index: Int, _ world: inout World) {
    let host = services[index].host
    let options = world.settings.tiers.services
    world.setTimer(host, Timer.scale, after: Autoscaler.period.nanoseconds)
    let (more, size) = services[index].pool.scale(to: options.target)
    guard more != 0 else { return }
    world.hosts[host.index].workerCount = services[index].pool.pods
    world.note(
      .path, "\(world.hosts[host.index].name) scales to \(size) pods, \(more > 0 ? "+" : "")\(more)"
    )
    if more > 0 {
      world.setTimer(host, Timer.podsStarted, UInt64(more), after: options.startUp.nanoseconds)
    }
  }

  // MARK: Kills

  mutating func host(_ host: NodeID, _ change: HostChange, _ world: inout World) {
    if change == .killed { forget(host) }
    guard world.hosts[host.index].machineKind == .service else { return }
    let index = world.hosts[host.index].tierIndex
    switch change {
    case .started: world.setTimer(host, Timer.scale, after: Autoscaler.period.nanoseconds)
    case .killed:
      for job in jobs.handles(where: { $0.index == index }) { jobs.remove(job) }
      services[index].pool.crash()
    }
  }

  /// Drops the pending calls of a caller that was killed.
  private mutating func forget(_ caller: NodeID) {
    for id in waits.handles(where: { $0.caller == caller }) {
      let wait = waits.remove(id)
      if wait.job == nil { flow.leave(.lost) }
    }
    for id in calls.handles(where: { !waits.contains($0.wait) }) { calls.remove(id) }
    for index in services.indices { services[index].breakers[caller.rawValue] = nil }
  }
}

/// A queue for background jobs, which are accepted immediately and run when a consumer is free.
///
/// Delivery is at least once. A delivered job is hidden for the `visibility` timeout. If it is not
/// acknowledged by then, another consumer gets it, so a slow consumer's work is done twice.
struct MessageQueue: ScalableTier {
  static let name = "queue"
  static let machineKind = MachineKind.consumer
  static let settings = [
    SettingCatalog.integer(
      "path.queue.consumers", \.tiers.queue.consumers, 0...1000,
      "number of consumers of the message queue; 0 disables the queue", live: false),
    SettingCatalog.number(
      "path.queue.rate", \.tiers.queue.rate, 0...1_000_000, "jobs enqueued per second"),
    SettingCatalog.distribution(
      "path.queue.service", \.tiers.queue.service, "service time of a job on a consumer"),
    SettingCatalog.span(
      "path.queue.visibility", \.tiers.queue.visibility,
      "visibility timeout: a delivered job that is not finished within this time is redelivered"),
    SettingCatalog.integer(
      "path.queue.attempts", \.tiers.queue.attempts, 1...1000,
      "maximum delivery attempts per job before it is dead-lettered"),
    SettingCatalog.integer(
      "path.queue.limit", \.tiers.queue.limit, 1...1_000_000,
      "maximum number of jobs in the queue; a full queue rejects new jobs"),
    SettingCatalog.flag(
      "path.queue.durable", \.tiers.queue.durable,
      "whether jobs are stored on disk; if they are not, killing the queue loses them"),
    SettingCatalog.flag(
      "path.queue.idempotent", \.tiers.queue.idempotent,
      "whether consumers skip jobs that are already done, so that a redelivery has no effect"),
    SettingCatalog.flag(
      "path.queue.writes", \.tiers.queue.writes,
      "whether client writes are queued, acknowledged immediately, and stored later by a consumer",
      live: false),
    SettingCatalog.distribution(
      "path.queue.write_service", \.tiers.queue.writeService,
      "how long a consumer works on a queued write before sending it to the database"),
  ]
  static let metrics: [MetricDefinition<Self>] = [
    .count("deliveries", "jobs delivered to consumers, including redeliveries", \.deliveries),
    .count("redelivered", "jobs delivered more than once", \.redelivered),
    .count("done_twice", "jobs that took effect more than once", \.doneTwice),
    .count(
      "dead_letters", "jobs dead-lettered after their last allowed delivery failed", \.deadLetters),
    .count("unsent", "jobs lost because no queue was running", \.unsent),
    .init("age", .milliseconds, "age of the oldest job in the queue", \.age),
  ]
  static let actions = [
    TierAction<Self>(
      verb: .purgeQueue, name: "purge the queue", summary: "drop every job in the queue"
    ) { queue, world in queue.drop(&world) },
    TierAction<Self>(
      verb: .burstQueue, name: "flood the queue", summary: "add 2,000 jobs at once"
    ) { queue, world in for _ in 0..<2000 { queue.submit(&world) } },
  ]

  struct Options: TierOptionSet {
    typealias Owner = MessageQueue
    var consumers = 0
    var rate = 100.0
    var service = Distribution.exponential(.milliseconds(20))
    var visibility = SimDuration.seconds(1)
    var attempts = 5
    var limit = 10_000
    var durable = true
    var idempotent = false
    var writes = false
    var writeService = Distribution.exponential(.milliseconds(2))
  }
  /// The messages that the queue exchanges with producers and consumers. A consumer sends `ready`
  /// to report its number of free workers. After finishing a job, it sends `done` if it can take
  /// another job, and `doneOne` if it cannot.
  enum TierMessage: UInt8 { case put, ready, delivery, done, doneOne }
  enum Timer: UInt8 { case produce, poll, worked, visibilityTimeout, prepared, callTimeout }

  struct Job {
    let since: Int64
    /// The client's write that the job carries, or nil for a background job.
    var write: Write?
    /// How many times the job was delivered to a consumer.
    var deliveries = 0
    var isInFlight = false
    /// The previous write to the same key. That write must leave the queue before this one is
    /// delivered.
    var predecessor: UInt64?
    /// The next write to the same key, if that write is waiting for this one to leave the queue.
    var successor: UInt64?
  }

  struct Consumer {
    let host: NodeID
    /// How many jobs the consumer is working on.
    var working = 0
    /// The number of additional jobs that the consumer has requested. The queue's `idle` list has
    /// one entry for each requested job.
    var wanted = 0
  }

  let queue: NodeID
  var consumers: [Consumer] = []
  private let producer: NodeID
  private var arrivals: RandomStream
  var jobs = Slab<Job>()
  /// Jobs that were removed from the queue but may still be running on a consumer.
  private var removed: [UInt64: RemovedJob] = [:]
  private struct RemovedJob {
    /// The number of deliveries of this job that consumers have not acknowledged yet.
    var open: Int
    var effects: Int
  }
  /// The queued jobs, in delivery order. The list may still contain jobs that are in flight or were
  /// removed, and delivery skips those.
  private var backlog = Fifo<UInt64>()
  /// The writes that had to wait for an earlier write to the same key, and can now be delivered.
  /// They are delivered before the jobs in `backlog`.
  private var unblocked = Fifo<UInt64>()
  /// Maps each key to the job that carries its latest queued write.
  var latestWrites: [UInt32: UInt64] = [:]
  /// The writes that consumers are working on.
  var calls = Slab<Call>()
  /// The indexes of the consumers that are waiting for a job.
  private var idle = Fifo<Int>()
  private let carriesWrites: Bool
  var flow = Flow()
  private(set) var deliveries = 0
  private(set) var redelivered = 0
  private(set) var doneTwice = 0
  private(set) var deadLetters = 0
  private(set) var unsent = 0
  /// The jobs that the queue has lost. Nil if the queue carries client writes, because a lost job
  /// is then reported as a lost write.
  var lostWork: LostWork? {
    carriesWrites ? nil : LostWork(flow.lost, "job is lost", "jobs are lost")
  }

  static func hostNames(_ configuration: ClusterConfiguration) -> [String] {
    ["queue"] + (1...max(1, configuration.settings.tiers.queue.consumers)).map { "worker\($0)" }
  }

  init(_ world: inout World) {
    let count = world.settings.tiers.queue.consumers
    // A consumer count of 0 means that the queue is being added during the run. In that case, route
    // the system's writes through the queue.
    if count == 0 { world.settings.tiers.queue.writes = true }
    queue = world.addHost("queue", .tier, location: 0)
    producer = world.clientHosts[0]
    carriesWrites = world.settings.tiers.queue.writes
    arrivals = RandomStream(seed: world.configuration.seed, for: .jobs)
    for number in 0..<count {
      add(world.addMachine("worker\(number + 1)", .consumer, location: 0), &world)
    }
    if carriesWrites {
      world.writeQueue = WriteQueue(host: queue, isOpen: count > 0)
    } else {
      world.setTimer(producer, Timer.produce, after: 0)
    }
  }

  mutating func timerFired(_ timer: Timer, _ value: UInt64, at host: NodeID, _ world: inout World) {
    switch timer {
    case .produce: produce(&world)
    case .poll:
      askForJobs(at: host, &world)
      world.setTimer(host, Timer.poll, after: SimDuration.seconds(1).nanoseconds)
    case .worked: acknowledge(value, at: host, &world)
    case .visibilityTimeout: requeue(value, &world)
    case .prepared: sendWrite(value, &world)
    case .callTimeout: endCall(value, version: nil, &world)
    }
  }

  mutating func receive(
    _ kind: TierMessage, _ message: Message, at host: NodeID, _ world: inout World
  ) {
    switch kind {
    case .put: _ = put(Job(since: world.now.nanoseconds), &world)
    case .delivery: beginJob(message, at: host, &world)
    case .ready: want(Int(message.tag), for: world.hosts[Int(message.from)].tierIndex, &world)
    case .done:
      finish(message.tag, &world)
      let consumer = world.hosts[Int(message.from)].tierIndex
      want(consumers[consumer].wanted + 1, for: consumer, &world)
    case .doneOne:
      finish(message.tag, &world)
      deliver(&world)
    }
  }

  /// Handles a change in a host's state, such as a kill or a restart. An in-memory queue loses its
  /// jobs when it is killed. A durable queue keeps them, and delivers unfinished jobs again after a
  /// restart.
  mutating func host(_ host: NodeID, _ change: HostChange, _ world: inout World) {
    switch (host == queue, change) {
    case (true, .killed):
      forgetIdleConsumers()
      backlog.removeAll()
      if !world.settings.tiers.queue.durable { drop(&world) }
    case (true, .started):
      for job in jobs.handles(where: { _ in true }) {
        jobs[job].isInFlight = false
        backlog.append(job)
      }
    case (false, .killed):
      consumers[world.hosts[host.index].tierIndex].working = 0
      abandonCalls(at: host, &world)
    case (false, .started): world.setTimer(host, Timer.poll, after: 0)
    }
  }

  // MARK: Machines

  mutating func add(_ host: NodeID, _ world: inout World) {
    // The initial consumers get the default machine size, and so does a consumer added to an empty
    // tier. Any other new consumer has already inherited the size of the consumer added before it.
    if world.hosts[host.index].phase == .serving || world.machines(.consumer) == [host] {
      world.hosts[host.index].workerCount = carriesWrites ? MachineSize.medium.workers : 1
    }
    world.hosts[host.index].tierIndex = consumers.count
    consumers.append(Consumer(host: host))
    world.setTimer(host, Timer.poll, after: 0)
  }

  mutating func machinesChanged(_ world: inout World) {
    let installed = world.installed(.consumer).count
    world.settings.tiers.queue.consumers = installed
    world.writeQueue?.isOpen = installed > 0
    if world.machines(.consumer).isEmpty { drop(&world) }
    forgetIdleConsumers()
    for consumer in consumers where world.hosts[consumer.host.index].isRunning {
      askForJobs(at: consumer.host, &world)
    }
  }

  func isIdle(_ host: NodeID, _ world: World) -> Bool {
    consumers[world.hosts[host.index].tierIndex].working == 0
      && (jobs.isEmpty || world.settings.tiers.queue.consumers > 0)
  }

  /// Whether a consumer still gets new jobs. A consumer that is being removed gets them only if all
  /// the other consumers are being removed too, so that the backlog can still drain.
  private func takesJobs(_ host: NodeID, _ world: inout World) -> Bool {
    world.hosts[host.index].phase == .serving
      || world.hosts[host.index].phase == .draining && world.settings.tiers.queue.consumers == 0
  }

  // MARK: Consumers

  private func freeWorkers(at host: NodeID, _ world: inout World) -> Int {
    world.hosts[host.index].workerCount - consumers[world.hosts[host.index].tierIndex].working
  }

  func askForJobs(at host: NodeID, _ world: inout World) {
    let free = freeWorkers(at: host, &world)
    if free > 0 { world.send(TierMessage.ready, from: host, to: queue, UInt64(free)) }
  }

  private mutating func beginJob(_ delivery: Message, at host: NodeID, _ world: inout World) {
    consumers[world.hosts[host.index].tierIndex].working += 1
    let write = Write(delivery)
    let options = world.settings.tiers.queue
    let time = world.work(write == nil ? options.service : options.writeService, at: host)
    world.hosts[host.index].workers.begin(time)
    if let write {
      let call = calls.insert(Call(job: delivery.tag, write: write, consumer: host))
      world.setTimer(host, Timer.prepared, call, after: time)
    } else {
      world.setTimer(host, Timer.worked, delivery.tag, after: time)
    }
  }

  /// Frees a consumer's worker, and tells the queue that the worker's job is done.
  mutating func acknowledge(_ job: UInt64, at host: NodeID, _ world: inout World) {
    consumers[world.hosts[host.index].tierIndex].working -= 1
    let isFree = freeWorkers(at: host, &world) > 0
    world.send(isFree ? TierMessage.done : .doneOne, from: host, to: queue, job)
  }

  // MARK: The queue

  /// How long the oldest job has been in the queue, in milliseconds.
  var age: Double? {
    var oldest = flow.countedTo
    jobs.visit { _, job in oldest = min(oldest, job.since) }
    return jobs.isEmpty ? nil : Double(flow.countedTo - oldest) / 1e6
  }

  private mutating func drop(_ world: inout World) {
    flow.leave(.lost, count: jobs.count)
    var dropped: [(UInt64, Write?)] = []
    jobs.visit { dropped.append(($0, $1.write)) }
    for (job, write) in dropped {
      remove(job, effects: 0)
      if let write { reportIfLost(write, job: job, &world) }
    }
    backlog.removeAll()
  }

  private mutating func remove(_ handle: UInt64, effects: Int) {
    let job = jobs.remove(handle)
    if let successor = job.successor { unblocked.append(successor) }
    if let key = job.write?.key, latestWrites[key] == handle { latestWrites[key] = nil }
    // If the job was delivered more than once, another consumer may still be running it. Keep a
    // record of the job, so that duplicate processing can be counted.
    if job.deliveries > 1 {
      removed[handle] = RemovedJob(open: job.deliveries - effects, effects: effects)
    }
  }

  private mutating func produce(_ world: inout World) {
    let rate = world.settings.tiers.queue.rate
    let gap = rate > 0 ? min(arrivals.exponential() * 1e9 / rate, 3.6e12) : 1e8
    world.setTimer(producer, Timer.produce, after: Int64(gap))
    if rate > 0 { submit(&world) }
  }

  private mutating func submit(_ world: inout World) {
    guard world.settings.tiers.queue.consumers > 0 else { return }
    if world.hosts[queue.index].state == .killed {
      unsent += 1
    } else {
      world.send(TierMessage.put, from: producer, to: queue)
    }
  }

  /// Adds a job and returns its handle, or returns nil if the queue is full.
  mutating func put(_ job: Job, _ world: inout World) -> UInt64? {
    flow.enter()
    guard jobs.count < world.settings.tiers.queue.limit else {
      flow.leave(.refused)
      return nil
    }
    let handle = jobs.insert(job)
    backlog.append(handle)
    deliver(&world)
    return handle
  }

  /// Notes that a consumer has room for `count` jobs, and delivers the jobs that are waiting.
  private mutating func want(_ count: Int, for consumer: Int, _ world: inout World) {
    let host = consumers[consumer].host
    let limit = takesJobs(host, &world) ? world.hosts[host.index].workerCount : 0
    while consumers[consumer].wanted < min(count, limit) {
      consumers[consumer].wanted += 1
      idle.append(consumer)
    }
    deliver(&world)
  }

  private mutating func forgetIdleConsumers() {
    idle.removeAll()
    for index in consumers.indices { consumers[index].wanted = 0 }
  }

  /// Delivers queued jobs to idle consumers, until either the jobs or the idle consumers run out.
  private mutating func deliver(_ world: inout World) {
    while let consumer = idle.first, let job = unblocked.popFirst() ?? backlog.popFirst() {
      guard jobs.contains(job), !jobs[job].isInFlight else { continue }
      if let predecessor = jobs[job].predecessor, jobs.contains(predecessor) {
        jobs[predecessor].successor = job
        continue
      }
      idle.removeFirst()
      consumers[consumer].wanted -= 1
      jobs[job].isInFlight = true
      jobs[job].deliveries += 1
      deliveries += 1
      var delivery = Message(
        kind: .tier, from: queue.rawValue, to: consumers[consumer].host.rawValue, tag: job
      ) { ($0.tier, $0.tierMessage) = (world.currentTier, TierMessage.delivery.rawValue) }
      jobs[job].write?.encode(in: &delivery)
      if jobs[job].deliveries == 2 {
        redelivered += 1
        if let write = jobs[job].write { world.noteRedelivery(key: write.key, value: write.value) }
      }
      world.send(delivery)
      world.setTimer(
        queue, Timer.visibilityTimeout, job,
        after: world.settings.tiers.queue.visibility.nanoseconds)
    }
  }

  /// Called when a job's visibility timeout expires. Requeues the job, or dead-letters it if it has
  /// used up its attempts. A client's write is always requeued, because it has already been
  /// acknowledged.
  private mutating func requeue(_ job: UInt64, _ world: inout World) {
    guard jobs.contains(job), jobs[job].isInFlight else { return }
    let isWrite = jobs[job].write != nil
    guard isWrite || jobs[job].deliveries < world.settings.tiers.queue.attempts else {
      remove(job, effects: 0)
      deadLetters += 1
      flow.leave(.lost)
      return
    }
    jobs[job].isInFlight = false
    backlog.append(job)
    deliver(&world)
  }

  private mutating func finish(_ job: UInt64, _ world: inout World) {
    if jobs.contains(job) {
      remove(job, effects: 1)
      flow.leave(.served)
    } else if var last = removed[job] {
      last.open -= 1
      last.effects += 1
      if last.effects == 2, !world.settings.tiers.queue.idempotent { doneTwice += 1 }
      removed[job] = last.open > 0 ? last : nil
    }
  }
}

// When `path.queue.writes` is on, web servers send every write to the message queue, which
// acknowledges it at once. Consumers then write to the database, one write per worker at a time.
// This limits the load on the database and turns a burst into a backlog. Writes to the same key
// keep their order.
extension MessageQueue {
  struct Write {
    let key: UInt32
    let value: UInt64
    /// The location of the web server that received the write.
    let location: Int
  }

  /// A write that a consumer is working on.
  struct Call {
    let job: UInt64
    let write: Write
    let consumer: NodeID
    /// `server` is the cache server or coordinator that the write was sent to. `sentAt` is the send
    /// time, in nanoseconds.
    var server = UInt16.max
    var sentAt: Int64 = 0
  }

  /// The key of the write that has waited longest, and when it was queued, in nanoseconds.
  var oldestWrite: (key: UInt32, since: Int64)? {
    var oldest: (key: UInt32, since: Int64)?
    jobs.visit { _, job in
      if let write = job.write, job.since < oldest?.since ?? .max {
        oldest = (write.key, job.since)
      }
    }
    return oldest
  }

  func visitWrites(_ body: (Write) -> Void) {
    jobs.visit { _, job in job.write.map(body) }
    calls.visit { _, call in body(call.write) }
  }

  /// Handles a write from a web server. The write is queued and acknowledged, or rejected if the
  /// queue is full.
  mutating func request(_ request: Message, at host: NodeID, _ world: inout World) {
    let write = Write(
      key: request.key, value: request.entry.value,
      location: Int(world.hosts[Int(request.from)].location))
    var reply = Message(
      kind: .clientReply, from: request.to, to: request.from, tag: request.tag, key: write.key,
      entry: Versioned(version: .none, value: write.value))
    let job = Job(since: world.now.nanoseconds, write: write, predecessor: latestWrites[write.key])
    if let handle = put(job, &world) {
      latestWrites[write.key] = handle
      world.queuedWrites.append(key: write.key, value: write.value)
    } else {
      reply.failure = FailureReason.overloaded.rawValue + 1
      reply.shortcut = .rejected
      reply.entry = .rejected(by: request.to)
    }
    world.send(reply)
  }

  /// Sends a write from its consumer to the cache or the database, as a web server would.
  mutating func sendWrite(_ handle: UInt64, _ world: inout World) {
    let call = calls[handle]
    let key = call.write.key
    if world.settings.tiers.queue.idempotent,
      !world.queuedWrites.isPending(key: key, value: call.write.value)
    {
      calls.remove(handle)
      return acknowledge(call.job, at: call.consumer, &world)
    }
    let location = Int(world.hosts[call.consumer.index].location)
    let goesToCache = world.settings.cache.enabled && world.settings.cache.mode.acceptsWrites
    let cache = goesToCache ? world.cacheServer(for: key, location: location) : nil
    let coordinator = world.clients[location].chooseCoordinator()
    guard let server = cache?.rawValue ?? coordinator else {
      return endCall(handle, version: nil, &world)
    }
    calls[handle].server = server
    calls[handle].sentAt = world.now.nanoseconds
    world.send(
      Message(
        kind: cache == nil ? .clientWrite : .cachePut, from: call.consumer.rawValue, to: server,
        tag: handle, key: key, other: coordinator ?? .max,
        entry: Versioned(version: .none, value: call.write.value)))
    world.setTimer(
      call.consumer, Timer.callTimeout, handle, after: world.settings.path.timeout.nanoseconds)
  }

  mutating func reply(_ reply: Message, at host: NodeID, _ world: inout World) {
    endCall(reply.tag, version: reply.failure == 0 ? reply.entry.version : nil, &world)
  }

  /// Ends a consumer's work on a write. `version` is nil if the write failed. The consumer then
  /// doesn't acknowledge the job, so the queue delivers it again after the visibility timeout.
  mutating func endCall(_ handle: UInt64, version: Version?, _ world: inout World) {
    guard calls.contains(handle) else { return }
    let call = calls.remove(handle)
    let write = call.write
    guard let version else {
      consumers[world.hosts[call.consumer.index].tierIndex].working -= 1
      askForJobs(at: call.consumer, &world)
      return reportIfLost(write, job: call.job, &world)
    }
    world.storeQueuedWrite(
      key: write.key, value: write.value,
      QueuedWrites.Storage(
        version: version, consumer: call.consumer, began: call.sentAt, at: world.now.nanoseconds))
    if world.settings.cache.enabled {
      world.invalidate(
        write.key, location: write.location, excluding: call.server, from: call.consumer.rawValue)
    }
    acknowledge(call.job, at: call.consumer, &world)
  }

  /// Forgets the writes that a killed consumer was working on.
  mutating func abandonCalls(at consumer: NodeID, _ world: inout World) {
    for handle in calls.handles(where: { $0.consumer == consumer }) {
      let call = calls.remove(handle)
      reportIfLost(call.write, job: call.job, &world)
    }
  }

  /// Reports a write as lost if neither the queue nor a consumer has it anymore.
  func reportIfLost(_ write: Write, job: UInt64, _ world: inout World) {
    let isHeld = jobs.contains(job) || calls.contains { $0.job == job }
    if !isHeld { world.dropQueuedWrite(key: write.key, value: write.value) }
  }
}

extension MessageQueue.Write {
  /// Decodes the client write from a message that delivers a job to a consumer. Returns nil if the
  /// job is a background job.
  init?(_ delivery: Message) {
    guard delivery.entry.value != 0 else { return nil }
    self.init(key: delivery.key, value: delivery.entry.value, location: delivery.clientLocation)
  }

  func encode(in delivery: inout Message) {
    delivery.key = key
    delivery.entry.value = value
    delivery.clientLocation = location
  }
}

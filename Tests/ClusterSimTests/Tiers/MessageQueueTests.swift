import Testing

@testable import ClusterSim

@Suite struct MessageQueueTests {
  /// Only jobs, with no delay between the queue and its consumers.
  private func cluster(_ more: [(String, String)]) throws -> Simulation {
    try Clusters.two(
      east: 1, west: 0,
      [
        ("storage.n", "1"), ("storage.r", "1"), ("storage.w", "1"), ("workload.rate", "0"),
        ("network.local", "0ms"), ("network.local_jitter", "constant 0ms"),
        ("path.queue.consumers", "4"),
      ] + more)
  }

  private func queue(_ sim: Simulation) -> MessageQueue {
    sim.tiers.lazy.compactMap { $0 as? MessageQueue }.first!
  }

  private func addsUp(_ flow: Flow) -> Bool {
    flow.entered == flow.served + flow.passed + flow.refused + flow.lost + flow.waiting
  }

  /// Without a queue none of its hosts exist, and its other settings change no event.
  @Test func disabled_hasNoEffect() throws {
    var plain = try Clusters.two(east: 3, west: 2)
    var other = try Clusters.two(east: 3, west: 2, [("path.queue.rate", "5")])
    plain.run(seconds: 5)
    other.run(seconds: 5)
    #expect(plain.stateHash == other.stateHash)
    #expect(
      plain.hostID(named: "queue") == nil && TierCatalog.all.allSatisfy { $0.flow(plain) == nil })
    #expect(throws: ActionError.self) { try plain.inject(.tier(.purgeQueue)) }
  }

  /// With exponential service time S, a share e^(-V/S) of jobs outlasts the visibility timeout V:
  /// .368, .0498 and .0067 for V/S of 1, 3 and 5. Those jobs are redelivered, and some are done
  /// twice.
  @Test(arguments: [(20, 0.3679), (60, 0.0498), (100, 0.0067)])
  func jobs_exceedingTheVisibilityTimeout_areRedelivered(_ visibility: Int, _ share: Double) throws
  {
    var sim = try cluster([
      ("path.queue.consumers", "80"), ("path.queue.rate", "1000"),
      ("path.queue.service", "exponential 20ms"), ("path.queue.visibility", "\(visibility)ms"),
      ("path.queue.attempts", "100"),
    ])
    sim.run(seconds: 105)
    let queue = queue(sim)
    let jobs = Double(queue.flow.served)
    #expect(jobs > 100_000)
    let error = (share * (1 - share) / jobs).squareRoot()
    let measured = Double(queue.redelivered) / jobs
    #expect(abs(measured - share) < 3 * error, "\(measured) instead of \(share)")
    // `doneTwice` counts jobs rather than repetitions, so it can't exceed `redelivered`.
    #expect(queue.doneTwice > 0 && queue.doneTwice <= queue.redelivered)
  }

  /// A consumer may poll while a job is on its way, but runs only one job at a time. With 20ms of
  /// work and a 10ms round trip, four consumers finish 8,000 jobs a minute.
  @Test func consumers_doOneJobAtATime() throws {
    var sim = try cluster([
      ("network.local", "5ms"), ("path.queue.rate", "1000"),
      ("path.queue.service", "constant 20ms"),
    ])
    sim.run(seconds: 60)
    let done = queue(sim).flow.served
    #expect(done > 7800 && done < 8300, "\(done)")
  }

  /// A durable queue keeps its jobs when killed. An in-memory queue loses exactly the jobs that it
  /// held.
  @Test(arguments: ["true", "false"])
  func killedQueue_keepsWhatIsOnDisk(_ durable: String) throws {
    var sim = try cluster([
      ("path.queue.rate", "1000"), ("path.queue.durable", durable),
      ("path.queue.service", "constant 20ms"),
    ])
    sim.run(seconds: 5)
    let held = queue(sim).flow.waiting
    #expect(held > 3000)
    try sim.inject(.kill(host: "queue"))
    #expect(queue(sim).flow.lost == (durable == "true" ? 0 : held))
    sim.run(seconds: 2)
    #expect(queue(sim).unsent > 1800)
    try sim.inject(.set(path: "path.queue.rate", value: "0"))
    try sim.inject(.restart(host: "queue"))
    sim.run(seconds: 60)
    let flow = queue(sim).flow
    #expect(flow.waiting == 0 && addsUp(flow) && sim.messagesAddUp)
    #expect(durable == "false" || flow.served == flow.entered)
  }

  /// A consumer that dies with a job delays it by the visibility timeout and loses nothing.
  @Test func killedConsumer_losesNothing() throws {
    var sim = try cluster([("path.queue.rate", "50")])
    for worker in ["worker1", "worker2", "worker3"] {
      sim.run(seconds: 2)
      try sim.inject(.kill(host: worker))
    }
    sim.run(seconds: 5)
    for worker in ["worker1", "worker3"] { try sim.inject(.restart(host: worker)) }
    try sim.inject(.set(path: "path.queue.rate", value: "0"))
    sim.run(seconds: 20)
    let flow = queue(sim).flow
    #expect(flow.served == flow.entered && flow.entered > 400 && queue(sim).redelivered > 0)
  }

  /// With too many jobs the queue grows to its limit and then refuses them; a purge empties it.
  @Test func fullQueue_refuses() throws {
    var sim = try cluster([("path.queue.rate", "1000"), ("path.queue.limit", "500")])
    sim.run(seconds: 10)
    #expect(queue(sim).flow.waiting == 500 && queue(sim).flow.refused > 5000)
    #expect(addsUp(queue(sim).flow))
    try sim.inject(.tier(.purgeQueue))
    #expect(queue(sim).flow.waiting == 0 && queue(sim).flow.lost == 500)
  }

  /// Jobs that always take longer than the visibility timeout become dead letters in the end.
  @Test func jobs_thatAlwaysTimeOut_becomeDeadLetters() throws {
    var sim = try cluster([
      ("path.queue.rate", "1"), ("path.queue.service", "constant 10s"),
      ("path.queue.visibility", "1s"), ("path.queue.attempts", "3"),
      ("path.queue.consumers", "100"),
    ])
    sim.run(seconds: 30)
    let queue = queue(sim)
    #expect(queue.deadLetters > 15 && queue.flow.lost == queue.deadLetters)
    #expect(queue.flow.served == 0)
  }
}

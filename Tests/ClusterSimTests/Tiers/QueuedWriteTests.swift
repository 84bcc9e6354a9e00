import Testing

@testable import ClusterSim

@Suite struct QueuedWriteTests {
  /// A database of one node that can serve 400 req/s, and gets 250. Four in five are writes.
  private static let direct = [
    ("storage.engine", "primary-replica"), ("storage.shards", "1"), ("storage.n", "1"),
    ("host.workers", "2"), ("host.read_service", "exponential 5ms"),
    ("host.write_service", "exponential 5ms"), ("cache.enabled", "false"),
    ("workload.rate", "250"), ("workload.read_share", "20%"), ("workload.keys", "10000"),
    ("path.web.servers", "2"), ("path.web.workers", "16"), ("path.web.queue", "16"),
    ("observe.verdict", "false"),
  ]
  private static let queued =
    direct + [("path.queue.consumers", "1"), ("path.queue.writes", "true")]

  private func cluster(_ settings: [(String, String)], nodes: Int = 1) throws -> Simulation {
    try Clusters.two(east: nodes, west: 0, settings)
  }

  private func servedShare(_ sim: Simulation) -> Double {
    Double(sim.metrics.total.ok) / Double(sim.metrics.operations)
  }

  /// Stops the traffic and lets the consumers finish.
  private func drain(_ sim: inout Simulation, seconds: Double) throws {
    try sim.inject(.set(path: "workload.rate", value: "0"))
    sim.run(seconds: seconds)
    #expect(sim.writeBacklog?.count == 0)
  }

  /// The burst brings 750 req/s for 10s, which is 3,500 more than the database can serve.
  @Test func burst_failsWithoutTheQueueAndBecomesABacklogWithIt() throws {
    var (without, with) = (try cluster(Self.direct), try cluster(Self.queued))
    try without.inject(.burst(factor: 3, length: .seconds(10)))
    try with.inject(.burst(factor: 3, length: .seconds(10)))
    without.run(seconds: 10)
    with.run(seconds: 10)
    #expect(servedShare(without) < 0.6 && servedShare(with) > 0.99)
    let backlog = try #require(with.writeBacklog)
    #expect((3200...4200).contains(backlog.count) && backlog.lag > .seconds(4), "\(backlog)")
    let total = with.metrics.total
    #expect(total.staleShare! > 0.2 && total.count(of: .queue) == total.stale)
    #expect(with.metrics.outcomes.totalCauses[0].cause.fault == 1)
    try drain(&with, seconds: 20)
    #expect(with.lostAcknowledgedWrites() == 0)
  }

  @Test func lastingOverload_fillsTheQueueAndIsChargedToTheDatabase() throws {
    var sim = try cluster(Self.queued + [("workload.rate", "750"), ("path.queue.limit", "2000")])
    sim.run(seconds: 4)
    #expect(sim.metrics.operations == sim.metrics.total.ok && sim.writeBacklog!.count > 1000)
    sim.run(seconds: 6)
    #expect(servedShare(sim) < 0.9 && sim.writeBacklog!.count > 1950)
    let causes = sim.metrics.outcomes.totalCauses.map(\.cause).filter { !$0.kind.isStale }
    #expect(causes == [Self.overloadedWrite(at: sim.storageNodes[0])])
  }

  @Test func tooFewConsumers_areChargedWithTheFullQueue() throws {
    var sim = try cluster(
      Self.queued + [("path.queue.write_service", "constant 40ms"), ("path.queue.limit", "200")])
    sim.run(seconds: 8)
    let cause = sim.metrics.outcomes.totalCauses.first { !$0.cause.kind.isStale }?.cause
    #expect(cause == Self.overloadedWrite(at: sim.hostID(named: "worker1")))
  }

  private static func overloadedWrite(at host: NodeID?) -> Cause {
    var cause = Cause(.overloaded, host: host)
    cause.traits = .write
    return cause
  }

  /// Writes that don't overlap in time are queued in the order of their values, so the last one must
  /// win, however many workers the consumer has.
  @Test(arguments: [
    [("storage.engine", "primary-replica")], [("storage.engine", "raft")],
    [("storage.engine", "multi-primary")], [("storage.engine", "leaderless")],
    [("storage.engine", "leaderless"), ("cache.enabled", "true"), ("cache.mode", "write-back")],
  ])
  func writesToOneKey_keepTheirOrder(_ engine: [(String, String)]) throws {
    var sim = try cluster(
      Self.queued + engine + [
        ("storage.n", "3"), ("workload.keys", "10"), ("workload.rate", "0"),
        ("path.web.service", "constant 1ms"),
        ("path.queue.write_service", "exponential 50ms"),
      ], nodes: 3)
    sim.run(seconds: 3)
    for _ in 1...30 {
      try sim.inject(.write(key: "user:1", via: nil))
      sim.run(seconds: 0.01)
    }
    #expect(sim.metrics.total.ok == 30 && sim.writeBacklog!.count > 10)
    try drain(&sim, seconds: 6)
    #expect(sim.storageNodes.allSatisfy { sim.world.hosts[$0.index].store.get(0).value == 30 })
    // With several primaries, a write conflicts with an earlier one that its primary hasn't seen.
    guard sim.settings.storage.engine != .multiPrimary else { return }
    #expect(sim.lostAcknowledgedWrites() == 0 && sim.metrics.total.conflicts == 0)
  }

  @Test(arguments: ["n1", "worker1"])
  func killedHostBehindTheQueue_losesNoWrite(_ host: String) throws {
    var sim = try cluster(Self.queued + [("workload.read_share", "0%"), ("workload.rate", "100")])
    sim.run(seconds: 1)
    try sim.inject(.kill(host: host))
    sim.run(seconds: 8)
    try sim.inject(.restart(host: host))
    try drain(&sim, seconds: 10)
    #expect(sim.metrics.operations == sim.metrics.total.ok)
    #expect(sim.state.messageQueue!.flow.served == sim.metrics.total.ok)
    #expect(sim.lostAcknowledgedWrites() == 0)
  }

  /// The last consumer works off the backlog before it leaves, and takes the queue with it.
  @Test func firstConsumer_switchesTheQueueOn_andTheLastSwitchesItOff() throws {
    var sim = try cluster(Self.direct + [("workload.rate", "100")])
    let price = sim.monthlyPrice
    for _ in 1...2 {
      try sim.inject(.add(.consumer))
      sim.run(seconds: 6)
      try sim.inject(.burst(factor: 8, length: .seconds(2)))
      sim.run(seconds: 2)
      #expect(try #require(sim.writeBacklog).count > 400)
      try sim.inject(.remove(host: "consumer"))
      sim.run(seconds: 6)
      #expect(sim.writeBacklog == nil && sim.monthlyPrice == price && !sim.isChanging)
    }
    #expect(servedShare(sim) > 0.995 && sim.lostAcknowledgedWrites() == 0)
    #expect(sim.state.messageQueue!.flow.entered == sim.state.messageQueue!.flow.served)
  }

  @Test func resizingTheOnlyConsumer_failsNoRequest() throws {
    var sim = try cluster(Self.queued + [("workload.rate", "100")])
    try sim.inject(.resize(host: "worker1", size: .large))
    sim.run(seconds: 5)
    #expect(sim.writeBacklog!.count > 300)
    try drain(&sim, seconds: 5)
    #expect(servedShare(sim) == 1 && sim.state.messageQueue!.redelivered == 0)
  }

  @Test func addingAConsumer_isRefusedWithVectorClocks() throws {
    var sim = try cluster([("path.web.servers", "1"), ("storage.versions", "vector")], nodes: 3)
    #expect(throws: ActionError.self) { try sim.inject(.add(.consumer)) }
    #expect(sim.hostID(named: "queue") == nil && !sim.settings.tiers.queue.writes)
  }

  /// Whatever happens to the queue, its consumers and the database, each queued write ends up stored
  /// or reported as lost.
  @Test(arguments: ["leaderless", "raft", "primary-replica", "multi-primary"], 1...3)
  func randomChangesAndFaults_leaveNoWriteBehind(_ engine: String, _ seed: Int) throws {
    var sim = try Clusters.two(
      east: 2, west: 1, seed: UInt64(seed),
      [
        ("storage.engine", engine), ("storage.shards", "1"), ("workload.keys", "50"),
        ("workload.rate", "40"), ("workload.read_share", "60%"), ("path.web.servers", "1"),
        ("path.dns.ttl", "2s"), ("path.proxy.servers", "1"), ("client.retries", "\(seed - 1)"),
      ])
    var random = RandomStream(seed: UInt64(seed), purpose: UInt64(engine.count))
    func pick<Element>(_ list: [Element]) -> Element {
      list[Int(random.unit() * Double(list.count))]
    }
    try sim.inject(.add(.consumer))
    sim.run(seconds: 6)
    for _ in 0..<40 {
      let host = pick(sim.machines.filter { [.queue, .cdn, .database].contains($0.tier) }).name
      let broken = sim.machines.first { $0.phase == .down }?.name ?? host
      try? sim.inject(
        pick([
          .add(.consumer, location: pick(["east", "west"])), .remove(host: "consumer"), .add(.edge),
          .remove(host: "edge"), .resize(host: "queue", size: pick(MachineSize.allCases)),
          .kill(host: host), .freeze(host: host), .recover(host: broken), .recover(host: broken),
          .partition(.dataCenter(location: "west")), .outage(location: pick(["east", "west"])),
          .heal(fault: nil), .heal(fault: nil), .tier(.purgeQueue),
        ]))
      sim.run(seconds: 2 * random.unit())
    }
    for fault in sim.activeFaultTimelines { try sim.inject(.heal(fault: fault.number)) }
    try sim.inject(.set(path: "workload.rate", value: "0"))
    sim.run(seconds: 40)
    let queue = try #require(sim.state.messageQueue)
    #expect(queue.flow.entered > 0)
    #expect(queue.calls.isEmpty && queue.latestWrites.isEmpty)
    #expect(TierCatalog.all.allSatisfy { $0.flow(sim)?.waiting ?? 0 == 0 })
    #expect(!(0..<50).contains { sim.world.queuedWrites.isPending($0) })
    #expect(sim.world.ledger.lost.count(.queue) <= queue.flow.lost)
    #expect(!sim.isChanging && sim.messagesAddUp && sim.leakedRequests.isEmpty)
  }

  /// With its only consumer dead, the queue holds every write that was ever acknowledged.
  @Test(arguments: [true, false])
  func killedQueue_losesItsWritesUnlessItIsDurable(_ isDurable: Bool) throws {
    var sim = try cluster(
      Self.queued + [
        ("path.queue.durable", "\(isDurable)"),
        ("workload.read_share", "0%"),
      ])
    try sim.inject(.kill(host: "worker1"))
    sim.run(seconds: 1)
    try sim.inject(.set(path: "workload.rate", value: "0"))
    sim.run(seconds: 1)
    try sim.inject(.kill(host: "queue"))
    for host in ["queue", "worker1"] { try sim.inject(.restart(host: host)) }
    try drain(&sim, seconds: 5)
    let acknowledged = sim.metrics.total.ok
    #expect(acknowledged > 200 && sim.lostAcknowledgedWrites() == (isDurable ? 0 : acknowledged))
  }
}

import CellUI
import ClusterSim
import Products
import ScenarioFiles
import Studies
import TestSupport
import Testing

@testable import Dashboard

/// What the first screen of a cluster with one leader says is what its requests and its links do.
@Suite struct OneLeaderTests {
  private static let products = [
    "postgresql", "postgresql-plain", "mysql", "mongodb", "redis", "etcd", "consul",
  ]

  /// A random layout of a product, at some time after one or two random faults.
  private static func cluster(_ product: String, seed: Int) throws -> Simulation {
    var stream = RandomStream(seed: UInt64(seed), purpose: 0)
    var cluster = UserCluster()
    try cluster.apply(product: product)
    try cluster.apply(nodes: stream.pick(["a=3", "a=5", "a=2,b=1", "a=1,b=2", "a=2,b=2,c=1"]))
    var configuration = try cluster.scenario().applying(overrides: ["workload.rate=150"])
      .configuration
    let reads = try #require(Product.find(product)).choices().usual.options[stream.below(2)]
    for (path, value) in reads.settings { try configuration.settings.set(path, to: value) }
    var simulation = try Simulation(configuration)
    simulation.run(until: .second(2))
    for _ in 0...stream.below(2) {
      let node = stream.pick(["n1", "n1", "n2", "n3"])
      let place = stream.pick(simulation.locationNames)
      try? simulation.inject(
        stream.pick([
          .kill(host: node), .kill(host: node), .outage(location: place),
          .partition(.dataCenter(location: place)), .partition(.isolate(node: node)),
          .partition(.peers(node: node)), .partition(.majorityMinority),
        ]))
    }
    simulation.run(
      until: simulation.now + stream.pick([.milliseconds(700), .seconds(5), .seconds(45)]))
    return simulation
  }

  @Test func picture_isForOneGroupOfAllNodes() throws {
    for product in Product.all {
      let simulation = try Simulation(product.typicalCluster.scenario().configuration)
      let isShown = LeaderPicture.nodeRows(simulation) != nil
      #expect(
        isShown == (Self.products + ["kafka", "cockroachdb"]).contains(product.id), "\(product.id)")
    }
  }

  @Test(arguments: products)
  func randomFaults_giveTrueWiresAndForecasts(product: String) throws {
    // The first seeds leave some products without a cluster whose wires can be checked.
    let seeds = Depth.isThorough ? 0..<32 : 5..<10
    var (wired, killed) = (0, 0)
    for seed in seeds {
      let simulation = try Self.cluster(product, seed: seed)
      if try wiresLeadWhereRequestsAreServed(simulation) { wired += 1 }
      try votesAndCountdownForetellTheFailover(simulation)
      if try promisedFailoverHappensWhenTheLeaderIsKilled(simulation) { killed += 1 }
    }
    #expect(wired >= seeds.count / 4 && killed >= seeds.count / 4, "too few seeds apply")
  }

  /// Returns false if the cluster changed too recently to be checked.
  private func wiresLeadWhereRequestsAreServed(_ simulation: Simulation) throws -> Bool {
    let scene = Scene(simulation, AppState())
    let (start, end) = (scene.diagnosis.start, scene.diagnosis.end)
    // Requests from before the last change may have gone elsewhere.
    guard !scene.isMeasuring, simulation.pastActions.last?.at ?? .zero < start,
      simulation.lastLeaderChange ?? .zero < start - .seconds(2)
    else { return false }
    let history = try ExportedHistory(
      simulation.configuration, simulation.actionLog, until: simulation.now, withPaths: true)
    let wires = simulation.locationNames.indices.flatMap { Wire.all(from: $0, scene) }
    let note: Comment = "\(simulation.actionLog.map(\.action.text)) at \(simulation.now)"
    for kind in RequestKind.allCases {
      let own = wires.filter { ($0.kind ?? kind) == kind }
      let requests = history.requests(kind.plural, in: start.seconds..<end.seconds)
      let served = requests.filter { !$0.suffers("fail or wait") }
      let places = served.compactMap { $0.path?.asked.last?.node }
        .map { simulation.host(named: $0)!.location }
      let open = own.filter { $0.route?.obstacle == nil }
      if open.allSatisfy({ $0.route != nil }) {
        #expect(Set(places).isSubset(of: open.map(\.route!.end)), note)
      }
      if own.allSatisfy({ $0.role == .fresh }) {
        #expect(served.count * 100 >= requests.count * 97, note)
      }
      if served.count == requests.count, kind == .write {
        #expect(own.allSatisfy { $0.route?.obstacle == nil }, note)
      }
      for wire in own where wire.route?.obstacle != nil {
        let outcomes = simulation.metrics.outcomes.outcomes(
          in: scene.diagnosis.window, of: wire.location)
        #expect(outcomes[kind].succeeded == 0 && wire.role != .fresh, note)
      }
    }
    return true
  }

  private func votesAndCountdownForetellTheFailover(_ start: Simulation) throws {
    var simulation = start
    let note: Comment = "\(simulation.actionLog.map(\.action.text)) at \(simulation.now)"
    let votes = GroupVotes(ofGroup: .first, simulation)
    for side in votes.sides ?? [] {
      let heard = votes.voters.filter {
        simulation.host($0).state == .up && simulation.reachable($0, side.hosts[0])
      }
      #expect(side.votes == heard.count, note)
    }
    let (watch, now) = (FailoverWatch(ofGroup: .first, simulation), simulation.now)
    simulation.run(until: now + .seconds(45))
    let successor = simulation.leaderships.first { $0.from > now }
    // An election needs a round trip, and another timeout if its votes split.
    let isRaft = simulation.settings.storage.engine == .raft
    let slack = isRaft ? simulation.settings.raft.electionMax * 2 : .milliseconds(1500)
    switch watch.outlook {
    case .ifSilent, .manual, .blocked, .blockedIfDead:
      #expect(successor == nil, "\(watch.outlook): \(note)")
    case .underWay: #expect(try #require(successor, note).from - now <= slack, note)
    case .due(let left):
      let delay = try #require(successor, note).from - now - left
      #expect(delay.seconds > -0.6 && delay <= slack, "\(delay): \(note)")
    }
    if let successor { #expect(votes.suffice(for: successor.host), note) }
    if watch.willStepDown {
      let own = simulation.leaderships.last { $0.host == watch.leader }
      #expect(own?.servedUntil != nil, note)
    }
  }

  /// Returns false if there is no healthy leader to kill.
  private func promisedFailoverHappensWhenTheLeaderIsKilled(_ start: Simulation) throws -> Bool {
    var simulation = start
    let (watch, now) = (FailoverWatch(ofGroup: .first, simulation), simulation.now)
    guard watch.silence == nil, let leader = watch.leader.map(simulation.host), leader.state == .up
    else { return false }
    try simulation.inject(.kill(host: leader.name))
    var hasSuccessor: Bool { simulation.leaderships.contains { $0.from > now } }
    while !hasSuccessor, simulation.now < now + .seconds(60) {
      simulation.run(until: simulation.now + .seconds(1))
    }
    let isPromised = if case .ifSilent = watch.outlook { true } else { false }
    #expect(
      hasSuccessor == isPromised,
      "\(watch.outlook): \(simulation.actionLog.map(\.action.text)) at \(now)")
    return true
  }

  /// A gray follower votes, but handles no heartbeat, so the leader steps down and wins again and again.
  @Test func leaderThatWasJustElected_hasNotBeenSilentForLong() throws {
    let etcd = try #require(Product.find("etcd")).typicalCluster
    var simulation = try Simulation(etcd.scenario().configuration)
    simulation.run(until: .second(5))
    try simulation.inject(.gray(host: "n2"))
    try simulation.inject(.kill(host: "n3"))
    while simulation.leaderships.count < 3, simulation.now < .second(60) {
      simulation.run(until: simulation.now + .milliseconds(100))
    }
    #expect(simulation.leaderships.count == 3)
    #expect(try #require(FailoverWatch(ofGroup: .first, simulation).silence) <= .milliseconds(100))
  }
}

import ClusterSim
import Products
import Studies
import TestSupport
import Testing

@testable import Dashboard
@testable import Dials

/// A dial's figures agree with runs that share none of its code: the run itself, and runs on another
/// seed that have the value from their start.
@Suite struct DialTruthTests {
  /// A cluster, what the user changed in it, and a fault.
  private struct Story: CustomStringConvertible {
    var fixed: [String: String]
    var changed: [String: String]
    var fault: Action?
    /// How many of this engine's figures are compared with a steady run, and with an experiment.
    /// Rows are found by their names, so a renamed row would otherwise go unchecked.
    let comparisons: (steady: Int, experiments: Int)

    var description: String { "\(fixed), then \(changed), \(fault?.text ?? "no fault")" }

    init(seed: UInt64) {
      var stream = RandomStream(seed: seed, purpose: 0)
      func any<Value>(_ values: [Value]) -> Value {
        values[Int(stream.below(UInt32(values.count)))]
      }
      let long = SimDuration.seconds(3600)
      fixed = ["workload.rate": "150", "workload.keys": "100", "workload.read_share": "0.7"]
      switch seed % 4 {
      case 0:
        comparisons = (56, 12)
        fixed.merge(["cache.capacity": "30", "cache.ttl": "1s"]) { $1 }
        changed = any([["cache.invalidate": "own"], ["cache.policy": "fifo"], ["storage.r": "1"]])
        fault = any([.kill(host: "c-east"), .hotKey(share: 0.6, length: long), .kill(host: "n2")])
      case 1:
        comparisons = (22, 10)
        fixed["cache.enabled"] = "false"
        changed = any([
          ["storage.r": "1", "storage.w": "1"], ["storage.w": "3", "membership.dead_after": "3s"],
        ])
        fault = any([nil, .kill(host: "n7"), .partition(.halves), .burst(factor: 2, length: long)])
      case 2:
        comparisons = (8, 6)
        fixed.merge(["storage.engine": "primary-replica", "storage.shards": "1", "storage.n": "5"])
        { $1 }
        fixed.merge(["cache.enabled": "false", "replication.decider": "members"]) { $1 }
        changed = any([["replication.reads": "any"], ["replication.mode": "majority"]])
        fault = any([nil, .kill(host: "leader"), .slow(host: "n3", factor: 5)])
      default:
        comparisons = (4, 2)
        fixed.merge(["storage.engine": "raft", "storage.shards": "1", "cache.enabled": "false"]) {
          $1
        }
        fixed.merge(["raft.start_with_leader": "true", "storage.n": "5"]) { $1 }
        changed = any([["raft.reads": "lease"], ["raft.reads": "local"]])
        fault = any([nil, .kill(host: "leader")])
      }
    }

    /// The cluster once it has reacted to the fault. The changes are in its file if `value` is given.
    func cluster(seed: UInt64, startingWith value: Dial.Value? = nil) throws -> Simulation {
      var configuration = Fixture.configuration(seed: seed)
      let changes = changed.sorted { $0.key < $1.key }
      for (path, text) in fixed { try configuration.settings.set(path, to: text) }
      if let value {
        for (path, text) in changes { try configuration.settings.set(path, to: text) }
        configuration.settings = value.applied(to: configuration.settings)
        if let size = value.size { configuration = configuration.resized(to: size.nodes) }
      }
      var cluster = try Simulation(configuration)
      cluster.run(for: 1)
      for (path, text) in changes where value == nil {
        try cluster.inject(.set(path: path, value: text))
      }
      for case .add(let kind, let count, let location) in value?.actions ?? [] {
        try cluster.inject(.add(kind, count: count, location: location))
      }
      cluster.run(for: 7)
      if let fault, value?.size == nil { try cluster.inject(fault) }
      let ttl = cluster.settings.cache.enabled ? cluster.settings.cache.ttl.seconds : 0
      cluster.run(for: max(ttl, cluster.settings.reactionTime.seconds) + 2)
      return cluster
    }
  }

  /// What the next 20s of a run give for the steady rows, as the ranges that count as agreement.
  private static func steady(_ start: Simulation, isDatabase: Bool) -> [String: ClosedRange<Double>]
  {
    var end = start
    end.run(for: 20)
    let clients = end.metrics.total.since(start.metrics.total)
    func around(_ value: Double, _ slack: Double) -> ClosedRange<Double> {
      value - slack...value + slack
    }
    func share(_ part: Int, _ whole: Int) -> Double { Double(part) / Double(max(1, whole)) }
    let failed = [
      1 - share(clients.readLatency.count, clients.reads),
      1 - share(clients.writeLatency.count, clients.writes),
    ]
    let stale = share(
      isDatabase ? clients.staleFromQuorum : clients.stale, clients.readLatency.count)
    let misses = Double(clients.reads - clients.cacheHits) / 20
    var rows = [
      "not served": failed.min()! - 0.08...failed.max()! + 0.08,
      "stale reads": around(stale, 0.02 + stale / 3),
    ]
    if start.settings.cache.enabled {
      rows["hit ratio"] = around(share(clients.cacheHits, clients.reads), 0.07)
      rows["database reads/s"] = around(misses, 6 + misses / 6)
    }
    for (name, latency) in [
      ("mean read", clients.readLatency), ("mean write", clients.writeLatency),
    ]
    where !isDatabase || !start.settings.cache.enabled {
      if let mean = latency.mean, latency.count > 300 {
        rows[name] = around(mean / 1e9, 0.0005 + mean / 4e9)
      }
    }
    return rows
  }

  /// Does by hand what a row says, and returns the range that counts as agreement with the result.
  private static func experiment(_ name: String, _ start: Simulation) throws -> ClosedRange<Double>?
  {
    var run = start
    func seconds(until isOver: (Simulation) -> Bool) -> Double {
      while !isOver(run), run.now - start.now < .seconds(200) { run.run(for: 0.05) }
      return (run.now - start.now).seconds
    }
    func lost(slack: Double) -> ClosedRange<Double> {
      let count = Double(run.lostWrites.count - start.lostWrites.count)
      return count / 2 - slack...count * 2 + slack
    }
    if name.hasPrefix("detects ") {
      try run.inject(.kill(host: "n4"))
      let time = seconds { $0.activeFaultTimelines.last?.agreement != nil }
      return time * 0.65 - 0.5...time * 1.5 + 0.5
    } else if name.hasPrefix("failover after") {
      try run.inject(.kill(host: "leader"))
      let time = seconds { $0.leaderships.contains { $0.from > start.now } }
      return time / 2.5 - 0.3...time * 2 + 0.3
    } else if name.hasSuffix("crash loses"), start.settings.storage.engine == .primaryReplica {
      try run.inject(.kill(host: "leader"))
      run.run(for: 12)
      return lost(slack: 3)
    } else if name == "a primary without peers loses" {
      try run.inject(.partition(.peers(node: "leader")))
      run.run(for: 20)
      try run.inject(.heal(fault: nil))
      run.run(for: 8)
      return lost(slack: 6)
    } else if let match = name.wholeMatch(of: /(?:a )?(\d+)s (?:split in halves )?loses/) {
      try run.inject(.partition(.halves))
      run.run(for: Double(match.1)!)
      try run.inject(.heal(fault: nil))
      run.run(for: 8)
      return lost(slack: 6)
    } else if name == "the next 10s overwrite" {
      run.run(for: 10)
      return lost(slack: 5)
    } else if name == "a lost invalidation lasts" {
      return 0...start.settings.cache.ttl.seconds + 0.1
    }
    return nil
  }

  @Test(arguments: UInt64(1)...Depth.seeds(quick: 2, thorough: 8))
  func everyDial_agreesWithIndependentRuns(_ seed: UInt64) throws {
    let story = Story(seed: seed)
    let cluster = try story.cluster(seed: seed)
    var stream = RandomStream(seed: seed, purpose: 1)
    var (steadyChecks, experimentChecks) = (0, 0)
    for panel in PanelCatalog.all {
      for dial in panel.dials(cluster) where dial.needsForks && dial.noEffect == nil {
        let present = try #require(dial.present(in: cluster.settings))
        let other =
          (present + 1 + Int(stream.below(UInt32(dial.values.count - 1)))) % dial.values.count
        for index in [present, other] {
          let value = dial.values[index]
          let trial = try DialTrial(value, of: dial, on: cluster, Work())
          let separate = try story.cluster(seed: seed + 100, startingWith: value)
          let steady =
            dial.sufficientRate != nil
            ? [:]
            : Self.steady(index == present ? cluster : separate, isDatabase: panel.id == .quorum)
          for (row, figure) in zip(dial.rows, trial.allFigures) {
            guard let found = figure.value,
              let expected = try steady[row.name] ?? Self.experiment(row.name, separate)
            else { continue }
            if steady[row.name] == nil { experimentChecks += 1 } else { steadyChecks += 1 }
            #expect(expected.contains(found), "\(story): \(dial.title) \(value.label), \(row.name)")
          }
        }
      }
    }
    #expect(steadyChecks >= story.comparisons.steady, "\(story)")
    #expect(experimentChecks >= story.comparisons.experiments, "\(story)")
  }

  @Test(arguments: UInt64(9)...12)
  func presentValue_hasTheSameFigures_fromTheFileOrFromAKey(_ seed: UInt64) throws {
    let story = Story(seed: seed)
    let clusters = try [nil, Dial.Value(label: "", actions: [])].map {
      try story.cluster(seed: seed, startingWith: $0)
    }
    for panel in PanelCatalog.all {
      let dials = clusters.map { panel.dials($0) }
      #expect(
        dials[0].map { $0.rows.map(\.name) } == dials[1].map { $0.rows.map(\.name) }, "\(story)")
      for (byKey, byFile) in zip(dials[0], dials[1]) {
        let figures = try zip([byKey, byFile], clusters).map { dial, cluster in
          let present = try #require(dial.present(in: cluster.settings))
          let trial = try DialTrial(dial.values[present], of: dial, on: cluster, Work())
          return trial.allFigures
        }
        for (row, (one, two)) in zip(byKey.rows, zip(figures[0], figures[1])) {
          let note: Comment = "\(story): \(byKey.title), \(row.name): \(one.text), \(two.text)"
          guard let first = one.value, let second = two.value else {
            #expect((one.value == nil) == (two.value == nil), note)
            continue
          }
          // Two runs may each be off by the noise, in opposite directions.
          let middle = (first + second) / 2
          #expect(row.unit.isNoise(first, middle) || row.unit.isNoise(second, middle), note)
        }
      }
    }
  }

  // MARK: Single cases

  private static func figures(_ path: String, _ cluster: Simulation, product: String? = nil) throws
    -> (
      rows: [String: [Figure]], dial: Dial, study: DialStudy
    )
  {
    var state = AppState()
    state.dial = try DialSelection(changing: path, in: cluster)
    let dial = try #require(OpenDial(state, cluster, product: product)).dial
    let study = try DialStudy(measuring: dial, in: cluster, Work())
    let all = study.figures(of: dial, in: cluster)
    let rows = dial.rows.enumerated().map { index, row in (row.name, all.map { $0[index] }) }
    return (Dictionary(uniqueKeysWithValues: rows), dial, study)
  }

  private static func product(_ id: String, actions: [(Double, Action)] = [], seconds: Double = 3)
    throws -> Simulation
  {
    var own = UserCluster()
    own.product = try #require(Product.find(id))
    own.locations = [UserCluster.Location("here", 3)]
    var configuration = try own.scenario().configuration
    configuration.settings.workload.rate = 100
    configuration.actions = actions.map { TimedAction(at: .zero + .seconds($0), action: $1) }
    var cluster = try Simulation(configuration)
    cluster.run(for: seconds)
    return cluster
  }

  @Test func versions_measureTheQuorumsThatAKeySet() throws {
    let small = ["storage.r", "storage.w"].map { (1.0, Action.set(path: $0, value: "1")) }
    let weak = try Self.figures("storage.versions", Fixture.cluster(seconds: 2, actions: small))
    let lost = try #require(weak.rows["a 5s split in halves loses"])
    #expect(lost[0].value ?? 0 > 3 && lost[1].text == "nothing")
    let cluster = try Fixture.cluster(seconds: 2) { $0.workload.rate = 100 }
    let (rows, dial, study) = try Self.figures("storage.versions", cluster)
    #expect(rows["a 5s split in halves loses"]?[0].text == "nothing")
    #expect(dial.captions(study.figures(of: dial, in: cluster)).isEmpty)
  }

  @Test func hotKey_lastsForTheMeasurement() throws {
    let hot = Action.hotKey(share: 0.9, length: .seconds(2))
    let cluster = try Fixture.cluster(seconds: 2, actions: [(1, hot)]) {
      ($0.cache.enabled, $0.workload.readShare, $0.workload.rate) = (false, 1, 100)
      $0.workload.distribution = .uniform
    }
    let (rows, dial, study) = try Self.figures("cache.ttl", cluster)
    #expect(rows["hit ratio"]?[1].value ?? 0 > 0.85)
    #expect(study.timing(of: dial, in: cluster) == "if the hot key lasts")
  }

  @Test func partitionedKafka_failsOverAgain_fromItsNewLeader() throws {
    let partition = Action.partition(.peers(node: "n1"))
    let cluster = try Self.product("kafka", actions: [(2, partition)], seconds: 4)
    let (rows, dial, study) = try Self.figures("replication.mode", cluster, product: "kafka")
    #expect(dial.grid?.columns == ["acks=1", "acks=all"])
    #expect(rows["another crash loses"]?.allSatisfy { $0.value != nil } == true)
    #expect(study.timing(of: dial, in: cluster) == "after the failover")
  }

  @Test func postgreSQL_paysWithWritesOrWithStalls() throws {
    let (rows, dial, _) = try Self.figures(
      "replication.mode", Self.product("postgresql"), product: "postgresql")
    #expect(dial.grid?.columns == ["async", "sync", "strict"])
    let (lost, stalls) = (
      try #require(rows["a primary without peers loses"]),
      try #require(rows["stall if a replica dies"])
    )
    #expect(lost[0].value ?? 0 > 100 && lost[1].text == "nothing")
    #expect(stalls[0].value == 0 && stalls[1].value ?? 0 > 1)
  }

  @Test func products_areOfferedOnlyWhatTheyHave() throws {
    func dials(_ id: String, _ panel: PanelID) throws -> [Dial] {
      var state = AppState()
      state.focus = panel
      return OpenDial(state, try Self.product(id, seconds: 0), product: id)?.tabs ?? []
    }
    #expect(try dials("mysql", .quorum)[0].grid?.columns == ["async", "semi-sync"])
    #expect(try dials("redis", .quorum)[0].grid?.columns == ["async"])
    #expect(try dials("postgresql", .nodes)[0].values[0].label == "20s")
    #expect(try dials("cassandra", .nodes).map(\.title) == ["Threshold", "Node count"])
    #expect(try dials("cassandra", .quorum).allSatisfy { $0.title != "Versions" })
    #expect(try dials("riak", .ring).isEmpty)
  }

  @Test func detectors_areEquallyFast_andOnlyPlainSWIMMindsASlowObserver() throws {
    let rows = try Self.figures("membership.detector", Fixture.cluster(seconds: 1)).rows
    let times = try #require(rows["detects a crash in"]).compactMap(\.value)
    #expect(times.count == 4 && times.max()! < 1.3 * times.min()!, "\(times)")
    let dead = try #require(rows["false deaths if a node is slow"]).compactMap(\.value)
    #expect(dead[2] > 5 && dead[3] < dead[2] / 4, "\(dead)")
  }

  /// With one token and N=3, a node shares keys with two neighbors on each side: 16 of 28 pairs.
  @Test func tokens_raiseTheChanceOfAnOutage() throws {
    let cluster = try Fixture.cluster(seconds: 0) { $0.ring.vnodes = 3 }
    let chances = try #require(
      Self.figures("ring.vnodes", cluster).rows["chance 2 crashes block a key"])
    #expect(abs(try #require(chances[0].value) - 16.0 / 28) < 1e-9 && chances.last?.text == "100%")
  }

  @Test func deadCache_isAMiss_inTheZoomAndOnItsDial() throws {
    let cluster = try Fixture.cluster(seconds: 14, actions: [(4, .kill(host: "c-east"))])
    var state = AppState()
    state.focus = .cache
    let screen = Fixture.draw(cluster, state, width: 80, height: 24).grid.text
    let shown = [/(\d+)% of reads never/, /cache (\d+)% hit/].map {
      screen.firstMatch(of: $0).flatMap { Double($0.1) }
    }
    let dial = CacheDials.all(cluster)[1]
    let trial = try DialTrial(
      dial.values[try #require(dial.present(in: cluster.settings))], of: dial, on: cluster, Work())
    for percent in shown {
      #expect(abs(try #require(percent) - 100 * #require(trial.allFigures[0].value)) < 4)
    }
    #expect(screen.contains(/Why reads miss: \d+% cache down/), "\(screen)")
  }

  @Test func draws_becomeARange_orTheWorstOutcomeWithItsCount() {
    let times = [0.4, 1.26, 0.9].map { Figure.duration(seconds: $0) }
    #expect(Figure(draws: times, in: .duration).text == "0.4–1.3s")
    #expect(Figure(draws: [times[1]], in: .duration, isRough: true).text == "~1.3s")
    let words = [0, 2, 2].map { Figure($0 == 0 ? "unnoticed" : "dead", rank: $0) }
    #expect(Figure(draws: words, in: .outcome).text == "dead 2/3")
  }

  @Test func caption_claimsOnlyWhatTheFiguresShow() {
    let rows = ["load", "age", "other"].map { Dial.Row($0, .count) { _ in .unknown } }
    let trade = Trade(
      subject: "More", gains: [.init(rows[0], "helps")], costs: [.init(rows[1], "hurts")])
    let dial = Dial(
      title: "", trade: trade, values: ["less", "more"].map { Dial.Value(label: $0, actions: []) },
      experiments: [Experiment(rows: rows)])
    func caption(_ more: [Int]) -> String? {
      dial.captions([[50, 50, 50], more].map { $0.map { .count($0) } }).first
    }
    #expect(caption([10, 90, 50]) == "More helps, but hurts.")
    #expect(caption([10, 50, 90]) == "More helps.")
    #expect(caption([10, 51, 50]) == nil)
    #expect(caption([51, 49, 50]) == nil)
    #expect(caption([90, 10, 50]) == nil)
  }

  @Test func caption_dropsAClaimThatOneStepContradicts() {
    let rows = ["load", "age"].map { Dial.Row($0, .count) { _ in .unknown } }
    let trade = Trade(
      subject: "More", gains: [.init(rows[0], "helps")], costs: [.init(rows[1], "hurts")])
    let dial = Dial(
      title: "", trade: trade, values: ["1", "2", "3"].map { Dial.Value(label: $0, actions: []) },
      experiments: [Experiment(rows: rows)])
    func caption(middle load: Int) -> String? {
      dial.captions([[50, 10], [load, 30], [10, 50]].map { $0.map { .count($0) } }).first
    }
    #expect(caption(middle: 30) == "More helps, but hurts.")
    #expect(caption(middle: 90) == "More hurts.")
  }
}

extension Simulation {
  fileprivate mutating func run(for seconds: Double) { run(until: now + .seconds(seconds)) }
}

extension DialTrial {
  fileprivate var allFigures: [Figure] { figures.flatMap { $0 ?? [] } }
}

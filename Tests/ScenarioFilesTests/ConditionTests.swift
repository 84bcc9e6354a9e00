import ClusterSim
import Testing

@testable import ScenarioFiles

@Suite struct ConditionTests {
  @Test func hugeNumbers_areShown_withoutACrash() {
    #expect(MetricUnit.count.text(1e19) == "-")
    #expect(MetricUnit.count.text(12.7) == "12")
  }

  let names = ActionNames(
    nodes: ["n1", "n2", "n3"], hosts: ["n1", "n2", "n3", "c-east", "c-west"],
    locations: ["east", "west"])

  private func errorMessage(_ text: String) -> String {
    do throws(LineError) {
      return "read: \(try Condition.parse(text, names: names).text)"
    } catch {
      return "\(error.column): \(error.message)"
    }
  }

  /// A cluster with two nodes in the east and one in the west, which has no load by default.
  private func simulation(
    rate: Double = 0, _ change: (inout Settings) -> Void = { _ in }
  ) throws -> Simulation {
    var settings = Settings()
    settings.workload.rate = rate
    change(&settings)
    return try Simulation(
      ClusterConfiguration(
        name: "t", locations: [.init(name: "east"), .init(name: "west")],
        nodes: [
          .init(name: "n1", location: "east"), .init(name: "n2", location: "east"),
          .init(name: "n3", location: "west"),
        ], settings: settings))
  }

  private func holds(_ text: String, _ simulation: Simulation) throws -> Bool {
    try Condition.parse(text, names: names).status(in: simulation).holdsNow
  }

  @Test func clauses_groupAsWritten() throws {
    let condition = try Condition.parse(
      "availability(west) < 90% and stale_reads > 0 or p99(east, recent) <= 50ms for 3s")
    #expect(condition.alternatives.map(\.count) == [2, 1])
    #expect(condition.holdDuration == .seconds(3))
    #expect(
      condition.alternatives.joined().map(\.text) == [
        "availability(west) < 90.0%", "stale_reads > 0", "p99(east, recent) <= 50.0ms",
      ])
  }

  @Test func everyMetric_canBeNamedAndMeasured() throws {
    var simulation = try simulation(rate: 300)
    simulation.run(until: .zero + .seconds(3))
    // Shards, families and queries are only measured if there are any.
    var sharded = try self.simulation(rate: 300) {
      $0.storage.engine = .raft
      $0.storage.sharding = .function
      $0.workload.families = true
      $0.workload.queryShare = 0.5
    }
    sharded.run(until: .zero + .seconds(3))
    // This cluster has web servers and every tier, and more jobs than the queue's one consumer can
    // handle.
    var tiered = try self.simulation(rate: 300) {
      $0.path.servers = 2
      for (path, value) in [
        ("path.dns.ttl", "1s"), ("path.cdn.edges", "1"), ("path.queue.consumers", "1"),
        ("path.proxy.servers", "1"), ("path.web.sessions", "sticky"),
        ("path.services.count", "1"), ("path.realtime.mode", "websocket"),
        ("path.realtime.rate", "100"), ("path.bank.rate", "50"), ("path.feed.rate", "50"),
        ("path.tickets.rate", "50"), ("path.posts.rate", "50"),
        ("workload.greedy_rate", "50"),
      ] { try? $0.set(path, to: value) }
    }
    tiered.run(until: .zero + .seconds(3))
    // Orders are tried only without traffic.
    var quiet = try self.simulation(rate: 0)
    try quiet.inject(.write(key: "x", via: "n1"))
    for definition in MetricCatalog.all {
      let forms: [String] =
        switch definition.source {
        case .clients(_, let recent):
          ["", "(west)", "(west, phase)", "(phase)", "(step)"]
            + (recent == nil ? [] : ["(east, recent)"])
        case .location: ["(west)"]
        case .key: ["(cart)"]
        case .pair: ["(n1, n3)"]
        case .cluster, .servers: definition.unit == .count ? ["", "(step)"] : [""]
        case .since: ["", "(step)"]
        }
      for form in forms {
        let metric = try Metric.parse(definition.name + form, names: names)
        #expect(metric.text == definition.name + form)
        let values = [simulation, sharded, tiered, quiet].map { metric.value(in: $0) }
        #expect(values.contains { $0?.isFinite == true }, "\(metric.text) is not measured")
      }
    }
    #expect(Set(MetricCatalog.all.map(\.name)).count == MetricCatalog.all.count)
  }

  /// A server metric can cover one server or all servers of its kind.
  @Test func serverMetrics_coverOneServerOrAll() throws {
    var simulation = try simulation(rate: 300)
    simulation.run(until: .zero + .seconds(1))
    let start = simulation
    simulation.run(until: .zero + .seconds(3))
    func value(_ text: String) throws -> Double? {
      try Metric.parse(text, names: names).value(in: simulation, since: start)
    }
    let (east, west) = (try value("cache.hits(c-east)"), try value("cache.hits(c-west)"))
    let all = try value("cache.hits")
    #expect(east! > 0 && west! > 0 && east! + west! == all)
    #expect(try value("cache.hits(c-east, step)")! < east!)
    #expect(try value("nodes.up(n1)") == 1)
    #expect(try value("nodes.up") == 3)
    #expect(try value("cache.hits(n1)") == nil, "a node is no cache server")
    #expect(MetricCatalog.find("cache.hits")?.form == "cache.hits[(HOST[, step])]")
  }

  @Test func metrics_followTheState() throws {
    var simulation = try simulation()
    simulation.run(until: .zero + .seconds(1))
    #expect(
      try holds("time = 1s and nodes.up = 3 and faults = 0 and replicas_converged", simulation))
    #expect(try holds("reachable(n1, n3) and not reachable(n1, n3) = true", simulation) == false)
    #expect(try holds("settings.storage.r = 2 and settings.storage.quorum != sloppy", simulation))
    #expect(try holds("settings.storage.timeout > 399ms", simulation))
    // Nothing has ended, so there is no availability; no comparison holds.
    #expect(try !holds("availability(west) < 50% or availability(west) >= 50%", simulation))
    try simulation.inject(.partition(.halves))
    try simulation.inject(.kill(host: "n2"))
    try simulation.inject(.set(path: "storage.r", value: "1"))
    #expect(try holds("faults.active = 2 and nodes.up < 3 and settings.storage.r = 1", simulation))
    #expect(try holds("not reachable(n1, n3) and reachable(n1, n2)", simulation))
    #expect(try holds("reachable(n1, n3) = false", simulation))
    #expect(try holds("readable_keys(west) <= 100%", simulation))
  }

  @Test func status_reportsEveryClause() throws {
    let simulation = try simulation()
    let status = try Condition.parse("nodes.up = 3 and faults > 0").status(in: simulation)
    #expect(
      status.clauses == [
        .init(text: "nodes.up = 3", measured: "3", holds: true),
        .init(text: "faults > 0", measured: "0", holds: false),
      ])
    #expect(!status.holdsNow)
  }

  @Test func watch_requiresAnUnbrokenHold() throws {
    var simulation = try simulation()
    var watch = ConditionWatch(try Condition.parse("nodes.up = 3 for 2s"))
    var isMet = watch.update(simulation)
    #expect(!isMet)
    simulation.run(until: .zero + .milliseconds(1900))
    isMet = watch.update(simulation)
    #expect(!isMet)
    #expect(watch.holdProgress(at: simulation.now) == 0.95)
    try simulation.inject(.kill(host: "n1"))
    isMet = watch.update(simulation)
    #expect(!isMet, "the hold is broken")
    simulation.run(until: .zero + .seconds(4))
    try simulation.inject(.restart(host: "n1"))
    isMet = watch.update(simulation)
    #expect(!isMet)
    simulation.run(until: .zero + .seconds(6))
    isMet = watch.update(simulation)
    #expect(isMet)
  }

  @Test func invalidText_reportsColumnAndExpectation() {
    let cases: [(String, String)] = [
      ("", "1: expected a metric, such as availability(west)"),
      ("avalability < 1%", "1: unknown metric 'avalability'; did you mean 'availability'?"),
      ("availability", "13: 'availability' needs a comparison such as < 90%"),
      ("availability(wset) < 1%", "14: unknown location 'wset'; did you mean 'west'?"),
      ("availability(west, now) < 1%", "20: unknown window 'now'; known: run, phase, recent, step"),
      ("availability(west < 1%", "19: '<' is not ')'"),
      ("availability < 120%", "16: '120%' is not a percentage from 0% to 100%"),
      ("p99 < 50", "7: '50' is not a duration such as 50ms or 3s"),
      ("stale_reads > many", "15: 'many' is not a whole number, 0 or more"),
      ("stale_reads(west, recent) > 0", "1: write stale_reads[(LOCATION[, run|phase|step])]"),
      ("hints(west) = 0", "1: write hints[(step)]"),
      ("reachable(n1) = true", "1: write reachable(HOST, HOST)"),
      ("reachable(n1, n7)", "15: unknown host 'n7'; known: n1, n2, n3, c-east, c-west"),
      ("not hints = 0", "5: 'not' applies only to a Boolean metric"),
      (
        "hints = 0 und faults = 0",
        "11: 'und' can't follow a clause; expected 'and', 'or', 'for DURATION' or the end of the condition"
      ),
      ("hints = 0 and", "14: expected a metric, such as availability(west)"),
      ("hints = 0 for", "14: expected a duration after 'for', such as 3s"),
      ("hints = 0 for ever", "15: 'ever' is not a duration of up to 3600s, such as 3s"),
      ("hints = 0 for 3s and faults = 0", "18: 'for 3s' must be the last part of a condition"),
      ("settings.storage.rr = 1", "1: unknown setting 'storage.rr'; did you mean 'storage.r'?"),
      ("settings.storage.r = 99", "22: storage.r: '99' is not valid; expected 1 to 16"),
      (
        "settings.storage.quorum < strict",
        "27: storage.quorum can only be compared with = or !="
      ),
      (
        "replicas_converged < true",
        "22: 'true' is not valid here; compare 'replicas_converged' with = or !="
      ),
    ]
    for (text, expected) in cases { #expect(errorMessage(text) == expected) }
    let many = Array(repeating: "hints = 0", count: 17).joined(separator: " or ")
    #expect(errorMessage(many) == "209: more than 16 clauses")
  }

  @Test func randomText_neverCrashes() {
    let seed: UInt64 = 0xc0_4d17
    var stream = TestStream(seed: seed)
    let others = [
      "(", ")", ",", "<", ">=", "=", "!=", "!", "and", "or", "not", "for", "3s", "90%", "west",
      "n1", "phase", "0", "settings.storage.r", "é", "hints = 0",
    ]
    let words = MetricCatalog.all.map(\.name) + (0..<10).flatMap { _ in others }
    var read = 0
    for _ in 0..<5000 {
      let text = (0..<Int(stream.next() % 8)).map { _ in
        words[Int(stream.next() % UInt64(words.count))]
      }.joined(separator: stream.next() % 3 == 0 ? "" : " ")
      if (try? Condition.parse(text)) != nil { read += 1 }
    }
    #expect(read > 0, "seed \(seed): some random texts are conditions")
  }
}

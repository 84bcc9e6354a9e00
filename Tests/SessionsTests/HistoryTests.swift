import ClusterSim
import Products
import ScenarioFiles
import Studies
import TestSupport
import Testing

/// The figures of panels 1 and 6, and the rows of `x`, are counts of the run's exported history.
@Suite struct HistoryTests {
  private static func seconds(_ text: Substring) -> Double {
    let number = Double(text.prefix { $0.isNumber || $0 == "." })!
    return text.hasSuffix("ms") ? number / 1000 : number
  }

  /// Whether a printed duration is this one, but for its rounding and the histogram's error.
  private static func shows(_ text: Substring, _ latency: Double?) -> Bool {
    guard let latency else { return text == "-" }
    guard text != ">1s" else { return latency >= 1 }
    let step = (text.contains(".") ? 0.05 : 0.5) / (text.hasSuffix("ms") ? 1000 : 1)
    return text != "-" && abs(seconds(text) - latency) <= step + latency / 100
  }

  /// Returns the number of pairs that it has checked.
  private static func check(_ text: String, _ run: Simulation) throws -> Int {
    func history(_ actions: [TimedAction]) throws -> ExportedHistory {
      try ExportedHistory(run.configuration, actions, until: run.now)
    }
    let (with, limit) = (try history(run.actionLog), (run.now - Instant.zero).seconds - 1)
    let window = Diagnosis.window(run)
    for (name, quantile) in [("p99", 0.99), ("p50", 0.5)] {
      let shown = try #require(text.matches(of: /(p99|p50) (\S+)/).first { $0.1 == name }).2
      let period = Double(window.lowerBound) / 8..<Double(window.upperBound) / 8
      let latency = with.latency(quantile, in: period, pendingSince: limit)
      #expect(shows(shown, latency), "\(name) \(latency ?? -1)\n\(text)")
    }
    var pairs = 0
    for row in text.matches(of: /\n (\d\d):(\d\d)  .*first ([\d.]+s): (.*)/) {
      let start = 60 * Int(row.1)! + Int(row.2)!
      let period = Double(start)..<Double(start) + seconds(row.3)
      let next = run.actionLog.first { $0.at > .second(start) }?.at
      let ended = run.faults.first { $0.at == .second(start) }?.endedAt
      let ends = [next, ended].compactMap { $0.map { ($0 - Instant.zero).seconds } }
      #expect(period.upperBound == (ends + [limit]).min(), "\(row.0)\n\(text)")
      let without = try history(run.actionLog.filter { $0.at != .second(start) })
      for pair in row.4.matches(
        of:
          /(?:(reads|writes) )?(failed or waited|failed|waited|stale|over 100ms) ([\d.]+)% → ([\d.]+)%/
      ) {
        let noun = pair.2 == "stale" ? "reads" : pair.1 ?? "requests"
        for (shown, history) in [(pair.3, without), (pair.4, with)] {
          let percent = history.percent(pair.2, of: noun, in: period)
          #expect(abs(Double(shown)! - percent) <= 0.51, "\(pair.0): \(percent)\n\(text)")
        }
        pairs += 1
      }
      for pair in row.4.matches(of: /(p99|median) (\S+) → (\S+)/) {
        for (shown, history) in [(pair.2, without), (pair.3, with)] {
          let latency = history.latency(pair.1 == "p99" ? 0.99 : 0.5, in: period, pendingSince: -1)
          #expect(shows(shown, latency), "\(pair.0): \(latency ?? -1)\n\(text)")
        }
        pairs += 1
      }
    }
    return pairs
  }

  /// The actions overlap, some end by themselves, and a long timeout leaves a backlog.
  @Test(arguments: UInt64(0)..<Depth.seeds(quick: 6, thorough: 30))
  func costRowsAndPercentiles_areThoseOfTheHistory(seed: UInt64) throws {
    var random = RandomStream(seed: seed, purpose: 123)
    let engine = Settings.Engine.allCases[Int(seed) % Settings.Engine.allCases.count]
    let timeout = random.pick([1, 6])
    var screen = try ScriptedScreen(
      yaml: """
        seed: \(seed)
        cluster: {nodes: {east: 2, west: 1}}
        storage: {engine: \(engine.rawValue), shards: 1, timeout: \(timeout)s}
        client: {timeout: \(timeout + 1)s}
        cache: {enabled: false}
        workload: {rate: 60, read_share: 70%, keys: 20}
        """)
    var actions = [
      "':kill n2' Enter", "':burst x3 2s' Enter", "':delay n3 150ms' Enter", "U",
      "':slow n3 x10' Enter",
    ]
    let fault = random.pick(["gray n1", "partition data-center west"])
    var text = screen.text(after: "+2 ':\(fault)' Enter +4")
    var pairs = try Self.check(text, screen.simulation)
    for _ in 1...2 {
      let action = actions.remove(at: random.below(actions.count))
      text = screen.text(after: "\(action) +\(3 + random.below(5))")
      pairs += try Self.check(text, screen.simulation)
    }
    #expect(pairs > 0 && screen.simulation.actionLog.count >= 3, "\(text)")
  }

  /// The table keeps 64s, and the failover frees requests that began long before it.
  @Test func longFault_isSummedWhole() throws {
    var screen = try ScriptedScreen(product: "postgresql", nodes: "a=3", "workload.rate=20")
    let text = screen.text(after: "+2 ':kill n1' Enter +80")
    #expect(try Self.check(text, screen.simulation) > 0 && text.contains("first 79s"), "\(text)")
  }

  // MARK: Rows of x

  private static func cluster(_ product: String, nodes: String) throws -> ClusterConfiguration {
    var cluster = UserCluster()
    try cluster.apply(product: product)
    try cluster.apply(nodes: nodes)
    return try cluster.scenario().applying(overrides: ["workload.rate=60", "workload.keys=100"])
      .configuration
  }

  /// Checks what `x` says of a fault against a new run with that fault, and returns those words.
  private static func checkRow(of fault: String, in configuration: ClusterConfiguration) throws
    -> String
  {
    var origin = try Simulation(configuration)
    origin.run(until: .second(5))
    let action = try ActionGrammar.parse(fault)
    var study = RiskStudy(origin, actions: [action])
    while study.advance(events: .max) {}
    let cost = try #require(study.risks[0].cost)
    let parts = cost.effect.split(separator: "; ").map(String.init)
    let effect = parts[0].replacing(", in the first ", with: " for ").replacing(
      ", after a wait", with: "")
    // The run goes on until the requests of the observed period have timed out.
    let end = 5 + max(45, configuration.settings.settleLimit.seconds)
    let history = try ExportedHistory(
      configuration, [TimedAction(at: origin.now, action: action)],
      until: Instant.zero + .seconds(end) + configuration.settings.client.timeout)
    let note = Comment(rawValue: "\(fault): \(effect)")
    func harm(_ noun: String, _ period: Range<Double>) -> Double {
      history.percent("fail or wait", of: noun, in: period)
    }
    guard
      let row = effect.wholeMatch(
        of:
          /(.*?) (fail or wait|fail|wait|are stale|take over 100ms) (?:for|from (\S+)) ?(?:to )?(?:at least )?(on|[\d.]+m?s)(?:, then (.*))?/
      )
    else {
      #expect(harm("reads", 5..<end) < 1 && harm("writes", 5..<end) < 1, note)
      return cost.effect
    }
    let from = 5 + (row.3.flatMap { $0 == "then" ? nil : seconds($0) } ?? 0)
    let until = row.4 == "on" ? end : 5 + seconds(row.4)
    func check(_ shares: Substring, in period: Range<Double>) {
      let verb = shares.firstMatch(of: /fail or wait|fail|wait|are stale/)?.0 ?? row.2
      for share in shares.matches(of: /([\d.]+)%(?: of (\w+))?/) {
        let percent = history.percent(verb, of: share.2 ?? "requests", in: period)
        // The times are rounded, which matters the more the shorter the interval is.
        let slack = 2 + 50 / max(2, period.upperBound - period.lowerBound)
        #expect(abs(Double(share.1)! - percent) <= slack, "\(note): \(percent)")
      }
    }
    check(row.1, in: from..<until)
    // A history with siblings has no order of versions, by which to call a read stale.
    for stale in parts.dropFirst() where configuration.settings.storage.versions != .vector {
      let times = stale.matches(of: /[\d.]+m?s\b/).map { 5 + seconds($0.0) }
      let start = stale.contains(" from ") ? times[0] : 5
      check(stale.split(separator: ",")[0], in: start..<times.last!)
    }
    if let rest = row.5 {
      var start = until
      for clause in rest.split(separator: ", then ") {
        let times = clause.matches(of: /[\d.]+m?s\b/).map { 5 + seconds($0.0) }
        if clause.contains(" from ") { start = times[0] }
        let stop = clause.contains(/\b(until|to)\b/) ? times.last! : end
        check(clause, in: start..<stop)
        start = stop
      }
    } else if effect.contains("at least") {
      #expect(history.percent(row.2, of: "reads", in: until..<end + 1) > 1.5, note)
    } else if until + 2 < end {
      #expect(history.percent(row.2, of: "requests", in: until + 2..<end) < 1.5, note)
    }
    // Neither kind suffers much more than what the row names.
    let (reads, writes) = (harm("reads", 5..<end), harm("writes", 5..<end))
    if row.2 == "are stale" || row.2 == "take over 100ms" {
      #expect(harm("requests", 5..<end) < 1.5, note)
    } else if let first = row.1.firstMatch(of: /of (reads|writes)/) {
      #expect((first.1 == "reads") == (reads > writes), "\(note): \(reads), \(writes)")
    } else {
      #expect(abs(reads - writes) < 20, "\(note): \(reads), \(writes)")
    }
    return cost.effect
  }

  @Test func briefWaits_doNotHideLastingStaleReads() throws {
    let cluster = try Self.cluster("riak", nodes: "a=3,b=3")
    #expect(
      try Self.checkRow(of: "partition data-center b", in: cluster).contains(/wait.*; .* are stale/)
    )
  }

  /// Stale reads begin once the partition is detected, and their share then rises for a minute.
  @Test func risingStaleShare_isDatedFromItsStart() throws {
    let cluster = try Self.cluster("multi-primary", nodes: "a=2,b=2,c=1")
    let effect = try Self.checkRow(of: "partition data-center b", in: cluster)
    #expect(effect.contains(/are stale (for|from \d\.\ds to) at least/), "\(effect)")
  }

  /// Writes fail at once, and reads only as the cached values expire.
  @Test func harmThatRises_hasTwoPeriods() throws {
    let cluster = try Catalog.find("default", folder: nil)
      .applying(overrides: ["workload.rate=200", "workload.keys=100", "cache.ttl=10s"])
      .configuration
    let effect = try Self.checkRow(of: "partition data-center west", in: cluster)
    #expect(effect.contains(/fail for [\d.]+s, then \d+%/), "\(effect)")
  }

  /// The failover comes after 31s, and only the writes of the first 20s are counted.
  @Test func lossThatGoesOn_isALowerBound() throws {
    var origin = try Simulation(Self.cluster("redis", nodes: "a=2,b=1"))
    origin.run(until: .second(5))
    var study = RiskStudy(origin, actions: [.partition(.peers(node: "n1")), .kill(host: "n1")])
    while study.advance(events: .max) {}
    #expect(study.risks.map { $0.cost!.lostWritesText.hasSuffix("+") } == [true, false])
  }

  /// Consecutive seeds take the products in turn.
  @Test(arguments: UInt64(0)..<Depth.seeds(quick: 8, thorough: 45))
  func rowsOfX_areWhatTheFaultDoes(seed: UInt64) throws {
    var random = RandomStream(seed: seed, purpose: 124)
    var configuration = try Self.cluster(
      Product.all[Int(seed) % Product.all.count].id, nodes: random.pick(["a=2,b=1", "a=3,b=3"]))
    configuration.seed = seed
    var faults = [
      "kill n1", "gray n1", "gray n2", "partition peers n1", "outage a", "partition data-center b",
      "delay n1 200ms",
    ]
    for _ in 1...2 {
      _ = try Self.checkRow(of: faults.remove(at: random.below(faults.count)), in: configuration)
    }
  }

  /// The last master serves its shard until it notices that the other two are gone.
  @Test func outageThatBecomesTotal_hasBothShares() throws {
    let effect = try Self.checkRow(
      of: "outage a", in: Self.cluster("redis-cluster", nodes: "a=3,b=3"))
    #expect(effect.contains(/^[67]\d% fail for \d+s, then 100%$/), "\(effect)")
  }

  /// The isolated primary still serves reads, and writes are only a fifth of the requests.
  @Test func outageOfWrites_isNotHiddenByABlipOfReads() throws {
    let effect = try Self.checkRow(
      of: "partition peers n1", in: Self.cluster("mongodb", nodes: "a=4"))
    #expect(
      effect.contains(/^(9\d|100)% of writes .*wait.* (for|of writes until) 1\ds$/), "\(effect)")
  }

  /// The isolated primary's writes time out after 30s, which is later than the study ends.
  @Test func waitsThatOutlastTheStudy_areNoted() throws {
    let configuration = try Self.cluster("mongodb", nodes: "a=4")
    var origin = try Simulation(configuration)
    origin.run(until: .second(5))
    let action = try ActionGrammar.parse("partition peers n1")
    var study = RiskStudy(origin, actions: [action])
    while study.advance(events: .max) {}
    #expect(study.risks[0].cost?.openWaits?.hasSuffix("may time out") == true)
    #expect(try origin.fork(applying: [action], for: .seconds(60)).loss.failed > 0)
  }
}

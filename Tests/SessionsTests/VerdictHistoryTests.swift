import ClusterSim
import Products
import Studies
import TestSupport
import Testing

@testable import Dashboard
@testable import ScenarioFiles

/// One clause of a verdict, read as a user would. Only the forms that the manual lists can be read.
private struct Clause {
  struct Fact {
    let shares: [(percent: Double, noun: String)]
    let verb: Substring

    init(_ subject: Substring, _ verb: Substring) {
      shares = subject.matches(of: /([\d.]+)%(?: of (\w+))?/).map {
        (Double($0.1)!, String($0.2 ?? "requests"))
      }
      self.verb = verb
    }
  }

  /// `T` stands for a time.
  static let periods = [
    "for T", "from T to T", "briefly at T", "if sent in the first T", "from then on", "from T on",
    "for at least T", "from T to at least T",
  ]
  static let withoutShare = [
    "no errors", "no extra errors", "errors don't clearly rise", "N requests fail",
    "clients retry for T", "clients retry from then on", "consumers get nothing new",
    "the cluster is overloaded", "clients wait longer for T",
  ]

  let worst: Fact
  let period: String
  let from: Double
  /// Nil if the worst lasts.
  let until: Double?
  /// Nil if the clause has a single fact.
  let end: Fact?

  static func template(_ text: some StringProtocol) -> String {
    String(text).replacing(/[\d.]+m?s\b/, with: "T")
      .replacing(/^\d+ requests? fails?$/, with: "N requests fail")
  }

  init?(_ text: Substring) {
    let share = #"[\d.]+%(?: of (?:reads|writes|requests)(?: and [\d.]+% of (?:reads|writes))?)?"#
    let verb = "fail or wait|fail|wait|are stale|take over 100ms"
    let pattern = try! Regex(
      "(\(share)) (\(verb)) ([^,(]+?)(?: \\(fewer at other times\\))?"
        + "(?:, and (\(share)) (?:still )?(\(verb)) at the end)?"
        + #"(?:, after a wait|, then service is back)?(?: \(noisy\))?"#)
    // The share before an arrow is that of the run without the failure.
    guard let match = text.replacing(/[\d.]+% →\s/, with: "").wholeMatch(of: pattern) else {
      return nil
    }
    let parts = match.output.map(\.substring)
    period = Self.template(parts[3]!)
    guard Self.periods.contains(period) else { return nil }
    let times = parts[3]!.matches(of: /([\d.]+)(m?s)\b/).map {
      Double($0.1)! / ($0.2 == "s" ? 1 : 1000)
    }
    worst = Fact(parts[1]!, parts[2]!)
    from = period.hasPrefix("from T") ? times[0] : period == "briefly at T" ? times[0] - 0.5 : 0
    until = period.hasSuffix(" on") || period.contains("at least") ? nil : times.last
    end = parts[4].map { Fact($0, parts[5]!) }
  }
}

/// Both facts of a verdict are counts of the exported history of a new run with the same failure.
@Suite struct VerdictHistoryTests {
  private static func cluster(_ level: String, nodes: String, load: [String] = ["workload.rate=60"])
    throws -> ClusterConfiguration
  {
    var cluster = UserCluster()
    let words = level.split(separator: " ").map(String.init)
    try cluster.apply(product: words[0])
    try cluster.apply(nodes: nodes)
    for index in stride(from: 1, to: words.count, by: 2) {
      switch words[index] {
      case "--read": try cluster.apply(read: words[index + 1])
      case "--write": try cluster.apply(write: words[index + 1])
      case "--shards": try cluster.apply(shards: words[index + 1])
      case "--min-insync": try cluster.apply(minInSync: words[index + 1])
      default: try cluster.apply(minReplicas: words[index + 1])
      }
    }
    return try cluster.scenario().applying(overrides: load + ["workload.keys=100"]).configuration
  }

  /// Checks what `x` says of a failure at 5s, and returns those words.
  private static func checkRow(of failure: String, in configuration: ClusterConfiguration) throws
    -> String
  {
    var origin = try Simulation(configuration)
    origin.run(until: .second(5))
    let actions = try failure.split(separator: ",").map { try ActionGrammar.parse(String($0)) }
    var study = RiskStudy(origin, simultaneous: actions, for: RiskStudy.span)
    try study.measure(Work())
    let cost = try #require(study.risks[0].cost)
    let note = "\(configuration.nodes.count) nodes, \(failure): \(cost.effect)"
    let stop = 5 + Double(cost.seconds.count)
    // The run goes on until the requests of the trial have timed out, at each node that a driver asks.
    let patience = configuration.settings.client.timeout * (configuration.nodes.count + 1)
    let history = try ExportedHistory(
      configuration, actions.map { TimedAction(at: origin.now, action: $0) },
      until: Instant.zero + .seconds(stop + 1)
        + (configuration.settings.client.retries > 0
          ? configuration.settings.client.timeout : patience))
    func expectFew(_ verb: Substring, of nouns: [String], in period: Range<Double>, below: Double) {
      for noun in nouns {
        let percent = history.percent(verb, of: noun, in: period)
        #expect(percent < below, "\(note): \(percent)% of \(noun) \(verb) in \(period)")
      }
    }
    /// - Parameter isSample: Whether the fact is about a longer time, of which `period` is a part.
    func check(_ fact: Clause.Fact, in period: Range<Double>, isSample: Bool = false) {
      for (shown, noun) in fact.shares {
        let percent = history.percent(fact.verb, of: noun, in: period)
        let count = Double(max(1, history.requests(noun, in: period).count))
        let chance = 3 * (shown * (100 - shown) / count).squareRoot()
        // The times are rounded, which matters the more the shorter the period is.
        let rounding = 2 + 50 / max(2, period.upperBound - period.lowerBound)
        let slack = isSample ? max(fact.verb == "are stale" ? 10 : 5, chance) : rounding
        #expect(abs(shown - percent) <= slack, "\(note): \(percent)% of \(noun) in \(period)")
      }
      let named = fact.shares.map(\.noun)
      guard !named.contains("requests") else { return }
      expectFew(
        fact.verb, of: ["reads", "writes"].filter { !named.contains($0) }, in: period, below: 12)
    }
    let cells = FailureCells(study.risks[0])
    var isCellChecked = false
    /// Checks the share in the table, if it is about this fact. It counts all requests, or all reads.
    func checkCell(_ fact: Clause.Fact, in period: Range<Double>) {
      let word = ["are stale": "stale", "take over 100ms": "slow"][fact.verb] ?? String(fact.verb)
      guard let cell = cells.worst.text.wholeMatch(of: /\ *([\d.]+)% (.+)/), cell.2 == word else {
        return
      }
      let percent = history.percent(
        fact.verb, of: word == "stale" ? "reads" : "requests", in: period)
      let rounding = 2 + 50 / max(2, period.upperBound - period.lowerBound)
      #expect(abs(Double(cell.1)! - percent) <= rounding, "\(note): \(cell.0), not \(percent)%")
      isCellChecked = true
    }
    if let time = cells.recovery.text.wholeMatch(of: /in ([\d.]+)(m?s)/) {
      let back = 5 + Double(time.1)! / (time.2 == "s" ? 1 : 1000)
      expectFew("fail or wait", of: ["requests"], in: min(stop, back + 1)..<stop, below: 1)
    } else if cells.recovery.text.hasSuffix("until healed"), cost.symptom == nil {
      let left = ["fail or wait", "stale", "slow"].map {
        history.percent($0, of: "requests", in: stop - 5..<stop)
      }
      #expect(left.max()! > 0 || configuration.settings.storage.versions == .vector, "\(note)")
    }
    guard !Clause.withoutShare.contains(Clause.template(cost.effect)) else {
      if !cost.hidesNewWrites {
        expectFew("fail or wait", of: ["reads", "writes"], in: 5..<stop, below: 1)
      }
      return cost.effect
    }
    for (index, text) in cost.effect.split(separator: "; ").enumerated() {
      let clause = try #require(Clause(text), "\(note)")
      let isOutage = !["are stale", "take over 100ms"].contains(clause.worst.verb)
      if index == 0, !isOutage {
        expectFew("fail or wait", of: ["requests"], in: 5..<stop, below: 1.5)
      }
      // A history with siblings has no order of versions, by which to call a read stale.
      if clause.worst.verb == "are stale", configuration.settings.storage.versions == .vector {
        isCellChecked = isCellChecked || cells.worst.text.hasSuffix("stale")
        continue
      }
      check(clause.worst, in: 5 + clause.from..<(clause.until.map { 5 + $0 } ?? stop))
      if isOutage, !text.contains("fewer at other times") {
        let limit = max(3, clause.worst.shares[0].percent / 5)
        let after = clause.end == nil ? clause.until.map { 6.5 + $0..<11.5 + $0 } : nil
        for period in [5..<max(5, 3.5 + clause.from), after].compactMap({ $0 }) {
          expectFew("fail or wait", of: ["requests"], in: period, below: limit)
        }
      }
      let last = min(stop, max(stop - 5, 5.5 + (clause.until ?? 0)))..<stop
      if let end = clause.end, clause.until == nil {
        checkCell(end, in: last)
      } else {
        checkCell(clause.worst, in: 5 + clause.from..<(clause.until.map { 5 + $0 } ?? stop))
      }
      if let end = clause.end {
        check(end, in: last)
      } else if clause.until == nil {
        // Five seconds have so few requests that one of the many seeds would differ by chance.
        check(
          clause.worst, in: max(stop - 10, min(stop - 5, 6 + clause.from))..<stop, isSample: true)
      }
      if isOutage, clause.until != nil, clause.end == nil || clause.end?.verb == "take over 100ms" {
        expectFew("fail or wait", of: ["reads", "writes"], in: last, below: 1.5)
      }
    }
    #expect(isCellChecked, "\(note): \(cells.worst.text)")
    let lasts = cost.effect.contains(/\bon\b|at least|at the end/)
    #expect(lasts == cells.recovery.text.hasSuffix("until healed"), "\(note)")
    return cost.effect
  }

  @Test func manual_listsEveryForm_andNoOther() throws {
    let page = RecordedFile("Sources/Manual/own-cluster.md").text
    let table = try #require(page.firstMatch(of: /\| verdict \| meaning \|\n((?:\|.*\n)+)/)).1
    let examples = table.split(separator: "\n").flatMap {
      $0.split(separator: "|")[0].matches(of: /`(.*?)`/).flatMap { $0.1.split(separator: "; ") }
    }
    let forms = examples.map { Clause($0)?.period ?? Clause.template($0) }
    #expect(Set(forms) == Set(Clause.periods + Clause.withoutShare))
  }

  private static let levels = [
    "redis", "redis --min-replicas 1", "redis --min-replicas 2", "redis-cluster", "postgresql",
    "postgresql --write strict", "mongodb", "mongodb --write majority", "kafka",
    "kafka --min-insync 2", "kafka --min-insync 3 --shards 1", "mysql --write semi-sync", "etcd",
    "consul", "cockroachdb", "cassandra --write all", "cassandra --read quorum --write quorum",
    "scylladb", "riak", "couchdb",
  ]

  @Test(arguments: Depth.sample(1...40, quick: 7))
  func bothFacts_areInTheHistory(seed: Int) throws {
    var stream = RandomStream(seed: UInt64(seed), purpose: 1)
    let level = Self.levels[seed % Self.levels.count]
    let shapes = level == "redis-cluster" ? ["a=3,b=3"] : ["a=2,b=1", "a=1,b=1,c=1", "a=3,b=2"]
    var cluster = try Self.cluster(
      level, nodes: stream.pick(shapes), load: ["workload.rate=200", "workload.read_share=60%"])
    cluster.seed = UInt64(seed)
    let failure = stream.pick([
      "kill n1", "kill n1,kill n2", "outage a", "outage b", "partition peers n1",
      "partition isolate n1", "partition data-center a",
    ])
    _ = try Self.checkRow(of: failure, in: cluster)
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

  /// Half of the reads wait all along, while the share of the writes swings between 0% and 38%.
  @Test func bunchOfSlowWrites_isNoPeriod() throws {
    var cluster = UserCluster()
    try cluster.apply(product: "consul")
    try cluster.apply(nodes: "5")
    try cluster.apply(read: "consistent")
    let effect = try Self.checkRow(of: "delay n1 200ms", in: cluster.scenario().configuration)
    #expect(effect.contains("wait from then on"), "\(effect)")
  }

  /// Writes fail at once, and reads only as the cached values expire.
  @Test func harmThatRises_hasItsLaterShare() throws {
    let cluster = try Catalog.find("default", folder: nil)
      .applying(overrides: ["workload.rate=200", "workload.keys=100", "cache.ttl=10s"])
      .configuration
    let effect = try Self.checkRow(of: "partition data-center west", in: cluster)
    #expect(
      effect.contains(/^\d+% fail from [\d.]+s on \(fewer at other times\); .* stale/), "\(effect)")
  }

  /// The failover comes after 31s, and only the writes of the first 20s are counted.
  @Test func lossThatGoesOn_isALowerBound() throws {
    var origin = try Simulation(Self.cluster("redis", nodes: "a=2,b=1"))
    origin.run(until: .second(5))
    var study = RiskStudy(origin, actions: [.partition(.peers(node: "n1")), .kill(host: "n1")])
    try study.measure(Work())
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
  @Test func outageThatBecomesTotal_saysWhen() throws {
    let effect = try Self.checkRow(
      of: "outage a", in: Self.cluster("redis-cluster", nodes: "a=3,b=3"))
    #expect(effect.contains(/^100% fail from [12]\ds on \(fewer at other times\)/), "\(effect)")
  }

  /// Without stuck reports, MongoDB's failover is over before its requests time out.
  private static let quickFailover = ["workload.rate=60", "replication.report_timeout=0s"]

  /// The isolated primary still serves reads, and writes are only a fifth of the requests.
  @Test func outageOfWrites_isNotHiddenByABlipOfReads() throws {
    let effect = try Self.checkRow(
      of: "partition peers n1", in: Self.cluster("mongodb", nodes: "a=4", load: Self.quickFailover))
    #expect(
      effect.contains(/^(9\d|100)% of writes (wait for|wait if sent in the first) 1\ds$/),
      "\(effect)")
  }

  /// Writes that a node has passed on to the isolated primary time out after the study has ended.
  @Test func waitsThatOutlastTheStudy_areNoted() throws {
    let configuration = try Self.cluster(
      "mongodb", nodes: "a=4", load: Self.quickFailover + ["client.routing=round-robin"])
    var origin = try Simulation(configuration)
    origin.run(until: .second(5))
    let action = try ActionGrammar.parse("partition peers n1")
    var study = RiskStudy(origin, actions: [action])
    try study.measure(Work())
    #expect(study.risks[0].cost?.notes.last?.hasSuffix("may time out") == true)
    #expect(try origin.fork(applying: [action], for: .seconds(60)).loss.failed > 0)
  }
}

import Consistency
import FileFormats
import HistoryFiles
import Testing

@testable import ClusterSim
@testable import Reports
@testable import ScenarioFiles

/// An exported history shows what the database did for each operation, and matches the database's
/// own counters in every engine.
@Suite struct HistoryDetailTests {
  private static func run(
    _ engine: Settings.Engine, seed: UInt64, _ change: (inout Settings) -> Void = { _ in }
  ) throws -> ScenarioRun {
    var settings = Settings()
    settings.storage.engine = engine
    (settings.storage.n, settings.storage.r, settings.storage.w) = (3, 2, 2)
    settings.workload.keys = 40
    settings.workload.rate = 300
    settings.workload.readShare = 0.5
    settings.cache.enabled = false
    change(&settings)
    func at(_ seconds: Double, _ action: Action) -> TimedAction {
      TimedAction(at: .zero + .seconds(seconds), action: action)
    }
    let configuration = ClusterConfiguration(
      name: "courses", seed: seed, locations: [.init(name: "east"), .init(name: "west")],
      nodes: (0..<5).map {
        ClusterConfiguration.Node(name: "n\($0 + 1)", location: $0 < 3 ? "east" : "west")
      },
      settings: settings,
      actions: [
        at(2, .kill(host: "n2")), at(7, .restart(host: "n2")), at(9, .partition(.halves)),
        at(13, .heal(fault: nil)), at(14, .lossy(host: "n4", share: 0.3)),
        // No operation may be under way at the end.
        at(18, .set(path: "workload.rate", value: "0")),
      ])
    var run = try ScenarioRun(
      Scenario(
        name: "courses", about: "", configuration: configuration, duration: .seconds(21),
        objectives: [], lesson: nil))
    run.simulation.recordHistory(limit: 100_000)
    return run
  }

  private static func completions(_ records: [OperationRecord]) -> [OperationRecord] {
    records.filter { $0.kind != .invoke }
  }

  private static func plain(_ record: OperationRecord) -> OperationRecord {
    var record = record
    record.path = nil
    return record
  }

  /// The report's failure counts by reason.
  private static func failures(_ run: ScenarioRun) throws -> [String: Int] {
    guard case .object(let report) = try JSONValue(reading: RunReport.json(run, build: "test")),
      case .object(let clients)? = report.first(where: { $0.key == "clients" })?.value,
      case .object(let failures)? = clients.first(where: { $0.key == "failures" })?.value
    else { return [:] }
    return failures.reduce(into: [:]) { counts, field in
      if case .integer(let count) = field.value, count > 0 { counts[field.key] = count }
    }
  }

  /// Runs the checks that apply to every engine.
  private static func common(_ run: ScenarioRun, _ lines: [OperationRecord], _ name: String) throws
  {
    let total = run.simulation.metrics.total
    #expect(lines.count == total.ok + total.fail + total.info, "\(name)")
    #expect(lines.allSatisfy { $0.path != nil }, "\(name)")
    let reasons = lines.compactMap { $0.path?.reason }.reduce(into: [:]) {
      $0[$1, default: 0] += 1
    }
    #expect(reasons == (try failures(run)), "\(name)")
    #expect(reasons.count > 0 && reasons.values.reduce(0, +) == total.fail + total.info, "\(name)")
    #expect(lines.reduce(0) { $0 + $1.attempts - 1 } == total.retries, "\(name)")
    for line in lines where line.kind == .ok {
      #expect(line.path!.reason == nil && line.path!.coordinator != nil, "\(name)")
      #expect(line.path!.repliedAt! <= line.time!, "\(name)")
    }
  }

  private static func answers(_ course: OperationPath) -> Int {
    course.asked.count {
      $0.counts && $0.answer != nil && $0.answer != .refused
        && $0.answeredAt! <= course.repliedAt!
    }
  }

  @Test func leaderless_responsesHintsAndRepairs_matchTheCounters() throws {
    for (seed, quorum) in [(1, Settings.Quorum.strict), (2, .sloppy), (3, .strict), (4, .sloppy)] {
      var run = try Self.run(.leaderless, seed: UInt64(seed)) {
        $0.storage.quorum = quorum
        $0.storage.readRepair = true
        if seed > 2 { $0.client.retries = 2 }
      }
      run.finish()
      let lines = Self.completions(run.simulation.drainHistory())
      try Self.common(run, lines, "seed \(seed)")
      for line in lines where line.kind == .ok {
        let course = line.path!
        #expect(course.needed == 2 && Self.answers(course) >= 2 && course.asked.count <= 3)
      }
      let hints = lines.reduce(0) { $0 + $1.path!.hints }
      #expect(hints == run.simulation.hintsStored && hints > 100, "seed \(seed): \(hints)")
      #expect(lines.allSatisfy { $0.function == .write || $0.path!.hints == 0 })
      let repairs = lines.reduce(0) { $0 + $1.path!.repairs }
      #expect(repairs == run.simulation.readRepairs && repairs > 10, "seed \(seed): \(repairs)")
      #expect(
        lines.reduce(0) { $0 + $1.path!.asked.count { $0.isRepaired } } == repairs
          || seed > 2)
      #expect(run.simulation.unrecordedRepairs! == (0, 0), "seed \(seed)")
      let fallbacks = lines.count { $0.path!.asked.contains { $0.fallbackFor != nil } }
      #expect((fallbacks > 0) == (quorum == .sloppy), "seed \(seed): \(fallbacks)")
    }
  }

  @Test func groupEngines_recordContactedNodesAndReplicas() throws {
    let semiSync: (inout Settings) -> Void = { $0.replication.mode = .semiSync }
    let sync: (inout Settings) -> Void = { $0.replication.mode = .sync }
    let async: (inout Settings) -> Void = { $0.replication.mode = .async }
    let retries: (inout Settings) -> Void = { $0.client.retries = 2 }
    let cases: [(String, Settings.Engine, Int, (inout Settings) -> Void)] = [
      ("raft", .raft, 2, { _ in }), ("raft with retries", .raft, 2, retries),
      ("sync", .primaryReplica, 1, sync), ("async", .primaryReplica, 1, async),
      ("semi-sync", .primaryReplica, 1, semiSync), ("multi-primary", .multiPrimary, 1, { _ in }),
      ("multi-primary with retries", .multiPrimary, 1, retries),
    ]
    for (name, engine, minReplicas, change) in cases {
      var run = try Self.run(engine, seed: 5, change)
      run.finish()
      let lines = Self.completions(run.simulation.drainHistory())
      try Self.common(run, lines, name)
      var replicas = 0
      var writes = 0
      var unknown = 0
      for line in lines where line.kind == .ok {
        let course = line.path!
        #expect(course.needed == 1 && course.asked.count == 1 && Self.answers(course) == 1)
        #expect(course.hints == 0 && course.repairs == 0)
        guard line.function == .write else { continue }
        #expect(course.replicas.count > 0 && course.replicas.count <= 3, "\(name): \(course)")
        unknown += course.replicas.count < minReplicas ? 1 : 0
        #expect(course.replicas.allSatisfy { $0.time <= course.repliedAt! }, "\(name)")
        replicas += course.replicas.count
        writes += 1
      }
      // A leader that was deposed may learn from the next one that its entry is committed.
      #expect(unknown * 200 <= writes && writes > 1000, "\(name): \(unknown) of \(writes)")
      // The modes differ in how many replicas have a write when it is acknowledged.
      let mean = Double(replicas) / Double(writes)
      switch name {
      case "sync": #expect(mean > 2.3, "\(mean)")
      case "semi-sync": #expect(mean > 1.8, "\(mean)")
      case "async", "multi-primary", "multi-primary with retries":
        #expect(replicas == writes, "\(name)")
      default: #expect(mean > 1.99, "\(name): \(mean)")
      }
    }
  }

  /// A history that is streamed equals one taken all at once. Memory holds only the operations that
  /// began within the client and database timeouts.
  @Test func streamedHistory_equalsFullHistory_inBoundedMemory() throws {
    for engine: Settings.Engine in [.leaderless, .primaryReplica, .multiPrimary, .raft] {
      var whole = try Self.run(engine, seed: 1)
      whole.finish()
      var run = try Self.run(engine, seed: 1)
      var records: [OperationRecord] = []
      var maxRetained = 0
      while !run.isFinished {
        run.advance()
        records += run.simulation.drainSettledHistory()
        maxRetained = max(maxRetained, run.simulation.traces.ledger!.count)
      }
      records += run.simulation.drainHistory()
      let atOnce = whole.simulation.drainHistory()
      #expect(records.map(Self.plain) == atOnce.map(Self.plain), "\(engine)")
      // Responses that reach a coordinator only after the heal are counted, but not waited for.
      let different = zip(records, atOnce).count { $0 != $1 }
      #expect(different * 50 <= records.count, "\(engine): \(different) of \(records.count)")
      let untold = run.simulation.unrecordedRepairs!
      func sum(_ count: (OperationPath) -> Int) -> Int {
        records.reduce(0) { $0 + ($1.path.map(count) ?? 0) }
      }
      #expect(sum(\.hints) + untold.hints == run.simulation.hintsStored, "\(engine)")
      #expect(sum(\.repairs) + untold.repairs == run.simulation.readRepairs, "\(engine)")
      #expect((engine == .leaderless) == (untold.hints > 0), "\(engine)")
      // The bound is 300 req/s for 1 + .4 + .5 seconds, plus a second for requests in flight.
      #expect(maxRetained > 300 && maxRetained < 1200, "\(engine): \(maxRetained)")
      #expect(run.simulation.stateHash == whole.simulation.stateHash)
    }
  }

  /// With and without web servers, a read records which cache server it contacted and whether it
  /// hit. A dead cache server gives neither a hit nor a miss.
  @Test(arguments: [0, 2]) func reads_recordTheCacheAndHitOrMiss(webServers: Int) throws {
    var run = try Self.run(.leaderless, seed: 5) {
      $0.cache.enabled = true
      $0.path.servers = webServers
    }
    run.simulation.run(until: .zero + .seconds(3))
    var reads = run.simulation.drainHistory().filter { $0.kind == .ok && $0.function == .read }
    #expect(reads.count > 100)
    #expect(reads.allSatisfy { $0.path?.cache != nil && $0.path?.cacheHadIt != nil })
    #expect(reads.contains { $0.path?.cacheHadIt == true })
    try run.simulation.inject(.kill(host: "c-east"))
    // Run past the clients' timeout.
    run.simulation.run(until: .zero + .seconds(5))
    reads = run.simulation.drainHistory().filter {
      $0.kind != .invoke && $0.function == .read && $0.path?.cache == "c-east"
        && $0.path?.reason != nil
    }
    #expect(reads.contains { $0.path?.cacheHadIt == nil })
  }

  /// A read is stale when a write that began after its value was acknowledged was itself
  /// acknowledged before the read began. Clocks that disagree change nothing about that.
  @Test func staleReads_withSkewedClocks_matchTheDefinition() throws {
    var settings = Settings()
    settings.cache.enabled = false
    settings.workload.keys = 50
    settings.workload.readShare = 0.5
    var simulation = try Simulation(
      ClusterConfiguration(
        name: "skew", seed: 1, locations: [.init(name: "east")],
        nodes: (1...3).map { .init(name: "n\($0)", location: "east") }, settings: settings,
        actions: [
          .init(at: .zero + .seconds(1), action: .skew(host: "n2", offset: .seconds(0.5), drift: 0))
        ]))
    simulation.recordHistory(limit: 100_000)
    simulation.run(until: .zero + .seconds(4))
    struct Write {
      var begin: Int64
      var end: Int64
    }
    var open: [Int64: Int64] = [:]
    var writes: [String: [HistoryValue: Write]] = [:]
    var reads: [(key: String, value: HistoryValue?, begin: Int64)] = []
    for record in simulation.drainHistory() {
      if record.kind == .invoke {
        open[record.process] = record.time!
      } else if record.kind == .ok, let begin = open[record.process] {
        if record.function == .read {
          reads.append((record.key, record.value, begin))
        } else {
          writes[record.key, default: [:]][record.value!] = Write(begin: begin, end: record.time!)
        }
      }
    }
    let stale = reads.count { read in
      let all = writes[read.key] ?? [:]
      guard let value = read.value, let own = all[value] else { return false }
      return all.values.contains { $0.begin > own.end && $0.end < read.begin }
    }
    #expect(stale > 50)
    // There are also stale reads of writes that lost to a concurrent one.
    #expect(simulation.metrics.total.stale >= stale, "\(simulation.metrics.total.stale), \(stale)")
    #expect(simulation.metrics.total.stale < 2 * stale)
  }

  /// Recording does not change the run.
  @Test func recording_changesNothing() throws {
    for engine: Settings.Engine in [.leaderless, .primaryReplica, .multiPrimary, .raft] {
      var with = try Self.run(engine, seed: 11)
      with.finish()
      var without = try ScenarioRun(with.scenario)
      without.finish()
      #expect(with.simulation.stateHash == without.simulation.stateHash, "\(engine)")
    }
  }

  /// `check` gives the same verdict with and without the per-operation details.
  @Test func check_ignoresOperationDetails() throws {
    var run = try Self.run(.leaderless, seed: 3) { $0.client.retries = 2 }
    run.finish()
    let records = run.simulation.drainHistory()
    let plain = records.map(Self.plain)
    for format: HistoryReader.Format in [.jsonLines, .edn] {
      var verdicts: [Verdict] = []
      for lines in [records, plain] {
        var intake = HistoryIntake()
        try intake.feed(HistoryLines.text(lines, format).utf8)
        var checker = HistoryChecker(try intake.history().0)
        while checker.checkNextKey() {}
        verdicts.append(checker.verdict())
      }
      #expect(verdicts[0] == verdicts[1] && verdicts[0].operations > 4000)
    }
  }
}

import Testing

@testable import Consistency

/// The live verdict equals that of the finished history.
@Suite struct LiveCheckerTests {
  /// Feeds records as a store would while it runs.
  private func live(_ records: [OperationRecord]) -> LiveChecker {
    // Large enough for these small histories: violations that can't be shown are tested elsewhere.
    var limits = LiveLimits()
    limits.recent = 40
    var checker = LiveChecker(limits)
    var open: [Int64: Int32] = [:]
    for record in records {
      let key = UInt32(record.key.dropFirst())!
      // What a register holds at first is 0 here, and a written value v is v + 1.
      var value: UInt64 = 0
      if case .integer(let number) = record.value { value = UInt64(number + 1) }
      if record.kind == .invoke {
        open[record.process] = checker.invoke(
          process: record.process, key: key, writes: record.function == .write ? value : nil,
          at: record.time!)
        continue
      }
      let outcome: LiveChecker.Outcome =
        record.kind == .ok ? .ok : record.kind == .fail ? .fail : .info
      checker.complete(
        open.removeValue(forKey: record.process)!, key: key, outcome, value: value,
        version: record.version, at: record.time!)
    }
    return checker.concluded()
  }

  /// To repeat one seed, narrow the range.
  @Test func verdict_randomHistories_isThatOfTheWholeHistory() throws {
    var holding = 0
    var violated = 0
    var smallest = 0
    var failures: [String] = []
    for seed in 0..<3000 {
      var random = Seeded(seed)
      var make = RandomHistory()
      make.processes = 2 + random.below(5)
      make.operations = 4 + random.below(40)
      make.values = 0
      make.cas = false
      make.keys = 1 + random.below(3)
      make.info = random.below(40)
      make.lies = random.chance(50) ? 0 : random.below(20)
      make.versions = true
      let records = make.records(&random)
      var checker = HistoryChecker(try HistoryBuilder.history(records))
      while checker.checkNextKey() {}
      let whole = checker.verdict()
      let found = live(records)
      holding += whole.linearizable == .yes ? 1 : 0
      let sameKeys =
        found.violatedKeys.map { "k\($0)" } == whole.violations.map(\.key)
      let sameSessions = SessionGuarantee.allCases.allSatisfy { found.answer($0) == whole[$0] }
      if found.linearizable != whole.linearizable || !sameKeys || !sameSessions {
        failures.append("seed \(seed): \(found.linearizable), whole \(whole.linearizable)")
      }
      violated += found.violations.count
      smallest += found.violations.count { $0.isSmallest }
      if found.violations.contains(where: { $0.operations.isEmpty }) {
        failures.append("seed \(seed): a violation without operations")
      }
    }
    #expect(failures.isEmpty, "\(failures.prefix(5))")
    #expect(violated > 500 && smallest * 100 > violated * 95, "\(smallest) of \(violated)")
    #expect(holding > 800 && holding < 2500, "\(holding) of 3000 hold")
  }

  @Test func violation_isShownWithItsTimeAndOperations() throws {
    var checker = LiveChecker()
    func run(_ process: Int64, _ writes: UInt64?, _ value: UInt64, _ time: Int64) {
      let index = checker.invoke(
        process: process, key: 7, writes: writes, at: time, tag: UInt64(time))
      checker.complete(index, key: 7, .ok, value: value, version: nil, at: time + 5)
    }
    run(1, 1, 1, 10)
    run(2, 2, 2, 20)
    #expect(checker.linearizable == .yes && checker.keysChecked == 1)
    for time in 0..<60 { run(4, nil, 2, 100 + Int64(time) * 10) }
    run(3, nil, 1, 900)
    #expect(checker.linearizable == .no)
    #expect(checker.violatedSince == 905)
    #expect(checker.problem(ofKey: 7)?.since == 905)
    let violation = try #require(checker.violations.first)
    // write 1, write 2, and the read of 1, although many reads came between.
    #expect(violation.tags == [10, 20, 900])
    #expect(violation.operations.map(\.value) == [1, 2, 1])
  }

  /// A write that timed out and was read later is part of the violation, even after many reads.
  @Test func violation_namesTheWriteWithoutAnEnd() throws {
    var checker = LiveChecker()
    func run(
      _ writes: UInt64?, _ value: UInt64, _ time: Int64, _ outcome: LiveChecker.Outcome = .ok
    ) {
      let index = checker.invoke(process: time, key: 7, writes: writes, at: time, tag: UInt64(time))
      checker.complete(index, key: 7, outcome, value: value, version: nil, at: time + 5)
    }
    run(1, 1, 10)
    run(2, 2, 20, .info)
    for time in 0..<60 { run(nil, 2, 100 + Int64(time) * 10) }
    run(3, 3, 900)
    run(nil, 2, 950)
    let violation = try #require(checker.violations.first)
    #expect(violation.tags.first == 20 && violation.tags.suffix(2) == [900, 950])
  }

  @Test func evidence_omitsHarmlessReadsOfDiscardedWrites() throws {
    var limits = LiveLimits()
    limits.recent = 4
    var checker = LiveChecker(limits)
    var time: Int64 = 0
    func perform(_ value: UInt64, isWrite: Bool) {
      time += 2
      let index = checker.invoke(process: time, key: 0, writes: isWrite ? value : nil, at: time)
      checker.complete(index, key: 0, .ok, value: value, version: nil, at: time + 1)
    }
    for value: UInt64 in 1...10 {
      perform(value, isWrite: true)
      if value <= 3 { perform(value, isWrite: false) }
    }
    perform(9, isWrite: false)
    let violation = try #require(checker.concluded().violations.first)
    #expect(violation.operations.map(\.process) == [24, 26, 28])
  }

  @Test func unseenWrites_beyondTheBound_leaveItOpen() {
    var limits = LiveLimits()
    limits.unseenWrites = 2
    for forgotten in [false, true] {
      var checker = LiveChecker(limits)
      for process in 1...(forgotten ? 3 : 2) {
        let index = checker.invoke(
          process: Int64(process), key: 0, writes: UInt64(process), at: Int64(process))
        checker.complete(index, key: 0, .info, value: 0, version: nil, at: Int64(process) + 100)
      }
      let read = checker.invoke(process: 9, key: 0, writes: nil, at: 200)
      checker.complete(read, key: 0, .ok, value: 1, version: nil, at: 201)
      #expect(checker.linearizable == (forgotten ? .unknown : .yes))
    }
  }
}

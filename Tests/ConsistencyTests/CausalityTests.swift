import Testing

@testable import Consistency

/// The live checker and the whole-history checker agree on causality.
@Suite struct CausalityTests {
  /// Clients of a store with lagging replicas: a read finds one of the key's last values, most
  /// often the newest. Some operations fail or have an unknown end.
  private func records(_ random: inout Seeded, operations: Int) -> [OperationRecord] {
    var records: [OperationRecord] = []
    var written: [[Int64]] = [[], [], []]
    var pending: [Int64: OperationRecord] = [:]
    var idle: [Int64] = Array(0..<Int64(2 + random.below(4)))
    let clients = idle.count
    var next = Int64(clients)
    var value: Int64 = 0
    let lag = random.below(6)
    func add(_ record: OperationRecord, _ kind: OperationRecord.Kind) {
      var record = record
      record.kind = kind
      record.time = Int64(records.count)
      records.append(record)
    }
    while records.count < operations * 2 || !pending.isEmpty {
      if records.count < operations * 2, !idle.isEmpty, random.chance(60) {
        let process = idle.remove(at: random.below(idle.count))
        let key = random.below(written.count)
        var record = OperationRecord(
          process: process, kind: .invoke, function: random.chance(50) ? .read : .write,
          key: "k\(key)", value: nil, time: 0)
        if record.function == .write {
          value += 1
          record.value = .integer(value)
          record.hasValue = true
          written[key].append(value)
        }
        pending[process] = record
        add(record, .invoke)
        continue
      }
      let processes = pending.keys.sorted()
      if processes.isEmpty { continue }
      let process = processes[random.below(processes.count)]
      var record = pending.removeValue(forKey: process)!
      let end = random.below(20)
      if end == 0 {
        if random.chance(70) { add(record, .info) }
        idle.append(next)
        next += 1
        continue
      }
      idle.append(process)
      if end == 1 {
        add(record, .fail)
        continue
      }
      if record.function == .read {
        let values = written[Int(record.key.dropFirst())!]
        let index = values.count - 1 - random.below(lag + 1)
        if index >= 0 { record.value = .integer(values[index]) }
        record.hasValue = record.value != nil
      }
      add(record, .ok)
    }
    return records
  }

  private func live(
    _ records: [OperationRecord], _ limits: LiveLimits = LiveLimits()
  ) -> LiveChecker {
    var checker = LiveChecker(limits)
    var open: [Int64: Int32] = [:]
    for record in records {
      let key = UInt32(record.key.dropFirst())!
      var value: UInt64 = 0
      if case .integer(let number) = record.value { value = UInt64(number) }
      if record.kind == .invoke {
        open[record.process] = checker.invoke(
          process: record.process, key: key, writes: record.function == .write ? value : nil,
          at: record.time!)
        continue
      }
      checker.complete(
        open.removeValue(forKey: record.process)!, key: key,
        record.kind == .ok ? .ok : record.kind == .fail ? .fail : .info, value: value,
        version: nil, at: record.time!)
    }
    return checker.concluded()
  }

  private func whole(_ records: [OperationRecord], words: Int? = nil) throws -> Verdict {
    var options = CheckOptions()
    if let words { options.causalWords = words }
    var checker = HistoryChecker(try HistoryBuilder.history(records), options)
    while checker.checkNextKey() {}
    return checker.verdict()
  }

  /// To repeat one seed, narrow the range.
  @Test func laggingStore_liveAndOfflineCheckersAgree() throws {
    var counts: [String: Int] = [:]
    for seed in 0..<3000 {
      var random = Seeded(seed)
      let records = records(&random, operations: 4 + random.below(40))
      let found = live(records).verdict { "k\($0)" }
      let checked = try whole(records)
      #expect(found.causal == checked.causal, "seed \(seed)")
      #expect(found.causalUnknownReason == checked.causalUnknownReason, "seed \(seed)")
      #expect(found.causalViolation == checked.causalViolation, "seed \(seed)")
      if let violation = checked.causalViolation, violation.pattern.hasPrefix("read of") {
        #expect(violation.isChain, "seed \(seed)")
      }
      // By the definition, from the transitive closure of the order.
      if checked.linearizable != .yes {
        let isCausal = ClosedOrder(try HistoryBuilder.history(records)).holds
        #expect((checked.causal == .yes) == isCausal, "seed \(seed): whole \(checked.causal)")
      }
      let name = checked.causalViolation?.pattern ?? "\(checked.causal) \(checked.linearizable)"
      counts[name, default: 0] += 1
    }
    for name in [
      "thin air read", "read of the initial value after a write", "read of an overwritten value",
      "yes no", "yes yes",
    ] {
      #expect(counts[name, default: 0] > 20, "\(counts)")
    }
  }

  @Test func memoryLimit_isReachedAtTheSameEvent_andSaysWhy() throws {
    var unknown = 0
    for seed in 0..<200 {
      var random = Seeded(seed)
      let records = records(&random, operations: 60)
      for words in [200, 1000, 2000, 3000] {
        var limits = LiveLimits()
        limits.causalWords = words
        let found = live(records, limits).verdict { "k\($0)" }
        let checked = try whole(records, words: words)
        #expect(found.causal == checked.causal, "seed \(seed), \(words) words")
        #expect(
          found.causalUnknownReason == checked.causalUnknownReason, "seed \(seed), \(words) words")
        #expect((checked.causalUnknownReason == .tooLong) == (checked.causal == .unknown))
        unknown += checked.causal == .unknown ? 1 : 0
      }
    }
    #expect(unknown > 100, "\(unknown) of 800")
  }

  /// With very many writers each clock is long, so the check gives up and frees its memory.
  @Test(arguments: [(20, CausalOrder.Finding.holds), (21, .tooLong)])
  func moreWritersThanAllowed_endTheCheck(writers: Int, expected: CausalOrder.Finding) {
    var order = CausalOrder(wordLimit: .max, writerLimit: 20)
    for writer in 0...Int32(writers) {
      let session = order.beginSession()
      _ = order.beginWrite(session, key: 0, name: writer)
      if writer < writers { order.acknowledge(session) }
    }
    #expect(order.finding == expected)
  }

  @Test func failedWriteThatWasRead_isThinAir_whenItFails() throws {
    var checker = LiveChecker()
    let write = checker.invoke(process: 1, key: 0, writes: 1, at: 0)
    let read = checker.invoke(process: 2, key: 0, writes: nil, at: 1)
    checker.complete(read, key: 0, .ok, value: 1, version: nil, at: 2)
    #expect(checker.causal == .yes)
    checker.complete(write, key: 0, .fail, value: 0, version: nil, at: 3)
    #expect(checker.causal == .no)
  }
}

/// Causal consistency by its definition, for histories of reads and writes: the whole order as a
/// relation between all pairs.
private struct ClosedOrder {
  let holds: Bool

  init(_ history: History) {
    let nodes = history.operations.filter {
      $0.outcome == .ok || ($0.outcome == .open && $0.function == .write)
    }
    var before = [[Bool]](
      repeating: [Bool](repeating: false, count: nodes.count), count: nodes.count)
    var source: [Int?] = Array(repeating: nil, count: nodes.count)
    for (index, node) in nodes.enumerated() {
      for earlier in 0..<index where nodes[earlier].session == node.session {
        before[earlier][index] = true
      }
      guard node.function == .read, node.value != ValueTable.none else { continue }
      guard
        let writer = nodes.firstIndex(where: {
          $0.function == .write && $0.key == node.key && $0.value == node.value
        })
      else {
        holds = false
        return
      }
      source[index] = writer
      before[writer][index] = true
    }
    for middle in nodes.indices {
      for first in nodes.indices where before[first][middle] {
        for last in nodes.indices where before[middle][last] { before[first][last] = true }
      }
    }
    var isGood = !nodes.indices.contains { before[$0][$0] }
    for (read, node) in nodes.enumerated() where node.function == .read {
      for (write, other) in nodes.enumerated()
      where other.function == .write && other.key == node.key && before[write][read] {
        if let source = source[read] {
          if source != write, before[source][write] { isGood = false }
        } else {
          isGood = false
        }
      }
    }
    holds = isGood
  }
}

import Consistency

/// A buffered line of the history, with the trace of its operation.
struct HistoryLine: Sendable {
  var record: OperationRecord
  var trace: UInt64
}

extension Clients {
  mutating func historyRecords(_ lines: [HistoryLine], _ world: inout World) -> [OperationRecord] {
    guard world.traces.ledger != nil else { return lines.map(\.record) }
    return lines.map { line in
      guard line.record.kind != .invoke else { return line.record }
      let number = TraceRing.number(line.trace)
      var record = line.record
      record.path = world.traces.ledger!.entry(number).map { exportedTrace($0, &world) }
      world.traces.ledger!.close(number)
      return record
    }
  }

  private func exportedTrace(_ entry: TraceLedger.Entry, _ world: inout World) -> OperationPath {
    let trace = entry.trace
    func name(_ node: NodeID) -> String { world.hosts[node.index].name }
    var result = OperationPath()
    result.cache = trace.cache.map(name)
    result.cacheHadIt = trace.cacheHit
    result.coordinator = trace.coordinator.map(name)
    result.needed = Int(trace.needed)
    result.asked = trace.targets.map { asked in
      var stamp: Int64?
      let answer: OperationPath.Asked.Answer?
      switch asked.reply {
      case .none: answer = nil
      case .acknowledged: answer = .acknowledged
      case .refused: answer = .refused
      case .found(let version):
        answer = version < 0 ? .nothing : .found
        stamp = version < 0 ? nil : version
      }
      return OperationPath.Asked(
        node: name(asked.node),
        fallbackFor: asked.intendedReplica == asked.node ? nil : name(asked.intendedReplica),
        counts: asked.counts, answer: answer, answeredAt: answer == nil ? nil : asked.repliedAt,
        stamp: stamp, isRepaired: asked.repaired)
    }
    result.unlisted = max(0, Int(trace.targetCount) - OperationTrace.maxTargets)
    result.repliedAt = trace.repliedAt > 0 ? trace.repliedAt : nil
    result.replicas = entry.replicaAcks.map {
      OperationPath.ReplicaAcknowledgment(node: name($0.node), time: $0.at)
    }
    result.hints = Int(trace.hints)
    result.repairs = Int(trace.repairs)
    result.reason = trace.failure?.name
    return result
  }

  @inline(__always)
  mutating func record(
    _ operation: Operation, _ kind: OperationRecord.Kind, found: Versioned = .none,
    hasSiblings: Bool = false, clock: VectorClock? = nil, _ world: inout World
  ) {
    if recorder == nil { return }
    if !operation.isStatic {
      append(operation, kind, found, hasSiblings, clock, &world)
    } else if kind != .invoke {
      world.traces.ledger?.close(TraceRing.number(operation.trace))
    }
  }

  /// Returns a number by which the versions of one key can be sorted. Returns nil with vector
  /// clocks, because they have no total order. Also returns nil for a write that is still in the
  /// message queue.
  func historyVersion(_ found: Versioned, of operation: Operation, _ world: inout World) -> Int64? {
    switch world.settings.storage.versions {
    case .lastWriteWins where operation.kind == .write && found.version == .none: nil
    case .lastWriteWins:
      max(
        0,
        world.settings.storage.engine.type?.ordinal(of: found.version) ?? found.version.ordinal)
    case .vector: nil
    }
  }

  private mutating func append(
    _ operation: Operation, _ kind: OperationRecord.Kind, _ found: Versioned, _ hasSiblings: Bool,
    _ clock: VectorClock?, _ world: inout World
  ) {
    let value: UInt64? =
      switch operation.kind {
      case .write: operation.value
      case .read: kind == .ok && found.version > .initial ? found.value : nil
      }
    var record = OperationRecord(
      process: Int64(operation.process), kind: kind,
      function: operation.kind == .read ? .read : .write,
      key: world.keys.names[Int(operation.key)], value: value.map { HistoryValue($0) },
      time: world.now.nanoseconds,
      version: kind == .ok ? historyVersion(found, of: operation, &world) : nil)
    record.hasSiblings = hasSiblings
    record.isUnordered = kind == .ok && clock == nil && world.settings.storage.versions == .vector
    record.clock = clock.map { clock in
      VersionClock(
        clock.entries.map {
          .init(node: world.hosts[$0.node.index].name, number: Int64($0.counter), isSingle: false)
        }
          + clock.dots.map {
            .init(node: world.hosts[$0.node.index].name, number: Int64($0.counter), isSingle: true)
          })
    }
    if kind != .invoke {
      record.attempts = Int(operation.attempt) + 1
      record.steps = world.traces.steps(of: operation.trace).map { step in
        OperationRecord.Step(
          time: step.at, by: world.hosts[step.by.index].name,
          to: step.to.map { world.hosts[$0.index].name },
          what: step.kind.name)
      }
    }
    recorder!.append(HistoryLine(record: record, trace: operation.trace))
    // A history that has overflowed the recorder is incomplete and can't be used, so stop keeping
    // traces for it.
    if recorder!.dropped > 0 { world.traces.ledger = nil }
  }
}

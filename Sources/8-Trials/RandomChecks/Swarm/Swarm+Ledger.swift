import Consistency

@testable import ClusterSim

// Compares the ledger of lost writes with what a final read of every key would return. The check uses
// only the clients' history and the copies that are left, so it shares nothing with the ledger's
// detectors, and it applies whether or not the run was allowed to lose writes.
//
// A later write can hide a loss, so for most keys the check has only bounds. For a key that was written
// once, it is exact: the write is lost if it was acknowledged and can't be read.
extension Swarm {
  private struct Write {
    let value: HistoryValue
    let invoked: Int64
    var acknowledged: Int64?
  }

  /// Checks the ledger on a fork that heals without traffic, because a new write to a key hides that
  /// the one before it was lost. Whether the fork comes to rest is for the other checks to judge.
  mutating func checkLedgerWithoutNewWrites() {
    guard outcome.violations.isEmpty else { return }
    var fork = self
    fork.stopTraffic()
    fork.heal()
    fork.comeToRest()
    fork.outcome.checkedRest = fork.outcome.violations.isEmpty
    fork.excuse(fork.outcome.violations)
    fork.checkLedger(against: fork.simulation.drainHistory())
    adoptViolations(of: fork)
    outcome.confirmedLosses = fork.outcome.confirmedLosses
  }

  mutating func checkLedger(against history: [OperationRecord]) {
    let ledger = simulation.lostWrites
    guard simulation.historyRefused == 0, ledger.isExact else { return }
    let writes = Self.writes(in: history)
    let listed = Set(ledger.values.map(HistoryValue.init))
    // A write whose only copy is under way is not counted yet, and the run says so.
    let isFinal = outcome.checkedRest || simulation.areLostWritesSettled
    var (acknowledgedEntries, confirmed) = (0, 0)
    // A primary that lacks replicas may never apply what it has logged and acknowledged.
    let logged = copies(in: .logs)
    for (number, values) in finalValues.enumerated() {
      guard let own = writes[simulation.keyName(UInt32(number))] else { continue }
      let missing = isFinal ? countMissing(own, given: values.union(logged[number])) : 0
      let entries = own.filter { $0.acknowledged != nil && listed.contains($0.value) }
      expect(entries.count >= missing, "a lost write is not in the ledger")
      expect(
        !outcome.checkedRest || !entries.contains { values.contains($0.value) },
        "a write in the ledger is not lost")
      acknowledgedEntries += entries.count
      if own.count == 1, outcome.checkedRest { confirmed += missing }
    }
    expect(acknowledgedEntries == listed.count, "a write in the ledger was not acknowledged")
    expect(ledger.count == listed.count, "a write is in the ledger twice")
    outcome.confirmedLosses = max(outcome.confirmedLosses, confirmed)
  }

  /// For each key, the values that a read could return. In a cluster at rest, those are on the key's
  /// replicas. In another, any copy may yet win.
  private var finalValues: [Set<HistoryValue>] {
    guard outcome.checkedRest else { return copies(in: .all) }
    let world = simulation.world
    return (0..<UInt32(world.keys.count)).map { key in
      let replicas = simulation.groups.servers.replicaNodes(of: key, world)
      return Set(replicas.flatMap { values(in: world.hosts[$0.index].store.get(key)) })
    }
  }

  /// For each key, the values that it has in these places.
  private func copies(in places: CopyPlaces) -> [Set<HistoryValue>] {
    let keys = Array(0..<UInt32(simulation.world.keys.count))
    var found = keys.map { _ in Set<HistoryValue>() }
    simulation.state.visitCopies(in: places, of: keys) { key, entry in
      if Int(key) < found.count { found[Int(key)].formUnion(values(in: entry)) }
    }
    return found
  }

  private func values(in entry: Versioned) -> [HistoryValue] {
    simulation.world.values(in: entry).filter { $0 != 0 }.map(HistoryValue.init)
  }

  /// The number of a key's writes that are certainly lost: they were acknowledged, and began after each
  /// of the final values had been acknowledged.
  private func countMissing(_ writes: [Write], given values: Set<HistoryValue>) -> Int {
    let end =
      writes.filter { values.contains($0.value) }.map { $0.acknowledged ?? .max }.max() ?? -1
    let missing = writes.filter { $0.invoked > end && $0.acknowledged != nil }
    // Of overlapping writes, of siblings, and of those that one retry undoes, only one need count.
    // Writes that a queue acknowledged one after the other may overlap at the database.
    let endsWithRetry = values.contains {
      guard case .integer(let value) = $0 else { return false }
      return simulation.world.ledger.isRepeated(UInt64(value))
    }
    if simulation.settings.storage.versions == .vector || endsWithRetry
      || simulation.world.writeQueue != nil
    {
      return min(1, missing.count)
    }
    var (count, busyUntil) = (0, Int64.min)
    for write in missing {
      if write.invoked > busyUntil { count += 1 }
      busyUntil = max(busyUntil, write.acknowledged!)
    }
    return count
  }

  /// Each key's writes, in the order in which they began.
  private static func writes(in history: [OperationRecord]) -> [String: [Write]] {
    var (writes, indices) = ([String: [Write]](), [HistoryValue: Int]())
    for record in history where record.function == .write {
      guard let value = record.value, let time = record.time else { continue }
      if record.kind == .invoke {
        indices[value] = writes[record.key]?.count ?? 0
        writes[record.key, default: []].append(Write(value: value, invoked: time))
      } else if record.kind == .ok, let index = indices[value] {
        writes[record.key]![index].acknowledged = time
      }
    }
    return writes
  }
}

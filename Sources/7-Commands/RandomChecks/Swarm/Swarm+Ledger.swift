import Consistency

@testable import ClusterSim

// Compares the ledger of lost writes with what a final read of every key would return. The check uses
// only the clients' history and the copies that are left, so it shares nothing with the ledger's
// detectors, and it applies whether or not the run was allowed to lose writes.
extension Swarm {
  private struct Write {
    let value: HistoryValue
    let invoked: Int64
    var acknowledged: Int64?
  }

  mutating func checkLedger(against history: [OperationRecord]) {
    let ledger = simulation.lostWrites
    guard simulation.historyRefused == 0, ledger.isExact else { return }
    let writes = Self.writes(in: history)
    let listed = ledger.latest + ledger.stranded
    var gone = 0
    for (number, values) in finalValues.enumerated() {
      let key = simulation.keyName(UInt32(number))
      guard let own = writes[key] else { continue }
      let missing = countMissing(own, given: values)
      gone += missing
      expect(
        missing == 0 || listed.count < ledger.count || listed.contains { $0.key == key },
        "a lost write is not in the ledger")
      let isRead = listed.contains { $0.key == key && values.contains(HistoryValue($0.value)) }
      expect(!isRead || !outcome.checkedRest, "a write in the ledger is not lost")
    }
    expect(ledger.count >= gone, "the ledger counts too few lost writes")
    let acknowledged = writes.values.joined().count { $0.acknowledged != nil }
    expect(ledger.count <= acknowledged, "the ledger counts too many lost writes")
  }

  /// For each key, the values that a read could return. In a cluster at rest, those are on the key's
  /// replicas. In another, any copy may yet win.
  private var finalValues: [Set<HistoryValue>] {
    let world = simulation.world
    let keys = Array(0..<UInt32(world.keys.count))
    var values = keys.map { _ in Set<HistoryValue>() }
    func add(_ key: UInt32, _ entry: Versioned) {
      guard Int(key) < values.count else { return }
      values[Int(key)].formUnion(world.values(in: entry).filter { $0 != 0 }.map(HistoryValue.init))
    }
    guard outcome.checkedRest else {
      simulation.state.visitCopies(in: .all, of: keys, add)
      return values
    }
    for key in keys {
      for node in simulation.groups.servers.replicaNodes(of: key, world) {
        add(key, world.hosts[node.index].store.get(key))
      }
    }
    return values
  }

  /// The number of a key's writes that are certainly lost: they were acknowledged, and began after each
  /// of the final values had been acknowledged.
  private func countMissing(_ writes: [Write], given values: Set<HistoryValue>) -> Int {
    let end =
      writes.filter { values.contains($0.value) }.map { $0.acknowledged ?? .max }.max() ?? -1
    let missing = writes.filter { $0.invoked > end && $0.acknowledged != nil }
    // Of overlapping writes, of siblings, and of those that one retry undoes, only one need count.
    if simulation.settings.storage.versions == .vector || simulation.hasRepeatedWrites {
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

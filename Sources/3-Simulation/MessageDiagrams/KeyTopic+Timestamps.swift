import Formatting

@testable import ClusterSim

// Adds the timestamps of writes to a diagram in which they decide the winner, and clocks differ.

extension KeyTopic {
  func addTimestamps(to rows: inout [MessageRow], in simulation: Simulation) {
    let storage = simulation.settings.storage
    guard !hasTraffic, storage.versions == .lastWriteWins,
      storage.engine == .leaderless || storage.engine == .multiPrimary,
      simulation.faults.contains(where: \.action.isSkew)
    else { return }
    var (byOperation, byValue) = ([UInt64: String](), [String: String]())
    for (value, operation) in writes.sorted(by: { $0.key < $1.key }) {
      guard let trace = simulation.traces.trace(operation), trace.version != -1 else { continue }
      let stamp = " t=" + NumberFormat.fixed(Double(trace.version) / 1e9, 3)
      (byOperation[operation], byValue[text(value, simulation)]) = (stamp, stamp)
    }
    for index in rows.indices {
      rows[index].states = rows[index].states.map { state in
        HostLabel(
          state.host, state.text + (byValue[state.text] ?? ""), short: state.short, state.tone)
      }
      let row = rows[index]
      guard row.operations.count == 1, let stamp = byOperation[row.operations[0]],
        row.outcome == .ok || row.value != nil && row.states.isEmpty,
        row.sender.map(simulation.storageNodes.contains) == true
      else { continue }
      rows[index].label += stamp
      rows[index].shortLabel = row.shortLabel ?? row.label
      rows[index].explanation += " t is the write's timestamp, in seconds."
    }
  }
}

extension Action {
  fileprivate var isSkew: Bool { verb == "skew" }
}

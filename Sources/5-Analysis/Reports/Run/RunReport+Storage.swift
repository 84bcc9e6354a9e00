import ClusterSim
import FileFormats

extension RunReport {
  /// The metrics of read repair, hinted handoff and anti-entropy.
  static func repair(_ simulation: Simulation) -> JSONValue {
    let trees = simulation.antiEntropyMetrics
    return .object([
      ("read_repairs", .integer(simulation.readRepairs)),
      ("reads_written_back", .integer(simulation.readsWrittenBack)),
      ("hints_stored", .integer(simulation.hintsStored)),
      ("hints_delivered", .integer(simulation.hintsDelivered)),
      ("hints_dropped", .integer(simulation.hintsDropped)),
      ("hints_lost", .integer(simulation.hintsLost)),
      (
        "anti_entropy",
        .object([
          ("exchanges", .integer(trees.exchanges)),
          ("equal", .integer(trees.equal)),
          ("abandoned", .integer(trees.abandoned)),
          ("hashes_compared", .integer(trees.comparisons)),
          ("ranges_different", .integer(trees.ranges)),
          ("keys_compared", .integer(trees.keysCompared)),
          ("keys_sent", .integer(trees.keysSent)),
          ("bytes", .integer(trees.bytes)),
        ])
      ),
    ])
  }

  /// The number of acknowledged writes that are lost, by cause, with details of the
  /// most recent losses.
  static func lostWrites(_ simulation: Simulation) -> JSONValue {
    let lost = simulation.lostWrites
    return .object([
      ("count", .integer(lost.count)),
      ("exact", .bool(lost.isExact)),
      ("settled", .bool(simulation.areLostWritesSettled)),
      ("destroyed", .integer(lost.destroyed)),
      ("stranded", .integer(lost.stranded.count)),
      ("by", .object(LostWrite.Cause.allCases.map { ($0.name, .integer(lost.count($0))) })),
      ("unsynced_copies", .integer(simulation.unsyncedWritesLost)),
      ("newest", .array(lost.newest.map { lostWrite($0, simulation) })),
    ])
  }

  /// Builds the JSON report on version vectors. Returns `null` if the cluster uses last-write-wins.
  static func siblings(_ simulation: Simulation) -> JSONValue {
    guard simulation.settings.storage.versions == .vector else { return .null }
    let metrics = simulation.siblingMetrics
    return .object([
      ("keys_now", .integer(simulation.keysWithSiblings())),
      ("most", .integer(metrics.maxSiblings)),
      ("reads", .integer(metrics.readsWithSiblings)),
      ("merges", .integer(metrics.merges)),
      ("truncations", .integer(metrics.truncations)),
    ])
  }

  private static func lostWrite(_ write: LostWrite, _ simulation: Simulation) -> JSONValue {
    .object([
      ("value", .unsigned(write.value)),
      ("key", .string(write.key)),
      ("coordinator", name(write.coordinator, simulation)),
      ("acknowledged", .number(write.acknowledged.seconds)),
      ("lost_at", .number(write.at.seconds)),
      ("cause", .string(write.cause.name)),
      ("lost_to", write.winner.map { .unsigned($0) } ?? .null),
      ("lost_to_coordinator", name(write.winnerCoordinator, simulation)),
    ])
  }
}

// Measures the latency that the consistency settings add when there is no network partition. This
// is the "else, latency or consistency" (ELC) part of PACELC (Abadi, 2012).
extension RunReport {
  /// Returns each location's latency cost of consistency before the first fault (the "else" half of
  /// PACELC). Returns null if the metrics for that period have been discarded.
  static func pacelc(_ simulation: Simulation) -> JSONValue {
    guard let before = simulation.metrics.phases.first, before.label == "before" else {
      return .null
    }
    return .array(
      simulation.locationNames.indices.map { index in
        .object([
          ("location", .string(simulation.locationNames[index])),
          ("phase", .string(before.label)),
          ("cost_ms", cost(before.costs[index])),
        ])
      })
  }

  /// Returns the database's read and write latencies as JSON. Each latency is measured both to the
  /// first replica's response and to the request's completion. `waited_mean` is the mean difference
  /// between the two measurements.
  static func cost(_ cost: ConsistencyCost) -> JSONValue {
    .object([("read", latencies(cost.reads)), ("write", latencies(cost.writes))])
  }

  private static func latencies(_ latencies: ConsistencyCost.Latencies) -> JSONValue {
    .object([
      ("operations", .integer(latencies.total.count)),
      ("p50", .number(latencies.total.milliseconds(0.5))),
      ("p99", .number(latencies.total.milliseconds(0.99))),
      ("first_copy_p50", .number(latencies.first.milliseconds(0.5))),
      ("first_copy_p99", .number(latencies.first.milliseconds(0.99))),
      ("waited_mean", .number(latencies.waited.map { $0 / 1e6 })),
    ])
  }
}

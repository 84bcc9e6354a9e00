import ClusterSim
import FileFormats
import Formatting

extension RunReport {
  /// The text report's sections on shards, key families and scatter-gather queries.
  static func shardingText(_ simulation: Simulation) -> [String] {
    var lines: [String] = []
    if simulation.shards.count > 1 {
      var table = TextTable(["", "group", "keys", "served", "holds"])
      for shard in simulation.shards {
        table.append([
          "shard \(shard.number)", "\(shard.group.number)", "\(shard.keys)", "\(shard.served)",
          shard.content,
        ])
      }
      lines += ["", "Shards"] + table.lines
      for move in simulation.shardMoves {
        let waited = move.writesWaited.map { ", writes waited \($0.rough)" } ?? ""
        lines.append(
          "  shard \(move.shard) from group \(move.from.number) to \(move.to.number) at \(move.beganAt): "
            + "\(move.state.text), \(counted(move.keys, "key"))\(waited)")
      }
    }
    if simulation.settings.workload.families {
      lines += ["", "Families"]
      for family in KeyFamily.allCases {
        let metrics = simulation.familyMetrics(of: family)!
        lines.append(
          "  \(family): \(metrics.operations) operations, "
            + "\(MetricUnit.share.text(metrics.availability)) succeeded")
      }
    }
    let queries = simulation.queryMetrics
    if queries.begun > 0 {
      lines += [
        "", "Queries",
        "  \(queries.ok) of \(queries.ok + queries.failed) succeeded completely, "
          + "p50 \(latency(queries.latency, 0.5)), p99 \(latency(queries.latency, 0.99)); "
          + "subqueries p50 \(latency(queries.partLatency, 0.5)), "
          + "p99 \(latency(queries.partLatency, 0.99))",
      ]
    }
    return lines
  }

  static func shards(_ simulation: Simulation) -> JSONValue? {
    guard let epoch = simulation.directoryEpoch else { return nil }
    let shards = simulation.shards.map { shard -> JSONValue in
      .object([
        ("shard", .integer(shard.number)), ("group", .integer(shard.group.number)),
        ("content", .string(shard.content)), ("keys", .integer(shard.keys)),
        ("bytes", .integer(shard.bytes)), ("served", .integer(shard.served)),
        ("per_second", .number(shard.rate)),
      ])
    }
    return .object([
      ("by", .string(simulation.settings.storage.sharding.rawValue)),
      ("epoch", .integer(epoch)),
      ("hottest_share", .number(simulation.hottestShard)), ("by_shard", .array(shards)),
      ("moves", .array(simulation.shardMoves.map(move))),
      ("stale_routes", .integer(simulation.routing.stale)),
      ("directory_asked", .integer(simulation.routing.asked)),
      ("directory_told", .integer(simulation.routing.told)),
    ])
  }

  private static func move(_ move: ShardMoveView) -> JSONValue {
    .object([
      ("shard", .integer(move.shard)), ("from", .integer(move.from.number)),
      ("to", .integer(move.to.number)),
      ("state", .string(move.state.rawValue)), ("at", .number(move.beganAt.seconds)),
      ("keys", .integer(move.keys)), ("bytes", .integer(move.bytes)),
      ("keys_late", .integer(move.keysCopiedWhileFrozen)),
      ("duration_ms", .number(move.endedAt.map { ($0 - move.beganAt).milliseconds })),
      ("writes_waited_ms", .number(move.writesWaited?.milliseconds)),
      ("refused", .integer(move.refused)),
    ])
  }

  static func families(_ simulation: Simulation) -> JSONValue? {
    guard simulation.settings.workload.families else { return nil }
    return .object(
      KeyFamily.allCases.map { family in
        let metrics = simulation.familyMetrics(of: family)!
        let counts = JSONValue.object([
          ("operations", .integer(metrics.operations)), ("ok", .integer(metrics.ok)),
          ("availability", .number(metrics.availability)),
          ("availability_in_phase", .number(metrics.phaseAvailability)),
        ])
        return ("\(family)", counts)
      })
  }

  static func queries(_ simulation: Simulation) -> JSONValue? {
    let metrics = simulation.queryMetrics
    return metrics.begun == 0 ? nil : .object(QueryMetrics.definitions.json(metrics))
  }
}

import ClusterSim
import FileFormats

extension RunReport {
  /// The report's `replication` field, which is present only with the `primary-replica` engine.
  static func replication(_ simulation: Simulation) -> JSONValue? {
    guard let metrics = simulation.replicationMetrics else { return nil }
    return .object([
      ("groups", .integer(metrics.groups)), ("led", .integer(metrics.led)),
      ("split", .integer(metrics.split)), ("promotions", .integer(metrics.promotions)),
      ("called_off", .integer(metrics.abortedPromotions)),
      ("forwarded", .integer(metrics.forwarded)),
      ("entries_shipped", .integer(metrics.entriesShipped)),
      ("acknowledgements", .integer(metrics.acknowledgements)),
      ("copies_sent", .integer(metrics.snapshotsSent)),
      ("fallbacks", .integer(metrics.fallbacks)),
      ("fallen_back", .integer(metrics.fallenBack)),
      ("unserved_writes", .integer(metrics.unserved)),
      ("writes_not_followed", .integer(metrics.auditDropped)),
      ("worst_lag_entries", .integer(metrics.worstLagEntries)),
      ("worst_lag_ms", .number(metrics.worstLag.milliseconds)),
      ("copied_keys", .integer(simulation.copiedKeys)),
      ("copied_bytes", .integer(simulation.copiedBytes)),
      ("arrivals", .array(simulation.arrivals.map { arrival($0, simulation) })),
      ("failovers", .array(simulation.failovers.map { failover($0, simulation) })),
      ("members", members(simulation)),
    ])
  }

  /// The report's field for the `multi-primary` engine. Nil with other engines.
  static func multiPrimary(_ simulation: Simulation) -> JSONValue? {
    guard let metrics = simulation.multiPrimaryMetrics else { return nil }
    return .object([
      ("groups", .integer(metrics.groups)), ("primaries", .integer(metrics.primaries)),
      ("serving", .integer(metrics.serving)), ("forwarded", .integer(metrics.forwarded)),
      ("entries_shipped", .integer(metrics.entriesShipped)),
      ("copies_sent", .integer(metrics.snapshotsSent)),
      ("conflicts", .integer(metrics.conflicts)),
      ("open_writes", .integer(metrics.open)),
      ("writes_not_followed", .integer(metrics.untracked)),
      ("divergent_keys", .integer(metrics.divergentKeys)),
      ("copied_keys", .integer(simulation.copiedKeys)),
      ("copied_bytes", .integer(simulation.copiedBytes)),
      ("arrivals", .array(simulation.arrivals.map { arrival($0, simulation) })),
      ("members", members(simulation)),
    ])
  }

  /// Returns the timing of a failover, measured from the fault. `detection_s` is the time until a
  /// replica first asks for a promotion. `promotion_s` is the time until the new primary accepts
  /// requests. `redirect_s` is the time until all nodes reachable from the new primary send their
  /// requests to it.
  private static func failover(_ failover: Failover, _ simulation: Simulation) -> JSONValue {
    func seconds(_ span: SimDuration?) -> JSONValue { .number(span?.seconds) }
    return .object([
      ("group", .integer(failover.group.number)),
      ("from", .string(simulation.host(failover.from).name)),
      ("to", .string(simulation.host(failover.to).name)),
      ("timeline", .integer(failover.timeline)),
      ("failed_at", .number(failover.failedAt?.seconds)),
      ("promoted_at", .number(failover.promotedAt.seconds)),
      ("detection_s", seconds(failover.detection)),
      ("promotion_s", seconds(failover.promotion)),
      ("redirect_s", seconds(failover.redirect)),
      ("missing_acknowledged_writes", .integer(failover.missing)),
    ])
  }

  /// Reports how long a server took to join a running group. `copied_s` is the time until it had
  /// received the snapshot. `counts_s` is the time until it had caught up and become a full member.
  private static func arrival(_ arrival: ReplicaArrival, _ simulation: Simulation) -> JSONValue {
    func after(_ moment: Instant?) -> JSONValue {
      .number(moment.map { ($0 - arrival.began).seconds })
    }
    return .object([
      ("group", .integer(arrival.group.number)),
      ("node", .string(simulation.host(arrival.host).name)),
      ("at", .number(arrival.began.seconds)), ("copied_s", after(arrival.copiedAt)),
      ("counts_s", after(arrival.countsAt)), ("keys", .integer(arrival.keys)),
      ("bytes", .integer(arrival.bytes)),
      ("worst_lag_entries", .integer(arrival.maxLagEntries)),
      ("worst_lag_ms", .number(arrival.maxLag.milliseconds)),
    ])
  }

  private static func members(_ simulation: Simulation) -> JSONValue {
    .array(simulation.replicaGroups.map { .array($0.map { member($0, simulation) }) })
  }

  private static func member(_ server: ReplicaServerView, _ simulation: Simulation) -> JSONValue {
    .object([
      ("node", .string(simulation.host(server.host).name)), ("runs", .bool(server.isRunning)),
      ("role", .string(server.role.rawValue)), ("serves", .bool(server.isServing)),
      ("timeline", .integer(server.timeline)), ("last", .unsigned(server.last)),
      ("applied", .unsigned(server.applied)), ("lag_entries", .integer(server.lagEntries)),
      ("lag_ms", .number(server.lag?.milliseconds)),
      ("divergent", .bool(server.isDivergent)), ("blank", .bool(server.isBlank)),
      ("counts", .bool(server.counts)),
    ])
  }

  /// Returns the `raft` section of the JSON report. The result is nil for other engines.
  static func raft(_ simulation: Simulation) -> JSONValue? {
    guard let metrics = simulation.raftMetrics else { return nil }
    return .object([
      ("groups", .integer(metrics.groups)), ("led", .integer(metrics.led)),
      ("elections", .integer(metrics.elections)),
      ("forwarded", .integer(metrics.forwarded)),
      ("snapshots_sent", .integer(metrics.snapshotsSent)),
      ("transfers", .integer(metrics.transfers)),
      ("member_changes", .integer(metrics.memberChanges)),
      ("by_group", .array(simulation.raftGroups.map { raftGroup($0, simulation) })),
    ])
  }

  private static func raftGroup(_ group: RaftGroupView, _ simulation: Simulation) -> JSONValue {
    func name(_ node: NodeID?) -> JSONValue { Self.name(node, simulation) }
    return .object([
      ("group", .integer(group.number)), ("leader", name(group.leader)),
      ("term", .integer(group.term)), ("commit", .integer(Int(group.commit))),
      (
        "servers",
        .array(
          group.servers.map { server in
            .object([
              ("name", name(server.host)), ("state", .string(server.state.rawValue)),
              ("term", .integer(server.term)), ("vote", name(server.vote)),
              ("leader", name(server.leader)), ("last", .integer(Int(server.last))),
              ("commit", .integer(Int(server.commit))),
              ("lag", server.lag.map { .integer(Int($0)) } ?? .null),
            ])
          })
      ),
    ])
  }
}

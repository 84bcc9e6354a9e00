extension Simulation {
  /// The cluster-wide metrics. The report lists them under `counters` and `gauges`.
  public static let metricDefinitions = lossesAndRepairs + traffic + logs + gauges

  private static let lossesAndRepairs: [MetricDefinition<Simulation>] = [
    .count(
      "lost_writes", key: "lost_acknowledged_writes", metric: "lost_acknowledged_writes",
      "acknowledged writes that were destroyed, replaced by another write, or are stranded on a deposed primary",
      \.lostWrites.count),
    .count(
      "lost_writes.destroyed", "lost writes that no other write replaced", \.lostWrites.destroyed),
    .count(
      "lost_items", "acknowledged items of appends that no copy of their key holds", \.items.lost),
    .count(
      "overwritten_writes",
      "keys that lost an acknowledged write to a concurrent write when a partition healed",
      \.overwrittenWrites),
    .count(
      "writes_lost_to_clocks",
      "acknowledged writes discarded in favor of an older write because of clock skew",
      \.writesLostToClocks),
    .count(
      "writes_lost_with_caches",
      "acknowledged writes lost because a write-back cache died before flushing them",
      \.writesLostWithCaches),
    .count("client_retries", "requests that clients retried after a failure") {
      $0.metrics.total.retries
    },
    .count(
      "client_retries_refused",
      "retries skipped because the retry budget (client.retry_budget) was used up"
    ) {
      $0.metrics.total.retriesRefused
    },
    .count("read_repairs", "stale replicas updated by read repair", \.readRepairs),
    .count("hints_stored", "hints kept for a replica that missed a write", \.hintsStored),
    .count("hints_delivered", "hints delivered to their replica", \.hintsDelivered),
    .count(
      "hints_dropped",
      "hints dropped because of expiry, storage.hint_limit, or removal of the target node",
      \.hintsDropped),
    .count("hints_lost", "hints lost to a disk wipe, or to a crash before a sync", \.hintsLost),
    .count(
      "reads_written_back",
      "reads that wrote their result back to a quorum of replicas before returning",
      \.readsWrittenBack),
    .count(
      "unsynced_writes", key: "unsynced_copies", metric: "unsynced_copies",
      "replica writes lost because a node was killed before they were synced",
      \.unsyncedWritesLost),
  ]

  private static let traffic: [MetricDefinition<Simulation>] = [
    .count(
      "false_suspicions", "times a host was suspected although it was reachable and hadn't crashed",
      \.falseSuspicions),
    .count("retransmissions", "TCP segments retransmitted", \.retransmissions),
    .count("duplicates", "duplicate datagrams delivered", \.duplicates),
    .count(
      "anti_entropy_exchanges", "Merkle tree comparisons started", \.antiEntropyMetrics.exchanges),
    .count(
      "anti_entropy_comparisons", "Merkle tree hashes that anti-entropy compared",
      \.antiEntropyMetrics.comparisons),
    .count(
      "anti_entropy_ranges", "hash ranges that anti-entropy found to differ",
      \.antiEntropyMetrics.ranges),
    .count(
      "anti_entropy_keys", "values that anti-entropy sent to update a stale replica",
      \.antiEntropyMetrics.keysSent),
    .count(
      "anti_entropy_bytes", "bytes sent to compare Merkle trees and repair differences",
      \.antiEntropyMetrics.bytes),
    .count(
      "keys_moved", key: "moved_keys", metric: "moved_keys",
      "replicas of keys moved because nodes joined or left", \.keysMoved),
    .count("moved_bytes", "bytes moved because nodes joined or left", \.bytesMoved),
    .count("events", "simulation events processed", \.eventsProcessed),
    .count("messages.sent", metric: "messages{state=sent}", "messages sent", \.messageCounts.sent),
    .count(
      "messages.delivered", metric: "messages{state=delivered}", "messages delivered",
      \.messageCounts.delivered),
    .count(
      "messages.lost", metric: "messages{state=lost}", "messages lost",
      \.messageCounts.lost),
    .count("faults", "faults injected so far") { $0.faults.last?.number ?? 0 },
  ]

  /// The metrics of the storage engines that replicate a log, including their shard metrics.
  private static let logs: [MetricDefinition<Simulation>] = [
    .count("lost_writes.failover", "writes lost because a promoted replica did not have them") {
      $0.lostWrites.count(.failover)
    },
    .count(
      "lost_writes.split_brain", "lost writes that a deposed primary had acknowledged"
    ) { $0.lostWrites.count(.splitBrain) },
    .count("lost_writes.conflict", "writes replaced by a write that did not know them") {
      $0.lostWrites.count(.conflict)
    },
    .count(
      "lost_writes.concurrent",
      "the conflicts that no partition caused, which the screen calls overwritten instead of lost",
      \.lostWrites.concurrent),
    .count("promotions", "replicas promoted to primary (primary-replica engine)") {
      $0.replicationMetrics?.promotions ?? 0
    },
    .gauge("split_groups", "replica groups in split brain, where several primaries accept writes") {
      $0.replicationMetrics?.split ?? 0
    },
    .init("replica_lag", .milliseconds, "replication lag of the replica that is furthest behind") {
      ($0.replicationMetrics?.worstLag ?? $0.replicaLag).map { Double($0.nanoseconds) / 1e6 }
    },
    .count("elections", "Raft elections that produced a leader") { $0.raftMetrics?.elections ?? 0 },
    .gauge("term", "highest Raft term on any server") {
      $0.raftGroups.flatMap(\.servers).map(\.term).max() ?? 0
    },
    .gauge("groups.led", "Raft groups with a running leader") { $0.raftMetrics?.led ?? 0 },
    .gauge("shards", "number of shards", \.shards.count),
    .init(
      "shards.hottest", .share, "share of all requests that go to the busiest shard", \.hottestShard
    ),
    .count("shards.moved", "completed shard moves") {
      $0.shardMoves.count { $0.state == .moved }
    },
    .gauge("shards.moving", "shard moves in progress") { $0.shardMoves.count { !$0.isOver } },
    .count(
      "routes.stale", "requests sent to the wrong replica group because of a stale shard directory",
      \.routing.stale),
  ]

  private static let gauges: [MetricDefinition<Simulation>] = [
    .gauge("messages_in_flight", "messages in flight", \.messageCounts.inFlight),
    .gauge("hints", "hints waiting for delivery", \.hintsWaiting),
    .init(
      "replicas_converged", .yesOrNo,
      "whether all replicas of every key are equal, ignoring writes that began in the last second"
    ) { $0.replicasConverged ? 1 : 0 },
    .gauge("divergent_keys", "keys with divergent replicas") { $0.divergentKeys() },
    .gauge("faults.active", "faults that are still active") { $0.faults.count(where: \.isActive) },
    .init("ring.largest", .share, "largest share of the ring that one node owns") {
      $0.storageViews.map(\.ringShare).max()
    },
  ]
}

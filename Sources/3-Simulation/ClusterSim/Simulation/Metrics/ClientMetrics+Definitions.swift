extension ClientMetrics {
  /// The client metrics, in the order in which reports list them. Don't rename their keys, because
  /// other programs read them.
  public static let definitions = outcomes + latencies + consistency + failures + requests

  private static let outcomes: [MetricDefinition<ClientMetrics>] = [
    .count("operations", metric: "", "finished operations", \.operations),
    .count(
      "succeeded", key: "ok", metric: "operations{outcome=ok}", "operations that succeeded", \.ok),
    .count(
      "failed", key: "fail", metric: "operations{outcome=fail}",
      "operations that failed and had no effect", \.fail),
    .count(
      "unknown", key: "info", metric: "operations{outcome=info}",
      "writes whose outcome is unknown", \.info),
    .init("availability", .share, "share of finished requests that succeeded", \.availability),
    .init("read_availability", .share, "share of finished reads that succeeded") {
      $0.outcomes[.read].availability
    },
    .init("write_availability", .share, "share of finished writes that succeeded") {
      $0.outcomes[.write].availability
    },
    .gauge("stalled", "requests that have now been unanswered for at least 1s", \.stalled),
  ]

  public static let latencies: [MetricDefinition<ClientMetrics>] =
    MetricDefinition.latencies("reads.", key: "latency_ms.read", "latency of reads", \.readLatency)
    + MetricDefinition.latencies(
      "writes.", key: "latency_ms.write", "latency of writes", \.writeLatency)
    + MetricDefinition.latencies("", key: "latency_ms", "latency", \.latency)

  private static let consistency: [MetricDefinition<ClientMetrics>] =
    [
      .count(
        "stale_reads", metric: "",
        "reads that returned a value that was overwritten before the read began",
        \.stale),
      .count(
        "old_reads",
        "reads that returned a value that was overwritten more than 100ms before the read began",
        \.staleBeyondGrace),
      .count(
        "stale_reads.cache", key: "stale_reads_by.cache", metric: "stale_reads{source=cache}",
        "stale reads caused by a stale cache entry or an unflushed write-back cache",
        \.staleFromCache),
      .count(
        "stale_reads.queue", key: "stale_reads_by.queue", metric: "stale_reads{source=queue}",
        "stale reads caused by a write still waiting in the message queue", \.staleFromQueue),
      .count(
        "stale_reads.quorum", key: "stale_reads_by.quorum", metric: "stale_reads{source=quorum}",
        "stale reads caused by a stale database replica", \.staleFromQuorum),
    ]
    + MetricDefinition.latencies(
      "staleness.", ["p50", "p99", "max"], key: "staleness_ms",
      "staleness of stale reads (time since the value was overwritten)", \.staleness)
    + [
      .count(
        "conflicts",
        "acknowledged writes that a concurrent write overwrote; a leaderless cluster counts only those that were already overwritten when acknowledged",
        \.conflicts)
    ]

  private static let failures: [MetricDefinition<ClientMetrics>] = FailureReason.allCases.map {
    reason in
    .count(
      "failures.\(reason.name)", key: "failures.\(reason.name)",
      metric: "operation_failures{reason=\(reason.name)}", "operations that failed for this reason"
    ) { $0.failures(reason) }
  }

  private static let requests: [MetricDefinition<ClientMetrics>] = [
    .count("begun", "operations that clients started", \.begun),
    .count("attempts", "requests that clients sent, including retries", \.attempts),
    .count("retries", "requests that clients retried after a failure", \.retries),
    .count(
      "retries_refused",
      "retries skipped because the retry budget (client.retry_budget) was used up", \.retriesRefused
    ),
    .init("stale_share", .share, "share of successful reads that were stale", \.staleShare),
    .init(
      "hit_ratio", .share, "share of cache lookups that were hits", \.hitRatio),
    .init("old_share", .share, "share of successful reads that were stale by more than 100ms") {
      $0.readLatency.isEmpty ? nil : Double($0.staleBeyondGrace) / Double($0.readLatency.count)
    },
    .init("load_factor", .count, "mean number of requests per operation, including retries") {
      $0.begun == 0 ? nil : Double($0.attempts) / Double($0.begun)
    },
  ]
}

extension QueryMetrics {
  public static let definitions: [MetricDefinition<QueryMetrics>] =
    [
      .count("queries.begun", key: "begun", "queries that clients started", \.begun),
      .count("queries", key: "ok", "queries that succeeded", \.ok),
      .count("queries.failed", key: "failed", "queries in which a subquery failed", \.failed),
      .init(
        "queries.availability", .share, key: "availability",
        "share of finished queries that succeeded", \.availability),
      .count(
        "subqueries", key: "parts", metric: "parts", "subqueries issued by finished queries",
        \.parts),
      .count(
        "subqueries.succeeded", key: "parts_ok", metric: "parts_answered",
        "subqueries that succeeded", \.partsOk),
    ]
    + MetricDefinition.latencies("queries.", key: "latency_ms", "latency of queries", \.latency)
    + MetricDefinition.latencies(
      "subqueries.", key: "part_latency_ms", "latency of subqueries", \.partLatency)
    + [
      .init(
        "queries.hops", .count, key: "hops", "mean number of network messages per successful query"
      ) {
        $0.ok == 0 ? nil : Double($0.hops) / Double($0.ok)
      },
      .init(
        "queries.groups", .count, key: "groups", "replica groups contacted per successful query"
      ) {
        $0.ok == 0 ? nil : Double($0.groups) / Double($0.ok)
      },
    ]
}

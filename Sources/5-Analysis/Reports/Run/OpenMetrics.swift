import ClusterSim

/// The state of a run in the text format of OpenMetrics 1.0 (github.com/OpenObservability), which
/// Prometheus and similar tools read.
public enum OpenMetrics {
  /// Returns all metrics in the OpenMetrics text format, ending with `# EOF` and a line feed.
  public static func text(_ simulation: Simulation) -> String {
    var text = MetricText()
    let configuration = simulation.configuration
    text.family("run", .info, "the scenario that was run")
    text.sample(
      "_info", [("scenario", configuration.name), ("seed", "\(configuration.seed)")], 1)
    text.family("virtual_time_seconds", .gauge, "simulated time since the start of the run")
    text.sample("", [], simulation.now.seconds)
    text.add(Simulation.metricDefinitions, [([], simulation)])
    clients(simulation, &text)
    for kind in ServerKind.all {
      text.add(
        kind.definitions, prefix: kind.metric + "_",
        kind.hosts(simulation).map {
          ([(kind.label, simulation.host($0).name)], Servers(simulation, [$0]))
        })
    }
    if simulation.hasWebTier { webTimes(simulation, &text) }
    if simulation.queryMetrics.begun > 0 {
      text.add(QueryMetrics.definitions, [([], simulation.queryMetrics)])
    }
    for tier in TierCatalog.all {
      guard let flow = tier.flow(simulation) else { continue }
      text.add(Flow.definitions, prefix: tier.name + "_", [([], flow)])
      text.add(tier.definitions, prefix: tier.name + "_", [([], simulation)])
    }
    return text.finished
  }

  private static func clients(_ simulation: Simulation, _ text: inout MetricText) {
    let groups = zip(simulation.locationNames, simulation.metrics.locations).map { name, group in
      (labels: [("location", name)], owner: group)
    }
    text.add(ClientMetrics.definitions, groups)
    text.family(
      "operation_latency_seconds", .summary,
      "client-side latency of successful operations")
    for (location, group) in groups {
      text.summary(location + [("operation", "read")], group.readLatency)
      text.summary(location + [("operation", "write")], group.writeLatency)
    }
    text.family(
      "staleness_seconds", .summary, "how long the value of a stale read had been out of date")
    for (location, group) in groups { text.summary(location, group.staleness) }
  }

  private static func webTimes(_ simulation: Simulation, _ text: inout MetricText) {
    let servers = simulation.webServers.indices.map { index in
      (simulation.host(simulation.webServers[index]).name, simulation.webServer(index))
    }
    text.family(
      "web_response_seconds", .summary,
      "time from a request's arrival at a web server to its response")
    for (name, server) in servers { text.summary([("server", name)], server.responses) }
    text.family("web_wait_seconds", .summary, "queueing time at a web server")
    for (name, server) in servers { text.summary([("server", name)], server.waits) }
  }
}

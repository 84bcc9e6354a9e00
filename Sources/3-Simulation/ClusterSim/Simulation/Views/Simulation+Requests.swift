// Finds particular requests among the latest traces.
extension Simulation {
  /// The slowest of the successful requests since `start` that went through `host`, or that wrote a
  /// key of which it is a replica.
  public func slowestRequest(through host: NodeID, since start: Instant) -> OperationTrace? {
    let (world, servers) = (world, groups.servers)
    func isThroughHost(_ trace: OperationTrace) -> Bool {
      [trace.server, trace.coordinator, trace.cache].contains(host)
        || trace.targets.contains { $0.node == host }
        || world.traces.steps(of: trace).contains { $0.by == host || $0.to == host }
        || !trace.isRead && servers.replicaNodes(of: trace.key, world).contains(host)
    }
    var slowest: OperationTrace?
    world.traces.visit(since: start.nanoseconds) { trace in
      guard trace.outcome == .ok, Int(trace.key) < world.keys.count,
        trace.latency! > slowest?.latency ?? .zero, isThroughHost(trace)
      else { return }
      slowest = trace
    }
    return slowest
  }
}

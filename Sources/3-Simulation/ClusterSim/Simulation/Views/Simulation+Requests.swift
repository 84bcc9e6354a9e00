// Finds particular requests among the latest traces.
extension Simulation {
  /// Counts the requests that began in `period`, for all keys with the same replicas as `key`. Cache
  /// hits are left out. Nil if the traces no longer reach back that far.
  public func service(ofKey key: String, location: Int, in period: Range<Instant>) -> Outcomes? {
    guard let number = world.keys.number(of: key) else { return nil }
    let (world, servers) = (world, groups.servers)
    // A group is named by its number, because several can have the same hosts.
    func shard(of key: UInt32) -> [Int] {
      world.hasGroups
        ? [world.shardGroup(of: key)] : servers.replicaNodes(of: key, world).map(\.index).sorted()
    }
    let (own, limit) = (shard(of: number), Outcomes.stallAfter.nanoseconds)
    var isInShard: [UInt32: Bool] = [:]
    var service = Outcomes()
    let isWhole = world.traces.visit(since: period.lowerBound.nanoseconds) { trace in
      guard trace.invoked < period.upperBound.nanoseconds, trace.location == location,
        !trace.isCacheHit, Int(trace.key) < world.keys.count
      else { return }
      if isInShard[trace.key] == nil { isInShard[trace.key] = shard(of: trace.key) == own }
      guard isInShard[trace.key]! else { return }
      if trace.failure != nil {
        service.failed += 1
        if !trace.isRead { service.failedWrites += 1 }
      } else if trace.outcome == .pending, world.now.nanoseconds - trace.invoked >= limit {
        service.stalled += 1
        if !trace.isRead { service.stalledWrites += 1 }
      } else if trace.outcome == .ok {
        service.fresh += 1
        if trace.isRead { service.reads += 1 }
        if trace.latency! >= Outcomes.stallAfter { service.late += 1 }
      }
    }
    return isWhole ? service : nil
  }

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

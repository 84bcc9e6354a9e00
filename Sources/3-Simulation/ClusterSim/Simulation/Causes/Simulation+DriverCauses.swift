// Determines why a directly routed request did not get to a node that could serve it.
extension Simulation.State {
  /// Returns nil if the request reached a leader, which is then to be asked why.
  mutating func driverCause(of operation: Operation, _ reason: FailureReason) -> Cause? {
    let (inquiry, server) = (Inquiry(operation), NodeID(operation.server))
    let client = world.clients[Int(operation.location)].host
    let obstacle = reason == .noAnswer ? obstacle(from: client, to: server, inquiry) : nil
    switch reason {
    case .noCoordinator, .disconnected, .notLeader: break
    case .noAnswer where !operation.stage.isSent || obstacle?.isBlocking == true: break
    default: return nil
    }
    let group = world.shardGroup(of: operation.key)
    let leaderships = groups.servers.leaderships.filter { $0.group == group }
    if let current = leaderships.last, current.host != server, current.servedUntil == nil,
      current.from.nanoseconds <= operation.invoked, world.reachable(client, current.host),
      world.hosts[current.host.index].state == .up, !world.followersForward,
      leaderships.contains(where: { $0.host == server })
    {
      let since = (current.from - Self.aftermath).nanoseconds
      let fault = faults(since: since).first { $0.hides(server, from: current.host) }
      return Cause(.formerLeader, host: server, fault: fault?.timeline.number)
    }
    guard obstacle?.kind != .unresponsive || !operation.stage.isSent else { return nil }
    // To a coordinator, a server that doesn't lead says that it has too few replicas.
    let refusal = reason == .notLeader ? .notEnoughReplicas : reason
    return databaseCause(inquiry, at: client, target: server, reason: refusal) ?? Cause(.noLeader)
  }

  /// Finds the partition after which the request's connection was still waiting to send again.
  mutating func backoffCause(of operation: Operation) -> Cause? {
    let (client, server) = (world.clients[Int(operation.location)].host, NodeID(operation.server))
    for (from, to) in [(client, server), (server, client)] {
      guard let wait = world.retransmissions.lastBackoff(from: from, to: to),
        wait.upperBound > operation.invoked
      else { continue }
      let fault = faults(since: wait.lowerBound).first {
        $0.obstacle(from: client, to: server) == .unreachable
      }
      return Cause(.packetLoss, host: server, fault: fault?.timeline.number)
    }
    return nil
  }
}

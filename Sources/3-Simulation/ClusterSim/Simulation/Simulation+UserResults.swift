import Formatting

// Logs the results of the reads and writes that the user sent.
extension Simulation.State {
  mutating func logUserResults() {
    for (number, values) in world.deferred.userResults {
      let trace = world.traces.trace(number)
      if let trace {
        world.traces.remember(trace)
        world.clients[Int(trace.location)].reserve(process: trace.process)
      }
      let text =
        trace.map { $0.isRead ? describeRead($0, values) : describeWrite($0) }
        ?? "your request finished, but its trace was discarded"
      let client = trace.flatMap { world.namedClients.name(ofProcess: $0.process) }
      world.log.append(
        LogEntry(
          at: world.now, kind: .client, text: (client.map { $0 + ": " } ?? "") + text,
          operation: number))
    }
    world.deferred.userResults.removeAll()
  }

  private func describeRead(_ trace: OperationTrace, _ values: Int) -> String {
    let key = world.keyName(trace.key)
    guard trace.outcome == .ok else { return "\(key): \(describeFailure(trace))" }
    let now = trace.invoked
    let found: String
    if trace.value == 0 {
      found =
        trace.isStale
        ? "\(key) not found (stale read): it was written \(Self.rounded(trace.staleBy)) ago"
        : "\(key) has no value yet"
    } else {
      let more = values > 1 ? " and \(values - 1) more" : ""
      let since = world.ledger.acknowledged.acknowledgedAt(trace.value, key: trace.key)
      let age =
        since.map { $0 < now ? "written \(Self.rounded(now - $0)) ago" : "written just now" }
        ?? "not acknowledged yet"
      found =
        "\(key) = \(valueText(trace))\(more), "
        + (trace.isStale ? "stale: \(age), replaced \(Self.rounded(trace.staleBy)) ago" : age)
    }
    return "\(found). \(responder(trace)) responded in \(Self.rounded(trace.ended - now))"
      + replicaCountText(trace).map { " from \($0)" }.joined()
  }

  private func describeWrite(_ trace: OperationTrace) -> String {
    let key = world.keyName(trace.key)
    let took = Self.rounded(trace.ended - trace.invoked)
    guard trace.outcome == .ok else {
      return "\(key) = \(valueText(trace)): \(describeFailure(trace))"
        + (trace.outcome == .info ? "; the write may still take effect" : "")
    }
    return "wrote \(key) = \(valueText(trace)). \(responder(trace)) acknowledged it in \(took)"
      + replicaCountText(trace).map { " with \($0)" }.joined()
  }

  private func valueText(_ trace: OperationTrace) -> String {
    world.itemsText(ofWrite: trace.value, key: trace.key)
      ?? "\(trace.value)"
  }

  /// The name of the host that produced the response.
  private func responder(_ trace: OperationTrace) -> String {
    let server = world.hasGroups ? trace.targets.first?.node : nil
    let host = trace.isCacheHit ? trace.cache : server ?? trace.coordinator ?? trace.server
    return host.map { world.hosts[$0.index].name } ?? "a server"
  }

  /// How many replicas had replied when the coordinator responded. Empty if no replica was
  /// contacted.
  private func replicaCountText(_ trace: OperationTrace) -> [String] {
    let count = trace.targets.count {
      $0.counts && $0.reply != .none && $0.reply != .refused && $0.repliedAt <= trace.repliedAt
    }
    // A trace knows only the one server of a replica group that was asked, and not its followers.
    return count == 0 || trace.isCacheHit || world.hasGroups ? [] : [counted(count, "replica")]
  }

  private func describeFailure(_ trace: OperationTrace) -> String {
    let why =
      switch trace.failure {
      case .notEnoughReplicas?:
        world.hasGroups
          ? "rejected; no reachable node can serve the key"
          : "rejected; too few replicas are reachable"
      case .timeout?:
        world.hasGroups ? "timed out" : "timed out; too few replicas replied"
      case .noAnswer?, nil: "no response"
      case .overloaded?: "rejected; a queue was full"
      case .noCoordinator?: "no server is reachable"
      case .disconnected?: "the connection was closed"
      case .notLeader?: "rejected; the node does not lead"
      case .noWebServer?: "rejected; no web server is healthy"
      }
    return why + " (\(Self.rounded(trace.ended - trace.invoked)))"
  }

  /// Formats a duration with two significant digits, as in `1.4ms`.
  private static func rounded(_ nanoseconds: Int64) -> String {
    var step: Int64 = 1
    while nanoseconds / step >= 100 { step *= 10 }
    return SimDuration(nanoseconds: (nanoseconds + step / 2) / step * step).description
  }
}

import ClusterSim
import Studies

extension Scene {
  /// The active faults and the planned restarts that are under way, oldest first.
  var disruptions: [FaultTimeline] {
    (simulation.activeFaultTimelines + simulation.restarts.filter(\.isActive)).sorted {
      $0.at < $1.at
    }
  }

  /// Whether a location's clients use other data centers, because all of its nodes are down or removed.
  func usesRemoteNodes(in location: Int) -> Bool {
    let own = simulation.storageViews.filter { $0.location == location }
    guard usable[location] > 0, !own.isEmpty else { return false }
    return own.allSatisfy { $0.state == .left }
      || settings.client.remoteFailover && !own.contains { $0.state == .up }
  }

  /// Whether clients send their requests to any node, which passes them on to the key's leader.
  var forwardsRequests: Bool {
    settings.client.routing == .roundRobin && hasLeaders
  }

  /// The tier beside the database, if it has a fault. The bank's transfers are not among the requests.
  var disruptedTier: String? {
    let hosts = disruptions.compactMap { $0.host.flatMap(simulation.hostID) }.map(simulation.host)
    return hosts.contains { $0.kind == .tier } ? OtherServerPanel.tier(simulation)?.name : nil
  }

  /// Whether so many reads fail on their way to the cache that fewer succeed than its hit ratio suggests.
  var failsReadsDespiteHits: Bool {
    let hitRatio = simulation.metrics.caches.counts(in: diagnosis.window).hitRatio ?? 0
    return hitRatio + diagnosis.outcomes[.read].share(\.unserved) > 1.05
  }

  /// The requests of a period up to as long as the present one, just before a fault. Nil if they are no
  /// longer on record.
  func diagnosis(before time: Instant) -> Diagnosis? {
    // The fault also hit the requests that were in flight when it began.
    let end = Diagnosis.slice(at: time - Outcomes.stallAfter)
    let start = max(0, end - diagnosis.window.count)
    let oldest = max(0, simulation.metrics.outcomes.current - OutcomeRecord.capacity + 1)
    return start >= oldest && start < end ? Diagnosis(simulation, slices: start..<end) : nil
  }

  var isMeasuring: Bool { unmeasuredChange != nil }

  /// When a fault has begun or ended since the diagnosed requests, so that they say nothing about the
  /// present state.
  var unmeasuredChange: Instant? {
    guard !hidesCause, lesson?.stage != .concluding else { return nil }
    return (simulation.faultEnds + disruptions.map(\.at)).filter { diagnosis.end <= $0 }.min()
  }
}

import CellUI
import ClusterSim
import Formatting
import Studies

/// Words what a fault did besides its cost to clients, such as `detected in 3.4s`.
enum FaultEffect {
  static func phrase(of fault: FaultTimeline, _ scene: Scene) -> Phrase? {
    detection(fault, scene) ?? hitRatioDrop(fault, scene.simulation)
  }

  private static func detection(_ fault: FaultTimeline, _ scene: Scene) -> Phrase? {
    let simulation = scene.simulation
    // One follower's timeout under a bad link is not the cluster's verdict.
    if case .fault = fault.action, !simulation.settings.actsOnGossip,
      fault.host.flatMap(simulation.hostID).map(simulation.storageNodes.contains) == true
    {
      return nil
    }
    if let time = simulation.detectionTime(of: fault) {
      // A time of zero means that an earlier fault had already taken the host out of service.
      guard time > .zero, !simulation.isDetectionSkewed(from: fault.at, to: fault.at + time) else {
        return nil
      }
      // A partition that the nodes can bridge or ignore shows only with the next fault.
      let hasFollower = simulation.faults.contains {
        ($0.action.isPartition || $0.action.stopsHost) && $0.at > fault.at
          && $0.at < fault.at + time
      }
      if fault.action.isPartition, hasFollower { return nil }
      return Phrase("detected in \(NumberFormat.duration(time))")
    }
    // Only storage nodes send heartbeats, so a fault on any other host is not detected by gossip.
    if let id = fault.action.host.flatMap(simulation.hostID), !simulation.storageNodes.contains(id)
    {
      return nil
    }
    let hasObserver = scene.nodes.contains { $0.state == .up && $0.name != fault.host }
    guard fault.isActive, simulation.settings.actsOnGossip, hasObserver else { return nil }
    // The failure detector has nothing to detect after a traffic burst, a hot key or a cold cache.
    switch fault.action {
    case .burst, .hotKey, .coldCache: return nil
    case .fault(_, let host, _):
      guard let host = simulation.host(named: host), host.state == .up else { return nil }
      let isHeard = scene.nodes.allSatisfy { simulation.reachable(host.id, $0.id) }
      return isHeard && fault.action.degradation == .gray ? "heartbeats continue" : nil
    default: break
    }
    // After an earlier fault, the nodes may already be marked down.
    let isKnown = scene.nodes.indices.contains { scene.belief($0) == .dead }
    return fault.firstSuspicion == nil && !isKnown ? "not detected yet" : nil
  }

  /// How far the hit ratio fell after the caches were emptied.
  private static func hitRatioDrop(_ fault: FaultTimeline, _ simulation: Simulation) -> Phrase? {
    guard case .coldCache = fault.action else { return nil }
    // The slice of the flush also has earlier requests.
    let flush = Diagnosis.slice(at: fault.at)
    let (before, after) = (max(0, flush - 8)..<flush, flush + 1..<flush + 5)
    guard Diagnosis.slice(at: simulation.now) >= after.upperBound,
      let was = simulation.metrics.caches.counts(in: before).hitRatio,
      let now = simulation.metrics.caches.counts(in: after).hitRatio, now < was - 0.02
    else { return nil }
    return Phrase(
      "hit ratio fell from \(NumberFormat.percent(was)) to \(NumberFormat.percent(now)) (first 0.5s)"
    )
  }
}

import ClusterSim
import ScenarioFiles

extension Simulation {
  /// The bottleneck of the last two seconds.
  public var bottleneck: Bottleneck? { Diagnosis(reporting: self).bottleneck(in: self) }

  /// The running machine whose workers were busiest in the last few seconds.
  public var busiestMachine: MachineView? {
    machines.filter { $0.phase != .down }
      .max { sustainedUtilization(of: $0.id) < sustainedUtilization(of: $1.id) }
  }
}

extension Diagnosis {
  /// Returns the bottleneck that limits the system. Returns nil if there is capacity to spare, or
  /// if requests fail for a reason other than load, such as a partition.
  public func bottleneck(in simulation: Simulation) -> Bottleneck? {
    let main = mainFailures.first
    switch main?.kind {
    case .distance: return .distance
    case nil, .overloaded, .slow, .timeout: break
    default: return nil
    }
    if let busiest = simulation.busiestMachine,
      simulation.sustainedUtilization(of: busiest.id) >= Bottleneck.saturation
    {
      return .tier(busiest.tier)
    }
    if let main, main.kind == .overloaded,
      let machine = simulation.machines.first(where: { $0.id == main.hosts.first })
    {
      return .tier(machine.tier)
    }
    if isSlowedByDistance(simulation) { return .distance }
    return simulation.replayLag == nil ? nil : .tier(.database)
  }

  /// Whether the distance between data centers slows down the clients in any location. This is true
  /// if at least a quarter of a location's requests are slow, and they spend much of their time
  /// traveling between data centers.
  private func isSlowedByDistance(_ simulation: Simulation) -> Bool {
    let outcomes = byLocation
    let slow = outcomes.indices.filter { outcomes[$0].slow * 4 >= max(1, outcomes[$0].total) }
    guard outcomes.count > 1, !slow.isEmpty else { return false }
    let traces = simulation.traces
    let recent = (traces.count - min(traces.count, 1000)..<traces.count)
      .compactMap { traces.trace($0 + 1) }.filter { $0.outcome == .ok }
    return slow.contains { location in
      let roundTrips = outcomes.indices.map {
        $0 == location ? 0 : 2 * (simulation.links(from: location, to: $0).latency ?? 0)
      }
      // A trace that begins at a CDN edge doesn't record which web server handled the request. If
      // this location has no web server, assume that a remote one did.
      let web = simulation.machines.filter { $0.tier == .web && $0.phase == .serving }
      let remoteWebServer = web.contains { $0.location == location } ? nil : web.first?.id
      // Traces undercount slow requests, because many recent slow requests have not finished yet.
      // So use traces only to estimate what fraction of slow requests are slow because of distance.
      let own = recent.filter {
        Int($0.location) == location && $0.latency ?? .zero > Outcomes.slowAfter
      }.suffix(200)
      let far = own.count { trace in
        let latency = trace.latency ?? .zero
        let replicas = trace.targets.filter { $0.repliedAt > 0 && $0.repliedAt <= trace.ended }
        let hosts =
          [trace.server, trace.coordinator, remoteWebServer] + replicas.map(\.node)
          + traces.steps(of: trace).map(\.by)
        return hosts.contains { host in
          host.map { roundTrips[simulation.host($0).location] * 3 >= Double(latency.nanoseconds) }
            ?? false
        }
      }
      return far > 0 && far * outcomes[location].slow * 4 >= own.count * outcomes[location].total
    }
  }
}

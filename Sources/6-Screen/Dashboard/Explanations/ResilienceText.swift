import ClusterSim
import Formatting
import Studies

/// Explains why requests succeed despite the active faults, or how the replicas catch up after the
/// faults end.
struct ResilienceText {
  private let scene: Scene
  private var diagnosis: Diagnosis { scene.diagnosis }
  private var simulation: Simulation { scene.simulation }

  init(_ scene: Scene) { self.scene = scene }

  /// Alternative sentences, from longest to shortest. Empty if there is nothing to explain.
  var wordings: [String] {
    if let name = scene.divergedNodes.first.map(scene.name), !scene.hidesCause {
      let cure = "r reinitializes it."
      return [
        "\(name) has writes that the primary lacks, and won't follow it: " + cure,
        "\(name) won't follow the primary: " + cure, "r reinitializes \(name).",
      ]
    }
    if case .healing(let keys) = scene.situation.status, keys > 0 { return catchingUp }
    let faults = scene.disruptions
    guard !faults.isEmpty || scene.situation.isRepaired, diagnosis.outcomes.total > 0 else {
      return remoteClients ?? []
    }
    if scene.bottleneck == .distance {
      return ["Distance is the bottleneck: requests travel to another data center."]
    }
    guard let latest = faults.last else { return remoteClients ?? [] }
    // Packet loss that is slowing requests explains more than a later fault that does nothing.
    let lossy = faults.last { $0.action.degradation == .lossy && diagnosis.isSlow }
    // And any other fault explains more than a load that no server notices.
    let other = faults.last { $0.action.record.group != .load && scene.bottleneck == nil }
    return wordings(for: lossy ?? other ?? latest)
  }

  private var remoteClients: [String]? {
    scene.usable.indices.first {
      scene.usesRemoteNodes(in: $0) && simulation.metrics.outcomes.totals[$0].total > 0
    }.map {
      ["Clients in \(simulation.shortLocationNames[$0]) now use another data center."]
    }
  }

  private func wordings(for fault: FaultTimeline) -> [String] {
    switch fault.action {
    case .burst, .hotKey, .coldCache: return load
    case .partition, .outage: return redundancy(fault)
    default:
      guard let host = fault.host.flatMap(simulation.host(named:)) else { return [] }
      if host.state == .left || host.ringRole == .leaving, host.operationsPerSecond == 0 {
        // A node that is still leaving goes on coordinating requests.
        guard host.state == .left else { return [] }
        let state = host.kind == .storage ? "off the ring" : "out of service"
        return ["\(host.name) is \(state), so it gets no requests."]
      }
      if let index = simulation.webServers.firstIndex(of: host.id), host.state == .up,
        simulation.webServer(index).isEjected
      {
        return ["\(host.name) failed its health checks, so the balancer sends it no requests."]
      }
      let isReached = simulation.clientHosts.contains { simulation.reachable($0, host.id) }
      if case .fault = fault.action, host.state == .up, !host.gray, isReached {
        return fault.action.degradation == .slow ? slowness(of: host) : linkFault(fault, on: host)
      }
      if host.kind == .storage { return redundancy(fault) }
      let hasPeer = simulation.otherServers.map(simulation.host).contains {
        $0.kind == .cache && $0.location == host.location && $0.state == .up
      }
      if host.kind == .cache, !hasPeer {
        return ["With no cache, reads go to the database.", "Reads go to the database."]
      }
      guard host.kind == .cache || host.kind == .web, fault.trafficMoved != nil else { return [] }
      let avoided = scene.disruptions.filter { $0.trafficMoved != nil }
        .compactMap { $0.host.flatMap(simulation.hostID) }.uniqued.sorted().map(simulation.host)
        .filter { $0.kind == host.kind }
      return ["Requests are routed around \(FaultText.list(avoided.map(\.name), of: "server"))."]
    }
  }

  /// Names the mechanisms that have repaired replicas since the fault ended, or are about to.
  private var catchingUp: [String] {
    guard scene.settings.storage.engine == .leaderless else {
      return ["Some replicas still lack writes that they missed."]
    }
    let period = simulation.steadyPeriod
    let means = [
      ("hinted handoff", simulation.hintsWaiting), ("anti-entropy", period.antiEntropyRepairs),
      ("read repair", period.readRepairs + period.writtenBack),
    ].filter { $0.1 > 0 }.map(\.0)
    guard !means.isEmpty else {
      return ["Replicas missed writes, and no repair is under way.", "No repair is under way."]
    }
    let catchUp = FaultText.list(means, of: "mechanism")
    return [
      "Replicas missed writes. They catch up through \(catchUp).",
      "Catching up through \(catchUp).",
    ]
  }

  private var load: [String] {
    guard let busiest = simulation.busiestMachine else { return [] }
    let utilization = simulation.sustainedUtilization(of: busiest.id)
    let busy = "\(busiest.name), is \(NumberFormat.percent(utilization)) busy."
    guard scene.bottleneck == nil else { return ["Requests are queuing: the bottleneck, " + busy] }
    return ["The busiest server, " + busy]
  }

  private func slowness(of host: HostView) -> [String] {
    let storage = scene.settings.storage
    let busy = "\(host.name) is \(NumberFormat.percent(host.utilization)) busy"
    // A replica can apply the log without its workers.
    if host.kind == .storage, host.servedPerSecond == 0 || host.utilization == 0 {
      let isReplica = storage.engine == .primaryReplica && scene.leaders.leads[host.id] == nil
      return isReplica && scene.settings.replication.reads != .any
        ? ["Clients use only the \(scene.leaders.word), and \(host.name) is a replica."]
        : ["\(host.name) is serving no client requests."]
    }
    let needed = max(storage.r, storage.w)
    guard host.kind == .storage, storage.usesNumericQuorum, storage.readTargets == .all,
      needed < scene.replicationFactor, !diagnosis.isSlow, scene.disruptions.count == 1
    else {
      let slow = "\(host.name) is slow and \(NumberFormat.percent(host.utilization)) busy"
      let hasSpare =
        host.kind == .storage && storage.engine == .leaderless && scene.needsOneReplica
        && !diagnosis.isSlow
        && scene.replicationFactor > 1
      return (hasSpare ? [slow + ", but a request needs only one replica."] : []) + [slow + "."]
    }
    let rule = "Requests wait only for the fastest \(needed) of \(scene.replicationFactor) replicas"
    return ["\(rule). \(busy).", rule + "."]
  }

  private func linkFault(_ fault: FaultTimeline, on host: HostView) -> [String] {
    guard case .fault(.lossy, _, _) = fault.action, scene.settings.network.transport == .tcp else {
      return []
    }
    guard !diagnosis.isSlow else {
      return ["TCP retransmits the lost messages, so requests are delayed but succeed."]
    }
    let prompt = "under 1% of requests take over \(Outcomes.slowAfter)."
    guard host.kind == .storage, scene.leaders.groups > 0, scene.leaders.leads[host.id] == nil
    else {
      return ["TCP retransmits the lost messages, and \(prompt)", "TCP retransmits, and \(prompt)"]
    }
    guard let successor = successor(since: fault) else { return redundancy(fault) }
    return ["\(successor) took over from \(host.name), and \(prompt)"]
  }

  /// The node that still leads a group that it took over after the fault began. If the fault has a
  /// host, it must have led that group before.
  private func successor(since fault: FaultTimeline) -> String? {
    let leaderships = simulation.leaderships
    let host = fault.host.flatMap { simulation.hostID(named: $0) }
    return leaderships.last { next in
      next.from > fault.at && next.until == nil && next.host != host
        && scene.leaders.mark(next.host) != nil
        && leaderships.last { $0.group == next.group && $0.from <= fault.at }.map {
          $0.host != next.host && (host == nil || $0.host == host)
        } == true
    }.map { scene.name($0.host) }
  }

  private func redundancy(_ fault: FaultTimeline) -> [String] {
    let storage = scene.settings.storage
    guard scene.usable.allSatisfy({ $0 == 1 }) else { return [] }
    let replicas = scene.replicationFactor
    switch storage.engine {
    case .raft:
      let majority =
        "Every key still has a majority of its \(counted(scene.rules.voters, "replica"))"
      return [majority + ", which can elect a leader.", majority + "."]
    case .multiPrimary: return ["Every key still has a reachable primary, and needs only one."]
    case .primaryReplica:
      if simulation.replicationMetrics?.fallenBack ?? 0 > 0 {
        return [
          "No replica responds, so semi-sync has fallen back to async. New writes exist only on the primary.",
          "No replica responds, so semi-sync has fallen back to async.",
        ]
      }
      let failover = successor(since: fault).map { "\($0) took over. " } ?? ""
      // A synchronous write waits for the whole in-sync set, so a stopped replica can't be in it.
      let replication = scene.settings.replication
      let hasShrunk =
        replication.tracksInSyncSet && replication.mode == .sync
        && diagnosis.outcomes[.write].succeeded > 0
        && simulation.replicaGroups.allSatisfy { $0.contains { !$0.isRunning } }
      let shrunk = "Stopped replicas have left the in-sync set, so writes don't wait for them."
      return (hasShrunk ? [failover + shrunk, "Stopped replicas have left the in-sync set."] : [])
        + [failover + "Every key has a reachable \(scene.leaders.word)."]
    default:
      if storage.quorum == .sloppy, scene.nodes.count(where: { $0.state != .left }) > replicas {
        return ["Every key has a sloppy quorum: other nodes stand in for missing replicas."]
      }
      if let remoteClients { return remoteClients }
      if storage.partialQuorum { return ["Every key still has a reachable replica."] }
      let enough =
        "Every key still has " + (scene.needsOneReplica ? "a reachable replica" : "a quorum")
      guard storage.usesNumericQuorum, let r = scene.promises.r, let w = scene.promises.w else {
        return [enough + "."]
      }
      let all = counted(replicas, "replica")
      let rule =
        r == w ? "a request needs \(r) of \(all)" : "reads need \(r) of \(all), writes \(w)"
      return ["\(enough): \(rule).", enough + "."]
    }
  }
}

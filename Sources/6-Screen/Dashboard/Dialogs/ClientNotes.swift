import ClusterSim
import Formatting
import Studies

/// The facts about the clients that `WhyDialog` lists below its causes, because the shares would be
/// puzzling without them.
struct ClientNotes {
  private let scene: Scene
  private var simulation: Simulation { scene.simulation }

  init(_ scene: Scene) { self.scene = scene }

  var sentences: [String] {
    let diagnosis = scene.diagnosis
    guard !scene.hidesCause,
      diagnosis.isStale || diagnosis.hasBacklog || !diagnosis.failures.isEmpty
    else { return [] }
    let remote = ResilienceText(scene).remoteClients?.first
    return [
      skippedWrites, fanOut, movingKeys, timeout, staticFiles, separation, remote, forwarding,
      cacheHits,
      popularKeys,
    ]
    .compactMap { $0 }
  }

  private var movingKeys: String? {
    guard lacksReplicas, scene.settings.storage.engine == .leaderless, simulation.movement != nil,
      scene.diagnosis.worseKind == .write || simulation.movement?.isBlocked == true
    else { return nil }
    let leaving = scene.nodes.filter { $0.ringRole == .leaving }.map(\.name)
    let reason = leaving.count == 1 ? "As \(leaving[0]) leaves, writes" : "Writes"
    return reason + " to moving keys also need their new replicas."
  }

  private var fanOut: String? {
    let workload = scene.settings.workload
    guard workload.queryShare > 0 else { return nil }
    let keys = workload.queryAllGroups ? "from every shard" : counted(workload.fanOut, "key")
    return "A query reads \(keys) at once, and each such subquery counts as a request."
  }

  private var timeout: String? {
    guard scene.diagnosis.stalledCount > 0 else { return nil }
    let client = scene.settings.client
    let retries =
      client.retries > 0 ? ", or after " + counted(client.retries, "retry", "retries") : ""
    return "Clients give up after \(client.timeout)\(retries)."
  }

  private var staticFiles: String? {
    let share = scene.settings.staticFileShare
    guard share > 0 else { return nil }
    return
      "\(NumberFormat.percent(share)) of the requests are for static files, and count as reads."
  }

  private var separation: String? {
    let apart = scene.nodes.filter {
      $0.state != .left && !simulation.reachable(simulation.clientHosts[$0.location], $0.id)
    }
    guard !apart.isEmpty else { return nil }
    let nodes = FaultText.list(apart.map(\.name), of: "node")
    let names = simulation.shortLocationNames
    let places = FaultText.list(apart.map { names[$0.location] }.uniqued, of: "data center")
    return
      "A partition separates \(nodes) from the clients\(names.count == 1 ? "" : " in " + places)."
  }

  private var forwarding: String? {
    let isAtAnyNode = scene.diagnosis.mainFailures.contains {
      [.packetLoss, .unresponsive].contains($0.kind)
    }
    guard scene.forwardsRequests, isAtAnyNode, scene.present > 1 else { return nil }
    return
      "Clients use their nodes in turn, which forward to the \(scene.settings.leaderWord) if needed."
  }

  var skippedWrites: String? {
    scene.settings.workload.readModifyWrite && scene.diagnosis.worseKind == .read
      ? "Each write follows a read, and is not sent if that fails." : nil
  }

  private var lacksReplicas: Bool {
    scene.diagnosis.failures.contains(where: \.kind.isLackOfReplicas)
  }

  private var cacheHits: String? {
    lacksReplicas && scene.settings.cache.enabled
      ? "A read that hits the cache needs no replica." : nil
  }

  private var popularKeys: String? {
    let keys = scene.settings.workload.keys
    if lacksReplicas, scene.hasFewKeys, scene.settings.storage.engine == .leaderless,
      scene.present > scene.replicationFactor, !RingCaption.showsSides(scene)
    {
      return "With only \(counted(keys, "key")) in use, shares of the ring and of requests differ."
    }
    let isSkewed = simulation.hottestShare > max(0.05, 2 / Double(keys))
    let hitsSomeKeys =
      scene.situation.isPartitioned
      ? scene.usable.contains { 0 < $0 && $0 < 1 }
      : scene.diagnosis.outcomes.share(\.unserved) < 0.95
    let lacksLeaders = scene.leaders.groups > 1 && scene.leaders.groupLeaders.contains(nil)
    guard lacksReplicas || lacksLeaders, isSkewed, hitsSomeKeys else { return nil }
    return "Some keys are popular, so shares of keys and of requests differ."
  }
}

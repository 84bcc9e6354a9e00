import ClusterSim
import Formatting
import Studies

// Explains requests whose servers were missing, silent, slow or overloaded.
extension CauseText {
  /// Whether other faults have left so few nodes that no quorum can do without the delaying one.
  private var isInEveryQuorum: Bool {
    let isOneGroup = settings.storage.engine == .raft && scene.leaders.groups == 1
    let isRing =
      settings.storage.engine == .leaderless && !settings.storage.countsLocalReplicas
    let needed =
      isOneGroup ? scene.rules.votesNeeded : min(scene.promises.r ?? 0, scene.promises.w ?? 0)
    guard isOneGroup || isRing, needed > 1, !scene.blockingFaults.isEmpty,
      faults.count == 1, let node = faults[0].host.flatMap(simulation.hostID)
    else { return false }
    let members = isOneGroup ? scene.rules.votingMembers.map(simulation.host) : scene.nodes
    let working = members.filter { $0.state == .up && !$0.gray }.map(\.id)
    let coordinators = working.filter { other in
      other != node
        && (isOneGroup || simulation.clientHosts.contains { simulation.reachable($0, other) })
    }
    let reaches = coordinators.map { coordinator in
      working.count { $0 != node && simulation.reachable(coordinator, $0) }
    }
    return working.contains(node) && reaches.max() == needed - 1
  }

  var delayed: [String] {
    if isInEveryQuorum {
      let need = "\(state), and every quorum needs it"
      return [
        "\(need) (\(FaultText.brief(scene.blockingFaults)))", need,
        "every quorum needs " + faults[0].action.noun(simulation),
      ]
    }
    guard finding.kind == .packetLoss, settings.network.transport == .tcp, isWaiting else {
      let groups = scene.leaders.groupsWithKeys
      // A group without a faulty server of this cause has another reason.
      let affected = groups.filter { group in
        let members = scene.promises.rules(ofGroup: group).votingMembers.map(scene.name)
        return groups.count == 1 || faults.contains { $0.host.map(members.contains) ?? true }
      }
      guard vacancy(among: affected) != nil, let vacant = vacancy(among: groups) else {
        return ["\(state), and requests wait too long", state]
          + (finding.fillsQueues ? [FaultText.brief(faults)] : [])
      }
      let fenced = simulation.leaderships.filter { $0.until == nil && $0.fencedAt != nil }
      let names = fenced.map { scene.name($0.host) }.uniqued
      let leases =
        names.count == 1
        ? ["and \(names[0]) is fenced until it can renew its lease", "and \(names[0]) is fenced"]
        : []
      return (leases + ["and " + vacant]).map { "\(state), \($0)" } + [
        "\(state); \(vacant)", state,
      ]
    }
    return [
      "\(state), and each TCP retransmission holds up the messages behind it",
      "\(state), and TCP retransmits", state,
    ]
  }

  /// A node that one of this cause's partitions separates from everyone, even from the failing clients
  /// of its own data center.
  private var isolatedNode: String? {
    for fault in faults where fault.isActive {
      guard case .partition(.isolate(let name)) = fault.action,
        let node = scene.nodes.first(where: { $0.name == name && $0.state == .up })
      else { continue }
      if 2 * scene.diagnosis.count(of: finding, in: node.location) > finding.count { return name }
    }
    return nil
  }

  var noServer: [String] {
    let place = affectedLocations.map { " in " + $0 } ?? ""
    if case .resize? = fault?.action {
      return ["\(state), and no other server\(place) can take the requests", state]
    }
    if host?.kind != .web, let node = isolatedNode {
      let apart = "the partition separates \(node) from its clients too"
      return ["clients\(place) can't reach any working node; \(apart)", apart]
    }
    if host?.kind != .web, !settings.client.remoteFailover, !place.isEmpty {
      return [
        "clients\(place) use only the nodes of their own data center, and reach none that works",
        "clients\(place) can't reach any local node", "no local node responds",
      ]
    }
    return host?.kind == .web
      ? ["no web server\(place) passes its health checks", "web servers fail health checks"]
      : [
        "clients\(place) can't reach any working database node",
        "clients\(place) can't reach any node",
      ]
  }

  var unresponsive: [String]? {
    guard let host, let fault else { return nil }
    guard fault.isActive else { return inFlight }
    let views = finding.hosts.sorted().map(simulation.host)
    let gray = views.count { $0.gray && $0.state == .up }
    let isForwarder =
      settings.client.routing == .roundRobin
      && [.raft, .primaryReplica].contains(settings.storage.engine)
      && host.kind == .storage && scene.leaders.leads[host.id] == nil
    if gray == 1, views.count == 1, isForwarder, scene.diagnosis.onlyAffected != .read {
      let silent = "\(hosts), which never responds"
      return [
        grayFailure(of: views, consequence: "clients keep sending requests through it"),
        "clients send requests through \(silent)", "\(hosts) never responds",
      ]
    }
    if gray == views.count {
      return gray == 1
        ? [
          grayFailure(of: views, consequence: "it keeps getting requests"),
          "\(hosts) accepts requests but never responds", "\(hosts) never responds",
        ]
        : [
          grayFailure(of: views, consequence: "they keep getting requests"),
          "\(hosts) accept requests but never respond", "\(hosts) never respond",
        ]
    }
    if gray > 0 || views.contains(where: { $0.kind != host.kind })
      || !faults.allSatisfy(\.isActive)
    {
      return ["requests went to \(hosts)\(because)", FaultText.brief(faults)]
    }
    if case .resize = fault.action {
      return ["requests still go to \(hosts) during the restart", "requests still go to \(hosts)"]
    }
    switch host.kind {
    case .storage where scene.present == 1: return ["\(state), and there is no other node", state]
    case .balancer, .tier:
      return ["requests depend on \(hosts), and \(state)", "requests depend on \(hosts)"]
    // With several groups, a dead leader also gets requests that it would only have forwarded.
    case .storage
    where views.count == 1 && !unreplacedLeaderships(of: host).isEmpty
      && (scene.leaders.groups == 1 || settings.client.routing != .roundRobin)
      && !scene.diagnosis.mainFailures.contains { $0.kind == .noLeader }:
      return noLeader
    // Clients and coordinators each detect the failure by themselves, at different times.
    case .storage where faults.allSatisfy { $0.trafficMoved != nil }:
      return [
        "requests went to \(hosts) before their senders detected the failure",
        "requests still went to \(hosts)",
      ]
    default:
      let them = views.count == 1 ? "it" : "them"
      return faults.contains { $0.trafficMoved == nil }
        ? [
          "requests keep going to \(hosts) until health checks take \(them) out of rotation",
          "requests still go to \(hosts)",
        ]
        : [
          "requests went to \(hosts) until health checks took \(them) out of rotation",
          "requests still went to \(hosts)",
        ]
    }
  }

  private var overloadedHosts: String {
    guard finding.hosts.count > 3 else { return hosts }
    let all = (simulation.otherServers.map(simulation.host) + scene.nodes).count {
      $0.kind == host!.kind
    }
    return 2 * finding.hosts.count < all
      ? counted(finding.hosts.count, "server") : "the " + simulation.tierName(of: host!.id)
  }
  private var excess: String { "more requests arrive than \(overloadedHosts) can handle" }

  /// An overload of which there is no more to say than its summary and its faults.
  var plainOverload: [String] {
    let load = "too much load on \(hosts)"
    guard fault != nil else { return [excess, load] }
    if finding.isBurstAtHeal(settings) {
      return ["held-back work arrived all at once at the heal", "a backlog arrived at the heal"]
    }
    let reason = FaultText.reason(faults, simulation)
    if finding.isRetransmissionBurst(settings) {
      let bursts = "TCP releases delayed requests in bursts"
      return [
        "\(reason), and \(bursts) that overflow the queue", "\(reason), and \(bursts)", bursts,
      ]
    }
    let areSlow = faults.allSatisfy { $0.isActive && $0.action.degradation == .slow }
    if areSlow, Set(faults.compactMap(\.host)) == Set(finding.hosts.map(scene.name)) {
      return ["\(reason) and can't keep up", load]
    }
    // Only extra traffic is sure to bring more requests.
    return (faults.allSatisfy(\.action.isBurst) ? ["\(reason), so \(excess)"] : [])
      + [reason, FaultText.brief(faults)].prefix(finding.hosts.count == 1 ? 2 : 1).map {
        "\($0); \(overloadedHosts) can't keep up"
      }
      + [reason, FaultText.brief(faults), load]
  }

  var overloaded: [String]? {
    let outcomes = scene.diagnosis.outcomes
    if finding.isHotKey, let key = simulation.overloadingKey {
      // Every replica of a leaderless database serves the key, whether or not it is overloaded.
      let isReplicated = host?.kind == .storage && settings.storage.engine == .leaderless
      let running = simulation.replicas(ofKey: key).filter { replica in
        simulation.host(replica).state == .up && !simulation.host(replica).gray
          && simulation.clientHosts.contains { simulation.reachable($0, replica) }
      }
      let servers = (isReplicated && !running.isEmpty ? running : finding.hosts).sorted()
      let names = FaultText.list(servers.map(scene.name), of: "server")
      let loads = simulation.faults.filter(\.action.isHotKey)
      if let end = loads.last?.endedAt, end >= scene.diagnosis.end {
        let past = "\(key) was hot until \(NumberFormat.clock(wholeSeconds: end))"
        return ["\(past), and overloaded \(hosts)", past]
      }
      // With bounded loads, a key spills over to other cache servers.
      if host?.kind == .cache, settings.cache.bound > 0 { return ["\(key) overloads \(hosts)"] }
      if isActive, faults.allSatisfy(\.action.isCrash) {
        return ["\(state), and \(key) overloads \(hosts)", "\(key) overloads \(hosts)"]
      }
      let holders = "which only \(names) \(plural(servers.count, "serves", "serve"))"
      return [
        "too many requests are for \(key), \(holders); adding servers helps little",
        "too many requests are for \(key), \(holders)", "\(key) overloads \(hosts)",
      ]
    }
    if let fault, fault.isDownsize, !fault.isActive, case .resize(_, let size) = fault.action {
      let resized = faults.filter(\.isDownsize).compactMap(\.host)
      let tooSmall =
        FaultText.list(resized, of: "server")
        + " \(plural(resized.count, "is", "are")) now \(size.rawValue), and too small for the load"
      return ["\(tooSmall): \(excess)", tooSmall, "\(hosts) can't handle the load"]
    }
    if outcomes.retries * 2 > outcomes.total {
      let seconds = Double(scene.diagnosis.window.count) * OutcomeRecord.slice.seconds
      let rate = NumberFormat.count(Int(Double(outcomes.retries) / seconds))
      let storm = "retries multiply the load"
      let trigger = fault == nil ? "" : isActive ? "\(state), and " : "\(state), but "
      return ["\(trigger)\(storm) (\(rate) retries/s)", trigger + storm, storm]
    }
    if finding.isBurstAtHeal(settings), finding.faults[0].endedAt! < scene.diagnosis.end {
      return nil
    }
    // A web server holds a worker for a whole request, so it can be full while it does little.
    if finding.hosts.map(simulation.host).allSatisfy({
      $0.kind == .web && $0.queue > 0 && $0.utilization < 0.5
    }), host != nil {
      let blocked = "the workers of \(overloadedHosts) all wait for other tiers"
      return [blocked + because, blocked, "workers wait for other tiers"]
    }
    guard let fault else { return nil }
    let key = simulation.overloadingKey ?? "one key"
    let focus = "\(key) concentrates the load on \(hosts)"
    if let end = fault.endedAt {
      guard
        end < scene.diagnosis.end || isWaiting
          || finding.isMostly(.hotKey) && scene.disruptions.contains(where: \.action.isHotKey)
      else { return inFlight }
      let hasQueues = finding.hosts.contains { simulation.host($0).queue > 2 }
      guard hasQueues || finding.isMostly(.hotKey) || finding.share > 0.5 else { return nil }
      let verb = plural(finding.hosts.count, "is still", "are still")
      let rest = finding.isMostly(.hotKey) ? focus : "\(hosts) \(verb) overloaded"
      return ["\(state), but \(rest)", rest]
    }
    guard finding.isMostly(.hotKey), faults.allSatisfy(\.action.isBurst) else { return nil }
    return ["\(state), and \(focus)", "\(state), and \(key) is hot", state, focus]
  }
}

import ClusterSim
import Formatting
import Studies

// Explains requests whose servers were missing, silent, slow or overloaded.
extension CauseText {
  /// The gray failures among the faults, of servers that still run.
  var grayFailures: [FaultTimeline] {
    faults.filter {
      $0.isActive && $0.action.degradation == .gray
        && $0.host.flatMap(simulation.hostID).map(simulation.host)?.state == .up
    }
  }

  var unresponsive: Mechanism {
    guard let host else { return [] }
    if !faults.isEmpty, grayFailures.count == faults.count {
      return Mechanism(silence(of: host), describing: faults)
    }
    if [.balancer, .tier].contains(host.kind) { return ["requests depend on \(hosts)"] }
    if host.kind == .storage, scene.present == 1 { return ["there is no other node"] }
    // With several groups, a dead leader also gets requests that it would only have forwarded.
    if scene.leaders.groups == 1 || !scene.forwardsRequests,
      finding.hosts.count == 1,
      !scene.diagnosis.mainFailures.contains(where: { $0.kind == .noLeader }),
      let vacancy = vacancy(among: scene.groups(ledBy: finding.hosts))
    {
      return vacancy
    }
    let brief = "requests still went to \(hosts)"
    guard faults.allSatisfy(\.action.stopsHost) else { return [brief] }
    let watchers = host.kind == .storage ? "their senders" : "health checks"
    let undetected = "requests went to \(hosts) before \(watchers) detected the failure"
    guard faults.count == 1, faults[0].isActive, faults[0].action.isCrash, faults[0].host == hosts
    else {
      return [undetected, brief]
    }
    if host.kind == .storage, let sender = restartedNode(since: faults[0]) {
      return Mechanism(
        [
          "the restarted \(sender) sent requests to \(hosts) until it detected that crash anew",
          "the restarted \(sender) had to detect \(hosts)'s crash anew",
        ], describing: faults)
    }
    // Raft's own timers detect a crash long before gossip has told everyone.
    let verb = host.kind == .storage ? "learned of" : "detected"
    return Mechanism(
      [
        "requests went to \(hosts) before \(watchers) \(verb) its crash",
        brief + ", which is down",
      ],
      describing: faults)
  }

  /// The database node that has just restarted, and so has forgotten a crash that all had detected.
  private func restartedNode(since crash: FaultTimeline) -> String? {
    guard let detected = crash.agreement, detected < scene.diagnosis.start else { return nil }
    let start = max(detected, scene.diagnosis.start - .seconds(5))
    return simulation.faults.last { fault in
      fault.action.isCrash && fault.endedAt.map((start..<scene.diagnosis.end).contains) == true
        && scene.nodes.contains { $0.name == fault.host }
    }?.host
  }

  /// Says why servers in gray failure, of which `first` has the most requests, still get any.
  private func silence(of first: HostView) -> [String] {
    let gray = grayFailures.compactMap { $0.host.flatMap(simulation.hostID) }.uniqued
    let name = names(gray)
    guard gray.count == 1 else {
      return ["\(name) accept requests but never respond", "\(name) never respond"]
    }
    let brief = "\(name) never responds"
    let local = scene.nodes.filter { $0.location == first.location && $0.state != .left }
    if local.count > 1, local.filter({ $0.state == .up }).map(\.id) == gray,
      2 * scene.diagnosis.count(of: finding, in: first.location) > finding.count,
      case let place = place([first.location]), !place.isEmpty
    {
      return ["clients\(place) have only \(name) left, which never responds", brief]
    }
    if first.kind == .storage, settings.storage.partialQuorum,
      scene.faults(worsening: finding).contains(where: { $0.action.isCrash && scene.isBlocking($0) }
      )
    {
      return [brief + ", and keys that have lost a replica must wait for it", brief]
    }
    if first.kind == .storage, scene.forwardsRequests, scene.leaders.leads[first.id] == nil {
      return ["clients send requests through \(name), which never responds", brief]
    }
    let isWatched =
      first.kind == .storage && scene.detection.exists && !scene.situation.isPartitioned
    return
      (isWatched ? ["\(name) sends heartbeats but no responses, so it keeps getting requests"] : [])
      + ["\(name) accepts requests but never responds", brief]
  }

  var unreachable: Mechanism {
    Mechanism(["requests were sent across the partition"], describing: partitions)
  }

  var noServer: Mechanism {
    let place = place(locations)
    guard host?.kind != .web else {
      return ["no web server\(place) passes its health checks", "web servers fail health checks"]
    }
    // A slow or lossy node is within reach, and has only failed the clients' health checks.
    guard faults.isEmpty || faults.contains(where: { $0.action.degradation == nil }) else {
      return ["clients\(place) had marked \(hosts) as down"]
    }
    if !partitions.isEmpty, place.isEmpty {
      return Mechanism(
        ["clients are partitioned from every working node", "clients reach no node"],
        describing: partitions)
    }
    guard !settings.client.remoteFailover, !place.isEmpty else {
      return ["clients\(place) can't reach any working node", "clients\(place) reach no node"]
    }
    return [
      "clients\(place) use only local nodes, and reach none that works",
      "clients\(place) reach no local node",
    ]
  }

  var delayed: Mechanism {
    if let unseating { return unseating }
    return finding.kind == .packetLoss && settings.network.transport == .tcp
      ? ["requests wait for TCP retransmissions", "TCP retransmits"] : ["requests wait too long"]
  }

  /// Says why lossy or slow voters leave a group without a steady leader. Nil if they don't.
  var unseating: Mechanism? {
    let faulty = faults.compactMap { $0.host.flatMap(simulation.hostID) }
    let groups = scene.leaders.groupsWithKeys.filter { group in
      let hasFaultyVoter =
        scene.leaders.groups == 1
        || scene.promises.rules(ofGroup: group).votingMembers.contains(where: faulty.contains)
      return hasFaultyVoter && !hasLostLeaderToAnotherFault(group)
    }
    return vacancy(among: groups).map { pivot(of: faulty, after: $0.clauses.last!) ?? $0 }
  }

  /// Explains how one lossy or slow voter can stop a group: other faults have left a bare majority.
  private func pivot(of faulty: [NodeID], after vacancy: String) -> Mechanism? {
    let rules = scene.rules
    guard scene.leaders.groups == 1, faulty.count == 1, rules.votingMembers.count == rules.voters,
      rules.votingMembers.contains(faulty[0]), let degradation = faults[0].action.degradation
    else { return nil }
    let left = rules.votingMembers.count {
      simulation.host($0).state == .up && simulation.reachable(faulty[0], $0)
    }
    guard left == rules.votesNeeded, left < rules.voters else { return nil }
    let need = "a majority needs the \(degradation) \(names(faulty))"
    let reach = "only \(left) of \(rules.voters) voters are left"
    return Mechanism(
      [
        "\(vacancy); \(reach), so \(need)", "\(reach), so \(need)",
        "with \(left) of \(rules.voters) left, \(need)", need,
      ],
      describing: [faults[0]])
  }

  /// Whether the group's last leader has crashed, or a partition may be what ended its term.
  private func hasLostLeaderToAnotherFault(_ group: Int) -> Bool {
    guard let last = simulation.leaderships.last(where: { $0.group == group + 1 }) else {
      return scene.situation.isPartitioned
    }
    guard simulation.host(last.host).state == .up else { return true }
    guard let partition = scene.disruptions.last(where: \.action.isPartition) else { return false }
    if let end = last.servedUntil, end < partition.at { return false }
    return !faults.contains {
      $0.action.degradation != nil && $0.at - partition.at > .seconds(1) && last.from < $0.at
        && last.servedUntil ?? .zero > $0.at
    }
  }

  /// Explains requests that never got as far as the fault.
  ///
  /// - Parameter obstacle: Why the other requests are stuck.
  func fullQueues(after obstacle: Mechanism? = nil) -> Mechanism {
    let queues = scene.queuedTier.map { "the \($0)'s queues" } ?? "the queues"
    let stuck =
      switch finding.kind {
      case _ where finding.isMostly(.moving): "writes that wait for a key's new replica"
      case .noQuorum: "requests that wait for a quorum"
      case .unreachable: "requests to the other side"
      default: "stuck requests"
      }
    let clauses = ["\(stuck) fill \(queues)", "stuck requests fill queues"]
    guard let reason = obstacle?.clauses.last else { return Mechanism(clauses) }
    return Mechanism(clauses.map { "\(reason); \($0)" } + ["\(reason); queues are full"] + clauses)
  }

  var distance: Mechanism {
    if finding.isMostly(.leadership) {
      let timer = settings.storage.engine == .raft ? "election timeout" : "primary's lease"
      return [
        "a majority is too far away to answer within the \(timer)", "a majority is too far away",
      ]
    }
    return host == nil
      ? ["round trips to another data center outlast the timeout", "the round trips take too long"]
      : [
        "all workers on \(hosts) wait for another data center",
        "workers wait for another data center",
      ]
  }

  var overloaded: Mechanism {
    guard host != nil else { return [] }
    if scene.isDatabaseDown {
      return ["requests queue there, only to find no database node", "no database is behind it"]
    }
    let key = finding.isMostly(.hotKey) ? simulation.overloadingKey : nil
    if finding.isHotKey, let key {
      return Mechanism(
        ["the requests for \(key) overload \(hosts)", "\(key) overloads \(hosts)"],
        describing: faults.filter { $0.isActive && $0.action.isHotKey })
    }
    let outcomes = scene.diagnosis.outcomes
    if outcomes.retries * 2 > outcomes.total {
      let seconds = Double(scene.diagnosis.window.count) * OutcomeRecord.slice.seconds
      let rate = NumberFormat.count(Int(Double(outcomes.retries) / seconds))
      return [
        "retries after errors add \(rate) req/s",
        "retries multiply the load",
      ]
    }
    if finding.isBurstAtHeal(settings) {
      return Mechanism(
        ["held-back work arrived all at once at the heal", "a backlog arrived at the heal"],
        describing: finding.faults)
    }
    if finding.isRetransmissionBurst(settings) {
      return ["TCP releases delayed requests in bursts"]
    }
    // A web server holds a worker for a whole request, so it can be full while it does little.
    if finding.hosts.map(simulation.host).allSatisfy({
      $0.kind == .web && $0.queue > 0 && $0.utilization < 0.5
    }) {
      return ["the workers of \(hosts) all wait for other tiers", "workers wait for other tiers"]
    }
    if faults.count == 1, faults[0].isDownsize, !faults[0].isActive,
      case .resize(let name, let size) = faults[0].action
    {
      return Mechanism(
        ["\(name) is now \(size.rawValue), and too small for the load"], describing: faults)
    }
    let focus = key.map { ["\($0) concentrates the load on \(hosts)"] } ?? []
    let isBehindWebTier = simulation.tierMembers.behind.contains { $0.host == host?.id }
    let backsUp =
      isBehindWebTier && simulation.webServers.contains { simulation.host($0).queue > 0 }
    let tier = (simulation.otherServers + simulation.storageNodes).map(simulation.host).count {
      $0.state == .up && simulation.tierName(of: $0.id) == simulation.tierName(of: finding.hosts[0])
    }
    let isPart = finding.hosts.count > FaultText.maxNames && finding.hosts.count < tier
    let limit =
      (isPart ? "\(finding.hosts.count) of its \(tier) servers" : hosts) + " can't keep up"
    return Mechanism(
      focus + (backsUp ? [limit + ", so the web servers' queues fill"] : []) + [limit])
  }
}

import ClusterSim
import Formatting
import Studies

// Explains requests whose key had no leader or primary that could serve them.
extension CauseText {
  /// The groups can be in different states, so the longest wording has two of them.
  var noLeader: Mechanism {
    if finding.isMostly(.replaying) { return replaying }
    if let time = lossOfCoverage {
      let stop = "all shards stopped at " + NumberFormat.clock(wholeSeconds: time)
      return ["\(stop), because one has no \(role)", stop]
    }
    if isApartFromAllReplicas {
      return Mechanism(
        ["clients\(place(locations)) can't reach any replica"], describing: partitions)
    }
    if let lateMajority { return lateMajority }
    let groups = scene.groups(ledBy: finding.hosts)
    let leaders = groups.compactMap { Succession(ofGroup: $0, scene).leader }
    // Requests that arrive during an election record no leader.
    let unstable = scene.leaders.groupsWithKeys.filter {
      Succession(ofGroup: $0, scene) == .unstable
    }
    let facts = [
      silence(of: leaders), vacancy(among: (groups + unstable).uniqued), separation,
      takeover(in: groups.filter { !unstable.contains($0) }),
    ].compactMap { $0 }
    guard let first = facts.first else { return outdatedRoutes(to: leaders) }
    let restart =
      takeover(in: groups) == nil
      ? restarted.map { Mechanism(["\($0) had only just restarted"]) } : nil
    guard let second = facts.dropFirst().first ?? restart else { return first }
    let both = "\(first.clauses.last!); \(second.clauses.last!)"
    return Mechanism([both] + first.clauses, describing: first.described)
  }

  private var role: String { settings.leaderWord }

  /// When every shard stopped serving for the lack of one, if that has harmed the diagnosed requests.
  private var lossOfCoverage: Instant? {
    guard settings.replication.fullCoverage, scene.leaders.groups > 1 else { return nil }
    let stops = simulation.leaderships.filter { $0.until == nil }.map { $0.fencedAt ?? scene.now }
    return stops.max().flatMap { $0 < scene.diagnosis.end ? $0 : nil }
  }

  /// Whether the only group has no leader, and these clients would not reach a new one either.
  private var isApartFromAllReplicas: Bool {
    scene.leaders.groupLeaders == [nil] && !partitions.isEmpty && !locations.isEmpty
      && locations.allSatisfy { location in
        !scene.replicas.contains { simulation.reachable(simulation.clientHosts[location], $0) }
      }
  }

  private var replaying: Mechanism {
    let servers = simulation.replicaGroups.joined().filter {
      finding.hosts.contains($0.host) && $0.role == .primary && !$0.isReady
    }
    let left = servers.reduce(0) { $0 + Int($1.last) - Int($1.applied) }
    let replay =
      left > 0 ? "must first replay \(counted(left, "write"))" : "had to replay the log first"
    return ["\(hosts) took over, but \(replay)", "\(hosts) \(replay)"]
  }

  private func silence(of leaders: [NodeID]) -> Mechanism? {
    let gray = leaders.filter { leader in grayFailures.contains { $0.host == scene.name(leader) } }
      .uniqued
    guard !gray.isEmpty else { return nil }
    let clause =
      gray.count == 1
      ? "the \(role) \(names(gray)) never responds" : "\(names(gray)) lead, but never respond"
    let described = grayFailures.filter { gray.map(scene.name).contains($0.host!) }
    // The requests that clients send to it directly have a row of their own.
    let forwarded =
      gray.count == 1 && scene.forwardsRequests ? [clause + " to forwarded requests"] : []
    return Mechanism(forwarded + [clause], describing: described)
  }

  private var separation: Mechanism? {
    guard !partitions.isEmpty else { return nil }
    // The requests of another unreachable leader's group can have a cause of their own.
    let tried = simulation.metrics.outcomes.causes(in: scene.diagnosis.window)
      .filter { $0.cause.kind == .noLeader }.compactMap(\.cause.host)
    let leaders = scene.groups(ledBy: tried).compactMap { Succession(ofGroup: $0, scene).leader }
    func unreachable(from location: Int) -> [NodeID] {
      leaders.filter { !simulation.reachable(simulation.clientHosts[location], $0) }.uniqued
    }
    let apart = locations.filter { !unreachable(from: $0).isEmpty }
    // Clients that reach the leader can still send their requests through a node that doesn't.
    let subject = apart.isEmpty ? "some nodes" : "clients" + place(apart)
    let missed =
      apart.isEmpty ? finding.hosts.filter(leaders.contains) : apart.flatMap(unreachable).uniqued
    guard !missed.isEmpty else { return nil }
    // Each side misses the other side's leaders, so a list would have them all.
    let object =
      missed.count > 3 || missed.count > 1 && apart.count != 1
      ? "the \(role) of some keys"
      : "the \(plural(missed.count, role, settings.leadersWord)) \(names(missed))"
    let lack = "\(subject) can't reach \(object)"
    return Mechanism([lack + " across the partition", lack], describing: partitions)
  }

  /// The node among the faults that has restarted during the diagnosed requests.
  private var restarted: String? {
    faults.last { $0.action.isCrash && $0.endedAt.map { $0 >= scene.diagnosis.start } == true }?
      .host
  }

  /// Explains a failover that could begin only with a restart.
  private var lateMajority: Mechanism? {
    guard let restarted, scene.leaders.groupLeaders == [nil],
      settings.replication.failsOverByItself,
      !scene.crashesOfMajority(of: scene.rules, among: faults).isEmpty,
      scene.crashesOfMajority(of: scene.rules, among: faults.filter(\.isActive)).isEmpty
    else { return nil }
    return ["no majority could vote until \(restarted) restarted"]
  }

  private func takeover(in groups: [Int]) -> Mechanism? {
    let last = simulation.leaderships.last { groups.contains($0.group - 1) && $0.until == nil }
    guard let last, last.from > scene.diagnosis.start else { return nil }
    let (name, time) = (scene.name(last.host), NumberFormat.clock(last.from))
    // Nobody has waited for the successor of a leader that served until it handed over.
    if let handover = scene.recentHandover,
      let old = simulation.leaderships.last(where: {
        $0.group == last.group && $0.host != last.host && $0.servedUntil ?? .zero >= handover.at
      }), simulation.host(old.host).state != .killed,
      last.from - old.servedUntil! < .milliseconds(500)
    {
      // Requests that ran into a fault were not waiting for it either.
      return faults.isEmpty ? ["\(scene.name(old.host)) handed over to \(name) at \(time)"] : nil
    }
    let previous = simulation.leaderships.last { $0.group == last.group && $0.from < last.from }
    if previous?.host == last.host, scene.leaders.groups == 1 {
      return [
        "\(name) became \(role) again only at \(time)", "\(name) led again only from \(time)",
      ]
    }
    guard scene.leaders.groups == 1 else {
      return ["\(name) took over group \(last.group) only at \(time)"]
    }
    return ["\(name) became \(role) only at \(time)", "\(name) took over only at \(time)"]
  }

  /// Explains requests that missed their leader, although it serves and is within reach now.
  private func outdatedRoutes(to leaders: [NodeID]) -> Mechanism {
    guard host != nil else { return ["nodes disagreed on the \(role)"] }
    let former = finding.hosts.filter { !leaders.contains($0) }
    return former.count == 1 ? ["requests still went to the old \(role) \(names(former))"] : []
  }

  /// Says why some of these groups have no steady leader. Nil if all have one.
  func vacancy(among groups: [Int]) -> Mechanism? {
    guard settings.storage.engine != .multiPrimary else { return nil }
    let reasons = groups.map { clauses(for: Succession(ofGroup: $0, scene)) }
      .filter { !$0.isEmpty }.uniqued
    let unstable = groups.filter { Succession(ofGroup: $0, scene) == .unstable }
    if scene.leaders.groups > 1, reasons.count == 1,
      (1...FaultText.maxNames).contains(unstable.count)
    {
      let numbers = unstable.sorted().map { "\($0 + 1)" }
      let place = "\(plural(numbers.count, "group", "groups")) \(numbers.listed)"
      return Mechanism(reasons[0].map { "\($0) in \(place)" })
    }
    guard reasons.count > 1 else { return reasons.first.map { Mechanism($0) } }
    let all = scene.leaders.groupsWithKeys
    let unled = all.count { Succession(ofGroup: $0, scene).leader == nil }
    return ["\(unled) of \(all.count) groups have no steady \(role)"]
  }

  private func clauses(for succession: Succession) -> [String] {
    switch succession {
    case .led: return []
    case .unstable: return ["elections keep replacing the \(role)", "elections repeat"]
    case .electing where scene.leaders.groups > 1:
      let all = scene.leaders.groupsWithKeys
      let unled = all.count { scene.leaders.groupLeaders[$0] == nil }
      return ["\(unled) of \(all.count) groups \(plural(unled, "has", "have")) no leader"]
    case .electing: return ["no new leader has been elected"]
    case .fenced(let primary, let time, let obstacle):
      let fenced = "\(scene.name(primary)) was fenced at \(NumberFormat.clock(wholeSeconds: time))"
      return [fenced + (obstacle.map { "; " + $0.text } ?? " when no majority answered"), fenced]
    case .starting(let primary, let silent):
      let promoted = "the promoted " + scene.name(primary)
      let gray = silent.filter { simulation.host($0).state == .up }
      if settings.replication.tracksInSyncSet, settings.replication.decider == .controllers,
        !gray.isEmpty
      {
        let timeout = NumberFormat.duration(seconds: settings.replication.inSyncTimeout.seconds)
        let wait = "waits up to \(timeout) for \(names(gray))"
        return [
          "\(promoted) \(wait) to leave the in-sync set", "\(promoted) \(wait)",
          "\(scene.name(primary)) \(wait)",
        ]
      }
      if let leaving = scene.nodes.first(where: { $0.ringRole == .leaving && $0.state == .up }),
        scene.leaders.groups == 1, simulation.leaderships.last?.host == leaving.id
      {
        let successor = scene.name(primary)
        return [
          "\(leaving.name) is being removed, and its successor \(successor) is not ready",
          "\(successor) can't replace the leaving \(leaving.name)",
        ]
      }
      return
        (silent.isEmpty ? [] : ["\(promoted) is not ready, with no response from \(names(silent))"])
        + [promoted + " is not ready"]
    case .unreplicated: return ["there is no replica to take over"]
    case .blocked(.noMajority) where settings.replication.decider == .controllers:
      return ["no replica of some keys reaches a controller quorum"]
    case .blocked(.noMajority) where neededVotes != nil:
      return ["a failover needs " + neededVotes!, FailoverObstacle.noMajority.text]
    case .blocked(let obstacle):
      return (obstacle.wayOut.map { ["\(obstacle.text); \($0)"] } ?? []) + [obstacle.text]
    case .awaitingOperator: return ["failover is manual"]
    case .awaitingTimeout: return ["the failover timeout has not expired"]
    case .awaitingPromotion: return ["no replica has been promoted yet"]
    }
  }
}

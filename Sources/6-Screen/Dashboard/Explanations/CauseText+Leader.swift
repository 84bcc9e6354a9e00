import ClusterSim
import Formatting
import Products
import Studies

// Explains requests whose key had no leader or primary that could serve them.
extension CauseText {
  /// Explains a primary that has been promoted, but was far behind.
  var replaying: [String] {
    let servers = simulation.replicaGroups.joined().filter {
      finding.hosts.contains($0.host) && $0.role == .primary && !$0.isReady
    }
    let left = servers.reduce(0) { $0 + Int($1.last) - Int($1.applied) }
    guard left > 0 else {
      return ["\(hosts) took over, but had to replay the log first", "the log had to be replayed"]
    }
    let replay = "must first replay \(counted(left, "write"))"
    let group = simulation.replicaGroups.firstIndex { $0.contains(servers[0]) }
    let former = simulation.leaderships.last { $0.group - 1 == group && $0.host != servers[0].host }
    let takeover = former.map { "\(hosts) replaced \(scene.name($0.host))" } ?? "\(hosts) took over"
    return [
      "\(takeover), but lagged behind and \(replay)", "\(takeover), but \(replay)",
      "\(hosts) \(replay)",
    ]
  }

  /// Explains a promoted primary that can't start, because gray or dead replicas don't follow it.
  private var stalledPromotion: String? {
    for servers in simulation.replicaGroups {
      guard
        let promoted = servers.first(where: { $0.role == .primary && $0.isRunning && !$0.isReady })
      else { continue }
      let subject = "the promoted " + scene.name(promoted.host)
      if let gray = grayVotersNeeded(by: promoted.host) {
        return "\(subject) needs \(gray) (gray failure) for a majority"
      }
      let others = servers.filter { $0.host != promoted.host }
      if !others.isEmpty, !others.contains(where: \.isRunning), settings.replication.mode != .async
      {
        let names = FaultText.list(others.map { scene.name($0.host) }, of: "server")
        return "\(subject) needs a replica (\(names) down)"
      }
      let gray = servers.map { simulation.host($0.host) }.filter { $0.gray && $0.state == .up }
      guard settings.replication.mode == .sync, !gray.isEmpty, !simulation.host(promoted.host).gray
      else { continue }
      return "\(subject) waits for \(FaultText.list(gray.map(\.name), of: "server")) (gray failure)"
    }
    return nil
  }

  /// The host's leaderships of the groups that have had no other leader since.
  func unreplacedLeaderships(of host: HostView) -> [Leadership] {
    let leaderships = simulation.leaderships
    return leaderships.filter { led in
      led.host == host.id && scene.leaders.groupsWithKeys.contains(led.group - 1)
        && leaderships.last { $0.group == led.group }?.host == host.id
    }
  }

  /// Explains a leader that a partition separates from its clients or from its voters.
  private func acrossPartition(_ host: HostView, _ fault: FaultTimeline) -> [String]? {
    let role = settings.leaderWord
    if settings.storage.engine == .raft, scene.leaders.leads.isEmpty { return nil }
    let isPartition = isPartition && faults.allSatisfy(\.action.isPartition)
    let isReplaced = simulation.leaderships.contains { $0.from > fault.at && $0.host != host.id }
    let apart = lackingLocations
    let areMostApart =
      2 * apart.reduce(0) { $0 + scene.diagnosis.count(of: finding, in: $1) } > finding.count
    let areAllReplaced = finding.hosts.allSatisfy {
      unreplacedLeaderships(of: simulation.host($0)).isEmpty
    }
    let hasSuccessors = scene.leaders.groupsWithKeys.allSatisfy { group in
      simulation.leaderships.last { $0.group - 1 == group }?.until == nil
    }
    if isPartition, isReplaced, areAllReplaced, hasSuccessors, !areMostApart {
      return [
        "requests went to \(hosts), across the partition, until a new \(role) took over",
        "these requests began before the new \(role) took over", "it has just been replaced",
      ]
    }
    let unreplaced = unreplacedLeaderships(of: host)
    // Fencing that came after these requests explains none of them.
    let isFenced = unreplaced.allSatisfy { led in
      led.until == nil && led.fencedAt.map { $0 < scene.diagnosis.end } == true
    }
    if !unreplaced.isEmpty, isFenced {
      let fenced = "\(host.name) is fenced"
      if isPartition, unreplaced.allSatisfy({ $0.fencedAt! < fault.at }) {
        let time = NumberFormat.clock(wholeSeconds: unreplaced[0].fencedAt!)
        let past = "\(host.name) was fenced at \(time)"
        return [
          "\(past), before the partition of \(NumberFormat.clock(wholeSeconds: fault.at))", past,
        ]
      }
      let obstacle = unreplaced.compactMap(simulation.failoverObstacle).first
      guard let obstacle, settings.replication.failsOverByItself else {
        let reason = "\(fenced), because it can't reach a majority"
        return ["\(state), and \(reason)", reason, fenced]
      }
      return ["\(fenced), and \(obstacle.text)", "\(fenced), and can't be replaced"]
    }
    // A leader of several groups can have stepped down in one, which then needs an election.
    let vacated = unreplaced.filter { $0.until.map { $0 < scene.diagnosis.end } == true }
    if vacated.count < unreplaced.count, let led = vacated.first, settings.storage.engine == .raft {
      let vacancy = "group \(led.group) has no leader"
      let voters = hamperedVoters(vacated)
      return [
        "the partition made \(host.name) step down, and " + vacancy + voters, vacancy + voters,
        vacancy,
      ]
      .suffix(isPartition ? 3 : 2)
    }
    // After a failover, the new leader can be across a partition as well.
    let isStillApart =
      scene.situation.isPartitioned && areMostApart && !scene.leaders.groupLeaders.contains(nil)
      && (unreplaced.isEmpty || host.state == .up)
    if isStillApart
      || isPartition && (unreplaced.isEmpty || unreplaced.contains { $0.until == nil })
    {
      let leaders = scene.leaders.groupLeaders.compactMap { $0.map(scene.name) }
      let own = faults.filter {
        $0.isActive && !$0.action.isPartition && $0.host.map(leaders.contains) == true
      }
      if !own.isEmpty {
        let ownState = FaultText.state(of: own, simulation)
        return [
          "\(ownState), and the partition keeps clients from the \(role)",
          state, FaultText.brief(faults),
        ]
      }
      let who = separatedClients
      if areAllReplaced, let takeover = simulation.leaderships.last,
        takeover.from > max(fault.at, scene.diagnosis.start),
        simulation.clientHosts.indices.contains(where: {
          scene.diagnosis.count(of: finding, in: $0) * 4 > finding.count
            && simulation.reachable(simulation.clientHosts[$0], takeover.host)
        })
      {
        let change =
          "\(scene.name(takeover.host)) took over at \(NumberFormat.clock(wholeSeconds: takeover.from))"
        return [
          "\(who) couldn't reach it across the partition; \(change)", "partitioned; " + change,
        ]
      }
      // Among several leaders, "it" could be any.
      let isOneOfSeveral =
        (scene.leaders.groups > 1 || scene.leaders.isSplit) && finding.hosts.count == 1
        && !unreplaced.isEmpty
      let lack = "\(who) can't reach " + (isOneOfSeveral ? host.name : "it")
      let obstacle = lack + " across the partition"
      let named = isOneOfSeveral ? lack : "\(who) can't reach the \(role)"
      return (scene.leaders.isSplit ? [] : ["a key has one \(role), and \(obstacle)"])
        + [named + " across the partition", named, lack]
    }
    return nil
  }

  /// The clients that have this finding's requests. If a partition runs through their data center,
  /// nothing else on the screen says on which side they are.
  private var separatedClients: String {
    let place = (list(locations: lackingLocations) ?? affectedLocations).map { " in " + $0 } ?? ""
    let locations = simulation.clientHosts.count == 1 ? [0] : lackingLocations
    guard locations.count == 1 else { return "clients" + place }
    let local = scene.nodes.filter { $0.state != .left && $0.location == locations[0] }
    let side = local.filter { simulation.reachable(simulation.clientHosts[$0.location], $0.id) }
    // All clients of a data center are on one side, which matters only beside a leader of their own.
    let hasLeader = local.contains { finding.hosts.contains($0.id) } || place.isEmpty
    guard let node = side.first, side.count < local.count, hasLeader else {
      return "clients" + place
    }
    return "clients\(place) on \(node.name)'s side"
  }

  /// Explains a failover that several faults prevent together. One dead leader leaves a majority.
  private func lackOfMajority(_ unreplaced: [Leadership]) -> [String]? {
    guard settings.replication.failsOverByItself,
      case .noMajority? = unreplaced.compactMap(simulation.failoverObstacle).first
    else { return nil }
    let voters = unreplaced.flatMap { simulation.replicaGroups[$0.group - 1] }.map {
      scene.name($0.host)
    }
    let hasLeaders = scene.leaders.groupLeaders.contains { $0 != nil }
    let areMostDead = unreplaced.allSatisfy {
      !scene.crashesOfMajority(
        of: scene.promises.rules(ofGroup: $0.group - 1), among: scene.blockingFaults
      ).isEmpty
    }
    let missing =
      blamedShortages.filter { $0.host.map(voters.contains) == true }
      + scene.blockingFaults.filter { $0.action.isPartition && !areMostDead && !hasLeaders }
    let named = (faults + missing).uniqued(by: \.number)
    guard named.count > 1 else { return nil }
    let state = FaultText.state(of: named, simulation)
    let obstacle = FailoverObstacle.noMajority.text
    let brief = FaultText.brief(named)
    // The groups that still have a leader fail too, for the clients that can't reach it.
    if scene.situation.isPartitioned, hasLeaders {
      return [state, brief]
    }
    let lack = "no majority for a failover (\(brief))"
    let wordings = ["\(state), and \(obstacle)", lack, obstacle]
    guard let timer = ClusterTimer(settings), let fault, scene.now - fault.at < timer.value,
      !isFailoverDue
    else { return wordings }
    let outlook = "\(pendingFailover); then no majority can vote"
    return ["\(pendingFailover), and then there is \(lack)"]
      + (scene.situation.isPartitioned ? ["\(outlook) (\(brief))", outlook] : []) + wordings
  }

  /// Names the faults of the groups' running voters, if the what-if runs show that they delay the election.
  private func hamperedVoters(_ unreplaced: [Leadership]) -> String {
    let voters = unreplaced.flatMap { scene.promises.rules(ofGroup: $0.group - 1).votingMembers }
      .map(simulation.host).filter { $0.state == .up }.map(\.name)
    let blame = scene.diagnosis.blame
    let needed = blame.omissions.filter { blame.isNeeded($0, for: finding.measure) }.flatMap(
      \.faults)
    let others = scene.disruptions.filter { fault in
      fault.host.map(voters.contains) == true && needed.contains(fault.number)
        && !faults.contains { $0.number == fault.number }
    }
    return others.isEmpty ? "" : " (\(FaultText.brief(others)))"
  }

  /// Explains a change of members that hands a group to a primary that can't serve yet.
  private var handover: [String]? {
    guard simulation.movement != nil, let promoted else { return nil }
    let wait = "\(scene.name(promoted)) was promoted during rebalancing, and is not ready"
    return scene.blockingFaults.isEmpty ? [wait + because, wait] : nil
  }

  /// Says how many of these groups have no leader now. Nil if all have one.
  func vacancy(among groups: [Int]) -> String? {
    let unled = groups.count { scene.leaders.groupLeaders[$0] == nil }
    guard unled > 0, settings.storage.engine != .multiPrimary else { return nil }
    let all = scene.leaders.groupsWithKeys.count
    let subject =
      all == 1 ? "there is" : "\(unled) of \(all) groups \(plural(unled, "has", "have"))"
    return "\(subject) no \(scene.leaders.word)"
  }

  /// Whether a node has been silent for longer than the product's timeout, which panel 3 shows.
  private var isFailoverDue: Bool {
    guard let timer = ClusterTimer(settings) else { return false }
    return scene.contacts.contains { $0?.isSilent == true && $0!.silence > timer.value }
  }

  /// Some products fail over only well after their own timeout.
  private var pendingFailover: String {
    isFailoverDue ? "the failover has yet to begin" : "the failover timeout has not expired"
  }

  /// A new primary that has yet to start serving.
  private var promoted: NodeID? {
    simulation.replicaGroups.joined().first { $0.role == .primary && $0.isRunning && !$0.isReady }?
      .host
  }

  var noLeader: [String]? {
    let isRaft = settings.storage.engine == .raft
    let role = settings.leaderWord
    if !isActive, let obstacle = finding.obstacle(simulation) {
      return (obstacle.wayOut.map { ["\(obstacle.text); \($0)"] } ?? []) + [obstacle.text]
    }
    if let fault, let end = fault.endedAt {
      let takeover = simulation.leaderships.last { $0.from > max(end, scene.diagnosis.start) }
      let unsettled =
        vacancy(among: scene.leaders.groupsWithKeys)
        ?? takeover.map {
          "\(scene.name($0.host)) became \(role) only at \(NumberFormat.clock($0.from))"
        }
        ?? "nodes disagreed on the \(role)"
      guard end < scene.diagnosis.end else { return inFlight }
      let since = fault.action.isPartition ? "after the heal" : "(\(FaultText.brief(faults)))"
      return ["\(state), but \(unsettled)", "\(unsettled) \(since)", unsettled]
    }
    if let handover { return handover }
    guard let host, let fault else {
      let change = "requests arrived during " + (isRaft ? "elections" : "a change of \(role)")
      let planned = simulation.pastActions.last {
        $0.action.handsOverLeadership && scene.now - $0.at < .seconds(10)
      }
      let start = scene.diagnosis.end - settings.client.timeout - .seconds(10)
      let hasChanged = simulation.leaderships.contains { $0.from > max(.zero, start) }
      guard isRaft || hasChanged || planned != nil else { return nil }
      let reason =
        fault == nil ? planned.map { " (\($0.action.label(simulation)))" } ?? "" : because
      return [change + reason, change]
    }
    if settings.replication.fullCoverage, !isRaft, scene.usable.allSatisfy({ $0 == 0 }),
      scene.leaders.groups > 1
    {
      guard scene.diagnosis.outcomes.share(\.unserved) > 0.95 else {
        let stop = "all shards have just stopped"
        let reason = "\(stop), because one has no \(role)"
        return ["\(state), and \(reason)", reason, stop]
      }
      let rule = "every shard stops serving while one has no \(role)"
      return ["\(state), and \(rule)", rule, state]
    }
    let lateElections = simulation.leaderships.filter {
      $0.from > max(fault.at + .seconds(1), scene.now - .seconds(3))
    }
    let isChurning = isRaft && lateElections.count > lateElections.uniqued(by: \.group).count + 1
    // A gray leader that stays blocks all of its keys, which is worse than another group's elections.
    let grayLeader = scene.leaders.groupsWithKeys.compactMap { group in
      simulation.leaderships.last { $0.group - 1 == group && $0.until == nil }
    }.first { simulation.host($0.host).gray && scene.now - $0.from > .seconds(3) }
    if isChurning, let grayLeader {
      let gray = scene.name(grayLeader.host)
      let groups = lateElections.map(\.group).uniqued
      let churn =
        (groups.count == 1 ? "group \(groups[0]) keeps" : "other groups keep") + " electing"
      // A gray follower drops its leader's heartbeats, so its timer keeps expiring.
      let isDisruptive =
        !settings.raft.preVote
        && groups.allSatisfy {
          scene.promises.rules(ofGroup: $0 - 1).votingMembers.contains(grayLeader.host)
        }
      if isDisruptive {
        return [
          "\(gray) leads but never responds; as a follower, it drops heartbeats and forces elections",
          "\(gray) never responds, and forces elections", "\(gray) is \(role) but unresponsive",
        ]
      }
      return [
        "\(gray) leads but never responds, and \(churn) new leaders",
        "\(gray) never responds; \(churn)",
        "\(gray) is \(role) but unresponsive",
      ]
    }
    if isChurning {
      let churn = "elections keep replacing the " + plural(scene.leaders.groups, role, role + "s")
      // A dead node causes one election at most.
      let lasting = faults.filter { !$0.action.stopsHost }
      let named = lasting.isEmpty ? faults : lasting
      let brief = FaultText.brief(named)
      return [
        "\(FaultText.state(of: named, simulation)), and \(churn)", "\(churn) (\(brief))",
        "repeated elections (\(brief))", churn,
      ]
    }
    if let wordings = acrossPartition(host, fault) { return wordings }
    let unreplaced = unreplacedLeaderships(of: host)
    if let waiting = stalledPromotion { return [state + ", and " + waiting, waiting] }
    if let wordings = lackOfMajority(unreplaced) { return wordings }
    // What keeps one group without a leader says nothing about the others.
    let areAlike = settings.storage.n == 1 && faults.allSatisfy(\.action.stopsHost)
    if scene.leaders.groups > 1, faults.count > 1, !areAlike {
      let isHealed = faults.contains { $0.action.isPartition && !$0.isActive }
      let lag = "after the heal, nodes had yet to agree on each \(role)"
      return (isHealed && !scene.situation.isPartitioned ? ["\(state); \(lag)"] : []) + [
        state, FaultText.brief(faults),
      ]
    }
    if host.gray, host.state == .up, unreplaced.contains(where: { $0.until == nil }) {
      guard unreplaced.contains(where: { $0.until == nil && $0.fencedAt == nil }) else {
        return [
          "\(host.name) never responded, and has since been fenced", "\(host.name) is fenced",
        ]
      }
      return [
        grayFailure(of: [host], consequence: "it remains the \(role)"),
        "\(host.name) is \(role) but unresponsive",
      ]
    }
    let isUndetected = host.state != .up && simulation.detectionTime(of: fault) == nil
    // A takeover well within the period means that its first requests had no leader to learn of.
    let takeover = simulation.leaderships.last {
      $0.from > scene.diagnosis.start + .milliseconds(500) && $0.host != host.id && !isWaiting
    }
    let failover: String? =
      if unreplaced.isEmpty, let vacancy = vacancy(among: scene.leaders.groupsWithKeys) {
        vacancy
      } else if unreplaced.isEmpty, let takeover {
        "\(scene.name(takeover.host)) took over only at \(NumberFormat.clock(takeover.from))"
      } else if unreplaced.isEmpty {
        isWaiting
          ? "these requests began before the new \(role) took over"
          : "some nodes had yet to learn of the new \(role)"
      } else if scene.settings.storage.n == 1 {
        "there is no replica to take over"
      } else if isRaft {
        "no new leader has been elected" + hamperedVoters(unreplaced)
      } else if !unreplaced.flatMap({ simulation.replicaGroups[$0.group - 1] }).contains(
        where: \.isRunning)
      {
        "no replica is left to "
          + (settings.replication.failsOverByItself ? "take over" : "promote")
      } else if let promoted {
        "the promoted \(scene.name(promoted)) is not ready to serve"
      } else if !settings.replication.failsOverByItself {
        "failover is manual"
      } else {
        unreplaced.compactMap(simulation.failoverObstacle).first?.text
          ?? (isUndetected ? pendingFailover : nil)
      }
    let brief = unreplaced.isEmpty ? "requests went to the old \(role)" : state
    // What blocks the failover makes no sense without what happened to the leader.
    let own = FaultText.state(
      of: faults.filter { $0.host == host.name && !$0.action.isPartition }, simulation)
    return failover.map { reason in
      ["\(state), and \(reason)"] + (own.isEmpty ? [] : ["\(own); \(reason)"]) + [reason, brief]
    } ?? [brief]
  }
}

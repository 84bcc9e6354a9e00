import ClusterSim
import Formatting
import Studies

// Explains requests that found too few replicas.
extension CauseText {
  /// Describes how many replicas must respond to a read or a write in the leaderless engine.
  static func quorumRule(_ scene: Scene) -> String {
    let storage = scene.settings.storage
    let replicas = counted(scene.replicationFactor, "replica")
    guard storage.usesNumericQuorum else {
      let level = { (level: Settings.Level, count: Int) in
        level == .count ? "\(count)" : level.rawValue.uppercased()
      }
      if storage.readLevel == storage.writeLevel {
        let size = storage.readLevel.requiredReplies(n: storage.n, count: storage.r)
        return "a request needs " + level(storage.readLevel, storage.r)
          + (size.map { " (\($0) of \(replicas))" } ?? "")
      }
      return
        "reads need \(level(storage.readLevel, storage.r)), writes \(level(storage.writeLevel, storage.w))"
    }
    return storage.r == storage.w
      ? "a request needs \(storage.r) of \(replicas)"
      : "reads need \(storage.r) of \(replicas), writes \(storage.w)"
  }

  /// Whether other faults may have taken replicas away too. A request records only one of them.
  private var isJoint: Bool {
    scene.blockingFaults.contains { other in !faults.contains { $0.number == other.number } }
  }

  /// The faults that take replicas away, except those without which these requests would fail too.
  var blamedShortages: [FaultTimeline] {
    if finding.kind == .noReplica, scene.situation.isPartitioned,
      !settings.storage.countsLocalReplicas
    {
      return shortagesOnTheFailingSides
    }
    // Without leaders, every dead or gray node costs more keys their quorum during a partition.
    if settings.storage.engine == .leaderless, isPartition { return shortagesOnTheFailingSides }
    let met = scene.diagnosis.failures.flatMap(\.faults).map(\.number)
    if finding.kind == .noReplica, settings.storage.countsLocalReplicas {
      // Only the faults of the failing clients' own data centers take their local replicas away.
      let local = scene.nodes.filter { scene.diagnosis.count(of: finding, in: $0.location) > 0 }
      return scene.blockingFaults.filter { fault in
        local.contains { $0.name == fault.host } || faults.contains { $0.number == fault.number }
      }
    }
    if let crashes = crashesOfEveryMajority { return crashes }
    let decisive = decisiveVoters?.map(scene.name)
    return shortagesOnTheFailingSides.filter { fault in
      if let decisive, !fault.action.isPartition, let host = fault.host {
        return decisive.contains(host)
      }
      return met.contains(fault.number) || !scene.diagnosis.isCleared(fault)
    }
  }

  /// The partitions, and the faults of the nodes that the failing clients could otherwise reach.
  private var shortagesOnTheFailingSides: [FaultTimeline] {
    guard scene.blockingFaults.contains(where: \.action.isPartition) else {
      return scene.blockingFaults
    }
    let clients = simulation.clientHosts.indices
      .filter { scene.diagnosis.count(of: finding, in: $0) > 0 }.map { simulation.clientHosts[$0] }
    return scene.blockingFaults.filter { fault in
      guard !fault.action.isPartition, let node = fault.host.flatMap(simulation.hostID) else {
        return true
      }
      // In a partial partition, they may reach it through a coordinator.
      return clients.contains { client in
        simulation.storageNodes.contains {
          simulation.reachable(client, $0) && simulation.reachable($0, node)
        }
      }
    }
  }

  /// The crashes of voters, if they leave no group a majority. Other faults then add nothing.
  private var crashesOfEveryMajority: [FaultTimeline]? {
    let groups = scene.leaders.groupsWithKeys.map(scene.promises.rules(ofGroup:))
    let crashes = groups.map { scene.crashesOfMajority(of: $0, among: scene.blockingFaults) }
    return crashes.isEmpty || crashes.contains(where: \.isEmpty)
      ? nil : Array(crashes.joined()).uniqued(by: \.number)
  }

  /// The dead or gray voters with which some side of their group would have a majority. An even split
  /// has none, whoever has died. Nil if the replicas don't vote.
  private var decisiveVoters: [NodeID]? {
    let groups = scene.leaders.groupsWithKeys.map(scene.promises.rules(ofGroup:))
      .filter { !$0.votingMembers.isEmpty }
    guard !groups.isEmpty else { return nil }
    let recorded = faults.map(\.host)
    return groups.flatMap { rules in
      let arbiters = rules.voters - rules.votingMembers.count
      return rules.votingMembers.flatMap { member -> [NodeID] in
        let side = rules.votingMembers.filter { simulation.reachable(member, $0) }
        let spare = side.count + arbiters - rules.votesNeeded
        guard spare >= 0 else { return [] }
        let broken = side.map(simulation.host).filter { $0.state != .up || $0.gray }
        // A slow or lossy voter can be the other one that is missing.
        return broken.filter { broken.count > spare || recorded.contains($0.name) }.map(\.id)
      }
    }
  }

  /// What has taken the replicas away, in full and in short.
  private var shortage: (full: String, brief: String) {
    let blamed = blamedShortages
    let all = blamed.isEmpty || !faults.allSatisfy(scene.isBlocking) && !isJoint ? faults : blamed
    // The shares of keys that follow a lost quorum's faults are those under all of them.
    let named = finding.kind == .noReplica ? scene.diagnosis.faults(all, addingTo: finding) : all
    return (FaultText.state(of: named, simulation), FaultText.brief(named))
  }

  /// The names of the gray voters without which the leader of a single group has no majority.
  func grayVotersNeeded(by leader: NodeID) -> String? {
    guard scene.leaders.groups == 1, settings.replication.decider != .leaseStore else { return nil }
    let running = scene.rules.votingMembers.map(simulation.host).filter {
      $0.state == .up && simulation.reachable(leader, $0.id)
    }
    let (gray, needed) = (running.filter(\.gray), scene.rules.votesNeeded)
    guard running.count >= needed, running.count - gray.count < needed else { return nil }
    return FaultText.list(gray.map(\.name), of: "server")
  }

  /// Explains a single group whose gray members vote and confirm reads, but store no writes.
  private var grayVoters: [String]? {
    guard let leader = simulation.leaderships.last?.host, simulation.host(leader).state == .up,
      let gray = grayVotersNeeded(by: leader)
    else { return nil }
    // Clients that a partition keeps from the leader have no quorum, whoever is gray.
    let served = simulation.clientHosts.indices.filter {
      simulation.reachable(simulation.clientHosts[$0], leader)
    }
    let count = served.reduce(0) { $0 + scene.diagnosis.count(of: finding, in: $1) }
    guard 2 * count > finding.count else { return nil }
    let need = "a majority needs " + gray
    let blocks = need + ", whose gray failure blocks writes"
    let areReadsLate = scene.diagnosis.outcomes[.read].share(\.late) >= Diagnosis.failingThreshold
    let reads =
      areReadsLate
      ? " and delays reads" : scene.diagnosis.onlyAffected == .write ? " but not reads" : nil
    let wordings =
      scene.diagnosis.outcomes.worseKind == .write
      ? (reads.map { [blocks + $0] } ?? []) + [blocks]
      : [need + ", and a node in gray failure votes but stores nothing", need + " (gray failure)"]
    let crashes = blamedShortages.filter(\.action.isCrash)
    let isSplit = scene.rules.votingMembers.contains { !simulation.reachable(leader, $0) }
    let reasons =
      (isSplit ? ["during the partition"] : [])
      + (crashes.isEmpty ? [] : ["with " + FaultText.brief(crashes)])
    guard !reasons.isEmpty else { return wordings }
    return (wordings + [need + " (gray)"]).map { "\(reasons.listed), \($0)" } + wordings
  }

  /// Explains clients whose side of a partition lacks the majority that serves the others.
  private var deposedPrimary: [String]? {
    guard settings.storage.engine == .primaryReplica, isPartition, scene.leaders.groups == 1,
      let leader = scene.leaders.groupLeaders[0]
    else { return nil }
    let apart = simulation.clientHosts.indices.filter {
      scene.diagnosis.count(of: finding, in: $0) > 0
        && !simulation.reachable(simulation.clientHosts[$0], leader)
    }
    guard 2 * apart.reduce(0, { $0 + scene.diagnosis.count(of: finding, in: $1) }) > finding.count
    else { return nil }
    let clients = "clients" + (list(locations: apart).map { " in " + $0 } ?? "")
    let lack = "\(clients) can't reach the \(settings.leaderWord) \(scene.name(leader))"
    return [lack + ", and their side of the partition has no majority", lack]
  }

  /// Explains a quorum that only reads or only writes lack, because R and W differ.
  private var oneSidedQuorum: [String]? {
    let storage = settings.storage
    guard storage.usesNumericQuorum, let kind = scene.diagnosis.worseKind,
      kind == .write ? storage.w > storage.r : storage.r > storage.w
    else { return nil }
    let replicas = counted(scene.replicationFactor, "replica")
    let need = "\(kind.plural) need \(max(storage.r, storage.w)) of \(replicas)"
    let other = "\(kind.other.plural) need \(min(storage.r, storage.w))"
    let lack = "\(need), but \(shortage.full)"
    let brief = "\(need) (\(shortage.brief))"
    let hot = blockedHotKey.map {
      ["\(lack), and that blocks the hot key \($0)", "\(brief); \($0) is hot"]
    }
    return (hot ?? []) + ["\(lack); \(other)", lack, brief, need]
  }

  var noQuorum: [String]? {
    let storage = settings.storage
    guard scene.promises.isQuorumPossible else {
      let needed = counted(max(scene.promises.r ?? 0, scene.promises.w ?? 0), "replica")
      guard scene.replicationFactor >= scene.present else {
        let n = "N=\(scene.replicationFactor)"
        return ["a quorum needs \(needed), but \(n)", "\(n) is too few for a quorum"]
      }
      let left = counted(scene.replicationFactor, "node")
      return ["a quorum needs \(needed), but the ring has only \(left)", "too few nodes are left"]
    }
    guard isActive else { return fault == nil ? nil : inFlight }
    if let wordings = oneSidedQuorum ?? grayVoters ?? deposedPrimary { return wordings }
    var replicas = scene.replicationFactor
    let rule: String
    var needed: Int?
    switch storage.engine {
    case .leaderless:
      rule = Self.quorumRule(scene)
      if storage.usesNumericQuorum, storage.quorum == .strict { needed = max(storage.r, storage.w) }
    case .raft:
      (needed, replicas) = (scene.rules.votesNeeded, scene.rules.voters)
      // A gray node still votes and confirms reads.
      let isGray = blamedShortages.contains { $0.action.degradation == .gray }
      let subject = !isGray ? "leader" : scene.diagnosis.worseKind == .write ? "write" : "quorum"
      rule = "a \(subject) needs \(needed!) of \(counted(replicas, "replica"))"
    default:
      if case .majority(let size) = scene.rules.write, finding.isMostly(.write) {
        let members = max(size, scene.rules.votingMembers.count)
        rule = "a write needs \(size) of \(counted(members, "replica"))"
      } else {
        rule = "a primary needs " + neededVotes
      }
    }
    let lack = "\(rule), but \(shortage.full)"
    // A leader can still be elected.
    let isVoteMisleading =
      storage.engine == .raft && blamedShortages.contains { $0.action.degradation == .gray }
    let general =
      (isVoteMisleading ? [lack + "; a gray node only votes"] : [])
      + [lack, "\(rule) (\(shortage.brief))", shortage.full, shortage.brief, rule]
    // An even split takes the quorum even of the clients whose requests end at a gray node first.
    let failing =
      decisiveVoters == [] && scene.usable.allSatisfy { $0 == 0 }
      ? Array(scene.usable.indices) : lackingLocations
    let isRing =
      storage.engine == .leaderless && !storage.countsLocalReplicas && !storage.partialQuorum
    let size = isRing ? max(scene.promises.r ?? 0, scene.promises.w ?? 0) : 0
    if let wordings = isolatedCoordinators(needing: needed ?? size) {
      let named = scene.diagnosis.faults(blamedShortages, addingTo: finding)
      guard !named.allSatisfy(\.action.isPartition) else { return wordings }
      return wordings.map { "\($0) (\(FaultText.brief(named)))" } + wordings
    }
    let hot =
      blockedHotKey.map {
        [
          "\(shortage.full), and that blocks the hot key \($0)",
          "the hot key \($0) is blocked (\(shortage.brief))",
        ]
      } ?? []
    // While keys move, a write needs more replicas than a read, and the shares of keys are the writes'.
    guard isPartition, let needed, !failing.isEmpty, simulation.movement == nil else {
      return hot + general
    }
    // In a partial partition, a key can have a quorum through one coordinator and not through another.
    let explained = failing.reduce(0) { $0 + scene.diagnosis.count(of: finding, in: $1) }
    let wordings =
      explained * 5 < finding.count * 4
      ? ["some coordinators can't reach \(needed) replicas"]
      : reach(of: failing, needed: needed, replicas: replicas)
    // The reach is that under all faults, so the partition must not seem to be the only one.
    let alone = wordings + ["too few replicas are reachable"]
    guard !blamedShortages.allSatisfy(\.action.isPartition) else { return alone }
    return wordings.prefix(max(2, wordings.count - 1)).map { "\(shortage.full), so \($0)" } + hot
      + wordings.map { "\($0) (\(shortage.brief))" } + general
  }

  /// Names the voters of a single group if some nodes have no vote, such as one that is joining.
  private var neededVotes: String {
    let (rules, voters) = (scene.rules, scene.rules.votingMembers.map(scene.name))
    guard scene.leaders.groups == 1, voters.count == rules.voters, voters.count < scene.present,
      voters.count <= 3
    else { return "a majority of votes" }
    let count = rules.votesNeeded < voters.count ? "\(rules.votesNeeded) of " : ""
    return "\(count)the votes of \(voters.listed)"
  }

  /// The most popular key, if it lacks a quorum and gets so many requests that the share of keys misleads.
  private var blockedHotKey: String? {
    let least = max(0.3, 2 / Double(settings.workload.keys))
    guard let key = simulation.mostPopularKey, simulation.hottestShare > least else { return nil }
    let isBlocked = scene.usable.indices.contains {
      // A cache or a split can serve most of the key's requests without its replicas.
      scene.diagnosis.count(of: finding, in: $0) > 0 && scene.usable[$0] > 0
        && scene.diagnosis.byLocation[$0].worst.share(\.unserved) > 0.7 * simulation.hottestShare
        && simulation.availability(key: key, location: $0).map { $0.reads && $0.writes } == false
    }
    return isBlocked ? key : nil
  }

  /// Explains coordinators that a partition separates from the replicas but not from their clients,
  /// who have a quorum for most keys through other coordinators.
  private func isolatedCoordinators(needing needed: Int) -> [String]? {
    guard scene.situation.isPartitioned, settings.storage.engine == .leaderless else { return nil }
    let working = scene.nodes.filter { $0.state == .up && !$0.gray }
    let isolated = working.filter { node in
      scene.usable[node.location] > 0.8
        && simulation.reachable(simulation.clientHosts[node.location], node.id)
        && working.count { simulation.reachable(node.id, $0.id) } < needed
    }
    guard !isolated.isEmpty else { return nil }
    let who = FaultText.list(isolated.map(\.name), of: "node")
    let lack = "can't reach \(needed) replicas"
    let wordings = [
      "clients still use \(who) as coordinator, which \(lack)",
      "\(plural(isolated.count, "coordinator", "coordinators")) \(who) \(lack)",
    ]
    guard let worst = lackingLocations.min(by: { scene.usable[$0] < scene.usable[$1] }) else {
      return wordings
    }
    let alike = scene.usable.indices.filter { scene.usable[$0] - scene.usable[worst] < 0.005 }
    let place = list(locations: alike).map { " in " + $0 } ?? ""
    let rest = "; \(NumberFormat.percent(1 - scene.usable[worst])) of keys have no quorum\(place)"
    return wordings.map { $0 + rest } + wordings
  }

  /// Says for how many keys the clients of the `failing` locations reach a quorum during a partition.
  private func reach(of failing: [Int], needed: Int, replicas: Int) -> [String] {
    let names = simulation.shortLocationNames
    let quorum = "\(needed) of \(counted(replicas, "replica"))"
    if names.count == 2, failing.count == 2, scene.usable.contains(where: { $0 > 0 }) {
      let shares = scene.usable.map { NumberFormat.percent($0) }
      let first = FaultText.subject(location: names[0])
      let reach =
        "\(first) reaches \(quorum) for \(shares[0]) of keys, \(names[1]) for \(shares[1])"
      // Panel 3 has the shares of requests, which are not those of keys.
      let isUneven = zip(scene.usable, scene.diagnosis.byLocation).contains {
        abs($0 - (1 - $1.share(\.unserved))) > 0.08
      }
      let isSkewed = isUneven && finding.share > 0.5 && simulation.hottestShare > 0.05
      return (isSkewed ? [reach + "; some keys get far more requests than others"] : []) + [
        reach,
        "\(first) has a quorum for \(shares[0]) of keys, \(names[1]) for \(shares[1])",
        "only \(shares[0]) of keys have one in \(names[0]), \(shares[1]) in \(names[1])",
      ]
    }
    let who =
      failing.count == names.count || failing.count > 3
      ? "clients"
      : FaultText.subject(location: FaultText.list(failing.map { names[$0] }, of: "data center"))
    let worst = failing.map { scene.usable[$0] }.min()!
    let best = failing.map { scene.usable[$0] }.max()!
    let least = best == worst ? "" : NumberFormat.percent(1 - best) + " to "
    let count = settings.workload.keys
    let all = count > 1 && scene.hasFewKeys ? "any of the \(count) keys" : "any key"
    let keys = best == 0 ? all : "\(least)\(NumberFormat.percent(1 - worst)) of keys"
    let storage = settings.storage
    let larger =
      !storage.usesNumericQuorum || storage.r == storage.w
      ? "" : storage.w > storage.r ? "write " : "read "
    let lack = "\(who) can't reach a \(larger)quorum"
    let wordings = ["\(lack) (\(quorum)) for \(keys)", "\(lack) for \(keys)"]
    // A few popular keys can get nearly all requests, so that the share of keys would mislead.
    // The requests that only met full queues were for any key.
    let direct = 1 - Double(finding.count(with: .queued)) / Double(finding.count)
    let share = direct * (scene.diagnosis.share(of: finding) ?? 0)
    guard best > 0, share >= 1 - worst + 0.2 else {
      let hitRatio = simulation.metrics.caches.hitRatio(in: scene.diagnosis.window, of: 0) ?? 0
      guard names.count == 1, 2 * share < 1 - worst, hitRatio > 0.5, !scene.failsReadsDespiteHits
      else {
        let harmed = failing.map { scene.diagnosis.byLocation[$0].worst.share(\.unserved) }.max()!
        let isSkewed = best > 0 && 2 * harmed < 1 - worst && simulation.hottestShare > 0.05
        let isPopular = best > 0 && share > 1 - worst + 0.08 && simulation.hottestShare > 0.05
        guard isSkewed || isPopular else { return wordings }
        return wordings.map { $0 + ", which get \(isSkewed ? "few" : "many") requests" } + wordings
      }
      let cached = ", but the cache serves \(NumberFormat.percent(hitRatio)) of reads"
      return (wordings + [best == 0 ? "no key has one" : keys + " lack one"]).map { $0 + cached }
        + wordings
    }
    let popular = blockedHotKey.map { "the hot key " + $0 } ?? "the most popular keys"
    return ["\(lack) (\(quorum)) for \(popular)", "\(lack) for \(popular)"]
  }

  var syncReplica: [String] {
    let past = ["writes waited for \(hosts)\(because)", "writes waited for \(hosts)"]
    guard isActive else { return past }
    // A working node is missed only by the leaders on the other side.
    let working = finding.hosts.map(simulation.host).filter { $0.state == .up && !$0.gray }
    if scene.situation.isPartitioned, !working.isEmpty, finding.hosts.count > 1 {
      let wait = "writes wait for replicas across the partition"
      let rest = faults.filter { !$0.action.isPartition }
      return [wait + (rest.isEmpty ? "" : " (also \(FaultText.brief(rest)))"), wait]
    }
    if isPartition, !working.isEmpty, settings.replication.tracksInSyncSet {
      return ["a partitioned \(settings.leaderWord) waited for its replica \(hosts)"]
        + past
    }
    // The replica may have left the in-sync set since, and then holds up no more writes.
    if settings.replication.tracksInSyncSet { return past }
    let wait = "writes wait for " + hosts
    return ["\(wait), but \(state)", wait]
  }

  var noReplica: [String]? {
    guard isActive else { return fault == nil ? nil : inFlight }
    if scene.leaders.groups == 1, scene.situation.isPartitioned, let who = affectedLocations {
      return ["clients in \(who) reach no working replica"]
    }
    // In a partial partition, a key's replicas can be reachable through one coordinator only.
    if isPartition, lackingLocations.isEmpty {
      return ["some coordinators reach none of a key's replicas"]
    }
    let replica = settings.storage.countsLocalReplicas ? "local replica" : "replica"
    guard isPartition, faults.count == 1, !isJoint else {
      let isApart =
        settings.storage.countsLocalReplicas
        ? scene.nodes.contains {
          $0.state == .up && !simulation.reachable(simulation.clientHosts[$0.location], $0.id)
        }
        : scene.situation.isPartitioned
      let keys = scene.nodes.contains { $0.state == .up } ? "some keys" : "the keys"
      let lack = "\(keys) have no \(isApart ? "reachable" : "working") \(replica)"
      return ["\(shortage.full), so \(lack)", shortage.full, shortage.brief, lack]
    }
    return [
      "some requests find no working replica on their side of the partition",
      "some keys have no reachable replica",
    ]
  }
}

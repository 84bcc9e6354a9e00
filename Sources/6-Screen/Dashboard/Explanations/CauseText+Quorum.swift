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
          + (size.map { ", \($0) of \(replicas)" } ?? "")
      }
      return
        "reads need \(level(storage.readLevel, storage.r)), writes \(level(storage.writeLevel, storage.w))"
    }
    return storage.r == storage.w
      ? "a request needs \(storage.r) of \(replicas)"
      : "reads need \(storage.r) of \(replicas), writes \(storage.w)"
  }

  var noQuorum: Mechanism {
    guard scene.promises.isQuorumPossible else {
      let needed = counted(max(scene.promises.r ?? 0, scene.promises.w ?? 0), "replica")
      guard scene.replicationFactor >= scene.present else {
        let n = "N=\(scene.replicationFactor)"
        return ["a quorum needs \(needed), but \(n)", "\(n) is too few for a quorum"]
      }
      let left = counted(scene.replicationFactor, "node")
      return ["a quorum needs \(needed), but the ring has only \(left)", "too few nodes are left"]
    }
    if let key = blockedHotKey {
      let whose = scene.diagnosis.onlyAffected.map { $0 == .write ? "write " : "read " } ?? ""
      return ["the hot key \(key) has no \(whose)quorum"]
    }
    if !partitions.isEmpty, let reach = isolatedCoordinators ?? reach {
      return Mechanism(reach, describing: partitions)
    }
    if settings.storage.engine == .primaryReplica, scene.leaders.groups == 1, !partitions.isEmpty,
      let leader = scene.leaders.groupLeaders[0], !locations.isEmpty,
      !locations.contains(where: { simulation.reachable(simulation.clientHosts[$0], leader) })
    {
      let lack = "clients\(place(locations)) reach"
      let primary = "the \(settings.leaderWord) \(scene.name(leader))"
      return Mechanism(
        ["\(lack) neither \(primary) nor a majority", "\(lack) no majority"], describing: partitions
      )
    }
    if settings.storage.engine == .primaryReplica, scene.leaders.groups > 1,
      !partitions.isEmpty, partitions.count == faults.count
    {
      let lack = "for some keys, clients\(place(locations)) reach"
      return Mechanism(
        ["\(lack) neither a working \(settings.leaderWord) nor a majority", "\(lack) no majority"],
        describing: partitions)
    }
    let isVoterGray = !grayFailures.isEmpty && settings.storage.engine != .leaderless
    return Mechanism(
      (isVoterGray ? [rule + ", and a gray node stores nothing"] : []) + [rule])
  }

  private var rule: String {
    let (rules, storage) = (scene.rules, settings.storage)
    switch storage.engine {
    case .leaderless where storage.usesNumericQuorum && storage.w > storage.r:
      let replicas = counted(scene.replicationFactor, "replica")
      return "writes need \(storage.w) of \(replicas), reads \(storage.r)"
    case .leaderless: return Self.quorumRule(scene)
    case .raft:
      let areWrites = 10 * finding.count(with: .write) > 9 * finding.count
      let subject = areWrites ? "write" : grayFailures.isEmpty ? "leader" : "commit"
      return "a \(subject) needs \(rules.votesNeeded) of \(counted(rules.voters, "replica"))"
    default:
      guard case .majority(let size) = rules.write, finding.isMostly(.write) else {
        return "a \(settings.leaderWord) needs " + (neededVotes ?? "a majority of votes")
      }
      return "a write needs \(size) of \(counted(max(size, rules.votingMembers.count), "replica"))"
    }
  }

  /// Names the voters of a single group if some nodes have no vote, such as one that is joining.
  var neededVotes: String? {
    let (rules, voters) = (scene.rules, scene.rules.votingMembers.map(scene.name))
    guard scene.leaders.groups == 1, voters.count == rules.voters, voters.count < scene.present,
      voters.count <= 3
    else { return nil }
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

  /// Explains coordinators that a partition separates from all other nodes, but not from their clients.
  private var isolatedCoordinators: [String]? {
    let working = scene.nodes.filter { $0.state == .up && !$0.gray }
    let isolated = working.filter { node in
      scene.usable[node.location] > 0.8
        && simulation.reachable(simulation.clientHosts[node.location], node.id)
        && !working.contains { $0.id != node.id && simulation.reachable(node.id, $0.id) }
    }
    guard isolated.count == 1 else { return nil }
    return [
      "clients still send requests to \(isolated[0].name), which can't reach a quorum",
      "\(isolated[0].name) gets requests, but has no quorum",
    ]
  }

  /// Says whose requests lack a quorum during a partition. The shares of keys are the ring's.
  private var reach: [String]? {
    let storage = settings.storage
    let needed = storage.engine == .raft ? scene.rules.votesNeeded : storage.r
    let replicas = storage.engine == .raft ? scene.rules.voters : scene.replicationFactor
    let isPlain = storage.usesNumericQuorum && storage.r == storage.w && storage.quorum == .strict
    guard isPlain && simulation.movement == nil || storage.engine == .raft && grayFailures.isEmpty,
      !locations.isEmpty
    else { return nil }
    let quorum = "\(needed) of \(counted(replicas, "replica"))"
    let shares = locations.map { scene.usable[$0] }
    guard !shares.contains(1) else {
      let running = scene.nodes.filter { $0.state == .up }.map(\.id)
      let lacking = running.filter { node in
        running.count { simulation.reachable(node, $0) } < needed
      }
      let named =
        "clients also send requests through \(names(lacking)), which can't reach \(quorum)"
      return (lacking.isEmpty ? [] : [named, "\(names(lacking)) can't reach \(quorum)"])
        + ["some coordinators can't reach \(quorum)", "some coordinators lack a quorum"]
    }
    let voters = scene.rules.votingMembers
    let isEvenSplit =
      scene.leaders.groups == 1
      && voters.allSatisfy { voter in voters.count { simulation.reachable(voter, $0) } < needed }
    let whose = isEvenSplit ? "" : place(locations)
    let lack = "clients\(whose) can't reach a quorum"
    guard shares.contains(where: { $0 > 0 }) else { return ["\(lack) (\(quorum))", lack] }
    let brief = "clients reach too few replicas"
    guard scene.usable.count == 2, locations.count == 2 else {
      let range = [shares.max()!, shares.min()!].map { NumberFormat.percent(1 - $0) }.uniqued
      let keys = "for \(range.joined(separator: " to ")) of keys"
      return ["\(lack) (\(quorum)) \(keys)", "\(lack) \(keys)", brief]
    }
    let names = simulation.shortLocationNames
    let percents = shares.map { NumberFormat.percent($0) }
    if let none = shares.firstIndex(of: 0) {
      let start = "\(FaultText.subject(location: names[none])) has no quorum"
      let other = "\(names[1 - none]) only for \(percents[1 - none]) of keys"
      return ["\(start) (\(quorum)), and \(other)", "\(start), \(other)", brief]
    }
    let keys = "for \(percents[0]) of keys, \(names[1]) for \(percents[1])"
    let first = FaultText.subject(location: names[0])
    return ["\(first) reaches \(quorum) \(keys)", "\(first) has a quorum \(keys)", brief]
  }

  var syncReplica: Mechanism {
    // Each side's leaders miss the other side's nodes, so a list would have them all.
    guard partitions.isEmpty else {
      return Mechanism(["writes wait for replicas across the partition"], describing: partitions)
    }
    return ["writes waited for \(hosts)"]
  }

  var noReplica: Mechanism {
    let replica = settings.storage.countsLocalReplicas ? "local replica" : "replica"
    let state = partitions.isEmpty ? "working" : "reachable"
    let keys = locations.allSatisfy { scene.usable[$0] == 0 } ? "keys" : "some keys"
    return ["\(keys) have no \(state) \(replica)\(place(locations))"]
  }
}

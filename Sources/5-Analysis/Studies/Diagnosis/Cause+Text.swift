import ClusterSim
import Formatting

extension Cause.Kind {
  /// Whether the database rejected the request on purpose, because it could not reach a quorum, a
  /// leader or a required replica.
  var isRefusal: Bool {
    [.noQuorum, .noReplica, .noLeader, .syncReplica, .tooFewInSync, .falseSuspicion].contains(self)
  }

  /// The name of the component that served a stale read with this cause, such as "CDN" or
  /// "replicas".
  public var source: String {
    switch self {
    case .cdn: "CDN"
    case .replica, .clockSkew, .lostWrite: "replicas"
    default: rawValue
    }
  }

  /// A general explanation of the cause, which holds for every cluster at any time.
  public var summary: String {
    switch self {
    case .noQuorum: "too few of the key's replicas could respond"
    case .noReplica: "none of the key's replicas could respond"
    case .noLeader: "the request could not reach a working leader or primary"
    case .formerLeader: "the client still used a node that another had replaced"
    case .syncReplica: "the write waited for a replica that did not respond"
    case .tooFewInSync: "fewer replicas were in sync than a write needs"
    case .falseSuspicion: "the failure detector had marked a working node down"
    case .shardMove: "the key's shard was being moved"
    case .unresponsive: "the request went to a server that was not responding"
    case .unreachable: "the request needed a server on the other side of a partition"
    case .noServer: "the client or load balancer had marked all of its servers as down"
    case .packetLoss: "messages were lost, and requests waited too long for them"
    case .slow: "requests waited too long for a slow server or link"
    case .overloaded: "more requests arrived than the server could handle"
    case .distance:
      "round trips to another data center outlasted a timeout, or tied up all workers"
    case .rateLimited: "the client sent more requests than the proxy allows"
    case .serviceError: "a service that the web server called failed or timed out"
    case .timeout: "no response came in time, and the request recorded no other cause"
    case .cache: "the cached value was older than the latest write"
    case .cdn: "an edge server served a stale value"
    case .proxy: "the proxy's cache served a stale value"
    case .queue: "the latest acknowledged write was still waiting in the message queue"
    case .replica: "the replicas that responded did not have the latest write"
    case .clockSkew: "last-write-wins kept an earlier write that had a later timestamp"
    case .lostWrite: "the latest acknowledged write had been lost"
    }
  }
}

extension Diagnosis.Finding {
  /// Explains the cause in general terms, with what most of its requests have in common.
  public var summary: String {
    if isMostly(.replaying) { return "the new primary was still replaying its log" }
    if isMostly(.breaker) { return "after many errors, calls to a service were paused" }
    if isMostly(.moving) {
      return "writes to moving keys also needed the replicas that will keep them"
    }
    if isMostly(.leadership) {
      return "a majority was too far away to answer within the election timeout or the lease"
    }
    if isAfterRestart {
      return "a node was back, but the failure detector still had it marked down"
    }
    if isHotKey { return "requests for one key overloaded the servers that hold it" }
    return kind.summary
  }

  /// Whether a fifth of these requests or more didn't need the faulty host, but met queues that were
  /// full of requests that do.
  public var fillsQueues: Bool { kind != .overloaded && count(with: .queued) * 5 >= count }

  /// Whether most of these requests never got as far as the fault.
  public var wasOnlyQueued: Bool { fillsQueues && isMostly(.queued) }

  /// What follows the summary if many of the requests suffered only indirectly. Otherwise empty.
  public var sideEffect: String {
    guard fillsQueues else { return "" }
    let queued = count(with: .queued)
    let which = queued == count ? "these" : NumberFormat.count(queued) + " of these"
    return ". That filled the queues, which held up or rejected "
      + which
  }

  /// Whether the suspected node had really been down.
  private var isAfterRestart: Bool {
    kind == .falseSuspicion && !faults.isEmpty
      && faults.allSatisfy { ($0.action.isCrash || $0.action.isOutage) && !$0.isActive }
  }

  /// Whether the nodes that counted as down were really leaving.
  private func isAfterRemoval(_ simulation: Simulation) -> Bool {
    let removed = simulation.pastActions.compactMap(\.action.removedNode)
    return kind == .falseSuspicion && !hosts.isEmpty
      && hosts.map(simulation.host).allSatisfy {
        removed.contains($0.name) && (faults.isEmpty || $0.state == .left)
      }
  }

  /// Whether all of the faults are partitions that have ended.
  private var isAfterHeal: Bool {
    !faults.isEmpty && faults.allSatisfy { $0.action.isPartition && !$0.isActive }
  }

  /// Like `summary`, but with what this cluster adds, such as what keeps a group without a primary.
  public func summary(_ simulation: Simulation) -> String {
    if isAfterRemoval(simulation) { return "the request was meant for a node that had just left" }
    if kind == .cache, simulation.settings.cache.mode == .writeBack {
      return "the latest write was still in a write-back cache, or a cache had an older value"
    }
    if isHotKey, let host = hosts.first, simulation.host(host).kind == .cache {
      return "requests for one key overloaded the cache server " + simulation.host(host).name
    }
    if kind == .overloaded, !isHotKey, (1...3).contains(hosts.count) {
      let names = hosts.sorted().map { simulation.host($0).name }.listed
      if simulation.host(hosts[0]).kind == .web {
        return "every worker of \(names) was busy, or waited for another tier"
      }
      return "more requests arrived than \(names) could handle"
        + (isMostly(.hotKey) ? ", most of them for one key" : "")
    }
    if kind == .lostWrite, !simulation.hasLostWrites {
      return "the latest acknowledged write was only on a dead node or a former primary"
    }
    if kind == .packetLoss, simulation.settings.network.transport == .tcp {
      return "messages were lost, and TCP held up the later ones until it had resent them"
    }
    if kind == .replica, simulation.areStaleReadsFromDeposedLeaders {
      let leader = simulation.settings.leaderWord
      return "two nodes acted as \(leader), and the one that answered lacked the other's write"
    }
    if kind == .replica, simulation.areStaleReadsFromRetries {
      return "a delayed retry of an older write had replaced the latest one"
    }
    if kind == .noReplica, simulation.settings.storage.countsLocalReplicas {
      return "none of the key's replicas in the client's data center could respond"
    }
    let service = simulation.settings.host.readService
    if kind == .timeout, let tail = service.second?.mean,
      tail >= Double(Outcomes.stallAfter.nanoseconds)
    {
      let time = NumberFormat.duration(nanoseconds: Int64(tail))
      return
        "even a healthy server takes about \(time) for \(NumberFormat.percent(1 - service.share)) of its reads"
    }
    if kind == .timeout, simulation.settings.network.loss > 0 {
      let loss = NumberFormat.percent(simulation.settings.network.loss)
      return "no response came in time, on a network that loses \(loss) of its packets"
    }
    return obstacle(simulation)?.text ?? lostLease(simulation.settings)
      ?? summary(simulation.settings)
  }

  /// Like `summary`, with this database's word for a leader.
  public func summary(_ settings: Settings) -> String {
    guard kind == .noLeader, !isMostly(.replaying) else { return summary }
    let isManual =
      settings.storage.engine == .primaryReplica && !settings.replication.failsOverByItself
      && settings.storage.n > 1 && faults.contains(where: \.action.isCrash)
    return isManual
      ? "no working \(settings.leaderWord) was in reach, and failover is manual"
      : "the request could not reach a working " + settings.leaderWord
  }

  /// Whether the end of a partition overloads a server. No client retries, so no more requests arrive.
  public func isBurstAtHeal(_ settings: Settings) -> Bool {
    kind == .overloaded && settings.client.retries == 0 && isAfterHeal
  }

  /// Explains a lack of quorum where a request needs none, but a primary does to keep its role.
  func lostLease(_ settings: Settings) -> String? {
    guard kind == .noQuorum, settings.storage.engine == .primaryReplica else { return nil }
    if settings.replication.decider == .leaseStore {
      return "the primary reached no majority of the lease store, so it could not renew its lease"
    }
    guard settings.replication.mode == .async else { return nil }
    return "no node had the majority of votes that a \(settings.leaderWord) needs to serve"
  }

  /// What keeps a group from getting a new primary, if these requests failed for the lack of one.
  func obstacle(_ simulation: Simulation) -> FailoverObstacle? {
    guard kind == .noLeader, simulation.settings.replication.failsOverByItself else { return nil }
    let leaderships = simulation.leaderships
    return leaderships.lazy.filter { led in
      led.until != nil && leaderships.last { $0.group == led.group } == led
    }.compactMap { simulation.failoverObstacle(of: $0) }.first
  }

  /// The `promote` that lost the writes that these reads missed, if nothing else could lose any.
  public func forcedPromotion(_ simulation: Simulation) -> Action? {
    let hazards = simulation.promisesOfRun.clients.durability.hazards
    guard kind == .lostWrite, hazards.filter({ !$0.onlyOverwrites }) == [.forcedPromotion] else {
      return nil
    }
    return simulation.pastActions.map(\.action).last {
      if case .promote = $0 { true } else { false }
    }
  }

  /// The actions that caused these outcomes.
  public func blamedActions(_ simulation: Simulation) -> [Action] {
    forcedPromotion(simulation).map { [$0] } ?? faults.map(\.action)
  }

  /// Returns a heading for the cause, using the terminology of this cluster's storage engine.
  public func title(_ simulation: Simulation) -> String {
    let leader = simulation.settings.leaderWord.capitalizedFirst
    switch kind {
    case .noQuorum: return "No quorum"
    case .noReplica:
      return simulation.settings.storage.countsLocalReplicas
        ? "No local replica" : "No replica responds"
    case .noLeader where isMostly(.replaying): return leader + " not ready"
    case .noLeader: return leader + (isMostly(.partitioned) ? " unreachable" : " unavailable")
    case .formerLeader: return "Former " + leader.lowercased()
    case .syncReplica: return "Replica unavailable"
    case .tooFewInSync: return "Too few in sync"
    case .falseSuspicion where isAfterRemoval(simulation): return "Outdated route"
    case .falseSuspicion where isAfterHeal: return "Heal not detected"
    case .falseSuspicion: return isAfterRestart ? "Restart not detected" : "False suspicion"
    case .shardMove: return "Shard move"
    case .unresponsive: return "No response"
    case .unreachable: return "Server unreachable"
    case .noServer: return "No healthy server"
    case .packetLoss: return "Packet loss"
    case .slow: return "Slow responses"
    case .overloaded where isHotKey: return "Hot key"
    case .overloaded:
      let tier = hosts.first.map(simulation.tierName) ?? "server"
      return tier.capitalizedFirst + " overloaded"
    case .distance: return "Slow link"
    case .rateLimited: return "Rate limit"
    case .serviceError: return isMostly(.breaker) ? "Circuit breaker open" : "Service errors"
    case .timeout: return isMostly(.stalled) ? "High latency" : "Timeouts"
    case .cache: return "Cache"
    case .cdn: return "CDN"
    case .proxy: return "Proxy cache"
    case .queue: return "Queue lag"
    case .replica where simulation.areStaleReadsFromRetries: return "Late retry"
    case .replica where simulation.areStaleReadsFromDeposedLeaders:
      return "Deposed " + leader.lowercased()
    case .replica: return isMostly(.partitioned) ? "Partition" : "Replica lag"
    case .clockSkew: return "Clock skew"
    case .lostWrite: return simulation.hasLostWrites ? "Lost writes" : "Missing writes"
    }
  }
}

extension Settings.Storage {
  /// Whether reads or writes count only the replicas in their own data center.
  public var countsLocalReplicas: Bool {
    engine == .leaderless && (readLevel.isLocal || writeLevel.isLocal)
  }
}

extension Settings {
  /// What this database calls the node that takes a key's writes.
  public var leaderWord: String {
    storage.engine == .raft ? "leader" : replication.decider.leaderWord
  }

  public var leadersWord: String { (leaderWord + "s").replacing("ys", with: "ies") }
}

extension Simulation {
  /// Whether any write counts as lost. One on the disk of a dead primary may yet come back.
  fileprivate var hasLostWrites: Bool { lostWrites.harmful > 0 }

  /// Whether all reads go to a leader, so that only a deposed one can lack a write.
  public var areStaleReadsFromDeposedLeaders: Bool {
    let hazards = Set(promisesOfRun.database.freshReads.hazards)
    return !hazards.isDisjoint(with: [.splitBrain, .lateFencing, .localReads])
      && hazards.isDisjoint(with: [.replicaReads, .highWatermark, .changedSetting])
  }

  /// Whether every read sees the newest version, which only a retry can give to an older write.
  fileprivate var areStaleReadsFromRetries: Bool {
    promisesOfRun.database.freshReads.hazards == [.retriedWrite]
  }

  /// Whether a stale replica is one that a write has yet to reach, because of lag or of a partition.
  var areStaleReadsFromReplication: Bool {
    !areStaleReadsFromRetries && !areStaleReadsFromDeposedLeaders
  }

  /// The part of the system that a host belongs to, such as "database" or "web tier".
  public func tierName(of id: NodeID) -> String {
    switch host(id).kind {
    case .cache: return "cache"
    case .web: return "web tier"
    case .balancer: return "load balancer"
    case .tier:
      let members = tierMembers
      let name = (members.before + members.behind).first { $0.host == id }?.tier ?? "tier"
      return ["dns": "DNS", "cdn": "CDN", "services": "service", "sessions": "session store"][name]
        ?? name
    default: return "database"
    }
  }
}

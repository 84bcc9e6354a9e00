// Invariants that tests check, either at any time or once a cluster is idle.
extension Simulation {
  /// Describes each invariant that must always hold, but doesn't.
  package var brokenInvariants: [String] {
    var broken = world.ledger.lost.brokenInvariants
    if overload != nil { broken.append("the run has stopped") }
    if world.hosts.contains(where: { $0.lifecycle.isBroken }) {
      broken.append("a host took an impossible step")
    }
    if !messagesBalance { broken.append("messages don't add up") }
    if groups.servers.groups.groupIDs.contains(where: { groups.servers.hosts(ofGroup: $0).isEmpty })
    {
      broken.append("a group is empty")
    }
    if groups.raft?.isSafetyBroken == true {
      broken.append("Raft lost a committed entry")
    }
    if !shardsServedTwice.isEmpty { broken.append("two groups serve a shard") }
    if SystemTier.allCases.contains(where: { traffic(at: $0)?.arriving ?? 0 < 0 }) {
      broken.append("a tier has negative traffic")
    }
    return broken
  }

  /// Whether every request that entered a tier has left it. This must hold in an idle cluster.
  package var requestsBalance: Bool {
    tiers.compactMap { $0?.flow }.allSatisfy {
      $0.entered == $0.served + $0.passed + $0.refused + $0.lost
    }
      && webServers.indices.map(webServer).allSatisfy {
        $0.requests == $0.refused + $0.succeeded + $0.failed + $0.lost
      }
      && balancerHosts.indices.map(balancer).allSatisfy {
        $0.forwarded == $0.responded + $0.noResponse
      }
  }

  /// Whether all running members believe each other alive.
  public var membershipsAgree: Bool {
    world.storageNodes.allSatisfy { observer in
      world.storageNodes.allSatisfy { subject in
        guard world.hosts[observer.index].state == .up, world.hosts[subject.index].state == .up
        else {
          return true
        }
        return observer == subject || belief(of: observer, about: subject)?.belief == .alive
      }
    }
  }

  /// Whether every sent message is counted as delivered, lost or in flight, and the in-flight count
  /// equals the number of messages actually queued.
  public var messagesBalance: Bool {
    let counts = messageCounts
    return counts.sent == counts.delivered + counts.lost + counts.inFlight
      && counts.inFlight == countMessagesInFlight()
  }

  /// The components that still hold requests. An idle cluster must have none.
  package var leakedRequests: [String] {
    var leaks: [String] = []
    if !world.operations.isEmpty || !world.coordinations.isEmpty { leaks.append("requests") }
    if !caches.fetches.isEmpty { leaks.append("fetches") }
    if !webTier.calls.isEmpty || !webTier.forwards.isEmpty {
      leaks.append("web tier calls")
    }
    if !quorum.antiEntropy.exchanges.isEmpty { leaks.append("exchanges") }
    return leaks
  }

  /// Whether a client retried a write that may have been applied twice. Raft detects a duplicate,
  /// unless it comes too late.
  package var hasRepeatedWrites: Bool {
    world.ledger.hasRepeats && groups.raft?.hasAppliedLateWrite != false
  }

  /// The number of shard splits so far.
  package var shardSplits: Int { groups.servers.moves.splits }

  /// The shards that more than one replica group currently claims to serve. Shards are numbered
  /// from 1.
  package var shardsServedTwice: [Int] { shards(where: { $0 > 1 }) }

  /// The shards that no replica group currently serves.
  package var unservedShards: [Int] { shards(where: { $0 == 0 }) }

  private func shards(where predicate: (Int) -> Bool) -> [Int] {
    guard let sharded = world.sharded else { return [] }
    return sharded.directory.shards.indices.filter { shard in
      predicate(GroupID.all(sharded.directory.groups).count { serves(shard, group: $0) })
    }.map { $0 + 1 }
  }

  /// Whether a running server of the group would accept a write to the shard.
  private func serves(_ shard: Int, group: GroupID) -> Bool {
    if let replication = groups.primaryReplica {
      return groups.servers.present(group).contains { server in
        let node = replication.nodes[server]
        return isRunning(server) && node.serves(now: world.clock(of: groups.servers[server].host))
          && node.disk.log.holding(of: shard).ownership == .owned
      }
    }
    if let raft = groups.raft {
      // A leader can commit a write only as long as no other server has an entry of a later term.
      let present = groups.servers.present(group)
      let lastTerm = present.map { raft.nodes[$0].disk.log.lastTerm }.max()
      return present.contains { server in
        let node = raft.nodes[server]
        return isRunning(server) && node.role == .leader && node.term == lastTerm
          && node.hasCommittedInTerm
          && node.shards.entry(of: shard, parents: node.parents).ownership == .owned
      }
    }
    // With several primaries, shards never move, and every primary follows the directory.
    return world.sharded!.directory.shards[shard].group == group
  }
}

/// What Raft's leaders or the failover voters know about a node. Where they decide on failovers,
/// this takes the place of gossip.
public struct NodeContact: Equatable, Sendable {
  /// The time since the node's last heartbeat was acknowledged.
  public let silence: SimDuration
  /// The silence after which the node counts as failed.
  public let timeout: SimDuration
  /// Whether the silence can be held against the node. A Raft follower has no heartbeats to
  /// acknowledge while its leader is gone.
  public let isWatched: Bool

  /// Whether heartbeats have stopped, rather than being between two beats.
  public var isSilent: Bool { silence >= min(timeout, Simulation.State.silenceThreshold) }

  public var belief: Belief { silence >= timeout ? .dead : isSilent ? .suspect : .alive }
}

extension Simulation {
  /// The contact with each host, by `NodeID.index`. An entry is nil if the host has no replica, or
  /// if neither Raft nor voters watch it.
  public var contacts: [NodeContact?] { state.contacts() }
}

extension Simulation.State {
  /// The voters look at the heartbeats once per metrics sample, and know nothing newer in between.
  var latestVoterPoll: Instant {
    let period = Metrics.samplePeriod.nanoseconds
    return Instant(nanoseconds: world.now.nanoseconds / period * period)
  }

  func contacts() -> [NodeContact?] {
    var contacts = [NodeContact?](repeating: nil, count: world.hosts.count)
    let servers = groups.servers
    let raft = groups.raft
    let lastContact = groups.primaryReplica?.voterState?.lastContact
    guard raft != nil || lastContact != nil else { return contacts }
    for group in servers.groups.groupIDs {
      for server in servers.present(group) {
        let contact: NodeContact
        if let raft {
          contact = raftContact(with: server, in: group, raft)
        } else if let lastContact, server < lastContact.count {
          contact = NodeContact(
            silence: max(.zero, latestVoterPoll - lastContact[server]),
            timeout: world.settings.replication.lease, isWatched: true)
        } else {
          continue
        }
        // A node is in contact as long as any of its servers is.
        let host = servers[server].host.index
        if contacts[host].map({ $0.isWeaker(than: contact) }) ?? true { contacts[host] = contact }
      }
    }
    return contacts
  }

  /// A leader watches its followers' acknowledgments, and the followers watch its heartbeats.
  private func raftContact(with server: Int, in group: GroupID, _ raft: RaftEngine) -> NodeContact {
    let servers = groups.servers
    func isUp(_ server: Int) -> Bool { world.hosts[servers[server].host.index].state == .up }
    /// The time since `time` on a server's own clock.
    func since(_ time: Int64, at server: Int) -> Int64 {
      time == .min ? world.now.nanoseconds : max(0, world.clock(of: servers[server].host) - time)
    }
    func contact(_ silence: Int64, isWatched: Bool = true) -> NodeContact {
      NodeContact(
        silence: SimDuration(nanoseconds: silence), timeout: world.settings.raft.electionMax,
        isWatched: isWatched)
    }
    let present = servers.present(group)
    let leader = servers.leaderships.last { $0.group == group }
      .flatMap { servers.server(of: group, on: $0.host) }
    guard let leader else { return contact(world.now.nanoseconds, isWatched: false) }
    let node = raft.nodes[leader]
    let isLeading = isUp(leader) && node.role == .leader
    // A leader that a majority no longer hears is about to be replaced.
    let heard = present.filter { $0 != leader }.map { since(raft.nodes[$0].lastContact, at: $0) }
    let needed = present.count / 2
    let leaderSilence =
      needed == 0 ? (isLeading ? 0 : world.now.nanoseconds) : heard.sorted()[needed - 1]
    if server == leader { return contact(leaderSilence, isWatched: isLeading || !isUp(leader)) }
    let ackedAt = node.progress[servers[server].slot].ackedAt
    let isNew = ackedAt == .min && world.reachable(servers[leader].host, servers[server].host)
    return contact(
      since(isNew && isUp(server) ? node.electedAt : ackedAt, at: leader),
      isWatched: !isUp(server)
        || isLeading && leaderSilence < world.settings.raft.electionMax.nanoseconds)
  }
}

extension NodeContact {
  fileprivate func isWeaker(than other: NodeContact) -> Bool {
    isWatched == other.isWatched ? silence > other.silence : other.isWatched
  }
}

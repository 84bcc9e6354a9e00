/// How close a failure detector is to giving up on one node.
public struct Silence: Equatable, Sendable {
  /// The time since the last heartbeat. Under SWIM, it is the age of the open probe or suspicion.
  /// Nil if the detector keeps no such time.
  public let duration: SimDuration?
  /// The silences at which the detector acts, in ascending order. They can differ between nodes.
  public let thresholds: [SimDuration]
  /// How many of the thresholds the detector has acted on. Detectors check only at intervals, so
  /// `progress` may exceed a threshold shortly before it counts as passed.
  public let passed: Int
  /// The position on the scale of `thresholds`.
  public let progress: SimDuration
  /// The Raft group whose election timer this is.
  public var group: GroupID?

  /// How exactly the times of past heartbeats are known.
  public static let resolution = Member.arrivalSlot

  init(
    _ duration: SimDuration?, thresholds: [SimDuration], passed: Int, progress: SimDuration? = nil
  ) {
    (self.duration, self.thresholds, self.passed) = (duration, thresholds, passed)
    self.progress = progress ?? duration ?? .zero
  }
}

extension Simulation {
  /// The silence of each host, by `NodeID.index`, for whichever detector the database acts on.
  ///
  /// With gossip, it is what `observer` knows about the host. With failover voters, it is what a
  /// majority of them knows. With Raft, it is the host's own election timer, which measures the
  /// silence of its leader. Without a detector, it is how long the host has been down.
  public func silences(seenBy observer: NodeID?) -> [Silence?] {
    var silences = [Silence?](repeating: nil, count: world.hosts.count)
    if settings.actsOnGossip {
      guard let observer, let member = world.members[observer.index] else { return silences }
      let silence = gossipSilence(member)
      for node in storageNodes
      where node != observer && member.table.hasEntry(for: node) && member.table.isKnown(node)
        && member.table.belief(node) != .left
      {
        silences[node.index] = silence(node)
      }
    } else if let raft = groups.raft {
      addElectionTimers(raft, to: &silences)
    } else if let engine = groups.primaryReplica, engine.voterState != nil {
      addLeases(engine, to: &silences)
    } else {
      for fault in injected.activeFaults.reversed() {
        for node in fault.down ?? [] {
          silences[node.index] = Silence(now - fault.timeline.at, thresholds: [], passed: 0)
        }
      }
    }
    return silences
  }

  /// When `observer` heard of a new heartbeat of `node`, over at least the last 32s and oldest first. Each time is the
  /// middle of a slot of `Silence.resolution`. Empty under SWIM, and for more than `HeartbeatRecord.maxNodes`.
  public func arrivals(of node: NodeID, at observer: NodeID) -> [Instant] {
    guard let all = world.members[observer.index]?.arrivals, node.index < all.count else {
      return []
    }
    let slot = Silence.resolution.nanoseconds
    return all[node.index].slots.map { Instant(nanoseconds: Int64($0) * slot + slot / 2) }
  }

  /// How many running nodes other than `node` take it for alive, suspect and dead.
  public func census(of node: NodeID) -> (alive: Int, suspect: Int, dead: Int) {
    let (suspect, dead) = (world.census.suspecting(node), world.census.believingDead(node))
    let others = world.census.observers - (world.hosts[node.index].state == .up ? 1 : 0)
    return (max(0, others - suspect - dead), suspect, dead)
  }

  /// The node that `observer` pings in its current SWIM period.
  public func probeTarget(of observer: NodeID) -> NodeID? {
    settings.membership.detector == .swim ? world.members[observer.index]?.swim.probe?.target : nil
  }

  /// The failover voters that watch a node, and whether each acknowledged its latest heartbeat.
  public func voters(watching node: NodeID) -> [(voter: NodeID, isInContact: Bool)] {
    guard let engine = groups.primaryReplica, let voters = engine.voterState,
      let group = groups.servers.groups.groupIDs.first(where: {
        groups.servers.server(of: $0, on: node) != nil
      })
    else { return [] }
    return engine.voters(of: group, groups.servers, world).map {
      ($0, voters.heartbeats.lastContact(of: node, withMajorityOf: [$0]) >= state.latestVoterPoll)
    }
  }

  private func gossipSilence(_ member: Member) -> (NodeID) -> Silence {
    let (settings, now, table) = (settings.membership, now.nanoseconds, member.table)
    func passed(_ node: NodeID) -> Int {
      table.belief(node) == .dead ? 2 : table.belief(node) == .suspect ? 1 : 0
    }
    func heartbeat(_ node: NodeID, _ thresholds: [SimDuration]) -> Silence {
      Silence(
        SimDuration(nanoseconds: now - table.rose(node)), thresholds: thresholds,
        passed: passed(node))
    }
    switch settings.detector {
    case .heartbeat:
      return { heartbeat($0, [settings.suspectAfter, settings.suspectAfter + settings.deadAfter]) }
    case .phi:
      let levels = [min(settings.phiSuspect, settings.phiThreshold), settings.phiThreshold].map {
        (phi: $0, deviations: settings.phiModel == .normal ? Self.deviations(forPhi: $0) : 0)
      }
      return { node in
        heartbeat(node, levels.map { member.phi.silence(of: node, at: $0, settings: settings) })
      }
    case .swim:
      let suspicions = member.swim.openSuspicions(table, settings)
      let period = settings.swimPeriod
      let longest = suspicionTimeout(members: table.peerCount + 1)
      return { node in
        // A suspicion begins where somebody's probe has gone unanswered for a period.
        if let (since, timeout) = suspicions[node] {
          let age = SimDuration(nanoseconds: now - since)
          return Silence(
            age, thresholds: [period, period + SimDuration(nanoseconds: timeout)],
            passed: passed(node), progress: period + age)
        }
        let probe = member.swim.probe.flatMap { $0.target == node ? $0 : nil }
        return Silence(
          probe.map { $0.isAcked ? .zero : SimDuration(nanoseconds: now - $0.sentAt) },
          thresholds: [period, period + longest], passed: passed(node))
      }
    }
  }

  /// A host has a timer for each group that it follows. The one that has missed most heartbeats is
  /// chosen, or else the first, so that the choice doesn't change with every heartbeat.
  private func addElectionTimers(_ raft: RaftEngine, to silences: inout [Silence?]) {
    let longest = settings.raft.electionMax.nanoseconds
    func missedHeartbeats(_ silence: Silence) -> Int64 {
      guard let duration = silence.duration else { return .max }
      return max(0, duration.nanoseconds / settings.raft.heartbeat.nanoseconds - 1)
    }
    for group in groups.servers.groups.groupIDs {
      for server in groups.servers.present(group) where isRunning(server) {
        let (node, host) = (raft.nodes[server], groups.servers[server].host)
        guard node.role != .leader, node.isVoter else { continue }
        let clock = world.clock(of: host)
        let heardAt = node.lastContact == .min ? nil : node.lastContact
        let timeout = heardAt.map { min(longest, node.electionDue - $0) } ?? longest
        var timer = Silence(
          heardAt.map { SimDuration(nanoseconds: max(0, clock - $0)) },
          thresholds: [SimDuration(nanoseconds: timeout)], passed: node.role == .follower ? 0 : 1,
          progress: SimDuration(nanoseconds: max(0, timeout - (node.electionDue - clock))))
        timer.group = group
        if silences[host.index].map({ missedHeartbeats($0) < missedHeartbeats(timer) }) ?? true {
          silences[host.index] = timer
        }
      }
    }
  }

  /// A fenced primary has a threshold of its own before the lease, at which it stops serving.
  private func addLeases(_ engine: PrimaryReplicaEngine, to silences: inout [Silence?]) {
    let replication = settings.replication
    let isFencedEarly = replication.fencing && replication.stepDown < replication.lease
    let primaries = NodeSet(
      groups.servers.indices.filter { engine.nodes[$0].role == .primary }.map {
        groups.servers[$0].host
      })
    for (index, contact) in contacts.enumerated() {
      guard let contact else { continue }
      let stepsDown = isFencedEarly && primaries.contains(NodeID(UInt16(index)))
      let thresholds = (stepsDown ? [replication.stepDown] : []) + [contact.timeout]
      silences[index] = Silence(
        contact.silence, thresholds: thresholds, passed: thresholds.count { contact.silence >= $0 })
    }
  }
}

import ClusterSim

/// What a replica group whose leader or primary has failed is waiting for.
struct AwaitedFailover {
  /// A few words for a row of a diagram, such as "the lease expires in 15s".
  let label: String
  /// A sentence that stands by itself. It has no countdown, because an example stays on the screen.
  let brief: String
  let explanation: String

  private init(_ label: String, brief: String, because: String = "") {
    (self.label, self.brief) = (label, brief)
    explanation = because.isEmpty ? brief : because
  }

  /// Nil if the group has a leader that the others have no reason to replace.
  init?(group: GroupID, _ simulation: Simulation) {
    guard group.index < simulation.electingGroups else { return nil }
    let hosts = simulation.hosts(ofGroup: group)
    let leaderships = simulation.leaderships.filter { $0.group == group }
    func isUp(_ host: NodeID) -> Bool { simulation.world.hosts[host.index].state == .up }
    func hasMajority(_ host: NodeID) -> Bool {
      isUp(host) && 2 * hosts.count { isUp($0) && simulation.reachable(host, $0) } > hosts.count
    }
    guard let engine = simulation.groups.primaryReplica else {
      guard !leaderships.contains(where: { $0.until == nil && hasMajority($0.host) }) else {
        return nil
      }
      self =
        hosts.contains(where: hasMajority)
        ? Self(
          "no leader yet", brief: "No leader has been elected yet.",
          because: "A follower starts an election when its timer runs out, at most "
            + "\(simulation.settings.raft.electionMax.rounded) after it last heard from a leader.")
        : Self("no majority", brief: "No server reaches a majority, so none can be elected.")
      return
    }
    guard let last = leaderships.last,
      let server = simulation.groups.servers.server(of: group, on: last.host)
    else { return nil }
    let (settings, name) = (simulation.settings.replication, simulation.speaker(last.host))
    let primary = engine.voterState?.primaries[group] ?? server
    if let promoted = simulation.groups.servers.present(group).first(where: {
      engine.nodes[$0].role == .primary && !engine.nodes[$0].isReady
        && isUp(simulation.groups.servers[$0].host)
    }) {
      let name = simulation.speaker(simulation.groups.servers[promoted].host)
      self = Self("\(name) is not ready", brief: "\(name) is promoted, but not ready to serve yet.")
      return
    }
    let silence = engine.voterState.flatMap {
      $0.lastContact.indices.contains(primary) ? simulation.now - $0.lastContact[primary] : nil
    }
    let isMissed =
      silence.map { $0 > Metrics.samplePeriod * 2 }
      ?? (settings.failsOverByItself && !hasMajority(last.host))
    guard isMissed || last.until != nil || !isUp(last.host) else { return nil }
    if !settings.failsOverByItself {
      self = Self(
        "nobody promotes a replica", brief: "Nobody promotes a replica.",
        because: "Failover is manual. The group has no primary until \(name) returns, or an "
          + "operator promotes a replica.")
    } else if let obstacle = simulation.failoverObstacle(of: last) {
      self = Self(obstacle.text, brief: "No failover is coming: \(obstacle.text).")
    } else if let silence, silence < settings.lease {
      let left = (settings.lease - silence).rounded
      let isLease = settings.decider == .leaseStore
      self = Self(
        isLease ? "the lease expires in \(left)" : "the voters wait \(left) more",
        brief: "No replica has taken over yet.",
        because: "The voters have not heard from \(name) for \(silence.rounded). They can't tell "
          + "dead from slow, so they replace it only after \(settings.lease.rounded).")
    } else {
      self = Self(
        "no replica has taken over", brief: "No replica has taken over yet.",
        because: silence == nil
          ? "A replica asks the others to fail over once its failure detector has declared "
            + "\(name) dead."
          : "The voters have given up on \(name), and are choosing its successor.")
    }
  }
}

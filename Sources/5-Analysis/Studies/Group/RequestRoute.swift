import ClusterSim

/// Where the reads or the writes of one data center's clients go, in a cluster of one replica group.
public struct RequestRoute: Equatable {
  public enum Obstacle: Sendable { case partition, noLeader }

  /// The data center of the server that should answer.
  public let end: Int
  /// That server, unless any replica there may answer.
  public private(set) var leader: NodeID?
  public private(set) var obstacle: Obstacle?

  /// Returns nil if the requests have no one end: before the first election, with several groups, or if
  /// they can get to leaders in two data centers.
  public init?(_ kind: RequestKind, from location: Int, _ simulation: Simulation) {
    guard Leaders(simulation).groupsWithKeys == [.first], location < simulation.clientHosts.count
    else {
      return nil
    }
    let (client, settings) = (simulation.clientHosts[location], simulation.settings)
    let entries = simulation.storageViews.filter {
      $0.state == .up && simulation.areConnected(client, $0.id)
    }
    let hasStandbys = settings.storage.engine == .raft || settings.replication.failover != .cold
    if kind == .read, settings.readsAnyReplica, hasStandbys {
      let members = simulation.members(ofGroup: .first)
      let ends = Set(entries.filter { members.contains($0.id) }.map(\.location))
      let hasLeftOwn = !members.contains {
        simulation.host($0).location == location && simulation.clientsUse($0, location: location)
      }
      guard
        ends.contains(location) || ends.count == 1 && hasLeftOwn && settings.client.remoteFailover
      else { return nil }
      end = ends.contains(location) ? location : ends.first!
      return
    }
    // A node passes on a request, unless the client's driver sends it to the leader itself.
    let known = simulation.leader(ofGroup: .first, knownTo: location)
    func isInReach(_ host: NodeID) -> Bool {
      simulation.areConnected(client, host)
        || known == nil && entries.contains { simulation.areConnected($0.id, host) }
    }
    let acting = simulation.leaderships.filter {
      $0.group == .first && $0.until == nil && simulation.host($0.host).state == .up
        && isInReach($0.host)
    }
    let newest = acting.filter { $0.host == known ?? $0.host }
      .max { ($0.term, $0.from) < ($1.term, $1.from) }
    let ends = Set(acting.map { simulation.host($0.host).location })
    guard ends.count < 2 || settings.client.routing == .direct,
      let leadership = newest ?? simulation.leaderships.last(where: { $0.host == known })
        ?? simulation.latestLeadership(ofGroup: .first)
    else { return nil }
    end = simulation.host(leadership.host).location
    leader = leadership.host
    guard newest == nil else { return }
    obstacle = isInReach(leadership.host) ? .noLeader : .partition
  }
}

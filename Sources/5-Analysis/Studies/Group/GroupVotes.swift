import ClusterSim
import Formatting

/// Counts the votes that decide who leads a replica group, by the links and hosts as they are now.
public struct GroupVotes {
  /// Hosts that reach each other and nobody else.
  public struct Side: Equatable {
    public let hosts: [NodeID]
    public let votes: Int
  }

  /// The hosts that vote, whether or not they are running. Empty if nothing is voted on.
  public let voters: [NodeID]
  /// The voters that run, but are not counted.
  public private(set) var idle: [NodeID] = []
  private let simulation: Simulation

  public init(ofGroup group: GroupID, _ simulation: Simulation) {
    self.simulation = simulation
    let replication = simulation.settings.replication
    let members = simulation.promises.rules(ofGroup: group).votingMembers
    guard simulation.settings.storage.engine == .primaryReplica else {
      voters = members
      return
    }
    let watching = simulation.members(ofGroup: group).first.map(simulation.voters(watching:)) ?? []
    if watching.isEmpty {
      // Without fencing, any replica may promote itself.
      voters = replication.fencing ? members : []
    } else {
      voters = replication.fencing || replication.failsOverByItself ? watching.map(\.voter) : []
    }
  }

  /// The same count without the gray voters. They still vote, but acknowledge no write.
  public var withoutGray: GroupVotes {
    var votes = self
    votes.idle = voters.filter { simulation.host($0).state == .up && simulation.host($0).gray }
    return votes
  }

  public var needed: Int { voters.count / 2 + 1 }
  public var running: Int { count { _ in true } }

  /// The running voters that exchange messages with a host, which may be one of them.
  public func reached(by host: NodeID) -> Int { count { simulation.areConnected(host, $0) } }

  /// Whether a host has the votes to lead, or needs none.
  public func suffice(for host: NodeID, without absent: NodeID? = nil) -> Bool {
    voters.isEmpty || count { $0 != absent && simulation.areConnected(host, $0) } >= needed
  }

  /// The sides into which partitions divide the nodes and the voters. Nil if some links join two sides,
  /// as those of a bridge do.
  public var sides: [Side]? {
    let nodes = simulation.storageNodes.filter { simulation.host($0).state != .left }
    let hosts = nodes + voters.filter { !nodes.contains($0) }
    let sides = hosts.map { host in hosts.filter { simulation.areConnected(host, $0) } }.uniqued
    guard sides.joined().count == hosts.count else { return nil }
    return sides.map { Side(hosts: $0, votes: count(where: $0.contains)) }
  }

  private func count(where isCounted: (NodeID) -> Bool) -> Int {
    voters.count { simulation.host($0).state == .up && !idle.contains($0) && isCounted($0) }
  }
}

extension Simulation {
  /// The hosts of a replica group's servers, without those that are still joining.
  func members(ofGroup group: GroupID) -> [NodeID] {
    guard settings.storage.engine == .raft else {
      return replicaGroups[group].filter(\.counts).map(\.host)
    }
    return promises.rules(ofGroup: group).votingMembers
  }

  /// The partition that leaves a leader on the small side, with clients. That side is its data center if
  /// the others can replace it. Nil unless the group fails over by itself.
  public func partition(deposing leader: NodeID, ofGroup group: GroupID) -> PartitionShape? {
    let members = members(ofGroup: group)
    guard settings.storage.engine == .raft || settings.replication.failsOverByItself,
      members.count > 1
    else { return nil }
    let (site, voters) = (host(leader).location, GroupVotes(ofGroup: group, self).voters)
    let deciders = voters.isEmpty ? members : voters
    func isElsewhere(_ id: NodeID) -> Bool { host(id).location != site }
    let isReplaced =
      2 * deciders.count(where: isElsewhere) > deciders.count
      && members.contains(where: isElsewhere)
    return isReplaced && configuration.locations.dropFirst(site).first?.weight != 0
      ? .dataCenter(location: locationNames[site]) : .peers(node: host(leader).name)
  }

  /// Whether messages pass between two hosts in both directions.
  public func areConnected(_ one: NodeID, _ other: NodeID) -> Bool {
    one == other || reachable(one, other) && reachable(other, one)
  }
}

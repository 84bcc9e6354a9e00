import ClusterSim

/// Something that happens to a cluster, in the terms in which we record what is known of a product.
public struct ClusterEvent: Equatable, Sendable {
  /// The raw values are the words of `products.yaml`.
  public enum Kind: String, CaseIterable, Sendable {
    case crash, outage, pause, partition
    case partialPartition = "partial-partition"
    case badLink = "bad-link"
    case slowNode = "slow-node"
    case grayFailure = "gray-failure"
    case clockSkew = "clock-skew"
    case restart
    case longOutage = "long-outage"
    case emptyReturn = "empty-return"
    case laggingFailover = "lagging-failover"
    case switchover
    case memberChange = "member-change"
    case memberChangeWhileDown = "member-change-while-down"
    case replicationFactor = "replication-factor"
    case load, other

    var noun: String {
      switch self {
      case .crash: "a crash"
      case .outage: "the loss of several hosts"
      case .pause: "a pause"
      case .partition: "a partition"
      case .partialPartition: "a partial partition"
      case .badLink: "a slow or lossy link"
      case .slowNode: "a slow node or disk"
      case .grayFailure: "a gray failure"
      case .clockSkew: "clock skew"
      case .restart: "a restart"
      case .longOutage: "a return after a long outage"
      case .emptyReturn: "a return without data"
      case .laggingFailover: "a failover while a replica lags"
      case .switchover: "a change of leader by hand"
      case .memberChange: "a change of members"
      case .memberChangeWhileDown: "a change of members with one down"
      case .replicationFactor: "a new replication factor"
      case .load: "overload"
      case .other: "this action"
      }
    }

    /// Whether later verdicts depend on the event even when no fault is left.
    var isLasting: Bool {
      [.longOutage, .emptyReturn, .memberChangeWhileDown, .replicationFactor].contains(self)
    }
  }

  enum Role: String, Sendable { case leader, follower }

  let kind: Kind
  /// What the host was when the event began. Nil if the event is not about one host.
  let role: Role?

  init(_ kind: Kind, _ role: Role? = nil) { (self.kind, self.role) = (kind, role) }
}

/// Turns a series of actions into events. The same action can be different events: a `restart` after
/// a `wipe` is a return without data.
struct EventReader {
  private struct Absence {
    let host: NodeID
    let since: Instant
    let role: ClusterEvent.Role
    /// The fault that stopped the host.
    let cause: Action
    var isWiped = false
  }

  private let simulation: Simulation
  private var absences: [Absence] = []

  /// After this long, products begin to give up on a node. Shorter hint windows count too.
  private static let longOutage = SimDuration.seconds(300)

  init(_ simulation: Simulation) { self.simulation = simulation }

  /// Returns the events of each action that the simulation remembers.
  mutating func readPast() -> [[ClusterEvent]] {
    simulation.pastActions.map { read($0.action, at: $0.at) }
  }

  /// The events that an active fault stands for by itself.
  func events(of fault: FaultTimeline) -> [ClusterEvent] {
    var fresh = EventReader(simulation)
    return fresh.read(fault.action, at: fault.at).filter { $0.kind != .laggingFailover }
  }

  mutating func read(_ written: Action, at time: Instant) -> [ClusterEvent] {
    let action = (try? simulation.resolvingLeader(in: written)) ?? written
    switch action {
    case .kill(let name), .wipe(let name), .freeze(let name):
      guard let host = databaseHost(name) else { return [ClusterEvent(.other)] }
      let role = stop(host, by: action, at: time)
      let kind: ClusterEvent.Kind = action == .freeze(host: name) ? .pause : .crash
      return [ClusterEvent(kind, role)] + (absences.count > 1 ? [ClusterEvent(.outage)] : [])
        + failover(of: [host], at: time)
    case .outage(let place):
      let hosts = simulation.storageNodes.filter {
        let host = simulation.host($0)
        return simulation.locationNames[host.location] == place
          || host.zone.map { simulation.zoneNames[$0] } == place
      }
      for host in hosts { stop(host, by: action, at: time) }
      return [ClusterEvent(.outage)] + failover(of: hosts, at: time)
    case .restart(let name), .thaw(let name), .recover(let name):
      let host = simulation.hostID(named: name)
      return resume(at: time) { $0.host == host }
    case .heal(let number):
      let healed = simulation.faults.first { $0.number == number }?.action
      return resume(at: time) { number == nil ? $0.cause.verb == "outage" : $0.cause == healed }
    case .partition(.bridge), .partition(.majoritiesRing), .partition(.oneWay):
      return [ClusterEvent(.partialPartition)]
    case .partition: return [ClusterEvent(.partition)]
    case .fault(let verb, let name, let amounts):
      guard let host = databaseHost(name) else { return [ClusterEvent(.other)] }
      return [ClusterEvent(Self.kind(ofFault: verb, amounts), role(of: host, at: time))]
    case .burst, .hotKey: return [ClusterEvent(.load)]
    case .transfer, .promote: return [ClusterEvent(.switchover)]
    case .join, .add(.replica, _, _), .add(.shard, _, _), .add(.dataCenter, _, _):
      return [ClusterEvent(absences.isEmpty ? .memberChange : .memberChangeWhileDown)]
    case .decommission(let name), .remove(let name):
      let host = databaseHost(name)
      guard host != nil || [.replica, .shard].contains(MachineKind(rawValue: name)) else {
        return [ClusterEvent(.other)]
      }
      // Removing the node that is down is how a product expects to be repaired.
      absences.removeAll { $0.host == host }
      return [ClusterEvent(absences.isEmpty ? .memberChange : .memberChangeWhileDown)]
    case .set("storage.n", _): return [ClusterEvent(.replicationFactor)]
    default: return action.isSetting ? [] : [ClusterEvent(.other)]
    }
  }

  private static func kind(ofFault verb: String, _ amounts: [Amount]) -> ClusterEvent.Kind {
    switch verb {
    case "slow": .slowNode
    case "gray": .grayFailure
    case "skew": .clockSkew
    case "lossy" where amounts == [.share(1)]: .partition
    case "lossy", "delay", "duplicate", "reorder": .badLink
    default: .other
    }
  }

  private func databaseHost(_ name: String) -> NodeID? {
    simulation.hostID(named: name).flatMap {
      [.storage, .voter].contains(simulation.host($0).kind) ? $0 : nil
    }
  }

  private func role(of host: NodeID, at time: Instant) -> ClusterEvent.Role {
    let leads = simulation.leaderships.contains {
      $0.host == host && $0.from <= time && time <= $0.until ?? time
    }
    return leads ? .leader : .follower
  }

  @discardableResult
  private mutating func stop(_ host: NodeID, by action: Action, at time: Instant)
    -> ClusterEvent.Role
  {
    if !absences.contains(where: { $0.host == host }) {
      absences.append(
        Absence(host: host, since: time, role: role(of: host, at: time), cause: action))
    }
    let index = absences.firstIndex { $0.host == host }!
    if case .wipe = action { absences[index].isWiped = true }
    return absences[index].role
  }

  private mutating func resume(at time: Instant, where isChosen: (Absence) -> Bool)
    -> [ClusterEvent]
  {
    let storage = simulation.settings.storage
    let limit = storage.engine == .leaderless ? min(storage.hintWindow, Self.longOutage) : nil
    let returning = absences.filter(isChosen)
    absences.removeAll(where: isChosen)
    return returning.compactMap { absence in
      if absence.isWiped { return ClusterEvent(.emptyReturn, absence.role) }
      if time - absence.since > limit ?? Self.longOutage {
        return ClusterEvent(.longOutage, absence.role)
      }
      return absence.cause.verb == "freeze" ? nil : ClusterEvent(.restart, absence.role)
    }
  }

  /// A lagging failover, if one of these hosts leads and another node is far behind.
  private func failover(of hosts: [NodeID], at time: Instant) -> [ClusterEvent] {
    let (settings, names) = (simulation.settings, hosts.map { simulation.host($0).name })
    let isLagging =
      settings.storage.engine == .primaryReplica && settings.replication.failsOverByItself
      && hosts.contains { role(of: $0, at: time) == .leader }
      && simulation.configuration.nodes.contains {
        $0.properties.lag > .zero && !names.contains($0.name)
      }
    return isLagging ? [ClusterEvent(.laggingFailover)] : []
  }
}

import ClusterSim
import Formatting
import Studies

/// What failures that differ only in their target have in common, and the words for them.
struct FailureKind: Hashable, Sendable {
  /// What fails. A `node` is neither leader nor follower, because the database is leaderless or every
  /// node leads some shards.
  enum Subject: Hashable, Sendable {
    case leader, follower, spare, node, voter, zone, dataCenter
    case server(tier: String)
    /// The failure has no target of its own, as a burst of traffic has none.
    case cluster

    var isDatabaseNode: Bool { [.leader, .follower, .spare, .node].contains(self) }
  }

  let subject: Subject
  /// What one such subject is called, such as `primary` or `Sentinel`.
  let noun: String
  /// What happens to the subject, such as `dies`. For the whole cluster, this is the title.
  let predicate: String
  /// The predicate without its details, for a narrow column.
  let briefPredicate: String

  init(_ risk: Risk, in simulation: Simulation, product: Product?) {
    let subject = Self.subject(of: risk.action, in: simulation)
    self.subject = subject
    noun = Self.noun(for: subject, simulation, product)
    predicate = Self.predicate(of: risk, simulation)
    briefPredicate = Self.briefPredicate(of: risk.action, subject) ?? predicate
  }

  private static func subject(of action: Action, in simulation: Simulation) -> Subject {
    var name = action.host
    switch action {
    case .outage(let name): return simulation.zoneNames.contains(name) ? .zone : .dataCenter
    case .partition(.dataCenter): return simulation.locationNames.count > 2 ? .dataCenter : .cluster
    case .partition(.peers(let node)): name = node
    default: break
    }
    guard let host = name.flatMap(simulation.hostID).map(simulation.host) else { return .cluster }
    switch host.kind {
    case .voter: return .voter
    case .web: return .server(tier: "web server")
    case .tier: return .server(tier: "\(simulation.tierName(of: host.id)) host")
    case .cache, .balancer, .clients: return .server(tier: simulation.tierName(of: host.id))
    case .storage:
      let settings = simulation.settings
      let hasRoles =
        [.raft, .primaryReplica].contains(settings.storage.engine)
        && (simulation.replicaGroups.count == 1 || settings.replication.decider == .masters)
      guard hasRoles else { return .node }
      if simulation.leaders.contains(host.id) { return .leader }
      let members =
        simulation.replicaGroups.joined().map(\.host)
        + simulation.raftGroups.flatMap(\.servers).map(\.host)
      return members.contains(host.id) ? .follower : .spare
    }
  }

  private static func noun(for subject: Subject, _ simulation: Simulation, _ product: Product?)
    -> String
  {
    let decider = simulation.settings.replication.decider
    let isRaft = simulation.settings.storage.engine == .raft
    switch subject {
    case .leader: return isRaft ? "leader" : decider.leaderWord
    case .follower: return isRaft || decider == .controllers ? "follower" : "replica"
    case .spare: return "spare node"
    case .node: return "node"
    case .voter: return product?.voters?.name ?? "voter"
    case .zone where simulation.zoneNames.allSatisfy { $0.lowercased().contains("rack") }:
      return "rack"
    // The zones of a pasted Redis Cluster are the machines that its nodes share.
    case .zone: return decider == .masters ? "machine" : "zone"
    case .dataCenter: return "data center"
    case .server(let tier): return tier
    case .cluster: return "cluster"
    }
  }

  private static func predicate(of risk: Risk, _ simulation: Simulation) -> String {
    switch risk.action {
    case .outage: "goes down"
    case .partition(.dataCenter):
      simulation.locationNames.count > 2 ? "is partitioned" : "The data centers are partitioned"
    case .partition(.peers): "is partitioned from its peers"
    case .partition: "A minority is partitioned"
    case .kill: "dies"
    case .freeze: "freezes"
    case .wipe: risk.simultaneous.isEmpty ? "is wiped" : "restarts empty"
    case .fault(let kind, let host, let amounts): kind.words(host: host, amounts: amounts).failure
    case .burst(let factor, _): "Traffic bursts to \(Int(factor))x"
    case .hotKey(let share, _): "One key gets \(NumberFormat.percent(share)) of requests"
    case .coldCache: "The caches are emptied"
    default: risk.action.record.name.capitalizedFirst
    }
  }

  private static func briefPredicate(of action: Action, _ subject: Subject) -> String? {
    switch action {
    case .partition(.dataCenter) where subject == .cluster: "The network is partitioned"
    case .partition(.peers): "loses its peers"
    case .fault(let kind, let host, let amounts):
      kind.words(host: host, amounts: amounts).briefFailure
    case .hotKey: "One key is hot"
    default: nil
    }
  }

  /// Names some of the `total` subjects of this kind, such as `The primary`, `Any follower` or `n2`.
  ///
  /// - Parameter areAlike: Whether the failure costs about the same on each of `targets`.
  func name(_ targets: [String], of total: Int, areAlike: Bool) -> String {
    let some = ("aeiouAEIOU".contains(noun.prefix(1)) ? "An " : "A ") + noun
    if total == 1 { return "The \(noun)" }
    if targets.count == total { return areAlike ? "Any \(noun)" : some }
    return targets.count <= 4
      ? targets.listed(with: "or") : "One of \(counted(targets.count, noun))"
  }
}

extension FailureResults {
  /// The measured failures under names that are the same in every cluster, such as `Leader dies`.
  /// Each has its trials on all targets, the worst first.
  public var byRole: [String: [Risk]] {
    Dictionary(grouping: failures.filter { $0.risk.cost != nil }) { failure in
      let kind = failure.kind
      if case .partition(.dataCenter) = failure.risk.action { return "Data center is partitioned" }
      let role =
        switch kind.subject {
        case .cluster: ""
        case .server: kind.noun + " "
        case .dataCenter: "data center "
        default: "\(kind.subject) "
        }
      return (role + kind.briefPredicate).capitalizedFirst
    }.mapValues { $0.map(\.risk).worstFirst { $0 } }
  }
}

extension Risk {
  /// The name of the host or the location that fails.
  var victim: String {
    if case .partition(.dataCenter(let name)) = action { name } else { target }
  }
}

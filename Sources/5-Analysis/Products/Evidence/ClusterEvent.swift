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
    /// The end of a fault, other than a restart.
    case heal
    case longOutage = "long-outage"
    case emptyReturn = "empty-return"
    case laggingFailover = "lagging-failover"
    case switchover
    case memberChange = "member-change"
    case memberChangeWhileDown = "member-change-while-down"
    case replicationFactor = "replication-factor"
    case load, other
    /// Stands for several events in a row.
    case series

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
      case .heal: "the end of a fault"
      case .longOutage: "a long outage"
      case .emptyReturn: "a return without data"
      case .laggingFailover: "a failover while a replica lags"
      case .switchover: "a change of leader by hand"
      case .memberChange: "a change of members"
      case .memberChangeWhileDown: "a member change with one down"
      case .replicationFactor: "a new replication factor"
      case .load: "overload"
      case .other: "this action"
      case .series: "this series of faults"
      }
    }

    /// Whether a known difference in such an event also concerns the verdicts on later ones.
    var isLasting: Bool {
      [.longOutage, .emptyReturn, .memberChangeWhileDown, .replicationFactor].contains(self)
    }
  }

  /// What a target of the event was at that moment.
  enum Role: String, CaseIterable, Sendable {
    case leader, follower
    /// A Sentinel, controller, arbiter or member of Patroni's etcd, even on the host of a node.
    case voter
  }

  /// Tells apart the events of one kind that a product may handle differently.
  enum Form: String, Sendable {
    case peers, bridge, lossy, add, remove
    case dataCenter = "data-center"
    /// Without the targets and the hosts that are already down, no node is left.
    case everyNode = "every-node"
    /// Some nodes are left, but not a majority of the votes.
    case noMajority = "no-majority"
    /// A majority is left, but no node of some shard.
    case wholeShard = "whole-shard"
    /// Some coordinator lacks so many nodes that fallbacks alone can make up a read's sloppy quorum.
    case fallbacksOnly = "fallbacks-only"
  }

  let kind: Kind
  /// Every role that a target has, in the order of `Role`. Empty if the event has no target, or if
  /// the database has no leaders.
  let roles: [Role]
  let forms: Set<Form>
  /// Whether several nodes are lost, and no rule of placement keeps a key's replicas off all of them.
  var losesSeveralNodes = false

  init(_ kind: Kind, roles: [Role] = [], forms: Set<Form> = []) {
    (self.kind, self.roles, self.forms) = (kind, roles, forms)
  }

  /// The event as `products.yaml` lists a trial of it, with its first role only.
  var outline: ClusterEvent { ClusterEvent(kind, roles: Array(roles.prefix(1)), forms: forms) }

  /// Whether the event stops the last node.
  var isTotalLoss: Bool { [.crash, .outage].contains(kind) && forms.contains(.everyNode) }

  /// Whether the event is of this kind, and has the roles and the forms that `pattern` has.
  func matches(_ pattern: ClusterEvent) -> Bool {
    kind == pattern.kind && pattern.roles.allSatisfy(roles.contains)
      && pattern.forms.isSubset(of: forms)
  }
}

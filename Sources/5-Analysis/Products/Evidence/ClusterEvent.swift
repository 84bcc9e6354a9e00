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
      case .memberChangeWhileDown: "a change of members with one down"
      case .replicationFactor: "a new replication factor"
      case .load: "overload"
      case .other: "this action"
      case .series: "this series of events"
      }
    }

    /// Whether a known difference in such an event also concerns the verdicts on later ones.
    var isLasting: Bool {
      [.longOutage, .emptyReturn, .memberChangeWhileDown, .replicationFactor].contains(self)
    }
  }

  /// What the event's target was at that moment. Of several hosts, the first role here counts.
  enum Role: String, Sendable {
    /// Every node of the database.
    case all
    case leader, voter, follower
  }

  /// Tells apart the events of one kind that a product may handle differently.
  enum Form: String, Sendable {
    case peers, bridge, lossy, add, remove
    case dataCenter = "data-center"
  }

  let kind: Kind
  /// Nil if the event has no target, or if the database has no leaders.
  let role: Role?
  let form: Form?

  init(_ kind: Kind, _ role: Role? = nil, _ form: Form? = nil) {
    (self.kind, self.role, self.form) = (kind, role, form)
  }

  /// Whether the event is of this kind, and has the role and the form, where `pattern` has them.
  func matches(_ pattern: ClusterEvent) -> Bool {
    kind == pattern.kind && (pattern.role == nil || role == pattern.role)
      && (pattern.form == nil || form == pattern.form)
  }
}

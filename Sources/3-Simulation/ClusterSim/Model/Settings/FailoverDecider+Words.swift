// The words of the products that fail over in each way.
extension Settings.FailoverDecider {
  /// The node that takes the writes: Kafka has a leader, and Redis a master.
  public var leaderWord: String {
    switch self {
    case .controllers: "leader"
    case .masters, .sentinels: "master"
    default: "primary"
    }
  }

  /// A node that copies the leader's log.
  public var replicaWord: String {
    switch self {
    case .controllers: "follower"
    case .members: "secondary"
    default: "replica"
    }
  }

  /// A leader that has stopped serving for lack of a majority.
  public var steppedDownWord: String { self == .members ? replicaWord : "stepped down" }
}

extension Settings {
  private var deciderOfWords: FailoverDecider? {
    storage.engine == .primaryReplica ? replication.decider : nil
  }

  /// What this database calls a part of the keys that has one leader.
  public var shardWord: String { deciderOfWords == .controllers ? "partition" : "shard" }

  /// The name of one of several replica groups. In the products, whose clients route directly, each is one shard.
  public func name(ofGroup group: GroupID) -> String {
    let isShard = client.routing == .direct || [.controllers, .masters].contains(deciderOfWords)
    return "\(isShard ? shardWord : "group") \(group.number)"
  }
}

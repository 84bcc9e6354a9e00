extension Settings.FailoverDecider {
  /// What the products that fail over in this way call the node that takes the writes: Kafka has a
  /// leader, and Redis a master.
  public var leaderWord: String {
    switch self {
    case .controllers: "leader"
    case .masters, .sentinels: "master"
    default: "primary"
    }
  }
}

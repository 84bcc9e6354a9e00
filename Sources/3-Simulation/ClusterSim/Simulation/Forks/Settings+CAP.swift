extension Settings.Storage {
  /// Whether the quorum sizes are given as the numbers R and W. False if they come from named
  /// consistency levels, or if the engine is not leaderless.
  public var usesNumericQuorum: Bool {
    engine == .leaderless && readLevel == .count && writeLevel == .count
  }
}

extension Settings {
  /// The actions that switch the cluster from favoring availability to favoring consistency, or the
  /// reverse. A quorum store switches between R=W=1 and majority quorums. Primary-replica
  /// replication toggles fencing. For other clusters the list is empty.
  public var oppositeCAPSettings: [Action] {
    if storage.usesNumericQuorum {
      let quorum = storage.r > 1 || storage.w > 1 ? 1 : storage.n / 2 + 1
      return ["storage.r", "storage.w"].map { .set(path: $0, value: "\(quorum)") }
    }
    guard storage.engine == .primaryReplica else { return [] }
    return [.set(path: "replication.fencing", value: "\(!replication.fencing)")]
  }
}

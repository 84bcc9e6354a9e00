extension Settings.Storage {
  /// Whether the numbers R and W, rather than named consistency levels, set the quorum sizes.
  public var usesNumericQuorum: Bool {
    engine == .leaderless && readLevel == .count && writeLevel == .count
  }
}

extension Settings {
  /// The actions that reverse the cluster's trade-off between availability and consistency. With
  /// quorums, they switch between R=W=1 and majorities. With a primary, they toggle fencing. The
  /// list is empty if the cluster has no such setting.
  public var oppositeCAPSettings: [Action] {
    if storage.usesNumericQuorum {
      let quorum = storage.r > 1 || storage.w > 1 ? 1 : storage.n / 2 + 1
      return ["storage.r", "storage.w"].map { .set(path: $0, value: "\(quorum)") }
    }
    guard storage.engine == .primaryReplica else { return [] }
    return [.set(path: "replication.fencing", value: "\(!replication.fencing)")]
  }
}

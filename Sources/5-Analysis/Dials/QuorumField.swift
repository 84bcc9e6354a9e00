import ClusterSim

/// One of the three quorum settings: N, R or W.
public enum QuorumField: Int, CaseIterable, Sendable {
  case n, r, w

  /// The path of this field's setting, such as `storage.r`.
  public var path: String { "storage.\(self)" }

  public func value(in storage: Settings.Storage) -> Int {
    switch self {
    case .n: storage.n
    case .r: storage.r
    case .w: storage.w
    }
  }

  public func level(in storage: Settings.Storage) -> Settings.Level {
    self == .n ? .count : self == .r ? storage.readLevel : storage.writeLevel
  }
}

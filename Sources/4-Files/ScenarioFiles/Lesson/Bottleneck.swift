import ClusterSim

/// What limits the system's performance: either the tier with the highest utilization, or the
/// latency between data centers. A tier whose workers are only waiting for another tier is not the
/// bottleneck.
public enum Bottleneck: Hashable, Sendable {
  case tier(SystemTier)
  case distance

  /// The utilization at or above which a machine counts as saturated.
  public static let saturation = 0.85

  /// The bottleneck's name in reports.
  public var id: String {
    switch self {
    case .tier(let tier): tier.rawValue
    case .distance: "distance"
    }
  }

  /// The bottleneck's name within a sentence, such as "the database".
  public var title: String {
    switch self {
    case .tier(let tier): "the " + tier.title
    case .distance: "distance"
    }
  }
}

extension SystemTier {
  /// The tier's name as it is written in a sentence, such as "web tier".
  public var title: String {
    switch self {
    case .cdn: "CDN"
    case .balancer: "load balancer"
    case .web: "web tier"
    case .sessions: "session store"
    case .services: "service tier"
    case .proxy, .cache, .queue, .database: rawValue
    }
  }
}

import ClusterSim
import Studies

/// What the map and the zooms have measured, and are measuring.
public struct ZoomStudies {
  /// What the screen shows now.
  public struct Questions {
    public var dial: Dial?
    /// The value under the dial's cursor, unless it is the present one.
    public var preview: Dial.Value?
    /// The key of the quorum's picture, if that is shown, and whether the user has opened it.
    public var quorum: (key: String, isRequested: Bool)?
    public var showsCache = false

    public init() {}
  }

  @Indirect public private(set) var dial = DialStudy()
  @Indirect public private(set) var quorum = QuorumStudy()
  @Indirect public private(set) var cache = CacheStudy()

  public init() {}

  /// Starts what is missing, cancels what nobody sees any more, and takes over the answers.
  public mutating func update(_ questions: Questions, in simulation: Simulation) -> StudyProgress {
    let ofQuorum = questions.quorum.map {
      quorum.update(
        key: $0.key, previewing: questions.preview, isRequested: $0.isRequested, in: simulation)
    }
    return max(
      ofQuorum ?? .idle, cache.update(isShown: questions.showsCache, in: simulation),
      cache.update(previewing: questions.showsCache ? questions.preview : nil, in: simulation),
      dial.update(questions.dial, in: simulation))
  }
}

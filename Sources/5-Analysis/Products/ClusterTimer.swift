import ClusterSim

/// The failover timer of a running cluster: one value that moves all the timeouts that belong together.
///
/// If the cluster's timeouts are those of a product at some value of its timer, this is that timer,
/// under the product's name. Otherwise all timeouts change in proportion.
public struct ClusterTimer: Sendable {
  public let name: String
  public let value: SimDuration
  private let product: Product?
  private var patroni = PatroniTimers()
  private var timeouts: [(path: String, value: SimDuration)]

  public static let range = FailoverTimer.range

  public var defaultValue: SimDuration {
    product?.timeout?.defaultValue ?? SettingCatalog.find(timeouts[0].path).flatMap {
      try? SimDuration.parse($0.text(in: Settings())).get()
    } ?? value
  }

  /// The smallest value that the product accepts, if it has one.
  public var least: SimDuration? { product?.timeout?.least }

  /// Returns nil unless Raft or failover voters decide when a node has failed.
  public init?(_ settings: Settings) {
    let (raft, replication) = (settings.raft, settings.replication)
    let isRaft = settings.storage.engine == .raft
    guard isRaft || settings.storage.engine == .primaryReplica && replication.decider.hasVoters
    else {
      return nil
    }
    let fetch = [("replication.fetch_timeout", replication.fetchTimeout)].filter { $0.1 > .zero }
    let timeouts =
      isRaft
      ? [
        ("raft.election_min", raft.electionMin), ("raft.election_max", raft.electionMax),
        ("raft.heartbeat", raft.heartbeat), ("raft.step_down", raft.stepDown),
      ].filter { $0.1 > .zero }
      : [("replication.lease", replication.lease)]
        + (replication.fencing ? [("replication.step_down", replication.stepDown)] : [])
        + fetch
    self.timeouts = timeouts
    for product in Product.all
    where product.engine == settings.storage.engine
      && (isRaft || product.decider == replication.decider)
    {
      guard let timer = product.timeout, let usual = product.duration(timeouts[0].0) else {
        continue
      }
      let isPatroni = product.decider == .leaseStore
      let candidates =
        isPatroni
        ? PatroniTimers.candidates(for: replication)
        : Self.estimates(of: timer, from: timeouts[0].1, usual: usual).map { ($0, PatroniTimers()) }
      if let (value, patroni) = candidates.first(where: { value, patroni in
        value > .zero && timeouts.allSatisfy { product.duration($0.0, at: value, patroni) == $0.1 }
      }) {
        (name, self.value, self.product) = (timer.name.replacing("the ", with: ""), value, product)
        self.patroni = patroni
        if isPatroni {
          self.timeouts.append(("replication.in_sync_timeout", replication.inSyncTimeout))
        }
        return
      }
    }
    (name, value, product) = (isRaft ? "election timeout" : "lease", timeouts[0].1, nil)
  }

  /// A timer scales the first timeout or shifts it, and a very short one is twice as long as it.
  private static func estimates(of timer: FailoverTimer, from own: SimDuration, usual: SimDuration)
    -> [SimDuration]
  {
    let estimates: [Double] = [
      own.seconds / usual.seconds * timer.defaultValue.seconds,
      own.seconds - usual.seconds + timer.defaultValue.seconds, 2 * own.seconds,
    ]
    // The timeouts were rounded to milliseconds, so an estimate can be off by one.
    return [0.0, 1, -1].flatMap { error in
      estimates.map { SimDuration.milliseconds(Int64(($0 * 1000 + error).rounded())) }
    }
  }

  /// A sentence that says what the product does about a value below its minimum, or nil for any other.
  public func objection(to other: SimDuration) -> String? {
    guard let least, other < least else { return nil }
    return product?.decider == .leaseStore
      ? "Patroni raises it to \(least)." : "The real one is at least \(least)."
  }

  /// Every timeout that belongs to Patroni's `ttl`, with another `loop_wait`.
  func settings(loopWait: Int) -> [(path: String, value: String)] {
    let timers = PatroniTimers(loopWait: loopWait, retryTimeout: patroni.retryTimeout)
    return product?.timerSettings(at: value, timers).map { ($0.path, $0.value) } ?? []
  }

  /// Every timeout that belongs to the timer, if it were `other`.
  public func settings(at other: SimDuration) -> [(path: String, value: String)] {
    timeouts.map { path, own in
      guard other != value else { return (path, own.description) }
      // A primary must step down no later than its lease ends.
      let base = path == "replication.step_down" ? min(own, timeouts[0].value) : own
      let scaled = (base.seconds * other.seconds / value.seconds * 1000).rounded()
      let timeout =
        product?.duration(path, at: other, patroni) ?? .milliseconds(max(1, Int64(scaled)))
      return (path, timeout.description)
    }
  }
}

extension Product {
  /// A timeout of the product, with its failover timer at `value` or else at its default.
  fileprivate func duration(
    _ path: String, at value: SimDuration? = nil, _ patroni: PatroniTimers = .init()
  ) -> SimDuration? {
    let changed = value.map { timerSettings(at: $0, patroni) }?.first { $0.path == path }
    return (changed ?? setting(path)).flatMap { try? SimDuration.parse($0.value).get() }
  }
}

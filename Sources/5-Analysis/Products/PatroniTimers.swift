import ClusterSim

/// Patroni's `loop_wait` and `retry_timeout` in seconds, as its configuration gives them.
struct PatroniTimers: Equatable, Sendable {
  var loopWait = 10
  var retryTimeout = 10

  /// The timers that Patroni runs with. It lowers them until `loop_wait + 2 * retry_timeout <= ttl`, in
  /// `_validate_and_adjust_timeouts` of its `config.py`.
  func adjusted(to ttl: SimDuration) -> PatroniTimers {
    let ttl = Int(ttl.seconds)
    let retry = min(max(3, retryTimeout), max(0, ttl - 1) / 2)
    let fits = retry >= retryTimeout
    return PatroniTimers(
      loopWait: fits ? max(1, min(loopWait, ttl - 2 * retry)) : 1, retryTimeout: retry)
  }

  /// The configurations that may have led to these settings, those with the default timers first.
  static func candidates(for replication: Settings.Replication) -> [(SimDuration, PatroniTimers)] {
    let halves = (1...10).reversed().map { SimDuration.milliseconds(500) * $0 }
    let others = [replication.inSyncTimeout, halves[0]].map { half in
      let retry = replication.stepDown.seconds - half.seconds
      return (half, PatroniTimers(loopWait: Int(2 * half.seconds), retryTimeout: Int(retry)))
    }
    return (halves.map { ($0, PatroniTimers()) } + others).map { (replication.lease + $0, $1) }
  }

  /// On average, a failure comes halfway between two loops.
  func settings(ttl: SimDuration) -> [Product.Setting] {
    let timers = adjusted(to: ttl)
    let half = min(SimDuration.seconds(Double(timers.loopWait)), ttl) / 2
    let meaning =
      "ttl is \(ttl), loop_wait \(timers.loopWait)s and retry_timeout \(timers.retryTimeout)s"
    return [
      ("lease", ttl - half), ("step_down", half + .seconds(Double(timers.retryTimeout))),
      ("in_sync_timeout", half),
    ].map { .init(path: "replication.\($0)", value: $1.description, meaning: meaning) }
  }
}

extension Product {
  /// The value with which the product runs if its failover timer is set to `value`.
  func timerInEffect(_ value: SimDuration) -> SimDuration {
    decider == .leaseStore ? max(value, timeout?.least ?? value) : value
  }

  /// The settings that follow from the failover timer, whether it was pasted, chosen or typed.
  func timerSettings(at value: SimDuration, _ patroni: PatroniTimers) -> [Setting] {
    decider == .leaseStore
      ? patroni.settings(ttl: timerInEffect(value)) : timeout?.settings(of: self, for: value) ?? []
  }
}

import ClusterSim

/// Patroni's `loop_wait` and `retry_timeout` in seconds, as a pasted configuration gives them.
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

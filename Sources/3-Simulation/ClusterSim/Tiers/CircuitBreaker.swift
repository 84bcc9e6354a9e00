/// A circuit breaker, which stops calls to a failing service. This frees both the caller and the
/// service for other work.
///
/// The thresholds are Hystrix's defaults. The breaker opens if there were at least 20 calls in the
/// last ten seconds and at least half of them failed. After five seconds it lets one trial call
/// through, and it closes if that call succeeds.
struct CircuitBreaker {
  enum State: Equatable { case closed, open, probing }

  private(set) var state = State.closed
  private var changedAt: Int64 = 0
  /// A ring buffer of call counts for the last ten seconds. Each element records which second it
  /// covers.
  private var seconds = [Second](repeating: Second(), count: 10)

  private struct Second {
    var number: Int64 = -1
    var calls = 0
    var failures = 0
  }

  private static let minCalls = 20
  private static let sleepWindow = SimDuration.seconds(5).nanoseconds
  private static let second = SimDuration.seconds(1).nanoseconds

  /// Whether a call may be made now. Once the breaker has been open long enough, one trial call is
  /// allowed.
  mutating func allows(at now: Int64) -> Bool {
    switch state {
    case .closed: return true
    case .probing: return false
    case .open:
      guard now - changedAt >= Self.sleepWindow else { return false }
      state = .probing
      changedAt = now
      return true
    }
  }

  mutating func record(ok: Bool, since: Int64, at now: Int64) {
    if state == .probing {
      // Calls that began before the breaker opened may still be finishing. Ignore them, because
      // only the trial call's result counts.
      guard since >= changedAt else { return }
      seconds = [Second](repeating: Second(), count: seconds.count)
      state = ok ? .closed : .open
      changedAt = now
      return
    }
    let number = now / Self.second
    let slot = Int(number % Int64(seconds.count))
    if seconds[slot].number != number { seconds[slot] = Second(number: number) }
    seconds[slot].calls += 1
    if !ok { seconds[slot].failures += 1 }
    guard state == .closed, !ok else { return }
    var (calls, failures) = (0, 0)
    for second in seconds where number - second.number < Int64(seconds.count) {
      calls += second.calls
      failures += second.failures
    }
    if calls >= Self.minCalls, failures * 2 >= calls {
      state = .open
      changedAt = now
    }
  }
}

/// A small, fair sample of the latest requests: every k-th, with k such that about two dozen are
/// noted each second. It uses no random number, and nothing in the simulation reads it.
///
/// The traces can't serve as this sample. They hold a fixed number of requests, which in a burst
/// cover less time than a request may wait.
public struct RequestSample: Sendable {
  public enum Result: Sendable { case fresh, stale, failed, waiting }

  public struct Request: Sendable {
    /// The number of the request's trace.
    public let number: UInt64
    public let key: UInt32
    /// When the request ended, or when it had waited for `Outcomes.stallAfter` if that was earlier.
    public fileprivate(set) var notedAt: Instant
    /// What its client had at that moment.
    public fileprivate(set) var result = Result.waiting
  }

  /// How long a request is kept at least, after it was noted.
  public static let retention = SimDuration.milliseconds(1500)
  /// How many requests are sampled between two metrics samples, if there are that many.
  private static let quota = 12

  /// In the order in which they began. Those that are noted in the future are still open.
  private var requests: [Request] = []
  private var begun = 0
  private var begunInLastPeriod: Int
  private var toSkip = 0

  /// - Parameter rate: The requests per second to expect at first.
  init(rate: Double) { begunInLastPeriod = Int(rate * Metrics.samplePeriod.seconds) }

  /// The requests that were noted in `period`, which must not reach into the future.
  public func requests(notedIn period: Range<Instant>) -> [Request] {
    requests.filter { period.contains($0.notedAt) }
  }

  /// Counts a request that begins, and returns whether it is sampled.
  @inline(__always)
  mutating func offer(_ number: UInt64, key: UInt32, at now: Instant) -> Bool {
    begun += 1
    toSkip -= 1
    guard toSkip < 0 else { return false }
    // The present period counts too, so that k grows as soon as a burst begins.
    toSkip = max(begun, begunInLastPeriod) / Self.quota - 1
    requests.append(Request(number: number, key: key, notedAt: now + Outcomes.stallAfter))
    return true
  }

  /// Records the result of a sampled request, unless it has been noted as waiting already.
  @inline(never)
  mutating func end(_ attemptID: UInt64, as result: Result, at now: Instant) {
    let number = TraceRing.number(attemptID)
    guard let index = requests.lastIndex(where: { $0.number == number }),
      now <= requests[index].notedAt
    else { return }
    requests[index].notedAt = now
    requests[index].result = result
  }

  /// Call this at each metrics sample.
  mutating func beginPeriod(at now: Instant) {
    begunInLastPeriod = begun
    begun = 0
    toSkip = min(toSkip, begunInLastPeriod / Self.quota)
    requests.removeAll { $0.notedAt + Self.retention < now }
  }
}

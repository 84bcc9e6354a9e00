/// A point of virtual time: signed nanoseconds since the start of the run.
///
/// The simulation has no other clock. Overflowing 64 bits (292 years) traps: no run comes close, so
/// an overflow indicates a bug.
public struct Instant: Comparable, Hashable, Sendable {
  /// Nanoseconds since the start of the run.
  public var nanoseconds: Int64

  public init(nanoseconds: Int64) {
    self.nanoseconds = nanoseconds
  }

  /// The start of the run.
  public static let zero = Instant(nanoseconds: 0)

  /// Seconds since the start of the run, rounded to a `Double`. Use it for metrics, not for logic.
  public var seconds: Double { Double(nanoseconds) / 1e9 }

  /// The number of whole seconds since the start of the run.
  public var second: Int { Int(nanoseconds / 1_000_000_000) }
  public static func second(_ count: Int) -> Instant {
    Instant(nanoseconds: Int64(count) * 1_000_000_000)
  }
  public var nextSecond: Instant { .second(second + 1) }

  /// Milliseconds since the start of the run, including the fractional part.
  public var milliseconds: Double { Double(nanoseconds) / 1e6 }

  public static func < (left: Instant, right: Instant) -> Bool {
    left.nanoseconds < right.nanoseconds
  }

  public static func + (instant: Instant, span: SimDuration) -> Instant {
    Instant(nanoseconds: instant.nanoseconds + span.nanoseconds)
  }

  public static func - (instant: Instant, span: SimDuration) -> Instant {
    Instant(nanoseconds: instant.nanoseconds - span.nanoseconds)
  }

  public static func - (later: Instant, earlier: Instant) -> SimDuration {
    SimDuration(nanoseconds: later.nanoseconds - earlier.nanoseconds)
  }
}

extension Instant: CustomStringConvertible {
  /// The exact time since the start, in the format of `SimDuration`: `1.5s`.
  public var description: String { SimDuration(nanoseconds: nanoseconds).description }
}

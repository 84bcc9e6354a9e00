import ClusterSim
import Formatting

extension NumberFormat {
  static func duration(_ span: SimDuration) -> String { duration(seconds: span.seconds) }

  /// A heartbeat's age or a similar short duration: `0.3s`, `12s`, `14m`.
  static func age(_ span: SimDuration) -> String {
    let seconds = span.seconds
    if seconds < 9.95 { return fixed(seconds, 1) + "s" }
    if seconds < 600 { return fixed(seconds, 0) + "s" }
    return fixed(seconds / 60, 0) + "m"
  }

  /// Formats virtual time as `03:12.4`, or as `1:03:12.4` after an hour. The time is truncated, not
  /// rounded, so that the clock never shows a time that has not been reached yet.
  static func clock(_ instant: Instant) -> String {
    let tenths = max(0, instant.nanoseconds / 100_000_000)
    let seconds = tenths / 10
    func twoDigits(_ value: Int64) -> String { value < 10 ? "0\(value)" : "\(value)" }
    let tail = "\(twoDigits(seconds / 60 % 60)):\(twoDigits(seconds % 60)).\(tenths % 10)"
    return seconds < 3600 ? tail : "\(seconds / 3600):" + tail
  }

  /// Virtual time as `03:12`.
  static func clock(wholeSeconds instant: Instant) -> String { String(clock(instant).dropLast(2)) }

  /// The time from `start` to `end`; `-` if `end` is nil.
  static func elapsed(_ start: Instant, _ end: Instant?) -> String {
    guard let end else { return "-" }
    return fixed((end - start).seconds, 2) + "s"
  }
}

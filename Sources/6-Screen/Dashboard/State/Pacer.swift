import ClusterSim

/// Converts wall time into virtual time, within a time budget for each frame. If the budget runs
/// out, virtual time falls behind and `ratio` drops. Events are never skipped. This type reads no
/// clock itself. The main loop passes in the time from a monotonic clock, in nanoseconds.
public struct Pacer: Equatable, Sendable {
  /// The wall time that the simulation may take per frame.
  public var budgetNanoseconds: Int64 = 60_000_000
  /// The number of simulation events to run between two readings of the wall clock.
  public static let chunk = 2_000
  /// Longer gaps between frames are clamped to this length, so that the simulation doesn't try to
  /// catch up after a suspension (^Z or sleep).
  static let maxGap: Int64 = 250_000_000
  /// The approximate wall time over which the achieved speed (`ratio`) is measured, in nanoseconds.
  static let window: Int64 = 1_000_000_000

  private var lastWall: Int64?
  private var started: Instant?
  private var wanted = 1.0
  private var wallSum: Double = 0
  private var virtualSum: Double = 0

  public init() {}

  /// Call at the start of a frame. Returns the virtual time to run to.
  ///
  /// - Parameters:
  ///   - wall: now, in nanoseconds.
  ///   - now: the simulation's time.
  ///   - speed: virtual seconds per second; 0 or less means paused.
  public mutating func target(wall: Int64, now: Instant, speed: Double) -> Instant {
    let gap = min(max(0, wall - (lastWall ?? wall)), Self.maxGap)
    lastWall = wall
    if speed != wanted {
      wanted = speed
      reset()
    }
    guard speed > 0 else {
      reset()
      return now
    }
    started = now
    wallSum += Double(gap)
    return now + SimDuration(nanoseconds: Int64(Double(gap) * speed))
  }

  /// Whether this frame's time budget allows another batch of simulation events to run.
  public func mayContinue(spentNanoseconds: Int64) -> Bool { spentNanoseconds < budgetNanoseconds }

  /// Call at the end of a frame with the virtual time that was reached.
  public mutating func reached(_ now: Instant) {
    guard let started else { return }
    virtualSum += Double((now - started).nanoseconds)
    self.started = nil
    // Reduce the weight of older frames, so that the measured ratio of virtual time to wall time
    // reacts to load within about a second.
    if wallSum > Double(Self.window) {
      let keep = Double(Self.window) / wallSum
      wallSum *= keep
      virtualSum *= keep
    }
  }

  /// The speed achieved recently, in virtual seconds per second of wall time. It is nil until there
  /// is enough data.
  public var ratio: Double? {
    wallSum < Double(Self.window) / 4 ? nil : virtualSum / wallSum
  }

  /// The achieved speed (`ratio`) if it is clearly below the requested speed, and otherwise nil.
  /// The status line shows it.
  public var lag: Double? {
    guard let ratio, wanted > 0, ratio < wanted * 0.95 else { return nil }
    return ratio
  }

  /// Restarts the measurement of the achieved speed. Call this after a jump in time or a change of
  /// speed.
  public mutating func reset() {
    wallSum = 0
    virtualSum = 0
    started = nil
  }
}

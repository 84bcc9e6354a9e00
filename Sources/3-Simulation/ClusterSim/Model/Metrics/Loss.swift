/// The harm done to clients, such as failed requests and stale reads. A `Loss` can also be the
/// difference between two runs, so any count can be negative.
public struct Loss: Equatable, Sendable {
  /// Requests that failed.
  public var failed = 0
  /// Requests that are stalled now, and `late` ones, which succeeded after they had stalled.
  public var stalled = 0
  public var late = 0
  /// Reads that returned a stale value.
  public var stale = 0
  /// Acknowledged writes that are lost, in any part of the cluster.
  public var writes = 0
  /// Responses that took longer than 100ms.
  public var slow = 0
  /// Those of the lost `writes` that lost a conflict. A healthy cluster can have a few.
  public var conflicts = 0
  /// Acknowledged items of appends that are lost.
  public var items = 0

  public init(
    failed: Int = 0, stalled: Int = 0, late: Int = 0, stale: Int = 0, writes: Int = 0,
    slow: Int = 0, conflicts: Int = 0, items: Int = 0
  ) {
    self.failed = failed
    self.stalled = stalled
    self.late = late
    self.stale = stale
    self.writes = writes
    self.slow = slow
    self.conflicts = conflicts
    self.items = items
  }

  /// Combines each count with the same count of `other`.
  func combined(with other: Loss, _ combine: (Int, Int) -> Int) -> Loss {
    Loss(
      failed: combine(failed, other.failed), stalled: combine(stalled, other.stalled),
      late: combine(late, other.late), stale: combine(stale, other.stale),
      writes: combine(writes, other.writes), slow: combine(slow, other.slow),
      conflicts: combine(conflicts, other.conflicts), items: combine(items, other.items))
  }

  /// The harm since an earlier moment of the run. A request that was stalled then and still is
  /// continues to suffer, so it counts.
  public func since(_ earlier: Loss) -> Loss {
    var loss = self - earlier
    loss.stalled = stalled
    return loss
  }

  public static func + (lhs: Loss, rhs: Loss) -> Loss { lhs.combined(with: rhs, +) }

  public static func - (lhs: Loss, rhs: Loss) -> Loss { lhs.combined(with: rhs, -) }

  public static func += (lhs: inout Loss, rhs: Loss) { lhs = lhs + rhs }
}

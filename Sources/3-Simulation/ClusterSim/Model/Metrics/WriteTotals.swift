/// What has become of the writes that clients sent during a partition.
public struct WriteTotals: Equatable, Sendable {
  public internal(set) var sent = 0
  public internal(set) var acknowledged = 0
  public internal(set) var failed = 0
  /// The writes that were at risk from the partition's start, or that a deposed primary took after its end.
  public internal(set) var caught = 0
  /// These two are all that the run has gained since the partition began, so they include those `caught`.
  public internal(set) var lost = 0
  public internal(set) var atRisk = 0

  public var kept: Int { max(0, acknowledged - max(0, lost + atRisk - caught)) }
  public var waiting: Int { sent - acknowledged - failed }
  public var unserved: Int { sent - acknowledged }
}

/// Follows the writes of the latest partitions to their end, which can be long after the heal.
struct PartitionWrites: Sendable {
  private struct Period {
    let fault: Int
    /// In nanoseconds.
    let start: Int64
    var end = Int64.max
    let earlierLosses: Int
    var lossesAtEnd: Int?
    var totals: WriteTotals
  }

  private static let capacity = 8
  private var periods: [Period] = []

  mutating func begin(_ fault: Int, at now: Instant, lost: Int, atRisk: Int) {
    if periods.count == Self.capacity {
      periods.remove(at: periods.firstIndex { $0.end < .max } ?? Self.capacity - 1)
    }
    periods.append(
      Period(
        fault: fault, start: now.nanoseconds, earlierLosses: lost,
        totals: WriteTotals(caught: atRisk)))
  }

  mutating func end(_ fault: Int, at now: Instant, lost: Int) {
    for index in periods.indices where periods[index].fault == fault {
      (periods[index].end, periods[index].lossesAtEnd) = (now.nanoseconds, lost)
    }
  }

  @inline(__always)
  mutating func count(_ operation: Operation, _ change: (inout WriteTotals) -> Void) {
    guard operation.kind == .write else { return }
    for index in periods.indices
    where periods[index].start < operation.invoked && operation.invoked <= periods[index].end {
      change(&periods[index].totals)
    }
  }

  /// - Parameter lost: The writes that the whole run has lost.
  func totals(of fault: Int, lost: Int) -> WriteTotals? {
    guard let period = periods.last(where: { $0.fault == fault }) else { return nil }
    var totals = period.totals
    totals.lost = max(0, lost - period.earlierLosses)
    totals.caught += max(0, lost - (period.lossesAtEnd ?? lost))
    return totals
  }
}

/// What has become of the writes that clients sent during a partition. A write keeps its `RequestOutcome`,
/// unless it is at risk or lost.
public struct WriteTotals: Equatable, Sendable {
  public internal(set) var sent = 0
  /// The writes that were acknowledged within a second.
  var acknowledged = 0
  public internal(set) var failed = 0
  public internal(set) var noAnswer = 0
  /// The writes that were at risk from the partition's start, that a deposed primary took after its end, or
  /// that were acknowledged late.
  var caught = 0
  /// These two are all that the run has gained since the partition began, so they include those `caught`.
  public internal(set) var lost = 0
  public internal(set) var atRisk = 0

  public var kept: Int { max(0, acknowledged - max(0, lost + atRisk - caught)) }
  public var unserved: Int { failed + noAnswer }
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
    /// The values of the writes that were acknowledged late.
    var lateValues: [UInt64] = []

    @inline(__always)
    func includes(_ write: Operation) -> Bool { start < write.invoked && write.invoked <= end }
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
    for index in periods.indices where periods[index].includes(operation) {
      change(&periods[index].totals)
    }
  }

  @inline(__always)
  mutating func acknowledged(_ operation: Operation, isLate: Bool) {
    guard isLate else { return count(operation) { $0.acknowledged += 1 } }
    guard operation.kind == .write else { return }
    for index in periods.indices where periods[index].includes(operation) {
      periods[index].totals.noAnswer += 1
      periods[index].lateValues.append(operation.value)
    }
  }

  /// - Parameters:
  ///   - lost: The writes that the whole run has lost.
  ///   - isLostOrAtRisk: Tells that of the write with a value.
  func totals(of fault: Int, lost: Int, atRisk: Int, isLostOrAtRisk: (UInt64) -> Bool)
    -> WriteTotals?
  {
    guard let period = periods.last(where: { $0.fault == fault }) else { return nil }
    var totals = period.totals
    (totals.lost, totals.atRisk) = (max(0, lost - period.earlierLosses), atRisk)
    guard totals.lost + totals.atRisk > 0 else { return totals }
    let late = period.lateValues.count(where: isLostOrAtRisk)
    totals.noAnswer -= late
    totals.caught += max(late, lost - (period.lossesAtEnd ?? lost))
    return totals
  }
}

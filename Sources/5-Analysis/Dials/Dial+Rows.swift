import ClusterSim
import Formatting
import Studies

// The rows that the dials of several instruments share.
extension Dial.Row {
  init(_ row: OutcomeRow) {
    self.init(row.name, row == .p99 ? .tail : row == .lostWrites ? .incidents(noun: nil) : .share) {
      row.figure(ClientResults($0.clients, lostWrites: $0.lostWrites))
    }
  }

  public static var failed: Dial.Row { Dial.Row(.failed) }
  static var staleReads: Dial.Row { Dial.Row(.staleReads) }
  static var p99: Dial.Row { Dial.Row(.p99) }
}

extension Figure {
  public static func failed(_ share: Double) -> Figure {
    .percent(share, role: share >= Diagnosis.failingThreshold ? .failed : nil)
  }

  public static func stale(_ share: Double?) -> Figure {
    .percent(share, role: share ?? 0 >= Diagnosis.staleThreshold ? .stale : nil)
  }

  public static func p99(_ histogram: LatencyHistogram) -> Figure {
    latency(seconds: histogram.milliseconds(0.99).map { $0 / 1000 })
  }

  /// A median would jump between two values if half of the clients are far from the database.
  static func meanLatency(_ histogram: LatencyHistogram) -> Figure {
    latency(seconds: histogram.mean.map { $0 / 1e9 })
  }

  private static func latency(seconds: Double?) -> Figure {
    .duration(seconds: seconds, role: seconds ?? 0 > Outcomes.slowAfter.seconds ? .stale : nil)
  }

  /// A count of lost writes. A draw without any says "nothing" only if that is promised.
  ///
  /// - Parameter harmless: The hazards that the experiment doesn't bring about.
  static func lost(_ writes: Int, _ durability: Promise, despite harmless: [Hazard]) -> Figure {
    guard writes == 0 else {
      return Figure(counted(writes, "write"), value: Double(writes), role: .failed)
    }
    let isRuledOut = durability.hazards.allSatisfy(harmless.contains)
    return Figure(isRuledOut ? "nothing" : "none seen", value: 0, role: isRuledOut ? nil : .stale)
  }
}

import ClusterSim
import Studies

/// Runs a database through the partition that is the same for all. Each has one node in the east, which
/// leads, and two in the west.
public enum DatabaseComparison {
  /// What became of some writes. One that is lost counts as lost, however long it took.
  public struct Writes: Equatable, Sendable {
    public var kept = 0
    public var lost = 0
    public var failed = 0
    /// The writes whose clients had no answer after `Outcomes.stallAfter`.
    public var unanswered = 0

    public init() {}

    public var total: Int { kept + lost + failed + unanswered }

    public static func + (one: Writes, two: Writes) -> Writes {
      var sum = one
      sum.kept += two.kept
      sum.lost += two.lost
      sum.failed += two.failed
      sum.unanswered += two.unanswered
      return sum
    }
  }

  public struct Result: Equatable, Sendable {
    /// For the east and then the west, the writes that were sent in each second of the partition.
    public let sides: [[Writes]]
    /// All that the run lost, also before and after the partition.
    public let lostWrites: Int
  }

  /// A database with one option of its choice.
  public struct Run: Hashable, Sendable {
    fileprivate let productID: String
    /// Whether it has the option that the database's name doesn't open.
    fileprivate let isSwitched: Bool

    public init(_ product: Product, isSwitched: Bool = false) {
      (productID, self.isSwitched) = (product.id, isSwitched)
    }
  }

  public static let partitionLength = SimDuration.seconds(40)
  static let partitionTime = Instant.zero + .seconds(5)
  private static let healTime = partitionTime + partitionLength
  /// Diverged replicas lose their writes only as they meet again, so a run goes on until the count has settled.
  private static let endings = healTime + .seconds(10)...healTime + .seconds(60)

  /// Nil if the database can't have the layout, or has no other option.
  static func configuration(of run: Run) -> ClusterConfiguration? {
    guard let product = Product.find(run.productID),
      var configuration = try? product.comparedCluster?.scenario().configuration
    else { return nil }
    if run.isSwitched {
      guard let option = product.comparedOptions?.other else {
        return nil
      }
      configuration.settings = option.applied(to: configuration.settings)
    }
    configuration.settings.observe.verdict = false
    // Only writes are shown, so the reads needn't be sent.
    configuration.settings.workload.rate *= 1 - configuration.settings.workload.readShare
    configuration.settings.workload.readShare = 0
    configuration.actions = [
      TimedAction(at: partitionTime, action: .partition(.dataCenter(location: "east"))),
      TimedAction(at: healTime, action: .heal(fault: nil)),
    ]
    return configuration
  }

  /// Returns nil if there is no such run.
  public static func measure(_ run: Run, _ work: Work) throws -> Result? {
    guard var simulation = try? configuration(of: run).map(Simulation.init) else { return nil }
    var writes: [OperationTrace] = []
    var next: UInt64 = 1
    for second in 1...Int(endings.upperBound.seconds) {
      let now = Instant.zero + .seconds(Double(second))
      try work.run(&simulation, until: now)
      // Keep the writes whose outcome is known, before newer traces push them out.
      let (traces, end) = (simulation.traces, min(healTime, now - Outcomes.stallAfter))
      while let trace = traces.trace(next), trace.invoked < end.nanoseconds {
        if !trace.isRead, trace.invoked >= partitionTime.nanoseconds { writes.append(trace) }
        next += 1
      }
      if now >= endings.lowerBound, simulation.areLostWritesSettled { break }
    }
    return result(of: writes, lost: simulation.lostWrites)
  }

  private static func result(of writes: [OperationTrace], lost: LostWrites) -> Result {
    let values = lost.harmfulValues
    let seconds = [Writes](repeating: Writes(), count: Int(partitionLength.seconds))
    var sides = [seconds, seconds]
    for write in writes {
      let outcome: WritableKeyPath<Writes, Int> =
        if values.contains(write.value) {
          \.lost
        } else if write.latency.map({ $0 > Outcomes.stallAfter }) ?? true {
          \.unanswered
        } else {
          write.outcome == .ok ? \.kept : \.failed
        }
      let second = Int((Instant(nanoseconds: write.invoked) - partitionTime).seconds)
      sides[Int(write.location)][second][keyPath: outcome] += 1
    }
    return Result(sides: sides, lostWrites: lost.harmful)
  }
}

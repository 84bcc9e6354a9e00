import ClusterSim

/// Runs every database through the same partition, a millisecond at a time. Each has one node in the
/// east, which leads, and two in the west.
public struct DatabaseComparison {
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

  public private(set) var results: [Run: Result] = [:]
  private var trial: Trial?
  public var isBetweenRuns: Bool { trial == nil }

  private struct Trial {
    let run: Run
    var fork: Fork
    var goal = Instant.zero
    /// The number of the first request that has not been looked at.
    var next: UInt64 = 1
    /// The writes of the partition, as they stood once their clients had waited long enough.
    var writes: [OperationTrace] = []
  }

  public init() {}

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
    configuration.actions = [
      TimedAction(at: partitionTime, action: .partition(.dataCenter(location: "east"))),
      TimedAction(at: healTime, action: .heal(fault: nil)),
    ]
    return configuration
  }

  /// Returns false if all the wanted runs had been measured already.
  ///
  /// - Parameter wanted: The runs to measure, the most urgent first. It is ignored unless `isBetweenRuns`.
  public mutating func advance(wanted: [Run]) -> Bool {
    guard var trial = trial.take() else {
      for run in wanted where results[run] == nil {
        guard let cluster = try? Self.configuration(of: run).map(Simulation.init) else { continue }
        trial = Trial(run: run, fork: Fork(cluster, keepsPlan: true, isObserved: true))
        return true
      }
      return false
    }
    if trial.fork.run(until: trial.goal) {
      Self.noteWrites(&trial)
      let isOver =
        trial.goal >= Self.endings.upperBound
        || trial.goal >= Self.endings.lowerBound && trial.fork.simulation.areLostWritesSettled
      if isOver {
        results[trial.run] = Self.result(of: trial)
        return true
      }
      trial.goal = trial.goal + .seconds(1)
    }
    self.trial = trial
    return true
  }

  /// Keeps the writes whose outcome is known, before newer traces push them out.
  private static func noteWrites(_ trial: inout Trial) {
    let end = min(healTime, trial.goal - Outcomes.stallAfter)
    while let trace = trial.fork.simulation.traces.trace(trial.next),
      trace.invoked < end.nanoseconds
    {
      if !trace.isRead, trace.invoked >= partitionTime.nanoseconds { trial.writes.append(trace) }
      trial.next += 1
    }
  }

  private static func result(of trial: Trial) -> Result {
    let lost = trial.fork.simulation.lostWrites
    let values = lost.values
    let seconds = [Writes](repeating: Writes(), count: Int(partitionLength.seconds))
    var sides = [seconds, seconds]
    for write in trial.writes {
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
    return Result(sides: sides, lostWrites: lost.count)
  }
}

import ClusterSim

/// Runs every database through the same partition, a millisecond at a time. Each has one node in the
/// east, which leads, and two in the west.
public struct DatabaseComparison {
  public struct Result: Equatable, Sendable {
    /// What had become, at the heal, of the requests that each side sent during the partition. The east
    /// comes first.
    public let sides: [Outcomes]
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
  private var waiting = [false, true].flatMap { isSwitched in
    Product.listed.map { Run($0, isSwitched: isSwitched) }
  }
  private var fork: Fork?
  private var sides: [Outcomes] = []
  private var goal = healTime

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
    configuration.actions = [
      TimedAction(at: partitionTime, action: .partition(.dataCenter(location: "east"))),
      TimedAction(at: healTime, action: .heal(fault: nil)),
    ]
    return configuration
  }

  /// Returns false if everything had been measured already.
  ///
  /// - Parameter urgent: The IDs of the products whose own option is measured before the others.
  public mutating func advance(urgent: [String] = []) -> Bool {
    if fork == nil,
      let index = waiting.firstIndex(where: { !$0.isSwitched && urgent.contains($0.productID) })
    {
      waiting.insert(waiting.remove(at: index), at: 0)
    }
    guard let run = waiting.first else { return false }
    guard fork != nil else {
      fork = try? Self.configuration(of: run).map { Fork(try Simulation($0), keepsPlan: true) }
      if fork == nil { waiting.removeFirst() }
      return true
    }
    guard fork!.run(until: goal) else { return true }
    if goal == Self.healTime {
      let during = fork!.simulation.metrics.phases.last { $0.from == Self.partitionTime }
      (sides, goal) = (during?.locations.map(\.outcomes) ?? [], Self.endings.lowerBound)
    } else if !fork!.simulation.areLostWritesSettled, goal < Self.endings.upperBound {
      goal = goal + .seconds(1)
    } else {
      results[run] = Result(sides: sides, lostWrites: fork.take()!.simulation.lostWrites.count)
      goal = Self.healTime
      waiting.removeFirst()
    }
    return true
  }
}

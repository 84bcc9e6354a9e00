/// The choices that a database product gives its users, and which of them a partition puts to the test.
public struct ProductChoices: Equatable, Sendable {
  /// The choice that applies unless a partition takes a primary's majority away.
  public let usual: CAPChoice
  /// The choice about writes, which may be the usual one too.
  public let aboutWrites: CAPChoice?

  public init(usual: CAPChoice, aboutWrites: CAPChoice?) {
    (self.usual, self.aboutWrites) = (usual, aboutWrites)
  }

  func choice(in simulation: Simulation) -> CAPChoice {
    guard Self.hasReplicas(simulation) else {
      return .lacking(reason: "Without a replica, there is no other setting to choose.")
    }
    return partitionAboutWrites(in: simulation) == nil ? usual : aboutWrites!
  }

  /// On a ring, other nodes can stand in even for a key's only replica.
  private static func hasReplicas(_ simulation: Simulation) -> Bool {
    simulation.settings.storage.n > 1 || !simulation.world.hasLeaders
  }

  /// The partition to which the choice about writes applies. It does so until the first action after the heal.
  func partitionAboutWrites(in simulation: Simulation) -> FaultTimeline? {
    guard aboutWrites != nil, Self.hasReplicas(simulation) else { return nil }
    let partitions = simulation.faults.filter {
      $0.action.isPartition && ($0.takesMajority || usual == aboutWrites)
    }
    let last = simulation.pastActions.last { !$0.action.isOperation }
    return partitions.first(where: \.isActive)
      ?? partitions.first { $0.endedAt == last?.at && last?.action.endsFault == true }
  }

  /// That partition, if the run has had one option throughout, and so can be compared with a whole run that
  /// has the other.
  func comparedPartition(in simulation: Simulation) -> FaultTimeline? {
    guard let partition = partitionAboutWrites(in: simulation) else { return nil }
    let later = simulation.pastActions.reversed().prefix {
      $0.action != partition.action || $0.at != partition.at
    }
    return later.contains { aboutWrites!.isChanged(by: $0.action) } ? nil : partition
  }
}

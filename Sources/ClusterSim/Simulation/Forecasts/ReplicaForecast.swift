/// Predicts the cost of asynchronous replication by Little's law: writes in flight equal rate times
/// delay.
public struct ReplicaForecast: Sendable, Equatable {
  /// Mean writes per second of one group.
  public let writesPerGroup: Double
  /// The number of acknowledged writes that are lost when one replica group fails over.
  public let lost: Double
  /// The mean replication lag in seconds, from a write on the primary until a replica has it.
  public let lag: Double
  /// The share of reads that return a value already overwritten by an acknowledged write.
  public let stale: Double
}

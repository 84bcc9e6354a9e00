/// Predicts the cost of asynchronous replication by Little's law: writes in flight equal rate times
/// delay.
public struct ReplicaForecast: Sendable, Equatable {
  /// The mean number of writes per second that each replica group receives.
  public let writesPerGroup: Double
  /// The expected number of acknowledged writes lost when one replica group fails over.
  public let lost: Double
  /// The mean replication lag in seconds, from a write on the primary until a replica has it.
  public let lag: Double
  /// The share of reads that return a value already overwritten by an acknowledged write.
  public let stale: Double
}

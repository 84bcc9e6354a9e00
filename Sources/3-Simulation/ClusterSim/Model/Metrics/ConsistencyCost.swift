/// The latency cost of waiting for more than one replica. This is the latency versus consistency
/// half of PACELC (Abadi, 2012).
///
/// Only successful requests that reached the database are measured. Each is recorded twice: with
/// its real latency, and with the latency it would have had if the coordinator had waited only for
/// the first replica.
public struct ConsistencyCost: Sendable {
  public private(set) var reads = Latencies()
  public private(set) var writes = Latencies()

  public struct Latencies: Sendable {
    /// `total` holds the latencies that clients saw, in nanoseconds. `first` holds what they would
    /// have been if the coordinator had waited only for the first replica.
    public internal(set) var total = LatencyHistogram()
    public internal(set) var first = LatencyHistogram()
    /// The mean time in nanoseconds that a request waited for more replicas after the first one
    /// responded. Nil if no request succeeded.
    public var waited: Double? {
      total.mean.flatMap { total in first.mean.map { total - $0 } }
    }
  }

  mutating func record(_ kind: Operation.Kind, latency: Int64, waited: Int64) {
    switch kind {
    case .read:
      reads.total.record(latency)
      reads.first.record(max(0, latency - waited))
    case .write:
      writes.total.record(latency)
      writes.first.record(max(0, latency - waited))
    }
  }
}

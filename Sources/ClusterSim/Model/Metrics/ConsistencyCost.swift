/// The latency cost of waiting for more than one replica. This is the second half of PACELC (Abadi,
/// 2012): latency versus consistency. It is measured on successful requests that reached the
/// database. The two histograms cover the same requests. `total` holds their real latencies, and
/// `first` holds what the latencies would have been if the coordinator had responded after the
/// first replica's reply.
public struct ConsistencyCost: Sendable {
  public private(set) var reads = Latencies()
  public private(set) var writes = Latencies()

  public struct Latencies: Sendable {
    /// The latencies that clients saw, in nanoseconds. `first` holds the same latencies minus the
    /// time spent waiting after the first replica's reply.
    public internal(set) var total = LatencyHistogram()
    public internal(set) var first = LatencyHistogram()
    /// The mean wait for the other replicas in nanoseconds; nil if no request succeeded.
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

/// The measured one-way delays between coordinators and replicas, grouped by the locations of both
/// ends. These are the four delays of the WARS model (Bailis et al., VLDB 2012, section 4.1):
/// write, acknowledgment, read and response. The write delay ends when the write is on disk, and
/// the read delay ends when the replica replies. Both therefore include queueing and service time.
struct DelaySamples {
  enum Leg: Int, CaseIterable { case write, acknowledgment, read, response }

  /// A histogram with eight buckets per power of two.
  struct Histogram {
    private(set) var counts: ContiguousArray<UInt32> = []
    private(set) var total = 0

    /// The histogram covers 2^`lowest` to 2^`highest` nanoseconds, which is about 1us to 9 minutes.
    /// All delays below 1us share one bucket.
    private static var lowest: Int { 10 }
    private static var highest: Int { 39 }
    private static var size: Int { 8 * (highest - lowest) + 1 }

    @inline(__always)
    mutating func record(_ nanoseconds: Int64) {
      if counts.isEmpty { counts = ContiguousArray(repeating: 0, count: Self.size) }
      counts[Self.bucket(nanoseconds)] &+= 1
      total &+= 1
    }

    private static func bucket(_ nanoseconds: Int64) -> Int {
      guard nanoseconds >= 1 << Int64(lowest) else { return 0 }
      let top = 63 - nanoseconds.leadingZeroBitCount
      let step = Int(nanoseconds >> Int64(top - 3)) & 7
      return min(size - 1, 8 * (top - lowest) + step + 1)
    }

    /// The lower bound and the width of a bucket, in nanoseconds.
    private static func range(_ bucket: Int) -> (from: Double, width: Double) {
      if bucket == 0 { return (0, Double(1 << lowest)) }
      let (octave, step) = (bucket - 1).quotientAndRemainder(dividingBy: 8)
      let width = Double(1 << (octave + lowest - 3))
      return (Double(8 + step) * width, width)
    }

    /// The delay in nanoseconds at this quantile (0 to 1), interpolated linearly within a bucket.
    /// The histogram must not be empty.
    func quantile(_ share: Double) -> Double {
      let rank = share * Double(total)
      var before = 0.0
      for bucket in counts.indices where counts[bucket] > 0 {
        let here = Double(counts[bucket])
        if before + here >= rank {
          let (from, width) = Self.range(bucket)
          return from + width * max(0, (rank - before) / here)
        }
        before += here
      }
      return 0
    }
  }

  /// The delay histograms, indexed by message type (write, acknowledgment, read or response) and
  /// then by pair of locations. After its last pair, each type has one more histogram, for messages
  /// between a coordinator and a replica on the same host.
  private var histograms: ContiguousArray<Histogram> = []
  private var locations = 1

  /// Discards all recorded delays and prepares for the given number of locations.
  mutating func restart(locations: Int) {
    self.locations = locations
    let count = Leg.allCases.count * (locations * locations + 1)
    histograms = ContiguousArray(repeating: Histogram(), count: count)
  }

  private func index(_ leg: Leg, _ coordinator: Int, _ replica: Int, isSame: Bool) -> Int {
    let pairs = locations * locations
    return leg.rawValue * (pairs + 1) + (isSame ? pairs : coordinator * locations + replica)
  }

  /// Records one delay. `coordinator` and `replica` are the indices of the two hosts' locations.
  /// `isSame` is true if the coordinator and the replica are the same host.
  @inline(__always)
  mutating func record(
    _ leg: Leg, coordinator: Int, replica: Int, isSame: Bool, _ nanoseconds: Int64
  ) {
    histograms[index(leg, coordinator, replica, isSame: isSame)].record(nanoseconds)
  }

  func histogram(_ leg: Leg, coordinator: Int, replica: Int, isSame: Bool) -> Histogram {
    histograms[index(leg, coordinator, replica, isSame: isSame)]
  }

  /// Returns how many delays were recorded for one message type of the WARS model, over all pairs
  /// of locations.
  func count(_ leg: Leg) -> Int {
    let pairs = locations * locations + 1
    return histograms[leg.rawValue * pairs..<(leg.rawValue + 1) * pairs].reduce(0) {
      $0 + $1.total
    }
  }
}

/// A benchmark of `clustertop bench`.
public struct Bench: Sendable {
  public struct Outcome {
    public var operations: Int
    public var stateHash: String
    /// The CPU time of the benchmark's timed section. If nil, the whole benchmark is timed.
    public var nanoseconds: Int64?
    /// Extra counts for the benchmark's JSON output, each paired with its JSON key.
    public var counts: [(String, Int)] = []
    /// Extra metrics for the benchmark's JSON output, each paired with its JSON key. The key
    /// includes the unit, as in `start_ms`.
    public var metrics: [(String, Double)] = []
    /// Extra strings for the benchmark's JSON output, each paired with its JSON key.
    public var labels: [(String, String)] = []

    public init(
      operations: Int, stateHash: String, nanoseconds: Int64? = nil, counts: [(String, Int)] = [],
      metrics: [(String, Double)] = []
    ) {
      self.operations = operations
      self.stateHash = stateHash
      self.nanoseconds = nanoseconds
      self.counts = counts
      self.metrics = metrics
    }
  }

  public let name: String
  /// The problem sizes to run if `--size` is not given.
  public let sizes: [Int]
  /// The values that `--size` accepts.
  public let range: ClosedRange<Int>
  /// The default number of operations, or nil if the benchmark's workload determines how many it
  /// runs.
  public let operations: Int?
  public let run:
    @Sendable (_ size: Int, _ operations: Int?, _ seed: UInt64) throws(Failure) -> Outcome

  public init(
    name: String, sizes: [Int], range: ClosedRange<Int>, operations: Int?,
    run: @escaping @Sendable (Int, Int?, UInt64) throws(Failure) -> Outcome
  ) {
    self.name = name
    self.sizes = sizes
    self.range = range
    self.operations = operations
    self.run = run
  }
}

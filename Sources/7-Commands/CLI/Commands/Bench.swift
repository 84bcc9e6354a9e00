import CommandSupport

/// A benchmark of `clustertop bench`.
struct Bench: Sendable {
  struct Outcome {
    var operations: Int
    var stateHash: String
    /// The CPU time of the benchmark's timed section. If nil, the whole benchmark is timed.
    var nanoseconds: Int64?
    /// Extra metrics for the benchmark's JSON output, each paired with its JSON key. The key
    /// includes the unit, as in `start_ms`.
    var metrics: [(String, Double)] = []
    /// Extra strings for the benchmark's JSON output, each paired with its JSON key.
    var labels: [(String, String)] = []
  }

  let name: String
  /// The problem sizes to run if `--size` is not given.
  let sizes: [Int]
  /// The values that `--size` accepts.
  let range: ClosedRange<Int>
  /// The default number of operations, or nil if the benchmark's workload determines how many it
  /// runs.
  let operations: Int?
  let run: @Sendable (_ size: Int, _ operations: Int?, _ seed: UInt64) throws(Failure) -> Outcome
}

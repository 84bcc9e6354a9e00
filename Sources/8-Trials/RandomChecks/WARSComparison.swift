import ClusterSim
import Consistency

/// Runs the whole simulation under the assumptions of the WARS staleness model (Bailis et al.), and
/// compares the results with that model's prediction.
public enum WARSComparison {
  /// The tolerance for the difference between a result and its prediction, in standard errors. A
  /// benchmark run makes about a hundred comparisons, so with this tolerance about one run in a
  /// thousand fails by chance.
  private static let errors = 4.5

  /// Compares each of the small quorums of N=3 under two published fits. Returns the differences.
  ///
  /// - Parameter trials: The number of reads for each delay after a write.
  public static func all(trials: Int, seed: UInt64) -> [String] {
    let times = [0.0, 1, 5, 10, 50]
    let fits = [
      (ReplicaDelays.linkedInSSD, PublishedFit.linkedInSSD), (.linkedInDisk, .linkedInDisk),
    ]
    return fits.flatMap { delays, fit in
      [(1, 1), (1, 2), (2, 1)].compactMap { r, w in
        let run = WARSRun(
          delays, n: 3, r: r, w: w, after: times.map { .milliseconds(Int64($0)) }, trials: trials,
          seed: seed)
        return difference(run, fit, r: r, w: w, times).map {
          "\(fit.rawValue) R=\(r) W=\(w): \($0)"
        }
      }
    }
  }

  /// Compares the simulation with the prediction. Returns a description of the first difference
  /// that exceeds its tolerance, or nil if there is none.
  ///
  /// `share` is the absolute tolerance for the probability of a consistent read. `median` and
  /// `tail` are the relative tolerances for the p50 and p99.9 latencies. Each tolerance is widened
  /// to allow for random variation.
  public static func difference(
    _ run: WARSRun, _ fit: PublishedFit, r: Int, w: Int, _ times: [Double], share: Double = 0.003,
    median: Double = 0.01, tail: Double = 0.03
  ) -> String? {
    var prediction = QuorumPrediction(n: 3, r: r, w: w, model: fit.model, seed: 1)
    let trials = 400_000
    prediction.run(trials: trials)
    for (index, (time, found)) in zip(times, run.consistent).enumerated() {
      let right = prediction.consistent(at: time)
      let variance = right * (1 - right) * (1 / Double(run.reads[index]) + 1 / Double(trials))
      if abs(found - right) > share + errors * variance.squareRoot() {
        return "P at \(time) ms is \(found), predicted \(right)"
      }
    }
    let read = QuorumLatency(readOf: fit.model, n: 3, r: r)
    let write = QuorumLatency(writeOf: fit.model, n: 3, w: w)
    let count = Double(run.reads.reduce(0, +))
    for (probability, most) in [(0.5, median), (0.999, tail)] {
      // Allow for sampling error. The true quantile should lie between the measured quantiles at
      // `probability - chance` and `probability + chance`, where `chance` is the margin of error.
      let chance = errors * (probability * (1 - probability) / count).squareRoot()
      for (name, found, right) in [
        ("read", run.readQuantile, read.quantile(probability)),
        ("write", run.writeQuantile, write.quantile(probability)),
      ] {
        let low = found(max(0, probability - chance))
        let high = found(min(1, probability + chance))
        if right * (1 + most) < low || right * (1 - most) > high {
          return "\(name) p\(probability * 100) is \(found(probability)) ms, predicted \(right)"
        }
      }
    }
    return nil
  }
}

import ClusterSim

/// The outcomes of client requests over a whole lesson. The simulation itself keeps only the last
/// minute.
public struct LessonTimeline: Sendable {
  private struct Sample {
    let at: Instant
    /// The cumulative outcomes since the cluster started.
    let total: Outcomes
  }
  private var samples: [Sample] = []

  /// Creates a timeline from the recent request outcomes that the simulation still stores.
  init(_ simulation: Simulation) {
    let record = simulation.metrics.outcomes
    for slice in stride(from: 0, to: record.current, by: 4) {
      samples.append(
        Sample(
          at: .zero + SimDuration(nanoseconds: OutcomeRecord.slice.nanoseconds * Int64(slice)),
          total: record.total - record.finished(in: slice..<record.current + 1)))
    }
    addSample(simulation)
  }

  /// Adds a sample. First drops any samples that lie in the future, which can happen after a rewind
  /// or a switch to another cluster.
  mutating func addSample(_ simulation: Simulation) {
    while let last = samples.last, last.at > simulation.now { samples.removeLast() }
    if let last = samples.last, simulation.now - last.at < .milliseconds(500) { return }
    samples.append(Sample(at: simulation.now, total: simulation.metrics.outcomes.total))
  }

  public var span: ClosedRange<Instant>? {
    guard let first = samples.first, let last = samples.last, first.at < last.at else { return nil }
    return first.at...last.at
  }

  /// Divides the timeline into `parts` equal intervals and returns the fresh, stale and failed
  /// requests per second in each.
  public func rates(_ parts: Int) -> [SIMD3<Double>] {
    guard let span, parts > 0 else { return [] }
    let length = (span.upperBound - span.lowerBound).seconds / Double(parts)
    var index = 0
    /// Returns the cumulative outcome counts at the start of interval number `part`, interpolated
    /// linearly between the two nearest samples.
    func total(_ part: Int) -> SIMD3<Double> {
      let wanted = Double(part) * length
      func seconds(_ index: Int) -> Double { (samples[index].at - span.lowerBound).seconds }
      while index + 2 < samples.count, seconds(index + 1) < wanted { index += 1 }
      let (one, two) = (samples[index].total.counts, samples[index + 1].total.counts)
      let share = (wanted - seconds(index)) / (seconds(index + 1) - seconds(index))
      return one + (two - one) * min(1, max(0, share))
    }
    var before = total(0)
    return (1...parts).map { part in
      let now = total(part)
      defer { before = now }
      return (now - before) / length
    }
  }
}

extension Outcomes {
  fileprivate var counts: SIMD3<Double> { SIMD3(Double(fresh), Double(stale), Double(failed)) }
}

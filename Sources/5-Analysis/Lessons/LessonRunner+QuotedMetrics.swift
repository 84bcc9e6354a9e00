import ClusterSim
import ScenarioFiles

// A panel and a lesson's text would measure over different windows, and so give one name two values.
// Wherever the text quotes a metric, the panel takes the text's window.
extension LessonRunner {
  private var gradedMetric: Metric? {
    guard stage == .concluding, case .number(let metric, _, _)? = step?.predict?.kind else {
      return nil
    }
    return metric
  }

  /// The metrics whose values are on screen, the most prominent first.
  var quotedMetrics: [(metric: Metric, name: String, part: String?, window: MetricWindow)] {
    guard let step, stage != .watching else { return [] }
    let conclusion = stage == .concluding && !hasFailed ? step.conclude.metrics : []
    let own = (gradedMetric.map { [$0] } ?? []) + conclusion + step.goals.flatMap(\.text.metrics)
    // The clock stands still from a conclusion until the next prediction, and so must the panels.
    return (stage == .asking ? attempt.earlierQuotes : own).compactMap { metric in
      guard case .measured(let name, .part(let part, let window)) = metric else { return nil }
      return (metric, name, part, window)
    }
  }

  /// The value that the text gives for a metric of all clients, such as `p99`. Nil if it gives none.
  public func quotedValue(of name: String, in simulation: Simulation) -> Double? {
    quotedMetrics.first { $0.name == name && $0.part == nil }.flatMap {
      value($0.metric, in: simulation)
    }
  }

  /// Each location's requests from which the text has a share. The headline speaks in the present
  /// tense, so a share of a longer time counts only if a prediction has been graded by it.
  public func quotedRequests(in simulation: Simulation) -> [Outcomes]? {
    let share = quotedMetrics.first {
      ["availability", "stale_share"].contains($0.name)
        && ($0.window == .recent || $0.metric == gradedMetric)
    }
    guard let (_, name, location, window) = share else { return nil }
    let record = simulation.metrics.outcomes
    let locations = record.totals.indices
    switch window {
    case .run: return record.totals.map(\.withoutStalled)
    case .phase: return simulation.metrics.phases.last?.locations.map(\.outcomes.withoutStalled)
    case .step:
      let earlier = since.metrics.outcomes.totals
      return locations.map {
        (record.totals[$0] - (earlier.dropFirst($0).first ?? Outcomes())).withoutStalled
      }
    case .recent:
      // The metric is the mean of its samples' shares, so a sample of 50 requests must count each
      // of them twice as often as a sample of 100.
      let part = location.flatMap(simulation.locationNames.firstIndex)
      let length = Int(Metrics.samplePeriod.nanoseconds / OutcomeRecord.slice.nanoseconds)
      let samples = (0..<Metric.recentSamples).map { age in
        let end = (record.current / length - age) * length
        let all = record.finished(in: end - length..<end, of: part)
        let count = name == "stale_share" ? all.reads : all.finished
        return (slices: end - length..<end, weight: count == 0 ? 0 : 100_000_000 / count)
      }
      return locations.map { location in
        samples.reduce(Outcomes()) { $0 + record.finished(in: $1.slices, of: location) * $1.weight }
      }
    }
  }
}

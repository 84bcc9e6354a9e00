import ClusterSim
import ScenarioFiles

extension LessonRunner {
  /// Each location's requests by which a predicted share has just been graded, so that the picture
  /// beside the grade can show the same ones. Nil at any other time.
  public func gradedRequests(in simulation: Simulation) -> [Outcomes]? {
    guard stage == .concluding, step?.growth == nil,
      case .number(.measured(let name, .part(let location, let window)), _, _)? = step?.predict?
        .kind, ["availability", "stale_share"].contains(name)
    else { return nil }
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
      let graded = location.flatMap(simulation.locationNames.firstIndex)
      let length = Int(Metrics.samplePeriod.nanoseconds / OutcomeRecord.slice.nanoseconds)
      let samples = (0..<Metric.recentSamples).map { age in
        let end = (record.current / length - age) * length
        let all = record.finished(in: end - length..<end, of: graded)
        let count = name == "stale_share" ? all.reads : all.finished
        return (slices: end - length..<end, weight: count == 0 ? 0 : 100_000_000 / count)
      }
      return locations.map { location in
        samples.reduce(Outcomes()) { $0 + record.finished(in: $1.slices, of: location) * $1.weight }
      }
    }
  }
}

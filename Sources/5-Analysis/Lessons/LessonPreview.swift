import ClusterSim
import ScenarioFiles
import Studies

/// A preview of the requests in a lesson's cluster, before the learner has changed anything.
public struct LessonPreview: Equatable, Sendable {
  /// The outcomes of requests, in equal slices of time.
  public private(set) var outcomes: [Outcomes] = []
  /// Requests per second, or 0 if the lesson is not about requests.
  public private(set) var rate = 0

  public static let slices = 30

  public init() {}

  public init(of cluster: ClusterConfiguration, _ work: Work) throws {
    guard let simulation = try? Simulation(cluster) else { return }
    rate = Int(cluster.settings.workload.rate)
    var fork = Fork(simulation, keepsPlan: true)
    for slice in 1...Self.slices {
      try work.run(&fork, until: .zero + Lesson.warmUp / Self.slices * slice)
      outcomes.append(outcomes.reduce(fork.simulation.metrics.outcomes.total, -))
    }
  }
}

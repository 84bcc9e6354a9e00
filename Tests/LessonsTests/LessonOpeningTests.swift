import ClusterSim
import Lessons
import ScenarioFiles
import Testing

@Suite struct LessonOpeningTests {
  /// A lesson runs with any seed, and who wins an election depends on it.
  @Test(arguments: Catalog.lessonNames) func lesson_opensOnNoRefusedAction(id: String) throws {
    let scenario = try #require(try Catalog.builtIn(id))
    let clusters = [scenario.configuration] + (scenario.lesson?.steps.compactMap(\.cluster) ?? [])
    for var cluster in clusters where !cluster.actions.isEmpty {
      for seed in cluster.settings.storage.engine == .raft ? LessonProof.seeds : [1] {
        cluster.seed = seed
        #expect(try Lesson.begin(cluster).refusedActions.map(\.reason) == [], "seed \(seed)")
      }
    }
  }
}

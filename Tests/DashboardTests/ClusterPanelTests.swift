import CellUI
import ClusterSim
import Lessons
import ScenarioFiles
import Testing

@testable import Dashboard

/// A lesson's step shows what it is about, and not its answer.
@Suite struct ClusterPanelTests {
  private static func begin(_ id: String) throws -> (LessonRunner, Simulation) {
    let scenario = try #require(try Catalog.builtIn(id))
    var configuration = scenario.configuration
    configuration.settings.workload.rate = 40
    let cluster = try Lesson.begin(configuration)
    return (LessonRunner(try #require(scenario.lesson), in: cluster), cluster)
  }

  private static func text(
    _ cluster: Simulation, _ lesson: LessonRunner, design: [Int] = [], _ width: Int, _ height: Int
  ) -> String {
    var state = AppState()
    (state.focus, state.lessonStep.design) = (.lesson, design)
    return Fixture.draw(cluster, state, width: width, height: height, lesson: lesson).grid.text
  }

  @Test(arguments: [(80, 24), (120, 40)])
  func partition_showsTheNodesTheClientsAndTheCut(_ width: Int, _ height: Int) throws {
    var (lesson, cluster) = try Self.begin("two-coasts")
    lesson.predict(.skipped)
    #expect(!Self.text(cluster, lesson, width, height).contains("✂"))
    try cluster.inject(.partition(.halves))
    cluster.run(until: cluster.now + .seconds(6))
    let text = Self.text(cluster, lesson, width, height)
    let places = width < 120 ? ["east clients", "west clients"] : ["╭─ east", "╭─ west"]
    for words in places + ["▸n1", " n3", "✂", "100% fresh", "100% fail"] {
      #expect(text.contains(words), "\(words)\n\(text)")
    }
  }

  @Test(arguments: [(80, 24), (120, 40)])
  func design_showsOnlyTheChosenServers(_ width: Int, _ height: Int) throws {
    let (lesson, cluster) = try Self.begin("ticket-sale")
    for (choice, servers) in [(0, 3), (2, 5)] {
      let text = Self.text(cluster, lesson, design: [choice, 0], width, height)
      #expect(text.ranges(of: /□ n\d/).count == servers, "\(text)")
      #expect(!text.contains("nodes up") && !text.contains("Hash ring"))
    }
  }
}

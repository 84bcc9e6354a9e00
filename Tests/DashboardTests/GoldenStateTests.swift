import CellUI
import ClusterSim
import Testing

@testable import Dashboard

@Suite struct GoldenStateTests {
  /// Record them with `.ci/record`, and read them before you commit them.
  @Test(arguments: Golden.states.map(\.name)) func screen_ofEachState_asRecorded(_ name: String)
    throws
  {
    let story = try #require(Golden.states.first { $0.name == name })
    let bench = try Golden.bench(at: story.at, story.keys)
    var state = bench.state
    state.message = nil
    for (width, height) in [(120, 40), (80, 24), (80, 23)] {
      let grid = Fixture.draw(bench.simulation, state, width: width, height: height).grid
      GoldenScreenTests().check("state-\(name)-\(width)x\(height)", text: Golden.picture(grid))
    }
  }
}

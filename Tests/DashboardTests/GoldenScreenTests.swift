import CellUI
import ClusterSim
import TestSupport
import Testing

@testable import Dashboard

/// Screens as text. Record them with `.ci/record`, and read them before you commit them.
@Suite struct GoldenScreenTests {
  func check(
    _ name: String, _ canvas: Canvas, sourceLocation: SourceLocation = #_sourceLocation
  ) {
    check(name, text: canvas.grid.text, sourceLocation: sourceLocation)
  }

  func check(
    _ name: String, text: String, sourceLocation: SourceLocation = #_sourceLocation
  ) {
    let isCurrent = RecordedFile("Tests/DashboardTests/Golden/\(name).txt").holds(text)
    #expect(isCurrent, "\(name) has changed:\n\(text)", sourceLocation: sourceLocation)
  }

  /// With a dead web server, the screen shows the load balancer's view, the health checks and the
  /// lost requests.
  @Test func screens_webTier_asRecorded() throws {
    let cluster = try Fixture.cluster(
      seconds: 12, actions: [(3, .kill(host: "web2")), (10.4, .kill(host: "web4"))]
    ) {
      $0.path.servers = 3
      $0.path.workers = 4
      $0.path.queue = 20
      $0.path.service = .exponential(.milliseconds(18))
    }
    var state = AppState()
    state.isPaused = true
    state.focus = .path
    state.diagram.machine = cluster.hostID(named: "web2")
    for (width, height) in [(80, 24), (120, 40), (200, 50)] {
      check("path-\(width)x\(height)", Fixture.draw(cluster, state, width: width, height: height))
    }
  }

}

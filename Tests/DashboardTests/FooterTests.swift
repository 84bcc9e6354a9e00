import CellUI
import ClusterSim
import Formatting
import Testing

@testable import Dashboard

@Suite struct FooterTests {
  /// Neither a fault, a pause nor a message moves the keys that break, heal and rewind.
  @Test(arguments: [80, 100, 120, 200])
  func row_ofTheDashboard_keepsItsPlaces(width: Int) throws {
    let broken = try Fixture.cluster(
      seconds: 12, actions: [(5, .kill(host: "n2")), (7, .partition(.halves))])
    func line(_ cluster: Simulation, _ state: AppState) -> String {
      Fixture.draw(cluster, state, width: width, height: 24).grid.line(23)
    }
    let normal = line(Fixture.running, AppState())
    let keys = try #require(
      normal.prefixMatch(of: #/ \? help +K kill n1 +P partition +U heal +\[ rewind/#), "\(normal)")
    #expect(line(broken, AppState()) == normal && normal.hasSuffix("q quit"))
    var state = AppState()
    state.isPaused = true
    state.message = Message(.error, "something is wrong")
    #expect(line(broken, state).hasPrefix(keys.0) && line(broken, state).contains("Spc resume"))
  }

  @Test(arguments: PanelCatalog.numbered)
  func pausedScreen_saysHowToResume(panel: PanelID) {
    var state = AppState()
    state.focus = panel
    state.isPaused = true
    let line = Fixture.draw(Fixture.running, state, width: 80, height: 24).grid.line(23)
    #expect(line.contains("Spc resume"), "\(line)")
  }

  /// A zoom's keys appear between the global ones.
  @Test func row_ofAZoom_hasItsKeys() {
    let own: [(PanelID, String)] = [
      (.clients, "K kill"), (.nodes, "Y gray failure"), (.quorum, "P partition"),
      (.ring, "F follow a key"),
    ]
    for (panel, keys) in own {
      var state = AppState()
      state.focus = panel
      let line = Fixture.draw(Fixture.running, state, width: 160, height: 40).grid.line(39)
      #expect(
        line.hasPrefix(" ? help") && line.contains(keys) && line.hasSuffix("q quit"), "\(line)")
    }
  }

  @Test func items_at80Columns_areTwoSpacesApart() {
    for panel in PanelCatalog.ids {
      var state = AppState()
      state.focus = panel
      let line = Fixture.draw(Fixture.running, state, width: 80, height: 24).grid.line(23)
      let items = line.split(separator: "  ")
      #expect(items.count >= 4 && items.allSatisfy { $0.trimmed.contains(" ") }, "\(line)")
    }
  }

  @Test func click_onAKey_pressesIt() throws {
    var bench = ReducerBench()
    let grid = Fixture.draw(bench.simulation, bench.state, width: 120, height: 40).grid
    let line = grid.line(39)
    let pause = try #require(line.firstRange(of: "Spc pause"))
    bench.press(.mouse(MouseEvent(.click, x: line[..<pause.lowerBound].columns + 1, y: 39)))
    #expect(bench.state.isPaused)
  }
}

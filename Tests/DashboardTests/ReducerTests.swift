import CellUI
import ClusterSim
import Testing

@testable import Dashboard

@Suite struct ReducerTests {
  @Test func quit_anyQuitKey_quitsFromAnywhere() {
    for key: Key in ["q", .function(10), .control("c")] {
      var bench = ReducerBench()
      #expect(bench.press(key) == [.quit])
    }
    // In the prompt, q is an ordinary letter, but ^C and F10 still quit.
    var bench = ReducerBench()
    #expect(bench.press(":", "q") == [])
    #expect(bench.state.line?.input.text == "q")
    #expect(bench.press(.control("c")) == [.quit])
  }

  @Test func paste_onTheMainScreen_doesNothingAndPointsToTheImport() {
    var bench = ReducerBench()
    #expect(bench.press(.paste("UN 10.0.0.1 Kill P quit")) == [])
    #expect(bench.state.message?.text.contains("press O") == true)
  }

  @Test func time_keys_pauseStepSeekAndSpeed() {
    var bench = ReducerBench()
    bench.type(":step")
    #expect(bench.press(.enter) == [])
    #expect(bench.state.message != nil)
    bench.press(" ")
    #expect(bench.state.isPaused)
    bench.type(":step")
    #expect(bench.press(.enter) == [.step])
    bench.press(" ")
    #expect(!bench.state.isPaused)
    #expect(bench.press("[") == [.seek(.seconds(-1))])
    #expect(bench.state.isPaused)
    #expect(
      bench.press("]", "{", "}") == [
        .seek(.seconds(1)), .seek(.seconds(-10)), .seek(.seconds(10)),
      ])
    #expect(bench.press(.end) == [.seekLive])
    bench.press("+", "+")
    #expect(bench.state.speed == 4)
    bench.press("0")
    #expect(bench.state.speed == 1)
    for _ in 0..<20 { bench.press("+") }
    #expect(bench.state.speed == 100)
    for _ in 0..<30 { bench.press("-") }
    #expect(bench.state.speed == 0.1)
    bench.press("+")
    #expect(bench.state.speed == 0.125)
  }

  @Test(arguments: 2...8) func digit_opensItsZoom_andThreeKeysLeadBack(_ number: Int) throws {
    let digit = try #require(Key("\(number)"))
    for back in [.escape, "1", digit] {
      var bench = ReducerBench()
      bench.press(number == 3 ? "4" : "3", digit)
      #expect(bench.state.focus == PanelCatalog.numbered[number - 1] && bench.state.isZoomed)
      let zoom = bench.state
      bench.press(.enter, "z")
      #expect(bench.state == zoom)
      bench.press(back)
      #expect(bench.state == AppState())
    }
  }

  @Test func systemDiagram_staysOpenOn9_andZHidesItsNeighbors() {
    var bench = ReducerBench()
    bench.press("4", "9", "9")
    #expect(bench.state.focus == .path && !bench.state.isZoomed)
    bench.press("z")
    #expect(bench.state.isZoomed)
    bench.press(.escape, .tab, .backTab)
    #expect(bench.state == AppState())
  }

  @Test(arguments: [Key.enter, "d"]) func details_onTheDashboard_areTheSelectedNodes(_ key: Key) {
    var bench = ReducerBench()
    bench.press(.down, key)
    #expect(bench.state.top?.kind == .details(.node(bench.simulation.storageNodes[1])))
  }

  @Test func nodes_moves_select() {
    var bench = ReducerBench()
    bench.press("j", .down)
    #expect(bench.state.selectedHost == bench.simulation.storageNodes[2])
    bench.press("k")
    #expect(bench.state.selectedHost == bench.simulation.storageNodes[1])
    bench.press("G")
    #expect(bench.state.selectedHost == bench.simulation.storageNodes[7])
    bench.press("g")
    #expect(bench.state.selectedHost == bench.simulation.storageNodes[0])
    for (name, typed) in [("n8", "/8"), ("c-west", "/c-west")] {
      bench.type(typed)
      bench.press(.enter)
      #expect(bench.state.target(in: bench.simulation)?.name == name)
    }
  }

  @Test func observer_o_seesThroughTheSelectedNode() {
    var bench = ReducerBench()
    bench.press("G", "o")
    #expect(bench.state.observers == [bench.simulation.storageNodes[7]])
    bench.press("o")
    #expect(bench.state.observers.isEmpty)
  }

  @Test func faults_eachKey_injectsItsActionOnTheSelectedNode() {
    let expected: [(Key, Action)] = [
      ("K", .kill(host: "n3")), ("S", .slow(host: "n3", factor: 10)),
      ("L", .lossy(host: "n3", share: 0.2)), ("Y", .gray(host: "n3")),
      ("C", .coldCache(location: nil)), ("B", .burst(factor: 5, length: .seconds(10))),
      ("H", .hotKey(share: 0.5, length: .seconds(10))),
      ("A", .join(node: "n9", location: nil, weight: 1)), ("D", .decommission(node: "n3")),
    ]
    for (key, action) in expected {
      var bench = ReducerBench()
      bench.press("j", "j")
      #expect(bench.press(key) == [.inject(action)], "\(key)")
      #expect(bench.simulation.actionLog.last?.action == action)
    }
  }

  @Test func kill_again_restarts_andUndoReversesIt() {
    var bench = ReducerBench()
    bench.press("K")
    #expect(bench.host("n1")?.state == .killed)
    bench.press("K")
    #expect(bench.host("n1")?.state == .up)
    bench.press("K")
    #expect(bench.press("u") == [.inject(.restart(host: "n1"))])
    #expect(bench.host("n1")?.state == .up)
    // The next two undos reverse the restart and then the first kill.
    #expect(bench.press("u") == [.inject(.kill(host: "n1"))])
    #expect(bench.press("u") == [.inject(.restart(host: "n1"))])
    #expect(bench.press("u") == [])
    #expect(bench.state.message?.kind == .note)
  }

  @Test func undo_everyKindOfChange_restoresPreviousState() {
    var bench = ReducerBench()
    bench.press("P", .enter)
    #expect(
      !bench.simulation.reachable(
        bench.simulation.storageNodes[0], bench.simulation.storageNodes[7]))
    bench.press("L")
    bench.press("u")
    // The lossy link is gone, but the partition remains.
    #expect(
      bench.simulation.activeFaultTimelines.map(\.action) == [
        .partition(.dataCenter(location: "west"))
      ])
    bench.press("u")
    #expect(bench.simulation.activeFaultTimelines.isEmpty)
    bench.press("S", "u")
    #expect(bench.host("n1")?.slowFactor == 1)
    bench.press("Y", "u")
    #expect(bench.host("n1")?.gray == false)
    bench.press("4", .left, .enter)
    let storage = bench.simulation.settings.storage
    bench.press("u")
    #expect(storage != bench.simulation.settings.storage)
    #expect(bench.simulation.settings == Fixture.running.settings)
  }

  @Test func healAll_manyFaults_endsThemAll() {
    var bench = ReducerBench()
    bench.press("P", "2")
    bench.press("j", "K", "j", "S", "j", "Y", "L")
    bench.press("U")
    #expect(bench.simulation.activeFaultTimelines.isEmpty)
    let hosts = bench.simulation.storageNodes.map(bench.simulation.host)
    #expect(hosts.allSatisfy { $0.state == .up && $0.slowFactor == 1 && !$0.gray && !$0.isSkewed })
    #expect(bench.press("U") == [])
  }

  @Test func recover_r_endsTheFaultsOfTheSelectedHost() {
    var bench = ReducerBench()
    bench.press("K")
    #expect(bench.press("r") == [.inject(.recover(host: "n1"))])
    #expect(bench.host("n1")?.state == .up)
  }

  @Test func cacheZoom_arrowsSelectTheCacheServers() {
    var bench = ReducerBench()
    bench.press("5", "j", "j")
    #expect(bench.press("K") == [.inject(.kill(host: "c-west"))])
    #expect(bench.press("K") == [.inject(.restart(host: "c-west"))])
  }

  @Test func partition_P_asksForTheShape() {
    var bench = ReducerBench()
    #expect(bench.press("P") == [])
    #expect(bench.state.overlays == [Overlay(.partition)])
    #expect(bench.press(.right, .right, .enter) == [.inject(.partition(.isolate(node: "n1")))])
    #expect(bench.state.overlays.isEmpty)
    bench.press("P", .escape)
    #expect(bench.state.overlays.isEmpty)
    bench.press("P")
    bench.type("n1 n3")
    #expect(bench.press(.enter) == [.inject(.partition(.nodes(["n1", "n3"])))])
  }

  /// `a` changes R and W together, and a second press restores them.
  @Test func consistency_a_togglesOneAndQuorum() {
    var bench = ReducerBench()
    bench.press("a")
    #expect(bench.simulation.settings.storage.r == 1)
    #expect(bench.simulation.settings.storage.w == 1)
    bench.press("a")
    #expect(bench.simulation.settings == Fixture.running.settings)
  }

  @Test(arguments: "123456789".unicodeScalars.map { Key.character($0) })
  func plus_inEveryPanel_changesTheSpeed(_ digit: Key) {
    var bench = ReducerBench()
    #expect(bench.press(digit, "+", "+", "-") == [] && bench.state.speed == 2)
  }
}

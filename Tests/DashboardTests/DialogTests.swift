import CellUI
import ClusterSim
import Testing

@testable import Dashboard

/// Dialogs as text, recorded like the screens in `GoldenScreenTests`.
@Suite struct GoldenDialogTests {
  private func check(_ name: String, _ simulation: Simulation, _ overlay: Overlay) {
    var state = AppState()
    state.isPaused = true
    state.overlays = [overlay]
    for (width, height) in [(80, 24), (120, 40)] {
      let canvas = Fixture.draw(simulation, state, width: width, height: height)
      // Record only the dialog. The panels behind it have their own tests.
      let cache = DrawCache()
      let scene = Scene(simulation, state, cache: cache)
      let area = overlay.kind.dialog(overlay, scene) { [] }.area(Size(width: width, height: height))
      var box = Canvas(width: area.width, height: area.height)
      for y in 0..<area.height {
        for x in 0..<area.width {
          let cell = canvas.grid[area.x + x, area.y + y]
          box.put(x, y, cell.scalar, cell.style)
        }
      }
      GoldenScreenTests().check("dialog-\(name)-\(width)x\(height)", box)
    }
  }

  private var allFaults: Overlay { Overlay(.faultList) }

  @Test func lists_asRecorded() {
    check("cut", Fixture.running, Overlay(.partition))
    check("faults", Fixture.running, allFaults)
    check("faults-filtered", Fixture.running, Overlay(.faultList, filter: "hot"))
    check("help", Fixture.running, Overlay(.help))
    check("settings", Fixture.running, Overlay(.settings, filter: "cache", row: 2))
    check("open", Fixture.running, Overlay(.open))
    check("definitions", Fixture.running, Overlay(.help, filter: "definitions"))
    check("consistency", Fixture.running, Overlay(.consistency))
  }

  @Test func duringPartition_asRecorded() throws {
    let partitioned = try Fixture.cluster(
      seconds: 30, actions: [(15, .partition(.dataCenter(location: "west")))])
    check("why", partitioned, Overlay(.why))
    check("node", partitioned, .details(.node(partitioned.storageNodes[7])))
    check("predictions", partitioned, Overlay(.predictions))
  }

  @Test func otherEngines_asRecorded() throws {
    let raft = try Fixture.cluster(seconds: 4, actions: [(2, .partition(.halves))]) {
      $0.storage.engine = .raft
      $0.storage.shards = 6
    }
    check("raft-faults", raft, allFaults)
    check("raft-group", raft, .details(.group(GroupID(index: 2))))
    check("raft-shards", raft, .details(.shards))
    check("raft-why", raft, Overlay(.why))
  }
}

@Suite struct DialogTests {
  @Test func faults_typed_filter_andEnterActsOnWhatIsLeft() {
    var bench = ReducerBench()
    bench.press("x")
    bench.type("hot")
    #expect(bench.press(.enter) == [.inject(.hotKey(share: 0.5, length: .seconds(10)))])
    #expect(bench.state.overlays.isEmpty)
    // A fault's key selects its row, and the amount can be changed.
    bench.press("x", "S")
    #expect(bench.press(.right, .enter) == [.inject(.slow(host: "n1", factor: 30))])
    // Enter does nothing if no row matches.
    bench.press("x")
    bench.type("nonsense")
    #expect(bench.press(.enter).isEmpty)
    // The filter's length is capped, or a long paste would search every row for every word on each
    // keystroke.
    bench.press("x")
    bench.type(String(repeating: "long ", count: 100))
    #expect(bench.state.overlays.last?.filter.text.count == 60)
    bench.press(.escape, .escape)
    // Tab opens the list, and there it targets the next node.
    bench.press("x")
    #expect(bench.press(.tab, .tab, .enter) == [.inject(.kill(host: "n2"))])
  }

  @Test func faults_thatCannotWork_areNotOffered() throws {
    let offered = Verb.allCases
      .filter { Intent.fault($0).isOffered(Scene(Fixture.running, AppState())) }
    #expect(!offered.contains(.moveShard) && !offered.contains(.promote))
    #expect(offered.contains(.kill))
    var bench = ReducerBench()
    #expect(bench.press("E").isEmpty)
    #expect(bench.state.message?.text == "Can't move a shard: this cluster has no movable shards.")
    let raft = Scene(try Fixture.cluster(seconds: 1) { $0.storage.engine = .raft }, AppState())
    #expect(Intent.fault(.moveShard).isOffered(raft) && !Intent.fault(.promote).isOffered(raft))
  }

  @Test func partition_firstChoice_separatesDataCenters() {
    var bench = ReducerBench()
    bench.press("P")
    #expect(bench.press(.enter) == [.inject(.partition(.dataCenter(location: "west")))])
    // An active partition is not offered again.
    bench.press("P")
    #expect(bench.press(.enter) == [.inject(.partition(.halves))])
  }

  @Test func help_typed_filtersAndEnterRuns() {
    var bench = ReducerBench()
    bench.press("?")
    bench.type("double the speed")
    bench.press(.enter)
    #expect(bench.state.speed == 2 && bench.state.overlays.isEmpty)
  }

  @Test func settings_enter_editsThroughSet() {
    var bench = ReducerBench()
    bench.press(",")
    bench.type("storage.w ")
    bench.press(.enter)
    #expect(bench.state.line?.input.text == "set storage.w ")
    bench.type("3")
    #expect(bench.press(.enter) == [.inject(.set(path: "storage.w", value: "3"))])
    // The settings list is still open, and Esc closes it.
    #expect(bench.state.top?.kind == .settings)
    bench.press(.escape)
    #expect(bench.state.overlays.isEmpty)
  }

  @Test func open_namesAndEngines_areCommands() {
    var bench = ReducerBench()
    #expect(bench.press("O") == [.listClusters])
    bench.state.overlays = [Overlay(.open)]
    bench.type("elect")
    #expect(bench.press(.enter) == [.openEngine(.raft)])
    bench.state.overlays = [Overlay(.open)]
    bench.type("thousand-nodes")
    #expect(bench.press(.enter) == [.open("thousand-nodes")])
    // The menu stays with this cluster, for Esc to return to from a figure.
    #expect(bench.state.top?.kind == .open)
    bench.press(.escape)
    bench.press(":")
    bench.type("open split-brain")
    #expect(bench.press(.enter) == [.open("split-brain")])
    #expect(bench.press("b") == [.returnToCluster])
  }

  @Test func why_enterAndEscape_goOneLevelAtATime() throws {
    let cluster = try Fixture.cluster(
      seconds: 9, actions: [(3, .partition(.dataCenter(location: "west")))])
    var bench = ReducerBench(cluster)
    bench.press("w")
    #expect(bench.state.overlays.map(\.kind) == [.why])
    bench.press(.enter)
    let number = try #require(bench.state.messageView?.query.operations.first)
    #expect(cluster.traces.trace(number)?.failure != nil)
    bench.press(.escape)
    #expect(bench.state.overlays.map(\.kind) == [.why])
    bench.press(.tab)
    #expect(bench.state.overlays.map(\.kind) == [.why, .consistency])
    bench.press(.escape, .escape)
    // During a partition, formulas that assume a healthy network are hidden until the user
    // searches.
    bench.press(":", .paste("predictions"), .enter)
    bench.type("read availability")
    bench.press(.enter)
    #expect(bench.state.top?.kind == .details(.prediction("available_reads")))
  }
}

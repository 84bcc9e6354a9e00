import CellUI
import ClusterSim
import ScenarioFiles
import Testing

@testable import Dashboard

/// The system diagram, and the keys that act on its boxes.
@Suite struct SystemPanelTests {
  private static func cluster(
    seconds: Double, actions: [(Double, Action)] = []
  ) throws -> Simulation {
    try Fixture.cluster(seconds: seconds, actions: actions) {
      $0.path.servers = 2
      $0.path.workers = 8
    }
  }

  private static func shop(seconds: Double) throws -> Simulation {
    var simulation = try Simulation(try #require(try Catalog.builtIn("web-shop")).configuration)
    simulation.run(until: .zero + .seconds(seconds))
    return simulation
  }

  private func draw(_ simulation: Simulation) -> String {
    var state = AppState()
    state.isPaused = true
    state.focus = .path
    return Fixture.draw(simulation, state, width: 120, height: 40).grid.text
  }

  /// The load balancer's view is shown next to the actual state, from the kill until the health
  /// checks pass again.
  @Test func killedServer_showsBelievedAndActualState() throws {
    var simulation = try Self.cluster(seconds: 5, actions: [(4.9, .kill(host: "web2"))])
    #expect(draw(simulation).contains("web2 ✗ killed, in use"))
    simulation.run(until: .zero + .seconds(8))
    #expect(draw(simulation).contains("web2 ✗ killed, ejected"))
    try simulation.inject(.restart(host: "web2"))
    #expect(draw(simulation).contains("web2 ✗ ejected"))
    simulation.run(until: .zero + .seconds(12))
    #expect(!draw(simulation).contains("web2 ✗"))
  }

  /// With one web server dead, the database's requests still succeed. Without a quorum, all arrows carry
  /// requests that fail.
  @Test(arguments: [(["web2"], false), (["n1", "n2", "n3", "n6"], true)])
  func arrows_areGreen_onlyIfTheirRequestsSucceed(killed: [String], reachesDatabase: Bool) throws {
    func arrows(_ simulation: Simulation) -> [Role] {
      var state = AppState()
      state.focus = .path
      let grid = Fixture.draw(simulation, state, width: 120, height: 40).grid
      return (0..<grid.height).flatMap { y in
        (1..<grid.width).filter { grid[$0, y].scalar == "▶" && grid[$0 - 1, y].scalar == "━" }
          .map { grid[$0, y].style.role }
      }
    }
    #expect(arrows(try Self.cluster(seconds: 2)) == [.fresh, .fresh, .fresh])
    let simulation = try Self.cluster(seconds: 4, actions: killed.map { (2, .kill(host: $0)) })
    #expect(arrows(simulation) == [.failed, .failed, reachesDatabase ? .failed : .fresh])
  }

  @Test func faultKeys_actOnTheSelectedMachine() throws {
    var bench = ReducerBench(try Self.cluster(seconds: 1))
    bench.press("9", .down)
    #expect(bench.press("K") == [.inject(.kill(host: "web2"))])
    #expect(bench.press(.up, "S") == [.inject(.slow(host: "web1", factor: 10))])
    #expect(bench.press(.left, "K") == [.inject(.kill(host: "lb1"))])
    bench.press(.enter)
    #expect(bench.state.top == .details(.server(bench.simulation.balancerHosts[0])))
    #expect(bench.press(.escape, .left, "K").isEmpty)
    #expect(bench.state.message?.text.contains("No machine") == true)
  }

  @Test func addKey_inEachBox_addsItsKindOfMachine() throws {
    let simulation = try Fixture.cluster(seconds: 1) {
      $0.path.servers = 2
      $0.storage.engine = .primaryReplica
    }
    var state = AppState()
    state.focus = .path
    let context = ReducerContext(size: Size(width: 80, height: 24))
    var kinds: Set<MachineKind> = []
    for box in DiagramOutline(simulation).boxes {
      state.diagram = DiagramSelection(box: box)
      for case .inject(.add(let kind, _, _)) in AppReducer.reduce(&state, "A", simulation, context)
      {
        kinds.insert(kind)
      }
    }
    #expect(kinds == Set(MachineKind.allCases))
  }

  @Test(arguments: [80, 120])
  func arrowKeys_leadInTheirDirection_andReachEveryBox(_ width: Int) throws {
    let size = Size(width: width, height: width == 80 ? 24 : 40)
    for simulation in [Fixture.running, try Self.cluster(seconds: 1)] {
      var state = AppState()
      state.focus = .path
      let regions = Fixture.draw(simulation, state, width: size.width, height: size.height).regions
      func frame(_ box: BoxID) throws -> Rect {
        try #require(
          regions.first { $0.meaning as? ClickTarget == .box(DiagramSelection(box: box)) }
        ).frame
      }
      var (reached, index) = ([state.diagram.box], 0)
      while index < reached.count {
        let start = reached[index]
        for key in [Key.left, .right, .up, .down] {
          state.diagram = DiagramSelection(box: start)
          for _ in 0..<10 where state.diagram.box == start {
            _ = AppReducer.reduce(&state, key, simulation, ReducerContext(size: size))
          }
          let end = state.diagram.box
          guard end != start else { continue }
          let (from, to) = (try frame(start), try frame(end))
          let isAhead =
            switch key {
            case .left: to.maxX <= from.x
            case .right: to.x >= from.maxX
            case .up: to.maxY <= from.y
            default: to.y >= from.maxY
            }
          #expect(isAhead, "\(key) from \(start) to \(end)")
          if !reached.contains(end) { reached.append(end) }
        }
        index += 1
      }
      #expect(Set(reached) == Set(DiagramOutline(simulation).boxes))
    }
  }

  @Test func clusterWithoutWebTier_offersOne() throws {
    var bench = ReducerBench()
    bench.press("9")
    let screen = draw(bench.simulation)
    #expect(screen.contains("Database") && screen.contains("A add a web server"))
    #expect(!screen.contains("Balancer"))
    #expect(bench.press("A") == [.inject(.add(.web))])
  }

  @Test func trafficKeys_stepFromWhereTheRampIsHeading() {
    var bench = ReducerBench()
    let rates = bench.press(")", ")", "(").map { command -> Double? in
      if case .inject(.ramp(let rate, _)) = command { rate } else { nil }
    }
    #expect(rates == [800, 1000, 800])
  }

  @Test func removeKey_pressedTwice_removesTwoMachines_andUndoRewinds() throws {
    var bench = ReducerBench(try Self.cluster(seconds: 1))
    #expect(
      bench.press("9", "D", "D") == [
        .inject(.remove(host: "web1")), .inject(.remove(host: "web4")),
      ])
    #expect(draw(bench.simulation).contains("web1 ◌ draining"))
    let last = try #require(bench.state.undo.last)
    #expect(bench.press("u") == [.revert(last)])
  }

  @Test func sizeKeys_resizeTheWholeTier() throws {
    var bench = ReducerBench(try Self.cluster(seconds: 1))
    #expect(bench.press("9", ">") == [.inject(.resize(host: "web", size: .xlarge))])
    bench = ReducerBench(try Self.cluster(seconds: 1))
    #expect(bench.press("9", "<") == [.inject(.resize(host: "web", size: .medium))])
  }

  /// The details name the hosts and the waits.
  @Test func details_nameWhatHappened() throws {
    let simulation = try Self.cluster(seconds: 12, actions: [(4.9, .kill(host: "web2"))])
    let cache = DrawCache()
    let scene = Scene(simulation, AppState(), cache: cache)
    func text(_ detail: Detail) -> String {
      let dialog = DetailText.dialog(detail, .details(detail), scene) as? TextDialog
      return (dialog?.lines(100) ?? []).map(\.text).joined(separator: "\n")
    }
    #expect(text(.server(simulation.balancerHosts[0])).contains("round-robin: each server in turn"))
    #expect(
      text(.server(simulation.balancerHosts[0])).contains(
        "out of rotation, 0 of 2 checks passed, really killed"))
    #expect(text(.server(simulation.webServers[1])).contains("Little's law"))
  }

  /// A request that the CDN serves reaches no later tier, and a cache hit doesn't reach the
  /// database.
  @Test func rates_alongThePath_addUp() throws {
    let simulation = try Self.shop(seconds: 6)
    let rates = try [SystemTier.cdn, .web, .cache, .database].map {
      try #require(simulation.traffic(at: $0))
    }
    #expect(abs(rates[0].arriving - simulation.settings.workload.rate) < 60)
    #expect(abs(rates[0].arriving - rates[0].hits - rates[1].arriving) < 10)
    #expect(abs(rates[1].arriving - rates[2].hits - rates[3].arriving) < 10)
  }

  @Test func brokenTier_isMarkedInItsBox() throws {
    let healthy = try Self.shop(seconds: 6)
    func screen(after action: Action, seconds: Double) throws -> String {
      var simulation = healthy
      try simulation.inject(action)
      simulation.run(until: simulation.now + .seconds(seconds))
      return draw(simulation)
    }
    #expect(!draw(healthy).contains("bottleneck"))
    #expect(try screen(after: .kill(host: "proxy1"), seconds: 1).contains("proxy1 ✗ killed"))
    // With the larger factor, every request times out before the service responds.
    for factor in [10, 30] {
      let slow = try screen(after: .slow(host: "service2", factor: factor), seconds: 6)
      #expect(slow.contains("Services: bottleneck"))
    }
  }

  @Test func boxes_atAnySize_stayInsideThePanelAndApart() throws {
    for simulation in [Fixture.running, try Self.shop(seconds: 2), try Self.cluster(seconds: 2)] {
      var state = AppState()
      state.focus = .path
      let scene = Scene(simulation, state, lesson: nil)
      let boxes = SystemDiagram(scene: scene, glyphs: .braille).boxes
      for (width, height) in [77, 80, 99, 120, 250].flatMap({ w in (7...30).map { (w, $0) } }) {
        let panel = Rect(x: 0, y: 0, width: width, height: height)
        let layout = DiagramLayout(boxes, scene.diagramOutline, in: panel.size)
        let frames = layout.items.map(\.frame)
        if width >= 80 {
          let hanging = boxes.count {
            scene.diagramOutline.band(of: $0.id) != .middle && $0.id != .otherServers
          }
          #expect(layout.connectors.count == hanging, "\(width)x\(height)")
        }
        #expect(frames.count == boxes.count)
        for frame in frames {
          #expect(panel.intersection(frame) == frame, "\(width)x\(height)")
          #expect(frames.count { !$0.intersection(frame).isEmpty } == 1, "\(width)x\(height)")
        }
      }
    }
  }
}

import CellUI
import ClusterSim
import Formatting
import Lessons
import ScenarioFiles
import Testing

@testable import Dashboard

/// The ring, gossip, quorum and cache panels are on screen at every usual size.
@Suite struct InstrumentTests {
  private static func text(
    _ cluster: Simulation, _ state: AppState = AppState(), lesson: LessonRunner? = nil,
    _ width: Int = 80, _ height: Int = 24
  ) -> String {
    Fixture.draw(cluster, state, width: width, height: height, lesson: lesson).grid.text
  }

  private static func cluster(_ nodes: [String: Int], seconds: Double = 3, _ actions: [Action] = [])
    throws -> Simulation
  {
    var settings = Settings()
    (settings.workload.keys, settings.workload.rate, settings.ring.vnodes) = (200, 50, 3)
    let names = nodes.keys.sorted()
    let homes = names.flatMap { Array(repeating: $0, count: nodes[$0]!) }
    var cluster = try Simulation(
      ClusterConfiguration(
        name: "test", seed: 1, locations: names.map { .init(name: $0) },
        nodes: homes.enumerated().map { .init(name: "n\($0 + 1)", location: $1) },
        settings: settings))
    for action in actions { try cluster.inject(action) }
    cluster.run(until: .zero + .seconds(seconds))
    return cluster
  }

  @Test(arguments: [(80, 23), (80, 24), (100, 30), (120, 40), (200, 35), (200, 50), (80, 50)])
  func firstScreen_namesAllInstruments(_ width: Int, _ height: Int) {
    let text = Self.text(Fixture.running, AppState(), width, height)
    let words = [
      "2 Hash ring", "3 Gossip", "4 Quorum", "5 Cache hit ratio", "N=3", "R=2", "W=2",
      "fail", "lost", "p99", "kill n1", "P partition", "t  learn CAP",
      width >= 120 && height >= 40 ? "Quorum test" : "✓ quorum",
    ]
    for word in words { #expect(text.contains(word), "\(word)") }
    // On the map, each frame has an observer, and a row for the other.
    let rows = text.contains("Quorum test") ? 8 : 7
    #expect(text.ranges(of: "┴─┴ alive").count == rows && text.contains(/n1[ ◆]+itself/))
  }

  @Test func gossip_eightNodesInOneLocation_keepHeartbeatsAndLoad() throws {
    let text = Self.text(try Self.cluster(["east": 8]))
    #expect(text.ranges(of: "┴─┴ alive").count == 7 && text.contains("ops/s"))
  }

  @Test func gossip_tooManyNodesForRows_listsUnhealthyOnesFirst() throws {
    let text = Self.text(
      try Self.cluster(["east": 20, "west": 20], seconds: 9, [.kill(host: "n33")]))
    #expect(text.contains("east  20 alive") && text.contains("west  19 alive, 1 down"))
    #expect(text.contains("│ n33✗"))
  }

  @Test func ringZoom_twoNodes_hasTheirLoad() throws {
    var state = AppState()
    state.focus = .ring
    #expect(Self.text(try Self.cluster(["east": 2]), state).contains("Replica load"))
  }

  @Test func hotKeys_nameEveryLocationThatServesAKey() throws {
    func served(_ actions: [Action]) throws -> Set<String> {
      let cluster = try Self.cluster(["a": 2, "b": 2, "c": 2], seconds: 0.1, actions)
      let scene = Scene(cluster, AppState(), lesson: nil)
      return Set((1...40).map { HotKeys.servingLocations("user:\($0)", scene).text })
    }
    #expect(try served([]) == ["✓ all"])
    #expect(try served([.partition(.dataCenter(location: "c"))]) == ["✓ a b", "✓ c"])
  }

  @Test func quorumGrid_fitsTheSmallScreen() {
    var bench = ReducerBench()
    bench.press("4")
    #expect(Self.text(bench.simulation, bench.state).ranges(of: "…").count == 9)
  }

  @Test(arguments: [
    (Instrument.ring, "2 Hash ring"), (.gossip, "suspects nobody"), (.quorum, "W=2"),
    (.cache, "5 Cache hit ratio"),
  ])
  func lesson_showsItsInstrument(_ instrument: Instrument, _ expected: String) throws {
    var lesson = try #require(try Catalog.builtIn("two-coasts")?.lesson)
    lesson.instrument = instrument
    var runner = LessonRunner(lesson, in: Fixture.running)
    runner.predict(.skipped)
    var state = AppState()
    state.focus = .lesson
    for (width, height) in [(80, 23), (100, 30), (120, 40)] {
      let text = Self.text(Fixture.running, state, lesson: runner, width, height)
        .split(separator: " ").joined(separator: " ")
      #expect(text.contains(expected) && text.contains("p99"), "\(width)x\(height)")
    }
  }

  @Test func help_startsWithOnePageOfKeys() {
    let rows = HelpRows.records(inLesson: false).map { HelpRows.row($0, focus: .clients) }
    let first = rows.prefix { $0.group == "Start here" }.map(\.key)
    #expect(first.count == 16 && first.starts(with: ["K", "P", "a"]))
  }
}

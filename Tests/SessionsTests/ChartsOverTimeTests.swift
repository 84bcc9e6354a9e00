import CellUI
import ClusterSim
import Plots
import ScenarioFiles
import TestSupport
import Testing

@testable import Dashboard
@testable import Sessions

/// The lines of silence and the lanes of the logs are what happened in the run.
@Suite struct ChartsOverTimeTests {
  private static func gaps(_ simulation: Simulation, seenBy observer: NodeID) -> [SilencePlot.Gap] {
    SilencePlot(
      seenBy: observer, in: simulation, over: TimeSpan(last: 30, before: simulation.now, width: 100)
    ).gaps
  }

  /// A second run is watched every 10ms, for the time at which the detector last saw each counter rise.
  @Test(arguments: 0..<Depth.seeds(quick: 4, thorough: 24))
  func silences_areTheDetectorsOwn(seed: Int) throws {
    var random = RandomStream(seed: UInt64(seed), purpose: 228)
    let detector = seed.isMultiple(of: 2) ? "heartbeat" : "phi"
    var live = try LiveDashboard("default", ["workload.rate=0", "membership.detector=\(detector)"])
    let faults = [
      "freeze n3 for 2s", "kill n7 for 9s", "partition halves for 5s", "lossy n2", "kill n5",
    ]
    for _ in 0..<4 { live.play("+\(4 + random.below(9)) ':\(random.pick(faults))' Enter") }
    // The run goes on, and is rewound.
    live.play("+14 {")
    let end = live.simulation
    let observer = end.storageNodes[0]
    var run = try Simulation(end.configuration)
    var (actions, rises) = (end.actionLog[...], [NodeID: [Instant]]())
    while run.now < end.now {
      while let next = actions.first, next.at <= run.now {
        try run.inject(actions.removeFirst().action)
      }
      run.run(until: min(end.now, run.now + .milliseconds(10)))
      for node in run.storageNodes.dropFirst() {
        let rose = run.now - run.belief(of: observer, about: node)!.age
        if rises[node]?.last != rose { rises[node, default: []].append(rose) }
      }
    }
    let (gaps, tolerance) = (Self.gaps(end, seenBy: observer), Silence.resolution.seconds)
    for (node, times) in rises {
      let expected = zip(times, times.dropFirst() + [end.now]).filter {
        $1 > end.now - .seconds(29) && ($1 - $0).seconds > 0.4
      }
      for (from, to) in expected {
        #expect(
          gaps.contains {
            $0.node == node && abs(($0.from - from).seconds) <= tolerance
              && abs(($0.to - to).seconds) <= tolerance
          },
          "\(node) from \(from) to \(to)")
      }
      for gap in gaps where gap.node == node {
        let isInterrupted = times.contains {
          ($0 - gap.from).seconds > tolerance && (gap.to - $0).seconds > tolerance
        }
        #expect(!isInterrupted, "\(gap)")
      }
    }
  }

  @Test func silenceChart_namesOnlyTheLinesThatCrossAThreshold_whichAPreviewMoves() throws {
    var screen = try ScriptedScreen(
      small: Catalog.find("default", folder: nil).applying(overrides: ["workload.rate=0"]))
    let keys =
      "3 +3 ':freeze n3 for 2s' Enter +4 ':freeze n4 for 300ms' Enter +2 ':kill n7' Enter +5"
    let text = screen.text(after: keys)
    #expect(
      text.contains("n3 is heard again after 2.") && text.contains("dead after 3s")
        && !text.contains("n4 is"), "\(text)")
    screen.expect("Right", says: ["dead after 10s", "suspected after 5s"], not: ["n3 is heard"])
  }

  /// Each case has its keys, and how many nodes lead in turn.
  @Test(arguments: [
    ("postgres", "+3 P Enter +32 U +8", 2), ("postgres", "+3 P Enter +12", 1),
    ("redis", "+3 P Enter +45", 2),
    ("redis", "+3 P Enter +45 U +5 { { +3", 1), ("etcd", "+3 K +5 K +3 ':kill leader' Enter +5", 3),
    ("mongodb", "+2 a +1 P Enter +16 U +12 ':kill leader' Enter +16", 3),
  ])
  func lanes_areThoseOfTheLedgerAndTheHistory(name: String, keys: String, leaders: Int) throws {
    var screen = try ScriptedScreen(builtIn: name, "workload.rate=60")
    let text = screen.text(after: keys + " 3")
    let run = screen.simulation
    let (lanes, slot) = (run.logLanes(ofGroup: .first), LogLane.resolution.seconds)
    let writes = try screen.history.requests("writes", in: 0..<run.now.seconds).filter {
      $0.latency != nil && !$0.hasFailed
    }
    func slots(_ writes: [ExportedHistory.Request]) -> [Int: Int] {
      Dictionary(writes.map { (Int(($0.began + $0.latency!) / slot), 1) }, uniquingKeysWith: +)
    }
    let lost = lanes.map(\.lost).reduce([:]) { $0.merging($1, uniquingKeysWith: +) }
    #expect(
      lost == slots(writes.filter(\.isLost)) && lost.values.reduce(0, +) == run.lostWrites.count)
    #expect(
      lanes.flatMap(\.atRisk.values).reduce(0, +) == run.writesAtRisk.reduce(0) { $0 + $1.count })
    let acknowledged = lanes.flatMap { $0.fates.filter { $0.value >= .acknowledged }.keys }
    #expect(Set(acknowledged) == Set(slots(writes).keys))
    for lane in lanes {
      let led = run.leaderships.filter { $0.host == lane.host }
      for (number, fate) in lane.fates where fate >= .logged {
        let time = Double(number) * slot
        #expect(
          led.contains {
            $0.from.seconds <= time + slot && time - slot <= ($0.until ?? run.now).seconds
          })
      }
    }
    #expect(
      run.leaderships.count == leaders && text.matches(of: /★/).count >= leaders - 1, "\(text)")
    #expect(
      run.lostWrites.count == 0 || text.contains("\(run.lostWrites.count) writes that"), "\(text)")
    #expect(text.contains("2 masters") == (name == "redis" && leaders == 2), "\(text)")
  }

  @Test func stateHash_doesNotDependOnAZoom() throws {
    for name in ["default", "postgres"] {
      let hashes = try ["", "3 Right", "5 Right"].map { keys in
        var screen = try ScriptedScreen(builtIn: name, "workload.rate=30")
        _ = screen.text(after: "K \(keys) +4")
        return screen.simulation.stateHash
      }
      #expect(Set(hashes).count == 1)
    }
  }

  /// The dots are checked against the sizes that the titles name.
  @Test func quorumTiles_drawTheWorstCase() throws {
    var screen = try ScriptedScreen(builtIn: "default", "workload.rate=30")
    let text = screen.text(after: "4")
    let (writes, reads) = (
      text.matches(of: /write ((?:[●·] ?){3})/), text.matches(of: /read  ((?:[●·] ?){3})/)
    )
    let verdicts = text.matches(of: /(overlap|may miss) +survives (\d)/)
    try #require([writes.count, reads.count, verdicts.count] == [9, 9, 9], "\(text)")
    for tile in 0..<9 {
      let (w, r) = (tile / 3 + 1, tile % 3 + 1)
      let shared = zip(writes[tile].1, reads[tile].1).count { $0 == "●" && $1 == "●" }
      #expect(writes[tile].1.count { $0 == "●" } == w && reads[tile].1.count { $0 == "●" } == r)
      #expect(shared == max(0, r + w - 3) && (verdicts[tile].1 == "overlap") == (shared > 0))
      #expect(Int(verdicts[tile].2) == 3 - max(r, w))
    }
  }

  @Test func cachePreview_movesTheBars_bothWays() throws {
    var dashboard = try HeadlessDashboard("default", [], size: Size(width: 120, height: 40))
    dashboard.advance(.seconds(4))
    dashboard.press(.character("5"))
    let cached = [[Key.left, .left], [], [.right]].map { keys in
      var zoom = dashboard
      for key in keys { zoom.press(key) }
      zoom.settle()
      return zoom.draw().cells.count { $0.style.role == .freshArea }
    }
    #expect(cached[0] < cached[1] && cached[1] < cached[2], "\(cached)")
  }

  /// Clients send these writes through any node, and only the primary had them.
  @Test func forwardedWrites_areLostOnThePrimarysLane() throws {
    var screen = try ScriptedScreen(lesson: "sold-paid-gone")
    let text = screen.text(after: "n +1")
    let lost = screen.simulation.lostWrites.harmful
    #expect(lost > 5 && text.contains("\(lost) writes that n1 acknowledged are lost"), "\(text)")
  }
}

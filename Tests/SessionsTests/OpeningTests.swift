import CellUI
import ClusterSim
import ScenarioFiles
import TestSupport
import Testing

@testable import Dashboard
@testable import Sessions

/// The first minute tells the story of CAP, and the run's history bears it out.
@Suite struct OpeningTests {
  @Test(arguments: 1...Depth.seeds(quick: 3, thorough: 20))
  func story_isThatOfTheHistory(seed: Int) throws {
    var scenario = try Catalog.find("default", folder: nil)
    scenario.configuration.seed = UInt64(seed)
    var screen = try ScriptedScreen(small: scenario)
    screen.expect("+3", says: ["east and west are served"])
    screen.expect("P Enter +8", says: ["east is served, and west is refused"])
    screen.expect("a +6", says: ["east and west are served", "stale"])
    screen.expect("U +6", says: ["writes lost"], not: [" 0 writes lost"])
    let run = screen.simulation
    let history = try ExportedHistory(
      run.configuration, run.actionLog, until: run.now, withPaths: true)
    let refused = history.requests("requests", in: 8..<10)
    for name in run.locationNames {
      let own = refused.filter { $0.path?.cache == "c-" + name }
      #expect(own.count > 400 && own.allSatisfy { $0.hasFailed == (name == "west") })
    }
    #expect(history.requests("requests", in: 12..<16).allSatisfy { !$0.hasFailed })
    #expect(history.requests("writes", in: 11..<17).contains { $0.isLost })
  }

  @Test(arguments: [
    ("':N=5' Enter", "{east: 3, west: 2}"), ("':replicas 2' Enter", "{east: 1, west: 1}"),
    ("':N=2' Enter +5 ':N=6' Enter", "{east: 4, west: 2}"), ("':N=8' Enter", "{east: 5, west: 3}"),
    ("4 Tab Right Enter", "{east: 3, west: 1}"), ("':set storage.n 5' Enter", "5"),
  ])
  func replicationFactor_keepsTheFirstProportions(keys: String, value: String) throws {
    var live = try LiveDashboard("default", ["workload.rate=20", "workload.keys=100"])
    live.play(keys)
    #expect(SettingCatalog.find("storage.n")!.text(in: live.simulation.settings) == value)
  }

  @Test func eachFrame_hasItsOwnObserver() throws {
    var screen = try ScriptedScreen(builtIn: "default", "workload.rate=20")
    let text = screen.text(after: "+2 ':kill n6' Enter +8")
    #expect(
      text.contains(/as n1 sees it .* as n7 sees it/) && text.contains(/west .* 1 of 3 looks dead/),
      "\(text)")
    screen.expect(
      "':observer n3' Enter ':observer n8' Enter", says: ["as n3 sees it", "as n8 sees it"])
    // An observer runs, and is of the larger group.
    screen.expect(
      "':kill n3' Enter ':isolate n1' Enter +1", says: ["as n2 sees it", "as n8 sees it"])
    let dark = screen.text(after: "':kill n7, n8' Enter +0.5")
    #expect(dark.matches(of: /sees it/).count == 1 && dark.contains(/n8 .*✗ dead/), "\(dark)")
  }

  @Test func requests_endAtThePartition_afterGossipHasGivenUp() throws {
    var screen = try ScriptedScreen(builtIn: "default", "workload.rate=20")
    screen.expect("+2 P Enter +8", says: ["╌✂", "✂╌"], not: ["not asked", "the cache  N="])
  }

  @Test(
    arguments: ["etcd", "postgres"], [(80, 24), (160, 48)].map { Size(width: $0, height: $1) })
  func oneLeader_numbersItsPanelsInReadingOrder(name: String, size: Size) throws {
    var start = try HeadlessDashboard(name, ["workload.rate=20"], size: size)
    let titles = start.draw().text.matches(of: /[─┬] (\d) ([A-Z][a-z]+)/).map {
      (String($0.1), String($0.2))
    }
    #expect(titles.map(\.0) == ["1", "2", "3", "4", "6"])
    for (digit, title) in titles[1...3] {
      var zoom = start
      zoom.press(Key(digit)!)
      #expect(zoom.draw().text.contains("─ \(digit) \(title)"))
    }
  }
}

import CellUI
import ClusterSim
import Consistency
import Products
import ScenarioFiles
import Studies
import TestSupport
import Testing

@testable import Dashboard
@testable import Dials
@testable import Sessions

/// Each frame of the map shows what happened in its own data center.
@Suite struct MapTests {
  /// A drawn map, and where its parts are.
  private struct Picture {
    let grid: CellGrid
    let regions: [Region]
    let frames: Frames

    init(_ live: LiveDashboard) throws {
      (grid, regions) = (live.session.shown, live.session.regions)
      let map = Layout(grid.size, live.state, live.simulation, nil).map
      frames = try #require(Frames(count: live.simulation.locationNames.count, in: map))
    }

    func places(of target: ClickTarget) -> [Rect] {
      regions.filter { $0.meaning as? ClickTarget == target }.map(\.frame)
    }

    func part(_ location: Int, of panel: PanelID) -> Rect {
      frames.part(location, of: places(of: .panel(panel)).last!)
    }

    func text(_ rect: Rect) -> String {
      (rect.y..<rect.maxY).map { y in
        String(String.UnicodeScalarView((rect.x..<rect.maxX).map { grid[$0, y].scalar }))
      }.joined(separator: "\n")
    }

    /// The cells that each color fills in some columns of a chart. Hatching counts as failed.
    func areas(_ rect: Rect) -> [Role: Double] {
      var areas: [Role: Double] = [:]
      for cell in (rect.x..<rect.maxX).flatMap({ x in (rect.y..<rect.maxY).map { grid[x, $0] } }) {
        let ink =
          cell.scalar == " "
          ? 0 : cell.scalar == "▀" ? 1 : Double(Int(cell.scalar.value) - 0x2580) / 8
        guard cell.scalar != "╱" else {
          areas[.failedArea, default: 0] += 1
          continue
        }
        areas[cell.style.role, default: 0] += ink
        areas[cell.style.background, default: 0] += 1 - ink
      }
      return areas.filter(\.key.isArea)
    }
  }

  private static let key = "user:1"

  /// Eight nodes in one to four data centers, with one to seven replicas, 10s after a random fault.
  private static func dashboard(seed: Int) throws -> LiveDashboard {
    var random = RandomStream(seed: UInt64(seed), purpose: 213)
    let (names, n) = (Array(["a", "b", "c", "d"].prefix(1 + seed % 4)), 1 + seed % 7)
    var scenario = try Catalog.find("default", folder: nil).applying(overrides: [
      "storage.n=\(n)", "storage.r=\(1 + random.below(n))", "storage.w=\(1 + random.below(n))",
      "workload.rate=400",
    ])
    scenario.configuration.locations = names.map {
      .init(name: $0, weight: 1 + Double(random.below(2)))
    }
    scenario.configuration.nodes = (0..<8).map {
      .init(name: "n\($0 + 1)", location: names[$0 % names.count])
    }
    var live = try LiveDashboard(scenario, width: 240, height: 65)
    live.play("+1")
    let replica = live.simulation.host(random.pick(live.simulation.replicas(ofKey: key))).name
    let whole =
      names.count > 1 ? "partition data-center " + random.pick(names) : "freeze " + replica
    live.command(["partition isolate " + replica, whole, "kill " + replica][seed % 3])
    try #require(live.simulation.actionLog.count == 1, "\(live.text)")
    live.play("+10")
    live.settle()
    return live
  }

  @Test(arguments: 0..<Depth.seeds(quick: 14, thorough: 84))
  func frames_showTheirOwnRequests_andThePairItsHistory(seed: Int) throws {
    let live = try Self.dashboard(seed: seed)
    let picture = try Picture(live)
    try checkCharts(picture, of: live.simulation, note: "\(live.text)")
    try checkPair(picture, of: live.simulation, note: "\(live.text)")
  }

  private func checkCharts(_ picture: Picture, of simulation: Simulation, note: Comment) throws {
    let history = try ExportedHistory(
      simulation.configuration, simulation.actionLog, until: simulation.now, withPaths: true)
    // A client stays in its data center, and uses the cache and the coordinators there.
    var homes: [Int64: Int] = [:]
    for request in history.requests("requests", in: 0..<simulation.now.seconds) {
      guard let name = request.path?.cache ?? request.path?.coordinator else { continue }
      homes[request.process] = homes[request.process] ?? simulation.host(named: name)?.location
    }
    let diagnosis = Diagnosis(simulation)
    for location in picture.frames.boxes.indices {
      func requests(in period: Range<Double>) -> [ExportedHistory.Request] {
        history.requests("requests", in: period).filter { homes[$0.process] == location }
      }
      func share(_ requests: [ExportedHistory.Request], _ test: (ExportedHistory.Request) -> Bool)
        -> Double
      {
        Double(requests.count(where: test)) / Double(requests.count)
      }
      func hitRatio(in period: Range<Double>) -> Double {
        share(requests(in: period).filter { $0.path?.cacheHadIt != nil }) {
          $0.path?.cacheHadIt == true
        }
      }
      let (clients, cache) = (
        picture.part(location, of: .clients), picture.part(location, of: .cache)
      )
      let window = diagnosis.start.seconds..<diagnosis.end.seconds
      let heading = picture.text(clients.inset(top: 1).splitTop(1).top)
      let figure = try #require(
        heading.firstMatch(
          of:
            /(\d+)(?:%| of (\d+)) (?:of )?(?:(reads|writes|requests) )?(fresh|fail|stale|get no|no)/
        ), note)
      let outcome: RequestOutcome =
        ["fresh": .fresh, "fail": .failed, "stale": .stale][figure.4] ?? .noAnswer
      let noun = outcome == .stale ? "reads" : figure.3
      let percent = 100 * Double(figure.1)! / Double(figure.2 ?? "100")!
      let counted = requests(in: window).filter {
        noun != ($0.isRead ? "writes" : "reads") && $0.hasOutcome(at: simulation.now)
      }
      #expect(abs(percent - 100 * share(counted) { $0.outcome == outcome }) <= 2, note)
      let hits = try #require(picture.text(cache).firstMatch(of: /(\d+)% hit/), note)
      #expect(abs(Double(hits.1)! - 100 * hitRatio(in: window)) <= 3, note)

      // A chart spans 30s. These columns are those from 6s ago to 2s ago.
      let period = simulation.now.seconds - 6..<simulation.now.seconds - 2
      func columns(_ chart: Rect) -> Rect {
        chart.inset(left: chart.width * 24 / 30, right: chart.width * 2 / 30)
      }
      let areas = picture.areas(columns(clients.inset(top: 2, bottom: 1)))
      let unserved = share(requests(in: period)) { [.failed, .noAnswer].contains($0.outcome) }
      #expect(
        abs(areas[.failedArea, default: 0] / areas.values.reduce(0, +) - unserved) < 0.08, note)
      let plot = columns(cache.inset(top: 2))
      let filled = picture.areas(plot).values.reduce(0, +) / Double(plot.width * plot.height)
      #expect(abs(filled - hitRatio(in: period)) < 0.06, note)
    }
  }

  private func checkPair(_ picture: Picture, of simulation: Simulation, note: Comment) throws {
    var recorded = simulation
    recorded.recordHistory(limit: .max, includeTraces: true)
    let trial = try QuorumTrial(key: Self.key, in: Fork(recorded, isObserved: true))
    var run = trial.simulation
    let first = try #require(trial.tries.first).write.invoked
    let ends = run.drainHistory().filter {
      $0.key == Self.key && $0.kind != .invoke && $0.time! > first
    }
    let tries = stride(from: 0, to: ends.count - 1, by: 2).map {
      (write: ends[$0], read: ends[$0 + 1])
    }

    let part = picture.places(of: .panel(.quorum))[0]
    let band = Rect(x: part.x, y: part.y, width: picture.grid.width - part.x, height: part.height)
    let text = picture.text(band)
    // A tall client's box has the outcome on a second line.
    let isAcknowledged = text.contains(/1\. writes new[\s│┊]+✓/)
    let read = try #require(text.firstMatch(of: /2\. reads[\s│┊]+(.)/), note).1
    var acknowledged: HistoryValue?
    let alike = tries.filter {
      if $0.write.kind == .ok { acknowledged = $0.write.value }
      let isStale = $0.write.kind == .ok && $0.read.value != acknowledged
      let isSame =
        $0.read.kind != .ok
        ? read == "✗" : $0.write.kind != .ok ? read != "✗" : read == (isStale ? "s" : "✓")
      return isSame && ($0.write.kind == .ok) == isAcknowledged
    }
    #expect(alike.count * 2 >= tries.count, note)
    #expect(
      text.contains("\(alike.count) of \(tries.count) tries") == (alike.count < tries.count), note)

    // The arrows of the replies that counted are those of one such try.
    var counted: [Set<String>] = [[], []]
    for host in simulation.replicas(ofKey: Self.key).map(simulation.host) {
      let box = try #require(picture.places(of: .host(host.id)).first { $0.height == 3 }, note)
      #expect(picture.frames.boxes[host.location].intersection(box) == box, note)
      for (kind, y) in [box.y - 1, box.maxY + 1].enumerated()
      where picture.grid[box.middle, y].scalar == "▼" {
        counted[kind].insert(host.name)
      }
    }
    let isOfOneTry = alike.contains { pair in
      counted
        == [pair.write, pair.read].map { request in
          let replies =
            request.path?.asked.filter { $0.answeredAt != nil && $0.answer != .refused } ?? []
          return Set(
            replies.sorted { $0.answeredAt! < $1.answeredAt! }.prefix(request.path?.needed ?? 0)
              .map(\.node))
        }
    }
    #expect(isOfOneTry, note)
  }

  @Test(arguments: [("partition data-center west", true), ("partition isolate n7", false)])
  func partition_isOneLine_whichIsDashedUnlessItIsACut(_ command: String, _ isCut: Bool) throws {
    var live = try LiveDashboard(width: 160, height: 48)
    live.command(command)
    live.play("+6")
    live.settle()
    let picture = try Picture(live)
    let (box, x) = (picture.frames.boxes[0], picture.frames.line(after: 0))
    let red = (box.y..<box.maxY).count { picture.grid[x, $0].style.role == .failed }
    // The write and the read of the quorum's test cross a dashed line.
    #expect(
      red >= box.height - (isCut ? 0 : 2) && (picture.grid[x, box.y].scalar == "│") == isCut,
      "\(live.text)")
    // Gossip has declared the other side dead, so nothing is sent there.
    #expect(!picture.text(Rect(x: x, y: box.y, width: 1, height: box.height)).contains("✗"))
  }

  @Test func messages_playOnce_inTheirOrder() throws {
    var live = try LiveDashboard(width: 160, height: 48)
    live.play("+1")
    live.settle()
    let end = live.text
    func screen(atMilliseconds wall: Int64?) -> String {
      live.session.workspace.drawCache.play(
        live.session.workspace.zooms, at: wall.map { $0 * 1_000_000 })
      live.session.draw()
      return live.text
    }
    let screens = stride(from: Int64(0), through: 1300, by: 100).map(screen)
    let firsts = try ["1. writes", "W=2 acknowledge", "2. reads", "in both"].map { words in
      try #require(screens.firstIndex { $0.contains(words) })
    }
    #expect(firsts == firsts.sorted() && Set(firsts).count == 4 && screens.last == end)
    // Another cause with the same outcome moves nothing, and a new outcome plays unless motion is off.
    live.command("kill n3")
    live.settle()
    #expect(screen(atMilliseconds: 2000).contains("in both"))
    live.play("a")
    live.settle()
    #expect(!screen(atMilliseconds: 3000).contains("2. reads"))
    #expect(screen(atMilliseconds: nil).contains("2. reads"))
  }

  @Test(arguments: [
    ("default", "n7", "4 Quorum test", PanelID.quorum), ("postgres", "n3", "2 Replication", .ring),
  ])
  func clicks_workInTheFrames(_ name: String, _ node: String, _ title: String, _ panel: PanelID)
    throws
  {
    var live = try LiveDashboard(NamedCluster.find(name, folder: nil), width: 160, height: 48)
    live.play("+2")
    live.settle()
    try live.click(" \(node) ─")
    #expect(live.state.selectedHost == live.simulation.hostID(named: node))
    #expect(live.text.contains("▸" + node))
    try live.click(title)
    #expect(live.state.focus == panel && live.state.isZoomed)
  }
}

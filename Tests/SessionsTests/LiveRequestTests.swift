import CellUI
import ClusterSim
import Consistency
import ScenarioFiles
import Sessions
import TestSupport
import Testing

@testable import Dashboard

/// The rows of the quorum's zoom and the dots of the ring's show what the run's exported history says.
@Suite struct LiveRequestTests {
  private static let size = Size(width: 120, height: 40)

  private static func cluster(seed: UInt64, quorum: Int = 2, actions: [String]) throws -> Simulation
  {
    let yaml = """
      seed: \(seed)
      cluster: {nodes: {east: 3, west: 2}}
      storage: {r: \(quorum), w: \(quorum)}
      cache: {enabled: \(seed % 3 == 0)}
      workload: {rate: 120, read_share: 70%, keys: 50}
      actions: [\(actions.joined(separator: ", "))]
      """
    return try Simulation(Scenario.read(Array(yaml.utf8), file: "test.yaml").configuration)
  }

  private static func faultyCluster(seed: UInt64) throws -> Simulation {
    var random = RandomStream(seed: seed, purpose: 160)
    var faults = ["kill: n3", "gray: n1", "partition: halves", "freeze: n4", "kill: n2"]
    let actions = [3, 17, 31].map { start in
      "{at: \(start + random.below(10))s, \(faults.remove(at: random.below(faults.count)))}"
    }
    return try cluster(seed: seed, quorum: 1 + random.below(2), actions: actions)
  }

  private static func screen(
    _ simulation: Simulation, zoom panel: PanelID, showsMotion: Bool = true
  ) -> Canvas {
    var state = AppState()
    state.focus = panel
    state.followedKey = "user:1"
    state.profile.showsMotion = showsMotion
    var canvas = Canvas(width: size.width, height: size.height)
    Screen.draw(Scene(simulation, state), &canvas)
    return canvas
  }

  /// The words of the rows with the replicas' names, and the latest requests.
  private static func quorumRows(_ simulation: Simulation) throws -> [[String]] {
    let rows = screen(simulation, zoom: .quorum).grid.text.split(separator: "\n").map {
      $0.split(separator: " ").map(String.init).filter { $0 != "◆" }
    }
    let latest = rows.filter {
      ["east", "west"].contains($0.first) && ["read", "write"].contains($0[1])
    }
    return try [#require(rows.first { $0.first == "user:1" })] + latest
  }

  private static func history(of simulation: Simulation) throws -> ExportedHistory {
    try ExportedHistory(
      simulation.configuration, [], until: simulation.now + .seconds(10), withPaths: true)
  }

  @Test(arguments: UInt64(0)..<Depth.seeds(quick: 2, thorough: 8))
  func rows_showTheLatestRequests(seed: UInt64) throws {
    var simulation = try Self.faultyCluster(seed: seed)
    let panels = try (3...45).map { second in
      simulation.run(until: .zero + .seconds(Double(second)))
      return (time: Double(second), rows: try Self.quorumRows(simulation))
    }
    let history = try Self.history(of: simulation)
    let lag = min(1, simulation.settings.storage.timeout.seconds)
    var compared = 0
    for (time, rows) in panels {
      for row in rows.dropFirst() where !row.contains("waiting") {
        // The history doesn't say where a request came from, but clients prefer a local coordinator.
        let others = row[0] == "east" ? ["n4", "n5"] : ["n1", "n2", "n3"]
        let requests = history.requests(row[1] + "s", in: time - lag - 5..<time - lag).filter {
          $0.key == "user:1" && !others.contains($0.path?.coordinator ?? "")
            && ($0.hasFailed || $0.path?.asked.isEmpty == false)
        }
        guard let latest = requests.lastIndex(where: { $0.path?.coordinator != nil }) else {
          continue
        }
        let possible = requests[latest...].map {
          Self.words(of: $0, replicas: Array(rows[0][1...3]), at: time)
        }
        let shown = row.dropFirst(2).map { $0 == "…" ? "✗" : $0 == "stale:" ? "stale" : $0 }
        #expect(
          possible.contains { shown.starts(with: $0) }, "at \(time)s: \(row), not \(possible)")
        compared += 1
      }
    }
    #expect(compared > 80)
  }

  /// What a row should say about a request that has ended.
  private static func words(
    of request: ExportedHistory.Request, replicas: [String], at time: Double
  ) -> [String] {
    let path = request.path!
    let reasons = [
      "not-enough-replicas": ["no", path.needed == 1 ? "replica" : "quorum"],
      "no-coordinator": ["no", "coordinator"], "overloaded": ["overloaded"],
    ]
    let result =
      path.reason.map { reasons[$0] ?? ["timeout"] }
      ?? [request.isStale ? "stale" : request.isRead ? "fresh" : "ok"]
    guard !path.asked.isEmpty else { return result }
    return replicas.map { name in
      guard let asked = path.asked.first(where: { name.hasSuffix($0.node) }) else { return "·" }
      guard let at = asked.answeredAt, Double(at) / 1e9 <= time, asked.answer != .refused else {
        return "✗"
      }
      return at <= path.repliedAt ?? .max ? "■" : "□"
    } + result
  }

  @Test(arguments: UInt64(0)..<Depth.seeds(quick: 1, thorough: 4))
  func dots_haveTheSharesOfAllRequests(seed: UInt64) throws {
    var simulation = try Self.faultyCluster(seed: seed)
    var dots: [Role: Int] = [:]
    for second in 1...60 {
      simulation.run(until: .zero + .seconds(Double(second)))
      let still = Self.screen(simulation, zoom: .ring, showsMotion: false).grid.cells
      for (cell, below) in zip(Self.screen(simulation, zoom: .ring).grid.cells, still)
      where below.scalar == " " && (0x2801...0x28FF).contains(cell.code) {
        dots[cell.style.role, default: 0] += (cell.code - 0x2800).nonzeroBitCount
      }
    }
    let total = dots.values.reduce(0, +)
    #expect((600...1800).contains(total))
    // The chart counts a request as waiting after a second, whatever becomes of it later.
    let requests = try Self.history(of: simulation).requests("requests", in: 0..<59.5)
    let roles: [Role] = requests.map {
      $0.latency ?? .infinity > 1.001
        ? .soft : $0.hasFailed ? .failed : $0.isStale ? .stale : .fresh
    }
    for role in [Role.fresh, .stale, .failed, .soft] {
      let share = Double(roles.count { $0 == role }) / Double(roles.count)
      #expect(abs(Double(dots[role] ?? 0) / Double(total) - share) < 0.05, "\(role): \(dots)")
    }
  }

  @Test func rewinding_showsTheSameRequestsAgain() throws {
    func panels(after keys: String) throws -> [String] {
      var screen = try ScriptedScreen(small: "default")
      return screen.text(after: keys).split(separator: "\n")[6...17].map(String.init)
    }
    let keys = "+2 P Enter 2 +4"
    #expect(try panels(after: keys + " Space") == panels(after: keys + " +1 Space ["))
    #expect(try panels(after: keys + " Space") != panels(after: keys + " +0.2 Space"))
  }
}

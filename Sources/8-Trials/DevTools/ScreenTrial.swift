import CLI
import CellUI
import ClusterSim
import Formatting
import Products
import RandomChecks
import ScenarioFiles
import Sessions

/// Presses random keys in a random cluster, at a random screen size. After each key
/// press, it checks that the screen describes the run accurately.
struct ScreenTrial {
  /// Where the cluster comes from.
  enum Source: CaseIterable {
    /// A scenario of the library, sometimes with another engine.
    case builtIn
    /// A real product as `clustertop new` describes it, with its long timeouts.
    case product
    /// A small cluster with random settings, from the swarm's generator.
    case generated
  }

  private(set) var story: [String]
  private(set) var violations: [String] = []
  private(set) var screens = 0
  private var dashboard: HeadlessDashboard
  private var random: RandomStream
  private var commandStream: RandomStream
  private var keys = ""
  /// The longest time between two screens, in seconds.
  private let longestWait: Int

  private static let scenarios = Catalog.names.filter {
    $0 != "thousand-nodes" && $0 != "sandbox" && !Catalog.onCallShifts.contains($0)
  }
  private static let presses = [
    "K", "Down K", "Down Down K", "S", "Y", "L", "B", "H", "C", "A", "D", "P Enter", "P Enter",
    "P Enter", "a", "a", "U", "u",
  ]
  /// Commands that add, remove or resize machines. A cluster rejects any command that doesn't apply
  /// to it.
  private static let commands = [
    "add web", "add cache", "add replica", "add shard", "add edge", "add consumer", "remove web",
    "remove cache", "remove replica", "remove n1", "resize n1 large", "resize n2 small",
    "resize database large", "resize web small", "resize cache large",
  ]

  private static let productNodes = ["a=3", "a=2,b=1", "a=5", "a=3,b=3", "a=2,b=2,c=2"]

  init(seed: UInt64, source: Source = .builtIn) throws {
    commandStream = RandomStream(seed: seed, purpose: 98, index: 1)
    random = RandomStream(seed: seed, purpose: 98)
    let size = random.pick([
      Size(width: 80, height: 24), Size(width: 120, height: 40), Size(width: 100, height: 30),
    ])
    let (scenario, command) =
      switch source {
      case .builtIn: try Self.builtIn(seed, &random)
      case .product: try Self.product(seed, &random)
      case .generated: try Self.generated(seed)
      }
    // A product's failover takes much longer than those of the library.
    longestWait = source == .builtIn ? 5 : 16
    dashboard = try HeadlessDashboard(scenario, size: size)
    story = [command + " --size \(size.width)x\(size.height)"]
  }

  private typealias Subject = (scenario: Scenario, command: String)

  private static func builtIn(_ seed: UInt64, _ random: inout RandomStream) throws -> Subject {
    let name = scenarios[Int(seed % UInt64(scenarios.count))]
    let scenario = try Catalog.find(name, folder: nil)
    let command = "clustertop picture \(name)"
    guard random.below(3) == 0 else { return (scenario, command) }
    let change = "storage.engine=\(random.pick(Settings.Engine.allCases).rawValue)"
    // Not every scenario works with every engine.
    guard let changed = try? scenario.applying(overrides: [change]),
      (try? Simulation(changed.configuration)) != nil
    else { return (scenario, command) }
    return (changed, "\(command) --set \(change)")
  }

  private static func product(_ seed: UInt64, _ random: inout RandomStream) throws -> Subject {
    let (product, nodes) = (
      Product.all[Int(seed % UInt64(Product.all.count))].id, random.pick(productNodes)
    )
    var cluster = UserCluster()
    try cluster.apply(product: product)
    try cluster.apply(nodes: nodes)
    let rate = "workload.rate=150"
    return (
      try cluster.scenario().applying(overrides: [rate]),
      "clustertop new --kind \(product) --nodes \(nodes) > c.yaml; clustertop picture c.yaml --set \(rate)"
    )
  }

  private static func generated(_ seed: UInt64) throws -> Subject {
    var configuration = RandomCluster(seed: seed).configuration
    // Shares of fewer requests say little.
    configuration.settings.workload.rate = max(100, configuration.settings.workload.rate)
    var scenario = try Catalog.find("one-ring", folder: nil)
    (scenario.configuration, scenario.objectives) = (configuration, [])
    return (
      scenario, "cat > c.yaml <<'END'\n\(SwarmCase(scenario).file)END\nclustertop picture c.yaml"
    )
  }

  var stateHash: String { dashboard.simulation.stateHash }

  mutating func play() {
    wait(2 + random.below(9))
    for _ in 0..<3 where violations.isEmpty {
      if commandStream.below(4) == 0 {
        let command = commandStream.pick(Self.commands)
        press("':\(command)' Enter")
        // The prompt stays open after an invalid command, and would swallow the next keys.
        if dashboard.showsPrompt { press("Esc") }
      }
      let names = random.pick(Self.presses).split(separator: " ").map(String.init)
      // A single node refuses `P`, and `Enter` would then open details that cover the headline.
      for name in names where name != "Enter" || dashboard.showsDialog { press(name) }
      wait(1 + random.below(3))
      if violations.isEmpty { wait(1 + random.below(longestWait)) }
    }
    story[0] += " --format text --keys \"\(keys.dropFirst())\""
  }

  private mutating func press(_ script: String) {
    for case .press(let key) in try! KeyScript(script).steps { dashboard.press(key) }
    keys += " \(script)"
  }

  private mutating func wait(_ seconds: Int) {
    dashboard.advance(.seconds(Double(seconds)))
    dashboard.settle()
    keys += " +\(seconds)"
    let grid = dashboard.draw()
    let lines = (0..<grid.height).map { grid.line($0).leftAligned(grid.width) }
    let claims = ScreenClaims(
      lines, dashboard.simulation, dashboard.explanation.diagnosis, dashboard.costs)
    screens += 1
    violations = claims.violations
    if !violations.isEmpty { story += [claims.headline] + claims.explanation }
  }
}

extension Trial {
  static let screens = Trial(
    name: "screens", about: "what random screens say is true of the run behind them", seeds: 1000
  ) { seed in
    var random = RandomStream(seed: seed, purpose: 98, index: 2)
    let source = random.pick(ScreenTrial.Source.allCases)
    guard var trial = try? ScreenTrial(seed: seed, source: source) else { return .invalid }
    trial.play()
    return Outcome(
      violations: trial.violations, story: trial.story, stateHash: trial.stateHash,
      counts: [("screens", trial.screens)])
  }
}

import ClusterSim
import Products

/// A choice between a few values of a setting, with the experiments that measure what each value
/// gains and costs. A panel lists its dials in `Panel.dials`, and its zoom shows one at a time.
public struct Dial: Sendable {
  /// One position of the dial.
  public struct Value: Sendable {
    public let label: String
    /// What choosing the value does.
    public let actions: [Action]
    /// One line on what the value means, which is shown while it is previewed.
    public var about: String?
    /// The size of a new cluster without faults, in which the value is measured instead of a fork.
    public var size: Size?
  }

  public struct Size: Sendable {
    public let nodes: Int
    /// Whether the cluster on the screen has as many.
    let isPresent: Bool
  }

  /// One figure that is measured for every value.
  public struct Row: Sendable {
    /// Where a grid shows the row's figure. A table gives every row a line.
    public enum Place: Sendable {
      case cell, columnTitle, rowTitle
      /// In the cell, after all other figures.
      case detail
      /// In a line of its own below the grid, once for each column.
      case belowColumn
    }

    public enum Direction: Sendable { case lower, higher }

    public let name: String
    public let unit: Figure.Unit
    /// Nil if the row only explains the others.
    let better: Direction?
    public let place: Place
    /// The figure of one draw.
    let figure: @Sendable (Experiment.Run) -> Figure

    init(
      _ name: String, _ unit: Figure.Unit, better: Direction? = .lower, at place: Place = .cell,
      _ figure: @escaping @Sendable (Experiment.Run) -> Figure
    ) {
      (self.name, self.unit, self.better, self.place, self.figure) = (
        name, unit, better, place, figure
      )
    }
  }

  /// The titles of a dial that crosses two settings. Its values are listed row by row.
  public struct Grid: Sendable {
    public let rows: [String]
    public let columns: [String]
  }

  public let title: String
  public let trade: Trade
  public let values: [Value]
  /// How long a value takes to have its full effect, given the settings with that value.
  var settleTime: @Sendable (Settings) -> SimDuration = { _ in .seconds(2) }
  public let experiments: [Experiment]
  public var grid: Grid?
  /// How many rows a low table always has. It adds one of the others, if that tells the values apart.
  public var mainRows = Int.max
  /// A request rate that is enough for the experiments, if they hardly depend on the traffic.
  var sufficientRate: Double?
  /// What the figures are limited to, such as `databaseScope`.
  public var scope: String?
  /// Why the dial makes no difference on this cluster, or doesn't exist in its product. Tab skips
  /// such a dial, but `:dial` opens it.
  public var noEffect: String?
  /// A sentence on the figures of all values, which takes the place of the trade's.
  var summary: (@Sendable ([[Figure]]) -> String?)?

  public var rows: [Row] { experiments.flatMap(\.rows) }

  public static let databaseScope = "latency and staleness of the database alone"

  public var needsForks: Bool { experiments.contains { $0.duration != nil } }

  /// The index of the value that the cluster has.
  public func present(in settings: Settings) -> Int? {
    values.firstIndex { $0.holds(in: settings) }
  }

  public func changes(_ setting: SettingDefinition) -> Bool {
    values.contains { $0.changes.contains { SettingCatalog.find($0.path)?.path == setting.path } }
  }

  /// The same dial, but without any effect if the condition holds.
  func pointless(if condition: Bool, _ reason: String) -> Dial {
    var dial = self
    if condition { dial.noEffect = reason }
    return dial
  }

  /// The dial as the product with this ID has it.
  public func offered(by id: String?, in simulation: Simulation) -> Dial {
    guard let product = id.flatMap({ Product(named: $0, simulation.settings) }) else { return self }
    let paths = values.flatMap(\.changes).map(\.path)
    if paths.contains("replication.mode") { return PrimaryDial.make(simulation, product: id) }
    if paths.contains("raft.reads") { return RaftDial.make(simulation, product: product) }
    return pointless(
      if: !paths.allSatisfy(product.offersChoice), "\(product.name) has no such choice.")
  }

  /// Returns `steps` in order of size, with each of `required` in place of the step nearest to it.
  /// Pass the configured and the present value, so that the dial stays the same while it is turned.
  static func ladder<Step: Equatable>(
    _ steps: [Step], including required: [Step], size: (Step) -> Double
  ) -> [Step] {
    var ladder = steps.reduce(into: [Step]()) { if !$0.contains($1) { $0.append($1) } }
    for value in required where !ladder.contains(value) {
      func ratio(_ index: Int) -> Double {
        let (one, two) = (size(ladder[index]), size(value))
        return max(one, two) / max(min(one, two), .leastNormalMagnitude)
      }
      let free = ladder.indices.filter { !required.contains(ladder[$0]) }
      if ladder.count >= 5, let nearest = free.min(by: { ratio($0) < ratio($1) }) {
        ladder.remove(at: nearest)
      }
      ladder.append(value)
    }
    return ladder.sorted { size($0) < size($1) }
  }
}

extension Dial.Value {
  public init(
    _ label: String, setting changes: [(path: String, value: String)], about: String? = nil
  ) {
    self.init(
      label: label, actions: changes.map { .set(path: $0.path, value: $0.value) }, about: about)
  }

  public var changes: [(path: String, value: String)] {
    actions.compactMap { if case .set(let path, let value) = $0 { (path, value) } else { nil } }
  }

  public func applied(to settings: Settings) -> Settings {
    var settings = settings
    for change in changes { try? settings.set(change.path, to: change.value) }
    return settings
  }

  /// The actions that would change something in a cluster with these settings.
  public func actions(from settings: Settings) -> [Action] {
    actions.filter { action in
      guard case .set(let path, let value) = action, let setting = SettingCatalog.find(path) else {
        return true
      }
      return (try? setting.kind.parse(value)) != setting.get(settings)
    }
  }

  /// Whether the value has a size, or changes a setting that is fixed at the start. It is then measured
  /// on a new cluster like the present one, and choosing it opens that cluster.
  public func needsNewCluster(from settings: Settings) -> Bool {
    guard size == nil else { return true }
    return actions(from: settings).contains {
      if case .set(let path, _) = $0 { SettingCatalog.find(path)?.live == false } else { false }
    }
  }

  /// The cluster with this value, or nil if the cluster rejects it.
  func fork(of cluster: Simulation, isObserved: Bool = false) -> Fork? {
    guard needsNewCluster(from: cluster.settings) else {
      return try? Fork(cluster, applying: actions(from: cluster.settings), isObserved: isObserved)
    }
    var configuration = cluster.presentConfiguration()
    configuration.settings = applied(to: configuration.settings)
    if let size { configuration = configuration.resized(to: size.nodes) }
    guard var new = try? Simulation(configuration) else { return nil }
    // The lasting faults are planned for time zero.
    new.run(until: .zero)
    return Fork(new, isObserved: isObserved)
  }

  public func holds(in settings: Settings) -> Bool {
    size?.isPresent ?? actions(from: settings).isEmpty
  }
}

import CellUI
import ClusterSim
import Lessons
import Platform

@testable import Dashboard

/// Clusters and screens for the tests.
enum Fixture {
  /// The cluster of the `default` scenario: n1 to n5 in east, n6 to n8 in west.
  static func configuration(
    seed: UInt64 = 1, _ change: (inout Settings) -> Void = { _ in }
  ) -> ClusterConfiguration {
    var settings = Settings()
    change(&settings)
    return ClusterConfiguration(
      name: "default", seed: seed,
      locations: [.init(name: "east", weight: 5), .init(name: "west", weight: 3)],
      nodes: (1...8).map { .init(name: "n\($0)", location: $0 <= 5 ? "east" : "west") },
      settings: settings)
  }

  /// The cluster after `seconds`, with actions at given times.
  static func cluster(
    seconds: Double, seed: UInt64 = 1, actions: [(Double, Action)] = [],
    _ change: (inout Settings) -> Void = { _ in }
  ) throws -> Simulation {
    var simulation = try Simulation(configuration(seed: seed, change))
    for (at, action) in actions {
      simulation.run(until: .zero + .seconds(at))
      try simulation.inject(action)
    }
    simulation.run(until: .zero + .seconds(seconds))
    return simulation
  }

  static func draw(
    _ simulation: Simulation, _ state: AppState, width: Int, height: Int,
    glyphs: Glyphs = .braille, lesson: LessonRunner? = nil, lessons: [LessonEntry] = [],
    counterfactuals: Counterfactuals = Counterfactuals()
  ) -> Canvas {
    let cache = DrawCache()
    let scene = Scene(
      simulation, state, lesson: lesson, counterfactuals: counterfactuals, cache: cache)
    var canvas = Canvas(width: width, height: height, glyphs: glyphs)
    Screen.draw(scene, lessons: lessons, &canvas)
    return canvas
  }

  /// A running cluster that tests share.
  static let running: Simulation = {
    guard let cluster = try? cluster(seconds: 20) else { fatalError("the default cluster") }
    return cluster
  }()
}

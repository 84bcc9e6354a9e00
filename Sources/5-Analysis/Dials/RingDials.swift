import ClusterSim
import Formatting

/// The dials of the ring. They trade an even split of the keys against what a new node moves, and
/// against the chance that a few dead nodes hold too many replicas of one key.
public struct RingDials: Sendable {
  private let simulation: Simulation
  private let nodes: Int
  /// The fewest dead nodes that can take a key offline.
  private let deadNodes: Int

  /// More tokens or keys than this take too long to place between two key presses.
  private static let maxPlaced = 20_000

  public static func all(_ simulation: Simulation) -> [Dial] {
    let settings = simulation.settings
    // The dials vary random tokens, and would leave those that were placed by hand as they are.
    let isPlacedByHand =
      simulation.hasGivenRing
      || simulation.actionLog.contains {
        if case .join(_, _, _, _?) = $0.action { true } else { false }
      }
    guard settings.storage.engine == .leaderless, !isPlacedByHand else { return [] }
    let promises = simulation.promises
    let dials = RingDials(
      simulation: simulation,
      nodes: simulation.storageNodes.count {
        [.member, .joining].contains(simulation.host($0).ringRole)
      }, deadNodes: min(promises.n, (promises.rules.tolerance ?? 0) + 1))
    return (settings.ring.scheme == .ring ? [dials.tokens] : [])
      + (settings.workload.keys <= maxPlaced ? [dials.placement] : [])
  }

  private var crashes: String { counted(deadNodes, "crash", "crashes") }
  private var block: String { deadNodes == 1 ? "blocks" : "block" }

  private var tokens: Dial {
    let steps = [1, 3, 16, 64, 256].filter { $0 * nodes <= Self.maxPlaced }
    let counts = Dial.ladder(steps, including: [simulation.settings.ring.vnodes]) { Double($0) }
    let trade = Trade(
      subject: "More tokens", gains: [.init(largest, "even out the shares")],
      costs: [.init(offline, "\(crashes) more often \(block) a key")])
    return dial(
      "Tokens per node", trade,
      counts.map { Dial.Value("\($0)", setting: [("ring.vnodes", "\($0)")]) })
  }

  private var placement: Dial {
    let settings = simulation.settings
    // Rendezvous hashing compares every node for every key.
    let offered: [PlacementScheme] =
      [.ring, .modulo, .range, .jump]
      + (nodes * settings.workload.keys <= 50 * Self.maxPlaced ? [.rendezvous] : [])
    let own = [simulation.configuration.settings.ring.scheme, settings.ring.scheme]
    let trade = Trade(
      subject: "Unlike the ring, modulo",
      gains: [.init(largest, "splits evenly"), .init(offline, "overlaps fewer nodes")],
      costs: [.init(moved, "moves more keys")], compared: ("ring", "modulo"))
    return dial(
      "Placement", trade,
      PlacementScheme.allCases.filter((offered + own).contains).map {
        Dial.Value($0.rawValue, setting: [("ring.scheme", $0.rawValue)], about: $0.meaning)
      })
  }

  private func dial(_ title: String, _ trade: Trade, _ values: [Dial.Value]) -> Dial {
    // The first draw is the ring in the picture. The others have other random tokens.
    let draws = Experiment.Draws { [nodes] settings in
      settings.ring.scheme != .ring ? 1 : settings.ring.vnodes * nodes <= 4000 ? 12 : 3
    }
    return Dial(
      title: title, trade: trade, values: values,
      experiments: [largest, moved, offline].map { .computed($0, draws: draws) },
      scope: "several random rings"
    ).pointless(
      if: simulation.settings.storage.n >= nodes,
      "Every node holds every key, wherever the keys are placed.")
  }

  private func price(_ run: Experiment.Run) -> PlacementPrice {
    let storage = run.settings.storage
    return run.start.placementPrice(
      with: run.settings, draw: run.draw, deadNodes: deadNodes,
      inOneLocation: storage.readLevel.isLocationAware || storage.writeLevel.isLocationAware)
  }

  private var largest: Dial.Row {
    Dial.Row("largest share vs. even", .ratio) { run in
      let ratio = price(run).largest
      return Figure(
        NumberFormat.fixed(ratio, 1) + "x", value: ratio, role: ratio >= 1.5 ? .stale : nil)
    }
  }

  private var moved: Dial.Row {
    Dial.Row("keys that a new node moves", .share) { run in
      let moved = price(run).moved
      return .percent(moved, role: moved > 3 / Double(nodes + 1) ? .stale : nil)
    }
  }

  private var offline: Dial.Row {
    Dial.Row("chance \(crashes) \(block) a key", .share) { .percent(price($0).sharedKeyChance) }
  }
}

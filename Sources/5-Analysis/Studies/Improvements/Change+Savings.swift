import ClusterSim
import Formatting

extension Change {
  /// The utilization that a tier should have at most after it has shrunk.
  private static let leanUtilization = 0.3

  /// Fewer or smaller machines for each tier that is nearly idle in `window`, and all of that
  /// together.
  static func savings(in simulation: Simulation, _ window: LoadWindow) -> [Change] {
    let single = SystemTier.allCases.compactMap { tier -> Change? in
      let machines = simulation.machines.filter { $0.tier == tier }
      guard let workers = machines.map(\.workers).min(), let busiest = window.utilization[tier]
      else { return nil }
      let needed = busiest * Double(machines.map(\.workers).max()!) / leanUtilization
      // A worker of a web server or a service also waits for the next tier, which is no work.
      let least = tier == .web || tier == .services ? needed * 2 : needed
      if let size = MachineSize.allCases.first(where: { Double($0.workers) >= least }),
        size.workers < workers
      {
        return Change(.resize(host: tier.rawValue, size: size), in: simulation)
      }
      return tier == .web ? removal(of: machines, keepingShare: least / Double(workers)) : nil
    }
    .filter { (try? Fork(simulation, applying: $0.actions)) != nil }
    .map { Change(kind: .saving, actions: $0.actions, title: $0.title) }
    guard single.count > 1 else { return single }
    let all = Change(
      kind: .saving, actions: single.flatMap(\.actions),
      title: "Shrink the \(single.count) idle tiers")
    return [all] + single
  }

  /// Removes the web servers that the load doesn't need. Each location keeps a spare.
  private static func removal(of servers: [MachineView], keepingShare share: Double) -> Change? {
    let idle = servers.map(\.location).uniqued.flatMap { location in
      let local = servers.filter { $0.location == location }
      return local.dropFirst(max(1, Int((Double(local.count) * share).rounded(.up))) + 1)
    }
    guard !idle.isEmpty else { return nil }
    return Change(
      kind: .saving, actions: idle.map { .remove(host: $0.name) },
      title: "Remove \(counted(idle.count, "web server"))")
  }
}

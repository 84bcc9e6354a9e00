import ClusterSim
import Formatting
import ScenarioFiles

extension Scenario {
  /// A caveat for the share of requests that fail after these actions, if that share depends on the
  /// ring's tokens and the simulation has drawn those at random.
  public func tokenCaveat(for actions: [Action], in simulation: Simulation) -> String? {
    product == nil ? nil : simulation.tokenCaveat(for: actions)
  }
}

extension Simulation {
  /// Which keys lose their quorum depends on which nodes are neighbors on the ring. Without a real
  /// cluster's tokens, any other choice of as many nodes is as likely to be the true answer.
  public func tokenCaveat(for actions: [Action]) -> String? {
    guard settings.storage.engine == .leaderless, settings.ring.scheme == .ring,
      settings.storage.n < storageNodes.count, !configuration.hasTokens
    else { return nil }
    var nodes: [NodeID] = []
    for action in actions {
      switch action {
      case .kill(let name), .wipe(let name), .freeze(let name), .partition(.isolate(let name)):
        guard let node = hostID(named: name), host(node).kind == .storage else { continue }
        if !nodes.contains(node) { nodes.append(node) }
      case .outage, .partition(.dataCenter):
        guard settings.storage.replicasPerLocation.isEmpty, settings.ring.spread == .none else {
          continue
        }
        return "with invented tokens"
      case .partition: return "with invented tokens"
      default: continue
      }
    }
    guard !nodes.isEmpty else { return nil }
    let shares = unavailableShares(losingNodesLike: nodes)
    let (least, most) = (
      NumberFormat.percent(shares.lowerBound), NumberFormat.percent(shares.upperBound)
    )
    return least == most
      ? nil : "with invented tokens; \(least) to \(most) for any \(counted(nodes.count, "node"))"
  }
}

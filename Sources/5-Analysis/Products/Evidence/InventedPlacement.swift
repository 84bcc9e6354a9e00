import ClusterSim
import Formatting
import ScenarioFiles

extension ClusterConfiguration {
  /// Names the placement of the replicas if we made it up, and if another one was possible.
  func inventedPlacement(assuming assumptions: [Assumption]) -> String? {
    guard settings.storage.n < nodes.count else { return nil }
    if settings.storage.engine == .leaderless { return hasTokens ? nil : "invented tokens" }
    let isInvented =
      shards.isEmpty
      ? settings.storage.shards > 1 : assumptions.contains { $0.setting == Assumption.shards }
    let count = counted(shards.isEmpty ? settings.storage.shards : shards.count, "shard")
    return isInvented ? "an invented placement of \(count)" : nil
  }
}

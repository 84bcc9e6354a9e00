// Adds and removes replicas and shards.
extension Simulation {
  /// Whether data is still being copied to or from a database node.
  var isDatabaseChanging: Bool { movement != nil }

  mutating func addReplicas(_ count: Int, in location: Int?) throws(ActionError) {
    throw ActionError("replicas can't be added while the cluster runs")
  }

  mutating func addShards(_ count: Int, in location: Int?) throws(ActionError) {
    throw ActionError("shards can't be added while the cluster runs")
  }

  mutating func removeNode(_ node: NodeID) throws(ActionError) {
    throw ActionError("write `decommission \(world.name(node))` to remove a database node")
  }

  mutating func removeNewestReplica() throws(ActionError) {
    throw ActionError("replicas can't be removed while the cluster runs")
  }

  mutating func removeShard() throws(ActionError) {
    throw ActionError("shards can't be removed while the cluster runs")
  }

  mutating func extendDatabase(to location: Int) throws(ActionError) {}

  mutating func withdrawDatabase(from location: Int) throws(ActionError) {}
}

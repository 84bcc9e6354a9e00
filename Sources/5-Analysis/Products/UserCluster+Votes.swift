import ClusterSim

extension UserCluster {
  /// Returns how many failover voters are in this data center, and how many there are in total.
  /// Returns nil if failovers don't use voting, or if different keys have different voters.
  public func votes(in location: String) -> (there: Int, all: Int)? {
    let voting = self.nodes.filter(\.node.properties.votes).map(\.location)
    let nodes = self.nodes.map(\.location)
    let separate = voters.flatMap { repeatElement($0.name, count: $0.nodes) }
    let all: [String] =
      switch product.decider {
      case .masters: shards.map { nodes[$0[0]] }
      case .members: voting + separate
      case .leaseStore, .sentinels, .controllers: separate.isEmpty ? voting : separate
      case .replicas: product.isFullyReplicated ? voting : []
      case .nobody: []
      }
    guard !all.isEmpty, (nodes + separate).contains(location) else { return nil }
    return (all.count { $0 == location }, all.count)
  }
}

import ClusterSim

/// A product's own way to place keys, which is one of the general schemes with a particular hash.
package enum ProductPlacement: String, CaseIterable, Sendable {
  case redisSlots = "redis-slots"
  case kafka

  package var scheme: PlacementScheme { self == .kafka ? .modulo : .range }

  package var hash: KeyHash {
    self == .kafka ? KeyHash(.murmur2) : KeyHash(.crc16, tag: Array("{}".utf8))
  }

  package var meaning: String {
    switch self {
    case .redisSlots:
      "Redis Cluster's 16,384 slots with {hash tags}, divided in node order, then rebalanced"
    case .kafka: "Kafka's Java partitioner, with one partition for each entry of --nodes"
    }
  }
}

/// How a change to the hash ring affects one key's replicas.
struct DataMovement: Equatable, Sendable {
  /// The key's index in the list of keys whose old and new placements were compared.
  var key: Int
  /// The key's replicas before the change, in preference order.
  var from: [NodeID]
  /// The nodes that become new replicas of the key, in preference order.
  var to: [NodeID]
  /// The nodes that are no longer replicas of the key after the change. They may drop the key once
  /// it has been transferred.
  var drops: [NodeID]

  /// The replicas that must get the key from the others. If the key only loses replicas, those that
  /// stay take the leavers' place.
  var receivers: [NodeID] { to.isEmpty ? from.filter { !drops.contains($0) } : to }

  /// The movement of each key between two placements. Keys whose set of replicas is unchanged are
  /// omitted.
  ///
  /// - Parameters:
  ///   - keys: the number of keys.
  ///   - old: a key's replicas before the change, in order.
  ///   - new: a key's replicas after the change.
  static func between(
    keys: Int, _ old: (UInt32) -> [NodeID], _ new: (UInt32) -> [NodeID]
  ) -> [DataMovement] {
    var movements: [DataMovement] = []
    for key in 0..<UInt32(keys) {
      let before = old(key)
      let after = new(key)
      let arrivals = after.filter { !before.contains($0) }
      let drops = before.filter { !after.contains($0) }
      if arrivals.isEmpty && drops.isEmpty { continue }
      movements.append(DataMovement(key: Int(key), from: before, to: arrivals, drops: drops))
    }
    return movements
  }
}

// Coordinates a read by hand that names its replicas.
extension QuorumStore {
  /// Makes the chosen replicas the read's targets, whatever the coordinator believes of them. A
  /// local consistency level still counts only the local ones.
  ///
  /// A write-back may need more replicas than were chosen, so the others follow them as targets.
  /// Returns the number of targets that are asked to read.
  @inline(never)
  mutating func target(
    _ chosen: [NodeID], _ coordination: inout Coordination, at node: NodeID, _ world: inout World
  ) -> Int {
    let (storage, replicas) = (world.settings.storage, world.ringReplicas(of: coordination.key))
    let isLocal = storage.readLevel.isLocal
    coordination.waitsForEach = storage.readLevel == .eachQuorum
    for replica in chosen
    where replicas.contains(replica)
      && (!isLocal || world.hosts[replica.index].location == world.hosts[node.index].location)
    {
      coordination.add(target: replica, intendedReplica: replica, counts: true)
    }
    let asked = Int(coordination.targetCount)
    guard asked >= coordination.needed, asked < storage.writeBackQuorum ?? 0 else { return asked }
    for replica in replicas where !coordination.asks(replica) {
      coordination.add(target: replica, intendedReplica: replica, counts: true)
    }
    return asked
  }
}

// Computes which keys are available to clients.
extension Simulation {
  /// Everything that `availableShare` depends on. Computing the share visits every key, so
  /// recompute it only when these inputs change.
  public struct AvailabilityInputs: Equatable, Sendable {
    fileprivate let sides: [NodeSet]
    fileprivate let entries: [Int]
    fileprivate let placements: [Int]
    fileprivate let storage: Settings.Storage
    fileprivate let workload: Settings.Workload
    /// Whether each replica group can serve each location's clients. The flat array is ordered by
    /// group and then by location, with two flags per pair: one for reads and one for writes.
    fileprivate let groups: [Bool]
  }

  public var availabilityInputs: AvailabilityInputs {
    let count = world.sharded?.directory.groups ?? 0
    var world = world
    let groups = GroupID.all(count).flatMap { group in
      world.reach.indices.flatMap { location in
        [Operation.Kind.read, .write].map {
          self.groups.canServe($0, group, location: location, &world)
        }
      }
    }
    return AvailabilityInputs(
      sides: world.reach, entries: world.coordinatorLocations,
      placements: [
        world.placementRevision, world.pendingPlacement == nil ? 0 : 1, clients.splitRevision,
        world.ringMemberCount, Int(world.sharded?.directory.epoch ?? 0),
      ], storage: world.settings.storage, workload: world.settings.workload, groups: groups)
  }

  /// Returns the share of requests for which the location can reach enough replicas, given the
  /// workload's key distribution. With a sloppy quorum, any node counts as a replica.
  public func availableShare(location: Int) -> (reads: Double, writes: Double) {
    // Each use of the property `groups` would copy them again.
    let groups = groups
    var world = world
    if !world.hasGroups, clients.splits.isEmpty, world.reachesAllNodes(for: location) {
      // If the clients can reach every node, all keys are equally available, so checking one key is
      // enough.
      return (
        groups.isAvailable(.read, key: 0, location: location, &world) ? 1 : 0,
        groups.isAvailable(.write, key: 0, location: location, &world) ? 1 : 0
      )
    }
    var reads = 0.0
    var writes = 0.0
    var written = 0.0
    for key in 0..<UInt32(world.settings.workload.keys) {
      let probability = clients.sampler.probability(of: Int(key))
      guard !clients.splits.isEmpty, let split = clients.splits.first(where: { $0.key == key })
      else {
        if groups.isAvailable(.read, key: key, location: location, &world) { reads += probability }
        if groups.isAvailable(.write, key: key, location: location, &world) {
          writes += probability
        }
        written += probability
        continue
      }
      // A read of a split key goes to one of its subkeys, and a write goes to all of them.
      for subkey in split.filled
      where groups.isAvailable(.read, key: subkey, location: location, &world) {
        reads += probability / Double(split.filled.count)
      }
      for subkey in split.subkeys
      where groups.isAvailable(.write, key: subkey, location: location, &world) {
        writes += probability
      }
      written += probability * Double(split.subkeys.count)
    }
    return (min(1, reads), clients.splits.isEmpty ? min(1, writes) : min(1, writes / written))
  }
}

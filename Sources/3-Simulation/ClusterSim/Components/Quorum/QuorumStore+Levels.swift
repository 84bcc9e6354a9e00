// Decides whether enough replicas have responded to meet a request's consistency level.
//
// Calling a non-mutating method can make Swift copy the whole `World`. To avoid that copy, the
// methods here that run on every request are marked `mutating`, even if they change nothing. Their
// rarely used branches are in separate methods.
extension World {
  /// Chooses the target replicas for a local consistency level. Only the replicas in the
  /// coordinator's location count toward the level, but a write is also sent to the others.
  mutating func chooseLocalReplicas(_ coordination: inout Coordination, at node: NodeID) {
    let replicas = ringReplicas(of: coordination.key).filter {
      members[node.index]!.table.isNotDead($0)
    }
    let here = hosts[node.index].location
    for replica in replicas where hosts[replica.index].location == here {
      coordination.add(target: replica, intendedReplica: replica, counts: true)
    }
    guard coordination.kind == .write else { return }
    for replica in replicas where hosts[replica.index].location != here {
      coordination.add(target: replica, intendedReplica: replica, counts: false)
    }
  }

  /// Whether enough replicas have responded to satisfy the request's consistency level.
  @inline(__always)
  mutating func isSatisfied(_ handle: UInt64) -> Bool {
    if coordinations[handle].waitsForEach { return hasMajorities(coordinations[handle]) }
    return coordinations[handle].isSatisfied
  }

  /// Whether a majority of the replicas in every location has accepted the request.
  @inline(never)
  private mutating func hasMajorities(_ coordination: Coordination) -> Bool {
    hasMajorities(coordination, coordination.accepted)
  }

  /// Whether so many replicas have refused the request that its consistency level can no longer be
  /// met.
  @inline(__always)
  mutating func isUnsatisfiable(_ handle: UInt64) -> Bool {
    if coordinations[handle].waitsForEach { return !canHaveMajorities(coordinations[handle]) }
    return coordinations[handle].isQuorumImpossible
  }

  @inline(never)
  mutating func canHaveMajorities(_ coordination: Coordination) -> Bool {
    hasMajorities(coordination, coordination.willing)
  }

  /// Whether these replicas form a majority in every location. Replicas that don't count toward the
  /// consistency level are ignored.
  private mutating func hasMajorities(_ coordination: Coordination, _ replicas: SlotSet) -> Bool {
    let lasting = coordination.lasting(replicas)
    for location in clients.indices {
      var count = 0
      for index in lasting where Int(hosts[Int(coordination.targets[index])].location) == location {
        count += 1
      }
      if count < majority(of: coordination.key, in: location) { return false }
    }
    return true
  }
}

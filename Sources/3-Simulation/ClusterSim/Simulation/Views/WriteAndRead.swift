/// A write of one key of a leaderless database, a later read, and each node's part in them.
public struct WriteAndRead: Sendable {
  /// What a node did for a request.
  public enum Part: Sendable {
    /// Its reply came in time to count toward the quorum.
    case counted
    /// Its reply came after the coordinator had responded, or doesn't count at this level.
    case late
    /// It was asked, and refused or hasn't replied.
    case silent
    /// The coordinator could have used it, but knew of too few others, and asked none.
    case usable
    case notAsked
  }

  /// A replica of the key, or a node that stood in for one.
  public struct Node: Sendable {
    public let id: NodeID
    /// The replica that it stood in for, under a sloppy quorum.
    public let standsInFor: NodeID?
    public let write: Part
    public let read: Part
    /// Whether it had the write, in its answer if that counted, and otherwise when the read began.
    public let hasWrite: Bool
    public let isRepaired: Bool

    public var isInBoth: Bool { write == .counted && read == .counted }
  }

  public let write: OperationTrace
  public let read: OperationTrace?
  /// The replicas in the order of preference, and then the stand-ins.
  public let nodes: [Node]

  /// - Parameter holders: The nodes that had the write when the read began.
  init(
    write: OperationTrace, read: OperationTrace?, holders: [NodeID], in simulation: Simulation
  ) {
    (self.write, self.read) = (write, read)
    let replicas = simulation.replicas(ofKey: simulation.keyName(write.key))
    var standIns: [OperationTrace.Target] = []
    for target in write.targets + (read?.targets ?? [])
    where !(replicas + standIns.map(\.node)).contains(target.node) {
      standIns.append(target)
    }
    let timestamp = simulation.timestamp(of: write)
    nodes = (replicas + standIns.map(\.node)).map { id in
      let answer = read?.targets.first { $0.node == id }
      let part = read.map { simulation.part(of: id, in: $0) } ?? .notAsked
      var hasWrite = holders.contains(id)
      if part == .counted, case .found(let found)? = answer?.reply {
        // With a skewed clock, an older value can have the later timestamp.
        hasWrite = found == timestamp || found > timestamp ?? .max && simulation.has(write, at: id)
      }
      return Node(
        id: id,
        standsInFor: standIns.first { $0.node == id && $0.intendedReplica != id }?.intendedReplica,
        write: simulation.part(of: id, in: write), read: part, hasWrite: hasWrite,
        isRepaired: answer?.repaired == true)
    }
  }
}

extension Simulation {
  /// The user's last write of `key`, with their last read of it if that came later. Nodes whose
  /// answers didn't count are described as they are now.
  public func lastWriteAndRead(ofKey key: String) -> WriteAndRead? {
    let number = world.keys.number(of: key)
    let own = clients.requestsByHand.reversed().lazy.compactMap { world.traces.trace($0.trace) }
      .filter { $0.key == number }
    guard let write = own.first(where: { !$0.isRead }) else { return nil }
    // A read that a cache has answered met no replica.
    let read = own.first { $0.number < write.number || !$0.isCacheHit }
    return WriteAndRead(
      write: write, read: read.flatMap { $0.number > write.number ? $0 : nil },
      holders: holders(of: write), in: self)
  }

  func holders(of write: OperationTrace) -> [NodeID] {
    storageNodes.filter { has(write, at: $0) }
  }

  /// Whether a node has this write or a later one, on its disk or in a hint.
  fileprivate func has(_ write: OperationTrace, at node: NodeID) -> Bool {
    entries(of: write.key, at: node).contains { entry in
      entry.value >= write.value
        || entry.set != 0 && world.vector.table.holds(entry.set, value: write.value)
    }
  }

  /// The trace of a write that failed has no timestamp, but a node that kept the write does.
  fileprivate func timestamp(of write: OperationTrace) -> Int64? {
    guard write.version < 0 else { return write.version }
    return write.targets.flatMap { entries(of: write.key, at: $0.node) }
      .first { $0.value == write.value }?.version.time
  }

  private func entries(of key: UInt32, at node: NodeID) -> [Versioned] {
    [world.hosts[node.index].store.get(key), world.hosts[node.index].hints.latest(key)]
  }

  fileprivate func part(of node: NodeID, in request: OperationTrace) -> WriteAndRead.Part {
    guard let target = request.targets.first(where: { $0.node == node }) else {
      guard request.failure == .notEnoughReplicas, request.targetCount == 0,
        let coordinator = request.coordinator,
        world.members[coordinator.index]?.table.isNotDead(node) == true
      else { return .notAsked }
      let level = request.isRead ? settings.storage.readLevel : settings.storage.writeLevel
      let isLocal = world.hosts[node.index].location == world.hosts[coordinator.index].location
      return isLocal || ![.localOne, .localQuorum].contains(level) ? .usable : .notAsked
    }
    switch target.reply {
    case .none, .refused: return .silent
    case .acknowledged, .found:
      let isInTime = request.repliedAt == 0 || target.repliedAt <= request.repliedAt
      return target.counts && isInTime ? .counted : .late
    }
  }
}

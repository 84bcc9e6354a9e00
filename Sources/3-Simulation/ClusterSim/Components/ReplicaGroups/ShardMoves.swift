/// The state of the shard moves between replica groups. The shard directory is stored separately.
struct ShardMoves {
  /// A reply that a leader holds until a log entry has been applied. The reply then goes to the
  /// node that owns the shard directory.
  struct PendingReply {
    let server: Int
    let directoryOwner: UInt16
    let answer: ShardMove.Answer
  }
  /// A message that a primary holds back until no failover can lose its log entries up to index
  /// `position`.
  struct HeldMessage {
    let server: Int
    /// The primary's timeline number when it created the message. If the server is no longer the
    /// primary with that timeline number, the message is dropped.
    let timeline: TimelineID
    let position: UInt64
    let request: UInt64
    var content: ShardMessage
    let to: UInt16
  }
  static let maxHistory = 64
  /// How long a node waits for the directory before it asks again, in nanoseconds.
  private static let directoryTimeout: Int64 = 200_000_000

  var payloads = SharedSlab<ShardMessage>()
  var pendingReplies = Slab<PendingReply>()
  /// The messages that primaries are holding back during a shard move. A message is held until no
  /// failover can lose the log entries that it depends on. A server holds at most one message per
  /// request, even if the request is retried.
  var heldMessages: [HeldMessage] = []
  var current: ShardMove?
  /// The number of keys that existed when the shard move began. Keys are numbered consecutively, so
  /// any key with this number or a higher one was created during the move.
  var firstNew: UInt32 = 0
  /// A round-robin counter that picks the next server to try when a group's leader is unknown.
  var attempt: UInt8 = 0
  /// When the shard move's timer fires, or `.max` if no timer is set. `timerHost` is the host that
  /// set the timer, and `timerEpoch` is that host's epoch.
  var timerDeadline = Int64.max
  var timerHost: UInt16 = .max
  var timerEpoch: UInt32 = 0
  var number: UInt32 = 0
  /// Finished moves, newest last.
  var past: [ShardMove] = []
  /// The time at which each host sent its pending request for the shard directory.
  var askedAt: ContiguousArray<Int64> = []

  var staleRoutes = 0
  var directoryRequests = 0
  var directoryUpdates = 0
  var splits = 0

  func isSecuring(_ request: UInt64, _ server: Int) -> Bool {
    heldMessages.contains { $0.server == server && $0.request == request }
  }

  /// Drops the unsent messages of servers that have crashed or left.
  mutating func forget(_ servers: [Int]) {
    heldMessages.removeAll { servers.contains($0.server) }
    let gone = pendingReplies.handles { servers.contains($0.server) }
    for handle in gone { pendingReplies.remove(handle) }
  }
}

// Routes requests by the shard directory. One node owns the current directory. Every other node
// caches a copy that may be stale, and refreshes it only when a group reports that a key has moved
// (like MongoDB's mongos and its config servers, or MOVED in Redis Cluster). While the owner is
// down, existing routes still work, but no node can get new ones.
extension ShardMoves {
  /// Refreshes a node's copy of the shard directory after a replica group reports that a key has
  /// moved.
  mutating func routeIsStale(at node: NodeID, _ world: inout World) {
    staleRoutes += 1
    guard let directoryOwner = world.directoryOwner else { return }
    if directoryOwner == node {
      world.sharded!.deliver(node, world.sharded!.directory)
      return
    }
    while askedAt.count <= node.index { askedAt.append(.min / 2) }
    guard world.now.nanoseconds - askedAt[node.index] >= Self.directoryTimeout else { return }
    askedAt[node.index] = world.now.nanoseconds
    directoryRequests += 1
    world.send(Message(kind: .directoryRequest, from: node.rawValue, to: directoryOwner.rawValue))
  }

  /// Sends the current directory to a node that asked for it.
  mutating func serveDirectory(_ message: Message, _ world: inout World) {
    guard world.sharded != nil else { return }
    send(.directory(world.sharded!.directory), from: message.to, to: message.from, &world)
  }

  mutating func receiveDirectory(_ directory: ShardDirectory, at node: NodeID, _ world: inout World)
  {
    if askedAt.count > node.index { askedAt[node.index] = .min / 2 }
    directoryUpdates += 1
    world.sharded!.deliver(node, directory)
  }

  mutating func send(_ content: ShardMessage, from: UInt16, to: UInt16, _ world: inout World) {
    var isWork = false
    if case .batch = content { isWork = true }
    let handle = payloads.insert(content)
    world.send(Message(kind: isWork ? .shardCopy : .shard, from: from, to: to, tag: handle))
  }

  /// Rejects a request of a shard move, and names the group's leader if the host knows it.
  mutating func refuse(
    _ request: UInt64, group: GroupID, leader: NodeID? = nil, from host: NodeID, to owner: UInt16,
    _ world: inout World
  ) {
    let refusal = ShardMessage.refusal(
      request: request, group: group, leader: leader?.rawValue ?? .max)
    send(refusal, from: host.rawValue, to: owner, &world)
  }

  /// Counts a request that was rejected because its shard is moving.
  mutating func noteRefused(_ key: UInt32, _ keys: ShardedKeys) {
    if let move = current, Int(keys.shardOfKey[Int(key)]) == move.shard { current!.refused += 1 }
  }

  /// Schedules the next timer of a shard move on the host that owns the shard directory. The timer
  /// carries the host's current epoch, so it is ignored if the host restarts first.
  mutating func arm(_ world: inout World) {
    guard let move = current, let directoryOwner = world.directoryOwner,
      world.hosts[directoryOwner.index].state == .up
        || world.hosts[directoryOwner.index].state == .frozen
    else { return }
    let epoch = world.hosts[directoryOwner.index].epoch
    let due = max(world.now.nanoseconds, move.due)
    guard timerHost != directoryOwner.rawValue || timerEpoch != epoch || timerDeadline > due else {
      return
    }
    timerDeadline = due
    timerHost = directoryOwner.rawValue
    timerEpoch = epoch
    world.queue.push(time: due, kind: .shardMove, node: directoryOwner.rawValue, a: epoch)
  }
}

/// The servers of all replica groups, with the state that is common to all storage engines.
package struct GroupServers {
  /// One member of a replica group, such as a primary or a follower, and the host that it runs on.
  package struct Server {
    let group: GroupID
    /// The server's index within its replica group.
    let slot: Int
    package let host: NodeID
    /// The time at which the server's next timer fires, or `.max` if no timer is scheduled.
    var timerDeadline = Int64.max
    /// Whether the server is a full member of its group, which may vote or accept requests. A new
    /// server becomes one only after it has caught up.
    var counts = true
    /// Whether the server is being added, and has yet to be reported as a full member.
    var isJoining = false
    /// When a new server finished loading its snapshot and began to receive the log.
    var followsSince: Instant?
    /// When a multi-primary server stopped accepting requests in order to leave.
    var leavesSince: Instant?
    /// Whether the server handed its leadership over for a resize that has not ended yet.
    var hasSteppedDown = false
    /// Whether the server has left its group permanently.
    var isRetired = false
    /// The number of keys that the server has stored of a snapshot that was interrupted.
    var partialSnapshot = 0
    /// With `storage.fsync` off, the disk is synced at fixed intervals. `interval` identifies the
    /// interval in which the server last wrote, and `syncedLast` is its last log index at the start
    /// of that interval.
    var interval: Int64 = -1
    var syncedLast: UInt64 = 0
  }
  /// A request that a leader or primary is processing and has yet to reply to.
  struct Pending {
    let server: Int
    let coordinator: UInt16
    let handle: UInt64
    let key: UInt32
    let isRead: Bool
  }
  /// A message between servers of a group.
  package struct Payload<Content: Sendable> {
    package var content: Content
    /// For a snapshot message, the replica group's keys and their stored values.
    var keys: [(key: UInt32, entry: Versioned)] = []
  }

  private var all: ContiguousArray<Server> = []
  /// `groups[group][slot]` is a server's index in `all`. A slot is a server's position within its
  /// replica group. Logs and messages identify servers by slot, so a slot is reused only when no
  /// server still refers to its previous owner.
  package private(set) var groups: [[Int]] = []
  /// The shards that each replica group owned when it was created.
  private(set) var initialShards: [GroupShards] = []
  /// For each group, the steps of shard moves that it has taken, oldest first. A real
  /// cluster has them in its shard directory.
  var shardSteps: [[ShardStep]] = []
  var pending = Slab<Pending>()
  /// The number of requests that a coordinator forwarded to another node.
  var forwarded = 0

  /// The wanted hosts of each replica group, oldest first. In a new group, the first host becomes
  /// the primary. Actions edit only this, so a later action can extend or undo a change that is
  /// still in progress.
  var layout: [[NodeID]] = []
  /// The work toward `layout`, or nil once the groups match it.
  var reconciliation: Reconciliation?
  /// The number of servers that were added to or removed from a running group.
  var memberChanges = 0
  var snapshots = PayloadSlab<SnapshotTransfer>()
  /// The total number of keys sent in snapshots. `snapshotBytes` is the total size of their values.
  var snapshotKeys = 0
  var snapshotBytes = 0
  /// Servers added to running groups, oldest first; the last 64 are kept.
  var arrivals: [ReplicaArrival] = []
  /// The history of leadership changes. It is used only for display.
  package var leaderships: [Leadership] = []
  var moves = ShardMoves()
  /// For each replica group, the log indexes that it had reached when the last fault ended. The
  /// group counts as recovered once its servers have caught up to these indexes.
  var marks: [[UInt64]] = []

  init() {}

  /// Creates the groups, each with its servers on different nodes.
  init(_ world: World) {
    layout = world.configuration.initialLayout
    for (group, hosts) in layout.byGroup {
      addGroup(on: hosts, owning: GroupShards(shard: group.index))
    }
  }

  package subscript(server: Int) -> Server {
    @inline(__always) get { all[server] }
    @inline(__always) _modify { yield &all[server] }
  }

  var indices: Range<Int> { all.indices }

  /// Adds a server to a replica group, and returns the server's index among all servers. `slot` is
  /// the server's index within the group. It must be the next unused index, or that of a retired
  /// server.
  @discardableResult
  mutating func add(to group: GroupID, slot: Int, on host: NodeID, counts: Bool = true) -> Int {
    all.append(Server(group: group, slot: slot, host: host, counts: counts))
    if slot == groups[group].count { groups[group].append(0) }
    groups[group][slot] = all.count - 1
    return all.count - 1
  }

  /// Appends a replica group with one server on each of `hosts`.
  mutating func addGroup(on hosts: [NodeID], owning shards: GroupShards) {
    let group = GroupID(index: groups.count)
    groups.append([])
    initialShards.append(shards)
    shardSteps.append([])
    for (slot, host) in hosts.enumerated() { add(to: group, slot: slot, on: host) }
  }

  /// Removes the last replica group. The caller must retire the group's servers first. A later
  /// group may reuse the group's number.
  mutating func removeLastGroup() {
    groups.removeLast()
    initialShards.removeLast()
    shardSteps.removeLast()
    let removed = GroupID(index: groups.count)
    marks = Array(marks.prefix(groups.count))
    arrivals.removeAll { $0.group == removed }
    leaderships.removeAll { $0.group == removed }
  }
}

extension GroupServers {
  /// The index of the group's server on a host, or nil if the host has none.
  @inline(__always)
  package func server(of group: GroupID, on host: NodeID) -> Int? {
    // A message may still be in flight for a group that has been removed.
    guard group.index < groups.count else { return nil }
    return groups[group].first { all[$0].host == host && !all[$0].isRetired }
  }

  func on(_ host: NodeID) -> [Int] {
    all.indices.filter { all[$0].host == host && !all[$0].isRetired }
  }

  /// Returns the current servers of a replica group, in the order in which they joined.
  package func present(_ group: GroupID) -> [Int] {
    groups[group].filter { !all[$0].isRetired }.sorted()
  }

  /// Returns the group's servers that are running.
  func running(_ group: GroupID, _ world: inout World) -> [Int] {
    groups[group].filter { !all[$0].isRetired && world.hosts[all[$0].host.index].state == .up }
  }

  /// Returns the host of the server at index `slot` in a replica group, even if that server has
  /// left.
  func host(at slot: UInt8, of group: GroupID) -> NodeID { all[groups[group][Int(slot)]].host }

  /// Returns the hosts of a replica group's active servers, in slot order.
  package func hosts(ofGroup group: GroupID) -> [NodeID] {
    var hosts: [NodeID] = []
    hosts.reserveCapacity(groups[group].count)
    for server in groups[group] where all[server].counts { hosts.append(all[server].host) }
    return hosts
  }

  /// The N replicas of a key, in preference order.
  func replicaNodes(of key: UInt32, _ world: World) -> [NodeID] {
    world.hasGroups ? hosts(ofGroup: world.shardGroup(of: key)) : world.ringReplicas(of: key)
  }

  /// Returns the server that a message is addressed to. Returns nil if that server has left its
  /// replica group, or if the sender or the receiver has been replaced by another host.
  package func receiver(of message: Message, at slot: UInt8, from sender: UInt8) -> Int? {
    let group = message.logGroup
    guard group.index < groups.count, Int(max(slot, sender)) < groups[group].count,
      host(at: slot, of: group).rawValue == message.to,
      host(at: sender, of: group).rawValue == message.from
    else { return nil }
    let server = groups[group][Int(slot)]
    return all[server].isRetired ? nil : server
  }

  /// The group's keys as stored on a host.
  func contents(of group: GroupID, at host: NodeID, _ world: inout World)
    -> [(key: UInt32, entry: Versioned)]
  {
    let store = world.hosts[host.index].store
    return (0..<UInt32(world.keys.count)).compactMap { key in
      world.shardGroup(of: key) == group ? (key, store.get(key)) : nil
    }
  }

  // MARK: Pending requests

  mutating func reply(
    _ request: Pending, _ entry: Versioned = .none, failure: FailureReason? = nil,
    _ world: inout World
  ) {
    let server = all[request.server]
    world.send(
      Message(
        kind: .groupReply, from: server.host.rawValue, to: request.coordinator,
        failure: failure.map { $0.rawValue + 1 } ?? 0, handle: request.handle,
        key: request.key, entry: entry
      ) { $0.group = server.group })
  }

  /// Rejects a request, so that its coordinator retries it. If the rejection names a `leader`, the
  /// coordinator retries without a delay.
  mutating func refuse(
    _ request: Pending, _ reason: GroupRefusal, leader: NodeID? = nil, _ world: inout World
  ) {
    if reason != .notLeader { moves.noteRefused(request.key, world.sharded!) }
    let server = all[request.server]
    world.send(
      Message(
        kind: .groupRefused, from: server.host.rawValue, to: request.coordinator,
        failure: reason.rawValue, handle: request.handle, key: request.key,
        other: leader == server.host ? .max : leader?.rawValue ?? .max
      ) { $0.group = server.group })
  }

  /// Removes and returns the pending request with this tag, if it belongs to the server.
  mutating func removePending(_ tag: UInt64, at server: Int) -> Pending? {
    guard pending.contains(tag), pending[tag].server == server else { return nil }
    return pending.remove(tag)
  }

  /// Tells directly routed clients that the server to which they are connected no longer leads.
  mutating func interruptPending(of server: Int, _ world: inout World) {
    guard world.routesDirectly else { return }
    for handle in pending.handles(where: { $0.server == server }) {
      reply(pending.remove(handle), failure: .notLeader, &world)
    }
  }

  mutating func dropPending(of own: [Int]) {
    for handle in pending.handles(where: { own.contains($0.server) }) { pending.remove(handle) }
  }

  /// Records that a pending write has been replicated to another host.
  func noteReplicated(_ tag: UInt64, of server: Int, at host: NodeID, _ world: inout World) {
    guard pending.contains(tag), pending[tag].server == server else { return }
    world.traceReplication(ofCoordination: pending[tag].handle, by: host)
  }

  // MARK: Periodic disk syncs

  /// Flushes all pending writes to the host's disk (fsync).
  mutating func syncDisk(of host: NodeID, _ world: inout World) {
    world.hosts[host.index].unsynced.sync()
    for server in on(host) { all[server].interval = -1 }
  }

  /// Returns true if this is the server's first disk write since the last sync. Call it just before
  /// the write.
  mutating func beginsInterval(_ server: Int, _ world: inout World) -> Bool {
    let interval = world.syncInterval(of: all[server].host)
    guard all[server].interval != interval else { return false }
    all[server].interval = interval
    return true
  }
}

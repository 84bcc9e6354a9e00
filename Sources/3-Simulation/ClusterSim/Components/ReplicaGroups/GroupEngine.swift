/// A storage engine that shards keys across replica groups, each with its own log. To add an
/// engine, create a folder beside this file and list the engine in `EngineCatalog`.
///
/// An engine keeps a state machine for each server and decides how the server handles a request, a
/// message or a timer. A server is identified by its index in `GroupServers`. The extensions of
/// this protocol hold the code that all engines share: request routing, membership changes and
/// shard moves.
protocol GroupEngine: Sendable {
  static var record: EngineRecord { get }

  /// The type of message that the engine's servers exchange.
  associatedtype Content: Sendable
  var payloads: SharedSlab<GroupServers.Payload<Content>> { get set }

  /// Creates a state machine for each server.
  init(_ servers: inout GroupServers, _ world: inout World)

  // MARK: Requests

  /// Returns the server to which `node` sends a request for this replica group, or nil if `node`
  /// believes that no server is available.
  mutating func target(
    in group: GroupID, isWrite: Bool, at node: NodeID, attempt: UInt8,
    _ servers: inout GroupServers,
    _ world: inout World
  ) -> NodeID?
  /// Replies to a request now, or stores it in `pending` to reply later.
  mutating func serve(
    _ request: GroupServers.Pending, _ write: Versioned, _ servers: inout GroupServers,
    _ world: inout World)
  /// Whether the replica group can serve a request using only its servers on the given side of a
  /// network partition.
  func canServe(
    _ kind: Operation.Kind, _ group: GroupID, side: NodeSet, _ servers: GroupServers,
    _ settings: Settings.Replication
  ) -> Bool
  /// The term in which the server takes the requests that drivers mean for the leader, or nil if it
  /// doesn't.
  func servedTerm(of server: Int, _ servers: inout GroupServers, _ world: inout World) -> UInt32?
  /// The leader that a host has last heard of.
  func announcedLeader(of group: GroupID, at host: NodeID, _ servers: GroupServers) -> NodeID?

  // MARK: Servers

  /// Returns when the server's next timer is due, according to its host's clock. Returns `.max` if
  /// no timer is set. Called after every step of the server's state machine.
  mutating func nextTime(
    of server: Int, _ servers: inout GroupServers, _ world: inout World
  ) -> Int64
  /// Called when the server's timer fires.
  mutating func fire(_ server: Int, _ servers: inout GroupServers, _ world: inout World)
  mutating func receive(_ message: Message, _ servers: inout GroupServers, _ world: inout World)
  /// Restarts the server from the state on its disk.
  mutating func boot(_ server: Int, now: Int64, _ world: inout World)
  mutating func wipe(_ server: Int, _ servers: inout GroupServers, _ world: inout World)
  /// Whether the server's state machine still wants to send its snapshot to the server in `slot`.
  func isSendingSnapshot(from server: Int, to slot: Int) -> Bool
  /// Called when a snapshot is no longer in flight, whether or not it has arrived. The server sends
  /// another when it hears that the one in `slot` still needs it.
  mutating func snapshotEnded(from server: Int, to slot: Int)
  /// Called when the user changes settings.
  mutating func applySettings(
    _ settings: Settings, _ servers: inout GroupServers, _ world: inout World)

  /// Creates the state machine of a server that was just added to a group.
  mutating func initializeServer(_ server: Int, _ servers: inout GroupServers, _ world: inout World)
  /// Takes the next safe step in giving a group a server on `host`. Returns true once that server is
  /// a full member.
  mutating func add(
    _ host: NodeID, to group: GroupID, _ servers: inout GroupServers, _ world: inout World
  ) -> Bool
  /// Takes the next safe step in removing a server. Returns true once the server is retired.
  mutating func remove(_ server: Int, _ servers: inout GroupServers, _ world: inout World) -> Bool

  /// Returns how far a replica group's logs currently reach, as log indexes. After a fault, the
  /// group counts as recovered once its servers have caught up to these indexes.
  func marks(of group: GroupID, _ servers: inout GroupServers, _ world: inout World) -> [UInt64]
  /// Whether the replica group has recovered. Every running server must have all log entries up to
  /// the indices in `marks`, and the group must have a leader if its engine uses one.
  func hasRecovered(
    _ group: GroupID, since marks: [UInt64], _ servers: inout GroupServers, _ world: inout World
  ) -> Bool
  func mix(into hash: inout StateHash)

  // The protocol requirements below have default implementations, so an engine can omit the ones
  // that it doesn't need.

  // MARK: Leader discovery

  /// Whether a request may wait until its group has a leader. If not, it fails at once.
  static var awaitsLeader: Bool { get }
  static func request(isRead: Bool) -> MessageKind
  /// Called when a node learns which host leads a replica group. A `leader` of `.max` tells the
  /// node to forget the leader, for example after a timeout.
  mutating func remember(leader: UInt16, of group: GroupID, at node: NodeID)
  /// Returns the next value of a counter of request attempts. Some engines use the counter to
  /// rotate through a group's servers.
  mutating func nextAttempt() -> UInt8

  // MARK: Members

  /// Updates which of the group's servers count as voters, to match the leader's view.
  func refreshVoters(of group: GroupID, _ servers: inout GroupServers, _ world: inout World)
  /// Whether a new server can reuse the slot (index within the replica group) of a server that has
  /// left. If not, a group can have only 16 servers over its lifetime.
  static var reusesSlots: Bool { get }
  /// Returns the slots (server indexes within the replica group) that this server's state still
  /// refers to. Those slots must not be reused yet.
  func slots(knownTo server: Int) -> SlotSet

  // MARK: Host lifecycle

  /// Handles an event that is specific to this engine.
  mutating func due(_ event: Event, _ servers: inout GroupServers, _ world: inout World)
  /// Discards the server's unsynced writes. Called when its machine crashes.
  mutating func loseUnsynced(_ server: Int, _ servers: inout GroupServers, _ world: inout World)
  /// Called when the process on a host dies.
  mutating func forget(_ host: NodeID)
  /// Extends the engine's per-host arrays to cover `count` hosts. Called after a node has joined.
  mutating func addHosts(forHosts count: Int, _ servers: GroupServers)

  // MARK: Lost writes

  /// Whether the ledger looks for acknowledged writes in this engine's logs, and not on the disks.
  var reportsLogs: Bool { get }
  /// Called when a client receives the acknowledgment of its write.
  mutating func acknowledged(
    _ operation: Operation, _ write: Versioned, _ servers: inout GroupServers,
    _ world: inout World)
  /// Called twice a second, when metrics are sampled.
  mutating func sampled(_ servers: inout GroupServers, _ world: inout World)
  /// Calls `body` for each write that the engine's logs and messages hold in these places.
  func visitCopies(
    in places: CopyPlaces, _ servers: GroupServers, _ body: (UInt32, Versioned) -> Void)

  // MARK: Views

  /// Returns a replica group's servers for display, in the order in which they joined the group.
  func views(of group: GroupID, _ servers: GroupServers, _ world: World) -> [ReplicaServerView]
  /// Returns a number by which the versions of one key can be sorted.
  static func ordinal(of version: Version) -> Int64

  // MARK: Shard moves

  /// How many times a shard can move to another group, or 0 if the engine cannot move shards.
  static var maxShardMoves: Int { get }
  /// Returns the host that `node` believes to be the group's leader.
  func leader(
    of group: GroupID, knownTo node: NodeID, attempt: UInt8, _ servers: inout GroupServers,
    _ world: inout World
  ) -> NodeID?
  mutating func serve(
    _ command: ShardCommand, at host: NodeID, directoryOwner: UInt16, _ servers: inout GroupServers,
    _ world: inout World)
  mutating func serve(
    _ order: ShardCopyRequest, at host: NodeID, directoryOwner: UInt16,
    _ servers: inout GroupServers,
    _ world: inout World)
  mutating func serve(
    _ batch: CopyBatch, at host: NodeID, _ servers: inout GroupServers, _ world: inout World)
  /// Creates the state machines of a group that was just appended to `servers`.
  mutating func addGroup(_ servers: inout GroupServers, _ world: inout World)
  /// Drops the state of the last group, whose servers have just been retired.
  mutating func removeLastGroup(_ servers: inout GroupServers, _ world: inout World)
  /// Called after a shard is split. `parents[i]` is the shard that shard `i` was split from.
  mutating func learn(parents: ContiguousArray<UInt16>)
  /// Called just before the shard directory reassigns `shard` from replica group `source` to
  /// `target`.
  mutating func handOver(
    shard: Int, from source: GroupID, to target: GroupID, _ servers: inout GroupServers,
    _ world: inout World)
  /// Whether a server on the host still needs the key.
  func keeps(
    _ key: UInt32, on host: NodeID, _ servers: inout GroupServers, _ world: inout World
  ) -> Bool

  // MARK: Messages

  // These methods are protocol requirements only for speed. Declaring them here makes the compiler
  // specialize them for each engine.
  mutating func retain(_ payload: UInt64)
  mutating func release(_ payload: UInt64)
}

extension GroupEngine {
  static var awaitsLeader: Bool { false }
  static func request(isRead: Bool) -> MessageKind { isRead ? .logRead : .logWrite }
  static var maxShardMoves: Int { 0 }
  static var reusesSlots: Bool { false }
  func refreshVoters(of group: GroupID, _ servers: inout GroupServers, _ world: inout World) {}
  func slots(knownTo server: Int) -> SlotSet { SlotSet(below: RaftNode.maxServers) }

  func servedTerm(of server: Int, _ servers: inout GroupServers, _ world: inout World) -> UInt32? {
    nil
  }
  func announcedLeader(of group: GroupID, at host: NodeID, _ servers: GroupServers) -> NodeID? {
    nil
  }
  mutating func remember(leader: UInt16, of group: GroupID, at node: NodeID) {}
  mutating func nextAttempt() -> UInt8 { 1 }
  mutating func due(_ event: Event, _ servers: inout GroupServers, _ world: inout World) {
    preconditionFailure("this engine has no \(event.kind)")
  }
  mutating func loseUnsynced(
    _ server: Int, _ servers: inout GroupServers, _ world: inout World
  ) {}
  mutating func forget(_ host: NodeID) {}
  mutating func addHosts(forHosts count: Int, _ servers: GroupServers) {}

  var reportsLogs: Bool { false }
  mutating func acknowledged(
    _ operation: Operation, _ write: Versioned, _ servers: inout GroupServers,
    _ world: inout World
  ) {}
  mutating func sampled(_ servers: inout GroupServers, _ world: inout World) {}
  func views(of group: GroupID, _ servers: GroupServers, _ world: World) -> [ReplicaServerView] {
    servers.present(group).map { number in
      let server = servers[number]
      let runs = world.hosts[server.host.index].state == .up
      return ReplicaServerView(
        host: server.host, isRunning: runs, role: .replica, isServing: runs && server.counts,
        counts: server.counts, snapshotProgress: servers.snapshotProgress(group, to: server.host))
    }
  }
  static func ordinal(of version: Version) -> Int64 { version.ordinal }

  func leader(
    of group: GroupID, knownTo node: NodeID, attempt: UInt8, _ servers: inout GroupServers,
    _ world: inout World
  ) -> NodeID? { nil }
  mutating func serve(
    _ command: ShardCommand, at host: NodeID, directoryOwner: UInt16, _ servers: inout GroupServers,
    _ world: inout World
  ) {}
  mutating func serve(
    _ order: ShardCopyRequest, at host: NodeID, directoryOwner: UInt16,
    _ servers: inout GroupServers,
    _ world: inout World
  ) {}
  mutating func serve(
    _ batch: CopyBatch, at host: NodeID, _ servers: inout GroupServers, _ world: inout World
  ) {}
  mutating func addGroup(_ servers: inout GroupServers, _ world: inout World) {}
  mutating func removeLastGroup(_ servers: inout GroupServers, _ world: inout World) {}
  mutating func learn(parents: ContiguousArray<UInt16>) {}
  mutating func handOver(
    shard: Int, from source: GroupID, to target: GroupID, _ servers: inout GroupServers,
    _ world: inout World
  ) {}
  func keeps(
    _ key: UInt32, on host: NodeID, _ servers: inout GroupServers, _ world: inout World
  ) -> Bool {
    servers.server(of: world.shardGroup(of: key), on: host) != nil
  }

  mutating func retain(_ payload: UInt64) { payloads.retain(payload) }
  mutating func release(_ payload: UInt64) { payloads.release(payload) }
}

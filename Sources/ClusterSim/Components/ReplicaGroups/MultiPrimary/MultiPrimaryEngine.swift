/// The `multi-primary` storage engine, in which every server accepts writes.
struct MultiPrimaryEngine: GroupEngine {
  /// A write that is tracked to find out whether it gets lost. The write is overwritten normally if
  /// a client writes the same key at a primary that still stores this write. If the write
  /// disappears from all primaries in any other way, it is lost.
  struct OpenWrite {
    var key: UInt32
    var entry: Versioned
    var origin: UInt8
    var position: UInt64
    var writtenAt: Int64
    var acknowledgedAt: Int64?
    /// The client's location, and the phase of the run in which the write began. Both are set when
    /// the write is acknowledged.
    var location: UInt8 = 0
    var phase: UInt32 = 0
    var coordinator: UInt16
    var isReplaced = false
    /// Whether a delayed retry of an older write overwrote this write. The older write had already
    /// been replaced once, and the retry brought it back.
    var isOverwritten = false
    /// Whether clock skew made this write lose to an earlier one. The earlier write was
    /// acknowledged before this write began, but got a higher version.
    var isByClocks = false
    var gone: LostWrite.Cause?
  }
  /// The maximum number of writes per replica group to track for possible loss. Beyond this, the
  /// oldest are no longer tracked.
  static let openLimit = 16_384

  var nodes: ContiguousArray<MultiPrimaryNode> = []
  /// For each replica group, the writes that are not yet known to be either replaced or lost.
  var open: [ContiguousArray<OpenWrite>]
  /// For each server that is leaving, the time at which it stopped accepting requests. Such a
  /// server stays until its writes have been replicated to the other primaries.
  var leavesSince: [Int: Int64] = [:]
  /// For each server, how much of the other servers' logs it had received at the start of its
  /// current disk sync interval (`GroupServers.Server.interval`).
  var syncedReceived: [Int: [UInt64]] = [:]
  var payloads = SharedSlab<GroupServers.Payload<PeerMessage>>()
  var effects: [PeerEffect] = []
  /// The round-robin counter that picks a primary for requests that arrive at a node with no
  /// primary of its own.
  var turn = 0

  var entriesShipped = 0
  var snapshotsSent = 0
  /// The number of writes, acknowledged or not, that were discarded in favor of a concurrent write.
  var conflicts = 0
  var untrackedWrites = 0
  /// The values of writes that were overwritten normally, rather than by a concurrent write. A
  /// client retry may write such a value again. If that duplicate is then discarded, it does not
  /// count as a lost write.
  var replacedValues = RecentValues()

  init(_ servers: inout GroupServers, _ world: inout World) {
    open = servers.groups.map { _ in [] }
    for server in servers.indices {
      nodes.append(
        MultiPrimaryNode(
          me: UInt8(servers[server].slot),
          peers: 1 << UInt32(servers.groups[servers[server].group].count) - 1, disk: .init(),
          options: world.settings.replication.options, now: 0))
    }
  }

  mutating func boot(_ server: Int, now: Int64, _ world: inout World) {
    let previous = nodes[server]
    nodes[server] = MultiPrimaryNode(
      me: previous.me, peers: previous.peers, disk: previous.disk, options: previous.options,
      now: now)
  }

  /// Wipes the server's disk. Log positions are not reset, so that no position is reused.
  mutating func wipe(_ server: Int, _ servers: inout GroupServers, _ world: inout World) {
    nodes[server].disk = MultiPrimaryNode.Disk(
      base: nodes[server].last, isBlank: true, snapshotSources: nodes[server].peers)
    auditGone(server, after: 0, .wiped, &servers, &world)
  }

  /// Call this before a server writes to its disk. On the first write after a disk sync, it saves
  /// the state to which a crash would roll back.
  mutating func noteDiskChange(
    _ server: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    guard !world.settings.storage.fsync, servers.beginsInterval(server, &world) else { return }
    servers[server].syncedLast = nodes[server].last
    syncedReceived[server] = nodes[server].disk.received
  }

  /// Handles a crash that lost unsynced writes. The server empties its log without reusing any log
  /// positions, and later recovers through snapshots from the other primaries.
  mutating func loseUnsynced(_ server: Int, _ servers: inout GroupServers, _ world: inout World) {
    nodes[server].disk.base = nodes[server].last
    nodes[server].disk.entries.removeAll()
    nodes[server].disk.received = syncedReceived[server]!
    nodes[server].disk.snapshotSources = nodes[server].peers
    auditGone(server, after: servers[server].syncedLast, .unsynced, &servers, &world)
  }

  mutating func applySettings(
    _ settings: Settings, _ servers: inout GroupServers, _ world: inout World
  ) {
    for server in nodes.indices {
      nodes[server].options = settings.replication.options
      arm(server, &servers, &world)
    }
  }

  func mix(into hash: inout StateHash) {
    for node in nodes {
      hash.mix(node.last)
      for received in node.disk.received { hash.mix(received) }
    }
  }
}

/// The `raft` storage engine, in which each replica group elects a leader.
package struct RaftEngine: LeaderEngine {
  static let record = EngineRecord(
    name: "raft", title: "Raft",
    about: "The nodes elect a leader. Every write needs a majority.",
    examples: "etcd, Consul",
    details: """
      Each group elects a leader. A write is committed when a majority has it in
      its log. During a partition, the minority side rejects requests.
      raft.reads sets how a leader confirms its leadership before it serves
      a read, or lets any member answer.
      """,
    who: nil, does: "nodes must agree",
    version: { "log index \($0.nanoseconds)" },
    settings: [
      "raft.", "storage.fsync", "storage.sync_interval", "storage.page_cache", "ring.move_rate",
    ])

  package var nodes: ContiguousArray<RaftNode> = []
  /// The last known leader, indexed by group and then by host, or `.max` if unknown.
  var hints: [ContiguousArray<UInt16>] = []
  package var payloads = SharedSlab<GroupServers.Payload<RaftMessage>>()
  var stream: RandomStream
  var effects: [RaftEffect] = []
  /// Counts the reads that took turns among the members.
  var readTurn = 0

  var elections = 0
  var snapshotsSent = 0
  /// The number of leadership transfers that were started.
  var transfers = 0

  /// The initial number of servers in the first Raft group.
  let size: Int
  var groups: Int { hints.count }
  /// How a disk last lost log entries, or nil if none has. Until then, no committed entry can be
  /// lost.
  var diskLoss: LostWrite.Cause?
  /// The groups in which that has happened.
  var harmedGroups: Set<GroupID> = []
  /// Whether another group has lost a committed entry, which is a bug.
  var isSafetyBroken = false
  /// With `storage.fsync` off, each server's disk as of its last sync.
  var syncedDisks: [Int: RaftDisk] = [:]
  /// Whether a write came too late for `RaftWrites` to tell if it was a duplicate.
  var hasAppliedLateWrite = false

  init(_ servers: inout GroupServers, _ world: inout World) {
    stream = RandomStream(seed: world.configuration.seed, for: .raft)
    size = servers.groups[0].count
    for _ in servers.groups { addGroup(&servers, &world) }
    guard world.settings.raft.startsWithLeader else { return }
    for server in servers.indices {
      (nodes[server].disk.term, nodes[server].disk.vote, nodes[server].leader) = (1, 0, 0)
    }
    for group in servers.groups {
      act(group[0], &servers, &world) { node, now, _, effects in node.becomeLeader(now, &effects) }
    }
  }

  /// Creates the state for a new Raft group, which then elects a leader. Among several groups, the
  /// first server of each asks for votes at once, so that the leaders are spread as the layout is.
  mutating func addGroup(_ servers: inout GroupServers, _ world: inout World) {
    let members = servers.groups[groups]
    let voters = SlotSet(below: members.count)
    hints.append(ContiguousArray(repeating: .max, count: world.hosts.count))
    for server in members { addNode(server, voters: voters, servers, &world) }
    if servers.groups.count > 1 {
      nodes[members[0]].electionDue = world.clock(of: servers[members[0]].host)
    }
  }

  mutating func removeLastGroup(_ servers: inout GroupServers, _ world: inout World) {
    hints.removeLast()
    harmedGroups.remove(GroupID(index: groups))
  }

  mutating func addNode(
    _ server: Int, voters: SlotSet, _ servers: GroupServers, _ world: inout World
  ) {
    let server = servers[server]
    nodes.append(
      RaftNode(
        me: UInt8(server.slot),
        disk: RaftDisk(baseVoters: voters, baseShards: servers.initialShards[server.group]),
        options: world.settings.raft.options, now: world.clock(of: server.host), stream: &stream))
    nodes[nodes.count - 1].parents = nodes[0].parents
  }

  mutating func boot(_ server: Int, now: Int64, _ world: inout World) {
    let previous = nodes[server]
    nodes[server] = RaftNode(
      me: previous.me, disk: previous.stoppedDisk, options: previous.options, now: now,
      stream: &stream)
    nodes[server].parents = previous.parents
  }

  mutating func applySettings(
    _ settings: Settings, _ servers: inout GroupServers, _ world: inout World
  ) {
    for server in nodes.indices { nodes[server].options = settings.raft.options }
  }

  func mix(into hash: inout StateHash) {
    for node in nodes {
      hash.mix(node.digest.value)
      hash.mix(UInt64(node.term) << 32 | UInt64(node.role.rawValue))
      hash.mix(node.commit)
    }
  }
}

extension Settings.Raft {
  /// The settings, converted to options for the Raft state machine.
  var options: RaftOptions {
    var options = RaftOptions()
    options.electionMin = electionMin.nanoseconds
    options.electionMax = max(electionMin, electionMax).nanoseconds
    options.heartbeat = heartbeat.nanoseconds
    options.stepDown = stepDown > .zero ? stepDown.nanoseconds : nil
    options.preVote = preVote
    options.ticks = ticks
    if ticks {
      // The election timer counts ticks, and the first tick may come immediately, so the timer can
      // fire up to one tick early. A leader lease must therefore be at least one tick shorter than
      // the shortest election timeout.
      let whole = options.shortestTicks
      options.leaseThousandths = min(options.leaseThousandths, 1000 * (whole - 1) / whole)
    }
    options.snapshotAfter = snapshotAfter
    options.reads = reads
    return options
  }
}

extension Settings.Engine {
  public static let raft = Self(rawValue: RaftEngine.record.name)!
}

extension ReplicaGroups {
  package var raft: RaftEngine? { engine as? RaftEngine }
}

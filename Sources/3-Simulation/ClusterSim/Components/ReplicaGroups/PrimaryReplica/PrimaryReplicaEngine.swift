/// The `primary-replica` storage engine, in which each replica group has one primary that accepts
/// all writes.
package struct PrimaryReplicaEngine: LeaderEngine {
  /// A node's cached address of a replica group's primary. The node sends that group's requests
  /// there.
  struct Address {
    var host: UInt16
    var timeline: TimelineID
    /// The timeline number of the newest primary that the node has heard of. The node switches to
    /// that primary after the `replication.redirect` delay.
    var pendingTimeline: TimelineID
  }
  static let maxFailovers = 64

  package var nodes: ContiguousArray<PrimaryReplicaNode> = []
  /// For each group, when the first attempt to elect a new primary began. It is nil if there has
  /// been no attempt since the last promotion.
  package var electionBegan: [Instant?] = []
  /// For each server, the keys received so far from a shard that is moving to the server's group.
  /// These keys are added to the host's store only once the whole shard has arrived. Until then, a
  /// server of the shard's old group may still be writing the same keys on the same host.
  var staged: [Int: ReplicaStore] = [:]
  /// The primary that each host routes to, indexed by group and then by host.
  var addresses: [ContiguousArray<Address>] = []
  package var payloads = SharedSlab<GroupServers.Payload<PrimaryReplicaMessage>>()
  var effects: [PrimaryReplicaEffect] = []
  var loggedAttempts = LoggedAttempts()
  /// The recent failovers, oldest first.
  var failovers: [Failover] = []
  /// The round-robin counter that picks a replica when any replica may serve a read.
  var readTurn = 0
  /// The state of the hosts that vote on failovers, or nil if failovers are not decided by such
  /// voters.
  package var voterState: VoterState?

  var promotions = 0
  /// The kinds of promotion that operators have ordered while no primary could hand over.
  var forcedPromotions: Set<PromiseRecord.Incident> = []
  /// Incremented whenever a server starts or stops serving as a primary.
  var primaryChanges = 0
  var canceledElections = 0
  var snapshotsSent = 0
  var fallbacks = 0
  var entriesShipped = 0
  var acknowledgements = 0

  init(_ servers: inout GroupServers, _ world: inout World) {
    if world.settings.replication.decider.hasVoters { voterState = VoterState() }
    for _ in servers.groups { addGroup(&servers, &world) }
  }

  /// Creates the state for a new replica group. The group's first server becomes its primary.
  mutating func addGroup(_ servers: inout GroupServers, _ world: inout World) {
    let group = GroupID(index: addresses.count)
    let members = servers.groups[group]
    world.ledger.groupAdded()
    electionBegan.append(nil)
    addresses.append([])
    for server in members {
      nodes.append(
        .initialMember(
          UInt8(servers[server].slot), voters: SlotSet(below: members.count),
          options: world.settings.primaryReplicaOptions, now: world.clock(of: servers[server].host),
          shards: servers.initialShards[group]))
      nodes[server].disk.log.parents = nodes[0].disk.log.parents
    }
    applyMemberProperties(in: group, servers, world)
    let term = nodes[members[0]].disk.timeline.number
    servers.beginLeadership(of: members[0], term: term, at: world.now)
    addHosts(forHosts: world.hosts.count, servers)
    tellVoters(ofGroup: members, world.settings.replication)
  }

  mutating func removeLastGroup(_ servers: inout GroupServers, _ world: inout World) {
    let group = addresses.groupIDs.last!
    let logs = logs(of: group, servers, world)
    world.report { $0.lastGroupRemoved(logs) }
    electionBegan.removeLast()
    addresses.removeLast()
    failovers.removeAll { $0.group == group }
    voterState?.primaries.removeLast()
    voterState?.inSync.removeLast()
  }

  mutating func sampled(_ servers: inout GroupServers, _ world: inout World) {
    for group in addresses.groupIDs {
      reportLogs(of: group, servers, &world)
      readmitForgottenMembers(of: group, &servers, &world)
    }
    updateFailBack(servers, &world)
    pollVoters(&servers, &world)
    // A lease runs out without an event.
    for (index, led) in servers.leaderships.enumerated() where led.until == nil {
      guard let server = servers.server(of: led.group, on: led.host) else { continue }
      let isServing = nodes[server].serves(now: world.clock(of: led.host))
      servers.leaderships[index].note(isServing: isServing, at: world.now)
    }
  }

  mutating func boot(_ server: Int, now: Int64, _ world: inout World) {
    let previous = nodes[server]
    nodes[server] = PrimaryReplicaNode(
      me: previous.me, disk: previous.disk, options: previous.options, now: now)
    // The page cache may have outlived the process, so its entries can still be rolled back.
    nodes[server].trimFloor = previous.trimFloor
    nodes[server].exceptions = previous.exceptions
    world.topologyChanged()
  }

  /// Wipes the server's disk, but keeps three facts that a real cluster also records elsewhere.
  ///
  /// The timeline number is kept so that the server never reuses one. The `wasPrimary` flag is kept
  /// so that a former primary starts an election. The group's shards are kept because the shard
  /// directory also lists them.
  mutating func wipe(_ server: Int, _ servers: inout GroupServers, _ world: inout World) {
    let previous = nodes[server].disk
    nodes[server].disk = PrimaryReplicaNode.Disk(
      timeline: previous.timeline,
      log: ReplicationLog(
        timeline: .zero, voters: previous.log.membership.voters, shards: previous.log.shards),
      isBlank: true, wasPrimary: previous.wasPrimary, primary: previous.primary)
    nodes[server].disk.log.parents = previous.log.parents
    nodes[server].role = .replica
    staged[server] = nil
    reportLostEntries(of: servers[server].group, .wiped, servers, &world)
  }

  /// Call this before a server writes to its disk. The first call after each disk sync saves the
  /// disk's state, so that a crash can roll back to it.
  mutating func noteDiskChange(
    _ server: Int, _ servers: inout GroupServers, _ world: inout World
  ) {
    guard !world.settings.storage.fsync else {
      nodes[server].trimFloor = .max
      return
    }
    guard servers.beginsInterval(server, &world) else { return }
    servers[server].syncedLast = nodes[server].last
    nodes[server].trimFloor = nodes[server].applied
  }

  /// Discards the log entries that had not been synced to disk when the server's host crashed.
  mutating func loseUnsynced(_ server: Int, _ servers: inout GroupServers, _ world: inout World) {
    if nodes[server].last > servers[server].syncedLast {
      tellVoters(ofTruncated: server, in: servers[server].group)
    }
    nodes[server].disk.log.truncate(after: servers[server].syncedLast)
    nodes[server].applied = max(
      nodes[server].disk.log.base, min(nodes[server].applied, nodes[server].trimFloor))
    // Forget the current disk sync interval, so that the first write after the restart always saves
    // a new rollback point. Otherwise log trimming could remove entries that are needed to roll
    // back after the next crash.
    servers[server].interval = -1
    world.ledger.crashed(server, in: servers[server].group, at: world.now)
    reportLostEntries(of: servers[server].group, .unsynced, servers, &world)
  }

  mutating func applySettings(
    _ settings: Settings, _ servers: inout GroupServers, _ world: inout World
  ) {
    for server in nodes.indices {
      nodes[server].options = settings.primaryReplicaOptions
      if !nodes[server].options.fallsBack { nodes[server].waitsForReplicas = true }
      correctShards(of: server, &servers, &world)
      arm(server, &servers, &world)
    }
    updateFailBack(servers, &world)
  }

  /// Called when a node is killed. The node forgets any new primaries that it has heard of but has
  /// not switched to yet.
  mutating func forget(_ host: NodeID) {
    for group in addresses.groupIDs where host.index < addresses[group].count {
      addresses[group][host.index].pendingTimeline = addresses[group][host.index].timeline
    }
  }

  func mix(into hash: inout StateHash) {
    for node in nodes {
      node.disk.log.mix(into: &hash)
      hash.mix(UInt64(node.disk.timeline.bits) << 8 | UInt64(node.role.rawValue))
      hash.mix(node.applied)
    }
  }
}

/// A record of one failover of a replica group: how long each phase took, and how many acknowledged
/// writes the new primary lacks.
public struct Failover: Sendable, Equatable {
  public let group: GroupID
  public let from: NodeID
  public let to: NodeID
  /// The number of the new primary's timeline. Each promotion starts a new timeline.
  public let timeline: Int
  /// The time at which the old primary became unavailable. It is nil for a planned handover, or if
  /// the primary was wrongly suspected.
  public internal(set) var failedAt: Instant?
  /// The time at which the first replica started an election.
  public let detectedAt: Instant?
  public let promotedAt: Instant
  /// When the new primary began to accept requests.
  public internal(set) var readyAt: Instant?
  /// The time by which all nodes were routing requests to the new primary. Nodes that were down or
  /// could not reach the new primary are ignored.
  public internal(set) var redirectedAt: Instant?
  /// The number of acknowledged writes that are not in the new primary's log.
  public internal(set) var missing = 0

  public var detection: SimDuration? {
    failedAt.flatMap { failed in detectedAt.map { $0 - failed } }
  }
  public var promotion: SimDuration? {
    guard let readyAt else { return nil }
    return readyAt - (detectedAt ?? promotedAt)
  }
  public var redirect: SimDuration? {
    guard let readyAt, let redirectedAt else { return nil }
    return max(redirectedAt, readyAt) - readyAt
  }
}

extension Settings {
  /// The options of a primary and its replicas. Kafka caps `min.insync.replicas` at the replication
  /// factor.
  var primaryReplicaOptions: PrimaryReplicaOptions {
    var options = replication.options
    if replication.decider == .controllers { options.minInSync = min(options.minInSync, storage.n) }
    return options
  }
}

extension Settings.Replication {
  /// The settings, converted to options for the primary-replica state machine.
  var options: PrimaryReplicaOptions {
    var options = PrimaryReplicaOptions()
    options.mode = mode
    options.hasVoters = decider.hasVoters
    options.arbiters = decider == .members ? voterCount : 0
    options.minInSync = decider.hasVoters ? minInSync : 1
    options.waitsForInSync = decider == .leaseStore
    options.minReplicas = minReplicas
    options.replicaTimeout = inSyncTimeout.nanoseconds
    options.highWatermark = hidesUnreplicatedWrites
    options.fallsBack = semiSyncFallback
    options.automatic = failover != .manual && decider == .replicas
    options.startUp = failover == .cold ? startUp.nanoseconds : 0
    options.shipDelay = shipDelay.nanoseconds
    options.semiSyncTimeout = semiSyncTimeout.nanoseconds
    options.heartbeat = heartbeat.nanoseconds
    options.fencing = fencing && decider == .replicas
    options.lease = lease.nanoseconds
    options.electionTimeout = electionTimeout.nanoseconds
    options.failBack = failBack
    options.logLimit = logLimit
    return options
  }
}

extension ReplicaGroups {
  package var primaryReplica: PrimaryReplicaEngine? { engine as? PrimaryReplicaEngine }
}

/// The type of a message, which determines the meaning of its fields.
package enum MessageKind: UInt8, BitwiseCopyable {
  // Messages for clients and caches.
  case clientRead, clientWrite, clientReply
  case cacheGet, cacheReply, cacheInvalidate
  /// The two extra messages of cache-aside. The cache server reports a miss with `cacheMiss`. The
  /// client then reads the database and caches the value with `cacheSet`.
  case cacheMiss, cacheSet
  /// A write that goes to the cache server (write-through and write-back).
  case cachePut
  /// A query that reads several keys at once. Its `operation` identifies the query.
  case clientQuery
  case ping, pong
  // Messages between coordinators and replicas.
  case replicaRead, replicaReadReply, replicaWrite, replicaWriteAck, replicaRefused
  case repairWrite
  case hintReplay, hintAck
  case transfer, transferAck
  case treeRequest, treeReply, treeKeys, treeWanted
  // Messages between coordinators and replica groups.
  case raftRequest, logRead, logWrite, groupReply, groupRefused
  /// A replication or election message between the servers of a replica group.
  case log
  /// Messages that carry log entries, which the receiver must write to disk. The receiver of a
  /// `logShip` message applies its entries later.
  case logAppend, logShip
  /// A new primary's announcement to all nodes.
  case logAnnounce
  /// A chunk of a group's snapshot, and the acknowledgment that it is stored.
  case snapshotChunk, snapshotAck
  // Sharding messages: `directoryRequest` asks for the shard directory, `shard` goes between the
  // directory's host and the groups, and `shardCopy` carries the keys being moved.
  case directoryRequest, shard, shardCopy
  // Messages of the membership protocol.
  case gossip, confirmRequest, confirmReply
  case swimPing, swimAck, swimPingReq, swimNack
  // Web tier messages: requests from clients to load balancers and on to web servers, their
  // responses, and health checks.
  case pathRead, pathWrite, webRead, webWrite, webReply, pathReply
  case probe, probeReply
  /// A message between the hosts of a `Tier`. The message's `tier` identifies the tier, and
  /// its `tierMessage` is the tier's own message type.
  case tier
  /// A local job in which one of a replica's workers replays a write from the log. It is never sent
  /// over the network.
  case logReplay
  /// A node's heartbeat to a host that votes on failovers, and that voter's acknowledgment.
  case voterHeartbeat, voterAck
  /// Asks whether a node that has stopped acknowledging a ring move's transfers is back.
  case transferProbe
  /// A driver's question who leads a group, and the answer.
  case hello, helloReply
  /// Tells a node that a killed peer's connection has closed.
  case peerClosed
}

extension MessageKind {
  /// Whether the message is always a datagram, which may be lost, duplicated or reordered. If
  /// neither this nor `isStream` is true, `network.transport` decides how the message is sent.
  @inline(__always)
  var isDatagram: Bool {
    switch self {
    case .ping, .pong, .gossip, .confirmRequest, .confirmReply, .swimPing, .swimAck, .swimPingReq,
      .swimNack, .voterHeartbeat, .voterAck:
      true
    default: false
    }
  }

  /// Whether the message always travels over a TCP-like connection, regardless of
  /// `network.transport`. This is true of HTTP messages between clients, load balancers and web
  /// servers. If they were datagrams, the network could duplicate a write, and the duplicate could
  /// wait in a queue and be applied long after the client got its response.
  @inline(__always)
  var isStream: Bool {
    switch self {
    case .pathRead, .pathWrite, .webRead, .webWrite, .webReply, .pathReply, .probe, .probeReply,
      .tier:
      true
    default: false
    }
  }

  /// Whether the message's `payload` is gossip.
  @inline(__always)
  var carriesGossip: Bool {
    switch self {
    case .gossip, .swimPing, .swimAck, .swimPingReq, .swimNack: true
    default: false
    }
  }
}

extension MessageKind {
  /// Whether a replica writes to its disk when it handles the message.
  @inline(__always)
  var changesDisk: Bool {
    switch self {
    case .replicaWrite, .repairWrite, .hintReplay, .transfer, .logWrite: true
    default: false
    }
  }
}

extension MessageKind {
  /// Whether the message carries a client's write toward the coordinator. Duplicating such a
  /// message performs the write twice.
  package var isWriteRequest: Bool {
    switch self {
    case .clientWrite, .cachePut, .pathWrite, .webWrite, .logWrite: true
    default: false
    }
  }
}

extension MessageKind {
  /// Whether the message is for log replication or a shard move. If so, its `payload` is
  /// one that `ReplicaGroups` stores.
  var isBetweenServers: Bool {
    switch self {
    case .log, .logAppend, .logShip, .shard, .shardCopy: true
    default: false
    }
  }

  /// Whether the simulation needs to know if the network duplicates or loses this message. This is
  /// true for client writes, and for messages whose payload is stored outside the message.
  package var needsDeliveryTracking: Bool { isWriteRequest || carriesGossip || isBetweenServers }
}

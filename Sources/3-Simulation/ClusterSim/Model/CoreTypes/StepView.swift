/// A description of one simulation event, shown when the user pauses the run and steps through it
/// event by event.
public struct StepView: Equatable, Sendable {
  /// A description of what happened. For a message, it describes the content.
  public let text: String
  /// The host on which the event happened or, for a message, the host that sent it.
  public let from: NodeID?
  /// The host that received the message.
  public let to: NodeID?
  /// The key involved, if any.
  public let key: UInt32?

  init(_ text: String, from: UInt16? = nil, to: UInt16? = nil, key: UInt32? = nil) {
    self.text = text
    self.from = from.map { NodeID($0) }
    self.to = to.map { NodeID($0) }
    self.key = key
  }
}

extension EventKind {
  /// Whether single-stepping through the simulation stops at this kind of event. It skips events
  /// that are only internal bookkeeping.
  var isVisible: Bool {
    switch self {
    case .deliver, .jobDone, .arrival, .gossip, .actionDue, .faultEnds, .hintDrain, .movement,
      .pingRound, .antiEntropy, .swim, .cacheFlush, .serverTimer, .groupRetry, .replay,
      .logAnnounce, .addressMoves, .clientRetry, .snapshotStep, .shardMove,
      .healthRound, .tier:
      true
    case .deadline, .coordinationDue, .healthDue, .webDue, .sample, .recoveryCheck, .cleanup,
      .hold, .benchHeartbeat:
      false
    }
  }
}

extension MessageKind {
  /// A short label for this kind of message. `isAboutKey` is true if the key's name should be shown
  /// after the label.
  var summary: (text: String, isAboutKey: Bool) {
    switch self {
    case .clientRead, .cacheGet, .replicaRead, .pathRead, .webRead, .logRead: ("read", true)
    case .clientWrite, .cachePut, .replicaWrite, .pathWrite, .webWrite, .logWrite: ("write", true)
    case .raftRequest: ("a request for", true)
    case .clientReply, .cacheReply, .pathReply, .webReply, .replicaReadReply:
      ("the reply for", true)
    case .cacheMiss: ("cache miss for", true)
    case .groupReply: ("the reply", false)
    case .replicaWriteAck: ("write ack for", true)
    case .replicaRefused, .groupRefused: ("rejected; try another node", false)
    case .repairWrite: ("read repair of", true)
    case .hintReplay: ("hinted handoff of", true)
    case .hintAck: ("hint ack", false)
    case .cacheInvalidate: ("invalidate", true)
    case .cacheSet: ("cache", true)
    case .clientQuery: ("multi-key read", false)
    case .ping, .probe, .swimPing, .swimPingReq: ("ping", false)
    case .pong, .probeReply, .swimAck: ("ping ack", false)
    case .swimNack: ("nack: indirect ping failed", false)
    case .gossip: ("heartbeats", false)
    case .voterHeartbeat: ("heartbeat", false)
    case .voterAck: ("heartbeat ack", false)
    case .confirmRequest: ("confirm suspicion", false)
    case .confirmReply: ("suspect's status", false)
    case .log, .logAppend, .logShip, .logAnnounce, .logReplay: ("log entries", false)
    case .transfer, .transferProbe, .snapshotChunk, .shardCopy: ("key transfer", false)
    case .transferAck, .snapshotAck: ("transfer ack", false)
    case .treeRequest, .treeReply, .treeKeys, .treeWanted: ("anti-entropy", false)
    case .directoryRequest, .shard: ("shard directory", false)
    case .hello: ("who leads?", false)
    case .helloReply: ("who leads", false)
    case .peerClosed: ("connection closed", false)
    case .tier: ("a message", false)
    }
  }
}

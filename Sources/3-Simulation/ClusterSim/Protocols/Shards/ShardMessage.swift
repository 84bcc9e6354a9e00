/// The messages for shard routing and shard moves. They are exchanged by the node that owns the
/// shard directory, the nodes that use the directory for routing, and the replica groups.
enum ShardMessage {
  /// Carries the current shard directory.
  case directory(ShardDirectory)
  case command(ShardCommand)
  case order(ShardCopyRequest)
  case batch(CopyBatch)
  case answer(ShardMove.Answer)
  /// The server refused the request because it is not the group's leader. `leader` names the server
  /// that it believes is the leader, or is `.max` if it knows of none.
  case refusal(request: UInt64, group: GroupID, leader: UInt16)
}

/// A step of a shard move, to be appended to a replica group's log.
struct ShardCommand {
  let group: GroupID
  let shard: Int
  let step: GroupShards.Step
  let move: UInt32
  let request: UInt64
  /// The generation that the shard will have after this move. A shard's generation counts how many
  /// times it has moved. Only the `own` step, which makes the target group the owner, uses this
  /// field.
  let generation: UInt32
  /// The number of shards that existed when the command was sent. If the shard is split later, the
  /// command also applies to the new shards, whose numbers are `known` or higher.
  let known: Int
  let sentAt: Int64

  /// The command as the group's log stores it.
  var logged: ShardStep {
    ShardStep(
      step: step, shard: UInt16(shard), known: UInt16(known), move: move, generation: generation)
  }
}

/// Tells a server of the source group to send the shard's keys to a server of the target group.
struct ShardCopyRequest {
  let move: UInt32
  let request: UInt64
  let shard: Int
  let source: GroupID
  let target: GroupID
  /// The host to send the keys to. The owner of the shard directory believes that this host leads
  /// the shard's new replica group.
  let to: UInt16
  let cursor: UInt32
  let limit: Int
  let since: UInt64?
  let settles: Bool
  /// The number of the first key created after the shard move began. Keys with this number or a
  /// higher one were created during the move.
  let firstNew: UInt32
  let sentAt: Int64
}

/// A batch of a moving shard's keys on its way to the shard's new replica group. Raft groups use
/// `entries`, and primary-replica groups use `keys`.
struct CopyBatch {
  let move: UInt32
  let shard: Int
  let target: GroupID
  /// The host that owns the shard directory. The receiver sends `answer` to this host after storing
  /// the batch.
  let directoryOwner: UInt16
  let answer: ShardMove.Answer
  var entries: [RaftEntry] = []
  var keys: [(key: UInt32, entry: Versioned)] = []
}

extension SimDuration {
  /// The duration as text with about three significant digits: `6.19ms`, `4.25s`.
  public var rough: String {
    var step: Int64 = 1
    while nanoseconds / step >= 1000 { step *= 10 }
    return SimDuration(nanoseconds: nanoseconds / step * step).description
  }
}

/// A read-only description of a shard move, which may be in progress or finished.
public struct ShardMoveView: Sendable, Equatable {
  /// The raw values appear in JSON reports, so they can't change.
  public enum State: String, Sendable {
    case copying
    case handingOver = "handing over"
    case canceling = "taking back"
    case moved
    case canceled = "called off"

    /// The state's name, as shown to the user.
    public var text: String { self == .handingOver ? rawValue : "\(self)" }
  }

  public let number: Int
  /// The shard's number, counted from 1.
  public let shard: Int
  public let from: GroupID
  public let to: GroupID
  public let state: State
  public let isOver: Bool
  public let beganAt: Instant
  public let endedAt: Instant?
  public let keys: Int
  public let bytes: Int
  /// The number of keys that were copied while writes to the shard were blocked.
  public let keysCopiedWhileFrozen: Int
  /// How long writes to the shard were blocked. The time is measured from when the source group
  /// stopped accepting writes until the move finished or was canceled.
  public let writesWaited: SimDuration?
  /// How many times the source group rejected a request during the move. One request may be
  /// rejected several times.
  public let refused: Int

  init(_ move: ShardMove, valueSize: Int) {
    number = Int(move.number)
    shard = move.shard + 1
    from = move.source
    to = move.target
    state =
      switch move.phase {
      case .receive, .copy: .copying
      case .freeze, .settle, .release, .own: .handingOver
      case .undoSource, .undoTarget: .canceling
      case .done: .moved
      case .undone: .canceled
      }
    isOver = move.isOver
    beganAt = Instant(nanoseconds: move.beganAt)
    endedAt = move.endedAt.map { Instant(nanoseconds: $0) }
    keys = move.keys
    bytes = move.keys * valueSize
    keysCopiedWhileFrozen = move.keysCopiedWhileFrozen
    writesWaited = move.frozenAt.flatMap { frozen in
      move.endedAt.map { SimDuration(nanoseconds: $0 - frozen) }
    }
    refused = move.refused
  }
}

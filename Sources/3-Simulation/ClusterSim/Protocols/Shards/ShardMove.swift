/// Moves one shard from one replica group to another while clients keep using it. This state
/// machine runs on the node that owns the shard directory. It has no network or clock: every call
/// takes the current time and returns effects for the caller to carry out. Any request may be lost,
/// retried or answered twice, and the groups' leaders may change.
///
/// Until the `release` step, the move can be canceled and has no lasting effect. After that step,
/// the target group has all the data in its own log, and the move runs to completion however long
/// that takes. As a result, two groups never serve the shard at the same time, and the shard is
/// never lost.
struct ShardMove {
  enum Phase: UInt8 {
    case receive, copy, freeze
    /// The second pass of a shard move, which copies the keys that were written during the first
    /// pass.
    case settle
    case release, own
    /// The move is canceled: the source group accepts writes again, and the target group drops its
    /// data.
    case undoSource, undoTarget
    case done, undone
  }
  enum Effect: Equatable {
    /// Append a step of the shard move to a replica group's log.
    case command(group: GroupID, GroupShards.Step)
    /// Tell the source group to send the shard's keys to the target group, starting with the key
    /// `cursor`.
    case copy(cursor: UInt32, since: UInt64?, settles: Bool)
    /// Update the shard directory to name the shard's new group as its owner.
    case flip
    case ended(moved: Bool)
  }
  /// A replica group's reply to a request that was sent as part of a shard move.
  ///
  /// If the request was to copy keys, `next` is the first key not sent yet, or nil if all were
  /// sent. `index` is the last log index that the group had applied when it read the keys.
  struct Answer: Equatable {
    var request: UInt64
    var next: UInt32?
    var index: UInt64 = 0
    var keys = 0
    /// The time at which the group applied this step of the shard move.
    var at: Int64 = 0
    /// When the request was sent.
    var sentAt: Int64 = 0
  }

  let number: UInt32
  let shard: Int
  let source: GroupID
  let target: GroupID
  /// The rate at which keys are copied, in keys per second.
  var rate: Int
  /// After this many nanoseconds without progress, the move is canceled if that is still possible.
  /// It waits at least for its stream to time out.
  var stallTimeout: Int64

  private(set) var phase = Phase.receive
  /// The ID of the current request; replies to any other are ignored. The upper 32 bits hold the
  /// move's number, so a late reply from an earlier move never matches.
  private(set) var request: UInt64
  /// The time at which to send the next batch of keys or to retry the last request.
  private(set) var due: Int64
  private(set) var cursor: UInt32 = 0
  /// The last log index that the source group had applied when it began copying the shard. Keys
  /// written after this index must be copied again.
  private(set) var since: UInt64?
  private var isThrottled = false
  /// Each request is a chunk. A copy is probed with a request for no keys.
  private(set) var stream: CopyStream
  private var pace: CopyPace
  /// How many keys the current request asks for.
  private(set) var batchSize = 0
  private var progressAt: Int64

  // The time at which the shard move began, in nanoseconds.
  let beganAt: Int64
  private(set) var frozenAt: Int64?
  private(set) var endedAt: Int64?
  private(set) var keys = 0
  /// How many of `keys` were copied while writes were blocked.
  private(set) var keysCopiedWhileFrozen = 0
  /// Requests that were refused because the shard was being handed over.
  var refused = 0

  private static let maxBatchSize = 512

  init(
    number: UInt32, shard: Int, from source: GroupID, to target: GroupID, rate: Int,
    stallTimeout: Int64,
    roundTrip: Int64? = nil, now: Int64
  ) {
    precondition(source != target && rate > 0)
    self.number = number
    request = UInt64(number) << 32
    self.shard = shard
    self.source = source
    self.target = target
    self.rate = rate
    self.stallTimeout = stallTimeout
    beganAt = now
    due = now
    stream = CopyStream(roundTrip: roundTrip)
    pace = CopyPace(now: now)
    progressAt = now
  }

  var isOver: Bool { phase == .done || phase == .undone }

  var canBeCanceled: Bool {
    switch phase {
    case .receive, .copy, .freeze, .settle: true
    case .release, .own, .undoSource, .undoTarget, .done, .undone: false
    }
  }

  /// Called when the move's timer fires. Cancels the move if it has stalled, and then sends or
  /// resends the request for the current phase.
  mutating func fire(now: Int64, _ effects: inout [Effect]) {
    guard !isOver, now >= due else { return }
    if canBeCanceled, now - progressAt > max(stallTimeout, stream.timeout) {
      enter(.undoSource, now)
    }
    sendRequest(now, &effects)
  }

  /// Schedules a retry after a server replied that another server is the leader. The retry is
  /// delayed slightly, because two servers may each point to the other.
  mutating func retrySoon(now: Int64) {
    guard !isOver, !isThrottled else { return }
    _ = stream.giveUp()
    due = min(due, now + 10_000_000)
  }

  mutating func receive(_ answer: Answer, now: Int64, _ effects: inout [Effect]) {
    guard !isOver, answer.request >> 32 == number else { return }
    stream.acknowledge(Int(answer.request), sentAt: answer.sentAt, now: now)
    guard answer.request == request, !isThrottled else { return }
    progressAt = now
    switch phase {
    case .receive:
      pace = CopyPace(now: now)
      enter(.copy, now)
    case .copy:
      if since == nil { since = answer.index }
      keys += answer.keys
      advance(to: answer.next, after: answer.keys, then: .freeze, now)
    case .freeze:
      frozenAt = answer.at
      cursor = 0
      enter(.settle, now)
    case .settle:
      keys += answer.keys
      keysCopiedWhileFrozen += answer.keys
      advance(to: answer.next, after: 0, then: .release, now)
    case .release: enter(.own, now)
    case .own:
      end(.done, now)
      effects.append(.flip)
      effects.append(.ended(moved: true))
      return
    case .undoSource: enter(.undoTarget, now)
    case .undoTarget:
      end(.undone, now)
      effects.append(.ended(moved: false))
      return
    case .done, .undone: return
    }
    if !isThrottled { sendRequest(now, &effects) }
  }

  /// Schedules the next batch of keys to copy, within the rate limit. If no keys are left, starts
  /// the next phase of the shard move.
  private mutating func advance(to next: UInt32?, after count: Int, then phase: Phase, _ now: Int64)
  {
    guard let next else {
      enter(phase, now)
      return
    }
    cursor = next
    request += 1
    pace.spend(count, rate: rate)
    due = self.phase == .settle ? now : max(now, pace.due)
    isThrottled = due > now
  }

  private mutating func enter(_ next: Phase, _ now: Int64) {
    precondition(next != .undoSource || canBeCanceled, "a shard that was released never returns")
    precondition(next != .own || phase == .release, "a shard never has two owners")
    phase = next
    request += 1
    _ = stream.giveUp()
    isThrottled = false
    due = now
    progressAt = now
  }

  private mutating func end(_ last: Phase, _ now: Int64) {
    phase = last
    endedAt = now
    due = .max
  }

  /// Sends or resends the request for the move's current phase.
  private mutating func sendRequest(_ now: Int64, _ effects: inout [Effect]) {
    isThrottled = false
    due = now + stream.timeout
    batchSize = 0
    if stream.hasRoom() {
      stream.send(Int(request), now: now)
      // While writes are blocked, the rate does not apply.
      let paced = pace.allowance(rate: rate, roundTrip: stream.roundTrip, now: now)
      batchSize = phase == .settle ? Self.maxBatchSize : min(Self.maxBatchSize, paced)
    }
    switch phase {
    case .receive: effects.append(.command(group: target, .receive))
    case .copy: effects.append(.copy(cursor: cursor, since: since, settles: false))
    case .freeze: effects.append(.command(group: source, .freeze))
    case .settle: effects.append(.copy(cursor: cursor, since: since, settles: true))
    case .release: effects.append(.command(group: source, .release))
    case .own: effects.append(.command(group: target, .own))
    case .undoSource: effects.append(.command(group: source, .cancel))
    case .undoTarget: effects.append(.command(group: target, .cancel))
    case .done, .undone: break
    }
  }
}

/// What the SWIM protocol asks its caller to do.
enum SwimEffect {
  case send(SwimPacket)
  case wake(SwimTimer, after: Int64)
}

/// A ping, ack, ping-req or nack, with piggybacked rumors.
struct SwimPacket {
  enum Kind: Sendable { case ping, ack, pingReq, nack }
  var kind: Kind
  var to: NodeID
  /// The member that started the probe. In an indirect ping, the intermediary forwards the ack to
  /// this member.
  var origin: NodeID
  /// The member that is being probed.
  var subject: NodeID
  /// The sequence number that `origin` gave this probe. It is 0 in a ping to a member that is
  /// believed dead.
  var sequence: UInt32
  var rumors: ContiguousArray<Rumor> = []
}

enum SwimTimer: Equatable {
  /// The next protocol period begins.
  case period
  /// The direct ping with this sequence number was not acknowledged in time.
  case answer(sequence: UInt32)
  /// The timer for checking whether any suspicion has timed out.
  case suspicion
  /// A ping that this member sent on behalf of another member has timed out.
  case nack(relay: UInt32)
}

/// The inputs of one call into the SWIM state machine, and the effects that the call produces.
struct SwimTurn {
  let now: Int64
  let settings: Settings.Membership
  var effects: [SwimEffect] = []
  var changes: [BeliefChange] = []
}

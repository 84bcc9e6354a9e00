// The held messages, and the requests by hand that wait for them.
extension Simulation {
  /// The numbers of the messages that stay under way until `release` or `drop`, in ascending order.
  public var heldMessageNumbers: [Int] { world.scripts.heldMessages.map(\.number).sorted() }

  public var heldMessageCount: Int { world.scripts.heldMessages.count }

  /// Whether a held message ships part of a log, and so can't be dropped.
  public func isLogShipment(heldMessage number: Int) -> Bool {
    world.scripts.heldMessages.contains { $0.number == number && $0.shipment != nil }
  }

  /// Whether `release` has anything to end. A request may be holding before it has sent a message.
  public var isHoldingMessages: Bool { world.scripts.isHolding }

  /// The run's reads, writes and appends by hand, in the order in which they began.
  public var requestsByHand: [Action] { clients.requestsByHand.map(\.action) }

  /// When one of `requestsByHand` was sent, and its trace number. For an append, that is the number of its
  /// write, once that has begun.
  public func lastOperation(ofRequestByHand index: Int) -> (sent: Instant, trace: UInt64) {
    let (_, first, sent) = clients.requestsByHand[index]
    return (sent, world.items.appends.last { $0.read == first }?.write ?? first)
  }

  /// Whether the named client has a request without a result.
  public func isWaiting(client name: String) -> Bool {
    world.operations.contains { world.namedClients.name(ofProcess: $0.process) == name }
  }

  /// Whether every message of a request has been handled or is held. Gossip, heartbeats and timers
  /// go on.
  public var isSettled: Bool { state.isSettled }
}

extension Simulation.State {
  var isSettled: Bool {
    var moving = 0
    world.messages.visit { _, message in if message.kind.servesRequest { moving += 1 } }
    return moving == world.scripts.heldMessages.count { $0.shipment == nil }
  }
}

extension MessageKind {
  fileprivate var servesRequest: Bool {
    switch self {
    case .clientRead, .clientWrite, .clientReply, .cacheGet, .cacheReply, .cacheInvalidate,
      .cacheMiss, .cacheSet, .cachePut, .replicaRead, .replicaReadReply, .replicaWrite,
      .replicaWriteAck, .replicaRefused, .repairWrite, .hintReplay, .hintAck, .logRead, .logWrite,
      .groupReply, .groupRefused:
      true
    default: false
    }
  }
}

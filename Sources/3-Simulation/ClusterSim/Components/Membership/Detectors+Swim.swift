extension Detectors {
  mutating func startSwim(_ node: NodeID, announce: Bool, _ world: inout World) {
    swim(node, &world) { $0.beginSwim(announce: announce, &$1) }
  }

  /// Handles a timer of the SWIM failure detector. `marked` holds the kind of timer and the
  /// detector's generation, packed into one integer by `mark(_:)`.
  mutating func swimDue(_ node: NodeID, epoch: UInt32, marked: UInt64, _ world: inout World) {
    guard world.hosts[node.index].isRunning(in: epoch), marked >> 48 == UInt64(detectorGeneration)
    else { return }
    let timer: SwimTimer =
      switch marked >> 32 & 0xFFFF {
      case 0: .period
      case 1: .answer(sequence: UInt32(truncatingIfNeeded: marked))
      case 3: .nack(relay: UInt32(truncatingIfNeeded: marked))
      default: .suspicion
      }
    swim(node, &world) { $0.fire(timer, &$1) }
  }

  mutating func receiveSwim(_ message: Message, at node: NodeID, _ world: inout World) {
    guard world.members[node.index] != nil, world.settings.membership.detector == .swim else {
      return
    }
    let kind: SwimPacket.Kind =
      switch message.kind {
      case .swimPing: .ping
      case .swimAck: .ack
      case .swimNack: .nack
      default: .pingReq
      }
    let packet = SwimPacket(
      kind: kind, to: node, origin: NodeID(message.subject),
      subject: NodeID(message.probed),
      sequence: UInt32(truncatingIfNeeded: message.sequence),
      rumors: gossips[message.payload].rumors)
    swim(node, &world) { $0.receive(packet, from: NodeID(message.from), &$1) }
  }

  /// Calls a node's SWIM state machine and carries out the effects that it returns.
  private mutating func swim(
    _ node: NodeID, _ world: inout World, _ call: (inout Member, inout SwimTurn) -> Void
  ) {
    var turn = SwimTurn(now: world.now.nanoseconds, settings: world.settings.membership)
    swap(&turn.effects, &swimEffects)
    swap(&turn.changes, &changes)
    turn.effects.removeAll(keepingCapacity: true)
    turn.changes.removeAll(keepingCapacity: true)
    call(&world.members[node.index]!, &turn)
    world.hosts[node.index].incarnation = world.members[node.index]!.incarnation
    swap(&turn.effects, &swimEffects)
    swap(&turn.changes, &changes)
    for effect in swimEffects {
      switch effect {
      case .send(let packet): send(packet, by: node, &world)
      case .wake(let timer, let delay):
        world.setTimer(node, .swim, value: mark(timer), after: delay)
      }
    }
  }

  private func mark(_ timer: SwimTimer) -> UInt64 {
    let generation = UInt64(detectorGeneration) << 48
    return switch timer {
    case .period: generation
    case .answer(let sequence): generation | 1 << 32 | UInt64(sequence)
    case .suspicion: generation | 2 << 32
    case .nack(let relay): generation | 3 << 32 | UInt64(relay)
    }
  }

  private mutating func send(_ packet: SwimPacket, by node: NodeID, _ world: inout World) {
    let kind: MessageKind =
      switch packet.kind {
      case .ping: .swimPing
      case .ack: .swimAck
      case .pingReq: .swimPingReq
      case .nack: .swimNack
      }
    let bytes = MembershipMetrics.bytes(rumors: packet.rumors.count)
    let payload = gossips.insert(GossipPayload(rumors: packet.rumors))
    sendMembership(
      Message(
        kind: kind, from: node.rawValue, to: packet.to.rawValue, tag: payload,
        other: packet.origin.rawValue
      ) { ($0.sequence, $0.probed) = (UInt64(packet.sequence), packet.subject.rawValue) },
      bytes: bytes, &world)
  }
}

/// The unacknowledged indirect pings that this member has sent on behalf of other members. With
/// Lifeguard (arXiv 1707.00788, section IV-A), if the target doesn't acknowledge a ping, the member
/// that requested the ping gets a nack.
struct SwimRelays {
  struct Relay {
    let number: UInt32
    let origin: NodeID
    let subject: NodeID
    let sequence: UInt32
  }
  private var waiting: ContiguousArray<Relay> = []
  private var last: UInt32 = 0

  /// Records an indirect ping that this member sends on behalf of `packet.origin`, which started
  /// the probe. Returns the ping's number.
  mutating func begin(_ packet: SwimPacket) -> UInt32 {
    last &+= 1
    waiting.append(
      Relay(
        number: last, origin: packet.origin, subject: packet.subject, sequence: packet.sequence))
    return last
  }

  /// Stops tracking an indirect ping, because the pinged member has acknowledged it.
  mutating func handleAck(_ ack: SwimPacket) {
    waiting.removeAll {
      $0.origin == ack.origin && $0.sequence == ack.sequence && $0.subject == ack.subject
    }
  }

  /// Returns the nack for a ping that timed out, or nil if the ping was acknowledged.
  mutating func nack(_ number: UInt32) -> SwimPacket? {
    guard let index = waiting.firstIndex(where: { $0.number == number }) else { return nil }
    let relay = waiting.remove(at: index)
    return SwimPacket(
      kind: .nack, to: relay.origin, origin: relay.origin, subject: relay.subject,
      sequence: relay.sequence)
  }
}

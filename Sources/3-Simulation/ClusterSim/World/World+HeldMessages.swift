// Holds the messages of requests by hand, and delivers or drops them when the user says so.
extension World {
  /// Holds a message that was just sent, if its request asks for that. Returns whether it did.
  @inline(never)
  mutating func holds(_ handle: UInt64) -> Bool {
    let message = messages[handle]
    guard let request = scripts.holder(of: message) else { return false }
    scripts.hold(
      HeldMessage(
        handle: handle, receiver: NodeID(message.to), requests: [request], event: eventsProcessed))
    // A held hint must not be sent again as overdue.
    setHintDeadline(of: message, to: .max)
    return true
  }

  /// Sends a stretch of a log, which stays under way until it is released.
  mutating func hold(
    _ message: Message, shipping values: [UInt64], as shipment: HeldMessage.Shipment
  ) {
    let (handle, receiver) = (messages.insert(message), NodeID(message.to))
    count(sent: handle, from: NodeID(message.from))
    scripts.hold(
      HeldMessage(
        handle: handle, receiver: receiver, requests: scripts.writes(of: values, holding: receiver),
        event: eventsProcessed, shipment: shipment))
  }

  /// Ends every hold.
  mutating func releaseHeldMessages() {
    for held in scripts.releaseAll(at: now.nanoseconds) { release(held.handle) }
  }

  mutating func release(_ held: HeldMessage) {
    scripts.remove(held, at: now.nanoseconds)
    release(held.handle)
  }

  mutating func drop(_ held: HeldMessage) {
    scripts.remove(held, at: now.nanoseconds)
    restartHintTimeout(of: messages[held.handle])
    lose(held.handle)
  }

  /// Lets a held message cross the network as it is now. Only now does it take a place in its
  /// connection, so it has delayed no other message.
  private mutating func release(_ handle: UInt64) {
    let message = messages[handle]
    restartHintTimeout(of: message)
    transmit(handle, message.kind, from: NodeID(message.from), to: NodeID(message.to))
  }

  private mutating func restartHintTimeout(of message: Message) {
    setHintDeadline(of: message, to: now.nanoseconds + settings.storage.timeout.nanoseconds)
  }

  private mutating func setHintDeadline(of message: Message, to due: Int64) {
    guard message.kind == .hintReplay else { return }
    hosts[Int(message.from)].hints.setDeadline(of: message.hint, to: due)
  }
}

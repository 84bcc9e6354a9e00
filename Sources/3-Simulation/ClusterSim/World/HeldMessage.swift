/// A message that stays under way until the user delivers or drops it.
package struct HeldMessage {
  /// The stretch of a log that a message ships.
  struct Shipment {
    let link: ScriptedRequests.LogLink
    let lastIndex: UInt64
  }

  /// Held messages are numbered from 1 over the whole run.
  package var number = 0
  package let handle: UInt64
  let receiver: NodeID
  /// The trace numbers of the requests that hold the message. A shipment may have several or none.
  package let requests: [UInt64]
  /// The number of the event in which the message was sent.
  let event: Int
  var shipment: Shipment?

  /// Whether one step of the protocol sent both messages.
  func wasSent(with other: HeldMessage) -> Bool {
    event == other.event && (shipment != nil && other.shipment != nil || requests == other.requests)
  }
}

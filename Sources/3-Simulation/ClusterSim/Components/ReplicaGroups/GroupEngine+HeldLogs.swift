/// A message that ships a stretch of a log. Without entries, it is a heartbeat.
protocol LogShipment {
  /// The index of the entry before those that the message carries.
  var position: UInt64 { get }
  /// The values that the entries write.
  var values: [UInt64] { get }
}

extension PrimaryReplicaMessage: LogShipment {
  var values: [UInt64] { entries.map(\.value) }
}

extension PeerMessage: LogShipment {
  var values: [UInt64] { entries.map(\.entry.value) }
}

// A write that holds a replica delays that replica's log, because later entries can't overtake it.
// Heartbeats go on, and claim only what comes before the write, so that the replica sees no gap.
extension GroupEngine where Content: LogShipment {
  /// Sends the part of a shipment that comes before a held write, and holds the rest. Returns false,
  /// and does nothing, if none of it is held.
  ///
  /// - Parameter part: Returns the shipment of some of the entries, which follow the given index.
  @inline(never)
  mutating func sendHolding(
    _ shipment: Content, _ kind: MessageKind, timeline: TimelineID = .zero, from server: Int,
    to slot: UInt8, _ servers: inout GroupServers, _ world: inout World,
    part: (_ entries: Range<Int>, _ after: UInt64) -> Content
  ) -> Bool {
    let (group, values, position) = (servers[server].group, shipment.values, shipment.position)
    let link = ScriptedRequests.LogLink(
      from: servers[server].host, to: servers.host(at: slot, of: group), group: group,
      timeline: timeline)
    guard let first = world.scripts.firstHeldIndex(on: link, shipping: values, after: position),
      position + UInt64(values.count) >= first
    else { return false }
    let free = first > position ? Int(first - position) - 1 : 0
    if free > 0 || values.isEmpty {
      send(
        GroupServers.Payload(content: part(0..<free, min(position, first - 1))), kind, from: server,
        to: slot, isHeartbeat: values.isEmpty, &servers, &world)
    }
    guard free < values.count else { return true }
    let rest = GroupServers.Payload(content: part(free..<values.count, position + UInt64(free)))
    world.hold(
      Message(
        kind: kind, from: link.from.rawValue, to: link.to.rawValue, tag: payloads.insert(rest)
      ) {
        $0.logGroup = group
      }, shipping: Array(values[free...]),
      as: HeldMessage.Shipment(link: link, lastIndex: position + UInt64(values.count)))
    return true
  }
}

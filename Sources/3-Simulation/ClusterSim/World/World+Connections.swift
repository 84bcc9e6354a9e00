// The connections of directly routed clients. A host refuses them if its process is gone. A power
// failure, a freeze and a partition are silence.
extension World {
  /// Every request asks for this, so all that it calls is inlined: a call would copy the world.
  @inline(__always)
  var driver: DriverRules {
    DriverRules(
      settings.client.discovery, isShared: !settings.client.hasPool, hasLeaders: hasLeaders,
      readsAnyReplica: settings.readsAnyReplica)
  }

  /// Whether the receiver of a message refuses it, rather than losing it or handling it.
  /// It is `mutating` only because the compiler otherwise copies the whole world for each call.
  mutating func refuses(_ message: Message) -> Bool {
    let host = Int(message.to)
    return settings.client.routing == .direct && [.storage, .voter].contains(hosts[host].kind)
      && [.clientRead, .clientWrite, .hello, .ping].contains(message.kind)
      && (hosts[host].state == .up ? hosts[host].refusesClients : !hosts[host].isPoweredOff)
  }

  /// Tells the sender of a message that the node has not acted on it.
  mutating func turnAway(_ message: Message, _ reason: FailureReason) {
    let kind: MessageKind =
      message.kind == .ping ? .pong : message.kind == .hello ? .helloReply : .clientReply
    send(
      Message(
        kind: kind, from: message.to, to: message.from, failure: reason.rawValue + 1,
        shortcut: .rejected, tag: message.tag, key: message.key, other: .max,
        entry: Versioned.none.failed(at: message.to, suspect: .max)
      ) { $0.isHeartbeat = message.kind == .hello && message.isHeartbeat })
  }

  /// Whether any member takes a driver's requests, and passes them on to its leader.
  var followersForward: Bool { settings.storage.engine == .raft && settings.raft.forwards }

  /// The Sentinels that have hosts of their own.
  var sentinels: [NodeID] { settings.replication.decider == .sentinels ? voterHosts : [] }

  /// Whether a message travels between clients and a node that they connect to themselves.
  @inline(__always)
  func isDriverLink(_ from: NodeID, _ to: NodeID) -> Bool {
    guard settings.client.routing == .direct else { return false }
    let ends = (hosts[from.index].kind, hosts[to.index].kind)
    return ends == (.clients, .storage) || ends == (.storage, .clients)
  }

  /// Whether the message has a connection to itself, and so waits behind no other.
  @inline(__always)
  func isPooled(_ from: NodeID, _ to: NodeID) -> Bool {
    settings.client.hasPool && isDriverLink(from, to)
  }

  /// Holds up a driver's connection until TCP sends again. Returns false if the client has given up
  /// on this message, or on the connection.
  mutating func backOff(_ handle: UInt64) -> Bool {
    let message = messages[handle]
    let (from, to) = (Int(message.from), Int(message.to))
    let (client, server) = hosts[from].kind == .clients ? (from, to) : (to, from)
    let isUp = clients[Int(hosts[client].location)].isUp
    guard server >= isUp.count || isUp[server] else { return false }
    let due = retransmissions.backOff(
      from: NodeID(message.from), to: NodeID(message.to),
      first: settings.network.retransmit.nanoseconds, now: now.nanoseconds)
    let time = streams.arrival(
      NodeID(message.from), NodeID(message.to), at: due, now: now.nanoseconds)
    guard operations.contains(message.operation) else { return false }
    retransmissions.note(message, resentAt: time, now: now.nanoseconds)
    queue.push(time: time, kind: .deliver, node: message.to, b: handle)
    return true
  }
}

// Routes messages and events of the web tier.
extension Simulation.State {
  /// Handles a web tier message. No other component receives these kinds of message.
  @inline(never)
  mutating func receiveOnPath(_ handle: UInt64, at host: NodeID) {
    switch world.messages[handle].kind {
    case .pathRead, .pathWrite:
      if world.hosts[host.index].kind == .tier {
        receiveAtEntry(world.messages.remove(handle))
      } else {
        webTier.balance(world.messages.remove(handle), at: host, &world)
      }
    case .webRead, .webWrite: webTier.acceptWebRequest(handle, at: host, &world)
    case .webReply: webTier.relayResponse(world.messages.remove(handle), &world)
    case .pathReply:
      if world.hosts[host.index].kind == .tier {
        receiveAtEntry(world.messages.remove(handle))
      } else {
        clients.finishOperation(world.messages.remove(handle), &groups, &world)
      }
    case .probe: webTier.acceptProbe(handle, at: host, &world)
    case .probeReply: webTier.notePassed(world.messages.remove(handle), &world)
    default: preconditionFailure("\(world.messages[handle].kind) is not a web tier message")
    }
  }

  /// Continues a request after the web server has finished its own processing. The request first
  /// goes to each tier that web servers call, such as the services, and then to the cache or the
  /// database.
  @inline(never)
  mutating func continueWebRequest(_ message: Message) {
    let index = world.hosts[Int(message.to)].webIndex
    if message.nextTier == 0 { webTier.servers[index].beginWaiting(at: world.now.nanoseconds) }
    if callNextTier(message, of: webTier.calls[message.call].operation) { return }
    webTier.callBackend(message, &world)
  }

  mutating func sampleWebTier() {
    for index in webTier.servers.indices {
      webTier.servers[index].sample(Metrics.samplePeriod, at: world.now.nanoseconds)
    }
  }
}

// This extension implements health checks. A load balancer relies only on its own probes to decide
// which web servers to use.
extension WebTier {
  /// Probes every web server in the location, and schedules the end of the round.
  mutating func checkHealth(_ balancer: NodeID, epoch: UInt32, _ world: inout World) {
    guard world.hosts[balancer.index].isRunning(in: epoch) else { return }
    guard world.settings.path.checks else {
      // Keep the timer running, because health checks may be turned on at any time.
      world.setTimer(balancer, .healthRound, after: Self.disabledPollInterval)
      return
    }
    world.setTimer(balancer, .healthRound, after: world.settings.path.checkInterval.nanoseconds)
    let location = Int(world.hosts[balancer.index].location)
    let round = balancers[location].beginRound()
    for server in balancers[location].servers where server.isRegistered {
      world.send(
        Message(
          kind: .probe, from: balancer.rawValue, to: server.host.rawValue, tag: UInt64(round)))
    }
    world.setTimer(
      balancer, .healthDue, value: UInt64(round),
      after: world.settings.path.checkTimeout.nanoseconds)
  }

  private static var disabledPollInterval: Int64 { 500_000_000 }

  /// Handles a health check probe at a web server. If `path.health.probe` is `worker`, the probe
  /// waits in the queue for a free worker, like a request, but takes no processing time. It is
  /// dropped if the queue is full.
  mutating func acceptProbe(_ handle: UInt64, at host: NodeID, _ world: inout World) {
    let path = world.settings.path
    switch path.probe {
    case .process: answerProbe(handle, &world)
    case .worker:
      let queueLength = world.hosts[host.index].workers.waiting.count
      if !world.hosts[host.index].gray, queueLength == 0,
        world.hosts[host.index].workers.busy < world.hosts[host.index].workerCount
      {
        answerProbe(handle, &world)
      } else if !world.hosts[host.index].gray, queueLength < path.queue {
        world.hosts[host.index].workers.wait(handle, at: world.now.nanoseconds)
      } else {
        world.messages.remove(handle)
      }
    }
  }

  mutating func answerProbe(_ handle: UInt64, _ world: inout World) {
    let probe = world.messages.remove(handle)
    world.send(Message(kind: .probeReply, from: probe.to, to: probe.from, tag: probe.tag))
  }

  /// Handles a web server's response to a probe. A response that arrives after its round has ended
  /// is ignored.
  mutating func notePassed(_ answer: Message, _ world: inout World) {
    let location = Int(world.hosts[Int(answer.to)].location)
    guard
      let index = balancers[location].servers.firstIndex(where: {
        $0.host.rawValue == answer.from
      })
    else { return }
    let round = UInt32(truncatingIfNeeded: answer.tag)
    if balancers[location].pass(index, round: round, needed: world.settings.path.healthy) {
      world.note(
        .path,
        "\(world.name(NodeID(answer.to))) uses \(world.name(NodeID(answer.from))) again, "
          + "\(world.settings.path.healthy) probes passed")
      world.trafficMoved()
    }
  }

  /// Ends a round of health checks, failing every server that has not responded.
  mutating func finishHealthRound(
    _ balancer: NodeID, epoch: UInt32, round: UInt32, _ world: inout World
  ) {
    guard world.hosts[balancer.index].isRunning(in: epoch), world.settings.path.checks
    else { return }
    let location = Int(world.hosts[balancer.index].location)
    for index in balancers[location].servers.indices {
      let silent = balancers[location].servers[index].requestsSinceResponse
      guard
        balancers[location].fail(index, round: round, needed: world.settings.path.unhealthy)
      else { continue }
      let server = balancers[location].servers[index].host
      world.note(
        .path,
        "\(world.name(balancer)) stops using \(world.name(server)): \(world.settings.path.unhealthy) probes failed, "
          + "\(silent) requests sent since its last response")
      world.trafficMoved()
    }
  }

  /// Applies new `path` settings, which configure the load balancers and web servers.
  mutating func changePath(_ previous: Settings.Path, _ world: inout World) {
    if previous.checks, !world.settings.path.checks {
      for location in balancers.indices { balancers[location].resetHealth() }
    }
    for server in world.webServers where world.hosts[server.index].state == .up {
      startWaiting(at: server, &world)
    }
  }
}

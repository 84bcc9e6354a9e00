// Models queueing at a host, which has a fixed number of workers and a bounded queue. Each job
// occupies a worker for its service time.
extension Simulation.State {
  /// Accepts a job at a replica or a cache server. The job starts immediately, waits in the queue,
  /// or is rejected if the queue is full.
  @inline(__always)
  mutating func acceptJob(_ handle: UInt64, at host: NodeID) {
    if world.hosts[host.index].gray {
      drop(handle)
      return
    }
    let servers =
      world.hosts[host.index].kind == .cache
      ? world.settings.cache.workers : world.hosts[host.index].workerCount
    if world.hosts[host.index].workers.occupy(of: servers) {
      beginJob(handle, at: host)
    } else if isUrgent(world.messages[handle].kind) {
      world.hosts[host.index].workers.urgent.append(handle)
    } else if world.hosts[host.index].workers.waiting.count < world.settings.host.queue {
      world.hosts[host.index].workers.wait(handle, at: world.now.nanoseconds)
    } else {
      refuse(world.messages.remove(handle))
    }
  }

  /// Whether a job skips ahead of the queued requests. Copies of data do, because an overloaded
  /// database could otherwise never be scaled out. So does the log, if replicas replay it on their
  /// workers: a saturated replica would respond so late that its primary would lose its lease.
  @inline(__always)
  private mutating func isUrgent(_ kind: MessageKind) -> Bool {
    kind == .snapshotChunk || kind == .shardCopy
      || kind == .logShip && world.settings.replication.replayOnWorkers
  }

  @inline(__always)
  mutating func beginJob(_ handle: UInt64, at host: NodeID) {
    let service = serviceTime(of: world.messages[handle].kind, handle, at: host)
    world.hosts[host.index].workers.begin(service)
    if service == 0 {
      completeJob(handle, at: host)
    } else {
      world.setTimer(host, .jobDone, value: handle, after: service)
    }
  }

  @inline(__always)
  private mutating func serviceTime(of kind: MessageKind, _ handle: UInt64, at host: NodeID)
    -> Int64
  {
    var service: Int64
    switch kind {
    case .webRead, .webWrite:
      return webService(handle, at: host)
    case .cacheGet, .cachePut, .cacheSet:
      service = world.settings.cache.service.sampleInPlace(&world.hosts[host.index].stream)
    case .replicaRead, .treeRequest, .treeKeys, .logRead:
      service = world.settings.host.readService.sampleInPlace(&world.hosts[host.index].stream)
    case .raftRequest where world.messages[handle].isReadRequest:
      service = world.settings.host.readService.sampleInPlace(&world.hosts[host.index].stream)
    // Receiving log entries costs no service time here. That cost is paid later, as each entry is
    // replayed.
    case .logShip, .snapshotChunk: service = 0
    default:
      service = world.settings.host.writeService.sampleInPlace(&world.hosts[host.index].stream)
    }
    if world.settings.storage.fsync,
      kind.changesDisk || kind == .snapshotChunk || kind == .logAppend
        || kind == .raftRequest && !world.messages[handle].isReadRequest
        || kind == .logShip && !world.messages[handle].isHeartbeat
    {
      let sync = world.settings.host.syncService.sampleInPlace(&world.hosts[host.index].stream)
      service += sync
      let stall = sync &* Int64(world.hosts[host.index].slowFactor)
      if world.settings.raft.syncBlocks, stall > world.settings.raft.heartbeat.nanoseconds {
        world.hosts[host.index].stalledUntil = max(
          world.hosts[host.index].stalledUntil, world.now.nanoseconds + stall)
      }
    }
    service &*= Int64(world.hosts[host.index].slowFactor)
    return kind == .logShip ? keepingLogOrder(service, at: host) : service
  }

  /// Stretches a shipment's service time so that it ends after those before it. A replica would take
  /// one that overtook them for a gap in its log, and have everything sent again.
  private mutating func keepingLogOrder(_ service: Int64, at host: NodeID) -> Int64 {
    let now = world.now.nanoseconds
    let service = max(service, world.hosts[host.index].logStoredAt + 1 - now)
    if service > 0 { world.hosts[host.index].logStoredAt = now + service }
    return service
  }

  @inline(never)
  private mutating func webService(_ handle: UInt64, at host: NodeID) -> Int64 {
    webTier.beginWebWork(world.messages[handle], &world)
      &* Int64(world.hosts[host.index].slowFactor)
  }

  /// Handles a worker finishing its job. The job is dropped if the host has restarted since it
  /// began.
  @inline(__always)
  mutating func finishJob(_ event: Event) {
    if event.a != world.hosts[Int(event.node)].epoch || world.hosts[Int(event.node)].state != .up {
      drop(event.b)
      return
    }
    completeJob(event.b, at: NodeID(event.node))
  }

  @inline(__always)
  private mutating func completeJob(_ handle: UInt64, at host: NodeID) {
    let message = world.messages.remove(handle)
    var releases = true
    switch message.kind {
    case .cacheGet: releases = caches.serveCacheGet(message, &world)
    case .cachePut: releases = caches.serveCachePut(message, &world)
    case .cacheSet:
      caches.fillCache(world.hosts[host.index].cacheIndex, message.key, message.entry, &world)
    case .replicaRead: quorum.serveRead(message, &world)
    case .replicaWrite: quorum.serveWrite(message, &world)
    case .repairWrite:
      world.storeVersion(
        message.entry, key: message.key, at: host,
        overwritingIf: world.has(.antiEntropySendsOlder) ? .antiEntropySendsOlder : .repairOverNewer
      )
    case .hintReplay: quorum.serveHint(message, &world)
    case .transfer, .transferProbe: ring.serveTransfer(message, &world)
    case .raftRequest, .logRead, .logWrite, .logAppend, .logShip, .shardCopy, .snapshotChunk,
      .logReplay:
      groups.receive(message, &world)
    case .treeRequest: quorum.serveHashRequest(message, &world)
    case .treeKeys: quorum.serveTreeKeys(message, &world)
    case .webRead, .webWrite:
      continueWebRequest(message)
      releases = false
    default: preconditionFailure("\(message.kind) is not a job")
    }
    if releases { world.releaseWorker(at: host) }
  }

  /// Drops a job that will not be done, and releases its payload.
  mutating func drop(_ handle: UInt64) {
    let message = world.messages.remove(handle)
    groups.release(message.payload, of: message.kind)
  }

  /// Rejects a message because the host's queue is full. If the sender is waiting for a response,
  /// sends it a refusal.
  private mutating func refuse(_ message: Message) {
    switch message.kind {
    case .replicaRead, .replicaWrite:
      var refusal = message
      refusal.kind = .replicaRefused
      refusal.from = message.to
      refusal.to = message.from
      world.send(refusal)
    case .cacheGet, .cachePut, .clientRead, .clientWrite:
      world.reply(to: message, failure: .overloaded)
    case .logAppend, .logShip, .shardCopy: groups.release(message.payload, of: message.kind)
    case .raftRequest, .logRead, .logWrite:
      world.send(
        Message(
          kind: .groupReply, from: message.to, to: message.from,
          failure: FailureReason.overloaded.rawValue + 1, handle: message.handle, key: message.key))
    default: break
    }
  }

  /// Accepts a request that this host will coordinate. The request counts toward the host's
  /// concurrency limit until the replicas have responded.
  @inline(__always)
  mutating func acceptRequest(_ handle: UInt64, at host: NodeID) {
    databaseTraffic.arriving += 1
    if world.messages[handle].kind == .clientWrite {
      databaseTraffic.writes += 1
    } else {
      world.metrics.caches.countDatabaseRead(at: world.now)
    }
    if world.hosts[host.index].gray {
      world.messages.remove(handle)
      return
    }
    if world.hosts[host.index].coordinators.occupy(of: world.settings.host.coordinators) {
      startRequest(world.messages.remove(handle), at: host)
    } else if world.hosts[host.index].coordinators.waiting.count < world.settings.host.queue {
      world.hosts[host.index].coordinators.wait(handle, at: world.now.nanoseconds)
    } else {
      databaseTraffic.rejected += 1
      refuse(world.messages.remove(handle))
    }
  }

  /// Passes a request to the storage engine.
  @inline(__always)
  mutating func startRequest(_ request: Message, at host: NodeID) {
    if world.hasGroups {
      groups.engine!.coordinate(request, at: host, &groups.servers, &world)
    } else {
      quorum.coordinate(request, at: host, &world)
    }
  }

  /// Called when the coordinator's timeout expires.
  mutating func timeOutCoordination(_ handle: UInt64) {
    if world.hasGroups {
      groups.engine!.timeOut(handle, &world)
    } else {
      quorum.endCoordination(handle, timedOut: true, &world)
    }
  }
}

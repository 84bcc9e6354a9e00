import ClusterSim
import Studies

/// Tests a mechanism against the traces of the requests that it explains, and against the hosts that they
/// needed. The finding only selects those requests: no verdict uses the traits or the hosts of their causes.
struct MechanismEvidence {
  private let simulation: Simulation
  private let diagnosis: Diagnosis
  private let traces: TraceRing
  /// The period's requests that the finding counts.
  let requests: [OperationTrace]
  private var settings: Settings { simulation.settings }

  /// - Parameter traces: those of all requests of the run.
  init(
    _ finding: Diagnosis.Finding, _ diagnosis: Diagnosis, _ simulation: Simulation,
    _ traces: TraceRing
  ) {
    self.simulation = simulation
    self.diagnosis = diagnosis
    self.traces = traces
    let period = diagnosis.start.nanoseconds..<diagnosis.end.nanoseconds
    requests = traces.notableTraces(limit: .max).filter {
      finding.includes($0) && period.contains($0.invoked)
    }
  }

  /// Whether the mechanism is true, and words that every wording of it must have.
  func verdict(on mechanism: Mechanism) -> (isTrue: Bool, words: String) {
    switch mechanism {
    case .tooFewReplicas(let reads, let writes):
      return (most { lacks($0.isRead ? reads : writes, $0) }, "replicas|QUORUM")
    case .impossibleQuorum(let needed, let count):
      return (most { replicas($0).count == count && count < needed }, "has only \(count)")
    case .tooFewVotes(let votes): return (lacks(votes), "votes")
    case .noReplica(let isLocal, let locations):
      let isTrue = most { request in
        locations.contains(Int(request.location))
          && !reached(request).contains { !isLocal || host($0).location == request.location }
      }
      return (isTrue, "no working")
    case .movingKeys(let hosts):
      let isTrue = simulation.movement != nil && most { !$0.isRead && misses(hosts, $0) }
      return (isTrue, "moving keys")
    case .waitsForReplicas(let hosts):
      let isTrue = most { !$0.isRead && replicas($0).contains(where: hosts.contains) }
      return (isTrue, "writes wait")
    case .noLeader(let succession): return verdict(on: succession)
    case .leaderOutOfReach(let leaders, let locations):
      let isTrue = most(of: requests.filter { locations.contains(Int($0.location)) }) { request in
        leaders.contains { isLeader($0) && !simulation.reachable(client(request), $0) }
      }
      return (isTrue, "can't reach")
    case .tookOver(let leader, let time):
      return (isLeader(leader) && most { $0.invoked < time.nanoseconds }, "took over only")
    case .usesFormerLeader(let hosts):
      let isTrue = most { request in
        hosts.contains { replicas(request).contains($0) }
          && replicas(request).contains { isLeader($0) && !hosts.contains($0) }
      }
      return (isTrue, "still use")
    case .replaysLog(let hosts):
      let promoted = simulation.failovers.count + simulation.pastActions.count > 0
      return (promoted && most { replicas($0).contains(where: hosts.contains) }, "the log")
    case .lostCoverage:
      // Even a shard whose master works refuses.
      let isBeyondOneShard = requests.contains { request in
        replicas(request).contains {
          isLeader($0) && isWorking($0) && simulation.reachable(client(request), $0)
        }
      }
      return (isBeyondOneShard && diagnosis.outcomes.share(\.unserved) > 0.5, "all shards stop")
    case .silent(let hosts, _):
      let areGray = hosts.map(host).allSatisfy { $0.gray && $0.state == .up }
      let areReached = most { request in
        hosts.contains { simulation.reachable(client(request), $0) }
      }
      return (areGray && areReached, "heartbeats|never respond")
    case .stopped(let hosts):
      let wentThere = most { request in
        // A trace doesn't say which node a cache asked, only whether any took the request.
        let isUntakenMiss = request.cacheHit == false && request.coordinator == nil
        return destinations(request).contains(where: hosts.contains)
          || isUntakenMiss && hosts.contains { host($0).kind == .storage }
      }
      return (hosts.allSatisfy { host($0).state != .up } && wentThere, "still went to")
    case .lostForwarder(let hosts):
      // A working replica beside the silent one never responded, although the coordinator could reach it.
      let isTrue = most { write in
        !write.isRead && misses(hosts, write)
          && write.targets.contains { target in
            target.reply == .none && !misses([target.node], write)
              && hosts.contains { host($0).location == host(target.node).location }
          }
      }
      return (isTrue, "relayed through")
    case .markedDown(let hosts):
      // A coordinator doesn't even ask a replica that it takes for dead.
      let isTrue = most { request in
        hosts.contains { node in !request.targets.contains { $0.node == node } }
      }
      return (isTrue, "marked")
    case .noServer(_, let locations):
      let reasons: [FailureReason?] = [.noCoordinator, .noWebServer, nil]
      let isTrue = most {
        locations.contains(Int($0.location)) && (reasons.contains($0.failure) || $0.attempt > 0)
      }
      return (isTrue, "no server left|health checks")
    case .retransmissions:
      let isLossy = simulation.faults.contains { $0.action.degradation == .lossy }
      return (isLossy && settings.network.transport == .tcp && most(tookLong), "TCP")
    case .slowResponses(let hosts):
      let slowed = simulation.faults.filter { [.slow, .delay].contains($0.action.hostFault) }
      return (!hosts.isEmpty && !slowed.isEmpty && most(tookLong), "too long")
    case .distantMajority:
      let isFar = simulation.links(from: 0, to: 1).latency ?? 0 > 50e6
      let isDelayed = simulation.faults.contains { $0.action.hostFault == .delay }
      return ((isFar || isDelayed) && most(tookLong), "too far")
    case .openBreaker: return (most { $0.outcome == .fail && !tookLong($0) }, "paused")
    case .fullQueues: return (most(wasRejectedOrLate), "queues")
    case .hotKey(let key, _): return (most { simulation.keyName($0.key) == key }, key)
    case .retries(let rate):
      let begun = simulation.metrics.outcomes.begun(in: diagnosis.window)
      let isMany = Double(rate) * (diagnosis.end - diagnosis.start).seconds > 0.45 * Double(begun)
      return (isMany && settings.client.retries > 0 && most { $0.attempt > 0 }, "retries")
    case .waitingWorkers(let hosts):
      let areBusy = hosts.map(host).allSatisfy { $0.kind == .web && $0.busy > 0 }
      return (areBusy && most(wasRejectedOrLate), "other tiers")
    case .overloaded: return (most(wasRejectedOrLate), "can't keep up")
    case .staleCache(.unflushedWrites):
      let interval = settings.cache.flushInterval.nanoseconds
      return (settings.cache.mode == .writeBack && most { $0.staleBy < interval }, "write-back")
    case .staleCache(.blockedInvalidations):
      return (most { $0.isThroughCache && hasNewerVersionOutOfReach($0) }, "invalidations")
    case .staleCache(.noInvalidation):
      return (settings.cache.invalidate == .none && most(\.isThroughCache), "nothing invalidates")
    case .edgeCopies: return (most { $0.isStale && $0.targets.isEmpty }, "edge servers")
    case .writesBeyondPartition: return (most(hasNewerVersionOutOfReach), "other side")
    case .staleReplica(let hazard): return (isMet(hazard), "write|overlap|settles")
    case .deposedLeader:
      let terms = simulation.leaderships.filter {
        $0.servedUntil ?? .second(99_999) > diagnosis.start
      }
      return (Set(terms.map(\.group)).count < terms.count && most(\.isStale), "two nodes")
    case .catchingUp:
      let lastEnd = simulation.faults.compactMap(\.endedAt).max()?.nanoseconds ?? -1
      return (most { $0.invoked - $0.staleBy <= lastEnd }, "still lack")
    case .general(let kind):
      return (most { kind.isStale ? $0.isStale : $0.outcome != .ok || tookLong($0) }, "\\w")
    }
  }

  private func verdict(on succession: Succession) -> (isTrue: Bool, words: String) {
    let latest = Dictionary(simulation.leaderships.map { ($0.group, $0) }) { $1 }.values
    // A frozen leader keeps its role until it is replaced.
    let isVacant =
      latest.isEmpty || latest.contains { $0.until != nil || host($0.host).state != .up }
    let isAutomatic = settings.replication.failsOverByItself
    switch succession {
    case .unstable:
      let recent = simulation.leaderships.count { simulation.now - $0.from < .seconds(5) }
      return (recent >= 3, "keep replacing")
    case .electing: return (isVacant, "elected")
    case .fenced(let node):
      return (
        simulation.leaderships.contains { $0.host == node && $0.fencedAt != nil }, "stepped down"
      )
    case .starting(let node):
      let isPromoted = simulation.replicaGroups.joined().contains {
        $0.host == node && $0.role == .primary && !$0.isServing
      }
      return (isPromoted, "not ready")
    case .unreplicated: return (most { replicas($0).count == 1 }, "no replica")
    case .tooFewVotes(let votes): return (isVacant && lacks(votes), "votes")
    case .blocked(.noReplica):
      return (isVacant && most { replicas($0).contains { !isWorking($0) } }, "no replica")
    case .blocked: return (isVacant && isAutomatic, "\\w")
    case .awaitingOperator: return (isVacant && !isAutomatic, "manual")
    case .awaitingPromotion: return (isVacant && isAutomatic, "promoted yet")
    }
  }

  /// Whether the reads got what they waited for, from replicas that the hazard lets lag.
  private func isMet(_ hazard: Hazard) -> Bool {
    let storage = settings.storage
    switch hazard {
    case .disjointQuorums:
      let written = storage.writeLevel.requiredReplies(n: storage.n, count: storage.w) ?? 0
      return most { Int($0.needed) + written <= replicas($0).count }
    case .sloppyQuorum: return storage.quorum == .sloppy && !simulation.faults.isEmpty
    case .partialQuorum: return storage.partialQuorum && !simulation.faults.isEmpty
    case .multiPrimary: return storage.engine == .multiPrimary
    case .replicaReads: return settings.replication.reads == .any
    default: return hazard == .highWatermark && storage.engine == .primaryReplica
    }
  }

  // MARK: Requests

  private func most(_ isTrue: (OperationTrace) -> Bool) -> Bool { most(of: requests, isTrue) }

  private func most(of requests: [OperationTrace], _ isTrue: (OperationTrace) -> Bool) -> Bool {
    !requests.isEmpty && 2 * requests.count(where: isTrue) >= requests.count
  }

  private func tookLong(_ request: OperationTrace) -> Bool {
    request.latency ?? .seconds(1) > .milliseconds(100)
  }

  private func wasRejectedOrLate(_ request: OperationTrace) -> Bool {
    request.failure == .overloaded || tookLong(request) || request.attempt > 0
  }

  private func client(_ request: OperationTrace) -> NodeID {
    simulation.clientHosts[Int(request.location)]
  }

  /// The hosts that the request was sent to, in any attempt.
  private func destinations(_ request: OperationTrace) -> [NodeID] {
    [request.server, request.cache, request.coordinator].compactMap { $0 }
      + request.targets.map(\.node) + traces.steps(of: request).compactMap(\.to)
  }

  private func replicas(_ request: OperationTrace) -> [NodeID] {
    simulation.replicas(ofKey: simulation.keyName(request.key))
  }

  private func misses(_ hosts: [NodeID], _ request: OperationTrace) -> Bool {
    let sender = request.coordinator ?? client(request)
    return hosts.contains { !isWorking($0) || !simulation.reachable(sender, $0) }
  }

  /// The key's replicas that could respond to the request.
  private func reached(_ request: OperationTrace) -> [NodeID] {
    let unready = simulation.replicaGroups.joined().filter { !$0.isReady }.map(\.host)
    return replicas(request).filter { !misses([$0], request) && !unready.contains($0) }
  }

  private func lacks(_ quorum: Mechanism.Quorum?, _ request: OperationTrace) -> Bool {
    guard let quorum else { return false }
    if let needed = quorum.needed {
      let isAsTraced =
        settings.storage.engine != .leaderless || [0, needed].contains(Int(request.needed))
      return isAsTraced
        && (reached(request).count < needed
          || serverReaches(fewerThan: needed, of: replicas(request), request))
    }
    let locations = quorum.level.isLocal ? [Int(request.location)] : [Int](0..<8)
    return locations.contains { location in
      let own = replicas(request).filter { host($0).location == location }
      return !own.isEmpty && 2 * own.count(where: reached(request).contains) <= own.count
    }
  }

  private func lacks(_ votes: Mechanism.Votes) -> Bool {
    2 * votes.needed > votes.count
      && most { request in
        votes.voters.count { !misses([$0], request) } < votes.needed
          || serverReaches(fewerThan: votes.needed, of: votes.voters, request)
      }
  }

  /// Clients may reach members that don't reach each other. Then it counts what the member that was asked
  /// reaches, or what each does if none was.
  private func serverReaches(fewerThan needed: Int, of members: [NodeID], _ request: OperationTrace)
    -> Bool
  {
    func lacks(_ server: NodeID) -> Bool {
      members.count { isWorking($0) && simulation.reachable(server, $0) } < needed
    }
    let asked = destinations(request).filter(reached(request).contains)
    return settings.storage.engine != .leaderless
      && (asked.isEmpty ? reached(request).allSatisfy(lacks) : asked.contains(where: lacks))
  }

  private func hasNewerVersionOutOfReach(_ read: OperationTrace) -> Bool {
    simulation.storageNodes.contains { node in
      let held = simulation.versionTime(ofKey: simulation.keyName(read.key), on: node)
      // Siblings have no order.
      let isNewer = settings.storage.versions == .vector || held?.nanoseconds ?? -1 > read.version
      return held != nil && isNewer
        && !(simulation.reachable(client(read), node)
          && simulation.reachable(read.coordinator ?? node, node))
    }
  }

  // MARK: Hosts

  private func host(_ id: NodeID) -> HostView { simulation.host(id) }

  private func isWorking(_ id: NodeID) -> Bool { host(id).state == .up && !host(id).gray }

  private func isLeader(_ id: NodeID) -> Bool {
    simulation.leaderships.contains { $0.host == id && $0.until == nil }
  }
}

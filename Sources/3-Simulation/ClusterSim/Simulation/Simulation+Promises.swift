extension Simulation {
  /// What the present settings promise from now on, given the faults that are active.
  public var promises: Promises { promises(with: settings) }

  /// What other settings would promise from now on, on the same nodes and under the same faults.
  public func promises(with settings: Settings) -> Promises {
    var faults = state.injected.activeFaults.flatMap { state.incidents(of: $0.timeline.action) }
    if state.injected.promiseRecord.incidents.contains(.emptyReplicas),
      !settings.storage.antiEntropy
    {
      faults.append(.emptyReplicas)
    }
    return PromiseRecord(fromNowOn: state.terms(settings), faults: Set(faults)).promises
  }

  /// What is guaranteed of the whole run so far, after all its settings and faults.
  public var promisesOfRun: Promises {
    var record = state.injected.promiseRecord
    record.note(state.terms(settings))
    if hasRepeatedWrites, !state.recognizesEveryRetry { record.incidents.insert(.repeatedWrite) }
    if siblingMetrics.truncations > 0 { record.incidents.insert(.truncatedVector) }
    if hintsDropped > 0 { record.incidents.insert(.droppedHint) }
    record.incidents.formUnion(groups.primaryReplica?.forcedPromotions ?? [])
    return record.promises
  }
}

// These methods keep the record from which `promisesOfRun` is derived.
extension Simulation.State {
  /// A write that a queue repeats, or whose shard has moved, is applied again.
  fileprivate var recognizesEveryRetry: Bool {
    world.settings.replication.deduplicates && !world.settings.path.isEnabled
      && groups.servers.moves.number == 0
      && groups.primaryReplica?.loggedAttempts.hasForgotten == false
  }

  func terms(_ settings: Settings) -> ReplicationTerms {
    var nodes = Array(repeating: 0, count: world.locationNames.count)
    for node in world.storageNodes where world.isMember(node) {
      nodes[Int(world.hosts[node.index].location)] += 1
    }
    let sizes = groups.servers.groups.groupIDs.map { groups.servers.present($0).count }
    return ReplicationTerms(
      settings, nodes: nodes, locationNames: world.locationNames,
      groups: groups.servers.groups.groupIDs.map(groups.servers.hosts(ofGroup:)),
      of: world.configuration, placementRevision: world.placementRevision,
      largestGroup: sizes.max() ?? 0, movesKeys: world.pendingPlacement != nil)
  }

  func incidents(of action: Action) -> [PromiseRecord.Incident] {
    guard case .fault(.skew, let name, let amounts) = action, let host = world.hostID(named: name)
    else { return [] }
    return [world.hosts[host.index].kind == .storage ? .nodeSkew : .senderSkew]
      + (amounts[1].number != 0 ? [.clockDrift] : [])
  }

  /// Call this whenever the settings or the members may have changed.
  mutating func noteTerms() {
    let present = terms(world.settings)
    injected.promiseRecord.note(present)
  }

  mutating func notePromises(after action: Action) {
    noteTerms()
    let new = incidents(of: action)
    injected.promiseRecord.incidents.formUnion(new)
  }

  /// Call this when a node loses whatever it had not synced to disk.
  mutating func noteUnsyncedLoss() {
    let isPowerFailure = world.settings.storage.pageCache
    injected.promiseRecord.incidents.insert(isPowerFailure ? .powerFailure : .unsyncedCrash)
  }

  /// Call this before a dead node is removed. A leader's log doesn't need the node's disk, since the
  /// change of members goes through that log.
  mutating func noteWriteOff(of node: NodeID) {
    let engine = world.settings.storage.engine
    guard engine == .leaderless || engine == .multiPrimary,
      !othersHaveAllData(of: node, returns: false)
    else {
      return
    }
    injected.promiseRecord.incidents.insert(.wipe)
  }

  /// Call this before a host's disk is wiped.
  mutating func noteLostDisk(of host: NodeID) {
    guard world.hosts[host.index].kind == .storage else { return }
    let incident: PromiseRecord.Incident =
      othersHaveAllData(of: host, returns: true) ? .coveredWipe : .wipe
    injected.promiseRecord.incidents.insert(incident)
  }

  /// Whether everything on a node's disk is also on each of the other replicas. The node then breaks
  /// no promise by forgetting it, not even one that it gave for a write still in progress.
  ///
  /// - Parameter returns: Whether the node comes back empty. It may then pass that on to a key's
  ///   next replica, which must therefore have the data too.
  private func othersHaveAllData(of node: NodeID, returns: Bool) -> Bool {
    guard groups.servers.moves.current == nil else { return false }
    if let raft = groups.raft {
      return everyPeer(of: node) { own, other in
        let (log, othersLog) = (raft.nodes[own].disk.log, raft.nodes[other].disk.log)
        // A term without entries may hold a vote that the server would cast again.
        return raft.nodes[own].term == log.lastTerm && othersLog.lastTerm == log.lastTerm
          && othersLog.lastIndex >= log.lastIndex
      }
    }
    if let engine = groups.primaryReplica {
      return everyPeer(of: node) { own, other in
        let (log, disk) = (engine.nodes[own].disk.log, engine.nodes[other].disk)
        let isCopied =
          engine.nodes[own].disk.wasPrimary && self.world.settings.replication.keepsEmptyPrimary
        return !isCopied && !disk.isBlank && disk.log.contains(log.lastTimeline, log.last)
      }
    }
    let world = world
    var isCovered = world.hosts[node.index].hints.isEmpty
    world.hosts[node.index].store.visit { key, entry in
      guard isCovered else { return }
      let replicas = groups.servers.replicaNodes(of: key, world).filter {
        $0 != node && !world.isWrittenOff($0)
      }
      let pending = world.hasGroups || !returns ? [] : world.pendingReplicas(of: key)
      isCovered =
        !replicas.isEmpty
        && (replicas + pending).allSatisfy {
          !world.isBehind(world.hosts[$0.index].store.get(key), entry)
        }
    }
    return isCovered
  }

  /// Whether all peers of each of a node's servers satisfy `condition`. One of them must have a vote,
  /// or else the empty server would elect itself.
  private func everyPeer(of node: NodeID, _ condition: (_ own: Int, _ other: Int) -> Bool) -> Bool {
    groups.servers.on(node).allSatisfy { own in
      let group = groups.servers[own].group
      let others = groups.servers.present(group).filter { $0 != own }
      let hasVoter = others.map { groups.servers[$0] }.contains {
        let properties = world.configuration.properties(of: $0.host, inGroup: group)
        return $0.counts && ReplicationTerms.Member($0.host, properties, world.settings).votes
      }
      return hasVoter && others.allSatisfy { condition(own, $0) }
    }
  }
}

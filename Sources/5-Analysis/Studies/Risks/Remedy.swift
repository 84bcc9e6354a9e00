import ClusterSim
import Formatting

/// A change to a cluster that might lessen a failure. Only a run can tell whether it does.
public struct Remedy: Equatable, Sendable {
  public struct Change: Equatable, Sendable {
    public let path: String
    public let value: String
  }

  public var title: String
  public let changes: [Change]
  /// The drawback of the change.
  public let price: String
  /// Whether clients could then get something that they can't get now, such as a stale read or a
  /// lost write.
  public internal(set) var givesUpGuarantee = false
  /// The cluster's nodes and data centers, if the remedy changes them.
  public internal(set) var layout: Layout?
  /// The cluster's planned actions, if the remedy changes them.
  private var plan: [TimedAction]?

  public init(
    _ title: String, changes: [(path: String, value: String)], price: String,
    givesUpGuarantee: Bool = false
  ) {
    (self.title, self.price, self.givesUpGuarantee) = (title, price, givesUpGuarantee)
    self.changes = changes.map { Change(path: $0.path, value: $0.value) }
  }

  private init(_ title: String, _ changes: KeyValuePairs<String, String>, price: String) {
    self.init(title, changes: changes.map { ($0.key, $0.value) }, price: price)
  }

  private init(_ title: String, _ changes: KeyValuePairs<String, String>, risking price: String) {
    self.init(title, changes, price: price)
    givesUpGuarantee = true
  }

  /// The changes of settings as `--set` takes them.
  public var assignments: [String] { changes.map { "\($0.path)=\($0.value)" } }

  /// Returns the cluster with this remedy, or nil if no such cluster can run.
  public func applied(to cluster: ClusterConfiguration) -> ClusterConfiguration? {
    var changed = cluster
    for change in changes {
      guard (try? changed.settings.set(change.path, to: change.value)) != nil else { return nil }
    }
    if let layout {
      (changed.locations, changed.nodes) = (layout.locations, layout.nodes)
      changed.shards = layout.shards
    }
    if let plan { changed.actions = plan }
    return changed != cluster && changed.isValid && changed.keepsTargets(of: cluster)
      ? changed : nil
  }

  /// The remedy of bringing back the hosts that are down in `origin`, if there are any. Those that
  /// `cluster` starts without are simply up. The others return before the failure at `start`, because
  /// what they have missed may matter.
  public static func comeback(
    in origin: Simulation, _ cluster: ClusterConfiguration, before start: Instant
  ) -> [Remedy] {
    let down = origin.everyServer.map(origin.host).filter { [.killed, .frozen].contains($0.state) }
      .map(\.name)
    guard !down.isEmpty else { return [] }
    let initial = cluster.actions.filter { $0.at == .zero }.map(\.action)
    let neverUp = down.filter { initial.contains(.kill(host: $0)) }
    let stops = neverUp.map { TimedAction(at: .zero, action: .kill(host: $0)) }
    let last = cluster.actions.last?.at ?? .zero
    let returns = down.filter { !neverUp.contains($0) }.map {
      TimedAction(at: last + (start - last) / 2, action: .recover(host: $0))
    }
    var remedy = Remedy("Bring back \(down.listed(first: 6))", changes: [], price: "")
    remedy.plan = cluster.actions.filter { !stops.contains($0) } + returns
    return [remedy]
  }

  /// The remedies that address the worst harm of a measured failure. Those that give up no guarantee
  /// come first.
  ///
  /// - Parameters:
  ///   - voter: What the product calls a host that only votes on failovers.
  ///   - terms: How its operator changes a member's property, by keys such as `members.votes=true`.
  public static func candidates(
    for risk: Risk, _ cluster: ClusterConfiguration, voter: String = "voter",
    terms: [String: String] = [:]
  ) -> [Remedy] {
    guard let cost = risk.cost else { return [] }
    let settings = cluster.settings
    // Those that cost no machine come first.
    let members =
      memberChanges(against: risk.actions, cluster, terms: terms)
      + redundancy(against: risk.actions, cluster, voter: voter)
    var all: [Remedy?] =
      cost.isLasting
      ? againstOutages(cost, settings) + members
      : cost.lossCauses.flatMap { against($0, settings) }
    if !settings.replication.rejoinsDiverged, cluster.actions.contains(where: \.action.endsFault) {
      all.insert(
        Remedy(
          "A former primary rejoins", ["replication.rejoin_diverged": "true"],
          price: "its unreplicated writes are erased"), at: 0)
    }
    if cost.recoveryTime != .zero || cost.endShare > 0 {
      all += [againstOverload(cost, cluster)] + againstPauses(settings)
      // Any replica can acknowledge a semi-synchronous write, so one more spares it the wait for a dead one.
      if settings.storage.engine == .primaryReplica, settings.replication.mode == .semiSync {
        all += members
      }
    }
    if !cost.isLasting, cost.loss.stale > 0,
      cost.diagnosis.staleReads.contains(where: { $0.kind == .replica })
    {
      all += againstStaleReads(settings)
    }
    let remedies = all.compactMap { $0 }.uniqued(by: \.title)
    return remedies.filter { !$0.givesUpGuarantee } + remedies.filter(\.givesUpGuarantee)
  }

  private func only(if applies: Bool) -> Remedy? { applies ? self : nil }

  static func remoteFailover(_ settings: Settings) -> Remedy {
    // A local quorum promises fresh reads only to clients that stay in their data center.
    let storage = settings.storage
    let isLocallyFresh = storage.readLevel == .localQuorum && storage.writeLevel == .localQuorum
    return Remedy(
      "Clients fail over to another data center", changes: [("client.remote_failover", "true")],
      price: isLocallyFresh ? "stale reads" : "slower requests during a failure",
      givesUpGuarantee: isLocallyFresh)
  }

  private static func againstOutages(_ cost: Risk.Cost, _ settings: Settings) -> [Remedy?] {
    let (storage, replication) = (settings.storage, settings.replication)
    let hasPrimary = storage.engine == .primaryReplica
    let cause = cost.diagnosis.failures.first?.kind
    let writesWait = cost.worstHarm?.end.map {
      $0.kind == .waited && $0.harms[0].requests == .write
    }
    let waitsForReplicas = cause == .syncReplica || cause == .tooFewInSync || writesWait == true
    let fewestReplicas = replication.mode == .async ? 0 : 1
    let quorums: KeyValuePairs = ["storage.read_level": "quorum", "storage.write_level": "quorum"]
    return [
      remoteFailover(settings).only(if: !settings.client.remoteFailover),
      Remedy(
        "Automatic failover", ["replication.failover": "hot"], price: "false failovers"
      ).only(if: hasPrimary && replication.failover == .manual && replication.decider != .nobody),
      Remedy("Quorum reads and writes", quorums, price: "every request needs a majority")
        .only(if: storage.engine == .leaderless && cause == .noQuorum),
      Remedy(
        "Accept writes with one replica fewer",
        ["replication.min_replicas": "\(replication.minReplicas - 1)"],
        risking: "less durable writes"
      ).only(if: waitsForReplicas && replication.minReplicas > fewestReplicas),
      Remedy(
        "Accept writes with one in-sync replica fewer",
        ["replication.min_in_sync": "\(replication.minInSync - 1)"], risking: "less durable writes"
      ).only(if: hasPrimary && replication.minInSync > 1),
      Remedy(
        "Writes wait for any one replica",
        ["replication.mode": "semi-sync", "replication.semi_sync_fallback": "false"],
        risking: "less durable writes"
      ).only(
        if: waitsForReplicas && replication.mode == .sync && !replication.tracksInSyncSet
          && storage.n > 2),
      Remedy(
        "Stop waiting for replicas", ["replication.mode": "async"],
        risking: "a failover can lose writes"
      ).only(if: waitsForReplicas && replication.mode != .async),
      Remedy(
        "Promote a replica that is not in sync", ["replication.unclean_election": "true"],
        risking: "lost writes"
      ).only(
        if: cause == .noLeader && replication.decider == .controllers
          && !replication.uncleanElection),
      Remedy(
        "The other shards keep serving", ["replication.full_coverage": "false"],
        risking: "partial results"
      ).only(if: hasPrimary && replication.fullCoverage),
      Remedy(
        "Clients retry on another node early",
        [
          "client.retries": "\(max(2, settings.client.retries))", "client.idempotent": "true",
          "client.attempt_timeout": "\(max(.milliseconds(1), settings.client.timeout / 4))",
        ], risking: "writes may be applied twice"),
      Remedy(
        "Reads and writes wait for one replica",
        ["storage.read_level": "one", "storage.write_level": "one"], risking: "reads can be stale"
      ).only(if: storage.engine == .leaderless),
    ]
  }

  /// The remedies for one way of losing writes. Any other would at best hide the loss.
  private static func against(_ cause: LostWrite.Cause, _ settings: Settings) -> [Remedy?] {
    let (storage, replication) = (settings.storage, settings.replication)
    // Redis has no synchronous replication.
    let canWait =
      storage.engine == .primaryReplica && ![.sentinels, .masters].contains(replication.decider)
    let waitForReplicas = Remedy(
      "Writes wait for replicas",
      ["replication.mode": replication.decider == .members ? "majority" : "sync"],
      price: "slower writes"
    ).only(if: canWait && [.async, .semiSync].contains(replication.mode))
    let waitForMajority = Remedy(
      "Writes wait for a strict majority",
      ["storage.write_level": "quorum", "storage.quorum": "strict"],
      price: "writes fail without a majority"
    ).only(if: storage.engine == .leaderless)
    let keepSiblings = Remedy(
      "Keep concurrent writes as siblings", ["storage.versions": "vector"],
      price: "clients must merge them"
    ).only(if: storage.lastWriteWins && !storage.clientTimestamps)
    switch cause {
    case .failover, .splitBrain: return [waitForReplicas]
    case .wiped, .message, .hints: return [waitForReplicas, waitForMajority]
    case .unsynced:
      return [Remedy("Sync each write to disk", ["storage.fsync": "true"], price: "slower writes")]
    case .conflict: return [keepSiblings, waitForMajority]
    case .clocks: return [keepSiblings]
    case .cache:
      return [
        Remedy(
          "The cache writes through to the database", ["cache.mode": "write-through"],
          price: "slower writes")
      ]
    case .queue:
      return [
        Remedy("Writes bypass the queue", ["path.queue.writes": "false"], price: "slower writes")
      ]
    case .repeated:
      return [
        Remedy(
          "Don't retry a write that may have been applied", ["client.idempotent": "false"],
          price: "more writes fail")
      ]
    }
  }

  private static func againstOverload(_ cost: Risk.Cost, _ cluster: ClusterConfiguration) -> Remedy?
  {
    guard let finding = cost.diagnosis.failures.first, finding.kind == .overloaded,
      let host = finding.hosts.first, host.index < cluster.nodes.count
    else { return nil }
    let workers = cluster.settings.host.workers
    return Remedy(
      "\(2 * workers) workers on each node instead of \(workers)",
      ["host.workers": "\(2 * workers)"],
      price: "larger machines")
  }

  private static func againstPauses(_ settings: Settings) -> [Remedy?] {
    let (replication, raft) = (settings.replication, settings.raft)
    func third(_ time: SimDuration) -> String {
      SimDuration.milliseconds(max(1, Int64(time.milliseconds / 3))).description
    }
    // Half seconds are what the products' own settings can express.
    let halves = Int64(replication.inSyncTimeout.milliseconds / 1500)
    let sooner =
      halves > 0 ? "\(SimDuration.milliseconds(500 * halves))" : third(replication.inSyncTimeout)
    let (title, price) = ("A third of the failover timeout", "false failovers")
    return [
      Remedy(
        title,
        replication.fencing
          ? [
            "replication.lease": third(replication.lease),
            "replication.step_down": third(replication.stepDown),
          ] : ["replication.lease": third(replication.lease)], price: price
      ).only(if: settings.storage.engine == .primaryReplica && replication.decider.hasVoters),
      Remedy(
        title,
        [
          "raft.heartbeat": third(raft.heartbeat), "raft.election_min": third(raft.electionMin),
          "raft.election_max": third(raft.electionMax),
        ], price: price
      ).only(if: settings.storage.engine == .raft),
      Remedy(
        "Stop waiting for a silent replica sooner",
        ["replication.in_sync_timeout": sooner],
        risking: "less durable writes"
      ).only(if: settings.storage.engine == .primaryReplica && replication.tracksInSyncSet),
    ]
  }

  private static func againstStaleReads(_ settings: Settings) -> [Remedy?] {
    [
      Remedy("Read from the primary", ["replication.reads": "primary"], price: "more load on it")
        .only(if: settings.storage.engine == .primaryReplica && settings.replication.reads == .any),
      Remedy(
        "Quorum reads and writes",
        ["storage.read_level": "quorum", "storage.write_level": "quorum"],
        price: "slower requests"
      ).only(if: settings.storage.engine == .leaderless),
    ]
  }
}

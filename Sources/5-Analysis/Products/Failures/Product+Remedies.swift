import ClusterSim
import Studies

extension Product {
  /// The product's own ways to lessen a measured failure, under the names of its own settings. A
  /// remedy for which it has no setting is left out.
  func remedies(for risk: Risk, _ cluster: ClusterConfiguration) -> [Remedy] {
    let settings = cluster.settings
    let candidates = Remedy.candidates(
      for: risk, cluster, voter: voters?.name ?? "voter", terms: terms)
    let general = candidates.flatMap { remedy -> [Remedy] in
      guard remedy.layout == nil, let path = remedy.changes.first?.path else { return [remedy] }
      if remedy.changes.contains(where: { $0.path == timeout?.path }) {
        return shorterTimer(cluster).map { [$0] } ?? []
      }
      if path == "replication.mode" { return writeLevels(instead: remedy, settings) }
      let own = remedy.changes.compactMap { term(for: $0.path, $0.value) }
      guard !own.isEmpty else {
        let isGeneral = ["replication.reads", "replication.voters"].contains(path)
        return path.hasPrefix("replication.") && !isGeneral ? [] : [remedy]
      }
      var named = remedy
      named.title += " (\(own.joined(separator: ", ")))"
      // A Patroni that is no longer paused also steps down again without its lease.
      if path == "replication.failover", decider == .leaseStore, !settings.replication.fencing {
        let changes = remedy.changes.map { ($0.path, $0.value) } + [("replication.fencing", "true")]
        return [Remedy(named.title, changes: changes, price: remedy.price)]
      }
      return [named]
    }
    let losesWrites = risk.cost.map { !$0.isLasting && $0.loss.writes > 0 } == true
    return (losesWrites && risk.action.isPartition ? refusalWithoutReplicas(settings) : [])
      + general.filter { remedy in
        !obeysTimerRule(cluster) || remedy.applied(to: cluster).map(obeysTimerRule) != false
      }
  }

  /// A fix that adds a data center can break the rule too, by making the round trips longer.
  private func obeysTimerRule(_ cluster: ClusterConfiguration) -> Bool {
    guard let timeout, let present = ClusterTimer(cluster.settings)?.value else { return true }
    return present >= timeout.least(in: cluster)
  }

  private func shorterTimer(_ cluster: ClusterConfiguration) -> Remedy? {
    guard let timer = timeout, let present = ClusterTimer(cluster.settings)?.value,
      let (shorter, words) = timer.shortened(from: present, of: self, in: cluster)
    else { return nil }
    let changes = timer.settings(of: self, for: shorter)
    let stall = timer.shortestStall(at: shorter, of: self, in: cluster)
    return Remedy(
      "Lower \(words)", changes: changes.map { ($0.path, $0.value) },
      price: "a stall of \(stall) can cause a failover")
  }

  /// The write levels that wait for replicas if the remedy does, or the first that doesn't.
  private func writeLevels(instead remedy: Remedy, _ settings: Settings) -> [Remedy] {
    let stopsWaiting = remedy.changes[0].value == Settings.ReplicationMode.async.rawValue
    // A minimum number of replicas belongs to the level that is being replaced.
    let reset = settings.replication.minReplicas > 0 ? [("replication.min_replicas", "0")] : []
    return writes.filter { $0.isAsynchronous == stopsWaiting }.prefix(stopsWaiting ? 1 : 2).map {
      let what = stopsWaiting ? remedy.title : "Writes wait for \($0.meaning(settings.storage.n))"
      return Remedy(
        "\(what) (\(term(ofWrite: $0)))",
        changes: $0.settings + (stopsWaiting ? reset : []), price: remedy.price,
        givesUpGuarantee: remedy.givesUpGuarantee)
    }
  }

  /// Where no write waits, a primary can at least stop accepting them once it has no replicas.
  private func refusalWithoutReplicas(_ settings: Settings) -> [Remedy] {
    let path = "replication.min_replicas"
    guard let term = terms[path], writes.allSatisfy(\.isAsynchronous),
      settings.replication.minReplicas == 0
    else { return [] }
    let lag = UserCluster.maxReplicaSilence
    return [
      Remedy(
        "Reject writes without a replica (\(term) 1)",
        changes: [(path, "1"), (lag.path, lag.value)], price: "no writes without a replica")
    ]
  }
}

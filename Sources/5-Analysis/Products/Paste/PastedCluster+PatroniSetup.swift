import Formatting
import ScenarioFiles

// Infers what a list of Patroni's members only hints at: the mode of replication, and the lease store.
extension PastedCluster {
  /// Sets the write level for `count` synchronous standbys, or for `quorum` standbys of a quorum commit.
  ///
  /// - Parameter hasCandidate: whether a standby streams that synchronous mode would have chosen.
  mutating func setPatroniWrite(synchronous count: Int, quorum: Int, hasCandidate: Bool) {
    dropInitialSettings(isSynchronous: count > 0)
    let mode = configured("synchronous_mode", as: \.isSynchronousMode)
    let strict = configured("synchronous_mode_strict", as: \.isOn)
    if count > 0 || mode != nil {
      setWrite(count == 0 && mode == false ? "async" : strict == true ? "strict" : "sync")
    }
    let wanted = max(count, configured("synchronous_node_count") { $0.count(in: 1...999) } ?? 0)
    if wanted > 1, write?.isAsynchronous == false {
      settings.append(UserCluster.synchronousNodeCount(wanted))
    }
    if quorum > 1 {
      assume(
        "quorum commit is simulated with a fixed choice of synchronous standbys",
        Doubt(
          assuming: "a fixed synchronous standby",
          otherwise:
            "quorum commit waits for any standby, and promotes nobody if a lost one may have the only other copy",
          verbs: ["kill|wipe|freeze|outage|partition"]), while: ("replication.mode", "sync"),
        isGeneric: true)
    }
    if write?.id == "sync", strict == nil {
      assume(
        "synchronous_mode_strict is assumed to be off", while: ("replication.min_in_sync", "1"))
    }
    if count == 0 { doubtThatNoStandbyQualifies(hasCandidate: hasCandidate) }
  }

  /// Synchronous mode without a standby that qualifies looks like asynchronous mode, but never fails over.
  private mutating func doubtThatNoStandbyQualifies(hasCandidate: Bool) {
    let standbys =
      layout.shards.first?.dropFirst().map { layout.nodes[$0] } ?? Array(layout.nodes.dropFirst())
    let barred = standbys.filter(\.properties.acknowledges).map { "\($0.name).acknowledges=false" }
    if write == nil {
      let doubt = Doubt(
        assuming: "synchronous_mode off", otherwise: "if it is on and no standby qualifies",
        changes: ["replication.mode=sync", "replication.max_in_sync=2"] + barred)
      assume(
        "no standby is synchronous, so synchronous_mode is assumed to be off",
        hasCandidate || standbys.isEmpty ? nil : doubt, while: ("replication.mode", "async"))
    }
    guard !barred.isEmpty else { return }
    assume(
      "no standby is synchronous in the pasted output, but one is assumed to become so",
      Doubt(assuming: "a synchronous standby", otherwise: "without one", changes: barred),
      while: ("replication.mode", "sync"))
  }

  /// `bootstrap.dcs` says how the cluster began, and so gives way to whatever the members show.
  private mutating func dropInitialSettings(isSynchronous: Bool) {
    var shown = ["synchronous_node_count", "pause"]
    if let mode = mentions.last(where: { $0.isInitial && $0.name == "synchronous_mode" }),
      mode.value.isSynchronousMode != isSynchronous
    {
      shown += ["synchronous_mode", "synchronous_mode_strict"]
      notes.append(
        "line \(mode.lineNumber) of the paste sets synchronous_mode only for a new cluster, so the "
          + "members' roles count instead")
    }
    mentions.removeAll { $0.isInitial && shown.contains($0.name) }
  }

  /// Takes the voters from the output of the etcd or Consul that was pasted beside Patroni's.
  mutating func useAsLeaseStore(_ store: PastedCluster) {
    let members = zip(store.layout.nodes, store.machines).filter { $0.0.properties.votes }.map {
      member, names in (node: member, host: machines.firstIndex { !$0.isDisjoint(with: names) })
    }
    let hosts = members.compactMap(\.host)
    let count = counted(members.count, "member")
    let start =
      "the pasted \(Product.find(store.product)!.name) is assumed to be Patroni's, with \(count)"
    understoodLines.formUnion(store.understoodLines)
    overlap += store.overlap
    // A simulated voter has a host of its own, or else every node has one that dies with it. A real one
    // keeps running beside a database that has stopped.
    if hosts.count == members.count, hosts.sorted() == Array(layout.nodes.indices),
      members.allSatisfy({ $0.node.isDown == layout.nodes[$0.host!].isDown })
    {
      voterCount = 0
      assume("\(start) on the database hosts")
    } else {
      voterCount = members.count
      layout.arbiters = members.enumerated().map { .init(position: $0, isDown: $1.node.isDown) }
      let shared = UserCluster.list(hosts.uniqued.map { layout.nodes[$0].name })
      let reason =
        hosts.count == members.count && Set(hosts).count == layout.nodes.count
        ? "they are not down whenever the database is" : "not every host has one of each"
      assume(
        hosts.isEmpty
          ? "\(start) on dedicated hosts"
          : "\(start); those that share the hosts of \(shared) are simulated apart, because \(reason)",
        isGeneric: !hosts.isEmpty)
    }
    assumptions += store.assumptions.filter { $0.doubt?.concernsEverything == true }.map {
      Assumption("In Patroni's lease store: \($0.note)", doubt: $0.doubt)
    }
  }
}

extension SettingMention.Value {
  fileprivate var isSynchronousMode: Bool? { self == .word("quorum") ? true : isOn }
}

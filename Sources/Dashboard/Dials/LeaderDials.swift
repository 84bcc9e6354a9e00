import ClusterSim
import Formatting

/// The dials of the engines in which one server leads each shard.
enum LeaderDials {
  /// What a write waits for, and where reads go.
  static func primary(_ simulation: Simulation) -> Dial {
    let known = [simulation.configuration.settings, simulation.settings].map(\.replication)
    let offered = modes(with: known[1].decider) + known.map(\.mode)
    let modes = [Settings.ReplicationMode.async, .semiSync, .majority, .sync].filter(
      offered.contains)
    // Kafka's consumers can't read what the replicas have not yet agreed on.
    let targets = Settings.ReplicationReads.allCases.filter { target in
      target == .primary || known[1].decider != .controllers
        || known.contains { $0.reads == target }
    }
    let titles = targets.map { $0 == .primary ? "read the primary" : "read any replica" }
    let values = modes.flatMap { mode in
      zip(targets, titles).map { target, title in
        Dial.Value(
          "\(mode.rawValue), \(title)",
          setting: [("replication.mode", mode.rawValue), ("replication.reads", target.rawValue)])
      }
    }
    // The cell shows a share of stale reads in place of the promise that allows them.
    let freshness = Dial.Row("reads") { run in
      let (promise, stale) = (
        Dial.Row.freshness.figure(run), Dial.Row.databaseStaleReads.figure(run)
      )
      return promise.captioned { promise.role != nil && stale.value ?? 0 > 0 ? stale.caption : $0 }
    }
    let stale = Dial.Row(Dial.Row.databaseStaleReads.name) {
      Dial.Row.databaseStaleReads.figure($0).captioned { _ in nil }
    }
    let reads = Dial.Row(Dial.Row.meanRead.name, at: .columnTitle) {
      Dial.Row.meanRead.figure($0).captioned { $0 }
    }
    let steady = Experiment(rows: [
      .databaseFailures, freshness, stale, reads, .meanWrite, .readP99, .writeP99,
    ])
    var dial = Dial(
      title: "What a request waits for",
      about: "A write that waits for replicas is slower, and safer in a failover.", values: values,
      experiments: [steady, failover],
      grid: Dial.Grid(rows: modes.map(\.rawValue), columns: titles),
      scope: "database only, mean latency")
    if simulation.settings.storage.n == 1 { dial.noEffect = "This primary has no replica." }
    return dial
  }

  /// The modes that exist in the products whose failovers are decided in this way.
  private static func modes(with decider: Settings.FailoverDecider) -> [Settings.ReplicationMode] {
    switch decider {
    case .leaseStore, .controllers: [.async, .sync]
    case .members: [.async, .majority]
    case .sentinels, .masters: [.async, .semiSync]
    case .nobody: [.async, .semiSync, .sync]
    case .replicas: [.async, .semiSync, .majority]
    }
  }

  /// Kills a primary. If nothing replaces it by itself, an operator promotes its best replica. If
  /// every primary is down already, the operator replaces the last one.
  private static var failover: Experiment {
    func successors(_ run: Experiment.Run) -> [Leadership] {
      run.end.leaderships.filter { $0.from > run.start.now }
    }
    let loss = Dial.Row("a failover loses") { run in
      guard !successors(run).isEmpty else {
        return Figure("- (no failover)", caption: "no replica takes over")
      }
      let figure = Figure.lost(run.lostWrites).captioned { "a failover loses " + $0 }
      let hazards = run.start.promises.database.durability.hazards
      guard run.lostWrites == 0,
        [.failover, .uncleanElection, .forcedPromotion].contains(where: hazards.contains)
      else { return figure }
      return Figure(
        "nothing this time", value: 0, role: .stale, caption: "a failover can lose writes")
    }
    return Experiment(
      for: { $0.reactionTime + .seconds(5) },
      faults: { cluster in
        guard let primary = cluster.victim ?? cluster.leaderships.last else { return [] }
        let host = cluster.host(primary.host)
        let kill: [Experiment.Fault] = host.state == .up ? [(.zero, .kill(host: host.name))] : []
        let replicas = (cluster.replicaGroups.dropFirst(primary.group - 1).first ?? []).filter {
          $0.isRunning && $0.host != primary.host
        }
        guard !cluster.settings.replication.failsOverByItself,
          let best = replicas.max(by: { $0.last < $1.last })
        else { return kill }
        return kill + [(.seconds(1), .promote(node: cluster.host(best.host).name, group: nil))]
      },
      until: { run in successors(run).last.map { run.end.now - $0.from >= .seconds(2) } ?? false },
      rows: [loss])
  }

  /// How a leader makes sure that it still leads before it answers a read.
  static var raft: Dial {
    let values = Settings.RaftReads.allCases.map { reads in
      let about =
        switch reads {
        case .log: "each read is committed to the log, like a write"
        case .index: "the leader first hears from a majority (ReadIndex)"
        case .lease: "the leader trusts its clock until its lease ends"
        case .local: "the leader answers without any check"
        }
      return Dial.Value(reads.rawValue, setting: [("raft.reads", reads.rawValue)], about: about)
    }
    let messages = Dial.Row("messages/s") {
      .rate($0.end.messageCounts.sent - $0.start.messageCounts.sent, seconds: $0.seconds)
    }
    func onLeader(_ action: @escaping (String) -> Action) -> (Simulation) -> [Experiment.Fault] {
      { cluster in
        // Without a leader, any node may be the next one.
        let host = cluster.victim?.host ?? cluster.storageViews.first { $0.state == .up }?.id
        return host.map { [(.zero, action(cluster.host($0).name))] } ?? []
      }
    }
    let partition = Experiment(
      for: { $0.raft.electionMax * 2 + .seconds(3) },
      faults: onLeader { .partition(.peers(node: $0)) },
      rows: [
        Dial.Row("partitioned leader") { run in
          // A few seconds without a stale read don't prove that there can't be one.
          let count = run.clients.staleFromQuorum
          guard count > 0 else { return Dial.Row.freshness.figure(run) }
          return Figure("\(NumberFormat.count(count)) stale", role: .stale)
        }
      ])
    let drift = Experiment(
      for: { _ in .milliseconds(1) },
      faults: onLeader { .skew(host: $0, offset: .zero, drift: -0.1) },
      rows: [Dial.Row("with clock drift", Dial.Row.freshness.figure)])
    return Dial(
      title: "Reads",
      about: "A leader that skips the check answers sooner, but may have been deposed.",
      values: values,
      experiments: [
        Experiment(rows: [.meanRead, .readP99, messages, .databaseFailures]), partition, drift,
      ], scope: "database only")
  }
}

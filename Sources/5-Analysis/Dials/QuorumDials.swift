import ClusterSim
import Formatting
import Studies

/// The dials of the quorum panel, which depend on the storage engine.
public enum QuorumDials {
  public static func all(_ simulation: Simulation) -> [Dial] {
    switch simulation.settings.storage.engine {
    case .primaryReplica: [PrimaryDial.make(simulation)]
    case .raft: [RaftDial.make(simulation)]
    case .multiPrimary: [versions(simulation)]
    default:
      [sizes(simulation), replicationFactor(simulation), versions(simulation)].compactMap { $0 }
    }
  }

  /// One position on the axis of reads or of writes.
  private struct Size {
    let title: String
    let changes: [(path: String, value: String)]
  }

  private static func sizes(_ simulation: Simulation) -> Dial {
    let (reads, writes) = (axis(.r, simulation), axis(.w, simulation))
    let values = writes.flatMap { write in
      reads.map { Dial.Value("\($0.title) \(write.title)", setting: $0.changes + write.changes) }
    }
    let failed = Dial.Row.databaseFailures
    let rows = [
      failed, .freshness, tolerance, .databaseStaleReads,
      .latency(of: .read, at: .columnTitle), .latency(of: .write, at: .rowTitle), .readP99,
      .writeP99,
    ]
    let trade = Trade(
      subject: "Larger quorums",
      gains: [
        .init(.freshness, "keep reads fresh"), .init(.databaseStaleReads, "are less often stale"),
      ],
      costs: [
        .init(failed, "serve fewer requests"), .init(.meanWrite, "are slower"),
        .init(.meanRead, "are slower"),
        .init(tolerance, "tolerate fewer failures"),
      ])
    return Dial(
      title: "R and W", trade: trade, values: values, experiments: [Experiment(rows: rows)],
      grid: Dial.Grid(rows: writes.map(\.title), columns: reads.map(\.title)),
      scope: Dial.databaseScope
    ).pointless(
      if: simulation.promises.n == 1 && simulation.promises.isQuorumPossible,
      "With one replica, every quorum is that replica.")
  }

  /// The usual three sizes for R or W, and the cluster's own.
  private static func axis(_ field: QuorumField, _ simulation: Simulation) -> [Size] {
    let known = [simulation.configuration.settings.storage, simulation.settings.storage]
    let level: KeyPath<Settings.Storage, Settings.Level> = field == .r ? \.readLevel : \.writeLevel
    let levelPath = field == .r ? "storage.read_level" : "storage.write_level"
    let name = field == .r ? "R" : "W"
    guard known[1][keyPath: level] != .count else {
      let n = min(known[1].n, simulation.storageNodes.count)
      let counts = Set([1, n / 2 + 1, n, field.value(in: known[1])])
      return counts.sorted().map { Size(title: "\(name)=\($0)", changes: [(field.path, "\($0)")]) }
    }
    let isLocal = known.contains { $0.readLevel.isLocationAware || $0.writeLevel.isLocationAware }
    let usual: [Settings.Level] =
      !isLocal
      ? [.one, .quorum, .all]
      : [.localOne, .localQuorum, simulation.locationNames.count > 1 ? .quorum : .all]
    let order: [Settings.Level] = [
      .localOne, .one, .two, .localQuorum, .three, .quorum, .eachQuorum, .all,
    ]
    return order.filter { usual.contains($0) || $0 == known[1][keyPath: level] }.map {
      Size(title: "\(name)=\($0.rawValue.uppercased())", changes: [(levelPath, $0.rawValue)])
    }
  }

  /// Nil if there is no other N to try.
  private static func replicationFactor(_ simulation: Simulation) -> Dial? {
    let storage = simulation.settings.storage
    let least = max(
      storage.readLevel == .count ? storage.r : 1, storage.writeLevel == .count ? storage.w : 1)
    let replicas = ReplicaCounts(simulation)
    let steps = [1, 2, 3, 4, 5, 7].map { $0 * replicas.step }.filter {
      $0 >= least && $0 <= min(16, simulation.storageNodes.count)
    }
    let counts = Dial.ladder(Array(steps.prefix(5)), including: [storage.n], size: Double.init)
    guard counts.count > 1 else { return nil }
    let present = SettingCatalog.find("storage.n")!.text(in: simulation.settings)
    let work = Dial.Row("replica ops/s", .count) { run in
      func served(_ cluster: Simulation) -> Int {
        cluster.storageViews.reduce(0) { $0 + $1.reads + $1.writes }
      }
      return .rate(served(run.end) - served(run.start), seconds: run.seconds)
    }
    let trade = Trade(
      subject: "More replicas",
      gains: [.init(tolerance, "tolerate more failures"), .init(.failed, "serve more requests")],
      costs: [.init(work, "multiply the work"), .init(.freshness, "outgrow the quorums")])
    return Dial(
      title: "N", trade: trade,
      values: counts.map {
        Dial.Value(
          "N=\($0)", setting: [("storage.n", $0 == storage.n ? present : replicas.value(for: $0))])
      },
      experiments: [
        Experiment(rows: [tolerance, .freshness, .meanRead, .meanWrite, work, .failed])
      ],
      scope: Dial.databaseScope)
  }

  private static func versions(_ simulation: Simulation) -> Dial {
    func siblings(_ name: String) -> Dial.Row {
      Dial.Row(name, .share) { run in
        let reads = run.clients.readLatency.count
        let found =
          run.end.siblingMetrics.readsWithSiblings - run.start.siblingMetrics.readsWithSiblings
        return .percent(reads == 0 ? nil : Double(found) / Double(reads))
      }
    }
    func loss(_ name: String) -> Dial.Row {
      Dial.Row(name, .incidents(noun: "writes")) {
        .lost(
          $0.lostWrites, $0.start.promises.database.durability, despite: [.crash, .powerFailure])
      }
    }
    let overwrites = Dial.Row("the next 10s overwrite", .incidents(noun: "writes")) {
      .lost(
        $0.end.outcome(since: $0.start).concurrentWrites, $0.start.promises.database.durability,
        despite: [.crash, .powerFailure])
    }
    @Sendable func partitions(_ cluster: Simulation) -> [Int] {
      cluster.failures.filter(\.action.isPartition).map(\.number)
    }
    let isPartitioned = !partitions(simulation).isEmpty
    let steady = Experiment(
      for: { _ in .seconds(10) }, draws: .times(3, eachOver: .seconds(10)),
      rows: [overwrites, siblings("reads with siblings")])
    let healing = Experiment(
      for: { _ in .seconds(30) },
      draws: isPartitioned ? .times(3) : .times(3, eachOver: .seconds(5)),
      faults: { cluster, _ in
        (isPartitioned ? [] : [(.zero, .partition(.halves))])
          + (isPartitioned ? partitions(cluster) : [cluster.nextFaultNumber]).map {
            (.seconds(5), .heal(fault: $0))
          }
      },
      // A conflict loses its write only when the replicas converge.
      until: { $0.seconds >= 10 && !$0.end.hasUnsettledConflicts },
      rows: [
        loss(isPartitioned ? "a heal in 5s loses" : "a 5s split in halves loses"),
        siblings("siblings around the heal"),
      ])
    let values = Settings.Versions.allCases.map { versions in
      Dial.Value(
        versions == .vector ? "version vectors" : versions.rawValue,
        setting: [("storage.versions", versions.rawValue)])
    }
    let trade = Trade(
      subject: "Version vectors",
      gains: [steady, healing].map { .init($0.rows[0], "keep both writes") },
      costs: [steady, healing].map { .init($0.rows[1], "leave them to a client to merge") })
    return Dial(title: "Versions", trade: trade, values: values, experiments: [steady, healing])
      .pointless(
        if: simulation.settings.workload.readShare == 1,
        "This workload has no writes, so none conflict."
      )
      .pointless(if: simulation.promises.n == 1, "With one replica, writes are never concurrent.")
  }

  /// How many of a key's replicas may be down, whichever they are, while reads and writes succeed.
  public static var tolerance: Dial.Row {
    Dial.Row("failures tolerated", .outcome, better: .higher, at: .detail) { run in
      let promises = run.end.promises
      guard let count = promises.rules.tolerance else {
        return promises.isQuorumPossible
          ? .unknown : Figure("no quorum", rank: -1, role: .failed, caption: "too few replicas")
      }
      guard run.end.hasAllReplicas else { return .unknown }
      if count == promises.n {
        return Figure("stand-ins", rank: Double(count), caption: "other nodes stand in")
      }
      return Figure(
        count == 0 ? "none" : "\(count)", value: Double(count), role: count == 0 ? .stale : nil,
        caption: "tolerates " + (count == 0 ? "no failure" : counted(count, "failure")))
    }
  }
}

extension Simulation {
  /// Whether the ring has a node for each of the replicas that `promises` counts. One that joins or leaves
  /// is counted there, although it may hold nothing.
  public var hasAllReplicas: Bool {
    settings.storage.engine != .leaderless
      || storageViews.count { $0.ringRole == .member } >= promises.n
  }
}

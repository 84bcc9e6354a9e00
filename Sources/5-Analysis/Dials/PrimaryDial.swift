import ClusterSim
import Formatting
import Products
import Studies

/// The dial of a primary and its replicas: what a write waits for, and where reads go.
struct PrimaryDial {
  private let simulation: Simulation
  /// The settings at the start and now. The dial has the values of both.
  private let known: [Settings]
  private let product: Product?

  /// A longer gap between acknowledged writes counts as a stall.
  private static let stall = SimDuration.milliseconds(250)

  /// - Parameter product: The ID of the product that the cluster stands for.
  static func make(_ simulation: Simulation, product: String? = nil) -> Dial {
    PrimaryDial(
      simulation: simulation, known: [simulation.configuration.settings, simulation.settings],
      product: Product(named: product, simulation.settings)
    ).dial
  }

  private var dial: Dial {
    let modes = modes
    let offersReplicas = product.map { $0.reads.count > 1 } ?? true
    let targets = Settings.ReplicationReads.allCases.filter { target in
      target == .primary || offersReplicas || known.contains { $0.replication.reads == target }
    }
    let leader = simulation.settings.leaderWord
    let titles = targets.map { ($0 == .primary ? leader : "replica") + " reads" }
    let values = zip(targets, titles).flatMap { target, title in
      modes.map {
        Dial.Value(
          "\($0.label), \(title)", setting: $0.changes + [("replication.reads", target.rawValue)])
      }
    }
    let write = Dial.Row.latency(of: .write, at: .columnTitle)
    let steady = Experiment(rows: [
      .databaseFailures, .freshness, .databaseStaleReads,
      .latency(of: .read, at: .rowTitle), write, .readP99, .writeP99,
    ])
    let (crash, partition, replicaCrash) = (crash, partition, replicaCrash)
    let isOneMode = modes.count == 1
    let trade = Trade(
      subject: isOneMode ? "Reading from replicas" : "Waiting for replicas",
      gains: isOneMode
        ? [.init(.meanRead, "is faster")]
        : [partition, crash].map { .init($0.rows[0], "loses fewer writes") },
      costs: isOneMode
        ? [.init(.freshness, "can return stale values")]
        : [
          .init(replicaCrash.rows[0], "stalls them if one dies"), .init(write, "adds latency"),
          .init(.databaseFailures, "serves fewer requests"),
        ], compared: isOneMode ? nil : (values[0].label, values[modes.count - 1].label))
    return Dial(
      title: "What a request waits for", trade: trade, values: values,
      experiments: [steady, crash, partition, replicaCrash],
      grid: Dial.Grid(rows: titles, columns: modes.map(\.label)), scope: Dial.databaseScope
    ).pointless(if: simulation.promises.n == 1, "This primary has no replica.")
  }

  /// The product's levels for writes, or else the usual modes, and the cluster's own.
  private var modes: [Dial.Value] {
    func value(_ mode: Settings.ReplicationMode) -> Dial.Value {
      Dial.Value(mode.rawValue, setting: [("replication.mode", mode.rawValue)])
    }
    let usual: [Settings.ReplicationMode] = [
      .async, .semiSync, known[1].replication.decider == .nobody ? .sync : .majority,
    ]
    var modes =
      product?.writeLevels.map { Dial.Value($0.name, setting: $0.settings) }
      ?? usual.map(value)
    for settings in known where !modes.contains(where: { $0.holds(in: settings) }) {
      // The product's level of the same mode has other details, which this value must restore.
      let mode = settings.replication.mode
      let alike = modes.first { $0.applied(to: settings).replication.mode == mode }
      let changes = alike?.changes.map {
        ($0.path, SettingCatalog.find($0.path)!.text(in: settings))
      }
      modes.append(changes.map { Dial.Value("your \(mode.rawValue)", setting: $0) } ?? value(mode))
    }
    let order: [Settings.ReplicationMode] = [.async, .semiSync, .majority, .sync]
    return order.flatMap { mode in
      modes.filter { $0.applied(to: known[1]).replication.mode == mode }
    }
  }

  // MARK: Experiments

  /// The primary that serves. If every primary is down already, an operator replaces the last one.
  private static func primary(_ cluster: Simulation, _ draw: Int) -> Leadership? {
    cluster.victim(draw)
      ?? (cluster.settings.replication.failsOverByItself ? nil : cluster.leaderships.last)
  }

  private static func replicas(of primary: Leadership, _ cluster: Simulation) -> [ReplicaServerView]
  {
    cluster.replicaGroups[primary.group].filter { $0.isRunning && $0.host != primary.host }
  }

  /// If nothing replaces a primary by itself, an operator promotes its best replica.
  private static func promotion(
    after primary: Leadership, _ cluster: Simulation, at time: SimDuration
  )
    -> [Experiment.Fault]
  {
    guard !cluster.settings.replication.failsOverByItself,
      let best = replicas(of: primary, cluster).max(by: { $0.last < $1.last })
    else { return [] }
    return [(time, .promote(node: cluster.host(best.host).name, group: primary.group))]
  }

  private static func lost(_ count: Int, _ run: Experiment.Run, despite own: [Hazard]) -> Figure {
    let harmless = own + [.powerFailure] + Hazard.allCases.filter(\.onlyOverwrites)
    return .lost(count, run.start.promises.database.durability, despite: harmless)
  }

  /// Kills the primary. Later requests can't change what that loses, so the clients stop.
  private var crash: Experiment {
    let awaitsOperator =
      simulation.victim(0) == nil && !simulation.settings.replication.failsOverByItself
    let name = awaitsOperator ? "the failover" : simulation.aCrash
    let row = Dial.Row("\(name) loses", .incidents(noun: "writes"), at: .belowColumn) { run in
      guard let primary = Self.primary(run.start, run.draw) else { return .noLeader(in: run.start) }
      guard run.takeover(from: primary) != nil else {
        return .noFailover("no failover", after: primary, run)
      }
      // An earlier fault may have doomed some writes already.
      let earlier = try? run.start.fork(applying: [.rate(0)], for: .seconds(1))
      let count = run.lostWrites - (earlier?.outcome(since: run.start).lostWrites ?? 0)
      return Self.lost(max(0, count), run, despite: [.splitBrain, .lateFencing])
    }
    return Experiment(
      for: { $0.reactionTime + .seconds(5) }, draws: .times(8),
      faults: { cluster, draw in
        guard let primary = Self.primary(cluster, draw) else { return [] }
        return [(.zero, .kill(host: cluster.host(primary.host).name)), (.zero, .rate(0))]
          + Self.promotion(after: primary, cluster, at: .seconds(1))
      },
      until: { run in
        guard let primary = Self.primary(run.start, run.draw) else { return true }
        return run.takeover(from: primary).map { run.end.now - $0 >= .seconds(2) } ?? false
      }, rows: [row])
  }

  /// Separates the primary from its peers, but not from its clients.
  private var partition: Experiment {
    let row = Dial.Row(
      "a primary without peers loses", .incidents(noun: "writes"), at: .belowColumn
    ) { run in
      guard let cost = run.cost else { return .unknown }
      guard cost.hasFailover else { return Figure("no failover") }
      return Self.lost(cost.loss.writes, run, despite: [.crash])
    }
    return .risk(row) { cluster, draw in
      guard let primary = cluster.victim(draw) else { return [] }
      return [(.zero, .partition(.peers(node: cluster.host(primary.host).name)))]
        + Self.promotion(after: primary, cluster, at: .seconds(5))
    }
  }

  /// Whether a group's writes stall even if nothing more fails.
  private static func stalls(_ group: GroupID, in cluster: Simulation) -> Bool {
    var control = Fork(cluster)
    control.beginPhase()
    let end = cluster.now + .seconds(1)
    _ = control.run(until: end, events: .max)
    return control.simulation.metrics.probe?.writeStall(ofGroup: group, at: end)?.current ?? .zero
      > .milliseconds(750)
  }

  /// Kills each of a primary's replicas in turn, since writes may wait for only one of them.
  private var replicaCrash: Experiment {
    @Sendable func victim(_ cluster: Simulation, _ draw: Int) -> (group: GroupID, name: String)? {
      guard let primary = cluster.victim(0),
        let replica = Self.replicas(of: primary, cluster).drawn(draw)
      else { return nil }
      return (primary.group, cluster.host(replica.host).name)
    }
    let name = simulation.failures.isEmpty ? "stall if a replica dies" : "stall if one more dies"
    let row = Dial.Row(name, .duration, at: .belowColumn) { run in
      guard let group = victim(run.start, run.draw)?.group,
        let stall = run.end.metrics.probe?.writeStall(ofGroup: group, at: run.end.now)
      else { return .unknown }
      guard stall.longest > Self.stall else { return Figure("0s", value: 0) }
      guard !Self.stalls(group, in: run.start) else { return .unknown }
      guard stall.current < .seconds(2) else {
        let time = NumberFormat.duration(seconds: stall.current.seconds.rounded(.down))
        return Figure("over " + time, rank: Figure.worstRank, role: .failed)
      }
      return .duration(seconds: stall.longest.seconds, role: .failed)
    }
    let rate = min(200, simulation.settings.workload.rate)
    return Experiment(
      for: { $0.reactionTime + .seconds(5) },
      draws: .init { max(2, min(4, $0.storage.n - 1)) },
      faults: { cluster, draw in
        victim(cluster, draw).map { [(.zero, .kill(host: $0.name)), (.zero, .rate(rate))] } ?? []
      }, until: { victim($0.start, $0.draw) == nil }, rows: [row])
  }
}

extension Simulation {
  var nextFaultNumber: Int { (faults.map(\.number).max() ?? 0) + 1 }
}

import ClusterSim
import Products
import Studies

/// The dial of a database whose leaders are watched by Raft or by failover voters.
public enum FailoverDial {
  /// Returns nil if failover is manual, or if there is no replica to fail over to.
  public static func make(_ simulation: Simulation) -> Dial? {
    let (settings, configured) = (simulation.settings, simulation.configuration.settings)
    let isRaft = settings.storage.engine == .raft
    guard isRaft || settings.replication.failsOverByItself, simulation.storageNodes.count > 1,
      settings.storage.n > 1, let present = ClusterTimer(settings)
    else { return nil }
    // The timeouts follow from the configured timer, so that they stay while the dial is turned.
    let isSameKind =
      configured.replication.decider == settings.replication.decider
      && configured.replication.fencing == settings.replication.fencing
      && configured.storage.engine == settings.storage.engine
    let timer = isSameKind ? ClusterTimer(configured) ?? present : present
    let steps = steps(of: timer, isRaft: isRaft)
    var values = Dial.ladder(steps, including: [timer.value], size: \.seconds).map {
      ($0, Dial.Value($0.description, setting: timer.settings(at: $0)))
    }
    if !values.contains(where: { $0.1.holds(in: settings) }) {
      values.removeAll { $0.0 == present.value }
      let own = Dial.Value(present.value.description, setting: present.settings(at: present.value))
      values.append((present.value, own))
    }
    let crash = crash(named: simulation.aCrash)
    let pause = pause(.round(atMost: (steps[1].seconds * steps[2].seconds).squareRoot()))
    let trade = Trade(
      subject: "A longer timer",
      gains: [.init(pause.rows[0], "waits out a pause"), .init(others, "fails over less often")],
      costs: [.init(crash.rows[0], "replaces a dead \(isRaft ? "leader" : "primary") later")])
    let calm = Experiment(
      for: { _ in .seconds(10) }, faults: { _, _ in [(.zero, .rate(settings.workload.rate))] },
      rows: [others])
    return Dial(
      title: timer.name, trade: trade, values: values.sorted { $0.0 < $1.0 }.map(\.1),
      experiments: [crash, pause, calm], sufficientRate: 20)
  }

  /// The timer's default, with up to three shorter values that it allows, and longer ones to make five.
  private static func steps(of timer: ClusterTimer, isRaft: Bool) -> [SimDuration] {
    let (usual, least) = (timer.defaultValue.seconds, timer.least?.seconds)
    // Failover voters look at the heartbeats only twice a second.
    let usable = (isRaft ? [0.05, 0.15, 0.5, 1] : []) + [2, 5, 10, 30, 60, 120, 300]
    let all = least.map { least in [least] + usable.filter { $0 > least } } ?? usable
    let longer = all.filter { $0 > usual * 1.3 }
    let shorter = all.filter { $0 < usual / 1.3 }.suffix(max(3, 4 - longer.count))
    return (shorter + [usual] + longer.prefix(4 - shorter.count)).map(SimDuration.seconds)
  }

  /// An experiment that hits the leader, and ends when another has taken over.
  private static func onLeader(
    for duration: @escaping @Sendable (Settings) -> SimDuration, _ row: Dial.Row,
    faults: @escaping @Sendable (String) -> [Experiment.Fault]
  ) -> Experiment {
    let draws = Experiment.Draws(
      count: { _ in 5 },
      period: { $0.storage.engine == .raft ? $0.raft.heartbeat : Metrics.samplePeriod })
    return Experiment(
      for: duration, draws: draws, faults: Experiment.on({ $0.victim($1)?.host }, faults),
      until: { run in run.victim.map { run.takeover(from: $0) != nil } ?? true }, rows: [row])
  }

  private static func crash(named crash: String) -> Experiment {
    let row = Dial.Row("failover after \(crash)", .duration) { run in
      guard let victim = run.victim else { return .noLeader(in: run.start) }
      return run.takeover(from: victim).map { .duration(seconds: ($0 - run.start.now).seconds) }
        ?? .noFailover("none", after: victim, run)
    }
    return onLeader(
      for: { $0.reactionTime + $0.raft.electionMax * 4 + .seconds(5) }, row,
      faults: { [(.zero, .kill(host: $0))] })
  }

  private static func pause(_ length: SimDuration) -> Experiment {
    let row = Dial.Row("failover on a \(length) pause", .outcome) { run in
      guard let victim = run.victim else { return .unknown }
      return run.takeover(from: victim) == nil
        ? Figure("no", rank: 0) : Figure("yes", rank: 1, role: .failed)
    }
    return onLeader(
      for: { _ in length + .seconds(2) }, row,
      faults: { [(.zero, .freeze(host: $0)), (length, .thaw(host: $0))] })
  }

  private static var others: Dial.Row {
    Dial.Row("other failovers in 10s", .incidents(noun: nil)) { run in
      .alarms(run.end.leaderships.count { $0.from > run.start.now })
    }
  }
}

extension Figure {
  static func noFailover(_ text: String, after victim: Leadership, _ run: Experiment.Run) -> Figure
  {
    let reason = run.end.failoverObstacle(of: victim)?.text ?? "nobody takes over"
    let too = run.start.failures.isEmpty ? "" : " too"
    let remark = "If \(run.start.host(victim.host).name) crashes\(too), \(reason)."
    return Figure(text, rank: worstRank, role: .failed, remark: remark)
  }

  static func noLeader(in cluster: Simulation) -> Figure {
    let word = cluster.settings.storage.engine == .raft ? "leader" : "primary"
    return Figure(unknown.text, remark: "While the fault lasts, there is no \(word) to replace.")
  }
}

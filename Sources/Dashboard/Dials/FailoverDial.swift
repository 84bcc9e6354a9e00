import CellUI
import ClusterSim
import Formatting
import Products

/// The dial of a database whose leaders are watched by Raft or by failover voters.
enum FailoverDial {
  /// Returns nil if failover is manual, or if there is no replica to fail over to.
  static func make(_ simulation: Simulation) -> Dial? {
    let (settings, configured) = (simulation.settings, simulation.configuration.settings)
    let isRaft = settings.storage.engine == .raft
    guard isRaft || settings.replication.failsOverByItself, simulation.storageNodes.count > 1,
      settings.storage.n > 1, let present = ClusterTimer(settings)
    else { return nil }
    // The values follow from the configured timer, so that they stay while the dial is turned.
    let isSameKind =
      configured.replication.decider == settings.replication.decider
      && configured.replication.fencing == settings.replication.fencing
      && configured.storage.engine == settings.storage.engine
    let timer = isSameKind ? ClusterTimer(configured) ?? present : present
    let steps = steps(around: timer.value, isRaft: isRaft)
    var values = steps.map { ($0, Dial.Value($0.description, setting: timer.settings(at: $0))) }
    if !values.contains(where: { $0.1.holds(in: settings) }) {
      values.removeAll { $0.0 == present.value }
      let own = Dial.Value(present.value.description, setting: present.settings(at: present.value))
      values.append((present.value, own))
    }
    let pause = SimDuration.round(atMost: (steps[1].seconds * steps[2].seconds).squareRoot())
    return Dial(
      title: timer.name,
      about:
        "A short timer replaces a dead \(isRaft ? "leader" : "primary") sooner, and also one that only pauses.",
      values: values.sorted { $0.0 < $1.0 }.map(\.1), experiments: [crash, self.pause(pause), calm])
  }

  /// The timer's own value, with up to three shorter ones, and longer ones to make five.
  private static func steps(around own: SimDuration, isRaft: Bool) -> [SimDuration] {
    // Failover voters look at the heartbeats only twice a second.
    let all = (isRaft ? [0.05, 0.15, 0.5, 1] : []) + [2, 5, 10, 30, 60, 120, 300]
    let longer = all.filter { $0 > own.seconds * 1.3 }
    let shorter = all.filter { $0 < own.seconds / 1.3 }.suffix(max(3, 4 - longer.count))
    return shorter.map(SimDuration.seconds) + [own]
      + longer.prefix(4 - shorter.count).map(SimDuration.seconds)
  }

  /// When another node took over from the leader that the experiment began with.
  private static func takeover(_ run: Experiment.Run) -> Instant? {
    guard let old = run.start.victim else { return nil }
    return run.end.leaderships.first {
      $0.group == old.group && $0.from > run.start.now && $0.host != old.host
    }?.from
  }

  private static func noFailover(after victim: Leadership, _ run: Experiment.Run) -> Figure {
    var figure = Figure("none", role: .failed)
    let reason = run.end.failoverObstacle(of: victim)?.text ?? "nobody takes over"
    figure.remark = "If \(run.start.host(victim.host).name) crashes, \(reason)."
    return figure
  }

  private static func noLeader(_ cluster: Simulation) -> Figure {
    var figure = Figure.unknown
    let word = cluster.settings.storage.engine == .raft ? "leader" : "primary"
    figure.remark = "While the fault lasts, there is no \(word) to replace."
    return figure
  }

  private static var crash: Experiment {
    Experiment(
      for: { $0.reactionTime + $0.raft.electionMax * 4 + .seconds(5) },
      faults: { cluster in
        cluster.victim.map { [(.zero, .kill(host: cluster.host($0.host).name))] } ?? []
      },
      until: { $0.start.victim == nil || takeover($0) != nil },
      rows: [
        Dial.Row("failover after a crash") { run in
          guard let victim = run.start.victim else { return noLeader(run.start) }
          return takeover(run).map { .duration(seconds: ($0 - run.start.now).seconds) }
            ?? noFailover(after: victim, run)
        }
      ])
  }

  private static func pause(_ length: SimDuration) -> Experiment {
    Experiment(
      for: { _ in length + .seconds(2) },
      faults: { cluster in
        guard let name = cluster.victim.map({ cluster.host($0.host).name }) else { return [] }
        return [(.zero, .freeze(host: name)), (length, .thaw(host: name))]
      },
      until: { takeover($0) != nil },
      rows: [
        Dial.Row("a \(length) pause causes") { run in
          guard run.start.victim != nil else { return .unknown }
          return takeover(run) == nil ? Figure("nothing") : Figure("failover", role: .failed)
        }
      ])
  }

  private static var calm: Experiment {
    Experiment(
      for: { _ in .seconds(10) },
      rows: [
        Dial.Row("other failovers in 10s") { run in
          let count = run.end.leaderships.count { $0.from > run.start.now }
          return .count(count, role: count > 0 ? .failed : nil)
        }
      ])
  }
}

extension SimDuration {
  /// The longest round duration, such as 500ms or 3s, that is at most this many seconds.
  static func round(atMost seconds: Double) -> SimDuration {
    .seconds(
      [0.05, 0.1, 0.2, 0.3, 0.5, 1, 2, 3, 5, 7, 10, 15, 20, 30, 60].last { $0 <= seconds } ?? 0.05)
  }
}

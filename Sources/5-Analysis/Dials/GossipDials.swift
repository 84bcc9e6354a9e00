import ClusterSim
import Formatting
import Studies

/// The dials of gossip. Each setting trades the time to detect a crash against false alarms and messages.
/// The last dial is the cluster's size.
public struct GossipDials: Sendable {
  private let simulation: Simulation
  /// The settings at the start and now. A dial has the values of both.
  private let both: [Settings.Membership]
  private let tuning: DetectorTuning
  private var membership: Settings.Membership { both[1] }

  public static func all(_ simulation: Simulation) -> [Dial] {
    guard simulation.storageNodes.count > 1 else { return [] }
    let dials = GossipDials(
      simulation: simulation,
      both: [simulation.configuration.settings.membership, simulation.settings.membership],
      tuning: DetectorTuning(nodes: simulation.storageNodes.count))
    return switch dials.membership.detector {
    case .heartbeat: [dials.timeout, dials.detector, dials.fanout] + dials.size
    case .phi: [dials.phi, dials.detector, dials.fanout] + dials.size
    case .swim: [dials.suspicion, dials.period, dials.detector]
    }
  }

  /// - Parameter learns: Whether the value changes the gaps between heartbeats, or starts a
  ///   detector that knows none. Phi takes many rounds to learn them.
  private func dial(
    _ title: String, _ trade: Trade, _ values: [Dial.Value], trouble: Experiment,
    learns: Bool = false
  ) -> Dial {
    Dial(
      title: title, trade: trade, values: values,
      settleTime: { learns ? Self.learningTime($0) : .seconds(2) },
      experiments: [crash, trouble, Self.calm], mainRows: 3, sufficientRate: 0)
  }

  private static func learningTime(_ settings: Settings) -> SimDuration {
    settings.membership.detector == .phi ? settings.membership.gossipInterval * 40 : .seconds(2)
  }

  /// A dial whose values wait longer and longer before they give up on a node.
  private func patienceDial<Step>(
    _ title: String, subject: String, _ steps: [Step], usual: Step, value: (Step) -> Dial.Value
  ) -> Dial {
    // The pause fits the dial's usual value, so that it stays the same while the dial is turned.
    let pause = Self.pause(pauseLength(value(usual).applied(to: simulation.settings).membership))
    let trade = Trade(
      subject: subject,
      gains: [
        .init(pause.rows[0], "waits out a pause"), .init(Self.falseAlarms, "avoids false alarms"),
        .init(Self.messages, "sends less"),
      ], costs: [.init(crash.rows[0], "finds a crash later")])
    return dial(title, trade, steps.map(value), trouble: pause)
  }

  // MARK: Dials

  private typealias Pair = SIMD2<Double>

  /// The values of a setting with another that keeps its present proportion to it.
  private func pairs(_ steps: [Double], _ pair: (Settings.Membership) -> Pair) -> [Pair] {
    let (configured, now) = (pair(both[0]), pair(both[1]))
    func scaled(_ x: Double) -> Pair {
      x == now.x ? now : SIMD2(x, (x * now.y / now.x * 1000).rounded() / 1000)
    }
    return Dial.ladder(
      steps.map(scaled), including: [configured.x, now.x].uniqued.map(scaled), size: \.x)
  }

  private static func text(_ seconds: Double) -> String {
    max(SimDuration.seconds(seconds), .milliseconds(1)).description
  }

  private static func label(_ seconds: Double) -> String { NumberFormat.trimmed(seconds, 2) + "s" }

  private var timeout: Dial {
    let steps = pairs([0.5, 1, 3, 10, 30]) {
      [($0.suspectAfter + $0.deadAfter).seconds, $0.deadAfter.seconds]
    }
    return patienceDial("Timeout", subject: "A longer timeout", steps, usual: [3, 1.5]) { step in
      Dial.Value(
        Self.label(step.x),
        setting: [
          ("membership.suspect_after", Self.text(step.x - step.y)),
          ("membership.dead_after", Self.text(step.y)),
        ], about: "suspected after \(Self.label(step.x - step.y)), dead after \(Self.label(step.x))"
      )
    }
  }

  private var phi: Dial {
    let steps = pairs([1, 2, 4, 8, 16]) { [$0.phiThreshold, $0.phiSuspect] }
    return patienceDial("Threshold", subject: "A higher threshold", steps, usual: [8, 5]) { step in
      Dial.Value(
        "phi " + NumberFormat.trimmed(step.x, 2),
        setting: [
          ("membership.phi_suspect", "\(max(0.1, step.y))"),
          ("membership.phi_threshold", "\(step.x)"),
        ])
    }
  }

  private var period: Dial {
    let steps = pairs([0.25, 0.5, 1, 2, 5]) { [$0.swimPeriod.seconds, $0.pingTimeout.seconds] }
    return patienceDial("Period", subject: "A longer period", steps, usual: [1, 0.5]) { step in
      Dial.Value(
        Self.label(step.x),
        setting: [
          ("membership.swim_period", Self.text(step.x)),
          ("membership.ping_timeout", Self.text(step.y)),
        ])
    }
  }

  private var suspicion: Dial {
    let steps = Dial.ladder([1, 2, 4, 8, 16], including: both.map(\.suspicionMult)) { Double($0) }
    return patienceDial("Suspicion", subject: "A longer suspicion", steps, usual: 4) { periods in
      Dial.Value(
        "x\(periods)", setting: [("membership.suspicion_mult", "\(periods)")],
        about: "at least \(counted(periods, "period")), and more in a large cluster")
    }
  }

  private var detector: Dial {
    let target = tuning.seconds(membership)
    func value(
      _ label: String, _ detector: Settings.Detector, lifeguard: Bool? = nil, _ about: String
    ) -> Dial.Value {
      var other = membership
      (other.detector, other.lifeguard) = (detector, lifeguard ?? other.lifeguard)
      return Dial.Value(
        label,
        setting: [("membership.detector", detector.rawValue)]
          + (lifeguard.map { [("membership.lifeguard", "\($0)")] } ?? [])
          + tuning.timeouts(for: other, toTake: target), about: about)
    }
    let values = [
      value("heartbeat", .heartbeat, "a fixed timeout on gossiped heartbeats"),
      value("phi", .phi, "a timeout that follows each node's usual gaps"),
      value("SWIM", .swim, lifeguard: false, "pings, indirect pings, and suspicions to refute"),
      value("Lifeguard", .swim, lifeguard: true, "SWIM in which a slow node doubts itself first"),
    ]
    let slow = Self.slowObserver(delay: .round(atMost: 0.7 * target))
    let trade = Trade(
      subject: "Unlike heartbeats, SWIM",
      gains: [
        .init(Self.messages, "sends less"), .init(Self.falseAlarms, "has fewer false alarms"),
      ],
      costs: [
        .init(slow.rows[0], "lets a slow node accuse others"), .init(Self.messages, "sends more"),
      ], compared: ("heartbeat", "SWIM"))
    return dial("Detector", trade, values, trouble: slow, learns: true)
  }

  private var fanout: Dial {
    let steps = [1, 2, 3, 5, 8].filter { $0 < simulation.storageNodes.count }
    var usual = membership
    usual.fanout = Settings().membership.fanout
    let pause = Self.pause(pauseLength(usual))
    let trade = Trade(
      subject: "Gossiping to more peers",
      gains: [
        .init(Self.falseAlarms, "avoids false alarms"),
        .init(crash.rows[0], "finds a crash sooner"),
        .init(pause.rows[0], "clears a pause sooner"),
      ], costs: [.init(Self.messages, "takes more messages")])
    return dial(
      "Fanout", trade,
      Dial.ladder(steps, including: both.map(\.fanout), size: { Double($0) }).map {
        Dial.Value("\($0)", setting: [("membership.fanout", "\($0)")])
      }, trouble: pause, learns: true
    ).pointless(if: steps.count < 2, "Each node has only one peer to gossip to.")
  }

  /// Empty if the cluster has shards or tokens that name its nodes.
  private var size: [Dial] {
    guard simulation.settings.storage.engine == .leaderless, !simulation.hasGivenRing else {
      return []
    }
    let present = simulation.storageNodes.count {
      [.member, .joining].contains(simulation.host($0).ringRole)
    }
    let least = max(simulation.settings.storage.n, simulation.locationNames.count)
    let steps = [8, 32, 128, 512].filter {
      $0 >= least && max($0, present) * 2 > min($0, present) * 3
    }
    let counts = (steps + [present]).sorted()
    let values = counts.map {
      Dial.Value(
        label: NumberFormat.count($0), actions: [], about: "nodes that have no faults and no data",
        size: Dial.Size(nodes: $0, isPresent: $0 == present))
    }
    let trade = Trade(
      subject: "A larger cluster", gains: [],
      costs: [.init(Self.spread.rows[0], "takes longer to spread a heartbeat")])
    var dial = Dial(
      title: "Node count", trade: trade, values: values,
      settleTime: { max(Self.learningTime($0), $0.membership.gossipInterval * 2) },
      experiments: [Self.spread, Self.calm], sufficientRate: 0, scope: "without faults")
    // In the smallest clusters, a node tells most others itself.
    let from = counts.firstIndex { $0 > 4 * membership.fanout } ?? counts.count
    dial.summary = { figures in
      guard from < counts.count - 1, let small = figures[from][0].value, small > 0,
        let large = figures.last?[0].value
      else { return nil }
      let times = NumberFormat.fixed(large / small, 1)
      return "With \(values.last!.label) nodes, a heartbeat takes \(times) times as long as with "
        + values[from].label + "."
    }
    return [dial]
  }

  // MARK: Experiments

  /// Freezes a node, so that each of the others keeps the time at which it heard the last heartbeat.
  private static var spread: Experiment {
    /// Nil while some node hasn't heard it.
    @Sendable func time(_ run: Experiment.Run) -> SimDuration? {
      let (nodes, cluster) = (run.end.storageNodes, run.end)
      guard let origin = nodes.drawn(run.draw), let own = cluster.belief(of: origin, about: origin)
      else { return nil }
      var latest = own.age
      for node in nodes {
        guard let heard = cluster.belief(of: node, about: origin), heard.counter == own.counter
        else { return nil }
        latest = min(latest, heard.age)
      }
      return own.age - latest
    }
    let row = Dial.Row("a heartbeat reaches all in", .duration) { run in
      time(run).map { .duration(seconds: $0.seconds) }
        ?? Figure(
          ">" + NumberFormat.duration(seconds: run.seconds), rank: Figure.worstRank, role: .failed)
    }
    return Experiment(
      for: { $0.membership.gossipInterval * 60 }, draws: draws,
      faults: Experiment.on({ $0.storageNodes.drawn($1) }) { [(.zero, .freeze(host: $0))] },
      until: { time($0) != nil }, rows: [row])
  }

  /// A pause that these thresholds just about tolerate.
  private func pauseLength(_ membership: Settings.Membership) -> SimDuration {
    .round(atMost: 0.7 * tuning.seconds(membership))
  }

  private static var draws: Experiment.Draws {
    .init(
      count: { _ in 5 },
      period: {
        $0.membership.detector == .swim ? $0.membership.swimPeriod : $0.membership.gossipInterval
      })
  }

  /// The node that a draw stops or slows down: a running one without a fault, which another can reach.
  private static func victim(_ cluster: Simulation, _ draw: Int) -> NodeID? {
    let faulty = cluster.failures.compactMap(\.action.host)
    let running = cluster.storageNodes.lazy.map { cluster.host($0) }.filter { $0.state == .up }
    let candidates = running.filter { node in
      !faulty.contains(node.name)
        && running.contains { $0.id != node.id && cluster.reachable($0.id, node.id) }
    }
    return Array(candidates.prefix(5)).drawn(draw)?.id
  }

  private static func fault(_ run: Experiment.Run) -> FaultTimeline? {
    let number = run.start.nextFaultNumber
    return run.end.faults.first { $0.number == number }
  }

  private var crash: Experiment {
    let row = Dial.Row("detects \(simulation.aCrash) in", .duration) { run in
      guard let fault = Self.fault(run) else { return .unknown }
      return fault.agreement.map { .duration(seconds: ($0 - fault.at).seconds) }
        ?? Figure(
          ">" + NumberFormat.duration(seconds: run.seconds), rank: Figure.worstRank, role: .failed)
    }
    return Experiment(
      for: { $0.reactionTime + .seconds(120) }, draws: Self.draws,
      faults: Experiment.on(Self.victim) { [(.zero, .kill(host: $0))] },
      until: { Self.fault($0).map { $0.agreement != nil } ?? true }, rows: [row])
  }

  private static func pause(_ length: SimDuration) -> Experiment {
    /// Nodes beyond a partition take the paused node for dead anyway.
    @Sendable func isDeclaredDead(_ run: Experiment.Run) -> Bool {
      guard let node = victim(run.start, run.draw), run.end.census(of: node).dead > 0 else {
        return false
      }
      return run.end.storageNodes.contains {
        run.end.belief(of: $0, about: node)?.belief == .dead && run.end.reachable($0, node)
          && run.end.host($0).state == .up
      }
    }
    let row = Dial.Row("verdict on a \(length) pause", .outcome) { run in
      guard let fault = fault(run) else { return .unknown }
      if isDeclaredDead(run) { return Figure("dead", rank: 2, role: .failed) }
      return fault.firstSuspicion == nil
        ? Figure("unnoticed", rank: 0) : Figure("suspected", rank: 1, role: .stale, brief: "susp.")
    }
    return Experiment(
      for: {
        $0.membership.detector == .swim
          ? length + $0.membership.swimPeriod * 4 : length + .seconds(1)
      }, draws: draws,
      faults: Experiment.on(victim) { [(.zero, .freeze(host: $0)), (length, .thaw(host: $0))] },
      until: isDeclaredDead, rows: [row])
  }

  /// Delays one node's messages, and counts how often a healthy node is then taken for dead.
  private static func slowObserver(delay: SimDuration) -> Experiment {
    let row = Dial.Row("false deaths if a node is slow", .incidents(noun: nil)) { run in
      guard fault(run) != nil else { return .unknown }
      return run.end.metrics.probe.map { .alarms($0.healthyNodesDeclaredDead) } ?? .unknown
    }
    return Experiment(
      for: { _ in delay * 15 }, draws: draws,
      faults: Experiment.on(victim) { [(.zero, .delay(host: $0, by: delay))] }, rows: [row])
  }

  private static var calm: Experiment {
    Experiment(
      for: { _ in .seconds(10) }, draws: .times(3, eachOver: .seconds(10)),
      rows: [falseAlarms, messages])
  }

  private static var falseAlarms: Dial.Row {
    Dial.Row("false alarms in 10s", .count) { run in
      .alarms(run.end.membership.falseSuspicions - run.start.membership.falseSuspicions)
    }
  }

  private static var messages: Dial.Row {
    Dial.Row("messages/s per node", .rate) { run in
      let (start, end) = (run.start.membership, run.end.membership)
      guard end.memberSeconds > start.memberSeconds else { return .unknown }
      let rate = Double(end.messages - start.messages) / (end.memberSeconds - start.memberSeconds)
      return Figure(NumberFormat.compact(rate), value: rate)
    }
  }
}

import ClusterSim
import Formatting
import Studies

/// Measures one value of a dial. It applies the value in a fork, lets it settle, and then runs each
/// draw of each experiment in a fork of that fork.
struct DialTrial {
  private let dial: Dial
  private let cluster: Simulation
  private let settings: Settings
  /// The cluster with the value. Nil if the cluster rejects the value, or if no fork is needed.
  private var settling: Fork?
  private var nextDraw = Instant.zero
  /// For each experiment that has run, a figure for each of its rows. Nil for one that was left out.
  private(set) var figures: [[Figure]?] = []
  /// The time that the figures describe, such as `after the failover`, unless that is like now.
  private(set) var timing: String?

  /// The longest that a value settles or that a draw runs, whatever the timeouts are.
  private static let longest = SimDuration.seconds(600)
  /// How long the figures wait for machines that are starting, leaving or receiving data.
  private static let longestChange = SimDuration.seconds(30)
  /// After this many events, which take about 0.1s, an experiment begins no further draw. It gets a
  /// second draw unless the first took four times as many.
  private static let eventsForDraws = 1_000_000

  /// - Parameter leadsColumn: If false, leaves out the experiments that serve a whole column of the grid.
  init(
    _ value: Dial.Value, of dial: Dial, on cluster: Simulation, leadsColumn: Bool = true,
    _ work: Work
  ) throws {
    (self.dial, self.cluster) = (dial, cluster)
    settings = value.applied(to: cluster.settings)
    if dial.needsForks { apply(value) }
    for experiment in dial.experiments {
      guard leadsColumn || !experiment.isPerColumn else {
        figures.append(nil)
        continue
      }
      let found =
        try experiment.isLongRun
        ? forecast(experiment, work)
        : experiment.isRisk ? risk(experiment, work) : measure(experiment, work)
      figures.append(found ?? experiment.rows.map { _ in .unknown })
    }
  }

  private mutating func apply(_ value: Dial.Value) {
    guard var fork = value.fork(of: cluster) else { return }
    fork.holdLoad()
    if let rate = dial.sufficientRate, rate < settings.workload.rate {
      try? fork.apply(.rate(rate))
    }
    let start = fork.simulation
    // A recent fault has not settled either until the cluster has reacted to it. An election timer
    // that is running keeps its old length.
    let oldTimer = settings.storage.engine == .raft ? cluster.settings.reactionTime : .zero
    let reacted = start.failures.last.map { $0.at + max(settings.reactionTime, oldTimer) }
    nextDraw = max(start.now + dial.settleTime(settings), reacted ?? .zero)
    nextDraw = min(nextDraw, start.now + Self.longest)
    settling = fork
  }

  /// Returns the cluster from which the next draw begins, or nil if there is none or it is overloaded.
  private mutating func settle(_ work: Work) throws -> Simulation? {
    guard var fork = settling.take() else { return nil }
    try work.run(&fork, until: nextDraw)
    while fork.simulation.isChanging, nextDraw < fork.start.now + Self.longestChange {
      nextDraw = nextDraw + .seconds(1)
      try work.run(&fork, until: nextDraw)
    }
    if fork.simulation.overload == nil { settling = fork }
    return settling?.simulation
  }

  private mutating func forecast(_ experiment: Experiment, _ work: Work) throws -> [Figure]? {
    guard let forecast = try settle(work).flatMap(CacheForecast.init) else { return nil }
    let longRun = try forecast.figures { _ in try work.check() }
    let run = Experiment.Run(start: cluster, end: cluster, settings: settings, longRun: longRun)
    return experiment.rows.map { $0.figure(run) }
  }

  private mutating func risk(_ experiment: Experiment, _ work: Work) throws -> [Figure]? {
    // The present value starts where `x` does, and so gets the same figure.
    let isPresent = settings == cluster.settings && cluster.reactionEnd == nil
    guard let start = try isPresent ? cluster : settle(work) else { return nil }
    let faults = experiment.faults(start, 0)
    guard let last = faults.last?.after else { return nil }
    let waits = faults.indices.dropFirst().map { ($0, faults[$0].after - faults[$0 - 1].after) }
    var study = RiskStudy(
      start, simultaneous: faults.map(\.action), waits: Dictionary(uniqueKeysWithValues: waits),
      for: RiskStudy.span + last)
    try study.measure(work)
    let run = Experiment.Run(
      start: start, end: start, settings: settings, cost: study.risks[0].cost)
    return experiment.rows.map { $0.figure(run) }
  }

  private mutating func measure(_ experiment: Experiment, _ work: Work) throws -> [Figure]? {
    let wanted = experiment.draws.count(settings)
    var (draws, events) = ([[Figure]](), 0)
    while true {
      guard let run = try draw(draws.count, of: experiment, work) else { return nil }
      if figures.isEmpty, draws.isEmpty, dial.needsForks { timing = timing(of: run) }
      draws.append(experiment.rows.map { $0.figure(run) })
      events += run.end.eventsProcessed - run.start.eventsProcessed
      if draws.count == wanted || events > Self.eventsForDraws * (draws.count == 1 ? 4 : 1) {
        break
      }
      // Steps of the golden ratio spread any number of draws evenly over the period.
      nextDraw = nextDraw + .seconds(experiment.draws.period(settings).seconds * 0.618)
    }
    return experiment.rows.enumerated().map { index, row in
      Figure(draws: draws.map { $0[index] }, in: row.unit, isRough: draws.count < min(2, wanted))
    }
  }

  /// Returns nil if the cluster is overloaded, or rejects the value.
  private mutating func draw(_ number: Int, of experiment: Experiment, _ work: Work) throws
    -> Experiment.Run?
  {
    try work.check()
    guard let duration = experiment.duration?(settings) else {
      return .init(start: cluster, end: cluster, settings: settings, draw: number)
    }
    guard let settled = try settle(work) else { return nil }
    var fork = Fork(settled)
    fork.beginPhase()
    for fault in experiment.faults(fork.start, number) {
      fork.schedule(TimedAction(at: nextDraw + fault.after, action: fault.action))
    }
    let end = nextDraw + min(duration, Self.longest)
    while true {
      let next = experiment.isOver == nil ? end : fork.simulation.now + Experiment.checkInterval
      try work.run(&fork, until: min(end, next))
      guard fork.simulation.overload == nil else { return nil }
      let run = Experiment.Run(
        start: fork.start, end: fork.simulation, settings: settings, draw: number)
      if next >= end || experiment.isOver?(run) == true { return run }
    }
  }

  /// Says how the cluster in which the first experiment ran differs from the one on the screen.
  private func timing(of run: Experiment.Run) -> String? {
    let (now, then) = (cluster, run.start)
    if !now.failures.isEmpty, then.leaderships.contains(where: { $0.from > now.now }) {
      return "after the failover"
    }
    let isDetected = { (fault: FaultTimeline) in then.detectionTime(of: fault) != nil }
    let undetected = now.failures.filter { now.detectionTime(of: $0) == nil }.map(\.number)
    if then.failures.contains(where: { undetected.contains($0.number) && isDetected($0) }) {
      return "after detection"
    }
    if now.isChanging, !then.isChanging { return "after the change" }
    guard dial.sufficientRate == nil else { return nil }
    if now.activeFaultTimelines.count > now.lastingFaults.count { return "after the refill" }
    if now.rampTarget != nil { return "at " + NumberFormat.rate(now.settings.workload.rate) }
    if let load = now.lastingFaults.map(\.action.record).last(where: { $0.group == .load }) {
      return "if the \(load.name) lasts"
    }
    let (seen, measured) = (
      now.metrics.outcomes.recent(.seconds(2)).afterOneSecond, run.clients.outcomes.afterOneSecond
    )
    let differs = { (count: KeyPath<Outcomes, Int>) in
      abs(seen.share(count) - measured.share(count)) > 0.1
    }
    let isOther = seen.total >= 100 && [\.unserved, \.stale, \.slow].contains(where: differs)
    let isCutShort = [cluster.settings.cache, settings.cache].contains {
      $0.enabled && $0.ttl > CacheDials.maxWait
    }
    return isOther && !isCutShort ? "once it has settled" : nil
  }
}

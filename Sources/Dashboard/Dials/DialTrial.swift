import ClusterSim

/// Measures one value of a dial. It applies the value in a fork, lets it settle, and then runs each
/// experiment in a fork of that fork.
struct DialTrial {
  private let dial: Dial
  private let cluster: Simulation
  private let settings: Settings
  /// The cluster with the value. Nil if the cluster rejects the value, or if no fork is needed.
  private var settling: Fork?
  private var settledAt = Instant.zero
  private var running: Fork?
  private var nextCheck = Instant.zero
  private var finishedExperiments = 0
  /// The figures that are known so far, in the order of the dial's rows.
  private(set) var figures: [Figure] = []

  var isDone: Bool { finishedExperiments == dial.experiments.count }

  init(_ value: Dial.Value, of dial: Dial, on cluster: Simulation) {
    (self.dial, self.cluster) = (dial, cluster)
    let isNew = dial.needsNewCluster
    settings = value.applied(to: isNew ? cluster.configuration.settings : cluster.settings)
    guard dial.needsForks else { return }
    if isNew {
      var configuration = cluster.configuration
      configuration.settings = settings
      settling = (try? Simulation(configuration)).map { Fork($0) }
    } else {
      settling = try? Fork(cluster, applying: value.actions(from: cluster.settings))
    }
    guard let start = settling?.start else { return }
    // A recent fault has not settled either until the cluster has reacted to it. An election timer
    // that is running keeps its old length.
    let oldTimer = settings.storage.engine == .raft ? cluster.settings.reactionTime : .zero
    let reacted = start.lastingFaults.last.map { $0.at + max(settings.reactionTime, oldTimer) }
    settledAt = max(start.now + dial.settleTime(settings), reacted ?? .zero)
  }

  /// Works for about a millisecond.
  mutating func advance() {
    let experiment = dial.experiments[finishedExperiments]
    guard let duration = experiment.duration?(settings) else {
      return finish(experiment, Experiment.Run(start: cluster, end: cluster, settings: settings))
    }
    guard settling != nil, (running ?? settling)?.simulation.overload == nil else {
      return finish(experiment, nil)
    }
    guard running != nil else {
      if settling!.run(until: settledAt) { begin(experiment, for: duration) }
      return
    }
    guard running!.run(until: nextCheck) else { return }
    let run = Experiment.Run(start: running!.start, end: running!.simulation, settings: settings)
    let end = settledAt + duration
    if nextCheck == end || experiment.isOver?(run) == true { return finish(experiment, run) }
    nextCheck = min(end, nextCheck + Experiment.checkInterval)
  }

  private mutating func begin(_ experiment: Experiment, for duration: SimDuration) {
    var fork = Fork(settling!.simulation)
    fork.beginPhase()
    for fault in experiment.faults(fork.start) {
      fork.schedule(TimedAction(at: settledAt + fault.after, action: fault.action))
    }
    running = fork
    nextCheck =
      settledAt + (experiment.isOver == nil ? duration : min(duration, Experiment.checkInterval))
  }

  private mutating func finish(_ experiment: Experiment, _ run: Experiment.Run?) {
    figures += experiment.rows.map { row in run.map(row.figure) ?? .unknown }
    finishedExperiments += 1
    running = nil
  }
}

extension Simulation {
  /// The active faults, except a flushed cache, which refills by itself.
  var lastingFaults: [FaultTimeline] {
    activeFaultTimelines.filter { if case .coldCache = $0.action { false } else { true } }
  }
}

import Consistency

@testable import ClusterSim

/// One run of a random cluster under random actions, all determined by the seed.
///
/// While the actions last, the invariants must hold and a replay must give the same state hash. Then
/// every fault is healed, and the cluster must serve again, outlast the failures that it is promised to
/// tolerate, and come to rest. In the end, its ledger must list the writes that are gone, and the run must
/// have kept the guarantees that its `promisesOfRun` still give.
package struct Swarm {
  package struct Outcome: Sendable {
    /// What went wrong, without details that would change while the case shrinks.
    package var violations: [String] = []
    /// The guarantees that were checked.
    package var guarantees: [Guarantee] = []
    /// Whether the healed cluster came to rest. It need not if even its control can't write.
    package var checkedRest = false
    /// Whether it had to make progress with nodes that stayed dead, frozen or slow.
    package var checkedProgress = false
    package var events = 0
    package var operations = 0
    package var lostWrites = 0
    /// The most lost writes that one check of the ledger confirmed one by one, because each was the only
    /// write to its key.
    package var confirmedLosses = 0
    package var stateHash = ""
  }

  private static var minActions: Int { 8 }
  private static var minLength: SimDuration { .seconds(30) }

  package private(set) var played: SwarmCase
  package internal(set) var simulation: Simulation
  package var outcome = Outcome()
  /// What each of the played actions did, for the control to repeat.
  private(set) var effects: [Effect] = []
  /// The run up to its first violation, with the heal and whatever else the checks did until then.
  var failure: SwarmCase?
  private var brokenInvariants: Set<String> = []
  /// A copy of the run from before one of its actions, and that action's index.
  private var checkpoint: (simulation: Simulation, next: Int)

  init(_ configuration: ClusterConfiguration, planting bug: WriteLedger.Bug? = nil) {
    played = SwarmCase(configuration: configuration)
    do { simulation = try Simulation(configuration) } catch { preconditionFailure(error.message) }
    simulation.recordHistory(limit: 200_000, includeTraces: false)
    simulation.world.ledger.bug = bug
    checkpoint = (simulation, 0)
  }

  /// Draws a case and plays it.
  ///
  /// - Parameter willPlay: receives the case as far as it is known, before any step that could
  ///   crash.
  package init(seed: UInt64, willPlay: (SwarmCase) -> Void = { _ in }) {
    var cluster = RandomCluster(seed: seed)
    cluster.enlarge()
    cluster.drawMembers()
    willPlay(SwarmCase(configuration: cluster.configuration))
    self.init(cluster.configuration)
    play({ RandomActions(seed: $0) }, keeping: cluster.guarantee, willPlay: willPlay)
  }

  package init(seed: UInt64, preset: SwarmPreset) {
    self.init(seed: seed, preset: preset, planting: nil)
  }

  init(seed: UInt64, preset: SwarmPreset, planting bug: WriteLedger.Bug?) {
    self.init(preset.configuration(seed: seed), planting: bug)
    play(preset.actions, keeping: preset.guarantee, isBrief: true) { _ in }
  }

  private mutating func play(
    _ draw: (UInt64) -> RandomActions, keeping guarantee: Guarantee?, isBrief: Bool = false,
    willPlay: (SwarmCase) -> Void
  ) {
    let seed = played.configuration.seed
    var stream = RandomStream(seed: seed, purpose: 97)
    var actions = draw(seed)
    let count = Self.minActions + stream.below(16)
    // Some seeds wait long enough for the failover timers of real products.
    let longestPause = stream.pick(isBrief ? [1500, 5000] : [2000, 6000, 6000, 30_000])
    var triggers = RandomStream(seed: seed, purpose: 92)
    let followsEvents = triggers.chance(1, 2)
    while played.actions.count < count {
      let pause = stream.below(stream.pick([50, 1500, longestPause, longestPause]))
      played.end = simulation.now + .milliseconds(Int64(1 + pause))
      willPlay(played)
      if followsEvents, triggers.chance(1, 2) {
        run(untilMilestoneOr: played.end)
      } else {
        run(toStartOf: played.end)
      }
      if played.actions.count == count / 2, seed.isMultiple(of: 2) {
        checkpoint = (simulation, played.actions.count)
      }
      let isAccepted = (0..<30).contains { _ in
        let action = actions.next(for: simulation)
        var next = played
        next.actions.append(TimedAction(at: simulation.now, action: action))
        willPlay(next)
        return apply(action, keeping: guarantee)
      }
      if !isAccepted { actions = draw(stream.next()) }
    }
    played.end = simulation.now + .milliseconds(Int64(longestPause))
    if !isBrief { played.end = max(played.end, .zero + Self.minLength) }
    willPlay(played)
    finish()
  }

  /// Plays a given case. Actions that the cluster rejects are left out.
  package init(_ given: SwarmCase) { self.init(given, planting: nil) }

  init(_ given: SwarmCase, planting bug: WriteLedger.Bug?) {
    self.init(given.configuration, planting: bug)
    for timed in given.actions {
      run(toStartOf: timed.at)
      _ = apply(timed.action, keeping: nil)
    }
    played.end = max(given.end, simulation.now)
    finish()
  }

  /// Applies an action, unless the cluster rejects it or it would void `guarantee`.
  mutating func apply(_ action: Action, keeping guarantee: Guarantee?) -> Bool {
    let before = simulation
    guard (try? simulation.inject(action)) != nil else { return false }
    if let guarantee, before.promisesOfRun.clients[guarantee].holdsInModel,
      !simulation.promisesOfRun.clients[guarantee].holdsInModel
    {
      simulation = before
      return false
    }
    played.actions.append(TimedAction(at: simulation.now, action: action))
    effects.append(Effect(of: action, from: before, to: simulation))
    return true
  }

  /// Applies an action of a check, and returns whether the cluster accepted it. The events of the
  /// present instant are over, so the action takes the next microsecond.
  @discardableResult
  mutating func act(_ action: Action) -> Bool {
    simulation.run(toStartOf: simulation.now + .microseconds(1))
    return (try? simulation.inject(action)) != nil
  }

  private mutating func run(toStartOf instant: Instant) {
    if simulation.now < instant { run(until: instant - .nanoseconds(1)) }
    simulation.run(toStartOf: instant)
  }

  mutating func run(until end: Instant) {
    defer { checkCosts() }
    repeat {
      simulation.run(until: min(end, simulation.now + .milliseconds(500)))
      checkInvariants()
    } while simulation.now < end
  }

  private mutating func checkInvariants() {
    for broken in simulation.brokenInvariants {
      brokenInvariants.insert(broken)
      expect(false, broken)
    }
  }

  /// Forgets these violations, except for broken invariants.
  mutating func excuse(_ violations: [String]) {
    let excused = Set(violations).subtracting(brokenInvariants)
    outcome.violations.removeAll(where: excused.contains)
    if outcome.violations.isEmpty { failure = nil }
  }

  /// Stops just after the next milestone, so that an action meets a state that lasts only a moment.
  private mutating func run(untilMilestoneOr end: Instant) {
    let before = simulation.milestones
    while simulation.now < end, simulation.milestones == before {
      simulation.run(toStartOf: min(end, simulation.now + .milliseconds(5)))
    }
    played.end = simulation.now
    checkInvariants()
  }

  mutating func expect(_ holds: Bool, _ violation: String) {
    guard !holds, !outcome.violations.contains(violation) else { return }
    outcome.violations.append(violation)
    if failure == nil { failure = caseSoFar }
  }

  var caseSoFar: SwarmCase {
    SwarmCase(
      configuration: played.configuration, actions: simulation.injected.actionLog,
      end: simulation.now)
  }

  mutating func adoptViolations(of fork: Swarm) {
    (outcome.violations, failure) = (fork.outcome.violations, fork.failure)
    brokenInvariants = fork.brokenInvariants
  }

  private mutating func finish() {
    checkLedgerWithoutNewWrites()
    run(until: played.end)
    checkReplay()
    checkLedgerWithoutNewWrites()
    checkRecovery()
    let history = simulation.drainHistory()
    checkLedger(against: history)
    checkGuarantees(against: history)
    outcome.events = simulation.eventsProcessed
    outcome.operations = simulation.metrics.total.operations
    outcome.stateHash = simulation.stateHash
  }

  /// Undo and rewind continue from a copy, and a recording repeats the actions from the start.
  private mutating func checkReplay() {
    var replay = checkpoint.simulation
    for timed in played.actions[checkpoint.next...] {
      replay.run(toStartOf: timed.at)
      try? replay.inject(timed.action)
    }
    replay.run(until: played.end)
    expect(replay.stateHash == simulation.stateHash, "a replay differs")
  }

  private mutating func checkGuarantees(against history: [OperationRecord]) {
    outcome.lostWrites = simulation.lostAcknowledgedWrites()
    let promised = simulation.promisesOfRun.clients
    expect(
      promised.mayDestroyWrites || simulation.lostWrites.destroyed == 0,
      "acknowledged writes are destroyed")
    outcome.guarantees = promised.kept
    for guarantee in outcome.guarantees {
      switch guarantee {
      case .durability: expect(outcome.lostWrites == 0, "acknowledged writes are lost")
      case .freshReads: expect(simulation.metrics.total.stale == 0, "reads are stale")
      case .linearizability:
        let verdict = try? Verdict.check(records: history, limit: 1_000_000)
        expect(verdict != nil, "the history is invalid")
        expect(verdict?.linearizable != .no, "the history is not linearizable")
        if verdict?.linearizable == .unknown { outcome.guarantees.removeAll { $0 == guarantee } }
      }
    }
  }
}

extension Simulation {
  /// Moves the clock to `instant`, but leaves the events of that instant pending. A scenario's actions
  /// come before those events too, so a case does the same under `clustertop run` as in the swarm.
  mutating func run(toStartOf instant: Instant) {
    guard now < instant else { return }
    run(until: instant - .nanoseconds(1))
    world.now = instant
  }

  /// Numbers that change when an election starts or ends, or a copy of data does.
  fileprivate var milestones: [Int] {
    let servers = groups.servers
    var numbers = [
      servers.snapshots.count, servers.memberChanges, servers.moves.current == nil ? 0 : 1,
      world.placementRevision,
    ]
    if let engine = groups.engine as? PrimaryReplicaEngine {
      numbers += [engine.promotions, engine.canceledElections]
      numbers += [engine.electionBegan.count { $0 != nil }]
    } else if let raft = groups.engine as? RaftEngine {
      numbers += [raft.elections, raft.nodes.reduce(0) { $0 + Int($1.term) }]
    }
    return numbers
  }
}

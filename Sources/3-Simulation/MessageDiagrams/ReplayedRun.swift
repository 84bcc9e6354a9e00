import ClusterSim

/// A run, repeated on a cluster with one change. The user's actions come at the same times, except
/// for changes of settings, and one that the cluster now refuses is skipped.
///
/// A change can add messages, which shifts the numbers of all later ones. So `release 6` is repeated
/// as "deliver bob's read from n2 to n3", whatever number that has now. Two kinds of message are
/// delivered without being asked for: one that the original never sent, such as a write-back, and
/// one for which a request now waits after the time at which it had succeeded, such as the second
/// reply under R=2. Requests that didn't overlap in the original therefore still don't.
public struct ReplayedRun {
  private var run: NamedRun
  private var actions: ArraySlice<TimedAction>
  /// The messages that the original held.
  private var originals: [MessageName: Original] = [:]
  private var lastActionAt = Instant.zero
  /// Whether there are deliveries to match. If the user did nothing, the plan runs as it is written.
  private let followsUser: Bool

  /// What became of a held message in the original.
  private struct Original {
    /// When the message's request succeeded.
    var requestEnd: Instant?
    /// When the user delivered or dropped the message.
    var resolvedAt: Instant?
    var isDropped = false
  }

  public var simulation: Simulation { run.simulation }

  /// Begins at time zero, with the original's seed. Returns nil if the cluster can't be built.
  public init?(_ original: Simulation, on cluster: ClusterConfiguration) {
    var cluster = cluster
    cluster.seed = original.configuration.seed
    guard let start = try? Simulation(cluster) else { return nil }
    run = NamedRun(simulation: start)
    actions = original.actionLog[...]
    followsUser = !actions.isEmpty && original.requestsByHand.contains(where: \.holdsMessages)
    if followsUser { learnMessages(of: original) }
  }

  /// Repeats the original, which no longer knows the messages that were delivered.
  private mutating func learnMessages(of original: Simulation) {
    guard let start = try? Simulation(original.configuration) else { return }
    var again = NamedRun(simulation: start)
    func advance(to end: Instant) {
      repeat {
        again.run(until: min(end, again.simulation.now + Self.maxPause))
      } while again.simulation.now < end && again.simulation.overload == nil
    }
    for done in original.actionLog {
      advance(to: done.at)
      switch done.action {
      case .releaseMessage(let number), .dropMessage(let number):
        guard let name = again.names[number] else { break }
        originals[name] = Original(
          resolvedAt: done.at, isDropped: done.action == .dropMessage(number))
      default: break
      }
      try? again.simulation.inject(done.action)
    }
    advance(to: original.now)
    for (number, name) in again.names {
      let request = again.request(ofMessage: number)
      originals[name, default: Original()].requestEnd =
        request?.outcome == .ok ? request.map { Instant(nanoseconds: $0.ended) } : nil
    }
  }

  /// The longest time between two looks at the held messages.
  private static let maxPause = SimDuration.milliseconds(100)

  /// Runs up to `end`, but not the actions at `end` itself.
  public mutating func run(until end: Instant) {
    while simulation.now < end, simulation.overload == nil {
      while let done = actions.first, done.at <= simulation.now {
        actions.removeFirst()
        switch done.action {
        case .set, .releaseMessage, .dropMessage: break
        default: inject(done.action)
        }
      }
      var next = min(end, actions.first?.at ?? end)
      if followsUser {
        resolveHeldMessages()
        // Messages follow an action closely, so the looks begin a millisecond apart.
        let pause = max(.milliseconds(1), min(Self.maxPause, (simulation.now - lastActionAt) / 10))
        next = min(next, simulation.now + pause)
      }
      run.run(until: next)
    }
  }

  @discardableResult
  private mutating func inject(_ action: Action) -> Bool {
    guard (try? run.simulation.inject(action)) != nil else { return false }
    lastActionAt = simulation.now
    return true
  }

  private mutating func resolveHeldMessages() {
    let now = simulation.now
    var awaited: [(number: Int, turn: Instant)] = []
    for number in simulation.heldMessageNumbers {
      guard let name = run.names[number] else { continue }
      guard let original = originals[name] else {
        inject(.releaseMessage(number))
        continue
      }
      if original.resolvedAt.map({ $0 <= now }) == true {
        inject(original.isDropped ? .dropMessage(number) : .releaseMessage(number))
      } else if !original.isDropped, original.requestEnd.map({ $0 <= now }) == true,
        run.request(ofMessage: number)?.outcome == .pending
      {
        awaited.append((number, original.resolvedAt ?? Instant(nanoseconds: .max)))
      }
    }
    // One message may be enough. The user's next choice goes first, and otherwise the newest.
    guard !awaited.isEmpty, lastActionAt < now, simulation.isSettled else { return }
    awaited.sort { ($0.turn, $1.number) < ($1.turn, $0.number) }
    _ = awaited.first { inject(.releaseMessage($0.number)) }
  }
}

/// Identifies a held message in any run of the same requests.
private struct MessageName: Hashable {
  /// When the message's request began, in nanoseconds.
  let request: Int64?
  let kind: MessageKind
  let sender: String
  let receiver: String
  /// How many earlier messages are the same in all other respects.
  var repetition = 0
}

/// A run that remembers the messages which it has held.
private struct NamedRun {
  var simulation: Simulation
  /// The names, and the trace numbers of the requests, by the messages' numbers.
  private(set) var names: [Int: MessageName] = [:]
  private var requests: [Int: UInt64] = [:]

  init(simulation: Simulation) { self.simulation = simulation }

  func request(ofMessage number: Int) -> OperationTrace? {
    requests[number].flatMap(simulation.traces.trace)
  }

  mutating func run(until end: Instant) {
    simulation.run(until: end)
    for held in simulation.world.scripts.heldMessages where names[held.number] == nil {
      let message = simulation.world.messages[held.handle]
      requests[held.number] = held.requests.first
      var name = MessageName(
        request: request(ofMessage: held.number)?.invoked, kind: message.kind,
        sender: simulation.world.name(NodeID(message.from)),
        receiver: simulation.world.name(NodeID(message.to)))
      while names.values.contains(name) { name.repetition += 1 }
      names[held.number] = name
    }
  }
}

extension Action {
  /// Whether the action is a request whose messages wait for the user.
  public var holdsMessages: Bool { script?.holdsMessages == true }
}

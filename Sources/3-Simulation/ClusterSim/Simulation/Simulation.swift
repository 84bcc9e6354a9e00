import Synchronization

/// A whole simulated cluster as one value. A copy of it is a checkpoint, and a copy that keeps
/// running is a fork. The same build, configuration and actions always give the same run, event for
/// event.
///
/// The value is one copy-on-write reference to its `State`, so it is cheap to store and to pass.
/// Each mutating call checks the reference once, and the event loop then works on the state itself.
/// Copies may run on different threads.
public struct Simulation: Sendable {
  /// Everything that a run changes. The event handlers are its methods, grouped by topic in the
  /// `Simulation+….swift` files.
  @usableFromInline
  struct State: Sendable {
    /// The state that all components share: hosts, network, keys and requests.
    @usableFromInline var world: World
    var members = Detectors()
    var quorum: QuorumStore
    var groups = ReplicaGroups()
    var ring = RingMoves()
    var caches: CacheTier
    /// The load balancers and web servers. The tier is empty if `path.web.servers` is 0.
    var webTier: WebTier
    /// The tiers in `TierCatalog` order, with nil for those that are disabled.
    var tiers: [(any Tier)?] = []
    var trafficHistory = TrafficHistory()
    /// The requests that have reached the database since the run began.
    var databaseTraffic = TierTraffic()
    var clients: Clients
    var ramp: TrafficRamp?
    var injected = InjectedFaults()
    var recentCauses = RecentCauses()

    /// The limit on requests and messages in flight. Beyond it, the run stops with an error.
    var maxInFlight = 1 << 20
    /// A record of which nodes have recently received heartbeats from which peers.
    var heartbeats = HeartbeatRecord()
    var work = WorkRecord()
    /// The number of writes that were lost because a node was killed before it synced them to disk.
    var unsyncedWritesLost = 0
    var steadyStart = SteadyPeriod()
    let orderSearches = OrderSearches()
  }

  /// A box is written only while one `Simulation` has it, so threads can share it.
  @usableFromInline
  final class Box: @unchecked Sendable {
    /// Swift's run-time check of exclusive access is not needed here, since the compiler checks the
    /// access to the one `Simulation`.
    @exclusivity(unchecked) @usableFromInline var state: State
    /// Whether another box may have the tables of `state` that skip the copy-on-write check.
    let sharesTables = Atomic(true)

    init(_ state: State) { self.state = state }
  }

  @usableFromInline private(set) var box: Box

  /// Every change goes through here, so none can reach a table that a copy on another thread reads.
  var state: State {
    _read { yield box.state }
    _modify {
      if !isKnownUniquelyReferenced(&box) || box.sharesTables.load(ordering: .acquiring) {
        takeOwnState()
      }
      yield &box.state
    }
  }

  @inline(never)
  private mutating func takeOwnState() {
    if !isKnownUniquelyReferenced(&box) {
      box.sharesTables.store(true, ordering: .releasing)
      box = Box(box.state)
    }
    box.state.makeTablesUnique()
    box.sharesTables.store(false, ordering: .relaxed)
  }

  /// Creates the configured cluster at time zero, with every key at its initial version on its
  /// replicas.
  ///
  /// Throws if the configuration is inconsistent, for example with an unknown location or a
  /// duplicate name. Planned actions are checked only when due, because their target nodes may join
  /// in the meantime.
  public init(_ configuration: ClusterConfiguration) throws(ActionError) {
    box = Box(try State(configuration))
  }

  init(_ state: State) { box = Box(state) }

  /// Applies an action now and logs it. Throws the reason if the action can't be applied.
  public mutating func inject(_ action: Action) throws(ActionError) { try state.inject(action) }

  /// Processes every event up to and including `until`, and advances the clock to `until`.
  public mutating func run(until: Instant) {
    _ = run(until: until, maxEvents: .max)
  }

  /// Like `run(until:)`, but handles at most `maxEvents` events. Returns false if it hit that limit
  /// first. In that case the clock stays at the last handled event, and no event is skipped.
  public mutating func run(until: Instant, maxEvents: Int) -> Bool {
    state.run(until: until, maxEvents: maxEvents)
  }

  /// Processes events up to and including the next user-visible one, such as a message arrival, a
  /// finished job, a client operation or a gossip round.
  public mutating func stepEvent() { _ = state.step(describing: false) }

  /// Like `stepEvent()`, but returns a description of the event, or nil if there are no more
  /// events.
  public mutating func stepAndDescribe() -> StepView? { state.step(describing: true) }
}

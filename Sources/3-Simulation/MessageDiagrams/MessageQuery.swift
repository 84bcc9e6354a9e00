import ClusterSim
import Consistency

/// What a message diagram is about.
public enum MessageSubject: Hashable, Sendable {
  case key(String)
  /// What the other nodes believe about this node.
  case gossip(NodeID)
  /// The elections or failovers of a replica group.
  case election(group: GroupID)
}

/// Which part of a run a message diagram shows.
public struct MessageQuery: Equatable, Sendable {
  public let subject: MessageSubject
  public private(set) var from: Instant
  /// Where the diagram ends. If nil, it grows with the run.
  public private(set) var until: Instant?
  /// The trace numbers of the operations to draw. The writes that explain them are drawn too.
  public private(set) var operations: [UInt64] = []
  /// The write whose loss is to be drawn.
  private(set) var lostWrite: LostWrite?

  /// The faults that explain the operations. They get a row even if they began before `from`.
  private(set) var faults: [TimedAction] = []
  /// If the operation is drawn because it was slow, a clause that names the fault: `n1 is slow`.
  public var slowdown: String?
  /// The lost write on which a diagram of a whole key opens, until something happens after `openedAt`.
  private(set) var highlightedLoss: LostWrite?
  private(set) var openedAt = Instant.zero

  /// The values whose writes are to be drawn.
  var values: [UInt64] { [lostWrite?.value, lostWrite?.winner].compactMap { $0 } }

  /// Whether the diagram is about certain operations, rather than about all that happens to a key.
  public var isFocused: Bool { !operations.isEmpty || !values.isEmpty }

  /// How many events back a diagram of a key begins. This covers the whole run of a quiet cluster.
  private static let keyEvents = 30_000
  /// How many events back a diagram may begin in order to include a fault.
  private static let faultEvents = 1_000_000

  public init(_ subject: MessageSubject, from: Instant, until: Instant? = nil) {
    self.subject = subject
    self.from = max(.zero, from)
    self.until = until
  }

  /// The recent past of a subject. For gossip and elections, it begins just before the latest fault
  /// that can have affected the subject.
  public init(_ subject: MessageSubject, in simulation: Simulation) {
    let now = simulation.now
    func moment(eventsAgo events: Int) -> Instant {
      let share = Double(events) / Double(max(1, simulation.eventsProcessed))
      return Instant(nanoseconds: Int64(Double(now.nanoseconds) * max(0, 1 - share)))
    }
    func latestFault(of hosts: [NodeID]) -> Instant? {
      let recent = simulation.faults.filter { fault in
        fault.at >= moment(eventsAgo: Self.faultEvents) && fault.action.concerns(hosts, simulation)
      }
      return (recent.first(where: \.isActive) ?? recent.last)?.at
    }
    let settings = simulation.settings
    switch subject {
    case .key:
      self.init(subject, from: min(now - .seconds(1), moment(eventsAgo: Self.keyEvents)))
    case .gossip(let node):
      let round =
        settings.membership.detector == .swim
        ? settings.membership.swimPeriod : settings.membership.gossipInterval
      self.init(subject, from: (latestFault(of: [node]) ?? now) - round - round - round)
    case .election(let group):
      let beat =
        settings.storage.engine == .raft
        ? settings.raft.heartbeat
        : settings.replication.decider.hasVoters
          ? Metrics.samplePeriod : settings.replication.heartbeat
      let hosts = simulation.hosts(ofGroup: group) + simulation.world.voterHosts
      // Leadership can also change without a fault, as in a transfer or the first election.
      let change = simulation.groups.servers.leaderships.last { $0.group == group }?.from
      let recentChange = change.flatMap {
        $0 > .zero && $0 >= moment(eventsAgo: Self.faultEvents) ? $0 - .seconds(1) : nil
      }
      self.init(subject, from: (latestFault(of: hosts) ?? recentChange ?? now) - beat - beat)
    }
  }

  /// One operation. A stale read comes with the write that it missed.
  public init(_ trace: OperationTrace, in simulation: Simulation) {
    let timeout = simulation.settings.client.timeout
    let invoked = Instant(nanoseconds: trace.invoked)
    let from =
      trace.isStale ? invoked - SimDuration(nanoseconds: trace.staleBy) - timeout : invoked
    self.init(
      .key(simulation.keyName(trace.key)), from: from - SimDuration(nanoseconds: 1),
      until: invoked + timeout + simulation.settings.storage.timeout)
    operations = [trace.number]
  }

  /// A read, together with an earlier write.
  public init(_ read: OperationTrace, after write: OperationTrace, in simulation: Simulation) {
    self.init(read, in: simulation)
    from = min(from, Instant(nanoseconds: write.invoked - 1))
    operations = [write.number, read.number]
  }

  /// The operations that make a history not linearizable. Nil if none of them is known.
  public init?(_ violation: LiveChecker.Violation, in simulation: Simulation) {
    guard let first = violation.operations.compactMap(\.invokeTime).min() else { return nil }
    self.init(
      .key(simulation.keyName(violation.key)), from: Instant(nanoseconds: first - 1),
      until: Instant(nanoseconds: violation.at) + simulation.settings.client.timeout)
    operations = violation.tags.filter { $0 > 0 }
    if operations.isEmpty { return nil }
  }

  /// An acknowledged write, up to the moment at which it was lost.
  public init(_ write: LostWrite, in simulation: Simulation) {
    self.init(
      .key(write.key), from: write.acknowledged - simulation.settings.client.timeout,
      until: write.at + .seconds(1))
    lostWrite = write
  }

  /// All that happened to a lost write's key, opened on the loss.
  public init(keyOf write: LostWrite, in simulation: Simulation) {
    self.init(.key(write.key), in: simulation)
    from = min(from, MessageQuery(write, in: simulation).from)
    (highlightedLoss, openedAt) = (write, simulation.now)
  }

  /// The same query, with rows for the faults that explain it.
  public func showing(_ faults: [FaultTimeline]) -> MessageQuery {
    var query = self
    query.faults = faults.sorted { $0.at < $1.at }.map { TimedAction(at: $0.at, action: $0.action) }
    return query
  }
}

extension Action {
  /// Whether the action can affect one of these hosts or their links.
  func concerns(_ hosts: some Sequence<NodeID>, _ simulation: Simulation) -> Bool {
    switch self {
    case .partition: true
    case .restart(let name), .thaw(let name), .recover(let name):
      hosts.contains { simulation.world.name($0) == name }
    default: host.map { name in hosts.contains { simulation.world.name($0) == name } } ?? true
    }
  }
}

extension Simulation {
  /// The key of the latest request that was sent by hand or planned by the scenario.
  public var lastRequestedKey: String? {
    pastActions.reversed().lazy.compactMap(\.action.requestedKey).first
  }

  /// Whether the workload sends requests for this key.
  public func hasTraffic(on key: String) -> Bool {
    settings.workload.hasTraffic
      && world.keys.number(of: key).map { $0 < settings.workload.keys } == true
  }

  /// The number of replica groups that elect a leader or promote a primary.
  public var electingGroups: Int {
    groups.hasLeaders ? groups.servers.groups.count : 0
  }

  /// The hosts of a replica group's voting servers.
  public func hosts(ofGroup group: GroupID) -> [NodeID] {
    group.index < groups.servers.groups.count ? groups.servers.hosts(ofGroup: group) : []
  }

  /// When a server last became a leader or stopped being one.
  public var lastLeaderChange: Instant? {
    groups.servers.leaderships.map { $0.until ?? $0.from }.max()
  }

  /// The group whose election is of most interest: the one whose leader changed or died last, or
  /// else the one that holds `key`. Nil if the engine has no leaders.
  public func electingGroup(near key: String) -> GroupID? {
    guard electingGroups > 0 else { return nil }
    let changed = groups.servers.leaderships.filter { $0.until != nil }
      .max { $0.until! < $1.until! }
    return changed?.group ?? world.keys.number(of: key).map(world.shardGroup) ?? .first
  }
}

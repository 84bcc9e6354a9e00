/// The state that all components share: the clock, the event queue, the hosts, the network, key
/// placement and the run's records.
///
/// Put state here if several components read it. State that only one component needs stays in
/// that component.
///
/// The world has 6 kB and is passed as `inout`, so a careless call copies it. Code that runs for
/// every request is therefore `mutating`, or gets only the part that it needs. A class would avoid
/// that care, but `bench quorum` loses a tenth with it, and the compiler would no longer catch a
/// read of one fork that changes another.
@usableFromInline
package struct World: Sendable {
  let configuration: ClusterConfiguration
  /// The settings as they are now. Actions that add or remove machines keep them up to date.
  var settings: Settings
  /// The configured locations, followed by those that were added during the run.
  package var locations: [ClusterConfiguration.Location]
  package var now = Instant.zero
  var eventsProcessed = 0
  var standstill = StandstillCheck()
  var queue = EventQueue()
  package var messages = ExclusiveSlab<Message>()
  var hash = StateHash()

  // Hosts, by host number.
  package var hosts = ExclusiveArray<Host>()
  package var members: ContiguousArray<Member?> = []
  var census = BeliefCensus()
  /// For each location, the working storage nodes that its clients can reach through a coordinator.
  /// If the clients have a choice of coordinators, this assumes the one that reaches the most
  /// nodes.
  var reach: [NodeSet] = []
  /// For each client location, the location of the coordinator that those clients are assumed to
  /// use. The candidates are the reachable coordinators in the clients' own location or, if there
  /// are none, all reachable coordinators. The candidate that can reach the most nodes is chosen.
  var coordinatorLocations: [Int] = []
  var storageNodes: [NodeID] = []
  var cacheServers: [NodeID] = []
  var clientHosts: [NodeID] = []
  var balancerHosts: [NodeID] = []
  var webServers: [NodeID] = []
  var tierHosts: [NodeID] = []
  /// Hosts that vote on failovers but store no data.
  package var voterHosts: [NodeID] = []
  /// For each location, the tiers that a client's request passes through before the load balancer,
  /// in order.
  var entryPoints: [[EntryPoint]] = []
  /// `servingLocations[i]` is the location whose web servers handle requests from the users in
  /// location `i`.
  var servingLocations: [Int] = []
  /// The tiers that web servers call for each request, as indexes into `TierCatalog` in ascending
  /// order.
  package var calledTiers: [UInt16] = []
  var writeQueue: WriteQueue?
  /// For each user, the web server to which a sticky session binds that user. Empty without sticky
  /// sessions.
  var cookies: [NodeID?] = []
  /// Follow-up work that components have requested during the current event. It runs when the event
  /// ends.
  package var deferred = Deferred()
  /// When the last fault ended, in nanoseconds, or `.max` while a fault is active.
  var faultFreeSince: Int64 = 0
  /// The index of the tier whose code is executing now. New tier messages and timers are addressed
  /// to this tier.
  var currentTier: UInt16 = 0

  package var network = Network()
  /// The base latency in nanoseconds for each pair of locations. Empty if it is the same for all
  /// pairs.
  var baseLatencies: ContiguousArray<Int64>
  var streams = StreamOrder()
  var networkStream: RandomStream
  var replicaDelayStream: RandomStream
  var messageCount = MessageCount()
  /// The messages sent in the current event. It is nil unless a `MessageRecorder` runs this copy.
  package var sentMessages: [(handle: UInt64, message: Message)]?
  /// Whether `metrics.probe` exists. This is cheaper to test for every message.
  var isProbed = false
  var retransmissions = Retransmissions()
  /// The number of datagrams that the network duplicated.
  var duplicates = 0

  // Clients and their requests in flight.
  package var clients: ContiguousArray<ClientGroup> = []
  package var operations = ExclusiveSlab<Operation>()
  var operationDeadlines = DeadlineQueue()
  package var coordinations = ExclusiveSlab<Coordination>()
  var coordinationDeadlines = DeadlineQueue()
  package var namedClients = NamedClients()
  package var scripts = ScriptedRequests()

  // The assignment of keys to shards and replica groups. It is nil with the leaderless engine.
  var sharded: ShardedKeys?
  package var keys: KeyTable
  var placement: ClusterPlacement
  /// The mapping of keys to replicas that will apply once the current rebalancing has finished.
  var pendingPlacement: ClusterPlacement?
  /// A counter that increases whenever the mapping of keys to replicas changes.
  var placementRevision = 0
  /// The nodes that have joined at a given position, each with its one token.
  var joinTokens: [(node: NodeID, token: UInt64)] = []

  // The metrics recorded during the run.
  package var metrics: Metrics
  package var traces: TraceRing
  var log = EventLog()
  package var ledger = WriteLedger()
  var queuedWrites = QueuedWrites()
  package var items = Items()
  var divergentWrites = DivergentWrites()
  package var vector = VectorVersions()
  var delays = DelaySamples()
  var keysMoved = 0
  var bytesMoved = 0
  /// Whether any node has ever been drained, meaning that it handed over its keys and left the
  /// ring.
  var hasDrained = false
  var hintsStored = 0
  var hintsDelivered = 0
  var hintsDropped = 0
  var hintsOverLimit = 0
  /// The number of hints that were lost. A hint is lost if its node loses the disk, or is killed
  /// before syncing the hint.
  var hintsLost = 0

  /// A deliberate bug that tests inject to verify the checkers.
  var plantedBug: PlantedBug?

  init(_ configuration: ClusterConfiguration) {
    let settings = configuration.settings
    self.configuration = configuration
    self.settings = settings
    locations = configuration.locations
    networkStream = RandomStream(seed: configuration.seed, for: .network)
    replicaDelayStream = RandomStream(seed: configuration.seed, for: .replicaDelays)
    keys =
      configuration.trace.map { KeyTable(names: $0.names, scale: settings.ringScale) }
      ?? KeyTable(settings.workload, scale: settings.ringScale)
    placement = ClusterPlacement(
      configuration.ringMembers,
      ClusterPlacement.Rules(settings, locations: configuration.locations.map(\.name)), keys: keys)
    baseLatencies = settings.baseLatencies(between: configuration.locations.map(\.name))
    metrics = Metrics(locations: configuration.locations.count)
    traces = TraceRing(settings.observe)
    entryPoints = configuration.locations.map { _ in [] }
    servingLocations = Array(configuration.locations.indices)
  }

  /// Whether keys are sharded across replica groups rather than placed on a ring.
  package var hasGroups: Bool { settings.storage.engine != .leaderless }

  /// Sets a timer on a host, with `delay` in nanoseconds. Killing the host cancels the timer.
  @inline(__always)
  mutating func setTimer(_ node: NodeID, _ kind: EventKind, value: UInt64 = 0, after delay: Int64) {
    queue.push(
      time: now.nanoseconds + delay, kind: kind, node: node.rawValue, a: hosts[node.index].epoch,
      b: value)
  }

  mutating func note(_ kind: LogEntry.Kind, _ text: String, milestone: LogEntry.Milestone? = nil) {
    log.append(LogEntry(at: now, kind: kind, text: text, milestone: milestone))
  }

  /// Logs an event of a replica group. A lone group needs no name.
  mutating func note(inGroup group: GroupID, _ text: String) {
    note(.storage, label(ofGroup: group) + text)
  }

  func label(ofGroup group: GroupID) -> String {
    let isAlone =
      group == .first && sharded?.directory.shards.contains { $0.group != .first } != true
    return isAlone ? "" : settings.name(ofGroup: group) + ": "
  }

  /// Logs an action. Call this once the action is known to be valid.
  mutating func note(_ issued: IssuedAction) { note(issued.source, issued.action.text) }

  mutating func note(_ kind: LogEntry.Kind, _ host: NodeID, _ what: HostEvent.Kind) {
    let event = HostEvent(kind: what, hosts: [name(host)])
    log.append(LogEntry(at: now, kind: kind, text: event.text, hostEvent: event))
  }

  /// Adds a host and returns its number.
  mutating func addHost(
    _ name: String, _ kind: HostKind, location: Int, weight: Int = 1, role: Lifecycle.Role = .none
  ) -> NodeID {
    let id = NodeID(UInt16(hosts.count))
    hosts.append(
      Host(
        name: name, kind: kind, location: location, weight: weight, role: role,
        stream: RandomStream(seed: configuration.seed, for: .host, index: UInt64(id.index))))
    switch kind {
    case .storage:
      hosts[id.index].machineKind = .replica
      hosts[id.index].workerCount = settings.host.workers
    case .web:
      hosts[id.index].machineKind = .web
      hosts[id.index].workerCount = settings.path.workers
    case .cache: hosts[id.index].machineKind = .cache
    case .clients, .balancer, .tier, .voter: break
    }
    members.append(nil)
    streams.grow(to: hosts.count)
    return id
  }
}

/// An action that is being applied, and who issued it: the user or the scenario's plan.
struct IssuedAction {
  let action: Action
  let source: LogEntry.Kind
}

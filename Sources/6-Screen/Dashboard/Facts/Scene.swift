import ClusterSim
import Dials
import Lessons
import MessageDiagrams
import Plots
import Predictions
import Products
import ScenarioFiles
import Studies

/// Everything that one frame shows. A new scene is computed for every frame and shared by the
/// panels. It is a class to avoid copying the `Simulation` that it holds, which would take longer
/// than drawing a panel.
public final class Scene {
  public let simulation: Simulation
  public let state: AppState
  let status: SessionStatus
  public let lesson: LessonRunner?
  /// The forks that measure the cost of each action and the effect of alternative settings.
  public let counterfactuals: Counterfactuals
  /// What earlier frames have computed, if the scene is drawn. A key press needs little of it, so
  /// everything that is derived from the simulation is lazy.
  private let cache: DrawCache?
  private lazy var record: NodeRecord = {
    let real = cache?.record ?? NodeRecord(simulation.storageViews)
    return hidesCause ? real.withoutHostFaults : real
  }()
  /// The state of the storage nodes, in ID order. Faults are hidden if a lesson asks the learner to
  /// find them.
  var nodes: [HostView] { record.nodes }
  private(set) lazy var colors = NodeColors(nodes)
  /// The index in `nodes` of the node as which a picture of the whole cluster sees its membership.
  private(set) lazy var observer: Int? = observer(among: Array(nodes.indices))
  var detection: FailureDetection { FailureDetection(settings) }
  /// What Raft or the failover voters know about each host, by `NodeID.index`.
  private(set) lazy var contacts = simulation.contacts
  private var silences: [NodeID?: [Silence?]] = [:]
  /// The latest threshold of any node, or nil if there is no failure detector.
  private(set) lazy var longestThreshold =
    settings.storage.engine == .raft
    ? settings.raft.electionMax
    : silences(seenBy: viewpoint.observerID).compactMap { $0?.thresholds.last }.max()
  private(set) lazy var raftGroups = simulation.raftGroups
  /// The latest fault on each host's own links, such as `lossy`, by the host's name.
  private(set) lazy var linkFaults: [String: Verb] = {
    let actions = hidesCause ? [] : simulation.activeFaultTimelines.map(\.action)
    let own = actions.filter { $0.record.group == .network && !$0.isPartition }
    return Dictionary(own.compactMap { action in action.host.map { ($0, action.verb) } }) { $1 }
  }()
  /// The replicas whose logs differ from the primary's, and that it won't take back until they are wiped.
  private(set) lazy var divergedNodes: [NodeID] = {
    let replication = settings.replication
    guard !replication.rejoinsDiverged, replication.decider == .leaseStore else { return [] }
    return simulation.replicaGroups.joined()
      .filter { $0.isRunning && $0.isDivergent && $0.role == .replica }.map(\.host)
  }()
  private lazy var beliefs: [Belief?] = nodes.indices.map(viewpoint.belief)
  var up: Int { record.up }
  var present: Int { record.present }
  /// `shortages[location][key]` says whether that location reaches too few of the key's replicas.
  /// `usable[location]` is the share of the other keys.
  var shortages: [[Bool]] { cache?.shortages ?? [] }
  var usable: [Double] { cache?.usable ?? simulation.locationNames.map { _ in 1 } }
  let pictures: PictureCache
  let zooms: ZoomStudies
  var quorumPlayback: QuorumPlayback { cache?.quorumPlayback ?? QuorumPlayback() }
  var heartbeat: HeartbeatSpread? { cache?.heartbeat }
  /// The instrument that shows why clients are harmed.
  private(set) lazy var pointer = CausePointer(self)
  /// The dial of the zoomed panel, if it has one.
  private(set) lazy var dial = OpenDial(state, simulation, product: status.product)
  /// It has the same count of divergent keys as the cost panel's chart, so that the headline agrees
  /// with the chart.
  private(set) lazy var situation: Situation = Situation(simulation) {
    self.counterfactuals.recovery.counts.last ?? self.cache?.differingKeys ?? 0
  }
  /// The outcomes of client requests in the last two seconds, and the causes of failures and stale
  /// reads. Beside a lesson's text, the outcomes are those that it quotes.
  public private(set) lazy var diagnosis: Diagnosis = Diagnosis(
    simulation, table: lesson?.quotedRequests(in: simulation))
  /// What the clients of the whole cluster get.
  private(set) lazy var experience = diagnosis.experience
  public private(set) lazy var explanation = Explanation(simulation, diagnosis, whatIfs: whatIfs)
  private let whatIfs: WhatIfs?
  private let measuredWrites: WriteComparison?
  /// The run with the other option of a choice about writes, from which `writeComparison` has its other totals.
  let replay: Simulation?
  /// The scene of a lesson's `picturedReplay`.
  private(set) lazy var replayed: Scene? = {
    lesson?.picturedReplay?.counterpart.map { Scene($0, state, status: status, lesson: lesson) }
  }()
  /// The totals of a partition that tests a choice about writes.
  private(set) lazy var writeComparison: WriteComparison? =
    counterfactuals.comparedPartition(in: simulation).flatMap(simulation.writes(sentDuring:)).map {
      measuredWrites?.updated(real: $0, at: now) ?? WriteComparison(real: $0, at: now)
    }
  private(set) lazy var actionNames: ActionNames = (cache?.memo ?? Memo()).value(for: [keyInputs]) {
    ActionNames(of: simulation)
  }
  private(set) lazy var leaders = Leaders(simulation)
  /// A lesson's learner may have to find out that a link is lossy.
  private(set) lazy var links: Links = (cache?.memo ?? Memo()).value(for: [
    simulation.activeFaultTimelines.map(\.action), simulation.placement, present, settings,
    hidesCause,
  ]) { Links(simulation, hidesLoss: hidesCause) }
  /// The actions that the charts' time axes mark, latest first.
  private(set) lazy var markedActions = ActionRows.rows(self, limit: 12)
  private(set) lazy var votes = GroupVotes(ofGroup: followedGroup, simulation)
  private(set) lazy var writesAtRisk = hidesCause ? [] : simulation.writesAtRisk
  var countAtRisk: Int { writesAtRisk.total }
  private(set) lazy var product = status.product.flatMap { Product(named: $0, settings) }
  private(set) lazy var gossip = GossipSnapshot(simulation, nodes)
  private(set) lazy var diagramOutline = DiagramOutline(simulation)
  private(set) lazy var bottleneck = diagnosis.bottleneck(in: simulation)
  /// What the present settings promise from now on.
  private(set) lazy var promises = simulation.promises
  /// What `a` switches between.
  private(set) lazy var capChoice = counterfactuals.choice(in: simulation)
  /// CP or AP, during a partition.
  func capLabel(with settings: Settings) -> CAPLabel? {
    diagnosis.isPartitioned ? counterfactuals.label(with: settings, in: simulation) : nil
  }
  /// Whether the screen may say CP or AP. A quorum alone isn't linearizable, so it only leans toward CP.
  var namesCAPSides: Bool { settings.storage.engine != .leaderless }
  var needsOneReplica: Bool { promises.r == 1 && promises.w == 1 }
  /// Whom the followed key's writes wait for, and who elects its leader.
  private(set) lazy var rules =
    simulation.group(ofKey: state.followedKey).map(promises.rules(ofGroup:)) ?? promises.rules
  private(set) lazy var keyInputs = KeyInputs(self)
  private let objectives: [Condition]
  /// A latency objective of the scenario that the cluster misses.
  private(set) lazy var missedObjective = objectives.lazy.compactMap { [simulation] in
    $0.missedLatencyLimit(in: simulation)
  }.first
  var gossipSpread: GossipSpread { cache?.gossipSpread ?? GossipSpread() }
  private(set) lazy var predictions: [Prediction] = (cache?.memo ?? Memo()).value(for: [
    simulation.metrics.samples, simulation.steadyPeriod.since,
    simulation.activeFaultTimelines.count, settings,
  ]) { PredictionCatalog.all(simulation) }
  /// The host that keyboard shortcuts such as `K` act on.
  private(set) lazy var selectedHost = state.target(in: simulation)
  /// The selected host as an index into `nodes`, or nil if it is not a storage node.
  private(set) lazy var selected: Int? = selectedHost.flatMap { index(of: $0.id) }
  /// The followed key, such as `◆ user:1`. Of a split key, the panels follow only the first part.
  var followedLabel: String {
    var parts = 1
    for case .split(state.followedKey, let count) in simulation.pastActions.map(\.action) {
      parts = count
    }
    return "◆ " + state.followedKey + (parts > 1 ? " (part 1/\(parts))" : "")
  }

  /// The replicas of the database key that the user is tracking on the dashboard, in preference
  /// order.
  private(set) lazy var replicas: [NodeID] = simulation.replicas(ofKey: state.followedKey)

  public init(
    _ simulation: Simulation, _ state: AppState, status: SessionStatus = SessionStatus(),
    lesson: LessonRunner? = nil, counterfactuals: Counterfactuals = Counterfactuals(),
    whatIfs: WhatIfs? = nil, writes: WriteComparison? = nil, replay: Simulation? = nil,
    objectives: [Condition] = [],
    zooms: ZoomStudies = ZoomStudies(), cache: DrawCache? = nil
  ) {
    cache?.update(simulation, state, status, inLesson: lesson != nil)
    self.simulation = simulation
    self.state = state.fitting(simulation)
    self.status = status
    self.lesson = lesson
    self.counterfactuals = counterfactuals
    self.whatIfs = whatIfs
    (measuredWrites, self.replay) = (writes, replay)
    self.objectives = objectives
    self.zooms = zooms
    self.cache = cache
    pictures = cache?.pictures ?? PictureCache()
    if cache != nil { pictures.update(keyInputs) }
  }

  /// Returns whether the failure detector takes `nodes[index]` for alive, suspect or dead, or nil if
  /// it has no information about that node. With gossip, this is the observing node's belief.
  func belief(_ index: Int) -> Belief? { beliefs[index] }

  func belief(about node: HostView, of observer: NodeID?) -> Belief? {
    switch detection {
    case .gossip: observer.flatMap { simulation.belief(of: $0, about: node.id)?.belief }
    case _ where node.state == .left: .left
    case .heartbeats: contacts[node.id.index].flatMap { $0.isWatched ? $0.belief : nil }
    case .none: node.state == .killed ? .dead : .alive
    }
  }

  func silence(_ index: Int) -> Silence? { viewpoint.silence(index) }

  /// How close the failure detector is to giving up on each host, by `NodeID.index`.
  func silences(seenBy observer: NodeID?) -> [Silence?] {
    if silences[observer] == nil { silences[observer] = simulation.silences(seenBy: observer) }
    return silences[observer]!
  }

  var now: Instant { simulation.now }

  /// The parts of the top row.
  var location: [String] { state.location(in: simulation, after: status.trail) }

  /// Returns the number of whole seconds from `start` to the latest metrics sample. Panels are
  /// redrawn only once per sample, so measuring up to the current time could make them disagree
  /// with the status line.
  func wholeSeconds(since start: Instant) -> Int {
    let period = Metrics.samplePeriod.nanoseconds
    return Int(max(0, now.nanoseconds / period * period - start.nanoseconds) / 1_000_000_000)
  }
  /// Whether the learner must diagnose the fault. If so, nothing on the screen may name the fault.
  var hidesCause: Bool { lesson?.isUnguided ?? false }
  /// A host as the screen may show it: without its fault, if the learner must find that.
  func shown(_ id: NodeID) -> HostView {
    var host = simulation.host(id)
    if hidesCause { host.hideHostFault() }
    return host
  }
  /// Whether the screen may name the bottleneck. It must not if that would give away a lesson's
  /// answer.
  var marksBottleneck: Bool { !hidesCause && lesson?.stage != .asking }
  /// Whether time is stopped, either by pausing or because a lesson is waiting for the learner.
  var isStill: Bool { state.isPaused || lesson?.isPaused == true }
  var selectedName: String { selectedHost?.name ?? "a machine" }

  /// Whether a lesson is in progress. If so, the screen must not suggest other actions or reveal
  /// answers.
  var isInLesson: Bool { lesson.map { $0.stage != .done } ?? false }

  var isUndoable: Bool { state.undo.contains { $0.inverse(in: simulation) != nil } }

  var replicationFactor: Int { promises.n }

  var settings: Settings { simulation.settings }

  public func name(_ id: NodeID) -> String {
    nodes.first { $0.id == id }?.name ?? simulation.host(id).name
  }

  func index(of id: NodeID) -> Int? { nodes.firstIndex { $0.id == id } }

  /// Whether a node is working and can exchange messages with a location's clients.
  func answers(_ node: HostView, to location: Int) -> Bool {
    guard node.state == .up, !node.gray else { return false }
    guard location < simulation.clientHosts.count else { return true }
    return simulation.reachable(simulation.clientHosts[location], node.id)
  }
}

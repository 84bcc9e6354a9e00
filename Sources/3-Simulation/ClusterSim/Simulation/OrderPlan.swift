import Consistency
import Formatting

/// What an `OrderSearch` covers: a run's requests by hand, on a new cluster with the run's present
/// nodes and settings, and without its faults.
public struct OrderPlan: Equatable, Sendable {
  public static let maxRequests = 8

  public private(set) var configuration: ClusterConfiguration
  /// The requests in the run's order. Each names its client and its coordinator, and holds its
  /// messages.
  public private(set) var requests: [Action]
  /// Whether the requests must start in the run's order.
  private(set) var isNarrow = false
  /// Whether the run itself is not linearizable, although it had nothing that the plan leaves out.
  /// A search that finds no failing order has then missed one.
  private(set) var hasFailingRun: Bool

  /// Throws the reason if the run's orders can't be tried.
  public init(_ simulation: Simulation) throws(ActionError) {
    let (settings, sent) = (simulation.settings, simulation.clients.requestsByHand)
    if let reason = Self.refusal(of: settings) { throw ActionError(reason) }
    guard !sent.isEmpty else {
      throw ActionError("there is no request by hand to reorder; add a `write` and a `read`")
    }
    guard sent.count <= Self.maxRequests else {
      throw ActionError(
        "\(sent.count) requests by hand are too many to try every order; the limit is "
          + "\(Self.maxRequests)")
    }
    let traces = sent.map { simulation.traces.trace($0.trace) }
    let usesCache = settings.cache.enabled && traces.contains { $0?.cache != nil }
    let bypassesWrite = traces.contains { $0?.isRead == false && $0?.cache == nil }
    if usesCache,
      settings.cache.mode == .writeBack || settings.cache.mode.acceptsWrites && bypassesWrite
    {
      throw ActionError(
        "orders can't be tried with a write-back cache, or with writes that bypass a write-through "
          + "one; set cache.enabled to false")
    }

    var cluster = simulation.presentConfiguration()
    cluster.actions = []
    cluster.settings.network.loss = 0
    cluster.settings.storage.antiEntropy = false
    cluster.settings.observe.verdict = true
    cluster.settings.observe.traces = Settings().observe.traces
    configuration = cluster
    hasFailingRun =
      !Self.isDisturbed(simulation) && simulation.checker.concluded().linearizable == .no

    // The new cluster numbers its caches afresh.
    let caches = (usesCache ? cluster.locations : []).flatMap {
      Simulation.cacheNames(of: $0.name, servers: cluster.settings.cache.servers)
    }
    let taken = sent.compactMap(\.action.script?.client)
    var unusedNames = (1...).lazy.map { "client\($0)" }.filter { !taken.contains($0) }
      .makeIterator()
    requests = zip(sent, traces).map { request, trace in
      var script = request.action.script!
      script.client = script.client ?? unusedNames.next()
      script.heldReplicas = .all
      // Any write invalidates the caches, but only a read that went through one fills it.
      script.held = trace?.cache != nil || !request.action.isRead ? caches : []
      return request.action.sent(
        via: Self.coordinator(of: request.action, trace, simulation), script)
    }
    // The search decides what the latencies would, so runs with different seeds can share it.
    if !drawsReplicas { configuration.seed = 1 }
  }

  /// Why no requests at all can be tried under these settings, or nil if some can.
  public static func refusal(of settings: Settings) -> String? {
    if settings.storage.engine != .leaderless {
      return "trying every order needs storage.engine leaderless, not "
        + settings.storage.engine.rawValue
    }
    guard settings.workload.hasTraffic else { return nil }
    let path = settings.workload.rate > 0 ? "workload.rate" : "workload.greedy_rate"
    return "trying every order needs a run without traffic; set \(path) to 0"
  }

  /// Whether a run has had a fault, a dropped message or a changed setting.
  private static func isDisturbed(_ simulation: Simulation) -> Bool {
    simulation.state.injected.nextFault > 1
      || simulation.pastActions.contains { past in
        switch past.action {
        case .set, .dropMessage: true
        default: false
        }
      }
  }

  /// The node that coordinated a request. A cache hit had none, and gets the key's first replica.
  private static func coordinator(
    of request: Action, _ trace: OperationTrace?, _ simulation: Simulation
  ) -> String {
    let named = request.via.flatMap(simulation.hostID)
    let known = [trace?.coordinator, trace?.server, named].compactMap { $0 }
    let node =
      known.first(where: simulation.world.stayingNodes.contains)
      ?? simulation.replicas(ofKey: request.requestedKey!)[0]
    return simulation.world.name(node)
  }

  /// The plan with far fewer orders: its requests start in the run's order, and a coordinator's own
  /// replica answers at once.
  var narrowed: OrderPlan {
    var plan = self
    plan.isNarrow = true
    plan.requests = requests.map { request in
      var script = request.script!
      script.heldReplicas = .others
      return request.sent(via: request.via, script)
    }
    return plan
  }

  /// The same plan with `storage.blocking_read_repair`, or nil if reads already write back.
  public var withBlockingReadRepair: OrderPlan? {
    let storage = configuration.settings.storage
    guard !storage.blockingReadRepair, !storage.readWriteBack else { return nil }
    var plan = self
    plan.configuration.settings.storage.blockingReadRepair = true
    plan.hasFailingRun = false
    return plan
  }

  /// What is covered, as in `these 3 requests, without faults, timeouts or lost messages`.
  public var coverage: String {
    let what = requests.count == 1 ? "this request" : "these \(requests.count) requests"
    let through = dependsOnCoordinators ? ", through \(requests.compactMap(\.via).listed)" : ""
    return "\(what)\(through), without faults, timeouts or lost messages"
  }

  /// Whether other coordinators could give another result. A coordinator decides which replicas and
  /// caches are local, and has its own entry in a version vector.
  private var dependsOnCoordinators: Bool {
    isNarrow || configuration.locations.count > 1
      || configuration.settings.storage.versions == .vector
  }

  var usesCache: Bool { requests.contains { !$0.script!.held.isEmpty } }

  /// Whether the seed chooses the replicas of some request, so that other choices go untried.
  var drawsReplicas: Bool {
    requests.contains { request in
      let reads = !request.isWrite && request.script!.replicas.isEmpty
      return reads && draws(.read) || !request.isRead && draws(.write)
    }
  }

  private func draws(_ kind: Coordination.Kind) -> Bool {
    let storage = configuration.settings.storage
    return storage.targets(kind) == .quorum && storage.requiredResponses(kind) ?? 1 < storage.n
  }
}

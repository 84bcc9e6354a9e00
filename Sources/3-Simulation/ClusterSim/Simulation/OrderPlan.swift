import Formatting

/// What an `OrderSearch` covers: a run's requests by hand, on a new cluster with the run's present
/// nodes and settings, and without its faults.
public struct OrderPlan: Equatable, Sendable {
  public static let maxRequests = 8

  public let configuration: ClusterConfiguration
  /// The requests in the order in which they start. Each names its client and its coordinator, and
  /// holds all of its messages.
  public let requests: [Action]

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

    let caches = usesCache ? simulation.cacheServers.map(simulation.world.name) : []
    let taken = sent.compactMap(\.action.script?.client)
    var unusedNames = (1...).lazy.map { "client\($0)" }.filter { !taken.contains($0) }
      .makeIterator()
    requests = zip(sent, traces).map { request, trace in
      var script = request.action.script!
      script.client = script.client ?? unusedNames.next()
      script.holdsReplicas = true
      // Any write invalidates the caches, but only a read that went through one fills it.
      script.held = trace?.cache != nil || request.action.verb != "read" ? caches : []
      return request.action.sent(
        via: Self.coordinator(of: request.action, trace, simulation), script)
    }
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

  private init(configuration: ClusterConfiguration, requests: [Action]) {
    self.configuration = configuration
    self.requests = requests
  }

  /// The same plan with `storage.blocking_read_repair`, or nil if reads already write back.
  public var withBlockingReadRepair: OrderPlan? {
    let storage = configuration.settings.storage
    guard !storage.blockingReadRepair, !storage.readWriteBack else { return nil }
    var cluster = configuration
    cluster.settings.storage.blockingReadRepair = true
    return OrderPlan(configuration: cluster, requests: requests)
  }

  /// What is covered, as in `these 3 requests, through n1, n1 and n2, without faults`.
  public var coverage: String {
    let what = requests.count == 1 ? "this request" : "these \(requests.count) requests"
    return "\(what), through \(requests.compactMap(\.via).listed), without faults"
  }

  var usesCache: Bool { requests.contains { !$0.script!.held.isEmpty } }

  /// Whether the seed chooses the replicas of some request, so that other choices go untried.
  var drawsReplicas: Bool {
    let storage = configuration.settings.storage
    return requests.contains { request in
      let reads = request.verb != "write" && request.script!.replicas.isEmpty
      return reads && draws(.read, storage.readTargets)
        || request.verb != "read" && draws(.write, storage.writeTargets)
    }
  }

  private func draws(_ kind: Coordination.Kind, _ targets: Settings.Targets) -> Bool {
    let storage = configuration.settings.storage
    return targets == .quorum && storage.requiredResponses(kind).map { $0 < storage.n } == true
  }
}

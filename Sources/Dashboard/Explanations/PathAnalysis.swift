import CellUI
import ClusterSim
import Formatting
import Scenarios

/// Describes the stages (tiers) that a request passes through. The bottleneck stage is taken from
/// the current `Diagnosis`.
struct PathAnalysis {
  let stages: [PathStage]
  /// The index of the stage that limits throughput, and how busy its busiest host is.
  let bottleneck: (stage: Int, utilization: Double)?
  private let scene: Scene
  private var simulation: Simulation { scene.simulation }

  init(_ scene: Scene) {
    self.scene = scene
    let stages = scene.simulation.pathStages
    self.stages = stages
    bottleneck = scene.diagnosis.bottleneck(among: scene.servers).flatMap { host in
      stages.firstIndex { $0.hosts.contains(host.id) }.map { ($0, host.utilization) }
    }
  }

  static func title(_ stage: String) -> String {
    ["dns": "DNS", "cdn": "CDN", "people": "clients", "store": "database"][stage] ?? stage
  }

  /// The name and fault of the first stopped host in a stage of the request path. Web servers that
  /// are out of rotation are skipped, because they affect no requests.
  private func downHost(_ stage: Int) -> (name: String, word: String)? {
    let leftOut = simulation.webServers.indices.map(simulation.webServer).filter(\.isEjected)
      .map(\.host)
    for id in stages[stage].hosts where !leftOut.contains(id) {
      let host = simulation.host(id)
      if host.state != .up, let hostFault = Situation.hostFault(host) {
        return (hostFault.name, hostFault.word)
      }
    }
    return nil
  }

  var headline: Phrase {
    guard let clients = stages.first else { return "The first requests are under way." }
    let diagnosis = scene.diagnosis
    if let bottleneck {
      return .strong("Bottleneck: \(Self.title(stages[bottleneck.stage].name)). ")
        + (diagnosis.affectsClients ? Headline(scene).impact : "Requests are queuing.")
    }
    if diagnosis.isFailing { return Headline(scene).phrase() }
    let stale: Phrase =
      diagnosis.isStale
      ? .bold("\(NumberFormat.percent(diagnosis.staleShare)) of reads are stale. ", .stale) : ""
    if let line = backlogHeadline ?? cdnPurgeHeadline { return stale + line }
    let busiest = stages.max { $0.served < $1.served }!
    let database = NumberFormat.percent((stages.last?.arriving ?? 0) / max(1, clients.arriving))
    let share = NumberFormat.percent(busiest.served / max(1, clients.arriving))
    return (stale.isEmpty ? .strong("No bottleneck. ") : stale)
      + (busiest.served == 0
        ? "Every request reaches the database."
        : "The \(Self.title(busiest.name)) serves \(share) of requests, the database \(database).")
  }

  /// The headline shown while a purged CDN refills.
  private var cdnPurgeHeadline: Phrase? {
    guard let pastAction = simulation.pastActions.last,
      pastAction.action == .tier(verb: "purge-cdn"),
      simulation.now - pastAction.at < .seconds(10), let clients = stages.first,
      let cdn = stages.first(where: { $0.name == "cdn" })
    else { return nil }
    let share = NumberFormat.percent(cdn.served / max(1, clients.arriving))
    return .strong("The CDN was purged. ")
      + "It serves \(share) of requests while it refills."
  }

  /// The headline shown while the message queue has a backlog.
  private var backlogHeadline: Phrase? {
    guard let jobs = jobs, jobs.age > 1000 else { return nil }
    return .strong("The queue is long. ")
      + .bold(
        jobs.waiting == 1 ? "1 job waits" : "\(NumberFormat.count(jobs.waiting)) jobs wait", .stale)
      + ", the oldest for \(NumberFormat.duration(milliseconds: jobs.age)). No request waits for them."
  }

  /// The number of jobs in the message queue, and the age of the oldest in ms; nil without a queue.
  var jobs: (waiting: Int, age: Double)? {
    guard let queue = TierCatalog.all.first(where: { $0.name == "queue" }),
      let flow = queue.flow(simulation)
    else { return nil }
    let age = queue.definitions.first { $0.name == "age" }?.value(simulation)
    return (flow.waiting, age ?? 0)
  }

  /// The word that describes requests left unserved by a stage of the request path. If the stage is
  /// down, it can't reject them, so they are said to fail.
  func ending(_ index: Int) -> String { downHost(index) == nil ? "rejected" : "failed" }

  /// Explains why a stage of the request path serves or rejects the requests that go no further.
  func reason(_ index: Int, isRefused: Bool) -> String {
    let stage = stages[index]
    guard isRefused else { return stage.name == "cdn" ? "from edge servers" : "from memory" }
    if let downHost = downHost(index) { return "\(downHost.name) is \(downHost.word)" }
    switch stage.name {
    case "web": return "no worker is free"
    case "proxy": return "over the rate limit"
    case "balancer": return "no healthy web server"
    case "cdn": return "the origin failed"
    default:
      let main = scene.diagnosis.failures.first { $0.hosts.contains(where: stage.hosts.contains) }
      return main?.title(simulation).lowercased() ?? "timed out"
    }
  }
}

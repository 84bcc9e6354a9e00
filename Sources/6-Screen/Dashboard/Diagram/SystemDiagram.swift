import CellUI
import ClusterSim
import Formatting
import ScenarioFiles
import Studies

/// Fills the boxes of the system diagram with the cluster's current measurements.
struct SystemDiagram {
  let scene: Scene
  let glyphs: Glyphs
  private var simulation: Simulation { scene.simulation }
  private var outline: DiagramOutline { scene.diagramOutline }
  private var bottleneck: Bottleneck? { scene.marksBottleneck ? scene.bottleneck : nil }

  /// The boxes to draw. A dotted box stands for a tier that the user could add. All dotted boxes
  /// are shown while the diagram is open or the list of improvements is open. Otherwise a
  /// dotted box is shown only if it is in the middle row or marks a bottleneck.
  var boxes: [DiagramBox] {
    let isBuilding = scene.state.focus == .path || scene.state.showsImprovements
    let selection = scene.state.focus == .path ? outline.resolve(scene.state.diagram) : nil
    return outline.boxes.compactMap { id in
      var box = box(id)
      guard isBuilding || !box.isDotted || box.bottleneck != nil || outline.band(of: id) == .middle
      else { return nil }
      box.isSelected = id == selection?.box
      if box.isSelected { box.selectedMachine = selection?.machine }
      return box
    }
  }

  private func box(_ id: BoxID) -> DiagramBox {
    switch id {
    case .users: return users
    case .dataCenter: return dataCenters
    case .tier(let tier): return box(tier)
    case .replica: return dotted(id, ["Replica"], "more reads", "reads")
    case .shard where scene.settings.storage.engine == .leaderless:
      return dotted(id, ["Node"], "more capacity", "capacity")
    case .shard: return dotted(id, ["Shard"], "more writes", "writes")
    case .dns: return DiagramBox(id: id, titles: ["DNS"], machines: machines(in: id))
    case .otherServers:
      let members = simulation.tierMembers
      let live = (members.before + members.behind).filter { $0.tier == "realtime" }.map(\.host)
      let titles =
        live == outline.hosts(in: id) ? ["Live updates", "Live"] : ["Other servers", "Other"]
      return DiagramBox(id: id, titles: titles, machines: machines(in: id))
    }
  }

  private func dotted(_ id: BoxID, _ titles: [String], _ purpose: String...) -> DiagramBox {
    DiagramBox(id: id, titles: titles, isDotted: true, notes: [purpose.map(Phrase.soft)])
  }

  /// The color in which the bottleneck is drawn. It is red only while requests are failing.
  private var bottleneckRole: Role { scene.diagnosis.isDisrupted ? .failed : .strong }

  // MARK: Users and data centers

  private var locationsWithUsers: [Int] {
    let totals = simulation.metrics.outcomes.totals
    return totals.indices.filter { totals[$0].total > 0 }
  }

  private var users: DiagramBox {
    let diagnosis = scene.diagnosis
    var box = DiagramBox(id: .users, titles: ["Users"])
    let total = [Phrase(DiagramBox.label(diagnosis.rate))]
    let names = simulation.shortLocationNames
    let byLocation = locationsWithUsers.map { location in
      let outcomes = diagnosis.byLocation[location]
      let rate = diagnosis.rate * Double(outcomes.total) / Double(max(1, diagnosis.outcomes.total))
      let short = NumberFormat.compact(rate.rounded())
      return [
        (names[location], DiagramBox.label(rate)), (names[location], short),
        (String(names[location].prefix(4)), short),
      ].map { Phrase($0, Style(.location(location))) + " \($1)" }
    }
    box.alert = simulation.rampTarget.map { [.soft("→ " + NumberFormat.count(Int($0)))] } ?? []
    box.notes = [total] + (byLocation.count > 1 ? byLocation : [])
    return box
  }

  private var dataCenters: DiagramBox {
    let names = simulation.shortLocationNames
    let entry: SystemTier = outline.boxes.contains(.tier(.balancer)) ? .balancer : .database
    let entries = outline.machines.filter { $0.tier == entry }
    let built = names.indices.filter { location in entries.contains { $0.location == location } }
    var box = dotted(
      .dataCenter, ["Second data center", "Data center"], "survives an outage", "redundancy")
    if built.count > 1 {
      var list = Phrase()
      for location in built {
        let isUp = entries.contains { $0.location == location && $0.phase != .down }
        list += Phrase((list.isEmpty ? "" : " ") + names[location], Style(.location(location)))
        if !isUp { list += .bold(" \(glyphs.dead)", .failed) }
      }
      box = DiagramBox(
        id: .dataCenter, titles: ["Data centers"],
        notes: [[list, Phrase(counted(built.count, "location"))]])
    } else if let far = locationsWithUsers.first(where: { !built.contains($0) }) {
      box.notes = [[.soft("for users in \(names[far])"), .soft("in \(names[far])")]]
    }
    let latencies = locationsWithUsers.flatMap { from in
      built.filter { $0 != from }.compactMap { simulation.links(from: from, to: $0).latency }
    }
    if let longest = latencies.max() {
      let time = NumberFormat.duration(milliseconds: 2 * longest / 1e6)
      box.notes.append([.soft("\(time) round trip"), .soft("\(time) RTT")])
    }
    if bottleneck == .distance { (box.titles, box.bottleneck) = (["Distance"], bottleneckRole) }
    return box
  }

  // MARK: Tiers

  private func box(_ tier: SystemTier) -> DiagramBox {
    let traffic = simulation.traffic(at: tier)
    var box = placeholder(tier, isOn: traffic != nil)
    box.machines = machines(in: box.id)
    guard !box.machines.isEmpty else { return box }
    box.isDotted = false
    box.rate = traffic?.arriving
    box.notes = (notes(tier, traffic) + [sizes(tier)]).filter { !$0.isEmpty }
    box.alert = rejections(traffic) ?? backlog(tier) ?? staleReads(tier) ?? []
    if bottleneck == .tier(tier) {
      box.bottleneck = bottleneckRole
      let busiest = box.machines.compactMap(\.utilization).max() ?? 0
      for index in box.machines.indices where scene.diagnosis.isDisrupted {
        box.machines[index].isOverloaded = box.machines[index].utilization ?? 0 >= 0.85 * busiest
      }
    }
    return box
  }

  private func placeholder(_ tier: SystemTier, isOn: Bool) -> DiagramBox {
    let id = BoxID.tier(tier)
    return switch tier {
    case .cdn: dotted(id, ["CDN"], "static files", "files")
    case .proxy: dotted(id, ["Proxy"])
    case .balancer: dotted(id, ["Balancer"])
    case .web: dotted(id, ["Web servers", "Web"], "app code")
    case .sessions:
      dotted(id, ["Session store", "Sessions"], isOn ? "now sticky" : "shared logins", "logins")
    case .services: dotted(id, ["Services"], "microservices", "app logic")
    case .cache: dotted(id, ["Cache"], "hot reads")
    case .queue: dotted(id, ["Queue"], "async writes", "writes")
    case .database: dotted(id, ["Database", "DB"])
    }
  }

  private func notes(_ tier: SystemTier, _ traffic: TierTraffic?) -> [DiagramBox.Line] {
    func share(_ part: KeyPath<TierTraffic, Double>) -> Double? {
      traffic.flatMap { $0.arriving > 0 ? min(1, $0[keyPath: part] / $0.arriving) : nil }
    }
    func percent(_ share: Double) -> String { "\(NumberFormat.wholePercent(share))%" }
    switch tier {
    case .cdn, .proxy, .cache:
      let quoted = tier == .cache ? scene.lesson?.quotedValue(of: "hit_ratio", in: simulation) : nil
      guard let hits = quoted ?? share(\.hits), hits > 0 || tier != .proxy else { return [] }
      let ratio = Phrase(percent(hits) + " hits")
      return [
        [ratio + .soft(", " + DiagramBox.label(traffic?.hits)), ratio, Phrase(percent(hits))]
      ]
    case .web: return [healthChecks, blockedWorkers]
    case .queue:
      let waiting = NumberFormat.count(simulation.messageQueue?.flow.waiting ?? 0) + " waiting"
      let rate = DiagramBox.label(traffic?.arriving)
      if backlog(tier) != nil { return [[Phrase(rate)]] }
      return [(rate.isEmpty ? [] : [Phrase(rate) + .soft(", " + waiting)]) + [.soft(waiting)]]
    case .database:
      let reads = share(\.writes).map { percent(1 - $0) }
      return [
        reads.map { [Phrase("\($0) of its load is reads"), Phrase("\($0) reads")] } ?? [],
        replication,
      ]
    case .balancer, .sessions, .services: return []
    }
  }

  /// Shows how close a web server is to being ejected by its load balancer, or to returning to
  /// rotation.
  private var healthChecks: DiagramBox.Line {
    let serving = outline.machines.filter {
      $0.tier == .web && [.serving, .down].contains($0.phase)
    }
    let server = serving.lazy.compactMap { simulation.webServers.firstIndex(of: $0.id) }
      .map(simulation.webServer).first { $0.probes > 0 }
    guard let server else { return [] }
    let count = "\(server.probes)/\(server.threshold)"
    let result = server.isUsed ? "failed" : "passed"
    let name = scene.name(server.host)
    return [
      "\(name) \(result) \(count) health checks", "\(name) \(result) a check",
      "\(name) \(result) \(count)",
    ].map { Phrase($0) }
  }

  /// A note that says why the web servers have no free workers although their bars aren't full. A
  /// worker that waits for another tier does no work, but takes no other request either.
  private var blockedWorkers: DiagramBox.Line {
    let serving = Set(outline.machines.filter { $0.phase == .serving }.map(\.id))
    let servers = simulation.webServers.indices.filter {
      serving.contains(simulation.webServers[$0])
    }
    guard let fullest = servers.map(simulation.webServer).max(by: { $0.occupancy < $1.occupancy }),
      fullest.occupancy >= Bottleneck.saturation || bottleneck == .tier(.web)
    else { return [] }
    let waiting = fullest.occupancy - simulation.sustainedUtilization(of: fullest.host)
    guard waiting >= 0.05 else {
      let isFull = fullest.occupancy >= Bottleneck.saturation && scene.diagnosis.isDisrupted
      return isFull ? ["no worker is free", "no free worker"] : []
    }
    let share = "+\(NumberFormat.wholePercent(waiting))%"
    let tiers = [SystemTier.sessions, .services, .cache, .database].map(Bottleneck.tier)
    let awaited = bottleneck.flatMap { tiers.contains($0) ? $0.title : nil } ?? "other tiers"
    return ["\(share) blocked on \(awaited)", "\(share) blocked"]
      .map { Phrase($0) }
  }

  private var replication: DiagramBox.Line {
    let shards =
      scene.leaders.groups > 1 ? ", " + counted(scene.leaders.groups, scene.leaders.shardWord) : ""
    let factor = "N=\(scene.replicationFactor)" + shards
    return [.soft(scene.settings.storage.engine.rawValue + ", " + factor), .soft(factor)]
  }

  /// Returns a line that shows the number, size and total price of a tier's machines.
  private func sizes(_ tier: SystemTier) -> DiagramBox.Line {
    guard [.web, .services, .cache, .database].contains(tier) else { return [] }
    let machines = outline.machines.filter { $0.tier == tier }
    let workers = machines[0].workers
    let size =
      machines.contains { $0.workers != workers } ? "mixed" : MachineSize.text(workers: workers)
    let all = machines.count == 1 ? size : "\(NumberFormat.count(machines.count)) × \(size)"
    // Other lessons aren't about money, or have prices of their own.
    guard !scene.isInLesson || scene.lesson?.step?.growth != nil else { return [.soft(all)] }
    let price = NumberFormat.dollars(machines.reduce(0) { $0 + $1.price })
    return [.soft("\(all), \(price)"), .soft(all)]
  }

  // MARK: Alerts

  private func rejections(_ traffic: TierTraffic?) -> DiagramBox.Line? {
    guard let traffic, traffic.rejected >= max(1, traffic.arriving * Diagnosis.failingThreshold)
    else { return nil }
    let rate = DiagramBox.label(traffic.rejected)
    return ["▼ \(rate) rejected", "\(rate) rejected", "▼ \(rate)"].map { .bold($0, .failed) }
  }

  /// Returns a warning line for the tier's box if its queue or a replica is more than a second
  /// behind.
  private func backlog(_ tier: SystemTier) -> DiagramBox.Line? {
    if tier == .queue, let queue = simulation.messageQueue, queue.age > .seconds(1) {
      let waiting = NumberFormat.count(queue.flow.waiting)
      let age = NumberFormat.duration(queue.age)
      return ["\(waiting) waiting, \(age)", "\(waiting) waiting", waiting].map { .bold($0, .stale) }
    }
    guard tier == .database, let lag = simulation.replicationMetrics?.worstLag, lag > .seconds(1)
    else { return nil }
    let time = NumberFormat.duration(lag)
    return [.bold("replica lag \(time)", .stale), .bold("lag \(time)", .stale)]
  }

  /// Returns a line that shows the share of all reads that are stale because of this tier, or nil
  /// if the tier is not a main cause of stale reads.
  private func staleReads(_ tier: SystemTier) -> DiagramBox.Line? {
    let own = scene.diagnosis.staleReads.filter {
      $0.kind.isStaleInDatabase ? tier == .database : SystemTier(rawValue: $0.kind.rawValue) == tier
    }
    guard scene.diagnosis.mainStaleReads.contains(where: { $0.kind == own.first?.kind }),
      !scene.hidesCause
    else { return nil }
    let share = NumberFormat.percent(scene.diagnosis.staleShare * own.reduce(0) { $0 + $1.share })
    return ["adds \(share) stale reads", "adds \(share) stale", "+\(share) stale"].map {
      .bold($0, .stale)
    }
  }

  // MARK: Machines

  private func machines(in box: BoxID) -> [DiagramBox.Machine] {
    let views = outline.machines.filter { .tier($0.tier) == box }
    guard !views.isEmpty else { return outline.hosts(in: box).map { machine(scene.shown($0)) } }
    let hasWork =
      [.web, .services, .cache, .database].contains(views[0].tier)
      || views.contains { $0.work > .zero }
    let nodes = Dictionary(uniqueKeysWithValues: scene.nodes.map { ($0.id, $0) })
    return views.map { view in
      var machine = machine(nodes[view.id] ?? scene.shown(view.id))
      if hasWork { machine.utilization = simulation.sustainedUtilization(of: view.id) }
      if hasWork, machine.detail.isEmpty, machine.condition == nil {
        machine.detail = view.size?.rawValue ?? ""
      }
      switch view.phase {
      case .starting, .draining, .restarting:
        machine.condition = Mark(glyph: glyphs.joining, word: "\(view.phase)", style: .text)
        machine.detail = ""
      case .serving, .down:
        if let index = simulation.webServers.firstIndex(of: view.id) {
          addHealthChecks(simulation.webServer(index), to: &machine)
        }
      }
      return machine
    }
  }

  private func machine(_ host: HostView) -> DiagramBox.Machine {
    var machine = DiagramBox.Machine(id: host.id, name: host.name, color: scene.colors[host])
    if outline.hasSeveralLocations {
      machine.detail = simulation.shortLocationNames[host.location]
    }
    if host.queue > 0 { machine.detail = "queue \(NumberFormat.compact(host.queue))" }
    if scene.leaders.leads[host.id]?.groups ?? 0 > 0 { machine.badge = .strong("★") }
    let truth = Words.truth(host, glyphs)
    if host.state != .up || host.gray {
      (machine.condition, machine.detail) = (truth, "")
    } else if host.slowFactor > 1 {
      (machine.badge, machine.detail) = (.strong("\(truth.glyph)"), truth.word)
    } else if let fault = scene.facts(of: host).fault {
      machine.badge = .strong("≈")
      machine.detail = fault.rawValue
    } else if scene.facts(of: host).isBeyondPartition {
      machine.badge = .bold("✂", .failed)
    }
    return machine
  }

  /// Annotates a web server with its health as the load balancer sees it, which can differ from the
  /// server's actual state.
  private func addHealthChecks(_ server: WebServerView, to machine: inout DiagramBox.Machine) {
    if machine.condition != nil {
      machine.detail = server.isUsed ? "in use" : server.isEjected ? "ejected" : ""
    } else if server.isEjected {
      machine.condition = Mark(glyph: glyphs.dead, word: "ejected", style: Style(.failed))
      machine.detail = ""
    }
    if server.probes > 0 { machine.detail = "\(server.probes) of \(server.threshold)" }
  }
}

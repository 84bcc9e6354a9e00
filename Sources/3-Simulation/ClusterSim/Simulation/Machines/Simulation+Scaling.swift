import Formatting

// The actions `add`, `remove` and `resize`.
extension Simulation.State {
  /// Logs the action and applies a multi-step change. If any step throws, all steps are undone.
  /// Each setting that the action changes is logged as a `set`.
  mutating func atomically(
    _ issued: IssuedAction, _ change: (inout Self) throws(ActionError) -> Void
  ) throws(ActionError) {
    let before = self
    prepareForChange()
    world.note(issued)
    do {
      try change(&self)
    } catch {
      self = before
      prepareForChange()
      throw error
    }
    for setting in SettingCatalog.all
    where setting.get(world.settings) != setting.get(before.world.settings) {
      let set = Action.set(path: setting.path, value: setting.text(in: world.settings))
      world.note(setting.path.hasPrefix("path.") ? .path : .storage, set.text)
    }
  }

  // MARK: Adding

  mutating func add(_ kind: MachineKind, count: Int, in name: String?) throws(ActionError) {
    guard (1...64).contains(count) else {
      throw ActionError("add: expected a count from x1 to x64")
    }
    if kind == .dataCenter {
      guard count == 1 else { throw ActionError("only one data center can be added at a time") }
      return try addDataCenter(name)
    }
    let location = name == nil ? nil : try world.site(name).location
    switch kind {
    case .replica: try addReplicas(count, in: location)
    case .shard: try addShards(count, in: location)
    default: try addMachines(kind, count: count, in: location)
    }
  }

  private mutating func addMachines(
    _ kind: MachineKind, count: Int, in location: Int?
  ) throws(ActionError) {
    if let index = TierCatalog.index(of: kind), world.staying(.web).isEmpty,
      world.staying(kind).isEmpty, (TierCatalog.types[index] as! any ScalableTier.Type).needsWebTier
    {
      throw ActionError("\(kind.noun)s need a web tier; run `add web` first")
    }
    var count = count
    if kind == .cache, !world.settings.cache.enabled, !world.serving(.cache).isEmpty {
      // Disabling the cache doesn't remove its servers. Restart those servers before adding new
      // ones.
      for host in world.serving(.cache) {
        caches.loseCache(world.hosts[host.index].cacheIndex, &world)
        begin(.starting, at: host)
      }
      count -= 1
    }
    let candidates = location.map { [$0] } ?? usualLocations(of: kind)
    // If the tier has no machines yet, add `count` machines to each candidate location.
    if world.staying(kind).isEmpty { count *= candidates.count }
    // By default, a web server has more workers than even the largest machine size provides. When
    // the first web servers are added, reduce the setting to the worker count of a `large` machine.
    if kind == .web, world.webServers.isEmpty,
      world.settings.path.workers == Settings().path.workers
    {
      world.settings.path.workers = MachineSize.large.workers
    }
    for _ in 0..<count {
      let busiest = candidates.min {
        machinesPerUser(kind, in: $0) < machinesPerUser(kind, in: $1)
      }!
      begin(.starting, at: try addMachine(kind, in: busiest))
    }
  }

  /// Returns the locations in which to add a machine when the action doesn't specify a location.
  private func usualLocations(of kind: MachineKind) -> [Int] {
    let all = Array(world.clients.indices)
    let withWebServers = all.filter {
      !world.staying(.web, in: $0).isEmpty && world.hosts[world.balancerHosts[$0].index].isRunning
    }
    switch kind {
    case .edge: return all
    case .consumer: return [0]
    default: return withWebServers.isEmpty ? all : withWebServers
    }
  }

  private func machinesPerUser(_ kind: MachineKind, in location: Int) -> Double {
    let users = world.clients.indices.filter {
      kind == .edge ? $0 == location : world.servingLocations[$0] == location
    }.reduce(0) { $0 + world.clients[$1].weight }
    let count = world.staying(kind, in: location).count
    // The next machine goes to the location with the fewest machines per user. A location with no
    // machines ranks first even if it has no users, because users may arrive later. Once it has a
    // machine, a location without users ranks last.
    return count == 0 ? 0 : users > 0 ? Double(count) / users : .infinity
  }

  /// Creates a machine, without routing any requests to it yet.
  mutating func addMachine(_ kind: MachineKind, in location: Int) throws(ActionError) -> NodeID {
    let limit = kind == .cache ? 16 : 256
    guard world.staying(kind, in: location).count < limit else {
      throw ActionError("a location can have at most \(counted(limit, kind.noun))")
    }
    guard world.hosts.count < 19_000 else {
      throw ActionError("can't add a machine: the limit is 19,000 hosts")
    }
    let host: NodeID
    switch kind {
    case .web:
      startBalancer(in: location)
      host = webTier.addServer(newName(kind, in: location), location: location, &world)
      admit(host)
    case .cache:
      host = addCacheServer(newName(kind, in: location), location: location)
      world.clients[location].add(cache: host)
      world.hosts[host.index].tierIndex = world.clients[location].caches.count - 1
      admit(host)
    default:
      guard let index = TierCatalog.index(of: kind) else {
        throw ActionError("\(kind.noun)s can't be added while the cluster runs")
      }
      if tiers[index] == nil { for host in startTier(index) { admit(host) } }
      if let problem = world.settings.engineContradiction { throw ActionError(problem) }
      if kind == .consumer { bringBack(messageQueue!.queue) }
      host = world.addMachine(newName(kind, in: location), kind, location: location)
      world.hosts[host.index].tier = UInt16(index)
      world.transition(host, .begin(.starting))
      world.tierHosts.append(host)
      admit(host)
      changeTier(index) { tier, world in tier.add(host, &world) }
    }
    return host
  }

  /// Starts the location's load balancer if it was never started, or if it was removed along with
  /// the last web server.
  private mutating func startBalancer(in location: Int) {
    for host in webTier.addMissingBalancers(&world) { admit(host) }
    bringBack(world.balancerHosts[location])
  }

  /// Restarts a load balancer or message queue that was removed. A load balancer is removed with
  /// its last web server, and a queue with its last consumer.
  private mutating func bringBack(_ host: NodeID) {
    guard world.hosts[host.index].state == .left else { return }
    world.transition(host, .reinstate)
    boot(host)
  }

  /// The next name in the kind's series, such as `web5`. Names of removed machines are not reused.
  private func newName(_ kind: MachineKind, in location: Int) -> String {
    let prefix = kind.hostPrefix + (kind == .cache ? world.locationNames[location] + "-" : "")
    let names = Set(world.hosts.map(\.name))
    // A location's first cache server may have no number in its name, so start numbering new cache
    // servers at 2.
    let first = kind == .cache ? 2 : 1
    return (first...).lazy.map { prefix + String($0) }.first { !names.contains($0) }!
  }

  // MARK: Removing

  mutating func remove(_ name: String) throws(ActionError) {
    if world.hostID(named: name) == nil {
      if let kind = MachineKind(rawValue: name) { return try removeNewest(kind) }
      if let location = world.locationNames.firstIndex(of: name) {
        return try removeDataCenter(location)
      }
    }
    let id = try machine(named: name)
    switch world.hosts[id.index].machineKind {
    case .replica?: try removeNode(id)
    case nil: throw ActionError("\(name) can't be removed; to stop it, run `kill \(name)`")
    default: drain(id)
    }
  }

  private mutating func removeNewest(_ kind: MachineKind) throws(ActionError) {
    switch kind {
    case .replica: try removeNewestReplica()
    case .shard: try removeShard()
    case .dataCenter: try removeDataCenter(nil)
    default:
      guard let newest = world.staying(kind).last(where: { systemTier(of: $0) != nil }) else {
        throw ActionError("there is no \(kind.noun) to remove")
      }
      drain(newest)
    }
  }

  mutating func drain(_ host: NodeID) {
    begin(.draining, at: host)
    if world.hosts[host.index].kind == .cache, world.installed(.cache).isEmpty {
      world.settings.cache.enabled = false
    }
  }

  /// Returns the machine with this name. Throws if the machine is not in use, is leaving or has
  /// left.
  private func machine(named name: String) throws(ActionError) -> NodeID {
    let id = try world.server(name)
    let host = world.hosts[id.index]
    if host.state == .left { throw ActionError("\(name) has left the cluster") }
    if host.phase == .draining { throw ActionError("\(name) is already leaving") }
    if host.kind == .cache, systemTier(of: id) == nil {
      throw ActionError("the cache is off; run `add cache` to turn it on")
    }
    return id
  }

  // MARK: Resizing

  mutating func resize(_ name: String, to size: MachineSize) throws(ActionError) {
    let tier = SystemTier(rawValue: name) ?? MachineKind(rawValue: name)?.tier
    let hosts: [NodeID]
    if let tier, world.hostID(named: name).flatMap({ world.hosts[$0.index].machineKind }) == nil {
      hosts = world.hosts.indices.map { NodeID(UInt16($0)) }.filter {
        world.hosts[$0.index].state != .left && systemTier(of: $0) == tier
          && world.hosts[$0.index].viewPhase != .draining
      }
      guard !hosts.isEmpty else { throw ActionError("there is no \(name) to resize") }
    } else {
      hosts = [try machine(named: name)]
    }
    let resizable = hosts.filter {
      world.hosts[$0.index].machineKind != nil || world.hosts[$0.index].kind == .balancer
    }
    guard !resizable.isEmpty else { throw ActionError("\(name) can't be resized") }
    let changing = resizable.filter { plannedWorkers(of: $0) != size.workers }
    guard !changing.isEmpty else { throw ActionError("\(name) is already \(size.rawValue)") }
    for host in changing {
      switch world.hosts[host.index].lifecycle.step {
      case .starting, .awaitingData, .rebooting: world.hosts[host.index].workerCount = size.workers
      case .stopping, .catchingUp: begin(.stopping(size), at: host)
      case .serving, .awaitingTurn, .steppingDown, .steppingUp: begin(.awaitingTurn(size), at: host)
      case .draining: break
      }
    }
  }
}

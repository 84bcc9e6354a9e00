/// Login sessions. Sticky sessions live in one web server's memory, and the load balancer always
/// sends the client there. Shared sessions live in a store that all web servers query.
struct Sessions: ScalableTier {
  static let name = "sessions"
  static let machineKind = MachineKind.sessionStore
  static let settings = [
    SettingCatalog.choice(
      "path.web.sessions", \.tiers.sessions.mode,
      "where user sessions are stored. sticky: on one web server, which the client keeps using; "
        + "shared: in a session store that all web servers use")
  ]
  static let metrics: [MetricDefinition<Self>] = [
    .count("kept", "users who are logged in now", \.activeSessions),
    .count("logged_out", "users who lost their session and have to log in again", \.loggedOut),
  ]
  static let isCalledByWebServers = true

  struct Options: TierOptionSet {
    typealias Owner = Sessions
    var mode = Mode.none
  }
  enum Mode: String, CaseIterable, Sendable { case none, sticky, shared }
  enum TierMessage: UInt8 { case lookup, found }
  enum Timer: UInt8 { case timeout }

  /// The session stores in each location. A location's users are divided among its stores.
  private var stores: [[NodeID]] = []
  /// The session mode to use while there is no session store.
  private var modeWithoutStore = Mode.sticky
  /// The host that holds each user's session.
  private var holders = [NodeID?](repeating: nil, count: 1 << 16)
  /// The requests that are waiting for a session store.
  private var waiting = Slab<Message>()
  var flow = Flow()
  private(set) var activeSessions = 0
  private(set) var loggedOut = 0

  func activeSessions(by host: NodeID) -> Int { holders.count { $0 == host } }

  static func hostNames(_ configuration: ClusterConfiguration) -> [String] {
    guard configuration.settings.tiers.sessions.mode == .shared else { return [] }
    return configuration.locations.indices.map { "sessions\($0 + 1)" }
  }

  init(_ world: inout World) {
    if world.settings.tiers.sessions.mode == .shared {
      for location in world.clients.indices {
        _ = world.addMachine("sessions\(location + 1)", .sessionStore, location: location)
      }
    }
    machinesChanged(&world)
  }

  /// Returns the reason why a running cluster can't switch to session mode `mode`, or nil if it
  /// can. Switching to or from shared sessions requires adding or removing the session store.
  static func whyNot(change mode: Mode, _ world: World) -> String? {
    switch (world.settings.tiers.sessions.mode == .shared, mode == .shared) {
    case (false, true): "shared sessions need a session store; run `add session-store`"
    case (true, false): "sessions are kept in a shared store; run `remove session-store` first"
    default: nil
    }
  }

  // MARK: Machines

  mutating func add(_ host: NodeID, _ world: inout World) {}

  mutating func machinesChanged(_ world: inout World) {
    let previous = world.settings.tiers.sessions.mode
    if previous != .shared { modeWithoutStore = previous }
    let mode = world.installed(.sessionStore).isEmpty ? modeWithoutStore : .shared
    world.settings.tiers.sessions.mode = mode
    if mode != .sticky {
      world.cookies = []
    } else if world.cookies.isEmpty {
      world.cookies = holders.map { _ in nil }
    }
    let serving = world.clients.indices.map { world.serving(.sessionStore, in: $0) }
    stores = serving.indices.map { location in
      world.nearest(to: location) { !serving[$0].isEmpty }.map { serving[$0] } ?? []
    }
    // Reassign each session to the store that now serves its user, so that the user stays logged
    // in. A session on a host that is down can't be moved.
    guard activeSessions > 0 else { return }
    for user in holders.indices {
      guard let holder = holders[user], world.hosts[holder.index].isRunning,
        let store = store(for: UInt16(user), in: Int(world.hosts[holder.index].location))
      else { continue }
      holders[user] = store
    }
  }

  /// Always true. A session store answers each lookup immediately, so it never has pending work.
  func isIdle(_ host: NodeID, _ world: World) -> Bool { true }

  private func store(for user: UInt16, in location: Int) -> NodeID? {
    stores[location].isEmpty ? nil : stores[location][Int(user) % stores[location].count]
  }

  // MARK: Requests

  mutating func handleCall(_ request: Message, at web: NodeID, _ world: inout World) {
    let mode = world.settings.tiers.sessions.mode
    guard mode != .none else { return world.resume(request) }
    flow.enter()
    guard mode == .shared else {
      find(request.user, at: web)
      flow.leave(.passed)
      return world.resume(request)
    }
    guard let store = store(for: request.user, in: Int(world.hosts[web.index].location)) else {
      flow.leave(.refused)
      return world.resume(request, failure: .timeout)
    }
    let id = waiting.insert(request)
    world.send(TierMessage.lookup, from: web, to: store, id)
    world.setTimer(web, Timer.timeout, id, after: Self.lookupTimeout)
  }

  private static let lookupTimeout = SimDuration.milliseconds(200).nanoseconds
  /// The CPU time that a lookup takes, in nanoseconds. At this cost, a `small` session store, which
  /// has two workers, can serve 50,000 lookups per second. Lookups beyond that rate time out.
  private static let workPerLookup: Int64 = 40_000

  /// Looks up a user's session, and starts a new one if this host doesn't have it.
  private mutating func find(_ user: UInt16, at host: NodeID) {
    let holder = holders[Int(user)]
    if holder == host { return }
    // If the user's session is on another server, count a logout, because the user has to log in
    // again on this one.
    if holder == nil { activeSessions += 1 } else { loggedOut += 1 }
    holders[Int(user)] = host
  }

  mutating func receive(
    _ kind: TierMessage, _ message: Message, at host: NodeID, _ world: inout World
  ) {
    switch kind {
    case .lookup:
      guard waiting.contains(message.tag) else { return }
      guard world.spend(Self.workPerLookup, at: host) else { return }
      find(waiting[message.tag].user, at: host)
      world.send(TierMessage.found, from: host, to: NodeID(message.from), message.tag)
    case .found: resume(message.tag, .passed, &world)
    }
  }

  func visitHeld(_ body: (Message) -> Void) {
    waiting.visit { body($1) }
  }

  mutating func timerFired(_ timer: Timer, _ value: UInt64, at host: NodeID, _ world: inout World) {
    resume(value, .lost, &world)
  }

  private mutating func resume(_ id: UInt64, _ end: Flow.End, _ world: inout World) {
    guard waiting.contains(id) else { return }
    flow.leave(end)
    world.resume(waiting.remove(id), failure: end == .passed ? nil : .timeout)
  }

  mutating func host(_ host: NodeID, _ change: HostChange, _ world: inout World) {
    guard change == .killed else { return }
    for user in holders.indices where holders[user] == host {
      holders[user] = nil
      activeSessions -= 1
      loggedOut += 1
    }
    let gone = waiting.handles { $0.to == host.rawValue }
    for id in gone { waiting.remove(id) }
    flow.leave(.lost, count: gone.count)
  }
}

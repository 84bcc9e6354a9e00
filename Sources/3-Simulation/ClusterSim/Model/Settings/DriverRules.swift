/// How the driver of directly routed clients behaves. Everything here follows from the settings.
struct DriverRules {
  /// How a driver looks for the leader once it has lost it.
  enum Search {
    /// It keeps its address, or it needs no leader.
    case never
    /// It tries the members in their order, and each speaks only for itself.
    case members
    /// It believes the first host that names a leader.
    case hearsay
    /// Requests wait until a heartbeat finds one.
    case heartbeats
  }

  let search: Search
  /// Whether it sends requests to the leader, instead of leaving that to the member that gets them.
  let seeksLeader: Bool
  /// Whether it avoids a silent node. One that holds on to its leader doesn't, but a choice among equal
  /// nodes is assumed to have health checks.
  let avoidsSilentNodes: Bool
  /// Whether it keeps one connection to each node through a partition, which then waits for TCP's backoff.
  let waitsForBackoff: Bool
  /// Whether a request that times out closes the connection for all others, as in Kafka's clients.
  /// Reads then have connections of their own, as consumers do.
  let closesOnTimeout: Bool
  /// Whether leaving a silent node closes the connection to it, and so ends the attempts that wait there.
  var closesOnSilence: Bool { search == .heartbeats || waitsForBackoff }
  /// Whether a retry gets the whole of `client.timeout` again, as for PyMongo's selection of a server.
  var restartsTimeout: Bool { search == .heartbeats && seeksLeader }

  /// - Parameter isShared: Whether requests share a connection, instead of taking one from a pool.
  @inline(__always)
  init(_ discovery: Settings.Discovery, isShared: Bool, hasLeaders: Bool, readsAnyReplica: Bool) {
    let choosesAmongEquals = !hasLeaders || readsAnyReplica
    switch discovery {
    case .fixed: (search, avoidsSilentNodes) = (.never, false)
    case .any: (search, avoidsSilentNodes) = (.never, true)
    case .reconnect: (search, avoidsSilentNodes) = (.members, choosesAmongEquals)
    case .ask: (search, avoidsSilentNodes) = (.hearsay, choosesAmongEquals)
    case .monitor: (search, avoidsSilentNodes) = (.heartbeats, true)
    }
    seeksLeader = hasLeaders && discovery != .any
    waitsForBackoff = discovery == .any && isShared
    closesOnTimeout = discovery == .ask && isShared
  }
}

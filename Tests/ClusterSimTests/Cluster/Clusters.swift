@testable import ClusterSim

/// Clusters shared by several tests.
enum Clusters {
  /// Returns a cluster of one node in one location, for testing a tier in isolation.
  static func one(_ settings: [(String, String)]) throws -> Simulation {
    var changed = Settings()
    let quiet = [
      ("storage.n", "1"), ("storage.r", "1"), ("storage.w", "1"), ("cache.enabled", "false"),
      ("observe.verdict", "false"),
    ]
    for (path, value) in quiet + settings { try changed.set(path, to: value) }
    return try Simulation(
      ClusterConfiguration(
        name: "test", seed: 1, locations: [.init(name: "here")],
        nodes: [.init(name: "n1", location: "here")], settings: changed))
  }

  /// Returns a cluster with `east` and then `west` nodes in two locations, numbered from n1.
  /// `settings` are path-value pairs.
  static func two(
    east: Int, west: Int, seed: UInt64 = 1, _ settings: [(String, String)] = []
  ) throws -> Simulation {
    var changed = Settings()
    for (path, value) in settings { try changed.set(path, to: value) }
    let nodes = (1...(east + west)).map {
      ClusterConfiguration.Node(name: "n\($0)", location: $0 <= east ? "east" : "west")
    }
    return try Simulation(
      ClusterConfiguration(
        name: "test", seed: seed, locations: [.init(name: "east"), .init(name: "west")],
        nodes: nodes, settings: changed))
  }
}

extension Clusters {
  /// Returns a cluster of `nodes` nodes in one location, without a cache.
  static func local(
    nodes: Int, seed: UInt64 = 1, _ settings: KeyValuePairs<String, String> = [:]
  ) throws -> Simulation {
    var changed = Settings()
    changed.cache.enabled = false
    for (path, value) in settings { try changed.set(path, to: value) }
    return try Simulation(
      ClusterConfiguration(
        name: "test", seed: seed, locations: [.init(name: "here")],
        nodes: (1...nodes).map { .init(name: "n\($0)", location: "here") }, settings: changed))
  }
}

extension Simulation {
  /// Applies each action at its time, in seconds, and then runs until `end`.
  mutating func play(_ script: KeyValuePairs<Double, Action>, until end: Double) throws {
    for (time, action) in script {
      run(until: .zero + .seconds(time))
      try inject(action)
    }
    run(until: .zero + .seconds(end))
  }

  /// Runs on, and returns what happened to the requests that ended in that time.
  mutating func outcomes(over seconds: Double) -> Outcomes {
    let before = metrics.outcomes.total
    run(seconds: seconds)
    return metrics.outcomes.total - before
  }

  mutating func run(seconds: Double) { run(until: now + .seconds(seconds)) }

  /// Writes `key` through n1 and, a second later, through n2, whose clock is two seconds behind.
  mutating func overwriteByASlowClock(_ key: String) throws {
    try inject(.skew(host: "n2", offset: .zero - .seconds(2), drift: 0))
    try inject(.write(key: key, via: "n1"))
    run(seconds: 1)
    try inject(.write(key: key, via: "n2"))
    run(seconds: 1)
  }

  func id(_ name: String) -> NodeID { hostID(named: name)! }

  /// Whether all running members believe each other alive.
  var everyoneIsAlive: Bool {
    storageNodes.allSatisfy { observer in
      storageNodes.allSatisfy { subject in
        guard host(observer).state == .up, host(subject).state == .up else { return true }
        return observer == subject || belief(of: observer, about: subject)?.belief == .alive
      }
    }
  }

  /// Whether sent, delivered, lost and in-flight messages add up, and the in-flight count is right.
  var messagesAddUp: Bool {
    let counts = messageCounts
    return counts.sent == counts.delivered + counts.lost + counts.inFlight
      && counts.inFlight == countMessagesInFlight()
  }
}

// A call that changes a component and the world at once has to be a method of the state.
extension Simulation.State {
  mutating func fillFirstCache(_ key: UInt32) { caches.fillCache(0, key, .initial, &world) }

  var isPathRecovered: Bool {
    var world = world
    return webTier.isPathRecovered(&world)
  }

  mutating func groupsHaveRecovered() -> Bool {
    groups.engine!.hasRecovered(&groups.servers, &world)
  }
}

extension Simulation {
  /// The shares of all keys that a location's clients can read and write.
  func availableKeys(location: Int) -> (reads: Double, writes: Double) {
    let keys = (0..<UInt32(settings.workload.keys)).map {
      availability(key: keyName($0), location: location)!
    }
    let count = Double(keys.count)
    return (Double(keys.count(where: \.reads)) / count, Double(keys.count(where: \.writes)) / count)
  }
}

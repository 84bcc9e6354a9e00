/// Writes a key of a leaderless database in a fork, and reads it as soon as the write has ended. It
/// tries that a few times, past the cache, while the workload leaves the key alone.
///
/// The writer is in the location with most of the key's replicas, and the reader elsewhere if it can
/// be. That gives the write the best chance to be acknowledged before the reader's replicas have it.
public struct QuorumTrial: Sendable {
  public static let maxTries = 8
  /// No try begins this long after the first, since the cluster may have changed by then.
  private static let maxSpan = SimDuration.seconds(2)
  /// No further try begins after this many events, which take about 30ms.
  private static let maxEvents = 300_000

  public let simulation: Simulation
  public let tries: [WriteAndRead]

  /// - Parameters:
  ///   - fork: A fork that is observed.
  ///   - check: Is called between slices of events, and ends the trial by throwing.
  public init(key name: String, in fork: Fork, check: () throws -> Void = {}) throws {
    var (simulation, tries) = (fork.simulation, [WriteAndRead]())
    let key = simulation.state.reserve(key: name)
    let (writer, reader) = simulation.writerAndReader(ofKey: name)
    let firstEvent = simulation.eventsProcessed
    var (write, read): (OperationTrace?, OperationTrace?)
    func wait(until isOver: (Simulation) -> Bool) throws {
      let start = simulation.now
      let limit = simulation.settings.client.timeout + simulation.settings.storage.timeout
      repeat {
        // Short steps let the read follow the write at once, and longer ones get through a timeout.
        let step = max(.microseconds(50), (simulation.now - start) / 50)
        _ = simulation.run(until: simulation.now + step, maxEvents: Fork.slice)
        // Heavy traffic pushes a trace out before the last replica has replied.
        write = write.map { simulation.traces.trace($0.number) ?? $0 }
        read = read.map { simulation.traces.trace($0.number) ?? $0 }
        try check()
      } while simulation.now - start <= limit && !isOver(simulation)
    }
    try wait { !$0.hasRequests(for: key) }
    repeat {
      (write, read) = (simulation.state.send(.write, key: key, from: writer), nil)
      guard write != nil else { break }
      try wait { _ in write?.outcome != .pending }
      let holders = write.map(simulation.holders) ?? []
      read = simulation.state.send(.read, key: key, from: reader)
      try wait { _ in read?.outcome != .pending }
      try wait { !$0.hasRequests(for: key) }
      tries.append(WriteAndRead(write: write!, read: read, holders: holders, in: simulation))
    } while tries.count < Self.maxTries && simulation.eventsProcessed - firstEvent < Self.maxEvents
      && simulation.now.nanoseconds - tries[0].write.invoked < Self.maxSpan.nanoseconds
    (self.simulation, self.tries) = (simulation, tries)
  }
}

extension Simulation {
  /// The locations from which the key is written and read.
  fileprivate func writerAndReader(ofKey name: String) -> (writer: Int, reader: Int) {
    let (replicas, clients) = (replicas(ofKey: name), clientHosts)
    func held(in location: Int) -> Int { replicas.count { host($0).location == location } }
    func reached(from location: Int) -> Int {
      replicas.count { host($0).state == .up && reachable(clients[location], $0) }
    }
    let writer = locationNames.indices.max {
      (held(in: $0), reached(from: $0)) < (held(in: $1), reached(from: $1))
    }!
    let reader = locationNames.indices.filter { $0 != writer }.min {
      (reached(from: $0), held(in: $0)) < (reached(from: $1), held(in: $1))
    }
    return (writer, reader ?? writer)
  }

  fileprivate func hasRequests(for key: UInt32) -> Bool {
    var isBusy = false
    world.operations.visit { isBusy = isBusy || $1.key == key }
    world.coordinations.visit { isBusy = isBusy || $1.key == key }
    return isBusy
  }
}

extension Simulation.State {
  /// Keeps the workload away from a key, and returns the key's number.
  fileprivate mutating func reserve(key name: String) -> UInt32 {
    prepareForChange()
    let key = clients.internKey(name, &groups, &world)
    (clients.mutedKey, world.traces.watchedKey) = (key, key)
    return key
  }

  /// Sends a request to the coordinator that a location's clients would use next.
  fileprivate mutating func send(_ kind: Operation.Kind, key: UInt32, from location: Int)
    -> OperationTrace?
  {
    prepareForChange()
    let next =
      world.settings.client.routing == .direct
      ? clients.drivers.nextNode(for: key, location: location, besides: .max, &world)
      : world.clients[location].chooseCoordinator()
    let coordinator = next.map { NodeID($0) } ?? world.nodesKnown(toClientsIn: location)[0]
    clients.beginOperation(kind, key: key, location: location, via: coordinator, &groups, &world)
    return world.traces.trace(world.traces.count)
  }
}

/// Predicts the database's read or write latency under the current workload, by Monte Carlo
/// simulation using the measured message delays. A request's latency is the client's round trip
/// plus the wait for the k-th fastest replica, where the consistency level determines k. This
/// follows the WARS model (Bailis et al., VLDB 2012, 4.1).
public struct LatencyForecast: Sendable, Equatable {
  /// The mean latency in milliseconds. `error` is its margin of error, which is two standard errors
  /// of the Monte Carlo trials.
  public let mean: Double
  public let error: Double
  /// The mean latency in milliseconds for each client location, or nil if no trial there succeeded.
  public let byLocation: [Double?]
  /// The extra latency in milliseconds when a read writes its result back to the replicas before it
  /// returns. It is 0 if reads don't do this.
  public let writeBack: Double
}

struct TrialMean {
  private var count = 0.0
  private var sum = 0.0
  private var squares = 0.0

  mutating func add(_ value: Double) {
    count += 1
    sum += value
    squares += value * value
  }

  var mean: Double? { count == 0 ? nil : sum / count }
  var twoStandardErrors: Double {
    guard let mean, count > 1 else { return 0 }
    return 2 * (max(0, squares / count - mean * mean) / count).squareRoot()
  }
}

extension ForecastSampler {
  /// Simulates one request, or returns nil if its consistency level can't be met. `first` is the
  /// request's latency in nanoseconds. For a read, `second` is the extra time that it would take to
  /// write the value back to the replicas.
  mutating func latency(
    of simulation: Simulation, reads: Bool
  ) -> (location: Int, first: Double, second: Double?)? {
    let storage = simulation.world.settings.storage
    let kind: Coordination.Kind = reads ? .read : .write
    let key = UInt32(truncatingIfNeeded: simulation.clients.sampler.draw(&stream))
    let replicas = simulation.groups.servers.replicaNodes(of: key, simulation.world)
    let (location, node) = coordinator(simulation)
    let clientRoundTrip =
      clientDelay(location, node, simulation) + clientDelay(location, node, simulation)
    var answers = replicas.map { replica in
      (
        replica: replica,
        at: reads
          ? delay(.read, node, replica, simulation) + delay(.response, node, replica, simulation)
          : delay(.write, node, replica, simulation)
            + delay(.acknowledgment, node, replica, simulation)
      )
    }
    func locationOf(_ replica: NodeID) -> Int {
      Int(simulation.world.hosts[replica.index].location)
    }
    /// Returns the time by which a majority of the location's replicas have responded.
    func majority(in location: Int) -> Double? {
      let localTimes = answers.filter { locationOf($0.replica) == location }.map(\.at).sorted()
      return localTimes.isEmpty ? nil : localTimes[localTimes.count / 2]
    }
    switch storage.level(kind) {
    case .localOne, .localQuorum:
      let local = answers.filter { locationOf($0.replica) == locationOf(node) }.map(\.at)
      guard !local.isEmpty else { return nil }
      let needed = storage.level(kind) == .localOne ? 1 : local.count / 2 + 1
      let times = sampleTargets(storage.targets(kind), needed, of: local.count).map { local[$0] }
      return (location, clientRoundTrip + times.sorted()[needed - 1], nil)
    case .eachQuorum:
      guard let at = (0..<simulation.world.clients.count).compactMap(majority).max() else {
        return nil
      }
      return (location, clientRoundTrip + at, nil)
    case .count, .one, .two, .three, .quorum, .all: break
    }
    let needed = storage.requiredResponses(kind)!
    let quorum = reads ? max(needed, storage.writeBackQuorum ?? 0) : needed
    answers = sampleTargets(storage.targets(kind), quorum, of: answers.count).map { answers[$0] }
    guard needed <= answers.count else { return nil }
    answers.sort { $0.at < $1.at }
    let first = clientRoundTrip + answers[needed - 1].at
    guard reads, let writeBackQuorum = storage.writeBackQuorum else {
      return (location, first, nil)
    }
    guard writeBackQuorum > 1 else { return (location, first, 0) }
    // Assume that the responses with the latest version fall short of a write quorum, so the read
    // must write that version back to the other replicas. A replica counts toward the quorum when
    // it acknowledges the write-back, or when its late response to the original read arrives,
    // whichever happens first.
    let current = min(needed, writeBackQuorum - 1)
    let end = answers[needed - 1].at
    let ackTimes = answers.indices.dropFirst(current).map { index in
      let replica = answers[index].replica
      let written =
        end + delay(.write, node, replica, simulation)
        + delay(.acknowledgment, node, replica, simulation)
      return index < needed ? written : min(written, answers[index].at)
    }.sorted()
    let missing = writeBackQuorum - current
    return missing <= ackTimes.count ? (location, first, ackTimes[missing - 1] - end) : nil
  }
}

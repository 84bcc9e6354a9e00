/// Predicts the share of stale reads for the current workload, using the WARS model (Bailis et al.,
/// VLDB 2012, sections 4.1 and 5.1) and Monte Carlo trials over the measured delays.
///
/// Each trial draws a key as the workload would, and simulates one write and one read of that key.
/// Both go to a coordinator that the clients currently use. Each delay is sampled for its message
/// type and pair of locations. The trial yields a duration `c`: a read is stale if it starts less
/// than `c` after the write ends.
///
/// Writes to a key complete as a Poisson process with rate `r`, so a read starts within `c` of the
/// last write with probability `1 - exp(-r * c)`. The forecast is the mean of this probability over
/// all trials.
public struct StalenessForecast: Sendable, Equatable {
  /// The share of quorum reads that are stale, from 0 to 1.
  public let stale: Double
  /// The forecast's margin of error, which is two standard errors of the Monte Carlo trials. It
  /// doesn't include the sampling error of the measured delays.
  public let error: Double
  public let trials: Int
  /// The mean delays of the write, acknowledgment, read and response messages, in milliseconds.
  public let delays: [Double]
}

extension ForecastSampler {
  /// Samples one write and one read of a random key, and returns the probability that the read is
  /// stale.
  mutating func staleness(
    of simulation: Simulation, r: Int, w: Int
  ) -> Double {
    let key = UInt32(truncatingIfNeeded: simulation.clients.sampler.draw(&stream))
    let replicas = simulation.groups.servers.replicaNodes(of: key, simulation.world)
    guard replicas.count >= max(r, w) else { return 0 }
    let (writerLocation, writer) = coordinator(simulation)
    let (readerLocation, reader) = coordinator(simulation)
    var reached = [Double](repeating: .infinity, count: replicas.count)
    var acknowledged: [Double] = []
    for index in sampleTargets(
      simulation.world.settings.storage.writeTargets, w, of: replicas.count)
    {
      reached[index] = delay(.write, writer, replicas[index], simulation)
      acknowledged.append(
        reached[index] + delay(.acknowledgment, writer, replicas[index], simulation))
    }
    acknowledged.sort()
    var answers: [(at: Double, sees: Double)] = []
    for index in sampleTargets(simulation.world.settings.storage.readTargets, r, of: replicas.count)
    {
      let requestDelay = delay(.read, reader, replicas[index], simulation)
      answers.append(
        (
          requestDelay + delay(.response, reader, replicas[index], simulation),
          reached[index] - requestDelay
        ))
    }
    answers.sort { $0.at < $1.at }
    let sees = answers.prefix(r).map(\.sees).min() ?? 0
    // Account for the network delays between clients and coordinators. The write's reply must reach
    // its client, and the read must reach its coordinator. Both delays give the write more time to
    // spread.
    let clientDelays =
      clientDelay(writerLocation, writer, simulation)
      + clientDelay(readerLocation, reader, simulation)
    let since = sees - acknowledged[w - 1] - clientDelays
    guard since > 0 else { return 0 }
    return since.isInfinite
      ? 1
      : 1
        - PortableMath.exp(
          -since * writeRate * simulation.clients.sampler.probability(of: Int(key)))
  }
}

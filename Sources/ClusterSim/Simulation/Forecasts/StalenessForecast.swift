/// The share of stale reads that the WARS model predicts for the current workload (Bailis et al.,
/// VLDB 2012, sections 4.1 and 5.1), by Monte Carlo over the measured delays.
///
/// Each trial draws a key as the workload would, and simulates one write and one read of that key.
/// Both go to a coordinator that the clients currently use, and each delay is drawn for its message
/// type and pair of locations. The trial yields c, the time that a read must wait after the write
/// ends in order to see the write.
///
/// A key's writes end as a Poisson process of rate l, so a read comes less than c after the last
/// write with probability 1 - e^(-l c). The share of stale reads is the mean of this probability
/// over all trials.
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
  /// The probability that the read is stale.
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
    // Add the delays between clients and coordinators. From the coordinators' point of view, those
    // delays put extra time between the end of the write and the start of the read.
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

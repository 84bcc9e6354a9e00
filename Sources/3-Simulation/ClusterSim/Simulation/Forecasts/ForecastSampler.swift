/// Samples message delays for a forecast's Monte Carlo trials. The samples come from the delays
/// measured for each pair of locations and each message type. The four types are those of the WARS
/// model: write, acknowledgment, read and response.
struct ForecastSampler {
  var stream: RandomStream
  /// The measured delay distributions, as tables of evenly spaced quantiles in nanoseconds. There
  /// is one table for each message type (write, acknowledgment, read or response) and pair of
  /// locations. A table is empty if nothing was measured.
  private var tables: [[Double]] = []
  private let pairs: Int
  private let locations: Int
  /// The total write rate across all keys, in writes per nanosecond.
  let writeRate: Double
  private static let steps = 2048

  init(_ simulation: Simulation) {
    stream = RandomStream(seed: simulation.world.configuration.seed, for: .forecast)
    locations = simulation.world.clients.count
    pairs = locations * locations + 1
    let workload = simulation.world.settings.workload
    writeRate = workload.rate * simulation.clients.burst * (1 - workload.readShare) / 1e9
    for leg in DelaySamples.Leg.allCases {
      for pair in 0..<pairs {
        let histogram = simulation.world.delays.histogram(
          leg, coordinator: pair / locations % locations, replica: pair % locations,
          isSame: pair == pairs - 1)
        tables.append(
          histogram.total == 0
            ? []
            : (0..<Self.steps).map {
              histogram.quantile((Double($0) + 0.5) / Double(Self.steps))
            })
      }
    }
  }

  /// Returns the mean delay in milliseconds of one message type (write, acknowledgment, read or
  /// response), over all measured pairs of locations.
  func mean(_ leg: DelaySamples.Leg) -> Double {
    let known = tables[leg.rawValue * pairs..<(leg.rawValue + 1) * pairs].filter { !$0.isEmpty }
    let sum = known.reduce(0) { $0 + $1.reduce(0, +) / Double(Self.steps) }
    return sum / Double(max(1, known.count)) / 1e6
  }

  mutating func delay(
    _ leg: DelaySamples.Leg, _ coordinator: NodeID, _ replica: NodeID, _ simulation: Simulation
  ) -> Double {
    let pair =
      coordinator == replica
      ? pairs - 1
      : Int(simulation.world.hosts[coordinator.index].location) * locations
        + Int(simulation.world.hosts[replica.index].location)
    let table = tables[leg.rawValue * pairs + pair]
    return table.isEmpty ? 0 : table[stream.below(table.count)]
  }

  /// Picks a random client location, according to the locations' weights. Then picks one of the
  /// coordinators that the clients in that location use.
  mutating func coordinator(_ simulation: Simulation) -> (Int, NodeID) {
    var remaining = stream.unit() * simulation.world.clients.reduce(0) { $0 + $1.weight }
    var location = 0
    for index in simulation.world.clients.indices {
      location = index
      remaining -= simulation.world.clients[index].weight
      if remaining < 0 { break }
    }
    let coordinators = simulation.world.clients[location].coordinators
    return (location, NodeID(coordinators[stream.below(coordinators.count)]))
  }

  /// Samples the one-way delay in nanoseconds between a client and a coordinator, using the link
  /// settings.
  mutating func clientDelay(
    _ location: Int, _ coordinator: NodeID, _ simulation: Simulation
  ) -> Double {
    let network = simulation.world.settings.network
    let coordinatorLocation = Int(simulation.world.hosts[coordinator.index].location)
    return coordinatorLocation == location
      ? Double(network.local.nanoseconds + network.localJitter.sample(&stream))
      : Double(
        simulation.world.remoteBaseLatency(location, coordinatorLocation)
          + network.betweenJitter.sample(&stream))
  }

  /// Picks the indexes of the replicas that receive the request.
  mutating func sampleTargets(_ targets: Settings.Targets, _ count: Int, of n: Int) -> [Int] {
    var indexes = Array(0..<n)
    switch targets {
    case .all: return indexes
    case .quorum:
      stream.shuffle(&indexes)
      return Array(indexes.prefix(count))
    }
  }
}

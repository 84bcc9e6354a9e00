/// The home location of each key, for `workload.home_share`.
struct KeyHomes {
  /// Each location's share of the clients, for which the homes were chosen.
  let weights: [Double]
  private var homes: [UInt8] = []

  /// Gives each key to the location that is the furthest below its share of the requests.
  init(_ sampler: KeySampler, weights: [Double]) {
    self.weights = weights
    var loads = weights.map { $0 > 0 ? 0 : Double.infinity }
    for key in 0..<sampler.count {
      let home = loads.indices.min { loads[$0] < loads[$1] }!
      if weights[home] > 0 { loads[home] += sampler.probability(of: key) / weights[home] }
      homes.append(UInt8(home))
    }
  }

  /// Where a request for the key comes from: its home, or else another location, by its weight.
  ///
  /// - Parameter draw: A random number from 0 to 1.
  func origin(of key: UInt32, homeShare: Double, draw: Double) -> Int {
    let home = Int(homes[Int(key)])
    guard draw >= homeShare else { return home }
    var left = (draw - homeShare) / (1 - homeShare) * (weights.reduce(0, +) - weights[home])
    for other in weights.indices where other != home {
      left -= weights[other]
      if left < 0 { return other }
    }
    return home
  }
}

extension Clients {
  @inline(never)
  mutating func origin(of key: UInt32, _ world: inout World) -> Int {
    if homes?.weights.elementsEqual(world.clients.lazy.map(\.weight)) != true {
      homes = KeyHomes(sampler, weights: world.clients.map(\.weight))
    }
    return homes!.origin(
      of: key, homeShare: world.settings.workload.homeShare, draw: workloadStream.unit())
  }
}

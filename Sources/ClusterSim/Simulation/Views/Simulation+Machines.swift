/// One machine of the system: its job, size, price and load.
public struct MachineView: Sendable, Equatable {
  public enum Phase: Sendable {
    /// The machine is booting or receiving its data, and serves no requests yet.
    case starting
    case serving
    /// The machine gets no new requests, and leaves when it has finished the ones it has.
    case draining
    /// The machine is killed or frozen.
    case down
  }

  public let id: NodeID
  public let name: String
  public let tier: SystemTier
  public let location: Int
  public let workers: Int
  public let phase: Phase
  /// The fraction of the last second that the workers spent working rather than waiting.
  public let utilization: Double
  /// The total time that the workers have worked.
  public let work: SimDuration

  /// Nil if the scenario sets a number of workers that no size has.
  public var size: MachineSize? { MachineSize(workers: workers) }
  /// Dollars per month.
  public var price: Int { PriceTable.price(tier, workers: workers) }
}

extension Simulation {
  /// Every machine that is in use.
  public var machines: [MachineView] {
    world.hosts.indices.compactMap { index in
      let (id, host) = (NodeID(UInt16(index)), world.hosts[index])
      guard host.state != .left, let tier = systemTier(of: id) else { return nil }
      return MachineView(
        id: id, name: host.name, tier: tier, location: Int(host.location),
        workers: workers(of: id), phase: host.isRunning ? .serving : .down,
        utilization: host.utilization, work: SimDuration(nanoseconds: host.workers.worked))
    }
  }

  /// The price of all machines, in dollars per month.
  public var monthlyPrice: Int { machines.reduce(0) { $0 + $1.price } }

  /// Whether a machine is still starting, draining or receiving data.
  public var isChanging: Bool { movement != nil }

  private func systemTier(of id: NodeID) -> SystemTier? {
    switch world.hosts[id.index].kind {
    case .storage: .database
    case .cache: world.settings.cache.enabled ? .cache : nil
    case .balancer: .balancer
    case .web: .web
    case .tier: SystemTier(rawValue: TierCatalog.types[Int(world.hosts[id.index].tier)].name)
    case .clients, .voter: nil
    }
  }

  /// How many requests a host can work on at once.
  func workers(of id: NodeID) -> Int {
    switch world.hosts[id.index].kind {
    case .storage: world.settings.host.workers
    case .cache: world.settings.cache.workers
    case .web: world.settings.path.workers
    case .tier: tiers[Int(world.hosts[id.index].tier)]!.workers(at: id)
    default: 1
    }
  }
}

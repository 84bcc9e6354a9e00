/// One machine in the system, with its role, size, price and load.
public struct MachineView: Sendable, Equatable {
  public enum Phase: Sendable {
    /// The machine is booting or receiving its data, and serves no requests yet.
    case starting
    case serving
    /// The machine receives no new requests, and leaves the cluster once it has finished its
    /// current requests.
    case draining
    /// The machine is being resized, and serves no requests until it has booted again.
    case restarting
    /// The machine is killed or frozen.
    case down
  }

  public let id: NodeID
  public let name: String
  public let tier: SystemTier
  public let location: Int
  /// The machine's number of workers, which determines its size and price.
  public let workers: Int
  /// The number of jobs that the machine can run at once. Utilization is the increase in `work` per
  /// second, divided by this number.
  public let concurrency: Int
  public let phase: Phase
  /// The total time that the machine's workers have spent processing requests.
  public let work: SimDuration

  /// The machine's size, or nil if the scenario sets a number of workers that matches no standard
  /// size.
  public var size: MachineSize? { MachineSize(workers: workers) }
  /// The machine's price in dollars per month.
  public var price: Int { PriceTable.price(tier, workers: workers) }
}

extension Simulation {
  /// Every machine that is in use.
  public var machines: [MachineView] {
    world.hosts.indices.compactMap { index in
      let (id, host) = (NodeID(UInt16(index)), world.hosts[index])
      guard host.state != .left, let tier = state.systemTier(of: id) else { return nil }
      return MachineView(
        id: id, name: host.name, tier: tier, location: Int(host.location),
        workers: host.workerCount, concurrency: state.workers(of: id), phase: host.viewPhase,
        work: SimDuration(nanoseconds: host.sampledWork + host.workers.recentWork))
    }
  }

  /// The price of all machines, in dollars per month.
  public var monthlyPrice: Int { machines.reduce(0) { $0 + $1.price } }

  /// Whether any machine is still starting, restarting, draining or receiving data. A machine that
  /// a fault stopped during startup is ignored, because it makes no progress.
  public var isChanging: Bool {
    state.isDatabaseChanging
      || world.changingMachines.contains {
        world.hosts[$0.index].lifecycle.step != .starting || world.hosts[$0.index].isRunning
      }
  }

  /// Returns the name for a new location when `add data-center` does not specify one.
  public static func newLocationName(after names: [String]) -> String {
    let directions = ["west", "east", "north", "south"]
    return (directions + (1...names.count + 1).map { "dc\($0)" }).first { !names.contains($0) }!
  }
}

extension Simulation.State {
  /// Returns the tier that a host belongs to. Returns nil for a cache server while caching is
  /// disabled.
  func systemTier(of id: NodeID) -> SystemTier? {
    switch world.hosts[id.index].kind {
    case .storage: .database
    case .cache:
      world.settings.cache.enabled || world.hosts[id.index].phase != .serving ? .cache : nil
    case .balancer: .balancer
    case .web: .web
    case .tier: SystemTier(rawValue: TierCatalog.types[Int(world.hosts[id.index].tier)].name)
    case .clients, .voter: nil
    }
  }

  /// How many requests a host can work on at once.
  func workers(of id: NodeID) -> Int {
    switch world.hosts[id.index].kind {
    case .storage, .web, .balancer: world.hosts[id.index].workerCount
    case .cache: world.settings.cache.workers
    case .tier: tiers[Int(world.hosts[id.index].tier)]!.workers(of: world.hosts[id.index])
    default: 1
    }
  }
}

extension Host {
  var viewPhase: MachineView.Phase {
    if phase == .restarting { return .restarting }
    if !isRunning { return .down }
    if phase == .starting || ringRole == .joining { return .starting }
    return phase == .draining || ringRole == .leaving ? .draining : .serving
  }
}

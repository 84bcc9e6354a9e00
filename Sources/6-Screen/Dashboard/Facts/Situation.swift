import ClusterSim

/// Which faults are active, or how far recovery has progressed. `Diagnosis` describes the effect on
/// clients.
struct Situation {
  enum ClusterStatus: Equatable {
    case healthy
    case partitioned(PartitionShape, since: Instant)
    /// At least one fault is active, and none of them is a partition.
    case faulty
    /// All faults have ended, but replicas still differ.
    case healing(keys: Int)
    case healed
  }

  let status: ClusterStatus

  /// How long "healed" stays on the screen.
  static let lingerTime = SimDuration.seconds(10)

  init(_ simulation: Simulation, differingKeys: () -> Int) {
    let active = simulation.activeFaultTimelines
    guard active.isEmpty, Self.lastRepair(simulation) != nil, let fault = simulation.lastEndedFault
    else {
      if let partition = active.first(where: \.action.isPartition),
        case .partition(let shape) = partition.action
      {
        status = .partitioned(shape, since: partition.at)
      } else {
        status = active.isEmpty ? .healthy : .faulty
      }
      return
    }
    if let recovered = fault.recovered {
      status = simulation.now - recovered < Self.lingerTime ? .healed : .healthy
    } else {
      status = .healing(keys: differingKeys())
    }
  }

  var isPartitioned: Bool { if case .partitioned = status { true } else { false } }

  var isRepaired: Bool {
    switch status {
    case .healing, .healed: true
    default: false
    }
  }

  /// Extract just the function that detects each fault. Copying whole fault definitions for a
  /// thousand nodes, ten times a second, would be slow.
  private static let detectors = FaultCatalog.hostFaults.map { $0.hostFault! }

  /// The fault on a host, or nil if it is healthy.
  static func hostFault(_ host: HostView) -> FaultDefinition? {
    detectors.firstIndex { $0(host) != nil }.map { FaultCatalog.hostFaults[$0] }
  }

  /// If the latest action repaired a fault, returns the time of that action. Otherwise returns nil.
  /// Changes to settings are skipped when looking for the latest action.
  static func lastRepair(_ simulation: Simulation) -> Instant? {
    simulation.pastActions.last { !$0.action.isSetting }.flatMap {
      $0.action.endsFault ? $0.at : nil
    }
  }
}

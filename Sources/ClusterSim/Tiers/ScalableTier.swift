/// A tier whose machines can be added, removed and resized while the system runs.
///
/// `init` must work without machines. When the first machine is added at run time, the tier is
/// created first and enabled afterward. A tier without machines keeps its counters and passes
/// requests through.
protocol ScalableTier: Tier {
  static var machineKind: MachineKind { get }
  /// Whether only web servers call this tier, so that it gets no requests without them.
  static var needsWebTier: Bool { get }

  /// Registers a new machine, which is still starting.
  mutating func add(_ host: NodeID, _ world: inout World)
  /// Called after a machine's phase or size has changed. The tier routes new requests only to
  /// serving machines, and updates its settings to match the installed machines.
  mutating func machinesChanged(_ world: inout World)
  /// Whether a draining machine has finished all of its requests.
  func isIdle(_ host: NodeID, _ world: World) -> Bool
}

extension ScalableTier {
  static var needsWebTier: Bool { true }
}

extension TierCatalog {
  /// The catalog index of the tier that runs on this kind of machine, if there is one.
  static func index(of kind: MachineKind) -> Int? {
    types.firstIndex { ($0 as? any ScalableTier.Type)?.machineKind == kind }
  }
}

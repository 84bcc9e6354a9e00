/// A tier whose machines can be added, removed and resized while the system runs.
///
/// `init` must work with no machines, because adding the first machine at run time creates the tier
/// before enabling it. While a tier has no machines, requests pass straight through it and its
/// counters keep their values.
protocol ScalableTier: Tier {
  static var machineKind: MachineKind { get }
  /// Whether only web servers call this tier, so that it gets no requests without them.
  static var needsWebTier: Bool { get }

  /// Registers a new machine, which is still starting.
  mutating func add(_ host: NodeID, _ world: inout World)
  /// Called after a machine is resized or changes phase, such as from serving to draining. The tier
  /// must route new requests only to serving machines, and update its settings to match the
  /// machines that it now has.
  mutating func machinesChanged(_ world: inout World)
  /// Whether a draining machine has finished all of its requests.
  func isIdle(_ host: NodeID, _ world: World) -> Bool
}

extension ScalableTier {
  static var needsWebTier: Bool { true }
  func workers(of host: Host) -> Int { host.workerCount }
}

extension TierCatalog {
  /// The catalog index of the tier that runs on this kind of machine, if there is one.
  static func index(of kind: MachineKind) -> Int? {
    types.firstIndex { ($0 as? any ScalableTier.Type)?.machineKind == kind }
  }
}

/// What a database can promise its clients.
public enum Guarantee: String, CaseIterable, Sendable {
  /// No acknowledged write is lost.
  case durability
  /// A read returns the last write that was acknowledged before it began, or a later one.
  case freshReads = "fresh reads"
  case linearizability
}

/// Something in a run's history that voids a guarantee. `explain engines` describes each by its raw
/// value.
public enum Hazard: String, CaseIterable, Sendable {
  case weakerSetting = "a weaker setting"
  case wipedDisk = "a wiped disk"
  case unsyncedWrites = "unsynced writes"
  case skewedClock = "a skewed clock"
  case retriedWrite = "a retried write"
  case truncatedVector = "a truncated version vector"
  case cacheOrQueue = "a cache or queue"
  case forcedPromotion = "a forced promotion"
}

/// The part of a run's history that decides which guarantees it must keep.
public struct GuaranteeHistory: Sendable {
  /// Every combination of settings that the run has had, oldest first.
  private var settings: [Settings]
  private var actions: [Action] = []
  private var hasRetriedWrite = false
  private var hasTruncatedVector = false
  /// Whether a node was removed while it was dead, and so took its disk with it.
  public private(set) var hasDiscardedDisk = false

  public init(_ settings: Settings) { self.settings = [settings] }

  public mutating func note(_ action: Action) { actions.append(action) }

  /// Call this after every action, and before asking for the guarantees.
  public mutating func observe(_ simulation: Simulation) {
    if simulation.settings != settings.last { settings.append(simulation.settings) }
    hasRetriedWrite = simulation.hasRepeatedWrites
    hasTruncatedVector = simulation.siblingMetrics.truncations > 0
    if simulation.storageNodes.contains(where: simulation.world.isWrittenOff) {
      hasDiscardedDisk = true
    }
  }

  public var guarantees: [Guarantee] {
    Guarantee.allCases.filter { guarantee in !Hazard.allCases.contains { voids($0, guarantee) } }
  }

  /// What has happened in the run that voids some guarantee.
  public var hazards: [Hazard] {
    Hazard.allCases.filter { hazard in Guarantee.allCases.contains { voids(hazard, $0) } }
  }

  private var engine: Settings.Engine { settings[0].storage.engine }
  private var usesTimestamps: Bool {
    engine.uses("storage.versions") && settings[0].storage.versions == .lastWriteWins
  }

  private func voids(_ hazard: Hazard, _ guarantee: Guarantee) -> Bool {
    switch hazard {
    case .weakerSetting: return !isPromisedBySettings(guarantee)
    case .wipedDisk:
      return hasDiscardedDisk && engine != .raft
        || actions.contains { if case .wipe = $0 { true } else { false } }
    case .unsyncedWrites:
      return engine.uses("storage.fsync") && settings.contains { !$0.storage.fsync }
    case .skewedClock:
      let usesLease =
        engine == .primaryReplica
        || engine == .raft && settings.contains { $0.raft.reads == .lease }
      return actions.contains { action in
        guard case .fault("skew", _, let amounts) = action else { return false }
        return usesTimestamps || usesLease && guarantee != .durability && amounts[1].number != 0
      }
    case .retriedWrite:
      // A log keeps every write, even if it repeats one.
      return hasRetriedWrite
        && (guarantee != .durability || engine != .raft && engine != .primaryReplica)
    case .truncatedVector: return hasTruncatedVector
    case .cacheOrQueue:
      return settings.contains { settings in
        let tiers = settings.tiers
        if tiers.queue.writes || settings.cache.enabled && settings.cache.mode == .writeBack {
          return true
        }
        return guarantee != .durability
          && (settings.cache.enabled || tiers.cdn.edges > 0 || tiers.proxy.cache > .zero)
      }
    case .forcedPromotion:
      let isSafe = settings.allSatisfy {
        $0.replication.mode == .sync && $0.replication.decider == .replicas
      }
      return !isSafe && actions.contains { if case .promote = $0 { true } else { false } }
    }
  }

  private func isPromisedBySettings(_ guarantee: Guarantee) -> Bool {
    switch engine {
    case .raft: return true
    case .multiPrimary: return guarantee == .durability && !usesTimestamps
    case .primaryReplica:
      return settings.map(\.replication).allSatisfy { replication in
        replication.survivesFailover && replication.mode == settings[0].replication.mode
          && (guarantee == .durability || replication.fencing && replication.reads == .primary)
      }
    default:
      let storage = settings.map(\.storage)
      let isStrict = storage.allSatisfy { $0.quorum == .strict && !$0.partialQuorum }
      // With a sloppy quorum, a write may exist only as hints, which expire.
      if guarantee == .durability {
        return isStrict || storage.allSatisfy { $0.hintWindow >= Settings().storage.hintWindow }
      }
      // A read must overlap the writes of every earlier setting too.
      let reads = storage.map { $0.requiredResponses(.read) ?? 0 }.min()!
      let writes = storage.map { $0.requiredResponses(.write) ?? 0 }.min()!
      return isStrict && storage.allSatisfy { $0.n == storage[0].n }
        && min(reads, writes) > 0 && reads + writes > storage[0].n
        && (guarantee == .freshReads || usesTimestamps && storage.allSatisfy(\.readWriteBack))
    }
  }
}

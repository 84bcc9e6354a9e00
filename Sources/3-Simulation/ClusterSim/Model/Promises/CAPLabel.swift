/// The side of the CAP theorem on which some settings put a database. Many settings are on neither.
public enum CAPLabel: String, Sendable {
  case cp = "CP"
  case ap = "AP"

  /// The label of a cluster that began as `configuration`, under these settings. No fault changes it.
  init?(_ settings: Settings, of configuration: ClusterConfiguration) {
    var configuration = configuration
    configuration.settings = settings
    let promises = Promises(configuration).database
    if promises.freshReads.holdsInModel, promises.durability.holdsInModel {
      self = .cp
    } else if settings.servesEverySide {
      self = .ap
    } else {
      return nil
    }
  }
}

extension Settings {
  /// Whether a side of a partition takes reads and writes, however few of a key's replicas it has.
  fileprivate var servesEverySide: Bool {
    switch storage.engine {
    case .leaderless:
      let needsOne =
        [storage.requiredResponses(.read), storage.requiredResponses(.write)] == [1, 1]
      let levels = [storage.readLevel, storage.writeLevel]
      let standsIn = storage.quorum == .sloppy && storage.sharesFallbacks
      return needsOne || levels.allSatisfy { $0 == .localOne }
        || (storage.partialQuorum || standsIn) && !levels.contains(where: \.isLocationAware)
    case .primaryReplica:
      let waitsForNobody =
        replication.mode == .async && replication.minReplicas == 0
        || replication.mode == .semiSync && replication.semiSyncFallback
      return waitsForNobody && !replication.fencing && replication.decider == .replicas
        && replication.failsOverByItself
    default: return storage.engine == .multiPrimary
    }
  }
}

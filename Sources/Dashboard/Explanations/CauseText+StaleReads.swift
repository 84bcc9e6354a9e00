import ClusterSim
import Studies

// Explains stale reads.
extension CauseText {
  var cache: [String] {
    let ttl = "until the \(settings.cache.ttl) TTL expires"
    if settings.cache.mode == .writeBack {
      return [
        "a write-back cache buffers writes until it flushes them",
        "writes wait for the next flush",
      ]
    }
    if isPartition {
      let blocked = "invalidations can't cross the partition"
      return ["\(blocked), so stale values remain \(ttl)", blocked]
    }
    if fault != nil, !isLoad {
      return ["invalidations were delayed\(because)", "invalidations were delayed"]
    }
    switch settings.cache.invalidate {
    case .none:
      return ["nothing invalidates a cached value \(ttl)", "nothing invalidates cached values"]
    case .own where simulation.locationNames.count > 1:
      return ["a write invalidates only its own data center's cache", "invalidation is only local"]
    default:
      return [
        "reads race with invalidations, and can put a stale value back in the cache",
        "reads race with invalidations",
      ]
    }
  }

  var cdn: [String] {
    let ttl = SettingCatalog.find("path.cdn.ttl")!.text(in: settings)
    return SettingCatalog.find("path.cdn.mode")!.text(in: settings) == "push"
      ? ["a write reaches the edge servers only after it is acknowledged", "updates arrive late"]
      : [
        "edge servers cache a value for \(ttl), even if it is overwritten",
        "values are cached for \(ttl)",
      ]
  }

  var replica: [String]? {
    let storage = settings.storage
    if let end = fault?.endedAt {
      guard end < scene.diagnosis.end else { return inFlight }
      return [
        "\(state), but replicas still lack the writes that they missed",
        "replicas are still catching up",
      ]
    }
    let (rule, short): (String, String)
    switch storage.engine {
    case .leaderless where storage.usesNumericQuorum && storage.r + storage.w <= storage.n:
      (rule, short) = (
        "with R=\(storage.r) W=\(storage.w), a read can miss the latest write", "R+W ≤ N"
      )
    case .leaderless where storage.partialQuorum:
      (rule, short) = (
        "without a quorum, a request settles for the replicas that it reaches",
        "quorums are optional"
      )
    case .leaderless where storage.quorum == .sloppy:
      (rule, short) = ("sloppy read and write quorums might not overlap", "the quorum is sloppy")
    case .leaderless where !storage.usesNumericQuorum:
      (rule, short) = (
        Self.quorumRule(scene) + ", which might not overlap", "quorums might not overlap"
      )
    case .primaryReplica where settings.replication.reads == .any:
      (rule, short) = (
        "replicas serve reads before they have applied a write", "replicas serve reads"
      )
    case .primaryReplica
    where settings.replication.hidesUnreplicatedWrites && !(isPartition && scene.leaders.isSplit):
      (rule, short) = (
        "a write is acknowledged at once, but readable only when the in-sync replicas have it",
        "only replicated writes are readable"
      )
    case .primaryReplica where isPartition && !settings.replication.fencing:
      (rule, short) = ("the unfenced old primary still serves requests", "two primaries are active")
    case .multiPrimary:
      (rule, short) = (
        "each primary acknowledges a write before the others have it", "replication is asynchronous"
      )
    default: return nil
    }
    if isPartition {
      let blocked = "writes can't cross the partition"
      return ["\(blocked), and \(rule)", "\(blocked), and \(short)", blocked]
    }
    guard isActive else { return [rule, short] }
    // If the fault is extra load, never describe the cause with `state` alone, which would blame
    // the load. Load makes stale reads more frequent, but their real cause is the behavior that
    // `rule` describes.
    return ["\(state), and \(rule)", "\(state), and \(short)", isLoad ? short : state, short]
  }
}

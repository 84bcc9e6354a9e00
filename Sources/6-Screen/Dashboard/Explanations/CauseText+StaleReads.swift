import ClusterSim
import Studies

// Explains stale reads.
extension CauseText {
  var cache: [String]? {
    let ttl = "until the \(settings.cache.ttl) TTL expires"
    if settings.cache.mode == .writeBack {
      return [
        "a write-back cache buffers writes until it flushes them",
        "the cache has unflushed writes",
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
      // A stale value can also come from the database, so a race is certain only if that is fresh.
      guard scene.promises.database.freshReads.holdsInModel else {
        let race = "more reads race with a recent write"
        return isActive ? ["\(state), so \(race)", race] : nil
      }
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
    if let end = fault?.endedAt, !isLoad {
      guard end < scene.diagnosis.end else { return inFlight }
      guard !simulation.areStaleReadsFromDeposedLeaders else {
        let split = "two nodes still acted as \(settings.leaderWord)"
        return ["\(state), but \(split)", split]
      }
      return [
        "\(state), but replicas still lack the writes that they missed",
        "\(state), but replicas are still behind", "replicas are still behind",
      ]
    }
    var hazards = scene.promises.database.freshReads.hazards
    // Where other nodes can stand in, a request has its quorum and needn't settle for less.
    if hazards.contains(.sloppyQuorum), scene.present > scene.replicationFactor {
      hazards.removeAll { $0 == .partialQuorum }
    }
    guard let (rule, short) = hazards.lazy.compactMap(mechanism).first else {
      let isEarlier = simulation.promisesOfRun.database.freshReads.hazards.contains(.changedSetting)
      return isEarlier ? ["reads miss writes made under earlier settings"] : nil
    }
    guard isActive else { return [rule, short] }
    guard !isPartition else {
      let blame = scene.diagnosis.blame
      if let run = blame.omission(of: fault!)?.run, blame.remainder(of: .stale, in: run) > 0.9,
        scene.disruptions.count(where: \.action.isPartition) == 1, !scene.leaders.isSplit
      {
        return [rule, short]
      }
      if scene.separatesOnlyDeadNodes() {
        return [
          "some writes reached only the side of the partition that is now down",
          "some writes are only on dead nodes",
        ]
      }
      let blocked = "writes can't cross the partition"
      return ["\(blocked), and \(rule)", "\(blocked), and \(short)", blocked, short]
    }
    // If the fault is extra load, never describe the cause with `state` alone, which would blame
    // the load. Load makes stale reads more frequent, but their real cause is the behavior that
    // `rule` describes.
    let brief = "\(short) (\(FaultText.brief(faults)))"
    return [
      "\(state), and \(rule)", "\(state), and \(short)", brief, isLoad ? short : state, short,
    ]
  }

  /// How a hazard lets a replica answer without the latest write, in full and in short. Nil if it
  /// doesn't, or if the run lacks what it needs.
  private func mechanism(_ hazard: Hazard) -> (String, String)? {
    switch hazard {
    case .disjointQuorums:
      guard let r = scene.promises.r, let w = scene.promises.w else {
        return (
          "reads and writes can use the replicas of different data centers",
          "quorums need not overlap"
        )
      }
      return (
        "with R=\(r) W=\(w), a read can miss the latest write",
        r + w < scene.replicationFactor ? "R+W < N" : "R+W = N"
      )
    case .partialQuorum:
      return (
        "without a quorum, a request settles for the replicas that it reaches",
        "requests settle for fewer replicas"
      )
    case .sloppyQuorum:
      return ("sloppy read and write quorums might not overlap", "the quorum is sloppy")
    case .multiPrimary:
      return (
        "each primary acknowledges a write before the others have it", "replication is asynchronous"
      )
    case .replicaReads:
      return ("replicas serve reads before they have applied a write", "replicas serve reads")
    case .highWatermark where !(isPartition && scene.leaders.isSplit):
      return (
        "a write is acknowledged at once, but readable only when the in-sync replicas have it",
        "only replicated writes are readable"
      )
    case .splitBrain where isPartition:
      let deposed = scene.leaders.nodes(claims: true).map(scene.name)
      guard deposed.count == 1 else {
        return (
          "the unfenced old \(settings.leaderWord) still serves requests",
          "two primaries are active"
        )
      }
      return (
        "the unfenced old \(settings.leaderWord) \(deposed[0]) still serves requests",
        "the deposed \(deposed[0]) still serves"
      )
    case .lateFencing where isPartition:
      return ("the old primary was replaced before it stepped down", "two primaries served")
    case .localReads:
      return ("a deposed leader answers reads from its own state", "a deposed leader answers")
    default: return nil
    }
  }
}

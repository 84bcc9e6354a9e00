import ClusterSim
import Studies

// Explains stale reads.
extension CauseText {
  var cache: Mechanism {
    let ttl = "until the \(settings.cache.ttl) TTL expires"
    if settings.cache.mode == .writeBack {
      return [
        "a write-back cache buffers writes until it flushes them",
        "the cache has unflushed writes",
      ]
    }
    if !partitions.isEmpty {
      let blocked = "invalidations can't cross the partition"
      return Mechanism(
        ["\(blocked), so stale values remain \(ttl)", blocked], describing: partitions)
    }
    if faults.contains(where: { $0.action.record?.group != .load }) {
      return ["invalidations were delayed"]
    }
    switch settings.cache.invalidate {
    case .none:
      return ["nothing invalidates a cached value \(ttl)", "nothing invalidates cached values"]
    case .own where simulation.locationNames.count > 1:
      return ["a write invalidates only its own data center's cache", "invalidation is only local"]
    default:
      // A stale value can also come from the database, so a race is certain only if that is fresh.
      guard scene.promises.database.freshReads.holdsInModel else {
        return [
          "reads race with invalidations, or cache a stale replica's value",
          "reads put old values back in the cache",
        ]
      }
      return [
        "reads race with invalidations, and can put a stale value back in the cache",
        "reads race with invalidations",
      ]
    }
  }

  var cdn: Mechanism {
    let ttl = SettingCatalog.find("path.cdn.ttl")!.text(in: settings)
    return SettingCatalog.find("path.cdn.mode")!.text(in: settings) == "push"
      ? ["a write reaches the edge servers only after it is acknowledged", "updates arrive late"]
      : [
        "edge servers cache a value for \(ttl), even if it is overwritten",
        "values are cached for \(ttl)",
      ]
  }

  var lostWrite: Mechanism {
    let promotion = finding.forcedPromotion(simulation).map {
      ["\($0.text) discarded acknowledged writes"]
    }
    let areAllStranded = simulation.lostWrites.stranded.count == simulation.lostWrites.count
    return Mechanism(
      (promotion ?? []) + (areAllStranded ? simulation.strandedWritesClauses : [])
        + ["a lost write's key stays stale until it is written again", "their keys stay stale"])
  }

  var replica: Mechanism {
    let role = settings.leaderWord
    if simulation.areStaleReadsFromDeposedLeaders {
      return [
        "a deposed \(role) answered reads, without the new one's writes",
        "a deposed \(role) answered",
      ]
    }
    if !faults.isEmpty, faults.allSatisfy({ !$0.isActive && $0.action.record?.group != .load }) {
      return [
        "replicas still lacked the writes that they had missed", "replicas were still behind",
      ]
    }
    var hazards = scene.promises.database.freshReads.hazards
    // Where other nodes can stand in, a request has its quorum and needn't settle for less.
    if hazards.contains(.sloppyQuorum), scene.present > scene.replicationFactor {
      hazards.removeAll { $0 == .partialQuorum }
    }
    guard let (rule, short) = hazards.lazy.compactMap(wordings).first else {
      let isEarlier = simulation.promisesOfRun.database.freshReads.hazards.contains(.changedSetting)
      return isEarlier ? ["reads miss writes made under earlier settings"] : []
    }
    return [rule, short]
  }

  /// How a hazard lets a replica answer without the latest write, in full and in short. Nil if it
  /// doesn't, or if the run lacks what it needs.
  private func wordings(of hazard: Hazard) -> (String, String)? {
    switch hazard {
    case .disjointQuorums:
      guard let r = scene.promises.r, let w = scene.promises.w else {
        return (
          "reads and writes can use the replicas of different data centers",
          "quorums need not overlap"
        )
      }
      let replicas = PromiseText.replicas(scene.promises, settings)
      let sum = "R+W \(r + w < scene.replicationFactor ? "<" : "=") \(replicas)"
      let sizes = settings.storage.usesNumericQuorum ? "R=\(r) W=\(w)" : sum
      return ("with \(sizes), a read can miss the latest write", sum)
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
    case .highWatermark where !scene.leaders.isSplit:
      return (
        "a write is acknowledged at once, but readable only when the in-sync replicas have it",
        "only replicated writes are readable"
      )
    case .splitBrain where scene.leaders.isSplit:
      let role = settings.leaderWord
      return ("the unfenced old \(role) still serves requests", "the old \(role) still serves")
    default: return nil
    }
  }
}

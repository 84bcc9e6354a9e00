import ClusterSim

extension Diagnosis {
  /// Whether the database gives up availability, consistency or both during a network partition.
  public enum Tradeoff: Sendable {
    /// The database gives up availability: it rejects some requests, but its reads are fresh.
    case cp
    /// The database favors availability (AP). It serves nearly every request that can reach a
    /// replica, but some reads are stale.
    case ap
    /// The database is neither available nor consistent: it rejects some requests and also serves
    /// stale reads.
    case neither
  }

  public var isPartitioned: Bool { faults.contains { $0.isActive && $0.action.isPartition } }

  /// Which property the database gives up during the network partition: consistency or
  /// availability. Nil if there is no partition, or if the partition is not the cause of the
  /// database's problems. Stale reads from caches don't count, because the database didn't serve
  /// them. A stalled request counts as a rejected one, because it isn't served either.
  ///
  /// CP needs 1% of requests rejected, most failures due to the partition, and under 1% of reads
  /// stale. AP needs 1% stale, under 1% rejected, and under 5% failed for any reason, or 15% with
  /// the keys that have no replica on the client's side. Neither needs 1% rejected and 5% stale.
  /// If reads and writes fare differently, the shares of requests are those of the worse kind.
  public var tradeoff: Tradeoff? {
    let partitions = faults.filter { $0.isActive && $0.action.isPartition }.map(\.number)
    let byPartition = counts.filter { $0.cause.fault.map(partitions.contains) ?? false }
    let (kind, worst) = (outcomes.worseKind, outcomes.worst)
    let judged = byPartition.filter {
      kind == nil || $0.cause.traits.contains(.write) == (kind == .write)
    }
    // A request that was only stuck in a queue behind others wasn't rejected for consistency.
    let rejected = judged.filter { !$0.cause.traits.contains(.queued) }.filter {
      $0.cause.kind.isRefusal || $0.cause.traits.contains(.stalled)
    }.total
    let diverged = byPartition.filter(\.cause.kind.isStaleInDatabase).total
    let stale = counts.filter(\.cause.kind.isStaleInDatabase).total
    // Count separately the failures for keys whose replicas are all on the other side of the
    // partition. These requests would fail with any quorum setting, so they say nothing about the
    // CAP trade-off.
    let unreachable = judged.filter { $0.cause.kind == .noReplica }.total
    let rejectsReachable = (rejected - unreachable) * 100 >= max(1, worst.total)
    let rejects = rejectsReachable && rejected * 2 > worst.unserved
    if stale * 100 < max(1, outcomes.reads) { return rejects ? .cp : nil }
    let isAvailable =
      !rejectsReachable && (worst.unserved - unreachable) * 20 < worst.total
      && worst.share(\.unserved) < 0.15
    // Count only the stale reads caused by diverged replicas or clock skew. Other stale reads, such
    // as those due to earlier settings or to a write that a cache lost, say nothing about the
    // database's current CAP trade-off.
    let inconsistent = diverged + counts.filter { $0.cause.kind == .clockSkew }.total
    guard isAvailable else {
      return rejects && inconsistent * 20 >= outcomes.reads ? .neither : nil
    }
    return diverged * 100 >= outcomes.reads ? .ap : nil
  }
}

/// A setting or an event that voids a guarantee. Those that need no fault to do harm come first.
public enum Hazard: CaseIterable, Sendable {
  case writeQueue, writeBackCache, cache
  case disjointQuorums, partialQuorum, sloppyQuorum, conflicts
  case multiPrimary, replicaReads, highWatermark
  case skewedClock, wipedDisk
  case failover, unacknowledgedVoter, uncleanElection, splitBrain, lateFencing, localReads,
    forcedPromotion,
    driftingClock
  case crash, powerFailure, droppedHints
  case retriedWrite, truncatedVector, changedSetting
  case siblings, noWriteBack

  /// A sentence that is true both of what can happen from now on and of what a run has been through.
  public var reason: String {
    switch self {
    case .writeQueue: "A write is acknowledged when it is queued, before the database has it."
    case .writeBackCache: "A write-back cache acknowledges a write before the database has it."
    case .cache: "A cache, CDN or proxy can return a value that has been overwritten."
    case .disjointQuorums: "Read and write quorums need not overlap."
    case .partialQuorum: "Without a quorum, a request settles for the replicas that it reaches."
    case .sloppyQuorum: "Sloppy read and write quorums can consist of different nodes."
    case .conflicts:
      "Two writes can be acknowledged without knowing of each other, and only one is kept."
    case .multiPrimary: "Each primary acknowledges a write before the others have it."
    case .replicaReads: "Replicas serve reads before they have applied a write."
    case .highWatermark:
      "A write is acknowledged at once, but readable only when the in-sync replicas have it."
    case .skewedClock: "With a skewed clock, last-write-wins can keep the earlier write."
    case .wipedDisk:
      "A disk was wiped or discarded, and too few other replicas may have had its writes."
    case .failover: "A replica can take over without the latest acknowledged writes."
    case .unacknowledgedVoter:
      "A member that writes don't wait for can help to elect a primary that lacks them."
    case .uncleanElection: "Unclean election lets a replica take over that is not in sync."
    case .splitBrain: "Without fencing, a deposed primary keeps serving."
    case .lateFencing: "A primary can be replaced before it has stepped down."
    case .localReads: "A deposed leader answers reads until it learns of its successor."
    case .forcedPromotion: "An operator can promote a replica that writes didn't wait for."
    case .driftingClock: "With a drifting clock, a deposed leader can outlive its lease."
    case .crash: "A crash erases the writes that are not yet synced to disk."
    case .powerFailure: "A power failure erases the writes that are not yet synced to disk."
    case .droppedHints: "With a sloppy quorum, a write may exist only as hints, which expire."
    case .retriedWrite: "A retried or duplicated write can overwrite a later one."
    case .truncatedVector: "A truncated version vector can bring back a replaced value."
    case .changedSetting: "Earlier writes had other replicas or replication settings."
    case .siblings: "A read can return several concurrent versions."
    case .noWriteBack: "A write that only some replicas have can be read, and then missed."
    }
  }

  /// Whether a write that this hazard loses is replaced by another, rather than destroyed.
  public var onlyOverwrites: Bool { [.conflicts, .skewedClock, .retriedWrite].contains(self) }

  /// Whether the hazard lies between the clients and the database.
  public var isInFrontOfDatabase: Bool { [.writeQueue, .writeBackCache, .cache].contains(self) }

  /// Whether one side of a partition can then read a key that another side writes.
  var letsSidesDiverge: Bool {
    [.disjointQuorums, .partialQuorum, .sloppyQuorum, .multiPrimary, .replicaReads, .splitBrain]
      .contains(self)
  }
}

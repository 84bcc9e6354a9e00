/// Realistic database bugs, planted to show that the checkers find each of them.
package enum PlantedBug: CaseIterable {
  /// A replayed hint overwrites a newer version.
  case hintOverNewer
  /// A read repair overwrites a newer version.
  case repairOverNewer
  /// A duplicated acknowledgment counts twice.
  case countsReplicaTwice
  /// A read returns the last reply to arrive instead of the latest version.
  case returnsLastReply
  /// A write is acknowledged as soon as one replica has it, without waiting for the write quorum.
  case acknowledgesEarly
  /// A hint is replayed to a node other than the one that missed the write.
  case hintToWrongNode
  /// A hint is deleted as soon as it is sent, instead of after it has arrived.
  case hintForgottenWhenSent
  /// Anti-entropy sends the older of two versions, and the replica keeps it.
  case antiEntropySendsOlder
  /// Replicas order two versions by coordinator ID first and timestamp second, instead of the other
  /// way around.
  case comparesNodeFirst
  /// If two versions have the same timestamp, each replica keeps the version that reached it first.
  case tieByArrival
  /// A write-through leaves the stale object in the cache.
  case cacheKeepsOverwritten
  /// Reads do not write back even though `storage.read_write_back` is on.
  case omitsWriteBack
  /// Merging two concurrent versions keeps only the one with the later timestamp, instead of
  /// keeping both as siblings.
  case joinDropsSibling

  // A replica group keeps serving a shard that it has given away. The bug surfaces when a node with
  // a stale shard directory sends it a request.
  case staleRouteServed
  /// Writes made while a shard's keys were being copied are never sent to the shard's new group.
  case finalKeysNotCopied
  /// A moving shard's new replica group starts serving it as soon as the first batch of keys has
  /// arrived.
  case ownsBeforeCopied
  /// A primary acknowledges a step of a shard move too early, when a failover could still undo the
  /// step.
  case stepNotSecured
}

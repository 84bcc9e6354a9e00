// The write-back phase of a read (Attiya, Bar-Noy, Dolev, "Sharing memory robustly in
// message-passing systems", JACM 1995). A read returns a value only after a write quorum has stored
// it, so that no later read returns an older value.
extension Settings.Storage {
  /// The number of replicas that must store a value before a read may return it. Nil if reads don't
  /// write back, which is the case if `readWriteBack` is off or the read consistency level is
  /// location-aware, such as `each_quorum`.
  @inline(__always)
  var writeBackQuorum: Int? {
    guard readWriteBack, !readLevel.isLocationAware else {
      return nil
    }
    return writeLevel.requiredReplies(n: n, count: w)
  }
}

extension QuorumStore {
  /// Decides whether a read must write its value back to the replicas before responding. If so,
  /// starts the write-back and returns true. Called once the read has enough responses.
  ///
  /// A replica that returned the latest version counts as already written. If no value was found,
  /// there is nothing to write back.
  @inline(__always)
  mutating func writesBackFirst(_ handle: UInt64, _ world: inout World) -> Bool {
    guard world.settings.storage.readWriteBack || world.settings.storage.blockingReadRepair,
      world.coordinations[handle].kind == .read,
      !world.coordinations[handle].replied, !world.coordinations[handle].writesBack,
      !world.has(.omitsWriteBack)
    else { return false }
    var quorum = max(
      world.settings.storage.writeBackQuorum ?? 0,
      world.settings.storage.blockingReadRepair ? Int(world.coordinations[handle].needed) : 0)
    if world.settings.storage.partialQuorum {
      quorum = min(quorum, Int(world.coordinations[handle].countedTargets))
    }
    return writeBack(handle, to: quorum, &world)
  }

  private mutating func writeBack(_ handle: UInt64, to quorum: Int, _ world: inout World) -> Bool {
    guard world.coordinations[handle].entry.version > .initial,
      world.coordinations[handle].currentCount < quorum
    else { return false }
    let behind = world.coordinations[handle].beginWriteBack(to: quorum)
    readsWrittenBack += 1
    let coordination = world.coordinations[handle]
    for index in behind {
      world.send(
        Message(
          kind: .replicaWrite, from: coordination.coordinator, to: coordination.targets[index],
          handle: handle, tag: coordination.trace, key: coordination.key,
          other: coordination.intendedReplica[index],
          slot: UInt8(index), entry: coordination.entry))
    }
    return true
  }
}

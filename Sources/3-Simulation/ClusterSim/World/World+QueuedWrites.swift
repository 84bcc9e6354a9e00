/// The message queue that web servers send writes to, instead of sending them to the database.
struct WriteQueue {
  let host: NodeID
  /// Whether the queue is open. It opens when the first consumer has started, and closes when the
  /// last consumer is told to leave.
  var isOpen: Bool
}

// Tracks each write that goes through the message queue, until the database has stored the write.
extension World {
  /// Returns the host of the message queue that a write to `key` must go through, or nil if the
  /// write bypasses the queue. A closed queue is still used while it holds earlier writes to the
  /// key, so that the new write cannot overtake them.
  mutating func queueHost(forWriteTo key: UInt32) -> NodeID? {
    guard let writeQueue, writeQueue.isOpen || queuedWrites.isPending(key) else { return nil }
    return writeQueue.host
  }

  /// Called when a client receives the queue's acknowledgment of a write.
  @inline(never)
  mutating func acknowledgeQueuedWrite(_ operation: Operation) {
    if let write = queuedWrites.acknowledge(operation, at: now.nanoseconds) {
      finishIfComplete(write)
    } else {
      let client = QueuedWrites.Acknowledgment(
        at: now.nanoseconds, location: operation.location, phase: operation.phase)
      noteDropped(.init(key: operation.key, value: operation.value, acknowledgment: client))
    }
  }

  /// Called when a consumer learns that the database has stored a queued write.
  mutating func storeQueuedWrite(key: UInt32, value: UInt64, _ storage: QueuedWrites.Storage) {
    // Forget writes that were stored more than one client timeout ago. Any read that began before
    // they were stored has ended by now.
    queuedWrites.forget(storedBefore: (now - settings.client.timeout).nanoseconds)
    if let write = queuedWrites.store(key: key, value: value, storage) { finishIfComplete(write) }
  }

  /// Called when the queue delivers a write again, which the database may have stored already.
  mutating func noteRedelivery(key: UInt32, value: UInt64) {
    guard !queuedWrites.isPending(key: key, value: value) else { return ledger.repeated(value) }
    let time = ledger.acknowledged.acknowledgedAt(value, key: key) ?? now.nanoseconds
    ledger.repeated(value, acknowledgedAt: time)
  }

  /// Called when a write is no longer held by the message queue or by any consumer.
  mutating func dropQueuedWrite(key: UInt32, value: UInt64) {
    guard let write = queuedWrites.drop(key: key, value: value), write.acknowledgment != nil else {
      return
    }
    noteDropped(write)
  }

  private mutating func noteDropped(_ write: QueuedWrites.Write) {
    queuedWrites.dropped.append(write)
    (deferred.hasDroppedWrites, deferred.isEmpty) = (true, false)
  }

  /// Called when a write is acknowledged that didn't go through the queue, such as one sent `via` a node.
  @inline(never)
  mutating func noteWritePastQueue(_ entry: Versioned, _ operation: Operation) {
    if let write = queuedWrites.overtake(by: entry, operation, at: now.nanoseconds) {
      reportLateDelivery(write)
    }
  }

  private mutating func reportLateDelivery(_ write: QueuedWrites.Write) {
    guard let client = write.acknowledgment, let storage = write.storage,
      let overtaker = write.overtaker, overtaker.entry.version < storage.version
    else { return }
    queuedWrites.forgetOvertaker(of: write.key)
    ledger.delivered(
      Versioned(version: storage.version, value: write.value), key: write.key,
      acknowledgedAt: client.at, over: overtaker, at: now.nanoseconds)
  }

  /// Starts tracking a queued write as an ordinary acknowledged write. Does nothing until the write
  /// has been both acknowledged to its client and stored in the database.
  mutating func finishIfComplete(_ write: QueuedWrites.Write) {
    guard let client = write.acknowledgment, let storage = write.storage else { return }
    reportLateDelivery(write)
    let operation = Operation(
      kind: .write, location: client.location, phase: client.phase, process: 0, key: write.key,
      invoked: storage.began, frontier: .none, acknowledgedSet: 0, value: write.value,
      server: storage.consumer.rawValue)
    deferred.storedWrites.append((operation, storage.version))
    deferred.isEmpty = false
  }
}

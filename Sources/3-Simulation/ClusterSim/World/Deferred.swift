/// Work that one component leaves for the others, to be run right after the current event.
package struct Deferred {
  package var isEmpty = true
  /// Messages that the network duplicated or lost. The components that use these messages must be
  /// notified, for example so that they can free a stored payload.
  var fates: [MessageFate] = []
  /// The queued work that can start now. `jobs` were waiting for a free worker on their host.
  /// `requests` were waiting for their host to have the capacity to coordinate them.
  var jobs: [(message: UInt64, host: NodeID)] = []
  var requests: [(message: UInt64, host: NodeID)] = []
  /// The keys that some replica lost during the current event, and the cause of each loss.
  var losses: [(keys: ContiguousArray<UInt32>, cause: LostWrite.Cause)] = []
  /// Writes that the message queue acknowledged and that the database has now stored.
  var storedWrites: [(operation: Operation, version: Version)] = []
  var hasDroppedWrites = false
  /// The reads and writes that the user issued and that have finished. Each entry has the
  /// operation's trace number and, for a read, the number of values found.
  var userResults: [(operation: UInt64, values: Int)] = []
  /// Failed attempts, late successes and stale reads whose cause has not been determined yet.
  var symptoms: [(operation: Operation, symptom: Symptom)] = []
  /// The nodes that were just given up on, each with the Raft follower that did so. The observer is
  /// nil if failover voters decided together.
  var declaredFailed: [(node: NodeID, observer: NodeID?)] = []
  /// Whether network links, nodes, settings or the roles of servers changed during the current
  /// event.
  var topologyChanged = false
  /// Whether clients or load balancers stopped or resumed using a server during the current event.
  var trafficMoved = false
}

/// A problem that a client observed in an operation.
enum Symptom {
  /// An attempt failed. `retry` is the handle of the next attempt, or nil if the operation will not
  /// be retried.
  case failed(FailureReason, FailureSite?, retry: UInt64?)
  case stale(StaleRead)
  /// The operation succeeded, but only after `Outcomes.stallAfter`.
  case late
  /// A read missed a write that was waiting in the message queue. `since` is when the write was
  /// queued, in nanoseconds.
  case missedQueuedWrite(since: Int64)
}

struct StaleRead {
  let returned: Versioned
  /// The host that accepted the missed write.
  let writer: NodeID
  /// When the missed write was acknowledged, in nanoseconds.
  let since: Int64
  let isFromCache: Bool
  /// Whether last-write-wins caused the stale read. That is the case if the missed write had a
  /// lower timestamp than the version that the read returned.
  var isOvertaken = false
}

extension World {
  mutating func report(_ symptom: Symptom, of operation: Operation) {
    deferred.symptoms.append((operation, symptom))
    deferred.isEmpty = false
  }

  mutating func topologyChanged() {
    deferred.topologyChanged = true
    deferred.isEmpty = false
  }

  mutating func trafficMoved() {
    deferred.trafficMoved = true
    deferred.isEmpty = false
  }

  mutating func noteReplicasLost(_ keys: ContiguousArray<UInt32>, _ cause: LostWrite.Cause) {
    guard !keys.isEmpty else { return }
    ledger.copiesDestroyed(cause, at: now.nanoseconds)
    deferred.losses.append((keys, cause))
    deferred.isEmpty = false
  }

  /// Checks a write whose copies may have been destroyed while its acknowledgment was on its way.
  @inline(__always)
  mutating func checkAcknowledged(_ write: Operation) {
    guard write.invoked <= ledger.lastDestruction.at else { return }
    deferred.losses.append(([write.key], ledger.lastDestruction.cause))
    deferred.isEmpty = false
  }

  /// Schedules the job to start on one of the host's workers.
  mutating func begin(job: UInt64, at host: NodeID) {
    deferred.jobs.append((job, host))
    deferred.isEmpty = false
  }

  /// Schedules a job in which a replica replays one write from its log. The job runs on the next
  /// free worker of `host`. `server` is the index of the replica's server.
  mutating func beginReplayJob(of server: Int, at host: NodeID) {
    let job = messages.insert(
      Message(kind: .logReplay, from: host.rawValue, to: host.rawValue) {
        $0.replayingServer = server
      })
    if hosts[host.index].workers.occupy(of: hosts[host.index].workerCount) {
      begin(job: job, at: host)
    } else {
      hosts[host.index].workers.urgent.append(job)
    }
  }

  /// Frees a worker; the next job in the queue starts.
  @inline(__always)
  mutating func releaseWorker(at host: NodeID) {
    guard let next = hosts[host.index].workers.release(at: now.nanoseconds) else { return }
    hosts[host.index].workers.busy += 1
    begin(job: next, at: host)
  }

  /// Frees one of the host's coordinator slots when a request ends, so that the next queued request
  /// can start.
  @inline(__always)
  mutating func releaseCoordinator(at host: NodeID) {
    guard let next = hosts[host.index].coordinators.release(at: now.nanoseconds) else { return }
    hosts[host.index].coordinators.busy += 1
    deferred.requests.append((next, host))
    deferred.isEmpty = false
  }
}

/// A record that the network duplicated or lost a message. It tells the component that owns the
/// message's payload to retain or release that payload.
struct MessageFate {
  var message: Message
  var isDuplicated: Bool
}

extension World {
  /// Records that those who decide on failovers have given up on a node.
  mutating func declareFailed(_ node: NodeID, by observer: NodeID? = nil) {
    deferred.declaredFailed.append((node, observer))
    deferred.isEmpty = false
  }
}

// Finds the requests that have been unanswered for `Outcomes.stallAfter`. Stalling is only an
// observation, so it has no event of its own and never affects the simulation.
extension Simulation.State {
  /// Brings the count of stalled requests up to date. The result depends only on the current time,
  /// and not on how often this is called.
  mutating func countStalls() {
    let now = world.now.nanoseconds
    guard now >= world.metrics.nextStall else { return }
    let limit = now - Outcomes.stallAfter.nanoseconds
    var (due, oldest) = ([UInt64](), now)
    world.operations.visit { handle, operation in
      guard !operation.isStalled else { return }
      let start = world.waitStart(of: operation)
      if start <= limit {
        due.append(handle)
      } else {
        oldest = min(oldest, start)
      }
    }
    world.metrics.nextStall = oldest + Outcomes.stallAfter.nanoseconds
    for handle in due {
      world.operations[handle].isStalled = true
      let operation = world.operations[handle]
      world.metrics.countStall(1, of: operation)
      if operation.query != 0 { clients.stallSubquery(operation, &world) }
    }
  }

  /// Finds a cause for each request that has stalled since the last call. It is called only at metrics
  /// samples, so that every run has the same causes, and before a host stops, which erases the evidence.
  mutating func explainStalls() {
    countStalls()
    for handle in world.operations.handles(where: { $0.isStalled && $0.stallCause == nil }) {
      let cause = explainStall(of: world.operations[handle])
      world.operations[handle].stallCause = cause
    }
  }
}

extension World {
  /// When a request began to wait, in nanoseconds. As for its timeout, the time for which its
  /// messages were held doesn't count.
  @inline(__always)
  fileprivate func waitStart(of operation: Operation) -> Int64 {
    guard operation.holds,
      let release = scripts[trace: operation.trace]?.heldUntil(now: now.nanoseconds)
    else { return operation.invoked }
    return max(operation.invoked, release)
  }
}

extension Simulation {
  /// How long the oldest stalled request has been waiting, or nil if no request is stalled.
  public var longestStall: SimDuration? {
    var oldest = Int64.max
    world.operations.visit { if $1.isStalled { oldest = min(oldest, world.waitStart(of: $1)) } }
    return oldest == .max ? nil : SimDuration(nanoseconds: world.now.nanoseconds - oldest)
  }
}

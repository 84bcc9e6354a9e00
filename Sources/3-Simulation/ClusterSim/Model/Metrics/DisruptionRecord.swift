/// Records when each location's clients were disrupted. It is used in forks (copies of the run),
/// and starts recording when the fork is created.
///
/// A request is disrupted if its first attempt fails or if it stalls, and counts when it was sent.
/// Counting only failed requests would miss a pause or report it far too late, because database
/// drivers hide a failover behind long timeouts and retries.
struct DisruptionRecord: Sendable {
  struct Slice: Sendable {
    var sent = 0
    var succeeded = 0
    var disrupted = 0
    /// Those of the disrupted requests that a retry served before they stalled.
    var retried = 0
    /// The longest latency of a request that was served before it stalled, in nanoseconds.
    var longestWait: Int64 = 0
    /// Those of the disrupted requests whose first attempt only stalled, and the longest of their waits.
    var stalled = 0
    var longestStall: Int64 = 0
  }

  private let start: Instant
  /// The recorded disruptions, indexed by location and then by time in steps of
  /// `OutcomeRecord.slice`.
  private(set) var slices: [[Slice]]

  init(locations: Int, from start: Instant) {
    self.start = start
    slices = Array(repeating: [], count: locations)
  }

  mutating func addLocation() { slices.append([]) }

  @inline(never)
  mutating func began(_ operation: Operation) {
    update(operation, at: operation.invoked) { $0.sent += 1 }
  }

  @inline(never)
  mutating func succeeded(_ operation: Operation, at now: Int64) {
    update(operation, at: now) { $0.succeeded += 1 }
    let wait = now - operation.invoked
    guard wait < Outcomes.stallAfter.nanoseconds else { return stalled(operation, at: now) }
    update(operation, at: operation.invoked) {
      $0.retried += operation.attempt > 0 ? 1 : 0
      $0.longestWait = max($0.longestWait, wait)
    }
  }

  mutating func stalled(_ operation: Operation, at now: Int64) {
    guard operation.attempt == 0 else { return }
    update(operation, at: operation.invoked) {
      $0.disrupted += 1
      $0.stalled += 1
      $0.longestStall = max($0.longestStall, now - operation.invoked)
    }
  }

  @inline(never)
  mutating func attemptFailed(_ operation: Operation) {
    if operation.attempt == 0 { update(operation, at: operation.invoked) { $0.disrupted += 1 } }
  }

  private mutating func update(
    _ operation: Operation, at time: Int64, _ change: (inout Slice) -> Void
  ) {
    guard time >= start.nanoseconds else { return }
    let location = Int(operation.location)
    let index = Int((time - start.nanoseconds) / OutcomeRecord.slice.nanoseconds)
    while slices[location].count <= index { slices[location].append(Slice()) }
    change(&slices[location][index])
  }
}

extension Sequence<DisruptionRecord.Slice> {
  var total: DisruptionRecord.Slice {
    reduce(into: DisruptionRecord.Slice()) { sum, slice in
      sum.sent += slice.sent
      sum.succeeded += slice.succeeded
      sum.disrupted += slice.disrupted
      sum.stalled += slice.stalled
      sum.longestStall = Swift.max(sum.longestStall, slice.longestStall)
    }
  }
}

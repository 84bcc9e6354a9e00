/// Records when each location's clients were disrupted. It is used in forks (copies of the run),
/// and starts recording when the fork is created.
///
/// A request is disrupted if its first attempt fails or if it takes longer than `stallTime`.
/// Counting only failed requests would miss a pause or report it far too late, because database
/// drivers hide a failover behind long timeouts and retries.
struct DisruptionRecord: Sendable {
  struct Slice: Sendable {
    var sent = 0
    var succeeded = 0
    var disrupted = 0
  }

  /// A request counts as stalled if it takes longer than this.
  static let stallTime = SimDuration.seconds(2)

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
    count(\.sent, of: operation, at: operation.invoked)
  }

  /// Records a successful request. If it succeeded on the first attempt but took longer than
  /// `stallTime`, it also counts as disrupted. The disruption is recorded at `now`, on the
  /// assumption that the outage that delayed the request has just ended.
  @inline(never)
  mutating func succeeded(_ operation: Operation, at now: Int64) {
    count(\.succeeded, of: operation, at: now)
    if operation.attempt == 0, now - operation.invoked > Self.stallTime.nanoseconds {
      count(\.disrupted, of: operation, at: now)
    }
  }

  /// Records that an operation's first attempt failed. If the attempt took `stallTime` or longer,
  /// the failure is recorded at the attempt's start time, because the outage may have ended long
  /// before the attempt timed out.
  @inline(never)
  mutating func attemptFailed(_ operation: Operation, at now: Int64) {
    guard operation.attempt == 0 else { return }
    let hasStalled = now - operation.invoked >= Self.stallTime.nanoseconds
    count(\.disrupted, of: operation, at: hasStalled ? operation.invoked : now)
  }

  private mutating func count(
    _ counter: WritableKeyPath<Slice, Int>, of operation: Operation, at time: Int64
  ) {
    guard time >= start.nanoseconds else { return }
    let location = Int(operation.location)
    let index = Int((time - start.nanoseconds) / OutcomeRecord.slice.nanoseconds)
    while slices[location].count <= index { slices[location].append(Slice()) }
    slices[location][index][keyPath: counter] += 1
  }
}

extension Sequence<DisruptionRecord.Slice> {
  var total: DisruptionRecord.Slice {
    reduce(into: DisruptionRecord.Slice()) { sum, slice in
      sum.sent += slice.sent
      sum.succeeded += slice.succeeded
      sum.disrupted += slice.disrupted
    }
  }
}

/// A cache of the failure causes found for earlier requests, so that later requests with the same
/// problem can reuse them.
struct RecentCauses {
  /// The cached cause of each host's request backlog. The entries are valid only for the time slice
  /// in `slice`.
  var backlogs: [NodeID: Cause?] = [:]
  /// The latest cause of failure for each key. A request inherits this cause if it fails while
  /// waiting for another request to fetch the same key.
  var byKey: [UInt32: Cause] = [:]
  var slice = 0
  /// The times of the first and the latest failure in the current period of overload.
  var overload: ClosedRange<Instant>?
}

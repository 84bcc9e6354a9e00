/// A cache of the failure causes found for earlier requests, so that later requests with the same
/// problem can reuse them.
struct RecentCauses {
  /// For each host, the cause of its request backlog. The entries are valid only during the time
  /// interval whose number is in `slice`.
  var backlogs: [NodeID: Cause?] = [:]
  /// The latest cause of failure for each key. A request may be waiting for another request to
  /// fetch the same key. If the waiting request fails, it is given this cause.
  var byKey: [UInt32: Cause] = [:]
  var slice = 0
  /// The times of the first and the latest failure in the current period of overload.
  var overload: ClosedRange<Instant>?
}

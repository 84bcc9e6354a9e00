/// A cache of the failure causes found for earlier requests, so that later requests with the same
/// problem can reuse them.
struct RecentCauses {
  /// For each host, why it had a backlog of requests at the start of the time interval numbered
  /// `slice`.
  var backlogs: [NodeID: Cause?] = [:]
  /// The latest cause of failure for each key. A request that was waiting for another request to
  /// fetch the same key is given this cause when it fails.
  var byKey: [UInt32: Cause] = [:]
  var slice = 0
  /// The times of the first and the latest failure in the current period of overload.
  var overload: ClosedRange<Instant>?
}

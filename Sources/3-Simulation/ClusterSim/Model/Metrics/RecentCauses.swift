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
  /// The keys of the latest requests that ran into an overloaded host, oldest first.
  private var overloadedKeys: [UInt32] = []
  /// The key that `noteOverload` has lately found to be hot most often.
  private(set) var hotKey: UInt32?
  /// How much more often than other keys, as in the Boyer-Moore majority vote. The second most
  /// popular key fills a third of the sample now and then, and must not take the name.
  private var lead = 0

  private static let keySample = 32

  /// Notes that a request for `key` ran into an overloaded host. Returns true if the key is hot,
  /// which means that it makes up a third of such requests.
  mutating func noteOverload(key: UInt32) -> Bool {
    if overloadedKeys.count == Self.keySample { overloadedKeys.removeFirst() }
    overloadedKeys.append(key)
    guard overloadedKeys.count(where: { $0 == key }) * 3 >= Self.keySample else { return false }
    if lead == 0 { hotKey = key }
    lead = key == hotKey ? min(lead + 1, Self.keySample) : lead - 1
    return true
  }
}

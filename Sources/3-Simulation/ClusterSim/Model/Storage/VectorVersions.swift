/// The extra state that is needed when `storage.versions` is `vector`. It does not include the
/// siblings stored on the nodes' disks.
package struct VectorVersions {
  package var table = SiblingTable()
  /// The causal context for each location and key. This is the set of siblings that the location's
  /// clients last read or wrote. All clients in a location share one context, because they share
  /// connections. Named clients have their own, at the index `Operation.contextOwner`.
  private(set) var contexts: ContiguousArray<ContiguousArray<UInt32>> = []
  /// For each location and key, whether a client is currently writing back a merge of concurrent
  /// versions.
  private var merging: ContiguousArray<ContiguousArray<Bool>> = []
  /// For each key, the ID of its set of acknowledged versions. A version leaves the set when
  /// another acknowledged version replaces it.
  private var acknowledged: ContiguousArray<UInt32> = []
  var metrics = SiblingMetrics()

  func context(_ location: Int, _ key: UInt32) -> UInt32 {
    guard location < contexts.count, Int(key) < contexts[location].count else { return 0 }
    return contexts[location][Int(key)]
  }

  mutating func learn(_ set: UInt32, _ location: Int, _ key: UInt32) {
    while contexts.count <= location { contexts.append([]) }
    contexts[location].grow(toInclude: Int(key), with: 0)
    contexts[location][Int(key)] = table.join(contexts[location][Int(key)], set)
  }

  /// Records that a client in `location` has begun merging the key's siblings. Returns false if a
  /// client there is already merging them.
  mutating func beginMerge(_ location: Int, _ key: UInt32) -> Bool {
    while merging.count <= location { merging.append([]) }
    merging[location].grow(toInclude: Int(key), with: false)
    defer { merging[location][Int(key)] = true }
    return !merging[location][Int(key)]
  }

  mutating func endMerge(_ location: Int, _ key: UInt32) {
    guard location < merging.count, Int(key) < merging[location].count else { return }
    merging[location][Int(key)] = false
  }

  func acknowledged(_ key: UInt32) -> UInt32 {
    Int(key) < acknowledged.count ? acknowledged[Int(key)] : 0
  }

  /// Records that a write was acknowledged. Returns true if the key now has several concurrent
  /// acknowledged versions (siblings).
  mutating func acknowledge(_ write: Versioned, key: UInt32, at now: Int64) -> Bool {
    acknowledged.grow(toInclude: Int(key), with: 0)
    table.change(write.set, value: write.value) { $0.acknowledged = now }
    acknowledged[Int(key)] = table.join(acknowledged[Int(key)], write.set)
    return table.size(acknowledged[Int(key)]) > 1
  }

  /// Calls `body` with the ID of each sibling set that a client context or an acknowledged write
  /// still refers to.
  func visit(_ body: (UInt32) -> Void) {
    for location in contexts { location.forEach(body) }
    acknowledged.forEach(body)
  }
}

/// Metrics of vector versioning.
public struct SiblingMetrics: Sendable, Equatable {
  /// Reads that returned more than one version.
  public internal(set) var readsWithSiblings = 0
  /// The largest number of versions of a key that one read returned or one disk held.
  public internal(set) var maxSiblings = 0
  /// The number of writes that merged siblings, that is, replaced more than one version.
  public internal(set) var merges = 0
  /// The number of vector clock entries that were dropped because a clock exceeded
  /// `storage.vector_limit`.
  public internal(set) var truncations = 0
}

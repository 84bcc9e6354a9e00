/// The number of requests that each node served as a replica in each recent second.
///
/// It is kept only for clusters small enough that all nodes fit on a screen.
public struct WorkRecord: Sendable {
  /// The number of seconds of history kept.
  public static let seconds = 32

  /// The number of requests that each host served, with one row per second and the latest row last.
  /// Each row is indexed by host number.
  private var rows: [ContiguousArray<UInt32>] = []

  /// Returns the number of requests that a node served in one second, or nil if that second is not
  /// recorded. An `ago` of 0 means the last complete second, 1 means the second before, and so on.
  public func served(_ node: NodeID, ago: Int) -> Int? {
    guard ago >= 0, ago < rows.count else { return nil }
    let row = rows[rows.count - 1 - ago]
    return node.index < row.count ? Int(row[node.index]) : nil
  }

  /// Records how many requests each host served in the second that just ended.
  mutating func record(_ served: ContiguousArray<UInt32>) {
    if rows.count == Self.seconds { rows.removeFirst() }
    rows.append(served)
  }
}

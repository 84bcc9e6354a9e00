/// Records which nodes recently received each other's heartbeats, with one bit per pair of nodes
/// per second.
///
/// This per-second history is kept only if the cluster is small enough for all pairs of nodes to
/// fit on a screen. For larger clusters, only the time since the last heartbeat is tracked.
public struct HeartbeatRecord: Sendable {
  public static let maxNodes = Moments.maxPairedNodes
  /// The number of seconds of history kept.
  public static let seconds = 32

  private var nodes: [NodeID] = []
  /// The recent heartbeat history of each pair of nodes, indexed by receiving node and then by
  /// sending node. Each bit covers one second, with bit 0 the latest. A set bit means that no
  /// heartbeat arrived.
  private var silences: ContiguousArray<UInt32> = []
  /// The same history of each host's `NodeContact`, by `NodeID.index`.
  private var lostContacts: [UInt32] = []

  /// Whether Raft or the failover voters were in contact with the node during one past second.
  public func wasInContact(_ node: NodeID, ago: Int) -> Bool {
    ago >= Self.seconds || node.index >= lostContacts.count
      || lostContacts[node.index] >> UInt32(ago) & 1 == 0
  }

  /// - Parameter contacts: For each host, whether its heartbeats are being acknowledged.
  mutating func record(contacts: [Bool]) {
    // A host that was added later was not heard from before that.
    let past: UInt32 = lostContacts.isEmpty ? 0 : .max
    lostContacts += repeatElement(past, count: max(0, contacts.count - lostContacts.count))
    for (index, contact) in contacts.enumerated() {
      lostContacts[index] = lostContacts[index] << 1 | (contact ? 0 : 1)
    }
  }

  /// Whether `observer` received heartbeats from `subject` during one past second. `ago` selects
  /// the second: 0 is the last complete second, 1 is the one before it, and so on. Returns nil if
  /// that second is not recorded.
  public func received(_ observer: NodeID, _ subject: NodeID, ago: Int) -> Bool? {
    guard ago < Self.seconds, let row = nodes.firstIndex(of: observer),
      let column = nodes.firstIndex(of: subject)
    else { return nil }
    return silences[row * nodes.count + column] >> UInt32(ago) & 1 == 0
  }

  /// For each pair of nodes, records whether the observer went without a heartbeat from the subject
  /// during the second that has just ended.
  mutating func record(_ nodes: [NodeID], isSilent: (_ observer: NodeID, _ subject: NodeID) -> Bool)
  {
    guard nodes.count <= Self.maxNodes else { return }
    if nodes != self.nodes { reindex(nodes) }
    var index = 0
    for observer in nodes {
      for subject in nodes {
        silences[index] = silences[index] << 1 | (isSilent(observer, subject) ? 1 : 0)
        index += 1
      }
    }
  }

  /// Moves the existing records to their new indices after nodes join or leave.
  private mutating func reindex(_ nodes: [NodeID]) {
    let old = self
    self.nodes = nodes
    // A node that was added later was not heard from before that.
    silences = ContiguousArray(
      repeating: old.nodes.isEmpty ? 0 : .max, count: nodes.count * nodes.count)
    for (row, observer) in nodes.enumerated() {
      guard let oldRow = old.nodes.firstIndex(of: observer) else { continue }
      for (column, subject) in nodes.enumerated() {
        guard let oldColumn = old.nodes.firstIndex(of: subject) else { continue }
        silences[row * nodes.count + column] = old.silences[oldRow * old.nodes.count + oldColumn]
      }
    }
  }
}

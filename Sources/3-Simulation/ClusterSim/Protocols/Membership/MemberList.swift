/// The cluster's members, as set by operator commands. The list is immutable, so that all members'
/// tables can share it.
final class MemberList: Sendable {
  /// The members, in the order in which they were added.
  let nodes: ContiguousArray<NodeID>
  /// The time at which each host joined, indexed by host. The value is `notMember` for hosts that
  /// are not members.
  private let joined: ContiguousArray<Int64>
  private static let notMember = Int64.min

  init(_ members: [NodeID], now: Int64) {
    nodes = ContiguousArray(members)
    var joined = ContiguousArray(
      repeating: Self.notMember, count: (members.map(\.index).max() ?? -1) + 1)
    for member in members { joined[member.index] = now }
    self.joined = joined
  }

  private init(_ nodes: ContiguousArray<NodeID>, _ joined: ContiguousArray<Int64>) {
    self.nodes = nodes
    self.joined = joined
  }

  /// One past the highest host index that the list covers.
  var width: Int { joined.count }

  @inline(__always)
  func contains(_ node: NodeID) -> Bool {
    node.index < joined.count && joined[node.index] != Self.notMember
  }

  /// Returns the time at which the member joined.
  func joined(_ node: NodeID) -> Int64 { joined[node.index] }

  /// Returns the list with `node` added.
  func adding(_ node: NodeID, now: Int64) -> MemberList {
    if contains(node) { return self }
    var times = joined
    while times.count <= node.index { times.append(Self.notMember) }
    times[node.index] = now
    return MemberList(nodes + [node], times)
  }

  /// Returns the list without `node`, which has left permanently.
  func removing(_ node: NodeID) -> MemberList {
    guard contains(node) else { return self }
    var times = joined
    times[node.index] = Self.notMember
    return MemberList(nodes.filter { $0 != node }, times)
  }
}

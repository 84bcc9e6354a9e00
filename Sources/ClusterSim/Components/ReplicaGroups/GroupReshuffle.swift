/// Plans how the replica groups change when a node joins or leaves. The plan moves one server at a
/// time. All engines with replica groups use this planner.
///
/// A new node first joins the groups that have too few servers. It then takes over servers from the
/// most loaded nodes, until it hosts the average number of servers (rounded down). A leaving node
/// hands each of its servers to the least loaded node outside that server's group. Each handover
/// copies the data to the new server, makes the new server a voter, and then removes the old
/// server.
struct GroupReshuffle {
  /// One step of the plan. Each step adds a server on one node to one replica group.
  struct Step {
    let group: Int
    /// The node whose server is being replaced, or nil if this step adds a server to the group.
    let from: NodeID?
    let to: NodeID
    /// The new server's index within its replica group, or nil until the server has been added.
    var slot: Int?
    /// When the new server finished loading its snapshot and began to receive the log.
    private var followsSince: Instant?

    init(group: Int, from: NodeID?, to: NodeID) {
      (self.group, self.from, self.to) = (group, from, to)
    }

    /// Whether the new server has been replicating the log for so long that it should become a full
    /// member despite its lag. Without this time limit, a server that replays writes more slowly
    /// than they arrive would never become a member.
    mutating func isOverdue(isFollowing: Bool, at now: Instant) -> Bool {
      followsSince = isFollowing ? followsSince ?? now : nil
      return followsSince.map { now - $0 >= .seconds(4) } ?? false
    }
  }
  let change: Movement.Change
  var steps: Fifo<Step>
  let total: Int

  /// - Parameters:
  ///   - groups: The hosts of each group's active servers.
  ///   - size: The number of servers that a group should have.
  ///   - nodes: The nodes that stay, including the one that joins.
  ///   - domains: Each host's failure domain. Empty if servers need not be spread.
  init(
    _ change: Movement.Change, _ groups: [[NodeID]], size: Int, nodes: [NodeID],
    running: NodeSet, domains: [Int]
  ) {
    self.change = change
    var steps = Fifo<Step>()
    switch change {
    case .join(let node):
      for step in Self.joining(node, groups, size, nodes) { steps.append(step) }
    case .leave(let node):
      for step in Self.leaving(node, groups, nodes, running, domains) { steps.append(step) }
    case .rearrange, .reshard: preconditionFailure("groups do not support \(change)")
    }
    self.steps = steps
    total = steps.count
  }

  private static func joining(
    _ newcomer: NodeID, _ before: [[NodeID]], _ size: Int, _ nodes: [NodeID]
  ) -> [Step] {
    var groups = before
    var steps: [Step] = []
    for group in groups.indices where groups[group].count < size {
      groups[group].append(newcomer)
      steps.append(Step(group: group, from: nil, to: newcomer))
    }
    let share = groups.reduce(0) { $0 + $1.count } / nodes.count
    while steps.count < share {
      let open = groups.indices.filter { !groups[$0].contains(newcomer) }
      let fullest = nodes.filter { node in
        node != newcomer && open.contains { groups[$0].contains(node) }
      }.max { (load($0, groups), $1.rawValue) < (load($1, groups), $0.rawValue) }
      guard let fullest, let group = open.first(where: { groups[$0].contains(fullest) }) else {
        break
      }
      groups[group].removeAll { $0 == fullest }
      groups[group].append(newcomer)
      steps.append(Step(group: group, from: fullest, to: newcomer))
    }
    return steps
  }

  /// Plans how to move every server off the node that is leaving. Each server goes to a node that
  /// is not yet in its replica group, if there is one.
  static func leaving(
    _ leaver: NodeID, _ before: [[NodeID]], _ nodes: [NodeID], _ running: NodeSet,
    _ domains: [Int]
  ) -> [Step] {
    var groups = before
    var steps: [Step] = []
    for group in groups.indices where groups[group].contains(leaver) {
      let emptiest = nodes.filter { $0 != leaver && !groups[group].contains($0) }
        .min { one, other in
          let rest = groups[group].filter { $0 != leaver }
          func sameDomainCount(_ node: NodeID) -> Int {
            domains.isEmpty
              ? 0 : rest.count { domains[$0.index] == domains[node.index] }
          }
          return (sameDomainCount(one), rank(one, groups, running))
            < (sameDomainCount(other), rank(other, groups, running))
        }
      guard let emptiest else { continue }
      groups[group].removeAll { $0 == leaver }
      groups[group].append(emptiest)
      steps.append(Step(group: group, from: leaver, to: emptiest))
    }
    return steps
  }

  /// Returns the node's rank as a candidate to host a server; lower is better. Running nodes rank
  /// first, and among them those that host the fewest servers.
  private static func rank(
    _ node: NodeID, _ groups: [[NodeID]], _ running: NodeSet
  ) -> Int {
    (running.contains(node) ? 0 : 1 << 40) + load(node, groups) << 16 + node.index
  }

  private static func load(_ node: NodeID, _ groups: [[NodeID]]) -> Int {
    groups.reduce(0) { $0 + ($1.contains(node) ? 1 : 0) }
  }
}

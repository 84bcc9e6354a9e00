/// Chooses new leaders for some replica groups, so that the hosts lead equally many.
struct LeaderBalance {
  /// The host that leads each group, or nil for a group without a leader.
  private(set) var leaders: [NodeID?]
  /// For each group, the hosts that may lead it.
  private let candidates: [[NodeID]]

  init(leaders: [NodeID?], candidates: [[NodeID]]) {
    (self.leaders, self.candidates) = (leaders, candidates)
    while leaders.groupIDs.contains(where: { relieve(leaderOf: $0) }) {}
  }

  /// Looks for a host that leads at least two groups fewer than this group's leader, and shifts one
  /// leadership toward it. If the two share no group, the hosts between them each pass one on.
  private mutating func relieve(leaderOf group: GroupID) -> Bool {
    guard let busy = leaders[group] else { return false }
    var visited: NodeSet = [busy]
    return passOn(from: busy, toAtMost: load(busy) - 2, &visited)
  }

  private mutating func passOn(from host: NodeID, toAtMost limit: Int, _ visited: inout NodeSet)
    -> Bool
  {
    guard limit >= 0 else { return false }
    let offers = leaders.groupIDs.filter { leaders[$0] == host }
      .flatMap { group in candidates[group].map { (group: group, to: $0) } }
      .sorted { load($0.to) < load($1.to) }
    for offer in offers where visited.insert(offer.to) {
      if load(offer.to) <= limit || passOn(from: offer.to, toAtMost: limit, &visited) {
        leaders[offer.group] = offer.to
        return true
      }
    }
    return false
  }

  private func load(_ host: NodeID) -> Int { leaders.count { $0 == host } }
}

// Chooses the tokens of the nodes that join a ring.
extension World {
  /// The tokens on the ring and those of the nodes that are about to join it, with their owners.
  private var takenTokens: [(node: NodeID, token: UInt64)] {
    zip(placement.ring.owners, placement.ring.tokens).map { (NodeID($0), $1) }
      + joinTokens.filter { hosts[$0.node.index].ringRole == .joining }
  }

  /// The one token of a new node, or nil if its tokens are the hashes of its name.
  func tokenForNewNode(at position: Int64?) throws(ActionError) -> UInt64? {
    let scale = settings.ringScale
    guard let position else {
      guard configuration.hasGivenRing else { return nil }
      guard let middle = scale.middleOfLargestRange(between: takenTokens.map(\.token)) else {
        throw ActionError("every position of the ring has a token; raise ring.size")
      }
      return middle
    }
    guard !hasGroups, settings.ring.scheme == .ring else {
      throw ActionError("`at` needs a hash ring: storage.engine leaderless and ring.scheme ring")
    }
    if let problem = scale.problem(with: position) { throw ActionError(problem) }
    if let taken = takenTokens.first(where: { scale.position(of: $0.token) == position }) {
      throw ActionError(
        "\(name(taken.node)) already has the token \(position); choose another position")
    }
    return scale.token(at: position)
  }

  /// The share of the keys' possible places that a node owns.
  func ringShare(of node: NodeID) -> Double {
    guard placement.scheme == .ring else { return placement.share(of: node) }
    return settings.ringScale.share(of: node, in: placement.ring) ?? placement.share(of: node)
  }

  /// A node that joins during the run, as a member of the ring.
  func ringMember(_ node: NodeID) -> HashRing.Member {
    let host = hosts[node.index]
    return HashRing.Member(
      node: node, name: host.name,
      virtualNodes: (configuration.hasGivenRing ? 1 : host.weight) * settings.ring.vnodes,
      domain: FailureDomain(location: host.location, zone: host.zone),
      givenTokens: joinTokens.filter { $0.node == node }.map(\.token))
  }
}

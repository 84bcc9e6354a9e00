extension ClusterConfiguration {
  /// Whether the nodes list their tokens.
  public var hasTokens: Bool { nodes.first?.tokens.isEmpty == false }

  /// Whether the ring is made of the nodes' own tokens. Replica groups have no use for them.
  public var hasGivenRing: Bool { hasTokens && settings.storage.engine == .leaderless }

  /// The first mistake in the nodes' tokens, with the indexes of the node and of its token.
  public var tokenProblem: (node: Int, token: Int?, text: String)? {
    guard let example = nodes.first(where: { !$0.tokens.isEmpty }) else { return nil }
    let scale = RingScale(size: settings.ring.size)
    var owners: [Int64: String] = [:]
    for (index, node) in nodes.enumerated() {
      if node.tokens.isEmpty {
        return (
          index, nil,
          "\(node.name) has no `tokens`, but \(example.name) has; give them to every node or to none"
        )
      }
      for (rank, token) in node.tokens.enumerated() {
        if let problem = scale.problem(with: token) {
          return (index, rank, "\(node.name)'s token at \(problem)")
        }
        guard let owner = owners.updateValue(node.name, forKey: token) else { continue }
        return (
          index, rank, "token \(token) is given twice: \(owner) has it; choose another position"
        )
      }
    }
    return nil
  }
}

extension Settings {
  /// The positions of the database's ring. Replica groups have none, and ignore its settings.
  public var ringScale: RingScale {
    storage.engine == .leaderless ? RingScale(size: ring.size, hash: ring.hash) : RingScale()
  }
}

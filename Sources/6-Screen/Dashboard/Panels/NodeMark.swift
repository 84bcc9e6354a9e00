import CellUI
import ClusterSim

/// Words a node's status, such as `? suspected`, for every panel that lists nodes.
enum NodeMark {
  static let dead = Phrase.bold("✗ dead", .failed)
  static let unreachable = Phrase.bold("✗ unreachable", .failed)
  /// A running node that gossip has given up. A cross would say that it is dead.
  static let looksDead = Phrase("looks dead", Style(.failed))

  /// The status symbol and text for a node, as the failure detector sees it. If it believes
  /// that the node is alive, any actual fault on the node is shown too.
  static func phrase(_ scene: Scene, _ index: Int) -> Phrase {
    let node = scene.nodes[index]
    // Only one fault has room, and a bad link does more harm than slowness.
    let own = Situation.hostFault(node)?.verb
    let link = linkFault(of: node, scene)
    let fault = node.gray ? own : link ?? own
    let isOneOfMany = scene.settings.storage.engine == .multiPrimary
    if node.state == .up, fault == nil, !isOneOfMany, let lead = scene.leaders.mark(node.id) {
      return lead
    }
    let leads = !isOneOfMany && scene.leaders.leads[node.id]?.groups ?? 0 > 0
    let degraded = fault.map { Phrase.bold("≈ \($0)" + (leads ? " ★" : ""), .stale) }
    var lacksMajority: Bool { node.state == .up && scene.votersLackMajority }
    switch scene.belief(index) {
    case .alive?:
      // That a node gets no more requests matters more than its slowness.
      let isOnlySlow = !node.gray && link == nil
      if node.state == .up, node.ringRole != .leaving || !isOnlySlow, let degraded {
        return degraded
      }
      if node.state == .frozen, !scene.detection.exists { return .bold("✗ frozen", .failed) }
      let isUnnoticed = scene.looksAlive(index)
      let isDraining = scene.simulation.movement == nil
      let word =
        switch node.ringRole {
        case .joining: "joining"
        case .leaving: isDraining ? "draining" : "leaving"
        default: isUnnoticed ? "looks alive" : "alive"
        }
      // A narrow column has only the symbol.
      return Phrase(isUnnoticed ? "◐" : "●", scene.colors[node]) + " \(word)"
    case .suspect? where lacksMajority, .dead? where lacksMajority:
      return .bold("● no majority", .stale)
    case .suspect?:
      guard case .heartbeats = scene.detection, let contact = scene.contacts[node.id.index] else {
        return .bold("? suspected", .stale)
      }
      // Raft's timers are random, and only a primary's silence leads to a failover.
      let wasPrimary = scene.simulation.leaderships.contains { $0.host == node.id }
      guard scene.settings.storage.engine != .raft, wasPrimary, !scene.votersLackMajority else {
        if node.state == .up, let degraded, !scene.hidesCause { return degraded }
        // Without a leader, nobody would ever find that a node is dead.
        if node.state == .killed, !scene.hidesCause, scene.leaders.leads.isEmpty,
          scene.settings.storage.engine == .raft, contact.silence > scene.settings.raft.electionMin
        {
          return dead
        }
        // The bar has the leader's silence, but here it is the leader that waits.
        if scene.settings.storage.engine == .raft, node.state == .up, !scene.hidesCause,
          !scene.leaders.leads.isEmpty,
          !scene.situation.isPartitioned
        {
          return .bold("? acks late", .stale)
        }
        // A Raft follower's silence can have begun with its leader's, and any node's with the voters'.
        let length =
          scene.settings.storage.engine == .raft || scene.votersLackMajority
          ? "" : " \(Int(contact.silence.seconds))s"
        return .bold("? silent" + length, .stale)
      }
      // Show how much of the timeout has passed.
      return .bold(
        "? \(Int(contact.silence.seconds))s of \(Int(contact.timeout.seconds.rounded(.up)))s",
        .stale)
    case .dead? where node.state == .up && hasLostLease(scene, node):
      return .bold("✗ no lease", .failed)
    case .dead?:
      if node.state == .frozen, !scene.hidesCause { return .bold("✗ frozen", .failed) }
      guard node.state == .up else { return dead }
      guard scene.settings.actsOnGossip else {
        if leads, let degraded, !scene.hidesCause { return degraded }
        // It has lost contact with its leader, but may be the only node that clients do reach.
        let isApart = !scene.simulation.clientHosts.allSatisfy {
          scene.simulation.reachable($0, node.id)
        }
        if isApart { return unreachable }
        return .bold(fault.flatMap { scene.hidesCause ? nil : "≈ \($0)" } ?? "? silent", .failed)
      }
      return scene.hidesCause && !isUnreachable(scene, index) ? dead : looksDead
    case .left?: return .soft("○ left")
    case nil:
      guard case .heartbeats = scene.detection else {
        let isOwnDeath = index == scene.observer && node.state == .killed && !scene.hidesCause
        return isOwnDeath ? dead : .soft("· unknown")
      }
      if node.state == .up, let degraded, !scene.hidesCause { return degraded }
      guard scene.contacts[node.id.index] != nil else { return .soft("· no replica") }
      // A leader without a majority still has its followers.
      let follows = scene.raftGroups.contains { group in
        group.servers.contains { $0.host == node.id && $0.state != .candidate }
          && group.leader.map { scene.simulation.reachable($0, node.id) } == true
      }
      return .soft(follows ? "· follower" : "· no leader")
    }
  }

  /// The verb of an active fault on this node's own links, such as `lossy`.
  static func linkFault(of node: HostView, _ scene: Scene) -> Verb? {
    guard !scene.hidesCause else { return nil }
    return scene.simulation.activeFaultTimelines.last {
      $0.action.host == node.name && $0.action.record.group == .network && !$0.action.isPartition
    }?.action.verb
  }

  /// The symbol for a node's status, which is the first character of its status text. A running node
  /// that the detector has given up gets scissors if it is beyond a partition, and else a question mark.
  static func symbol(_ scene: Scene, _ index: Int) -> Phrase {
    let mark = phrase(scene, index)
    guard mark != unreachable, mark != looksDead else {
      return .bold(mark == unreachable || isUnreachable(scene, index) ? "✂" : "?", .failed)
    }
    return mark.parts.first.map { Phrase(String($0.text.prefix(1)), $0.style) } ?? ""
  }

  /// Whether the failover voters hear a node but have given up on it, as they do if it lost data.
  private static func hasLostLease(_ scene: Scene, _ node: HostView) -> Bool {
    let voters = scene.simulation.voters(watching: node.id)
    return 2 * voters.count(where: \.isInContact) > voters.count
  }

  private static func isUnreachable(_ scene: Scene, _ index: Int) -> Bool {
    guard let observer = scene.observer else { return false }
    return !scene.simulation.reachable(scene.nodes[observer].id, scene.nodes[index].id)
  }
}

/// The nodes' failure detectors. Nodes learn who is alive through gossiped heartbeats with a fixed
/// timeout, through phi accrual detection, or through the SWIM protocol.
package struct Detectors {
  package var gossips = SharedSlab<GossipPayload>()
  /// All members, excluding those that have left the cluster.
  var memberList = MemberList([], now: 0)
  /// Incremented when the detector is changed, so that the old detector's timers are ignored.
  var detectorGeneration: UInt16 = 0
  /// The longest gap between two heartbeats from one peer, as seen by any node, in nanoseconds. A
  /// gap counts only if the peer was running and was believed alive. Only the `heartbeat` detector
  /// updates this.
  var longestSilence: Int64 = 0
  var membershipMessages = 0
  var membershipBytes = 0
  var gossipTargets: [NodeID] = []
  var changes: [BeliefChange] = []
  var suspects: [NodeID] = []
  var risen: [Rise] = []
  var swimEffects: [SwimEffect] = []
}

extension Detectors {
  /// Starts the configured detector on a node.
  ///
  /// - Parameter announce: Whether the node is rejoining, so that others may believe it dead.
  mutating func startDetector(_ node: NodeID, announce: Bool, _ world: inout World) {
    switch world.settings.membership.detector {
    case .heartbeat, .phi: startGossip(node, &world)
    case .swim: startSwim(node, announce: announce, &world)
    }
  }

  /// Switches every node to another failure detector. The new detector starts from the node's
  /// current view of who is alive. The old detector's messages and timers are ignored.
  mutating func changeDetector(_ world: inout World) {
    detectorGeneration &+= 1
    longestSilence = 0
    for node in world.storageNodes where world.members[node.index] != nil {
      world.members[node.index]!.restartDetector(
        now: world.now.nanoseconds, stream: membershipStream(of: node, &world))
      startDetector(node, announce: false, &world)
    }
  }

  /// Creates a new membership table for a storage node. The table starts with the current list of
  /// members, but with no heartbeat history.
  mutating func addMember(_ node: NodeID, incarnation: UInt32, _ world: inout World) {
    addMember(
      node,
      MembershipTable(
        me: node, memberList: memberList, incarnation: incarnation, now: world.now.nanoseconds),
      &world)
  }

  mutating func addMember(_ node: NodeID, _ table: MembershipTable, _ world: inout World) {
    world.members[node.index] = Member(table: table, stream: membershipStream(of: node, &world))
    world.census.enter(table, now: world.now.nanoseconds)
  }

  /// Returns the random number stream that a node's failure detector uses. Each boot of the node
  /// and each detector gets a different stream.
  private func membershipStream(of node: NodeID, _ world: inout World) -> RandomStream {
    RandomStream(
      seed: world.configuration.seed, for: .membership,
      index: UInt64(node.rawValue) << 48 | UInt64(detectorGeneration) << 32
        | UInt64(world.hosts[node.index].epoch))
  }

  /// Gossip starts at a random moment of the first interval, so that nodes do not run in lockstep.
  private mutating func startGossip(_ node: NodeID, _ world: inout World) {
    let interval = world.settings.membership.gossipInterval.nanoseconds
    wakeGossip(
      node, after: Int64(world.hosts[node.index].stream.below(Int(max(1, interval)))), &world)
  }

  private mutating func wakeGossip(_ node: NodeID, after delay: Int64, _ world: inout World) {
    world.setTimer(node, .gossip, value: UInt64(detectorGeneration), after: delay)
  }

  mutating func gossipRound(_ node: NodeID, epoch: UInt32, generation: UInt64, _ world: inout World)
  {
    guard world.hosts[node.index].isRunning(in: epoch), generation == UInt64(detectorGeneration)
    else { return }
    let settings = world.settings.membership
    changes.removeAll(keepingCapacity: true)
    suspects.removeAll(keepingCapacity: true)
    world.members[node.index]!.beginRound(
      now: world.now.nanoseconds, fanout: settings.fanout, stream: &world.hosts[node.index].stream,
      into: &gossipTargets)
    let silence = world.members[node.index]!.scan(
      now: world.now.nanoseconds, settings: settings, changes: &changes, suspects: &suspects)
    if let silence { note(silence: silence, &world) }
    if !gossipTargets.isEmpty {
      let snapshot = world.members[node.index]!.snapshot(
        packet: settings.packet, stream: &world.hosts[node.index].stream)
      let bytes = MembershipMetrics.bytes(entries: snapshot.entryCount)
      let payload = gossips.insert(snapshot, references: gossipTargets.count)
      for target in gossipTargets {
        sendMembership(
          Message(kind: .gossip, from: node.rawValue, to: target.rawValue, tag: payload),
          bytes: bytes, &world)
      }
    }
    for suspect in suspects { askConfirmers(about: suspect, by: node, &world) }
    wakeGossip(node, after: settings.gossipInterval.nanoseconds, &world)
  }

  /// Records a gap between heartbeats. The gap is ignored if it began before the last fault ended,
  /// because the fault may have caused it.
  private mutating func note(silence: Int64, _ world: inout World) {
    guard world.now.nanoseconds - silence >= world.faultFreeSince else { return }
    longestSilence = max(longestSilence, silence)
  }

  /// Sends a message of the membership protocol and counts it.
  mutating func sendMembership(_ message: Message, bytes: Int, _ world: inout World) {
    membershipMessages += 1
    membershipBytes += bytes
    world.send(message)
  }

  mutating func receiveGossip(_ message: Message, at node: NodeID, _ world: inout World) {
    guard world.members[node.index] != nil, world.settings.membership.detector != .swim else {
      return
    }
    changes.removeAll(keepingCapacity: true)
    risen.removeAll(keepingCapacity: true)
    world.members[node.index]!.receive(
      gossips[message.payload], now: world.now.nanoseconds, settings: world.settings.membership,
      changes: &changes, risen: &risen)
    world.hosts[node.index].incarnation = world.members[node.index]!.incarnation
  }

  /// With `membership.watch_connections`, tells every peer that a node's process has ended. The message
  /// has the last heartbeat, so that no gossip of it revives the node.
  mutating func announceClose(of node: NodeID, _ world: inout World) {
    let settings = world.settings.membership
    guard settings.watchesConnections, settings.detector == .heartbeat,
      let last = world.members[node.index]?.table[node]
    else { return }
    for peer in world.storageNodes where peer != node {
      world.send(
        Message(kind: .peerClosed, from: node.rawValue, to: peer.rawValue, other: node.rawValue) {
          ($0.incarnation, $0.counter) = (last.incarnation, last.counter)
        })
    }
  }

  mutating func receiveClose(_ message: Message, _ world: inout World) {
    receiveConfirm(message, &world)
    let (peer, now) = (NodeID(message.subject), world.now.nanoseconds)
    guard let table = world.members[Int(message.to)]?.table, table.hasEntry(for: peer),
      table.incarnation(of: peer) <= message.incarnation
    else { return }
    world.members[Int(message.to)]!.declareDead(peer, now: now, changes: &changes)
  }

  private mutating func askConfirmers(about suspect: NodeID, by node: NodeID, _ world: inout World)
  {
    let asked = HeartbeatGossip.confirmers(
      for: suspect, in: world.members[node.index]!.table,
      count: world.settings.membership.confirmers,
      stream: &world.hosts[node.index].stream)
    for peer in asked {
      sendMembership(
        Message(
          kind: .confirmRequest, from: node.rawValue, to: peer.rawValue, other: suspect.rawValue),
        bytes: MembershipMetrics.queryBytes, &world)
    }
  }

  /// Replies to a peer that wants to confirm its suspicion of a third node. The reply carries the
  /// suspected node's heartbeat counter and incarnation number, as last seen by the replying node.
  mutating func handleConfirmRequest(_ message: Message, _ world: inout World) {
    guard world.members[Int(message.to)] != nil, world.settings.membership.detector != .swim else {
      return
    }
    let entry = world.members[Int(message.to)]!.table[NodeID(message.subject)]
    sendMembership(
      Message(
        kind: .confirmReply, from: message.to, to: message.from, other: message.subject
      ) { ($0.incarnation, $0.counter) = (entry.incarnation, entry.counter) },
      bytes: MembershipMetrics.replyBytes, &world)
  }

  mutating func receiveConfirm(_ message: Message, _ world: inout World) {
    guard world.settings.membership.detector != .swim,
      world.members[Int(message.to)]?.table.hasEntry(for: NodeID(message.subject)) == true
    else { return }
    changes.removeAll(keepingCapacity: true)
    world.members[Int(message.to)]!.see(
      NodeID(message.subject), counter: message.counter,
      incarnation: message.incarnation, now: world.now.nanoseconds,
      settings: world.settings.membership, changes: &changes)
  }
}

/// A storage node's membership table and its failure detectors. All detectors share the table, so
/// that the user can switch detectors while the cluster runs.
package struct Member {
  package private(set) var table: MembershipTable
  private var heartbeat = HeartbeatGossip()
  package private(set) var phi = PhiAccrual()
  private(set) var swim: Swim
  /// When each peer's counter rose, by `NodeID.index`, in slots of `arrivalSlot`. Empty in a large cluster.
  private(set) var arrivals: [Moments] = []
  static let arrivalSlot = SimDuration(nanoseconds: 62_500_000)

  init(table: MembershipTable, stream: RandomStream) {
    self.table = table
    swim = Swim(stream: stream)
  }

  package var incarnation: UInt32 { table.incarnation }

  /// The number of bytes that this member's tables add to each copy of the simulation.
  var bytes: Int { table.bytes + phi.bytes + arrivals.count * MemoryLayout<Moments>.stride }

  mutating func learn(_ node: NodeID, memberList: MemberList, now: Int64) {
    table.learn(node, memberList: memberList, now: now)
    swim.learn(node)
  }

  mutating func forget(_ node: NodeID, memberList: MemberList, now: Int64) -> BeliefChange? {
    table.forget(node, memberList: memberList, now: now)
  }

  /// Resets the failure detectors. The node keeps its beliefs about which peers are alive, suspect
  /// or dead.
  mutating func restartDetector(now: Int64, stream: RandomStream) {
    table.restartAges(now: now)
    heartbeat = HeartbeatGossip()
    phi = PhiAccrual()
    swim = Swim(stream: stream)
    arrivals = []
  }

  // MARK: Heartbeat gossip

  mutating func beginRound(
    now: Int64, fanout: Int, stream: inout RandomStream, into targets: inout [NodeID]
  ) {
    heartbeat.beginRound(&table, now: now, fanout: fanout, stream: &stream, into: &targets)
  }

  func snapshot(packet: Int, stream: inout RandomStream) -> GossipPayload {
    heartbeat.snapshot(of: table, packet: packet, stream: &stream)
  }

  @discardableResult
  mutating func scan(
    now: Int64, settings: Settings.Membership, changes: inout [BeliefChange],
    suspects: inout [NodeID]
  ) -> Int64? {
    switch settings.detector {
    case .heartbeat:
      return heartbeat.scan(
        &table, now: now, suspectAfter: settings.suspectAfter.nanoseconds,
        deadAfter: settings.deadAfter.nanoseconds, changes: &changes, suspects: &suspects)
    case .phi:
      phi.scan(&table, now: now, settings: settings, changes: &changes, suspects: &suspects)
      return nil
    case .swim: preconditionFailure("a gossip round under swim")
    }
  }

  mutating func receive(
    _ payload: GossipPayload, now: Int64, settings: Settings.Membership,
    changes: inout [BeliefChange], risen: inout [Rise]
  ) {
    if let whole = payload.whole {
      heartbeat.receive(
        whole, into: &table, now: now, packet: settings.packet,
        wantsRisen: settings.detector == .phi || keepsArrivals, changes: &changes, risen: &risen)
    } else {
      heartbeat.receive(
        payload.entries, into: &table, now: now, packet: settings.packet, changes: &changes,
        risen: &risen)
    }
    noteArrivals(of: risen, now: now, settings: settings)
  }

  mutating func see(
    _ node: NodeID, counter: UInt32, incarnation: UInt32, now: Int64,
    settings: Settings.Membership, changes: inout [BeliefChange]
  ) {
    let before = table.rose(node)
    if table.see(node, counter: counter, incarnation: incarnation, now: now, &changes) {
      noteArrivals(of: [Rise(node: node, before: before)], now: now, settings: settings)
    }
  }

  mutating func declareDead(_ node: NodeID, now: Int64, changes: inout [BeliefChange]) {
    for belief in [Belief.suspect, .dead] where table.isNotDead(node) {
      if let change = table.change(node, to: belief, now: now) { changes.append(change) }
    }
  }

  private var keepsArrivals: Bool { table.width <= Moments.maxPairedNodes }

  private mutating func noteArrivals(
    of risen: [Rise], now: Int64, settings: Settings.Membership
  ) {
    let slot = Self.arrivalSlot.nanoseconds
    for rise in risen where keepsArrivals {
      while arrivals.count <= rise.node.index { arrivals.append(Moments()) }
      if arrivals[rise.node.index].isEmpty {
        arrivals[rise.node.index].mark(Int(max(0, rise.before) / slot))
      }
      arrivals[rise.node.index].mark(Int(now / slot))
    }
    guard settings.detector == .phi else { return }
    for rise in risen { phi.arrived(rise, now: now, width: table.width, settings: settings) }
  }

  // MARK: SWIM

  mutating func beginSwim(announce: Bool, _ turn: inout SwimTurn) {
    swim.begin(table, announce: announce, &turn)
  }

  mutating func fire(_ timer: SwimTimer, _ turn: inout SwimTurn) {
    switch timer {
    case .period: swim.beginPeriod(&table, &turn)
    case .answer(let sequence): swim.pingTimedOut(sequence, table, &turn)
    case .suspicion: swim.expire(&table, &turn)
    case .nack(let relay): swim.nackDue(relay, table, &turn)
    }
  }

  mutating func receive(_ packet: SwimPacket, from: NodeID, _ turn: inout SwimTurn) {
    swim.receive(packet, from: from, &table, &turn)
  }
}

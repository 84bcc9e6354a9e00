import ClusterSim
import Studies

/// All that a picture may say of one host. What a lesson's learner has to find is already left out, so a new
/// picture gives nothing away.
struct NodeFacts {
  /// What a list of nodes says of one: the failure detector's verdict, and any fault that it has missed.
  enum Status: Equatable {
    /// It leads a group, and has no fault.
    case leader
    case faulty(Verb)
    /// The detector has given up on it, and this fault is why.
    case givenUp(Verb?)
    case alive, joining, leaving, draining, left
    /// It is down, and the detector has yet to notice.
    case looksAlive
    case frozen, dead
    /// It runs, and gossip has given up on it.
    case looksDead
    case suspected, unreachable, noMajority, noLease, acksLate
    /// The length is nil if the silence may be another node's.
    case silent(SimDuration?)
    /// A primary's silence, which leads to a failover.
    case timingOut(SimDuration, of: SimDuration)
    /// Nothing watches it.
    case unknown, noReplica, follower, noLeader
  }

  /// Without its slowness, gray failure and skew, if those are secret.
  let host: HostView
  /// Whether it is up, killed or frozen. Nil if that is secret.
  let trueState: HostState?
  /// The gravest fault of a running host or of its own links. A bad link does more harm than slowness.
  let fault: Verb?
  /// Whether a partition separates it from the rest, other than by a cut between data centers.
  let isBeyondPartition: Bool
  private let scene: Scene

  fileprivate init(_ host: HostView, _ scene: Scene) {
    (self.host, self.scene) = (host, scene)
    trueState = scene.hidesCause ? nil : host.state
    let own = host.state == .up ? Situation.hostFault(host)?.verb : nil
    fault = host.gray || host.state != .up ? own : scene.linkFaults[host.name] ?? own
    isBeyondPartition = scene.links.beyond.contains(host.id)
  }

  var isSound: Bool { host.state == .up && fault == nil && !isBeyondPartition }
  var hasDiverged: Bool { scene.divergedNodes.contains(host.id) }

  /// Whether it leads a group of which it is the only leader.
  var leads: Bool {
    scene.settings.storage.engine != .multiPrimary && scene.leaders.leads[host.id]?.groups ?? 0 > 0
  }

  /// - Parameter observer: With gossip, the node whose view this is.
  func status(seenBy observer: NodeID?) -> Status {
    let isOneOfMany = scene.settings.storage.engine == .multiPrimary
    if host.state == .up, fault == nil, !isOneOfMany, scene.leaders.mark(host.id) != nil {
      return .leader
    }
    var lacksMajority: Bool { host.state == .up && scene.votersLackMajority }
    switch scene.belief(about: host, of: observer) {
    case .alive?: return whileAlive
    case .suspect?: return lacksMajority ? .noMajority : whileSuspected
    case .dead?: return lacksMajority ? .noMajority : whileGivenUp(by: observer)
    case .left?: return .left
    case nil: return whileUnwatched
    }
  }

  private var whileAlive: Status {
    // That a node gets no more requests matters more than its slowness.
    if let fault, host.ringRole != .leaving || host.gray || fault.record.group == .network {
      return .faulty(fault)
    }
    if host.state == .frozen, !scene.detection.exists { return .frozen }
    return switch host.ringRole {
    case .joining: .joining
    case .leaving: scene.simulation.movement == nil ? .draining : .leaving
    default: trueState ?? .up == .up ? .alive : .looksAlive
    }
  }

  private var whileSuspected: Status {
    guard case .heartbeats = scene.detection, let contact = scene.contacts[host.id.index] else {
      return .suspected
    }
    // Raft's timers are random, and only a primary's silence leads to a failover.
    let isRaft = scene.settings.storage.engine == .raft
    let wasPrimary = scene.simulation.leaderships.contains { $0.host == host.id }
    if !isRaft, wasPrimary, !scene.votersLackMajority {
      return .timingOut(contact.silence, of: contact.timeout)
    }
    if let fault { return .faulty(fault) }
    guard isRaft else { return .silent(scene.votersLackMajority ? nil : contact.silence) }
    guard !scene.leaders.leads.isEmpty else {
      // Without a leader, nobody would ever find that a node is dead.
      let isDead = trueState == .killed && contact.silence > scene.settings.raft.electionMin
      return isDead ? .dead : .silent(nil)
    }
    // The bar has the leader's silence, but here it is the leader that waits.
    return trueState == .up && !scene.situation.isPartitioned ? .acksLate : .silent(nil)
  }

  private func whileGivenUp(by observer: NodeID?) -> Status {
    guard host.state == .up else { return trueState == .frozen ? .frozen : .dead }
    let simulation = scene.simulation
    // The voters hear a node that has lost data, and give up on it all the same.
    let voters = simulation.voters(watching: host.id)
    if 2 * voters.count(where: \.isInContact) > voters.count { return .noLease }
    guard !scene.settings.actsOnGossip else {
      let isUnreachable = observer.map { !simulation.reachable($0, host.id) } ?? false
      return trueState == nil && !isUnreachable ? .dead : .looksDead
    }
    if leads, let fault { return .faulty(fault) }
    // It has lost contact with its leader, but may be the only node that clients do reach.
    let isReached = simulation.clientHosts.allSatisfy { simulation.reachable($0, host.id) }
    return isReached ? .givenUp(fault) : .unreachable
  }

  private var whileUnwatched: Status {
    guard case .heartbeats = scene.detection else {
      return trueState == .killed ? .dead : trueState == .frozen ? .frozen : .unknown
    }
    if let fault { return .faulty(fault) }
    guard scene.contacts[host.id.index] != nil else { return .noReplica }
    // A leader without a majority still has its followers.
    let follows = scene.raftGroups.contains { group in
      group.servers.contains { $0.host == host.id && $0.state != .candidate }
        && group.leader.map { scene.simulation.reachable($0, host.id) } == true
    }
    return follows ? .follower : .noLeader
  }
}

extension Scene {
  /// - Parameter host: One of `nodes`, or a result of `shown`.
  func facts(of host: HostView) -> NodeFacts { NodeFacts(host, self) }
  func facts(of id: NodeID) -> NodeFacts { NodeFacts(shown(id), self) }
}

@testable import ClusterSim

/// Tests a small Raft group under random faults. Messages are lost, duplicated, reordered and
/// blocked. Servers crash and restart from disk. Leadership is transferred, servers join and leave,
/// and logs are compacted. Timers often fire late, but never early. `RaftInvariants` checks every
/// step.
///
/// In every fourth trial an operator keeps changing the voters: new servers catch up as learners
/// and then become voters, and other servers are removed.
///
///     Trials raft-steps
public struct RaftTrial {
  /// The totals of a series of trials.
  public struct Outcome {
    public var steps = 0
    public var elections = 0
    /// Log entries committed, over all trials.
    public var committed = 0
    public var reads = 0
    /// The number of committed changes to the set of voters.
    public var changes = 0
    /// The first safety property that was violated, with the seed of the trial that violated it.
    public var violation: String?
    public var stateHash = StateHash()
  }

  /// The number of steps per trial. Many short trials with different settings find more bugs than
  /// one long trial.
  public static var length: Int { 2_000 }
  private static var mostInFlight: Int { 256 }

  var nodes: ContiguousArray<RaftNode> = []
  var down = SlotSet()
  var inFlight: [RaftMessage] = []
  var now: Int64 = 0
  var stream: RandomStream
  var invariants: RaftInvariants
  var effects: [RaftEffect] = []
  /// For each sender, the receivers that it cannot reach.
  private var blockedLinks: [SlotSet]
  private var lossPercent: Int
  private var nextTag: UInt64 = 0
  /// For each read, indexed by its tag, the commit index at the time the read was requested.
  private var floors: [UInt64] = []
  private var readsAnswered = 0
  private let bug: RaftBug?
  private let changesVoters: Bool
  /// The number of committed changes to the set of voters. A change counts only if the leader that
  /// proposed it saw it commit.
  private(set) var changes = 0

  /// Runs trials until `steps` steps have been taken or a safety property is violated.
  public static func run(steps: Int, seed: UInt64, bug: RaftBug?, from first: UInt64 = 0) -> Outcome
  {
    var outcome = Outcome()
    var number = first
    while outcome.steps < steps, outcome.violation == nil {
      var trial = RaftTrial(seed: seed, number: number, bug: bug)
      let length = min(length, steps - outcome.steps)
      for _ in 0..<length where trial.invariants.violation == nil { trial.step() }
      outcome.steps += length
      outcome.elections += trial.invariants.elections
      outcome.committed += Int(trial.invariants.committedIndex)
      outcome.reads += trial.readsAnswered
      outcome.changes += trial.changes
      for node in trial.nodes { outcome.stateHash.mix(node.digest.value ^ UInt64(node.term)) }
      outcome.violation = trial.invariants.violation.map { "\($0) (seed \(seed), trial \(number))" }
      number += 1
    }
    return outcome
  }

  public static func run(steps: Int, seed: UInt64) -> Outcome {
    run(steps: steps, seed: seed, bug: nil)
  }

  private init(seed: UInt64, number: UInt64, bug: RaftBug?) {
    stream = RandomStream(seed: seed, purpose: StreamPurpose.raftTrial.rawValue, index: number)
    self.bug = bug
    changesVoters = number % 4 == 3
    let voters = stream.chance(1, 2) ? 3 : 5
    let servers = voters + 1
    invariants = RaftInvariants(servers: servers)
    blockedLinks = Array(repeating: [], count: servers)
    lossPercent = stream.below(4) * 5
    var options = RaftOptions()
    if stream.chance(1, 2) { options.electionMax = options.electionMin + 5_000_000 }
    options.preVote = stream.chance(1, 2)
    options.reads = [.log, .index, .lease][stream.below(3)]
    options.snapshotAfter = stream.chance(1, 2) ? 8 : 1024
    options.batch = 1 + stream.below(8)
    for server in 0..<servers {
      // Start every server now, including those that are not initial voters. Those servers can't
      // vote until they are added to the group.
      let all = server < voters ? SlotSet(below: voters) : []
      var node = RaftNode(
        me: UInt8(server), disk: RaftDisk(baseVoters: all), options: options, now: 0,
        stream: &stream)
      node.bug = bug
      nodes.append(node)
    }
  }

  private mutating func step() {
    now += Int64(stream.below(4_000_000))
    let draw = stream.below(1000)
    if draw < 650, !inFlight.isEmpty {
      deliver()
    } else if draw < 780 {
      timer()
    } else if changesVoters, draw < 830 {
      operate()
    } else if draw < 980 {
      client()
    } else {
      injectFault()
    }
  }

  private mutating func deliver() {
    // Usually deliver the oldest message in flight, but sometimes deliver a random one.
    let server = stream.chance(3, 4) ? 0 : stream.below(inFlight.count)
    let message = inFlight[server]
    if !stream.chance(1, 20) { inFlight.remove(at: server) }
    let to = Int(message.to)
    guard !down.contains(to), !blockedLinks[Int(message.from)].contains(to),
      stream.below(100) >= lossPercent
    else {
      if message.kind == .snapshot {
        nodes[Int(message.from)].progress[to].isSendingSnapshot = false
      }
      return
    }
    let before = RaftInvariants.before(nodes[to])
    nodes[to].receive(message, now: now, &stream, &effects)
    let from =
      message.kind == .append ? min(message.index, before.lastIndex) + 1 : before.lastIndex + 1
    finish(to, before, from)
    // Occasionally crash and restart the server just after it has responded. This is the moment
    // when failing to persist its state would do the most harm.
    if stream.chance(1, message.kind == .vote ? 6 : 300) { restart(to) }
  }

  /// Picks a random server and fires any of its timers that are due or overdue. With probability
  /// 1/3, first advances the clock toward that server's next deadline.
  private mutating func timer() {
    let server = stream.below(nodes.count)
    guard !down.contains(server) else { return }
    if stream.chance(1, 3) { now = max(now, min(nodes[server].due, now + 400_000_000)) }
    act(server) { node, now, stream, effects in node.fire(now: now, &stream, &effects) }
  }

  private mutating func client() {
    // Usually pick a server that believes it is the leader, but sometimes pick any server at
    // random.
    let leaders = nodes.indices.filter { nodes[$0].role == .leader && !down.contains($0) }
    let server =
      leaders.isEmpty || stream.chance(1, 8)
      ? stream.below(nodes.count) : leaders[stream.below(leaders.count)]
    guard !down.contains(server) else { return }
    nextTag += 1
    let tag = nextTag
    if stream.chance(2, 3) {
      act(server) { node, now, _, effects in
        _ = node.propose(.put, key: UInt32(tag % 7), value: tag, tag: tag, now: now, &effects)
      }
    } else {
      let floor = invariants.committedIndex
      floors.append(floor)
      let number = UInt64(floors.count - 1)
      act(server) { node, now, _, effects in
        switch node.options.reads {
        case .log: _ = node.propose(.read, tag: number, now: now, &effects)
        case .index, .lease, .local, .any: _ = node.read(tag: number, now: now, &effects)
        }
      }
    }
  }

  private mutating func injectFault() {
    let server = stream.below(nodes.count)
    switch stream.below(10) {
    case 0, 1, 2:
      if down.contains(server) { restart(server) } else { down.insert(server) }
    case 3: restart(server)
    case 4: blockedLinks[server] = SlotSet(bits: stream.next())
    case 5, 6: for index in blockedLinks.indices { blockedLinks[index] = [] }
    case 7:
      let heir = UInt8(stream.below(nodes.count))
      act(server) { node, now, _, effects in
        _ = node.transfer(to: heir, now: now, &effects)
      }
    case 8:
      let changed = stream.below(nodes.count)
      act(server) { node, now, _, effects in
        let wanted = node.voters.symmetricDifference([changed])
        if wanted.count >= 2 {
          _ = node.change(voters: wanted, now: now, &effects)
        }
      }
    default: act(server) { node, _, _, _ in node.compact() }
    }
  }

  /// An operator asks the leader to add a learner, promote one to voter, or remove a voter.
  private mutating func operate() {
    let leaders = nodes.indices.filter { nodes[$0].role == .leader && !down.contains($0) }
    guard !leaders.isEmpty else { return }
    let server = leaders[stream.below(leaders.count)]
    let subject = stream.below(nodes.count)
    act(server) { node, now, _, effects in
      if !node.voters.contains(subject), !node.isCaughtUp(subject) {
        _ = node.addLearner(subject, now: now, &effects)
      } else if !node.voters.contains(subject) || node.voters.count > 2 {
        _ = node.change(voters: node.voters.symmetricDifference([subject]), now: now, &effects)
      }
    }
  }

  /// The process restarts from its disk; its memory is lost.
  private mutating func restart(_ server: Int) {
    var disk = nodes[server].disk
    if bug == .voteNotPersisted { disk.vote = nil }
    let options = nodes[server].options
    nodes[server] = RaftNode(
      me: UInt8(server), disk: disk, options: options, now: now, stream: &stream)
    nodes[server].bug = bug
    down.remove(server)
  }

  private mutating func act(
    _ server: Int,
    _ body: (inout RaftNode, Int64, inout RandomStream, inout [RaftEffect]) -> Void
  ) {
    guard !down.contains(server) else { return }
    let before = RaftInvariants.before(nodes[server])
    body(&nodes[server], now, &stream, &effects)
    finish(server, before, before.lastIndex + 1)
  }

  private mutating func finish(_ server: Int, _ before: RaftInvariants.Before, _ from: UInt64) {
    invariants.check(
      nodes[server], after: before, changedFrom: from, effects, others: nodes)
    for effect in effects {
      switch effect {
      case .send(let message):
        if inFlight.count < Self.mostInFlight { inFlight.append(message) }
      case .apply(let index, let entry, _):
        if entry.kind == .read { answered(entry.tag, at: index) }
        if entry.voters != nil, nodes[server].role == .leader { changes += 1 }
      case .readReady(let tag): answered(tag, at: nodes[server].applied)
      case .restore, .readRefused, .elected, .steppedDown, .diverged: break
      }
    }
    effects.removeAll(keepingCapacity: true)
  }

  private mutating func answered(_ tag: UInt64, at applied: UInt64) {
    readsAnswered += 1
    invariants.checkRead(floor: floors[Int(tag)], applied: applied)
  }
}

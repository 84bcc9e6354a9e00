import Testing

@testable import ClusterSim

/// Scripted runs of Raft, with their expected events. Latency is 1ms and election timeouts are
/// 150ms to 300ms.
struct RaftScriptTests {
  private let ms: Int64 = 1_000_000

  private func group(
    _ servers: Int = 3, _ change: (inout RaftOptions) -> Void = { _ in }
  ) -> RaftNetwork {
    var options = RaftOptions()
    change(&options)
    return RaftNetwork(servers: servers, options: options, latency: 1_000_000...1_000_000, seed: 1)
  }

  private func put(_ network: inout RaftNetwork, at slot: Int, _ value: UInt64) -> UInt64? {
    var index: UInt64?
    network.act(slot) { node, now, _, effects in
      index = node.propose(.put, value: value, now: now, &effects)
    }
    return index
  }

  @Test func oneTimesOut_leads_andReplicates() {
    var network = group()
    network.timeOut(0)
    network.run(for: 5 * ms)
    #expect(network.drainEvents() == ["0 leads term 1"])
    // Index 1 is the leader's empty entry; followers learn what is committed by the next heartbeat.
    #expect(put(&network, at: 0, 7) == 2)
    network.run(for: 3 * ms)
    #expect(network.drainEvents() == ["0 applies 7 at 2"])
    network.run(for: 60 * ms)
    #expect(network.drainEvents() == ["1 applies 7 at 2", "2 applies 7 at 2"])
    // Only the leader takes proposals.
    #expect(put(&network, at: 1, 8) == nil)
  }

  @Test func leaderDies_theOthersElect_andKeepWhatWasCommitted() {
    var network = group()
    network.timeOut(0)
    network.run(for: 5 * ms)
    _ = put(&network, at: 0, 7)
    network.run(for: 3 * ms)
    network.down.insert(0)
    _ = network.drainEvents()
    network.forgetLeader()
    network.timeOut(2)
    network.run(for: 60 * ms)
    #expect(
      network.drainEvents() == ["2 leads term 2", "2 applies 7 at 2", "1 applies 7 at 2"])
    // The old leader comes back from disk, as a follower with the log of the new one.
    network.restart(0)
    network.run(for: 60 * ms)
    #expect(network.nodes[0].role == .follower)
    #expect(network.nodes[0].disk.log.lastIndex == network.nodes[2].disk.log.lastIndex)
    #expect(network.drainEvents() == ["0 applies 7 at 2"])
  }

  @Test func leaderWithoutMajority_refuses() {
    var network = group()
    network.timeOut(0)
    network.run(for: 5 * ms)
    network.down = network.down.union([1, 2])
    _ = network.drainEvents()
    network.act(0) { node, now, _, effects in _ = node.read(tag: 9, now: now, &effects) }
    network.run(for: 400 * ms)
    #expect(network.drainEvents() == ["0 refuses read 9", "0 steps down"].sorted())
    #expect(put(&network, at: 0, 7) == nil)
  }

  /// Ongaro's dissertation, section 4.2.2. Server 1 lacks the entry that removes server 0, so it needs that
  /// server's vote, which its shorter log can't get.
  @Test func removedServer_standsForElection_untilItsRemovalIsCommitted() {
    var network = group(2)
    network.timeOut(0)
    network.run(for: 10 * ms)
    network.down = [1]
    network.act(0) { node, now, _, effects in _ = node.change(voters: [1], now: now, &effects) }
    network.run(for: 400 * ms)
    #expect(network.drainEvents() == ["0 leads term 1", "0 steps down"])
    network.down = []
    network.nodes[1].electionDue = network.now + 200 * ms
    let term = network.nodes[0].term
    network.timeOut(0)
    network.run(for: 3_000 * ms)
    #expect(
      network.drainEvents() == [
        "0 leads term \(term + 1)", "0 steps down", "1 leads term \(term + 2)",
      ])
    #expect(network.nodes[0].term == term + 1)
  }

  /// The rejection of an append from an old term arrives when the same server leads again but is
  /// partitioned. It must not confirm reads in the new term.
  @Test func lateRefusalOfAnOldTerm_confirmsNoRead() {
    var network = group()
    network.timeOut(0)
    network.run(for: 5 * ms)
    for tag in 1...3 as ClosedRange<UInt64> {
      network.act(0) { node, now, _, effects in _ = node.read(tag: tag, now: now, &effects) }
      network.run(for: 5 * ms)
    }
    let stale = RaftMessage(
      kind: .append, from: 0, to: 1, term: 1, index: 1, indexTerm: 1,
      round: network.nodes[0].round, sentAt: network.now)
    network.act(0) { node, now, stream, effects in
      node.becomeFollower(node.term, now, &stream, &effects)
    }
    network.forgetLeader()
    network.timeOut(0)
    network.run(for: 5 * ms)
    #expect(network.drainEvents().suffix(1) == ["0 leads term 2"])
    network.down = [1, 2]
    network.act(0) { node, now, _, effects in _ = node.read(tag: 9, now: now, &effects) }
    network.act(1) { $0.receive(stale, now: $1, &$2, &$3) }
    network.run(for: 5 * ms)
    #expect(network.drainEvents() == [])
  }

  /// A server that can send but not receive raises the term again and again, which the others ignore.
  /// When it returns, the leader has to step down. With pre-vote it never disturbs the others.
  @Test func deafServer_deposesTheLeaderOnItsReturn_unlessPreVoteIsOn() {
    for preVote in [false, true] {
      var network = group(5) { $0.preVote = preVote }
      network.timeOut(0)
      network.run(for: 5 * ms)
      network.deaf = [4]
      _ = network.drainEvents()
      network.run(for: 3_000 * ms)
      #expect(network.drainEvents() == [])
      network.deaf = []
      network.run(for: 500 * ms)
      let disturbed = network.drainEvents().contains { $0.hasSuffix("steps down") }
      #expect(disturbed == !preVote)
    }
  }

  /// A server asks for votes just before another one's shortest timeout is over, however that counts time.
  /// The other ignores it, and the term has gone up for nothing.
  @Test func aVoteSoonAfterAHeartbeat_isIgnored() {
    for ticks in [false, true] {
      var network = group {
        ($0.ticks, $0.heartbeat, $0.electionMin) = (ticks, 50 * ms, 500 * ms)
        $0.electionMax = 950 * ms
      }
      network.timeOut(0)
      network.run(for: 5 * ms)
      network.down = [0]
      network.run(for: 440 * ms)
      _ = network.drainEvents()
      network.timeOut(1)
      network.run(for: 5 * ms)
      #expect(network.drainEvents() == [])
      #expect(network.nodes[1].term == 2 && network.nodes[2].term == 1)
      network.run(for: 5_000 * ms)
      #expect(network.nodes[1].role == .leader || network.nodes[2].role == .leader)
    }
  }

  @Test func read_byIndexAsksAMajority_byLeaseDoesNot() {
    for (reads, expected) in [(Settings.RaftReads.index, 0), (.lease, 1)] {
      var network = group { $0.reads = reads }
      network.timeOut(0)
      network.run(for: 10 * ms)
      _ = network.drainEvents()
      network.act(0) { node, now, _, effects in _ = node.read(tag: 3, now: now, &effects) }
      #expect(network.drainEvents().count == expected)
      network.run(for: 3 * ms)
      #expect(network.drainEvents().count == 1 - expected)
    }
  }

  @Test func transfer_handsOverAtOnce() {
    var network = group()
    network.timeOut(0)
    network.run(for: 10 * ms)
    _ = network.drainEvents()
    network.act(0) { node, now, _, effects in
      _ = node.transfer(to: 2, now: now, &effects)
    }
    network.run(for: 5 * ms)
    #expect(network.drainEvents() == ["0 steps down", "2 leads term 2"])
  }

  @Test func lateServer_getsASnapshot() {
    var network = group { $0.snapshotAfter = 10 }
    network.down = [2]
    network.timeOut(0)
    network.run(for: 5 * ms)
    for value in 1...25 { _ = put(&network, at: 0, UInt64(value)) }
    network.run(for: 10 * ms)
    _ = network.drainEvents()
    network.restart(2)
    network.run(for: 120 * ms)
    #expect(network.drainEvents().contains { $0.hasPrefix("2 restores ") })
    #expect(network.nodes[2].digest == network.nodes[0].digest)
  }

  @Test func membership_oneAtATime() {
    var network = group(4)
    // Server 3 is not a voter yet.
    for slot in 0..<4 {
      network.nodes[slot].voters = slot < 3 ? [0, 1, 2] : []
      network.nodes[slot].disk.baseVoters = slot < 3 ? [0, 1, 2] : []
    }
    network.timeOut(0)
    network.run(for: 5 * ms)
    var outcomes: [Bool] = []
    for wanted: SlotSet in [[0, 1, 2, 3], [1, 2, 3], [0, 1, 2, 3]] {
      network.act(0) { node, now, _, effects in
        outcomes.append(node.change(voters: wanted, now: now, &effects))
      }
    }
    // The second is refused while the first is under way; the third changes nothing.
    #expect(outcomes == [true, false, false])
    network.run(for: 60 * ms)
    #expect(network.nodes[3].voters == [0, 1, 2, 3])
    // The leader can remove itself and leaves once that is committed.
    network.act(0) { node, now, _, effects in
      _ = node.change(voters: [1, 2, 3], now: now, &effects)
    }
    network.run(for: 10 * ms)
    #expect(network.nodes[0].role == .follower)
  }

  /// Ongaro's correction of 2015: a new leader changes no members before an entry of its own term
  /// is committed, because a change by the previous leader may still be committed.
  @Test func membership_waitsForACommitInTheCurrentTerm() {
    var network = group(4)
    for slot in 0..<4 {
      network.nodes[slot].voters = slot < 3 ? [0, 1, 2] : []
      network.nodes[slot].disk.baseVoters = slot < 3 ? [0, 1, 2] : []
    }
    network.timeOut(0)
    network.run(for: 5 * ms)
    // The first leader appends a change and dies before any other server has it.
    network.down = [1, 2]
    var asked: [Bool] = []
    func change(_ slot: Int, _ wanted: SlotSet) {
      network.act(slot) { node, now, _, effects in
        asked.append(node.change(voters: wanted, now: now, &effects))
      }
    }
    change(0, [0, 1, 2, 3])
    network.run(for: 2 * ms)
    network.down = [0]
    network.forgetLeader()
    network.timeOut(1)
    network.run(for: 2 * ms)
    #expect(network.nodes[1].role == .leader)
    change(1, [0, 1])
    network.run(for: 3 * ms)
    change(1, [0, 1])
    #expect(asked == [true, false, true])
  }

  /// A newcomer catches up before it votes; a removed server learns of that and stays quiet.
  @Test func membership_learnerHasNoVote_removedDoesNotDisturb() {
    var network = group(4)
    for slot in 0..<4 {
      network.nodes[slot].voters = slot < 3 ? [0, 1, 2] : []
      network.nodes[slot].disk.baseVoters = slot < 3 ? [0, 1, 2] : []
    }
    network.timeOut(0)
    network.run(for: 5 * ms)
    _ = put(&network, at: 0, 7)
    network.run(for: 3 * ms)
    network.act(0) { node, now, _, effects in
      #expect(node.addLearner(3, now: now, &effects))
      #expect(!node.isCaughtUp(3))
    }
    network.run(for: 10 * ms)
    #expect(network.nodes[0].isCaughtUp(3) && network.nodes[3].disk.log.base == 2)
    // Two of three voters have failed, and the learner's acknowledgments commit nothing.
    network.down = [1, 2]
    let commit = network.nodes[0].commit
    _ = put(&network, at: 0, 8)
    network.run(for: 20 * ms)
    #expect(network.nodes[3].disk.log.lastIndex == 3 && network.nodes[0].commit == commit)
    network.down = []
    network.run(for: 60 * ms)
    for wanted: SlotSet in [[0, 1, 2, 3], [0, 2, 3]] {
      network.act(0) { node, now, _, effects in
        #expect(node.change(voters: wanted, now: now, &effects))
      }
      network.run(for: 60 * ms)
    }
    #expect(network.nodes[1].voters == [0, 2, 3])
    _ = network.drainEvents()
    let terms = network.nodes.map(\.term)
    network.run(for: 2_000 * ms)
    #expect(network.drainEvents().isEmpty && network.nodes.map(\.term) == terms)
  }
}

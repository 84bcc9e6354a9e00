import Testing

@testable import ClusterSim

/// Scripted moves: each reply from a group, and the request that the move sends next.
@Suite("The move of a shard, by itself")
struct ShardMoveTests {
  private let ms: Int64 = 1_000_000

  /// Moves shard 7 (0-based) from group 1 to group 2 at 100 keys per second, with a stall timeout
  /// of 1s.
  private func move() -> ShardMove {
    ShardMove(
      number: 3, shard: 7, from: GroupID(index: 1), to: GroupID(index: 2), rate: 100,
      stallTimeout: 1_000_000_000, now: 0)
  }

  private func text(_ effects: [ShardMove.Effect]) -> [String] {
    effects.map { effect in
      switch effect {
      case .command(let group, let step): "group \(group.index): \(step)"
      case .copy(let cursor, let since, let settles):
        "\(settles ? "rest" : "copy") from \(cursor)" + (since.map { " since \($0)" } ?? "")
      case .flip: "flip"
      case .ended(let moved): moved ? "moved" : "called off"
      }
    }
  }

  private func fire(_ move: inout ShardMove, at now: Int64) -> [String] {
    var effects: [ShardMove.Effect] = []
    move.fire(now: now, &effects)
    return text(effects)
  }

  private func answer(
    _ move: inout ShardMove, at now: Int64, next: UInt32? = nil, index: UInt64 = 0, keys: Int = 0,
    request: UInt64? = nil
  ) -> [String] {
    var effects: [ShardMove.Effect] = []
    move.receive(
      .init(
        request: request ?? move.request, next: next, index: index, keys: keys, at: now, sentAt: now
      ),
      now: now, &effects)
    return text(effects)
  }

  @Test func move_copiesAtTheRate_thenCatchesUp_thenFlipsTheDirectory() {
    var move = move()
    #expect(fire(&move, at: 0) == ["group 2: receive"])
    #expect(answer(&move, at: 10 * ms) == ["copy from 0"])
    // Ten keys at 100 per second: the next are requested 100 ms after the first.
    #expect(answer(&move, at: 20 * ms, next: 40, index: 55, keys: 10) == [])
    #expect(fire(&move, at: 100 * ms) == [])
    #expect(fire(&move, at: 110 * ms) == ["copy from 40 since 55"])
    #expect(answer(&move, at: 130 * ms, index: 60, keys: 5) == ["group 1: freeze"])
    // Writes are now blocked, so the remaining keys are copied without throttling.
    #expect(answer(&move, at: 140 * ms) == ["rest from 0 since 55"])
    #expect(answer(&move, at: 150 * ms, next: 64, keys: 64) == ["rest from 64 since 55"])
    #expect(answer(&move, at: 160 * ms, keys: 2) == ["group 1: release"])
    #expect(answer(&move, at: 170 * ms) == ["group 2: own"])
    #expect(answer(&move, at: 180 * ms) == ["flip", "moved"])
    #expect(move.isOver)
    #expect(move.keys == 81 && move.keysCopiedWhileFrozen == 66)
    #expect(move.frozenAt == 140 * ms && move.endedAt == 180 * ms)
  }

  @Test func lostRequest_isResent_andRepliesCountOnce() {
    var move = move()
    _ = fire(&move, at: 0)
    #expect(fire(&move, at: 149 * ms) == [])
    #expect(fire(&move, at: 150 * ms) == ["group 2: receive"])
    let request = move.request
    #expect(answer(&move, at: 160 * ms) == ["copy from 0"])
    // A late, duplicate reply to the completed request is ignored.
    #expect(answer(&move, at: 161 * ms, request: request) == [])
    #expect(move.phase == .copy)
    // Replies for an earlier move of the same shard are ignored as well.
    let earlier = ShardMove(
      number: 2, shard: 7, from: GroupID(index: 1), to: GroupID(index: 2), rate: 100,
      stallTimeout: 1_000_000_000, now: 0)
    var effects: [ShardMove.Effect] = []
    for ahead in UInt64(0)...4 {
      move.receive(.init(request: earlier.request + ahead, keys: 9), now: 170 * ms, &effects)
    }
    #expect(effects.isEmpty && move.keys == 0)
  }

  @Test func noReplyBeforeRelease_cancelsTheMoveAtBothGroups() {
    for answers in 0...4 {
      var move = move()
      _ = fire(&move, at: 0)
      for _ in 0..<answers { _ = answer(&move, at: 10 * ms, index: 9) }
      #expect(
        move.canBeCanceled == (answers < 4), "after \(answers) answers it is in \(move.phase)")
      guard answers < 4 else { continue }
      var sent: [String] = []
      var now = 10 * ms
      while now < 1_500 * ms, move.phase != .undoSource {
        now += 150 * ms
        sent = fire(&move, at: now)
      }
      #expect(sent == ["group 1: cancel"])
      #expect(answer(&move, at: now + ms) == ["group 2: cancel"])
      #expect(answer(&move, at: now + 2 * ms) == ["called off"])
    }
  }

  @Test func noReplyAfterRelease_retriesAndNeverRollsBack() {
    var move = move()
    _ = fire(&move, at: 0)
    for _ in 0..<4 { _ = answer(&move, at: 10 * ms, index: 9) }
    #expect(move.phase == .release)
    #expect(!move.canBeCanceled)
    var now = 10 * ms
    for _ in 0..<100 {
      now += 150 * ms
      #expect(fire(&move, at: now) == ["group 1: release"])
    }
    #expect(answer(&move, at: now) == ["group 2: own"])
    #expect(answer(&move, at: now) == ["flip", "moved"])
  }
}

/// The shards of a group, as the entries of its log change them.
@Suite("A group's shards")
struct GroupShardsTests {
  private let parents: ContiguousArray<UInt16> = [0, 1, 1, 2]

  private func apply(
    _ shards: inout GroupShards, _ steps: [(GroupShards.Step, UInt32)], _ shard: Int = 1,
    known: Int = 4
  ) -> [GroupShards.Ownership] {
    steps.map { step, move in
      shards.apply(step, of: move, shard, known: known, parents: parents)
      return shards.entry(of: shard, parents: parents).ownership
    }
  }

  @Test func sourceGroup_freezesAndReleases_andAppliesNoStepTwice() {
    var shards = GroupShards(shard: 1)
    #expect(shards.accepts(1, known: 4, parents: parents))
    #expect(apply(&shards, [(.freeze, 1), (.release, 1)]) == [.frozen, .away])
    // Late entries from this move or an earlier one change nothing.
    #expect(apply(&shards, [(.freeze, 1), (.cancel, 0), (.release, 1)]) == [.away, .away, .away])
    #expect(!shards.accepts(1, known: 4, parents: parents))
  }

  @Test func canceledMove_ignoresALateFreeze() {
    var shards = GroupShards(shard: 1)
    #expect(apply(&shards, [(.cancel, 1), (.freeze, 1)]) == [.owned, .owned])
    #expect(
      apply(&shards, [(.freeze, 2), (.cancel, 2), (.freeze, 2)]) == [.frozen, .owned, .owned])
    #expect(apply(&shards, [(.freeze, 3), (.release, 3)]) == [.frozen, .away])
  }

  @Test func targetGroup_servesOnlyAfterOwn_andVersionsIncrease() {
    var shards = GroupShards(shard: 0)
    #expect(apply(&shards, [(.own, 1)]) == [.away])
    #expect(apply(&shards, [(.receive, 1)]) == [.receiving])
    #expect(!shards.accepts(1, known: 4, parents: parents))
    #expect(apply(&shards, [(.own, 1)]) == [.owned])
    #expect(shards.entry(of: 1, parents: parents).generation == 1)
    // The shard moves away and back. The third owner's versions are higher than the second's.
    #expect(apply(&shards, [(.freeze, 2), (.release, 2)]) == [.frozen, .away])
    #expect(apply(&shards, [(.receive, 5), (.own, 5)]) == [.receiving, .owned])
    #expect(shards.entry(of: 1, parents: parents).generation == 5)
    var put = RaftEntry(term: 1, kind: .put)
    put.generation = 5
    #expect(put.versionTime(at: 3) > UInt64(4) << RaftEntry.indexBits | 1_000_000)
  }

  /// Shard 2 was split from 1, and 3 from 2. A child shard with no entries of its own has its
  /// parent's state.
  @Test func childShard_followsItsParentUntilItMoves() {
    var shards = GroupShards(shard: 1)
    #expect(shards.entry(of: 3, parents: parents).ownership == .owned)
    #expect(apply(&shards, [(.freeze, 4), (.release, 4)], 2, known: 3) == [.frozen, .away])
    #expect(shards.entry(of: 3, parents: parents).ownership == .away)
    #expect(shards.entry(of: 1, parents: parents).ownership == .owned)
    // A write proposed before shard 2 was known may be for one of its keys.
    #expect(!shards.accepts(1, known: 2, parents: parents))
    #expect(shards.accepts(1, known: 3, parents: parents))
  }

  /// Shard 2 was split off from 1 before 1 moved, so it stayed. 3 was split off from 2 later.
  @Test func childShard_splitBeforeItsParentMoved_staysBehind() {
    var source = GroupShards(shard: 1)
    #expect(apply(&source, [(.freeze, 1), (.release, 1)], 1, known: 3) == [.frozen, .away])
    #expect(source.entry(of: 2, parents: parents).ownership == .owned)
    #expect(source.entry(of: 3, parents: parents).ownership == .owned)
    var target = GroupShards(shard: 0)
    #expect(apply(&target, [(.receive, 1), (.own, 1)], 1, known: 3) == [.receiving, .owned])
    #expect(target.entry(of: 2, parents: parents).ownership == .away)
    // A shard split off later belongs to the target group, inherits its parent's generation, and
    // stays when the parent moves on.
    let later: ContiguousArray<UInt16> = [0, 1, 1, 1]
    #expect(target.entry(of: 3, parents: later).ownership == .owned)
    target.apply(.freeze, of: 2, 1, known: 4, parents: later)
    target.apply(.release, of: 2, 1, known: 4, parents: later)
    #expect(target.entry(of: 1, parents: later).ownership == .away)
    #expect(target.entry(of: 3, parents: later).ownership == .owned)
    #expect(target.entry(of: 3, parents: later).generation == 1)
    #expect(target.entry(of: 2, parents: later).ownership == .away)
  }
}

import ClusterSim
import Dashboard
import ScenarioFiles
import Testing

@testable import Sessions

@Suite struct TimelineTests {
  /// Another version may need more or fewer events to reach the same time, and users edit
  /// recordings.
  @Test(arguments: [-1_000_000, 1_000_000])
  func replay_withDifferentEventCounts_appliesActionsOnTime(off: Int) throws {
    let scenario = try #require(try Catalog.builtIn("default"))
    let actions = [
      TimedAction(at: .zero + .milliseconds(400), action: .kill(host: "n2")),
      TimedAction(at: .zero + .milliseconds(900), action: .restart(host: "n2")),
    ]
    let recording = Recording(
      entries: actions.map { Recording.Entry(after: max(0, 3000 + off), done: $0) },
      events: max(0, 9000 + off), stateHash: "0123456789abcdef", build: "0.0.1+old")
    var timeline = Timeline(
      try Simulation(scenario.configuration), replaying: recording, until: .zero + .seconds(2))

    var chunks = 0
    func hasBudget() -> Bool {
      chunks += 1
      return chunks < 1000
    }
    for (time, isUp) in [(300, true), (500, false), (899, false), (901, true)] {
      let isThere = timeline.advance(to: .zero + .milliseconds(Int64(time)), while: hasBudget)
      #expect(isThere)
      #expect((timeline.simulation.storageViews[1].state == .up) == isUp, "at \(time) ms")
    }
    let isAtItsEnd = timeline.advance(to: .zero + .seconds(2), while: hasBudget)
    #expect(isAtItsEnd && !timeline.isBehind)
    let found = timeline.consumeReplayOutcome()
    let outcome = try #require(found)
    #expect(outcome.differs && outcome.text.contains("another version"))
  }

  /// Returns a three-second run in which n2 is killed at 1s.
  private static func killed() throws -> Timeline {
    let scenario = try #require(try Catalog.builtIn("default"))
    var timeline = Timeline(try Simulation(scenario.configuration))
    timeline.advance(to: .zero + .seconds(1))
    try timeline.inject(.kill(host: "n2"))
    timeline.advance(to: .zero + .seconds(3))
    return timeline
  }

  private static func isUp(_ timeline: Timeline) -> Bool {
    timeline.simulation.storageViews[1].state == .up
  }

  @Test func seek_backAndForward_reachesTheSameState() throws {
    var timeline = try Self.killed()
    let end = timeline.simulation.stateHash
    timeline.seek(by: .milliseconds(-2500))
    #expect(timeline.simulation.now == .zero + .milliseconds(500))
    #expect(Self.isUp(timeline) && timeline.liveEdge == .zero + .seconds(3))
    timeline.seek(by: .seconds(1))
    #expect(!Self.isUp(timeline) && timeline.isBehind)
    timeline.startSeekToLive()
    timeline.continueSeek()
    #expect(timeline.simulation.stateHash == end && !timeline.isBehind)
    timeline.seek(by: .seconds(-60))
    #expect(timeline.simulation.now == .zero)
  }

  @Test func action_inThePast_keepsTheOtherFork() throws {
    var timeline = try Self.killed()
    let end = timeline.simulation.stateHash
    timeline.seek(by: .milliseconds(-2500))
    let isNew = try timeline.inject(.kill(host: "n3"))
    #expect(isNew && !timeline.isBehind)
    timeline.advance(to: .zero + .seconds(3))
    #expect(Self.isUp(timeline), "n2 was never killed in this fork")

    var undo: [UndoRecord] = []
    let isThere = timeline.startSeekingOtherFork()
    let hasArrived = timeline.continueSeekingOtherFork { true }
    #expect(isThere && hasArrived)
    timeline.switchFork(&undo)
    #expect(!Self.isUp(timeline) && timeline.simulation.stateHash == end)
  }

  @Test func rejectedAction_changesNothing() throws {
    var timeline = try Self.killed()
    timeline.seek(by: .seconds(-1))
    let before = timeline.simulation.stateHash
    #expect(throws: ActionError.self) { try timeline.inject(.kill(host: "n2")) }
    #expect(timeline.simulation.stateHash == before && timeline.isBehind)
    #expect(timeline.actionCount == 1 && timeline.savedForks.isEmpty)
  }
}

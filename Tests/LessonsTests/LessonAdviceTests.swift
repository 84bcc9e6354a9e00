import ClusterSim
import Testing

@testable import ScenarioFiles

/// Tries the advice on the lessons' last pages. Advice that is a step of its lesson is not here,
/// because `verify-lessons` plays that step.
@Suite struct LessonAdviceTests {
  struct Experiment: CustomTestStringConvertible {
    let lesson: String
    /// The changes to the lesson's cluster that both runs share.
    var setup = ""
    /// What happens in both runs: actions, and pauses such as `+5`, separated by commas.
    let script: String
    /// The settings that follow the advice.
    let advice: String
    /// The condition that holds with the advice, and not without it.
    let outcome: String

    var testDescription: String { "\(lesson): \(advice)" }
  }

  static let experiments = [
    Experiment(
      lesson: "reload", script: "burst x5 10s, +40", advice: "client.retry_budget=0.1",
      outcome: "availability(recent) > 99%"),
    Experiment(
      lesson: "three-tries-each", script: "set path.services.errors 100%, +10",
      advice: "path.services.retries=0 client.retries=2", outcome: "services.calls < 1500"),
    Experiment(
      lesson: "three-of-five", setup: "storage.n=4", script: "kill n1, kill n2, +8",
      advice: "storage.n=5",
      outcome: "availability(recent) > 99%"),
    Experiment(
      lesson: "one-way", script: "partition one-way, +3, heal, +3", advice: "raft.pre_vote=true",
      outcome: "elections(step) = 0"),
    Experiment(
      lesson: "lying-cache",
      script: "read price via west, +1, partition data-center west, write price via east, +3, "
        + "read price via west, +2", advice: "cache.ttl=2s", outcome: "stale_reads = 0"),
    Experiment(
      lesson: "future-write",
      script: "skew n1 5s, +1, write stock via n1, +1, write stock via n2, +1, "
        + "read stock via n2, +1",
      advice: "storage.versions=vector", outcome: "lost_writes = 0 and stale_reads = 0"),
    Experiment(
      lesson: "forgetful-quorum",
      script: "wipe n1, wipe n2, +1, restart n1, restart n2, +10, read order via east, +1",
      advice: "storage.anti_entropy=true storage.anti_entropy_interval=1s",
      outcome: "stale_reads = 0"),
    Experiment(
      lesson: "vanishing-value",
      script: "partition data-center west, +1, write seat via west, +1, heal, +9, "
        + "read seat via west, +1, read seat via east, +1",
      advice: "client.retries=5 client.timeout=8s", outcome: "linearizable"),
    Experiment(
      lesson: "broken-promise", setup: "workload.rate=100 replication.failover=hot",
      script: "partition data-center east, +8, heal, +5",
      advice: "replication.mode=semi-sync replication.fencing=true", outcome: "lost_writes = 0"),
    Experiment(
      lesson: "saved-on-the-shelf", setup: "workload.rate=300", script: "+2, kill c-dc1, +5",
      advice: "cache.mode=write-through", outcome: "lost_writes = 0"),
    Experiment(
      lesson: "where-is-my-milk",
      script: "+2, partition data-center west, append cart milk via east, +1, "
        + "append cart eggs via west, +1, heal, +5",
      advice: "storage.versions=vector", outcome: "lost_items = 0"),
    Experiment(
      lesson: "quorum-is-not-enough",
      setup: "workload.rate=300 workload.keys=3 storage.blocking_read_repair=true",
      script: "skew n1 500ms, +5",
      advice: "storage.engine=raft storage.shards=1", outcome: "linearizable"),
    Experiment(
      lesson: "neither-cp-nor-ap",
      setup: "storage.n=2 ring.spread=location replication.nearby_reads=false",
      script: "+5",
      advice: "replication.nearby_reads=true",
      outcome: "monotonic_reads and not read_your_writes"),
    Experiment(
      lesson: "my-comment-is-gone", script: "write comment via west, +1, read comment via west, +1",
      advice: "replication.reads=primary", outcome: "read_your_writes"),
    Experiment(
      lesson: "half-a-second", script: "write x via n1, +1, write x via n2, +1",
      advice: "storage.versions=vector", outcome: "lost_writes = 0"),
    Experiment(
      lesson: "the-knee", setup: "workload.rate=930", script: "+20", advice: "workload.rate=700",
      outcome: "p50(step) < 3ms"),
    // A quarter of 400 req/s goes to the dead server, for about 2 × 500ms instead of 3 × 2s.
    Experiment(
      lesson: "three-knocks", script: "kill web2, +10",
      advice: "path.health.interval=500ms path.health.unhealthy=2",
      outcome: "web.no_response > 50 and web.no_response < 200"),
    Experiment(
      lesson: "github-2018", script: "partition data-center east, +10, heal, +10",
      advice: "replication.failover=manual",
      outcome: "lost_writes = 0 and writes.p50(east, step) < 10ms"),
    Experiment(
      lesson: "two-tills", setup: "workload.rate=200 workload.keys=40", script: "+5",
      advice: "storage.engine=primary-replica storage.shards=2", outcome: "lost_writes = 0"),
    Experiment(
      lesson: "last-ticket", setup: "path.tickets.think=200ms", script: "+10",
      advice: "path.tickets.isolation=serializable",
      outcome: "tickets.sold_twice = 0 and tickets.retries > 0"),
  ]

  private func status(of condition: String, in lesson: String, _ changes: String, _ script: String)
    throws -> ConditionStatus
  {
    let scenario = try Catalog.find(lesson, folder: nil)
      .applying(overrides: changes.split(separator: " ").map(String.init))
    var simulation = try Lesson.begin(scenario.configuration)
    let start = simulation
    for line in script.split(separator: ", ").map(String.init) {
      if let seconds = Double(line) {
        simulation.run(until: simulation.now + .seconds(seconds))
      } else {
        try simulation.inject(ActionGrammar.parse(line))
      }
    }
    return try Condition.parse(condition).status(in: simulation, since: start)
  }

  @Test(arguments: experiments) func advice_helps(_ test: Experiment) throws {
    let without = try status(of: test.outcome, in: test.lesson, test.setup, test.script)
    let with = try status(
      of: test.outcome, in: test.lesson, test.setup + " " + test.advice, test.script)
    #expect(!without.holdsNow, "\(without.clauses)")
    #expect(with.holdsNow, "\(with.clauses)")
  }

  @Test func drainedNode_leavesNoWriteUnknown() throws {
    let (lesson, clean) = ("restart-at-noon", "unknown = 0 and failed = 0")
    #expect(try !status(of: clean, in: lesson, "", "kill n1, +5").holdsNow)
    #expect(try status(of: clean, in: lesson, "", "remove n1, +5").holdsNow)
  }

  @Test func pageWithoutProducts_failsOnlyIfItWasAlreadyWaiting() throws {
    let script = "kill n7, +8, set workload.fan_out 2, "
    let counts = try ["+2", "+12"].map { wait in
      try status(of: "queries.failed = 0 and queries = 0", in: "one-department", "", script + wait)
        .clauses.map(\.measured)
    }
    #expect(counts[0][0] == counts[1][0] && counts[0][1] != counts[1][1], "\(counts)")
  }

  /// A node of weight 3 among eight of weight 1 should own about 3/11 of the ring.
  @Test func largerNode_ownsMoreOfTheRing() throws {
    let share = try status(
      of: "ring.largest > 22% and ring.largest < 32%", in: "the-wrong-neighbour", "ring.vnodes=64",
      "join n9 weight 3, +10")
    #expect(share.holdsNow, "\(share.clauses)")
  }
}

import ClusterSim
import Studies
import Testing

@testable import Lessons
@testable import ScenarioFiles

@Suite struct EstimateTests {
  /// One request in ten creates a link.
  @Test(arguments: 0..<3) func interview_writesAtTheRateThatItEstimated(play: Int) throws {
    let steps = try #require(try Catalog.builtIn("url-shortener")?.lesson).drawn(forPlay: play)
      .steps
    let peak = try #require(steps[1].estimate).answer
    #expect(steps[5].control?.values.last == "\(Int((peak / 10).rounded()))")
  }

  private static let text = """
    cluster: {nodes: 3}
    workload: {rate: 0}
    lesson:
      title: T
      topic: C
      numbers: [{users: 864k}, {users: 8.64M}]
      steps:
        - say: $users users.
          estimate:
            {name: load, ask: Load?, unit: req/s, is: "$users users * 10 / 86,400s", set: workload.rate}
          hint: H
          conclude: C
        - say: Storage.
          estimate: {name: size, ask: Size?, unit: bytes, is: 1M links * 500 B * 4000 days}
          hint: H
          conclude: C
        - say: $load req/s.
          estimate: {name: nodes, ask: Nodes?, unit: servers, is: $load / 40 each / 75% + 1 spare}
          hint: H
          conclude: C
        - say: Run.
          design:
            at_once: true
            for: 2s
            parts: [{name: nodes, set: servers, values: 3..9}]
            passes: {five: 5}
          goal: {five run: nodes.up = 5}
          hint: H
          conclude: C

    """

  private static func scenario(_ text: String = text) throws(ScenarioError) -> Scenario {
    try Scenario.read(Array(text.utf8), file: "l.yaml")
  }

  private func estimates(play: Int = 0) throws -> [Estimate] {
    try #require(try Self.scenario().lesson).drawn(forPlay: play).steps.compactMap(\.estimate)
  }

  @Test func answers_followTheNumbersOfEachPlay() throws {
    #expect(try estimates().map(\.answer) == [100, 2e12, 5])
    #expect(try estimates(play: 1).map(\.answer) == [1000, 2e12, 35])
    #expect(try estimates(play: 2) == estimates())
    let servers = try estimates()[2]
    #expect(servers.operands == ["100", "÷ 40 each", "÷ 75%", "+ 1 spare"])
    #expect(servers.result == "= 4.3, so 5 servers")
  }

  @Test func typedFigures_areReadAsPeopleWriteThem() throws {
    let (rate, size, servers) = try (estimates()[0], estimates()[1], estimates()[2])
    for text in [
      "1500", "1,500", "1.5k", "1,5K", "~1.5 k", "1.5e3", "1500 req/s", "1.5k QPS", "1500/s",
    ] {
      #expect(rate.parse(text) == 1500, "\(text)")
    }
    for text in ["2 TB", "2tb", "2T", "2000 GB", "2 terabytes", "2e12"] {
      #expect(size.parse(text) == 2e12, "\(text)")
    }
    #expect(size.parse("1 KiB") == 1024 && servers.parse("3.2 servers") == 4)
    for text in ["", "k", "0", "-5", "2 TB", "1k a day", "5%", "1e99", "1.2.3"] {
      #expect(rate.parse(text) == nil, "\(text)")
    }
    #expect(size.parse("2") == nil)
  }

  @Test func typedFigures_mayHaveOtherSeparatorsAndWords() throws {
    let (rate, size, servers) = try (estimates()[0], estimates()[1], estimates()[2])
    for text in [
      "1 000", "1'000", "about 1000", "≈1000", "1e+3", "10^3", "1x10^3", "1kRPS", "1000 tps",
      "1000 ops/s", "1000 requests per sec", "0,001M", "one thousand", "around a thousand",
    ] {
      #expect(rate.parse(text) == 1000, "\(text)")
    }
    for text in ["3 trillion bytes", "0,003 PB", "3k GB", "3.000.000 MB"] {
      #expect(size.parse(text) == 3e12, "\(text)")
    }
    #expect(servers.parse("7 instances") == 7 && size.parse("2.125 TB") == 2.125e12)
  }

  @Test func ambiguousFigure_isAskedAgain() throws {
    let (rate, size) = try (estimates()[0], estimates()[1])
    for text in ["1.000", "1.500k", "1234,567", "2B", "10 20", "1000-2000"] {
      #expect(rate.parse(text) == nil, "\(text)")
    }
    #expect(size.parse("2.700 GB") == nil && size.parse("2.7B") == nil)
    #expect(size.request(after: "2.700 GB") == "Is that 2.7 GB or 2.7 TB? Type one of them.")
  }

  @Test(arguments: [
    "1M users × 20 a day ÷ 100,000s", "1M×20÷100k", "10^6 users * 20 / 1e5", "100 req/s at p99 * 2",
    "2 B each * 100",
  ])
  func clearCalculation_needsNoWarning(text: String) throws {
    let calculation = try Calculation(text, isSize: false)
    #expect(calculation.result == 200)
    #expect(calculation.doubts == [])
  }

  @Test(arguments: [
    ("1M users*20/86400", "1,000,000"), ("1M users x 20", "1,000,000"), ("2B users", "2"),
    ("4 100 GB disks", "4,100,000,000,000"), ("86.400 seconds", "86.4"), ("9 - 1 spare", "9"),
    ("3 dozen", "3"), ("10× the users", "10"), ("5 a minute/60", "5"), ("200ms", "200"),
  ])
  func doubtfulCalculation_saysHowItWasRead(text: String, value: String) throws {
    #expect(try Calculation(text, isSize: false).doubts == ["'\(text)' is read as \(value)"])
  }

  @Test func builtInLessons_haveNoDoubtfulCalculation() throws {
    for lesson in try Catalog.lessons().compactMap(\.scenario.lesson) {
      for play in 0..<max(1, lesson.draws.count) {
        #expect(lesson.drawn(forPlay: play).calculationDoubts == [])
      }
    }
  }

  @Test func stepMetric_beforeTheStep_isEmpty() throws {
    var configuration = try Self.scenario().configuration
    configuration.settings.workload.rate = 100
    let earlier = try Lesson.begin(configuration)
    var start = earlier
    start.run(until: earlier.now + .seconds(1))
    let metric = Metric.measured(name: "availability", of: .part(nil, .step))
    #expect(metric.value(in: start, since: earlier) == 1)
    #expect(metric.value(in: earlier, since: start) == nil)
  }

  @Test func grade_dependsOnTheFactor_inBothDirections() throws {
    let rate = try estimates()[0]
    let grades = [49, 50, 200, 201].map { rate.score(.number($0)).grade }
    #expect(grades == [.wrong, .right, .right, .wrong])
    #expect(rate.score(.number(96)).verdict == nil)
    #expect(rate.score(.number(1000)).verdict?.contains("high by a factor of 10") == true)
  }

  @Test func prediction_ofHalfTheAnswer_isNotClose() throws {
    var configuration = try Self.scenario().configuration
    configuration.settings.workload.rate = 100
    let healthy = try Lesson.begin(configuration)
    let question = Lesson.Prediction(
      ask: try #require(Self.scenario().lesson).steps[0].say,
      kind: .number(try Metric.parse("availability"), tolerance: 0.3, maximum: 1))
    let grades = [0.5, 0.68, 0.75].map {
      question.score(.number($0), in: healthy, since: nil).grade
    }
    #expect(grades == [.wrong, .close, .right])
  }

  @Test func cluster_runsWithTheLearnersServers_atTheTrueLoad() throws {
    let scenario = try Self.scenario()
    var simulation = try Lesson.begin(scenario.configuration)
    var runner = LessonRunner(try #require(scenario.lesson), in: simulation)
    for guess in [7.0, 1e9, 8] {
      runner.predict(.number(guess))
      if let fresh = try runner.next(in: simulation) { simulation = fresh }
    }
    #expect(runner.stage == .acting)
    #expect(simulation.storageNodes.count == 8 && simulation.settings.workload.rate == 100)
  }

  @Test(arguments: [
    ("$users users.", "$user users.", "l.yaml:8:12: unknown number 'user'; did you mean 'users'?"),
    ("* 10 /", "* ten /", "'ten' must begin with a number"),
    ("/ 40 each", "/ 0 each", "the result must be above 0"),
    ("{users: 8.64M}", "{people: 1}", "each set needs the names of the first: users"),
    ("say: Storage.", "say: Storage.\n      for: 3s", "move `for` to another"),
  ])
  func mistake_getsOneClearLine(_ original: String, _ replacement: String, _ message: String) {
    do {
      _ = try Self.scenario(Self.text.replacing(original, with: replacement))
      Issue.record("the lesson was read")
    } catch { #expect(error.description.contains(message), "\(error.description)") }
  }

  /// Raft needs a majority, so of the sizes next to five, only the smaller loses when two die.
  @Test func neighbors_ofTheBanksDesign_nameWhatSinksThem() throws {
    let scenario = try #require(try Catalog.builtIn("village-bank"))
    var runner = LessonRunner(
      try #require(scenario.lesson), in: try Simulation(scenario.configuration))
    _ = try runner.build(["5", "raft"])
    let losers = try #require(DesignNeighbors(runner)).losers(Work())
    let goals = Dictionary(uniqueKeysWithValues: losers.map { ($0.change, $0.goal) })
    #expect(goals["replicas: 4"] == "98% available")
    #expect(goals["engine: leaderless"] == "no payment is lost")
    #expect(
      losers.last?.change == "replicas: 6" && losers.last?.hasRun == false)
  }
}

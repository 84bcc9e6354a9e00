import ClusterSim
import ScenarioFiles

/// The subject of a lesson step that is not about the database, such as a queue, a bank or a feed.
/// The screen shows the subject's metrics instead of the request outcomes.
public struct LessonSubject: Sendable {
  public struct Value: Sendable {
    public let label: String
    let name: String
    /// Whether the value is shown per second rather than as a running total.
    public let isRate: Bool

    /// A median of the whole run would hardly follow the load.
    public var metric: Metric {
      .measured(name: name, of: .part(nil, name == "p50" ? .recent : .run))
    }
  }
  public let title: String
  /// The values to show, at most three.
  public let values: [Value]
  /// The index in `values` of the value to chart.
  public let main: Int

  private init(_ title: String, _ values: [(label: String, name: String, isRate: Bool)], main: Int)
  {
    self.title = title
    self.values = values.map { Value(label: $0.label, name: $0.name, isRate: $0.isRate) }
    self.main = main
  }

  /// Returns the system that a lesson step is about, such as a queue or a bank. A system whose main
  /// metric appears in the step is preferred. Otherwise, a system matches if the step mentions any
  /// metric of that system's tier.
  public static func of(_ step: Lesson.Step) -> LessonSubject? {
    guard step.growth == nil else { return nil }
    let named = step.metricNames
    if named.contains("nodes.queue") { return server }
    func tier(_ name: String) -> Substring { name.prefix { $0 != "." } }
    let tiers = named.filter { $0.contains(".") }.map(tier)
    return all.first { named.contains($0.mainName) }
      ?? all.first { tiers.contains(tier($0.mainName)) }
  }

  private var mainName: String { values[main].name }

  /// The subject of a step that is about the queue of a database node.
  private static let server = LessonSubject(
    "The server",
    [
      ("req/s", "succeeded", true), ("queued", "nodes.queue", false),
      ("median latency, last 3s", "p50", false),
    ], main: 2)

  static let all = [
    LessonSubject(
      "The queue",
      [
        ("arrivals/s", "queue.in", true), ("queued", "queue.waiting", false),
        ("processed/s", "queue.succeeded", true),
      ], main: 1),
    LessonSubject(
      "The payments",
      [
        ("processed/s", "queue.succeeded", true),
        ("redelivered", "queue.redelivered", false),
        ("processed twice", "queue.done_twice", false),
      ], main: 1),
    LessonSubject(
      "The bank",
      [
        ("transfers/s", "bank.acknowledged", true),
        ("total balance", "bank.money", false),
        ("acknowledged, but lost", "bank.vanished", false),
      ], main: 0),
    LessonSubject(
      "The tickets",
      [
        ("sold", "tickets.sold", false), ("counted", "tickets.counted", false),
        ("sold, not counted", "tickets.sold_twice", false),
      ], main: 2),
    LessonSubject(
      "The pages",
      [
        ("page latency", "feed.page_time", false),
        ("post latency", "feed.post_time", false),
        ("pages/s", "feed.pages_shown", true),
      ], main: 0),
    LessonSubject(
      "The posts",
      [
        ("page latency", "feed.page_time", false),
        ("post latency", "feed.post_time", false),
        ("stale pages", "feed.stale_pages", false),
      ], main: 1),
    LessonSubject(
      "The queries",
      [
        ("query latency", "posts.query_time", false),
        ("kB read per query", "posts.kilobytes", false),
      ], main: 0),
    LessonSubject(
      "The browsers",
      [
        ("messages/s", "realtime.messages", true),
        ("mean delay since the start", "realtime.delay", false),
      ], main: 0),
    LessonSubject(
      "The sessions",
      [
        ("logged in", "sessions.kept", false),
        ("had to log in again", "sessions.logged_out", false),
      ], main: 1),
    LessonSubject(
      "The calls",
      [
        ("calls/s", "services.calls", true),
        ("skipped/s", "services.short_circuited", true),
      ], main: 0),
  ]
}

extension Lesson.Step {
  /// The names of the metrics in the step's prediction, goals and conclusion.
  public var metricNames: [String] {
    var metrics = conclude.metrics + goals.flatMap(\.text.metrics)
    if case .number(let metric, _, _)? = predict?.kind { metrics.insert(metric, at: 0) }
    if case .choices(let choices)? = predict?.kind {
      metrics += choices.compactMap(\.condition).flatMap { $0.alternatives.joined().map(\.metric) }
    }
    metrics += goals.flatMap { $0.condition.alternatives.joined().map(\.metric) }
    return metrics.compactMap { if case .measured(let name, _) = $0 { name } else { nil } }
  }
}

/// A time series of metrics for the component that a lesson is about, such as a queue or a bank.
public struct LessonTrace: Sendable {
  public struct Sample: Sendable {
    public let at: Instant
    /// The value of each of the subject's metrics at this time, in the subject's order.
    public let values: [Double?]
  }
  public private(set) var subject: LessonSubject?
  public private(set) var samples: [Sample] = []

  static let period = SimDuration.milliseconds(500)
  /// The number of samples to keep, which covers two minutes.
  static let maxSamples = 240

  /// Starts recording samples for a new lesson step. If the new subject has the same title as the
  /// previous step's subject, the existing samples are kept.
  mutating func begin(_ subject: LessonSubject?, _ simulation: Simulation) {
    if subject?.title != self.subject?.title { samples = [] }
    self.subject = subject
    addSample(simulation)
  }

  mutating func addSample(_ simulation: Simulation) {
    guard let subject else { return }
    samples.removeAll { $0.at > simulation.now }
    if let last = samples.last, simulation.now - last.at < Self.period { return }
    samples.append(
      Sample(at: simulation.now, values: subject.values.map { $0.metric.value(in: simulation) }))
    if samples.count > Self.maxSamples { samples.removeFirst() }
  }

  /// Returns the value of metric number `index` in the given sample. If the metric is a rate,
  /// returns its increase per second over the two seconds before the sample.
  public func value(_ index: Int, at sampleIndex: Int) -> Double? {
    guard let subject, samples.indices.contains(sampleIndex),
      let now = samples[sampleIndex].values[index]
    else {
      return nil
    }
    guard subject.values[index].isRate else { return now }
    let before = samples[..<sampleIndex].last { samples[sampleIndex].at - $0.at >= .seconds(2) }
    let span = samples[sampleIndex].at - (before?.at ?? .zero)
    return span > .zero ? max(0, now - ((before?.values[index] ?? nil) ?? 0)) / span.seconds : nil
  }
}

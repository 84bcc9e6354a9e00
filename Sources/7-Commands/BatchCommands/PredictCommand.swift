import ClusterSim
import CommandSupport
import Consistency
import FileFormats
import Formatting
import Platform

extension Option {
  static let replicaCount = Option("n", value: "N", "replication factor (default 3)")
  static let readQuorum = Option("r", value: "R", "responses that a read waits for (default 1)")
  static let writeQuorum = Option(
    "w", value: "W", "acknowledgments that a write waits for (default 1)")
  static let latency = Option(
    "latency", value: "MODEL",
    "one-way delay model: \(PublishedFit.allCases.map(\.rawValue).joined(separator: ", ")) "
      + "or a distribution (default lnkd-ssd)")
  static let times = Option(
    "t", value: "MS,...",
    "milliseconds between the end of the write and the read (default 0,5,10,50,100)")
  static let trials = Option(
    "trials", value: "N", "number of simulated writes and reads (default 1000000)")
}

extension Command {
  public static let predict = Command(
    "predict", "Predicts read staleness and request latency for given quorum sizes",
    options: [
      .replicaCount, .readQuorum, .writeQuorum, .latency, .times, .trials, .seed, .textOrJSON,
    ],
    notes: """
      The model is WARS (Bailis et al., Probabilistically Bounded Staleness, VLDB 2012). It assumes \
      one write followed by one read, each sent to all N replicas by a coordinator that is not a \
      replica. Each replica has four independent one-way delays: write, acknowledgment, read and \
      response. Read repair, hinted handoff and failures are not modeled.
      --latency accepts one of these models, which are based on production measurements:
      \(PublishedFit.allCases.map { "  \($0.rawValue): \($0.about)" }.joined(separator: "\n"))
      It also accepts a distribution, which is then used for all four delays:
        \(Distribution.forms.joined(separator: ", "))
      """,
    run: { arguments throws(Failure) in try PredictCommand(arguments: arguments).run() })
}

/// Implements `clustertop predict`.
private struct PredictCommand {
  let arguments: Arguments
  private static let shares = [0.99, 0.999]
  private static let versions = [1, 2, 3, 5, 10]

  private struct Result {
    var n: Int
    var r: Int
    var w: Int
    var latency: String
    var trials: Int
    /// The p50, p99 and p99.9 read latencies, in milliseconds.
    var read: [Double]
    var write: [Double]
    var consistent: [(t: Double, p: Double)]
    var timeFor: [Double]
    var stale: [(k: Int, p: Double)]
  }

  public func run() throws(Failure) -> Int32 {
    let n = try arguments.integer(.replicaCount, in: 1...QuorumPrediction.maximumReplicas) ?? 3
    let r = try arguments.integer(.readQuorum, in: 1...n) ?? 1
    let w = try arguments.integer(.writeQuorum, in: 1...n) ?? 1
    let latency = arguments.text(.latency) ?? PublishedFit.linkedInSSD.rawValue
    let model = try Self.model(latency)
    let times = try Self.times(arguments.text(.times) ?? "0,5,10,50,100")
    let trials =
      try arguments.integer(.trials, in: 1...QuorumPrediction.maximumTrials) ?? 1_000_000
    var prediction = QuorumPrediction(
      n: n, r: r, w: w, model: model, seed: try arguments.seed() ?? 1)

    StopSignal.watch()
    try ProgressBar.repeating("predict") {
      guard prediction.trials < trials else { return nil }
      prediction.run(trials: min(20_000, trials - prediction.trials))
      return Double(prediction.trials) / Double(trials)
    }
    let reads = QuorumLatency(readOf: model, n: n, r: r)
    let writes = QuorumLatency(writeOf: model, n: n, w: w)
    let quantiles = [0.5, 0.99, 0.999]
    let result = Result(
      n: n, r: r, w: w, latency: latency, trials: trials,
      read: quantiles.map { Self.rounded(reads.quantile($0)) },
      write: quantiles.map { Self.rounded(writes.quantile($0)) },
      consistent: times.map { ($0, prediction.consistent(at: $0)) },
      timeFor: Self.shares.map { Self.rounded(prediction.time(for: $0)) },
      stale: Self.versions.map {
        ($0, Self.rounded(VersionStaleness.stale(n: n, r: r, w: w, k: $0)))
      })
    try Descriptor.print(arguments.wantsJSON ? Self.json(result) : Self.text(result))
    return ExitCode.success
  }

  private static func model(_ text: String) throws(Failure) -> LatencyModel {
    if let fit = PublishedFit(rawValue: text) { return fit.model }
    switch Distribution.parse(text) {
    case .success(let distribution): return LatencyModel(DelayModel(distribution))
    case .failure(let problem):
      let fits = PublishedFit.allCases.map(\.rawValue)
      if !text.contains(" "), let nearest = Nearest.name(to: text, among: fits) {
        throw Failure("--latency: unknown model '\(text)'; did you mean '\(nearest)'?")
      }
      throw Failure("--latency: \(problem), or one of: \(fits.joined(separator: ", "))")
    }
  }

  private static func times(_ text: String) throws(Failure) -> [Double] {
    var times: [Double] = []
    for part in text.split(separator: ",", omittingEmptySubsequences: false) {
      guard let time = Double(part.trimmed), time >= 0, time <= 1e12, times.count < 1000 else {
        throw Failure("--t: invalid time '\(part)'; expected milliseconds, as in --t 0,5,10")
      }
      times.append(time)
    }
    return times
  }

  /// Rounds to six significant digits, because the Monte Carlo results are no more precise than
  /// that.
  private static func rounded(_ value: Double) -> Double {
    guard value > 0, value.isFinite else { return value }
    var scale = 1.0
    while value * scale < 100_000, scale < 1e15 { scale *= 10 }
    return (value * scale).rounded() / scale
  }
}

// Formats the result as JSON and as text.
extension PredictCommand {
  private static func json(_ result: Result) -> String {
    func latency(_ values: [Double]) -> JSONValue {
      .object(zip(["p50", "p99", "p999"], values).map { ($0, .number($1)) })
    }
    return JSONValue.object([
      ("n", .integer(result.n)),
      ("r", .integer(result.r)),
      ("w", .integer(result.w)),
      ("latency", .string(result.latency)),
      ("trials", .integer(result.trials)),
      ("read_ms", latency(result.read)),
      ("write_ms", latency(result.write)),
      (
        "consistent",
        .array(result.consistent.map { .object([("t_ms", .number($0.t)), ("p", .number($0.p))]) })
      ),
      ("t_ms_for", .object(zip(shares, result.timeFor).map { ("\($0)", .number($1)) })),
      (
        "k_stale",
        .array(result.stale.map { .object([("k", .integer($0.k)), ("p", .number($0.p))]) })
      ),
    ]).text + "\n"
  }

  private static func text(_ result: Result) -> String {
    func row(_ name: String, _ values: [Double]) -> String {
      name + values.map { "\($0)".rightAligned(12) }.joined() + "\n"
    }
    var text = "N=\(result.n) R=\(result.r) W=\(result.w), delays \(result.latency)"
    text +=
      result.r + result.w > result.n ? ", quorums overlap\n\n" : ", quorums may not overlap\n\n"
    text += "latency, ms" + "p50".rightAligned(9) + "p99".rightAligned(12)
    text += "p99.9".rightAligned(12) + "\n"
    text += row("read    ", result.read) + row("write   ", result.write)
    text +=
      "\nshare of reads that see the write, by time since the write completed ("
      + "\(counted(result.trials, "trial")))\n"
    for (t, p) in result.consistent {
      text += "\(t)ms".rightAligned(13) + percent(p).rightAligned(13) + "\n"
    }
    for (share, time) in zip(shares, result.timeFor) {
      text += percent(share).rightAligned(13) + " after \(time)ms\n"
    }
    text += "\nshare of reads that miss the last k writes, if each write reaches only W replicas\n"
    for (k, p) in result.stale {
      text += "k=\(k)".rightAligned(13) + percent(p).rightAligned(13) + "\n"
    }
    return text
  }

  private static func percent(_ share: Double) -> String { "\(rounded(share * 100))%" }
}

extension DelayModel {
  /// Converts a distribution of durations to a delay model in milliseconds.
  fileprivate init(_ distribution: Distribution) {
    if let second = distribution.second {
      self.init(distribution.share, Self.shape(distribution.first), else: Self.shape(second))
    } else {
      self.init(Self.shape(distribution.first))
    }
  }

  private static func shape(_ shape: Distribution.Shape) -> Shape {
    switch shape {
    case .constant(let span): .constant(span.milliseconds)
    case .uniform(let low, let high): .uniform(low.milliseconds, high.milliseconds)
    case .exponential(let mean): .exponential(mean: mean.milliseconds)
    case .normal(let mean, let deviation):
      .normal(mean: mean.milliseconds, deviation: deviation.milliseconds)
    case .lognormal(let median, let sigma): .lognormal(median: median.milliseconds, sigma: sigma)
    case .pareto(let lowest, let alpha): .pareto(lowest: lowest.milliseconds, alpha: alpha)
    }
  }
}

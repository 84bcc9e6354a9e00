import ClusterSim
import CommandSupport
import FileFormats
import Platform
import Reports
import ScenarioFiles
import Studies

extension Option {
  static let vary = Option(
    "vary", value: "PATH=V1,V2", isRepeatable: true,
    "values to try for a setting; repeat the option to run every combination")
  static let shard = Option(
    "shard", value: "I/N", "run only part I of N, to split a sweep across machines")
}

extension Command {
  public static let sweep = Command(
    "sweep", operands: "SCENARIO", count: 1...1,
    "Runs a scenario across seeds and settings, and prints the results as JSON Lines",
    options: [.seeds, .vary, .set, .length, .jobs, .shard],
    notes: """
      Each run prints one line of JSON. The last lines give each metric's mean and confidence \
      interval. The order of the lines doesn't depend on --jobs. With --shard, the output ends with \
      a line that `clustertop merge` needs.
      The exit code is 1 if a run missed an objective.
      """,
    run: { arguments throws(Failure) in
      let plan = try plan(arguments)
      let (shard, shards) = try shardOf(arguments)
      let jobs = try arguments.integer(.jobs, in: 1...1024)
      let first = shard - 1
      let count = first < plan.count ? (plan.count - first + shards - 1) / shards : 0
      var summary = SweepSummary()
      StopSignal.watch()
      try Work.run("sweep", count: count, threads: jobs) { job, _ in
        do throws(ScenarioError) { return try plan.line(first + job * shards) } catch {
          throw Failure(error.description)
        }
      } each: { line, bar in
        summary.add(line)
        bar.clear()
        try Descriptor.print(line.json.text + "\n")
      }
      let last =
        arguments.has(.shard)
        ? SweepSummary.shardLine(shard, of: shards, plan.identityJSON)
        : summary.json(of: plan.identityJSON)
      try Descriptor.print(last.text + "\n")
      return summary.holds ? ExitCode.success : ExitCode.checkFailed
    })

  public static let merge = Command(
    "merge", operands: "FILE...", count: 1...100_000,
    "Merges the output files of `sweep --shard` into one result", options: [],
    notes: "List each shard's output file exactly once, in any order.",
    run: { arguments throws(Failure) in
      var merge = SweepMerge()
      for file in arguments.operands {
        let text = try text(of: file)
        do throws(ScenarioError) { try merge.add(text, file: file) } catch {
          throw Failure(error.description)
        }
      }
      let whole: (text: String, holds: Bool)
      do throws(ScenarioError) { whole = try merge.merged() } catch {
        throw Failure(error.description)
      }
      try Descriptor.print(whole.text)
      return whole.holds ? ExitCode.success : ExitCode.checkFailed
    })

  /// The maximum length of a line in the output file of `sweep --shard`, in bytes.
  private static var lineLimit: Int { 1 << 20 }

  private static func text(of file: String) throws(Failure) -> String {
    var input = try InputFile(file)
    var bytes: [UInt8] = []
    var (line, start) = (1, 0)
    while true {
      let chunk = try input.next()
      if chunk.isEmpty { break }
      line += chunk.lineFeeds
      if let last = chunk.lastIndex(of: UInt8(ascii: "\n")) {
        start = bytes.count + last - chunk.startIndex + 1
      }
      bytes += chunk
      // Validate each chunk as it arrives, in case the user passed a file that never ends, such as
      // `/dev/zero`.
      guard bytes[0] == UInt8(ascii: "{"), bytes.count - start <= lineLimit else {
        throw Failure(
          "\(file):\(bytes[0] == UInt8(ascii: "{") ? line : 1):1: not sweep output; "
            + "expected a JSON object of at most \(lineLimit) bytes")
      }
    }
    guard let text = String(validating: bytes, as: UTF8.self) else {
      throw Failure("\(file): is not UTF-8 text")
    }
    return text
  }

  private static func plan(_ arguments: Arguments) throws(Failure) -> SweepPlan {
    let length = try arguments.duration(.length, in: .milliseconds(1)...Scenario.maxDuration)
    let scenario = try ScenarioLoader.load(arguments.operands[0], arguments)
    ScenarioLoader.warnOfLateActions(scenario, for: length)
    do throws(ScenarioError) {
      var variations: [SweepPlan.Variation] = []
      for text in arguments.all(.vary) { variations.append(try .init(text)) }
      return try SweepPlan(
        scenario, seeds: try arguments.seeds(), variations: variations,
        changes: arguments.all(.set), length: length, build: Build.id)
    } catch { throw Failure(error.description) }
  }

  private static func shardOf(_ arguments: Arguments) throws(Failure) -> (Int, Int) {
    guard let text = arguments.text(.shard) else { return (1, 1) }
    let parts = text.split(separator: "/", omittingEmptySubsequences: false).map { Int($0) }
    guard parts.count == 2, let index = parts[0], let count = parts[1],
      (1...100_000).contains(count), (1...count).contains(index)
    else {
      throw Failure("--shard: '\(text)' is not I/N with I from 1 to N, such as 3/16")
    }
    return (index, count)
  }
}

import ClusterSim
import CommandSupport
import FileFormats
import Platform

extension Option {
  static let size = Option(
    "size", value: "N", "run only this input size (a number of events, nodes or screen cells)")
  static let operations = Option(
    "operations", value: "N", "number of operations to run (each benchmark has its own default)")
}

extension Command {
  static let bench = Command(
    "bench", operands: "[NAME...]", count: 0...16,
    "Benchmarks clustertop itself and prints JSON Lines",
    options: [.size, .operations, .seed],
    notes: """
      Names: \(Bench.all.map(\.name).joined(separator: ", ")).
      Rates are per second of this process's CPU time (CLOCK_PROCESS_CPUTIME_ID).
      """,
    run: BenchCommand.run)
}

/// Implements `clustertop bench`.
private enum BenchCommand {
  static func run(_ arguments: Arguments) throws(Failure) -> Int32 {
    let seed = try arguments.seed() ?? 1
    let operations = try arguments.integer(.operations, in: 1...1_000_000_000)
    let benches = try chosen(arguments.operands)
    for bench in benches {
      let one = try arguments.integer(.size, in: bench.range)
      for size in one.map({ [$0] }) ?? bench.sizes {
        try Descriptor.print(try line(bench, size, operations ?? bench.operations, seed))
      }
    }
    return ExitCode.success
  }

  private static func chosen(_ names: [String]) throws(Failure) -> [Bench] {
    var benches: [Bench] = []
    for name in names {
      guard let bench = Bench.all.first(where: { $0.name == name }) else {
        throw Failure(Nearest.message("bench", name, among: Bench.all.map(\.name)))
      }
      benches.append(bench)
    }
    return benches.isEmpty ? Bench.all : benches
  }

  private static func line(
    _ bench: Bench, _ size: Int, _ operations: Int?, _ seed: UInt64
  ) throws(Failure) -> String {
    PeakMemory.reset()
    let start = Clock.cpuTime
    let outcome = try bench.run(size, operations, seed)
    let spent = outcome.nanoseconds ?? (Clock.cpuTime - start)
    let seconds = Double(max(1, spent)) / 1e9
    let rate = Double(outcome.operations) / seconds
    var fields: [(String, JSONValue)] = [
      ("bench", .string(bench.name)), ("size", .integer(size)),
      ("operations", .integer(outcome.operations)),
      ("operations_per_second", .number(rate.rounded())),
      ("peak_rss_kb", .integer(PeakMemory.kilobytes)), ("state_hash", .string(outcome.stateHash)),
      ("seed", .unsigned(seed)), ("processor_seconds", .number((seconds * 1e6).rounded() / 1e6)),
    ]
    fields += outcome.metrics.map { ($0, .number(($1 * 1000).rounded() / 1000)) }
    fields += outcome.labels.map { ($0, .string($1)) }
    return JSONValue.object(fields).text + "\n"
  }
}

import ClusterSim
import CommandSupport
import FileFormats
import Platform
import Traces

extension Option {
  static let policies = Option(
    "policy", value: "LIST",
    "eviction policies to compare (default lru,fifo,lfu,clock,sieve,s3fifo)")
  public static let sizes = Option(
    "size", value: "LIST", "cache sizes to compare, in objects (default 100,1000)")
  static let target = Option(
    "target", value: "SHARE",
    "find the smallest size at which the first policy reaches this hit ratio, such as 90%")
  static let bits = Option("bits", "print one letter per read: H for a hit, M for a miss")
  static let fill = Option(
    "fill", "let every miss fill the cache, for a recording of a Redis that was already warm")
  static let hostField = Option(
    "host-field", value: "FIELD", "number or name of the field with a request's host, or `none`")
  static let statusField = Option(
    "status-field", value: "FIELD", "number or name of the field with the HTTP status, or `none`")
}

extension Command {
  public static let cache = Command(
    "cache", operands: "TRACE", count: 1...1,
    "Replays a request trace to compare eviction policies with the optimal policy",
    options: [
      .policies, .sizes, .target, .column, .hostField, .statusField, .fill, .bits, .textOrJSON,
    ],
    notes: """
      TRACE is a file with one key per line, or - for standard input. It can also be the output of \
      `redis-cli monitor`, a web server's access log, or a table such as CSV or psql output \
      (--column selects the key column, or a nested JSON field such as request.uri). The fields of \
      an access log count from 1, and a text in quotes, brackets or braces is one field. Empty lines \
      and spaces around keys are ignored. Every object has size 1. If the trace names operations, \
      only reads count toward the hit ratio; writes store their key, and deletions remove it.
      Otherwise every request is a read that fills the cache on a miss. Policies:
      \(ComparedPolicy.all.map { "  \($0.name): \($0.meaning)" }.joined(separator: "\n"))
      """,
    run: { arguments throws(Failure) in try CacheCommand(arguments).run() })
}

/// An eviction policy that `clustertop cache` compares. It is either a policy of the simulated
/// cache servers, or Belady's optimal policy, which knows all future requests.
enum ComparedPolicy: Equatable, Sendable {
  case online(Settings.Policy)
  case optimum

  static let all = Settings.Policy.allCases.map(online) + [.optimum]
  /// The policies compared by default.
  static let defaults = [Settings.Policy.lru, .fifo, .lfu, .clock, .sieve, .s3fifo].map(online)

  public var name: String {
    switch self {
    case .online(let policy): policy.rawValue
    case .optimum: "opt"
    }
  }

  var meaning: String {
    switch self {
    case .online(let policy): policy.meaning
    case .optimum: "evicts the object whose next request is farthest in the future (Belady's MIN)"
    }
  }
}

/// Implements `clustertop cache`.
private struct CacheCommand {
  private let policies: [ComparedPolicy]
  /// Empty if the table is to show the size that `target` needs.
  private let sizes: [Int]
  private let target: Double?
  private let path: String
  private let column: String?
  private let choices: FieldChoices
  private let isJSON: Bool
  private let wantsBits: Bool
  private let fills: Bool
  private static let sizeLimit = 1 << 28

  init(_ arguments: Arguments) throws(Failure) {
    policies = try Self.policies(arguments.text(.policies))
    wantsBits = arguments.has(.bits)
    fills = arguments.has(.fill)
    target = try arguments.share(.target)
    if let list = arguments.text(.sizes) {
      sizes = try Self.sizes(list)
    } else {
      sizes = target != nil ? [] : wantsBits ? [100] : [100, 1000]
    }
    path = arguments.operands[0]
    column = arguments.text(.column)
    isJSON = arguments.wantsJSON
    choices = FieldChoices(
      host: arguments.text(.hostField), status: arguments.text(.statusField),
      showsValues: !isJSON && FileDescriptor.standardOutput.isTerminal
        && FileDescriptor.standardError.isTerminal)
    if wantsBits && target != nil { throw Failure("--bits can't be combined with --target") }
    if wantsBits && (policies.count > 1 || sizes.count > 1) {
      throw Failure("--bits needs exactly one policy and one size")
    }
    if wantsBits && isJSON { throw Failure("--bits can't be combined with --format json") }
  }

  private static func policies(_ text: String?) throws(Failure) -> [ComparedPolicy] {
    guard let text else { return ComparedPolicy.defaults }
    var policies: [ComparedPolicy] = []
    for word in text.split(separator: ",", omittingEmptySubsequences: false) {
      let word = word.trimmed
      guard let policy = ComparedPolicy.all.first(where: { $0.name == word }) else {
        let names = ComparedPolicy.all.map(\.name)
        throw Failure("--policy: \(Nearest.message("policy", word, among: names))")
      }
      if policies.contains(policy) { throw Failure("--policy: \(policy.name) is given twice") }
      policies.append(policy)
    }
    return policies
  }

  private static func sizes(_ text: String) throws(Failure) -> [Int] {
    var sizes: [Int] = []
    for word in text.split(separator: ",", omittingEmptySubsequences: false) {
      let word = word.trimmed
      guard let size = Int(word), (1...sizeLimit).contains(size) else {
        throw Failure("--size: '\(word)' is not a whole number from 1 to \(sizeLimit)")
      }
      if sizes.contains(size) { throw Failure("--size: \(size) is given twice") }
      sizes.append(size)
    }
    return sizes
  }

  public func run() throws(Failure) -> Int32 {
    StopSignal.watch()
    var file = try KeyFile(path, column: column, choices: choices)
    var workload = try file.workload()
    workload.finish(fills: fills)
    let warnings = file.warnings + file.fieldWarnings
    for warning in warnings { Descriptor.note(warning) }
    let report = CacheReport(workload: workload, layout: file.layout, warnings: warnings)
    if wantsBits {
      for note in report.omissions + [workload.partialNote].compactMap({ $0 }) {
        Descriptor.note(note)
      }
      let ignored = workload.operations(.ignored).prefix(6).map(\.name)
      if !ignored.isEmpty {
        Descriptor.note("ignored operations: \(ignored.joined(separator: ", "))")
      }
      try printBits(workload.trace)
    } else {
      try compare(report)
    }
    return ExitCode.success
  }

  private func printBits(_ trace: CacheTrace) throws(Failure) {
    let watch = ReplayWatch(keepsMarks: true)
    switch policies[0] {
    case .online(let policy): trace.replay(policy, capacity: sizes[0], each: watch.each)
    case .optimum: BeladyOptimum(trace).replay(capacity: sizes[0], each: watch.each)
    }
    try StopSignal.check()
    try Descriptor.print(String(decoding: watch.marks, as: UTF8.self) + "\n")
  }

  private func compare(_ empty: CacheReport) throws(Failure) {
    var report = empty
    let trace = report.workload.trace
    let optimum = BeladyOptimum(trace)
    // A bisection takes one replay for each binary digit of the number of keys.
    let probes = target == nil ? 0 : Int.bitWidth - trace.keyCount.leadingZeroBitCount + 1
    let plays = probes + max(1, sizes.count) * (policies.count { $0 != .optimum } + 1)
    let reads = Double(max(1, plays * trace.readCount))
    var bar = ProgressBar("replaying")
    let watch = ReplayWatch { bar.show(min(1, Double($0) / reads)) }
    func replay(_ policy: ComparedPolicy, size: Int) -> Int {
      guard StopSignal.pending == nil else { return 0 }
      return switch policy {
      case .online(let online): trace.replay(online, capacity: size, each: watch.each)
      case .optimum: optimum.replay(capacity: size, each: watch.each)
      }
    }
    if let target {
      report.target = TargetSize(target, policy: policies[0], trace: trace, hits: replay)
    }
    for size in sizes.isEmpty ? [report.target?.size ?? max(1, trace.keyCount)] : sizes {
      let best = replay(.optimum, size: size)
      for policy in policies {
        let hits = policy == .optimum ? best : replay(policy, size: size)
        report.rows.append(.init(policy: policy.name, size: size, hits: hits, best: best))
      }
    }
    bar.clear()
    try StopSignal.check()
    try Descriptor.print(isJSON ? report.json.text + "\n" : report.text)
  }
}

import CommandSupport
import Consistency
import FileFormats
import Formatting
import HistoryFiles
import Platform
import Reports
import Transactions

extension Option {
  static let model = Option(
    "model", choices: CheckOptions.Model.allCases.map(\.rawValue),
    "data type of each key; only cas-register (the default) allows compare-and-set")
  static let initial = Option(
    "initial", value: "VALUE",
    "initial value of every key, or `any` if the initial values are unknown (default nil)")
  static let failedCas = Option(
    "failed-cas", choices: CheckOptions.FailedCas.allCases.map(\.rawValue),
    "whether a failed compare-and-set is ignored (`drop`, the default, as in Knossos) "
      + "or proves that the key did not hold the expected value (`observed`)")
  static let nilRead = Option(
    "nil-read", choices: CheckOptions.NilRead.allCases.map(\.rawValue),
    "whether a read of nil means that the value was nil (`value`, the default) "
      + "or that the value is unknown (`any`, as in Knossos)")
  static let limit = Option(
    "limit", value: "STATES",
    "maximum states to search per key before giving up (default \(CheckOptions().limit))")
}

extension Command {
  public static let check = Command(
    "check", operands: "HISTORY", count: 1...1,
    "Checks the consistency of a history from a database test or `clustertop run`",
    options: [.model, .initial, .failedCas, .nilRead, .limit, .level, .textOrJSON],
    notes: """
      HISTORY is a file, or - for standard input: history.edn, history.txt or jepsen.log from Jepsen \
      or Maelstrom, EDN from Knossos or Elle, a Porcupine log, or JSON from `clustertop run \
      --history`. `clustertop explain histories` shows all formats. Transactional histories (`:f \
      :txn`, which append to lists or write registers) are checked for isolation instead, using \
      Elle's anomalies.
      Operations are ordered by :index, or by line number if there is none. JSON histories are \
      ordered by time. If line order and time order disagree, a violation is reported only if both \
      orders show one.
      The exit code is 0 if every check passes, 1 if a violation is found, and 2 if the result is \
      unknown or the history can't be read. A note warns if no operation of some kind succeeded.
      """,
    run: { arguments throws(Failure) in try CheckCommand(arguments: arguments).run() })
}

/// Implements `clustertop check`.
private struct CheckCommand {
  let arguments: Arguments
  /// The largest allowed value of `--limit`, which caps the number of states that the checker
  /// visits. At this value, the checker uses up to about 5 GB of memory.
  static let maxLimit = 100_000_000

  public func run() throws(Failure) -> Int32 {
    let options = try options()
    StopSignal.watch()
    let name = arguments.operands[0]
    var file = try InputFile(history: name)
    let (start, hasTransactions) = try TransactionCheck.start(of: &file)
    if hasTransactions {
      let level = arguments.text(.level).flatMap { TransactionVerdict.Level(rawValue: $0) }
      return try TransactionCheck(
        level: level ?? .serializable, initial: arguments.text(.initial),
        isJSON: arguments.wantsJSON
      ).run(&file, start)
    }
    var intake = HistoryIntake(options)
    let (histories, format) = try file.feed(start) { (bytes) throws(HistoryProblem) in
      try intake.feed(bytes)
    } finish: { () throws(HistoryProblem) in
      try intake.histories()
    }
    file.printNotes(intake.notes)
    var history = histories[0]
    var verdict = try check(history, options, name)
    if verdict.overall == .no, histories.count > 1 {
      let other = try check(histories[1], options, name)
      if other.overall != .no {
        (history, verdict) = (histories[1], other)
        Descriptor.printError(
          "clustertop: note: \(file.name): line order and time order disagree; "
            + "using the order in which no violation was found\n")
      }
    }
    let successes = SuccessCounts(history)
    try Descriptor.print(
      arguments.wantsJSON
        ? JSONValue.object(VerdictJSON.fields(verdict) + successes.jsonFields).text + "\n"
        : "\(counted(verdict.operations, "operation")) on \(counted(history.keys.count, "key")), "
          + "from \(format.rawValue)\n\(successes.line)\n\n"
          + VerdictText.text(verdict, keys: history.keys.count))
    if let warning = successes.warning { Descriptor.note("\(file.name): \(warning)") }
    switch verdict.overall {
    case .yes: return ExitCode.success
    case .no: return ExitCode.checkFailed
    case .unknown: return ExitCode.invalidInput
    }
  }

  private func check(
    _ history: History, _ options: CheckOptions, _ name: String
  ) throws(Failure) -> Verdict {
    var checker = HistoryChecker(history, options) { StopSignal.pending == nil }
    try ProgressBar.repeating("checking \(name)") {
      checker.checkNextKey() ? checker.progress : nil
    }
    let verdict = checker.verdict()
    try StopSignal.check()
    return verdict
  }

  private func options() throws(Failure) -> CheckOptions {
    var options = CheckOptions()
    if let word = arguments.text(.model) { options.model = .init(rawValue: word)! }
    if let word = arguments.text(.failedCas) { options.failedCas = .init(rawValue: word)! }
    if let word = arguments.text(.nilRead) { options.nilRead = .init(rawValue: word)! }
    switch arguments.text(.initial) {
    case nil: options.suggestsInitial = true
    case "any": options.isInitialKnown = false
    case let text?: options.initial = Self.value(text)
    }
    if let limit = try arguments.integer(.limit, in: 1...Self.maxLimit) {
      options.limit = limit
    }
    return options
  }

  /// Parses `--initial` as an integer, `nil` or a string. A quoted value is always a string.
  private static func value(_ text: String) -> HistoryValue? {
    if text == "nil" || text == "null" { return nil }
    if let number = Int64(text) { return .integer(number) }
    guard text.count > 1, text.first == "\"", text.last == "\"" else { return .text(text) }
    return .text(String(text.dropFirst().dropLast()))
  }
}

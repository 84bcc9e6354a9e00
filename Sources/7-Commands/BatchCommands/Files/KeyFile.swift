import ClusterSim
import CommandSupport
import FileFormats
import Formatting
import Platform
import Traces

extension Option {
  static let column = Option(
    "column", value: "NAME",
    "name or number of the key column in a table; 0 uses each whole line as a key")
}

/// Reads a file of cache or database keys with `KeyReader`, and shows a progress bar meanwhile.
struct KeyFile: ~Copyable {
  private let name: String
  private var reader: KeyReader
  private let isQuiet: Bool
  /// Whether the file has several requests, all for the same key.
  private var repeatsOneKey = false

  /// Opens a file, or standard input for `-`. Throws `Failure` if it cannot be read.
  ///
  /// - Parameters:
  ///   - column: The column with the keys, or nil to detect it.
  ///   - isQuiet: Hides the progress bar, for results that stream to the same terminal.
  init(
    _ path: String, column: String?, choices: FieldChoices = FieldChoices(), isQuiet: Bool = false
  ) throws(Failure) {
    reader = KeyReader(
      try InputFile.open(path), column: column, columnOption: "--column", choices: choices)
    name = InputFile.name(of: path)
    self.isQuiet = isQuiet
  }

  /// Validates the whole input, so that an error near the end is reported before any key is
  /// processed. Afterward, `forEachBatch` starts again from the first line. Input from a pipe is
  /// spooled to disk.
  ///
  /// Throws `Failure` if a line is not UTF-8, or for any error that `forEachBatch` would throw.
  mutating func checkText() throws(Failure) {
    let name = name
    var variety = KeyVariety()
    defer { repeatsOneKey = variety.repeatsOneKey }
    func check(_ reader: inout KeyReader) throws(Failure) {
      do { try reader.checkUTF8(&variety) } catch { throw Failure(name, error) }
    }
    if reader.canRewind {
      try read(check)
      do { try reader.rewind() } catch { throw Failure(name, error) }
    } else {
      let spool = try SpoolFile(of: name)
      try read { reader throws(Failure) in
        try spool.append(reader.newBytes)
        try check(&reader)
      }
      reader.restart(with: try spool.openForReading())
    }
  }

  /// Calls `body` whenever the reader holds the next batch of lines.
  ///
  /// Throws `Failure` if reading fails, a line is too long, a signal arrives, or `body` throws.
  mutating func forEachBatch(_ body: (inout KeyReader) throws(Failure) -> Void) throws(Failure) {
    try read(body)
    noteSkippedLines()
  }

  /// Reads all keys into memory, each as a read. Throws `Failure` if `forEachBatch` does, or if the
  /// trace would exceed the process's memory limit.
  mutating func trace() throws(Failure) -> CacheTrace {
    try workload(usesOperations: false).trace
  }

  /// How the file was read.
  var layout: KeyLayout? { reader.layout }

  /// Warnings that the keys may not be the ones that the user means. Ask after reading the file.
  var warnings: [String] {
    let guess =
      "\(name) has no known format, so each whole line is taken as a key; "
      + "choose a word with --column NUMBER, or confirm with --column 0"
    let choice = reader.layout?.choiceNote.map { "\(name) \($0); choose one with --column" }
    let uniform =
      "all requests in \(name) have the same key; if the keys are elsewhere, use --column"
    return [layout?.hasDoubtfulKeys == true ? guess : nil, choice, repeatsOneKey ? uniform : nil]
      .compactMap { $0 }
  }

  /// Warnings that the hosts or the statuses may be in other fields.
  var fieldWarnings: [String] { layout?.unusedFields.doubts.map { "\(name) \($0)" } ?? [] }

  /// Like `trace`, but with the operations that the file names.
  mutating func workload(usesOperations: Bool = true) throws(Failure) -> CacheWorkload {
    let (name, memory) = (name, Heap.limit)
    var workload = CacheWorkload()
    try forEachBatch { reader throws(Failure) in
      if workload.append(batch: &reader, usesOperations: usesOperations, memory: memory) { return }
      let count = workload.trace.requests.count
      let reason = count < CacheTrace.limit ? "the most that fit in memory" : "the maximum"
      throw Failure(
        "\(name): has more than \(counted(count, "request")), \(reason); shorten the file "
          + "with `head`")
    }
    repeatsOneKey = workload.trace.readCount > 1 && workload.trace.keyCount == 1
    return workload
  }

  private func noteSkippedLines() {
    if let note = reader.skippedLinesNote { Descriptor.note("\(name): \(note)") }
  }

  private mutating func read(_ body: (inout KeyReader) throws(Failure) -> Void) throws(Failure) {
    var bar = ProgressBar(name)
    defer { bar.clear() }
    while true {
      try StopSignal.check()
      do { guard try reader.advance() else { return } } catch { throw Failure(name, error) }
      try body(&reader)
      if isQuiet { continue }
      if let share = reader.progress {
        bar.show(share)
      } else {
        bar.show(reader.lineCount, of: "lines")
      }
    }
  }
}

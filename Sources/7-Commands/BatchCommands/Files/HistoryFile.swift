import CommandSupport
import Consistency
import HistoryFiles
import Platform

// Opens history files. A Jepsen run produces several files, so this also detects when the user has
// passed the wrong one.
extension InputFile {
  /// Opens a history file. If `path` is the folder of a Jepsen run, or a file of that run other
  /// than the history, throws a `Failure` that names the right file.
  init(history path: String) throws(Failure) {
    if FileSystem.status(path)?.kind == .folder {
      if FileSystem.names(in: path).contains(where: {
        $0.hasPrefix("client-") && FileSystem.isFile("\(path)/\($0)/operations.json")
      }) {
        throw Failure("\(path): \(UncheckedHistory.etcdReport.message)")
      }
      guard let history = Self.history(in: path) else {
        throw Failure("\(path): is a folder, not a file")
      }
      throw Failure("\(path): is a folder; use the history file \(history)")
    }
    let name = path.split(separator: "/").last.map(String.init) ?? ""
    if ["results.edn", "test.jepsen", "test.fressian"].contains(name) {
      let folder = path.dropLast(name.count)
      let history = Self.history(in: folder.isEmpty ? "." : String(folder))
      throw Failure(
        "\(path): is not a history file; use \(history ?? "history.edn, in the same folder")")
    }
    try self.init(path)
  }

  private static func history(in folder: String) -> String? {
    let folder = folder == "." ? "" : folder.hasSuffix("/") ? folder : folder + "/"
    return ["history.edn", "history.txt", "jepsen.log"].map { folder + $0 }
      .first(where: FileSystem.isFile)
  }

  /// Passes the whole file to `handle`, piece by piece, and shows a progress bar. `start` holds the
  /// first bytes of the file, which the caller has already read.
  mutating func feed<Result>(
    _ start: [UInt8], _ handle: (ArraySlice<UInt8>) throws(HistoryProblem) -> Void,
    finish: () throws(HistoryProblem) -> Result
  ) throws(Failure) -> Result {
    var bar = ProgressBar("reading \(name)")
    defer { bar.clear() }
    let name = name
    func withFileName<Value>(
      _ body: () throws(HistoryProblem) -> Value
    ) throws(Failure) -> Value {
      do throws(HistoryProblem) { return try body() } catch {
        guard let kind = UncheckedHistory(start) else { throw Failure("\(name):\(error)") }
        throw Failure("\(name): \(kind.message)")
      }
    }
    try withFileName { () throws(HistoryProblem) in try handle(start[...]) }
    while true {
      let bytes = try next()
      if bytes.isEmpty { return try withFileName(finish) }
      try withFileName { () throws(HistoryProblem) in try handle(bytes) }
      if let progress { bar.show(progress) }
    }
  }

  /// Prints the parser's notes, for example that it skipped a truncated operation or treated `7`
  /// and `"7"` as equal.
  func printNotes(_ notes: [HistoryNote]) {
    for note in notes { Descriptor.note("\(name):\(note)") }
  }
}

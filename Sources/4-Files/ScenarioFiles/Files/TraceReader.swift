import ClusterSim
import FileFormats
import Platform

/// Reads a workload's trace file, which has one key per line or a table with a column of keys. A
/// scenario names the file like this: `workload: {trace: FILE, trace_column: key, trace_end:
/// repeat}`.
final class TraceReader {
  /// Each trace is read only once, even if the scenario file defines several clusters.
  private var traces: [Source: KeyTrace] = [:]
  private(set) var notes: [String] = []

  private struct Source: Hashable {
    let path: String
    let column: String?
    let repeats: Bool
  }

  public static let fields = [
    Field("trace", .text, "a file of database keys, which clients request in file order"),
    Field("trace_column", .text, "the trace file's key column, by name or number"),
    Field("trace_end", .choice(["repeat", "stop"]), "what clients do at the end of the trace"),
  ]

  /// Reads the trace file that `workload.trace` names. Returns nil if the scenario has no trace. A
  /// relative path starts at the scenario's folder.
  ///
  /// - Parameter settings: the scenario's settings, each keyed by its full dotted path.
  ///
  /// Throws `ScenarioError` with the position in the scenario or in the trace.
  func trace(_ settings: YAMLFields) throws(ScenarioError) -> KeyTrace? {
    let prefix = "workload."
    let entries = settings.entries.filter { $0.key.hasPrefix(prefix) }.map {
      YAMLNode.Entry(
        key: String($0.key.dropFirst(prefix.count)), keyPosition: $0.keyPosition, value: $0.value)
    }
    let workload = YAMLFields(
      entries, of: settings.owner, table: FieldTable("`workload`", Self.fields))
    let repeats = try workload.choice("trace_end") != "stop"
    guard let node = workload["trace"] else {
      for name in ["trace_end", "trace_column"] {
        if let node = workload[name] { throw node.fail("`\(name)` needs a `trace`") }
      }
      return nil
    }
    for entry in workload.entries where ["keys", "distribution"].contains(entry.key) {
      throw entry.fail("`\(entry.key)` can't be used with `trace`, which supplies the keys")
    }
    let path = resolve(try node.line(limit: 1024), from: node.file)
    guard FileSystem.isFile(path) else {
      throw node.fail("\(Sanitized.line(path)): no such file")
    }
    let column = try workload["trace_column"]?.line(limit: 256)
    let source = Source(path: path, column: column, repeats: repeats)
    if traces[source] == nil {
      do { traces[source] = try read(source) } catch {
        throw ScenarioError(file: path, at: error.position, error.message)
      }
    }
    return traces[source]
  }

  private func resolve(_ path: String, from file: String) -> String {
    guard !path.hasPrefix("/"), let end = file.lastIndex(of: "/"),
      !file.hasPrefix("built-in:"), !file.hasPrefix("/dev/")
    else { return path }
    return String(file[...end]) + path
  }

  private func read(_ source: Source) throws(ReadError) -> KeyTrace {
    var file = KeyReader(
      try ByteSource(path: source.path, awaitsWriter: false), column: source.column,
      columnOption: "`trace_column`", maxLines: KeySequence.maxLines)
    let sequence = try KeySequence(reading: &file, maxKeys: KeyTrace.maxKeys)
    if let note = file.skippedLinesNote { notes.append("\(source.path): \(note)") }
    if file.layout?.hasOperations == true {
      notes.append(
        "\(source.path): only the keys are used; workload.read_share decides which requests are reads"
      )
    }
    return KeyTrace(requests: sequence.requests, keys: sequence.keys, repeats: source.repeats)
  }
}

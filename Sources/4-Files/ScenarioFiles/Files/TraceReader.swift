import ClusterSim
import FileFormats
import Platform
import Traces

/// Reads a workload's trace file, which has one key per line or a table with a column of keys. A
/// scenario names the file like this: `workload: {trace: FILE, trace_column: key, trace_end:
/// repeat}`.
struct TraceReader {
  let reader: FieldReader
  let cache: Cache

  /// Caches the traces that a scenario file uses. Each trace is read only once, even if the file
  /// defines several clusters.
  final class Cache {
    fileprivate var traces: [Source: KeyTrace] = [:]
    fileprivate(set) var notes: [String] = []
  }

  fileprivate struct Source: Hashable {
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
  func trace(_ settings: [YAMLNode.Entry]) throws(ScenarioError) -> KeyTrace? {
    let prefix = "workload."
    let entries = settings.filter { $0.key.hasPrefix(prefix) }.map {
      YAMLNode.Entry(
        key: String($0.key.dropFirst(prefix.count)), keyPosition: $0.keyPosition, value: $0.value)
    }
    let workload = FieldReader.Fields(
      position: .start, entries: entries, table: FieldTable("`workload`", Self.fields))
    let repeats = try reader.choice(workload, "trace_end") != "stop"
    guard let node = workload.node("trace") else {
      for name in ["trace_end", "trace_column"] {
        guard let node = workload.node(name) else { continue }
        throw reader.fail(node.position, "`\(name)` needs a `trace`")
      }
      return nil
    }
    for entry in workload.entries where ["keys", "distribution"].contains(entry.key) {
      throw reader.fail(
        entry.keyPosition, "`\(entry.key)` can't be used with `trace`, which supplies the keys")
    }
    let path = resolvePath(try reader.line(node, "trace", limit: 1024))
    guard FileSystem.isFile(path) else {
      throw reader.fail(node.position, "\(Sanitized.line(path)): no such file")
    }
    var column: String?
    if let node = workload.node("trace_column") {
      column = try reader.line(node, "trace_column", limit: 256)
    }
    let source = Source(path: path, column: column, repeats: repeats)
    if cache.traces[source] == nil {
      do { cache.traces[source] = try read(source) } catch {
        throw ScenarioError(file: path, error)
      }
    }
    return cache.traces[source]
  }

  private func resolvePath(_ path: String) -> String {
    guard !path.hasPrefix("/"), let end = reader.file.lastIndex(of: "/"),
      !reader.file.hasPrefix("built-in:"), !reader.file.hasPrefix("/dev/")
    else { return path }
    return String(reader.file[...end]) + path
  }

  private func read(_ source: Source) throws(ReadError) -> KeyTrace {
    var file = KeyReader(
      try ByteSource(path: source.path, awaitsWriter: false), column: source.column,
      columnOption: "`trace_column`", maxLines: KeyTrace.maxLines)
    let trace = try KeyTrace(reading: &file, repeats: source.repeats)
    if let note = file.skippedLinesNote { cache.notes.append("\(source.path): \(note)") }
    if file.layout?.hasOperations == true {
      cache.notes.append(
        "\(source.path): only the keys are used; workload.read_share decides which requests are reads"
      )
    }
    return trace
  }
}

import FileFormats
import ScenarioFiles

/// Merges the outputs of a parameter sweep that was split into parts (shards). The result is byte
/// for byte what the undivided sweep prints.
public struct SweepMerge {
  /// The output line of one run in the sweep, exactly as it appears in its file.
  private struct Run {
    let index: Int
    let text: String
    let file: String
    public let number: Int
  }
  private var runs: [Run] = []
  /// The file name of each shard, indexed by the shard's number minus one. An entry is nil if that
  /// shard has not been added yet.
  private var shards: [String?] = []
  private var identity: JSONValue?
  private var total = 0

  public init() {}

  /// Reads the output file of one shard of a sweep, as written by `sweep --shard`. Throws
  /// `ScenarioError` if the file has another format, is truncated or belongs to another sweep.
  public mutating func add(_ text: String, file: String) throws(ScenarioError) {
    var lines = text.filledLines
    guard let last = lines.popLast() else {
      throw ScenarioError(file: file, message: "the file is empty; expected `sweep --shard` output")
    }
    let end = try Self.read(last, file, lines.count + 1)
    guard let shard = end["shard"], let index = shard["index"]?.integer,
      let count = shard["of"]?.integer, let sweep = shard["sweep"],
      let runCount = sweep["runs"]?.integer, count >= 1, (1...count).contains(index)
    else {
      throw Self.problem(
        file, lines.count + 1,
        "the final `{\"shard\": …}` line is missing: the file is truncated or is not a sweep shard")
    }
    if let identity, let one = identity["build"], let other = sweep["build"], one != other {
      throw Self.problem(
        file, lines.count + 1,
        "this shard is from build \(other.text), but "
          + "\(shards.compactMap { $0 }.first ?? "another") is from build \(one.text); "
          + "run all shards with the same build")
    }
    if let identity, identity != sweep || shards.count != count {
      throw Self.problem(
        file, lines.count + 1,
        "this shard is from a different sweep than \(shards.compactMap { $0 }.first ?? "the rest")")
    }
    identity = sweep
    total = runCount
    if shards.isEmpty { shards = Array(repeating: nil, count: count) }
    if let other = shards[index - 1] {
      throw Self.problem(file, lines.count + 1, "repeats shard \(index)/\(count) from \(other)")
    }
    shards[index - 1] = file
    for (offset, line) in lines.enumerated() {
      guard Sanitized.line(line) == line else {
        throw Self.problem(
          file, offset + 1, "this line has control characters; expected sweep output")
      }
      guard let run = try Self.read(line, file, offset + 1)["run"]?.integer,
        run == index - 1 + offset * count
      else {
        throw Self.problem(
          file, offset + 1,
          "expected the result of sweep run \(index - 1 + offset * count) on this line")
      }
      runs.append(Run(index: run, text: line, file: file, number: offset + 1))
    }
  }

  /// Returns the output of the whole sweep. `holds` is false if any run missed an objective. Throws
  /// `ScenarioError` if a run or a shard (one part of the sweep) is missing.
  public mutating func merged() throws(ScenarioError) -> (text: String, holds: Bool) {
    let missing = shards.indices.filter { shards[$0] == nil }.map { "\($0 + 1)/\(shards.count)" }
    guard missing.isEmpty, let identity else {
      throw ScenarioError(
        file: "merge", message: "missing shards: \(missing.prefix(20).joined(separator: ", "))")
    }
    runs.sort { $0.index < $1.index }
    guard runs.count == total else {
      let gap = runs.indices.first { runs[$0].index != $0 } ?? runs.count
      throw ScenarioError(
        file: shards[gap % shards.count] ?? "merge",
        message: "is truncated: run \(gap) of \(total) is missing")
    }
    var summary = SweepSummary()
    var text = ""
    for run in runs {
      let value = try Self.read(run.text, run.file, run.number)
      guard let line = SweepLine(value) else {
        throw Self.problem(run.file, run.number, "this line is not the result of a sweep run")
      }
      summary.add(line)
      text += run.text + "\n"
    }
    text += summary.json(of: identity).text + "\n"
    return (text, summary.holds)
  }

  private static func read(
    _ line: String, _ file: String, _ number: Int
  ) throws(ScenarioError) -> JSONValue {
    do { return try JSONValue(reading: line) } catch {
      throw ScenarioError(
        file: file, line: number, column: error.offset + 1,
        message: "invalid JSON in sweep output: expected \(error.expected)")
    }
  }

  private static func problem(_ file: String, _ line: Int, _ message: String) -> ScenarioError {
    ScenarioError(file: file, line: line, column: 1, message: message)
  }
}

extension SweepLine {
  /// Parses the line of sweep output that describes one run. Returns nil if `value` is any other
  /// JSON.
  fileprivate init?(_ value: JSONValue) {
    guard let index = value["run"]?.integer, let seed = value["seed"],
      case .object(let settings)? = value["settings"], let holds = value["holds"],
      case .object(let metrics)? = value["figures"], let hash = value["state_hash"]?.text
    else { return nil }
    self.index = index
    self.seed = UInt64(seed.text) ?? 0
    self.settings = settings.map { field in
      if case .string(let text) = field.value { return (field.key, text) }
      return (field.key, field.value.text)
    }
    stateHash = hash
    switch holds {
    case .bool(let holds): self.holds = holds
    case .null: self.holds = nil
    default: return nil
    }
    self.metrics = metrics.map { ($0.key, $0.value.double) }
  }
}

extension JSONValue {
  /// The value of a field; nil if this is not an object or has no such field.
  subscript(name: String) -> JSONValue? {
    guard case .object(let fields) = self else { return nil }
    return fields.first { $0.key == name }?.value
  }

  fileprivate var integer: Int? {
    if case .integer(let value) = self { return value }
    return nil
  }

  fileprivate var double: Double? {
    switch self {
    case .integer(let value): Double(value)
    case .unsigned(let value): Double(value)
    case .number(let value): value
    case .null, .bool, .string, .array, .object: nil
    }
  }
}

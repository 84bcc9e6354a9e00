import Consistency
import Formatting

/// Writes history records as JSON Lines or as EDN. `HistoryReader` can read both formats.
public enum HistoryWriter {
  /// Formats a record as one line of JSON, without a line feed.
  public static func json(_ record: OperationRecord) -> String {
    var line = "{\"process\": \(record.process), \"type\": \"\(record.kind.rawValue)\""
    line += ", \"f\": \"\(record.function.rawValue)\", \"key\": "
    line.appendQuoted(record.key)
    line += ", \"value\": "
    if record.function == .cas, record.hasValue {
      line += "["
      json(record.from, to: &line)
      line += ", "
      json(record.value, to: &line)
      line += "]"
    } else {
      json(record.value, to: &line)
    }
    if let time = record.time { line += ", \"time\": \(time)" }
    if let version = record.version { line += ", \"version\": \(version)" }
    if record.hasSiblings { line += ", \"siblings\": true" }
    if record.isUnordered { line += ", \"unordered\": true" }
    if let clock = record.clock {
      line += ", \"clock\": "
      line.appendQuoted(clock.text)
    }
    if record.attempts > 1 { line += ", \"attempts\": \(record.attempts)" }
    if !record.steps.isEmpty {
      steps(
        record.steps, ["\"time\": ", ", \"by\": ", ", \"to\": ", ", \"what\": "], ", \"steps\": [",
        ", ", &line)
    }
    if let told = record.path { path(told, asEDN: false, to: &line) }
    return line + "}"
  }

  /// Appends an operation's retries and leader lookups to `line`, each as a map. `names` holds the
  /// names of the map's four fields, already formatted as JSON or EDN with their separators.
  private static func steps(
    _ steps: [OperationRecord.Step], _ names: [String], _ start: String, _ between: String,
    _ line: inout String
  ) {
    line += start
    for (index, step) in steps.enumerated() {
      line += (index > 0 ? between : "") + "{\(names[0])\(step.time)\(names[1])"
      line.appendQuoted(step.by)
      if let to = step.to {
        line += names[2]
        line.appendQuoted(to)
      }
      line += names[3]
      line.appendQuoted(step.what)
      line += "}"
    }
    line += "]"
  }

  /// Formats a record as one line of EDN, as Jepsen does, without a line feed. If the record has a
  /// key, `:value` has the form `[key value]`.
  public static func edn(_ record: OperationRecord) -> String {
    var line = "{:process \(record.process), :type :\(record.kind.rawValue)"
    line += ", :f :\(record.function.rawValue), :value "
    if !record.key.isEmpty {
      line += "["
      line.appendQuoted(record.key)
      line += " "
    }
    if record.function == .cas, record.hasValue {
      line += "["
      edn(record.from, to: &line)
      line += " "
      edn(record.value, to: &line)
      line += "]"
    } else {
      edn(record.value, to: &line)
    }
    if !record.key.isEmpty { line += "]" }
    if let time = record.time { line += ", :time \(time)" }
    if let version = record.version { line += ", :version \(version)" }
    if record.hasSiblings { line += ", :siblings true" }
    if record.isUnordered { line += ", :unordered true" }
    if let clock = record.clock {
      line += ", :clock "
      line.appendQuoted(clock.text)
    }
    if record.attempts > 1 { line += ", :attempts \(record.attempts)" }
    if !record.steps.isEmpty {
      steps(record.steps, [":time ", ", :by ", ", :to ", ", :what "], ", :steps [", " ", &line)
    }
    if let told = record.path { path(told, asEDN: true, to: &line) }
    return line + "}"
  }

  static func json(_ value: HistoryValue?, to line: inout String) {
    write(value, none: "null", to: &line)
  }

  private static func edn(_ value: HistoryValue?, to line: inout String) {
    // EDN keywords are stored as strings that begin with a colon, so write such strings without
    // quotes.
    if case .text(let text) = value, isKeyword(text) {
      line += text
    } else {
      write(value, none: "nil", to: &line)
    }
  }

  private static func isKeyword(_ text: String) -> Bool {
    text.utf8.count > 1 && text.utf8.first == UInt8(ascii: ":")
      && text.utf8.dropFirst().allSatisfy {
        ($0 | 0x20 >= 0x61 && $0 | 0x20 <= 0x7a) || ($0 >= 0x30 && $0 <= 0x39)
          || $0 == UInt8(ascii: "-")
      }
  }

  private static func write(
    _ value: HistoryValue?, none: StaticString, to line: inout String
  ) {
    switch value {
    case nil: line += "\(none)"
    case .integer(let number): line += "\(number)"
    case .text(let text): line.appendQuoted(text)
    }
  }
}

// Writes the details of how the database handled an operation, such as which replicas responded.
// The details go on the operation's completion line, with the same keys in JSON and EDN.
extension HistoryWriter {
  /// Appends the fields of `path`, such as the coordinator, to the line. Fields without a value are
  /// left out.
  static func path(_ path: OperationPath, asEDN isEDN: Bool, to line: inout String) {
    var fields = Fields(isEDN: isEDN)
    fields.text("cache", path.cache, &line)
    if let hit = path.cacheHadIt { fields.flag("hit", hit, &line) }
    fields.text("coordinator", path.coordinator, &line)
    if path.needed > 0 { fields.number("needed", Int64(path.needed), &line) }
    fields.list("asked", path.asked, &line) { asked, fields, line in
      fields.text("node", asked.node, &line)
      fields.text("for", asked.fallbackFor, &line)
      if !asked.counts { fields.flag("counts", false, &line) }
      fields.text("answer", asked.answer?.rawValue, &line)
      fields.number("time", asked.answeredAt, &line)
      fields.number("stamp", asked.stamp, &line)
      if asked.isRepaired { fields.flag("repaired", true, &line) }
    }
    if path.unlisted > 0 { fields.number("unlisted", Int64(path.unlisted), &line) }
    fields.number("replied", path.repliedAt, &line)
    fields.list("copies", path.replicas, &line) { copy, fields, line in
      fields.text("node", copy.node, &line)
      fields.number("time", copy.time, &line)
    }
    if path.hints > 0 { fields.number("hints", Int64(path.hints), &line) }
    if path.repairs > 0 { fields.number("repairs", Int64(path.repairs), &line) }
    fields.text("reason", path.reason, &line)
  }

  /// Writes the fields of a JSON object or an EDN map.
  private struct Fields {
    let isEDN: Bool
    /// Whether no field has been written yet. The first field needs no comma before it.
    var isFirst = false

    private mutating func key(_ name: String, _ line: inout String) {
      if !isFirst { line += ", " }
      isFirst = false
      line += isEDN ? ":\(name) " : "\"\(name)\": "
    }

    mutating func text(_ name: String, _ text: String?, _ line: inout String) {
      guard let text else { return }
      key(name, &line)
      line.appendQuoted(text)
    }

    mutating func number(_ name: String, _ number: Int64?, _ line: inout String) {
      guard let number else { return }
      key(name, &line)
      line += "\(number)"
    }

    mutating func flag(_ name: String, _ flag: Bool, _ line: inout String) {
      key(name, &line)
      line += flag ? "true" : "false"
    }

    mutating func list<Item>(
      _ name: String, _ items: [Item], _ line: inout String,
      _ write: (Item, inout Fields, inout String) -> Void
    ) {
      if items.isEmpty { return }
      key(name, &line)
      line += "["
      for (index, item) in items.enumerated() {
        if index > 0 { line += isEDN ? " " : ", " }
        line += "{"
        var fields = Fields(isEDN: isEDN, isFirst: true)
        write(item, &fields, &line)
        line += "}"
      }
      line += "]"
    }
  }
}

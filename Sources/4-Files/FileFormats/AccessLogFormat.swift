import Formatting

/// Which fields of an access log hold the host and the status, as learned from its first lines.
struct AccessLogFormat: Equatable, Sendable {
  /// The indices of the two fields, and of the other fields that could be meant.
  private struct Reading: Equatable, Sendable {
    var host: Int?
    var status: Int?
    var otherHosts: [Int] = []
    var otherStatuses: [Int] = []
  }

  private let choices: FieldChoices
  /// One file can mix formats, so there is a reading for each place that the request has in a line.
  private let readings: [Int: Reading]
  private(set) var description = ""
  /// Says where the log could be read in another way, and which option decides that.
  private(set) var doubts: [String] = []

  /// Throws if `choices` names a field that the lines don't have.
  init(_ lines: [AccessLogLine], _ choices: FieldChoices) throws(KeyLayout.ColumnError) {
    let groups = Dictionary(grouping: lines, by: \.request)
    self.choices = choices
    readings = groups.mapValues { Self.reading(of: $0, choices) }
    let usual = groups.max { ($0.value.count, $1.key) < ($1.value.count, $0.key) }!.value
    let reading = readings[usual[0].request]!
    for (choice, index, option) in [
      (choices.host, reading.host, FieldChoices.hostOption),
      (choices.status, reading.status, FieldChoices.statusOption),
    ] {
      guard case .field(let name) = choice, index == nil else { continue }
      throw KeyLayout.ColumnError(
        message: "has no field `\(Sanitized.line(name))`; expected `none`, or one of "
          + Self.list(usual[0].indices.prefix(40), in: usual), option: option)
    }
    let statuses = usual.compactMap { $0[reading.status] }
    if case .field = choices.status, !statuses.contains(where: \.isStatus) {
      throw KeyLayout.ColumnError(
        message: "has no HTTP status in field \(Self.list([reading.status!], in: usual)); expected "
          + "`none`, or one of \(Self.list(usual[0].indices.prefix(40), in: usual))",
        option: FieldChoices.statusOption)
    }
    describe(reading, of: usual, among: lines)
  }

  func entry(_ line: AccessLogLine) -> TraceEntry {
    let reading = readings[line.request] ?? Self.reading(of: [line], choices)
    return .request(
      TraceOperation(method: line.method, status: line[reading.status]),
      key: Array(host(of: line, reading) ?? []) + line.path)
  }

  private func host(of line: AccessLogLine, _ reading: Reading) -> ArraySlice<UInt8>? {
    guard choices.host != .absent else { return nil }
    let isInURL = !line.authority.isEmpty && choices.host == .detected
    return isInURL ? line.authority : line.host(in: reading.host)
  }

  // MARK: Finding the fields

  private static func reading(of lines: [AccessLogLine], _ choices: FieldChoices) -> Reading {
    func index(_ choice: FieldChoices.Choice) -> Int? {
      guard case .field(let name) = choice else { return nil }
      return lines.lazy.compactMap { line in
        line.indices.first { line.number(of: $0) == Int(name) }
          ?? line.fields.firstIndex { !name.isEmpty && $0.label.elementsEqual(name.utf8) }
      }.first
    }
    var reading = Reading(host: index(choices.host), status: index(choices.status))
    if choices.host == .detected { (reading.host, reading.otherHosts) = hostFields(lines) }
    if choices.status == .detected { (reading.status, reading.otherStatuses) = statusFields(lines) }
    return reading
  }

  /// The indices that occur at least `count` times, the most frequent first.
  private static func frequent(_ indices: [Int], atLeast count: Int) -> [Int] {
    let counts = indices.reduce(into: [:]) { $0[$1, default: 0] += 1 }
    return counts.keys.filter { counts[$0]! >= count }.sorted {
      (counts[$1]!, $0) < (counts[$0]!, $1)
    }
  }

  /// Some lines show which field has the host. It has that of the others too, even if it is an address.
  private static func hostFields(_ lines: [AccessLogLine]) -> (Int?, others: [Int]) {
    let found = lines.map(\.hostFields)
    let likely = frequent(found.compactMap(\.likely), atLeast: 1 + lines.count / 10).first
    let possible = frequent(found.flatMap(\.possible), atLeast: 1 + lines.count / 20)
    let others = possible.filter { other in
      lines.contains { line in
        guard line.authority.isEmpty, let text = line.host(in: other) else { return false }
        return line.host(in: likely).map { !text.starts(with: $0) && !$0.starts(with: text) }
          ?? true
      }
    }
    return (likely, others)
  }

  private static func statusFields(_ lines: [AccessLogLine]) -> (Int?, others: [Int]) {
    let usual = frequent(lines.compactMap(\.usualStatusField), atLeast: 1).first
    let candidates = (0..<lines.map(\.fields.count).max()!).filter { index in
      let values = lines.compactMap { $0[index] }
      let (statuses, missing) = (
        values.count(where: \.isStatus), values.count { TraceOperation.isNoResponse($0) }
      )
      return index == usual
        ? statuses + missing > 0 && 5 * (statuses + missing) >= 4 * values.count
          && (statuses > 0
            || !lines[0].fields.dropFirst(index + 1).contains(where: \.text.isStatus))
        : 2 * statuses > lines.count && statuses + missing == values.count
    }
    // Nearly every log has a 200, whereas a size or a duration looks like a status only by chance.
    func hasOK(_ index: Int?) -> Bool {
      lines.contains { $0[index]?.elementsEqual("200".utf8) == true }
    }
    var status = candidates.first { $0 == usual } ?? candidates.first
    // A lone number after the request is often the size.
    if status == lines[0].request + 1, lines.allSatisfy({ $0.fields.count == $0.request + 2 }),
      !hasOK(status)
    {
      status = nil
    }
    let others = candidates.filter { other in
      (hasOK(other) || !hasOK(status))
        && lines.contains { $0[other]?.isStatus == true && $0[other] != $0[status] }
    }
    return (status, others)
  }

  // MARK: Telling the user

  private mutating func describe(
    _ reading: Reading, of usual: [AccessLogLine], among lines: [AccessLogLine]
  ) {
    let hosts = lines.map { host(of: $0, readings[$0.request]!) }
    let example = usual.first { host(of: $0, reading) != nil } ?? usual[0]
    let hasURLs = choices.host == .detected && !example.authority.isEmpty
    func place(_ index: Int) -> String { "field \(example.number(of: index))" }
    let hostPlace = reading.host.map(place) ?? (hasURLs ? "the request" : nil)
    description =
      "an access log with \(hostPlace.map { "the host in \($0)" } ?? "no host") and "
      + (reading.status.map { "the status in \(place($0))" } ?? "no status")
      + ": keys such as \(Self.shown(entry(example).keys[0][...], limit: 60))"
    if !example.prefix.isEmpty {
      let prefix = Array(example.prefix.joined(separator: [0x20]))
      description += ", after a prefix such as `\(Self.shown(prefix[...], limit: 60))`"
    }
    for (noun, taken, others, option) in [
      ("host", reading.host, reading.otherHosts, FieldChoices.hostOption),
      ("status", reading.status, reading.otherStatuses, FieldChoices.statusOption),
    ] where !others.isEmpty {
      doubts.append(
        FieldChoices.doubt(
          noun, option, taken: taken.map { "field \(Self.list([$0], in: usual))" },
          others: "\(plural(others.count, "field")) \(Self.list(others.prefix(6), in: usual))",
          choice: "NUMBER"))
    }
    let (bare, named) = (hosts.count { $0 == nil }, hosts.count { $0 != nil })
    if choices.host == .detected, 20 * min(bare, named) > lines.count {
      doubts.append(
        "has a host in only \(NumberFormat.count(named)) of its first "
          + "\(counted(lines.count, "request")), so one URL can be two keys; "
          + "choose with \(FieldChoices.hostOption) NUMBER or none")
    }
  }

  /// Lists fields with their numbers and a value of each, such as `1 (a.example), 7 (200)`.
  private static func list(_ indices: some Sequence<Int>, in lines: [AccessLogLine]) -> String {
    indices.map { index in
      let value = lines.lazy.compactMap { $0[index] }.first
      return "\(lines[0].number(of: index)) (\(value.map { shown($0, limit: 30) } ?? "-"))"
    }.joined(separator: ", ")
  }

  private static func shown(_ text: ArraySlice<UInt8>, limit: Int) -> String {
    Sanitized.line(String(decoding: text.prefix(limit), as: UTF8.self))
  }
}

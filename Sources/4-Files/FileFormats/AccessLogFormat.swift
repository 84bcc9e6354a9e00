import Formatting

/// Which fields of an access log hold the host and the status, as learned from its first lines.
struct AccessLogFormat: Equatable, Sendable {
  /// The indices of the two fields.
  private struct Reading: Equatable, Sendable {
    var host: Int?
    var status: Int?
  }

  private let choices: FieldChoices
  /// One file can mix formats, so there is a reading for each place that the request has in a line.
  private let readings: [Int: Reading]
  private(set) var description = ""
  private(set) var unused = UnusedFields()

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
          + list(usual[0].indices.prefix(40), in: usual), option: option)
    }
    let statuses = usual.compactMap { $0[reading.status] }
    if case .field = choices.status, !statuses.contains(where: \.isStatus) {
      throw KeyLayout.ColumnError(
        message: "has no HTTP status in field \(list([reading.status!], in: usual)); expected "
          + "`none`, or one of \(list(usual[0].indices.prefix(40), in: usual))",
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

  /// The fields of a line that `entry` uses, such as `a.example "GET /a" 200`.
  func usedFields(of line: AccessLogLine) -> [String] {
    let reading = readings[line.request] ?? Self.reading(of: [line], choices)
    let request = "\"\(line.method.shown(limit: 32)) \(line.path.shownAsKey)\""
    return [host(of: line, reading)?.shownAsKey, request, line[reading.status]?.shown(limit: 3)]
      .compactMap { $0 }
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
    if choices.host == .detected { reading.host = hostField(lines) }
    if choices.status == .detected { reading.status = statusField(lines) }
    return reading
  }

  /// The most frequent index, if it occurs at least `count` times.
  private static func usual(_ indices: [Int], atLeast count: Int) -> Int? {
    let counts = indices.reduce(into: [:]) { $0[$1, default: 0] += 1 }
    return counts.keys.filter { counts[$0]! >= count }.min { (counts[$1]!, $0) < (counts[$0]!, $1) }
  }

  /// Some lines show which field has the host. It has that of the others too, even if it is an address.
  private static func hostField(_ lines: [AccessLogLine]) -> Int? {
    usual(lines.compactMap(\.usualHostField), atLeast: 1 + lines.count / 10)
  }

  private static func statusField(_ lines: [AccessLogLine]) -> Int? {
    let usual = usual(lines.compactMap(\.usualStatusField), atLeast: 1)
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
    let status = candidates.first { $0 == usual } ?? candidates.first
    // A lone number after the request is often the size, whereas nearly every log has a 200.
    let isSize =
      status == lines[0].request + 1
      && lines.allSatisfy {
        $0.fields.count == $0.request + 2 && $0[status]?.isOne(of: "200") != true
      }
    return isSize ? nil : status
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
    let groups = Dictionary(grouping: lines, by: \.request).sorted { $0.key < $1.key }
    let fields = groups.flatMap { request, lines in
      let used = [
        request, lines[0].methodField, readings[request]!.host, readings[request]!.status,
      ]
      return lines.max { $0.fields.count < $1.fields.count }!.indices
        .filter { index in !used.contains(index) && lines.contains { $0[index] != nil } }
        .map { index in (list([index], in: lines), lines.compactMap { $0.host(in: index) }) }
    }
    // S3's bucket is always in one place, and its objects' names can look like domains.
    let isOpen = choices.host == .detected && !example.fields.contains(where: \.text.isS3Operation)
    unused = UnusedFields(
      fields, hosts: isOpen ? hosts.compactMap { $0 } : nil,
      statuses: choices.status == .detected ? usual.compactMap { $0[reading.status] } : nil)
    let (bare, named) = (hosts.count { $0 == nil }, hosts.count { $0 != nil })
    if choices.host == .detected, 20 * min(bare, named) > lines.count {
      unused.doubts.append(
        "has a host in only \(NumberFormat.count(named)) of its first "
          + "\(counted(lines.count, "request")), so one URL can be two keys; "
          + "choose with \(FieldChoices.hostOption) NUMBER or none")
    }
  }

  /// Lists fields by their numbers, and if allowed with a value of each: `1 (a.example), 7 (200)`.
  private func list(_ indices: some Sequence<Int>, in lines: [AccessLogLine]) -> String {
    indices.map { index in
      let number = "\(lines[0].number(of: index))"
      guard choices.showsValues else { return number }
      return "\(number) (\(lines.lazy.compactMap { $0[index] }.first?.shown(limit: 30) ?? "-"))"
    }.joined(separator: ", ")
  }
}

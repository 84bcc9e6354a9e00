/// A request in the access log of a web server or a load balancer, such as
/// `… "GET /index.html HTTP/1.1" 200 512`.
struct AccessLogLine {
  /// The text between two spaces, or between two quotes.
  private typealias Field = (text: ArraySlice<UInt8>, isQuoted: Bool)

  let operation: TraceOperation
  /// The requested path. It begins with the virtual host, if the line names one.
  let url: [UInt8]
  let hasStatus: Bool

  var hasHost: Bool { url.first != UInt8(ascii: "/") && url.contains(UInt8(ascii: "/")) }

  /// Returns nil for any other line.
  init?(_ line: ArraySlice<UInt8>) {
    let fields = Self.fields(line)
    for index in fields.indices where fields[index].isQuoted {
      let words = fields[index].text.split(separator: 0x20)
      guard words.count == 3, words[2].starts(with: "HTTP/".utf8) else { continue }
      let (before, after) = (fields[..<index].map(\.text), fields[(index + 1)...])
      let status = Self.status(before: before, after: after)
      let host = words[1].first == UInt8(ascii: "/") ? Self.host(before: before, after: after) : nil
      operation = TraceOperation(method: words[0], status: status)
      url = Array(host ?? []) + words[1]
      hasStatus = status != nil
      return
    }
    return nil
  }

  private static func fields(_ line: ArraySlice<UInt8>) -> [Field] {
    var fields: [Field] = []
    fields.reserveCapacity(24)
    var (start, isQuoted) = (line.startIndex, false)
    for index in line.indices {
      let isQuote =
        line[index] == UInt8(ascii: "\"")
        && (index == start || line[index - 1] != UInt8(ascii: "\\"))
      guard isQuote || !isQuoted && KeyLayout.isBlank(line[index]) else { continue }
      if isQuoted || start < index { fields.append((line[start..<index], isQuoted)) }
      start = index + 1
      if isQuote { isQuoted.toggle() }
    }
    if start < line.endIndex { fields.append((line[start...], false)) }
    return fields
  }

  // MARK: The status

  private static func status(before: [ArraySlice<UInt8>], after: ArraySlice<Field>)
    -> ArraySlice<UInt8>?
  {
    if let timers = endOfTimers(before) { return before.dropFirst(timers + 1).first?.asStatus }
    // Some formats put it between the time and the request, and the size after the request.
    if before.dropLast().last?.last == UInt8(ascii: "]"), let status = before.last?.asStatus {
      return status
    }
    return value(of: ["status="], in: after)?.asStatus
      ?? after.first { !$0.text.isDomain }?.text.asStatus
  }

  /// Load balancers log their timers and then the status, all before the request. HAProxy's timers are
  /// `1/0/0/3/4`, and those of AWS are `0.000 0.001 0.000`, in which -1 stands for a failure.
  private static func endOfTimers(_ words: [ArraySlice<UInt8>]) -> Int? {
    func has(_ count: Int, _ separator: Unicode.Scalar, _ word: ArraySlice<UInt8>) -> Bool {
      word.allSatisfy { $0.isDigit || "+-".utf8.contains($0) || $0 == UInt8(ascii: separator) }
        && word.count { $0 == UInt8(ascii: separator) } == count
    }
    return words.indices.first { index in
      has(4, "/", words[index])
        || index >= 2
          && words[(index - 2)...index].allSatisfy {
            has(1, ".", $0) || $0.elementsEqual("-1".utf8)
          }
    }
  }

  // MARK: The host

  private static func host(before: [ArraySlice<UInt8>], after: ArraySlice<Field>)
    -> ArraySlice<UInt8>?
  {
    if let timers = endOfTimers(before) {
      // HAProxy logs the headers that it captures as `{HOST|AGENT}`.
      let captured = before[timers...].drop { $0.first != UInt8(ascii: "{") }
      return captured.flatMap { $0.split { "{|}".utf8.contains($0) } }.first(where: \.isDomain)
    }
    // Envoy begins with `[TIME] "REQUEST"`, and its last quoted fields are `"AUTHORITY" "UPSTREAM"`.
    if before.count == 1, before[0].first == UInt8(ascii: "["), after.count(where: \.isQuoted) >= 5
    {
      return after.filter(\.isQuoted).dropLast().last?.text
    }
    let time = before.lastIndex { $0.first == UInt8(ascii: "[") }
    return time.flatMap { host(beforeTime: before[..<$0]) }
      ?? time.flatMap { before[$0...].first(where: \.isDomain) }
      ?? value(of: ["host=", "vhost=", "http_host="], in: after) ?? host(after: after)
  }

  /// Finds the host among the words of `CLIENT IDENTITY USER`, as in `HOST CLIENT, PROXY - -` or
  /// `CLIENT HOST -`. A client without an address and a user can have a name with dots too.
  private static func host(beforeTime all: ArraySlice<ArraySlice<UInt8>>) -> ArraySlice<UInt8>? {
    // Syslog and Compose begin each line with its source, which ends in `:` or `|`.
    let source = all.lastIndex { ":|".utf8.contains($0.last ?? 0) }
    var words = Array(source.map { all[($0 + 1)...] } ?? all)
    guard words.count >= 3 else { return nil }
    let (client, isLong) = (words.count - 3, words.count > 3)
    let hasAddress = words.contains(where: \.isAddress)
    if words[client].count > 1 { words.removeLast() }
    if !hasAddress { words.remove(at: client) }
    return words.first(where: \.isDomain) ?? (isLong && words[0].isName ? words[0] : nil)
  }

  /// Finds a host after the request, but not in the referrer and the user agent of the combined format.
  private static func host(after fields: ArraySlice<Field>) -> ArraySlice<UInt8>? {
    let status = fields.firstIndex { $0.text.asStatus != nil } ?? fields.startIndex
    let quoted = fields[status...].indices.filter { $0 > status && fields[$0].isQuoted }
    let headers = quoted.count >= 2 ? quoted.prefix(2) : []
    return fields.indices.first { !headers.contains($0) && fields[$0].text.isDomain }
      .map { fields[$0].text }
  }

  /// The value in a field such as `host=a.example` or `host="a.example"`.
  private static func value(of labels: [String], in fields: ArraySlice<Field>) -> ArraySlice<UInt8>?
  {
    for index in fields.indices where !fields[index].isQuoted {
      let text = fields[index].text
      guard text.contains(UInt8(ascii: "=")),
        let label = labels.first(where: { text.starts(with: $0.utf8) })
      else { continue }
      let rest = text.dropFirst(label.utf8.count)
      return rest.isEmpty ? fields[(index + 1)...].first?.text : rest
    }
    return nil
  }
}

/// What the first lines of an access log were found to have.
struct AccessLogSample: Equatable, Sendable {
  private let hasHost: Bool
  private let hasStatus: Bool
  private let key: String

  init(_ lines: [AccessLogLine]) {
    let named = lines.first(where: \.hasHost)
    hasHost = named != nil
    hasStatus = lines.contains(where: \.hasStatus)
    key = Sanitized.line(String(decoding: (named ?? lines[0]).url.prefix(60), as: UTF8.self))
  }

  var description: String {
    "an access log with \(hasHost ? "a" : "no") host and \(hasStatus ? "a" : "no") status: "
      + "keys such as \(key)"
  }
}

extension UInt8 {
  fileprivate var isDigit: Bool { (0x30...0x39).contains(self) }
  fileprivate var isLetter: Bool { (0x61...0x7a).contains(self | 0x20) }
}

extension ArraySlice<UInt8> {
  fileprivate var asStatus: Self? {
    count == 3 && allSatisfy(\.isDigit) && (0x31...0x35).contains(first!) ? self : nil
  }

  private var withoutPort: Self {
    guard let colon = firstIndex(of: UInt8(ascii: ":")) else { return self }
    return self[(colon + 1)...].allSatisfy(\.isDigit) ? self[..<colon] : self
  }

  /// Whether this is a host's name, perhaps with a port, such as `localhost:80`.
  fileprivate var isName: Bool {
    first?.isLetter == true
      && withoutPort.allSatisfy { $0.isLetter || $0.isDigit || "-_".utf8.contains($0) }
  }

  /// Whether this is a name with dots, perhaps with a port, such as `a.example:80`.
  fileprivate var isDomain: Bool {
    let name = withoutPort
    guard let dot = name.lastIndex(of: UInt8(ascii: ".")), name.endIndex - dot > 2 else {
      return false
    }
    return name[(dot + 1)...].allSatisfy(\.isLetter)
      && name.allSatisfy { $0.isLetter || $0.isDigit || "-_.".utf8.contains($0) }
  }

  /// Whether this is an IP address, or one in a list of proxies.
  fileprivate var isAddress: Bool {
    count { $0 == UInt8(ascii: ":") } > 1 && !contains(UInt8(ascii: "-"))
      || count > 6 && allSatisfy { $0.isDigit || ".,: ".utf8.contains($0) }
  }
}

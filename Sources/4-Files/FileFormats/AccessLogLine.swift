/// A request in the access log of a web server or a load balancer, split into fields. The line
/// `192.0.2.7 - - [06/Feb/2026:10:00:00 +0000] "GET /a HTTP/1.1" 200 512` has seven.
struct AccessLogLine {
  /// A word, or a text in quotes, brackets or braces. A list such as `10.0.0.1, 10.0.0.2` is one too.
  struct Field {
    /// The name in `host=a.example` or `host="a.example"`, which is not part of `text`.
    var label: ArraySlice<UInt8> = []
    let text: ArraySlice<UInt8>
    var isQuoted = false
  }

  /// The words of a prefix that the server didn't write. They have the indices below 0.
  let prefix: [ArraySlice<UInt8>]
  let fields: [Field]
  /// The index of the field that holds the request.
  let request: Int
  let method: ArraySlice<UInt8>
  /// The index of the method's own field, in a line such as `method=GET path="/a" status=200`.
  let methodField: Int?
  /// The host of a request for a whole URL, as proxies log it. Empty for any other request.
  let authority: ArraySlice<UInt8>
  let path: ArraySlice<UInt8>

  /// Returns nil for any other line.
  init?(_ line: ArraySlice<UInt8>) {
    let line = LogLine(line)
    let fields = Self.fields(Self.withBlanks(line.message))
    for index in fields.indices where fields[index].isQuoted {
      guard let parts = fields[index].text.request else { continue }
      (prefix, self.fields, request) = (line.prefix, fields, index)
      ((method, authority, path), methodField) = (parts, nil)
      return
    }
    guard let verb = fields.firstIndex(where: { $0.label.isOne(of: "method") }),
      let target = fields.firstIndex(where: { $0.label.isOne(of: "path", "uri", "url") }),
      let parts = (fields[verb].text + [0x20] + fields[target].text + " HTTP/".utf8).request
    else { return nil }
    (prefix, self.fields, request) = (line.prefix, fields, target)
    ((method, authority, path), methodField) = (parts, verb)
  }

  var indices: Range<Int> { -prefix.count..<fields.count }

  /// The number by which the user knows a field. It counts from the start of the whole line.
  func number(of index: Int) -> Int { prefix.count + index + 1 }

  /// The text of a field, or nil if the line has none there.
  subscript(index: Int?) -> ArraySlice<UInt8>? {
    guard let index, indices.contains(index) else { return nil }
    let text = index < 0 ? prefix[prefix.count + index] : fields[index].text
    return text.isEmpty || text.elementsEqual("-".utf8) ? nil : text
  }

  /// The host in a field. HAProxy logs the headers that it captures as `{HOST|AGENT}`.
  func host(in index: Int?) -> ArraySlice<UInt8>? {
    guard let text = self[index], text.first == UInt8(ascii: "{") else { return self[index] }
    let headers = text.split { "{|}".utf8.contains($0) }
    return headers.first(where: \.isDomain) ?? headers.first
  }

  /// A line such as `a.example|"GET / HTTP/1.1"|200` gets spaces for its separators outside quotes.
  private static func withBlanks(_ line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    let quote = UInt8(ascii: "\"")
    guard
      let separator = line.drop(while: { $0 != quote }).dropFirst().drop(while: { $0 != quote })
        .dropFirst().first, ",;|".utf8.contains(separator)
    else { return line }
    var isQuoted = false
    return line.map { byte in
      if byte == quote { isQuoted.toggle() }
      return byte == separator && !isQuoted ? 0x20 : byte
    }[...]
  }

  private static func fields(_ line: ArraySlice<UInt8>) -> [Field] {
    let quote = UInt8(ascii: "\"")
    var fields: [Field] = []
    fields.reserveCapacity(24)
    var rest = line.drop(while: KeyLayout.isBlank)
    while !rest.isEmpty {
      var label = rest.prefix { $0.isLetter || $0 == UInt8(ascii: "_") }
      if rest.dropFirst(label.count).first == UInt8(ascii: "=") {
        rest.removeFirst(label.count + 1)
      } else {
        label = []
      }
      let isQuoted = rest.first == quote
      if isQuoted { rest.removeFirst() }
      let end =
        isQuoted
        ? rest.indices.first { line[$0] == quote && line[$0 - 1] != UInt8(ascii: "\\") }
          ?? rest.endIndex
        : endOfWord(rest)
      var text = rest[..<end]
      if text.first == UInt8(ascii: "("), text.last == UInt8(ascii: ")") {
        text = text.dropFirst().dropLast()
      }
      fields.append(Field(label: label, text: text, isQuoted: isQuoted))
      rest = rest[end...].dropFirst(isQuoted ? 1 : 0).drop(while: KeyLayout.isBlank)
    }
    return fields
  }

  private static func endOfWord(_ text: ArraySlice<UInt8>) -> Int {
    let unquoted = text.prefix { $0 != UInt8(ascii: "\"") }
    var start = text.startIndex
    // In ASCII, each of the two closing brackets is two places after the opening one.
    if let opening = text.first, "[{".utf8.contains(opening) {
      start = unquoted.firstIndex(of: opening + 2) ?? start
    }
    while let end = unquoted[start...].firstIndex(where: KeyLayout.isBlank) {
      guard text[..<end].last == UInt8(ascii: ","), text[..<end].isAddress else { return end }
      start = end + 1
    }
    return unquoted.endIndex
  }
}

// Says which fields may hold the status and the host, by their places in well-known formats.
extension AccessLogLine {
  private var after: Range<Int> { request + 1..<fields.count }
  private var time: Int? { fields[..<request].lastIndex { $0.text.first == UInt8(ascii: "[") } }

  private func field(labeled labels: String...) -> Int? {
    fields.firstIndex { field in labels.contains { field.label.elementsEqual($0.utf8) } }
  }

  var usualStatusField: Int? {
    if let timers = endOfTimers { return timers + 1 }
    // Some formats put it between the time and the request, and the size after the request.
    if time == request - 2, fields[request - 1].text.isStatus { return request - 1 }
    return field(labeled: "status") ?? after.first { !fields[$0].text.isDomain }
  }

  /// Load balancers log their timers and then the status, all before the request. HAProxy's timers are
  /// `1/0/0/3/4`, and those of AWS are `0.000 0.001 0.000`, in which -1 stands for a failure.
  private var endOfTimers: Int? {
    func has(_ count: Int, _ separator: Unicode.Scalar, _ word: ArraySlice<UInt8>) -> Bool {
      word.allSatisfy { $0.isDigit || "+-".utf8.contains($0) || $0 == UInt8(ascii: separator) }
        && word.count { $0 == UInt8(ascii: separator) } == count
    }
    return (0..<request).first { index in
      has(4, "/", fields[index].text)
        || index >= 2
          && fields[(index - 2)...index].allSatisfy {
            has(1, ".", $0.text) || $0.text.elementsEqual("-1".utf8)
          }
    }
  }

  var usualHostField: Int? {
    func domains(in indices: Range<Int>) -> [Int] {
      indices.filter { host(in: $0)?.isDomain == true }
    }
    if let timers = endOfTimers { return domains(in: timers..<request).first }
    // Envoy begins with `[TIME] "REQUEST"`, and its last quoted fields are `"AUTHORITY" "UPSTREAM"`.
    let quoted = after.filter { fields[$0].isQuoted }
    if request == 1, time == 0, quoted.count >= 5 { return quoted[quoted.count - 2] }
    // S3 has `BUCKET [TIME] CLIENT REQUESTER ID OPERATION KEY "REQUEST"`.
    if let time, time > 0, request == time + 6, fields[time + 4].text.isS3Operation {
      return time - 1
    }
    let middle = domains(in: (time ?? request)..<request)
    let vague = field(labeled: "host")
    let named = field(labeled: "vhost", "http_host", "authority", "server_name")
    let labeled = self[vague]?.isClientOrPod == false ? vague : named
    // The combined format has the referrer and the user agent in quotes after the status.
    let status = after.first { fields[$0].text.isStatus } ?? request
    let headers = quoted.filter { $0 > status }
    let likely =
      time.flatMap(hostField(beforeTime:)) ?? middle.first ?? labeled
      ?? domains(in: after).first { headers.count < 2 || !headers.prefix(2).contains($0) }
    // An address before the client's may be a proxy's, unless it has the port of a server.
    let isClient = likely != named && self[likely]?.isClientOrPod == true
    return isClient ? nil : likely
  }

  /// Finds the host among the words of `CLIENT IDENTITY USER`, as in `HOST CLIENT - -` or `CLIENT HOST
  /// -`. A client without an address and a user can have a name with dots too.
  private func hostField(beforeTime time: Int) -> Int? {
    var words = Array(0..<time)
    guard words.count >= 3 else { return nil }
    let (client, isLong) = (words.count - 3, words.count > 3)
    let hasAddress = words.contains { fields[$0].text.isAddress }
    if fields[words[client]].text.count > 1 { words.removeLast() }
    if !hasAddress { words.remove(at: client) }
    let first = fields[words[0]].text
    return words.first { fields[$0].text.isDomain }
      ?? (isLong && (first.isName || first.isAddress) ? words[0] : nil)
  }
}

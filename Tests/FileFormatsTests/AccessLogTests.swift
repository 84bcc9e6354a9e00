import Testing

@testable import FileFormats

/// Writes the same requests in several formats, and reads them back.
@Suite struct AccessLogTests {
  private static let requests = [
    ("GET", "a", "/x", "200"), ("GET", "b", "/x", "200"), ("PUT", "a", "/x", "200"),
    ("GET", "a", "/err", "503"),
  ]

  /// In a format, `%h` is the host's first letter, `%n` its number, `%r` the request and `%s` the status.
  private static func lines(_ format: String) -> [[UInt8]] {
    requests.map { method, host, path, status in
      let line = format.replacing("%r", with: "%m %p HTTP/1.1").replacing("%m", with: method)
        .replacing("%p", with: path).replacing("%h", with: host).replacing("%s", with: status)
        .replacing("%n", with: host == "a" ? "1" : "2")
        .replacing("%t", with: "[06/Feb/2026:10:00:00 +0000]")
      return Array(line.utf8)
    }
  }

  /// Numbers the keys, and marks a removal with `-` and a response that no cache stores with `!`.
  private static func summary(_ lines: [[UInt8]], _ choices: FieldChoices = .init()) throws
    -> String
  {
    let layout = try KeyLayout(lines, choices: choices)
    var keys: [[UInt8]] = []
    return zip(1..., lines).map { number, line in
      guard case .request(let operation, let key)? = layout.entry(in: line[...], number: number)
      else {
        return "?"
      }
      if !keys.contains(key) { keys.append(key) }
      let mark = [.delete: "-", .uncacheable: "!", .read: ""][operation.effect] ?? "?"
      return "\(mark)\(keys.firstIndex(of: key)! + 1)"
    }.joined(separator: " ")
  }

  @Test func semicolon_withinParentheses_separatesNothing() throws {
    let lines = Self.lines("7 %m http://%h.example%p Mozilla/4.0(compatible;MSIE)")
    let keys = try KeyLayout(lines, column: "3").entry(in: lines[1][...], number: 2)?.keys
    #expect(keys == [Array("http://b.example/x".utf8)])
  }

  private static let formats = [
    #"79a5 %h-bucket %t 192.0.2.3 - 3E57 REST.%m.OBJECT x.png "%r" %s - 512 512 7 6 "-" "curl""#,
    #"198.51.100.%n:80 203.0.113.1 - - %t "%r" %s 512"#,
    "%h.example 192.0.2.7 - - %t \"\u{1b}[1m\u{1b}[36m%r\u{1b}[0m\" %s -",
    #"192.0.2.7:80 %t web app/s1 0/0/0/8/8 %s 628 - - ---- 1/1/0/0/0 0/0 "%m https://%h.example%p HTTP/2.0""#,
    #"192.0.2.7 - - %t "%r" 512 %s host=%h"#, #"%h.example 192.0.2.7 - - %t "%r" %s"#,
    #"192.0.2.7|-|-|%t|"%r"|%s|404|%h.example"#,
    #"[2026-02-06T10:00:00.100Z] "%r" %s - 0 48 2 2 "-" "curl" "id" "%h:9080" "192.0.2.1:9080""#,
    #"heroku[router]: at=info method=%m path="%p" host=%h.example fwd="192.0.2.7" status=%s bytes=176"#,
    #"192.0.2.7 - (%h.example) - %t "%r" %s 512"#,
    #"{"host": "%h.example", "uri": "/rewritten", "request": "%r", "status": %s}"#,
    #"{"server_name": "%h.example", "status": %s, "request_method": "%m", "request_uri": "%p"}"#,
    #"{"host": "192.0.2.7", "vhost": "%h.example", "method": "%m", "uri": "%p", "status": "%s"}"#,
  ]

  private static let prefixes = [
    "2026-02-06T10:00:00.500000000Z stdout F ", "web-6d4b75cb6d-x#k2p nginx ", "shop web-# nginx ",
    "\u{1b}[32mweb-#\u{1b}[0m \u{1b}[36mnginx\u{1b}[0m 2026-02-06T10:00:00.5+01:00 ",
    "[pod/web-6d4b75cb6d-x#k2p/nginx] ", "web-#  | ", "Feb  6 10:00:00 lb nginx[#]: ",
    "Feb 06 10:00:00 lb 3f4e5d6c7b8a[#]: ", "<30>1 2026-02-06T10:00:00Z lb 3f4e5d6c7b8a # - - ",
    "<30>1 2026-02-06T10:00:00Z lb nginx # - [meta id=1 try=2] ",
  ]

  /// In a prefix, `#` is the line's number, so that each line comes from another pod.
  private static func prefixed(_ lines: [[UInt8]], with prefix: String) -> [[UInt8]] {
    lines.enumerated().map { prefix.replacing("#", with: "\($0)").utf8 + $1 }
  }

  @Test(arguments: formats, prefixes)
  func prefix_changesNoKey(_ format: String, _ prefix: String) throws {
    let lines = Self.prefixed(Self.lines(format), with: prefix)
    #expect(try Self.summary(lines) == "1 2 -1 !3")
    #expect(try KeyLayout(lines).unusedFields.doubts == [])
    let bare = Self.prefixed(Self.lines(#"192.0.2.7 - - %t "%r" %s 512"#), with: prefix)
    #expect(try Self.summary(bare) == "1 1 -1 !2")
  }

  @Test(arguments: ["#Fields: host method uri status", "host,method,uri,status"], prefixes)
  func prefixBeforeATable_changesNoKey(_ header: String, _ prefix: String) throws {
    let rows = Self.lines(header.first == "#" ? "%h.example %m %p %s" : "%h.example,%m,%p,%s")
    let lines = Self.prefixed([Array(header.utf8)] + rows, with: prefix)
    #expect(try Self.summary(lines) == "? 1 2 -1 !3")
  }

  @Test(
    arguments: formats,
    [#"{"log":"@\n","stream":"stdout"}"#, #"{"time":"1","stream":"stdout","log":"@\n"}"#])
  func dockersOwnFile_isUnwrapped(_ format: String, _ wrapper: String) throws {
    let lines = Self.lines(format).map { line in
      let text = String(decoding: line, as: UTF8.self).replacing("\"", with: "\\\"")
        .replacing("\u{1b}", with: "\\u001b")
      return Array(wrapper.replacing("@", with: text).utf8)
    }
    #expect(try Self.summary(lines) == "1 2 -1 !3")
  }

  @Test func fieldNumbers_countTheWordsOfAPrefix() throws {
    let lines = Self.lines(#"web-%n nginx 192.0.2.7 - - %t "%r" %s 512"#)
    #expect(try Self.summary(lines, FieldChoices(host: "1", status: "8")) == "1 2 -1 !3")
  }

  @Test(arguments: [
    (#"{"host": "192.0.2.%n", "method": "%m", "uri": "%p", "status": %s}"#, "host"),
    (#"{"host": "web-%n", "method": "%m", "uri": "%p", "status": %s}"#, "host"),
    (#"{"shop": "%h.example", "method": "%m", "uri": "%p", "status": %s}"#, "shop"),
    (#"web-%n 192.0.2.7 - - %t "%r" %s 512"#, "1"),
    (#"- - - %t "%r" %s 5 host=192.0.2.%n"#, "host"),
  ])
  func doubtfulHost_isNotUsed_butNamed(_ format: String, _ field: String) throws {
    let lines = Self.lines(format)
    #expect(try Self.summary(lines) == "1 1 -1 !2")
    let names = try KeyLayout(lines, choices: .init(showsValues: true)).unusedFields.names
    #expect(
      names.contains {
        $0 == "`\(field)`" || $0.hasSuffix("(web-1)") || $0.hasSuffix("(192.0.2.1)")
      })
    #expect(try Self.summary(lines, FieldChoices(host: field)) == "1 2 -1 !3")
  }

  @Test func statusUnderAnotherName_isNamed() throws {
    let lines = Self.lines(#"{"host": "%h", "method": "%m", "uri": "%p", "rc": %s}"#)
    #expect(
      try KeyLayout(lines).unusedFields.doubts.count { $0.contains("status in field `rc`") } == 1)
  }

  @Test(arguments: formats)
  func log_isReadWithoutADoubt(_ format: String) throws {
    #expect(try Self.summary(Self.lines(format)) == "1 2 -1 !3")
    #expect(try KeyLayout(Self.lines(format)).unusedFields.doubts == [])
  }

  @Test(arguments: ["0", "-1", "000"])
  func requestWithoutAResponse_isNotCached(_ status: String) throws {
    let lines = Self.lines(#"%h.example 192.0.2.7 - - %t "%r" %s 512"#).map {
      Array(String(decoding: $0, as: UTF8.self).replacing("503", with: status).utf8)
    }
    #expect(try Self.summary(lines) == "1 2 -1 !3")
  }

  @Test(arguments: ["512", "404"])
  func loneSize_isNoStatus(_ size: String) throws {
    let lines = Self.lines(#"%t 192.0.2.7 TLSv1.3 TLS_AES_256_GCM_SHA384 "%r" \#(size)"#)
    #expect(try KeyLayout(lines).description?.contains("no status") == true)
    #expect(try Self.summary(lines) == "1 1 -1 2")
  }

  @Test(arguments: [
    (
      #"lb.example 192.0.2.7 - - %t "%r" %s 5 "-" "curl" %h.example"#, FieldChoices(host: "11"),
      "field 11,"
    ),
    (#"%h.example 192.0.2.7 - - %t "%r" 200 5 origin=%s"#, .init(status: "origin"), "field 9,"),
    (#"192.0.2.7 - - %t "%r" %s 5 [shop-%h-80] []"#, .init(host: "8"), "field 8,"),
    (#"192.0.2.7 - - %t "%r" %s 5 "-" "-" 7 "%h@docker""#, .init(host: "11"), "field 11,"),
  ])
  func otherCandidate_isNamed_andCanBeChosen(
    _ format: String, _ choices: FieldChoices, _ words: String
  )
    throws
  {
    let lines = Self.lines(format)
    #expect(try KeyLayout(lines).unusedFields.doubts.count { $0.contains("in \(words)") } == 1)
    #expect(try KeyLayout(lines, choices: choices).unusedFields.doubts == [])
    #expect(try Self.summary(lines, choices) == "1 2 -1 !3")
  }

  @Test(arguments: [
    (
      #"192.0.2.7 - ann %t "%r" %s 512 "-" "curl""#, "/x", #""GET /x" 200"#,
      ["1 (192.0.2.7)", "3 (ann)", "4 ([06/Feb/2026:10:00:00 +0000])", "7 (512)", "9 (curl)"]
    ),
    (
      #"{"uri": "%p", "request": "%m %p?q=1 HTTP/2.0", "took": 0.5, "peer": {"ip": "::1"}}"#,
      "/x?…", "GET /x?…", ["`uri`", "`took`", "`peer.ip`"]
    ),
  ])
  func layout_showsALineWithItsKey_andEveryUnusedField(
    _ format: String, _ key: String, _ line: String, _ unused: [String]
  ) throws {
    let lines = Self.lines(format)
    let layout = try KeyLayout(lines, choices: .init(showsValues: true))
    #expect(layout.example?.key == key && layout.example?.line == line)
    #expect(layout.unusedFields.names == unused)
  }

  @Test(arguments: formats + ["host,method,uri,status\n", "#Fields: host method uri status\n"])
  func secret_isInNothingThatIsReported(_ format: String) {
    let row = format.first == "#" ? "%h.example %m %p %s" : "%h.example,%m,%p,%s"
    let header = format.last == "\n" ? [String(format.dropLast())] : []
    let clean =
      header + Self.lines(header.isEmpty ? format : row).map { String(decoding: $0, as: UTF8.self) }
    let secret = "s" + String(clean.joined().utf8.reduce(7) { ($0 &* 31) &+ UInt64($1) }, radix: 36)
    let edits: [(String) -> String] = [
      { "\(secret)\n\($0)" }, { "\($0) # \(secret)" }, { "\($0) token=\(secret)" },
      { "$ curl -u ann:\(secret) /logs\n\($0)" },
      { $0.replacing("\"curl\"", with: "\"\(secret)\"") },
      { $0.replacing("{\"", with: "{\"auth\": \"\(secret).example\", \"") },
      { $0.replacing("/x", with: "/x?token=\(secret)") },
      { $0.replacing("/x", with: "/x;jsessionid=\(secret)") },
      { $0.replacing(/([ ",])\/x/) { "\($0.1)https://ann:\(secret)@a.example/x" } },
      { $0.replacing("https://", with: "https://ann:\(secret)@") },
    ]
    for edit in edits {
      let text = (header + clean.dropFirst(header.count).map(edit)).joined(separator: "\n")
      let lines = text.split(separator: "\n").map { Array($0.utf8) }
      for choices in [FieldChoices(), FieldChoices(host: "99"), FieldChoices(status: "2")] {
        var shown: String
        do {
          let layout = try KeyLayout(lines, choices: choices)
          shown = "\(layout.example as Any) \(layout.unusedFields) \(layout.description as Any)"
        } catch { shown = error.message }
        #expect(!shown.lowercased().contains(secret), "\(text)")
      }
    }
  }

  @Test(arguments: ["(X11; Linux)", "(KHTML, like Gecko, or not)"])
  func separatorWithinQuotes_makesNoColumns(_ agent: String) throws {
    let lines = Self.lines(#"%t %s %m "%p" "Mozilla \#(agent)""#)
    #expect(try KeyLayout(lines, column: "5").example?.key == "/x")
  }

  @Test func wholeURLsAmongPaths_areADoubt() throws {
    let lines = ["/x", "https://a.example/x"].map {
      Array(#"192.0.2.7 - - [x] "GET \#($0) HTTP/1.1" 200 5"#.utf8)
    }
    #expect(try KeyLayout(lines).unusedFields.doubts.count == 1)
    #expect(try Self.summary(lines, FieldChoices(host: "none")) == "1 1")
  }

  @Test(arguments: [
    #"%h.example 192.0.2.7 - - %t "%r" %s 512"#,
    #"{"host": "%h", "method": "%m", "path": "%p", "status": %s}"#,
  ])
  func fields_canBeIgnored_butMustExist(_ format: String) throws {
    let lines = Self.lines(format)
    #expect(try Self.summary(lines, FieldChoices(host: "none", status: "none")) == "1 1 -1 2")
    let error = #expect(throws: KeyLayout.ColumnError.self) {
      try KeyLayout(lines, choices: FieldChoices(status: "12"))
    }
    #expect(error?.option == FieldChoices.statusOption)
  }
}

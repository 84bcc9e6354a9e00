import Testing

@testable import FileFormats

/// Tests how keys are located in the various formats of key files.
@Suite struct KeyLayoutTests {
  private static func keys(_ text: String, _ column: String? = nil) throws -> [String] {
    let lines = text.utf8.split(separator: 0x0a, omittingEmptySubsequences: false).map { Array($0) }
    let layout = try KeyLayout(lines, column: column)
    return lines.enumerated().flatMap {
      layout.entry(in: $0.element[...], number: $0.offset + 1)?.keys ?? []
    }
    .map { String(decoding: $0, as: UTF8.self) }
  }

  private static let trace = """
    time,op,key,size
    0,get,A,8371
    103,get,B,31
    159,get,A,8371
    """

  @Test func plainLines_areTrimmedKeys() throws {
    #expect(try Self.keys("user:1\r\nuser:1 \n\n   \n user 2\n") == ["user:1", "user:1", "user 2"])
    #expect(try Self.keys("Ada Lovelace\nAlan Turing\n") == ["Ada Lovelace", "Alan Turing"])
    #expect(try Self.keys("only,one") == ["only,one"])
  }

  @Test func aTable_hasItsKeysInAColumn() throws {
    let expected = ["A", "B", "A"]
    #expect(try Self.keys(Self.trace) == expected)
    for separator in ["\t", ";", " | "] {
      #expect(try Self.keys(Self.trace.replacing(",", with: separator)) == expected)
    }
    let renamed = Self.trace.replacing("key", with: "item")
    for column in ["item", "ITEM", "3"] { #expect(try Self.keys(renamed, column) == expected) }
    let nameless = Self.trace.split(separator: "\n").dropFirst().joined(separator: "\n")
    #expect(try Self.keys(nameless, "3") == expected)
    #expect(try Self.keys(nameless, "0").first == "0,get,A,8371")
    #expect(try Self.keys("key,n\n\"a,b\",1\n\"say \"\"x\"\"\",2\n") == ["a,b", "say \"x\""])
    for (text, column, expectedMessage) in [
      (renamed, nil, "has 4 columns (time, op, item, size); specify the key column"),
      (nameless, nil, "has 4 columns; specify the key column"),
      (Self.trace, "kye", "has no column `kye`"), (nameless, "5", "has no column `5`"),
      ("a\nb\n", "key", "has no columns"),
      ("Report,,,\n,,,\n" + renamed, "item", "has `item` only in line 3; if that is the header"),
    ] as [(String, String?, String)] {
      #expect { _ = try Self.keys(text, column) } throws: {
        ($0 as? KeyLayout.ColumnError)?.message.hasPrefix(expectedMessage) == true
      }
    }
  }

  @Test func declaredHeader_winsOverAGuessedSeparator() throws {
    let agents = ["a;b;c", "a;b;c", "a;b;c;d", "a;b;c"]
    let header = "#Software: IIS 10.0 on a host\n#Fields: date cs-uri-stem cs(User-Agent)\n"
    let rows = agents.map { "2026-01-05 /item \($0)\n" }.joined()
    #expect(try Self.keys(header + rows + header + rows) == Array(repeating: "/item", count: 8))
    #expect(try Self.keys("key\tagent\n" + agents.map { "k\t\($0)\n" }.joined()).count == 4)
  }

  @Test func keyChosenAmongSeveralFields_isNoted() throws {
    func note(_ text: String, _ column: String? = nil) throws -> String? {
      try KeyLayout(text.utf8.split(separator: 0x0a).map { Array($0) }, column: column).choiceNote
    }
    let table = "id,url,size\n1,/a,5\n2,/a,5\n"
    #expect(try note(table)?.contains("`url`") == true && note(table, "id") == nil)
    #expect(try Self.keys(table + "Total,,10\n") == ["1", "2"])
    let traefik =
      #"{"RequestHost": "a", "RequestPath": "/1", "ServiceURL": {"Host": "b", "Path": ""}}"#
    #expect(try Self.keys(traefik) == ["a/1"] && note(traefik) == nil)
  }

  @Test func headings_areNotKeys() throws {
    #expect(try Self.keys("time,op,key\n") == [])
    #expect(try Self.keys("key\nA\nB\n") == ["A", "B"])
    // If the word recurs, it is a key rather than a heading.
    #expect(try Self.keys("key\nA\nkey\n") == ["key", "A", "key"])
  }

  /// Spreadsheets and people put lines around a table.
  @Test func linesAroundATable_areNotKeys() throws {
    for text in [
      "Exported today\n\n" + Self.trace, "sep=,\n" + Self.trace, "```\n" + Self.trace + "\n```",
    ] {
      #expect(try Self.keys(text) == ["A", "B", "A"], "\(text)")
    }
    #expect {
      _ = try Self.keys(Self.trace + "\n200,g\net,B,31\n300,get,A,8371")
    } throws: {
      ($0 as? KeyLayout.ColumnError)?.message
        == "looks like a table of 4 columns, but line 5 has 2"
    }
  }

  @Test func outputOfOtherPrograms() throws {
    let psql = """
       key  | size
      ------+------
       A    |   12
       B    |    7
      (2 rows)

      """
    #expect(try Self.keys(psql) == ["A", "B"])
    #expect(try Self.keys("   name\n----------\n Ann\n Bob\n(2 rows)\n") == ["Ann", "Bob"])
    let mysql = "+-----+------+\n| key | size |\n+-----+------+\n| A   |   12 |\n+-----+------+\n"
    #expect(try Self.keys(mysql) == ["A"])
    let ids = "+----+\n| id |\n+----+\n|  1 |\n|  2 |\n+----+\n2 rows in set (0.00 sec)\n"
    #expect(try Self.keys(ids) == ["1", "2"])
    #expect(try Self.keys("127.0.0.1:6379> keys *\n1) \"a\"\n2) \"b \\\"c\"\n") == ["a", "b \"c"])
    let json = #"{"at":1,"path":"/a","id":{}}"# + "\n" + #"{"path": "/b", "at": 2}"#
    #expect(try Self.keys(json, "path") == ["/a", "/b"])
    #expect(try Self.keys(json, "at") == ["1", "2"])
    let iis =
      "#Version: 1.0\n#Fields: date cs-uri-stem sc-status\n2026-12-24 /a 200\n2026-12-24 /b 200\n"
    #expect(try Self.keys(iis) == ["/a", "/b"])
    let monitor = #"""
      OK
      1700000083.107412 [0 127.0.0.1:60866] "get" "user:1"
      1700000083.207412 [0 127.0.0.1:60866] "PING"
      1700000087.877697 [0 127.0.0.1:60866] "SET" "a \"b\"\x41" "value"
      1700000090.420270 [0 127.0.0.1:60866] "mget" "user:1" "user:2"
      """#
    #expect(try Self.keys(monitor) == ["user:1", "a \"b\"A", "user:1", "user:2"])
    let log = """
      10.0.0.1 - - [23/Jun/2025:13:09:52 +0000] "GET /a?x=1 HTTP/1.1" 200 512
      10.0.0.2 - ann [23/Jun/2025:13:09:53 +0000] "GET /b HTTP/1.1" 404 0 "-" "curl/8.0"
      """
    #expect(try Self.keys(log) == ["/a?x=1", "/b"])
  }

  /// The values of the `key` column are returned from random tables, whatever the other columns
  /// hold.
  @Test func randomTables() throws {
    var state: UInt64 = 1
    func below(_ bound: Int) -> Int {
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return Int(state >> 33) % bound
    }
    for number in 0..<1000 {
      let separator = [",", ";", "\t", "|"][below(4)]
      let columns = 2 + below(4)
      let keyColumn = below(columns)
      let keys = (0..<(1 + below(6))).map { _ in
        ["k\(below(9))", "\"a\(separator)b\"", "é 1"][below(3)]
      }
      var lines = [
        (0..<columns).map { $0 == keyColumn ? "key" : "c\($0)" }.joined(separator: separator)
      ]
      for key in keys {
        lines.append(
          (0..<columns).map { $0 == keyColumn ? key : "\(below(100))" }.joined(separator: separator)
            + ["", " ", "\r"][below(3)])
      }
      let expected = keys.map { $0.replacing("\"", with: "") }
      #expect(try Self.keys(lines.joined(separator: "\n")) == expected, "\(number): \(lines)")
    }
  }
}

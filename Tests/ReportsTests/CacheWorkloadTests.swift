import ClusterSim
import FileFormats
import Testing
import Traces

@testable import ScenarioFiles

/// Tests what the operations in a trace do to a cache.
@Suite struct CacheWorkloadTests {
  private static func workload(_ bytes: [UInt8], fills: Bool = false) throws -> CacheWorkload {
    let lines = bytes.split(separator: 0x0a).map { Array($0) }
    let layout = try KeyLayout(lines)
    var workload = CacheWorkload()
    for (index, line) in lines.enumerated() {
      workload.append(try #require(layout.entry(in: line[...], number: index + 1)))
    }
    workload.finish(fills: fills)
    return workload
  }

  /// Returns H for each hit and M for each miss.
  private static func marks(
    _ lines: [String], size: Int = 100, policy: Settings.Policy = .lru, fills: Bool = false
  ) throws -> String {
    var marks = ""
    try workload(Array(lines.joined(separator: "\n").utf8), fills: fills).trace
      .replay(policy, capacity: size) {
        marks += $0 ? "H" : "M"
        return true
      }
    return marks
  }

  private static func monitor(_ commands: String) -> [String] {
    commands.split(separator: ", ").map { command in
      "1700000000.5 [0 [::1]:5000] "
        + command.split(separator: " ").map { "\"\($0)\"" }.joined(separator: " ")
    }
  }

  /// Each file is what `redis-cli monitor` printed for random commands on an empty Redis 7.0. The
  /// numbers are that server's `keyspace_hits` and `keyspace_misses` afterward.
  @Test(arguments: [
    ("aside", 179, 50), ("strings", 46, 47), ("collections", 52, 35), ("rare", 59, 72),
    ("expiry", 106, 94),
  ])
  func recording_hasTheServersOwnCounts(_ name: String, _ hits: Int, _ misses: Int) throws {
    let folder = "/" + #filePath.split(separator: "/").dropLast().joined(separator: "/")
    let trace = try Self.workload(FileBytes.read("\(folder)/Monitor/\(name).txt")).trace
    #expect(trace.readCount == hits + misses)
    #expect(BeladyOptimum(trace).replay(capacity: 1000) == hits)
    for policy in Settings.Policy.allCases {
      #expect(trace.replay(policy, capacity: 1000) == hits, "\(policy)")
      #expect(trace.replay(policy, capacity: 3) <= BeladyOptimum(trace).replay(capacity: 3))
    }
  }

  @Test func redisMiss_fillsTheCacheOnlyIfTheKeyExists() throws {
    let commands = Self.monitor("get a, get a, set a 1, set b 1, get a, get a")
    #expect(try Self.marks(commands) == "MMHH")
    #expect(try Self.marks(commands, size: 1) == "MMMH")
    #expect(try Self.marks(commands, fills: true) == "MHHH")
    #expect(try Self.marks(Self.monitor("get a, get a")) == "MH")
  }

  /// An application that fills the cache itself must get the hits of a read-through cache.
  @Test(arguments: Settings.Policy.allCases)
  func writeAfterAMiss_isNotASecondUse(_ policy: Settings.Policy) throws {
    let keys = (0..<300).map { "k\($0 * $0 % 23 % ($0 % 7 + 9))" }
    let plain = try Self.marks(keys, size: 5, policy: policy)
    let rows = zip(keys, plain).flatMap { ["get,\($0)"] + ($1 == "M" ? ["set,\($0)"] : []) }
    #expect(try Self.marks(["op,key"] + rows, size: 5, policy: policy) == plain)
  }

  /// The optimum must equal the best of all possible choices of what to evict.
  @Test func optimum_equalsAnExhaustiveSearch() {
    func best(_ rest: ArraySlice<(CacheTrace.Operation, UInt32)>, _ cached: Set<UInt32>) -> Int {
      guard let (operation, key) = rest.first else { return 0 }
      if operation == .delete { return best(rest.dropFirst(), cached.subtracting([key])) }
      if cached.contains(key) {
        return (operation == .read ? 1 : 0) + best(rest.dropFirst(), cached)
      }
      let choices = cached.count < 3 ? [cached] : cached.map { cached.subtracting([$0]) }
      return choices.map { best(rest.dropFirst(), $0.union([key])) }.max()!
    }
    var state: UInt64 = 1
    for _ in 0..<60 {
      var trace = CacheTrace()
      let requests = (0..<16).map { _ in
        state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
        let operation = [CacheTrace.Operation.read, .read, .read, .write, .delete][
          Int(state >> 50) % 5]
        return (operation, [UInt8((state >> 33) % 6)].withUnsafeBytes { trace.number(of: $0) })
      }
      for (operation, key) in requests { trace.append(operation, of: key) }
      #expect(BeladyOptimum(trace).replay(capacity: 3) == best(requests[...], []), "\(requests)")
    }
  }

  @Test func accessLog_countsSafeMethodsForEachHost() throws {
    func log(_ start: String, _ request: String, _ status: Int = 200) -> String {
      "\(start) - - [03/Mar/2026:10:00:00 +0000] \"\(request) HTTP/1.1\" \(status) 5"
    }
    let client = "192.0.2.7"
    let methods = [("GET", 200), ("POST", 403), ("GET", 200), ("POST", 200), ("GET", 200)]
    #expect(try Self.marks(methods.map { log(client, "\($0) /a", $1) }) == "MHM")
    let hosts = ["a.example:80", "b.example:80", "a.example:80"]
    #expect(try Self.marks(hosts.map { log("\($0) \(client)", "GET /") }) == "MMH")
    #expect(
      try Self.marks(["10.0.0.1,", "10.0.0.2,"].map { log("\($0) \(client)", "GET /") }) == "MH")
  }

  /// In each line, `T` stands for the time and `R` for the request. A status is always 503.
  @Test(arguments: [
    (#"192.0.2.7 - jo.doe T R 503 200 "b.example" "Bot.example""#, false, true),
    ("client.example - - T R 503 200", false, true),
    ("Mar 1 10:00:00 lb.example nginx: 192.0.2.7 - - T R 503 200", false, true),
    ("web-1  | 2001:db8::1 - - T R 503 200", false, true),
    ("a.example client.example - - T R 503 200", true, true),
    ("a.example 192.0.2.7, 192.0.2.1 - - T R 503 200", true, true),
    (#""a.example" "192.0.2.7, 192.0.2.1" - - T R "503" 200"#, true, true),
    ("192.0.2.7 a.example - T R 503 200", true, true),
    ("192.0.2.7 - - T a.example R 503 200", true, true),
    ("192.0.2.7 - - T R a.example 503 200", true, true),
    ("192.0.2.7 - - T 503 R 200", false, true),
    (#"192.0.2.7 - - T R 503 200 "-" "say \"hi\"" "a.example""#, true, true),
    (#"192.0.2.7 - - T R 503 200 "-" "curl" rt=0.1 host="a.example""#, true, true),
    (
      "lb haproxy[1]: 192.0.2.7:80 T web app/s1 1/0/0/3/4 503 200 - - ---- 1/1/0/0/0 0/0 R", false,
      true
    ),
    (
      "192.0.2.7:80 T web app/s1 1/0/-1/-1/+4 503 200 - - ---- 1/1/0/0/0 0/0 {a.example|curl 8} R",
      true, true
    ),
    (
      #"http 2026-03-01T10:00:00Z app/lb 192.0.2.7:80 10.0.0.1:80 0.000 0.001 0.000 503 503 34 200 R "curl""#,
      false, true
    ),
    ("192.0.2.7 - - T R", false, false),
  ])
  func accessLog_saysWhetherItFoundAHostAndAStatus(
    _ format: String, _ hasHost: Bool, _ hasStatus: Bool
  ) throws {
    let line = format.replacing(" T", with: " [01/Mar/2026:10:00:00 +0000]")
      .replacing(" R", with: #" "GET /a HTTP/1.1""#)
    #expect(
      try KeyLayout([Array(line.utf8)]).description?.replacing(
        #/ in field \d+/#, with: "")
        == "an access log with \(hasHost ? "the" : "no") host and "
        + "\(hasStatus ? "the" : "no") status")
    #expect(try KeyLayout([Array(line.utf8)]).example?.key == (hasHost ? "a.example/a" : "/a"))
    #expect(try Self.marks([line, line]) == (hasStatus ? "MM" : "MH"))
  }

  @Test func fieldsThatDecideHits_areUsed() throws {
    let envoy = ["a", "b", "a"].map {
      #"[2026-01-01T00:00:10.310Z] "GET / HTTP/1.1" 200 - 0 12 5 4 "-" "curl" "id" "\#($0)" "10.0.1.1:80""#
    }
    #expect(try Self.marks(envoy) == "MMH")
    let statuses = [503, 503, 200, 304]
    #expect(
      try Self.marks(statuses.map { #"10.0.0.1 - - [x] "GET /a HTTP/1.1" \#($0) 5"# }) == "MMMH")
    let nested = statuses.map { #"{"request": {"method": "GET", "uri": "/a"}, "status": \#($0)}"# }
    #expect(try Self.marks(nested) == "MMMH")
    #expect(try Self.marks(["key,op,op_count", "a,GET,3", "b,GET,1"]) == "MHHM")
    let clock =
      [#"00:59:59.100 [0 lua] "setex" "a" "2" "v""#]
      + ["01:00:00.1", "01:00:02.1"].map { $0 + #" [0 lua] "get" "a""# }
    #expect(try Self.marks(clock) == "HM")
  }

  @Test func partialResponses_areCounted() throws {
    let log = [206, 200, 206].map { #"10.0.0.1 - - [x] "GET /a HTTP/1.1" \#($0) 5"# + "\n" }
    #expect(try Self.workload(Array(log.joined().utf8)).partialNote?.hasPrefix("2 partial") == true)
    #expect(try Self.workload(Array(log[1].utf8)).partialNote == nil)
  }

  @Test func guessesAndIgnoredFields_areNamed() throws {
    func layout(_ lines: String..., column: String? = nil) throws -> KeyLayout {
      try KeyLayout(lines.map { Array($0.utf8) }, column: column)
    }
    #expect(try layout("<28 get a", ">28 END").hasDoubtfulKeys)
    #expect(try !layout("<28 get a", ">28 END", column: "0").hasDoubtfulKeys)
    #expect(try !layout("a", "b c", "d").hasDoubtfulKeys)
    #expect(try layout("key,size,ttl", "a,1,60").unusedFields.names == ["`size`", "`ttl`"])
    #expect(try layout("host,path", "a,/", column: "path").unusedFields.names == ["`host`"])
    let error = #expect(throws: KeyLayout.ColumnError.self) {
      try layout(#"{"request": {"uri": "/a"}}"#, column: "request")
    }
    #expect(error?.message.hasSuffix("request.uri") == true)
  }

  @Test func table_usesItsOperationsAndSaysWhere() throws {
    let rows = ["time,op,key", "1,set,a", "2,get,a", "3,delete,a", "4,get,a", "5,scan,a"]
    #expect(try Self.marks(rows) == "HM")
    #expect(
      try KeyLayout(rows.map { Array($0.utf8) }).description
        == "a table: keys from column `key`, operations from column `op`")
    let ignored = try Self.workload(Array(rows.joined(separator: "\n").utf8)).operations(.ignored)
    #expect(ignored.map(\.name) == ["SCAN"])
    let json = [("a", "GET"), ("b", "GET"), ("a", "PUT"), ("a", "GET"), ("b", "GET")].map {
      #"{"host": "\#($0)", "method": "\#($1)", "path": "/"}"#
    }
    #expect(try Self.marks(json) == "MMMH")
  }
}

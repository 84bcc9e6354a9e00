import Testing

@testable import Database

@Suite struct DatabaseTests {
  @Test func errors_haveOneLineMessages() throws {
    var database = Database()
    try database.run("CREATE TABLE t (a INTEGER)")
    for (sql, message) in [
      ("SELECT b FROM t", "no such column: b"), ("SELEC a FROM t", "near \"SELEC\": syntax error"),
      ("SELECT a FROM u", "no such table: u"), (" -- nothing", "no statement"),
      (
        "SELECT a FROM t; SELECT a FROM t",
        "more than one SQL statement; run one statement at a time"
      ),
    ] {
      #expect { try database.run(sql) } throws: { "\($0)" == message }
    }
    database.limit(bytes: 200_000)
    #expect {
      for _ in 0..<100 { try database.run("INSERT INTO t VALUES (zeroblob(4000))") }
    } throws: {
      "\($0)" == "database or disk is full"
    }
    // The rows that fit are still there.
    #expect(try database.run("SELECT count(*) FROM t")[0][0].integer! > 3)
  }

  /// Attempts to write to a full disk must not pile up in memory.
  @Test func writesToTheSameOffset_areCoalesced() {
    var disk = Disk()
    let file = disk.create("log")
    for value in UInt8(0)..<100 {
      _ = [value, value].withUnsafeBytes { disk.write(file, 0, $0) }
    }
    var waiting = 0
    disk.failPower(.reorders) { bound in
      waiting += 1
      return bound - 1
    }
    #expect(waiting == 1)
  }

  /// A failed transaction leaves no changes behind.
  @Test func failedTransaction_isRolledBack() throws {
    var database = Database()
    try database.run("CREATE TABLE t (a INTEGER CHECK (a < 3))")
    _ = try? database.transaction { session throws(DatabaseError) in
      for value in 1...3 { try session.run("INSERT INTO t VALUES (?)", [.integer(value)]) }
    }
    #expect(try database.run("SELECT count(*) FROM t") == [[0]])
  }

  /// A fork continues exactly like the original, with the same rows, pages and costs.
  @Test func fork_replaysIdentically() throws {
    var bank = try Bank(.log, .normal)
    var state: UInt64 = 5
    func random(_ bound: Int) -> Int {
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return Int(state >> 33) % bound
    }
    func move(_ bank: inout Bank) throws {
      try bank.transfer(
        Bank.Transfer(5, from: 1 + random(Bank.accounts), to: 1 + random(Bank.accounts)))
    }
    for _ in 0..<150 { try move(&bank) }
    var fork = bank
    let savedState = state
    for _ in 0..<300 { try move(&bank) }
    state = savedState
    for _ in 0..<300 { try move(&fork) }
    #expect(bank.database.disk.usage == fork.database.disk.usage)
    #expect(bank.database.fingerprint == fork.database.fingerprint)
    let rows = "SELECT * FROM account"
    var (one, other) = (bank.database, fork.database)
    #expect(try one.run(rows) == other.run(rows))
  }
}

@Suite struct WorkbenchTests {
  @Test func writeStatements_areRejectedAsQueries() throws {
    var bench = try Workbench()
    for sql in ["DROP TABLE post", "DELETE FROM post", "COMMIT"] {
      #expect { try bench.cost(of: sql) } throws: { "\($0)".hasPrefix("not a query") }
    }
    #expect(try bench.cost(of: "SELECT count(*) FROM post;").rows == 1)
  }

  /// A cross join of three tables would take days.
  @Test func runawayQuery_isInterrupted() throws {
    var bench = try Workbench()
    #expect {
      try bench.cost(of: "SELECT count(*) FROM post a, post b, post c")
    } throws: {
      "\($0)"
        == "query stopped after 100 million SQLite instructions; is a join missing its condition?"
    }
  }

  @Test func indexAndDenormalization_speedUpReadsAndSlowDownWrites() throws {
    var bench = try Workbench()
    let plain = try bench.costs()
    #expect(plain[0].plan == ["SEARCH post USING INTEGER PRIMARY KEY (rowid=?)"])
    #expect(plain[1].plan == ["SCAN post"] && plain[1].scanned == 10_000)
    try bench.toggleIndex()
    let indexed = try bench.costs()
    #expect(indexed[1].plan == ["SEARCH post USING INDEX post_by_author (author=?)"])
    #expect(indexed[1].milliseconds < plain[1].milliseconds / 2)
    #expect(indexed[3].pagesWritten > plain[3].pagesWritten)
    try bench.toggleDenormalization()
    let denormalized = try bench.costs()
    #expect(denormalized[2].plan == ["SEARCH page USING PRIMARY KEY (reader=?)"])
    #expect(denormalized[2].milliseconds < indexed[2].milliseconds / 5)
    #expect(denormalized[3].milliseconds > indexed[3].milliseconds)
    try bench.toggleDenormalization()
    try bench.toggleIndex()
    #expect(try bench.costs().map(\.plan) == plain.map(\.plan))
  }
}

import Testing

@testable import Isolation

@Suite struct ScheduleTests {
  @Test(arguments: [
    (
      "T1 reed 1",
      "1:4: `reed`; expected `read`, `insert`, `update`, `delete`, `commit` or `abort`"
    ),
    ("rows 1=10\nT1 read where price = 3", "2:15: there is no column `price`; expected `value`"),
    ("T1 update 1 11", "1:13: `11`; expected `= 11`, `+ 10` or `- 10`"),
    ("T1 update 1 =", "1:14: unexpected end of line; expected a whole number"),
    ("rows 1", "1:6: invalid row definition at `1`; expected ID=VALUE, such as `1=10`"),
    (
      "T1 commit\nT1 read 1",
      "2:1: T1 has already ended; expected a new transaction name"
    ),
    ("# nothing", "1:1: the schedule has no steps; expected a line such as `T1 read 1`"),
  ])
  func invalidSchedule_reportsPositionAndExpectation(_ text: String, _ problem: String) {
    #expect { try Schedule(text) } throws: { "\($0)" == problem }
  }

  @Test func schedules_withOtherLineEndings_parseTheSame() throws {
    let schedule = try Schedule("rows 1=10 2=20\r\nT1\u{a0}read 1\rT1 commit\n")
    #expect(schedule.rows.count == 2 && schedule.steps.map(\.text) == ["read 1", "commit"])
  }

  /// The parser accepts the case and punctuation that users are likely to type.
  @Test func schedules_inOtherSpellings_parseTheSame() throws {
    let schedule = try Schedule(
      """
      Rows 1=10, 2 = 20
      t1: BEGIN
      t1 Read 1, 2 FOR UPDATE;
      T1 update 1=11
      T1 UPDATE 2 -5
      T1 update 1 = -3
      t1 COMMIT
      """)
    #expect(schedule.rows == [.init(id: 1, value: 10), .init(id: 2, value: 20)])
    #expect(Set(schedule.steps.map(\.transaction)) == ["T1"])
    #expect(
      schedule.steps.map(\.action) == [
        .lockingRead(.ids([1, 2])), .update(.ids([1]), .set(11)), .update(.ids([2]), .add(-5)),
        .update(.ids([1]), .set(-3)), .commit,
      ])
  }

  /// Any input gives either a schedule that plays to the end or an error with a position.
  @Test func anyInput_playsOrThrows() {
    let words = [
      "T1", "t2", "T3", "rows", "read", "update", "insert", "delete", "commit", "abort", "begin",
      "all",
      "where", "value", "for", "update", "1", "2", "=", "-", "%", "+5", "1=10", ",", ";", "#", "é",
    ]
    var played = 0
    for seed in 0..<1000 {
      var state = UInt64(seed)
      func below(_ bound: Int) -> Int {
        state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
        return Int(state >> 33) % bound
      }
      var lines = ["rows 1=10 2=20"]
      for _ in 0..<(1 + below(4)) {
        var line =
          "T\(1 + below(3)) " + ["read 1", "update 1 +1", "update all = 3", "commit"][below(4)]
        if below(100) < 20 { line += " " + words[below(words.count)] }
        if below(100) < 10 {
          line = (0..<4).map { _ in words[below(words.count)] }.joined(separator: " ")
        }
        lines.append(line)
      }
      do {
        let schedule = try Schedule(lines.joined(separator: "\n"))
        for level in Level.allCases {
          #expect(Playback(schedule, at: level).steps.count == schedule.steps.count)
        }
        played += 1
      } catch {
        #expect("\(error)".first?.isNumber == true, "seed \(seed): \(error)")
      }
    }
    #expect((200..<900).contains(played), "\(played)")
  }

  /// Since MySQL 8.0.29, T1 may update a row that it has read even though T2 is waiting for that
  /// row.
  @Test func mysqlSerializable_upgradesALock() throws {
    let schedule = try Schedule(
      """
      rows 1=10 2=20
      T1 read 1
      T2 update 1 + 1
      T1 update 1 + 5
      T1 commit
      T2 commit
      """)
    let playback = Playback(schedule, at: .mysqlSerializable)
    #expect(playback.committed == ["T1", "T2"] && playback.rows[0].value == 16)
  }

  /// `SELECT … FOR UPDATE` is the usual fix for a lost update.
  @Test func readForUpdate_losesNothing() throws {
    let schedule = try Schedule(
      """
      rows 1=10
      T1 read 1 for update
      T2 read 1 for update
      T1 update 1 = 11
      T1 commit
      T2 update 1 = 12
      T2 commit
      """)
    for level in [Level.mysqlReadCommitted, .mysqlRepeatableRead, .postgresqlReadCommitted] {
      let playback = Playback(schedule, at: level)
      #expect(playback.steps[1].outcome == .waited, "\(level)")
      #expect(playback.steps[1].read == [.init(id: 1, value: 11)], "\(level)")
      #expect(playback.committed == ["T1", "T2"])
    }
    // PostgreSQL refuses to lock a row that changed after the snapshot.
    #expect(Playback(schedule, at: .postgresqlRepeatableRead).steps[1].outcome == .aborted)
  }

  @Test func waiters_resumeInOrder() throws {
    let schedule = try Schedule(
      """
      rows 1=10
      T1 update 1 = 11   # the others wait for it
      T2 update 1 + 1
      T3 update 1 + 5
      T2 commit
      T1 commit
      """)
    let playback = Playback(schedule, at: .postgresqlReadCommitted)
    #expect(playback.steps.map(\.outcome) == [.ok, .waited, .waited, .ok, .ok])
    #expect(playback.steps[1].note == "for T1")
    #expect(playback.committed == ["T1", "T2"])
    #expect(playback.rows == [.init(id: 1, value: 12)])
  }

  @Test func deadlock_abortsOneTransaction() throws {
    let schedule = try Schedule(
      """
      rows 1=10 2=20
      T1 update 1 = 11
      T2 update 2 = 22
      T1 update 2 = 21
      T2 update 1 = 12
      T1 commit
      T2 commit
      """)
    for level in Level.allCases {
      let playback = Playback(schedule, at: level)
      #expect(playback.steps[3].outcome == .deadlock, "\(level)")
      #expect(playback.steps[3].note == "T1 and T2 waited for each other")
      #expect(playback.rows.map(\.value) == [11, 21])
    }
  }
}

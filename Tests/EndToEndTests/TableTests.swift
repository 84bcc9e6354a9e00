import TestSupport
import Testing

/// A table must say what the reports of its runs say.
struct TableTests {
  /// Scenario lines that each make `run` warn of something, or qualify a result.
  private static let troubles = [
    "actions: [{at: 1s, freeze: n1}, {at: 2s, heal: true}, {at: 2.5s, restart: n2}]",
    "actions: [{at: 90s, kill: n1}]", "actions: [{at: 1s, set: storage.w 10}]",
    "raft: {pre_vote: true}", "ring: {scheme: jump, vnodes: 8}",
    "membership: {suspect_after: 10ms}", "objectives: [availability < 1%]",
    "assumptions: [{note: Disks never fail.}]", "storage: {n: 9}",
  ]

  @Test(arguments: 1...Depth.seeds(quick: 4, thorough: 40))
  func compare_hasEveryWarningOfRun(seed: Int) {
    // Steps that are coprime to the count reach every trouble, and a file has each field once.
    var fields: Set<Substring> = []
    let lines = (0..<4).map { Self.troubles[(seed * 7 + $0 * [2, 4, 5][seed % 3]) % 9] }
      .filter { fields.insert($0.prefix { $0 != ":" }).inserted }
    let write =
      "cat > s.yaml <<END\nfor: 3s\nseed: \(seed)\n\(lines.joined(separator: "\n"))\nEND\n"
    let run = Program.shell(write + #""$CT" run s.yaml --set workload.rate=50"#)
    let marked =
      /^(?:WARNING: |clustertop: (?:note: |warning: )?|(?=objective MISSED)|  (?=Disks))(.*)/
    let warnings = (run.errors + run.output).split(separator: "\n").compactMap {
      $0.firstMatch(of: marked).map { String($0.1) }
    }
    #expect(warnings.count >= lines.count, "\(lines) \(run)")
    let modes = ["--vary workload.rate=50,40", "--set workload.rate=50 --vs workload.rate=40"]
    for format in ["text", "md", "json"] {
      let table = Program.shell(
        write + "\"$CT\" compare s.yaml \(modes[seed % 2]) --format \(format)")
      let plain = table.output.replacing("\\", with: "")
      for warning in warnings { #expect(plain.contains(warning), "\(format): \(warning)") }
    }
  }

  @Test func refusedHeal_namesWhatEndsTheFault() {
    let table = Program.withTables(#""$CT" compare pause.yaml --vary storage.r=1,2"#)
    #expect(table.output.contains("outage to heal; `thaw n1` ends `freeze n1`"), "\(table)")
  }

  @Test func note_ofOneColumn_namesIt() {
    let table = Program.run(
      "compare default --for 1s --set storage.r=1 --vary storage.engine=leaderless,raft")
    #expect(table.output.contains("- [raft] storage.r has no effect here"), "\(table)")
  }

  /// A sloppy quorum needs an unreachable replica.
  @Test func columns_withTheSameRun_saySo() {
    let command = "compare kill-one --set workload.rate=50 --vary storage.quorum=strict,sloppy"
    #expect(Program.run(command + " --for 1s").output.contains("- the runs are the same"))
    let faulty = Program.run(command)
    #expect(faulty.code == 0 && !faulty.output.contains("the runs are the same"), "\(faulty)")
  }

  private static let threeSites = """
    "$CT" new --kind cassandra --nodes a=1,b=1,c=1 > any.yaml 2>/dev/null
    sed -E 's/(_level:) [a-z_]+/\\1 quorum/' any.yaml > q.yaml
    sed -E 's/(_level:) [a-z_]+/\\1 local_quorum/' any.yaml > lq.yaml

    """

  @Test func compare_severalScenarios_tellsLuckFromAGuarantee() {
    let table = Program.shell(
      Self.threeSites + """
        "$CT" compare lq.yaml etcd --set workload.keys=100000 --set workload.distribution=uniform \\
          --set workload.rate=100 --for 3s --format md
        """)
    #expect(table.output.contains("|  | `lq` | `etcd` |\n"), "\(table)")
    #expect(table.cells("linearizable") == ["not guaranteed", "yes"], "\(table)")
    #expect(table.output.contains("the settings don't guarantee it"))
  }

  /// A third of the clients are in the partitioned data center, and reach one replica of three.
  @Test func risks_countsThePartitionedClients_andFitsThreeColumns() {
    let options = "--set workload.rate=60 --at 3s"
    let outcome = Program.shell(
      Self.threeSites + """
        "$CT" risks lq.yaml q.yaml \(options) --fail 'partition data-center c' --format md
        "$CT" risks q.yaml \(options) --fail 'partition data-center c' | head -n 1
        """)
    #expect(abs((outcome.numbers("partition data-center c").last ?? 0) - 33) < 3, "\(outcome)")
    let cells = outcome.cells("partition data-center c")
    #expect(cells.first?.contains(/stale \d+% .*, \d+\+? lost/) == true, "\(outcome)")
    #expect(outcome.output.contains(": \(cells.last ?? "?")"), "\(outcome)")
    let three = Program.run("risks postgres mysql mongodb --set workload.rate=20 --at 3s --for 5s")
    #expect(three.code == 0 && three.output.split(separator: "\n").allSatisfy { $0.count <= 80 })
  }

  /// The reference for the deaths is the event log, and for the crash the report of `run`.
  @Test func compare_hasTheCrashAfterPauses_andTheWrongfulDeaths() throws {
    let table = Program.withTables(
      """
      "$CT" compare pauses.yaml --vary membership.suspect_after=2s,5s \\
        --set membership.dead_after=2s --format md
      """)
    let log = Program.withTables(
      """
      "$CT" run pauses.yaml --set membership.suspect_after=2s --set membership.dead_after=2s \\
        --events - | grep 'declares' | grep -vc 'declares n40 dead'
      """)
    let deaths = try #require(Double(log.output.dropLast()))
    #expect(deaths > 0 && table.numbers("wrongful deaths") == [deaths, 0], "\(table) \(log)")
    #expect(table.cells("crash detected after").last == "11.0s", "\(table)")
  }

  /// A search needs all of 30 keys, of which a sixth are on the dead node: 1 - (5/6)^30 fail.
  @Test func queries_leadVerdictsAndTables() throws {
    let outcome = Program.withTables(
      """
      "$CT" risks search.yaml --fail 'kill n2' | head -n 1
      "$CT" risks search.yaml --fail 'kill n2' --format json
      "$CT" risks search.yaml --fail 'kill n2' --format md
      echo 'actions: [{at: 0s, kill: n2}]' >> search.yaml
      "$CT" run search.yaml | grep -A1 Verdict
      "$CT" compare search.yaml --vary workload.fan_out=1,5,30 --format md
      """)
    #expect(outcome.output.contains(/^kill n2: (99|99\.\d|100)% of queries fail/), "\(outcome)")
    #expect(
      outcome.output.contains(/"end": \{"harm": "failed", "share": 0\.1[5-7]\d*, "of": "requests"/))
    outcome.expect("kill n2", near: [99])
    #expect(outcome.output.contains(/Verdict\n  \d+ of \d+ queries \((99|99\.\d)%\) failed/))
    #expect(outcome.output.contains("--:|\n| query availability |"))
    outcome.expect("query availability", near: [84, 42, 0.5], within: 6)
  }

  /// Heartbeats come every 10s, and phi waits 3s and a few deviations longer. Its first estimate is 20s.
  @Test func phi_withSlowHeartbeats_detectsACrash() {
    let table = Program.withTables(
      #""$CT" compare slow-heartbeats.yaml --vs membership.phi_local_pause=60s --format md"#)
    let times = table.numbers("crash detected after")
    #expect(times.count == 2 && times[0] == times[1] && (5...45).contains(times[0]), "\(table)")
  }

  @Test(arguments: [#"[\n  {\n    "key": "a"\n  }\n]"#, #"[{"key": "a"}]"#])
  func arrayOfRequests_isNotReadAsLinesOfKeys(_ text: String) {
    let outcome = Program.shell("printf '\(text)' > k.json; \"$CT\" cache k.json")
    #expect(
      outcome.code == 2 && outcome.errors.contains("k.json:1:1: is a JSON array"), "\(outcome)")
  }

  @Test func listOfKeys_isRefusedForItsRealReason() {
    let outcome = Program.shell(
      #"echo '{"time": 0, "blocks": [1, 2, 3]}' > k.jsonl; "$CT" cache k.jsonl --column blocks"#)
    #expect(outcome.code == 2 && outcome.errors.contains("a list needs a line for each key"))
  }
}

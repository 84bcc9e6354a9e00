import Testing

/// Tests that `clustertop new` turns a few answers into a scenario that runs.
struct NewTests {
  @Test func master_namesTheLeader() {
    let outcome = Program.shell(
      """
      "$CT" new --kind redis --nodes 2 > c.yaml
      printf 'kill master\\nrun 1s\\n' | "$CT" --plain c.yaml --record r.yaml | grep -i 'n1'
      """)
    #expect(outcome.output.contains(/kill n1|n1 is down/), "\(outcome)")
  }

  private static let flags =
    "--kind cassandra --nodes frankfurt=3,paris=3 --replicas 3 --read quorum --write QUORUM "
    + "--between 12ms"

  @Test func flags_giveAScenarioThatRuns() {
    let outcome = Program.shell(
      "\"$CT\" new \(Self.flags) > s.yaml && cat s.yaml && \"$CT\" run s.yaml --for 1s")
    #expect(outcome.code == 0, "\(outcome.errors)")
    // The one-way latency is half of the round-trip time.
    #expect(outcome.output.contains("between: 6ms"))
    #expect(!outcome.output.contains("assumed"))
  }

  @Test func aPastedOutput_answersTheFirstQuestions() {
    let outcome = Program.shell(
      """
      "$CT" new <<'END'
      Datacenter: oslo
      UN  10.0.0.1  1 GiB  16  50%  x  r1
      DN  10.0.0.2  1 GiB  16  50%  x  r1
      END
      """)
    #expect(outcome.code == 0 && outcome.output.contains("nodes: {oslo: 2}"))
    #expect(outcome.errors.contains("1 node is down"))
    // Without a terminal, the other questions get their default answers.
    #expect(outcome.output.contains("assumed: a read waits for"))
  }

  private static let patroni = """
    printf '%s\\n' '| Member | Host | Role | State |' '| db1 | 10.0.0.1 | Leader | running |' \\
      '| db2 | 10.0.0.2 | Replica | stopped |' > paste

    """

  @Test func secretInAPasteOrALog_isInNoOutput() {
    let outcome = Program.shell(
      Self.patroni + """
        { echo '```'; cat paste; echo 'password: hunter2'; echo 'db1: error at pg://a:hunter2@b'; } > more
        echo '1.2.3.4 - hunter2 [x] "GET http://a:hunter2@b/c?d=hunter2 HTTP/1.1" 200 5' > log
        exec 2>&1
        "$CT" new < more > c.yaml && cat c.yaml
        tail -2 more | "$CT" new
        for format in text json; do
          "$CT" run c.yaml --for 10ms --format $format
          "$CT" risks c.yaml --at 1s --fail 'kill n2' --format $format
          "$CT" cache log --format $format
          "$CT" cache log --format $format --status-field 1
        done
        """)
    #expect(outcome.output.contains("line 6 ('error')") && outcome.output.contains("b/c?…"))
    #expect(!outcome.output.contains("hunter2"), "\(outcome.output)")
  }

  @Test func pasteAndOptions_combine_andTheVerdictRepeatsTheAssumptions() {
    let outcome = Program.shell(
      Self.patroni + """
        cat paste | "$CT" new --nodes a=1,b=1 --failover-timeout 20s > c.yaml && grep about c.yaml
        "$CT" run c.yaml --for 10ms --format json | grep -o '"assumptions": [^]]*'
        "$CT" risks c.yaml --at 1s --fail 'kill n2'
        """)
    #expect(
      outcome.code == 0 && outcome.output.hasPrefix("about: PostgreSQL, 1 in a, 1 in b"),
      "\(outcome)")
    #expect(outcome.output.split(separator: "3 etcd members are assumed").count == 3)
    #expect(!outcome.output.contains("ttl is") && outcome.errors.contains("db2 is already down"))
    #expect(outcome.output.contains("no errors"))
  }

  @Test(arguments: [
    ("echo hello |", "", "unrecognized format"), ("yes |", "", "exceeds 1 MiB"),
    ("cat paste |", "--read quorum", "doesn't fit the options"),
    ("mkfifo silent; exec 0<> silent;", "", "delivered nothing"),
    ("", "<&-", "Cassandra is assumed"),
  ])
  func unusableInput_withNodes_costsOnlyANote(_ before: String, _ after: String, _ note: String) {
    let outcome = Program.shell(Self.patroni + "\(before) \"$CT\" new --nodes 2 \(after)")
    #expect(outcome.code == 0 && outcome.output.contains("about: Cassandra"), "\(outcome)")
    #expect(
      outcome.errors.contains(note) && outcome.errors.contains("Cassandra is assumed"), "\(outcome)"
    )
  }

  @Test func fileAsTheName_isReadOnlyIfItIsAStatusOutput() {
    let outcome = Program.shell(
      Self.patroni + """
        echo hello > other; "$CT" new paste < /dev/null | grep about
        "$CT" new other --kind etcd < /dev/null | grep ^name
        """)
    #expect(outcome.output == "about: PostgreSQL, 2 nodes.\nname: other\n", "\(outcome)")
    #expect(outcome.errors.contains("paste is a status output"))
  }

  @Test func pasteGivenAsAScenario_pointsToNew() {
    let outcome = Program.shell(Self.patroni + #""$CT" risks paste"#)
    #expect(outcome.code == 2 && outcome.errors.contains("`clustertop new < FILE`"), "\(outcome)")
  }

  @Test func invalidAnswers_areRejectedInOneLine() {
    for (words, message) in [
      ("--kind oracl", "--kind: unknown database"),
      ("--kind kafka --nodes a=2 --replicas 3", "3 replicas need 3"),
      ("--nodes a=3 --between far", "--between: 'far'"), ("--read most", "--read: 'most'"),
      ("../x", "a name has"),
    ] {
      let outcome = Program.run("new \(words)")
      #expect(outcome.code == 2 && outcome.output.isEmpty, "\(words)")
      #expect(outcome.errors.contains(message), "\(outcome.errors)")
      #expect(outcome.errors.split(separator: "\n").count == 1)
    }
    let empty = Program.shell("true | \"$CT\" new")
    #expect(empty.code == 2 && empty.output.isEmpty && empty.errors.contains("empty"))
    let pasted = Program.shell("echo hello | \"$CT\" new")
    #expect(pasted.code == 2 && pasted.errors.contains("nodetool status"))
  }
}

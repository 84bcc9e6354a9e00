import Testing

struct RisksTests {
  /// Clients stop using a dead node after a second. With this seed, three more requests fail 19s
  /// after the kill.
  @Test func recoveryTime_ignoresAStrayFailureLongAfterward() throws {
    let output = Program.run("risks default --fail 'kill n1' --format json").output
    let seconds = try #require(output.firstMatch(of: /"recovered_s": ([0-9.]+)/)).1
    #expect((1...4).contains(Double(seconds)!), "\(output)")
  }

  /// Each thread would need a stack that is larger than all the memory that the process may map.
  @Test(arguments: ["risks etcd --fail 'kill n1'", "picture etcd --format text --keys '+1 4 +1'"])
  func study_withoutAnyThread_hasTheSameAnswer(command: String) {
    let run = "\"$CT\" \(command) --set workload.rate=50"
    let (usual, alone) = (
      Program.shell(run), Program.shell("ulimit -s 8000000 -v 4000000 && " + run)
    )
    #expect(alone.code == 0 && alone.output == usual.output && usual.output.count > 500, "\(alone)")
  }

  /// A data center that returns after its hints have run out serves old data until a repair. However
  /// long it was away, the verdict says so. With hints for the whole outage, its reads are soon fresh.
  @Test(arguments: [60, 200])
  func staleReads_thatOutlastTheFault_areInTheVerdict(_ seconds: Int) {
    let outcome = Program.shell(
      """
      "$CT" new --kind cassandra --nodes a=3,b=3 --replicas a=3,b=3 --read local_quorum --write local_quorum > c.yaml
      for window in 5s 1h; do
        "$CT" risks c.yaml --fail 'outage b, wait \(seconds)s, heal' --set workload.rate=100 --set storage.hint_window=$window > r
        head -1 r
      done
      """)
    let verdicts = outcome.output.split(separator: "\n")
    #expect(verdicts.first?.contains("of reads are stale from \(seconds)s") == true, "\(outcome)")
    #expect(verdicts.last?.contains("at least") == false, "\(outcome)")
  }

  /// The reference is a run in which the scenario plans the same actions. They are timed between two
  /// heartbeats, because a planned action comes before the other events of its instant.
  @Test func wait_delaysTheLaterActions() throws {
    let cluster = "postgresql --nodes 3"
    let (lines, json) = Self.risks(cluster, at: "6.1s", "--fail 'kill n1, wait 3s, restart n1'")
    #expect(lines[0].hasPrefix("kill n1, wait 3s, restart n1: 100% fail"), "\(lines)")
    #expect(!json.contains("no time before"))
    let run = Program.shell(
      """
      "$CT" new --kind \(cluster) > c.yaml
      echo 'actions: [{at: 6.1s, kill: n1}, {at: 9.1s, restart: n1}]' >> c.yaml
      "$CT" run c.yaml --set workload.rate=100 --for 29s
      """
    ).output
    let failed = try #require(json.firstMatch(of: /"unanswered": (\d+)/)).1
    #expect(run.contains(" \(failed) of "), "\(failed) in \(run)")
    let atOnce = Self.risks(cluster, "--fail 'kill n1, restart n1'")
    #expect(atOnce.lines[0].contains("assuming no time before the restart"), "\(atOnce.lines)")
  }

  @Test(arguments: [
    "'wait 1s, kill n1'", "'kill n1, wait 1s'", "'kill n1, wait soon, kill n2'",
    "'kill n1, wait 5s, kill n2' --for 5s", "'kill n1, wait 1s, restart n2'",
    "'kill n1\(String(repeating: ", wait 1h", count: 24)), restart n1'",
  ])
  func wrongWait_getsOneLine(options: String) {
    let outcome = Program.run("risks default --at 1s --fail " + options)
    #expect(outcome.code == 2 && outcome.errors.split(separator: "\n").count == 1, "\(outcome)")
  }

  @Test func comparison_hasTheCellsOfEachOwnReport() throws {
    let options = "--all --set workload.rate=50 --at 4s --for 5s --format json"
    let table = Program.run("risks postgres etcd \(options)").output
    let own = ["postgres", "etcd"].map {
      Program.run("risks \($0) \(options)").output.replacing(
        /"depends_on": \[.*?\], "basis"/, with: #""basis""#)
    }
    let rows = table.matches(
      of: /"failure": "(.*?)", "cells": \[(null|\{"action.*?\}), (null|\{"action.*?\})\]\}/)
    #expect(rows.count > 20 && rows.count == table.ranges(of: #""cells""#).count, "\(table)")
    for row in rows {
      for (cell, report) in zip([row.2, row.3], own) where cell != "null" {
        #expect(report.contains(cell), "\(row.1): \(cell)")
      }
    }
    let voter = try #require(rows.first { $0.1 == "Voter dies" })
    #expect(voter.2.contains("kill v") && voter.3 == "null")
  }

  @Test func comparison_ofOneFailure_saysWhichClusterCannotHaveIt() {
    let command = "risks etcd cassandra --set workload.rate=50 --at 4s --for 5s --fail "
    let outcome = Program.run(command + "'kill leader' --format md")
    #expect(
      outcome.output.contains(/\| kill leader \| 100% fail or wait for [0-9.]+m?s \| - \|/),
      "\(outcome)")
    #expect(outcome.code == 0 && outcome.output.contains("cassandra: --fail: "))
    #expect(Program.run(command + "'kill n99'").code == 2)
  }

  /// The clients of the site without a majority are a half of all, or a third.
  @Test func comparison_saysHowMuchIsLeft_ofTheClientsOfAllSites() {
    let outcome = Program.shell(
      """
      "$CT" new --kind mongodb --nodes a=1,b=2 > two.yaml
      "$CT" new --kind mongodb --nodes a=1,b=1,c=1 > three.yaml
      "$CT" risks two.yaml three.yaml --set workload.rate=50 --at 4s --for 5s --format md
      """)
    let shares = outcome.cells("Data center is partitioned").compactMap {
      $0.matches(of: /(\d+)%/).last.flatMap { Int($0.1) }
    }
    #expect(shares.count == 2 && abs(shares[0] - 50) <= 7 && abs(shares[1] - 33) <= 7, "\(outcome)")
    #expect(outcome.output.contains("Healthy mean read"))
  }

  /// A majority of three survives the loss of any site, and one of four needs both sites.
  @Test func opening_tellsThreeSitesFromTwo() {
    let openings = ["a=1,b=1,c=1", "a=2,b=2"].map { nodes in
      Program.shell(
        """
        "$CT" new --kind etcd --nodes \(nodes) > e.yaml
        "$CT" risks e.yaml --set workload.rate=50 --at 3s --for 5s > r; head -1 r
        """
      ).output
    }
    #expect(!openings[0].contains("but not") && openings[1].contains("but not a data center"))
  }

  /// Patroni replaces a frozen primary, but clients without a limit on their wait never leave it.
  @Test func opening_tellsStuckClientsFromAClusterThatIsDown() {
    let output = Program.run("risks postgres --set workload.rate=50 --set client.timeout=120s")
      .output
    #expect(output.hasPrefix("The cluster survives losing any one node"), "\(output)")
    #expect(output.contains("clients go on sending it 100% of requests"), "\(output)")
  }

  @Test(arguments: [
    ("cassandra", "Client: the Java driver, timeout 2s, R=QUORUM W=QUORUM."),
    ("consul", "Client: an agent, rpc_hold_timeout 7s, reads default."),
    ("etcd", "Client: clientv3 with Kubernetes' keepalive, timeout 7s, reads linearizable."),
  ])
  func page_namesItsClient(product: String, line: String) {
    let output = Program.run("risks \(product) --fail 'kill n2' --set workload.rate=50").output
    #expect(output.contains(line), "\(output)")
  }

  /// With this seed, the election happens to be quicker than with any remedy.
  @Test func fix_isSoughtWithASecondSeed() {
    let output = Program.run("risks etcd --fail 'kill n1' --set workload.rate=100 --seed 2").output
    #expect(output.contains("election-timeout") && !output.contains("Nothing that was tried"))
  }

  @Test func run_countsTheRequestsThatWaited() throws {
    let outcome = Program.shell(
      """
      "$CT" new --kind mongodb --nodes a=1,b=2 > m.yaml
      echo 'actions: [{at: 2s, kill: n1}]' >> m.yaml
      "$CT" run m.yaml --set workload.rate=50 --for 20s
      """)
    let line = try #require(
      outcome.output.firstMatch(of: /(\d+) of [\d,]+ requests .* waiting over 1s/), "\(outcome)")
    // The election takes 10 to 11.5s, and the requests of its last second wait less.
    #expect((410...570).contains(Int(line.1)!))
  }

  /// No majority can be in both of two data centers.
  @Test func fix_forTheLossOfEitherSite_needsAThird() {
    let lead = Program.shell(
      #""$CT" new --kind etcd --nodes a=2,b=2 > c.yaml; "$CT" risks c.yaml --set workload.rate=50 --at 4s"#
    ).output.split(separator: "\n").prefix(3).joined(separator: "\n")
    #expect(lead.contains("Any data center goes down"), "\(lead)")
    #expect(lead.contains("a third") && !lead.contains("Take the vote"), "\(lead)")
  }

  /// Runs `risks` on a new cluster with these planned actions, first for the text and then for the JSON.
  private static func risks(
    _ cluster: String, plan: String = "", at: String = "6s", _ options: String
  )
    -> (lines: [Substring], json: Substring)
  {
    let command = #""$CT" risks c.yaml --set workload.rate=100 --at \#(at) \#(options)"#
    let lines = Program.shell(
      """
      "$CT" new --kind \(cluster) > c.yaml
      echo '\(plan.isEmpty ? "" : "actions: [\(plan)]")' >> c.yaml
      \(command); \(command) --format json
      """
    ).output.split(separator: "\n")
    return (lines.dropLast(), lines.last ?? "")
  }

  @Test(arguments: [
    (
      "postgresql --nodes 3", "delay n1 600ms", "100% wait from then on",
      #""worst": {"harm": "waited", "share": 1, "of": "requests", "other_share": null, "from_s": 0, "until_s": null"#,
      #""end": {"harm": "waited", "share": 1, "of": "requests""#
    ),
    (
      "redis --nodes 3 --min-replicas 2", "kill n1", "and 100% of writes still fail at the end",
      #""worst": {"harm": "failed", "share": 1, "of": "requests""#,
      #""end": {"harm": "failed", "share": 1, "of": "writes""#
    ),
    ("postgresql --nodes 3", "kill n1", "100% fail for 2", #""until_s": 2"#, #""end": null"#),
    ("etcd --nodes 3", "kill n3", "no errors", #""worst": null"#, #""end": null"#),
    (
      "kafka --nodes 3 --shards 1 --write 1 --min-insync 3", "kill n3", "consumers get nothing new",
      #""worst": {"harm": "nothing-new", "share": null}"#, #""end": {"harm": "nothing-new""#
    ),
  ])
  func textAndJSON_haveTheSameFacts(
    cluster: String, failure: String, text: String, worst: String, end: String
  ) {
    let (lines, json) = Self.risks(cluster, "--fail '\(failure)'")
    #expect(lines.first?.contains(text) == true, "\(lines)")
    #expect(json.contains(worst) && json.contains(end), "\(json)")
  }

  @Test func refusedAction_comesFirst_andIsNotClaimed() {
    let (lines, json) = Self.risks(
      "etcd --nodes 3", plan: "{at: 5s, decommission: n3}", "--fail 'kill leader'")
    #expect(lines.first?.hasPrefix("The cluster refused decommission n3 at 5s") == true, "\(lines)")
    #expect(!lines.contains { $0.contains(/Every run includes|measured|documented/) }, "\(lines)")
    #expect(json.contains(#""actions_applied": [], "actions_refused": ["decommission n3"]"#))
    #expect(json.contains(#""basis": "generic""#), "\(json)")
  }

  /// A run records 256 refusals. Only the first of these kills finds n3 alive.
  @Test func everyRefusedAction_isListed() {
    let plan = Array(repeating: "{at: 1s, kill: n3}", count: 300).joined(separator: ", ")
    let json = Self.risks("etcd --nodes 3", plan: plan, "--fail 'slow n2'").json
    #expect(json.contains(#""actions_applied": ["kill n3"],"#), "\(json)")
    #expect(json.ranges(of: #""kill n3""#).count == 300)
  }

  @Test(arguments: [
    ("riak --nodes 5 --read one", #"answers "not found""#),
    (
      "postgresql --nodes 2",
      "assuming dedicated voters (on the data nodes: 100% fail from then on)"
    ),
  ])
  func whatReversesAVerdict_isInTheFirstLine(cluster: String, caveat: String) {
    for options in ["--fail 'kill n1'", "--for 2s --set workload.rate=20"] {
      let lines = Self.risks(cluster, options).lines
      #expect(lines.first?.contains(caveat) == true, "\(lines)")
    }
  }

  @Test func sequences_areSearchedOnlyOnRequest() {
    let command = "risks default --fail 'kill n1' --for 1s --set workload.rate=20"
    #expect(Program.run(command).output.contains("Only single failures were tried"))
    #expect(!Program.run(command + " --format json").output.contains("sequences"))
    let output = Program.run(
      command + " --set storage.n=1 --set storage.r=1 --set storage.w=1 --sequences --format json"
    ).output
    #expect(output.contains(/"harm": "lost-writes", "tries": \d+, "needs": "wipe"/))
    #expect(output.contains(/"actions": \[\{"at": 20(\.0)?, "action": "wipe n\d"\}\]/))
  }
}

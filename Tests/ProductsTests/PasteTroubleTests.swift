import Testing

@testable import Products

/// A paste is read to its end, and a prompt ends the output before it.
@Suite struct PasteTroubleTests {
  private typealias Paste = PasteSignTests

  private static let samples = [
    "nodetool-racks", "redis-six", "etcd-member-list", "etcd-three", "consul-members",
    "redis-info-replication", "kafka-two-topics", "patroni-pair", "mongodb-arbiter",
    "postgres-async", "postgres-expanded",
  ]

  private static func notes(_ text: String) throws -> [String] {
    try UserCluster(pasting: text).remarksOnPaste
  }

  @Test(
    arguments: samples,
    [
      "Error: dial tcp 10.0.0.3:2379: connect: connection refused",
      "MongoServerError: node is recovering", "UNREACHABLE: [10.0.0.3]",
      "| https://10.0.0.3:2379 | false | 5s | context deadline exceeded |",
      "# db3 is down", "db3 -> unreachable", "ERROR> no route to db3", "Error: peer disconnected",
      "$ Error: connection refused", "me@db:~# nodetool: Failed to connect", "db> no route to host",
    ])
  func lineThatTellsOfTrouble_isNamed(_ name: String, _ line: String) throws {
    let text = try PastedClusterTests.text(name)
    let last = text.count(where: \.isNewline) + 3
    for (pasted, number) in [
      ("\(text)\n$ check\n\(line)\n", last), ("\(line)\n$ status\n\(text)", 1),
    ] {
      #expect(try Self.notes(pasted).count { $0.contains("line \(number) ('") } == 1)
    }
  }

  @Test(arguments: samples, ["$", "me@mac ~ %", "(venv) [me@db ~]$", "db=#"])
  func outputOfTheNextCommand_isCounted_andChangesNothing(_ name: String, _ prompt: String) throws {
    let text = try PastedClusterTests.text(name)
    for output in ["6", "state | idle", "| 1 | 2 | 3 | 4 | 5 | 6 |", "Unreachable: 0"] {
      let longer = "\(text)\n\(prompt) count --failed\n\(output)\n"
      var read = try PastedCluster.read(longer)
      #expect(read?.notes.popLast()?.hasPrefix("1 pasted line is not used") == true)
      #expect(try read == PastedCluster.read(text), "\(output)")
    }
  }

  @Test func clusterWithoutALeader_isAlreadyDown_unlessTheCommandLaterWorks() throws {
    let failed =
      try PastedClusterTests.text("consul-members") + "$ consul operator raft list-peers\n"
      + "Error getting peers: Unexpected response code: 500 (No cluster leader)\n"
    func isDown(_ text: String) throws -> Bool {
      try #require(try PastedCluster.read(text)).assumptions.contains {
        $0.doubt?.concernsEverything == true
      }
    }
    #expect(try isDown(failed))
    #expect(
      try !isDown(failed + "$ consul operator raft list-peers\n" + Paste.peers("follower true 3")))
  }

  @Test func clientThatReadsTheStream_isNoReplica() throws {
    let text =
      "role:master\nconnected_slaves:1\nslave0:ip=10.0.0.9,port=0,state=online,offset=0,lag=1"
    #expect(try UserCluster(pasting: text).nodeCount == 1)
    #expect(try Self.notes(text).contains { $0.contains("port 0") })
  }

  @Test(arguments: [
    (Paste.patroni("| running | 3 | |"), "an unknown lag"),
    (
      Paste.replicaSet("stateStr: 'SECONDARY', infoMessage: 'Could not find a source'"),
      "'could not'"
    ),
  ])
  func doubtfulMember_getsANote(_ text: String, _ words: String) throws {
    #expect(try Self.notes(text).count { $0.contains(words) } == 1)
  }
}

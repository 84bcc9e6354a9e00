import ClusterSim
import Testing

@testable import ScenarioFiles

/// Requests by hand with `as`, `from` and `holding`, on three nodes without traffic.
@Suite struct ScriptedRequestTests {
  private struct Cluster {
    var simulation: Simulation

    init(_ overrides: String...) throws {
      let text = "nodes: 3\ncache: {enabled: false}\nworkload: {rate: 0, keys: 1}"
      let scenario = try Scenario.read(Array(text.utf8), file: "three").applying(
        overrides: overrides)
      simulation = try Simulation(scenario.configuration)
    }

    /// Applies an action and waits. Returns the trace number of the latest request.
    @discardableResult
    mutating func act(_ text: String, wait seconds: Double = 1) throws -> UInt64 {
      try simulation.inject(ActionGrammar.parse(text, names: ActionNames(of: simulation)))
      let number = simulation.traces.count
      simulation.run(until: simulation.now + .seconds(seconds))
      #expect(simulation.messagesBalance)
      return number
    }

    /// The number of the write that a read returns, which is 0 for none.
    mutating func read(_ words: String) throws -> UInt64? {
      let number = try act("read " + words)
      let trace = try #require(simulation.traces.trace(number))
      return trace.outcome == .ok ? trace.value : nil
    }

    func outcome(_ number: UInt64) -> OperationTrace.Outcome? {
      simulation.traces.trace(number)?.outcome
    }

    mutating func refusal(_ text: String) -> String {
      do { try act(text) } catch {
        return (error as? ActionError)?.message ?? (error as? LineError)?.message ?? ""
      }
      return "accepted"
    }
  }

  @Test(arguments: [
    ("storage.read_repair", "false", 0), ("storage.blocking_read_repair", "true", 1),
    ("storage.read_write_back", "true", 1),
  ])
  func laterQuorum_missesAWriteInProgress_unlessReadsWriteBack(
    path: String, value: String, second: UInt64
  ) throws {
    var cluster = try Cluster("storage.read_repair=false", "storage.w=3", "\(path)=\(value)")
    try cluster.act("write x as writer holding n2 n3")
    #expect(try cluster.read("x as first from n1 n2") == 1)
    #expect(try cluster.read("x as second from n2 n3") == second)
    #expect(cluster.simulation.checker.linearizable == (second == 0 ? .no : .yes))
  }

  @Test(arguments: ["tcp", "udp"]) func heldWrite_outlastsItsTimeouts(transport: String) throws {
    var cluster = try Cluster("network.transport=\(transport)", "client.retries=2")
    let write = try cluster.act("write x holding n2 n3", wait: 12)
    #expect(cluster.outcome(write) == .pending && cluster.simulation.heldMessageCount == 2)
    let other = try cluster.act("write y via n1")
    #expect(cluster.outcome(other) == .ok)
    try cluster.act("release")
    #expect(cluster.outcome(write) == .ok && cluster.simulation.hintsStored == 0)
    #expect(cluster.refusal("release").hasPrefix("no message is held"))
  }

  @Test func releasedWrite_timesOut_ifItsReplicasHaveDied() throws {
    var cluster = try Cluster()
    let write = try cluster.act("write x holding n2 n3")
    for action in ["kill n2", "kill n3"] { try cluster.act(action) }
    try cluster.act("release", wait: 5)
    #expect(cluster.outcome(write) == .info)
  }

  @Test(arguments: ["w", "x", "y", "z"]) func heldMessages_areNumberedByNode(key: String) throws {
    var cluster = try Cluster("storage.read_repair=false", "storage.r=1")
    let write = try cluster.act("write \(key) via n1 holding n3 n2")
    #expect(cluster.simulation.heldMessageNumbers == [1, 2])
    try cluster.act("release 2")
    #expect(cluster.outcome(write) == .ok)
    #expect(try cluster.read("\(key) from n2") == 0 && cluster.read("\(key) from n3") == 1)
    #expect(cluster.refusal("drop 2") == "message 2 is no longer held; 1 is")
    #expect(cluster.refusal("release 7") == "message 7 is not held; 1 is")
  }

  @Test func droppedWrite_timesOut_andOnlyHoldingReplicasHoldsItsHints() throws {
    for (held, hints) in [("n2 n3", [Int]()), ("replicas", [3, 4])] {
      var cluster = try Cluster("storage.r=1")
      let write = try cluster.act("write x via n1 holding \(held)")
      try cluster.act("drop 1", wait: 3)
      #expect(cluster.outcome(write) == .pending)
      // A held hint is not sent again, however long it waits.
      try cluster.act("drop 2", wait: 10)
      #expect(cluster.outcome(write) == .info)
      if hints.isEmpty {
        #expect(try cluster.read("x from n3") == 1)
        continue
      }
      #expect(cluster.simulation.heldMessageNumbers == hints)
      #expect(try cluster.read("x from n3") == 0)
      try cluster.act("drop 4")
      #expect(cluster.simulation.heldMessageNumbers == [3, 5])
      try cluster.act("release")
      #expect(try cluster.read("x from n3") == 1 && cluster.simulation.hintsWaiting == 0)
    }
  }

  @Test func holdingReplicas_holdsTheReadRepair() throws {
    var cluster = try Cluster()
    for action in ["write x via n1 holding replicas", "read x via n1 holding replicas"] {
      try cluster.act(action)
    }
    for action in ["release 3", "release 4"] { try cluster.act(action) }
    #expect(cluster.simulation.heldMessageNumbers == [1, 2, 5, 6])
    try cluster.act("release 6")
    let replicas = cluster.simulation.storageNodes
    #expect(
      replicas.map { cluster.simulation.versionTime(ofKey: "x", on: $0) ?? .zero > .zero }
        == [true, false, true])
  }

  @Test(arguments: ["primary-replica", "multi-primary"])
  func heldLog_arrivesInOrder_andIsNeverDropped(engine: String) throws {
    var cluster = try Cluster(
      "storage.engine=\(engine)", "storage.shards=1", "replication.mode=async")
    for _ in 1...2 { try cluster.act("write x via n1 holding n3") }
    #expect(cluster.refusal("release 2") == "a log arrives in order; release message 1 first")
    #expect(cluster.refusal("drop 1").contains("never dropped"))
    try cluster.act("release 1", wait: 3)
    #expect(try cluster.read("x from n3") == 1 && cluster.simulation.heldMessageNumbers == [2])
    try cluster.act("release 2")
    try cluster.act("write x via n1")
    #expect(try cluster.read("x from n3") == 3 && cluster.simulation.heldMessageCount == 0)
  }

  @Test func read_fromFewerThanR_fails() throws {
    var cluster = try Cluster()
    #expect(try cluster.read("x from n1") == nil)
  }

  @Test(arguments: ["cache-aside", "read-through"]) func heldFill_cachesAStaleValue(mode: String)
    throws
  {
    var cluster = try Cluster("cache.enabled=true", "cache.mode=\(mode)", "cache.ttl=1h")
    try cluster.act("write k")
    #expect(try cluster.read("k as reader holding c-here") == 1)
    try cluster.act("write k as writer")
    try cluster.act("release")
    #expect(try cluster.read("k") == 1 && cluster.read("k via n1") == 2)
  }

  @Test(arguments: ["primary-replica", "multi-primary"])
  func heldLog_staysBehindFromThatWriteOn(engine: String) throws {
    var cluster = try Cluster(
      "storage.engine=\(engine)", "storage.shards=1", "replication.mode=async")
    for action in ["write x via n1", "write x via n1 holding n3"] { try cluster.act(action) }
    try cluster.act("write y via n1", wait: 12)
    #expect(
      try ["x from n2", "x from n3", "y from n2", "y from n3"].map { try cluster.read($0) } == [
        2, 1, 3, 0,
      ])
    #expect(cluster.simulation.heldMessageCount == 2)
    try cluster.act("release")
    #expect(try cluster.read("x from n3") == 2 && cluster.read("y from n3") == 3)
  }

  @Test func namedClients_haveTheirOwnSessionsAndContexts() throws {
    var cluster = try Cluster("storage.versions=vector", "storage.merge=union")
    let numbers = try ["write x as a", "write x as b", "write x as a"].map { try cluster.act($0) }
    let processes = numbers.map { cluster.simulation.traces.trace($0)?.process }
    #expect(processes[0] == processes[2] && processes[0] != processes[1])
    // The second write of `a` replaces its first, but knows nothing of `b`'s.
    try cluster.act("read x")
    #expect(cluster.simulation.siblingMetrics.maxSiblings == 2)
  }

  @Test func senselessRequests_areRefusedWithAReason() throws {
    var ring = try Cluster("storage.n=2")
    let outsider = try #require(
      ring.simulation.storageNodes.first { !ring.simulation.replicas(ofKey: "x").contains($0) })
    let name = ring.simulation.host(outsider).name
    for action in ["read x from \(name)", "write x holding \(name)"] {
      #expect(ring.refusal(action).hasPrefix("\(name) is not a replica of x; its replicas are"))
    }
    #expect(ring.refusal("read x from n1 via n2").hasPrefix("'via' is out of place"))
    #expect(ring.refusal("write x from n1").hasPrefix("unexpected argument 'from'"))
    var raft = try Cluster("storage.engine=raft")
    for action in ["read x from n1", "write x holding n1"] {
      #expect(raft.refusal(action).contains("Raft"))
    }
  }

  @Test(arguments: [
    ("[{name: A, tokens: [0]}, {name: B, tokens: [9, 0]}]", "", "s:1:55: token 0 is given twice"),
    ("[{name: A, tokens: [16]}]", "", "s:1:28: A's token at position 16 is outside the ring"),
    ("[{name: A, tokens: [0]}]", "join: E at 0", "s:4:26: A already has the token 0"),
    (
      "[{name: A, tokens: [0]}, {name: B, tokens: [8]}]", "read: 3 from A",
      "s:4:26: A is not a replica of 3"
    ),
  ])
  func mistakesInAFile_haveTheirPlace(nodes: String, action: String, expected: String) {
    let text =
      "nodes: \(nodes)\nring: {size: 16}\nstorage: {n: 1, r: 1, w: 1}\n"
      + (action.isEmpty ? "" : "actions: [{at: 1s, \(action)}]")
    let error = #expect(throws: ScenarioError.self) {
      try Scenario.read(Array(text.utf8), file: "s")
    }
    #expect(error?.description.hasPrefix(expected) == true)
  }

  @Test func keywords_areNotReserved() throws {
    let names = ActionNames(
      nodes: ["n1", "holding"], hosts: ["n1", "holding"], locations: ["here"])
    #expect(
      try ActionGrammar.parse("read as as via from n1 holding", names: names)
        == .read(key: "as", via: nil, script: .init(client: "via", replicas: ["n1", "holding"])))
    for text in [
      "read x as a via n1 from n1 n2 holding n3", "append holding as holding n1",
      "join E in here at -8", "read x from n1 holding replicas c-here",
    ] {
      #expect(try ActionGrammar.parse(text).text == text)
    }
  }
}

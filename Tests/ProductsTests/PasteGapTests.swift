import ClusterSim
import Studies
import Testing

@testable import Products
@testable import ScenarioFiles

/// What a reader fills in is an assumption, and no output in a paste is dropped in silence.
@Suite struct PasteGapTests {
  private typealias Paste = PasteSignTests

  private static func text(_ name: String) throws -> String { try PastedClusterTests.text(name) }

  private static func results(_ text: String, _ failure: String, options: String = "") throws
    -> FailureResults
  {
    let scenario = try ProductFailure.cluster(options, pasting: text).scenario()
      .applying(overrides: ["workload.rate=40", "workload.keys=100"])
    var study = try ProductFailure.study(scenario, of: failure)
    study.results.reversals = try study.reversals(Work())
    return study.results
  }

  private static func members(_ hosts: String...) -> String {
    "$ etcdctl member list\n"
      + hosts.enumerated().map {
        "00000000000000a\($0), started, e\($0), http://\($1):2380, http://\($1):2379, false\n"
      }.joined()
  }

  @Test(arguments: [
    ("etcd-member-list", "kill etcd-3", "etcd-1 leads (if etcd-3 does: "),
    ("consul-members", "kill a", "a leads (if b does: no errors)"),
    ("patroni-no-sync-standby", "kill db1", "no standby qualifies: 100% fail from then on"),
    ("redis-info-replication", "kill n1", "Sentinel (without it: 100% fail from then on"),
    ("postgres-async", "kill primary", "no failover manager (with Patroni: 100% fail for"),
    ("mongodb-arbiter", "kill db1", "w:1 (with w:majority: 100% of writes fail"),
  ])
  func otherUsualValue_standsBesideTheVerdictThatItReverses(
    _ name: String, _ failure: String, _ words: String
  ) throws {
    let texts = try Self.results(Self.text(name), failure).reversals.map(\.text)
    #expect(texts.contains { $0.contains(words) }, "\(texts)")
  }

  @Test(arguments: [("kill e3", true), ("kill e1", false)])
  func leaderThatIsShown_isNoAssumption(_ failure: String, _ isHarmful: Bool) throws {
    let results = try Self.results(Self.text("etcd-is-leader"), failure)
    #expect(results.risks[0].cost?.isHarmful == isHarmful)
    #expect(!results.scenario.assumptions.contains { $0.setting == Assumption.leader })
  }

  @Test func assumedLeader_lastsUntilAnotherIsListedFirst() throws {
    var scenario = try UserCluster(pasting: Self.text("consul-members")).scenario()
    #expect(scenario.currentAssumptions.contains { $0.setting == Assumption.leader })
    scenario.configuration.shards = [["b", "a", "c"]]
    #expect(!scenario.currentAssumptions.contains { $0.setting == Assumption.leader })
  }

  @Test(arguments: [
    ("patroni-quorum", "kill pg1,kill pg3", Basis.generic),
    ("vault-peers", "kill vault2", .generic),
    ("patroni-pair", "kill pg2", .measured),
  ])
  func simplifiedProduct_isGeneric(_ name: String, _ failure: String, _ basis: Basis) throws {
    #expect(try Self.results(Self.text(name), failure).rows[0].evidence?.basis == basis)
  }

  @Test(arguments: [
    ("$ nomad operator raft list-peers\n", "4000", "from Nomad"), ("", "8201", "from Vault"),
    ("", "4000", "Consul is assumed"),
  ])
  func peersOfAnotherProduct_areNamed(_ command: String, _ port: String, _ words: String) throws {
    let text = command + Paste.peers("follower true 3").replacing("8300", with: port)
    #expect(try UserCluster(pasting: text).remarksOnPaste.count { $0.contains(words) } == 1)
  }

  @Test func patronisConfiguration_answersTheMode() throws {
    let text = try Self.text("patroni-pair") + "$ patronictl show-config\nsynchronous_mode: true\n"
    #expect(try UserCluster(pasting: text).chosenWrite?.id == "sync")
    #expect(try UserCluster(pasting: text + "synchronous_mode_strict: on\n").write.id == "strict")
  }

  @Test(arguments: [("etcd", "etcd"), ("patroni", "postgresql"), ("kafka", "kafka")])
  func kind_choosesAmongOutputs_andTheOthersAreNamed(_ kind: String, _ id: String) throws {
    let text = try Self.text("patroni-and-etcd") + "$ topics\n" + Self.text("kafka-two-topics")
    let pasted = try #require(try PastedCluster.read(text, kind: Product.find(kind)))
    #expect(pasted.product == id)
    #expect(pasted.notes.count { $0.contains("also contains") } == (id == "postgresql" ? 1 : 2))
  }

  @Test func tableOfAsManyColumns_withoutAPrompt_addsNoMembers() throws {
    let etcd =
      "| ID | STATUS | NAME | PEER ADDRS | CLIENT ADDRS | IS LEARNER |\n"
      + "| 00000000000000a1 | started | e | http://e:2380 | http://e:2379 | false |\n"
    let patroni = try Self.text("patroni-pair")
    for text in [patroni + etcd, etcd + patroni] {
      let cluster = try UserCluster(pasting: text)
      #expect(cluster.nodeNames == ["pg1", "pg2"] && cluster.voterCount == 1)
    }
  }

  @Test func stoppedReplicas_cannotTakeOver_butTheirEtcdRuns() throws {
    let results = try Self.results(Self.text("patroni-and-etcd"), "kill db1")
    #expect(results.outage == nil && results.risks[0].cost?.isLasting == true)
  }

  @Test(arguments: [
    (members("10.0.0.11", "10.0.0.12"), 0, false), (members("10.9.0.1"), 1, false),
    (members("10.0.0.11", "10.0.0.12", "10.9.0.1"), 3, true),
  ])
  func etcdBesidePatroni_givesItsVoters(_ etcd: String, _ count: Int, _ isGeneric: Bool) throws {
    let scenario = try UserCluster(pasting: Self.text("patroni-pair") + etcd).scenario()
    #expect(scenario.configuration.voters.count == count)
    #expect(scenario.assumptions.contains(where: \.isGeneric) == isGeneric)
    #expect(!scenario.assumptions.contains { $0.setting == "replication.voters" })
  }

  @Test(arguments: [
    "0, started, proxy, , 127.0.0.1:23790\n",
    "| ID | STATUS | NAME | PEER ADDRS | CLIENT ADDRS |\n| 0 | started | a | | 127.0.0.1:23790 |\n",
  ])
  func proxies_areNoCluster(_ text: String) {
    let error = #expect(throws: PasteError.self) { try PastedCluster.read(text) }
    #expect(error?.message.contains("gRPC proxies") == true)
  }

  @Test func legendWithMoreStates_isNoTrouble() throws {
    #expect(try UserCluster(pasting: Self.text("nodetool-dse")).remarksOnPaste == [])
  }
}

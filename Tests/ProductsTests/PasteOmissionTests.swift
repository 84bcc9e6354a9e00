import ClusterSim
import Studies
import Testing

@testable import Products
@testable import ScenarioFiles

/// A paste says what it can't show, and what a user does to it doesn't change the cluster.
@Suite struct PasteOmissionTests {
  private typealias Paste = PasteSignTests

  private static let samples = [
    "nodetool-racks", "redis-six", "etcd-member-list", "etcd-status-plain", "consul-members",
    "redis-info-replication", "kafka-two-topics", "patroni-pair", "mongodb-arbiter",
    "postgres-async",
  ]

  @Test(arguments: samples)
  func quotingAndRemarks_changeNothing_butRemarksAreCounted(_ name: String) throws {
    let text = try PastedClusterTests.text(name)
    let (lines, expected) = (text.split(whereSeparator: \.isNewline), try PastedCluster.read(text))
    for (prefix, suffix) in [
      ("    > ", ""), ("> > ", ""), ("# ", ""), ("", "   # just added"), ("", " <- this one"),
    ] {
      let edited = lines.map { prefix + $0 + suffix }.joined(separator: "\n")
      var read = try PastedCluster.read(edited)
      if !suffix.isEmpty { #expect(read?.notes.popLast()?.contains("not used") == true) }
      #expect(read == expected, "\(prefix)\(suffix)")
    }
    let cluster = try UserCluster(pasting: text)
    #expect(cluster.notes.count { $0.assumption.note == expected?.omission } == 1)
  }

  @Test(arguments: ["xxx", "10.0.x.x", "<ip>", "***", "REDACTED"])
  func maskedAddresses_areNotOneMachine(_ address: String) throws {
    let replica = "ip=\(address),port=6379,state=online,offset=5,lag=0"
    let cluster = try UserCluster(pasting: "role:master\nslave0:\(replica)\nslave1:\(replica)\n")
    #expect(try cluster.nodeCount == 3 && cluster.scenario().configuration.zones.isEmpty)
    #expect(cluster.remarksOnPaste.contains { $0.contains("masked") })
  }

  @Test func listThatShowsNoDeadMembers_isAlsoTriedWithOneDown() throws {
    for text in [try PastedClusterTests.text("etcd-member-list"), Paste.peers("follower true 3")] {
      let scenario = try UserCluster(pasting: text).scenario()
      let other = scenario.assumptions.compactMap {
        $0.doubt?.alternative(to: scenario.configuration)
      }
      #expect(other.flatMap { $0.actions.map(\.action.verb) } == [.kill])
    }
  }

  @Test(arguments: [
    ("etcd-status-plain", true), ("consul-members", true), ("patroni-pair", true),
    ("redis-info-replication", true), ("postgres-async", true), ("etcd-one-silent", false),
    ("etcd-member-list", false), ("nodetool-racks", false),
  ])
  func listThatLeavesOutDeadMembers_saysSoBesideTheVerdict(_ name: String, _ says: Bool) throws {
    let scenario = try UserCluster(pasting: PastedClusterTests.text(name)).scenario()
    let doubts = scenario.openDoubts(after: [.kill(host: "n1")]).map(\.assuming)
    #expect(doubts.contains("no member is missing") == says)
  }

  @Test(arguments: ["|--$ docker exec db1 \\\n  patronictl list", "|-[me@db]-[~]", "| me $ ls"])
  func promptThatBeginsWithABar_isNoRow(_ prompt: String) throws {
    let text = try PastedClusterTests.text("patroni-pair")
    #expect(
      try PastedCluster.read(prompt + "\n" + text)?.layout == PastedCluster.read(text)?.layout)
  }

  @Test func nodeWithoutTokens_holdsNoData() throws {
    let rows = [256, 256, 0].enumerated().map { "UN 10.0.0.\($0) 1.2 GiB \($1) ? id-\($0) r1\n" }
    let cluster = try UserCluster(pasting: "Datacenter: dc1\n" + rows.joined())
    #expect(cluster.nodeCount == 2 && cluster.remarksOnPaste.contains { $0.contains("tokens") })
  }

  @Test func damagedRowOfEtcd_isLeftOutWithANote() throws {
    let text = try PastedClusterTests.text("etcd-member-list").replacing("etcd-2", with: "a, b, c")
    let cluster = try UserCluster(pasting: text)
    #expect(cluster.nodeCount == 2 && cluster.remarksOnPaste.contains { $0.contains("line 2 (") })
  }

  @Test func filteredOutput_saysSo() throws {
    let masters = try PastedClusterTests.text("redis-six").split(separator: "\n")
      .filter { $0.contains("master") }.joined(separator: "\n")
    let remarks = try UserCluster(pasting: "$ redis-cli cluster nodes | grep master\n" + masters)
      .remarksOnPaste
    #expect(remarks.contains { $0.contains("`grep`") })
    #expect(remarks.contains { $0.contains("filtered out") })
  }

  @Test(arguments: [
    (
      Paste.redisInfo("state=wait_bgsave,offset=0,lag=0"),
      "{acknowledges: false, lag: 60s, seeded: false}"
    ),
    (
      Paste.redisInfo(
        "state=wait_bgsave,offset=0,lag=0,type=rdb-channel",
        more: "slave1:ip=10.0.0.2,port=6379,state=bg_transfer,offset=0,lag=0,type=main-channel"),
      "{acknowledges: false, lag: 60s, seeded: false}"
    ),
    (Paste.patroni("Replica | running | 2 | 0 |"), "{acknowledges: false, lag: 60s}"),
    (
      Paste.replicaSet("stateStr: 'RECOVERING', optimeDate: ISODate('2026-03-01T00:00:05Z')"),
      "{} {promotable: false}"
    ),
  ])
  func member_isPromotedAndCountedAsByItsProduct(_ text: String, _ followers: String) throws {
    let nodes = try UserCluster(pasting: text).layout.nodes
    #expect(nodes.dropFirst().map(\.properties.yaml).joined(separator: " ") == followers)
  }

  private static let ring = """
    Datacenter: dc1
    ==========
    Address    Rack        Status State   Load      Owns     Token
                                                             9000000000000000000
    10.0.0.1   rack1       Up     Normal  76.8 KiB  70.00%   -9223372036854775808
    10.0.0.2   rack1       Down   Normal  ?         60.00%   -300
    10.0.0.3   rack1       Up     Normal  66.5 KiB  70.00%   17
    10.0.0.1   rack1       Up     Normal  76.8 KiB  70.00%   9000000000000000000

    """

  @Test func nodetoolRing_givesTheRealTokens() throws {
    var cluster = try UserCluster(pasting: Self.ring)
    let configuration = try cluster.scenario().configuration
    #expect(
      configuration.nodes.map(\.tokens) == [[.min, 9_000_000_000_000_000_000], [-300], [17]])
    #expect(cluster.replicationFactor == 2 && cluster.downHosts == ["n2"])
    #expect(configuration.warnings.isEmpty && !cluster.file.contains("invented"))
    #expect(configuration.inventedPlacement(assuming: []) == nil)
    try cluster.apply(nodes: "4")
    #expect(try !cluster.scenario().configuration.hasTokens && cluster.file.contains("invented"))
  }

  /// The tokens are those of cassandra-driver. The keys end within and after each half of a block.
  @Test(
    arguments: [
      ("user:20", 7_163_857_271_664_344_666), ("12345678", 4_272_337_174_398_058_908),
      ("123456789", 4_360_720_697_772_133_540), ("0123456789abcdef", 5_467_490_433_528_156_583),
      ("a key that is longer than two blocks of it", -1_797_506_468_912_780_972),
      ("café-ключ", 8_828_575_347_665_510_227), ("日本語のキー", -6_915_128_621_077_656_969),
    ] as [(String, Int64)])
  func keyOnAPastedRing_hasCassandrasToken(_ key: String, _ token: Int64) throws {
    let simulation = try UserCluster(pasting: Self.ring).simulation()
    #expect(simulation.token(ofKey: key) == UInt64(bitPattern: token))
  }

  /// The key's token is below the first, so the walk begins with the three nodes of rack a.
  @Test func spareReplicas_goToTheNextNodesInAnyRack() throws {
    let rows = ["a", "a", "a", "b", "b", "c", "c"].enumerated().map {
      "10.0.0.\($0 + 1) \($1) Up Normal 1 GiB ? \($0 + 1)\n"
    }
    var cluster = try UserCluster(pasting: "Datacenter: dc1\n" + rows.joined())
    try cluster.apply(replicas: "5")
    let simulation = try cluster.simulation()
    let names = simulation.replicas(ofKey: "a").map { simulation.host($0).name }
    #expect(names.sorted() == ["n1", "n2", "n3", "n4", "n6"])
  }

  @Test(arguments: [
    (String(ring.dropLast(6)), "cut off"), (ring.replacing("-300", with: "17"), "twice"),
    (ring.replacing("10.0.0.", with: "x.x.x."), "masked"),
    (ring.replacing("-300", with: "102889564695022956386161396156024583904"), "Murmur3"),
  ])
  func incompleteRing_isRefused(_ text: String, _ words: String) {
    let error = #expect(throws: PasteError.self) { try PastedCluster.read(text) }
    #expect(error?.message.contains(words) == true, "\(error as Any)")
  }
}

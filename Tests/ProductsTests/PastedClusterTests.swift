import ClusterSim
import Testing

@testable import Products
@testable import ScenarioFiles

/// Tests command outputs in the forms in which users paste them: old and new versions, prompts,
/// colors, quotes, wrapped lines and Windows line endings. The names and addresses are made up.
@Suite struct PastedClusterTests {
  static func text(_ name: String) throws -> String {
    let folder = "/" + #filePath.split(separator: "/").dropLast().joined(separator: "/")
    return String(decoding: try FileBytes.read("\(folder)/Pasted/\(name).txt"), as: UTF8.self)
  }

  /// The last column has a word from each note.
  @Test(arguments: [
    ("cassandra-one-dc", "cassandra datacenter1=3 N=3", "assumed"),
    ("cassandra-two-dcs-down", "cassandra eu-west=3 us-east=3 N=6 zones 6", "joined down assumed"),
    ("cassandra-old-windows", "cassandra DC1=4 N=3 zones 2", "ScyllaDB assumed"),
    ("cassandra-mail", "cassandra Cassandra=3 N=3", "ScyllaDB down"),
    ("cassandra-web-page", "cassandra dc-north=5 N=3 zones 5", "assumed"),
    (
      "scylla-three-dcs",
      "scylladb AWS_EU_CENTRAL_1=3 AWS_US_EAST_1=3 GCP_ASIA_SOUTHEAST_1_PRO=3 N=9", "assumed"
    ),
    ("cassandra-kubernetes-colour", "cassandra dc1=3 N=3", "down assumed"),
    ("nodetool-racks", "cassandra eu-west=6 N=3 zones 3", ""),
    ("nodetool-prompt-then-indented", "cassandra eu-west=6 N=3 zones 3", ""),
    ("nodetool-two-copies", "cassandra dc1=3 N=2", ""),
    ("redis-old-failed", "redis-cluster here=6 N=2 n2+n5 n3+n6 n4+n1", "failed address fail? down"),
    ("redis-after-failover", "redis-cluster here=6 N=2 n2+n1 n3+n5 n4+n6", "failed down"),
    ("redis-nine-wrapped", "redis-cluster here=9 N=3 n1+n4+n7 n2+n5+n8 n3+n6+n9", "16,383"),
    (
      "redis-replica-on-masters-host", "redis-cluster here=6 N=2 zones 3 n1+n4 n2+n5 n3+n6",
      "share same"
    ),
    ("redis-info-replication", "redis here=3 N=3", "manager beside"),
    ("etcd-three", "etcd here=3 N=3 n1+n2+n3", ""), ("etcd-one-silent", "etcd here=3 N=3", "down"),
    ("etcd-old-five", "etcd here=5 N=5 n1+n2+n3+n4+n5", ""),
    ("etcd-learner-wrapped", "etcd here=4 N=3 n1+n2+n3", "learner"),
    ("etcd-member-list", "etcd here=3 N=3", "leader dead"),
    ("etcd-status-plain", "etcd here=3 N=3", ""),
    ("consul-members", "consul here=3 N=3", "leader"),
    ("patroni-pair", "postgresql here=2 N=2", "synchronous_mode dedicated"),
    ("patroni-three", "postgresql here=3 N=3", "synchronous_mode down dedicated"),
    ("patroni-old-sync", "postgresql here=3 N=3 pg-b+pg-c+pg-a sync", "lag strict dedicated"),
    ("patroni-new-quorum", "postgresql here=2 N=2 pg2+pg1 sync", "tag strict dedicated"),
    ("kafka-two-topics", "kafka here=4 N=1 n101", "__consumer_offsets store dedicated min.insync"),
    ("mongodb-arbiter", "mongodb here=2 N=2 db2+db1", "message"),
    ("mongodb-json-two-down", "mongodb here=4 N=4 n1+n2+n3+n4", "address v1"),
    ("postgres-async", "postgresql-plain here=4 N=4 async", "address manager"),
    (
      "postgres-expanded", "postgresql-plain here=4 N=4 primary+db_b+db_a+db_c sync",
      "db_c address manager"
    ),
    (
      "postgres-csv", "postgresql-plain here=4 N=4 primary+db_b+db_a+db_c sync",
      "db_c address manager"
    ),
    ("postgres-boxed", "postgresql-plain here=4 N=4 n1+n2+n3+n4 sync", "n4 address manager"),
    ("postgres-quorum", "postgresql-plain here=4 N=4 sync", "manager ANY"),
  ])
  func knownOutput_isRead(_ name: String, _ expected: String, _ notes: String) throws {
    let cluster = try UserCluster(pasting: Self.text(name))
    let zones = try cluster.scenario().configuration.zones.count
    var words = [cluster.product.id] + cluster.locations.map { "\($0.name)=\($0.nodes)" }
    words.append("N=\(cluster.replicationFactor)")
    if zones > 0 { words.append("zones \(zones)") }
    words += cluster.shards.map { $0.map { cluster.nodeNames[$0] }.joined(separator: "+") }
    if let write = cluster.chosenWrite { words.append(write.id) }
    #expect(words.joined(separator: " ") == expected)
    let keywords = notes[...].words
    let found = cluster.notes.filter { !$0.isRoutine && $0.question != .nodes }.map(
      \.assumption.note)
    #expect(
      found.count == keywords.count && zip(found, keywords).allSatisfy { $0.contains($1) },
      "\(found)")
    #expect(cluster.problem == nil)
    _ = try Simulation(try cluster.scenario().configuration)
  }

  /// Terminals paste a line end as a carriage return.
  @Test func aTerminalsLineEnds_makeNoDifference() throws {
    for name in ["cassandra-two-dcs-down", "redis-six", "etcd-three", "patroni-three"] {
      let text = try Self.text(name)
      let pasted = text.replacing("\r\n", with: "\n").replacing("\n", with: "\r")
      #expect(try PastedCluster.read(pasted) == PastedCluster.read(text), "\(name)")
    }
  }

  @Test func aRemarkAfterARow_isNotPartOfTheTable() throws {
    for name in ["etcd-three", "patroni-three", "patroni-old-sync"] {
      let text = try Self.text(name)
      let remarked = text.replacing("|\n", with: "|  <- look\n")
      #expect(remarked != text)
      #expect(
        try PastedCluster.read(remarked)?.layout == PastedCluster.read(text)?.layout, "\(name)")
    }
  }

  /// A cluster with named data centers gets a replication factor for each.
  @Test func dataCenters_haveTheirOwnReplicationFactor() throws {
    var cluster = UserCluster()
    try PastedCluster.read(try Self.text("cassandra-two-dcs-down"))?.apply(to: &cluster)
    #expect(cluster.replicas == .each([.init("eu-west", 3), .init("us-east", 3)]))
    #expect(cluster.file.contains("# assumed: replication factor in each data center"))
  }

  @Test(arguments: [
    ("cassandra-no-nodes", "full output of `nodetool status`"),
    ("redis-no-slots", "full output of `redis-cli cluster nodes`"),
    ("etcd-only-itself", "--cluster"), ("patroni-no-titles", "the header row"),
    ("postgres-no-rows", "on the primary"),
  ])
  func whatIsMissing_isAskedFor(_ name: String, _ words: String) throws {
    do throws(PasteError) {
      _ = try PastedCluster.read((try? Self.text(name)) ?? "")
      Issue.record("\(name) was accepted")
    } catch { #expect(error.message.contains(words), "\(error.message)") }
  }

  @Test func otherText_isNotUnderstood() throws {
    for text in [
      "", "hello", "| a | b |\n", "NAME READY STATUS\nshop-0 1/1 Running", "UN 10.0.0.1",
    ] {
      #expect(try PastedCluster.read(text) == nil)
    }
  }

  /// Any prefix or suffix of an output is parsed or rejected, and never crashes the parser.
  @Test func truncatedOutputs_neverCrash() throws {
    for name in [
      "cassandra-mail", "redis-nine-wrapped", "etcd-learner-wrapped", "patroni-old-sync",
      "mongodb-arbiter", "postgres-async", "postgres-expanded", "kafka-two-topics",
    ] {
      let text = try Self.text(name)
      for count in stride(from: 0, to: text.count, by: 37) {
        _ = try? PastedCluster.read(String(text.prefix(count)))
        _ = try? PastedCluster.read(String(text.dropFirst(count)))
      }
    }
  }

  @Test(arguments: [
    "nodetool-racks", "redis-six", "etcd-member-list", "etcd-status-plain", "consul-members",
    "redis-info-replication", "kafka-two-topics", "patroni-pair", "mongodb-arbiter",
    "postgres-async", "postgres-expanded", "postgres-csv",
  ])
  func indentedOutputBetweenPrompts_readsTheSame(_ name: String) throws {
    let text = try Self.text(name)
    let indented = "me@db:~$ status\n    " + text.replacing("\n", with: "\n    ") + "\nme@db:~$ "
    #expect(try PastedCluster.read(indented) == PastedCluster.read(text))
  }

  @Test(arguments: ["postgres-async", "mongodb-json-two-down"], [80, 120, 171])
  func outputThatATerminalWrapped_readsTheSame(_ name: String, _ width: Int) throws {
    let text = try Self.text(name)
    let wrapped = text.split(separator: "\n").flatMap { line in
      stride(from: 0, to: line.count, by: width).map { String(line.dropFirst($0).prefix(width)) }
    }
    #expect(try PastedCluster.read(wrapped.joined(separator: "\n")) == PastedCluster.read(text))
  }

  @Test func standbys_areFoundAfterARemarkAndBetweenTabs_andARowOfUnitsIsNotOne() throws {
    let text = try Self.text("postgres-csv")
    let expected = try PastedCluster.read(text)
    #expect(
      try PastedCluster.read("Here is sync_state, thanks\n" + text)?.layout == expected?.layout)
    #expect(try PastedCluster.read(text.replacing(",", with: "\t")) == expected)
    let cluster = try UserCluster(pasting: text + "id" + String(repeating: ",ms", count: 19))
    #expect(cluster.nodeCount == 4 && cluster.remarksOnPaste.contains { $0.contains("like a row") })
  }

  @Test func tokensAndSettings_reachTheScenario() throws {
    let text = try Self.text("nodetool-two-copies").replacing(
      "256", with: "512", maxReplacements: 1)
    let ring = try UserCluster(pasting: text).scenario().configuration
    #expect(ring.settings.ring.vnodes == 256 && ring.nodes.map(\.weight) == [2, 1, 1])
    let orders = try Self.text("kafka-two-topics").split(separator: "\n").dropFirst(2)
    let kafka = try UserCluster(pasting: orders.joined(separator: "\n")).scenario().configuration
    #expect(
      kafka.shards == [
        ["n101", "n102", "n103"], ["n103", "n104", "n102"], ["n104", "n101", "n103"],
      ])
    #expect(kafka.settings.replication.minInSync == 2)
    let mongodb = try UserCluster(pasting: Self.text("mongodb-json-two-down"))
    #expect(mongodb.chosenTimeout == .seconds(2) && mongodb.downHosts == ["n4", "v1"])
    let postgres = try UserCluster(pasting: Self.text("postgres-async")).scenario().configuration
    #expect(postgres.settings.replication.shipDelay == .milliseconds(22))
  }

  @Test func maskedRows_areNodes_andARepeatedTableIsNot() throws {
    let table =
      "Datacenter: dc1\n" + String(repeating: "UN x.x.x.x 1 GiB 16 100% xxx r1\n", count: 3)
    #expect(try UserCluster(pasting: table).nodeCount == 3)
    let twice = try UserCluster(pasting: table + table)
    #expect(
      twice.nodeCount == 3 && twice.remarksOnPaste.contains { $0.contains("last listing") })
    let logged = try Self.text("nodetool-racks").split(separator: "\n").dropFirst().map {
      "12:00:01 INFO > \($0)\n"
    }
    #expect(try UserCluster(pasting: logged.joined()).scenario().configuration.zones.count == 3)
  }

  @Test func etcdMembers_areReadFromEveryFormInOnePaste() throws {
    let old = "00000000000000b1: name=d peerURLs=http://d:2380 clientURLs=http://d:2379\n"
    let cluster = try UserCluster(
      pasting: Self.text("etcd-status-plain") + Self.text("etcd-member-list") + old)
    #expect(cluster.nodeNames == ["etcd-1", "etcd-2", "etcd-3", "d"])
  }

  @Test func secondPatroniCluster_isLeftOutWithANote() throws {
    let pair = try Self.text("patroni-pair")
    let cluster = try UserCluster(pasting: pair + pair.replacing("shop", with: "blog"))
    #expect(
      cluster.nodeCount == 2 && cluster.remarksOnPaste.contains { $0.contains("another cluster") })
  }
}

extension UserCluster {
  init(pasting text: String) throws {
    self.init()
    try #require(try PastedCluster.read(text)).apply(to: &self)
  }

  /// The notes that are about the pasted text, rather than about a question that it leaves open.
  var remarksOnPaste: [String] {
    notes.filter { $0.question == nil && !$0.isRoutine }.map(\.assumption.note)
  }
}

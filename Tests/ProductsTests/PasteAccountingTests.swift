import ClusterSim
import Platform
import Testing

@testable import Products
@testable import ScenarioFiles

/// Every line of a paste is used, harmless or shown, and a doubt about the members makes it generic.
@Suite struct PasteAccountingTests {
  private typealias Paste = PasteSignTests

  private static let folder =
    "/" + #filePath.split(separator: "/").dropLast().joined(separator: "/")
  private static let samples = FileSystem.names(in: folder + "/Pasted").map {
    String($0.dropLast(4))
  }
  .filter { (try? PastedCluster.read(PastedClusterTests.text($0))) != nil }.sorted()

  private static func read(_ text: String) throws -> PastedCluster {
    try #require(try PastedCluster.read(text))
  }

  private static func notes(_ cluster: PastedCluster) -> [String] {
    cluster.notes + cluster.assumptions.map(\.note)
  }

  private static func isDoubted(_ cluster: PastedCluster) -> Bool {
    cluster.assumptions.contains { $0.isGeneric && $0.doubt?.verbs.first?.contains("kill") == true }
  }

  @Test(arguments: samples)
  func cleanSample_leavesNothingOver(_ name: String) throws {
    let notes = Self.notes(try Self.read(PastedClusterTests.text(name)))
    #expect(!notes.contains { $0.contains("not used") || $0.contains("listing") }, "\(notes)")
  }

  @Test(arguments: samples)
  func insertedLine_isShown_andRepeatedOne_changesNothingOrIsNamed(_ name: String) throws {
    let text = try PastedClusterTests.text(name)
    let (lines, clean) = (text.split(whereSeparator: \.isNewline), try Self.read(text))
    let unknown = [
      "the quick brown fox", "WARNING: something odd happened", "quux: 7", "wibble", "a, b, c, d",
      "| odd | row |", "10.9.9.9:7000 is being rebuilt",
    ]
    var stream = RandomStream(seed: 1, purpose: UInt64(text.utf8.count))
    for line in unknown + unknown + unknown {
      var edited = lines
      edited.insert(line[...], at: stream.below(lines.count + 1))
      let text = edited.joined(separator: "\n")
      // A row within a wrapped header leaves a table without titles, which is refused.
      if !name.hasSuffix("wrapped") || line.first != "|" {
        let read = try Self.read(text)
        #expect(Self.notes(read).contains { $0.contains(line) }, "\(text)")
        #expect(read.layout == clean.layout || Self.isDoubted(read), "\(text)")
      }

      edited = lines
      let index = stream.below(lines.count)
      if name.hasSuffix("wrapped"), lines[index].contains("RAFT") { continue }
      edited.insert(lines[index], at: index + 1)
      let repeated = try Self.read(edited.joined(separator: "\n"))
      #expect(repeated.layout == clean.layout || Self.isDoubted(repeated), "\(lines[index])")
    }
  }

  @Test(arguments: [
    "nodetool-racks", "etcd-member-list", "etcd-three", "consul-members", "patroni-pair",
    "redis-six", "redis-info-replication", "mongodb-arbiter", "postgres-quorum", "kafka-two-topics",
  ])
  func ofListsThatShareNoMember_theFirstIsUsed(_ name: String) throws {
    let text = try PastedClusterTests.text(name)
    var other = text
    for (old, new) in [
      ("10.", "11."), ("00a", "00b"), ("9c5a", "1c5a"), ("c56e", "156e"), ("e457", "1457"),
      ("pg", "ph"), (".example", ".test"), ("db_", "dc_"), ("101", "201"), ("102", "202"),
      ("103", "203"), ("104", "204"),
    ] { other = other.replacing(old, with: new) }
    let both = try Self.read(text + "\n$ status\n" + other)
    #expect(try both.layout == Self.read(text).layout)
    #expect(Self.isDoubted(both) && Self.notes(both).contains { $0.contains("only the first") })
  }

  @Test(arguments: [
    (Paste.ring("DN") + "$ status\n" + Paste.ring("UN"), 2),
    (Paste.ring("UN") + "DN 10.0.0.2 1 GiB 16 100% y r1\n", 2),
    (Paste.ring("UN") + "...\n", 2),
    (Paste.standbys("s1 | streaming | sync |").replacing("(1 rows)", with: "(2 rows)"), 2),
    (Paste.etcd("90000, 90000, ") + "http://b:2379 is unhealthy: failed to connect\n", 2),
    (Paste.etcd("90000, 90000, ").replacing("\n", with: "\n$ status\n"), 2),
    (Paste.patroni("Replica | streaming | 3 | 0 |") + "db2 is being rebuilt\n", 2),
  ])
  func doubtAboutTheMembers_isGeneric(_ text: String, _ count: Int) throws {
    let cluster = try Self.read(text)
    #expect(Self.isDoubted(cluster) && cluster.layout.nodes.count == count)
  }

  @Test func membersWithoutBraces_areNotMerged() throws {
    let text = Paste.replicaSet("stateStr: 'SECONDARY'")
    #expect(try Self.read(text.filter { !"{}".contains($0) }).layout == Self.read(text).layout)
  }

  @Test(arguments: ["?column?", "lag (bytes)", "lag_p99", "lag-mb"])
  func unusualTitle_isNoObstacle(_ title: String) throws {
    let text = try PastedClusterTests.text("postgres-quorum")
    #expect(try Self.read(text.replacing("replay_lag", with: title)) == Self.read(text))
  }

  @Test func quotedComma_isPartOfItsCell() throws {
    let text = "application_name,state,sync_state\n\"a, b\",streaming,sync\nc,streaming,async\n"
    #expect(try Self.read(text).layout.nodes.count == 3 && !Self.isDoubted(Self.read(text)))
  }

  @Test func patronisConfiguration_isUsedOrShown() throws {
    let cluster = try Self.read(
      Paste.patroni("Replica | streaming | 3 | 16 |")
        + "$ patronictl show-config\nloop_wait: 5\nmaximum_lag_on_failover: 1048576000\nttl: 60\n")
    #expect(cluster.layout.nodes[1].properties.isOrdinary && cluster.timeout == .seconds(60))
    #expect(cluster.notes.contains { $0.contains("loop_wait") && !$0.contains("ttl") })
  }

  @Test func pausedPatroni_servesWithoutEtcd() throws {
    let text = try PastedClusterTests.text("patroni-pair") + " Maintenance mode: on\n"
    let scenario = try UserCluster(pasting: text).scenario().applying(overrides: [
      "workload.rate=40"
    ])
    let results = try ProductFailure.study(scenario, of: "kill v1,kill v2").results
    #expect(results.risks[0].cost?.isHarmful == false)
  }
}

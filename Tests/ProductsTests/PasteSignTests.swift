import ClusterSim
import Testing

@testable import Products
@testable import ScenarioFiles

/// No state, role, flag, alarm or lag in a status output is silently read as healthy.
@Suite struct PasteSignTests {
  /// A healthy output in which `@` stands for one field of one member.
  struct Slot: Sendable, CustomTestStringConvertible {
    let testDescription: String
    let table: SignTable
    let healthy: String
    let text: String
    /// A value that the product doesn't print. Nil where it would be an unknown field instead.
    let unknown: String?

    init(
      _ name: String, _ table: SignTable, _ healthy: String, unknown: String? = "wobbly",
      _ text: String
    ) {
      (testDescription, self.table, self.healthy) = (name, table, healthy)
      (self.unknown, self.text) = (unknown, text)
    }
  }

  static func patroni(_ cells: String) -> String {
    "| Member | Host | Role | State | TL | Lag in MB | Tags |\n"
      + "| db1 | 10.0.0.1 | Leader | running | 3 | | |\n| db2 | 10.0.0.2 | \(cells) |\n"
  }

  static func standbys(_ rows: String...) -> String {
    "pid | application_name | state | sync_state | flush_lag\n----+--\n"
      + rows.enumerated().map { "\($0 + 1) | \($1)\n" }.joined() + "(\(rows.count) rows)\n"
  }

  static func replicaSet(_ last: String, votes: Int = 3) -> String {
    let date = "optimeDate: ISODate('2026-03-01T00:00:05.000Z')"
    return "{ votingMembersCount: \(votes), members: [\n"
      + "{ name: 'db1:27017', stateStr: 'PRIMARY', \(date) },\n"
      + "{ name: 'db2:27017', stateStr: 'SECONDARY', \(date) },\n{ name: 'db3:27017', \(last) } ] }\n"
  }

  static func redisInfo(_ replica: String, more: String = "") -> String {
    "role:master\nslave0:ip=10.0.0.2,port=6379,\(replica)\n\(more)\nmaster_repl_offset:900000000\n"
  }

  static func redisNodes(_ flags: String, _ link: String) -> String {
    let ids = ["a", "b"].map { String(repeating: $0, count: 40) }
    return "\(ids[0]) 10.0.0.1:6379 myself,master - 0 0 1 connected 0-16383\n"
      + "\(ids[1]) 10.0.0.2:6379 \(flags) \(ids[0]) 0 0 1 \(link)\n"
  }

  static func etcd(_ end: String) -> String {
    "http://a:2379, 00000000000000a1, 3.5.9, 2 MB, true, false, 6, 90000, 90000, \n"
      + "http://b:2379, 00000000000000a2, 3.5.9, 2 MB, false, false, 6, \(end)\n"
  }

  static func peers(_ end: String) -> String {
    "a id1 10.0.0.1:8300 leader true 3 9000 -\nb id2 10.0.0.2:8300 \(end)\n"
  }

  static func ring(_ letters: String) -> String {
    "Datacenter: dc\nUN 10.0.0.1 1 GiB 16 100% x r1\n\(letters) 10.0.0.2 1 GiB 16 100% y r1\n"
  }

  private static let current = "state=online,offset=900000000,lag=0"

  private static let slots: [Slot] = [
    Slot("Patroni role", PastedCluster.Patroni.role, "Replica", patroni("@ | streaming | 3 | 0 |")),
    Slot(
      "Patroni state", PastedCluster.Patroni.state, "streaming", patroni("Replica | @ | 3 | 0 |")),
    Slot(
      "Patroni tag", PastedCluster.Patroni.tag, "clonefrom",
      patroni("Replica | streaming | 3 | 0 | @: 1")),
    Slot(
      "standby state", PastedCluster.PostgreSQL.state, "streaming", standbys("s1 | @ | async |")),
    Slot(
      "sync_state", PastedCluster.PostgreSQL.syncState, "async", standbys("s1 | streaming | @ |")),
    Slot(
      "application", PastedCluster.PostgreSQL.application, "s", unknown: nil,
      standbys("pg_@ | streaming | async |")),
    Slot("MongoDB", PastedCluster.MongoDB.state, "SECONDARY", replicaSet("stateStr: '@'")),
    Slot(
      "Redis state", PastedCluster.RedisInfo.state, "online",
      redisInfo("state=@,offset=900000000,lag=0")),
    Slot(
      "Redis failover", PastedCluster.RedisInfo.failoverState, "no-failover",
      redisInfo(current, more: "master_failover_state:@")),
    Slot(
      "Redis line", PastedCluster.RedisInfo.line, "loading:0", unknown: nil,
      "@\n" + redisInfo(current)),
    Slot(
      "Redis flag", PastedCluster.RedisCluster.flag, "slave", redisNodes("slave,@", "connected")),
    Slot("Redis link", PastedCluster.RedisCluster.link, "connected", redisNodes("slave", "@")),
    Slot("etcd error", PastedCluster.Etcd.error, "", etcd("90000, 90000, @")),
    Slot("etcd alarm", PastedCluster.Etcd.alarm, "NONE", etcd("90000, 90000, memberID:1 alarm:@")),
    Slot(
      "etcd member", PastedCluster.Etcd.status, "started",
      "00000000000000a1, started, a, http://a:2380, http://a:2379, false\n"
        + "00000000000000a2, @, b, http://b:2380, http://b:2379, false\n"),
    Slot(
      "Consul member", PastedCluster.Consul.status, "alive",
      "a 10.0.0.1:8301 alive server 1.17 2 dc\nb 10.0.0.2:8301 @ server 1.17 2 dc\n"),
    Slot("Consul peer", PastedCluster.Consul.state, "follower", peers("@ true 3 9000 0 commits")),
    Slot("nodetool status", PastedCluster.Nodetool.status, "U", unknown: "Q", ring("@N")),
    Slot("nodetool state", PastedCluster.Nodetool.state, "N", unknown: "Q", ring("U@")),
    Slot(
      "Kafka", PastedCluster.Kafka.list, "Elr", unknown: nil,
      "Topic: a Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2 @: 3\n"),
  ]

  private static func file(_ text: String) throws -> String {
    let cluster = try UserCluster(pasting: text)
    _ = try Simulation(try cluster.scenario().configuration)
    return cluster.file
  }

  @Test(arguments: slots)
  func everyValue_changesTheScenario_orIsDeclaredHarmless(_ slot: Slot) throws {
    let healthy = try Self.file(slot.text.replacing("@", with: slot.healthy))
    for (value, sign) in slot.table.signs where sign != .harmless {
      #expect(try Self.file(slot.text.replacing("@", with: value)) != healthy, "\(value)")
    }
    guard let unknown = slot.unknown else { return }
    let notes = try UserCluster(pasting: slot.text.replacing("@", with: unknown)).remarksOnPaste
    #expect(notes.contains { $0.contains("an unknown \(slot.table.noun)") }, "\(notes)")
  }

  /// The last column is the lagging member as the scenario must have it.
  @Test(arguments: [
    (
      patroni("Replica | running | 3 | 900.0 |"),
      "{promotable: false, acknowledges: false, lag: 60s}"
    ),
    (
      patroni("Replica | running | 3 | unknown |"),
      "{promotable: false, acknowledges: false, lag: 60s}"
    ),
    (patroni("Sync Standby | streaming | 3 | 2 |"), "{promotable: false}"),
    (standbys("s1 | streaming | async | 1 day 02:03:04"), "{lag: 93784s}"),
    // The day before March 1 is February 28 in 2026.
    (
      replicaSet("stateStr: 'SECONDARY', optimeDate: {$date: '2026-02-28T23:00:05Z'}"),
      "{lag: 3600s}"
    ),
    (redisInfo("state=online,offset=900000000,lag=45"), "{lag: 45s}"),
    (redisInfo("state=online,offset=1,lag=0"), "{lag: 60s}"),
    ("Topic: a Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1", "{acknowledges: false, lag: 30s}"),
    (etcd("100, 100, "), "down"), (peers("follower true 3 100 8900 commits"), "down"),
  ])
  func largeLag_reachesTheScenario_withADoubt(_ text: String, _ expected: String) throws {
    let scenario = try UserCluster(pasting: text).scenario()
    let configuration = scenario.configuration
    #expect(
      (configuration.actions.isEmpty ? configuration.nodes.last!.properties.yaml : "down")
        == expected)
    #expect(scenario.assumptions.contains { $0.doubt?.alternative(to: configuration) != nil })
  }

  @Test(arguments: [
    (patroni("Replica | stopped | | |"), patroni("Replica | streaming | 3 | 0 |")),
    (
      standbys("s1 | streaming | sync |", "s2 | streaming | async |"),
      standbys("s1 | streaming | async |")
    ),
    (replicaSet("stateStr: 'SECONDARY'"), replicaSet("stateStr: 'DOWN'")),
    (redisInfo(current), redisInfo("state=send_bulk,offset=0,lag=0")),
    (redisNodes("slave", "connected"), redisNodes("slave,fail", "disconnected")),
    (etcd("90000, 90000, memberID:1 alarm:NOSPACE"), etcd("90000, 90000, ")),
    (peers("follower true 3"), peers("follower false 3")), (ring("UN"), ring("DN")),
    (
      "Topic: a Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2\n",
      "Topic: a Partition: 0 Leader: 2 Replicas: 1,2 Isr: 2\n"
    ),
  ])
  func ofTwoListings_theLastCounts(_ one: String, _ two: String) throws {
    for (first, last) in [(one, two), (two, one)] {
      let both = try UserCluster(pasting: "$ status\n\(first)$ status\n\(last)")
      let alone = try UserCluster(pasting: last)
      #expect(try both.scenario().configuration == alone.scenario().configuration, "\(last)")
      #expect(both.remarksOnPaste.count == alone.remarksOnPaste.count + 1)
      #expect(both.remarksOnPaste.contains { $0.contains("last listing") })
    }
  }

  @Test func echoedCommand_isNotAMember() throws {
    let status = Self.replicaSet("stateStr: 'SECONDARY'")
    let command = "rs0> rs.status().members.map(m => ({name: m.name, stateStr: m.stateStr}))\n"
    #expect(try PastedCluster.read(command + command + status) == PastedCluster.read(status))
  }

  @Test func twoCommandsAboutOneCluster_completeEachOther() throws {
    let members =
      "a 10.0.0.1:8301 alive server 1.17 2 dc\nb 10.0.0.2:8301 failed server 1.17 2 dc\n"
    let consul = try UserCluster(pasting: members + Self.peers("follower true 3"))
    #expect(consul.nodeNames == ["a", "b"] && consul.downHosts == ["b"])
    let etcd = try UserCluster(
      pasting: PastedClusterTests.text("etcd-member-list")
        + "Failed to get the status of endpoint https://10.0.0.3:2379 (deadline exceeded)\n")
    #expect(etcd.nodeCount == 3 && etcd.downHosts == ["etcd-3"])
  }

  @Test func sharesThatAddUpOnlyOverall_meanSimpleStrategy() throws {
    let text = zip(["a", "b"], [["49.8", "47.9"], ["51.6", "50.7"]]).map { name, shares in
      "Datacenter: \(name)\n" + shares.map { "UN 10.\($0).1 1 GiB 16 \($0)% x r1\n" }.joined()
    }
    #expect(try UserCluster(pasting: text.joined()).replicas == .total(2))
  }
}

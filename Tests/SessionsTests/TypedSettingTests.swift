import ClusterSim
import Products
import Testing

@testable import Dashboard

/// A product's setting means the same whether it is typed or pasted.
@Suite struct TypedSettingTests {
  private static let patroni =
    "| Member | Host | Role | State |\n| a | 10.0.0.1 | Leader | running |\n"
    + "| b | 10.0.0.2 | Replica | streaming |\n"
  private static let redis = "role:master\nslave0:ip=10.0.0.2,port=6379,state=online\n"
  private static let kafka = "Topic: a Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3\n"
  private static let consul =
    "a id1 10.0.0.1:8300 leader true 3\nb id2 10.0.0.2:8300 follower true 3\n"
  private static let mongodb =
    "{ members: [{ name: 'a:1', stateStr: 'PRIMARY' }, { name: 'b:1', stateStr: 'SECONDARY' }] }\n"

  private static func cluster(_ text: String) throws -> UserCluster {
    var cluster = UserCluster()
    try #require(try PastedCluster.read(text)).apply(to: &cluster)
    return cluster
  }

  @Test(arguments: [
    (patroni, "ttl", "5"), (patroni, "ttl", "20"), (patroni, "ttl", "25"), (patroni, "ttl", "60"),
    (patroni + "loop_wait: 4\n", "ttl", "20"), (patroni + "retry_timeout: 5\n", "ttl", "45"),
    (patroni, "loop_wait", "3"), (patroni + "ttl: 60\n", "loop_wait", "3"),
    (patroni, "synchronous_mode", "on"), (patroni, "use_pg_rewind", "true"),
    (patroni, "maximum_lag_on_failover", "1000"), (redis, "down-after-milliseconds", "5000"),
    (redis, "appendonly", "yes"), (redis, "min-replicas-to-write", "1"), (kafka, "acks", "1"),
    (kafka, "replica.lag.time.max.ms", "10000"), (kafka, "request.timeout.ms", "5s"),
    (consul, "rpc_hold_timeout", "3s"), (consul, "raft_multiplier", "1"),
    (mongodb, "serverSelectionTimeoutMS", "5s"), (mongodb, "electionTimeoutMillis", "4000"),
  ])
  func typedValue_givesThePastedSettings(status: String, name: String, value: String) throws {
    let cluster = try Self.cluster(status)
    let simulation = try cluster.simulation()
    var settings = simulation.settings
    let typed = SettingName.all(simulation, product: cluster.product).first { $0.names == [name] }
    for action in try #require(typed).change(to: value, in: settings).actions {
      let words = action.split(separator: " ").map(String.init)
      try settings.set(words[1], to: words[2])
    }
    let pasted = try Self.cluster(status + "\(name): \(value)").simulation().settings
    let differing = SettingCatalog.all.filter { $0.get(settings) != $0.get(pasted) }
    #expect(settings != simulation.settings && differing.map(\.path) == [])
  }
}

import PastedText
import ScenarioFiles

/// A kind of text that users have at hand but that doesn't describe a whole cluster, such as a
/// configuration file.
struct OtherText {
  private let title: String
  /// The ID of the product, or nil if the text itself must name it.
  private let product: String?
  /// Texts of which a line of this kind contains at least one.
  private let markers: [String]
  /// The options of `clustertop new` that take its values: each one's name, the key of the value or
  /// a description of it, and the value's unit.
  private let options: [(name: String, key: String, unit: String)]
  private let remark: String?

  /// - Parameter options: each as `--option key`, or `--option key/unit`.
  private init(
    _ title: String, _ product: String?, _ markers: [String], _ options: [String] = [],
    remark: String? = nil
  ) {
    (self.title, self.product, self.markers, self.remark) = (title, product, markers, remark)
    self.options = options.map { option in
      let words = option.split(separator: " ", maxSplits: 1)
      let parts = words[1].split(separator: "/")
      return (String(words[0]), String(parts[0]), parts.count > 1 ? String(parts[1]) : "")
    }
  }

  private static let sentinelOptions = [
    "--failover-timeout down-after-milliseconds/ms", "--voters the Sentinels on hosts of their own",
  ]
  private static let needsMajority =
    "it is not modeled, but like etcd it needs a majority of its nodes"

  /// The more specific kinds come first, because a deployment file may embed a configuration.
  private static let all: [OtherText] = [
    .init(
      "a Compose file", nil, ["container_name:", "depends_on:", "services:"],
      ["--replicas the replication factor"]),
    .init(
      "a Kubernetes manifest or Helm values file", nil,
      [
        "apiVersion:", "replicaCount:", "fullnameOverride:", "pullPolicy:", "storageClass",
        "scyllaImage:", "racks:",
      ],
      ["--racks the racks or zones"]),
    .init(
      "the output of `kubectl get pods`", nil, ["RESTARTS"],
      ["--racks the pods that share a node or zone"]),
    .init(
      "a Sentinel configuration", "redis",
      ["sentinel monitor ", "sentinel down-after-milliseconds "],
      sentinelOptions, remark: "the quorum is taken to be a majority"),
    .init(
      "the status of a Redis Sentinel", "redis",
      ["sentinel_masters:", "num-other-sentinels", "last-ok-ping-reply"], sentinelOptions),
    .init(
      "the output of `redis-cli cluster info`", "redis-cluster", ["cluster_known_nodes:"],
      ["--nodes cluster_known_nodes", "--shards cluster_size"]),
    .init(
      "the output of `redis-cli --cluster check`", "redis-cluster", ["slots) master"],
      ["--shards each master with its replicas"]),
    .init(
      "a Redis Cluster configuration", "redis-cluster",
      ["cluster-enabled yes", "cluster-node-timeout "],
      ["--failover-timeout cluster-node-timeout/ms", "--replicas a master and its replicas"]),
    .init(
      "a Redis configuration", "redis",
      ["replicaof ", "appendonly ", "maxmemory-policy ", "protected-mode "], sentinelOptions),
    .init(
      "the output of `kafka-metadata-quorum`", "kafka",
      ["CurrentVoters:", "LastCaughtUpTimestamp"],
      ["--voters the controllers, or 0 if they are the brokers"]),
    .init(
      "a Kafka configuration", "kafka",
      [
        "process.roles", "broker.id", "log.dirs", "zookeeper.connect", "min.insync.replicas",
        "default.replication.factor",
      ],
      [
        "--replicas default.replication.factor", "--min-insync min.insync.replicas",
        "--unclean-election unclean.leader.election.enable",
        "--failover-timeout broker.session.timeout.ms/ms",
        "--voters the controllers, or 0 if process.roles is broker,controller",
      ]),
    .init(
      "a Patroni configuration", "postgresql",
      ["loop_wait:", "restapi:", "retry_timeout:", "synchronous_mode:"],
      [
        "--failover-timeout ttl/s",
        "--write sync for synchronous_mode, strict for synchronous_mode_strict",
        "--voters the etcd members, or 0 if they run on the database hosts",
      ]),
    .init(
      "a PostgreSQL configuration", "postgresql-plain",
      ["wal_level", "max_wal_senders", "synchronous_standby_names", "shared_buffers"],
      ["--write sync if synchronous_standby_names is set"]),
    .init(
      "a MongoDB configuration", "mongodb", ["replSetName:", "arbiterOnly", "systemLog:"],
      ["--failover-timeout electionTimeoutMillis/ms", "--voters the arbiters"]),
    .init(
      "from a Galera cluster", "etcd", ["wsrep_"], ["--nodes wsrep_cluster_size"],
      remark: needsMajority),
    .init(
      "from MySQL Group Replication", "etcd",
      ["MEMBER_STATE", "member_state", "group_replication_", "defaultReplicaSet"],
      remark: needsMajority),
    .init(
      "MySQL's replica status", "mysql",
      ["_IO_Running", "_IO_State", "Replica_UUID", "Slave_UUID"],
      ["--write async or semi-sync"]),
    .init("a MySQL configuration", "mysql", ["[mysqld]"], ["--write async or semi-sync"]),
    .init(
      "a keyspace definition", "cassandra", ["NetworkTopologyStrategy", "SimpleStrategy"],
      ["--replicas replication_factor"]),
    .init(
      "a Cassandra or ScyllaDB configuration", "cassandra",
      ["num_tokens:", "endpoint_snitch:", "seed_provider:"],
      ["--racks the racks in each data center", "--replicas the keyspace's replication factor"]),
    .init(
      "an etcd configuration", "etcd", ["initial-cluster", "ETCD_INITIAL_CLUSTER"],
      ["--failover-timeout election-timeout/ms"]),
    .init("etcd's status as JSON", "etcd", ["raftTerm", "peerURLs\""]),
    .init(
      "the output of `cockroach node status`", "cockroachdb", ["is_live"],
      ["--replicas num_replicas"]),
    .init("Riak's member status", "riak", ["Valid:"], ["--replicas n_val"]),
    .init(
      "CouchDB's membership", "couchdb", ["cluster_nodes"],
      ["--replicas n in the [cluster] section"]),
  ]

  /// Returns an error that says what the text is and which options take its values, or nil if the
  /// text is of no known kind.
  static func identify(_ pasted: PastedLines) -> PasteError? {
    let lines = pasted.lines.map { $0[..<($0.range(of: "#")?.lowerBound ?? $0.endIndex)] }
    let text = lines.joined(separator: "\n")
    guard let kind = all.first(where: { text[...].has(anyOf: $0.markers) }) else {
      return nil
    }
    let product = kind.product.flatMap(Product.find) ?? product(namedIn: text)
    var parts = ["--kind \(product?.id ?? "DATABASE")"]
    if !kind.options.contains(where: { $0.name == "--nodes" }) { parts.append("--nodes") }
    for (name, key, unit) in kind.options {
      let value = value(of: key, in: lines).map { " \($0)\(unit)" } ?? ""
      parts.append("\(name)\(value) (\(key))")
    }
    let isModeled = kind.remark != needsMajority
    let command = product.flatMap { product in
      isModeled && PastedCluster.commands.contains { $0.contains(product.nodesFrom.prefix(14)) }
        ? ", or paste the output of `\(product.nodesFrom)`" : nil
    }
    return PasteError(
      message: "this is \(kind.title), from which no values are read; "
        + (kind.remark.map { "\($0); " } ?? "")
        + "use \(parts.joined(separator: ", "))\(command ?? "")",
      product: product?.id)
  }

  /// Returns the number or Boolean that follows `key` on a line.
  private static func value(of key: String, in lines: [Substring]) -> Substring? {
    for line in lines where !key.contains(" ") && line.has(key) {
      let words = line.split { " =:,|'\"{};".contains($0) }
      let rest = words.drop { $0 != key && $0 != "--\(key)" }.dropFirst().prefix(2)
      if let value = rest.first(where: { UInt32($0) != nil || Bool(String($0)) != nil }) {
        return value
      }
    }
    return nil
  }

  /// Returns the product whose name the text has most often.
  private static func product(namedIn text: String) -> Product? {
    let words = text.prefix(20_000).lowercased().split { !$0.isLetter }
    let counts = Product.all.map { product in
      let names = ([product.id] + product.aliases).filter { $0.count > 3 }
      return words.count { word in names.contains { word.hasPrefix($0) } }
    }
    return counts.max().flatMap { $0 > 0 ? Product.all[counts.firstIndex(of: $0)!] : nil }
  }
}

import ClusterSim
import Formatting
import PastedText
import ScenarioFiles
import Synchronization

/// A cluster's topology, parsed from the pasted output of a product's status command.
public struct PastedCluster: Equatable, Sendable {
  /// The ID of the database product that printed the output, such as `cassandra`.
  public var product: String
  /// The data centers, if the output names any. The nodes in `layout.nodes` are sorted by data
  /// center in this same order.
  var locations: [UserCluster.Location] = []
  var layout = ClusterLayout()
  var replicas: UserCluster.Replicas?
  /// The write consistency level. Nil if the pasted output doesn't show it.
  var write: ConsistencyChoice?
  var timeout: SimDuration?
  /// The number of dedicated voters. Nil if the pasted output doesn't show it.
  var voterCount: Int?
  /// For each node, the names and addresses of its machine.
  var machines: [Set<String>] = []
  var settings: [Product.Setting] = []
  /// What the pasted output leaves open although it could reverse a verdict.
  var assumptions: [Assumption] = []
  /// Notes that tell the user which parts of the pasted output the simulation had to change or
  /// ignore.
  public var notes: [String] = []
  /// A sentence that says what the command never shows.
  var omission: String?
  /// Whether a dead member would simply be missing from the output.
  var omitsDeadMembers = false
  /// The indices of the lines that the reader has used, or knows to be a harmless part of its format.
  var understoodLines: Set<Int> = []
  var overlap = Overlap()
  var mentions: [SettingMention] = []

  /// The status commands whose output this parser understands.
  public static let commands = [
    "nodetool status", "nodetool ring", "redis-cli cluster nodes", "redis-cli info replication",
    "patronictl list", "etcdctl endpoint status", "etcdctl member list", "consul members",
    "consul operator raft list-peers", "kafka-topics --describe",
    "mongosh --eval 'rs.status()'", "psql -c 'table pg_stat_replication'",
  ]
  /// Ends the comment of a setting whose value is from the pasted output.
  static let mark = ", as pasted"
  /// The maximum size of pasted text, in bytes.
  public static let limit = 1 << 20
  public static let tooLong = PasteError(
    message: "the text exceeds 1 MiB; give only the status command's output, and for Kafka only "
      + "some topics (`kafka-topics --describe --topic NAME`)")

  /// Gives the lines to every reader, in the order of preference. etcd and Consul come last, because
  /// beside another database they usually only serve it.
  private static func readAll(_ lines: PastedLines, kind: Product?) -> (
    [PastedCluster], [PasteError]
  ) {
    var (found, errors) = ([PastedCluster](), [PasteError]())
    func collect(_ read: @autoclosure () throws(PasteError) -> PastedCluster?) {
      do { if let cluster = try read() { found.append(cluster) } } catch { errors.append(error) }
    }
    collect(try readNodetoolRing(lines, kind: kind))
    collect(try readNodetoolStatus(lines, kind: kind))
    collect(try readRedisNodes(lines))
    collect(try readRedisInfo(lines))
    collect(try readKafkaTopics(lines))
    collect(try readPatroni(lines))
    collect(try readReplicaSetStatus(lines))
    collect(try readReplicationStatistics(lines, kind: kind))
    collect(try readEtcd(lines))
    collect(try readConsul(lines, kind: kind))
    return (found, errors)
  }

  /// Parses pasted text. Returns nil if it is not recognized. Throws `PasteError` if it is recognized
  /// but lists no nodes, as a configuration file does.
  ///
  /// - Parameter kind: the product that the user named. It chooses among several outputs, and between
  ///   products that print the same one.
  public static func read(_ text: String, kind: Product? = nil) throws(PasteError) -> PastedCluster?
  {
    guard text.utf8.count <= limit else { throw tooLong }
    let lines = PastedLines(text)
    var (found, errors) = readAll(lines, kind: kind)
    guard !found.isEmpty else {
      if let error = OtherText.identify(lines) ?? errors.first { throw error }
      return nil
    }
    var cluster = found.remove(at: found.firstIndex { $0.product == kind?.id } ?? 0)
    if cluster.product == "postgresql",
      let index = found.firstIndex(where: { ["etcd", "consul"].contains($0.product) })
    {
      cluster.useAsLeaseStore(found.remove(at: index))
    }
    for other in found {
      if other.product == cluster.product, other.contradicts(cluster) {
        cluster.overlap.disputed += other.understoodLines
      }
      cluster.understoodLines.formUnion(other.understoodLines)
    }
    let unused = found.map { "output of \(Product.find($0.product)!.name)" }
    let filter = lines.filter(of: cluster.understoodLines)
    cluster.accountForLines(in: lines)
    if let filter {
      cluster.notes.append("the output went through `\(filter)`, so members may be missing")
    }
    cluster.notes += unused.uniqued.map { "the pasted text also contains \($0), which is not used" }
    return cluster
  }

  private static let latest = Mutex<(text: String, result: Result<PastedCluster?, PasteError>)?>(
    nil)

  /// Like `read`, but keeps the latest result, for the screens that each ask about the same paste.
  public static func readOnce(_ text: String) throws(PasteError) -> PastedCluster? {
    if let known = latest.withLock({ $0 }), known.text == text { return try known.result.get() }
    let result = Result { () throws(PasteError) in try read(text) }
    latest.withLock { $0 = (text, result) }
    return try result.get()
  }

  /// Two commands may name the same members differently, but must agree on which of them run.
  private func contradicts(_ other: PastedCluster) -> Bool {
    func names(_ cluster: PastedCluster, areDown: Bool) -> [Set<String>] {
      zip(cluster.machines, cluster.layout.nodes).filter { $1.isDown == areDown }.map(\.0)
    }
    let (up, othersUp) = (names(self, areDown: false), names(other, areDown: false))
    return up.count != othersUp.count
      || !Set(names(self, areDown: true).joined()).isDisjoint(with: othersUp.joined())
      || !Set(names(other, areDown: true).joined()).isDisjoint(with: up.joined())
  }

  /// Overwrites the product and the nodes in `cluster` with those from the pasted output.
  public func apply(to cluster: inout UserCluster) {
    var pasted = UserCluster()
    (pasted.name, pasted.ping) = (cluster.name, cluster.ping)
    pasted.product = Product.find(product)!
    pasted.locations = locations.isEmpty ? [.init("here", layout.nodes.count)] : locations
    (pasted.layout, pasted.pastedNodeCount) = (layout, layout.nodes.count)
    pasted.pastedVoterCount = voterCount
    pasted.pastedSettings = mentions.filter { !$0.isApplied }
    pasted.hasKnownPlacement = locations.count > 1
    (pasted.chosenReplicas, pasted.chosenWrite, pasted.chosenTimeout) = (replicas, write, timeout)
    pasted.overrides = settings.map {
      .init(path: $0.path, value: $0.value, meaning: $0.meaning + Self.mark)
    }
    pasted.pasteNotes = assumptions.filter { $0.doubt?.concernsEverything == true }
    for note in notes { pasted.add(note: note) }
    pasted.pasteNotes += assumptions.filter { $0.doubt?.concernsEverything != true }
    pasted.pasteOmission = omission.map { Assumption($0, doubt: doubtOfMissingMembers) }
    pasted.answeredQuestions = [.product, .nodes]
    pasted.applyPastedSettings()
    cluster = pasted
  }

  /// Sets the write level to the product's level with this name.
  mutating func setWrite(_ id: String) {
    write = ConsistencyChoice.find(id, among: Product.find(product)!.writes)
  }

  /// Adds a note such as "2 nodes are down", unless `count` is 0.
  mutating func note(_ count: Int, _ noun: String, _ state: String) {
    if count > 0 { notes.append("\(counted(count, noun)) \(plural(count, "is", "are")) \(state)") }
  }

  /// - Parameter meaning: the product's name for the setting, or the reason for its value.
  mutating func set(_ path: String, to value: some CustomStringConvertible, _ meaning: String) {
    settings.append(.init(path: path, value: value.description, meaning: meaning))
  }
}

/// The output was recognized but can't be used. `message` says what to paste instead.
public struct PasteError: Error, Equatable, Sendable {
  public let message: String
  /// The ID of the product that the text belongs to, if that is known.
  public let product: String?

  public init(message: String, product: String? = nil) {
    (self.message, self.product) = (message, product)
  }
}

/// Converts a product's data center name into a valid location name.
enum LocationName {
  static func valid(_ text: some StringProtocol) -> String {
    var name = text.unicodeScalars.reduce(into: "") { name, scalar in
      let isKept = scalar.isASCII && (scalar.properties.isAlphabetic || "0"..."9" ~= scalar)
      name.unicodeScalars.append(isKept || "-_.".unicodeScalars.contains(scalar) ? scalar : "-")
    }
    if name.first?.isLetter != true { name = "dc" + name }
    name = String(name.prefix(24))
    return MetricWindow(rawValue: name) == nil ? name : "dc-" + name.prefix(20)
  }
}

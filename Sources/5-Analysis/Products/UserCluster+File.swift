import ClusterSim
import FileFormats
import Formatting
import ScenarioFiles

// Generates a scenario file for the cluster. Comments in the file say where each value comes from.
extension UserCluster {
  typealias Line = Product.Setting

  /// The cluster as a scenario. Throws `ScenarioError` if the cluster is invalid.
  public func scenario() throws(ScenarioError) -> Scenario {
    try Scenario.read(Array(file.utf8), file: name)
  }

  /// A new simulation of the cluster at time zero, in which the nodes that start down are down.
  public func simulation() throws(ScenarioError) -> Simulation {
    let scenario = try scenario()
    var simulation: Simulation
    do { simulation = try Simulation(scenario.configuration) } catch {
      throw ScenarioError(file: name, message: error.message)
    }
    if !downHosts.isEmpty { simulation.run(until: .zero + downTime + .milliseconds(1)) }
    return simulation
  }

  /// When the hosts die that are down in the pasted output. A real primary had its replicas before it
  /// died, and a Redis replica that has never heard from its master can't replace it.
  private var downTime: SimDuration {
    product.decider == .masters && layout.shards.contains { layout.nodes[$0[0]].isDown }
      ? .milliseconds(1) : .zero
  }

  /// Such as `etcd, 2 in east, 1 in west.` A location that the user didn't name is left out.
  public var about: String {
    let sizes = locations.map {
      $0.name == "here" ? counted($0.nodes, "node") : "\($0.nodes) in \($0.name)"
    }
    return "\(product.title), \(sizes.joined(separator: ", "))."
  }

  /// The cluster written as a YAML scenario file.
  public var file: String {
    let comments =
      [
        "Edit this file, then:   clustertop \(name).yaml        to watch it and break it",
        "                        clustertop risks \(name).yaml  to see what would hurt it most",
        product.evidence,
      ] + product.sources.map { "Defaults: \($0)" }
    var text = comments.flatMap { $0.split(separator: "\n") }.map {
      "# \(Sanitized.line(String($0)))\n"
    }.joined()
    text += "name: \(YAMLText.scalar(name))\nabout: \(about)\n"
    text += "product: \(product.id)\ncluster:\n" + clusterLines.map { "  \($0)\n" }.joined()
    let lines = self.lines
    func assignment(_ line: Line) -> String {
      "\(line.path.drop { $0 != "." }.dropFirst()): \(line.value)"
    }
    let width = lines.map { assignment($0).count }.max() ?? 0
    var section: Substring = ""
    for line in lines {
      let own = line.path.prefix { $0 != "." }
      if own != section { text += "\(own):\n" }
      section = own
      text += "  \(assignment(line).leftAligned(width))  # \(line.meaning)\n"
    }
    if !downHosts.isEmpty {
      text += "actions:  # these hosts are down in the pasted output\n"
      text += "  - {at: \(downTime), kill: \(Self.yamlList(downHosts))}\n"
    }
    let assumptions = notes.flatMap(\.assumption.yaml)
    guard !assumptions.isEmpty else { return text }
    return text + "assumptions:  # reports repeat each note until its setting has another value\n"
      + assumptions.map { "  \($0)\n" }.joined()
  }

  /// The file's line for a setting, or nil if the file leaves it at its default.
  func setting(_ path: String) -> Line? { lines.first { $0.path == path } }

  private static func yamlList(_ names: [String]) -> String {
    "[\(names.map(YAMLText.scalar).joined(separator: ", "))]"
  }

  private func marked(_ question: Question, _ text: String) -> String {
    isAnswered(question) ? text : "assumed: \(text)"
  }

  private static func mapping(_ counts: [Location]) -> String {
    "{\(counts.map { "\($0.name): \($0.nodes)" }.joined(separator: ", "))}"
  }

  private var clusterLines: [String] {
    var lines: [String] = []
    let nodes = nodes
    let hasDetails =
      hasTokens
      || nodes.enumerated().contains {
        $1.node.zone != nil || $1.node.weight != 1 || $1.node.name != "n\($0 + 1)"
      }
    if hasDetails || !voterOnlyLocations.isEmpty {
      let names =
        locations.map { "\"\($0.name)\"" }
        + voterOnlyLocations.map { "{name: \"\($0)\", weight: 0}" }
      let comment = voterOnlyLocations.isEmpty ? "" : "  # weight 0: no clients"
      lines.append("locations: [\(names.joined(separator: ", "))]\(comment)")
    }
    if hasDetails {
      lines.append("nodes:")
      for (location, node) in nodes {
        let zone = node.zone.map { ", zone: \"\($0)\"" } ?? ""
        let weight = node.weight == 1 ? "" : ", weight: \(node.weight)"
        let share = hasTokens ? ", tokens: \(node.tokens)" : weight
        lines.append(
          "  - {name: \(YAMLText.scalar(node.name)), location: \"\(location)\"\(zone)\(share)}")
      }
    } else {
      let comment = answeredQuestions.contains(.nodes) ? "" : "  # assumed"
      lines.append("nodes: \(Self.mapping(locations))\(comment)")
    }
    let aliased = layout.nodes.filter { !$0.aliases.isEmpty }
    if !aliased.isEmpty {
      lines.append("aliases:  # other names that actions accept")
      lines += aliased.map { "  \(YAMLText.scalar($0.name)): \(Self.yamlList($0.aliases))" }
    }
    let unusual = layout.nodes.filter { !$0.properties.isOrdinary }
    if !unusual.isEmpty {
      lines.append("members:  # how they differ from ordinary members")
      lines += unusual.map { "  \(YAMLText.scalar($0.name)): \($0.properties.yaml)" }
    }
    let shards = shards
    guard !shards.isEmpty else { return lines }
    return lines + ["shards:  # the nodes of each shard, its leader first"]
      + shards.map { "  - \(Self.yamlList($0.map { nodes[$0].node.name }))" }
  }

  /// The lines of the scenario file that hold settings, sorted by section. If two lines set the
  /// same setting, the later one wins.
  var lines: [Line] {
    let all =
      [
        Line(path: "storage.engine", value: "leaderless", meaning: "any node accepts requests"),
        Line(path: "client.routing", value: "direct", meaning: "topology-aware drivers"),
      ]
      + placementLines + product.settings + choiceLines + timeoutLines + overrides + voterLines
      + networkLines
      + [
        Line(path: "host.coordinators", value: "50000", meaning: "limit on requests in flight"),
        Line(path: "cache.enabled", value: "false", meaning: "true adds a cache tier"),
        Line(path: "workload.rate", value: "600", meaning: "requests per second"),
        Line(path: "workload.read_share", value: "80%", meaning: "reads; the rest are writes"),
      ]
    let distinct = all.reversed().uniqued(by: \.path).reversed()
      .filter { $0.path != "ring.vnodes" || !hasTokens }
    return ScenarioReader.settingSections.flatMap { section in
      distinct.filter { $0.path.hasPrefix(section + ".") }
    }
  }

  private var placementLines: [Line] {
    let (value, meaning) =
      switch replicas {
      case _ where product.isFullyReplicated: ("\(replicationFactor)", "every node stores all keys")
      case .total(let count): ("\(count)", marked(.replicas, "replication factor"))
      case .each(let each):
        (
          Self.mapping(each.filter { $0.value > 0 }.map { Location($0.location, $0.value) }),
          marked(.replicas, "replication factor in each data center")
        )
      }
    var lines = [Line(path: "storage.n", value: value, meaning: meaning)]
    if product.engine != .leaderless, shards.isEmpty {
      lines.append(
        Line(path: "storage.shards", value: "\(shardCount)", meaning: "number of shards"))
    }
    if product.engine == .raft {
      lines.append(
        Line(path: "raft.start_with_leader", value: "true", meaning: "skip the first election"))
    }
    if product.engine == .leaderless, nodes.contains(where: { $0.node.zone != nil }) {
      let spread = product.rackSpread.rawValue
      lines.append(Line(path: "ring.spread", value: spread, meaning: "replicas in different racks"))
    }
    if hasTokens {
      lines.append(Line(path: "ring.hash", value: "murmur3", meaning: "Murmur3Partitioner"))
    }
    return lines
  }

  static let assumedLag = Line(
    path: "replication.ship_delay", value: "20ms",
    meaning: "the assumed replication lag (a failover loses the writes not yet replicated)")

  static let maxReplicaSilence = Line(
    path: "replication.in_sync_timeout", value: "10s", meaning: "min-replicas-max-lag")

  private var timeoutLines: [Line] {
    guard let timer = failoverTimer, chosenTimeout != nil || patroniTimers != PatroniTimers() else {
      return []
    }
    return product.timerSettings(at: timer.value, patroniTimers)
  }

  private var choiceLines: [Line] {
    return [(Question.read, "a read", read), (.write, "a write", write)].flatMap {
      question, request, choice in
      let meaning = marked(question, "\(request) waits for \(choice.meaning(replicationFactor))")
      return choice.settings.map { Line(path: $0.path, value: $0.value, meaning: meaning) }
    } + (write.isAsynchronous ? [Self.assumedLag] : [])
      + (write.isAsynchronous && value(of: "replication.min_replicas") != nil
        ? [Self.maxReplicaSilence]
        : [])
  }

  private var voterLines: [Line] {
    guard let name = product.voters?.name else { return [] }
    let meaning =
      voterCount > 0
      ? "\(name)s on dedicated hosts, named v1, v2, …"
      : product.decider == .members ? "no \(name)s" : "one \(name) on each node's host"
    return [
      Line(
        path: "replication.voters", value: voterCount > 0 ? Self.mapping(voters) : "0",
        meaning: voterAssumption == nil ? meaning : marked(.voters, meaning))
    ]
  }

  /// The file's network settings. The user enters round-trip times, so they are converted to
  /// one-way latencies.
  private var networkLines: [Line] {
    guard locations.count + voterOnlyLocations.count > 1 else { return [] }
    var value = (ping / 2).description
    if !pings.isEmpty {
      let pairs = pings.map { "\($0.location): \($0.value / 2)" }
      value = "{\(pairs.joined(separator: ", ")), default: \(value)}"
    }
    return [
      Line(
        path: "network.between", value: value,
        meaning: marked(.ping, "one-way latency; a round trip takes \(ping)")),
      Line(
        path: "network.between_jitter", value: "exponential \(min(.milliseconds(1), ping / 40))",
        meaning: "random extra latency per message"),
    ]
  }
}

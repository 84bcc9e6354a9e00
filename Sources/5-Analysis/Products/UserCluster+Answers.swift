import ClusterSim
import FileFormats
import Formatting

/// An invalid answer to a question about the user's cluster. `message` says what was expected.
public struct AnswerError: Error, Equatable, Sendable, CustomStringConvertible {
  public let message: String
  public var description: String { message }
  public init(_ message: String) { self.message = message }
}

// Parses the answers that the user types, on the command line or at the prompts.
extension UserCluster {
  private static func product(named text: String) throws(AnswerError) -> Product {
    if let found = Product.find(text) { return found }
    let ids = Product.all.map(\.id)
    let majorityBased = [
      "zookeeper", "rabbitmq", "elasticsearch", "opensearch", "galera", "nats", "vault", "nomad",
    ]
    if majorityBased.contains(text.lowercased()) {
      throw AnswerError(
        "\(text) is not modeled, but like etcd it needs a majority of its voting nodes; for "
          + "questions about that, choose etcd")
    }
    let hint = Nearest.name(to: text.lowercased(), among: ids).map { "did you mean '\($0)'?" }
    throw AnswerError(
      "unknown database '\(Sanitized.line(text))'; "
        + (hint ?? "known: \(ids.joined(separator: ", "))"))
  }

  public mutating func apply(product text: String) throws(AnswerError) {
    let previous = product
    product = try Self.product(named: text)
    if isPasted, product != previous {
      add(
        note: "the pasted output is from \(previous.name), not \(product.name), so only its nodes"
          + (chosenReplicas == nil || product.isFullyReplicated ? "" : " and replication factor")
          + " are used")
    }
    answeredQuestions.append(.product)
  }

  /// Notes that an answer replaces another one from the pasted output.
  private mutating func noteConflict(_ what: String, pasted: String?, given: String) {
    guard isPasted, let pasted, pasted != given else { return }
    add(note: "the pasted output has \(what) \(pasted), but \(given) was given and is used")
  }

  static func counts(
    _ text: String, _ noun: String, _ limit: Int
  ) throws(AnswerError) -> [Location] {
    let example = "such as frankfurt=3,paris=3"
    return try pairs(text, example).map { name, value throws(AnswerError) in
      Location(name, try number(value, of: noun, in: 0...limit))
    }
  }

  static func number(
    _ text: String, of noun: String, in range: ClosedRange<Int>
  ) throws(AnswerError) -> Int {
    guard let count = Int(text), range.contains(count) else {
      throw AnswerError(
        "'\(Sanitized.line(text))' is not a valid number of \(noun); expected "
          + "\(range.lowerBound) to \(range.upperBound)")
    }
    return count
  }

  /// Sets the number of voters from `text`. It is either a total or a count per data center, such
  /// as `frankfurt=1,paris=1,oslo=1`.
  public mutating func apply(voters text: String) throws(AnswerError) {
    guard product.voters != nil else {
      let products = Product.all.filter { $0.voters != nil }.map(\.id).joined(separator: ", ")
      throw AnswerError(
        "\(product.name) has no separate failover voters; only these products do: \(products)")
    }
    let chosen =
      Int(text) == nil
      ? try Self.counts(text, "voters", 15)
      : spreadVoters(try Self.number(text, of: "voters", in: 0...15))
    guard Set(chosen.map(\.name)).count == chosen.count else {
      throw AnswerError("a data center is listed twice; list each one once")
    }
    _ = try Self.number("\(chosen.reduce(0) { $0 + $1.nodes })", of: "voters", in: 0...15)
    voters = chosen.filter { $0.nodes > 0 }
    pasteNotes.removeAll { $0.doubt == PastedCluster.doubtOfSentinel }
    noteConflict(
      "\(product.decider == .members ? "an arbiter" : "a dedicated voter") count of",
      pasted: pastedVoterCount?.description, given: "\(voterCount)")
  }

  /// Applies the user's answer about shards. The answer is either a shard count, or a list of each
  /// shard's nodes with the leader first, such as `n1+n4,n2+n5`.
  public mutating func apply(shards text: String) throws(AnswerError) {
    guard !product.isFullyReplicated, product.engine != .leaderless else {
      throw AnswerError("\(product.name) has no configurable shards; omit this option")
    }
    if Int(text) != nil {
      let count = try Self.number(text, of: "shards", in: 1...Self.maxShards)
      if isPasted, count == layout.shards.count { return }
      noteConflict(
        "a shard count of", pasted: layout.shards.isEmpty ? nil : "\(shardCount)", given: "\(count)"
      )
      chosenShardCount = count
      layout.replaceShards(with: [])
      if product.decider == .masters, chosenReplicas == nil {
        chosenReplicas = .total(max(1, nodeCount / count))
      }
      return
    }
    let shards = try text.split(separator: ",").map { shard throws(AnswerError) in
      try indices(ofNodes: shard, "a shard count, or each shard's nodes, such as n1+n4,n2+n5,n3+n6")
    }
    guard let size = shards.map(\.count).min(), size > 0 else {
      throw AnswerError("expected a shard count, or each shard's nodes, such as n1+n4,n2+n5,n3+n6")
    }
    if product.decider == .masters, Set(shards.joined()).count < shards.joined().count {
      throw AnswerError("a node is listed twice; a \(product.name) node can be in only one shard")
    }
    if isPasted, !layout.shards.isEmpty, layout.shards != shards {
      add(note: "the shards that were given are used instead of the pasted ones")
    }
    layout.replaceShards(with: shards)
    chosenReplicas = .total(size)
  }

  /// Sets the equivalent of Kafka's `min.insync.replicas` to the number that the user entered.
  public mutating func apply(minInSync text: String) throws(AnswerError) {
    let count = try Self.number(text, of: "replicas", in: 1...Self.maxReplicas)
    try override("replication.min_in_sync", "\(count)")
  }

  /// Sets the number of replicas that a write needs, as in Redis's `min-replicas-to-write`.
  public mutating func apply(minReplicas text: String) throws(AnswerError) {
    if product.decider == .leaseStore { return try apply(synchronousNodeCount: text) }
    let path = "replication.min_replicas"
    guard let term = product.terms[path] else {
      let products = Product.all.filter { $0.terms[path] != nil || $0.decider == .leaseStore }
        .map(\.id)
      throw AnswerError("\(product.name) has no such setting; only \(Self.list(products)) do")
    }
    let count = try Self.number(text, of: "replicas", in: 0...Self.maxReplicas - 1)
    if let waiting = product.writes.first(where: { !$0.isAsynchronous }), count > 0 {
      guard chosenWrite == nil || chosenWrite == waiting else {
        throw AnswerError("\(term) applies only to the write level \(waiting.id)")
      }
      write = waiting
    }
    overrides.removeAll { $0.path == path }
    pasteNotes.removeAll { $0.doubt?.changes.contains { $0.hasPrefix(path) } == true }
    pasteNotes.removeAll { $0.setting == path }
    overrides.append(.init(path: path, value: "\(count)", meaning: term))
  }

  /// Patroni waits for this many standbys only as long as it has so many.
  private mutating func apply(synchronousNodeCount text: String) throws(AnswerError) {
    let count = try Self.number(text, of: "replicas", in: 1...Self.maxReplicas - 1)
    guard chosenWrite?.isAsynchronous != true else {
      throw AnswerError("synchronous_node_count applies only to the write levels sync and strict")
    }
    if chosenWrite == nil { try apply(write: "sync") }
    let line = Self.synchronousNodeCount(count)
    overrides.removeAll { $0.path == line.path }
    pastedSettings.removeAll { $0.name == "synchronous_node_count" }
    pasteNotes.removeAll { $0.doubt?.changes == ["\(line.path)=3"] }
    overrides.append(line)
  }

  static func synchronousNodeCount(_ count: Int) -> Line {
    Line(
      path: "replication.max_in_sync", value: "\(min(count + 1, maxReplicas))",
      meaning: "Patroni's synchronous_node_count, plus the primary")
  }

  /// Marks the nodes in a list such as `n2+n3` as ones that no automatic failover chooses.
  public mutating func apply(neverPromote text: String) throws(AnswerError) {
    guard product.engine == .primaryReplica else {
      throw AnswerError("\(product.name) can't bar a node from leading; omit this option")
    }
    for index in try members(text) { layout.nodes[index].properties.isPromotable = false }
  }

  /// Takes the vote from the nodes in a list such as `n4+n5`, and gives it to all others.
  public mutating func apply(noVote text: String) throws(AnswerError) {
    guard product.isFullyReplicated, product.engine == .raft || product.decider.hasVoters else {
      throw AnswerError("\(product.name) has no members without a vote; omit this option")
    }
    let chosen = try members(text)
    let first = shards.first?.first ?? 0
    guard !chosen.contains(first) else {
      throw AnswerError("\(nodeNames[first]) starts as the leader, so it must vote")
    }
    for index in layout.nodes.indices {
      layout.nodes[index].properties.votes = !chosen.contains(index)
    }
    pasteNotes.removeAll { $0.doubt?.changes.contains { $0.contains(".votes=") } == true }
    guard product.engine == .raft, !layout.shards.isEmpty else { return }
    layout.shards = [[first] + layout.nodes.indices.filter { $0 != first && !chosen.contains($0) }]
  }

  private mutating func members(_ text: String) throws(AnswerError) -> [Int] {
    let expected = "nodes, such as n2+n3"
    let chosen = try indices(ofNodes: text.replacing(",", with: "+")[...], expected)
    guard !chosen.isEmpty else { throw AnswerError("expected \(expected)") }
    layout.addNodes(upTo: nodeCount)
    return chosen
  }

  /// Applies Kafka's `unclean.leader.election.enable`.
  public mutating func apply(uncleanElection text: String) throws(AnswerError) {
    guard let isOn = Bool(text.lowercased()) else { throw AnswerError("expected true or false") }
    try override("replication.unclean_election", "\(isOn)")
  }

  /// The product's timer for declaring a primary dead: its name and value. Nil if it has none.
  public var failoverTimer: (name: String, value: SimDuration)? {
    product.timeout.map { ($0.name, chosenTimeout ?? $0.defaultValue) }
  }

  /// Redis's `min-replicas-to-write`: its name and value. Nil for a product whose writes can wait.
  public var minReplicasToWrite: (name: String, value: Int)? {
    let path = "replication.min_replicas"
    guard let name = product.terms[path], product.writes.count == 1 else { return nil }
    return (name, value(of: path).flatMap { Int($0) } ?? 0)
  }

  /// Returns the value that the user chose for a setting, or else the product's default.
  public func value(of path: String) -> String? {
    (overrides.last { $0.path == path } ?? product.setting(path))?.value
  }

  private mutating func override(_ path: String, _ value: String) throws(AnswerError) {
    guard let setting = product.setting(path) else {
      throw AnswerError("this setting applies only to Kafka, not to \(product.name)")
    }
    let pasted = overrides.first { $0.path == path && $0.meaning.hasSuffix(PastedCluster.mark) }
    overrides.removeAll { $0.path == path }
    noteConflict(setting.meaning, pasted: pasted?.value, given: value)
    overrides.append(.init(path: path, value: value, meaning: setting.meaning))
  }

  /// Sets the product's own timer for declaring a primary dead.
  public mutating func apply(timeout text: String) throws(AnswerError) {
    guard let timer = product.timeout else {
      throw AnswerError("\(product.name) has no automatic failover, and so no timer for it")
    }
    // Some products count this timer in seconds and others in milliseconds, so a unit is required.
    guard Double(text) == nil, let value = try? SimDuration.parse(text).get(),
      FailoverTimer.range.contains(value)
    else {
      throw AnswerError(
        "'\(Sanitized.line(text))' is not a valid value for \(timer.name); expected a time with its "
          + "unit, from \(FailoverTimer.range.lowerBound) to \(FailoverTimer.range.upperBound)")
    }
    noteConflict(timer.name, pasted: chosenTimeout?.description, given: value.description)
    chosenTimeout = value
  }

  /// Sets the replication factor from `text`. It is either one number, such as `3`, or one per data
  /// center, such as `frankfurt=3,paris=2`.
  public mutating func apply(replicas text: String) throws(AnswerError) {
    let example = "such as 3, or frankfurt=3,paris=2"
    let pasted = chosenReplicas
    if let count = Int(text), count > nodeCount, product.engine == .raft, !product.isFullyReplicated
    {
      // CockroachDB accepts the setting, and keeps an odd number of replicas that fits.
      replicas = .total(nodeCount > 3 && nodeCount.isMultiple(of: 2) ? nodeCount - 1 : nodeCount)
      add(
        note: "\(counted(nodeCount, "node")) can't hold \(count) replicas, so each range has "
          + replicas.description)
    } else if let count = Int(text), count > 0 {
      replicas = .total(count)
    } else {
      replicas = .each(
        try Self.pairs(text, example).map { name, value throws(AnswerError) in
          guard let location = locations.first(where: { $0.name == name }) else {
            throw AnswerError(
              Nearest.message("data center", Sanitized.line(name), among: locations.map(\.name)))
          }
          guard let count = Int(value), (0...location.nodes).contains(count) else {
            throw AnswerError(
              "\(name) has \(counted(location.nodes, "node")), so it can't hold "
                + "\(Sanitized.line(value)) replicas")
          }
          return LocationValue(name, count)
        })
    }
    if product.isFullyReplicated, replicationFactor != (Int(text) ?? replicationFactor) {
      throw AnswerError(
        "\(product.name) keeps all keys on every node, so the replication factor is \(nodeCount)")
    }
    noteConflict("the replication factor", pasted: pasted?.description, given: replicas.description)
  }

  public mutating func apply(read text: String) throws(AnswerError) {
    read = try choice(text, .read, among: product.reads)
  }

  public mutating func apply(write text: String) throws(AnswerError) {
    let pasted = chosenWrite
    write = try choice(text, .write, among: product.writes)
    if let pasted, pasted != write { overrides.removeAll { $0.path == "replication.min_replicas" } }
    pasteNotes.removeAll {
      $0.setting == "replication.min_in_sync"
        || ($0.setting, $0.value) == ("replication.mode", "async")
    }
    noteConflict("the write level", pasted: pasted?.id, given: write.id)
  }

  /// Other names that database products use for consistency levels. Each name maps to the IDs of
  /// the levels that it can mean.
  private static let levelAliases = [
    "-1": ["all"],
    "replica": ["any"], "any": ["any", "nearest"], "primary": ["primary", "leader"],
    "majority": ["linearizable", "default", "strong"],
    "stale": ["stale", "serializable"],
  ]

  /// Parses a consistency level. Any level that the simulator supports is accepted. If the real
  /// product lacks that level, `notes` includes a warning.
  private func choice(
    _ text: String, _ access: ConsistencyChoice.Access, among choices: [ConsistencyChoice]
  ) throws(AnswerError) -> ConsistencyChoice {
    if product.engine == .leaderless, let count = Int(text), (1...Self.maxReplicas).contains(count)
    {
      return .number(count, access)
    }
    let accepted = choices + ConsistencyChoice.all(access, of: product.engine)
    let name = Self.levelAliases[text.lowercased()].flatMap { alias in
      choices.first { alias.contains($0.id) }?.id
    }
    guard let choice = ConsistencyChoice.find(name ?? text, among: accepted) else {
      throw AnswerError(
        "'\(Sanitized.line(text))' is not a valid \(product.name) consistency level; expected "
          + choices.map(\.id).joined(separator: ", "))
    }
    return choice
  }

  /// Applies round-trip times such as `12ms` or `frankfurt/paris=12ms,default=80ms`.
  public mutating func apply(ping text: String) throws(AnswerError) {
    let example = "such as 12ms, or frankfurt/paris=12ms,default=80ms"
    func time(_ text: String) throws(AnswerError) -> SimDuration {
      let isNumber = Double(text) != nil
      guard case .success(let span) = SimDuration.parse(isNumber ? text + "ms" : text),
        (SimDuration.zero...SimDuration.seconds(60)).contains(span)
      else {
        throw AnswerError(
          "'\(Sanitized.line(text))' is not a valid round-trip time; expected a value \(example)")
      }
      return span
    }
    guard text.contains("=") else {
      ping = try time(text)
      pings = []
      answeredQuestions.append(.ping)
      return
    }
    var pairs: [LocationValue<SimDuration>] = []
    for (name, value) in try Self.pairs(text, example) {
      let ends = name.split(separator: "/").map(String.init)
      if name == "default" {
        ping = try time(value)
      } else if ends.count == 2, ends.allSatisfy({ end in locations.contains { $0.name == end } }) {
        pairs.append(LocationValue(name, try time(value)))
      } else {
        throw AnswerError(
          "'\(Sanitized.line(name))' is not a pair of this cluster's data centers; "
            + "expected input \(example)")
      }
    }
    pings = pairs
    answeredQuestions.append(.ping)
  }

  /// Parses `a=1,b=2`. Spaces may replace the equals signs: `a 1, b 2`.
  static func pairs(
    _ text: String, _ example: String
  ) throws(AnswerError) -> [(String, String)] {
    var pairs: [(String, String)] = []
    for part in text.split(separator: ",") {
      let words = part.split { $0 == "=" || $0 == " " || $0 == ":" }.map(String.init)
      guard words.count == 2 else {
        throw AnswerError(
          "'\(Sanitized.line(String(part)))' is not a NAME=VALUE pair; expected input \(example)")
      }
      pairs.append((words[0], words[1]))
    }
    guard !pairs.isEmpty else { throw AnswerError("the value is empty; expected input \(example)") }
    return pairs
  }
}

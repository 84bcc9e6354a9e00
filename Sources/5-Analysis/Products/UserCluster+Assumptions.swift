import ClusterSim
import FileFormats
import Formatting
import ScenarioFiles

// Lists what was assumed about the user's cluster, and what the user gave that is not used.
extension UserCluster {
  public struct Note: Sendable {
    public let assumption: Assumption
    /// The question whose answer would replace the assumption.
    public var question: Question?
    /// Whether the value is a default that the user can expect, and that is therefore worth
    /// mentioning only beside a result.
    public var isRoutine = false
  }

  /// Everything that the scenario file lists as assumed, the most surprising first.
  public var notes: [Note] {
    let lines = lines
    let contradictions = contradictions
    let pasted = pasteNotes.filter { note in
      !lines.contains { $0.path == note.setting && $0.value != note.value }
    }
    let defaults = defaultNotes.filter { note in
      let path = note.assumption.setting
      return note.question == nil
        ? path == nil || !contradictions.contains { $0.setting == path }
        : !pasted.contains { $0.setting == path }
    }
    let all =
      identityNotes + (nodeCountRemark.map { [Note($0)] } ?? [])
      + (pasted + contradictions).map { Note(assumption: $0) }
      + remarks.map(Note.init) + placementNotes + defaults
    return Array(all.prefix(Assumption.maxCount))
  }

  /// Adds a note that holds whatever the settings are.
  public mutating func add(note: String) { pasteNotes.append(Note(note).assumption) }

  /// Returns a note on the assumed value of a setting. Nil if `question` was answered, or if the
  /// file doesn't have that setting.
  private func assumed(
    _ question: Question, _ path: String?, _ text: String, isRoutine: Bool = true,
    doubt: Doubt? = nil
  ) -> Note? {
    guard !isAnswered(question), let line = path.flatMap(setting), !overrides.contains(line) else {
      return nil
    }
    return Note(
      assumption: Assumption(
        Note.sentence(text), setting: line.path, value: line.value, doubt: doubt),
      question: question, isRoutine: isRoutine)
  }

  private var identityNotes: [Note] {
    let sizes = locations.map { "\($0.nodes) in \($0.name)" }.joined(separator: ", ")
    return [
      assumed(
        .product, "storage.engine", "no database was named, so \(product.name) is assumed",
        isRoutine: false),
      isAnswered(.nodes) ? nil : Note("the nodes are assumed: \(sizes)", .nodes),
    ].compactMap { $0 }
  }

  /// How the answers were interpreted.
  private var remarks: [String] {
    var remarks = placementRemark.map { [$0] } ?? []
    let down = downHosts
    if !down.isEmpty {
      remarks.append(
        "as in the pasted output, \(counted(down.count, "node")) \(plural(down.count, "is", "are")) "
          + "down from the start: \(Self.list(down))")
    }
    for (choice, offered, access) in [
      (read, product.reads, "read"), (write, product.writes, "write"),
    ]
    where !offered.contains(where: { $0.id == choice.id }) && Int(choice.id) == nil {
      remarks.append(
        "\(product.name) has no \(access) level '\(choice.id)', only "
          + "\(offered.map(\.id).joined(separator: ", ")); here a \(access) waits for "
          + choice.meaning(replicationFactor))
    }
    if let timer = product.timeout, let least = timer.least, let chosenTimeout,
      chosenTimeout < least
    {
      remarks.append(
        product.decider == .leaseStore
          ? "Patroni raises ttl to its minimum of \(least)"
          : "\(timer.name) can't be less than \(least), so a real failover takes longer than shown")
    }
    if product.decider == .leaseStore, let ttl = (failoverTimer?.value).map(product.timerInEffect),
      case let adjusted = patroniTimers.adjusted(to: ttl), adjusted != patroniTimers
    {
      remarks.append(
        "with a ttl of \(ttl), Patroni runs with loop_wait \(adjusted.loopWait) and retry_timeout "
          + "\(adjusted.retryTimeout)")
    }
    if let timer = product.timeout, let most = timer.most, let chosenTimeout, chosenTimeout > most {
      remarks.append("\(timer.name) can't be more than \(most) in \(product.name)")
    }
    if product.decider == .members, votingNodeCount + voterCount > Product.maxVotingMembers {
      remarks.append(
        "at most \(Product.maxVotingMembers) members can vote in \(product.name); name the others "
          + "with --no-vote")
    }
    guard product.engine != .leaderless, problem == nil else { return remarks }
    let used = shards.isEmpty ? shardCount * replicationFactor : Set(shards.joined()).count
    if used < nodeCount, !product.isFullyReplicated {
      remarks.append(
        "with \(counted(shardCount, "shard")), only \(used) of the \(nodeCount) nodes "
          + "\(plural(used, "stores", "store")) data")
    }
    if product.decider == .masters, shardCount < 3 {
      remarks.append("with fewer than 3 masters, no majority remains if one dies")
    }
    return remarks
  }

  private var placementNotes: [Note] {
    let nodes = nodes
    if let racks, locations.contains(where: { $0.nodes > racks }),
      isPasted || !layout.shards.isEmpty
    {
      let shared = nodes.first { one in nodes.count { $0.node.zone == one.node.zone } > 1 }
      let names = nodes.filter { $0.node.zone == shared?.node.zone }.map(\.node.name)
      let text =
        "the nodes are assumed to take turns among the racks, so \(Self.list(names)) share one"
      let assumption = Assumption(
        Note.sentence(text), setting: Assumption.racks.setting, value: Assumption.racks.value)
      return [Note(assumption: assumption, question: .racks)]
    }
    guard isPasted, locations.map(\.name) == ["here"], nodeCount > 1,
      nodes.allSatisfy({ $0.node.zone == nil })
    else { return [] }
    return [Note("all nodes are assumed to be in one data center, without racks", .nodes)]
  }

  /// The settings that have the product's default only because nobody gave another value.
  private var defaultNotes: [Note] {
    var notes: [Note?] = []
    if !product.isFullyReplicated {
      let hint =
        isPasted && product.engine == .leaderless
        ? "; `nodetool status KEYSPACE` shows the real one" : ""
      notes.append(
        assumed(
          .replicas, "storage.n",
          "the replication factor is assumed to be \(replicas.description)\(hint)",
          isRoutine: !isPasted))
    }
    if let text = voterAssumption {
      notes.append(assumed(.voters, "replication.voters", text, isRoutine: !isPasted))
    }
    if let line = product.setting("replication.min_in_sync") {
      notes.append(
        assumed(
          .minInSync, line.path, "\(line.meaning) is assumed to be \(line.value)",
          isRoutine: !isPasted))
    }
    for (question, choice, offered, access) in [
      (Question.read, read, product.reads, "read"), (.write, write, product.writes, "write"),
    ] where offered.count > 1 {
      notes.append(
        assumed(
          question, choice.settings.first?.path,
          "a \(access) is assumed to wait for \(choice.meaning(replicationFactor))",
          doubt: question == .write && isPasted ? product.doubt(ofWrite: choice) : nil))
    }
    if let timer = product.timeout {
      notes.append(
        assumed(.timeout, timer.path, "\(timer.name) is assumed to be \(timer.defaultValue)"))
    }
    if let lag = setting(Self.assumedLag.path), lag == Self.assumedLag {
      let text = "Replicas are assumed to lag by \(lag.value), which a failover loses."
      notes.append(
        Note(assumption: Assumption(text, setting: lag.path, value: lag.value), isRoutine: true))
    }
    notes.append(
      assumed(
        .ping, "network.between", "a round trip between data centers is assumed to take \(ping)"))
    let machines = Assumption("Each node is simulated on a machine of its own.")
    let gaps = [
      inventedPlacement, isPasted || nodeCount == 1 ? nil : machines, pasteOmission,
      Assumption(product.differences),
    ]
    return notes.compactMap { $0 }
      + (product.assumptions.filter { $0.setting.flatMap(setting)?.value == $0.value }
      + gaps.compactMap { $0 }).map { Note(assumption: $0, isRoutine: true) }
  }

  private var inventedPlacement: Assumption? {
    let consequence = "so which nodes share keys may differ."
    if product.engine == .leaderless {
      let isInvented = !hasTokens && replicationFactor < nodeCount
      return isInvented ? Assumption("The tokens are invented, \(consequence)") : nil
    }
    guard !product.isFullyReplicated, layout.shards.isEmpty, nodeCount > 1 else { return nil }
    let what =
      chosenShardCount == nil
      ? "The number of shards (\(shardCount)) and their placement are"
      : "The placement of the shards is"
    let names = nodeNames
    let first = shards.first?.map { names[$0] }.joined(separator: "+")
    return Assumption(
      "\(what) invented, \(replicationFactor < nodeCount ? consequence : "so other nodes may lead them.")",
      setting: first.map { _ in Assumption.shards }, value: first)
  }

  var voterAssumption: String? {
    guard let name = product.voters?.name else { return nil }
    let places = voters.map { "\($0.nodes) in \($0.name)" }.joined(separator: ", ")
    if pastedVoterCount != nil {
      // The pasted output says how many voters there are, but not where.
      return voterCount > 0 && locations.count > 1
        ? "the \(name)s are assumed to be \(places)" : nil
    }
    guard voterCount > 0 else {
      return product.decider == .members
        ? "there is assumed to be no \(name)" : "one \(name) is assumed to run beside each node"
    }
    return "\(counted(voterCount, name)) are assumed to run on dedicated hosts"
      + (locations.count > 1 ? ": \(places)" : "")
  }

  /// Joins the first few names, and counts the rest.
  static func list(_ names: [String]) -> String {
    names.count > 6 ? names.listed(first: 5) : names.listed
  }
}

extension UserCluster.Note {
  fileprivate init(_ text: String) { self.init(text, nil) }

  fileprivate init(_ text: String, _ question: UserCluster.Question?) {
    self.init(assumption: Assumption(Self.sentence(text)), question: question)
  }

  /// Turns a remark into a sentence. A name at its beginning, such as `etcd` or
  /// `min.insync.replicas`, keeps its spelling.
  static func sentence(_ text: String) -> String {
    let first = String(text.prefix { $0 != " " })
    let isName =
      !first.allSatisfy(\.isLowercase)
      || Product.all.contains { $0.name == first || $0.timeout?.name == first }
    let start = isName ? String(text.prefix(1)) : text.prefix(1).uppercased()
    return Sanitized.line(start + text.dropFirst().prefix(Assumption.maxNoteLength / 2)) + "."
  }
}

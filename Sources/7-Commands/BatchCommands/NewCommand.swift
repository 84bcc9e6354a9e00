import ClusterSim
import CommandSupport
import Lessons
import Platform
import Products
import ScenarioFiles

extension Option {
  static let kind = Option(
    "kind", value: "DATABASE", "database type, such as cassandra, postgresql, redis, etcd or kafka")
  static let nodeCounts = Option(
    "nodes", value: "DC=COUNT,…",
    "nodes per data center, such as frankfurt=3,paris=3; pasted nodes fill them in order, "
      + "unless they are named, as in frankfurt=db1+db3,paris=db2")
  static let replicationFactor = Option(
    "replicas", value: "COUNT",
    "replication factor, in total or per data center, such as frankfurt=3,paris=2")
  static let read = Option(
    "read", value: "LEVEL", "read consistency level, such as quorum or local_one")
  static let write = Option(
    "write", value: "LEVEL", "write consistency level, or Kafka's acks setting")
  static let voters = Option(
    "voters", value: "DC=COUNT,…",
    "dedicated failover voters per data center: Sentinels, etcd members, arbiters or controllers; "
      + "0 if they run on the data nodes")
  static let racks = Option(
    "racks", value: "COUNT",
    "racks or zones in each data center, or the nodes of each, such as n1+n2,n3+n4")
  static let shardLayout = Option(
    "shards", value: "COUNT",
    "number of shards, or the nodes of each shard with its leader first, such as n1+n4,n2+n5")
  static let minInSync = Option("min-insync", value: "COUNT", "Kafka's min.insync.replicas")
  static let minReplicas = Option(
    "min-replicas", value: "COUNT",
    "replicas that a write needs, as in Redis's min-replicas-to-write or PostgreSQL's ANY 2")
  static let neverPromote = Option(
    "never-promote", value: "NODES", "replicas that no automatic failover chooses, such as n2+n3")
  static let noVote = Option(
    "no-vote", value: "NODES", "members without a vote, such as learners: n4+n5")
  static let uncleanElection = Option(
    "unclean-election", value: "true|false", "Kafka's unclean.leader.election.enable")
  static let failoverTimeout = Option(
    "failover-timeout", value: "TIME",
    "the database's timer for declaring the primary dead, such as Patroni's ttl")
  static let between = Option(
    "between", value: "TIME", "round-trip time between data centers, such as 12ms")
}

extension Command {
  public static let new = Command(
    "new", operands: "[NAME]", count: 0...1,
    "Asks five questions about your own cluster and prints a scenario file",
    options: answers.map(\.option),
    notes: """
      Without options, the command is interactive. Press Enter to accept the default in brackets.
      The databases are:
      \(productLists.map { "  \($0)" }.joined(separator: "\n"))
      To answer the first two questions automatically, pipe in your database's status output:
      \(PastedCluster.commands.map { "  \($0) | clustertop new" }.joined(separator: "\n"))
      If nothing is piped in and NAME is a file with such output, that file is read.
      Options add to such output, and win where they contradict it. With --nodes, a pipe has three \
      seconds to deliver. The scenario lists what was assumed, and reports repeat that list.
      Save the output as FILE and run `clustertop FILE`. You can also press `O` on the dashboard to \
      answer the same questions and see which failures would hurt the cluster most.
      """,
    run: { arguments throws(Failure) in
      var cluster = try cluster(arguments)
      if !answers.contains(where: { arguments.has($0.option) }), let terminal = Questionnaire() {
        try terminal.ask(&cluster)
      }
      let scenario = try scenario(of: cluster)
      for note in cluster.notes where !note.isRoutine {
        let option = answers.first { $0.question != nil && $0.question == note.question }?.option
        Descriptor.note(
          note.assumption.note + (option.map { " Change that with --\($0.name)." } ?? ""))
      }
      for warning in scenario.configuration.warnings { Descriptor.note(warning.text) }
      try Descriptor.print(cluster.file)
      return ExitCode.success
    })

  /// Combines standard input and the options. If `--nodes` is given, the options describe a cluster
  /// by themselves, so an input that is unusable or contradicts them costs only a note.
  private static func cluster(_ arguments: Arguments) throws(Failure) -> UserCluster {
    let kind = arguments.text(.kind).flatMap(Product.find)
    let isOptional = arguments.has(.nodeCounts)
    var blank = UserCluster()
    let operand = arguments.operands.first
    let file = operand.flatMap { StandardInputPaste.status(inFile: $0, kind: kind) }
    if let operand, file == nil { blank.name = try checked(operand) }
    var input = try StandardInputPaste.read(kind: kind, isOptional: isOptional || file != nil)
    if let operand, let file {
      switch input {
      case .terminal, .empty:
        Descriptor.note("\(operand) is a status output, so it is read instead of used as a name")
        input = .cluster(file)
      case .unusable, .cluster: blank.name = try checked(operand)
      }
    }
    let problem: PasteError
    switch input {
    case .terminal: return try applying(arguments, to: blank)
    case .empty:
      if answers.contains(where: { arguments.has($0.option) }) {
        return try applying(arguments, to: blank)
      }
      throw Failure(
        "standard input is empty; pipe in the output of a command such as `nodetool status`, or "
          + "describe the cluster with --kind and --nodes")
    case .unusable(let error):
      guard isOptional else { throw Failure("standard input: \(error.message)") }
      problem = error
    case .cluster(let pasted):
      var start = blank
      pasted.apply(to: &start)
      do { return try applying(arguments, to: start) } catch {
        guard isOptional, (try? applying(arguments, to: blank)) != nil else { throw error }
        problem = PasteError(message: "it doesn't fit the options (\(error.message))")
      }
    }
    var named = blank
    if let product = problem.product { try? named.apply(product: product) }
    var cluster: UserCluster
    do { cluster = try applying(arguments, to: named) } catch {
      cluster = try applying(arguments, to: blank)
    }
    let use = kind == nil && cluster.isAnswered(.product) ? "gave only the database" : "is not used"
    cluster.add(note: "standard input \(use): \(problem.message)")
    return cluster
  }

  /// Returns the cluster with the options applied. Throws `Failure` if the result is invalid.
  static func applying(
    _ arguments: Arguments, to start: UserCluster
  ) throws(Failure) -> UserCluster {
    var cluster = start
    for (option, _, apply) in answers {
      guard let text = arguments.text(option) else { continue }
      do { try apply(&cluster, text) } catch { throw Failure("--\(option.name): \(error)") }
    }
    _ = try scenario(of: cluster)
    return cluster
  }

  private static func scenario(of cluster: UserCluster) throws(Failure) -> Scenario {
    if let problem = cluster.problem { throw Failure(problem) }
    do { return try cluster.scenario() } catch { throw Failure(error.message) }
  }

  /// The database names that `--kind` accepts, with one line for each kind of database.
  fileprivate static var productLists: [String] {
    Product.Kind.allCases.map { "\($0.rawValue): \($0.products.map(\.id).joined(separator: ", "))" }
  }

  typealias Answer = @Sendable (inout UserCluster, String) throws -> Void

  /// The options that describe the user's cluster. Most have a matching question for interactive
  /// mode. The order matters, because later answers depend on earlier ones.
  fileprivate static let answers:
    [(option: Option, question: UserCluster.Question?, apply: Answer)] = [
      (.kind, .product, { try $0.apply(product: $1) }),
      (.nodeCounts, .nodes, { try $0.apply(nodes: $1) }),
      (.voters, .voters, { try $0.apply(voters: $1) }),
      (.racks, .racks, { try $0.apply(racks: $1) }),
      (.replicationFactor, .replicas, { try $0.apply(replicas: $1) }),
      (.shardLayout, nil, { try $0.apply(shards: $1) }),
      (.read, .read, { try $0.apply(read: $1) }),
      (.write, .write, { try $0.apply(write: $1) }),
      (.minInSync, .minInSync, { try $0.apply(minInSync: $1) }),
      (.minReplicas, nil, { try $0.apply(minReplicas: $1) }),
      (.neverPromote, nil, { try $0.apply(neverPromote: $1) }),
      (.noVote, nil, { try $0.apply(noVote: $1) }),
      (.uncleanElection, nil, { try $0.apply(uncleanElection: $1) }),
      (.failoverTimeout, .timeout, { try $0.apply(timeout: $1) }),
      (.between, .ping, { try $0.apply(ping: $1) }),
    ]

  private static func checked(_ name: String) throws(Failure) -> String {
    let plain = name.hasSuffix(".yaml") ? String(name.dropLast(5)) : name
    do throws(ScenarioError) { try LessonDraft.check(plain) } catch {
      throw Failure("\(name): \(error.message)")
    }
    return plain
  }
}

/// Asks the user about their cluster. It uses `/dev/tty`, because standard input and output may be
/// redirected.
private struct Questionnaire: ~Copyable {
  private let terminal: FileDescriptor

  /// Returns nil if there is no controlling terminal.
  init?() {
    guard let terminal = FileDescriptor.controllingTerminal() else { return nil }
    self.terminal = terminal
  }

  deinit { terminal.close() }

  func ask(_ cluster: inout UserCluster) throws(Failure) {
    StopSignal.watch()
    var lines = TypedLines(terminal)
    for case (_, let question?, let apply) in Command.answers
    where !cluster.isAnswered(question) {
      guard let (words, choices, defaultAnswer) = prompt(question, cluster) else { continue }
      try say("\(words)\n" + choices.map { "     \($0)\n" }.joined())
      while true {
        try say("   [\(defaultAnswer)] ")
        guard let line = lines.next() else {
          try StopSignal.check()
          return try say("\n")
        }
        let answer = line.split(separator: " ").joined(separator: " ")
        do {
          try apply(&cluster, answer.isEmpty ? defaultAnswer : answer)
          if let problem = cluster.problem { throw AnswerError(problem) }
          break
        } catch { try say("  \(error)\n") }
      }
    }
  }

  private func say(_ text: String) throws(Failure) {
    try Descriptor.write(text, to: terminal, what: "the terminal")
  }

  private typealias Prompt = (words: String, choices: [String], defaultAnswer: String)

  /// Returns nil if there is nothing to choose.
  private func prompt(_ question: UserCluster.Question, _ cluster: UserCluster) -> Prompt? {
    let product = cluster.product
    func choice(_ words: String, _ all: [ConsistencyChoice], _ usual: ConsistencyChoice) -> Prompt?
    {
      all.count > 1 ? (words, [all.map(\.id).joined(separator: ", ")], usual.id) : nil
    }
    switch question {
    case .product: return ("1. Which kind of database?", Command.productLists, product.id)
    case .nodes:
      let locations = cluster.locations.map { "\($0.name)=\($0.nodes)" }.joined(separator: ",")
      return ("2. Where are the nodes? (\(product.nodesFrom))", [], locations)
    case .racks: return cluster.askedRacks.map { ("   Racks in each data center?", [], "\($0)") }
    case .voters:
      let counts = cluster.voters.map { "\($0.name)=\($0.nodes)" }.joined(separator: ",")
      return product.voters.map {
        (
          "   Where are the \($0.name)s that run on dedicated hosts?",
          [product.decider == .members ? "0 if there are none" : "0 if they run on the data nodes"],
          counts.isEmpty ? "0" : counts
        )
      }
    case .minInSync:
      return cluster.value(of: "replication.min_in_sync").map {
        ("   min.insync.replicas?", [], $0)
      }
    case .replicas:
      guard !product.isFullyReplicated else { return nil }
      return (
        "3. Replication factor? (\(product.replicasFrom))", [], cluster.replicas.description
      )
    case .read: return choice("4. Read consistency level?", product.reads, cluster.read)
    case .write: return choice("   Write consistency level?", product.writes, cluster.write)
    case .timeout: return nil
    case .ping:
      guard cluster.locations.count > 1 else { return nil }
      return ("5. Round-trip time between data centers?", [], cluster.ping.description)
    }
  }
}

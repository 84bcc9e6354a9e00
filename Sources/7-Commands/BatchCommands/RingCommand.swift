import ClusterSim
import CommandSupport
import FileFormats
import Formatting
import Platform
import Reports
import Traces

extension Option {
  static let nodes = Option(
    "nodes", value: "LIST|FILE",
    "a count, nodes with optional weights such as a,b,c=2, or a twemproxy nutcracker.yml file")
  static let pool = Option("pool", value: "NAME", "server pool to use from nutcracker.yml")
  static let hash = Option(
    "hash", choices: KeyHash.Function.allCases.map(\.rawValue),
    "key hash function for --scheme ketama or modulo, as in twemproxy; murmur2 is Kafka's")
  static let scheme = Option(
    "scheme",
    choices: PlacementScheme.allCases.map(\.rawValue) + ProductPlacement.allCases.map(\.rawValue),
    "how keys are placed (default ring)")
  static let vnodes = Option(
    "vnodes", value: "N", "virtual nodes per unit of weight on the ring (default 64)")
  static let keys = Option(
    "keys", value: "FILE", "file of keys to place, one per line; use - for standard input")
  static let replicas = Option(
    "replicas", value: "N",
    "replication factor (default 3; 1 for a cache pool; always 1 for twemproxy, Redis and Kafka)")
  static let join = Option(
    "join", value: "LIST",
    "add nodes, or a count of them, or give nodes another weight, and report how many keys move")
  static let leave = Option("leave", value: "LIST", "remove nodes and report how many keys move")
  static let bound = Option(
    "bound", value: "C",
    "load bound for --scheme ring: no node exceeds C times its fair share of keys (e.g. 1.25)")
}

extension Command {
  public static let ring = Command(
    "ring", "Shows key placement, load balance, and the keys that move when nodes change",
    options: [
      .nodes, .pool, .scheme, .hash, .vnodes, .keys, .column, .replicas, .join, .leave, .bound,
      .textOrJSON,
    ],
    notes: """
      Schemes:
      \(PlacementScheme.allCases.map { "  \($0): \($0.meaning)" }.joined(separator: "\n"))
      \(ProductPlacement.allCases.map { "  \($0.rawValue): \($0.meaning)" }.joined(separator: "\n"))
      libmemcached leaves the port 11211 out of a server's name, and so does ketama with --hash md5.
      A key's token (its position on the ring) is the first 8 bytes of its SHA-1 hash. For \
      virtual node i of NODE, the string NODE#i is hashed instead.
      Nodes can also be written as in twemproxy (host:port:weight) or come from a file: either \
      nutcracker.yml, which also sets how keys are placed, or a list with one node per line.
      Keys are UTF-8 and compared by their bytes. Empty lines and spaces around keys are ignored.
      The --keys file can also be a table; --column selects its key column. All keys are validated \
      before anything is printed. With --keys, --format json prints one line per key, such as \
      {"key": "...", "owners": ["n2", "n3", "n1"]}. With --join or --leave, each line also has \
      "owners_after", and the last line has "moves".
      A number after --join is a count. If a node's name is a number too, it is a name, unless that \
      node exists. To name a node 3 in any case, write 3=1.
      With several replicas, a node's share is that of the keys of which it stores a replica.
      Without --keys, moves are counted over \
      \(NumberFormat.count(RingCommand.sampleSize)) generated keys.
      --bound uses consistent hashing with bounded loads (Mirrokni et al.) and counts a repeated key \
      once. Without --bound, a key is counted every time it appears.
      """,
    run: { arguments throws(Failure) in
      var command = try RingCommand(arguments)
      return try command.run()
    })
}

/// Implements `clustertop ring`.
struct RingCommand {
  static let sampleSize = 100_000
  /// How many keys are placed between two checks for a signal.
  private static let batchSize = 4096
  private let nodes: [PlacementNode]
  /// The nodes after `--join` and `--leave`, or nil if neither option is given.
  private let nodesAfter: [PlacementNode]?
  /// Nil unless `--join` is a number.
  private let joinNumber: JoinNumber?
  private let scheme: PlacementScheme
  private let product: ProductPlacement?
  private let hash: KeyHash?
  private let virtualNodes: Int
  private let replicas: Int
  private let bound: Double?
  private let path: String?
  private let column: String?
  private let isJSON: Bool
  private var output = OutputBuffer()

  init(_ arguments: Arguments) throws(Failure) {
    guard let list = arguments.text(.nodes) else {
      throw Failure("--nodes is missing; list the nodes, as in `clustertop ring --nodes a,b,c=2`")
    }
    let file: ServerPool?
    do { file = try ServerPool(file: list, pool: arguments.text(.pool)) } catch {
      throw Failure(error.description)
    }
    if file == nil && arguments.has(.pool) {
      throw Failure("--pool needs a twemproxy file, as in `--nodes nutcracker.yml --pool NAME`")
    }
    let product = arguments.text(.scheme).flatMap(ProductPlacement.init)
    self.product = product
    let nodes: [PlacementNode]
    if let file {
      nodes = file.nodes
    } else if let count = Int(list), (1...Placement.nodeLimit).contains(count) {
      nodes = (0..<count).map { PlacementNode(product == .kafka ? "\($0)" : "n\($0 + 1)") }
    } else {
      nodes = try NodeList.parse(list, .nodes)
    }
    scheme =
      product?.scheme ?? arguments.text(.scheme).flatMap(PlacementScheme.init) ?? file?.scheme
      ?? .ring
    let schemeName = product?.rawValue ?? scheme.rawValue
    let takesHash = product == nil && (scheme == .ketama || scheme == .modulo)
    if let function = arguments.text(.hash).flatMap(KeyHash.Function.init) {
      guard takesHash else {
        throw Failure("--hash needs --scheme ketama or modulo, not \(schemeName)")
      }
      hash = KeyHash(function, tag: file?.hash?.tag)
    } else {
      hash = takesHash ? file?.hash : product?.hash
    }
    if scheme == .ketama, hash?.function == .murmur2 {
      throw Failure(
        "murmur2 is Kafka's hash and reaches only half of a ketama ring; use --scheme kafka")
    }
    virtualNodes = try arguments.integer(.vnodes, in: 1...4096) ?? 64
    // twemproxy and memcached's clients store each key once.
    let isCachePool = file?.scheme != nil || scheme == .ketama || hash != nil
    let wanted = try arguments.integer(.replicas, in: 1...Placement.nodeLimit)
    let soleOwner: String? =
      if hash?.function == .murmur2 {
        "a key is in one partition, whose replicas are on brokers that this command doesn't know"
      } else if product == .redisSlots {
        "a key is on one master, whose replicas own no slots"
      } else if takesHash && file?.scheme != nil {
        "twemproxy stores a key on one server"
      } else {
        nil
      }
    replicas = soleOwner == nil ? wanted ?? (isCachePool ? 1 : 3) : 1
    bound = try arguments.number(.bound, in: 1...1000)
    path = arguments.text(.keys)
    column = arguments.text(.column)
    isJSON = arguments.wantsJSON
    let joinNumber = try JoinNumber(arguments, nodes: nodes)
    let changed = try Self.change(nodes, arguments, joinNumber)
    let isPool = takesHash && file?.scheme != nil
    self.joinNumber = joinNumber
    self.nodes = isPool ? ServerPool.inTwemproxyOrder(nodes) : nodes
    nodesAfter = isPool ? changed.map(ServerPool.inTwemproxyOrder) : changed
    if bound != nil && scheme != .ring {
      throw Failure("--bound needs --scheme ring, not \(schemeName)")
    }
    if bound != nil && path == nil {
      throw Failure("--bound requires a list of keys; add --keys FILE")
    }
    let everyNode = nodes + (nodesAfter ?? [])
    if product == .kafka, let node = everyNode.first(where: { $0.weight != 1 }) {
      throw Failure("partition \(node.name) has a weight, but Kafka's partitions are all equal")
    }
    if scheme == .ketama, hash == nil, everyNode.contains(where: { $0.name.hasSuffix(":11211") }) {
      Descriptor.note(
        "these are libketama's owners; libmemcached (PHP, pylibmc) leaves the port 11211 out of a "
          + "server's name and finds others, which --hash md5 shows")
    }
    if scheme == .modulo, arguments.has(.hash), hash?.function != .murmur2, !isPool,
      [nodes, changed ?? []].contains(where: { $0 != ServerPool.inTwemproxyOrder($0) })
    {
      Descriptor.note(
        "the nodes are numbered in your order; twemproxy sorts them by name, which --nodes "
          + "nutcracker.yml shows")
    }
    if case .name(let name) = joinNumber {
      Descriptor.note(
        "--join \(name) names one node, because other names are numbers too; to add several, list them"
      )
    }
    if let soleOwner, wanted ?? 1 > 1 {
      Descriptor.note("--replicas has no effect here: \(soleOwner)")
    }
    if scheme == .ring, nodes.count > 1, everyNode.allSatisfy({ UInt64($0.name) != nil }) {
      Descriptor.note(
        "names and keys are hashed, even numbers; for numbered positions, as in Chord, write a "
          + "scenario with ring.size and tokens, like ring-of-64")
    }
    if arguments.has(.vnodes), scheme != .ring {
      Descriptor.note("--vnodes has no effect on --scheme \(schemeName)")
    }
    if column != nil, path == nil { Descriptor.note("--column has no effect without --keys") }
  }

  private static func change(
    _ nodes: [PlacementNode], _ arguments: Arguments, _ number: JoinNumber?
  ) throws(Failure) -> [PlacementNode]? {
    var after = nodes
    if let list = arguments.text(.leave) {
      for node in try NodeList.parse(list, .leave) {
        guard let index = after.firstIndex(where: { $0.name == node.name }) else {
          let message = Nearest.message("node", node.name, among: after.map(\.name))
          throw Failure("--leave: \(message)")
        }
        after.remove(at: index)
      }
      guard !after.isEmpty || arguments.has(.join) else {
        throw Failure("--leave: no node would be left to own the keys")
      }
    }
    if let list = arguments.text(.join) {
      let staying = Dictionary(zip(after.map(\.name), 0...)) { first, _ in first }
      var joining = try NodeList.parse(list, .join)
      if case .count(let added) = number { joining = added }
      for node in joining {
        // A node that only changes its weight keeps its position, which some schemes depend on.
        if let index = staying[node.name], after[index].weight != node.weight {
          after[index] = node
        } else {
          after.append(node)
        }
      }
    }
    guard after.count <= Placement.nodeLimit else {
      throw Failure(
        "--join: too many nodes (\(after.count)); expected no more than \(Placement.nodeLimit)")
    }
    return arguments.has(.leave) || arguments.has(.join) ? after : nil
  }

  public mutating func run() throws(Failure) -> Int32 {
    StopSignal.watch()
    guard let path else {
      let report = try shares()
      try Descriptor.print(isJSON ? report.json.text + "\n" : report.text)
      return ExitCode.success
    }
    let isQuiet = FileDescriptor.standardOutput.isTerminal
    var reader = try KeyFile(path, column: column, isQuiet: isQuiet)
    try reader.checkText()
    var tally: RingTally
    if scheme == .range && hash == nil || bound != nil {
      let trace = try reader.trace()
      let count = trace.requests.count
      tally = try self.tally(keys: trace.keys, count: trace.keys.count)
      var bar = ProgressBar("placing")
      defer { bar.clear() }
      for start in stride(from: 0, to: count, by: Self.batchSize) {
        tally.place(
          start..<min(count, start + Self.batchSize), of: trace, asJSON: isJSON, to: &output)
        try output.flushIfFull()
        if !isQuiet { bar.show(Double(start) / Double(count)) }
        try StopSignal.check()
      }
    } else {
      tally = try self.tally(keys: nil, count: 0)
      try reader.forEachBatch { batch throws(Failure) in
        tally.place(batch: &batch, asJSON: isJSON, to: &output)
        try output.flushIfFull()
      }
    }
    for warning in reader.warnings { Descriptor.note(warning) }
    try finish(tally)
    return ExitCode.success
  }

  private func tally(keys: KeyInterner?, count: Int) throws(Failure) -> RingTally {
    let before = try placement(nodes, keys, .nodes)
    var after: Placement?
    if let nodesAfter { after = try placement(nodesAfter, keys, .join, previous: before) }
    return RingTally(before, after, replicas: replicas, bound: bound, keys: count)
  }

  private func placement(
    _ nodes: [PlacementNode], _ keys: KeyInterner?, _ option: Option, previous: Placement? = nil
  ) throws(Failure) -> Placement {
    do {
      return try Placement(
        scheme, nodes: nodes, virtualNodes: virtualNodes, keys: keys, hash: hash, previous: previous
      )
    } catch { throw Failure("--\(option.name): \(error)") }
  }

  private mutating func finish(_ tally: RingTally) throws(Failure) {
    let report = report(tally, isSample: false)
    if isJSON {
      if let moves = report.movesJSON {
        output.append(JSONValue.object([("moves", moves)]).text.utf8)
        output.append("\n")
      }
    } else {
      if tally.count > 0 { output.append("\n") }
      output.append(report.text.utf8)
    }
    try output.flush()
  }

  /// Builds the report that is printed when the user gives no keys. The report shows each node's
  /// share of the key space, and how many keys move when nodes join or leave. That number is
  /// estimated from evenly spread 8-byte sample keys.
  private func shares() throws(Failure) -> RingReport {
    var tally = try self.tally(keys: nil, count: 0)
    if nodesAfter != nil || replicas > 1 && scheme != .ring {
      tally.placeSample(of: Self.sampleSize)
    }
    return report(tally, isSample: true)
  }

  private func report(_ tally: RingTally, isSample: Bool) -> RingReport {
    RingReport(
      tally: tally, product: product, virtualNodes: virtualNodes, joinNumber: joinNumber,
      isSample: isSample)
  }
}

/// What a bare number after `--join` stands for.
enum JoinNumber {
  case count(added: [PlacementNode])
  case name(String)

  init?(_ arguments: Arguments, nodes: [PlacementNode]) throws(Failure) {
    guard let text = arguments.text(.join)?.trimmed, Double(text) != nil,
      text.allSatisfy({ $0.isNumber || "+-".contains($0) })
    else { return nil }
    let last = nodes.compactMap { Int32($0.name) }.max()
    let leaves = try arguments.text(.leave).map { list throws(Failure) in
      try NodeList.parse(list, .leave).contains { $0.name == text }
    }
    // Where names are numbers, as those of partitions are, only one that is taken must be a count.
    guard last == nil || leaves != true && nodes.contains(PlacementNode(text)) else {
      self = .name(text)
      return
    }
    guard let count = Int(text), (1...Placement.nodeLimit).contains(count) else {
      throw Failure("--join: '\(text)' is not a count from 1 to \(Placement.nodeLimit)")
    }
    let taken = Set(nodes.map(\.name))
    let names = (1...count + nodes.count).map { number in
      last.map { "\(Int($0) + number)" } ?? "n\(nodes.count + number)"
    }
    self = .count(
      added: names.filter { !taken.contains($0) }.prefix(count).map { PlacementNode($0) })
  }

  var text: String {
    switch self {
    case .count(let added): "--join \(added.count) is taken as a count"
    case .name(let name): "--join \(name) is taken as the name of one node"
    }
  }
}

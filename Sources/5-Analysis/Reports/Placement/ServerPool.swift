import ClusterSim
import FileFormats
import Platform
import ScenarioFiles

/// A list of servers read from a file. The file is either twemproxy's `nutcracker.yml`, or plain
/// text with one server per line.
public struct ServerPool {
  package private(set) var nodes: [PlacementNode] = []
  /// The placement scheme that the file specifies; nil for a plain list.
  package private(set) var scheme: PlacementScheme?
  package private(set) var hash: KeyHash?

  /// - Parameters:
  ///   - path: the command-line argument. It names a file if it ends in `.yml` or `.yaml`, or if it
  ///     looks like a path and that file exists.
  ///   - pool: the name of the pool to use if the file has several.
  /// - Returns: nil if the argument is itself a list of nodes.
  package init?(file path: String, pool: String?) throws(ScenarioError) {
    let isYAML = path.hasSuffix(".yml") || path.hasSuffix(".yaml")
    let isList = path.contains { ",;=".contains($0) }
    let looksLikeFile = path.contains { "./".contains($0) } && FileSystem.isFile(path)
    guard !isList, isYAML || looksLikeFile else { return nil }
    let bytes = try FileBytes.read(path, awaitsWriter: true)
    let text = String(decoding: bytes, as: UTF8.self)
    do throws(ScenarioError) {
      let root = try YAMLParser.parse(bytes, file: path, isForeign: true)
      if case .mapping(let entries) = root.content {
        try read(Self.choose(pool, entries, file: path))
        return
      }
    } catch  where !text.contains("servers:") {}
    try readLines(text, file: path)
  }

  /// Puts servers into the order in which twemproxy numbers them: shorter names first, and then by
  /// their bytes. It leaves memcached's usual port out of a name (`nc_conf.c`).
  package static func inTwemproxyOrder(_ nodes: [PlacementNode]) -> [PlacementNode] {
    nodes.map {
      (node: $0, name: Array($0.name.utf8.dropLast($0.name.hasSuffix(":11211") ? 6 : 0)))
    }
    .sorted {
      $0.name.count == $1.name.count
        ? $0.name.lexicographicallyPrecedes($1.name) : $0.name.count < $1.name.count
    }
    .map(\.node)
  }

  private static func choose(
    _ name: String?, _ pools: [YAMLNode.Entry], file: String
  ) throws(ScenarioError) -> YAMLNode.Entry {
    guard let name else {
      guard pools.count > 1 else { return pools[0] }
      let names = pools.prefix(8).map { Sanitized.line($0.key) }.joined(separator: ", ")
      throw ScenarioError(
        file: file,
        message: "the file has \(pools.count) pools; choose one with --pool: \(names)")
    }
    guard let pool = pools.first(where: { $0.key == name }) else {
      let message = Nearest.message("pool", Sanitized.line(name), among: pools.map(\.key))
      throw ScenarioError(file: file, message: message)
    }
    return pool
  }

  private mutating func read(_ pool: YAMLNode.Entry) throws(ScenarioError) {
    let entries = try pool.value.mapping("a pool", example: "servers")
    let all = YAMLFields(entries, of: pool.value)
    guard let servers = all["servers"] else {
      throw pool.fail(
        "the pool has no `servers` field; expected the format of twemproxy's nutcracker.yml")
    }
    for server in try servers.list("`servers`", limit: Placement.nodeLimit) {
      try add(try server.scalar("a server"), server.fail)
    }
    // If the file omits a field, use twemproxy's default for it.
    scheme = .ketama
    if let node = all["distribution"] {
      switch try node.scalar("`distribution`") {
      case "ketama": break
      case "modula": scheme = .modulo
      case let other:
        throw node.fail(
          "distribution '\(Sanitized.line(other))' is not supported; expected ketama or modula")
      }
    }
    var function = KeyHash.Function.fnv64a
    if let node = all["hash"] {
      let name = try node.scalar("`hash`")
      guard let known = KeyHash.Function(rawValue: name) else {
        let names = KeyHash.Function.allCases.map(\.rawValue)
        throw node.unknown("hash", name, among: names)
      }
      function = known
    }
    var tag: [UInt8]?
    if let node = all["hash_tag"], !node.isEmpty {
      tag = Array(try node.scalar("`hash_tag`").utf8)
      guard tag?.count == 2 else {
        throw node.fail("`hash_tag` must be two characters, such as \"{}\"")
      }
    }
    hash = KeyHash(function, tag: tag)
  }

  private mutating func readLines(_ text: String, file: String) throws(ScenarioError) {
    for (index, line) in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
      .enumerated()
    {
      let server = line.prefix { $0 != "#" }
      if server.allSatisfy(\.isWhitespace) { continue }
      try add(String(server)) { ScenarioError(file: file, line: index + 1, column: 1, message: $0) }
    }
    guard !nodes.isEmpty else {
      throw ScenarioError(
        file: file, message: "the file is empty; expected one server per line")
    }
  }

  private mutating func add(
    _ text: String, _ fail: (String) -> ScenarioError
  ) throws(ScenarioError) {
    do { nodes.append(try PlacementNode(typed: text)) } catch { throw fail(error.description) }
  }
}

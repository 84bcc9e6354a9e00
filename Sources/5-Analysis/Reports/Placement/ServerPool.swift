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
    let fields = FieldReader(file: path)
    let text = String(decoding: bytes, as: UTF8.self)
    do throws(ScenarioError) {
      let root = try YAMLParser.parse(bytes, file: path, isForeign: true)
      if case .mapping(let entries) = root.content {
        let chosen = try Self.choose(pool, entries, fields)
        try read(chosen, fields)
        return
      }
    } catch  where !text.contains("servers:") {}
    try readLines(text, fields)
  }

  private static func choose(
    _ name: String?, _ pools: [YAMLNode.Entry], _ fields: FieldReader
  ) throws(ScenarioError) -> YAMLNode.Entry {
    guard let name else {
      guard pools.count > 1 else { return pools[0] }
      let names = pools.prefix(8).map { Sanitized.line($0.key) }.joined(separator: ", ")
      throw ScenarioError(
        file: fields.file,
        message: "the file has \(pools.count) pools; choose one with --pool: \(names)")
    }
    guard let pool = pools.first(where: { $0.key == name }) else {
      let message = Nearest.message("pool", Sanitized.line(name), among: pools.map(\.key))
      throw ScenarioError(file: fields.file, message: message)
    }
    return pool
  }

  private mutating func read(
    _ pool: YAMLNode.Entry, _ fields: FieldReader
  ) throws(ScenarioError) {
    let entries = try fields.entries(pool.value, "a pool", example: "servers")
    let all = FieldReader.Fields(position: pool.keyPosition, entries: entries)
    guard let servers = all.node("servers") else {
      throw fields.fail(
        pool.keyPosition,
        "the pool has no `servers` field; expected the format of twemproxy's nutcracker.yml")
    }
    for server in try fields.list(servers, "`servers`", limit: Placement.nodeLimit) {
      try add(try fields.scalar(server, "a server"), server.position, fields)
    }
    // If the file omits a field, use twemproxy's default for it.
    scheme = .ketama
    if let node = all.node("distribution") {
      switch try fields.scalar(node, "`distribution`") {
      case "ketama": break
      case "modula": scheme = .modulo
      case let other:
        throw fields.fail(
          node.position,
          "distribution '\(Sanitized.line(other))' is not supported; expected ketama or modula")
      }
    }
    var function = KeyHash.Function.fnv64a
    if let node = all.node("hash") {
      let name = try fields.scalar(node, "`hash`")
      guard let known = KeyHash.Function(rawValue: name) else {
        let names = KeyHash.Function.allCases.map(\.rawValue)
        throw fields.fail(
          node.position, Nearest.message("hash", Sanitized.line(name), among: names))
      }
      function = known
    }
    var tag: [UInt8]?
    if let node = all.node("hash_tag"), !node.isEmpty {
      tag = Array(try fields.scalar(node, "`hash_tag`").utf8)
      guard tag?.count == 2 else {
        throw fields.fail(node.position, "`hash_tag` must be two characters, such as \"{}\"")
      }
    }
    hash = KeyHash(function, tag: tag)
  }

  private mutating func readLines(_ text: String, _ fields: FieldReader) throws(ScenarioError) {
    for (index, line) in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
      .enumerated()
    {
      let server = line.prefix { $0 != "#" }
      if server.allSatisfy(\.isWhitespace) { continue }
      try add(String(server), TextPosition(line: index + 1, column: 1), fields)
    }
    guard !nodes.isEmpty else {
      throw ScenarioError(
        file: fields.file, message: "the file is empty; expected one server per line")
    }
  }

  private mutating func add(
    _ text: String, _ position: TextPosition, _ fields: FieldReader
  ) throws(ScenarioError) {
    do { nodes.append(try PlacementNode(typed: text)) } catch {
      throw fields.fail(position, error.description)
    }
  }
}

/// What one line of a trace asks for.
public enum TraceEntry: Sendable {
  /// Keys without an operation. A header or an empty line has none.
  case keys([[UInt8]])
  case request(TraceOperation, key: [UInt8])
  case redis(RedisCommand)
  /// A row that stands for several equal requests in a row.
  indirect case repeated(TraceEntry, count: Int)

  public var keys: [[UInt8]] {
    switch self {
    case .keys(let keys): keys
    case .request(_, let key): [key]
    case .redis(let command): command.keys
    case .repeated(let entry, _): entry.keys
    }
  }
}

/// An operation that a table's row or an access log's line names, and what it does to a cache.
public struct TraceOperation: Sendable {
  public enum Effect: Sendable {
    case read, write, delete, nothing
    /// A read whose response no cache stores.
    case uncacheable
  }

  /// The name as the trace spells it, in upper case.
  public let name: String
  public let effect: Effect
  /// Whether the response had only a range of the object's bytes.
  public private(set) var isPartial = false

  /// The operations of memcached, Redis and key-value benchmarks that a table may name.
  private static let effects: [String: Effect] = [
    (Effect.read, "GET GETS GAT GATS MGET HGET HGETALL GETEX READ R SELECT LOOKUP FETCH HEAD"),
    (.write, "SET SETEX PSETEX SETNX MSET HSET ADD REPLACE CAS APPEND PREPEND INCR DECR"),
    (.write, "WRITE W PUT UPDATE INSERT UPSERT STORE"),
    (.delete, "DELETE DEL D UNLINK REMOVE INVALIDATE EVICT PURGE POST PATCH"),
    (.nothing, "TOUCH EXPIRE OPTIONS"),
  ].reduce(into: [:]) { effects, group in
    for name in group.1.split(separator: " ") { effects[String(name)] = group.0 }
  }

  /// The statuses that HTTP lets a cache store without being told to, and 304, which confirms a stored
  /// response.
  private static let cacheableStatuses: Set = [
    200, 203, 204, 206, 300, 301, 304, 308, 404, 405, 410, 414, 501,
  ]

  /// An operation in a table. One that is not known does nothing.
  init(_ word: some Collection<UInt8>) {
    name = Self.name(word)
    effect = Self.effects[name] ?? .nothing
  }

  /// An HTTP request. A cache never answers or stores an unsafe method such as POST, and drops its
  /// copy of the URL if that request succeeds. `status` is that of the response, if it is logged.
  init(method: some Collection<UInt8>, status: (some Collection<UInt8>)?) {
    name = Self.name(method)
    let logged = status.flatMap { $0.count == 3 ? Int(String(decoding: $0, as: UTF8.self)) : nil }
    let code = status.map { Self.isNoResponse($0) } == true ? 502 : logged ?? 200
    effect =
      switch name {
      case "GET", "HEAD": Self.cacheableStatuses.contains(code) ? .read : .uncacheable
      case "POST", "PUT", "PATCH", "DELETE", "PURGE": code >= 400 ? .nothing : .delete
      default: .nothing
      }
    isPartial = code == 206 && effect == .read
  }

  /// Whether this is what a proxy logs as the status of a request that got no response.
  static func isNoResponse(_ status: some Collection<UInt8>) -> Bool {
    status.elementsEqual("-1".utf8) || status.elementsEqual("0".utf8)
      || status.elementsEqual("000".utf8)
  }

  static func isKnown(_ word: String) -> Bool { effects[word.uppercased()] != nil }

  static func name(_ word: some Collection<UInt8>) -> String {
    String(
      decoding: word.prefix(32).map { (0x61...0x7a).contains($0) ? $0 - 0x20 : $0 }, as: UTF8.self)
  }
}

import ClusterSim
import Containers
import FileFormats

/// Follows which keys exist on a Redis server that starts empty and never evicts, and translates its
/// commands into the requests of a `CacheTrace`. A read is any lookup that Redis counts in
/// `keyspace_hits` or `keyspace_misses`.
struct RedisKeyspace {
  /// What must be known about a value to tell when its key disappears.
  private struct Value {
    /// The last millisecond in which the key exists.
    var expiresAt = Double.infinity
    /// Hashes of the fields of a hash, or of the members of a set.
    var members: Set<UInt64> = []
    /// Elements whose names don't matter or aren't known. It is negative after an unnamed member
    /// was popped.
    var unnamed = 0

    var count: Int { members.count + unnamed }
  }

  private var values: [UInt32: Value] = [:]
  /// For each database, the keys that were used since it was last flushed.
  private var usedKeys: [Int: Set<UInt32>] = [:]
  private var memberCount = 0
  /// The time of the current command, in whole milliseconds as Redis counts it.
  private var now = 0.0

  /// An estimate of the memory in use, in bytes.
  var bytes: Int {
    160 * values.count + 32 * memberCount + 16 * usedKeys.reduce(0) { $0 + $1.value.count }
  }

  private static func names(_ text: String) -> Set<String> {
    Set(text.split(whereSeparator: \.isWhitespace).map(String.init))
  }

  /// The commands that look up each of their keys and change none.
  private static let reads = names(
    """
    GET MGET EXISTS TOUCH TYPE TTL PTTL EXPIRETIME PEXPIRETIME DUMP OBJECT STRLEN GETRANGE SUBSTR
    LCS GETBIT BITCOUNT BITPOS BITFIELD_RO PFCOUNT SORT SORT_RO HGET HMGET HGETALL HKEYS HVALS HLEN
    HEXISTS HSTRLEN HRANDFIELD HSCAN HTTL HPTTL HGETEX LLEN LRANGE LINDEX LPOS SCARD SMEMBERS
    SISMEMBER SMISMEMBER SRANDMEMBER SSCAN SINTER SINTERCARD SUNION SDIFF ZCARD ZCOUNT ZLEXCOUNT
    ZSCORE ZMSCORE ZRANK ZREVRANK ZRANGE ZREVRANGE ZRANGEBYSCORE ZREVRANGEBYSCORE ZRANGEBYLEX
    ZREVRANGEBYLEX ZRANDMEMBER ZSCAN ZUNION ZINTER ZINTERCARD ZDIFF GEOPOS GEODIST GEOHASH GEOSEARCH
    GEORADIUS GEORADIUS_RO GEORADIUSBYMEMBER GEORADIUSBYMEMBER_RO XLEN XRANGE XREVRANGE XREAD XINFO
    XPENDING JSON.GET
    """)
  /// The commands that create their key if necessary, and keep its expiry.
  private static let updates = names(
    """
    INCR INCRBY INCRBYFLOAT DECR DECRBY APPEND SETRANGE SETBIT BITFIELD PFADD XADD GEOADD RESTORE
    JSON.SET
    """)
  /// The commands that store the result of combining their other keys in the first one.
  private static let combinations = names(
    "SUNIONSTORE SINTERSTORE SDIFFSTORE ZUNIONSTORE ZINTERSTORE ZDIFFSTORE ZRANGESTORE BITOP")

  /// Appends the requests of `command` to `trace`, and returns the index of the first one. Returns nil
  /// if the command has keys but its effect is not modeled.
  mutating func run(_ command: RedisCommand, _ trace: inout CacheTrace) -> Int? {
    now = (command.time * 1000).rounded(.down)
    let name = command.name
    let keys = command.keys.map { number(of: $0, in: command.database, &trace) }
    let start = trace.requests.count
    if name == "FLUSHALL" || name == "FLUSHDB" {
      for database in usedKeys.keys.sorted()
      where name == "FLUSHALL" || database == command.database {
        for key in usedKeys.removeValue(forKey: database)!.sorted() { delete(key, &trace) }
      }
    }
    guard let key = keys.first else { return start }
    if Self.reads.contains(name) {
      for key in keys { read(key, &trace) }
    } else if Self.updates.contains(name) {
      update(key, &trace) { $0.unnamed = max($0.unnamed, 1) }
    } else if Self.combinations.contains(name) {
      for source in keys.dropFirst() { read(source, &trace) }
      var result = Value()
      for source in keys.dropFirst().compactMap({ values[$0] }) {
        result.members.formUnion(source.members)
        result.unnamed = max(result.unnamed, source.unnamed)
      }
      if result.count > 0 { store(result, at: key, &trace) } else { delete(key, &trace) }
    } else if !runOnWholeKeys(command, keys, &trace), !runOnElements(command, keys, &trace) {
      return nil
    }
    return start
  }

  private mutating func runOnWholeKeys(
    _ command: RedisCommand, _ keys: [UInt32], _ trace: inout CacheTrace
  ) -> Bool {
    let (name, key) = (command.name, keys[0])
    var string = Value(unnamed: 1)
    switch name {
    case "SET":
      let options = command.arguments.indices.dropFirst(2).map(command.word)
      if options.contains("GET") { read(key, &trace) }
      if options.contains(values[key] == nil ? "XX" : "NX") { break }
      let kept = options.contains("KEEPTTL") ? values[key]?.expiresAt : nil
      string.expiresAt = kept ?? expiry(in: options) ?? .infinity
      store(string, at: key, &trace)
    case "SETEX", "PSETEX":
      string.expiresAt = expiry(in: [name == "SETEX" ? "EX" : "PX", command.word(1)]) ?? .infinity
      store(string, at: key, &trace)
    case "GETSET":
      read(key, &trace)
      store(string, at: key, &trace)
    case "MSET", "SETNX", "MSETNX":
      guard name == "MSET" || keys.allSatisfy({ values[$0] == nil }) else { break }
      for key in keys { store(string, at: key, &trace) }
    case "DEL", "UNLINK": for key in keys { delete(key, &trace) }
    case "GETDEL":
      read(key, &trace)
      delete(key, &trace)
    case "GETEX":
      read(key, &trace)
      let options = [command.word(1), command.word(2)]
      if let time = options[0] == "PERSIST" ? .infinity : expiry(in: options) {
        values[key]?.expiresAt = time
      }
    case "PERSIST": values[key]?.expiresAt = .infinity
    case "EXPIRE", "PEXPIRE", "EXPIREAT", "PEXPIREAT":
      let unit = (name.hasPrefix("P") ? "PX" : "EX") + (name.hasSuffix("AT") ? "AT" : "")
      guard let time = expiry(in: [unit, command.word(1)]), let old = values[key]?.expiresAt else {
        break
      }
      let conditions = [
        "NX": old == .infinity, "XX": old < .infinity, "GT": time > old, "LT": time < old,
      ]
      guard conditions[command.word(2)] ?? true else { break }
      if time <= now { delete(key, &trace) } else { values[key]?.expiresAt = time }
    case "RENAME", "RENAMENX", "COPY", "MOVE":
      let options = command.arguments.indices.dropFirst(2).map(command.word)
      let target =
        name == "MOVE"
        ? number(of: command.arguments[0], in: Int(command.word(1)) ?? 0, &trace) : keys.last!
      if name == "COPY", target != key { read(key, &trace) }
      guard let value = values[key], target != key,
        values[target] == nil || name == "RENAME" || options.contains("REPLACE")
      else { break }
      if name != "COPY" { delete(key, &trace) }
      store(value, at: target, &trace)
    case "WATCH", "MEMORY": break
    default: return false
    }
    return true
  }

  /// Runs a command on a hash, a set or a list. Redis deletes such a key with its last element.
  private mutating func runOnElements(
    _ command: RedisCommand, _ keys: [UInt32], _ trace: inout CacheTrace
  ) -> Bool {
    let (name, key) = (command.name, keys[0])
    func members(from start: Int, step: Int = 1) -> [UInt64] {
      stride(from: start, to: command.arguments.count, by: step).map { command.arguments[$0].fnv1a }
    }
    switch name {
    case "SADD": update(key, &trace) { $0.members.formUnion(members(from: 1)) }
    case "HSET", "HMSET", "HSETNX", "HINCRBY", "HINCRBYFLOAT":
      update(key, &trace) { $0.members.formUnion(members(from: 1, step: 2)) }
    case "ZADD", "ZINCRBY":
      let options = command.arguments.indices.dropFirst().lazy.map(command.word).prefix {
        ["NX", "XX", "GT", "LT", "CH", "INCR"].contains($0)
      }
      let added = options.contains("XX") ? [] : members(from: 2 + options.count, step: 2)
      update(key, &trace) { $0.members.formUnion(added) }
    case "HDEL", "SREM", "ZREM": update(key, &trace) { $0.members.subtract(members(from: 1)) }
    case "SMOVE":
      guard let member = members(from: 2).first, values[key]?.members.contains(member) == true
      else {
        break
      }
      update(key, &trace) { $0.members.remove(member) }
      update(keys.last!, &trace) { $0.members.insert(member) }
    case "LPUSH", "RPUSH", "LPUSHX", "RPUSHX":
      if name.hasSuffix("X"), values[key] == nil { break }
      update(key, &trace) { $0.unnamed += command.arguments.count - 1 }
    case "LPOP", "RPOP", "SPOP", "ZPOPMIN", "ZPOPMAX":
      update(key, &trace) { $0.unnamed -= min($0.count, max(0, Int(command.word(1)) ?? 1)) }
    case "BLPOP", "BRPOP", "BZPOPMIN", "BZPOPMAX":
      if let first = keys.first(where: { values[$0] != nil }) {
        update(first, &trace) { $0.unnamed -= 1 }
      }
    case "RPOPLPUSH", "BRPOPLPUSH", "LMOVE", "BLMOVE":
      guard values[key] != nil else { break }
      update(keys.last!, &trace) { $0.unnamed += 1 }
      update(key, &trace) { $0.unnamed -= 1 }
    case "LTRIM":
      guard let first = Int32(command.word(1)), let last = Int32(command.word(2)) else { break }
      update(key, &trace) { list in
        let ends = [first, last].map { Int($0) + ($0 < 0 ? list.unnamed : 0) }
        list.unnamed = min(ends[1], list.unnamed - 1) - max(ends[0], 0) + 1
      }
    default: return false
    }
    return true
  }

  /// Returns the time that options such as `EX 60` set, or nil if they set none.
  private func expiry(in options: [String]) -> Double? {
    for (unit, amount) in zip(options, options.dropFirst().map { Double($0) }) {
      guard let amount, ["EX", "PX", "EXAT", "PXAT"].contains(unit) else { continue }
      return (unit.hasSuffix("AT") ? 0 : now) + amount * (unit.hasPrefix("P") ? 1 : 1000)
    }
    return nil
  }

  /// Returns the key's number in `trace`. Like Redis, it first deletes the key if it has expired.
  private mutating func number(of name: [UInt8], in database: Int, _ trace: inout CacheTrace)
    -> UInt32
  {
    let key = (Array("\(database) ".utf8) + name).withUnsafeBytes { trace.number(of: $0) }
    usedKeys[database, default: []].insert(key)
    if let value = values[key], value.expiresAt < now { delete(key, &trace) }
    return key
  }

  private func read(_ key: UInt32, _ trace: inout CacheTrace) {
    trace.append(values[key] == nil ? .readAbsent : .read, of: key)
  }

  private mutating func store(_ value: Value, at key: UInt32, _ trace: inout CacheTrace) {
    memberCount +=
      value.members.count - (values.updateValue(value, forKey: key)?.members.count ?? 0)
    trace.append(.write, of: key)
  }

  private mutating func delete(_ key: UInt32, _ trace: inout CacheTrace) {
    memberCount -= values.removeValue(forKey: key)?.members.count ?? 0
    trace.append(.delete, of: key)
  }

  /// Changes the key's value, or an empty one if there is none. An empty result deletes the key.
  private mutating func update(
    _ key: UInt32, _ trace: inout CacheTrace, _ change: (inout Value) -> Void
  ) {
    let existed = values[key] != nil
    var value = values.removeValue(forKey: key) ?? Value()
    memberCount -= value.members.count
    change(&value)
    if value.count > 0 {
      store(value, at: key, &trace)
    } else if existed {
      delete(key, &trace)
    }
  }
}

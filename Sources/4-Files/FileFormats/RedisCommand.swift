/// A command that `redis-cli monitor` printed, such as
/// `1700000083.107412 [0 127.0.0.1:60866] "get" "user:1"`.
public struct RedisCommand: Sendable {
  /// When the server ran the command, in seconds since 1970, or since midnight for a tool that
  /// prints the time of day.
  public let time: Double
  public let database: Int
  /// The command's name, in upper case.
  public let name: String
  public let arguments: [[UInt8]]

  /// Returns nil for any other line.
  init?(_ line: ArraySlice<UInt8>) {
    // A client that speaks the protocol itself, such as `nc`, shows the `+` of a status reply.
    let line = line.dropFirst(line.first == UInt8(ascii: "+") ? 1 : 0)
    guard let first = line.first, first >= 0x30, first <= 0x39,
      let open = line.firstIndex(of: UInt8(ascii: "[")),
      line[..<open].allSatisfy({ ($0 >= 0x30 && $0 <= 0x3a) || $0 == 0x2e || $0 == 0x20 }),
      let quote = line[open...].firstIndex(of: UInt8(ascii: "\"")),
      line[..<quote].suffix(2).elementsEqual("] ".utf8)
    else { return nil }
    func word(at start: Int) -> String {
      String(decoding: line[start...].prefix { $0 != 0x20 }, as: UTF8.self)
    }
    let words = Self.words(line[quote...])
    time = word(at: line.startIndex).split(separator: ":").reduce(0) { $0 * 60 + (Double($1) ?? 0) }
    database = Int(word(at: open + 1)) ?? 0
    name = TraceOperation.name(words.first ?? [])
    arguments = Array(words.dropFirst())
  }

  /// The argument at `index` in upper case, or an empty string if there is none.
  public func word(_ index: Int) -> String {
    arguments.indices.contains(index) ? TraceOperation.name(arguments[index]) : ""
  }

  /// The arguments that are keys.
  public var keys: [[UInt8]] {
    func counted(at index: Int) -> [[UInt8]] {
      Array(arguments.dropFirst(index + 1).prefix(max(0, Int(word(index)) ?? 0)))
    }
    switch name {
    case "GET", "SET": return Array(arguments.prefix(1))
    case "MGET", "DEL", "UNLINK", "EXISTS", "TOUCH", "WATCH", "SINTER", "SUNION", "SDIFF",
      "SINTERSTORE", "SUNIONSTORE", "SDIFFSTORE", "PFCOUNT", "PFMERGE":
      return arguments
    case "MSET", "MSETNX": return stride(from: 0, to: arguments.count, by: 2).map { arguments[$0] }
    case "RENAME", "RENAMENX", "COPY", "SMOVE", "LMOVE", "BLMOVE", "RPOPLPUSH", "BRPOPLPUSH",
      "ZRANGESTORE", "LCS":
      return Array(arguments.prefix(2))
    case "BLPOP", "BRPOP", "BZPOPMIN", "BZPOPMAX": return arguments.dropLast()
    case "ZUNION", "ZINTER", "ZDIFF", "SINTERCARD", "ZINTERCARD", "LMPOP", "ZMPOP":
      return counted(at: 0)
    case "BLMPOP", "BZMPOP": return counted(at: 1)
    case "ZUNIONSTORE", "ZINTERSTORE", "ZDIFFSTORE": return arguments.prefix(1) + counted(at: 1)
    case "BITOP": return Array(arguments.dropFirst())
    case "OBJECT", "MEMORY", "XINFO", "XGROUP": return Array(arguments.dropFirst().prefix(1))
    case "XREAD", "XREADGROUP":
      let rest = arguments.drop { TraceOperation.name($0) != "STREAMS" }.dropFirst()
      return Array(rest.prefix(rest.count / 2))
    default: return Self.keyless.contains(name) ? [] : Array(arguments.prefix(1))
    }
  }

  /// The commands whose first argument is not a key. The commands of a script have lines of their
  /// own, so the script's keys are not counted.
  private static let keyless: Set = [
    "ACL", "AUTH", "CLIENT", "CLUSTER", "COMMAND", "CONFIG", "ECHO", "EVAL", "EVALSHA",
    "EVAL_RO", "EVALSHA_RO", "FCALL", "FCALL_RO", "FLUSHALL", "FLUSHDB", "FUNCTION", "HELLO",
    "INFO", "KEYS", "LATENCY", "PING", "PSUBSCRIBE", "PUBLISH", "PUBSUB", "PUNSUBSCRIBE",
    "REPLCONF", "SCAN", "SCRIPT", "SELECT", "SLOWLOG", "SPUBLISH", "SSUBSCRIBE", "SUBSCRIBE",
    "SWAPDB", "UNSUBSCRIBE", "WAIT",
  ]

  /// Splits a line of Redis output into its quoted words, decoding escapes such as `\"` and `\x00`.
  static func words(_ line: ArraySlice<UInt8>) -> [[UInt8]] {
    var words: [[UInt8]] = []
    var word: [UInt8]?
    var at = line.startIndex
    while at < line.endIndex {
      let byte = line[at]
      at += 1
      if byte == UInt8(ascii: "\"") {
        if let done = word { words.append(done) }
        word = word == nil ? [] : nil
      } else if byte == UInt8(ascii: "\\"), at < line.endIndex {
        let escaped = line[at]
        at += 1
        if escaped == UInt8(ascii: "x"), at + 2 <= line.endIndex,
          let code = UInt8(String(decoding: line[at..<at + 2], as: UTF8.self), radix: 16)
        {
          word?.append(code)
          at += 2
        } else {
          word?.append(escapes[escaped] ?? escaped)
        }
      } else {
        word?.append(byte)
      }
    }
    return words
  }

  private static let escapes: [UInt8: UInt8] = [
    UInt8(ascii: "n"): 0x0a, UInt8(ascii: "r"): 0x0d, UInt8(ascii: "t"): 0x09,
    UInt8(ascii: "a"): 0x07, UInt8(ascii: "b"): 0x08,
  ]
}

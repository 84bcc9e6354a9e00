/// A request in a web server's access log, such as `… "GET /index.html HTTP/1.1" 200 512`.
struct AccessLogLine {
  let operation: TraceOperation
  /// The requested path. It begins with the virtual host, if the line names one.
  let url: [UInt8]

  /// Returns nil for any other line.
  init?(_ line: ArraySlice<UInt8>) {
    guard let open = line.firstIndex(of: UInt8(ascii: "\"")),
      let close = line[(open + 1)...].firstIndex(of: UInt8(ascii: "\""))
    else { return nil }
    let words = line[(open + 1)..<close].split(separator: 0x20)
    guard words.count == 3, words[2].starts(with: "HTTP/".utf8) else { return nil }
    let status = line[(close + 1)...].drop { $0 == 0x20 }.prefix { (0x30...0x39).contains($0) }
    operation = TraceOperation(method: words[0], status: status)
    let isRelative = words[1].first == UInt8(ascii: "/")
    let host = Self.envoyAuthority(line, requestAt: open) ?? Self.virtualHost(line[..<open])
    url = Array(isRelative ? host : []) + words[1]
  }

  /// Returns the host in Envoy's default format, which begins with `[TIME] "REQUEST"` and whose last
  /// quoted fields are `"AUTHORITY" "UPSTREAM"`. Returns nil for any other format.
  private static func envoyAuthority(_ line: ArraySlice<UInt8>, requestAt open: Int)
    -> ArraySlice<UInt8>?
  {
    guard line.first == UInt8(ascii: "["), line[..<open].suffix(2).elementsEqual("] ".utf8) else {
      return nil
    }
    let parts = line[open...].split(separator: UInt8(ascii: "\""), omittingEmptySubsequences: false)
    return parts.count >= 13 ? parts[parts.count - 4] : nil
  }

  /// Returns the host in `HOST CLIENT IDENTITY USER [TIME]`, or nothing if the line starts with the
  /// client.
  private static func virtualHost(_ start: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    guard let time = start.lastIndex(of: UInt8(ascii: "[")) else { return [] }
    let words = start[..<time].split(separator: 0x20)
    guard words.count >= 4 else { return [] }
    let (host, client) = (words[words.count - 4], words[words.count - 3])
    // A proxy may log the addresses of other proxies before the client's. Those are numbers, or have
    // several colons.
    let isName =
      host.contains { (0x61...0x7a).contains($0 | 0x20) }
      && host.count(where: { $0 == UInt8(ascii: ":") }) < 2
    return isName && client.count > 1 ? host : []
  }
}

/// A line of a log, without the colors and prefixes that were added on its way to the file:
///
///     2026-02-06T10:00:00.5Z stdout F MESSAGE     a container runtime
///     {"log":"MESSAGE\n","stream":"stdout"}       Docker
///     [pod/web-0/nginx] MESSAGE                   kubectl logs --prefix
///     web-0 nginx MESSAGE                         stern
///     web-1  | MESSAGE                            Compose
///     Feb 6 10:00:00 lb nginx: MESSAGE            syslog
///     <30>1 TIME lb nginx 812 - - MESSAGE         syslog, as in RFC 5424
struct LogLine {
  /// The words of all prefixes.
  private(set) var prefix: [ArraySlice<UInt8>] = []
  /// What the server itself wrote.
  private(set) var message: ArraySlice<UInt8>

  init(_ line: ArraySlice<UInt8>) {
    message = line
    if line.first == UInt8(ascii: "{"), line.firstRange(of: #""stream""#.utf8) != nil,
      let fields = KeyLayout.jsonFields(line),
      fields.contains(where: { $0.name == "stream" }),
      let text = fields.first(where: { $0.name == "log" })?.value
    {
      message = text.prefix { $0 != UInt8(ascii: "\n") }
    }
    message = KeyLayout.trimmed(Self.withoutColors(message))
    // Prefixes add up, as when stern shows timestamps.
    for _ in 0..<4 where mayHavePrefix {
      let words = message.split(maxSplits: 16, whereSeparator: { $0 == 0x20 }).prefix(16)
      let count = prefixLength(Array(words))
      guard count > 0 else { break }
      prefix += words[..<count]
      message = KeyLayout.trimmed(message[words[count - 1].endIndex...])
    }
  }

  /// Spares most lines of a plain log the cost of being split into words.
  private var mayHavePrefix: Bool {
    let first = message.prefix { $0 != 0x20 }
    if first.isTimestamp || first.isKubernetesName || "[<".utf8.contains(first.first ?? 0) {
      return true
    }
    let head = message.prefix { $0 != UInt8(ascii: "\"") }
    return zip(head, head.dropFirst()).contains {
      $1 == 0x20 && ($0 == UInt8(ascii: ":") || $0 == UInt8(ascii: "|"))
    }
  }

  /// How many of the message's first words are a prefix.
  private func prefixLength(_ words: [ArraySlice<UInt8>]) -> Int {
    func word(_ index: Int) -> ArraySlice<UInt8> { index < words.count ? words[index] : [] }
    if word(0).isTimestamp {
      guard word(1).isOne(of: "stdout", "stderr") else { return 1 }
      return word(2).isOne(of: "F", "P") ? 3 : 2
    }
    if word(0).starts(with: "[pod/".utf8) { return 1 }
    // Six words precede the structured data, which is `-` or in brackets.
    if word(0).first == UInt8(ascii: "<"), word(1).isTimestamp, words.count > 6,
      let end = words[6...].firstIndex(where: { $0.isOne(of: "-") || $0.last == UInt8(ascii: "]") })
    {
      return end + 1
    }
    // Stern names the namespace too if it follows several.
    let names = words.prefix(3).prefix(while: \.isKubernetesName).count
    if names == 3, word(1).isPod { return 3 }
    // In `web-1 client - - [TIME]`, the second name is the client's and not a container's.
    if names >= 2, !word(2).isOne(of: "-") {
      if word(0).isPod { return 2 }
      let next = word(names)
      if next.isAddress || next.isDomain || next.starts(with: "{\"".utf8)
        || next.dropFirst().dropLast().isTimestamp
      {
        return names
      }
    }
    let bare = words.prefix(8).prefix { !"[{\"#".utf8.contains($0.first!) }
    if let bar = bare.prefix(2).firstIndex(where: { $0.last == UInt8(ascii: "|") }),
      message[words[bar].endIndex...].firstRange(of: " | ".utf8) == nil
    {
      return bar + 1
    }
    return bare.lastIndex(where: \.isSyslogTag).map { $0 + 1 } ?? 0
  }

  /// Removes sequences such as `ESC [ 3 6 m`, which a development server writes even to a file.
  private static func withoutColors(_ line: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    guard line.contains(0x1b) else { return line }
    let parts = line.split(separator: 0x1b, omittingEmptySubsequences: false)
    return parts[0] + parts.dropFirst().flatMap { $0.drop { !$0.isLetter }.dropFirst() }
  }
}

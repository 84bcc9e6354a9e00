import ClusterSim
import FileFormats
import Formatting

extension PlacementNode {
  private static let weights = 1...1_000_000
  /// The maximum length of a node's name. It is long enough for a host name followed by a port.
  private static let nameLimit = 261

  /// Parses a node written as `a`, `c=2`, libketama's `host:port 2` or twemproxy's `host:port:2`,
  /// where 2 is the weight. The twemproxy form may be followed by a name.
  package init(typed text: some StringProtocol) throws(ParseError) {
    let words = String(text).split { $0.isWhitespace }.map(String.init)
    var (name, weight) = (words.joined(separator: " "), "1")
    if let first = words.first, words.count <= 2, let server = Self.server(first) {
      (name, weight) = (words.count == 2 ? words[1] : server.name, server.weight)
    } else if words.count == 2, Int(words[1]) != nil {
      (name, weight) = (words[0], words[1])
    } else if let mark = name.firstIndex(of: "=") {
      weight = String(name[name.index(after: mark)...])
      name = String(name[..<mark])
    }
    guard !name.isEmpty else {
      throw ParseError("a node has no name", expected: "a list such as a,b,c=2")
    }
    guard name.utf8.count <= Self.nameLimit, name.unicodeScalars.allSatisfy(Self.isPlain) else {
      throw ParseError(
        "'\(Sanitized.line(name))' is not a valid node name",
        expected: "up to \(Self.nameLimit) bytes without spaces, commas or control characters")
    }
    guard let number = Int(weight), Self.weights.contains(number) else {
      throw ParseError(
        "'\(Sanitized.line(weight))' is not a valid weight for node \(name)",
        expected: "a whole number from \(Self.weights.lowerBound) to \(Self.weights.upperBound)")
    }
    self.init(name, weight: number)
  }

  /// Splits `host:port:weight`, or `/path:weight` for a Unix socket, into the server's name and its
  /// weight.
  private static func server(_ text: String) -> (name: String, weight: String)? {
    guard let last = text.lastIndex(of: ":"), let weight = Int(text[text.index(after: last)...])
    else { return nil }
    let name = text[..<last]
    guard !name.hasPrefix("/") else { return (String(name), "\(weight)") }
    guard let colon = name.lastIndex(of: ":"), Int(name[name.index(after: colon)...]) != nil
    else { return nil }
    return (String(name), "\(weight)")
  }

  private static func isPlain(_ scalar: Unicode.Scalar) -> Bool {
    scalar.safeSubstitute == nil && !scalar.properties.isWhitespace && scalar != ","
      && scalar != ";"
  }
}

import ScenarioFiles

/// A page of the manual in `Sources/Manual`. `clustertop explain NAME` and the man page print it.
public struct Topic: Sendable {
  public let name: String
  public let summary: String
  /// The page's Markdown source.
  public let markdown: String

  /// Reads a page or section whose first line is `<!-- explain NAME: SUMMARY -->`.
  private init(_ markdown: some StringProtocol) {
    self.markdown = String(markdown)
    let firstLine = self.markdown.dropFirst(Self.marker.count).prefix { $0 != "\n" }
    name = String(firstLine.prefix { $0 != ":" })
    summary = String(firstLine.dropFirst(name.count + 2).dropLast(" -->".count))
  }

  private static let marker = "<!-- explain "

  /// The parts of the page that have names of their own. Each ends where the next begins.
  public var sections: [Topic] {
    markdown.split(separator: "\n" + Self.marker).dropFirst().map { Topic(Self.marker + $0) }
  }

  /// The page as plain text for a terminal.
  public var text: String { MarkdownText.plain(markdown) }

  public static let all = EmbeddedFile.manualPages.map {
    Topic(String(decoding: $0.bytes, as: UTF8.self))
  }

  /// Finds a page or section by name.
  public static func find(_ name: String) -> Topic? {
    all.first { $0.name == name } ?? all.flatMap(\.sections).first { $0.name == name }
  }
}

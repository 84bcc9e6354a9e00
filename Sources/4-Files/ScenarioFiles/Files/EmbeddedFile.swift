import CEmbedded
import FileFormats

/// A text file that is compiled into the program. `CEmbedded/embedded.c` lists all such files.
public struct EmbeddedFile: Sendable {
  /// The file's name, without its folder and extension. The name is taken from a line in the file's
  /// contents, such as `name: …`.
  public let name: String
  public let bytes: [UInt8]

  public static let scenarios = split(embedded_scenarios())
  public static let figures = split(embedded_figures())
  public static let published = split(embedded_published())
  public static let lessons = split(embedded_lessons())
  public static let reviewTopics = split(embedded_review_topics())
  /// The base16 themes. Each file's name comes from its `slug` field, because base16 uses `name`
  /// for the display title.
  public static let themes = split(embedded_themes(), namePrefix: "slug: \"")
  public static let manualPages = split(embedded_manual_pages(), namePrefix: "<!-- explain ")
  public static let products = split(embedded_products())[0]
  static let databaseSetups = split(embedded_products())[1]

  private static func split(_ files: embedded_files, namePrefix: String = "name: ")
    -> [EmbeddedFile]
  {
    UnsafeBufferPointer(start: files.bytes, count: files.length).namedParts(after: namePrefix).map {
      EmbeddedFile(name: $0.name, bytes: $0.bytes)
    }
  }
}

import CellUI
import FileFormats

/// What is wrong with a theme file, and where. Lines and columns count from 1.
public struct ThemeError: Error, Equatable, CustomStringConvertible {
  public var line: Int
  public var column: Int
  /// The error text, which says what the parser found and what it expected.
  public var message: String

  init(_ position: TextPosition, _ message: String) {
    line = position.line
    column = position.column
    self.message = message
  }

  public var description: String { "\(line):\(column): \(message)" }
}

/// A theme as it was read from a file.
public struct ThemeFile: Equatable, Sendable {
  /// The maximum size of a theme file, in bytes.
  public static let limit = 64 * 1024

  public let theme: Theme
  /// One note for each ignored item. Theme files made for other programs may contain fields that
  /// clustertop doesn't use.
  public let notes: [String]

  /// Reads a base16 or base24 scheme (YAML: github.com/tinted-theming/home, builder.md) or a btop
  /// theme. `fallbackName` is used if the file has no name. Throws ``ThemeError``.
  public init(_ bytes: some Collection<UInt8>, fallbackName: String = "unnamed") throws {
    guard bytes.count <= Self.limit else {
      throw ThemeError(
        .start, "the file has \(bytes.count) bytes; the limit for a theme is \(Self.limit) bytes")
    }
    let bytes = Array(bytes)
    if let btop = BtopTheme(bytes) {
      (theme, notes) = (btop.theme(named: fallbackName), btop.notes)
    } else {
      let scheme = try Base16Scheme(bytes)
      (theme, notes) = (try scheme.theme(named: fallbackName), scheme.notes)
    }
  }
}

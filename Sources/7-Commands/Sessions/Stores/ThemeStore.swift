import CellUI
import ClusterSim
import CommandSupport
import Dashboard
import FileFormats
import Platform
import ScenarioFiles

/// Finds themes, first in the user's theme folder and then among the bundled themes.
package enum ThemeStore {
  package struct Entry {
    /// The name that `--theme` accepts.
    package let name: String
    /// The path of the user's file, or nil for a bundled theme.
    package let path: String?
    package let theme: Theme
    /// Messages for the user about the parts of the theme file that were ignored.
    package var notes: [String] = []
  }

  /// The file in the state folder that stores the theme last chosen on the dashboard.
  package static let stateFile = "theme"

  /// The name that stands for the default theme for the terminal's background.
  package static let automatic = "auto"

  /// The name of the default theme for a background.
  package static func name(for background: Theme.Variant) -> String {
    background == .light ? "light" : bundledNames[0]
  }

  /// Whether `name` asks for the automatic theme. A user's own theme of that name takes precedence.
  package static func isAutomatic(_ name: String) -> Bool {
    guard name.lowercased() == automatic else { return false }
    if case .file? = try? source(of: name) { return false }
    return true
  }

  private static let suffixes = [".yaml", ".yml", ".theme"]

  /// The names of the bundled themes, in the order in which the keyboard shortcut for themes cycles
  /// through them.
  package static var bundledNames: [String] { EmbeddedFile.themes.map(\.name) }

  /// Loads a theme. `text` is a file path, the name of a theme in the user's theme folder, or the
  /// name of a bundled theme. Throws `Failure` if the theme doesn't exist or can't be read.
  package static func find(_ text: String) throws(Failure) -> Entry {
    switch try source(of: text) {
    case .file(let path): return try load(path)
    case .bundled(let index):
      let file = EmbeddedFile.themes[index]
      return try read(file.bytes, name: file.name, path: nil, shown: "built-in:\(file.name)")
    }
  }

  package enum Source {
    case file(String)
    case bundled(Int)
  }

  /// Locates a theme by name or path. Throws `Failure` if it doesn't exist.
  package static func source(of text: String) throws(Failure) -> Source {
    if FileSystem.isFile(text) { return .file(text) }
    if !text.contains("/") {
      for suffix in [""] + suffixes {
        if let path = folder.map({ "\($0)/\(text)\(suffix)" }), FileSystem.isFile(path) {
          return .file(path)
        }
      }
      // Where there is no terminal to ask, the automatic theme is the dark one.
      let name = text.lowercased() == automatic ? Self.name(for: .dark) : text.lowercased()
      if let index = bundledNames.firstIndex(of: name) { return .bundled(index) }
    }
    if text.contains("/") || suffixes.contains(where: text.hasSuffix) {
      throw Failure("\(text): can't be read: \(SystemError.notFound)")
    }
    throw Failure(
      Nearest.message("theme", text, among: [automatic] + bundledNames + userThemeNames))
  }

  /// The folder of the user's own themes.
  package static var folder: String? { Catalog.configurationFolder().map { $0 + "/themes" } }

  /// The user's own themes, by name, in alphabetical order.
  package static var userThemeNames: [String] {
    guard let folder else { return [] }
    return FileSystem.names(in: folder).filter { !$0.hasPrefix(".") }.compactMap { name in
      suffixes.first(where: name.hasSuffix).map { String(name.dropLast($0.count)) }
    }.prefix(1000).sorted()
  }

  private static func load(_ path: String) throws(Failure) -> Entry {
    let bytes: [UInt8]
    do {
      // Read one byte more than the limit, so that the parser can detect an oversized file.
      bytes = try FileSystem.read(path, limit: ThemeFile.limit + 1, awaitsWriter: true)
    } catch { throw Failure(path, ReadError(error)) }
    let last = path.split(separator: "/").last.map(String.init) ?? path
    let name =
      suffixes.first(where: last.lowercased().hasSuffix).map { String(last.dropLast($0.count)) }
      ?? last
    return try read(bytes, name: name, path: path, shown: path)
  }

  private static func read(
    _ bytes: [UInt8], name: String, path: String?, shown: String
  ) throws(Failure) -> Entry {
    do {
      let file = try ThemeFile(bytes, fallbackName: Sanitized.line(name))
      return Entry(name: name, path: path, theme: file.theme, notes: file.notes)
    } catch {
      throw Failure("\(shown):\(error)")
    }
  }
}

import CellUI
import ClusterSim
import FileFormats
import Formatting
import ScenarioFiles

/// A base16 or base24 color scheme file. The colors `base00` to `base0F` are under `palette`, or at
/// the top level in older files. An extra `clustertop` section assigns colors to roles. All other
/// fields are meant for other programs.
struct Base16Scheme {
  private typealias Value = (text: String, position: TextPosition)

  private var slots: [Int: RGB] = [:]
  private var roles: [(role: Role, value: Value)] = []
  private var texts: [String: String] = [:]
  private(set) var notes: [String] = []
  private let position: TextPosition

  init(_ bytes: [UInt8]) throws {
    let root: YAMLNode
    do { root = try YAMLParser.parse(bytes, file: "theme", isForeign: true) } catch {
      // The file isn't valid YAML, and may be a theme for a terminal such as kitty or Alacritty. In
      // that case, report the expected format instead of a YAML syntax error.
      if error.isYAMLSyntaxError,
        !String(decoding: bytes, as: UTF8.self).contains("base0")
      {
        throw ThemeError(.start, Self.expected)
      }
      throw ThemeError(
        TextPosition(line: max(1, error.line), column: max(1, error.column)), error.message)
    }
    position = root.position
    guard case .mapping(let entries) = root.content else {
      throw ThemeError(position, Self.expected)
    }
    var unknown: [String] = []
    for entry in entries {
      switch (entry.key, entry.value.content) {
      case ("palette", .mapping(let colors)):
        for color in colors { try readSlot(color) }
      case ("clustertop", .mapping(let roles)):
        for role in roles {
          if let known = Role(name: Migration.role(role.key)) {
            self.roles.append((known, try Self.value(role, "a color or a palette entry (base0B)")))
          } else {
            unknown.append(role.key)
          }
        }
      case (_, .scalar(let text, _)) where Self.slot(entry.key) == nil: texts[entry.key] = text
      default: try readSlot(entry)
      }
    }
    if !unknown.isEmpty { notes.append(Self.ignored(unknown)) }
  }

  private static let expected =
    "not a theme; expected a palette with base00 to base0F (a base16 scheme), or a btop theme"

  private static func ignored(_ roles: [String]) -> String {
    let names = Role.allCases.map(\.name)
    // Suggest a spelling correction only if fewer than four color roles are unknown. A theme file
    // with more unknown roles was probably written for an earlier version of the program.
    let typo = roles.prefix(roles.count < 4 ? 3 : 0).lazy.compactMap { role in
      Nearest.name(to: role, among: names).map { "\(role) (did you mean \($0)?)" }
    }.first
    let shown = typo ?? roles.prefix(3).joined(separator: ", ")
    return "ignored \(counted(roles.count, "unknown color role")): \(shown)"
      + (typo == nil && roles.count > 3 ? "…" : "")
  }

  private mutating func readSlot(_ entry: YAMLNode.Entry) throws {
    guard let slot = Self.slot(entry.key) else { return }
    let value = try Self.value(entry, "a color like \"1d2021\"")
    guard let color = RGB(value.text), value.text.utf8.count >= 6 else {
      throw ThemeError(
        value.position,
        "\(value.text) is not a color; expected six hexadecimal digits, like \"1d2021\"")
    }
    slots[slot] = color
  }

  private static func value(_ entry: YAMLNode.Entry, _ wanted: String) throws -> Value {
    guard case .scalar(let text, _) = entry.value.content, !entry.value.isEmpty else {
      throw ThemeError(
        entry.value.position,
        "\(entry.key) has no value; expected \(wanted). A color with # needs quotes: \"#1d2021\"")
    }
    return (text, entry.value.position)
  }

  /// Parses a color name from `base00` to `base17` into its index, 0 to 23. The digits are
  /// hexadecimal, and case is ignored.
  private static func slot(_ name: String) -> Int? {
    guard name.utf8.count == 6, name.lowercased().hasPrefix("base"),
      let slot = UInt32(name.dropFirst(4), radix: 16), slot < 24
    else { return nil }
    return Int(slot)
  }

  func theme(named fallback: String) throws -> Theme {
    if let slot = (0..<16).first(where: { slots[$0] == nil }) {
      let digits = String(slot, radix: 16, uppercase: true)
      throw ThemeError(
        position, "base0\(digits) is missing; the palette must define base00 to base0F")
    }
    let name = ["name", "scheme", "slug"].lazy.compactMap { texts[$0] }.first { !$0.isEmpty }
    var theme = Theme(
      name: (name ?? fallback).split(whereSeparator: \.isNewline).joined(separator: " "),
      variant: texts["variant"].flatMap { Theme.Variant(rawValue: $0.lowercased()) },
      palette: (0..<16).map { slots[$0]! })
    for (role, value) in roles {
      if value.text == Self.terminal {
        theme.useTerminalColor(role)
        continue
      }
      let colors = try value.text.split(separator: " ").map { try color($0, value) }
      guard colors.count == (role.isArea ? 2 : 1) else {
        throw ThemeError(
          value.position,
          role.isArea
            ? "a chart area takes two colors, bottom and top, like \"#0e3f40 #34d1a9\""
            : "\(role.name) takes exactly one color")
      }
      theme.set(role, colors[0], top: colors.last)
    }
    return theme
  }

  /// The value that selects the terminal's default color.
  static let terminal = "terminal"

  private func color(_ text: Substring, _ value: Value) throws -> RGB {
    if let slot = Self.slot(String(text)) {
      guard let color = slots[slot] else {
        throw ThemeError(value.position, "\(text) is not in the palette")
      }
      return color
    }
    guard let color = RGB(text) else {
      throw ThemeError(
        value.position,
        "\(text) is not a color; expected a palette entry like base0B, a hex color like "
          + "\"#1d2021\", or the word 'terminal'")
    }
    return color
  }
}

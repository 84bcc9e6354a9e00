import CellUI
import Formatting

/// A btop theme, made of `theme[key]="value"` lines. A value is `#RRGGBB`, `#GG` (a gray), `r g b`
/// or empty (the terminal's default). As in btop, other lines and unknown keys are skipped.
/// Source: the themes folder and btop_theme.cpp of github.com/aristocratos/btop.
struct BtopTheme {
  private var colors: [String: RGB] = [:]
  /// Whether the theme keeps the terminal's default background color.
  private var leavesPage = false
  private(set) var notes: [String] = []

  /// Returns nil if no line is a btop theme entry.
  init?(_ bytes: [UInt8]) {
    let lines = bytes.dropFirst(bytes.byteOrderMarkLength).split { $0 == 10 || $0 == 13 }
      .map { String(decoding: $0, as: UTF8.self) }
    var hasEntry = false
    for line in lines {
      guard let (key, value) = Self.entry(line) else { continue }
      hasEntry = true
      if value.isEmpty {
        if key == "main_bg" { leavesPage = true }
      } else if let color = Self.color(value) {
        colors[key] = color
      } else {
        notes.append("\(key): '\(value)' is not a color, so it is ignored")
      }
    }
    if !hasEntry { return nil }
  }

  /// Parses a line into its key and unquoted value. Returns nil if it is not a theme entry.
  private static func entry(_ line: String) -> (key: String, value: String)? {
    let start = "theme["
    let text = line.drop { $0 == " " || $0 == "\t" }
    guard text.hasPrefix(start), let close = text.firstIndex(of: "]") else { return nil }
    let rest = text[text.index(after: close)...].drop { $0 == " " || $0 == "\t" }
    guard rest.first == "=" else { return nil }
    var value = rest.dropFirst().drop { $0 == " " || $0 == "\t" }
    if let mark = value.first, mark == "\"" || mark == "'" {
      value = value.dropFirst()
      value = value[..<(value.firstIndex(of: mark) ?? value.endIndex)]
    }
    return (String(text.dropFirst(start.count)[..<close]), String(value).trimmed)
  }

  private static func color(_ text: String) -> RGB? {
    if text.hasPrefix("#") {
      if text.utf8.count == 3, let gray = UInt8(text.dropFirst(), radix: 16) {
        return RGB(gray, gray, gray)
      }
      return text.utf8.count == 7 ? RGB(text) : nil
    }
    let parts = text.split(separator: " ").map { UInt8($0) }
    guard parts.count == 3, let red = parts[0], let green = parts[1], let blue = parts[2] else {
      return nil
    }
    return RGB(red, green, blue)
  }

  /// Converts the btop theme to one of ours. It builds a base16 palette from btop's named colors,
  /// such as `main_bg`, and derives the theme's colors from that palette.
  func theme(named name: String) -> Theme {
    func pick(_ keys: [String], _ otherwise: RGB) -> RGB {
      keys.compactMap { colors[$0] }.first ?? otherwise
    }
    let standard = Theme.standardPalette
    // Use the text color to infer whether the terminal has a light background, because the theme
    // may not define a background color.
    let isLight = colors["main_fg"].map { $0.luminance < 0.2 } ?? false
    let page = pick(["main_bg"], isLight ? RGB(hex: 0xFFFFFF) : standard[0])
    let ink = pick(["main_fg"], page.luminance > 0.4 ? RGB(hex: 0x222222) : standard[5])
    var palette = standard
    palette[0] = page
    palette[1] = page.mixed(with: ink, 0.07)
    palette[2] = pick(["selected_bg"], page.mixed(with: ink, 0.2))
    palette[3] = pick(["inactive_fg"], page.mixed(with: ink, 0.4))
    palette[4] = page.mixed(with: ink, 0.7)
    palette[5] = ink
    palette[6] = ink
    palette[7] = pick(["title"], ink)
    palette[9] = pick(["proc_misc", "hi_fg"], standard[9])
    palette[12] = pick(["download_mid", "cached_mid", "temp_start"], standard[12])
    palette[13] = pick(["hi_fg", "net_box"], standard[13])
    palette[14] = pick(["upload_mid", "cpu_box"], standard[14])
    // Take the colors for fresh, stale and failed requests from btop's load gradients, which in
    // most themes run from green (low load) to red (high load).
    let answers = Theme.OutcomeColors(
      fresh: pick(["cpu_start", "free_mid", "free_end"], standard[11]),
      stale: pick(["cpu_mid", "available_mid", "used_mid"], standard[10]),
      failed: pick(["temp_end", "cpu_end", "used_end"], standard[8]))
    let own =
      answers.areDistinct(by: 0.1) ? answers : .builtIn(page.luminance > 0.4 ? .light : .dark)
    (palette[8], palette[10], palette[11]) = (own.failed, own.stale, own.fresh)
    var theme = Theme(name: name, palette: palette)
    if leavesPage { theme.useTerminalColor(.page) }
    return theme
  }
}
